"""What the gateway needs to print a form that is filled in online."""

from typing import NotRequired, TypedDict

from chassis.domain.responses.confirmations import ConfirmationView
from chassis.domain.responses.for_whom import ForWhomView
from chassis.domain.responses.open_data import Answers, FormLayout, ItemDescription


class FormPrint(TypedDict):
    item: ItemDescription
    """the description of the version that was answered"""
    document: str
    layout: FormLayout | None
    answers: Answers
    check_code: str
    is_masked: bool
    number: str | None
    """of the case; a draft has none"""
    confirmation: ConfirmationView | None
    """of exactly these answers"""
    is_confirmed_by_applicant: bool
    """whether the person who has confirmed is the one whom the form is about"""
    for_whom: NotRequired[ForWhomView]
    """only if the form is the application itself, and concerns somebody whom its questions do not name"""
