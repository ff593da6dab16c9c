"""The delivery worker that sends back-channel logout notices when they are due, until the process is stopped. Several
such processes can run. Each notice is sent by only one of them."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from datetime import datetime
from functools import partial
from typing import Protocol

from chassis.db.database import Database, Session
from chassis.observability import tracing
from chassis.runtime.delivery_worker import Clock, DeliveryWorker
from chassis.util import clock, failpoints
from chassis.webhooks.retry_policy import Result
from chassis.webhooks.sender import Message, record_result
from services.identity.notices import commands
from services.identity.notices.commands import Attempt, LoadIssuer, LogoutMessage

MAX_IN_FLIGHT = 64


class Sends(Protocol):
    async def send(self, message: Message) -> Result: ...


class NoticeSender(DeliveryWorker[LogoutMessage, Result]):
    """Sends logout notices, which notify clients that a session has ended. `load_issuer` returns the object that signs
    them, with the keys that are current in this transaction."""

    def __init__(
        self,
        database: Database,
        load_issuer: LoadIssuer,
        sender: Sends,
        now: Clock = clock.now,
    ) -> None:
        super().__init__(database, MAX_IN_FLIGHT, now)
        self._load_issuer = load_issuer
        self._sender = sender
        self.has_offices = False
        """Whether staff get their roles from any upstream, as the last poll of the database has shown."""

    def owner_of(self, message: LogoutMessage) -> str:
        return message.owner

    async def send(self, message: LogoutMessage) -> Result:
        with tracing.start_span("send logout notice", "CLIENT", None, {"onehall.owner": message.owner}) as span:
            result = await self._sender.send(message)
            record_result(span, result)
        return result

    def take_due(self, session: Session, busy: Mapping[str, int], limit: int, now: datetime) -> list[LogoutMessage]:
        return commands.take_due(session, self._load_issuer, busy, limit, now)

    def settle(self, session: Session, finished: Sequence[Attempt], now: datetime) -> Callable[[], None]:
        if finished:
            failpoints.reach("notices.sent")
        return partial(commands.count, finished, commands.settle(session, finished, now))

    def measure(self, session: Session, now: datetime) -> None:
        self.has_offices = commands.measure(session, now).has_offices
