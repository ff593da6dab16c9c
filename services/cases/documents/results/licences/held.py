"""The licences of whoever a case is about, whichever account has applied for them. No reader is checked here."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date
from functools import cache
from typing import Any, Final

from onehall.contracts.actors import is_company
from services.cases.catalogue.applicant_facts import ID_NUMBER, MARK
from services.cases.core.holdings.domain import Holder, Holdings, list_numbers
from services.cases.core.holdings.index import read_numbers
from services.cases.core.holdings.queries import find_holder, list_case_numbers, load_for_case
from services.cases.core.holdings.questions import names_employee
from services.cases.core.holdings.scope import find_scope
from services.cases.core.holdings.subject import Subject
from services.cases.core.transaction import Transaction
from services.cases.documents.results import domain, outlines, value_blind_index
from services.cases.documents.results.domain import Licence
from services.cases.documents.results.licences import choices
from services.cases.documents.results.licences import store as licence_store
from services.cases.documents.results.licences.pending_renewals import has_legal_deadline, is_in_force
from services.cases.documents.results.licences.values import Stated, list_fields
from services.cases.documents.results.outlines import Outline
from services.cases.documents.results.plan import ResultPlan
from services.cases.rules.case_number import filing_day
from services.cases.rules.workflow.case import Case

MAX_SEARCHED: Final = 50_000
"""A search that had to decrypt the results of more cases than this would time out, so its outcome is unknown."""
MAX_MATCHES: Final = 200
"""If the outlines of more licences than this match a search, its outcome is unknown."""
MAX_NEWEST: Final = 6
"""How many licences of a long history are loaded only to be shown."""


@dataclass(frozen=True, slots=True)
class Held:
    licence: Licence
    answers: Mapping[str, Any]
    """The form of the case that has led to it."""
    is_of_named: bool
    """False if only the applicant is the same, as for the cards of two children."""


@dataclass(frozen=True, slots=True)
class HeldLicences:
    valid: list[Held]
    """They include those that are deemed renewed. Those of the named holder come first, and then the newest."""
    revoked: list[Held]
    """Those that were revoked since the case was filed."""
    cancellations: list[str]
    """The cases that have cancelled a licence of the named holder, also one on paper."""
    is_complete: bool
    is_truncated: bool = False
    """The holder has many. These are the newest, and those that were searched for."""
    is_cut_short: bool = False
    """The search has reached a limit."""


@dataclass(frozen=True, slots=True)
class Search:
    """Which licences of a long history a caller must get. A predicate that is in doubt returns true."""

    of_named: Callable[[Outline], bool] = lambda _: False
    of_anybody: Callable[[Outline], bool] = lambda _: False
    is_limited: bool = True
    list_texts: Callable[[Outline], list[str]] | None = None
    """Returns the texts that every match of a sample's shape has (`value_blind_index`). Such a search is much faster,
    but does not also return the newest licences."""


def load_held(
    tx: Transaction,
    plan: ResultPlan,
    case: Case,
    answers: Mapping[str, Any],
    search: Search,
    *,
    on_paper: str | None = None,
    mentioned: Sequence[str] = (),
    holdings: Holdings | None = None,
) -> HeldLicences:
    """Return the holder's licences of this service or its family, whichever office has issued them.

    An ID number that is `on_paper` names the holder better than the form. Those that are only `mentioned` may be a
    dead holder's or a guardian's, so their licences are listed, but are not `is_of_named`. A caller that has read
    the `holdings` of a long history passes them, which saves reading them again.
    """
    holder = find_holder(tx, case, Subject(tx.item(case.item, case.item_version), answers))
    searched = replace(holder, id_numbers=tuple(filter(None, (*holder.id_numbers, on_paper, *mentioned))))
    if not (holdings and holdings.is_truncated):
        holdings = load_for_case(tx, case, searched, may_truncate=True)
    holdings = holdings.without_indirect()
    if on_paper:
        holder = replace(holder, id_numbers=(on_paper,))
    grants = {grant.number for grant in holdings.grants}
    if not (grants and holdings.is_truncated):
        return _load(tx, plan, case, holder, holdings, grants, grants)
    items = find_scope(tx.catalogue, case.item).codes
    own = _list_candidates(tx, searched, items, search) - {case.number}
    own |= {grant.number for grant in holdings.grants if grant.applicant not in holder.accounts}
    numbers = sorted(own)[-MAX_SEARCHED:] if search.is_limited else own
    found = outlines.iterate_granted(tx, numbers, items, _find_first_day(tx, case, holdings), case.submitted_at)
    matches, newest = _search(tx, found, search, () if _is_for_company(plan, case, holder) else holder.id_numbers)
    named = [grant.number for grant in holdings.grants if grant.is_by_id_number]
    compared = matches[:MAX_MATCHES] if search.is_limited else matches
    held = _load(tx, plan, case, holder, holdings, {*compared, *newest, *named}, own | grants)
    is_cut_short = len(own) > len(numbers) or len(matches) > len(compared)
    return replace(held, is_complete=False, is_cut_short=True) if is_cut_short else held


def load_newest_held(
    tx: Transaction, plan: ResultPlan, case: Case, answers: Mapping[str, Any], holdings: Holdings | None
) -> HeldLicences:
    """For a page that has read the `holdings`. A long history is searched only if its newest grants have all ended."""
    if holdings and holdings.is_truncated:
        holdings = holdings.without_indirect()
        holder = find_holder(tx, case, Subject(tx.item(case.item, case.item_version), answers))
        grants = [grant.number for grant in holdings.grants]
        named = [grant.number for grant in holdings.grants if grant.is_by_id_number]
        held = _load(tx, plan, case, holder, holdings, {*grants[:MAX_NEWEST], *named}, grants)
        if held.valid:
            return held
    return load_held(tx, plan, case, answers, Search(), holdings=holdings)


def _list_candidates(tx: Transaction, holder: Holder, items: list[str], search: Search) -> set[str]:
    """Return the holder's cases, without those that the blind index rules out."""
    if search.list_texts is None:
        return list_case_numbers(tx, holder)
    samples = value_blind_index.list_samples(tx, holder.accounts)
    papers = {sample.paper for sample in samples if sample.item in items} - {domain.DECISION}
    if any(sample.paper in papers and sample.item not in items for sample in samples):
        # a successor whose service has left the family is found only through its predecessor, which has other values
        return list_case_numbers(tx, holder)
    matching = value_blind_index.find_cases(tx, samples, lambda sample: sample.item in items, search.list_texts)
    return matching | list_case_numbers(tx, holder, without_accounts=True)


