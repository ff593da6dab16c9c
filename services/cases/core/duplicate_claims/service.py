"""The entrypoints of duplicate claim detection."""

from __future__ import annotations

from chassis.runtime.timer import timer
from services.cases.core.base import CasesBase, rpc_in_transaction
from services.cases.core.duplicate_claims import commands, queries
from services.cases.core.encryption import ciphers_of

_READ: dict[str, str] = {}
"""The cases whose answers this process has read (`FormIndex.backfill`)."""


class DuplicateClaimEntrypoints(CasesBase):
    get_repeats = rpc_in_transaction(queries.list_typed)

    @timer(interval=300, wakes_on="catalogue_revision")
    def count_older_answers(self) -> None:
        """Read the answers of cases without hashes, such as those that were filed before their item named any."""
        catalogue = self._newest_catalogue()
        commands.backfill_hashes(self.database, catalogue, ciphers_of(*self._cases_keys), read=_READ)
