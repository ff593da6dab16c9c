"""The thread of questions and answers in a case, and who may add to it."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final

from chassis.domain.responses.case_file import QuestionThread
from chassis.domain.responses.cases import HistoryEntry
from onehall.contracts.actors import Actor
from onehall.contracts.events import QuestionAnswered, QuestionAsked
from onehall.contracts.files import ANSWER_PHOTO
from services.cases.documents.attachments.domain import Attachment
from services.cases.documents.attachments.views import attachment_view
from services.cases.rules.workflow import permissions, roles, states
from services.cases.rules.workflow.action_rules import ACTIONS
from services.cases.rules.workflow.case import Case

EVENTS: Final = (QuestionAsked.type, QuestionAnswered.type)


def role_to_ask(actor: Actor, case: Case) -> str | None:
    """Whoever works on the case asks, so that the applicant hears one voice."""
    own = ACTIONS["request_correction"].roles_for(actor, case)
    return own[0] if own and roles.may_work_on(actor, case) and permissions.is_free_for(actor, case, own) else None


def role_to_answer(actor: Actor, case: Case) -> str | None:
    """Any of the case's staff may enter an answer, because the applicant does not choose who takes the call."""
    return next((role for role in roles.roles_of(actor, case) if role in (states.CITIZEN, *states.STAFF)), None)


def thread_of(actor: Actor, case: Case, history: Sequence[HistoryEntry], files: Sequence[Attachment]) -> QuestionThread:
    return {
        "items": [
            {
                **entry,
                "photos": [attachment_view(each) for each in files if each.document == photo_code(entry["sequence"])],
            }
            for entry in history
            if entry["event"] in EVENTS
        ],
        "unsent_photos": [attachment_view(each) for each in files if each.document == ANSWER_PHOTO],
        "may_ask": case.status in states.OPEN and role_to_ask(actor, case) is not None,
        "may_answer": case.question == states.ASKED and role_to_answer(actor, case) is not None,
    }


def photo_code(sequence: int) -> str:
    """Return the document code of the photos that were sent with this entry of the history."""
    return f"{ANSWER_PHOTO}.{sequence}"