def _search(
    tx: Transaction, found: Iterable[Outline], search: Search, id_numbers: Sequence[str]
) -> tuple[list[str], list[str]]:
    """Return the cases that match, and the newest of each kind: cancellations must not crowd out valid licences."""
    list_schemas = cache(lambda code, version: list_fields(tx.item(code, version)))

    def may_be_named(outline: Outline) -> bool:
        if not id_numbers:
            return True
        stated = _list_numbers({**list_schemas(outline.item, outline.item_version), **outline.schemas}, outline.fields)
        return not stated or not set(stated).isdisjoint(id_numbers)

    today = filing_day(tx.now)
    matches, newest = [], []
    counts: Counter[tuple[object, ...]] = Counter()
    for outline in found:
        is_named = may_be_named(outline)
        kind = (outline.item, outline.paper, outline.status, is_named, (outline.valid_until or today) < today)
        counts[kind] += 1
        if counts[kind] <= MAX_NEWEST:
            newest.append(outline.number)
        elif search.of_anybody(outline) or (is_named and search.of_named(outline)):
            matches.append(outline.number)
    return matches, newest


def _find_first_day(tx: Transaction, case: Case, holdings: Holdings) -> date:
    """Return the earliest last day of a licence that may be in force. An open renewal can prolong an expired one."""
    pending = [other.item for other in holdings.open_cases]
    if holdings.is_truncated:
        pending = find_scope(tx.catalogue, case.item).codes
    return date.min if any(has_legal_deadline(tx.catalogue.get(code)) for code in pending) else filing_day(tx.now)


def _load(
    tx: Transaction,
    plan: ResultPlan,
    case: Case,
    holder: Holder,
    holdings: Holdings,
    numbers: Collection[str],
    own: Collection[str],
) -> HeldLicences:
    """Load the licences of the cases with these `numbers`. `own` are the holder's cases."""
    found = HeldLicences([], [], [], holdings.is_complete, holdings.is_truncated)
    if not numbers:
        return found
    day = _find_first_day(tx, case, holdings)
    for result, content, answers in licence_store.list_granted(tx.session, tx.ciphers, numbers, day, case.submitted_at):
        licence = licence_store.make_licence(result, content, answers)
        # An empty form differs from no other, so its licence counts as the named holder's, and as the same again.
        form = answers or {}
        held = Held(licence, form, _is_of_named(tx, plan, case, holder, licence, form))
        if result.number not in own and not held.is_of_named:
            # a change has passed the licence on to somebody else
            continue
        if result.paper == domain.DECISION or not choices.is_licence(tx, licence):
            effect = choices.find_effect(tx.item(result.item, result.item_version), form)
            if effect == "ends" and result.status == domain.VALID and held.is_of_named:
                found.cancellations.append(result.number)
        elif result.status != domain.VALID:
            found.revoked.append(held)
        elif is_in_force(tx, result):
            found.valid.append(held)
    found.valid.sort(key=lambda held: not held.is_of_named)
    return found


def list_stated_numbers(tx: Transaction, licence: Licence) -> list[str]:
    """Return the holder's ID number on a licence. The form of a renewal may have that of whoever has filed it."""
    stated = Stated.of(licence.content, tx.item(licence.result.item, licence.result.item_version))
    return _list_numbers(stated.schemas, stated.values)


def _list_numbers(schemas: Mapping[str, Mapping[str, Any]], values: Mapping[str, Any]) -> list[str]:
    return list_numbers([name for name, field in schemas.items() if field.get(MARK) == ID_NUMBER], values)


def _is_for_company(plan: ResultPlan, case: Case, holder: Holder) -> bool:
    is_personal_type = plan.document_type != domain.DECISION and names_employee(plan.item, ())
    is_for_person = is_personal_type or (is_company(case.applicant) and bool(holder.id_numbers))
    return bool(holder.credit_codes) and not is_for_person


def _is_of_named(
    tx: Transaction, plan: ResultPlan, case: Case, holder: Holder, licence: Licence, form: Mapping[str, Any]
) -> bool:
    """The grant was found by one key. It is somebody else's only if both have numbers that differ."""
    numbers = read_numbers(tx.catalogue, tx.item(licence.result.item, licence.result.item_version), form)
    if _is_for_company(plan, case, holder):
        return numbers.credit_code in (None, *holder.credit_codes)
    own = list_stated_numbers(tx, licence) or numbers.own
    if not holder.id_numbers or not own:
        return True
    return not {*own, *numbers.others}.isdisjoint(holder.id_numbers)
