"""Trial sign-in (`trial_token` in URLs and requests): lets an operator test an upstream before its button is shown.
They open a link, sign in there, and see what arrives.

This module also encrypts the data that the browser keeps about its session at an upstream, so that signing out can end
that session, too.
"""

from __future__ import annotations

import base64
import json
from datetime import datetime, timedelta
from typing import Any

from services.identity.authentication.upstreams.base import Options, Person
from services.identity.core.encryption import DecryptionError
from services.identity.core.key_derivation import Keys

LIFETIME = timedelta(days=1)
_PURPOSE, _SESSIONS = "upstream-looks", "upstream-sessions"


def make_link(keys: Keys, base_url: str, name: str, now: datetime) -> str:
    """Return the URL at which an operator tries an upstream. It works for a day."""
    until = json.dumps((now + LIFETIME).isoformat()).encode()
    encrypted = base64.urlsafe_b64encode(keys.cipher(_PURPOSE).encrypt(until, name.encode())).decode().rstrip("=")
    return f"{base_url}/login/with/{name}?look={encrypted}"


def is_valid(keys: Keys, name: str, trial_token: str, now: datetime) -> bool:
    try:
        until = json.loads(keys.cipher(_PURPOSE).decrypt(_decoded(trial_token), name.encode()))
    except ValueError, DecryptionError:
        return False
    return now < datetime.fromisoformat(until)


def shown(person: Person) -> list[tuple[str, Any]]:
    """Return what an operator sees of the person who came back, who is usually the operator. Tokens are left out."""
    kind, number = person.document or (None, None)
    return [
        ("subject", person.subject),
        ("name", person.name),
        ("document", kind),
        ("number", number),
        ("face", person.has_shown_face),
        ("phone", person.phone),
        ("email", person.email),
        ("signed-in-at", person.signed_in_at.isoformat() if person.signed_in_at else None),
        ("two-factors", person.has_two_factors),
        ("groups", " ".join(person.groups)),
    ]


def warnings(options: Options, person: Person, *, is_unchecked: bool) -> list[dict[str, str]]:
    """Return what the operator should fix before people use the upstream. `is_unchecked` says that staff would come
    without a token with which we could check them later."""
    lacks_document = options.expects_document and person.document is None
    found = {
        "no-token": is_unchecked,
        "groups-left-out": not person.has_all_groups,
        "no-level": lacks_document and not person.their_level,
        "no-document": lacks_document and bool(person.their_level),
    }
    return [{"code": code, "level": person.their_level} for code, is_so in found.items() if is_so]


def encrypt_session(keys: Keys, session: str | None) -> str | None:
    return base64.urlsafe_b64encode(keys.cipher(_SESSIONS).encrypt(session.encode())).decode() if session else None


def decrypt_session(keys: Keys, encrypted: str) -> str | None:
    try:
        return keys.cipher(_SESSIONS).decrypt(_decoded(encrypted)).decode()
    except ValueError, DecryptionError:
        return None


def _decoded(text: str) -> bytes:
    return base64.urlsafe_b64decode(text + "=" * (-len(text) % 4))
