"""The RPC and event entrypoints for people's messages to departments."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from chassis.db.database import Session
from chassis.db.job_scheduler import Due
from chassis.runtime.event_handlers import on_event
from chassis.runtime.rpc import rpc
from chassis.runtime.timer import on_due
from onehall.contracts.envelope import Envelope
from services.rating.base import RatingBase, rpc_in_transaction
from services.rating.feedback_tickets import commands as tickets
from services.rating.feedback_tickets.domain import MESSAGE, OVERDUE, require_text
from services.rating.messages import actions, invitation_replies, name_review, queries, submission
from services.rating.messages.events import emit_escalated


class MessageEntrypoints(RatingBase):
    write_message = rpc_in_transaction(submission.write_message)
    write_at_counter = rpc_in_transaction(submission.write_at_counter)
    write_reply = rpc_in_transaction(invitation_replies.write_reply)
    # "standing": the current status
    list_message_standing = rpc_in_transaction(queries.list_statuses)
    list_own_messages = rpc_in_transaction(queries.list_own_messages)
    get_message_owner = rpc_in_transaction(queries.get_message_owner)
    get_message_number = rpc_in_transaction(queries.get_message_number)
    list_answers = rpc_in_transaction(queries.list_answers)
    list_written = rpc_in_transaction(queries.list_written)
    list_department_messages = rpc_in_transaction(queries.list_department_messages)
    list_message_work = rpc_in_transaction(queries.list_work)
    list_published_messages = rpc_in_transaction(queries.list_published)
    get_published_message = rpc_in_transaction(queries.get_published)

    @rpc
    def get_message(self, message_id: str) -> dict[str, Any]:
        with self.transaction() as tx:
            shown = queries.get_message(tx, message_id)
        return name_review.with_names(self.transaction, shown)

    @rpc
    def act_on_message(
        self, message_id: object, action: str, note: object = None, details: Mapping[str, Any] | None = None
    ) -> dict[str, Any]:
        if action == "publish":
            name_review.require_checked(self.transaction, message_id, details)
        elif action == "correct":
            correction = require_text(note, "/note", needed=False) or ""
            name_review.require_checked(self.transaction, message_id, details, correction)
        with self.transaction() as tx:
            shown = actions.act_on_message(tx, message_id, action, note, details)
        return name_review.with_names(self.transaction, shown)

    @on_event("accounts.joined", at_once=True)
    def on_accounts_joined(self, session: Session, envelope: Envelope) -> None:
        submission.join_writer(session, envelope)

    @on_due(tickets.limit_of(MESSAGE))
    def on_message_limit(self, session: Session, due: Due) -> None:
        tx = self.within(session)
        ticket = tickets.reach_limit(tx, due)
        if ticket is not None and ticket.due_stage > OVERDUE:
            emit_escalated(tx, ticket)

    @on_due(queries.SILENCE)
    def on_message_silence(self, session: Session, due: Due) -> None:
        actions.close_silent(self.within(session), due)

    @on_due(actions.SEPARATED)
    def on_message_separated(self, session: Session, due: Due) -> None:
        actions.restore_limit(self.within(session), due)
