"""The RPC by which the Platform page asks `cases` what its checks find, and the metric of the last backup."""

from __future__ import annotations

from functools import partial

from chassis.db.database import Session
from chassis.diagnostics.table_checks import Inspection
from chassis.domain.responses.diagnostics import FindingList
from chassis.runtime.rpc import rpc
from onehall.contracts.city import PostCount
from onehall.contracts.errors import ServiceUnavailable
from services.cases.core.base import CasesBase
from services.cases.core.encryption import ciphers_of
from services.cases.diagnostics import backup_age, checks


class DiagnosticEntrypoints(CasesBase):
    def measure_waiting(self, session: Session) -> None:
        super().measure_waiting(session)
        backup_age.measure(session)

    @rpc
    def list_findings(
        self, posts: list[PostCount] | None, can_verify_online: bool | None, rating_has_places_file: bool | None
    ) -> FindingList:
        """The arguments are from the responses of `identity` and `rating`. Each is None if it is unknown."""
        inspection = Inspection(self.database, self.actor)
        # these may take a connection of their own, so they are read before a transaction opens
        catalogue = self.catalogue
        places = self.places
        sources = checks.Sources(
            catalogue=lambda _: catalogue,
            places=lambda _: places,
            ciphers=partial(ciphers_of, *self._cases_keys),
            posts=partial(_require_known, "identity", posts),
            can_verify_online=partial(_require_known, "identity", can_verify_online),
            rating_has_places_file=partial(_require_known, "rating", rating_has_places_file),
        )
        return FindingList(findings=inspection.run(checks.list_checks(sources)))


def _require_known[T](service: str, fact: T | None) -> T:
    if fact is None:
        raise ServiceUnavailable(service)
    return fact
