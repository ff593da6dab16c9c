"""The settings of the process that sends logout notices. It does not use the message broker."""

from __future__ import annotations

from chassis.config.settings import EncryptionKey
from chassis.webhooks.settings import OutboundSettings


class NoticeSettings(OutboundSettings):
    """The settings of the process that sends logout notices. `cookie_key` decrypts the keys that sign the notices, and
    a secret from which the clients' own ids for each person (pairwise subjects) are calculated."""

    cookie_key: EncryptionKey
    other_cookie_key: EncryptionKey | None = None
