"""Parses JSON that our own processes have written: RPC responses, columns of the database, and decrypted forms."""

from __future__ import annotations

from typing import Any

from pydantic_core import from_json


def parse_json(document: str | bytes) -> Any:
    """Raise `ValueError` for invalid JSON.

    This takes half the time of `json.loads`. orjson would round an integer of more than 64 bits, which a form may have.
    """
    # only keys are interned, so that no personal data stays in the parser's cache
    return from_json(document, cache_strings="keys")
