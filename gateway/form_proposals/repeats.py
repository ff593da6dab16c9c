"""Turns a block of fields that a blank prints several times, once for each person or thing, into a list."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from itertools import groupby
from typing import Final

from gateway.form_proposals.fields import Field
from gateway.form_proposals.outline import Outline

_MAX_BLOCK: Final = 12
_MIN_REPEATS: Final = 3
"""Two equal blocks are more often two parties, such as husband and wife."""


def merge_repeats(fields: Sequence[Field], outline: Outline) -> Iterator[Field]:
    for _, group in groupby(fields, key=lambda field: outline.positions[field.paragraph].headings):
        section = list(group)
        size = _find_block_size(section)
        if size is None:
            yield from section
            continue
        columns = [replace(field, places=[]) for field in section[:size]]
        for index, field in enumerate(section):
            row, column = divmod(index, size)
            columns[column].places += [replace(place, row=row) for place in field.places]
        yield Field("", section[0].paragraph, columns=columns)


def _find_block_size(fields: Sequence[Field]) -> int | None:
    if any(field.columns or field.condition for field in fields):
        return None
    shapes = [(field.label, field.choices) for field in fields]
    sizes = range(2, min(_MAX_BLOCK, len(shapes) // _MIN_REPEATS) + 1)
    return next((size for size in sizes if shapes == shapes[:size] * (len(shapes) // size)), None)
