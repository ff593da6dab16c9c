"""The licences among which an applicant chooses, and why a chosen one cannot be acted on."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from typing import Any, Final, NamedTuple

from chassis.domain.question_kinds import get_field_kind
from chassis.domain.responses.licences import LicenceChoices
from onehall.contracts import access
from onehall.contracts.errors import Fault, InvalidInput
from onehall.contracts.questions import held_licence
from onehall.contracts.questions.conditional_documents import QUESTION as SITUATION
from services.cases.catalogue import applicant_facts as facts
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.catalogue.item_result import ACTS_ON_HELD, GIVES_DOCUMENT, Effect
from services.cases.core import access_log
from services.cases.core.renewal_period import find_renewal_period
from services.cases.core.transaction import Transaction
from services.cases.documents.results import domain
from services.cases.documents.results.domain import Licence, Result
from services.cases.documents.results.holder import is_for_concerned
from services.cases.documents.results.licences import family
from services.cases.documents.results.licences import store as licence_store
from services.cases.documents.results.licences.values import Stated
from services.cases.rules.case_number import filing_day, is_case_number
from services.cases.rules.workflow import roles
from services.cases.rules.workflow.case import Case

POINTER: Final = f"/form/{held_licence.QUESTION}"

_MAX_WORDS: Final = 3
_MAX_LENGTH: Final = 40
_PERSONAL_NUMBER: Final = re.compile("[0-9]{17}[0-9Xx]|(?<![0-9])1[3-9][0-9]{9}(?![0-9])")
"""The number of a disability card, for one, contains its holder's ID number."""
_ISSUED: Final = {"zh-Hans": "{}签发", "zh-Hant": "{}簽發", "en": "issued on {}"}
_UNTIL: Final = {"zh-Hans": "有效期至{}", "zh-Hant": "有效期至{}", "en": "last day {}"}


class Listed(NamedTuple):
    licences: list[Licence]
    has_unlisted: bool


def find_effect(item: ServiceItem, answers: Mapping[str, Any]) -> Effect | None:
    return item.result.effect_for(answers) if item.result else None


def name_purpose(item: ServiceItem, answers: Mapping[str, Any]) -> tuple[str, str]:
    """Return the Chinese names of the service and of the chosen situation."""
    question = item.form.questions.get(SITUATION)
    labels = question.schema.get("x-labels", {}) if question else {}
    return item.name["zh-Hans"], labels.get(answers.get(SITUATION), {}).get("zh-Hans", "")


def find_number(item: ServiceItem, answers: Mapping[str, Any]) -> str | None:
    """Return the number of the chosen licence. A draft may keep one from a situation that no longer applies."""
    if find_effect(item, answers) not in ACTS_ON_HELD:
        return None
    return held_licence.find_number(answers)


def load_chosen(tx: Transaction, item: ServiceItem, holder: str, answers: Mapping[str, Any]) -> Licence | None:
    """Return the chosen licence with any status. Somebody else's, or one of another type, is not found."""
    case, _, serial = (find_number(item, answers) or "").rpartition("-")
    if not is_case_number(case):
        return None
    of_case = _list(tx, item, holder, case).licences
    return next((found for found in of_case if str(found.result.serial) == serial), None)


def list_held(tx: Transaction, item: ServiceItem, holder: str) -> Listed:
    """Return the holder's licences on which this service can act, the newest first."""
    effects = item.result.effects if item.result else frozenset()
    listed = _list(tx, item, holder)
    licences = [
        licence
        for licence in listed.licences
        if any(_find_rule(tx, licence, effect, item) is None for effect in effects & ACTS_ON_HELD)
    ]
    return Listed(licences, listed.has_unlisted)


def _list(tx: Transaction, item: ServiceItem, holder: str, case: str | None = None) -> Listed:
    if item.result is None:
        return Listed([], has_unlisted=False)
    code = item.result.code
    members = [member.code for member in tx.catalogue.family_of(code)]
    found = licence_store.list_licences(tx.session, tx.ciphers, holder, code, members, case)
    licences = [
        licence
        for licence in found[: licence_store.MAX_PER_TYPE]
        if code in (licence.result.paper, family.type_of(tx.catalogue, licence.result)) and is_licence(tx, licence)
    ]
    return Listed(licences, has_unlisted=len(found) > licence_store.MAX_PER_TYPE)


def is_licence(tx: Transaction, approved: Licence) -> bool:
    """Return whether an approval has given its applicant a document, unlike a cancellation."""
    result = approved.result
    if is_for_concerned(tx, result, approved.content):
        return False
    if approved.is_form_unreadable:
        return result.paper != domain.DECISION
    answers = {SITUATION: approved.situation}
    effect = find_effect(tx.item(result.item, result.item_version), answers)
    if effect is None and result.item in tx.catalogue:
        # what a case from before the link has done follows from what its service does today
        effect = find_effect(tx.catalogue.get(result.item), answers)
    return effect is None or effect in GIVES_DOCUMENT


def is_validity_known(result: Result) -> bool:
    """A decision without a last day says nothing about the paper that it has granted, so that is not unlimited."""
    return result.form == domain.CERTIFICATE or result.valid_until is not None


