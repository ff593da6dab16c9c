"""Runs the checks of a new case. It is approved only if each has passed, and one that has not run has not passed."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any, Final

from onehall.contracts.actors import IN_PERSON
from services.cases.catalogue import applicant_facts as facts
from services.cases.catalogue.automatic_approval import Automatic
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.catalogue.validation.automatic_rules import list_obstacles
from services.cases.core.duplicate_claims.commands import is_backfill_behind
from services.cases.core.duplicate_claims.domain import counted_in
from services.cases.core.duplicate_claims.queries import lock_repeats
from services.cases.core.grounds.domain import Check, Grounds
from services.cases.core.holdings.scope import is_payment
from services.cases.core.holdings.subject import Subject
from services.cases.core.transaction import Transaction
from services.cases.documents.applicant_identity.account_comparison import list_comparable
from services.cases.documents.applicant_identity.filer import describe_filer
from services.cases.documents.requirements.ways import Facts
from services.cases.filing.automatic import history, requirements, store
from services.cases.filing.automatic.licence_changes import is_changed_by_title
from services.cases.filing.automatic.listing import Listing
from services.cases.filing.automatic.proofs import list_confirmed_answers, load_proofs
from services.cases.filing.automatic.verdict import NOT_RUN, NOTHING_TO_CHECK, PASSED, Verdict, fail, require_all
from services.cases.rules.case_number import filing_day
from services.cases.rules.workflow.case import Case

_CARD_SEEN: Final = frozenset({"id-number", "counter"})
_NAMING_COMPANY: Final = (facts.COMPANY_NAME, facts.CREDIT_CODE)


@dataclass(frozen=True, slots=True)
class Findings:
    reasons: list[str]
    """They are empty only if every check has passed."""
    grounds: Grounds
    """They are saved with the decision if there is no reason against it."""


def examine(
    tx: Transaction,
    case: Case,
    subject: Subject,
    rule: Automatic,
    filed: Facts,
    listing: Listing,
) -> Findings:
    """The `listing` was claimed before, because a case holds its row even if a check raises an error."""
    item, form = subject.item, subject.answers
    identity = _check_identity(tx, rule.assurance)
    proofs = load_proofs(tx, case, subject, filed)
    verdicts = {
        Check.SERVICE: _check_service(tx, case, item, rule),
        Check.IDENTITY: identity,
        Check.NAMED_PERSON: _check_named_person(tx, subject, rule) if identity == PASSED else NOT_RUN,
        **requirements.check_application(item, form, rule, proofs, filing_day(tx.now)),
        Check.REPEATS: _check_repeats(tx, case, form),
        Check.EARLIER_CASES: _check_earlier_cases(tx, case, subject, rule),
        Check.LIST: _check_list(rule, listing),
    }
    outcomes = {check: verdict.outcome for check, verdict in verdicts.items() if verdict.outcome}
    reasons = [reason for verdict in verdicts.values() for reason in verdict.reasons]
    if not reasons and outcomes.keys() != set(Check):
        reasons = ["error"]
    if not reasons and is_changed_by_title(tx, item, case, form):
        reasons = ["warning"]
    documents = requirements.list_document_grounds(item, form, rule, proofs)
    return Findings(reasons, Grounds(checks=outcomes, documents=documents, answers=proofs.answers))


def _check_service(tx: Transaction, case: Case, item: ServiceItem, rule: Automatic) -> Verdict:
    """A form that was begun earlier is filed under its own version, so the rules must hold for both."""
    published = tx.catalogue.get(case.item)
    obstacles = list_obstacles(published, rule)
    if item.version != published.version:
        obstacles += list_obstacles(item, rule)
    return require_all(
        {
            "stopped": not store.list_stopped(tx.session, [case.item]),
            "visit" if "visit" in obstacles else "service": not obstacles,
            "case-system": not case.system,
            "other-region": not case.filed_hall,
        }
    )


def _check_identity(tx: Transaction, level: int) -> Verdict:
    """The applicant, or a company's member, must act in person and be verified at this level."""
    filer = describe_filer(tx.actor, tx.account, tx.now)
    is_member = filer["route"] == "agent" and tx.actor.is_company
    if filer["route"] in ("agent", "written-authority", "partner") and not is_member:
        return fail("represented")
    if filer["identity"] != "verified":
        return fail("unverified")
    reached = tx.actor.acr
    if filer["route"] == "counter" and _CARD_SEEN.isdisjoint(tx.actor.checks):
        # every visit has level 3, also one that began with a code from a phone
        reached = IN_PERSON - 1
    return require_all({"level": reached >= level})


def _check_named_person(tx: Transaction, subject: Subject, rule: Automatic) -> Verdict:
    item, form = subject.item, subject.answers
    if subject.is_for_other or (tx.actor.is_company and not rule.is_listed and _may_pay_member(tx, item, form)):
        return fail("other-person")
    identifying = facts.IDENTIFYING if tx.actor.is_company else facts.IDENTIFYING.difference(facts.OF_COMPANY)
    named = {name for name, fact, _ in list_comparable(item.description["form"], form) if fact in identifying}
    return require_all({"other-person": bool(named) and named <= list_confirmed_answers(tx, item, form)})


def _may_pay_member(tx: Transaction, item: ServiceItem, form: Mapping[str, Any]) -> bool:
    """A company's case does not count for its handler, who could be paid in person and again for each company."""
    if item.description["audience"] != "any" or not is_payment(tx.catalogue, item):
        return False
    return not any(facts.find_answer(item.description["form"], form, fact) for fact in _NAMING_COMPANY)


def _check_repeats(tx: Transaction, case: Case, form: Mapping[str, Any]) -> Verdict:
    if not tx.catalogue.counts_once(case.item):
        return NOTHING_TO_CHECK
    if lock_repeats(tx, case, form):
        return fail("repeat")
    if is_backfill_behind(tx, case.item):
        return fail("repeat-unknown")
    is_counted = any(counted_in(tx.catalogue.get(case.item).description, form))
    return PASSED if is_counted else NOTHING_TO_CHECK


def _check_earlier_cases(tx: Transaction, case: Case, subject: Subject, rule: Automatic) -> Verdict:
    reasons = list(history.list_reasons(tx, case, subject, rule))
    return fail(*reasons) if reasons else PASSED


def _check_list(rule: Automatic, listing: Listing) -> Verdict:
    if listing.reasons:
        return fail(*listing.reasons)
    return PASSED if rule.is_listed else NOTHING_TO_CHECK
