"""What a new version means for people: those with an open case or a begun form, and those who applied last."""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Mapping
from datetime import date
from typing import Any, Final

from sqlalchemy import text

from chassis.domain.responses.item_review import Impact
from chassis.domain.working_days import day_of
from onehall.contracts.regions import is_competent
from services.cases.catalogue.cooperative_yield import sliced
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.core.forms import loader as form_loader
from services.cases.core.transaction import Transaction
from services.cases.documents.attachments.domain import is_owed
from services.cases.documents.attachments.store import document_in
from services.cases.filing.eligibility.domain import condition_fields, unmet_conditions
from services.cases.item_editing.automatic.rehearsal import rehearse
from services.cases.rules import validation
from services.cases.rules.workflow.states import OPEN

MAX_REPLAYED: Final = 200

_COUNTS: Final = text(
    """
    SELECT (SELECT count(*) FROM cases WHERE item = ANY(:codes) AND status = ANY(:open)) + (
        SELECT count(DISTINCT j.number)
        FROM joint_cases j JOIN joint_parts p ON p.joint = j.number JOIN cases c ON c.number = p.number
        WHERE :is_joint AND j.item = ANY(:codes) AND c.status = ANY(:open)
    ), (SELECT count(*) FROM drafts WHERE item = ANY(:codes) AND expires_at > :now)
    """
)
_LAST: Final = text(
    f"""
    SELECT item, {form_loader.of_case()} AS form, submitted_at, ARRAY(
        SELECT {document_in("a", "cases.number")} FROM attachments a
        WHERE (a.number = cases.number OR a.joint = cases.joint) AND a.status = 'clean'
    ) AS files
    FROM cases WHERE number IN (
        SELECT number FROM cases WHERE item = ANY(:codes) ORDER BY number DESC LIMIT :most
    )
    """  # noqa: S608
)


def impact_of(tx: Transaction, before: Mapping[str, ServiceItem], after: Mapping[str, ServiceItem]) -> Impact:
    """Only cases that the actor may read are replayed: with conditions of one's choice, counts reveal answers."""
    codes = [code for code in after if code in before]
    is_joint = any(each.is_joint for each in before.values())
    values = {"codes": codes, "open": list(OPEN), "now": tx.now, "is_joint": is_joint}
    open_cases, begun_forms = tx.session.execute(_COUNTS, values).one()
    with_form = [code for code in codes if "form" in before[code].description and "form" in after[code].description]
    own = [code for code in with_form if is_competent(tx.actor, before[code].department, before[code].region, code)]
    rows = tx.session.execute(_LAST, {"codes": own, "most": MAX_REPLAYED}).all()
    outcomes = Counter[str]()
    replayed = 0
    for row in sliced(rows):
        if (form := form_loader.read_or_none(tx.ciphers.forms, row.form)) is not None:
            replayed += 1
            outcomes.update(_outcomes(before[row.item], after[row.item], form, row.files, day_of(row.submitted_at)))
    impact = Impact(open_cases=open_cases, begun_forms=begun_forms, replayed=replayed, outcomes=dict(outcomes))
    if automatic := {code: after[code] for code in own if after[code].automatic}:
        impact["automatic"] = rehearse(tx, automatic)
    return impact


def _outcomes(
    before: ServiceItem, after: ServiceItem, form: Mapping[str, Any], files: Collection[str], day: date
) -> list[str]:
    """Return what one application would have met on its day that the published version does not demand already."""
    rules = {rule for _, rule in _errors(after, form) - _errors(before, form)}
    old, new = _documents(before, form), _documents(after, form)
    found = {
        "lacks-document": new.difference(old, files),
        "lacks-answer": "required" in rules,
        "invalid-answer": rules - {"required"},
        "not-eligible": _is_eligible(before, form, day) and not _is_eligible(after, form, day),
        "fewer-documents": old - new,
    }
    return [name for name, applies in found.items() if applies]


def _errors(item: ServiceItem, form: Mapping[str, Any]) -> set[tuple[str, str]]:
    known = {name: value for name, value in form.items() if name in item.form.questions}
    errors = validation.errors_in(item.form.asked(known), item.validator)
    return {(each["pointer"], each["rule"]) for each in errors if each["rule"] != "additionalProperties"}


def _documents(item: ServiceItem, form: Mapping[str, Any]) -> set[str]:
    return {document.code for document in item.form.documents_for(form) if is_owed(document.described)}


def _is_eligible(item: ServiceItem, form: Mapping[str, Any], day: date) -> bool:
    conditions = item.description.get("conditions", ())
    given = {name: str(form.get(name)) for name in condition_fields(conditions)}
    days = {name: date.fromisoformat(each) for name, each in given.items() if validation.is_day(each)}
    return not any(unmet_conditions(conditions, days, {}, day))
