"""A case that changes, renews or cancels a licence without having chosen it, as a relative of a dead holder must.

Its approval ends nothing here. So it waits while it would contradict a licence that verifies as valid.

A case acts only on its applicant's own licences, because anybody can type another person's ID number.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any, Final

from onehall.contracts.actors import is_company
from onehall.contracts.errors import Fault
from onehall.contracts.id_numbers import id_number
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.catalogue.item_result import ACTS_ON_HELD
from services.cases.catalogue.licence_change import HELD_NUMBER, is_about_death
from services.cases.catalogue.result_fields import LICENCE_NUMBER, Fields, granted_in
from services.cases.core import store as cases
from services.cases.core.for_whom.domain import Relation
from services.cases.core.holdings.domain import list_numbers
from services.cases.core.holdings.questions import list_other_questions, list_own_questions
from services.cases.core.holdings.subject import find_subject
from services.cases.core.transaction import Transaction
from services.cases.documents.applicant_identity.queries import get_filed_by
from services.cases.documents.results import domain, number_blind_index
from services.cases.documents.results.domain import Licence
from services.cases.documents.results.licences import choices
from services.cases.documents.results.licences.held import HeldLicences, Search, load_held
from services.cases.documents.results.licences.pending_renewals import is_in_force
from services.cases.documents.results.number_blind_index import key_of
from services.cases.documents.results.outlines import Outline
from services.cases.documents.results.plan import ResultPlan
from services.cases.rules.workflow.case import Case

ENDED_NUMBER: Final = "ended_number"
"""The granted field by which a cancellation names its licence. Unlike `LICENCE_NUMBER`, it need not be unique."""

_ID_LENGTH: Final = 18
_ENDED_FIELD: Final = {
    "type": "string",
    "minLength": 1,
    "maxLength": 100,
    "x-title": {
        "zh-Hans": "所注销证照的编号",
        "zh-Hant": "所註銷證照的編號",
        "en": "Number of the cancelled certificate",
    },
    "x-hint": {
        "zh-Hans": "将印在决定书上。没有编号的，填写签发日期等可以区分的内容",
        "zh-Hant": "將印在決定書上。沒有編號的，填寫簽發日期等可以區分的內容",
        "en": "The decision prints it. If there is no number, enter what identifies the paper, such as its date.",
    },
    "x-identifies": True,
}


@dataclass(frozen=True, slots=True)
class PaperCase:
    item: ServiceItem
    """The version that says what the case does. It is today's if the case was filed before its family was confirmed."""
    effect: str
    held: HeldLicences
    added: Fields
    """The granted field for the number of the cancelled licence, unless the item has one."""
    number: str | None
    """The number of the cancelled licence, as far as it is known before the officer enters it."""
    is_of_unnamed: bool
    """The paper's number contains the ID number of somebody whom the form does not name."""
    may_name_relative: bool
    """The holder has died, and nothing shows that the ID number in the form is theirs."""

    def list_meant(self, number: object) -> list[Licence]:
        """Return the holder's valid licences that the case must be about, if its paper has this number."""
        return [
            held.licence
            for held in self.held.valid
            if choices.is_validity_known(held.licence.result)
            if _has_number(held.licence, number) or (held.is_of_named and _is_only_one(self.item))
        ]


def _is_only_one(item: ServiceItem) -> bool:
    return item.result is not None and item.result.is_one_per_holder


def may_be_on_paper(tx: Transaction, item: ServiceItem) -> bool:
    result = _find_acting(tx, item).result
    return result is not None and result.acts_on_held


def _find_acting(tx: Transaction, item: ServiceItem) -> ServiceItem:
    if item.result and item.result.effect is None and item.code in tx.catalogue:
        return tx.catalogue.get(item.code)
    return item


def load_paper_case(
    tx: Transaction, item: ServiceItem, case: Case, answers: Mapping[str, Any], granted: Mapping[str, Any]
) -> PaperCase | None:
    """Return None if the case has chosen its licence, or acts on none."""
    acting = _find_acting(tx, item)
    effect = choices.find_effect(acting, answers)
    if effect is None or effect not in ACTS_ON_HELD or choices.find_number(item, answers):
        return None
    # A relative easily leaves their own ID number in the form. A disability card's number begins with its holder's.
    on_paper = id_number(key_of(_find_entered(granted) or answers.get(HELD_NUMBER, ""))[:_ID_LENGTH])
    mentioned = list_numbers(list_other_questions(item), answers)
    is_by_relative = effect == "ends" and may_have_relatives_number(tx, item, case, answers)
    named = on_paper
    if is_by_relative and not named and len(mentioned) == 1:
        named = mentioned[0]
    search = _make_search(acting, [_find_entered(granted), answers.get(HELD_NUMBER)])
    held = load_held(tx, ResultPlan.of(acting), case, answers, search, on_paper=named, mentioned=mentioned)
    may_name_relative = is_by_relative and not named
    is_of_unnamed = on_paper not in (None, *list_numbers(list_own_questions(item), answers), *mentioned)
    if choices.find_effect(item, answers) != "ends":
        return PaperCase(acting, effect, held, {}, None, is_of_unnamed, may_name_relative)
    is_asked = item.result and item.result.effects == {"ends"} and LICENCE_NUMBER in granted_in(item.description)
    added = {} if is_asked else {ENDED_NUMBER: _ENDED_FIELD}
    number = _find_cancelled(acting, held, answers)
    return PaperCase(acting, effect, held, added, number, is_of_unnamed, may_name_relative)


