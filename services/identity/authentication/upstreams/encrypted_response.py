"""The response of an upstream, in the form in which the process that calls upstreams passes it to `identity`. It is
encrypted, so the gateway between them can neither read nor forge it."""

from __future__ import annotations

import base64
import json
import secrets
from dataclasses import asdict, dataclass, field
from datetime import datetime, timedelta
from typing import Any

from services.identity.authentication.upstreams.base import Person
from services.identity.core.encryption import Cipher, DecryptionError

PURPOSE = "upstream-answers"
LIFETIME = timedelta(minutes=2)
_MINUTE = timedelta(minutes=1)


@dataclass(frozen=True, slots=True)
class UpstreamResponse:
    """Who came back from an upstream.

    - `begun_at`: when this platform has sent the person there, or None if it has not.
    - `id`: identifies the response, to prevent replay.
    """

    upstream: str
    person: Person
    answered_at: datetime
    begun_at: datetime | None = None
    id: str = field(default_factory=lambda: secrets.token_hex(16))

    @property
    def is_fresh(self) -> bool:
        """Whether the person has proved at the upstream who they are since we have sent them there."""
        signed_in, begun = self.person.signed_in_at, self.begun_at
        return signed_in is not None and begun is not None and signed_in >= begun - _MINUTE


def encrypt(cipher: Cipher, response: UpstreamResponse) -> str:
    return base64.urlsafe_b64encode(cipher.encrypt(pack(response))).decode()


def decrypt(cipher: Cipher, encrypted: str, now: datetime) -> UpstreamResponse | None:
    """Decrypt a response and return it. Return None unless it was encrypted with this key a moment ago."""
    try:
        response = unpack(cipher.decrypt(base64.urlsafe_b64decode(encrypted)))
    except ValueError, DecryptionError:
        return None
    return response if now - LIFETIME < response.answered_at < now + LIFETIME else None


def pack(response: UpstreamResponse) -> bytes:
    return json.dumps(asdict(response), default=datetime.isoformat).encode()


def unpack(packed: bytes) -> UpstreamResponse:
    payload: dict[str, Any] = json.loads(packed)
    person = payload.pop("person")
    document = person["document"]
    person |= {
        "document": tuple(document) if document else None,
        "groups": tuple(person["groups"]),
        "signed_in_at": _time(person["signed_in_at"]),
    }
    times = {name: _time(payload.pop(name)) for name in ("answered_at", "begun_at")}
    return UpstreamResponse(person=Person(**person), **times, **payload)


def _time(text: str | None) -> Any:
    return datetime.fromisoformat(text) if text else None
