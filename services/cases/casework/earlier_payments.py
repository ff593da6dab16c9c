"""The check for earlier payments, which every approval passes under the lock of whoever its case is about.

An officer confirms its findings, and an automatic approval refers the case. An API client is refused only over those
that its release knew. The others are recorded with the result, for whoever pays.

Newborns have no ID number, so two cases are matched by name unless both have a number. A false match only costs the
officer a confirmation, but a missed match costs a second payment.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping
from dataclasses import dataclass
from enum import Enum, auto
from typing import Final

from chassis.domain.name_comparison import is_same_name
from chassis.domain.responses.earlier_cases import Finding as Outcome
from chassis.domain.responses.granted_cases import PERSON_MISSING
from onehall.contracts.actors import is_company
from onehall.contracts.approval_warnings import (
    EARLIER_CASE,
    EMPLOYEE,
    GRANTED_BEFORE,
    HISTORY_UNKNOWN,
    OTHER_PERSON,
    REPEAT,
    REVOKED_BEFORE,
)
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.core import store
from services.cases.core.duplicate_claims.commands import is_backfill_behind
from services.cases.core.duplicate_claims.domain import counted_in
from services.cases.core.duplicate_claims.queries import list_repeats
from services.cases.core.for_whom import store as for_whom_store
from services.cases.core.for_whom.domain import ConcernedPerson, ForWhom, Relation
from services.cases.core.holdings.domain import Holding, Holdings
from services.cases.core.holdings.index import index_holder
from services.cases.core.holdings.queries import find_holder, load_for_case, lock_holder
from services.cases.core.holdings.questions import list_other_questions
from services.cases.core.holdings.scope import find_scope, is_payment, may_pay
from services.cases.core.holdings.subject import Subject, find_subject, load_subject
from services.cases.core.offers.matching import is_listed
from services.cases.core.offers.other_periods import find_other_periods
from services.cases.core.transaction import Transaction
from services.cases.documents.applicant_identity.beneficiary import asks_for_handler
from services.cases.documents.results.account_holder import is_in_other_name
from services.cases.documents.results.client import Client
from services.cases.documents.results.composition import Draft
from services.cases.documents.results.drafts.proposal import list_asked
from services.cases.documents.results.particulars import Particulars
from services.cases.documents.results.payments import may_have_paid
from services.cases.rules.workflow import roles
from services.cases.rules.workflow.case import Case

_WARNINGS: Final[Mapping[Outcome, str]] = {"revoked": REVOKED_BEFORE, "granted": GRANTED_BEFORE}
_LIVING: Final = (Relation.CHILD, Relation.ADULT, Relation.EMPLOYEE)


class Audience(Enum):
    """Which of the clients that ask for warnings have to confirm a finding."""

    EVERY_CLIENT = auto()
    WITH_DRAFT = auto()
    """Release 0.8 has added it, together with the member `result`."""
    WITH_ALL_WARNINGS = auto()
    """Release 0.9 has added it."""

    def includes(self, client: Client) -> bool:
        if self is Audience.EVERY_CLIENT or client.asks_for_all_warnings:
            return True
        return self is Audience.WITH_DRAFT and client.has_seen_draft


@dataclass(frozen=True, slots=True)
class Finding:
    warning: str
    audience: Audience = Audience.EVERY_CLIENT


@dataclass(frozen=True, slots=True)
class Findings:
    holdings: Holdings | None
    """The holder's other cases. None if the service does not compare them."""
    earlier_cases: list[Finding]
    repeats: list[Finding]
    other_person: list[Finding]
    lacks_person: bool
    """The item says that it concerns somebody else, and nobody is named. Only a draft can ask for them."""

    def list_unconfirmed(self, confirmed: Collection[str]) -> list[str]:
        known = set(confirmed)
        # the check of the identity asks the same with either code
        if known & {OTHER_PERSON, EMPLOYEE}:
            known |= {OTHER_PERSON, EMPLOYEE}
        unconfirmed = []
        for finding in (*self.earlier_cases, *self.repeats, *self.other_person):
            if finding.warning not in known:
                known.add(finding.warning)
                unconfirmed.append(finding.warning)
        if self.lacks_person:
            unconfirmed.append(PERSON_MISSING)
        return unconfirmed


