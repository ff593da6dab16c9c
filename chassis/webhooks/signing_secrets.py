"""The secrets with which requests to webhooks are signed (Standard Webhooks). They are made here, stored encrypted, and
shown to their owner once."""

from __future__ import annotations

import base64
import secrets

from chassis.crypto.encryption import DataCipher

_PREFIX = "whsec_"
_BYTES = 32
PURPOSE = "onehall.webhooks.secrets"


def cipher_for(key: str, other_key: str | None = None) -> DataCipher:
    """Return the object that encrypts and decrypts the secrets of webhooks. `key` is ONEHALL_WEBHOOK_KEY. While this
    key is being changed, `other_key` is ONEHALL_OTHER_WEBHOOK_KEY, so that older secrets can still be read."""
    return DataCipher(key, PURPOSE, other_key)


def new_secret() -> bytes:
    return secrets.token_bytes(_BYTES)


def formatted(secret: bytes) -> str:
    """Return a webhook's secret as its owner sees it: `whsec_<base64>`, the form that every library for Standard
    Webhooks accepts."""
    return _PREFIX + base64.b64encode(secret).decode()
