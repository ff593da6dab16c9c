"""What the gateway needs to print a form that is filled in online."""

from typing import Any, NotRequired, TypedDict

from chassis.domain.responses.confirmations import ConfirmationView
from chassis.domain.responses.for_whom import ForWhomView


class FormPrint(TypedDict):
    item: dict[str, Any]
    """the description of the version that was answered"""
    document: str
    layout: dict[str, Any] | None
    answers: dict[str, Any]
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
