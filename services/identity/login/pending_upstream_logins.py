"""Pending logins through an upstream, called arrivals: people who came back from an external login, and must answer a
question before they are signed in."""

from __future__ import annotations

import json
from dataclasses import dataclass
from datetime import timedelta
from typing import Any

from onehall.contracts import identity_documents
from onehall.contracts.errors import SessionEnded
from services.identity.authentication.counter_presence.domain import mask_name
from services.identity.authentication.upstreams import encrypted_response, store
from services.identity.authentication.upstreams.base import Person
from services.identity.authentication.upstreams.domain import ARRIVALS, WECHAT, Why, read_wechat_app_id
from services.identity.authentication.upstreams.encrypted_response import UpstreamResponse
from services.identity.core import store as identity_store
from services.identity.core.encryption import hash_secret, new_secret
from services.identity.core.identifiers.domain import mask
from services.identity.core.transaction import Transaction
from services.identity.login import account_matching

LIFETIME = timedelta(minutes=30)
"""How long a person who came back from an upstream has to answer our question. Some sign in to another account in the
meantime."""


@dataclass(frozen=True, slots=True)
class Arrival:
    """Somebody who came back from an upstream, and `why` they see a page first. `next` is the page to which they go
    then, and `request` the client's request because of which they sign in. `needs_proof` says that this request
    needs a fresher sign-in than the upstream has given."""

    answer: UpstreamResponse
    why: Why
    channel: str
    next: str
    request: str | None
    needs_proof: bool = False


def save_arrival(tx: Transaction, arrival: Arrival) -> dict[str, Any]:
    """Store the arrival until the person has answered. Return the secret by which their browser finds it."""
    secret = new_secret()
    payload: dict[str, Any] = {
        "answer": encrypted_response.pack(arrival.answer).decode(),
        "why": arrival.why,
        "channel": arrival.channel,
        "next": arrival.next,
        "request": arrival.request,
        "needs_proof": arrival.needs_proof,
    }
    secret_hash = hash_secret(secret)
    encrypted = tx.keys.cipher(ARRIVALS).encrypt(json.dumps(payload).encode(), secret_hash.encode())
    store.add_arrival(tx.session, secret_hash, arrival.answer.upstream, encrypted, tx.now + LIFETIME)
    return {"arrival": secret, "max_age": int(LIFETIME.total_seconds())}


def take_arrival(tx: Transaction, secret: str) -> Arrival:
    """Return the arrival with this secret and delete it, so that it works only once. Raise `SessionEnded` if the person
    took too long, or have answered before."""
    return _decrypt(tx, secret, store.take_arrival(tx.session, hash_secret(secret), tx.now))


def _decrypt(tx: Transaction, secret: str, encrypted: bytes | None) -> Arrival:
    decrypted = tx.keys.cipher(ARRIVALS).decrypt_or_none(encrypted, hash_secret(secret).encode()) if encrypted else None
    if decrypted is None:
        raise SessionEnded
    payload = json.loads(decrypted)
    return Arrival(encrypted_response.unpack(payload.pop("answer").encode()), Why(payload.pop("why")), **payload)


def get_arrival(tx: Transaction, arrival: str) -> dict[str, Any]:
    """Return what the person's page shows: `why`, the `upstream` and its `label`, their `name` and `number`, both
    masked, and the page `next`. `match` says why they may have an account already (`account_matching`). Raise
    `SessionEnded`."""
    known = _decrypt(tx, arrival, store.get_arrival(tx.session, hash_secret(arrival), tx.now))
    person, upstream = known.answer.person, store.get(tx.session, known.answer.upstream)
    document = document_of(person)
    # some upstreams do not send names, but whoever is asked must see as whom they would be signed in
    linked = store.find_account(tx.session, known.answer.upstream, person.subject) if known.why is Why.ASKED else None
    account = identity_store.get_account(tx.session, linked) if linked else None
    name = person.name or (account.name if account else "")
    is_new = known.why in (Why.NEW, Why.COUNTER)
    match = account_matching.find_match(tx, person, document) if is_new else None
    may_be_staff = is_new and match is None and account_matching.may_be_staff(tx, known.answer)
    shown = {
        "why": known.why,
        "match": account_matching.STAFF if may_be_staff else match,
        "upstream": known.answer.upstream,
        "label": upstream.label if upstream else {},
        "name": mask_name(name) if name else "",
        "number": mask(*document) if document else "",
        "next": known.next,
    }
    if upstream is not None and upstream.kind == WECHAT:
        return shown | {"wechat_app_id": read_wechat_app_id(upstream.source)}
    return shown


def document_of(person: Person) -> tuple[str, str] | None:
    """Return the identity document that the upstream has checked, in the spelling in which it is stored."""
    if person.document is None:
        return None
    kind, number = person.document
    normalized = identity_documents.spelled(kind, number)
    return (kind, normalized) if normalized else None