@dataclass(frozen=True, slots=True)
class Match:
    holding: Holding
    outcome: Outcome

    @property
    def distance(self) -> int:
        """The ID number of the person concerned says most, then any other ID number, then a name, then the account."""
        if self.holding.is_by_concerned:
            return 0
        if self.holding.is_by_id_number:
            return 1
        return 2 if self.holding.is_by_name else 3


def lock_for_approval(tx: Transaction, case: Case, *, person: ConcernedPerson | None = None) -> None:
    """Of two approvals for one person, the second must see the first. An invoice needs no lock here, because an open
    case counts as a duplicate, too.

    `person` is whom the officer has named. Anybody whom a draft proposes is stored with the case already.
    """
    if not (person or _needs_check(tx, case)):
        return
    subject = load_subject(tx, case.number)
    if person:
        subject = subject.with_approved(person)
    lock_holder(tx, find_holder(tx, case, subject))


def index_approval(tx: Transaction, draft: Draft) -> None:
    """Save and index the person whom the result names, so that later checks find them."""
    case = draft.basis.case
    subject = _find_approved(tx, draft)
    is_changed = subject.for_whom != draft.basis.for_whom
    if is_changed:
        for_whom_store.save(tx.session, tx.ciphers.for_whom, case.number, subject.for_whom)
    if is_changed or (draft.pays and _is_undeclared_payment(tx, draft)):
        index_holder(tx, case, subject.answers, subject.for_whom, is_forced=True)


def is_paid(tx: Transaction, draft: Draft) -> bool:
    """Return whether the office may pay on this result. Otherwise nobody needs findings that were not asked for."""
    case = draft.basis.case
    item = tx.item(case.item, case.item_version)
    return _states_payment(draft) or is_payment(tx.catalogue, item) or is_listed(tx.catalogue, item)


def check(tx: Transaction, case: Case, draft: Draft) -> Findings:
    subject = _find_approved(tx, draft)
    repeats = _check_repeats(tx, case, subject)
    holdings = _load_holdings(tx, case, subject, draft)
    earlier_cases = []
    if holdings is not None:
        earlier_cases = _check_earlier_cases(tx, case, subject, holdings, repeats, _find_audience(tx, draft))
    return Findings(
        holdings=holdings,
        earlier_cases=earlier_cases,
        repeats=repeats,
        other_person=_check_other_person(tx, case, subject, draft),
        lacks_person=subject.concerned is None and list_asked(tx, draft)["concerned"] == "named",
    )


def _find_approved(tx: Transaction, draft: Draft) -> Subject:
    particulars = draft.content.particulars or Particulars()
    return find_subject(tx, draft.basis.found).with_approved(particulars.concerned)


def _needs_check(tx: Transaction, case: Case) -> bool:
    """An automatic approval has taken the locks, and has asked `list_paid` (`filing.automatic.history`)."""
    return tx.automatic_grounds is None and find_scope(tx.catalogue, case.item).is_indexed


def _counts_invoices(tx: Transaction, case: Case) -> bool:
    return tx.catalogue.counts_once(case.item) and find_scope(tx.catalogue, case.item).pays


def _is_undeclared_payment(tx: Transaction, draft: Draft) -> bool:
    return _states_payment(draft) and find_scope(tx.catalogue, draft.basis.case.item).is_unknown


def _states_payment(draft: Draft) -> bool:
    """A department that calculates the amount in its own system pays on a result that has only the account."""
    particulars = draft.content.particulars or Particulars()
    return draft.pays or particulars.account is not None


