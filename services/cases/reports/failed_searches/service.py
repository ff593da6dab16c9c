"""The timers that save and mask failed searches."""

from __future__ import annotations

from chassis.domain.working_days import day_of
from chassis.runtime.timer import timer
from chassis.util import clock
from services.cases.core.base import CasesBase
from services.cases.reports.failed_searches import buffer, store
from services.cases.reports.failed_searches.masking import mask_searches


class FailedSearchEntrypoints(CasesBase):
    @timer(interval=60)
    def save_searches(self) -> None:
        if not (taken := buffer.drain()):
            return
        try:
            with self.database.transaction() as session:
                store.add(session, day_of(clock.now()), taken)
        except Exception:
            buffer.requeue(taken)
            raise

    @timer(interval=600, ends_things=True)
    def mask_searches(self) -> None:
        """Mask the searches of the day before, soon after midnight."""
        mask_searches(self.transaction, day_of(clock.now()))
