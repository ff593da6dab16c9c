"""A department's worklist: its rows, and what is shown beside them."""

from typing import Literal, NotRequired, TypedDict

from chassis.domain.responses import LanguageText
from chassis.domain.responses.cases import CaseView
from chassis.domain.responses.casework import NamedOfficer, SecondOfficerRequest
from chassis.domain.responses.offices import Office


class WaitingProposal(TypedDict):
    """A proposal that the reader may pass or sign now."""

    action: Literal["approve", "refuse"]
    waits_for: Literal["reviewer", "signer"]
    proposed_by: str | None
    """the officer's name, if it is known"""


class OpinionRequest(TypedDict):
    """What the list says of a question. It leaves out the text, because that may name the applicant."""

    until: str
    asked_from: str
    is_for_me: bool


class WorkRow(CaseView):
    """A case in a worklist. Each list adds some of these fields."""

    applicant_label: NotRequired[str | None]
    """Absent in `opinions`, whose cases may be another department's."""
    # the lists of open cases
    assigned_name: NotRequired[str | None]
    lacking: NotRequired[int]
    working_days_left: NotRequired[int | None]
    needs_call: NotRequired[bool]
    has_new_correction: NotRequired[bool]
    licence_ends_on: NotRequired[str]
    referral_reasons: NotRequired[list[str]]
    helping_office: NotRequired[Office | None]
    is_proposed: NotRequired[bool]
    has_returned_proposal: NotRequired[bool]
    proposal: NotRequired[WaitingProposal]
    # `to-check`
    check_by: NotRequired[str]
    is_late: NotRequired[bool]
    # `to-confirm`
    request: NotRequired[SecondOfficerRequest]
    # `opinions`
    opinion: NotRequired[OpinionRequest]


class WorkRows(TypedDict):
    items: list[WorkRow]
    next: str | None


class DoneRow(TypedDict):
    """An action of today. It says nothing of the applicant, because the department may no longer have the case."""

    number: str
    item_name: LanguageText
    submitted_at: str
    event: str
    at: str
    is_given_away: NotRequired[bool]


class DoneRows(TypedDict):
    items: list[DoneRow]
    next: str | None


class Colleague(NamedOfficer):
    """An officer who has recently worked for the department, or one of its own systems."""

    called_at: NotRequired[str]
    """The time of a system's last request."""
    # for supervisors
    open: NotRequired[int]
    overdue: NotRequired[int]
    done_today: NotRequired[int]


class Worklist(TypedDict):
    """The response of `list_work`."""

    items: list[WorkRow] | list[DoneRow]
    next: str | None
    counts: dict[str, int]
    """The number of cases for each filter, up to a limit. Only supervisors get the one for `escalated`."""
    colleagues: list[Colleague]
    proposals: NotRequired[dict[str, int]]
    """How many wait for the reader as `reviewer` and as `signer`, if any do."""


class AssignedCases(TypedDict):
    given: dict[str, int]
    """account -> the number of cases that it got"""
    left: list[str]
    """cases that were not assigned: they have changed since you read them, or none of these colleagues may handle
    them"""
    next: str | None
    """the `cursor` for the next call, since one call assigns 100 cases at most"""
