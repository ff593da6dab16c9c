"""The state machine of a case as data: statuses and transitions. The actions are in `action_rules`.

The libraries pytransitions and python-statemachine do not help with the hard part, which is who may act and which
events follow. Their machines also change an object in place.
"""

from __future__ import annotations

from typing import Final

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
EXTEND_LIMIT: Final = "extend_limit"
ANNOUNCE: Final = "announce_collection"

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
    (ACCEPTED, EXTEND_LIMIT): SAME,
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
