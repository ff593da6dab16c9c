"""The worker that requests the official seals that are due from the seal service, and stores the sealed documents in
the file store.

`cases` has the list of due seals. If this process dies, the next attempt sends the same document again. For this, the
document is stored until it is sealed, because a later release would make a different PDF of the same result.
"""

from __future__ import annotations

import asyncio
import hashlib
import logging
import time
from typing import Any, Final

from chassis.domain.responses.printed_results import SealTask
from chassis.observability import counters, dependency_health, tracing
from chassis.util import failpoints
from chassis.util.poll_intervals import scaled
from gateway import city, metrics
from gateway.files.store import STORE_ERRORS, FileStore, in_thread
from gateway.files.upload_streaming import part_with
from gateway.official_seals.service import NoAnswer, Refused, Sealed, SealService
from gateway.rpc.calls import InternalError
from gateway.rpc.client import Rpc
from gateway.rpc.methods import cases
from onehall.contracts.actors import SYSTEM
from onehall.contracts.errors import ActionNotAllowed, ServiceError

log = logging.getLogger(__name__)

CONCURRENCY: Final = 4
POLL_SECONDS: Final = 5.0
PROOF_POLL_SECONDS: Final = 1.0
"""For a city with records. People wait for a proof's seal, and without the broker nothing can wake this process."""
PLAN_SECONDS: Final = 3_600.0
TIMEOUT_SECONDS: Final = 30.0
"""How long the seal service may take to respond."""

UNEXPECTED: Final = "unexpected"

counters.show_as(counters.DELIVERED, metrics.rpc_calls, method="save_sealed", outcome="ok")


class Sealer:
    def __init__(self, rpc: Rpc, store: FileStore, service: SealService, base_url: str) -> None:
        self._rpc = rpc
        self._store = store
        self._service = service
        self._base_url = base_url
        self._tasks: set[asyncio.Task[None]] = set()
        self._planned_at = float("-inf")

    @property
    def _poll_seconds(self) -> float:
        if city.current().has_records:
            return min(PROOF_POLL_SECONDS, scaled(POLL_SECONDS))
        return scaled(POLL_SECONDS)

    async def keep_working(self) -> None:
        """Do what is due, and poll for more whenever something is done and every few seconds, until this task is
        cancelled."""
        while True:
            try:
                await self.begin_due()
            except (ServiceError, InternalError) as error:
                log.warning("it is not known which results need a seal; trying again: %s", type(error).__name__)
                await asyncio.sleep(scaled(POLL_SECONDS))
            if self._tasks:
                await asyncio.wait(self._tasks, timeout=self._poll_seconds, return_when=asyncio.FIRST_COMPLETED)
            else:
                await asyncio.sleep(self._poll_seconds)

    async def begin_due(self) -> None:
        """Start a task for each seal that is due, up to `CONCURRENCY` tasks at the same time."""
        if time.monotonic() - self._planned_at > PLAN_SECONDS:
            await self._rpc.by(SYSTEM).call(cases.plan_seals)
            await city.refresh(self._rpc)
            self._planned_at = time.monotonic()
        free = CONCURRENCY - len(self._tasks)
        if not free:
            return
        for task in await self._rpc.by(SYSTEM).call(cases.take_due_seals, free):
            working = asyncio.create_task(self._work(task))
            self._tasks.add(working)
            working.add_done_callback(self._tasks.discard)

    async def finish(self) -> None:
        """Return when nothing is under way any more."""
        if self._tasks:
            await asyncio.wait(self._tasks)

    async def _work(self, task: SealTask) -> None:
        """Do one task of `cases.take_due_seals`. If `cases` or the file store is down, the task comes again after some
        minutes."""
        try:
            try:
                if "withdrawn_for" in task:
                    with tracing.start_span("withdraw seal", "INTERNAL", None):
                        await self._withdraw(task)
                else:
                    with tracing.start_span("seal result", "INTERNAL", None):
                        await self._seal(task)
            except NoAnswer as error:
                log.warning("the seal service gave no answer; trying again later: %s", error)
                await self._postpone(task, None)
            except Refused as error:
                log.warning("the seal service refuses a result; the result's page says why")
                await self._postpone(task, str(error))
            except ActionNotAllowed as error:
                # the photo on the certificate is damaged
                await self._postpone(task, str(error.args[1]))
        except (ServiceError, InternalError, *STORE_ERRORS) as error:
            log.warning("a seal could not be handled; trying again later: %s", type(error).__name__)
        except Exception as error:
            # an error with one result must not stop the others; its text may contain what the result says
            log.error("a seal could not be handled, because of an error in a program: %s", type(error).__name__)  # noqa: TRY400
            await self._postpone(task, UNEXPECTED)

    async def _seal(self, task: SealTask) -> None:
        # imported here, because the libraries that make and read PDFs are not needed until a seal is due
        from gateway.official_seals import documents, unsealed_pdf

        pdf = await unsealed_pdf.load_or_make(self._rpc, self._store, task, self._base_url)
        document = documents.of(task, pdf)
        with dependency_health.timed(dependency_health.SEALS, NoAnswer):
            sealed = await self._request(self._service.seal(document))
        if sealed.file is None:
            await self._postpone(task, None, sealed.identifier)
            return
        documents.require_same(document, sealed)
        await self._store_sealed(task["id"], sealed, sealed.file)

    async def _withdraw(self, task: SealTask) -> None:
        with dependency_health.timed(dependency_health.SEALS, NoAnswer):
            await self._request(self._service.withdraw(task["identifier"] or task["id"], task["withdrawn_for"]))
        if not task.get("keeps_file"):
            await in_thread(self._store.remove, task["id"])
        await self._rpc.by(SYSTEM).call(cases.save_withdrawn_seal, task["id"])

    async def _request(self, request: Any) -> Any:
        try:
            async with asyncio.timeout(TIMEOUT_SECONDS):
                response = await request
        except TimeoutError as error:
            dependency_health.mark_down(dependency_health.SEALS, "timeout")
            raise NoAnswer("timeout") from error
        except NoAnswer as error:
            dependency_health.mark_down(dependency_health.SEALS, str(error))
            raise
        except Refused:
            dependency_health.mark_up(dependency_health.SEALS)
            raise
        dependency_health.mark_up(dependency_health.SEALS)
        return response

    async def _store_sealed(self, seal_id: str, sealed: Sealed, file: bytes) -> None:
        """Store a sealed document. If there is one already, that one stays."""
        digest = hashlib.sha256(file).hexdigest()
        await in_thread(self._store.write, seal_id, part_with(digest), file)
        failpoints.reach("seals.stored")
        document = {"media_type": sealed.media_type, "length": len(file), "sha256": digest}
        stored_digest = await self._rpc.by(SYSTEM).call(cases.save_sealed, seal_id, sealed.identifier, document)
        if stored_digest is None:
            await in_thread(self._store.remove, seal_id)
            # this process was held up, and the service may have made the seal after its last withdrawal
            with dependency_health.timed(dependency_health.SEALS, NoAnswer):
                await self._request(self._service.withdraw(sealed.identifier or seal_id, "changed"))
        else:
            await in_thread(self._store.keep_only, seal_id, part_with(stored_digest))

    async def _postpone(self, task: SealTask, reason: str | None, identifier: str | None = None) -> None:
        await self._rpc.by(SYSTEM).call(cases.put_off_seal, task["id"], identifier, reason)
