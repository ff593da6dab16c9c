"""Saves a citizen's dispute of a data access (a report about an entry of the access log), and the auditor's answer."""

from __future__ import annotations

import uuid

from chassis.db.rate_limits import refund
from chassis.messaging import outbox
from onehall.contracts import access
from onehall.contracts.errors import ActionNotAllowed, NotFound
from onehall.contracts.events import LookAnswered, LookReported
from services.identity.core import store as identity_store
from services.identity.core.accounts.roles import AUDITOR, require_auditor
from services.identity.core.audit_log.commands import record_access
from services.identity.core.audit_log.domain import DataAccess
from services.identity.core.audit_log.queries import require_self
from services.identity.core.rate_limits.domain import ACCESS_DISPUTE
from services.identity.core.rate_limits.limiter import enforce_rate_limit
from services.identity.core.transaction import Transaction
from services.identity.people.access_disputes import store
from services.identity.people.access_disputes.domain import (
    ANSWERED,
    MAX_ANSWER,
    MAX_REASON,
    PURPOSE,
    require_impartial,
    require_text,
)


def report_look(tx: Transaction, entry: str, reason: str) -> None:
    """Report that an entry in the caller's access log looks wrong. If the entry was reported before, the first report
    stays as it is.

    Raise `NotFound`, `InvalidInput`, `TooManyAttempts`, or `NotPermitted` if the caller acts for another person.
    """
    session, actor, now = tx.session, tx.actor, tx.now
    account = require_self(actor, "report_look")
    text = require_text("/reason", reason, MAX_REASON)
    if store.get_own_entry(session, account, _require_id("access-log-entry", entry)) is None:
        raise NotFound("access-log-entry", entry)
    buckets = [tx.keys.limits.bucket(ACCESS_DISPUTE, account)]
    enforce_rate_limit(tx, buckets)
    report = str(uuid.uuid4())
    due_at = now + tx.configuration.dispute_deadline
    row = {"id": report, "entry": entry, "account": account, "reported_at": now, "due_at": due_at}
    if not store.add(session, row | {"reason": tx.keys.cipher(PURPOSE).encrypt(text.encode(), report.encode())}):
        refund(session, buckets)
        return
    sequence = identity_store.next_sequence(session, account)
    outbox.add(session, LookReported(account, report), sequence=sequence, actor=actor)


def answer_report(tx: Transaction, report: str, answer: str) -> None:
    """Save an auditor's answer to a citizen's report about the access log. The auditor must neither have made the
    report nor be the person whom it is about.

    Raise `NotPermitted`, `NotFound`, `InvalidInput`, or `ActionNotAllowed` if the report already has an answer.
    """
    session, actor = tx.session, tx.actor
    require_auditor(actor)
    text = require_text("/answer", answer, MAX_ANSWER)
    row = store.lock(session, _require_id("look-report", report))
    if row is None:
        raise NotFound("look-report", report)
    require_impartial(actor, row.account, row.viewer)
    if row.answered_at is not None:
        raise ActionNotAllowed("answer", ANSWERED)
    encrypted = tx.keys.cipher(PURPOSE).encrypt(text.encode(), row.id.encode())
    store.save_answer(session, row.id, encrypted, actor.subject, tx.now)
    record_reading(tx, row.account)
    sequence = identity_store.next_sequence(session, row.account)
    outbox.add(session, LookAnswered(row.account, row.id), sequence=sequence, actor=actor)


def record_reading(tx: Transaction, account: str) -> None:
    """Record in the citizen's access log that an auditor has read their report, because the report shows an entry of
    this log."""
    record_access(tx, DataAccess.by(tx.actor, account, access.ACCESS_LOG, role=AUDITOR, purpose=access.COMPLAINT))


def _require_id(what: str, text: str) -> str:
    try:
        return str(uuid.UUID(text))
    except ValueError, AttributeError, TypeError:
        raise NotFound(what, "") from None
