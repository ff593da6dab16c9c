"""Whether a new licence would be one that its holder has already. Only a known difference tells two apart."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import replace
from datetime import date
from typing import Any, Final, NamedTuple

from chassis.util.chinese_scripts import to_simplified
from onehall.contracts.actors import is_company
from onehall.contracts.errors import Fault, InvalidInput
from services.cases.catalogue import applicant_facts as facts
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.catalogue.result_fields import UNIQUE, Fields, is_amount, list_office_numbers
from services.cases.core import store as cases
from services.cases.core.holdings.domain import Holdings
from services.cases.core.renewal_period import is_renewable
from services.cases.core.transaction import Transaction
from services.cases.documents.results import domain, holder, outlines, store, validity
from services.cases.documents.results.domain import Content, Licence, Result
from services.cases.documents.results.licences import approval, changes, choices, family, values
from services.cases.documents.results.licences.held import Held, Search, load_held
from services.cases.documents.results.licences.pending_renewals import is_in_force
from services.cases.documents.results.licences.values import Stated
from services.cases.documents.results.outlines import Outline
from services.cases.documents.results.plan import ResultPlan
from services.cases.documents.results.views import describe_value
from services.cases.rules.case_number import filing_day
from services.cases.rules.evidence_comparison import Method, is_same
from services.cases.rules.online_forms import list_independent
from services.cases.rules.workflow.case import Case

_OF_HOLDER: Final = frozenset(
    {facts.NAME, facts.DOCUMENT, facts.ID_NUMBER, facts.BIRTH_DATE, facts.PHONE, facts.MAIL, *facts.DERIVED}
    | {facts.POSTAL_ADDRESS, facts.POSTAL_CODE, facts.COMPANY_NAME, facts.CREDIT_CODE}
)
"""Who holds it is compared by numbers, so that a new name or phone makes no other licence."""


class Doubles(NamedTuple):
    licences: list[Held]
    is_complete: bool
    """False if there are too many to compare."""


def find_doubles(
    tx: Transaction, plan: ResultPlan, case: Case, granted: Mapping[str, Any], holdings: Holdings | None
) -> Doubles:
    """Return the valid licences beside which that of this case would be a second one."""
    item = plan.item
    answers = cases.load_form(tx, case.number)
    chosen = choices.find_number(item, answers)
    is_only_one = item.result is not None and item.result.is_one_per_holder
    search = _make_search(tx, plan, answers, granted, is_only_one=is_only_one)
    found = load_held(tx, plan, case, answers, search, holdings=holdings)
    valid = [held for held in found.valid if held.licence.result.document_number != chosen]
    if is_only_one:
        # a person may have a new document, but a company has applied for other employees
        doubles = [held for held in valid if held.is_of_named or not is_company(case.applicant)]
    else:
        doubles = [held for held in valid if _is_same_again(tx, plan, case, answers, granted, held)]
    return Doubles(doubles, not found.is_cut_short)


def require_no_newer(tx: Transaction, item: ServiceItem, undone: str, restored: Result) -> None:
    """Raise `InvalidInput` if the `undone` result is a cancellation by this item, and its holder has got the licence
    again since."""
    saved = store.load_by_id(tx.session, tx.ciphers.results, [undone, restored.id])
    cancellation = saved[undone][0]
    if cancellation.paper != domain.DECISION or not is_in_force(tx, restored):
        return
    case = cases.load_cases(tx.session, [restored.number])[restored.number]
    answers = cases.load_form(tx, case.number)
    issuer = ResultPlan.of(tx.item(restored.item, restored.item_version))
    is_only_one = item.result is not None and item.result.is_one_per_holder
    granted = saved[restored.id][1].fields
    # nobody could confirm an unknown outcome here, so there is no limit
    search = replace(_make_search(tx, issuer, answers, granted, is_only_one=is_only_one), is_limited=False)
    for held in load_held(tx, issuer, case, answers, search).valid:
        other = held.licence.result
        if other.id == restored.id or other.issued_at < cancellation.issued_at or not held.is_of_named:
            continue
        if is_only_one or _is_same_again(tx, issuer, case, answers, granted, held):
            raise InvalidInput([Fault(pointer="/action", rule="restoresSecond", value=other.number)])


def _make_search(
    tx: Transaction, plan: ResultPlan, answers: Mapping[str, Any], granted: Mapping[str, Any], *, is_only_one: bool
) -> Search:
    """Rule out the licences in which `_is_same_again` would find a differing value."""
    if is_only_one:
        return Search(of_named=lambda _: True)
    own = domain.stated(plan.item.description.get("result", {}), answers) | dict(granted)
    # matching the fields costs far more than comparing their values, and thousands of licences have the same fields
    of_results: dict[object, _Comparison] = {}
    of_forms: dict[object, _Comparison] = {}

    def compare(outline: Outline) -> Iterator[tuple[_Comparison, Mapping[str, Any]]]:
        version = (outline.item, outline.item_version)
        shape = (version, repr(outline.schemas), *outline.fields)
        if shape not in of_results:
            issuer = tx.item(*version)
            stated = Stated.of(Content("", outline.fields, schemas=outline.schemas), issuer)
            of_results[shape] = _Comparison(stated.without(values.find_day_fields(issuer).values()).schemas, plan, own)
        yield of_results[shape], outline.fields
        if form := outlines.read_form(tx, outline):
            asked = (version, *form)
            if asked not in of_forms:
                of_forms[asked] = _Comparison(_list_answered(tx.item(*version), form), plan, answers)
            yield of_forms[asked], form

    def may_be_same(outline: Outline) -> bool:
        return not any(comparison.differs(before) for comparison, before in compare(outline))

    def list_texts(sample: Outline) -> list[str]:
        return [text for comparison, before in compare(sample) for text in comparison.list_texts(before)]

    return Search(of_named=may_be_same, list_texts=list_texts)


def _is_same_again(
    tx: Transaction, plan: ResultPlan, case: Case, answers: Mapping[str, Any], granted: Mapping[str, Any], held: Held
) -> bool:
    item = plan.item
    licence = held.licence
    if not held.is_of_named or _is_followed(tx, item, case, answers, licence):
        return False
    period = validity.find_period(plan, answers, granted)
    result = licence.result
    if _is_before(result.valid_until, period.first) or _is_before(period.last, result.valid_from):
        return False
    before = approval.load_stated(tx, licence)
    own = domain.stated(item.description.get("result", {}), answers) | dict(granted)
    if _Comparison(before.schemas, plan, own).differs(before.values):
        return False
    if licence.content.annex and changes.list_changed_tables(item, licence, answers):
        return False
    if result.form == domain.CERTIFICATE:
        return True
    # a decision leaves what is licensed to the paper, so the applications are compared
    answered = _list_answered(tx.item(result.item, result.item_version), held.answers)
    return not _Comparison(answered, plan, answers).differs(held.answers)


def _list_answered(item: ServiceItem, form: Mapping[str, Any]) -> Fields:
    # other words for the subject, or another proof, do not show that something else is licensed
    asked = values.list_fields(item, without=["remark", *list_independent(item.form)])
    return {name: asked[name] for name in form if name in asked}


def _is_before(last: date | None, first: date | None) -> bool:
    return bool(last and first and last < first)


def _is_followed(tx: Transaction, item: ServiceItem, case: Case, answers: Mapping[str, Any], licence: Licence) -> bool:
    """Return whether the new one replaces the licence, or applying again is the way to renew it now."""
    result = licence.result
    if result.holder == case.applicant and holder.is_replaced(
        item, case.applicant, licence.content.fields, answers, result.company
    ):
        return True
    service = family.find_renewal(tx.catalogue, result)
    if service and service["effect"] == "renews":
        return False
    # The period of a short licence may be open on its day of issue, when a form that was sent twice is decided.
    return is_renewable(tx, result.term) and result.issued_on < filing_day(case.submitted_at)


class _Comparison:
    """Compares the values that are `given` for an item with earlier ones, which have these `schemas`."""

    def __init__(self, schemas: Fields, plan: ResultPlan, given: Mapping[str, Any]) -> None:
        days = plan.day_fields.values()
        numbers = [name for name, field in plan.granted.items() if UNIQUE in field]
        numbers += list_office_numbers(plan.item.description, {})
        asked = {
            name: field
            for name, field in values.list_planned(plan, [*days, *numbers]).items()
            if name in given and field.get(facts.MARK) not in _OF_HOLDER
        }
        self._schemas = schemas
        self._new = {stated: _read(asked, given, name) for name, stated in values.match(schemas, asked).items()}

    def differs(self, before: Mapping[str, Any]) -> bool:
        for name, new in self._new.items():
            old = _read(self._schemas, before, name)
            if old != new and not is_same(new, old, Method.TEXT, to_simplified):
                return True
        return False

    def list_texts(self, sample: Mapping[str, Any]) -> list[str]:
        """Return the given values that are compared with an earlier text as it is stored."""
        return [new for name, new in self._new.items() if _is_plain_text(self._schemas, sample, name)]


def _is_plain_text(schemas: Fields, stated: Mapping[str, Any], name: str) -> bool:
    field = describe_value(schemas, stated, name)
    is_formatted = field["labels"] or "unit" in field or is_amount(schemas[name])
    return isinstance(stated[name], str) and not is_formatted


def _read(schemas: Fields, stated: Mapping[str, Any], name: str) -> str:
    return changes.read_value(describe_value(schemas, stated, name))
