"""How a case has ended, and what has become of its result. `services.cases.rules.workflow.outcome` decides it."""

from __future__ import annotations

from enum import StrEnum
from typing import Final


class CaseOutcome(StrEnum):
    """An open case has none, also after it was reopened."""

    APPROVED = "approved"
    ANSWERED = "answered"
    ACKNOWLEDGED = "acknowledged"
    REFUSED = "refused"
    NOT_ACCEPTED = "not_accepted"
    WITHDRAWN = "withdrawn"
    LAPSED = "lapsed"
    REVOKED = "revoked"
    CANCELLED = "cancelled"
    """The result was ended at its holder's request."""
    REPLACED = "replaced"
    """The result of another case has taken its place."""
    EXPIRED = "expired"
    RENEWING = "renewing"
    """The result's last day has passed, and an application about it is open. The law may count it as renewed."""


GRANTED: Final = (CaseOutcome.APPROVED, CaseOutcome.ANSWERED, CaseOutcome.ACKNOWLEDGED)
"""The applicant has what they asked for, and it still counts."""
TAKEN_BACK: Final = (CaseOutcome.REVOKED, CaseOutcome.CANCELLED)
RESULT_ENDS: Final = (*TAKEN_BACK, CaseOutcome.REPLACED, CaseOutcome.EXPIRED, CaseOutcome.RENEWING)
"""The case was approved, but nobody may rely on that alone."""
UNAPPROVED: Final = (CaseOutcome.REFUSED, CaseOutcome.NOT_ACCEPTED, CaseOutcome.WITHDRAWN, CaseOutcome.LAPSED)
