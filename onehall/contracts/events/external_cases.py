"""Events about cases that other sites report. They are private, because their `applicant` would undo the pairwise
subjects of these sites."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Final

from onehall.contracts.events.cases import CaseEvent

ALL_CHANNELS: Final = "all"
INBOX_ONLY: Final = "inbox"
INVITATION_WANTED: Final = "wanted"
NO_INVITATION: Final = "none"


@dataclass(frozen=True, slots=True)
class ExternalCaseEvent(CaseEvent):
    """An event about an external case. `site` is the host of the site that has reported it."""

    is_private = True

    site: str


@dataclass(frozen=True, slots=True)
class ExternalCaseChanged(ExternalCaseEvent):
    """A site has reported a new case, or a new status, within a week of that step.

    `decision` is `-` unless the status is `closed`. `channels` is `inbox` if the site has notified the person itself,
    and otherwise `all`.
    """

    type = "external-case.changed"

    status: str
    decision: str
    channels: str


@dataclass(frozen=True, slots=True)
class ExternalCaseClosed(ExternalCaseEvent):
    """An external case was closed for the first time, and can be rated.

    `invitation` is `none` if the site has asked for a rating itself or the step is old, and otherwise `wanted`.
    `closed_at` is the time of the step, which may be long before the report.
    """

    type = "external-case.closed"

    decision: str
    invitation: str
    closed_at: str


class ExternalCaseDeleted(ExternalCaseEvent):
    """The site or the applicant has removed an external case."""

    type = "external-case.deleted"
