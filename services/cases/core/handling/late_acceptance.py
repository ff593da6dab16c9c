"""Loads what the rule of deemed acceptance needs. A case that is in time costs no statement."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date
from typing import Any

from chassis.domain.working_days import day_of
from services.cases.core import store
from services.cases.core.transaction import Transaction
from services.cases.rules.workflow.case import Case
from services.cases.rules.workflow.deemed_acceptance import find_deemed_day, may_be_deemed
from services.cases.rules.workflow.procedure import Procedure


def load_deemed_day(tx: Transaction, case: Case, procedure: Procedure, history: Sequence[Any] = ()) -> date | None:
    calendar = tx.calendars.of(case.region)
    today = day_of(tx.now)
    if not may_be_deemed(case, calendar, today):
        return None
    return find_deemed_day(history or store.load_history(tx, case.number), procedure, calendar, today)
