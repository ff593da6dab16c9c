"""A request to erase something, and who may make one. This module uses no clock and no database."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import datetime

from chassis.domain.case_record import ErasurePlace
from chassis.domain.responses.erasures import ErasureStatus
from onehall.contracts.actors import Actor
from onehall.contracts.errors import NotPermitted
from services.cases.rules.workflow import roles
from services.cases.rules.workflow.case import Case


@dataclass(frozen=True, slots=True)
class Erasure:
    """A request, and later the record of the gap. It has neither the text nor the file's name."""

    id: str
    number: str
    target: str
    place: ErasurePlace
    reason: str
    status: ErasureStatus
    asked_at: datetime
    asked_by: str | None = None
    decided_at: datetime | None = None
    decided_by: str | None = None
    erased_at: datetime | None = None

    @property
    def officers(self) -> list[str]:
        return [officer for officer in (self.asked_by, self.decided_by) if officer]


def may_erase(actor: Actor, case: Case) -> bool:
    """A department's own system may not, because it can name any two officials by itself."""
    return actor.program is None and roles.is_staff(actor) and roles.is_competent(actor, case)


def require_eraser(actor: Actor, case: Case) -> None:
    roles.require_visible(actor, case)
    if not may_erase(actor, case):
        raise NotPermitted("erase")
