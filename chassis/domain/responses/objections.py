"""What an applicant says is wrong in a fetched document or record."""

from datetime import datetime
from typing import Annotated, Final, TypedDict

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
