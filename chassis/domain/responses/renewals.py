"""Responses about the renewal of a licence."""

from __future__ import annotations

from datetime import date
from typing import Annotated, TypedDict


class RenewalDeadline(TypedDict):
    renew_by: Annotated[str, date] | None
    """The legal deadline for the application. It is None if there is none, or if it is unknown."""
    is_past_renew_by: bool


class DraftRenewal(RenewalDeadline):
    too_early_until: Annotated[str, date] | None
    """The day on which the renewal period opens, if that is still to come."""


class RenewalState(TypedDict):
    is_renewal_pending: bool
    is_deemed_renewed: bool


class CaseRenewal(TypedDict):
    """An open renewal that was filed by its legal deadline. `last_day` is that of its licence."""

    last_day: Annotated[str, date]
    is_deemed_granted: bool