def _make_search(item: ServiceItem, numbers: list[object]) -> Search:
    """Search for what `PaperCase.list_meant` and `_find_cancelled` may return."""
    keys = {key_of(number) for number in numbers if number} - {""}

    def has_number(outline: Outline) -> bool:
        is_document_number = any(key.startswith(outline.number) for key in keys)
        return is_document_number or (bool(keys) and not keys.isdisjoint(map(key_of, outline.fields.values())))

    return Search(lambda outline: _is_only_one(item) or outline.status == domain.REVOKED, has_number)


def may_have_relatives_number(tx: Transaction, item: ServiceItem, case: Case, answers: Mapping[str, Any]) -> bool:
    """Return whether the holder has died, and the form's ID number may be the applicant's. The service's name counts
    unless the applicant has named somebody else, because a relative may well answer "for myself"."""
    answered = {name for name in list_own_questions(item) if answers.get(name)}
    found = cases.load_to_show(tx, case.number) if answered and not is_company(case.applicant) else None
    if found is None:
        return False
    subject = find_subject(tx, found)
    if subject.relation in (None, Relation.SELF):
        return is_about_death(*choices.name_purpose(item, answers)) and answered.isdisjoint(found.differing)
    if subject.relation is not Relation.DECEASED:
        return False
    comparisons = get_filed_by(tx, found)["comparisons"]
    return not subject.has_other_in_form or any(comparisons.get(name) == "same" for name in answered)


def _find_entered(granted: Mapping[str, Any]) -> object:
    return granted.get(ENDED_NUMBER) or granted.get(LICENCE_NUMBER)


def _find_cancelled(item: ServiceItem, held: HeldLicences, answers: Mapping[str, Any]) -> str | None:
    """An officer revokes the licence first. If its holder has no other, that says more than what was typed."""
    typed: str | None = answers.get(HELD_NUMBER)
    revoked = [
        found.licence
        for found in held.revoked
        if found.is_of_named and found.licence.result.end_reason not in (domain.ERROR, domain.REOPENED)
    ]
    if len(revoked) == 1 and (_is_only_one(item) or not typed):
        return str(revoked[0].content.fields.get(LICENCE_NUMBER) or revoked[0].result.document_number)
    return typed


def list_faults(tx: Transaction, paper: PaperCase, granted: Mapping[str, Any]) -> list[Fault]:
    """Return why the case cannot be approved with these values."""
    number = _find_entered(granted) or paper.number
    meant = paper.list_meant(number)
    if paper.added and not (meant or number) and any(held.is_of_named for held in paper.held.valid):
        # a cancellation that names no licence would read as the end of any
        return [Fault(pointer=f"/granted/{ENDED_NUMBER}", rule="required", value=True)]
    if number and not meant and paper.effect == "ends":
        meant = _list_of_others(tx, paper.item, number)
    return [Fault(pointer=choices.POINTER, rule="licenceStillValid", value=licence.result.number) for licence in meant]


def _list_of_others(tx: Transaction, item: ServiceItem, number: object) -> list[Licence]:
    """The form may name the wrong holder. Numbers that identify a person are not indexed, so they are not found."""

    def is_in_family(paper: str, issuer: ServiceItem) -> bool:
        return item.result is not None and tx.catalogue.find_licence_type(paper, issuer.code) == item.result.code

    found = number_blind_index.list_same(tx, [number], is_in_family)
    same = [Licence(result, content, None, None) for result, content in found]
    return [
        licence
        for licence in same
        if licence.result.form == domain.CERTIFICATE and is_in_force(tx, licence.result)
        if _has_number(licence, number)
    ]


def _has_number(licence: Licence, number: object) -> bool:
    """An editor may give the field of the number any name."""
    printed = [licence.result.document_number, *licence.content.fields.values()]
    return bool(number and key_of(number)) and key_of(number) in map(key_of, printed)
