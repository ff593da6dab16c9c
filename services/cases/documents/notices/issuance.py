"""Issues the notice of a change. It is no result: it causes no event and no message."""

from __future__ import annotations

from typing import Final

from chassis.db.prepared_statements import Prepared
from chassis.domain.responses.notices import NoticeContent, NoticeKind
from chassis.domain.working_days import day_of
from chassis.util import readable_codes
from services.cases.city.cross_region.contacts import contacts_of_case
from services.cases.city.cross_region.issuing_authority import name_on_results
from services.cases.core.beneficiary_name import name_source, read_name
from services.cases.core.transaction import Transaction
from services.cases.documents import seal_queue
from services.cases.documents.applicant_identity import store as filers
from services.cases.documents.notices import seals, store
from services.cases.documents.notices.queries import KINDS
from services.cases.documents.results.store import CODE_LENGTH, hash_code
from services.cases.rules.workflow.case import Case, Change
from services.cases.rules.workflow.deadlines import answer_day
from services.cases.rules.workflow.event_details import iso
from services.cases.rules.workflow.requested_names import list_requested

_NAMES: Final = Prepared(
    "names_for_notice",
    f"""
    SELECT {name_source()} AS named, (SELECT name FROM companies WHERE account = cases.applicant) AS company,
        (SELECT content FROM case_filers WHERE case_filers.number = coalesce(cases.joint, cases.number)) AS filer
    FROM cases WHERE number = :number
    """,  # noqa: S608
)


def issue_notice(tx: Transaction, change: Change, note: str | None = None) -> None:
    """Do nothing if the change needs no notice."""
    for sequence, event in change.entries:
        if event.type in KINDS:
            _save(tx, change.case, sequence, KINDS[event.type], _compose(tx, change, note))


def _save(tx: Transaction, case: Case, sequence: int, kind: NoticeKind, content: NoticeContent) -> None:
    if not seals.needs_seal(tx, kind):
        store.insert(tx.session, tx.ciphers.notices, case.number, sequence, content)
        return
    # a sealed file cannot say that it was withdrawn later, so it gets a code with which its reader can ask
    code = readable_codes.new(CODE_LENGTH)
    content["code"] = code
    content["region"] = case.region
    notice_id = store.insert(tx.session, tx.ciphers.notices, case.number, sequence, content, hash_code(code))
    seal_queue.plan(tx.session, notice_id, tx.now)


def _compose(tx: Transaction, change: Change, note: str | None) -> NoticeContent:
    case = change.case.handed_over(tx.places.successors)
    item = tx.item(case.item, case.item_version)
    names = _NAMES.execute(tx.session, {"number": case.number}).one()
    due_on = answer_day(case, tx.calendars.of(case.region), tx.now)
    if due_on and due_on < day_of(tx.now):
        # an extension leaves a broken promise as it is, and the notice must not make it again
        due_on = None
    content = NoticeContent(
        department=case.department,
        issuer=name_on_results(tx.places, tx.catalogue, item, case.region, case.department),
        phone=contacts_of_case(tx.places, case, item)["office"]["phone"],
        item_name=dict(item.name),
        applicant=names.company or _find_person(tx, case, names.filer),
        named=read_name(tx, names.named, item),
        submitted_on=day_of(case.submitted_at).isoformat(),
        awaited=item.awaited_name(case.step, case.status),
        deemed_on=change.details.get("deemed_on"),
        due_on=iso(due_on),
        statutory_due_on=iso(case.statutory_due_on) if case.clock_from else None,
        missing=list_requested(item.description, change.details),
        answer_by=iso(case.answer_by),
        note=note,
        remedy=change.details.get("remedy"),
    )
    if change.extension:
        content["extension"] = {"days": change.extension.days, "rule": dict(change.extension.rule)}
    return content


def _find_person(tx: Transaction, case: Case, encrypted: bytes | None) -> str | None:
    record = filers.decrypt(tx, case.joint or case.number, encrypted)
    if record is None or record["filer"]["person"] is None:
        return None
    return record["filer"]["person"]["name"]
