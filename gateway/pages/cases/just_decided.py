"""Tells an officer, above the next case, what they have just decided and whose case it was.

The URL has the action and the case number. The applicant's label must not be in a URL, and reading the case again would
be another RPC, so the form of the decision posts it, and a cookie carries it across the redirect.
"""

from __future__ import annotations

import re
from typing import Final, NamedTuple
from urllib.parse import quote, unquote

from starlette.datastructures import FormData
from starlette.responses import Response

from gateway.auth.sessions import JUST_DECIDED
from gateway.pages.cases.action_forms import find_form
from gateway.web.page import Page, text_in
from onehall.contracts.collection import OUTCOMES

APPLICANT_FIELD: Final = "_applicant"
PASSED_ON: Final = {"finish_step": "finish_and_leave", "return_to_step": "return_and_leave"}
"""What these actions are called when they take a case away from a department that has only helped."""
GIVEN_AWAY: Final = {
    "transfer": "case.transferred",
    "hand_back": "case.handed-back",
    **{name: find_form(action).event for action, name in PASSED_ON.items()},
}
"""The actions after which the officer may no longer be able to open the case, with their events."""
PROPOSE: Final = "propose"
_OF_PROPOSAL: Final = (PROPOSE, "pass", "sign", "send-back", "withdraw")
"""What staff do with a proposal. The history has no event that could name it."""
_MAX_AGE_SECONDS: Final = 60
_MAX_LABEL_LENGTH: Final = 100
_NUMBER: Final = re.compile(r"[A-Z0-9-]{1,40}")


class Decision(NamedTuple):
    event: str
    number: str
    label: str
    """The applicant, or the office to which the case was transferred. Empty if it is not known."""
    is_given_away: bool
    text: str
    """What was done, if there is no `event` for it."""


def remember_applicant(page: Page, response: Response, number: str, posted: FormData) -> None:
    if label := text_in(posted, APPLICANT_FIELD):
        remember_label(page, response, number, label)


def remember_label(page: Page, response: Response, number: str, label: str) -> None:
    value = quote(f"{number}:{label[:_MAX_LABEL_LENGTH]}", safe="")
    page.cookies.set(response, JUST_DECIDED, value, _MAX_AGE_SECONDS)


def find_decision(page: Page) -> Decision | None:
    """Return the decision from which `worklist.redirect_to_next_case` has led here."""
    query = page.request.query_params
    did = query.get("did", "")
    event = GIVEN_AWAY.get(did) or find_form(did).event
    if did in OUTCOMES.values():
        event = f"case.{did}"
    number = query.get("before", "")
    text = page.translate.word("proposal-done", did) if did in _OF_PROPOSAL else ""
    if not (event or text) or not _NUMBER.fullmatch(number):
        return None
    # another tab may have decided another case since
    remembered, _, label = unquote(page.cookies.read(page.request, JUST_DECIDED) or "").partition(":")
    return Decision(event, number, label if remembered == number else "", did in GIVEN_AWAY, text)
