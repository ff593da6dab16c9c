"""Tells an officer what became of the other cases of whoever a case is about: on its page, and before an approval.

Applicants learn none of this, because anybody can type a number. Services that neither pay nor license cost nothing.
Those of unknown effect show earlier approvals, but warn only of a payment: officers would learn to click through.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping
from dataclasses import dataclass, replace
from typing import Any, Final, cast

from chassis.domain.responses.earlier_cases import EarlierCase, EarlierCases, Finding
from chassis.util.timestamps import time_view
from onehall.contracts.approval_warnings import (
    EARLIER_CASE,
    GRANTED_BEFORE,
    HISTORY_UNKNOWN,
    REPEAT,
    REVOKED_BEFORE,
)
from services.cases.casework.earlier_payments import is_selective, list_paid
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.core import store
from services.cases.core.duplicate_claims.queries import describe_office
from services.cases.core.for_whom import store as for_whom_store
from services.cases.core.for_whom.domain import ConcernedPerson
from services.cases.core.holdings.domain import Holding, Holdings
from services.cases.core.holdings.index import index_holder
from services.cases.core.holdings.queries import find_holder, load_for_case, lock_holder
from services.cases.core.holdings.scope import find_scope
from services.cases.core.holdings.subject import find_subject, load_subject
from services.cases.core.transaction import Transaction
from services.cases.documents.results.payments import may_have_paid
from services.cases.rules.workflow import roles, states
from services.cases.rules.workflow.case import Case

MAX_SHOWN: Final = 5
_WARNINGS: Final[Mapping[Finding, str]] = {"revoked": REVOKED_BEFORE, "granted": GRANTED_BEFORE}


@dataclass(frozen=True, slots=True)
class _Found:
    holding: Holding
    finding: Finding

    @property
    def distance(self) -> int:
        """The same ID number says more than the same name, and that more than the same applicant."""
        if self.holding.is_by_id_number:
            return 0
        return 1 if self.holding.is_by_name else 2


def lock_for_approval(tx: Transaction, case: Case, *, person: ConcernedPerson | None = None) -> None:
    """Of two approvals for one person, the second must see the first, also if that has asked for no warnings.

    `person` is whom the officer has named. Anybody whom a draft proposes is stored with the case already.
    """
    if not (person or _needs_check(tx, case)):
        return
    subject = load_subject(tx, case.number)
    if person:
        subject = replace(subject, for_whom=replace(subject.for_whom, officers_person=person))
    lock_holder(tx, find_holder(tx, case, subject))


def index_approval(tx: Transaction, found: store.LoadedCase, person: ConcernedPerson | None, *, pays: bool) -> None:
    """Save and index the `person` whom the result names, in place of an earlier result's. The warnings read them."""
    case = found.case
    before = for_whom_store.decrypt(tx.ciphers.for_whom, case.number, found.for_whom)
    after = replace(before, officers_person=None if person == before.person else person)
    if after != before:
        for_whom_store.save(tx.session, tx.ciphers.for_whom, case.number, after)
    if after != before or (pays and find_scope(tx.catalogue, case.item).is_unknown):
        index_holder(tx, case, found.form, after, is_forced=True)


def load_for_approval(tx: Transaction, item: ServiceItem, case: Case, *, pays: bool) -> Holdings | None:
    """Return None where nothing is checked. `pays` says that the officer has entered an amount."""
    is_undeclared_payment = pays and find_scope(tx.catalogue, case.item).is_unknown
    if not (is_undeclared_payment or _needs_check(tx, case)):
        return None
    subject = load_subject(tx, case.number)
    if item.result and item.result.effect_for(subject.answers) == "ends":
        return None
    holder = find_holder(tx, case, subject, pays=pays)
    if is_undeclared_payment:
        # such a service has locked no offer and no certificate, so the order of locks holds
        lock_holder(tx, holder)
    # the latest payment may be that of the oldest case
    return load_for_case(tx, case, holder, may_truncate=not may_have_paid(tx, item))


