"""The worker that sends due questions to registers of evidence until it is stopped
(`chassis.runtime.delivery_worker`)."""

from __future__ import annotations

import logging
from collections.abc import Callable, Mapping, Sequence
from datetime import datetime
from functools import partial

from chassis.crypto.encryption import DataCipher
from chassis.db.database import Database, Session
from chassis.observability import dependency_health, tracing
from chassis.runtime.delivery_worker import Clock, DeliveryWorker
from chassis.util import clock, failpoints
from services.cases.catalogue.evidence_kinds import Kind
from services.cases.catalogue.registry_kinds import make_general_kind
from services.cases.documents.evidence_sources.domain import ClaimedQuestion, Registry
from services.cases.documents.registries import commands
from services.cases.documents.registries.adapter import Answer, HttpRegistry, NoAnswer, QuestionFailed, open_registry
from services.cases.documents.registries.commands import Attempt, Deliver

log = logging.getLogger(__name__)

MAX_IN_FLIGHT = 32


class RegistryWorker(DeliveryWorker[ClaimedQuestion, Answer | NoAnswer]):
    """Sends questions to registers. `secrets` maps each register to our client secret.

    Questions to other registers are left to processes that have their secrets. `kind_of` returns what an answer about a
    kind of document looks like.
    """

    def __init__(
        self,
        database: Database,
        cipher: DataCipher,
        secrets: Mapping[str, str],
        deliver: Deliver,
        kind_of: Callable[[str], Kind | None],
        now: Clock = clock.now,
    ) -> None:
        super().__init__(database, MAX_IN_FLIGHT, now)
        self._cipher = cipher
        self._secrets = secrets
        self._deliver = deliver
        self._kind_of = kind_of
        self._kinds: dict[str, Kind | None] = {}
        self._open: dict[Registry, HttpRegistry] = {}

    def owner_of(self, message: ClaimedQuestion) -> str:
        return message.registry.name

    async def send(self, message: ClaimedQuestion) -> Answer | NoAnswer:
        with tracing.start_span("ask register", "CLIENT", None, {"onehall.register": message.registry.name}) as span:
            answer = await self._ask(message)
            if isinstance(answer, NoAnswer):
                span.fail(answer.word)
        return answer

    async def _ask(self, message: ClaimedQuestion) -> Answer | NoAnswer:
        dependency = dependency_health.register(message.registry.name)
        try:
            with dependency_health.timed(dependency, NoAnswer):
                kind = make_general_kind(message.kind) if message.accepts_list else self._kinds[message.kind]
                question = commands.question_of(message, kind)
                answer = await self._adapter_of(message.registry).look_up(question)
        except QuestionFailed as failure:
            return failure
        except NoAnswer as none:
            dependency_health.mark_down(dependency, none.word)
            return none
        except Exception as error:
            # an error in our code for one question must not stop the others; its text may contain what was asked
            log.error("a register could not be asked, because this program has an error: %s", type(error).__name__)  # noqa: TRY400
            return QuestionFailed(commands.UNEXPECTED)
        if answer.errors:
            log.warning(
                "the register %s sent an invalid document: %s", message.registry.name, "; ".join(answer.errors[:3])
            )
        dependency_health.mark_up(dependency)
        return answer

    def take_due(self, session: Session, busy: Mapping[str, int], limit: int, now: datetime) -> list[ClaimedQuestion]:
        due = commands.take_due(session, self._cipher, self._secrets.keys(), busy, limit, now)
        # this runs in a thread, and the catalogue may have to be read for it
        self._kinds |= {kind: self._kind_of(kind) for kind in {each.kind for each in due if not each.accepts_list}}
        return due

    def settle(self, session: Session, finished: Sequence[Attempt], now: datetime) -> Callable[[], None]:
        if finished:
            failpoints.reach("registries.asked")
        return partial(commands.count, finished, commands.settle(session, finished, self._deliver, now))

    def measure(self, session: Session, now: datetime) -> None:
        commands.measure(session, now)

    async def close(self) -> None:
        for adapter in self._open.values():
            await adapter.close()

    def _adapter_of(self, registry: Registry) -> HttpRegistry:
        """Return the adapter with its token and connections. It is reused until the register's description changes."""
        adapter = self._open.get(registry)
        if adapter is None:
            adapter = open_registry(registry.url, registry.client_id, self._secrets[registry.name])
            self._open[registry] = adapter
        return adapter
