"""Runs a conversion of `onehall upgrade` with a test's own clock, catalogue and keys."""

from __future__ import annotations

from collections.abc import Callable
from contextlib import AbstractContextManager
from typing import Any

from cli.upgrade.conversion import Batch


def convert_all(
    convert: Callable[[Any, str], Batch | None], begin: Callable[[], AbstractContextManager[Any]], cursor: str = ""
) -> list[Batch]:
    """Convert each batch in a transaction from `begin`, and return the batches."""
    batches: list[Batch] = []
    while True:
        with begin() as tx:
            batch = convert(tx, cursor)
        if batch is None:
            return batches
        batches.append(batch)
        cursor = batch.cursor
