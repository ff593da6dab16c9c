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

from contracts.errors import ServiceUnavailable
from services.identity.encryption import SealedOtherwise
from services.identity.keys import Keys
from services.identity.persons.registry_client import Outcome
from services.identity.settings import IdentitySettings

LIFETIME = timedelta(minutes=2)
_QUESTIONS, _ANSWERS = "registry-questions", "registry-answers"

Asked = dict[str, str | None]
"""What a gateway brings back (the RPC parameter `asked`): the request that it got (`question`), and the response
(`answer`), or None if there is none. It is empty if the gateway can forward a request, but has not done so yet."""


@dataclass(frozen=True, slots=True)
class Access:
    """How the population register is reached."""

    url: str
    client_id: str
    secret: str

    @classmethod
    def of(cls, settings: IdentitySettings) -> Access:
        """Return the access that the settings describe. Raise `ServiceUnavailable` if they name no register."""
        if settings.registry_url is None or settings.registry_client_secret is None:
            raise ServiceUnavailable("registry")
        return cls(
            settings.registry_url, settings.registry_client_id, settings.registry_client_secret.get_secret_value()
        )


@dataclass(frozen=True, slots=True)
class Question:
    """A request to check whether this identity document belongs to this name. `about` is the context that `identity`
    needs when the response comes."""

    name: str
    kind: str
    number: str
    about: dict[str, Any]


def close_question(keys: Keys, access: Access, question: Question, now: datetime) -> str:
    return _close(keys, _QUESTIONS, {"access": asdict(access), "at": now.isoformat(), **asdict(question)})


def open_question(keys: Keys, sealed: str, now: datetime) -> tuple[Access, Question] | None:
    """Decrypt a request, and return it together with how the register is reached. Return None unless `identity` has
    encrypted it a moment ago."""
    said = _open(keys, _QUESTIONS, sealed)
    if said is None or not now - LIFETIME < datetime.fromisoformat(said.pop("at")) < now + LIFETIME:
        return None
    return Access(**said.pop("access")), Question(**said)


def close_answer(keys: Keys, question: str, outcome: Outcome) -> str:
    return _close(keys, _ANSWERS, {"question": question, "outcome": outcome})


def outcome_of(keys: Keys, asked: Asked) -> Outcome:
    """Return the register's outcome for this request. Without a response, it is unavailable."""
    said = _open(keys, _ANSWERS, asked.get("answer") or "")
    return Outcome(said["outcome"]) if said and said["question"] == asked["question"] else Outcome.UNAVAILABLE


def _close(keys: Keys, purpose: str, content: dict[str, Any]) -> str:
    return base64.urlsafe_b64encode(keys.seal(purpose).close(json.dumps(content).encode())).decode()


def _open(keys: Keys, purpose: str, sealed: str) -> dict[str, Any] | None:
    try:
        content: dict[str, Any] = json.loads(keys.seal(purpose).open(base64.urlsafe_b64decode(sealed)))
    except (ValueError, SealedOtherwise):
        return None
    return content
