"""The entrypoint for undoing what a counter has entered by mistake."""

from __future__ import annotations

from services.cases.base import CasesBase, rpc_in_transaction
from services.cases.undo_entry import commands


class UndoEntrypoints(CasesBase):
    undo_entry = rpc_in_transaction(commands.undo_entry)
