"""Use cases that need the population register. The gateway asks the register (`registry_requests`), so each of them is
called twice: first it returns the encrypted request (`question`), and then, with the response, the result."""

from __future__ import annotations

from typing import Any

from contracts.errors import NotPermitted, ServiceUnavailable
from services.identity.persons import assurance_levels, counter_registration
from services.identity.persons.id_documents import Card
from services.identity.persons.registry_requests import (
    Access,
    Asked,
    Question,
    close_question,
    open_question,
    outcome_of,
)
from services.identity.settings import IdentitySettings
from services.identity.transaction import Call


def check_registry(
    call: Call, settings: IdentitySettings, said: str | None, asked: Asked, name: str | None = None
) -> dict[str, Any]:
    """Check the caller's identity document with the population register. `id_number` and `name` are its number and the
    name on it, if the person has typed them now."""
    if asked:
        question = _brought(call, asked)
        with call.transaction() as tx:
            return assurance_levels.finish_check(tx, question, outcome_of(call.keys, asked))
    access = Access.of(settings)
    with call.transaction() as tx:
        question = assurance_levels.begin_check(tx, said, name)
    return {"question": close_question(call.keys, access, question, call.now)}


def register_at_counter(
    call: Call, settings: IdentitySettings, id_number: str, name: str, asked: Asked
) -> dict[str, Any]:
    """Open an account for a person at the counter. If the city has no register, the first call already returns the
    result."""
    if asked:
        question = _brought(call, asked)
        if question.about.get("clerk") != call.actor.subject:
            raise NotPermitted("register_at_counter")
        card = Card((question.kind, question.number), question.name)
        return counter_registration.finish_at_counter(call, card, outcome_of(call.keys, asked))
    if settings.registry_url is None:
        return counter_registration.register_at_counter(call, None, id_number, name)
    card = counter_registration.begin_at_counter(call, id_number, name)
    question = Question(card.name, *card.document, {"clerk": call.actor.subject})
    return {"question": close_question(call.keys, Access.of(settings), question, call.now)}


def _brought(call: Call, asked: Asked) -> Question:
    """Return the request that the gateway has brought back. Raise `ServiceUnavailable` if it took too long."""
    opened = open_question(call.keys, asked["question"] or "", call.now)
    if opened is None:
        raise ServiceUnavailable("registry")
    return opened[1]
