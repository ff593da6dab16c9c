"""Form recovery: preserves what was typed into a form if the session had expired when it was sent. `identity` stores
it, and the page fills it in again after the sign-in.

Each form says, encrypted, who has opened the page. So the author of a text is known even after the session has ended.
And if somebody else has left a page open, nothing is done in the name of the person who is signed in now.
"""

from __future__ import annotations

import logging
import re
from contextlib import suppress
from dataclasses import dataclass
from html import escape
from typing import Any, Final
from urllib.parse import parse_qsl, urlencode

from fastapi import HTTPException, Request
from starlette.datastructures import FormData

from gateway.auth.sessions import Visitor
from gateway.files.multipart import FileForm
from gateway.i18n import is_language
from gateway.rpc.calls import InternalError
from gateway.rpc.methods import identity
from gateway.web.form_refill import Typed, fill_in, leftover
from gateway.web.html_search import append_to_tags
from gateway.web.state import get_state
from gateway.web.text_size import requested_size
from onehall.contracts.actors import Actor
from onehall.contracts.errors import InvalidInput, NotFound, NotPermitted, ServiceError

log = logging.getLogger(__name__)

OPENER, AGAIN, SENT_TO = "_opener", "_unsent", "_sent_to"
"""The names of three hidden fields in our forms. They say who has opened the page, which unsent form was filled in
again, and to which path the form was originally posted. The last one is for forms that the error page sends back."""

SEEN_AT = "_seen_at"
"""The name of a hidden field that says when somebody can have seen the page (`gateway.web.double_submit_guard`)."""

PARAMETER, BACK = "unsent", "back"
"""A query parameter with the id of an unsent form that the page has to fill in. With the value `back`, the form is not
stored: this same request contains what was typed."""
MAX_FIELDS = 200
SECRET_NAMES = re.compile(
    r"^(?!answer\.|granted\.).*(password|credential|token|sealed|secret|challenge)"
    r"|^(user_)?code$|^_(opener|unsent|sent_to|seen_at)$",
    re.DOTALL,
)
"""Matches the names of fields that are never stored with an unsent form. They are secret, or belong to the page
itself. An answer to an editor's question is neither, whatever its name (`gateway.pages.forms.field_names`)."""

UNKNOWN: Final[list[Any]] = []
"""Stands for somebody who had opened a page, but the gateway cannot tell who, because its encryption key has changed
since. Nobody is the same person as this one."""

POST_FORM = re.compile(r'<form\b(?![^>]*\baction="[^/])[^>]*\bmethod="post"[^>]*>')
"""Matches the opening tag of a form that is posted to the gateway. On some pages, a form is posted to a client's URL
instead."""

_FILE = re.compile(r'<input\b[^>]*\btype="file"[^>]*\bname="([^"]*)"')
_ACTING_FIELD = '<input type="hidden" name="acting"'
_BEFORE_FILE = re.compile(_ACTING_FIELD + r'[^>]*( form="[\w-]+")>')
"""Matches a hidden field right before a file input that belongs to another HTML form than the one around it (by its
attribute `form`). The other form may come later in the page, so the field that says who has opened the page must also
be added here."""


class OpenedByAnother(Exception):
    """The form was not sent because somebody else has signed in since its page was opened, or because the page was
    opened for another citizen."""


@dataclass(frozen=True, slots=True)
class UnsentForm:
    """A form that could not be sent, with what was typed into it. `acting` is the mandate if the author acted for
    somebody. For a clerk, `typed` is empty until the citizen is back at the counter.

    `is_expected` is set if somebody has only changed the language or the text size. They know that the page is shown
    again, so it only mentions values for which it no longer has a field. `is_unseen` is set if the form was sent so
    soon after its page appeared that the double-submit guard refused it.
    """

    id: str
    page: str
    sent_to: str
    typed: Typed
    acting: str
    has_files: bool
    is_expected: bool = False
    is_unseen: bool = False


def opener_of(actor: Actor) -> list[str | None]:
    """Return the ids of those who have opened a page: the person, and at the counter also the clerk."""
    return [actor.subject, actor.act]


