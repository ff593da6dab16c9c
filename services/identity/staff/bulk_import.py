"""Imports staff from the rows of a sheet."""

from __future__ import annotations

from collections.abc import Sequence

from contracts.staff_import import StaffImportResult, StaffRow
from services.identity.transaction import Call


def import_staff(
    call: Call, rows: Sequence[StaffRow], *, dry_run: bool = False, disable_missing: bool = False
) -> StaffImportResult:
    raise NotImplementedError
