"""Saves the delivery receipts of providers that report over a connection of their own, and not to the gateway."""

from __future__ import annotations

import asyncio
import logging
from collections.abc import Sequence

from chassis.db.database import Database
from onehall.contracts.errors import ServiceUnavailable
from services.notify import delivery_receipts
from services.notify.channels.base import Receipt

log = logging.getLogger(__name__)

_BATCH_SIZE = 500
_EARLY_SECONDS = (1.0, 5.0, 30.0)
"""The pauses before a receipt is tried again for which no message was found. It may have come before the sender has
saved the provider's id of the message."""
_DATABASE_SECONDS = 5.0


class ReceiptListener:
    """Saves receipts in the background. The provider gets its acknowledgement before a receipt is saved. So if the
    process dies in between, the receipt is lost, and the message stays `sent`."""

    def __init__(self, database: Database) -> None:
        self._database = database
        self._waiting: asyncio.Queue[tuple[Receipt, int]] = asyncio.Queue()

    def take(self, receipt: Receipt, attempts: int = 0) -> None:
        self._waiting.put_nowait((receipt, attempts))

    async def run(self) -> None:
        """Save receipts as they arrive, until this task is cancelled."""
        while True:
            batch = [await self._waiting.get()]
            while not self._waiting.empty() and len(batch) < _BATCH_SIZE:
                batch.append(self._waiting.get_nowait())
            await self._settle(batch)
            for _ in batch:
                self._waiting.task_done()

    async def _settle(self, batch: Sequence[tuple[Receipt, int]]) -> None:
        try:
            early = await asyncio.to_thread(self._save, [receipt for receipt, _ in batch])
        except ServiceUnavailable:
            log.warning("receipts for sent messages wait, because the database does not answer")
            await asyncio.sleep(_DATABASE_SECONDS)
            for receipt, attempts in batch:
                self.take(receipt, attempts)
            return
        except Exception:
            # save them one by one, so that a wrong receipt does not keep the others from being saved
            if len(batch) == 1:
                log.exception("a receipt for a sent message cannot be saved and is lost")
            else:
                for each in batch:
                    await self._settle([each])
            return
        loop = asyncio.get_running_loop()
        for receipt, attempts in batch:
            if receipt.reference in early and attempts < len(_EARLY_SECONDS):
                loop.call_later(_EARLY_SECONDS[attempts], self.take, receipt, attempts + 1)

    async def finish(self) -> None:
        """Save the receipts that have arrived so far. Call this before the process ends."""
        try:
            await asyncio.wait_for(self._waiting.join(), _DATABASE_SECONDS)
        except TimeoutError:
            log.warning(
                "%d receipts for sent messages are lost, because the process ended before they were saved",
                self._waiting.qsize(),
            )

    def _save(self, received: Sequence[Receipt]) -> set[str]:
        with self._database.transaction() as session:
            changed = delivery_receipts.settle(session, received)
            early = delivery_receipts.find_early(session, received)
        delivery_receipts.report(changed)
        return early