def with_opener(html: str, request: Request, visitor: Visitor) -> str:
    """Return the HTML of a page with a hidden field in each form that says, encrypted, who has opened the page."""
    opener = get_state(request).ciphers.opener.close({"of": opener_of(visitor.actor)})
    html = append_to_tags(html, _ACTING_FIELD, _BEFORE_FILE, lambda found: _hidden(OPENER, opener, found[1]))
    return add_to_forms(html, _hidden(OPENER, opener))


def add_to_forms(html: str, field: str) -> str:
    """Put a field at the beginning of each form that is posted to the gateway."""
    return append_to_tags(html, "<form", POST_FORM, lambda _: field)


def _hidden(name: str, value: str, of_form: str = "") -> str:
    return f'<input type="hidden" name="{name}" value="{escape(value)}"{of_form}>'


def filled_again(html: str, unsent: UnsentForm, acting: str) -> tuple[str, list[str]]:
    """Fill in a page with the unsent form that belongs to it. Return the page, and the values for which it has no
    field. A form that was typed for one person is never filled in for another."""
    typed = () if unsent.acting != acting else unsent.typed
    html, left = fill_in(html, unsent.sent_to, typed, _hidden(AGAIN, unsent.id))
    return html, left if typed else leftover(unsent.typed)


def names_files(html: str, typed: Typed) -> bool:
    """Return whether somebody had chosen files in this form. If the form was sent without the files, it still contains
    their names."""
    fields = set(_FILE.findall(html))
    return any(name in fields and value for name, value in typed)


def opener_in(request: Request, posted: FormData) -> list[Any] | None:
    """Return the ids of those who had opened the page of a posted form, as `opener_of` returns them. Return `None` if
    nobody was signed in, and `UNKNOWN` if the form says who it was, but this cannot be decrypted."""
    encrypted = str(posted.get(OPENER, ""))
    if not encrypted:
        return None
    opened = get_state(request).ciphers.opener.open(encrypted)
    return opened["of"] if opened else UNKNOWN


async def store(request: Request, page: str) -> str | None:
    """Store a posted form until its author is back, and return its id. Return `None` if nothing was typed, or if it is
    unknown who has opened the page."""
    posted = await read(request)
    opener = opener_in(request, posted)
    typed = typed_in(posted)
    is_with_files = request.headers.get("content-type", "").startswith("multipart/")
    has_files = is_with_files and getattr(request.state, "has_files", True)
    if not opener or not (has_files or leftover(typed)):
        return None
    form = {
        "page": page,
        "sent_to": str(posted.get(SENT_TO) or request.url.path),
        "typed": typed,
        "acting": str(posted.get("acting", "")),
        "has_files": has_files,
    }
    try:
        subject, clerk = opener
        form_id = await get_state(request).rpc.call(identity.keep_unsent_form, subject, clerk, form)
    except (NotFound, InvalidInput, InternalError) as error:
        log.warning(
            "somebody sent a form after their session had ended, and it could not be saved for them: %s",
            type(error).__name__,
        )
        return None
    return form_id


def typed_in(posted: FormData) -> list[tuple[str, str]]:
    """Return the fields of a posted form as pairs of name and value. Secret fields and files are left out."""
    return [
        (name, value)
        for name, value in posted.multi_items()
        if isinstance(value, str) and not SECRET_NAMES.search(name)
    ]


async def read(request: Request) -> FormData:
    """Return the posted form. It is read from the request only once, and later calls get the same form. If the form has
    files, return only its other fields."""
    if not hasattr(request.state, "posted"):
        request.state.posted = await _read(request) if request.method == "POST" else FormData()
    posted: FormData = request.state.posted
    return posted


async def _read(request: Request) -> FormData:
    with suppress(HTTPException, RuntimeError):
        if not request.headers.get("content-type", "").startswith("multipart/"):
            return await request.form(max_files=0, max_fields=MAX_FIELDS)
        form = FileForm(request)
        # the field that says who has opened the page comes before the first file. If it is missing, do not read the
        # rest
        request.state.has_files = False
        while await form.next_file() and opener_in(request, form.fields):
            # if no file was chosen, a browser sends an empty one without a name
            request.state.has_files |= bool(form.file_name)
        return form.fields
    return FormData()


