"""Shows an officer, on the page of a case, what became of the other cases of whoever it is about.

Applicants learn none of this, because anybody can type a number. Services that neither pay nor license cost nothing.
Those of unknown effect show earlier approvals, but warn only of a payment, or while an effect is proposed: officers
would learn to click through.
"""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import replace
from datetime import timedelta
from typing import Final

from chassis.domain.responses.earlier_cases import EarlierCase, EarlierCaseDetails, EarlierCases, EarlierPayment
from chassis.util.timestamps import time_view
from onehall.contracts.questions.decimals import units_of
from services.cases.casework import payment_rules
from services.cases.casework.earlier_grants import Grant, load_grants
from services.cases.casework.earlier_matches import Match, list_matches
from services.cases.catalogue.result_fields import granted_in, select_amounts
from services.cases.core import access_log, store
from services.cases.core.duplicate_claims.queries import describe_office
from services.cases.core.holdings.domain import Holdings
from services.cases.core.holdings.queries import find_holder, load_for_case
from services.cases.core.holdings.scope import find_scope, may_pay
from services.cases.core.holdings.subject import Subject, find_subject
from services.cases.core.transaction import Transaction
from services.cases.documents.results.particular_rows import list_terms
from services.cases.documents.results.payments import may_have_paid
from services.cases.rules.workflow import roles, states
from services.cases.rules.workflow.case import Case
from services.cases.rules.workflow.outcome import find_outcome

MAX_SHOWN: Final = 5
_RECENT: Final = timedelta(days=366)
_LAST_DIGITS: Final = 4


def load_for_officer(tx: Transaction, found: store.LoadedCase) -> Holdings | None:
    """Return None where nothing is looked up."""
    case = found.case
    is_deciding = case.status in states.OPEN and states.OFFICER in roles.roles_of(tx.actor, case)
    if not is_deciding:
        return None
    scope = find_scope(tx.catalogue, case.item)
    if not (scope.is_indexed or scope.is_unknown):
        return None
    subject = find_subject(tx, found)
    since = tx.now - _RECENT if may_pay(tx.catalogue, subject.item) else None
    holder = find_holder(tx, case, subject)
    earlier = load_for_case(tx, case, holder, probes_open=False, may_truncate=True, others_since=since)
    return replace(earlier, cases=tuple(earlier.grants)) if scope.is_unknown else earlier


def describe_for_officer(
    tx: Transaction, case: Case, subject: Subject, earlier: Holdings, approved_repeats: Collection[str]
) -> EarlierCases:
    """`approved_repeats` are the numbers of the approved cases with the same answers, which the page lists, too."""
    matches = list_matches(tx, case, subject, earlier)
    shown = matches[:MAX_SHOWN]
    others = _list_other_grants(tx, case, earlier)
    paid = set()
    if may_have_paid(tx, subject.item):
        paid = {match.holding.number for match in (*shown, *others) if match.holding.was_granted}
        paid.update(approved_repeats)
    cases = store.load_cases(tx.session, paid.union(match.holding.number for match in shown))
    grants = load_grants(tx, [cases[number] for number in paid if roles.roles_of(tx.actor, cases[number])])

    described = []
    for match in shown:
        number = match.holding.number
        described.append(_describe(tx, cases[number], _add_months(tx, case, match, grants.get(number, []))))
    view: EarlierCases = {
        # the place of another office's case between the others would tell what became of it
        "items": sorted(described, key=lambda other: not other["may_open"]),
        "more": len(matches) - len(shown),
        "is_complete": earlier.is_complete,
    }
    if earlier.is_truncated:
        view["is_truncated"] = True

    payments = [match for match in others if _has_paid(tx, grants.get(match.holding.number, []))]
    shown_payments = payments[:MAX_SHOWN]
    if payments:
        view["other_payments"] = [_describe(tx, cases[match.holding.number], match) for match in shown_payments]
        view["has_more_payments"] = len(payments) > MAX_SHOWN
    on_page = {match.holding.number for match in (*shown, *shown_payments)}.union(approved_repeats)
    if read := sorted(on_page & grants.keys()):
        view["payments"] = {number: _describe_grants(grants[number]) for number in read}
        access_log.log_officer_access(tx, [cases[number] for number in read])
    return view


def _list_other_grants(tx: Transaction, case: Case, earlier: Holdings) -> list[Match]:
    """Return those of the department that may have paid, the latest first."""
    matches = []
    for grant in sorted(earlier.other_grants, key=lambda other: other.granted_at or tx.now, reverse=True):
        if not find_scope(tx.catalogue, grant.item).compares_payments:
            continue
        if tx.catalogue.get(grant.item).department == tx.catalogue.get(case.item).department:
            matches.append(Match(grant, "revoked" if grant.was_revoked else "granted"))
    return matches


def _has_paid(tx: Transaction, grants: list[Grant]) -> bool:
    """A service of unknown effect has paid only if its result states an amount."""
    return any(find_scope(tx.catalogue, grant.subject.item.code).pays or _list_terms(grant) for grant in grants)


def _add_months(tx: Transaction, case: Case, match: Match, grants: list[Grant]) -> Match:
    if match.outcome != "granted" or match.excuse:
        return match
    if payment_rules.find_common_rule(tx, case, match.holding) != "period":
        return match
    if grants and all(payment_rules.find_months(grant.payment) for grant in grants):
        return replace(match, excuse="months")
    return match


def _describe(tx: Transaction, other: Case, found: Match) -> EarlierCase:
    described: EarlierCase = {**describe_office(tx, other)}
    if not described["may_open"]:
        return described
    holding = found.holding
    details: EarlierCaseDetails = {
        "finding": found.outcome,
        "item_name": tx.catalogue.name_of(other.item),
        "status": str(find_outcome(other, tx.now) or other.status),
        "at": time_view(holding.granted_at or other.submitted_at),
        "is_by_id_number": holding.is_by_id_number,
        "is_by_name": holding.is_by_name,
        "is_by_concerned": holding.is_by_concerned,
    }
    if holding.is_by_bank_account:
        details["is_by_bank_account"] = True
    if holding.shared_rows:
        details["shared_rows"] = sorted(number[-_LAST_DIGITS:] for number in holding.shared_rows)
    if found.excuse:
        details["excuse"] = found.excuse
    described["details"] = details
    return described


def _describe_grants(grants: list[Grant]) -> list[EarlierPayment]:
    """A reply to a request for government information pays nothing."""
    return [_describe_grant(grant) for grant in grants if not grant.content.withholding]


def _describe_grant(grant: Grant) -> EarlierPayment:
    account = grant.account
    return {
        "person": grant.subject.find_name(grant.applicant, None),
        "terms": _list_terms(grant),
        "account": account.number[-_LAST_DIGITS:] if account else None,
    }


def _list_terms(grant: Grant) -> list[dict[str, str]]:
    if grant.payment:
        return list_terms(grant.payment)
    fields = granted_in(grant.subject.item.description)
    terms = []
    for name in select_amounts(fields):
        if (value := grant.content.fields.get(name)) is not None:
            units = units_of(fields[name])
            titles = fields[name]["x-title"]
            terms.append({tag: f"{title} {value} {units.get(tag, '')}".strip() for tag, title in titles.items()})
    return terms