def list_warnings(
    tx: Transaction, case: Case, answers: Mapping[str, Any], earlier: Holdings | None, others: Collection[str]
) -> list[str]:
    """Name the latest case of each kind. So an officer confirms once however many there are, and again if one is
    granted meanwhile. `others` are the other warnings, which may name the same case."""
    if earlier is None:
        return []
    findings = [
        found
        for found in _list_findings(tx, case, answers, earlier)
        if found.finding in _WARNINGS and f"{REPEAT}:{found.holding.number}" not in others
    ]
    cases = store.load_cases(tx.session, [found.holding.number for found in findings])
    latest: dict[tuple[Finding, str, int], str] = {}
    for found in findings:
        other = cases[found.holding.number]
        kind = _WARNINGS[found.finding] if roles.roles_of(tx.actor, other) else EARLIER_CASE
        # an employer's newer case for somebody else must not hide the one for this employee
        latest.setdefault((found.finding, kind, found.distance), f"{kind}:{other.number}")
    warnings = list(latest.values())
    return warnings if earlier.is_complete or HISTORY_UNKNOWN in others else [HISTORY_UNKNOWN, *warnings]


def _needs_check(tx: Transaction, case: Case) -> bool:
    """An automatic approval has taken the lock and made stricter checks (`filing.automatic.history`)."""
    return tx.automatic_grounds is None and find_scope(tx.catalogue, case.item).is_indexed


def load_for_officer(tx: Transaction, found: store.LoadedCase) -> Holdings | None:
    """Return None where nothing is looked up."""
    case = found.case
    is_deciding = case.status in states.OPEN and states.OFFICER in roles.roles_of(tx.actor, case)
    if not is_deciding:
        return None
    scope = find_scope(tx.catalogue, case.item)
    if not (scope.is_indexed or scope.is_unknown):
        return None
    holder = find_holder(tx, case, find_subject(tx, found))
    earlier = load_for_case(tx, case, holder, probes_open=False, may_truncate=not is_selective(tx, case))
    return replace(earlier, cases=tuple(earlier.grants)) if scope.is_unknown else earlier


def describe_for_officer(tx: Transaction, case: Case, answers: Mapping[str, Any], earlier: Holdings) -> EarlierCases:
    findings = _list_findings(tx, case, answers, earlier)
    shown = findings[:MAX_SHOWN]
    cases = store.load_cases(tx.session, [found.holding.number for found in shown])
    described = [_describe(tx, cases[found.holding.number], found) for found in shown]
    view: EarlierCases = {
        # the place of another office's case between the others would tell what became of it
        "items": sorted(described, key=lambda other: not other["may_open"]),
        "more": len(findings) - len(shown),
        "is_complete": earlier.is_complete,
    }
    if earlier.is_truncated:
        view["is_truncated"] = True
    return view


def _list_findings(tx: Transaction, case: Case, answers: Mapping[str, Any], earlier: Holdings) -> list[_Found]:
    """Return each case once: those with the same ID number first, then the gravest and the latest."""
    # valid licences have their own part of the page, and their own warnings
    groups: dict[Finding, list[Holding]] = {
        "revoked": earlier.revocations,
        "granted": list_paid(tx, case, answers, earlier),
        "open": earlier.open_cases,
        # a case that was reopened and approved again has not failed
        "refused": [refusal for refusal in earlier.refusals if not refusal.was_granted],
    }
    findings: dict[str, _Found] = {}
    for finding, holdings in groups.items():
        for holding in sorted(holdings, key=lambda other: other.granted_at or tx.now, reverse=True):
            findings.setdefault(holding.number, _Found(holding, finding))
    return sorted(findings.values(), key=lambda found: found.distance)


def _describe(tx: Transaction, other: Case, found: _Found) -> EarlierCase:
    described = cast("EarlierCase", describe_office(tx, other))
    if described["may_open"]:
        described["details"] = {
            "finding": found.finding,
            "item_name": tx.catalogue.name_of(other.item),
            "status": other.decision or other.status,
            "at": time_view(found.holding.granted_at or other.submitted_at),
            "is_by_id_number": found.holding.is_by_id_number,
            "is_by_name": found.holding.is_by_name,
        }
    return described
