"""Creates a case from a checked application: its row, first history entry, deadlines and the event `case.submitted`.

Every new case is made here, whether a person, a partner or a joint case files it.
"""

from __future__ import annotations

from prometheus_client import Counter

from chassis.db.database import after_commit
from onehall.contracts.region_code import RegionCode
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.core import clerk_reach, store
from services.cases.core.duplicate_claims.commands import index_answers
from services.cases.core.for_whom import store as for_whom_store
from services.cases.core.for_whom.domain import ForWhom
from services.cases.core.handling import applicant_step_reminders, deadline_timers
from services.cases.core.holdings.index import index_holder
from services.cases.core.parties import stated_company
from services.cases.core.store import Filed, Filing
from services.cases.core.transaction import Transaction
from services.cases.rules.case_number import filing_day
from services.cases.rules.workflow import actions, roles
from services.cases.rules.workflow.case import Case
from services.cases.rules.workflow.states import AT_HALL

_cases_filed = Counter("onehall_cases_filed", "Cases that were filed, through any channel")


def file_case(tx: Transaction, filing: Filing, draft: str | None = None) -> Filed | None:
    """Save a new case, and return it. Return None if the applicant has used the idempotency key before.

    `draft` is the id of the draft that the case may come from. The result names it only if it exists.
    """
    case = begin(tx, _make_case(tx, filing), filing.item)
    inserted = store.insert_case(tx, filing, case, day=filing_day(tx.now), draft=draft)
    if inserted is None:
        return None
    case = _record_parties(tx, filing, inserted.case)
    if roles.is_clerk_at_counter(filing.by):
        # at a hall that is not in the directory, the clerk could otherwise not accept what they have just filed
        clerk_reach.remember_lookup(tx.session, roles.clerk_at(filing.by), [case], tx.now)

    # The outbox is part of this transaction, so the event is published only if the case is committed.
    filed_with = filing.joint_item if filing.is_filed_with_joint else None
    store.add_events(tx.session, actions.submitted(case, filing.by, filed_with))

    deadline_timers.schedule_next(tx, case)
    applicant_step_reminders.announce(tx, None, case, filing.item.procedure)
    after_commit(tx.session, _cases_filed.inc)
    return Filed(case, inserted.draft)


def begin(tx: Transaction, case: Case, item: ServiceItem) -> Case:
    """Return a new case with its deadlines, in its first step."""
    calendar = tx.calendars.of(item.region)
    case = actions.begun(case, item.procedure, calendar)
    return actions.in_first_step(case, item.procedure)


def _make_case(tx: Transaction, filing: Filing) -> Case:
    item = filing.item
    account = tx.account or {}
    return Case(
        number="",  # the database assigns it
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
        language=filing.language or account.get("language"),
    )


def _record_parties(tx: Transaction, filing: Filing, case: Case) -> Case:
    """Save which company and which person the case is about. SQL cannot search an encrypted form, so also index the
    answers by which other cases must find this one, for example to notice a second claim."""
    credit_code = stated_company.find_code(filing.item, filing.answers) or filing.stated_code
    case = stated_company.record(tx, case, credit_code)
    index_answers(tx, case, filing.answers)
    if filing.for_whom != ForWhom():
        for_whom_store.save(tx.session, tx.ciphers.for_whom, case.number, filing.for_whom)
    index_holder(tx, case, filing.answers, filing.for_whom)
    return case
