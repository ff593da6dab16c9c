"""Creates a case from a checked application: its row, first history entry, event and dates."""

from __future__ import annotations

import json

from prometheus_client import Counter

from chassis.db.database import after_commit
from onehall.contracts.region_code import RegionCode
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.core import store
from services.cases.core.duplicate_claims.commands import index_answers
from services.cases.core.for_whom import store as for_whom_store
from services.cases.core.for_whom.domain import ForWhom
from services.cases.core.handling import applicant_step_reminders, deadline_timers
from services.cases.core.holdings.index import index_holder
from services.cases.core.parties import stated_company
from services.cases.core.store import Filed, Filing
from services.cases.core.transaction import Transaction
from services.cases.rules.case_number import filing_day
from services.cases.rules.workflow import actions
from services.cases.rules.workflow.case import Case
from services.cases.rules.workflow.states import AT_HALL

_cases_filed = Counter("onehall_cases_filed", "Cases that were filed, through any channel")


def file_case(tx: Transaction, filing: Filing, draft: str | None = None) -> Filed | None:
    """Save a new case with its first history entry, event and dates, and return it.

    Return None if the applicant has used the idempotency key before. `draft` is the id of the draft that is filed, if
    there is one.
    """
    begun = begin(tx, _filed(filing, tx), filing.item)
    filed = store.insert_case(tx, filing, begun, day=filing_day(tx.now), draft=draft)
    if filed is not None:
        answers = json.loads(filing.form)
        code = stated_company.find_code(filing.item, answers) or filing.stated_code
        filed = filed._replace(case=stated_company.record(tx, filed.case, code))
        index_answers(tx, filed.case, answers)
        if filing.for_whom != ForWhom():
            for_whom_store.save(tx.session, tx.ciphers.for_whom, filed.case.number, filing.for_whom)
        index_holder(tx, filed.case, answers, filing.for_whom)
        filed_with = filing.joint_item if filing.is_filed_with_joint else None
        store.add_events(tx.session, actions.submitted(filed.case, filing.by, filed_with))
        deadline_timers.schedule_next(tx, filed.case)
        applicant_step_reminders.announce(tx, None, filed.case, filing.item.procedure)
        after_commit(tx.session, _cases_filed.inc)
    return filed


def begin(tx: Transaction, case: Case, item: ServiceItem) -> Case:
    """Return a new case with its deadlines, in its first step."""
    return actions.in_first_step(actions.begun(case, item.procedure, tx.calendars.of(item.region)), item.procedure)


def _filed(filing: Filing, tx: Transaction) -> Case:
    item = filing.item
    return Case(
        number="",
        item=item.code,
        item_version=item.version,
        department=item.department,
        region=item.region,
        is_for_township=RegionCode(item.region).township is not None,
        kind=item.kind,
        applicant=filing.applicant,
        channel=filing.by.channel,
        submitted_at=tx.now,
        updated_at=tx.now,
        joint=filing.joint,
        joint_item=filing.joint_item,
        filed_hall=filing.filed_hall,
        papers=AT_HALL if filing.filed_hall else None,
        system=tx.catalogue.systems.get(item.code),
        partner=filing.partner,
        agents=filing.agents or filing.by.guardian_at_counter,
        is_identified=filing.is_identified,
        is_by_representative=filing.is_by_representative,
        language=filing.language or (tx.account or {}).get("language"),
    )
