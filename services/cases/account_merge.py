"""Account merge: moves what was filed for somebody at a counter to the account that they created later.

`identity` reports that both accounts belong to the same person.
"""

from __future__ import annotations

import uuid
from collections.abc import Iterable
from datetime import timedelta
from typing import Final

from chassis.db import job_scheduler
from chassis.db.database import Session
from chassis.db.job_scheduler import Due
from chassis.messaging import outbox
from chassis.util import clock
from onehall.contracts.actors import SYSTEM
from onehall.contracts.envelope import Envelope
from onehall.contracts.events import AccountsJoined, ApplicantJoined
from services.cases.casework.reminders import store as reminders
from services.cases.core import account_merge as core
from services.cases.core.external_cases import store as external_cases
from services.cases.core.offers import store as offers
from services.cases.documents import account_merge as documents
from services.cases.documents.records import retention as records
from services.cases.filing import account_merge as filing
from services.cases.filing.drafts.commands import schedule_expiry_after_merge
from services.cases.hall_queue import retention as tickets
from services.cases.lists.my_cases import store as my_cases

RECHECK: Final = "accounts.joined-again"
"""The name of the scheduled event that moves cases which a clerk was just filing when the accounts were merged."""
RECHECK_DELAY: Final = timedelta(minutes=10)
"""How long after merging two accounts the event `RECHECK` follows.

By then no token for the previous account is valid any more, and other services have handled earlier events about its
cases.
"""


def merge_accounts(session: Session, envelope: Envelope) -> str:
    """Move everything of the previous account to the other one, and notify the services that store data about its
    cases. Return the other account."""
    joined = envelope.data
    assert isinstance(joined, AccountsJoined)  # noqa: S101 - on_event hands out by type
    cases = _merge(session, joined.former, joined.account)
    _emit_events(session, joined.former, joined.account, cases)
    # the event may be delivered twice
    if job_scheduler.time_of(session, RECHECK, joined.former) is None:
        data = {"account": joined.account, "cases": cases}
        job_scheduler.at(session, clock.now() + RECHECK_DELAY, RECHECK, joined.former, data)
    return joined.account


def merge_again(session: Session, due: Due) -> None:
    """Move also what a clerk was just filing when the accounts were merged.

    Other services are notified of all cases once more, because they may have handled an older event of a case only
    after the event about its new applicant.
    """
    previous, account = due.key, due.data["account"]
    _emit_events(session, previous, account, [*due.data["cases"], *_merge(session, previous, account)])


def _merge(session: Session, previous: str, account: str) -> list[tuple[str, str]]:
    """Move the rows of the previous account to the other one. Return the number and the item of each case."""
    tickets.merge_accounts(session, previous, account)
    # this locks rows in the same order as all other transactions: drafts, joint cases, cases, files
    drafts = filing.merge_accounts(session, previous, account)
    moved = core.merge_accounts(session, previous, account)
    documents.merge_accounts(session, previous, account, drafts, moved)
    offers.move(session, previous, account)
    records.merge_accounts(session, previous, account)
    my_cases.forget(session, previous)
    reminders.merge_accounts(session, previous, account)
    for draft, expires_at in drafts.items():
        schedule_expiry_after_merge(session, draft, account, expires_at)
    return [*moved.cases, *external_cases.merge_accounts(session, previous, account)]


def _emit_events(session: Session, previous: str, account: str, cases: Iterable[tuple[str, str]]) -> None:
    for number, item in cases:
        event = ApplicantJoined(str(uuid.uuid4()), number, item, previous, account)
        outbox.add(session, event, sequence=1, actor=SYSTEM)
