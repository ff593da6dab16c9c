"""What an applicant says is wrong in a fetched document or record."""

from datetime import datetime
from typing import Annotated, Any, Final, TypedDict

from chassis.domain.responses import LanguageText

MAX_NOTE: Final = 500
ROWS: Final = "_rows"
"""Stands among the fields for the rows of a record."""


class DisputedField(TypedDict):
    name: str
    title: LanguageText


class ObjectionView(TypedDict):
    fields: list[DisputedField]
    note: str
    """in the applicant's words. It may be empty"""
    at: Annotated[str, datetime]


class OwnObjection(ObjectionView):
    """`number` is empty in a draft."""

    number: str
    item: str
    document: str


class Disputable(TypedDict):
    """A fetched document as its applicant reads it. `number` is that by which its source finds it, or empty."""

    evidence: dict[str, Any]
    name: LanguageText
    number: str
    fields: list[DisputedField]
    is_restricted: bool
    """whether only a session that may read records sees it"""
    source_department: str | None
    """the department that has the source's work today. None if the source is an organisation"""
    front_office: str | None
    """the department that the operator has set as the front office, or its successor"""
