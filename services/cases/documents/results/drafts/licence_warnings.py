"""What an officer confirms before a licence is issued, changed, renewed or cancelled. It also stops an automatic
approval."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from datetime import date, datetime
from typing import Any, Final

from onehall.contracts.actors import is_company
from onehall.contracts.approval_warnings import (
    CANCELLED_BEFORE,
    DEAD_APPLICANT,
    EARLIER_CASE,
    EXTENDS_LICENCE,
    HISTORY_UNKNOWN,
    HOLDS_LICENCE,
    NO_CHANGE,
    OTHER_HOLDER,
    PLACEHOLDER,
    RENEWAL_CHANGES,
    RENEWAL_EARLY,
    RENEWAL_EXPIRED,
    RENEWAL_GAP,
    RENEWAL_UNDATED,
    SAME_LICENCE,
    SHORTENS_LICENCE,
    UNUSED_ANSWER,
)
from services.cases.catalogue import applicant_facts as facts
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.catalogue.licence_change import is_reissue
from services.cases.catalogue.stakes import Stake, find_stake
from services.cases.core import store as cases
from services.cases.core.holdings.domain import Holdings
from services.cases.core.holdings.index import read_numbers
from services.cases.core.renewal_period import find_renewal_period
from services.cases.core.transaction import Transaction
from services.cases.documents.results import holder, validity
from services.cases.documents.results.composition import Draft
from services.cases.documents.results.domain import VALID, Licence
from services.cases.documents.results.drafts.differences import find_changes
from services.cases.documents.results.licences import choices, values
from services.cases.documents.results.licences.approval import load_stated
from services.cases.documents.results.licences.changes import (
    Changes,
    list_misquoted,
    list_placeholders,
    list_unused,
)
from services.cases.documents.results.licences.held import Held, Search, list_stated_numbers, load_held
from services.cases.documents.results.licences.on_paper import PaperCase, may_have_relatives_number
from services.cases.documents.results.licences.sameness import find_doubles
from services.cases.documents.results.plan import ResultPlan
from services.cases.rules.case_number import filing_day
from services.cases.rules.workflow import roles
from services.cases.rules.workflow.case import Case

_MAX_NAMED: Final = 3
_OF_HOLDER: Final = (facts.NAME, facts.DOCUMENT, facts.ID_NUMBER, facts.COMPANY_NAME, facts.CREDIT_CODE)


def list_licence_warnings(tx: Transaction, draft: Draft, holdings: Holdings | None = None) -> list[str]:
    approval, case = draft.basis.approval, draft.basis.case
    if approval.paper:
        return list(_warn_of_paper(tx, approval.item, approval.paper, draft.basis.found.form))
    if approval.licence and approval.effect == "ends":
        return _warn_of_cancellation(tx, approval.item, approval.licence, case)
    if approval.licence:
        return list(_warn_of_successor(tx, draft, approval.licence))
    if approval.effect == "issues" or (approval.effect is None and find_stake(approval.item) is Stake.LICENSES):
        return _warn_of_second(tx, approval.plan, case, draft.granted, holdings)
    return []


def _name(warning: str, licences: list[Held]) -> list[str]:
    return [f"{warning}:{held.licence.result.document_number}" for held in licences[:_MAX_NAMED]]


def _warn_of_paper(tx: Transaction, item: ServiceItem, paper: PaperCase, answers: Mapping[str, Any]) -> Iterator[str]:
    held = paper.held
    yield from _name(HOLDS_LICENCE, held.valid)
    if paper.is_of_unnamed:
        yield OTHER_HOLDER
    if paper.may_name_relative:
        yield DEAD_APPLICANT
    # other approvals are warned of an incomplete index with their earlier cases
    if held.is_cut_short or (paper.effect == "ends" and not held.is_complete):
        yield HISTORY_UNKNOWN
    if paper.effect != "ends":
        # a paper that was not handed back still looks valid
        yield from _warn_of_cancelled(tx, held.cancellations)
        yield from (f"{PLACEHOLDER}:{name}" for name in list_placeholders(item, answers, None))


def _warn_of_cancelled(tx: Transaction, cancellations: list[str], since: datetime | None = None) -> Iterator[str]:
    if not cancellations:
        return
    (latest,) = cases.load_cases(tx.session, cancellations[:1]).values()
    if since is None or latest.updated_at >= since:
        yield f"{CANCELLED_BEFORE if roles.may_open(tx.actor, latest) else EARLIER_CASE}:{latest.number}"


def _warn_of_second(
    tx: Transaction, plan: ResultPlan, case: Case, granted: Mapping[str, Any], holdings: Holdings | None = None
) -> list[str]:
    warning = HOLDS_LICENCE if plan.item.result and plan.item.result.is_one_per_holder else SAME_LICENCE
    doubles = find_doubles(tx, plan, case, granted, holdings)
    return _name(warning, doubles.licences) if doubles.licences or doubles.is_complete else [HISTORY_UNKNOWN]


def _warn_of_cancellation(tx: Transaction, item: ServiceItem, licence: Licence, case: Case) -> list[str]:
    """A relative is offered only their own licences, and may choose one by mistake."""
    answers = cases.load_form(tx, case.number)
    if _names_other_holder(tx, item, licence, answers):
        return [OTHER_HOLDER]
    return [DEAD_APPLICANT] if may_have_relatives_number(tx, item, case, answers) else []


def _warn_of_successor(tx: Transaction, draft: Draft, licence: Licence) -> Iterator[str]:
    approval, case, answers, granted = draft.basis.approval, draft.basis.case, draft.basis.found.form, draft.granted
    changes = find_changes(tx, draft, licence)
    changed = _list_changed(tx, approval.plan, licence, case, changes)
    yield from (f"{PLACEHOLDER}:{name}" for name in list_placeholders(approval.item, answers, changes))
    period = validity.find_period(approval.plan, answers, granted)
    # an officer who enters a later day needs no warning of it
    asked = validity.find_period(approval.plan, answers, {}).last
    before = licence.result
    marks = {name: schema.get(facts.MARK) for name, schema in load_stated(tx, licence).schemas.items()}
    if facts.ID_NUMBER in map(marks.get, changed) or _names_other_holder(tx, approval.item, licence, answers):
        yield OTHER_HOLDER
    yield from (f"{UNUSED_ANSWER}:{name}" for name in list_misquoted(tx, approval.item, licence, answers, changes))
    if approval.item.online_forms:
        # a blank repeats the service's questions, but its 姓名 is often that of a contact
        unused = list_unused(tx, approval.item, licence, answers)
        yield from (f"{UNUSED_ANSWER}:{name}" for name in unused if marks.get(name) not in _OF_HOLDER)
    if approval.effect == "renews":
        yield from _warn_of_time(tx, licence, case)
        yield from _warn_of_gap(tx, licence, period.first)
    elif asked and asked == period.last and asked > (before.valid_until or date.max):
        yield f"{EXTENDS_LICENCE}:{asked.isoformat()}"
    keeps_days = period.first in (None, before.valid_from) and period.last in (None, before.valid_until)
    if approval.effect == "renews" or is_reissue(*choices.name_purpose(approval.item, answers)):
        yield from (f"{RENEWAL_CHANGES}:{name}" for name in changed)
    elif not changed and keeps_days:
        yield NO_CHANGE
    has_ended = before.status_on(filing_day(tx.now)) != VALID
    if has_ended:
        # its holder may have got a new one since it ended
        stated = values.carry(values.Stated.of(draft.content, approval.item), values.list_planned(approval.plan))
        yield from _warn_of_second(tx, approval.plan, case, {**approval.kept, **stated, **granted})
    if has_ended or not choices.is_validity_known(before):
        # such a licence does not hold up a cancellation on paper, and is not ended by it
        held = load_held(tx, approval.plan, case, answers, Search())
        yield from _warn_of_cancelled(tx, held.cancellations, before.issued_at)
    # the chosen licence ends at once, so an earlier last day takes days from its holder
    if choices.is_validity_known(before) and period.last and period.last < (before.valid_until or date.max):
        yield f"{SHORTENS_LICENCE}:{period.last.isoformat()}"


def _names_other_holder(tx: Transaction, item: ServiceItem, licence: Licence, answers: Mapping[str, Any]) -> bool:
    """One account may hold a child's card or an employee's."""
    result = licence.result
    if is_company(result.holder) and not holder.has_beneficiary(result.company):
        return False
    issuer = tx.item(result.item, result.item_version)
    before = list_stated_numbers(tx, licence)
    if not before:
        form = cases.find_form(tx, result.number)
        if form is None:
            # Nobody knows whose licence it is, so the officer checks that.
            return True
        before = read_numbers(tx.catalogue, issuer, form).own
    after = read_numbers(tx.catalogue, item, answers).own
    return bool(before and after) and set(before).isdisjoint(after)


def _warn_of_time(tx: Transaction, licence: Licence, case: Case) -> Iterator[str]:
    """The applicant is not late because the office is slow, and not early once the period has opened."""
    last = licence.result.valid_until
    period = find_renewal_period(tx, licence.result.term)
    if period is None or last is None:
        yield RENEWAL_UNDATED
    elif last < filing_day(case.submitted_at):
        yield f"{RENEWAL_EXPIRED}:{last.isoformat()}"
    elif not period.is_open(filing_day(tx.now)):
        yield f"{RENEWAL_EARLY}:{period.opens_on.isoformat()}"


def _warn_of_gap(tx: Transaction, licence: Licence, first: date | None) -> Iterator[str]:
    """The chosen licence ends at once. Only a renewal that follows it without a gap covers its remaining days."""
    last = licence.result.valid_until
    if first and last and filing_day(tx.now) <= last and (first - last).days > 1:
        yield f"{RENEWAL_GAP}:{first.isoformat()}"


def list_changed(tx: Transaction, draft: Draft) -> list[str]:
    """Return what a successor states differently. Of a paper, that is unknown."""
    basis, licence = draft.basis, draft.basis.approval.licence
    return _list_changed(tx, basis.plan, licence, basis.case, find_changes(tx, draft, licence)) if licence else []


def _list_changed(tx: Transaction, plan: ResultPlan, licence: Licence, case: Case, changes: Changes) -> list[str]:
    """Return the names of what the successor states differently. It is no change if it only identifies its holder more
    fully than before."""
    known = plan.known_fields
    unstated = {name for name in known if known[name].get(facts.MARK) in _OF_HOLDER} - licence.content.fields.keys()
    ignored = {*unstated, *plan.day_fields.values()}
    names = [field["name"] for field in changes.fields if field["name"] not in ignored]
    names += changes.removed_fields
    company = holder.load_company(tx, case.applicant)
    issuer = tx.item(licence.result.item, licence.result.item_version)
    former_name = holder.find_company_name(licence.result, licence.content, issuer)
    is_renamed = company is not None and former_name not in (None, company["name"])
    if is_renamed and former_name not in licence.content.fields.values():
        names.append("holder_name")
    if changes.tables or changes.removed_tables:
        names.append("annex")
    return names
