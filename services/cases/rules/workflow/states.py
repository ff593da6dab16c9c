"""The state machine of a case as data: statuses, actions and transitions."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Final

from onehall.contracts.events import (
    CaseAccepted,
    CaseApproved,
    CaseAssigned,
    CaseClosed,
    CaseCorrected,
    CaseDelegated,
    CaseDelivered,
    CaseEvent,
    CaseHandedBack,
    CaseLapsed,
    CaseNotAccepted,
    CasePapersReceived,
    CasePapersReturned,
    CasePassedOn,
    CaseProvisionallyAccepted,
    CaseRefused,
    CaseReleased,
    CaseReopened,
    CaseResumed,
    CaseStepFinished,
    CaseSupplied,
    CaseSuspended,
    CaseTransferred,
    CaseWithdrawn,
    CollectionAnnounced,
    CorrectionRequested,
    StepReturned,
)

SUBMITTED: Final = "submitted"
ACCEPTED: Final = "accepted"
PROVISIONALLY_ACCEPTED: Final = "provisionally_accepted"
CORRECTION_REQUESTED: Final = "correction_requested"
SUSPENDED: Final = "suspended"
NOT_ACCEPTED: Final = "not_accepted"
WITHDRAWN: Final = "withdrawn"
LAPSED: Final = "lapsed"
CLOSED: Final = "closed"

OPEN: Final = (SUBMITTED, ACCEPTED, PROVISIONALLY_ACCEPTED, CORRECTION_REQUESTED, SUSPENDED)
ENDED: Final = (NOT_ACCEPTED, WITHDRAWN, LAPSED, CLOSED)
STATUSES: Final = OPEN + ENDED

RUNNING: Final = (SUBMITTED, ACCEPTED)
"""The statuses in which the clock runs.

