"""Reads an officer's entries. The caller checks that the reader may approve the case."""

from __future__ import annotations

from collections.abc import Sequence

from chassis.domain.responses.cases import HistoryEntry
from chassis.domain.responses.result_drafts import TypedEntries
from onehall.contracts.events import CaseApproved
from services.cases.casework.result_entries import store
from services.cases.core.store import LoadedCase
from services.cases.core.transaction import Transaction
from services.cases.rules.workflow.answer_changes import CORRECTIONS


def find_entries(tx: Transaction, found: LoadedCase, history: Sequence[HistoryEntry]) -> TypedEntries | None:
    """A tick confirms what one officer has read, so it holds neither for a colleague nor after a correction."""
    if found.result_entries is None:
        return None
    saved = store.decrypt(tx.ciphers.result_entries, found.case.number, found.result_entries)
    if saved is None:
        return None
    events_since = {entry["event"] for entry in history if entry["sequence"] > saved.sequence}
    if CaseApproved.type in events_since:
        # They come from a page that was opened before the approval, or the approval has left them.
        return None
    if saved.author != tx.actor.hand or events_since.intersection(CORRECTIONS):
        return saved.entries | {"ticks": []}
    return saved.entries
