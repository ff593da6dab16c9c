"""Saves new messages to departments, with validation, a rate limit for each person, and idempotency keys."""

from __future__ import annotations

import hashlib
import json
from collections.abc import Mapping, Sequence
from dataclasses import asdict, replace
from datetime import timedelta
from typing import Any, Final, NamedTuple

from chassis.db import rate_limits
from chassis.db.database import Session
from chassis.db.rate_limits import Bucket, Rule
from onehall.contracts.envelope import Envelope
from onehall.contracts.errors import Fault, IdempotencyKeyReused, InvalidInput, NotFound, TooManyAttempts
from onehall.contracts.events import AccountsJoined, MessageReceived
from services.rating.feedback_tickets import commands as tickets
from services.rating.feedback_tickets import store as ticket_store
from services.rating.feedback_tickets.domain import MESSAGE, Ticket, require_text
from services.rating.feedback_tickets.views import ticket_view
from services.rating.messages import domain, store
from services.rating.messages.domain import PRIVATE, WISHED, Message, Written
from services.rating.messages.events import emit, emit_waiting
from services.rating.messages.queries import get_message
from services.rating.pictures import commands as pictures
from services.rating.pictures.commands import require_pictures
from services.rating.townships import COUNTY, read_township
from services.rating.transaction import Transaction

WRITING: Final = Rule("messages", 10, timedelta(minutes=6))
"""The rate limit for messages and further questions of one person: ten at once, and then ten in an hour."""

_MAX_KEY: Final = 255


class SavedMessage(NamedTuple):
    id: str
    new_ticket: Ticket | None
    """None if an earlier request with the same key has saved the message."""


def write_message(
    tx: Transaction,
    message: Mapping[str, Any],
    competent: Mapping[str, Any] | None,
    case: Mapping[str, Any] | None,
    key: object,
) -> dict[str, Any]:
    """Save a new message to a department and return it. A repeated request with the same `key` returns the same
    message.

    `competent` is the department that answers, with its region. It comes from the catalogue, or is the front office if
    no item resembles the text. `case` is the case that the message is about, as its writer sees it.
    """
    writer = domain.require_writer(tx.actor)
    return get_message(tx, _write(tx, writer, message, competent, case, key))


def write_at_counter(
    tx: Transaction,
    message: Mapping[str, Any],
    competent: Mapping[str, Any] | None,
    case: Mapping[str, Any] | None,
    key: object,
) -> dict[str, Any]:
    """Save a message that a clerk has typed for the person at the counter. Return only what the receipt needs: the
    clerk cannot open the message later, and never reads the answer."""
    writer = domain.require_writer_at_counter(tx.actor)
    ticket = ticket_store.load(tx.session, _write(tx, writer, message, competent, case, key))
    assert ticket is not None  # noqa: S101  it was just saved
    shown = ticket_view(tx, ticket)
    return {name: shown[name] for name in ("id", "department", "due_on", "created_at")}


def _write(
    tx: Transaction,
    writer: str,
    message: Mapping[str, Any],
    competent: Mapping[str, Any] | None,
    case: Mapping[str, Any] | None,
    key: object,
) -> str:
    """Save a new message of this `writer`, confirm it to them, and return its id."""
    if case is not None and case.get("applicant") != writer:
        raise NotFound("case", case.get("number"))
    saved = save_message(tx, writer, message, competent, case, key)
    if saved.new_ticket is not None:
        emit(tx, saved.new_ticket, MessageReceived)
    return saved.id


def save_message(
    tx: Transaction,
    writer: str,
    message: Mapping[str, Any],
    competent: Mapping[str, Any] | None,
    case: Mapping[str, Any] | None,
    key: object,
) -> SavedMessage:
    """The caller has checked that the `writer` may write about the `case`."""
    written, sent = domain.require_written(message), require_pictures(message.get("pictures"))
    request = _digest(written, case, message.get("department"), sent)
    request_key = _key_of(writer, key)
    known = store.find_repeated(tx, request_key) if request_key else None
    if known is not None:
        if known[1] != request:
            raise IdempotencyKeyReused(key)
        return SavedMessage(known[0], None)
    enforce_rate_limit(tx, writer)
    chosen = tx.settings.message_department
    is_sorted = case is not None or (competent is not None and not competent.get("is_front_office"))
    if chosen and not is_sorted:
        competent = {"department": chosen}
    about = case or competent or {}
    if not about.get("department"):
        raise InvalidInput([Fault(pointer="/department", rule="department", value="unknown")])
    ticket = Ticket(
        tickets.new_id(),
        MESSAGE,
        written.kind,
        "",
        about.get("region") or "",
        tx.now,
        tx.now,
        department=tx.places.successors.current(about["department"], about.get("region")),
        number=case["number"] if case else None,
        asker=writer,
        # without a case, the region may only be that of a service which resembles the text
        township=read_township(case) if case else COUNTY,
    )
    begun = tickets.begin(tx, ticket, domain.first_step(written.kind), role="citizen", text=written.text)
    location = (written.latitude, written.longitude, written.address)
    added = Message(begun.id, WISHED if written.is_public else PRIVATE, *location, is_at_front_office=not is_sorted)
    if message.get("is_objection") is True:
        is_restricted = message.get("is_restricted") is True
        added = replace(added, publication=PRIVATE, is_objection=True, is_restricted=is_restricted)
    store.add(tx, added, request_key, request)
    pictures.use(tx, begun, sent)
    emit_waiting(tx, begun)
    return SavedMessage(begun.id, begun)


def enforce_rate_limit(tx: Transaction, writer: str) -> None:
    """Count one more message or question of this writer. Raise `TooManyAttempts` if they have reached the rate
    limit."""
    refused = rate_limits.take(tx.session, [Bucket(WRITING, hashlib.sha256(writer.encode()).hexdigest())], tx.now)
    if refused:
        rate_limits.reached.labels(WRITING.name).inc()
        raise TooManyAttempts(WRITING.seconds)


def _key_of(writer: str, key: object) -> str | None:
    """Return a hash of the writer and their idempotency key. The key alone is not enough, because another person may
    use the same one."""
    if key is None:
        return None
    given = require_text(key, "/idempotency_key", max_length=_MAX_KEY)
    return hashlib.sha256(f"{writer}\n{given}".encode()).hexdigest()


def _digest(written: Written, case: Mapping[str, Any] | None, department: object, sent: Sequence[str]) -> str:
    """Return a digest of a new message. It is equal for repeated requests, even if the platform has chosen another
    department for the second one."""
    payload = [asdict(written), case["number"] if case else None, department or None, *sent]
    return hashlib.sha256(json.dumps(payload, sort_keys=True).encode()).hexdigest()


def join_writer(session: Session, envelope: Envelope) -> None:
    """Give the messages of a previous account to the account that the same person has now, so that they get the
    answers."""
    joined = envelope.data
    assert isinstance(joined, AccountsJoined)  # noqa: S101 - on_event selects by type
    store.change_writer(session, joined.former, joined.account)