It stops while a case waits for the applicant, or for something that the law excludes from the limit. In a step of the
applicant it stops although the status stays (`Case.awaits_applicant`).
"""

AWAITS_APPLICANT: Final = f"(status IN ('{SUBMITTED}', '{ACCEPTED}') AND clock_from IS NULL AND due_on IS NOT NULL)"
"""The SQL condition for `Case.awaits_applicant`."""

AWAITING: Final = (CORRECTION_REQUESTED, PROVISIONALLY_ACCEPTED)
"""The statuses in which the applicant has a deadline. When it passes, the case lapses."""

ASKED: Final = "asked"
ANSWERED: Final = "answered"
"""The values of `Case.question`."""

# The roles of an actor in a case. The first three and `PARTNER` also appear in the shared history.
CITIZEN: Final = "citizen"
CLERK: Final = "clerk"
OFFICER: Final = "officer"
SUPERVISOR: Final = "supervisor"
PARTNER: Final = "partner"
"""An organisation that has filed the case for the applicant. It can hand in what is missing, and withdraw a mistake
until the acceptance. It reads neither answers nor documents."""
ADVISER: Final = "adviser"
"""An officer who is asked for an opinion on the case (`services.cases.casework.consultations`). They can read it, and
do nothing else with it."""
PROGRAM: Final = "program"
SYSTEM: Final = "system"

STAFF: Final = (CLERK, OFFICER)

COUNTER: Final = "hall"
"""The channel of a counter. A clerk there can have documents on paper."""

RETURN: Final = "return_to_step"
TAKE_BACK: Final = "take_back"
ANNOUNCE: Final = "announce_collection"

HANDLER: Final = "handler"
EITHER: Final = "either"
COMPETENT: Final = "competent"


@dataclass(frozen=True, slots=True)
class Action:
    """An action: who may do it, its events in order, and its conditions.

    `of_step`: the current step of the case must allow it.

    `at`: the department whose officers may do it. `handler` is the one that handles the case now, and `competent` is
    the competent one while it handles the case itself. `either` is both of them.

    `is_work`: if somebody has claimed the case, only they may do it.

    `needs_version`: the actor must name the version that they have read, because the status does not show whether
    somebody else has acted since.

    `brings_form`: it may come with a new form. A correction may also come without one, because perhaps only a document
    or an answer was missing.

    `details`: the parts of `Details` that it accepts besides a note.
    """

    by: tuple[str, ...]
    events: tuple[type[CaseEvent], ...]
    needs_note: bool = False
    brings_form: bool = False
    decision: str | None = None
    of_step: bool = False
    at: str = HANDLER
    is_work: bool = True
    needs_version: bool = False
    details: tuple[str, ...] = ()


ACTIONS: Final[dict[str, Action]] = {
    "accept": Action(by=STAFF, events=(CaseAccepted,), of_step=True, details=("seen",)),
    "accept_provisionally": Action(
        by=STAFF, events=(CaseProvisionallyAccepted,), of_step=True, details=("missing", "until", "seen")
    ),
    "not_accept": Action(by=(OFFICER,), events=(CaseNotAccepted,), of_step=True, needs_note=True),
    "request_correction": Action(
        by=STAFF, events=(CorrectionRequested,), of_step=True, needs_note=True, details=("missing", "until")
    ),
    "correct": Action(by=(CITIZEN, PARTNER), events=(CaseCorrected,), brings_form=True, details=("seen",)),
    "supply": Action(by=(CITIZEN, PARTNER), events=(CaseSupplied,), brings_form=True, details=("seen",)),
    "suspend": Action(
        by=(OFFICER,), events=(CaseSuspended,), of_step=True, needs_note=True, details=("reason", "appointment")
    ),
    "resume": Action(by=(OFFICER,), events=(CaseResumed,)),
    "finish_step": Action(
        by=(*STAFF, CITIZEN, PARTNER), events=(CaseStepFinished,), of_step=True, needs_version=True, details=("to",)
    ),
    RETURN: Action(by=(OFFICER,), events=(StepReturned,), needs_note=True, needs_version=True, details=("to",)),
    "approve": Action(by=(OFFICER,), events=(CaseApproved, CaseClosed), of_step=True, decision="approved"),
    "refuse": Action(
        by=(OFFICER,), events=(CaseRefused, CaseClosed), of_step=True, needs_note=True, decision="refused"
    ),
    "claim": Action(by=STAFF, events=(CaseAssigned,)),
    "assign": Action(by=(OFFICER,), events=(CaseAssigned,), is_work=False, needs_version=True, details=("to",)),
    "release": Action(by=STAFF, events=(CaseReleased,), is_work=False, needs_version=True),
    "delegate": Action(
        by=(OFFICER,), events=(CaseDelegated,), of_step=True, needs_note=True, needs_version=True, details=("to",)
    ),
    "hand_back": Action(by=(OFFICER,), events=(CaseHandedBack,), at=EITHER, is_work=False, needs_version=True),
    TAKE_BACK: Action(
        by=(OFFICER,), events=(CaseHandedBack,), at=EITHER, is_work=False, needs_note=True, needs_version=True
    ),
    ANNOUNCE: Action(by=STAFF, events=(CollectionAnnounced,), at=EITHER, is_work=False),
    "deliver": Action(by=STAFF, events=(CaseDelivered,), at=EITHER, is_work=False, details=("way", "tracking")),
    "transfer": Action(
        by=(OFFICER,),
        events=(CaseTransferred,),
        at=COMPETENT,
        is_work=False,
        needs_note=True,
        needs_version=True,
        details=("to", "region"),
    ),
    "pass_on": Action(by=STAFF, events=(CasePassedOn,), is_work=False, needs_version=True, details=("papers",)),
    "receive_papers": Action(by=STAFF, events=(CasePapersReceived,), is_work=False, needs_version=True),
    "return_papers": Action(
        by=(OFFICER,), events=(CasePapersReturned,), is_work=False, needs_note=True, needs_version=True
    ),
    "withdraw": Action(by=(CITIZEN, PARTNER), events=(CaseWithdrawn,)),
    "lapse": Action(by=(SYSTEM,), events=(CaseLapsed,)),
    "reopen": Action(
        by=(OFFICER,), events=(CaseReopened,), at=EITHER, is_work=False, needs_note=True, needs_version=True
    ),
}

BEFORE_CORRECTION: Final = "the status before the correction request"
SAME: Final = "the same status"

_HANDED_AROUND: Final = {(status, name): SAME for status in OPEN for name in ("claim", "assign", "release", TAKE_BACK)}
# paper documents can still be in transit between two halls when the case ends
_CARRIED: Final = {(status, name): SAME for status in STATUSES for name in ("receive_papers", "return_papers")}
_PASSED_ON: Final = {(status, "pass_on"): SAME for status in (*OPEN, CLOSED)}
_WITHDRAWALS: Final = {(status, "withdraw"): WITHDRAWN for status in OPEN}

TRANSITIONS: Final[dict[tuple[str, str], str]] = {
    (SUBMITTED, "accept"): ACCEPTED,
    (SUBMITTED, "accept_provisionally"): PROVISIONALLY_ACCEPTED,
    (SUBMITTED, "not_accept"): NOT_ACCEPTED,
    (SUBMITTED, "request_correction"): CORRECTION_REQUESTED,
    (SUBMITTED, "finish_step"): SAME,
    (SUBMITTED, "delegate"): SAME,
    (SUBMITTED, "hand_back"): SAME,
    (ACCEPTED, "request_correction"): CORRECTION_REQUESTED,
    (ACCEPTED, "suspend"): SUSPENDED,
    (ACCEPTED, "finish_step"): SAME,
    (ACCEPTED, RETURN): SAME,
    (ACCEPTED, "delegate"): SAME,
    (ACCEPTED, "hand_back"): SAME,
    (ACCEPTED, "approve"): CLOSED,
    (ACCEPTED, "refuse"): CLOSED,
    (PROVISIONALLY_ACCEPTED, "supply"): ACCEPTED,
    (PROVISIONALLY_ACCEPTED, "finish_step"): SAME,
    (PROVISIONALLY_ACCEPTED, RETURN): SAME,
    (PROVISIONALLY_ACCEPTED, "refuse"): CLOSED,
    (PROVISIONALLY_ACCEPTED, "lapse"): LAPSED,
    (CORRECTION_REQUESTED, "correct"): BEFORE_CORRECTION,
    (CORRECTION_REQUESTED, "lapse"): LAPSED,
    (SUSPENDED, "resume"): ACCEPTED,
    (SUBMITTED, "transfer"): SAME,
    (ACCEPTED, "transfer"): SAME,
    (CLOSED, ANNOUNCE): SAME,
    (CLOSED, "deliver"): SAME,
    (CLOSED, "reopen"): ACCEPTED,
    (NOT_ACCEPTED, "reopen"): SUBMITTED,
    (LAPSED, "reopen"): SUBMITTED,
} | (_HANDED_AROUND | _CARRIED | _PASSED_ON | _WITHDRAWALS)
"""Maps (status, action) to the next status. All other combinations are not allowed."""

SUSPENSION_REASONS: Final = ("hearing", "inspection", "appraisal", "expert-review", "notice", "other-case")
"""Reasons to stop the clock.

The law excludes them from the limit (Administrative Licensing Law, article 45), or another case must be decided first.
"""

APPOINTMENTS: Final = ("inspection", "hearing", "expert-review", "appraisal")
"""The reasons of a suspension for which the applicant can have an appointment."""

AT_HALL: Final = "at-hall"
UNDER_WAY: Final = "under-way"
RECEIVED: Final = "received"
RETURNED: Final = "returned"
RESULT_UNDER_WAY: Final = "result-under-way"
RESULT_AT_HALL: Final = "result-at-hall"
"""Where the paper documents can be if a case was filed in another region than the one that decides it.

After the decision, `RESULT_UNDER_WAY` and `RESULT_AT_HALL` say where the result is.
"""

PAPER_FORMS: Final = ("original", "copy", "electronic")

DELIVERY_METHODS: Final = ("download", "counter", "post")
