"""Turns a text message that answers an invitation to rate, but has no certain score, into a message to the department
of the case. Dissatisfied people write more than a digit, and somebody has to read what they say."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, Final

from sqlalchemy import text

from onehall.contracts.errors import NotPermitted
from onehall.contracts.events import MessageReceived
from services.rating.encounters import domain as encounters
from services.rating.encounters.anonymous_commands import is_rated
from services.rating.feedback_tickets.domain import MESSAGE
from services.rating.messages.events import emit
from services.rating.messages.submission import save_message
from services.rating.transaction import Transaction

_KIND: Final = "question"
"""The writer has chosen no kind, and this is the one with which the form begins."""

_COUNT = text("SELECT count(*) FROM matters WHERE kind = :kind AND number = :number AND asker = :writer")


def write_reply(tx: Transaction, shown: Mapping[str, Any], writer: str, words: str, key: str) -> None:
    """Save the reply of the invited `writer`, unless the case is rated. `shown` is the case as `cases` gives it for its
    code. A reply that the provider posts again has the same `key`."""
    if not tx.actor.has_scope("contacts") or tx.actor.subject != tx.actor.client:
        raise NotPermitted("write_reply")
    # a message names the case, so "I have rated already" would give an anonymous rating its author
    if is_rated(tx, encounters.require_encounter(shown, None)):
        return
    saved = save_message(tx, writer, {"kind": _KIND, "text": words}, None, shown, key)
    if saved.new_ticket is None:
        return
    # a phone may answer each of our texts automatically, so only the first message is confirmed
    about = {"kind": MESSAGE, "number": shown["number"], "writer": writer}
    if tx.session.execute(_COUNT, about).scalar_one() == 1:
        emit(tx, saved.new_ticket, MessageReceived)
