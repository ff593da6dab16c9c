"""The entrypoints with which `cases` claims its key, and encrypts what was stored in plaintext."""

from __future__ import annotations

from functools import partial

from nameko.extensions import DependencyProvider

from chassis.crypto.key_ids import CLAIM_SECONDS, ids_of
from chassis.keys import conversions
from chassis.runtime.timer import timer
from chassis.util.poll_intervals import scaled
from services.cases.core.base import KEY, CasesBase
from services.cases.core.encryption import ciphers_of
from services.cases.core.forms import conversion as form_conversion
from services.cases.core.texts import conversion as text_conversion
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

    @timer(interval=scaled(conversions.INTERVAL_SECONDS))
    def encrypt_plain_forms(self) -> bool:
        encrypt_batch = partial(form_conversion.encrypt_batch, cipher=ciphers_of(*self._cases_keys).forms)
        return KEY.claim.encrypts and conversions.run(self.database, form_conversion.TABLES, encrypt_batch)

    @timer(interval=scaled(conversions.INTERVAL_SECONDS))
    def encrypt_plain_texts(self) -> bool:
        encrypt_batch = partial(text_conversion.encrypt_batch, ciphers=ciphers_of(*self._cases_keys))
        return KEY.claim.encrypts_texts and conversions.run(self.database, text_conversion.TABLES, encrypt_batch)
