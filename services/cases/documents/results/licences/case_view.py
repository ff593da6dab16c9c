"""Shows on the page of a case which licence it acts on."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from typing import Any

from chassis.domain.case_responses import CaseFile
from onehall.contracts.authorization import may_file
from onehall.contracts.questions import held_licence
from onehall.contracts.responses.licences import CaseLicence
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.catalogue.item_result import ACTS_ON_HELD
from services.cases.core.transaction import Transaction
from services.cases.documents.results.domain import Licence
from services.cases.documents.results.licences import approval, choices
from services.cases.documents.results.views import stated_fields
from services.cases.rules.workflow import states
from services.cases.rules.workflow.case import Case


def add_licence(tx: Transaction, file: CaseFile, item: ServiceItem, case: Case, answers: Mapping[str, Any]) -> None:
    """Add the `licence`, and fit the item's result and choices to this case."""
    declared = item.result
    if declared is None or declared.effect is None:
        return
    licence = choices.load_chosen(tx, item, case.applicant, answers)
    planned = approval.plan(tx, item, answers, licence)
    file["item"] = file["item"] | {"result": planned.item.description["result"]}
    if held_licence.is_in(item.description):
        offered = [licence] if licence else []
        if case.status in states.AWAITING and tx.actor.subject == case.applicant and may_file(tx.actor, item.code):
            offered += [other for other in choices.list_held(tx, item, case.applicant) if other != licence]
        file["item"] = held_licence.with_choices(file["item"], choices.describe(tx, offered))
    if planned.effect not in ACTS_ON_HELD:
        return
    is_open = case.status in states.OPEN
    view = CaseLicence(
        effect=str(planned.effect),
        name=declared.name,
        number=choices.find_number(item, answers),
        fields=[],
        changes=[],
        valid_until=None,
        is_handed_back=declared.is_handed_back and (is_open or case.decision == "approved"),
        obstacle=choices.find_obstacle(tx, item, answers, licence, case) if is_open else None,
    )
    if licence and is_open and tx.actor.subject != case.applicant:
        result = licence.result
        view["fields"] = stated_fields(licence.content, tx.item(result.item, result.item_version))
        view["valid_until"] = result.valid_until.isoformat() if result.valid_until else None
        if planned.effect != "ends":
            view["changes"] = _list_changes(tx, item, licence, answers)
        file["granted_before"] = {**planned.kept, **file.get("granted_before", {})}
    file["licence"] = view


def _list_changes(
    tx: Transaction, item: ServiceItem, licence: Licence, answers: Mapping[str, Any]
) -> list[dict[str, Any]]:
    before = approval.load_stated(tx, licence)
    after = approval.apply_answers(tx, item, licence, answers)
    changed = {name: value for name, value in after.values.items() if value != before.values[name]}
    return stated_fields(replace(licence.content, fields=changed, schemas=after.schemas), item)
