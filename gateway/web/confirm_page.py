"""The confirmation page before something that cannot be undone. It says what will happen and who is notified."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Final

from starlette.datastructures import FormData
from starlette.responses import Response

from gateway.web.form_recovery import AGAIN, OPENER, SEEN_AT, SENT_TO
from gateway.web.page import Page, text_in

SURE: Final = "sure"
"""The name of both buttons on a confirmation page. With the value `yes`, the action is taken. With `no`, the page with
the form is shown again as it was typed."""

_OF_EACH_PAGE: Final = (SURE, OPENER, AGAIN, SEEN_AT, SENT_TO, "acting")
"""The names of hidden fields that every page adds to its own forms. A confirmation page need not pass them on."""


@dataclass(frozen=True, slots=True)
class ReasonField:
    """A text box in which somebody says why they confirm."""

    name: str
    label: str
    hint: str
    value: str = ""
    error: str = ""


@dataclass(frozen=True, slots=True)
class Confirmation:
    """The question whether somebody really wants to do something. `ends` are sentences about the consequences.

    The button with the text `button` does it: it posts `fields` to the URL `action_url`. The other button has the text
    `keep` and leads back to `page`. Without a `page`, it posts the `fields`, too: they have what somebody has typed, so
    that the form can be shown again with it.

    The buttons for another language or text size post the `fields` again, so these must never count as a confirmation.
    Put a field that does into `confirming_fields`, which those buttons do not post.

    If there is a `reason`, it is shown as other people will read it, and `readers` says who they are. `before` says
    what has to happen first. `instead` is the name and the text of a button for a milder action.
    """

    title: str
    ends: Sequence[str]
    button: str
    keep: str
    action_url: str
    page: str = ""
    fields: Sequence[tuple[str, str]] = ()
    about: str = ""
    readers: str = ""
    reason: str = ""
    before: str = ""
    instead: tuple[str, str] | None = None
    reason_field: ReasonField | None = None
    confirming_fields: Sequence[tuple[str, str]] = ()


def render_confirmation(page: Page, question: Confirmation, status: int = 200) -> Response:
    is_posted = page.request.method == "POST"
    return page.render(
        "shared/confirmations/confirm_page.html", status, question=question, posted=question.fields if is_posted else ()
    )


def is_confirmed(posted: FormData) -> bool:
    return text_in(posted, SURE) == "yes"


def is_cancelled(posted: FormData) -> bool:
    """Return whether somebody has pressed the button that leads back from a confirmation page to their form."""
    return text_in(posted, SURE) == "no"


def fields_of(posted: FormData) -> list[tuple[str, str]]:
    """Return the fields of a posted form, so that the confirmation page can post them again."""
    return [(name, str(value)) for name, value in posted.multi_items() if name not in _OF_EACH_PAGE]
