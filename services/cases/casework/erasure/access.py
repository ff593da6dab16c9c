"""Who may ask for an erasure, or confirm one."""

from __future__ import annotations

from onehall.contracts.actors import Actor
from onehall.contracts.errors import NotPermitted
from services.cases.rules.workflow import roles
from services.cases.rules.workflow.case import Case


def may_erase(actor: Actor, case: Case) -> bool:
    """A department's own system may not, because it can name any two officials by itself."""
    return actor.program is None and roles.is_staff(actor) and roles.is_competent(actor, case)


def require_eraser(actor: Actor, case: Case) -> None:
    roles.require_visible(actor, case)
    if not may_erase(actor, case):
        raise NotPermitted("erase")
