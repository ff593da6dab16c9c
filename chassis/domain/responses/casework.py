"""What staff work with on a case: colleagues, notes, opinions, standard texts, and a second officer's confirmation."""

from datetime import datetime
from typing import Annotated, TypedDict
from uuid import UUID

from chassis.domain.responses import LanguageText
from chassis.domain.responses.cases import CaseView
from chassis.domain.responses.form_versions import AnswersSince


class NamedOfficer(TypedDict):
    subject: str
    name: str


class WorkingSystem(TypedDict):
    """The department's own system that has the case."""

    subject: str | None
    name: str | None
    called_at: str | None


class CaseNote(TypedDict):
    at: Annotated[str, datetime]
    role: str
    """the role of whoever has written it"""
    department: str | None
    text: str
    is_mine: bool
    """whether you have written it; true for a system if it was one of its officials"""
    name: str | None
    """the colleague's name, if it is somebody of your own department"""


class CaseNotes(TypedDict):
    items: list[CaseNote]


class OpinionForm(TypedDict):
    """Whom an officer can ask for an opinion, and until when."""

    case: CaseView
    day_unit: str
    colleagues: list[NamedOfficer]
    departments: list[str]
    until: str
    """The last day that the page proposes."""
    latest: str | None


class OpinionView(TypedDict):
    """A question to a colleague or a department. It has only the names of the reader's colleagues."""

    id: str
    question: str
    until: str
    asked_at: str
    asked_by: str | None
    asked_from: str
    is_own: bool
    department: str
    officer: str | None
    is_for_me: bool
    outcome: str | None
    answer: str | None
    ended_at: str | None
    ended_by: str | None
    answers_since: AnswersSince | None
    may_give: bool
    may_end: bool


class StandardText(TypedDict):
    id: Annotated[str, UUID]
    texts: dict[str, dict[str, str]]
    item: str | None
    item_name: LanguageText | None
    used_for: str | None
    revision: int
    changed_at: Annotated[str, datetime]
    changed_by: str | None
    """the name of the person who changed it last, if it is known"""


class StandardTextList(TypedDict):
    items: list[StandardText]
    next: str | None
    may_write: bool
    """whether the caller may add, change and remove them"""


class OfferedText(TypedDict):
    """A standard text in the addressee's language, followed by the officer's own if that is another one."""

    id: str
    used_for: str | None
    title: str
    text: str


class DepartmentChoice(TypedDict):
    code: str
    name: LanguageText | None


class AnswerChoices(TypedDict):
    """What officers can choose when they answer a message."""

    texts: list[OfferedText]
    departments: list[DepartmentChoice]


class NewSecondOfficerRequest(TypedDict):
    id: Annotated[str, UUID]


class SecondOfficerRequest(NewSecondOfficerRequest):
    act: str
    reason: str | None
    note: str
    asked_at: Annotated[str, datetime]
    asked_by: str | None
    """the name of the officer who asks, if it is known"""
    is_own: bool
    may_confirm: bool
    """whether you are the colleague who may confirm this"""
    needs_signer: bool
    """whether only one of the office's signers may confirm this"""


class SecondOfficerView(TypedDict):
    needed_for: list[str]
    """The actions for which the reader needs a colleague."""
    request: SecondOfficerRequest | None


class DeclarationCheckView(TypedDict):
    """The deadline or the outcome of the check of a case's declarations."""

    due_on: str
    outcome: str | None
    may_record: bool
