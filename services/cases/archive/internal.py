"""What staff have written for staff. It has files and gaps of its own, so the rest of a package is the same with and
without it."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final

from sqlalchemy import text

from chassis.domain.case_record import SCHEMA_VERSION, InternalEntry, InternalRecord
from chassis.domain.text_placeholders import UNREADABLE
from chassis.util.timestamps import time_view
from services.cases.archive import proposals
from services.cases.archive.history import load_people
from services.cases.archive.inventory import Inventory
from services.cases.casework.step_records import store as step_records
from services.cases.core.texts import loader as text_loader
from services.cases.core.transaction import Transaction
from services.cases.documents.attachments import step_files
from services.cases.documents.attachments.domain import Attachment
from services.cases.documents.results import store as results
from services.cases.documents.results.grounds_view import list_internal_warnings
from services.cases.rules.workflow.case import Case

_TEXTS: Final = text(
    f"""
    SELECT 'note' AS kind, at, author, NULL AS about, {text_loader.NOTE.select()} AS stored,
        lpad(CAST(id AS text), 20, '0') AS id
        FROM case_notes WHERE number = :number
    UNION ALL SELECT 'opinion-request', asked_at, asked_by, department, {text_loader.QUESTION.select()},
        CAST(id AS text)
        FROM opinions WHERE number = :number
    UNION ALL SELECT 'opinion', ended_at, ended_by, department, {text_loader.ANSWER.select()}, id || '+'
        FROM opinions WHERE number = :number AND answer IS NOT NULL
    UNION ALL SELECT 'confirmation-request', asked_at, asked_by, act, {text_loader.REQUEST.select()}, CAST(id AS text)
        FROM second_officer_requests WHERE number = :number
    ORDER BY at, id
    """  # noqa: S608 - the names are our own
)


def collect_internal(
    tx: Transaction, case: Case, inventory: Inventory, attached: Sequence[Attachment]
) -> InternalRecord:
    rows = tx.session.execute(_TEXTS, {"number": case.number}).all()
    records = step_records.load(tx.session, tx.ciphers.steps, case.number)
    people = load_people(tx, [*(row.author for row in rows), *(record.author for record in records.values())])
    entries = []
    for row in rows:
        at = time_view(row.at)
        by = people.get(row.author)
        typed = text_loader.read(tx.ciphers.texts, row.stored)
        entries.append(InternalEntry(kind=row.kind, at=at, by=by, about=row.about, text=typed, answers=None))
        if typed == UNREADABLE:
            inventory.add_gap("key-lost", at)
    for (_, step), record in sorted(records.items()):
        at = time_view(record.saved_at)
        by = people.get(record.author)
        entries.append(InternalEntry(kind="step-record", at=at, by=by, about=step, text=None, answers=record.answers))
        if record.answers is None:
            inventory.add_gap("key-lost", step)
    entries += proposals.list_entries(tx, case, inventory)
    steps = tx.item(case.item, case.item_version).procedure.steps
    for file in attached:
        if file.is_of_step and steps[step := step_files.key_of(file)[1]].is_staffs:
            inventory.add_attachment("internal", file, "step", step)
    return {
        "schema_version": SCHEMA_VERSION,
        "entries": entries,
        "referral_reasons": (case.referral_reasons or "").split(),
        "confirmed_warnings": {
            result.document_number: list_internal_warnings(content)
            for result, content in results.list_of_case(tx.session, tx.ciphers.results, case.number)
        },
        "files": inventory.files,
        "gaps": inventory.gaps,
    }
