"""The stated values of a changed licence: which of them an officer may edit, and which answers they leave out.

Titles only match an answer with a value. A wrong match is visible here, because values are compared.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, Final

from chassis.domain.responses.results import StatedField
from onehall.contracts.doubts.words import is_placeholder
from onehall.contracts.errors import Fault, InvalidInput
from onehall.contracts.questions import held_licence, kind_of
from onehall.contracts.questions.conditional_documents import QUESTION as SITUATION
from services.cases.catalogue import applicant_facts as facts
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.catalogue.result_fields import (
    AT_MOST,
    LICENCE_NUMBER,
    NUMBER,
    UNIQUE,
    Fields,
    known_in,
    list_inputs,
)
from services.cases.core.holdings.questions import is_account
from services.cases.core.transaction import Transaction
from services.cases.documents.results.composition import Draft, without_edits
from services.cases.documents.results.edits import POINTER, make_fault
from services.cases.documents.results.granted_fields import restrictions
from services.cases.documents.results.holder import NAME_OF_PERSON, is_own_question
from services.cases.documents.results.licences import removals, values
from services.cases.documents.results.licences.values import Stated
from services.cases.documents.results.plan import ResultPlan
from services.cases.documents.results.views import describe_values, stated_fields
from services.cases.rules import validation
from services.cases.rules.answer_validation import standalone

OF_HOLDER: Final = frozenset(
    {
        facts.NAME,
        facts.DOCUMENT,
        facts.ID_NUMBER,
        facts.BIRTH_DATE,
        *facts.DERIVED,
        facts.COMPANY_NAME,
        facts.CREDIT_CODE,
    }
)
_FIXED_KINDS: Final = ("id-number", "credit-code")
_FIXED_KEYWORDS: Final = ("x-computed", "x-identifies", NUMBER, UNIQUE, AT_MOST)


def match_rows(draft: Draft, fields: Fields) -> dict[str, str]:
    """Map the item's fields to their rows. A successor's rows have the names of its predecessor's."""
    if draft.basis.approval.licence is None:
        return {name: name for name in fields if name in draft.content.fields}
    return values.match(dict(draft.content.schemas), fields)


def match_granted(draft: Draft) -> dict[str, str]:
    if not draft.basis.approval.kept:
        return {}
    return match_rows(draft, values.list_granted(draft.basis.plan))


def match_answers(draft: Draft) -> dict[str, str]:
    asked = values.list_planned(draft.basis.plan)
    return match_rows(draft, {name: field for name, field in asked.items() if name in draft.basis.answers})


def list_editable(tx: Transaction, draft: Draft) -> Fields:
    """An edit must not bypass evidence, redirect money, or make a computed value or a unique number wrong."""
    basis = draft.basis
    if not basis.is_change:
        return {}
    # a value that an earlier approval has removed can be entered again
    draft = without_edits(tx, draft)
    schemas = Stated.of(draft.content, basis.item).schemas
    fixed = {SITUATION, LICENCE_NUMBER, *match_granted(draft).values()}
    decisive = _list_decisive(tx, basis.item)
    fixed.update(row for name, row in match_answers(draft).items() if name in decisive)
    if licence := basis.approval.licence:
        fixed |= _list_decisive(tx, tx.item(licence.result.item, licence.result.item_version))
    if basis.company is None:
        # the first field names the holder (`Content.named`)
        fixed.update(list(schemas)[:1])
    if basis.company is None or basis.company.get("is_for_person"):
        fixed.update(name for name, schema in schemas.items() if is_own_question(schema, NAME_OF_PERSON))
    return {
        name: standalone(schema, "x-hint", "default")
        for name, schema in schemas.items()
        if name not in fixed and f"{name}_other" not in schemas and not _is_fixed(schema)
    }


def keep_unchanged(tx: Transaction, draft: Draft) -> dict[str, Any]:
    """Prefill the old value for an answer such as 不变. The draft then lists that answer as not stated."""
    licence = draft.basis.approval.licence
    if licence is None:
        return {}
    before, after = licence.content.fields, draft.content.fields
    names = [name for name, value in after.items() if isinstance(value, str) and is_placeholder(value)]
    editable = list_editable(tx, draft) if names else {}
    # the code of a choice, or a number without its unit, would not read the same in a text
    texts = {
        row["name"]
        for row in stated_fields(licence.content, tx.item(licence.result.item, licence.result.item_version))
        if not (row["labels"] or row["format"] or row.get("unit"))
    }
    return {name: before[name] for name in names if name in editable and name in texts}


