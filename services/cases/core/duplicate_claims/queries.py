"""Warns staff of duplicate claims: other cases that have the same answers, although these count only once.

Nobody is refused because of it: the other case may be a mistake, and staff decide. Applicants never see this, because
the other case may be somebody else's.

All cases with the same answer are compared, because a limit could hide the case that was paid.

The search for duplicate answers looks up one hash for each district's item. A hash that all districts share would have
to be recomputed for all older cases whenever a district is added.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import Any, Final

from chassis.domain.responses.cases import RepeatView
from chassis.domain.responses.earlier_cases import OtherCase
from chassis.util.timestamps import time_view
from onehall.contracts.errors import InvalidInput
from services.cases.catalogue import district_selection
from services.cases.catalogue.in_memory import Catalogue, ServiceItem
from services.cases.catalogue.joint_parts import asked_of
from services.cases.core import form_index
from services.cases.core.duplicate_claims import domain, store
from services.cases.core.duplicate_claims.domain import Counted
from services.cases.core.duplicate_claims.store import Duplicate
from services.cases.core.holdings.domain import Holding
from services.cases.core.holdings.scope import find_once_per, find_scope, is_payment
from services.cases.core.renewal_period import is_renewable
from services.cases.core.store import load_cases, load_readable_forms
from services.cases.core.transaction import Transaction
from services.cases.rules import validation
from services.cases.rules.case_number import filing_day
from services.cases.rules.workflow import roles, states
from services.cases.rules.workflow.case import Case
from services.cases.rules.workflow.outcome import find_outcome

MAX_SHOWN: Final = 10


@dataclass(frozen=True, slots=True)
class Repeat:
    """Another case with some of the same answers."""

    number: str
    answers: frozenset[str]
    """The keys of the answers that are the same."""
    was_approved: bool
    has_same_invoice: bool
    """Otherwise only an ID number is the same."""


def find_repeats(tx: Transaction, case: Case, form: Mapping[str, Any]) -> list[Repeat]:
    """Return the cases of `list_repeats` for the check of an approval. It learns more than its officer may read."""
    if not tx.catalogue.counts_once(case.item):
        return []
    counted = list(_counted_in(tx, case.item, form))
    hashes = _by_hash(tx, counted)
    if not hashes:
        return []
    invoices = _by_hash(tx, [answers for answers in counted if answers.is_invoice])
    joint = [case.joint] if case.joint else []
    found = store.find(tx.session, hashes, today=filing_day(tx.now), but=[case.number], joint=joint)
    repeats = []
    for other in _select_shown(tx, found, hashes):
        answers = frozenset(key for hashed in other.hashes for key in hashes.get(hashed, ()))
        repeats.append(Repeat(other.number, answers, other.was_approved, not other.hashes.isdisjoint(invoices)))
    return repeats


def list_invoices(tx: Transaction, code: str, form: Mapping[str, Any]) -> list[str]:
    """Return the texts under which any service may have counted the invoices in this form."""
    texts = []
    for counted in _counted_in(tx, code, form):
        if counted.is_invoice:
            texts += counted.list_searched_texts()
    return texts


def select_compared(tx: Transaction, case: Case, form: Mapping[str, Any], others: Sequence[Holding]) -> set[str]:
    """Return the numbers of the other cases whose invoices are known, and are compared with those of this case."""
    if _has_partial_invoices(tx, case.item, case.item_version):
        return set()
    series = {text.partition("\0")[0] for text in list_invoices(tx, case.item, form)}
    compared = set()
    for code, version in {(other.item, other.item_version) for other in others}:
        own_series = domain.list_invoice_series(tx.catalogue.get(code).description)
        if series & own_series.keys() and not _has_partial_invoices(tx, code, version):
            compared.add((code, version))
    numbers = [other.number for other in others if (other.item, other.item_version) in compared]
    return store.select_counted(tx.session, numbers) if numbers else set()


def _has_partial_invoices(tx: Transaction, code: str, version: int) -> bool:
    return domain.asks_part_of_invoice(tx.catalogue.get(code).description, tx.item(code, version).description)


def list_same_invoices(catalogue: Catalogue, code: str) -> list[ServiceItem]:
    """Return the services of a benefit that is paid once for each invoice, whatever their questions are called."""
    if find_once_per(catalogue, code) != "invoice":
        return []
    return [item for item in find_scope(catalogue, code).items if item.counts_once]


def list_repeats(tx: Transaction, case: Case, form: Mapping[str, Any]) -> list[RepeatView]:
    """List the other cases that have the same answers as this one. Only staff and API clients of the case's departments
    get any.

    This costs nothing if the item names no answers that count only once.
    """
    may_see = not {*states.STAFF, states.PROGRAM}.isdisjoint(roles.roles_of(tx.actor, case))
    if not may_see or not tx.catalogue.counts_once(case.item):
        return []
    joint = [case.joint] if case.joint else []
    return _find(tx, _counted_in(tx, case.item, form), but=[case.number], joint=joint)


def lock_repeats(tx: Transaction, case: Case, form: Mapping[str, Any]) -> list[str]:
    """Return the numbers of the cases with the same answers, after waiting for those that are being approved."""
    counted = list(_counted_in(tx, case.item, form))
    form_index.lock_names(tx.session, _by_hash(tx, counted))
    return [repeat["number"] for repeat in _find(tx, counted, but=[case.number])]


def _counted_in(tx: Transaction, code: str, form: Mapping[str, Any]) -> Iterator[Counted]:
    """Yield the answers as each district's item would have saved them. So stored hashes stay valid when a service
    gains or loses a district."""
    for item in district_selection.with_withdrawn(tx.catalogue, code):
        yield from domain.counted_in(item.description, form)
    series: dict[str, int] = {}
    for item in list_same_invoices(tx.catalogue, code):
        series |= domain.list_invoice_series(item.description)
    if series:
        yield from domain.restate_invoices(domain.counted_in(tx.catalogue.get(code).description, form), series)


def list_typed(tx: Transaction, code: str, form: object, draft: str) -> list[RepeatView]:
    """List the cases that have the same answers as a form that is about to be filed at a counter.

    `draft` is the id of its draft. The form of a joint item counts for each part that it files. Only a clerk who acts
    for somebody at a counter may ask.
    """
    clerk = roles.clerk_at(tx.actor)
    if not isinstance(form, dict):
        raise InvalidInput([validation.field_error("/form", "type", "object")])
    if code not in tx.catalogue:
        # it is no longer offered, so the form cannot be filed either
        return []
    return _find(tx.acting_as(clerk), _counted_in_typed(tx, tx.catalogue.get(code), form), but=[str(draft)])


def _counted_in_typed(tx: Transaction, item: ServiceItem, form: Mapping[str, Any]) -> Iterator[Counted]:
    """Yield the answers that count only once, with the names that they have in this form."""
    yield from _counted_in(tx, item.code, form)
    for part in asked_of(item.parts, form):
        if tx.catalogue.counts_once(part.item):
            description = tx.catalogue.get(part.item).description
            for each in _counted_in(tx, part.item, part.form_of(form, description["form"])):
                yield Counted(tuple(part.fields.get(name, name) for name in each.answers), each.text, each.is_invoice)


def find_repeated(tx: Transaction, cases: Sequence[Case]) -> dict[str, list[RepeatView]]:
    """Map the numbers of cases to the other cases that have the same answers. Cases without any are left out. The
    actor must be allowed to see these cases. This is for lists, so it skips an unreadable case, which nobody can
    approve."""
    forms = load_readable_forms(tx, [case.number for case in cases if tx.catalogue.counts_once(case.item)])
    counted = [case for case in cases if case.number in forms]
    known = {case.number: set(_by_hash(tx, _counted_in(tx, case.item, forms[case.number]))) for case in counted}
    hashes = frozenset[str]().union(*known.values())
    found = store.find(tx.session, hashes, today=filing_day(tx.now)) if hashes else []
    shown: dict[str, list[Duplicate]] = {}
    for case in counted:
        others = [other for other in found if _is_other(other, case) and other.hashes & known[case.number]]
        if selected := _select_shown(tx, others, known[case.number]):
            shown[case.number] = selected
    loaded = {case.number: case for case in counted}
    loaded |= load_cases(tx.session, {other.number for others in shown.values() for other in others} - loaded.keys())
    return {number: [_view(tx, loaded[other.number], other, []) for other in shown[number]] for number in shown}


def _is_other(one: Duplicate, case: Case) -> bool:
    return one.number != case.number and (case.joint is None or one.joint != case.joint)


def _by_hash(tx: Transaction, counted: Iterable[Counted]) -> dict[str, tuple[str, ...]]:
    keys_by_hash = {}
    for answers in counted:
        for text in answers.list_searched_texts():
            for hashed in tx.ciphers.answers.hashes(text):
                keys_by_hash[hashed] = answers.answers
    return keys_by_hash


def _find(
    tx: Transaction, counted: Iterable[Counted], *, but: Sequence[str], joint: Sequence[str] = ()
) -> list[RepeatView]:
    fields_by_hash = _by_hash(tx, counted)
    if not fields_by_hash:
        return []
    found = store.find(tx.session, fields_by_hash, today=filing_day(tx.now), but=but, joint=joint)
    shown = _select_shown(tx, found, fields_by_hash)
    loaded = load_cases(tx.session, {other.number for other in shown})
    views = []
    for other in shown:
        same = [name for hashed in sorted(other.hashes & fields_by_hash.keys()) for name in fields_by_hash[hashed]]
        views.append(_view(tx, loaded[other.number], other, list(dict.fromkeys(same))))
    return views


def _select_shown(tx: Transaction, found: Iterable[Duplicate], hashes: Iterable[str]) -> list[Duplicate]:
    """Return the cases that staff are warned of, the newest first. Payments are chosen before other approvals, and
    these before open cases. Each repeated answer gets a case, also beyond `MAX_SHOWN`."""
    ranked = sorted(found, key=lambda other: (not _was_paid(tx, other), not other.was_approved))
    unreported = set(hashes)
    shown: list[Duplicate] = []
    for other in ranked:
        if len(shown) >= MAX_SHOWN and unreported.isdisjoint(other.hashes):
            continue
        if _was_paid(tx, other) or (other.is_current and not is_renewable(tx, other.term)):
            shown.append(other)
            unreported -= other.hashes
    return sorted(shown, key=lambda other: other.number, reverse=True)


def _was_paid(tx: Transaction, found: Duplicate) -> bool:
    """A payment counts for good, also if its case was reopened since."""
    return found.was_approved and is_payment(tx.catalogue, tx.item(found.term.item, found.term.item_version))


def describe_office(tx: Transaction, case: Case) -> OtherCase:
    return {
        "number": case.number,
        "department": case.handed_over(tx.places.successors).handled_by,
        "region": case.region,
        "may_open": bool(roles.roles_of(tx.actor, case)),
    }


def _view(tx: Transaction, case: Case, found: Duplicate, answers: list[str]) -> RepeatView:
    """Return what the reader may know about another case."""
    office = describe_office(tx, case)
    may_open = office["may_open"]
    outcome = find_outcome(case, tx.now)
    return {
        "answers": answers,
        **office,
        "item_name": tx.catalogue.name_of(case.item) if may_open else None,
        "status": case.status if may_open else None,
        "decision": case.decision if may_open else None,
        "outcome": outcome.value if outcome and may_open else None,
        "was_approved": found.was_approved if may_open else None,
        "submitted_at": time_view(case.submitted_at) if may_open else None,
        "valid_until": found.term.valid_until.isoformat() if may_open and found.term.valid_until else None,
    }
