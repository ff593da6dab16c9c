"""The worker that sends enquiries to registers of records. It has its own slots, so evidence never waits for it."""

from __future__ import annotations

import logging
import time
from collections import defaultdict
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime
from functools import partial
from typing import Final

from chassis.db.database import Database, Session
from chassis.domain.responses.records import EnquiryStatus, Record
from chassis.observability import dependency_health, tracing
from chassis.runtime.delivery_worker import Clock, DeliveryWorker
from chassis.util import clock
from onehall.contracts.records import protocol
from onehall.contracts.records.protocol import InvalidResponse, WrongHolder
from services.cases.core.encryption import Ciphers
from services.cases.documents.records import counts, enquiry_store, registers, views
from services.cases.documents.records.enquiry_store import ClaimedEnquiry
from services.cases.documents.registries.adapter import HttpRegistry, NoAnswer, open_registry
from services.cases.documents.registries.commands import save_breakers
from services.cases.documents.registries.record_delivery import deliver

log = logging.getLogger(__name__)

MAX_IN_FLIGHT: Final = 256
POLL_SECONDS: Final = 0.5
"""A person is waiting, and no NOTIFY arrives behind a transaction pooler."""


@dataclass(slots=True)
class Attempt:
    """`outage` is set if the register as a whole has failed. Only that counts for its breaker, so that one person's
    broken record cannot lock out everybody else."""

    status: EnquiryStatus
    outcome: str
    content: bytes | None = field(default=None, repr=False)
    outage: NoAnswer | None = None
    milliseconds: int = 0
    record: Record | None = field(default=None, repr=False)
    """In place of `content`, if the enquiry is for evidence."""


class RecordWorker(DeliveryWorker[ClaimedEnquiry, Attempt]):
    """`secrets` maps registers to our client secrets. Other registers are left to other processes."""

    def __init__(
        self, database: Database, ciphers: Ciphers, secrets: Mapping[str, str], now: Clock = clock.now
    ) -> None:
        super().__init__(database, MAX_IN_FLIGHT, now, turn_seconds=0)
        self._cipher = ciphers.enquiries
        self._evidence_cipher = ciphers.evidence
        self._secrets = secrets
        self._has_registers = False
        self._adapters: dict[tuple[str, str, str], HttpRegistry] = {}

    def owner_of(self, message: ClaimedEnquiry) -> str:
        return message.registry

    def poll_interval(self) -> float:
        if self._has_registers:
            return POLL_SECONDS
        return super().poll_interval()

    def measure(self, session: Session, now: datetime) -> None:
        names = {source.register for source in registers.load_sources(session).values()} & self._secrets.keys()
        self._has_registers = bool(names)
        for name in names:
            counts.export_zeros(name)

    def take_due(self, session: Session, busy: Mapping[str, int], limit: int, now: datetime) -> list[ClaimedEnquiry]:
        return enquiry_store.claim(session, self._secrets.keys(), limit, now)

    async def send(self, message: ClaimedEnquiry) -> Attempt:
        dependency = dependency_health.register(message.registry)
        began = time.monotonic()
        with tracing.start_span("ask register", "CLIENT", None, {"onehall.register": message.registry}) as span:
            try:
                with dependency_health.timed(dependency):
                    attempt = await self._ask(message)
                dependency_health.mark_up(dependency)
            except NoAnswer as error:
                log.warning("the register %s is unavailable: %s", message.registry, error.word)
                dependency_health.mark_down(dependency, error.word)
                attempt = Attempt("failed", "unavailable", outage=error)
            except InvalidResponse as error:
                log.warning("the register %s sent an invalid response: %s", message.registry, "; ".join(error.args[:3]))
                attempt = Attempt("failed", "wrong-holder" if isinstance(error, WrongHolder) else "invalid")
            except Exception as error:
                # a bug with one enquiry must not stop the others; its text may contain the record
                log.error("an enquiry failed, because of an error in this program: %s", type(error).__name__)  # noqa: TRY400
                attempt = Attempt("failed", "invalid")
            if attempt.status == "failed":
                span.fail(attempt.outcome)
        attempt.milliseconds = round(1000 * (time.monotonic() - began))
        return attempt

    async def _ask(self, enquiry: ClaimedEnquiry) -> Attempt:
        request = enquiry_store.decrypt_request(self._cipher, enquiry)
        response = await self._find_adapter(enquiry).fetch_record(enquiry.id, request, self._now())
        if isinstance(response, str):
            return Attempt(response, response)
        record = views.describe_record(request, response)
        if enquiry.evidence:
            return Attempt("provided", "provided", record=record)
        return Attempt("provided", "provided", enquiry_store.encrypt(self._cipher, enquiry.id, record))

    def settle(
        self, session: Session, finished: Sequence[tuple[ClaimedEnquiry, Attempt]], now: datetime
    ) -> Callable[[], None]:
        # drafts are locked first, as by a consent, and in one order
        for enquiry, attempt in sorted(finished, key=lambda pair: pair[0].account):
            deliver(session, self._evidence_cipher, enquiry, attempt.status, attempt.record, now)
        sums: dict[str, counts.Counts] = defaultdict(counts.Counts)
        outcomes = []
        for enquiry, attempt in finished:
            total = sums[enquiry.registry]
            total.requests += 1
            total.milliseconds += attempt.milliseconds
            if status := enquiry_store.finish(session, enquiry.id, attempt.status, attempt.content, now):
                total.enquiries += 1
                total.provided += status == "provided"
                total.failed += status == "failed"
                outcomes.append((enquiry.registry, attempt.outcome if status == attempt.status else "late"))
        save_breakers(session, [(enquiry.registry, attempt.outage) for enquiry, attempt in finished], now)
        counts.add(session, sums, now)
        return partial(_count_outcomes, outcomes)

    async def close(self) -> None:
        for adapter in self._adapters.values():
            await adapter.close()

    def _find_adapter(self, enquiry: ClaimedEnquiry) -> HttpRegistry:
        key = (enquiry.registry, enquiry.url, enquiry.client_id)
        if key not in self._adapters:
            secret = self._secrets[enquiry.registry]
            self._adapters[key] = open_registry(enquiry.url, enquiry.client_id, secret, protocol.SCOPE)
        return self._adapters[key]


def _count_outcomes(outcomes: Sequence[tuple[str, str]]) -> None:
    for register, outcome in outcomes:
        counts.enquiry_outcomes.labels(register, outcome).inc()
