"""What earlier approvals have paid, and for whom. It is read from their results, so no second ledger is needed."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from itertools import zip_longest
from typing import Any

from services.cases.core import store as cases
from services.cases.core.for_whom.domain import BankAccount, ForWhom
from services.cases.core.holdings.earlier_approvals import load_approved_subjects
from services.cases.core.holdings.subject import Subject
from services.cases.core.transaction import Transaction
from services.cases.documents.results import store as results
from services.cases.documents.results.domain import LOST, Content
from services.cases.documents.results.particulars import Particulars, Payment
from services.cases.rules.workflow.case import Case


@dataclass(frozen=True, slots=True)
class Grant:
    """One approval. A case that was reopened can have several, and each may have been paid."""

    applicant: str
    subject: Subject
    """As it was approved. It names nobody if the form or the result is unreadable."""
    content: Content
    """`LOST` also if another system has decided the case, so that it has no result."""

    @property
    def payment(self) -> Payment | None:
        return self.content.particulars.payment if self.content.particulars else None

    @property
    def account(self) -> BankAccount | None:
        return self.subject.account


def load_grants(tx: Transaction, granted: Sequence[Case]) -> dict[str, list[Grant]]:
    """Return the approvals of each case, the latest first."""
    if not granted:
        return {}
    numbers = [case.number for case in granted]
    forms = cases.load_readable_forms(tx, numbers)
    contents = defaultdict(list)
    for result, content in reversed(results.list_of_cases(tx.session, tx.ciphers.results, numbers)):
        if result.decision == "approved":
            contents[result.number].append(content)
    return {case.number: _list_grants(tx, case, forms.get(case.number, {}), contents[case.number]) for case in granted}


def _list_grants(tx: Transaction, case: Case, form: Mapping[str, Any], contents: list[Content]) -> list[Grant]:
    current = Subject(tx.item(case.item, case.item_version), form)
    approved = load_approved_subjects(tx.session, tx.ciphers, case.number, current) if case.reopened_at else []
    grants = []
    for subject, content in zip_longest(approved or [current], contents):
        answers = (subject or current).answers
        if content and content.is_lost:
            # the result may have named somebody other than the form's applicant
            answers = {}
        particulars = (content and content.particulars) or Particulars()
        for_whom = ForWhom(particulars.relation, particulars.concerned, particulars.account)
        grants.append(Grant(case.applicant, Subject(current.item, answers, for_whom), content or LOST))
    return grants
