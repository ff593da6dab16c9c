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
from onehall.contracts.actors import Actor, is_company
from onehall.contracts.questions import Document
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.core import handler_id_masking
from services.cases.rules import online_forms, validation
from services.cases.rules.workflow.case import Case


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
    is_about_account: bool = True
    """False if the answers have another ID number than the account had, or else another name."""

    def view(self) -> ConfirmationView:
        return {
            "document": self.document,
            "sequence": self.sequence,
            "at": time_view(self.at),
            "name": self.name,
            "capacity": self.capacity,
            "assurance": self.assurance,
            "statement": self.statement,
            "is_current": self.is_current,
        }


def find_capacity(actor: Actor, assurance: int) -> Capacity | None:
    """Return as what the actor confirms a form of their subject. Return None if their press does not count."""
    if not online_forms.may_confirm(actor, assurance):
        return None
    if actor.is_company:
        return "member" if actor.member else None
    return "agent" if actor.is_for_another else "applicant"


def describe_for_clients(described: dict[str, Any]) -> dict[str, Any]:
    """Spell out the default statement."""
    document = Document.of(described)
    if not document.is_filled_online:
        return described
    return described | {"statement": document.statement}


def hash_answers(case: Case, answers: Mapping[str, Any]) -> str:
    """No view has this hash, because a reader could work out a masked answer from it."""
    return _hash([case.item, case.item_version, answers])


def make_check_code(item: ServiceItem, applicant: str, answers: Mapping[str, Any]) -> str:
    """Return the digits by which people tell a print of these answers from an older one. A draft and its case have the
    same. They do not cover what a company's members cannot read."""
    filed = normalize_answers(item, answers)
    if is_company(applicant):
        filed = handler_id_masking.mask(handler_id_masking.list_maskable(item), filed)
    return f"{int(_hash([item.code, describe_wording(item), filed]), 16) % 10**6:06}"


def normalize_answers(item: ServiceItem, answers: Mapping[str, Any]) -> dict[str, Any]:
    """Return a draft's answers as its case would have them."""
    return dict(validation.as_filed(item.form.asked(answers), item.validator))


def describe_wording(item: ServiceItem) -> dict[str, object]:
    """Return what people sign besides the answers, by form."""
    return {form.code: [form.layout, form.described.get("statement")] for form in item.online_forms}


def find_confirmation(confirmations: Sequence[Confirmation], document: str) -> Confirmation | None:
    """Return the confirmation of the current answers."""
    return next((given for given in confirmations if given.document == document and given.is_current), None)


def _hash(content: object) -> str:
    canonical = json.dumps(content, ensure_ascii=False, sort_keys=True, separators=(",", ":"))
    return hashlib.sha256(canonical.encode()).hexdigest()
