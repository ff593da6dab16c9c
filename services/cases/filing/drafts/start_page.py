"""The data of the start page before a form: the person's drafts, their open applications and valid results for the
item, questions about the conditions, and conditions that are not met."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import date
from typing import Any

from chassis.domain.responses.drafts import ConditionQuestion, FilingStart, Hindrance
from chassis.domain.responses.open_data import ItemDescription
from chassis.domain.silent_sign_in import require_usual_sign_in
from onehall.contracts.authorization import may_file
from onehall.contracts.errors import InvalidInput
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.core.holdings.questions import list_account_questions
from services.cases.core.route_check import require_route
from services.cases.core.transaction import Transaction
from services.cases.documents.applicant_identity.requirement import require_verified
from services.cases.documents.for_whom.question import find_for_page, narrow_to_offer, requires_account
from services.cases.documents.prefilling.queries import known_answers
from services.cases.documents.results.licences import choices as licence_choices
from services.cases.filing.drafts import quick_filing, record_offers
from services.cases.filing.drafts.existing_applications import list_existing
from services.cases.filing.drafts.for_offer import add_offer
from services.cases.filing.drafts.queries import list_drafts
from services.cases.filing.eligibility import domain
from services.cases.filing.eligibility.own_certificates import iterate_own_certificates
from services.cases.filing.eligibility.views import unmet_condition_view
from services.cases.rules import answer_validation, validation
from services.cases.rules.case_number import filing_day


def get_start(
    tx: Transaction, described: ItemDescription, account: Mapping[str, Any] | None, answers: Mapping[str, Any]
) -> FilingStart:
    """Return what the page before a form shows. `described` is the response of `get_item`.

    `answers` are dates that the person has typed on that page. Nobody is refused for a condition, because the
    department decides. Raise `InvalidInput` for an answer that is not a date, `ItemNotOnline`, or the errors of
    `require_verified`.
    """
    item = tx.catalogue.get_online(described["code"])
    require_route(tx.catalogue, tx.actor, item)
    require_verified(tx, item.code, account)
    if tx.actor.is_silent and (list_account_questions(item) or requires_account(tx.catalogue, item)):
        # ask now, so that nobody fills in a form that they cannot send
        require_usual_sign_in(tx.actor)
    drafts = list_drafts(tx, item.code)["items"]
    existing = list_existing(tx, item)
    questions, hindrances = _check_conditions(tx, item, account, answers)
    for hindrance in hindrances:
        if certificate := hindrance["certificate"]:
            existing = [earlier for earlier in existing if earlier["number"] != certificate["case"]]
    if may_file(tx.actor, item.code):
        described = add_offer(tx, licence_choices.offer(tx, described, tx.actor.subject, {}), account)
    for_whom = find_for_page(tx, item, {})
    if "list_offer" in described:
        for_whom = narrow_to_offer(for_whom)
    return FilingStart(
        item=described,
        drafts=drafts,
        existing=existing,
        questions=questions,
        hindrances=hindrances,
        for_whom=for_whom,
        registers=quick_filing.registry_documents_of(tx, item),
        record_offers=record_offers.list_first_offers(tx, item),
    )


def _check_conditions(
    tx: Transaction, item: ServiceItem, account: Mapping[str, Any] | None, answers: Mapping[str, Any]
) -> tuple[list[ConditionQuestion], list[Hindrance]]:
    """Dates that the platform knows, and that meet their condition, are not asked."""
    conditions: Sequence[Mapping[str, Any]] = item.description.get("conditions", ())
    if not conditions:
        return [], []
    fields = domain.condition_fields(conditions)
    given = _require_days(item, fields, answers)
    known: dict[str, tuple[Any, str | None]] = dict(known_answers(tx, item.code, account, given))
    for name, day in given.items():
        known[name] = (day, None)
    days = {}
    for name in fields:
        if name in known and validation.is_day(known[name][0]):
            days[name] = date.fromisoformat(known[name][0])
    held = {}
    is_held = {}
    for certificate_type in domain.certificate_types_of(conditions):
        held[certificate_type] = next(iterate_own_certificates(tx, certificate_type, account or {}), None)
        is_held[certificate_type] = held[certificate_type] is not None
    found = domain.unmet_conditions(conditions, days, is_held, filing_day(tx.now))
    hindrances = [unmet_condition_view(tx, unmet, held.get(unmet.certificate_type or "")) for unmet in found]
    unmet_fields = {hindrance["field"] for hindrance in hindrances}
    questions = []
    for name in fields:
        if name not in days or name in unmet_fields or name in given:
            value, source = known.get(name, (None, None))
            questions.append(ConditionQuestion(field=name, value=value, source=source))
    return questions, hindrances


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