def sent_back(request: Request, actor: Actor | None) -> UnsentForm | None:
    """Return the unsent form that this request contains, because the error page has sent it back to the form's own
    page. Return `None` if there is none, or if somebody else had typed it."""
    posted: FormData = getattr(request.state, "posted", FormData())
    opener = opener_in(request, posted)
    # the path is in the query if the gateway has sent the form back, because it was sent too early
    sent_to = str(posted.get(SENT_TO, "")) or request.query_params.get(SENT_TO, "") if posted else ""
    if not sent_to or opener not in (None, actor and opener_of(actor)):
        return None
    acting = str(posted.get("acting", ""))
    is_expected = is_language(request.query_params.get("lang")) or requested_size(request) is not None
    return UnsentForm(
        "",
        request.url.path,
        sent_to,
        typed_in(posted),
        acting,
        has_files=getattr(request.state, "has_files", False),
        is_expected=is_expected,
        is_unseen=SENT_TO not in posted,
    )


async def find(request: Request, actor: Actor) -> UnsentForm | None:
    """Return the unsent form that the page's URL names. Return `None` if the URL names none, or if the form does not
    exist or belongs to somebody else."""
    named = request.query_params.get(PARAMETER, "")[:64]
    if not named or named == BACK:
        return None
    try:
        return await get(request, named, actor)
    except NotFound, NotPermitted:
        return None


async def get(request: Request, named: str, actor: Actor) -> UnsentForm:
    """Return the stored form with the id `named`. Raise `NotFound` if it no longer exists, and `NotPermitted` if it
    belongs to somebody else."""
    form = await get_state(request).rpc.by(actor).call(identity.get_unsent_form, named)
    typed = [(str(name), str(value)) for name, value in form.get("typed", ())]
    page, sent_to, acting = (str(form.get(name, "")) for name in ("page", "sent_to", "acting"))
    return UnsentForm(named, page, sent_to, typed, acting, has_files=bool(form.get("has_files")))


async def discard(request: Request, posted: FormData, actor: Actor) -> None:
    """Delete the stored copy of an unsent form, because the form is being sent again. If that fails, the response says
    so."""
    named = str(posted.get(AGAIN, ""))[:64]
    if named:
        with suppress(ServiceError, InternalError):
            await get_state(request).rpc.by(actor).call(identity.discard_unsent_form, named)


def back_button_context(request: Request, page: str, *, is_for_anybody: bool = False) -> dict[str, Any]:
    """Return the data for a button on the error page. It leads back to the form and posts what was typed, so that the
    form is filled in again. If nothing was typed, there is no such button.

    The form is filled in only for the person who had opened its page. If nobody can tell who that was, `is_for_anybody`
    lets the reader decide whether the text is theirs.
    """
    posted: FormData = getattr(request.state, "posted", FormData())
    typed = typed_in(posted)
    if not leftover(typed) or not page:
        return {"typed": [], "back": ""}
    sent_to = str(posted.get(SENT_TO) or request.url.path)
    opener = "" if is_for_anybody else str(posted.get(OPENER, ""))
    fields = [*typed, (SENT_TO, sent_to), (OPENER, opener)]
    return {"typed": fields, "back": url_with(page, BACK)}


def url_with(page: str, form_id: str | None, sent_to: str = "") -> str:
    """Return the URL of a page with the parameter that names an unsent form, which the page then fills in.

    `sent_to` is the path to which this form was posted, if the form itself does not say it.
    """
    url, _, fragment = page.partition("#")
    path, _, query = url.partition("?")
    pairs = [pair for pair in parse_qsl(query, keep_blank_values=True) if pair[0] not in (PARAMETER, SENT_TO)]
    added = [(name, value) for name, value in ((PARAMETER, form_id), (SENT_TO, sent_to)) if value]
    query_string = urlencode([*pairs, *added])
    return path + (f"?{query_string}" if query_string else "") + (f"#{fragment}" if fragment else "")


def form_id_in(url: str) -> str | None:
    return dict(parse_qsl(url.partition("?")[2])).get(PARAMETER)
