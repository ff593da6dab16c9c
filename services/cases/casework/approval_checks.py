"""The checks of an approval. Each takes a `Review`, and returns the warnings that an officer has to confirm."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from typing import Final

from onehall.contracts.actors import is_company
from onehall.contracts.approval_warnings import (
    DEREGISTERED,
    EMPLOYEE,
    FORM_MISSING,
    NEGATIVE,
    NOT_LISTED,
    NOT_PASSED,
    NOT_RECORDED,
    OTHER_PERSON,
    PERIOD_OVER,
    REPEAT,
    STATED_COMPANY,
    UNKNOWN_LIMIT,
    UNKNOWN_VALUE,
    UNREAD_FORM,
    UNVERIFIED,
)
from onehall.contracts.doubts.numbers import find_negative
from onehall.contracts.identity_verification import Status
from services.cases.casework import earlier_cases, renewal_warnings
from services.cases.casework.offer_approval import lacks_offer, list_name_warnings
from services.cases.casework.step_records.queries import list_not_passed
from services.cases.catalogue.applicant_facts import ID_NUMBER, MARK
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.catalogue.result_fields import granted_in
from services.cases.core import store
from services.cases.core.duplicate_claims.queries import list_repeats
from services.cases.core.for_whom.domain import ForWhom, Relation
from services.cases.core.holdings.domain import Holdings
from services.cases.core.holdings.scope import is_payment, may_pay
from services.cases.core.holdings.subject import load_subject
from services.cases.core.parties import store as parties
from services.cases.core.transaction import Transaction
from services.cases.documents.applicant_identity.beneficiary import asks_for_handler, has_beneficiary
from services.cases.documents.applicant_identity.commands import lock_identity_status
from services.cases.documents.applicant_identity.requirement import is_required
from services.cases.documents.prefilling.store import load_differing
from services.cases.documents.requirements.confirming import has_unread_form, lacks_form
from services.cases.documents.results.client import Client
from services.cases.documents.results.composition import Draft
from services.cases.documents.results.drafts.licence_warnings import list_licence_warnings
from services.cases.documents.results.granted_fields import list_unknown_limits, list_unknown_stated
from services.cases.documents.results.validity import is_over_at_approval
from services.cases.rules.workflow.case import Case


@dataclass(frozen=True, slots=True)
class Review:
    """An approval with the facts that take a lock, or that several checks read."""

    tx: Transaction
    case: Case
    """The case as the approval leaves it."""
    item: ServiceItem
    draft: Draft
    client: Client
    obstacles: Obstacles
    has_amount: bool
    """Whether an officer has entered an amount to pay."""
    identity: Status
    earlier: Holdings | None
    """The holder's other cases. None if the service does not compare them."""
    repeat_warnings: list[str]
    licence_warnings: list[str]


@dataclass(frozen=True, slots=True)
class Obstacles:
    """What every client has to confirm, also one that asks for no warnings."""

    steps_not_passed: list[str]
    lacks_list_row: bool


def load_obstacles(tx: Transaction, item: ServiceItem, case: Case) -> Obstacles:
    return Obstacles(
        steps_not_passed=list_not_passed(tx, case, item.procedure),
        lacks_list_row=lacks_offer(tx, case, item),
    )


def load_review(tx: Transaction, case: Case, draft: Draft, client: Client, obstacles: Obstacles) -> Review:
    """The locks are taken here, so that their order does not depend on the order of the checks."""
    item = tx.item(case.item, case.item_version)
    # A client without a draft sends only an item's own amount, and must meet no new refusal for it.
    has_amount = draft.pays and client.has_seen_draft
    identity = lock_identity_status(tx, case)
    repeat_warnings = _repeat_warnings(tx, item, case)
    earlier = earlier_cases.load_for_approval(tx, item, case, pays=has_amount)
    return Review(
        tx=tx,
        case=case,
        item=item,
        draft=draft,
        client=client,
        obstacles=obstacles,
        has_amount=has_amount,
        identity=identity,
        earlier=earlier,
        repeat_warnings=repeat_warnings,
        licence_warnings=list_licence_warnings(tx, draft, earlier),
    )


def check_earlier_cases(review: Review) -> list[str]:
    named_elsewhere = [*review.repeat_warnings, *review.licence_warnings]
    answers = review.draft.basis.found.form
    return earlier_cases.list_warnings(review.tx, review.case, answers, review.earlier, named_elsewhere)


def check_steps(review: Review) -> list[str]:
    if review.obstacles.steps_not_passed:
        return [NOT_PASSED]
    return []


def check_identity(review: Review) -> list[str]:
    """A city's whole backlog is not recorded, and officers who confirm every case stop reading. So that is a warning
    only where the service demands a verified identity."""
    if review.identity == "unverified":
        return [UNVERIFIED]
    if review.identity == "not-recorded" and _demands_identity(review):
        return [NOT_RECORDED]
    return []


def check_other_person(review: Review) -> list[str]:
    tx = review.tx
    case = review.case
    if review.identity == "verified" and _demands_identity(review) and _names_other_person(tx, review.item, case):
        if _names_employee(tx, review.item, case):
            return [EMPLOYEE]
        return [OTHER_PERSON]
    # API clients without a draft must meet no new refusal.
    if not (review.client.is_page or review.client.has_seen_draft):
        return []
    if not _pays_for_other(tx, review.item, case, has_amount=review.has_amount):
        return []
    if is_company(case.applicant):
        return [EMPLOYEE]
    return [OTHER_PERSON]


