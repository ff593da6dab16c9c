"""The pages of the gateway to which notifications link."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Final


@dataclass(frozen=True, slots=True)
class Page:
    path: str
    """It may contain the `{number}` and the `{item}` of the notification."""
    path_without_number: str | None = None
    needs_company: bool = False
    """The page names no case, so it opens as a member's own unless the link names the company."""

    def build_path(self, number: str | None, item: str | None, company: str | None = None) -> str:
        pattern = self.path
        if not number and self.path_without_number:
            pattern = self.path_without_number
        path = pattern.format(number=number, item=item)
        if company and self.needs_company:
            return f"{path}?for-company={company}"
        return path


HOME: Final = Page("/")
CASE: Final = Page("/cases/{number}", path_without_number="/")
RECTIFICATION: Final = Page("/cases/{number}/rectification")
RATER_ANSWER: Final = Page("/rate/answer")
MESSAGE: Final = Page("/messages/{number}")
DRAFTS: Final = Page("/cases", needs_company=True)
BOOKINGS: Final = Page("/bookings", needs_company=True)
OFFERS: Final = Page("/offers", needs_company=True)
ITEM: Final = Page("/items/{item}")
APPLY: Final = Page("/items/{item}/apply", needs_company=True)
SUCCESSOR: Final = Page("/items/{number}", path_without_number="/items/{item}", needs_company=True)

ACCOUNT: Final = Page("/account")
ACCESS_LOG: Final = Page("/account/access-log")
COMPANIES: Final = Page("/account/companies")
MANDATES: Final = Page("/account/mandates")

OWN_WORK: Final = Page("/work?shown=mine")
OPINIONS: Final = Page("/work?shown=opinions")
WORK_MESSAGE: Final = Page("/work/messages/{number}")
WORK_RECTIFICATIONS: Final = Page("/work/rectifications")
DEPARTMENT: Final = Page("/department/")
NEW_STAFF: Final = Page("/department/new-staff")
REVIEW: Final = Page("/department/online-forms/{number}/review", path_without_number="/department/items/{item}/review")

STAFF: Final = Page("/operator/staff")
"""Operators may not see cases, but they can give somebody the role that is missing."""
