"""Encrypted requests and responses, with which another process queries the population register. If `identity` blocked
on a slow register itself, ten people who check their identity would stop every sign-in.

`identity` encrypts a request. The gateway takes it to the process `logout-identity`, and brings the encrypted response
back. The gateway can neither read nor forge them. The request also says how the register is reached, so the other
process needs no settings.
"""

from __future__ import annotations

import base64
import json
from dataclasses import asdict, dataclass
from datetime import datetime, timedelta
from typing import Any

from onehall.contracts.errors import ServiceUnavailable
from services.identity.core.encryption import DecryptionError
from services.identity.core.key_derivation import Keys
from services.identity.people.persons.registry_client import Outcome
from services.identity.settings import IdentitySettings

LIFETIME = timedelta(minutes=2)
_REQUEST_PURPOSE, _RESPONSE_PURPOSE = "registry-questions", "registry-answers"

RoundTrip = dict[str, str | None]
"""What a gateway brings back (the RPC parameter `round_trip`): the request that it got (`question`), and the response
(`answer`), or None if there is none. It is empty if the gateway can forward a request, but has not done so yet."""


@dataclass(frozen=True, slots=True)
class RegistryAccess:
    """How a register is reached."""

    url: str
    client_id: str
    secret: str

    @classmethod
    def of(cls, settings: IdentitySettings) -> RegistryAccess:
        """Return the access that the settings describe. Raise `ServiceUnavailable` if they name no register."""
        if settings.registry_url is None or settings.registry_client_secret is None:
            raise ServiceUnavailable("registry")
        return cls(
            settings.registry_url, settings.registry_client_id, settings.registry_client_secret.get_secret_value()
        )

    @classmethod
    def of_companies(cls, settings: IdentitySettings) -> RegistryAccess:
        """Do the same as `of` for the company register."""
        url, secret = settings.company_registry_url, settings.company_registry_client_secret
        if url is None or secret is None:
            raise ServiceUnavailable("registry")
        return cls(url, settings.company_registry_client_id, secret.get_secret_value())


@dataclass(frozen=True, slots=True)
class RegistryRequest:
    """A request to check whether this identity document belongs to this name. `about` is the context that `identity`
    needs when the response comes. If it has a `credit_code`, the company register is asked whether the person
    represents this company."""

    name: str
    kind: str
    number: str
    about: dict[str, Any]


def encrypt_request(keys: Keys, access: RegistryAccess, request: RegistryRequest, now: datetime) -> str:
    return _encrypt(keys, _REQUEST_PURPOSE, {"access": asdict(access), "at": now.isoformat(), **asdict(request)})


def decrypt_request(keys: Keys, encrypted: str, now: datetime) -> tuple[RegistryAccess, RegistryRequest] | None:
    """Decrypt a request, and return it together with how the register is reached. Return None unless `identity` has
    encrypted it a moment ago."""
    payload = _decrypt(keys, _REQUEST_PURPOSE, encrypted)
    if payload is None or not now - LIFETIME < datetime.fromisoformat(payload.pop("at")) < now + LIFETIME:
        return None
    return RegistryAccess(**payload.pop("access")), RegistryRequest(**payload)


def encrypt_response(keys: Keys, request: str, outcome: Outcome, company: dict[str, Any] | None = None) -> str:
    return _encrypt(keys, _RESPONSE_PURPOSE, {"question": request, "outcome": outcome, "company": company})


def outcome_of(keys: Keys, round_trip: RoundTrip) -> Outcome:
    """Return the register's outcome for this request. Without a response, it is unavailable."""
    return Outcome(response_of(keys, round_trip)["outcome"])


def response_of(keys: Keys, round_trip: RoundTrip) -> dict[str, Any]:
    payload = _decrypt(keys, _RESPONSE_PURPOSE, round_trip.get("answer") or "")
    return payload if payload and payload["question"] == round_trip["question"] else {"outcome": Outcome.UNAVAILABLE}


def _encrypt(keys: Keys, purpose: str, content: dict[str, Any]) -> str:
    return base64.urlsafe_b64encode(keys.cipher(purpose).encrypt(json.dumps(content).encode())).decode()


def _decrypt(keys: Keys, purpose: str, encrypted: str) -> dict[str, Any] | None:
    try:
        content: dict[str, Any] = json.loads(keys.cipher(purpose).decrypt(base64.urlsafe_b64decode(encrypted)))
    except ValueError, DecryptionError:
        return None
    return content
