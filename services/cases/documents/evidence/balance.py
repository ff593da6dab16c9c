"""Compares a payment with the balance in the applicant's record.

The balance is older than the decision, and two cases may draw on it. So an excess is confirmed, and never refused.
"""

from __future__ import annotations

from dataclasses import dataclass
from decimal import Decimal

from chassis.domain.responses.result_drafts import BALANCE_UNCHECKED, DraftBalance, ResultDraft
from onehall.contracts import access
from onehall.contracts.approval_warnings import ABOVE_BALANCE
from services.cases.catalogue.record_rules import list_rules
from services.cases.catalogue.result_fields import LIMITS_PAYMENT
from services.cases.core import access_log
from services.cases.core.transaction import Transaction
from services.cases.documents.evidence import domain, reading, store
from services.cases.documents.results.composition import Basis, Draft
from services.cases.documents.results.money_format import number_in


@dataclass(frozen=True, slots=True)
class Balance:
    """`stated` is None if the case has none, or if it `is_withheld` from the actor, who then must not find it out by
    trying amounts."""

    stated: DraftBalance | None = None
    is_withheld: bool = False

    def is_exceeded_by(self, amount: Decimal | None) -> bool:
        return self.stated is not None and amount is not None and amount > Decimal(self.stated["amount"])


def load_balance(tx: Transaction, basis: Basis) -> Balance | None:
    """Return None, without a query, if no record limits the item's payment."""
    rules = {code: rule for code, rule in list_rules(basis.item.description).items() if rule.balance}
    if not rules:
        return None
    for evidence, content in store.list_of_case(tx.session, tx.ciphers.evidence, basis.case.number):
        if evidence.document not in rules or evidence.status != domain.USED or content.record is None:
            continue
        if not reading.can_read_as_department(tx.actor, basis.case):
            return Balance(is_withheld=True)
        for entry in content.record["fields"]:
            if entry["name"] == rules[evidence.document].balance and entry["format"] == "amount" and entry["value"]:
                amount = f"{Decimal(entry['value']):.2f}"
                return Balance(DraftBalance(title=entry["title"], amount=amount, as_of=content.record["as_of"]))
    return Balance()


def add_balance(tx: Transaction, draft: Draft, view: ResultDraft) -> None:
    """Add the balance and its notes to a draft's view. Until an amount is proposed, the one applied for counts."""
    balance = load_balance(tx, draft.basis)
    if balance is None:
        return
    if balance.stated is None:
        view["notes"].append(BALANCE_UNCHECKED)
        return
    access_log.log_access(tx, draft.basis.case, access.EVIDENCE)
    view["balance"] = balance.stated
    if any(map(balance.is_exceeded_by, _list_amounts(draft))):
        view["notes"].append(ABOVE_BALANCE)


def list_balance_warnings(tx: Transaction, draft: Draft) -> list[str]:
    """A recurring payment has no total, so it is confirmed, too. The code has the amount, so that it confirms no
    other."""
    if not draft.amounts:
        return []
    balance = load_balance(tx, draft.basis)
    if balance is None or balance == Balance():
        return []
    amount = max(draft.amounts.values())
    payment = draft.entries.edits.payment if draft.entries.edits else None
    is_recurring = payment is not None and payment.period != "once"
    if balance.is_withheld or is_recurring or balance.is_exceeded_by(amount):
        return [f"{ABOVE_BALANCE}:{amount:.2f}"]
    return []


def _list_amounts(draft: Draft) -> list[Decimal | None]:
    edits = draft.entries.edits
    if edits and edits.payment:
        return [Decimal(edits.payment.amount)]
    questions = draft.basis.item.form.questions
    applied_for = [name for name, question in questions.items() if question.schema.get(LIMITS_PAYMENT)]
    return [number_in(draft.basis.answers.get(name)) for name in applied_for]
