"""Merges what a blank prints several times: a name on its cover, or a block of fields for each person or thing."""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import replace
from itertools import groupby, takewhile
from typing import Final

from gateway.pages.online_forms.proposals.fields import Field
from gateway.pages.online_forms.proposals.outline import Outline
from gateway.pages.online_forms.proposals.words import PARTY, make_title

_MAX_BLOCK: Final = 12
_MIN_REPEATS: Final = 3
"""Two equal blocks are more often two parties, such as husband and wife."""


def merge_cover(fields: Sequence[Field], outline: Outline) -> list[Field]:
    """Ask once for a name that stands above the first table and again in a table."""
    cover = set(takewhile(lambda field: not outline.positions[field.paragraph].cell, fields))
    names: dict[str, list[Field]] = defaultdict(list)
    for field in fields:
        name = re.fullmatch(r"(申[请报](?:人|单位|企业))(?:名称|姓名)?|\w+名称|姓名", make_title(field.label))
        headings = "".join(outline.positions[field.paragraph].headings)
        if name and not field.choices and not field.condition and not PARTY.search(headings):
            names[name[1] or name[0]].append(field)
    merged = set()
    for first, *later in names.values():
        if first in cover and len(later) == 1 and later[0] not in cover:
            later[0].places += first.places
            merged.add(first)
    return [field for field in fields if field not in merged]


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
