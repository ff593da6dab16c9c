"""The purposes of standard texts, and the rules for who may read and write those of a department."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from typing import Final

from onehall.contracts.actors import Actor
from onehall.contracts.errors import NotPermitted

CORRECTION: Final = "correction"
APPROVAL: Final = "approval"
REFUSAL: Final = "refusal"
ANSWER: Final = "answer"
"""The purpose of texts that answer a message to the department."""

WRITERS: Final = ("supervisor", "editor")
"""The roles that may write a department's texts. Everybody with one of them is also an officer, and so may read the
texts."""

ACTIONS: Final[Mapping[str, tuple[str, ...]]] = {
    CORRECTION: ("request_correction", "accept_provisionally"),
    APPROVAL: ("accept", "approve"),
    REFUSAL: ("not_accept", "refuse"),
    ANSWER: (),
}
"""Maps each purpose of a text to the actions on a case for which it is offered."""


def uses_now(actions: Collection[str]) -> list[str]:
    """Return the purposes of texts that fit these actions."""
    return [use for use, named in ACTIONS.items() if not set(actions).isdisjoint(named)]


def require_reader(actor: Actor) -> str:
    """Return the department whose texts the actor may read. Only officers may read texts, and only their own
    department's."""
    is_person = actor.subject != actor.client and not actor.is_for_another
    if not is_person or not actor.has_role("officer") or actor.department is None:
        raise NotPermitted("standard_texts")
    return actor.department


def require_writer(actor: Actor) -> str:
    """Return the department whose texts the actor may write."""
    department = require_reader(actor)
    if not may_write(actor):
        raise NotPermitted("standard_texts")
    return department


def may_write(actor: Actor) -> bool:
    return any(actor.has_role(role) for role in WRITERS)
