"""Adds the assignees and remarks of a corrected list to open cases that an earlier run has imported."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, field, replace
from typing import Final

from sqlalchemy import text

from chassis.domain.text_placeholders import ERASED
from onehall.contracts.actors import SYSTEM_SUBJECT
from onehall.contracts.events import CaseTakenOver
from services.cases.core import bulk_store
from services.cases.core.store import load_cases
from services.cases.core.texts import loader as text_loader
from services.cases.core.transaction import Transaction
from services.cases.integrations.legacy_import import store
from services.cases.integrations.legacy_import.assignees import Assignees
from services.cases.integrations.legacy_import.conversion import ImportedCase, Note, list_remarks
from services.cases.integrations.legacy_import.legacy_case import LegacyCase
from services.cases.rules.workflow.states import CITIZEN, OPEN

_PROGRESS: Final = text(
    f"""
    SELECT number, ARRAY(
            SELECT {text_loader.NOTE.select()} FROM case_notes WHERE number = first.number AND author = :system
        ) AS notes,
        EXISTS (
            SELECT FROM case_history
            WHERE number = first.number AND sequence > 1 AND actor <> :citizen AND actor_subject <> :system
        ) AS is_begun
    FROM case_history AS first WHERE number = ANY (CAST(:numbers AS text[])) AND sequence = 1 AND event = :event
    """  # noqa: S608 - the names are our own
)


@dataclass(slots=True)
class Updates:
    """What a list adds: the cases that get another assignee, and those that get notes. `unassigned` has a name for each
    case that still has no assignee, because the name is not that of one officer."""

    assigned: list[ImportedCase] = field(default_factory=list)
    noted: list[ImportedCase] = field(default_factory=list)
    unassigned: list[str] = field(default_factory=list)
    withheld: list[str] = field(default_factory=list)
    """The numbers of the cases that get no note, because it may be the one that staff have erased."""


def prepare(tx: Transaction, cases: Sequence[LegacyCase], numbers: Sequence[tuple[str, str]]) -> Updates:
    """Find the updates of those `cases` that are in `numbers`: pairs of the legacy and the new number. A case on which
    staff have acted here keeps its assignee."""
    by_legacy_number = {each.number: each for each in cases if each.assignee or each.remark}
    listed = {number: by_legacy_number[legacy] for legacy, number in numbers if legacy in by_legacy_number}
    updates, assignees = Updates(), Assignees(tx)
    if not listed:
        return updates
    store.lock_import(tx.session)
    stored = load_cases(tx.session, listed)
    values = {"numbers": list(listed), "system": SYSTEM_SUBJECT, "citizen": CITIZEN, "event": CaseTakenOver.type}
    for row in tx.session.execute(_PROGRESS, values).all():
        legacy, case = listed[row.number], stored[row.number]
        if case.status not in OPEN:
            continue
        known = {text_loader.read(tx.ciphers.texts, note) for note in row.notes}
        notes = [Note(tx.now, each) for each in list_remarks(legacy) if each not in known]
        if notes and ERASED in known:
            updates.withheld.append(case.number)
            notes = []
        imported = assignees.assign(ImportedCase(legacy, replace(case, assignee=None), {}, notes=notes))
        if notes:
            updates.noted.append(imported)
        if not legacy.assignee or row.is_begun or case.system:
            continue
        if imported.case.assignee not in (None, case.assignee, case.applicant, *case.target.agents):
            updates.assigned.append(imported)
        elif case.assignee is None:
            updates.unassigned.append(legacy.assignee)
    return updates


def save(tx: Transaction, updates: Updates) -> None:
    bulk_store.save_assignees(tx.session, [imported.case for imported in updates.assigned])
    store.add_notes(tx, updates.noted)
