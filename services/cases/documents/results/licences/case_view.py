"""Shows on the page of a case which licence it acts on."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from typing import Any

from chassis.domain.responses.case_file import CaseFile
from onehall.contracts.authorization import may_file
from onehall.contracts.questions import held_licence
from onehall.contracts.responses.licences import CaseLicence
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.catalogue.item_result import ACTS_ON_HELD
from services.cases.core.transaction import Transaction
from services.cases.documents.results.domain import AT_REQUEST, RENEWED, VALID, Licence
from services.cases.documents.results.licences import approval, choices
from services.cases.documents.results.stated_details import select_annex
from services.cases.documents.results.views import annex_view, stated_fields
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
        changed_tables=[],
        valid_until=None,
        is_handed_back=declared.is_handed_back and (is_open or case.decision == "approved"),
        is_restored_by_reopening=licence is not None and _is_restored_by_reopening(file, case, licence),
        obstacle=choices.find_obstacle(tx, item, answers, licence, case) if is_open else None,
    )
    if licence and is_open and tx.actor.subject != case.applicant:
        result = licence.result
        view["fields"] = stated_fields(licence.content, tx.item(result.item, result.item_version))
        view["valid_until"] = result.valid_until.isoformat() if result.valid_until else None
        if planned.effect != "ends":
            successor = approval.preview_successor(tx, planned.item, case, licence, answers)
            after = stated_fields(replace(licence.content, fields=successor.values, schemas=successor.schemas), item)
            view["changes"] = _list_changes(view["fields"], after)
            view["changed_tables"] = _list_changed_tables(item, licence, answers)
        file["granted_before"] = {**planned.kept, **file.get("granted_before", {})}
    file["licence"] = view


def _is_restored_by_reopening(file: CaseFile, case: Case, licence: Licence) -> bool:
    """Nothing comes back if the licence or the case's own result was revoked for another reason since."""
    own = file["result"]
    if own is None or (own["decision"], own["status"]) != ("approved", VALID):
        return False
    return licence.followed_by == case.number and licence.result.end_reason in (RENEWED, AT_REQUEST)


def _list_changes(before: list[dict[str, Any]], after: list[dict[str, Any]]) -> list[dict[str, Any]]:
    unchanged = {(field["name"], _read(field)) for field in before}
    return [field for field in after if (field["name"], _read(field)) not in unchanged]


def _list_changed_tables(item: ServiceItem, licence: Licence, answers: Mapping[str, Any]) -> list[dict[str, str]]:
    before = {table["title"]["zh-Hans"]: _read_rows(table) for table in annex_view(licence.content)}
    after = annex_view(replace(licence.content, annex=select_annex(item, answers)))
    return [table["title"] for table in after if _read_rows(table) != before.get(table["title"]["zh-Hans"])]


def _read_rows(table: Mapping[str, Any]) -> list[list[str]]:
    return [list(map(_read, row)) for row in table["rows"]]


def _read(field: Mapping[str, Any]) -> str:
    """Each service has its own codes for choices, so their labels are compared."""
    value = str(field["value"])
    label = field["labels"].get(value, {}).get("zh-Hans", value)
    return f"{label}{field.get('unit', {}).get('zh-Hans', '')}"
