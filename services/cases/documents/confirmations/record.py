"""A confirmation, and the answers for which it counts. This module uses no clock and no database."""

from __future__ import annotations

import hashlib
import json
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import Any

from chassis.domain.responses.confirmations import Capacity, ConfirmationView
from chassis.util.timestamps import time_view
from onehall.contracts.actors import Actor
from onehall.contracts.questions import Document
from services.cases.rules.workflow import roles
from services.cases.rules.workflow.case import Case
from services.cases.rules.workflow.states import COUNTER


@dataclass(frozen=True, slots=True)
class Confirmation:
    """`account` is the applicant's at that time. `person` and `name` are of whoever has pressed: the applicant, their
    agent, or the acting member of a company. `sequence` is the entry of the history with which it was given."""

    document: str
    sequence: int
    at: datetime
    account: str
    person: str
    name: str | None
    capacity: Capacity
    assurance: int
    client: str
    statement: dict[str, str]
    digest: str
    is_current: bool = True

    def view(self) -> ConfirmationView:
        return {
            "document": self.document,
            "sequence": self.sequence,
            "at": time_view(self.at),
            "name": self.name,
            "capacity": self.capacity,
            "assurance": self.assurance,
            "statement": self.statement,
            "digest": self.digest,
            "is_current": self.is_current,
        }


def find_capacity(actor: Actor, assurance: int) -> Capacity | None:
    """Return as what the actor confirms a form of their subject. Return None if their press does not count: it is a
    clerk's or a partner's, or their level is below the city's `assurance`."""
    if actor.channel == COUNTER or roles.is_partner(actor) or max(actor.acr, 1) < assurance:
        return None
    if actor.is_company:
        return "member" if actor.member else None
    return "agent" if actor.is_for_another else "applicant"


def add_statement(described: dict[str, Any]) -> dict[str, Any]:
    """API clients must show the words, also if they are the default ones."""
    document = Document.of(described)
    return described | {"statement": document.statement} if document.is_filled_online else described


def hash_answers(case: Case, answers: Mapping[str, Any]) -> str:
    content = [case.item, case.item_version, answers]
    canonical = json.dumps(content, ensure_ascii=False, sort_keys=True, separators=(",", ":"))
    return hashlib.sha256(canonical.encode()).hexdigest()


def find_confirmation(
    confirmations: Sequence[Confirmation], document: str, *, since: int = 1, before: int | None = None
) -> Confirmation | None:
    """Return the last confirmation of one version of the answers. `since` is the entry of the history that has made
    this version, and `before` the one that has replaced it."""
    for confirmation in reversed(confirmations):
        is_of_version = confirmation.is_current if before is None else since <= confirmation.sequence < before
        if confirmation.document == document and is_of_version:
            return confirmation
    return None
