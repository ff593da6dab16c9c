"""Passkey registration (WebAuthn Level 3). A passkey only works at the origin of this platform, so it cannot be
phished.

The person must always unlock the passkey with a PIN, a finger or a face, so it counts as two factors.

Synced passkeys are allowed, because most phones have no others. We ask for no attestation: it would reveal everybody's
phone model, and keep nobody out.
"""

from __future__ import annotations

import ipaddress
import json
from dataclasses import dataclass
from datetime import timedelta
from typing import Any
from urllib.parse import urlsplit

from onehall.contracts import typed
from onehall.contracts.errors import Fault, InvalidInput
from services.identity.authentication.auth_factors import enrolment, store
from services.identity.authentication.auth_factors.domain import MAX_PASSKEYS, RelyingParty
from services.identity.authentication.auth_factors.reauthentication import lock_fresh_owner, require_fresh_owner
from services.identity.authentication.security_notices.commands import notify_change
from services.identity.core.accounts.domain import Account
from services.identity.core.encryption import hash_secret, new_secret
from services.identity.core.text_validation import UNSTORABLE
from services.identity.core.transaction import Call, Transaction

REGISTER, SIGN_IN = "register", "sign-in"
_LIFETIME = timedelta(minutes=5)
_MAX_CREDENTIAL = 20_000
_MAX_NAME = 60


def relying_party(base_url: str) -> RelyingParty | None:
    """Return the host and the origin for which passkeys are made. Return None if the host is an IP address, because
    passkeys need a domain name (WebAuthn, section 5.1.3)."""
    host = urlsplit(base_url).hostname or ""
    try:
        ipaddress.ip_address(host)
    except ValueError:
        return RelyingParty(host, base_url)
    return None


def require_relying_party(tx: Transaction) -> RelyingParty:
    party = relying_party(tx.configuration.base_url)
    if party is None:
        raise InvalidInput([Fault(pointer="/credential", rule="password", value="host")])
    return party


def begin_registration(tx: Transaction, secret: str) -> dict[str, str]:
    """Begin to add a passkey to the account. Return `options` for the browser's function
    `navigator.credentials.create`, and `ceremony`, an id that the browser must send back with the result."""
    return offer(tx, require_fresh_owner(tx, secret).account)


def offer(tx: Transaction, account: Account) -> dict[str, str]:
    """Begin to add a passkey to an account whose owner was already checked. Return `options` for the browser and the id
    `ceremony`, like `begin_registration`. Raise `InvalidInput` if the account has too many passkeys."""
    from services.identity.authentication.auth_factors import passkey_protocol

    party = require_relying_party(tx)
    known = store.list_passkeys(tx.session, account.subject)
    if len(known) >= MAX_PASSKEYS:
        raise InvalidInput([Fault(pointer="/credential", rule="maxItems", value=MAX_PASSKEYS)])
    options = passkey_protocol.make_registration_options(party, account, known)
    ceremony = begin_ceremony(tx, REGISTER, account.subject, options.challenge)
    return {"ceremony": ceremony, "options": options.json}


@dataclass(frozen=True, slots=True)
class NewPasskey:
    """What a browser sends to add a passkey: the id `ceremony` that it got at the beginning, the new `credential`, and
    a name for it."""

    ceremony: str
    credential: str
    name: str


def finish_registration(call: Call, secret: str, new: NewPasskey) -> list[str]:
    """Save a new passkey as a second factor. Return new recovery codes if the account had none. Raise `InvalidInput` if
    the passkey does not belong to the registration that the browser has begun."""
    with call.transaction() as tx:
        begun = store.take_ceremony(tx.session, hash_secret(new.ceremony), REGISTER, tx.now)
    with call.transaction() as tx:
        subject = lock_fresh_owner(tx, secret).account.subject
        verify_and_save(tx, begun, subject, new)
        return enrolment.first_recovery_codes(tx.session, subject)


def verify_and_save(tx: Transaction, begun: Any | None, subject: str, new: NewPasskey) -> bool:
    """Save a new passkey after checking that it belongs to the registration `begun`. Return whether the passkey has a
    backup, so that it can be copied to other devices."""
    from services.identity.authentication.auth_factors import passkey_protocol

    party = require_relying_party(tx)
    if begun is None or begun.subject != subject:
        raise _not_accepted()
    verified = passkey_protocol.verify_registration(party, bytes(begun.challenge), parse(new.credential))
    if verified is None:
        raise _not_accepted()
    row = {
        "id": verified.id,
        "subject": subject,
        "name": _name(new.name),
        "public_key": verified.public_key,
        "sign_count": verified.sign_count,
        "is_backed_up": verified.is_backed_up,
        "transports": verified.transports,
        "added_at": tx.now,
    }
    if not store.add_passkey(tx.session, row):
        raise _not_accepted()
    notify_change(tx, subject, "passkey-added")
    return verified.is_backed_up


def _name(name: str) -> str:
    return UNSTORABLE.sub("", typed.text(name))[:_MAX_NAME]


def parse(credential: str) -> dict[str, Any]:
    try:
        parsed = json.loads(credential) if len(credential) <= _MAX_CREDENTIAL else None
    except ValueError, RecursionError:
        parsed = None
    if not isinstance(parsed, dict):
        raise _not_accepted()
    return parsed


def begin_ceremony(tx: Transaction, purpose: str, subject: str | None, challenge: bytes) -> str:
    ceremony = new_secret()
    row = {"secret_hash": hash_secret(ceremony), "purpose": purpose, "subject": subject}
    store.add_ceremony(tx.session, row | {"challenge": challenge, "expires_at": tx.now + _LIFETIME})
    return ceremony


def _not_accepted() -> InvalidInput:
    return InvalidInput([Fault(pointer="/credential", rule="password", value="passkey")])
