"""The entrypoints with which `cases` claims its key."""

from __future__ import annotations

from nameko.extensions import DependencyProvider

from chassis.crypto.key_ids import CLAIM_SECONDS, ids_of
from chassis.runtime.timer import timer
from chassis.util.poll_intervals import scaled
from services.cases.core.base import KEY, CasesBase
from services.cases.settings import CasesSettings


class KeyCheck(DependencyProvider):
    """Runs before the service takes its first call."""

    def setup(self) -> None:
        settings: CasesSettings = self.container.config["settings"]
        KEY.start(ids_of(settings.cases_key, settings.other_cases_key), settings.lost_keys.split(","))


class KeyEntrypoints(CasesBase):
    key_check = KeyCheck()

    @timer(interval=scaled(CLAIM_SECONDS))
    def renew_key(self) -> None:
        with self.database.transaction() as session:
            KEY.renew(session)
