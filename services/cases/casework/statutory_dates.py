"""The days that the law sets for a case, besides its deadline."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any, Final

from chassis.domain.responses.case_file import CaseFile
from chassis.domain.working_days import add_days, day_of
from onehall.contracts.events import CaseApproved
from services.cases.core.handling.late_acceptance import load_deemed_day
from services.cases.core.handling.limit_rules import find_extension_terms
from services.cases.core.transaction import Transaction
from services.cases.rules.workflow.case import Case
from services.cases.rules.workflow.procedure import Procedure
from services.cases.rules.workflow.states import EXTEND_LIMIT

_DELIVERY_DAYS: Final = 10
"""Working days after the decision (articles 44 and 82)."""


def add_statutory_dates(
    tx: Transaction, file: CaseFile, case: Case, procedure: Procedure, history: Sequence[Any]
) -> None:
    if deemed_on := load_deemed_day(tx, case, procedure, history):
        file["deemed_on"] = deemed_on.isoformat()
    if EXTEND_LIMIT in file["actions"]:
        terms = find_extension_terms(tx, case)
        rule = dict(terms.longest.rule) if terms.longest else {}
        file["extension"] = {"max_days": terms.max_days, "rule": rule, "is_settled": terms.is_settled}
    if (
        case.kind == "licence"
        and case.decision == "approved"
        and not case.delivered_by
        and "deliver" in file["actions"]
    ):
        for entry in history:
            if entry.event == CaseApproved.type:
                file["deliver_by"] = add_days(
                    tx.calendars.of(case.region), day_of(entry.at), _DELIVERY_DAYS
                ).isoformat()
