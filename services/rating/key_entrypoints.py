"""The entrypoints with which `rating` claims its key."""

from __future__ import annotations

from nameko.extensions import DependencyProvider

from chassis.crypto.key_ids import CLAIM_SECONDS, ids_of
from chassis.runtime.timer import timer
from chassis.util.poll_intervals import scaled
from services.rating.base import KEY, RatingBase
from services.rating.settings import RatingSettings


class KeyCheck(DependencyProvider):
    """Runs before the service takes its first call."""

    def setup(self) -> None:
        settings: RatingSettings = self.container.config["settings"]
        KEY.start(ids_of(settings.rating_key, settings.other_rating_key), settings.lost_keys.split(","))


class KeyEntrypoints(RatingBase):
    key_check = KeyCheck()

    @timer(interval=scaled(CLAIM_SECONDS))
    def renew_key(self) -> None:
        with self.database.transaction() as session:
            KEY.renew(session)
