"""What applicants and staff can do with cases. Each use case has its own module, and each function does its work in one
transaction."""

from services.cases.commands.application_checks import prepare_filing, prepare_for_applicant
from services.cases.commands.case_actions import act_on_case
from services.cases.commands.one_step_decision import act_or_decide, decide_at_once, present_after
from services.cases.commands.partner_filing import (
    FiledConcurrently,
    find_filed_for,
    require_agreed,
    submit_for_applicant,
)
from services.cases.commands.rating_event_handler import handle_rating
from services.cases.commands.rectification_event_handler import handle_rectification
from services.cases.commands.sample_events import trigger_event
from services.cases.commands.submission import find_filed, submit_case, submit_draft

__all__ = [
    "FiledConcurrently",
    "act_on_case",
    "act_or_decide",
    "decide_at_once",
    "find_filed",
    "find_filed_for",
    "handle_rating",
    "handle_rectification",
    "prepare_filing",
    "prepare_for_applicant",
    "present_after",
    "require_agreed",
    "submit_case",
    "submit_draft",
    "submit_for_applicant",
    "trigger_event",
]
