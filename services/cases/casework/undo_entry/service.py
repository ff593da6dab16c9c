"""The entrypoint for undoing what a counter has entered by mistake."""

from __future__ import annotations

from services.cases.casework.undo_entry import commands
from services.cases.core.base import CasesBase, rpc_in_transaction


class UndoEntrypoints(CasesBase):
    undo_entry = rpc_in_transaction(commands.undo_entry)
