"""Authenticates and validates the callbacks in which providers post delivery receipts to the gateway. A receipt is a
provider's report on whether a message has arrived."""

from __future__ import annotations

import hmac
import uuid
from collections.abc import Sequence
from typing import Any

from pydantic import SecretStr

from onehall.contracts.errors import InvalidInput, NotPermitted
from services.notify.channels.base import Receipt
from services.notify.domain import CHANNELS
from services.notify.settings import NotifySettings

SECRETS = {provider: secret for channel in CHANNELS.values() for provider, secret in channel.receipts.items()}
"""For each provider that posts receipts, the name of the setting with its secret. The provider sends this secret with
each receipt."""


def secret_of(provider: str, settings: NotifySettings) -> str:
    """Return the secret that this provider must send with its receipts. It is empty if no receipts are expected from
    it."""
    secret: SecretStr | None = getattr(settings, SECRETS.get(provider, ""), None)
    return secret.get_secret_value() if secret else ""


def require_secret(given: str, expected: str) -> None:
    """Raise `NotPermitted` if the secret that came with receipts is wrong. The gateway has checked it already. This
    second check is for callers that reach this service without the gateway."""
    if not expected or not hmac.compare_digest(str(given).encode(), expected.encode()):
        raise NotPermitted("settle_receipts")


def parse_receipts(provider: str, receipts: Sequence[dict[str, Any]]) -> list[Receipt]:
    """Validate the receipts that a provider has posted, and return them as objects. Raise `InvalidInput` if they are
    malformed."""
    if provider not in SECRETS:
        raise InvalidInput([{"pointer": "/provider", "rule": "enum", "value": list(SECRETS)}])
    try:
        return [_receipt(provider, **each) for each in receipts]
    except ValueError, TypeError, AttributeError:
        raise InvalidInput([{"pointer": "/receipts", "rule": "type", "value": "receipt"}]) from None


def _receipt(provider: str, *, delivery: str | None, reference: str, reason: str | None) -> Receipt:
    if not isinstance(reference, str) or not isinstance(reason, str | None):
        raise TypeError("no text")
    return Receipt(str(uuid.UUID(delivery)) if delivery is not None else None, provider, reason, reference)
