"""Who may export cases: the department that is competent today, by its officers and its archive's system."""

from __future__ import annotations

from typing import Final

from onehall.contracts import regions
from onehall.contracts.actors import ARCHIVE_SCOPE, Actor
from onehall.contracts.errors import ActionNotAllowed, NotPermitted
from services.cases.core.transaction import Transaction
from services.cases.rules.workflow import roles, states
from services.cases.rules.workflow.case import Case

_EXPORT: Final = "export_case"


def require_exportable(tx: Transaction, case: Case) -> None:
    actor = tx.actor
    if not (_is_archive(actor) and regions.is_competent(actor, case.department, case.region, case.item)):
        roles.require_visible(actor, case)
        if not roles.is_competent(actor, case):
            raise NotPermitted(_EXPORT)
    if case.status not in states.ENDED:
        raise ActionNotAllowed(_EXPORT, case.status)


def require_archivist(tx: Transaction) -> None:
    actor = tx.actor
    is_supervisor = roles.is_staff(actor) and actor.has_role(states.OFFICER) and actor.has_role(states.SUPERVISOR)
    if not actor.department or not (is_supervisor or _is_archive(actor)):
        raise NotPermitted("list_ended_cases")


def _is_archive(actor: Actor) -> bool:
    return roles.is_api_client(actor) and actor.has_scope(ARCHIVE_SCOPE)
