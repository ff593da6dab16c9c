"""Invitations, with which new staff choose their password.

An invitation is a recovery link of an account that has never had a password. Its code is computed from its id
with a key, so a printed slip has the same code as the email, although only a hash is stored.
"""

from __future__ import annotations

import secrets
import uuid
from collections.abc import Collection
from datetime import timedelta

from chassis.domain.responses.staff_invitations import INVITATION_DAYS, MAX_SLIPS, Slip
from chassis.messaging import outbox
from onehall.contracts import security
from onehall.contracts.errors import NotFound, NotPermitted
from onehall.contracts.events import SecurityChanged
from services.identity.authentication.otp.domain import CHANNEL_OF
from services.identity.core.transaction import Transaction
from services.identity.people.account_recovery.domain import OPERATOR
from services.identity.people.staff import bulk_store, commands, new_staff, store

LIFETIME = timedelta(days=INVITATION_DAYS + 1)
"""A day longer than people are told, so that it works until the end of its last day."""


def invite(tx: Transaction, subjects: Collection[str], *, send: bool = True) -> dict[str, str]:
    """Give each account a new invitation instead of the one that it has, and return the codes. It is sent by email, or
    else by text message. The accounts must be new, or locked and still invited."""
    if not subjects:
        return {}
    codes: dict[str, str] = {}
    recoveries, notices = [], []
    for subject in subjects:
        recovery, notice = str(uuid.uuid4()), secrets.token_hex(16)
        codes[subject], code_hash = tx.keys.notices.make(notice)
        both: dict[str, object] = {"subject": subject, "expires_at": tx.now + LIFETIME}
        times = {"begun_at": tx.now, "ready_at": tx.now}
        recoveries.append(both | times | {"id": recovery, "way": OPERATOR, "loses_factors": False})
        link = {"change": security.RECOVERY_LINK, "recovery": recovery, "code_hash": code_hash}
        notices.append(both | link | {"id": notice, "told_at": tx.now})
    bulk_store.replace_invitations(tx.session, recoveries, notices)
    if send:
        sent = bulk_store.address_invitations(tx.session, [str(notice["id"]) for notice in notices])
        events = [
            SecurityChanged(row.subject, security.RECOVERY_LINK, row.notice, CHANNEL_OF[row.kind]) for row in sent
        ]
        outbox.add_all(tx.session, events, [row.sequence for row in sent], tx.actor)
    return codes


def invite_again(tx: Transaction, subject: str) -> str:
    """Send a new invitation and return its code. The previous one ends, also on paper. Raise `NotFound` if the account
    is in use or disabled, because whoever has the code can use the account."""
    if subject == tx.actor.subject:
        raise NotPermitted("manage_own_account")
    if not _lock_invited(tx, [subject]):
        raise NotFound("invitation", subject)
    commands.record_change(tx, subject, "invited")
    new_staff.record_credentials(tx, [subject], "invitation")
    return invite(tx, [subject])[subject]


def print_slips(
    tx: Transaction, department: str | None = None, subject: str | None = None, offset: int = 0
) -> list[Slip]:
    """Return the slips of one person, or up to `MAX_SLIPS` of those who have not accepted their invitation yet.

    Without `department` they are of all departments, and with an empty one of staff who have none. An invitation that
    still works keeps its code, and begins its lifetime again.
    """
    listed = store.list_invited(tx.session, department, subject, max(offset, 0), MAX_SLIPS)
    invited = _lock_invited(tx, [row.subject for row in listed])
    until = tx.now + LIFETIME
    codes = {
        row.subject: code
        for row in bulk_store.extend_invitations(tx.session, invited, tx.now, until)
        if (code := tx.keys.notices.recompute(row.id, row.code_hash, row.sealed_code))
    }
    codes |= invite(tx, invited - codes.keys(), send=False)
    commands.record_changes(tx, dict.fromkeys(invited, "invitation-printed"))
    new_staff.record_credentials(tx, invited, "invitation")
    return [
        Slip(
            name=row.name,
            username=row.username,
            department=row.department,
            hall=row.hall,
            code=codes[row.subject],
            last_day=(until - timedelta(days=1)).isoformat(),
        )
        for row in listed
        if row.subject in invited
    ]


def _lock_invited(tx: Transaction, subjects: Collection[str]) -> set[str]:
    bulk_store.lock(tx.session, subjects)
    return {
        row.subject for row in bulk_store.list_staff(tx.session, subjects) if row.is_invited and not row.is_disabled
    }