def _is_fixed(schema: Mapping[str, Any]) -> bool:
    if schema.get(facts.MARK) in OF_HOLDER | facts.OF_PAYMENT or schema.get("format") in facts.NUMBER_FORMATS:
        return True
    if kind_of(schema) in _FIXED_KINDS or is_account(schema):
        return True
    return any(schema.get(keyword) for keyword in _FIXED_KEYWORDS)


def _list_decisive(tx: Transaction, item: ServiceItem) -> set[str]:
    """Return the fields from which something else follows, or which a rule of the item restricts."""
    description = item.description
    limits = restrictions(tx, item, AT_MOST)
    names = {*limits, *limits.values(), *restrictions(tx, item, UNIQUE), *values.find_day_fields(item).values()}
    names.update(description.get("result", {}).get("replaces_by", ()))
    names.update(name for counted in description.get("counts_once", ()) for name in counted["answers"])
    for name, field in known_in(description).items():
        if "x-computed" in field:
            names.update(list_inputs(description, name))
    return names


def list_required(tx: Transaction, draft: Draft) -> set[str]:
    item, licence = draft.basis.item, draft.basis.approval.licence
    if licence is None:
        return {name for name, question in item.form.questions.items() if question.is_required}
    return removals.list_required(tx, item, licence) & licence.content.fields.keys()


def require_valid(tx: Transaction, draft: Draft, edited: Mapping[str, Any]) -> dict[str, Any]:
    """Return the edits of an unedited draft in their stored spelling. They meet the rules of their questions."""
    if not edited:
        return {}
    editable = list_editable(tx, draft)
    if fixed := sorted(edited.keys() - editable.keys()):
        raise InvalidInput([make_fault(f"values/{validation.escaped(name)}", "notEditable") for name in fixed[:10]])
    required = sorted(list_required(tx, draft).intersection(edited))
    schemas = {name: editable[name] for name in edited}
    validator = validation.validator({"type": "object", "properties": schemas, "required": required})
    spelled = validation.as_filed({name: value for name, value in edited.items() if value != ""}, validator)
    others = {name: value for name, value in draft.content.fields.items() if name not in edited}
    if faults := validation.errors_in(others | spelled, validator, f"{POINTER}/values"):
        raise InvalidInput(faults)
    return {name: spelled.get(name) for name in edited}


def require_removable(tx: Transaction, draft: Draft, emptied: tuple[str, ...]) -> dict[str, None]:
    """Return the rows of the kept granted values that the officer has emptied."""
    basis = draft.basis
    granted = basis.plan.granted
    # nobody enters a number of a series, or a computed value
    entered = [name for name, field in granted.items() if NUMBER not in field and "x-computed" not in field]
    names = [name for name in emptied if name in basis.approval.kept and name in entered]
    if not names:
        return {}
    # The approval's own plan makes a kept value optional, which does not allow removing it.
    published = ResultPlan.of(basis.item)
    needed = {*published.required, *published.day_fields.values()}
    rows, required = match_granted(draft), list_required(tx, draft)
    if missing := [name for name in names if name in needed or rows.get(name) in required]:
        raise InvalidInput([Fault(pointer=f"/granted/{name}", rule="required", value=True) for name in missing])
    return {rows[name]: None for name in names if name in rows}


def list_unstated(draft: Draft) -> list[StatedField]:
    """Return the answers of a change that its result does not state, except those about the applicant."""
    basis = draft.basis
    if not basis.is_change:
        return []
    plan = basis.plan
    stated = draft.content.fields
    used = {name for name, row in match_answers(draft).items() if stated.get(row) == basis.answers[name]}
    known = {SITUATION, held_licence.QUESTION, *plan.day_fields.values(), *plan.granted}
    asked = values.list_planned(plan, used | known)
    left = {name: field for name, field in asked.items() if field.get(facts.MARK) not in OF_HOLDER | facts.OF_FILER}
    return describe_values(left, basis.answers)