def _load_holdings(tx: Transaction, case: Case, subject: Subject, draft: Draft) -> Holdings | None:
    is_undeclared = _is_undeclared_payment(tx, draft)
    if not (is_undeclared or _needs_check(tx, case)):
        return None
    item = subject.item
    if item.result and item.result.effect_for(subject.answers) in ("ends", "answers"):
        return None
    holder = find_holder(tx, case, subject, pays=_states_payment(draft))
    if is_undeclared:
        # such a service has locked no offer and no certificate, so the order of locks holds
        lock_holder(tx, holder)
    # the latest payment may be that of the oldest case
    return load_for_case(tx, case, holder, may_truncate=not may_have_paid(tx, item))


def _check_repeats(tx: Transaction, case: Case, subject: Subject) -> list[Finding]:
    """One person often applies twice for a good reason, such as a lost card. So the same ID number is a warning only
    where money is paid."""
    findings = []
    for repeat in list_repeats(tx, case, subject.answers):
        is_same_person = any(_is_id_number(subject.item, key) for key in repeat["answers"])
        if is_payment(tx.catalogue, subject.item) or not is_same_person:
            findings.append(Finding(f"{REPEAT}:{repeat['number']}"))
    return findings


def _find_audience(tx: Transaction, draft: Draft) -> Audience:
    if not find_scope(tx.catalogue, draft.basis.case.item).is_unknown:
        return Audience.EVERY_CLIENT
    if draft.pays:
        return Audience.WITH_DRAFT
    return Audience.WITH_ALL_WARNINGS


def _check_earlier_cases(
    tx: Transaction, case: Case, subject: Subject, holdings: Holdings, repeats: list[Finding], usual: Audience
) -> list[Finding]:
    """Name the latest case of each kind. So an officer confirms once however many there are, and again if one is
    granted meanwhile."""
    matches = []
    for match in list_matches(tx, case, subject, holdings):
        is_repeat = Finding(f"{REPEAT}:{match.holding.number}") in repeats
        if match.outcome in _WARNINGS and not is_repeat:
            matches.append(match)
    cases = store.load_cases(tx.session, [match.holding.number for match in matches])
    has_counted = bool(_list_counted(tx, case, subject))
    latest: dict[tuple[object, ...], Finding] = {}
    for match in matches:
        other = cases[match.holding.number]
        kind = _WARNINGS[match.outcome] if roles.roles_of(tx.actor, other) else EARLIER_CASE
        # releases up to 0.8 left such a grant to duplicate detection
        was_skipped = match.outcome == "granted" and has_counted and tx.catalogue.counts_once(other.item)
        audience = usual
        if was_skipped or match.holding.is_indirect:
            audience = Audience.WITH_ALL_WARNINGS
        # the applicant's newer case for somebody else must not hide the one for this person
        group = (match.outcome, kind, match.distance, match.holding.found_by, audience)
        latest.setdefault(group, Finding(f"{kind}:{other.number}", audience))
    findings = list(latest.values())
    if not holdings.is_complete:
        findings.insert(0, Finding(HISTORY_UNKNOWN, usual))
    elif holdings.has_unread_rows or (_counts_invoices(tx, case) and is_backfill_behind(tx, case.item)):
        findings.insert(0, Finding(HISTORY_UNKNOWN, Audience.WITH_ALL_WARNINGS))
    return findings


def list_matches(tx: Transaction, case: Case, subject: Subject, earlier: Holdings) -> list[Match]:
    """Return each case once: those with the same ID number first, then the gravest and the latest."""
    # valid licences have their own part of the page, and their own warnings
    groups: dict[Outcome, list[Holding]] = {
        "revoked": earlier.revocations,
        "granted": list_paid(tx, case, subject, earlier),
        "open": earlier.open_cases,
        # a case that was reopened and approved again has not failed
        "refused": [refusal for refusal in earlier.refusals if not refusal.was_granted],
    }
    matches: dict[str, Match] = {}
    for outcome, holdings in groups.items():
        for holding in sorted(holdings, key=lambda other: other.granted_at or tx.now, reverse=True):
            matches.setdefault(holding.number, Match(holding, outcome))
    return sorted(matches.values(), key=lambda match: match.distance)


