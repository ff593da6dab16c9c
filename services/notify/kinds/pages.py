"""The pages of the gateway to which notifications link."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Final

from onehall.contracts.actors import is_company


@dataclass(frozen=True, slots=True)
class Page:
    path: str
    """It may contain the `{number}` and the `{item}` of the notification."""
    path_without_number: str | None = None
    needs_owner: bool = False
    """The page names no case, so it opens as the reader's own unless the link names whose it is."""

    def build_path(self, number: str | None, item: str | None, owner: str | None = None) -> str:
        pattern = self.path
        if not number and self.path_without_number:
            pattern = self.path_without_number
        path = pattern.format(number=number, item=item)
        if not (owner and self.needs_owner):
            return path
        if is_company(owner):
            return f"{path}?for-company={owner}"
        return f"{path}?for-person={owner}&for-item={item}"


HOME: Final = Page("/")
CASE: Final = Page("/cases/{number}", path_without_number="/")
RESULT: Final = Page("/cases/{number}/result")
PROPOSAL: Final = Page("/cases/{number}/proposal")
RECTIFICATION: Final = Page("/cases/{number}/rectification")
RATER_ANSWER: Final = Page("/rate/answer")
MESSAGE: Final = Page("/messages/{number}")
DRAFTS: Final = Page("/cases", needs_owner=True)
BOOKINGS: Final = Page("/bookings", needs_owner=True)
OFFERS: Final = Page("/offers", needs_owner=True)
CERTIFICATES: Final = Page("/certificates")
ITEM: Final = Page("/items/{item}")
APPLY: Final = Page("/items/{item}/apply", needs_owner=True)
SUCCESSOR: Final = Page("/items/{number}", path_without_number="/items/{item}", needs_owner=True)

ACCOUNT: Final = Page("/account")
ACCESS_LOG: Final = Page("/account/access-log")
COMPANIES: Final = Page("/account/companies")
MANDATES: Final = Page("/account/mandates")

ALL_WORK: Final = Page("/work?shown=all")
OWN_WORK: Final = Page("/work?shown=mine")
OPINIONS: Final = Page("/work?shown=opinions")
WORK_MESSAGES: Final = Page("/work/messages")
WORK_MESSAGE: Final = Page("/work/messages/{number}")
WORK_RECTIFICATIONS: Final = Page("/work/rectifications")
WORK_RECTIFICATION: Final = Page("/work/rectifications/{number}", path_without_number="/work/rectifications")
GUARDIANSHIPS: Final = Page("/hall/guardianships")
DEPARTMENT: Final = Page("/department/")
OFFER_LISTS: Final = Page("/department/offers")
SIGNING_RULE: Final = Page("/department/signing")
BULLETIN: Final = Page("/department/bulletins/{number}", path_without_number="/department/bulletins")
NEW_STAFF: Final = Page("/department/new-staff")
REVIEW: Final = Page("/department/online-forms/{number}/review", path_without_number="/department/items/{item}/review")

PLATFORM: Final = Page("/operator/platform")
STAFF: Final = Page("/operator/staff")
"""Operators may not see cases, but they can give somebody the role that is missing."""
