"""Use cases that need the population register. The gateway asks the register (`encrypted_registry_requests`), so each
of them is called twice: first it returns the encrypted request (`question`), and then, with the response, the
result."""

from __future__ import annotations

from typing import Any

from onehall.contracts.errors import NotPermitted, ServiceUnavailable
from services.identity.core.transaction import Call
from services.identity.people.persons import assurance_levels, counter_registration
from services.identity.people.persons.encrypted_registry_requests import (
    RegistryAccess,
    RegistryRequest,
    RoundTrip,
    decrypt_request,
    encrypt_request,
    outcome_of,
)
from services.identity.people.persons.id_documents import Card
from services.identity.settings import IdentitySettings


def check_registry(
    call: Call, settings: IdentitySettings, id_number: str | None, round_trip: RoundTrip, name: str | None = None
) -> dict[str, Any]:
    """Check the caller's identity document with the population register. `id_number` and `name` are its number and the
    name on it, if the person has typed them now."""
    if round_trip:
        request = returned_request(call, round_trip)
        with call.transaction() as tx:
            return assurance_levels.finish_check(tx, request, outcome_of(call.keys, round_trip))
    access = RegistryAccess.of(settings)
    with call.transaction() as tx:
        request = assurance_levels.begin_check(tx, id_number, name)
    return {"question": encrypt_request(call.keys, access, request, call.now)}


def register_at_counter(
    call: Call, settings: IdentitySettings, id_number: str, name: str, round_trip: RoundTrip
) -> dict[str, Any]:
    """Open an account for a person at the counter. If the city has no register, the first call already returns the
    result."""
    if round_trip:
        request = returned_request(call, round_trip)
        if request.about.get("clerk") != call.actor.subject:
            raise NotPermitted("register_at_counter")
        card = Card((request.kind, request.number), request.name)
        return counter_registration.finish_at_counter(call, card, outcome_of(call.keys, round_trip))
    if settings.registry_url is None:
        return counter_registration.register_at_counter(call, id_number, name)
    card = counter_registration.begin_at_counter(call, id_number, name)
    request = RegistryRequest(card.name, *card.document, {"clerk": call.actor.subject})
    return {"question": encrypt_request(call.keys, RegistryAccess.of(settings), request, call.now)}


def returned_request(call: Call, round_trip: RoundTrip) -> RegistryRequest:
    """Return the request that the gateway has brought back. Raise `ServiceUnavailable` if it took too long."""
    decrypted = decrypt_request(call.keys, round_trip["question"] or "", call.now)
    if decrypted is None:
        raise ServiceUnavailable("registry")
    return decrypted[1]