def list_paid(tx: Transaction, case: Case, subject: Subject, earlier: Holdings) -> list[Holding]:
    """Return the grants that may have paid what a case asks for. Only two things excuse one: a period that is ticked in
    a list, and the same applicant's other invoice. Duplicate detection finds it if the invoice is the same."""
    if not earlier.grants or not may_have_paid(tx, subject.item):
        return []
    excused = set()
    if is_listed(tx.catalogue, subject.item):
        excused = find_other_periods(tx, case.number, [grant.number for grant in earlier.grants])
    elif _is_paid_by_invoice(tx, case, subject):
        for grant in earlier.grants:
            if grant.applicant == case.applicant and tx.catalogue.counts_once(grant.item):
                excused.add(grant.number)
    return [grant for grant in earlier.grants if grant.number not in excused]


def is_selective(tx: Transaction, case: Case) -> bool:
    """Return whether `list_paid` may skip the newest grants and still return an older one."""
    item = tx.item(case.item, case.item_version)
    if is_listed(tx.catalogue, item):
        return True
    codes = find_scope(tx.catalogue, case.item).codes
    return may_have_paid(tx, item) and len({tx.catalogue.counts_once(code) for code in codes}) > 1


def _is_paid_by_invoice(tx: Transaction, case: Case, subject: Subject) -> bool:
    """A refund is paid once for each invoice. A death is paid once, however many receipts there are."""
    published = tx.catalogue.get(case.item)
    has_invoice = any(not _is_id_number(published, key) for key in _list_counted(tx, case, subject))
    return has_invoice and _is_for_living(published, subject)


def _list_counted(tx: Transaction, case: Case, subject: Subject) -> list[str]:
    """Return the keys of the answers that count only once. In an automatic service they excuse nothing, because anybody
    could type one more number."""
    if not tx.catalogue.counts_once(case.item):
        return []
    published = tx.catalogue.get(case.item)
    if published.automatic or is_listed(tx.catalogue, subject.item):
        return []
    keys: list[str] = []
    for counted in counted_in(published.description, subject.answers):
        keys += counted.answers
    return keys


def _is_id_number(item: ServiceItem, key: str) -> bool:
    question = item.form.question(key)
    return question is not None and question.kind == "id-number"


def _is_for_living(published: ServiceItem, subject: Subject) -> bool:
    """Nobody has said whether a person lives whom only the officer or a further question of the form names."""
    stated = subject.for_whom.person
    added = subject.for_whom.officers_person
    if subject.relation is Relation.DECEASED:
        return False
    if added and not (stated and is_same_name(added.name, stated.name)):
        return False
    if subject.relation in _LIVING:
        return True
    if published.result and published.result.concerns:
        return published.result.concerns == "applicant"
    return subject.answers.keys().isdisjoint(list_other_questions(subject.item))


def _check_other_person(tx: Transaction, case: Case, subject: Subject, draft: Draft) -> list[Finding]:
    has_account = subject.for_whom.account is not None and may_pay(tx.catalogue, subject.item)
    if not (draft.pays or has_account or is_payment(tx.catalogue, subject.item)):
        return []
    # requests of releases up to 0.7 meet no new refusal
    if subject.for_whom == ForWhom() and not draft.pays:
        return []
    if _is_for_other_living(case, subject):
        warning = EMPLOYEE if is_company(case.applicant) else OTHER_PERSON
        return [Finding(warning, Audience.WITH_DRAFT)]
    if is_in_other_name(subject, draft.basis.found):
        return [Finding(OTHER_PERSON, Audience.WITH_ALL_WARNINGS)]
    return []


def _is_for_other_living(case: Case, subject: Subject) -> bool:
    """Under a mandate, the principal is the applicant."""
    if subject.relation in _LIVING:
        return True
    if is_company(case.applicant):
        return subject.differs_from_account and not asks_for_handler(subject.item)
    is_dead = subject.relation is Relation.DECEASED and subject.has_other_in_form
    return subject.differs_from_account and not is_dead
