"""Reads a blank form in the sandbox, and validates what comes back."""

from __future__ import annotations

import io

from pydantic import ValidationError

from chassis.formats import sandbox_runner
from chassis.formats.errors import FileRefused
from chassis.formats.word.blank import MAX_JSON_BYTES, Blank
from chassis.formats.word.errors import REASONS, BlankUnreadable
from onehall.contracts.files import MAX_BYTES

__all__ = ["BlankUnreadable", "read_blank"]


async def read_blank(content: bytes) -> Blank:
    """Return the text and tables of a `.docx`, `.doc` or `.wps` file. Raise `BlankUnreadable`."""
    # most gateways never read a blank, and need not load the parsers
    from chassis.formats.word.parsing import explain_refusal, parse_to_json

    if len(content) > MAX_BYTES:
        raise BlankUnreadable("too-large")
    try:
        result = await sandbox_runner.call(parse_to_json, lambda: io.BytesIO(content)) or b""
    except FileRefused as error:
        raise explain_refusal(error) from error
    if len(result) > MAX_JSON_BYTES:
        raise BlankUnreadable("too-large")
    if result in map(str.encode, REASONS):
        raise BlankUnreadable(result.decode())
    try:
        return Blank.model_validate_json(result)
    except ValidationError as error:
        raise BlankUnreadable("damaged") from error
