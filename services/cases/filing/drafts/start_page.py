"""The data of the start page before a form: the person's drafts, their open applications and valid results for the
item, questions about the conditions, and conditions that are not met."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import date
from typing import Any

from chassis.domain.silent_sign_in import require_usual_sign_in
from onehall.contracts.errors import InvalidInput
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.core.holdings.questions import list_account_questions
from services.cases.core.route_check import require_route
from services.cases.core.transaction import Transaction
from services.cases.documents.applicant_identity.requirement import require_verified
from services.cases.documents.for_whom.question import requires_account
from services.cases.documents.prefilling.queries import known_answers
from services.cases.filing.drafts.existing_applications import list_existing
from services.cases.filing.drafts.queries import list_drafts
from services.cases.filing.eligibility import domain
from services.cases.filing.eligibility.own_certificates import iterate_own_certificates
from services.cases.filing.eligibility.views import unmet_condition_view
from services.cases.rules import answer_validation, validation
from services.cases.rules.case_number import filing_day


def get_start(
    tx: Transaction, item: str, account: Mapping[str, Any] | None, answers: Mapping[str, Any]
) -> dict[str, Any]:
    """Return `{"drafts", "existing", "questions", "hindrances"}` for the page before a form.

    `answers` are dates that the person has typed on that page. `questions` are the dates that decide a condition, each
    with the known answer and its source. Dates that the platform knows and that meet the condition are left out. Nobody
    is refused for a condition, because the department decides. Raise `InvalidInput` for an answer that is not a date,
    `ItemNotOnline`, or the errors of `require_verified`.
    """
    offered = tx.catalogue.get_online(item)
    require_route(tx.catalogue, tx.actor, offered)
    require_verified(tx, item, account)
    if tx.actor.is_silent and (list_account_questions(offered) or requires_account(tx.catalogue, offered)):
        # ask now, so that nobody fills in a form that they cannot send
        require_usual_sign_in(tx.actor)
    drafts, existing = list_drafts(tx, item)["items"], list_existing(tx, offered)
    conditions: Sequence[Mapping[str, Any]] = offered.description.get("conditions", ())
    if not conditions:
        return {"drafts": drafts, "existing": existing, "questions": [], "hindrances": []}
    given = _require_days(offered, domain.condition_fields(conditions), answers)
    known = known_answers(tx, item, account, given) | {name: (value, None) for name, value in given.items()}
    days = {
        name: date.fromisoformat(known[name][0])
        for name in domain.condition_fields(conditions)
        if name in known and validation.is_day(known[name][0])
    }
    held = {
        certificate_type: next(iterate_own_certificates(tx, certificate_type, account or {}), None)
        for certificate_type in domain.certificate_types_of(conditions)
    }
    is_held = {certificate_type: bool(each) for certificate_type, each in held.items()}
    found = list(domain.unmet_conditions(conditions, days, is_held, filing_day(tx.now)))
    unmet_fields = {each.field for each in found}
    unmet_views = [unmet_condition_view(tx, unmet, held.get(unmet.certificate_type or "")) for unmet in found]
    already_shown = {each["certificate"]["case"] for each in unmet_views if each["certificate"]}
    return {
        "drafts": drafts,
        "existing": [each for each in existing if each["number"] not in already_shown],
        "questions": [
            {"field": name, "value": known.get(name, (None, None))[0], "source": known.get(name, (None, None))[1]}
            for name in domain.condition_fields(conditions)
            if name not in days or name in unmet_fields or name in given
        ],
        "hindrances": unmet_views,
    }


def _require_days(item: ServiceItem, names: Sequence[str], answers: Mapping[str, Any]) -> dict[str, str]:
    """Return the answers to these fields in the spelling of the form. Raise `InvalidInput` for values that the form
    refuses.

    Some conditions begin a while after a day, such as the day of moving in. Then a day that is still to come is no
    mistake: the person can apply later, and the page offers to remind them.
    """
    form: dict[str, Any] = item.description["form"]
    alone = validation.validator({"type": "object", "properties": {name: form["properties"][name] for name in names}})
    days: dict[str, str] = validation.normalize({name: answers[name] for name in names if answers.get(name)}, alone)
    validation.require_storable(days, "/form")
    may_be_future = {f"/form/{each['field']}" for each in item.description["conditions"] if "months_ago" in each}
    errors = validation.errors_in(days, alone)
    if remaining := [
        each for each in errors if each["rule"] != answer_validation.NOT_AFTER or each["pointer"] not in may_be_future
    ]:
        raise InvalidInput(remaining)
    return days
