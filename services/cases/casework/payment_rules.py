"""The rule that a service declares (`result.once_per`), applied to its earlier grants.

Any earlier grant to the same people is a warning. A rule excuses some of them:

| `once_per` | needs no confirmation |
|---|---|
| `person`, `death` | nothing |
| `invoice` | the applicant's other invoices |
| `period` | a grant for other months |

Services of one benefit may declare different rules. A grant is then not excused by the rule of another service.

Under any rule or none, the approver of a list can tick a grant as paid for another period. Only this excuses an
automatic approval, because an applicant could type one more invoice.
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from typing import Final, NamedTuple

from chassis.domain.name_comparison import name_key
from onehall.contracts.actors import is_company
from services.cases.casework.earlier_grants import Grant
from services.cases.catalogue.item_result import OncePer
from services.cases.core.duplicate_claims.queries import select_compared
from services.cases.core.for_whom.domain import Relation
from services.cases.core.holdings import domain
from services.cases.core.holdings.domain import Holding, Holdings
from services.cases.core.holdings.questions import list_other_questions, list_own_questions
from services.cases.core.holdings.scope import find_once_per
from services.cases.core.holdings.subject import Subject
from services.cases.core.offers.matching import is_listed
from services.cases.core.offers.other_periods import find_other_periods
from services.cases.core.transaction import Transaction
from services.cases.documents.results.particulars import Payment
from services.cases.documents.results.payments import may_have_paid
from services.cases.rules.workflow.case import Case

_SOMEBODY_ELSE: Final = "somebody else"


class Months(NamedTuple):
    first: str
    last: str


def list_paid(tx: Transaction, subject: Subject, earlier: Holdings) -> list[Holding]:
    """Return the grants that count as payments."""
    return earlier.grants if may_have_paid(tx, subject.item) else []


def find_ticked(tx: Transaction, case: Case, subject: Subject, paid: Sequence[Holding]) -> set[str]:
    if not (paid and is_listed(tx.catalogue, subject.item)):
        return set()
    return find_other_periods(tx, case.number, [grant.number for grant in paid])


def find_common_rule(tx: Transaction, case: Case, grant: Holding) -> OncePer | None:
    """Return the rule that may excuse a grant: that of the case's service, unless the grant's declares another."""
    rule = find_once_per(tx.catalogue, case.item)
    return rule if find_once_per(tx.catalogue, grant.item) in (rule, None) else None


def find_other_invoices(tx: Transaction, case: Case, subject: Subject, paid: Sequence[Holding]) -> set[str]:
    """Return the applicant's grants that are left to duplicate detection, which finds any with the same invoice."""
    if find_once_per(tx.catalogue, case.item) != "invoice":
        return set()
    if subject.relation is Relation.DECEASED or subject.for_whom.officers_person:
        # a death is paid once, however many receipts there are, and an officer's person may be dead
        return set()
    own = [grant for grant in paid if grant.applicant == case.applicant and find_common_rule(tx, case, grant)]
    return select_compared(tx, case, subject.answers, own)


def is_other_period(rule: OncePer | None, payment: Payment | None, grants: Sequence[Grant]) -> bool:
    """A missing month overlaps with every other."""
    own = find_months(payment)
    if rule != "period" or own is None or not grants:
        return False
    for grant in grants:
        paid = find_months(grant.payment)
        if paid is None or (own.first <= paid.last and paid.first <= own.last):
            return False
    return True


def find_months(payment: Payment | None) -> Months | None:
    if payment and payment.first_month and payment.last_month:
        return Months(payment.first_month, payment.last_month)
    return None


def is_same_claim(rule: OncePer | None, case: Case, subject: Subject, grants: Iterable[Grant]) -> bool:
    """Return whether one of these grants has certainly paid for the same person."""
    if rule not in ("person", "death") or (rule == "death" and not subject.is_for_other):
        return False
    own = _identify(subject, case.applicant)
    return bool(own) and any(_identify(grant.subject, grant.applicant) == own for grant in grants)


def _identify(subject: Subject, applicant: str) -> set[str]:
    """Return what identifies the person or the company paid for. It is empty if a person has no ID number."""
    person = subject.person
    is_own = subject.relation is Relation.SELF and person == subject.form_applicant and not is_company(applicant)
    if subject.is_for_other or is_own:
        return set(domain.list_id_numbers([person] if person else []))
    return _identify_by_form(subject, applicant)


def _identify_by_form(subject: Subject, applicant: str) -> set[str]:
    """Nobody has said who is paid for. Any number in the form may be theirs, or a spouse's, so all must be the same."""
    own = domain.list_numbers(list_own_questions(subject.item), subject.answers)
    others = domain.list_numbers(list_other_questions(subject.item), subject.answers)
    others += domain.list_row_numbers(subject.item.description, subject.answers)
    # twins, or the employees of one company, may differ only in their names
    person = subject.person
    names = [name_key(person.name)] if person and person != subject.form_applicant else []
    if is_company(applicant):
        return {applicant, *own, *others, *names} if subject.answers else set()
    if names:
        return {*names, *others} if others else set()
    return {*own, *others}


def name_people(grants: Iterable[Grant], claim: Subject) -> frozenset[str]:
    """Return for whom a case has paid: their ID numbers, or else their names.

    All whose number is not that of the person in the `claim` count as one, because an employer may have hundreds.
    """
    claimed = domain.normalize_number(claim.person.id_number) if claim.person else None
    people = set()
    for grant in grants:
        person = grant.subject.person
        if is_company(grant.applicant) and not grant.subject.is_for_other:
            # its handlers change
            people.add(grant.applicant)
        elif person:
            number = domain.normalize_number(person.id_number)
            if number and claimed and number != claimed:
                people.add(_SOMEBODY_ELSE)
            else:
                people.add(number or name_key(person.name))
    return frozenset(people)