def find_obstacle(
    tx: Transaction, item: ServiceItem, answers: Mapping[str, Any], licence: Licence | None, case: Case | None = None
) -> Fault | None:
    """Return why the answers' licence cannot be acted on. `licence` is what `load_chosen` has returned."""
    if find_number(item, answers) is None:
        return None
    if licence is None:
        return Fault(pointer=POINTER, rule="licenceUnknown", value=True)
    if rule := _find_rule(tx, licence, find_effect(item, answers), case or item):
        return Fault(pointer=POINTER, rule=rule, value=licence.followed_by or True)
    return None


def _find_rule(tx: Transaction, licence: Licence, effect: Effect | None, office: Case | ServiceItem) -> str | None:
    result = licence.result
    # a successor that was revoked for misuse restores nothing, but its case can be decided again
    is_own = isinstance(office, Case) and licence.followed_by == office.number and result.is_revocable
    if result.status != domain.VALID and not is_own:
        return "licenceFollowed" if licence.followed_by else "licenceRevoked"
    item = office.item if isinstance(office, Case) else office.code
    if not family.is_competent(tx.catalogue, result, office.department, office.region, item):
        return "licenceElsewhere"
    if effect == "replaces" and result.valid_until and result.valid_until < filing_day(tx.now):
        return "licenceExpired"
    if effect != "ends" and licence.content.is_lost:
        return "licenceUnreadable"
    return None


def list_faults(tx: Transaction, item: ServiceItem, holder: str, answers: Mapping[str, Any]) -> list[Fault]:
    fault = find_obstacle(tx, item, answers, load_chosen(tx, item, holder, answers))
    return [fault] if fault else []


def require_choice(tx: Transaction, item: ServiceItem, case: Case, answers: Mapping[str, Any]) -> Licence | None:
    """Return the licence that a case acts on, if any. Raise `InvalidInput` if it cannot."""
    licence = load_chosen(tx, item, case.applicant, answers)
    if fault := find_obstacle(tx, item, answers, licence, case):
        raise InvalidInput([fault])
    return licence


def get_licence_choices(tx: Transaction, item: str) -> LicenceChoices:
    """Return the licences that the actor can name in an application. A mandate for the service covers them."""
    holder = roles.applicant_of(tx.actor).subject
    roles.require_mandate_for(tx.actor, item)
    offered = tx.catalogue.get_online(item)
    held = list_held(tx, offered, holder).licences if held_licence.is_in(offered.description) else []
    if held:
        access_log.log_personal_data_access(tx, holder, access.RESULT)
    labels = describe(tx, held)
    return {
        "items": [
            {
                "number": result.document_number,
                "label": labels[result.document_number],
                "issued_on": result.issued_on.isoformat(),
                "valid_until": result.valid_until.isoformat() if result.valid_until else None,
                "renewable_from": _describe_opening(tx, result),
            }
            for result in (licence.result for licence in held)
        ]
    }


def _describe_opening(tx: Transaction, result: Result) -> str | None:
    period = find_renewal_period(tx, result.term)
    return period.opens_on.isoformat() if period else None


def offer(tx: Transaction, described: dict[str, Any], holder: str, answers: Mapping[str, Any]) -> dict[str, Any]:
    """Return an item's description with the holder's licences as choices. Other items cost no query."""
    if not held_licence.is_in(described):
        return described
    item = tx.item(described["code"], described["version"])
    held, has_unlisted = list_held(tx, item, holder)
    if has_unlisted:
        chosen = load_chosen(tx, item, holder, answers)
        if chosen and chosen not in held and not find_obstacle(tx, item, answers, chosen):
            held.insert(0, chosen)
    if held:
        access_log.log_personal_data_access(tx, holder, access.RESULT)
    return held_licence.with_choices(described, describe(tx, held), has_unlisted=has_unlisted)


def describe(tx: Transaction, licences: Sequence[Licence]) -> dict[str, dict[str, str]]:
    """Label licences with what tells them apart, by their numbers."""
    words = [_list_words(tx, licence) for licence in licences]
    common = {word for own in words[:1] for word in own if all(word in other for other in words)}
    labels = {}
    for licence, own in zip(licences, words, strict=True):
        result = licence.result
        shown = ([word for word in own if word not in common] or own)[:_MAX_WORDS]
        days = _UNTIL if result.valid_until else _ISSUED
        labels[result.document_number] = {
            language: " · ".join([*shown, text.format(result.valid_until or result.issued_on), result.document_number])
            for language, text in days.items()
        }
    return labels


def _list_words(tx: Transaction, licence: Licence) -> list[str]:
    """Others can see a kiosk's screen, so a label has no fact about a person except the name."""
    stated = Stated.of(licence.content, tx.item(licence.result.item, licence.result.item_version))
    return [
        str(stated.values[name])[:_MAX_LENGTH]
        for name, field in stated.schemas.items()
        if get_field_kind(field).is_text and not field.get("x-identifies")
        if field.get(facts.MARK) in (None, facts.NAME, facts.SOMEBODY_ELSE, "company-address")
        if not _PERSONAL_NUMBER.search(str(stated.values[name]))
    ]
