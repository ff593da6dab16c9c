"""The RPCs by which operators handle dead letters. Every service that publishes events has them, for the queues that
its relay looks after."""

from __future__ import annotations

from chassis.db.database import Session
from chassis.messaging import dead_letter_repair
from chassis.messaging.dead_letter_responses import QueueDeadLetters
from chassis.runtime.rpc import rpc
from chassis.runtime.service import Service
from onehall.contracts import topology
from onehall.contracts.errors import NotPermitted


class DeadLetterEntrypoints(Service):
    @rpc
    def get_dead_letters(self, queue: str) -> QueueDeadLetters:
        with self.database.transaction() as session:
            return dead_letter_repair.load(session, self._require_queue(session, queue))

    @rpc
    def request_dead_letter_listing(self, queue: str) -> None:
        with self.database.transaction() as session:
            dead_letter_repair.request_listing(session, self._require_queue(session, queue))

    @rpc
    def redrive_dead_letters(self, queue: str, event: str | None = None) -> None:
        with self.database.transaction() as session:
            dead_letter_repair.request_redrive(session, self._require_queue(session, queue), event, self.actor.subject)

    def _require_queue(self, session: Session, name: str) -> topology.Queue:
        """Return the queue, if the caller is an operator and the queue is one of this service's."""
        if not self.actor.is_operator:
            raise NotPermitted("dead_letters")
        return dead_letter_repair.require_queue(session, self.name, name)
