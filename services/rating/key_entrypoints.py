"""The entrypoints with which `rating` claims its key, and encrypts what was stored in plaintext."""

from __future__ import annotations

from nameko.extensions import DependencyProvider

from chassis.crypto.key_ids import CLAIM_SECONDS, key_id
from chassis.db import feature_gates
from chassis.db.database import Session
from chassis.db.job_scheduler import Due
from chassis.keys import conversions
from chassis.keys.settings import keys_in
from chassis.runtime.timer import on_due, timer
from chassis.util.poll_intervals import scaled
from services.rating.base import KEY, RatingBase
from services.rating.settings import RatingSettings
from services.rating.texts import conversion


class KeyCheck(DependencyProvider):
    """Runs before the service takes its first call."""

    def setup(self) -> None:
        settings: RatingSettings = self.container.config["settings"]
        held = [key_id(key) for key in keys_in(settings, "rating") or () if key]
        KEY.start(held, settings.lost_keys.split(","))


class KeyEntrypoints(RatingBase):
    key_check = KeyCheck()

    @timer(interval=scaled(CLAIM_SECONDS))
    def renew_key(self) -> None:
        with self.database.transaction() as session:
            KEY.renew(session)

    @on_due(feature_gates.FINISHED)
    def on_upgrade_finished(self, session: Session, _due: Due) -> None:
        KEY.renew(session)

    @timer(interval=scaled(conversions.INTERVAL_SECONDS))
    def encrypt_plain_texts(self) -> bool:
        def encrypt_batch(session: Session) -> int:
            return conversion.encrypt_batch(session, self.within(session).ciphers)

        return KEY.claim.encrypts_texts and conversions.run(self.database, conversion.TABLES, encrypt_batch)
