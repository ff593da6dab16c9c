"""The other cases of whoever a case is about, in the order in which its page and its warnings name them."""

from __future__ import annotations

from dataclasses import dataclass

from chassis.domain.responses.earlier_cases import Excuse
from chassis.domain.responses.earlier_cases import Finding as Outcome
from services.cases.casework import payment_rules
from services.cases.core.holdings.domain import Holding, Holdings
from services.cases.core.holdings.subject import Subject
from services.cases.core.transaction import Transaction
from services.cases.rules.workflow.case import Case


@dataclass(frozen=True, slots=True)
class Match:
    holding: Holding
    outcome: Outcome
    excuse: Excuse | None = None
    """Why a grant has not paid the same, whatever the officer enters."""

    @property
    def distance(self) -> int:
        """The ID number of the person concerned says most, then any other ID number, then a name, then the account."""
        if self.holding.is_by_concerned:
            return 0
        if self.holding.is_by_id_number:
            return 1
        return 2 if self.holding.is_by_name else 3


def list_matches(tx: Transaction, case: Case, subject: Subject, earlier: Holdings) -> list[Match]:
    """Return each case once: those with the same ID number first, then the gravest and the latest. Excused grants come
    last."""
    paid = payment_rules.list_paid(tx, subject, earlier)
    excuses: dict[str, Excuse] = {}
    excuses |= dict.fromkeys(payment_rules.find_ticked(tx, case, subject, paid), "ticked")
    excuses |= dict.fromkeys(payment_rules.find_other_invoices(tx, case, subject, paid), "other-invoice")
    # valid licences have their own part of the page, and their own warnings
    groups: dict[Outcome, list[Holding]] = {
        "revoked": earlier.revocations,
        "granted": paid,
        "open": earlier.open_cases,
        # a case that was reopened and approved again has not failed
        "refused": [refusal for refusal in earlier.refusals if not refusal.was_granted],
    }
    matches: dict[str, Match] = {}
    for outcome, holdings in groups.items():
        for holding in sorted(holdings, key=lambda other: other.granted_at or tx.now, reverse=True):
            excuse = excuses.get(holding.number) if outcome == "granted" else None
            matches.setdefault(holding.number, Match(holding, outcome, excuse))
    return sorted(matches.values(), key=lambda match: (match.excuse is not None, match.distance))
