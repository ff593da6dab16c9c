"""Lists every place in which a case keeps a typed text, with the way to erase it there."""
# ruff: noqa: S608 - the names are our own

from __future__ import annotations

from collections.abc import Callable, Iterator
from dataclasses import dataclass, replace
from datetime import datetime
from functools import partial
from typing import Final, NamedTuple

from sqlalchemy import text

from chassis.domain.responses.erasures import ErasurePlace
from chassis.domain.text_placeholders import ERASED, UNREADABLE
from chassis.util.timestamps import time_view
from onehall.contracts.encounters import tells_opinion
from onehall.contracts.questions.question import questions_of
from services.cases.casework.step_records import store as step_records
from services.cases.core import store as cases
from services.cases.core.grounds import store as grounds
from services.cases.core.texts import entries, erasure, loader
from services.cases.core.transaction import Transaction
from services.cases.documents.absences import store as absences
from services.cases.documents.attachments import step_files
from services.cases.documents.evidence import store as evidence_store
from services.cases.documents.notices import erasure as notices
from services.cases.documents.results import store as results
from services.cases.rules.workflow import states
from services.cases.rules.workflow.case import Case
from services.cases.rules.workflow.procedure import Step


class _Source(NamedTuple):
    column: loader.TextColumn
    time_column: str


_INTERNAL: Final = {
    "note": _Source(loader.NOTE, "at"),
    "opinion-request": _Source(loader.QUESTION, "asked_at"),
    "opinion": _Source(loader.ANSWER, "ended_at"),
    "confirmation-request": _Source(loader.REQUEST, "asked_at"),
}
_LIST_INTERNAL: Final = text(
    " UNION ALL ".join(
        f"SELECT '{kind}' AS kind, CAST(id AS text) AS id, {time_column} AS at, {column.select()} AS stored"
        f" FROM {column.table} WHERE number = :number AND {column.column} <> ''"
        for kind, (column, time_column) in _INTERNAL.items()
    )
    + " ORDER BY at, kind, id"
)


@dataclass(frozen=True, slots=True)
class Copy:
    """A row with typed text. An entry of the history can have several texts, which are erased together."""

    row_id: str
    at: datetime
    place: ErasurePlace
    texts: tuple[str, ...]
    erase: Callable[[], None]

    @property
    def key(self) -> str:
        return f"{self.place['kind']}.{self.row_id}"


def list_copies(tx: Transaction, case: Case) -> list[Copy]:
    """Return those that are not erased yet, the oldest first."""
    copies = [
        *_list_internal(tx, case.number),
        *_list_entries(tx, case.number),
        *_list_approval_reasons(tx, case.number),
        *_list_step_answers(tx, case),
        *_list_absences(tx, case),
    ]
    remaining = [copy for copy in copies if copy.texts != (ERASED,)]
    return sorted(remaining, key=lambda copy: copy.at)


def _list_internal(tx: Transaction, number: str) -> Iterator[Copy]:
    for row in tx.session.execute(_LIST_INTERNAL, {"number": number}):
        place = ErasurePlace(kind=row.kind, at=time_view(row.at), is_internal=True)
        erase = partial(erasure.erase_column, tx.session, number, _INTERNAL[row.kind].column, row.id)
        yield Copy(row.id, row.at, place, (loader.read(tx.ciphers.texts, row.stored),), erase)


def _list_entries(tx: Transaction, number: str) -> Iterator[Copy]:
    for entry in cases.load_history(tx, number):
        texts = tuple(typed for typed in entries.list_texts(entry.note, entry.details).values() if typed != ERASED)
        if texts and not tells_opinion(entry.event):
            at = time_view(entry.at)
            place = ErasurePlace(kind="entry", at=at, is_internal=False, sequence=entry.sequence, event=entry.event)
            yield Copy(str(entry.sequence), entry.at, place, texts, partial(_erase_entry, tx, number, entry.sequence))


def _erase_entry(tx: Transaction, number: str, sequence: int) -> None:
    erasure.erase_entry(tx.session, number, sequence)
    notices.erase_texts(tx, number, sequence)


def _list_approval_reasons(tx: Transaction, number: str) -> Iterator[Copy]:
    """The case file prints why an officer has overridden a warning. The issued result does not."""
    for result, content in results.list_of_case(tx.session, tx.ciphers.results, number):
        if content.grounds and content.grounds.printed_reason:
            place = ErasurePlace(kind="approval-reason", at=time_view(result.issued_at), is_internal=False)
            erased = replace(content.grounds, printed_reason=ERASED)
            erase = partial(grounds.update, tx.session, tx.ciphers.results, result.id, erased)
            yield Copy(result.id, result.issued_at, place, (content.grounds.printed_reason,), erase)


def _list_step_answers(tx: Transaction, case: Case) -> Iterator[Copy]:
    """The record of the current step is left out, because staff can still overwrite it."""
    procedure = tx.item(case.item, case.item_version).procedure
    current = step_files.key_for(case, procedure.step(case.step, case.status).code)
    for key, record in sorted(step_records.load(tx.session, tx.ciphers.steps, case.number).items()):
        if record.answers is None or (key == current and case.status in states.OPEN):
            continue
        _, code = key
        place = ErasurePlace(kind="step-record", at=time_view(record.saved_at), is_internal=True)
        for position, name in enumerate(_list_text_questions(procedure.steps[code])):
            if typed := record.answers.get(name):
                erase = partial(step_records.erase_answer, tx.session, tx.ciphers.steps, case.number, key, name)
                yield Copy(f"{record.id}.{position}", record.saved_at, place, (typed,), erase)


def _list_text_questions(step: Step) -> list[str]:
    """An erasure must not change whether the step was passed."""
    deciding = step.not_passed_if.names if step.not_passed_if else ()
    names = []
    for name, question in questions_of(step.form or {}).items():
        if question.kind in ("text", "long-text") and name not in deciding:
            names.append(name)
    return sorted(names)


def list_objections(tx: Transaction, case: Case) -> Iterator[Copy]:
    """Only the note is erased. The officer still sees which fields were disputed."""
    for evidence, content in evidence_store.list_of_case(tx.session, tx.ciphers.evidence, case.number):
        objection = content.objection
        if objection and objection.note:
            place = ErasurePlace(kind="objection", at=objection.at, is_internal=False)
            erased = replace(objection, note=ERASED)
            erase = partial(evidence_store.save_objection, tx.session, tx.ciphers.evidence, evidence.id, erased)
            # a new objection gets a new key, so that a waiting request never erases another text
            at = datetime.fromisoformat(objection.at)
            yield Copy(f"{evidence.id}.{int(at.timestamp())}", at, place, (objection.note,), erase)


def _list_absences(tx: Transaction, case: Case) -> Iterator[Copy]:
    """The parts of a bundle share their reasons, so one department may not erase them."""
    if case.joint:
        return
    place = ErasurePlace(kind="absence", at=time_view(case.submitted_at), is_internal=False)
    reasons = absences.load_of_cases(tx, [case.number])[case.number]
    for document, reason in sorted(reasons.items()):
        erase = partial(absences.erase, tx, case.number, document)
        yield Copy(document, case.submitted_at, place, (reason or UNREADABLE,), erase)
