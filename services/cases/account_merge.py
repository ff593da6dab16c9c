"""Account merge: moves what was filed for somebody at a counter to the account that they created later.

`identity` reports that both accounts belong to the same person.
"""

from __future__ import annotations

import uuid
from collections.abc import Iterable
from datetime import timedelta
from typing import Final

from sqlalchemy import text

from chassis.db import job_scheduler
from chassis.db.database import Session
from chassis.db.job_scheduler import Due
from chassis.messaging import outbox
from chassis.util import clock
from onehall.contracts.actors import SYSTEM
from onehall.contracts.envelope import Envelope
from onehall.contracts.events import AccountsJoined, ApplicantJoined
from services.cases.filing.drafts.commands import schedule_expiry_after_merge
from services.cases.hall_queue import retention as tickets

RECHECK: Final = "accounts.joined-again"
"""The name of the scheduled event that moves cases which a clerk was just filing when the accounts were merged."""
RECHECK_DELAY: Final = timedelta(minutes=10)
"""How long after merging two accounts the event `RECHECK` follows.

By then no token for the previous account is valid any more, and other services have handled earlier events about its
cases.
"""

# these statements lock rows in the same order as all others: drafts, joint cases, cases, files; tables without an index
# of the applicant are searched by draft, case or evidence
_DRAFTS = text(
    "UPDATE drafts SET applicant = :account WHERE applicant = :former RETURNING CAST(id AS text), expires_at"
)
_HANDOVERS = text("UPDATE draft_handovers SET applicant = :account WHERE draft = ANY (CAST(:drafts AS uuid[]))")
# remove the idempotency key: nobody repeats a request for the previous account, and the other account may have the same
# key
_JOINT = text(
    "UPDATE joint_cases SET applicant = :account, idempotency_key = NULL WHERE applicant = :former RETURNING number"
)
_CASES = text(
    "UPDATE cases SET applicant = :account, idempotency_key = NULL WHERE applicant = :former RETURNING number, item"
)
_FILES = text(
    """
    UPDATE attachments SET applicant = :account
    WHERE draft = ANY (CAST(:drafts AS uuid[])) OR number = ANY (CAST(:numbers AS text[]))
        OR joint = ANY (CAST(:joint AS text[]))
    """
)
_OF_CASES = (
    text("UPDATE results SET holder = :account WHERE holder = :former"),
    text(
        """
        WITH moved AS (UPDATE evidence SET applicant = :account WHERE applicant = :former RETURNING id)
        UPDATE evidence_consents SET applicant = :account FROM moved WHERE evidence = moved.id
        """
    ),
    text("UPDATE declaration_checks SET applicant = :account WHERE number = ANY (CAST(:numbers AS text[]))"),
    text("DELETE FROM declined_offers WHERE subject = :former"),
    # the reminders that people have asked for, which tell them when they may apply
    text(
        """
        UPDATE schedule SET key = :account || substr(key, length(:former) + 1),
            data = jsonb_set(data::jsonb, '{applicant}', to_jsonb(CAST(:account AS text)))
        WHERE name = 'remind-applying' AND starts_with(key, :former || ' ') AND NOT EXISTS (
            SELECT FROM schedule same
            WHERE same.name = schedule.name AND same.key = :account || substr(schedule.key, length(:former) + 1)
        )
        """
    ),
    text("DELETE FROM schedule WHERE name = 'remind-applying' AND starts_with(key, :former || ' ')"),
)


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
    params = {"former": previous, "account": account}
    tickets.merge_accounts(session, previous, account)
    drafts = session.execute(_DRAFTS, params).all()
    session.execute(_HANDOVERS, params | {"drafts": [draft for draft, _ in drafts]})
    joint = session.execute(_JOINT, params).scalars().all()
    cases = [(number, item) for number, item in session.execute(_CASES, params)]
    found = params | {
        "drafts": [each for each, _ in drafts],
        "joint": list(joint),
        "numbers": [each for each, _ in cases],
    }
    for statement in (_FILES, *_OF_CASES):
        session.execute(statement, found)
    for draft, expires_at in drafts:
        schedule_expiry_after_merge(session, draft, account, expires_at)
    return cases


def _emit_events(session: Session, previous: str, account: str, cases: Iterable[tuple[str, str]]) -> None:
    for number, item in cases:
        event = ApplicantJoined(str(uuid.uuid4()), number, item, previous, account)
        outbox.add(session, event, sequence=1, actor=SYSTEM)
