"""What corrections have done to the answers of a case. Lists of strings have the keys of questions and cells."""

from typing import Any, Literal, TypedDict


class AnswerChange(TypedDict):
    """One correction, with the whole form `before` and `after` it. What was not recorded is None, and so are forms
    whose key is lost. A part of a joint case that was still waiting had no `sequence`."""

    sequence: int | None
    at: str
    event: str
    changed: list[str] | None
    unrequested: list[str] | None
    before: dict[str, Any] | None
    after: dict[str, Any] | None


class AnswerChangeList(TypedDict):
    """The response of `get_answer_changes`, the oldest first."""

    items: list[AnswerChange]


class AnswersSince(TypedDict):
    """Whether the answers are still those that a record or an opinion was about. If that is `unknown`, more may have
    changed than `changed` names."""

    outcome: Literal["same", "changed", "unknown"]
    changed: list[str]
