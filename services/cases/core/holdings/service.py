"""The entrypoints that index older cases by their holders."""

from __future__ import annotations

from chassis.runtime.timer import timer
from services.cases.core.base import CasesBase
from services.cases.core.encryption import ciphers_of
from services.cases.core.holdings.index import backfill_holders

_READ: dict[str, str] = {}
"""The cases that this process has read (`FormIndex.backfill`)."""


class HoldingEntrypoints(CasesBase):
    @timer(interval=300, wakes_on="catalogue_revision")
    def index_older_holders(self) -> None:
        backfill_holders(self.database, self._newest_catalogue(), ciphers_of(*self._cases_keys), read=_READ)