def check_company(review: Review) -> list[str]:
    company = parties.load_of_case(review.tx.session, review.case)
    if company is None:
        return []
    warnings = []
    if company.is_deregistered:
        warnings.append(DEREGISTERED)
    if review.case.stated_company and company.is_outsider(review.case.applicant):
        warnings.append(STATED_COMPANY)
    return warnings


def check_limits(review: Review) -> list[str]:
    names = list_unknown_limits(review.tx, review.case, review.item, review.draft.entries.granted)
    return [f"{UNKNOWN_LIMIT}:{name}" for name in names]


def check_negative_values(review: Review) -> list[str]:
    doubts = find_negative(granted_in(review.item.description), review.draft.entries.granted)
    return [f"{NEGATIVE}:{doubt.field}" for doubt in doubts]


def check_repeats(review: Review) -> list[str]:
    return review.repeat_warnings


def check_unknown_values(review: Review) -> list[str]:
    names = list_unknown_stated(review.item, review.draft.basis.found.form)
    return [f"{UNKNOWN_VALUE}:{name}" for name in names]


def check_licence(review: Review) -> list[str]:
    return review.licence_warnings


def check_renewal_deadline(review: Review) -> list[str]:
    return list(renewal_warnings.list_warnings(review.tx, review.draft.basis.approval, review.case))


def check_holder(review: Review) -> list[str]:
    basis = review.draft.basis
    if basis.approval.holder_warning is None:
        return []
    # A person who is named beside the form must bring a client without a draft no new refusal.
    if basis.for_whom.person and not review.client.has_seen_draft:
        return []
    return [basis.approval.holder_warning]


def check_form(review: Review) -> list[str]:
    if lacks_form(review.tx, review.item, review.case):
        return [FORM_MISSING]
    if has_unread_form(review.tx, review.item, review.case):
        return [UNREAD_FORM]
    return []


def check_period(review: Review) -> list[str]:
    if is_over_at_approval(review.tx, review.item, review.case.number, review.draft.entries.granted):
        return [PERIOD_OVER]
    return []


def check_list_row(review: Review) -> list[str]:
    if review.obstacles.lacks_list_row:
        return [NOT_LISTED]
    return list_name_warnings(review.tx, review.case, review.item)


CHECKS: Final[Sequence[Callable[[Review], list[str]]]] = (
    check_earlier_cases,
    check_steps,
    check_identity,
    check_other_person,
    check_company,
    check_limits,
    check_negative_values,
    check_repeats,
    check_unknown_values,
    check_licence,
    check_renewal_deadline,
    check_holder,
    check_form,
    check_period,
    check_list_row,
)
"""In the order in which an officer reads their warnings."""


def list_warnings(review: Review) -> list[str]:
    warnings = []
    for check in CHECKS:
        warnings.extend(check(review))
    return warnings


def _demands_identity(review: Review) -> bool:
    tx = review.tx
    return review.case.item in tx.catalogue and is_required(tx.catalogue, review.case.item, tx.verified_identity)


def _pays_for_other(tx: Transaction, item: ServiceItem, case: Case, *, has_amount: bool) -> bool:
    """Return whether money is claimed for another living person. Under a mandate, the principal is the applicant."""
    if not (has_amount or may_pay(tx.catalogue, item)):
        return False
    subject = load_subject(tx, case.number)
    if not (has_amount or subject.for_whom.account or is_payment(tx.catalogue, item)):
        return False
    if subject.relation in (Relation.CHILD, Relation.ADULT, Relation.EMPLOYEE):
        return True
    if subject.for_whom == ForWhom() and not has_amount:
        # requests of releases up to 0.7 meet no new refusal
        return False
    if is_company(case.applicant):
        return subject.differs_from_account and not asks_for_handler(item)
    is_dead = subject.relation is Relation.DECEASED and subject.has_other_in_form
    return subject.differs_from_account and not is_dead


def _names_employee(tx: Transaction, item: ServiceItem, case: Case) -> bool:
    found = store.load_to_show(tx, case.number) if is_company(case.applicant) else None
    return found is not None and has_beneficiary(tx, item, found)


def _names_other_person(tx: Transaction, item: ServiceItem, case: Case) -> bool:
    """Only the ID number counts, because people change their names. A part of a joint case may ask for the applicant's
    number in another role, such as the mother's."""
    differing = load_differing(tx.session, case.joint or case.number, case.item)
    questions = filter(None, map(item.form.question, differing))
    return any(question.schema.get(MARK) == ID_NUMBER or question.kind == "id-number" for question in questions)


def _repeat_warnings(tx: Transaction, item: ServiceItem, case: Case) -> list[str]:
    """One person often applies twice for a good reason, such as a lost card. So the same ID number is a warning only
    where money is paid."""
    if not tx.catalogue.counts_once(case.item):
        return []
    warnings = []
    for repeat in list_repeats(tx, case, store.load_form(tx, case.number)):
        questions = [item.form.question(key) for key in repeat["answers"]]
        is_same_person = any(question and question.kind == "id-number" for question in questions)
        if is_payment(tx.catalogue, item) or not is_same_person:
            warnings.append(f"{REPEAT}:{repeat['number']}")
    return warnings
