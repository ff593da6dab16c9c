"""Reads and writes workbooks in the sandbox.

An uploaded workbook is as untrusted as a picture, and 20,000 rows take seconds. The tasks import their modules
themselves, so that the gateway never loads the readers, the writer and their dictionaries.
"""

from __future__ import annotations

import asyncio
import io
import json
from collections.abc import Sequence
from typing import IO

from chassis.domain.responses.staff_import import ListedStaff
from chassis.formats import sandbox_runner, zip_validation
from chassis.formats.errors import FileRefused
from chassis.formats.spreadsheets.review import Choices
from gateway.pages.city.workbook.import_plan import Plan, empty_plan, message
from gateway.pages.city.workbook.layout import MAX_BYTES
from onehall.contracts.city import CitySource, Directory, InUse


async def plan_of(
    content: bytes, source: CitySource, in_use: InUse, choices: Choices | None, *, skips_marked: bool
) -> Plan:
    """Compare a workbook with the directory. If it cannot be read, the plan has that error."""
    if len(content) > MAX_BYTES:
        return _refused("too-large")
    try:
        # a directory is too long for the arguments of a process
        arguments = _line(source, in_use, choices, skips_marked)
        result = await sandbox_runner.call(_plan, lambda: io.BytesIO(arguments + content))
    except FileRefused as error:
        # `image-size` is the sandbox's reason for too much memory or time
        return _refused("too-large" if error.reason in ("zip-bomb", "image-size") else "unreadable")
    plan: Plan = await asyncio.to_thread(json.loads, result or b"")
    return plan


async def workbook_of(directory: Directory, staff: Sequence[ListedStaff] = ()) -> bytes:
    return await sandbox_runner.call(_write, lambda: io.BytesIO(_line(directory, staff))) or b""


def _refused(rule: str) -> Plan:
    plan = empty_plan()
    plan["errors"].append(message(rule))
    return plan


def _line(*values: object) -> bytes:
    return json.dumps(values).encode() + b"\n"


def _plan(file: IO[bytes]) -> bytes:
    from gateway.pages.city.workbook.directory_diff import make_plan

    source, in_use, choices, skips_marked = json.loads(file.readline())
    content = file.read()
    if content.startswith(b"PK"):
        try:
            zip_validation.require_harmless(io.BytesIO(content))
        except FileRefused as error:
            # the other rules protect those who open a file later, and nobody opens this one
            if error.reason == "zip-bomb":
                raise
    return json.dumps(make_plan(content, source, in_use, choices, skips_marked)).encode()


def _write(file: IO[bytes]) -> bytes:
    from gateway.pages.city.workbook.writer import write

    return write(*json.loads(file.readline()))
