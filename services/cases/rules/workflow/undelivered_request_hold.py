"""The delivery status of a request: whether a request to the applicant has reached them (`Case.reach`). A case does not
lapse while it has not."""

from __future__ import annotations

from datetime import datetime
from typing import Any, Final

from chassis.domain.working_days import Calendar, add_days, day_of
from services.cases.rules.workflow.case import Case
from services.cases.rules.workflow.deadlines import Rules, lapses_at

PENDING: Final = "pending"
"""A message with the request waits, for example for the morning or for printing. Nobody has to call yet."""
UNREACHED: Final = "unreached"
"""No message with the request has reached the applicant, so an officer has to call."""
UNNAMED: Final = "unnamed"
"""The case was imported, and the legacy system did not say what is missing. An officer has to say it first."""
INFORMED: Final = "informed"
"""Staff have informed the applicant on the phone or at the counter."""
ATTEMPTED: Final = "attempted"
"""Staff have tried to reach the applicant, and failed."""

HELD: Final = (UNREACHED, UNNAMED)
RECORDED: Final = (INFORMED, ATTEMPTED)


def is_held(case: Case) -> bool:
    """Return whether the applicant's time does not run yet."""
    return case.reach in HELD and lapses_at(case) is not None


def restarted(case: Case, calendar: Calendar, rules: Rules, now: datetime) -> dict[str, Any]:
    """Return the fields of a case whose applicant gets the whole time for the answer from today. The last day never
    becomes earlier."""
    today, days = day_of(now), case.answer_days or rules.answer_days
    last = add_days(calendar, today, days)
    if case.answer_by is not None and last <= case.answer_by:
        return {}
    return {"answer_by": last, "answer_from": today, "answer_days": days}
