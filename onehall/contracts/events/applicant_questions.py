"""Events about questions to an applicant. They are entries of the shared history, which has their texts.

Their first word is not `case`, so only a subscription that names them gets them.
"""

from __future__ import annotations

from onehall.contracts.events.cases import CaseEvent


class QuestionAsked(CaseEvent):
    """Staff asked the applicant a question. The status and the deadline of the case stay as they are."""

    type = "question.asked"


class QuestionAnswered(CaseEvent):
    """The applicant answered, or staff entered an answer that was given by phone."""

    type = "question.answered"
