"""Issues the notice of a change. It is no result: it causes no event, no message and no request for a seal."""

from __future__ import annotations

from typing import Final

from chassis.db.prepared_statements import Prepared
from chassis.domain.responses.notices import NoticeContent
from chassis.domain.working_days import day_of
from services.cases.city.cross_region.contacts import contacts_of_case
from services.cases.city.cross_region.issuing_authority import name_on_results
from services.cases.core.beneficiary_name import name_source, read_name
from services.cases.core.transaction import Transaction
from services.cases.documents.applicant_identity import store as filers
from services.cases.documents.notices import store
from services.cases.documents.notices.queries import KINDS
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
            store.insert(tx.session, tx.ciphers.notices, change.case.number, sequence, _compose(tx, change, note))


def _compose(tx: Transaction, change: Change, note: str | None) -> NoticeContent:
    case = change.case.handed_over(tx.places.successors)
    item = tx.item(case.item, case.item_version)
    names = _NAMES.execute(tx.session, {"number": case.number}).one()
    return NoticeContent(
        department=case.department,
        issuer=name_on_results(tx.places, tx.catalogue, item, case.region, case.department),
        phone=contacts_of_case(tx.places, case, item.description.get("guide"))["office"]["phone"],
        item_name=dict(item.name),
        applicant=names.company or _find_person(tx, case, names.filer),
        named=read_name(tx, names.named, item),
        submitted_on=day_of(case.submitted_at).isoformat(),
        awaited=item.awaited_name(case.step, case.status),
        deemed_on=change.details.get("deemed_on"),
        due_on=iso(answer_day(case, tx.calendars.of(case.region), tx.now)),
        statutory_due_on=iso(case.statutory_due_on) if case.clock_from else None,
        missing=list_requested(item.description, change.details),
        answer_by=iso(case.answer_by),
        note=note,
        remedy=change.details.get("remedy"),
    )


def _find_person(tx: Transaction, case: Case, encrypted: bytes | None) -> str | None:
    record = filers.decrypt(tx, case.joint or case.number, encrypted)
    if record is None or record["filer"]["person"] is None:
        return None
    return record["filer"]["person"]["name"]
