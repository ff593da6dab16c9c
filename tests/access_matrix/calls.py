"""Requests the routes of the access matrix as every caller, and reports responses that differ from the table."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterator, Mapping
from dataclasses import dataclass
from typing import Any, Final

import httpx2
from markupsafe import escape

from gateway.i18n import CATALOGUES
from tests.access_matrix.callers import Caller
from tests.access_matrix.objects import Objects, Parameters, unknown
from tests.access_matrix.table import Row

TUS: Final = {
    "Tus-Resumable": "1.0.0",
    "Upload-Offset": "7",
    "Content-Type": "application/offset+octet-stream",
    "X-HTTP-Method-Override": "PATCH",
}
API_PREFIXES: Final = ("/api/", "/oauth/")
SIGN_IN: Final = re.compile(r"(/login/start|/app/login|/hall/(login)?|/kiosk/(sign-in)?)(\?.*)?")
REFUSALS: Final = (401, 403, 404)
PER_REQUEST_HEADERS: Final = ("x-request-id", "traceparent", "date", "content-length", "set-cookie")
OPENER: Final = re.compile(r'name="_opener" value="[^"]*"')
"""Matches the encrypted name of the person who has opened a page. It looks different each time."""
MIN_ID_LENGTH: Final = 9
"""How many characters a value has at least if it names an object. A shorter one is a word of the platform, such as
`photo`."""


@dataclass(frozen=True, slots=True)
class Outcome:
    """The response to a request. `content` is everything that the caller learns from it, without what they have sent
    themselves."""

    status: int
    location: str
    content: str

    @property
    def is_refusal(self) -> bool:
        # if nothing more can be handed in on a page, its form redirects to the page, which says so
        is_redirected = SIGN_IN.fullmatch(self.location) or "fault=gone" in self.location
        return self.status in REFUSALS or bool(is_redirected)

    @property
    def offers_mandate(self) -> bool:
        """Whether the page says that a mandate of the caller covers the object, and offers to use it."""
        texts = CATALOGUES["en"]
        offers = (texts("mandates.link-switches", name="|").partition("|")[0], texts("mandates.on-web"))
        return self.is_refusal and any(escape(offer) in self.content for offer in offers)

    @property
    def is_allowed(self) -> bool:
        return not self.is_refusal and self.status < httpx2.codes.INTERNAL_SERVER_ERROR


@dataclass(frozen=True, slots=True)
class Attempt:
    """A request to a route, and its outcome. `for_unknown` is the outcome for an object that does not exist, if it can
    be compared."""

    row: Row
    caller: str
    outcome: Outcome
    for_unknown: Outcome | None = None

    @property
    def is_as_expected(self) -> bool:
        if self.caller in self.row.may:
            return self.outcome.is_allowed
        is_redirected_back = self.outcome == self.for_unknown and self.outcome.status < httpx2.codes.BAD_REQUEST
        return self.outcome.is_refusal or is_redirected_back

    @property
    def hides_existence(self) -> bool:
        """Whether a refusal hides the existence of the object from a caller who may not know of it."""
        if self.caller == "stranger" and self.outcome.offers_mandate:
            # `agent` is the same person, so they know of what their mandate covers
            return True
        return self.for_unknown is None or self.caller in self.row.seen_by or self.outcome == self.for_unknown

    def __str__(self) -> str:
        instead = f", for nothing with {self.for_unknown.status}" if self.for_unknown else ""
        return f"{self.row.route} of {self.row.names}: {self.caller} is answered with {self.outcome.status}{instead}"


class Calls:
    """Calls each route of the table as all people and API clients who can use it. `paths` are those of the gateway,
    because not every page exists in every channel.

    A refusal is compared with the response about an object that does not exist, which takes a second request.
    `compared` limits this to some of the callers.
    """

    def __init__(
        self,
        callers: Mapping[str, Caller],
        objects: Objects,
        paths: Collection[str],
        compared: Collection[str] | None = None,
    ) -> None:
        self._callers, self._objects, self._paths = callers, objects, paths
        self._compared = callers if compared is None else compared

    def try_as_everybody(self, row: Row) -> list[Attempt]:
        known = self._objects.make(row.names) if row.is_once else self._objects.get(row.names)
        return [self.try_as(name, row, known) for name in self._who_calls(row)]

    def try_as(self, name: str, row: Row, known: Parameters) -> Attempt:
        caller = self._callers[name]
        outcome = _call(caller, row, known)
        is_uncompared = name in row.seen_by or name not in self._compared
        is_clear = name in row.may | row.tells or (is_uncompared and outcome.is_refusal)
        return Attempt(row, name, outcome, None if is_clear else _call(caller, row, unknown(known)))

    def can_call(self, name: str, row: Row) -> bool:
        """Return whether this caller can use the route at all. API clients have no pages, and a counter has pages of
        its own."""
        caller = self._callers[name]
        return row.path.startswith(API_PREFIXES) or (caller.browser is not None and _page(caller, row) in self._paths)

    def _who_calls(self, row: Row) -> Iterator[str]:
        """Return the callers with whom a route is tried. Those who are refused come first, because the others may
        change the object."""
        able = [name for name in self._callers if self.can_call(name, row) and name not in row.skips]
        yield from (name for name in able if name not in row.may)
        allowed = [name for name in able if name in row.may]
        yield from allowed[: 0 if row.is_spared else 1 if row.is_once else None]


def _call(caller: Caller, row: Row, known: Parameters) -> Outcome:
    is_api = row.path.startswith(API_PREFIXES)
    client = caller.api if is_api else caller.browser
    assert client is not None
    path = row.path if is_api else _page(caller, row)
    request = client.build_request(row.method, path.format_map(known), **_request_kwargs(row, known, is_json=is_api))
    response = client.send(request, stream=True)
    if not response.headers.get("content-type", "").startswith("text/event-stream"):
        response.read()
    response.close()
    return _read(response, known)


def _page(caller: Caller, row: Row) -> str:
    return row.path if row.path.startswith(f"{caller.base_path}/") else caller.base_path + row.path


def _request_kwargs(row: Row, known: Parameters, *, is_json: bool) -> dict[str, Any]:
    if "/uploads" in row.path:
        return {"headers": TUS}
    payload = _filled(row.sends, known)
    if "file" in payload:
        return {"files": {"file": (payload["file"], b"no picture")}}
    if row.method == "GET":
        return {"params": payload}
    return {"json": payload} if is_json and payload else {"data": payload}


def _filled(sent: Any, known: Parameters) -> Any:
    if isinstance(sent, dict):
        return {name: _filled(value, known) for name, value in sent.items()}
    if isinstance(sent, list):
        return [_filled(value, known) for value in sent]
    return sent.format_map(known) if isinstance(sent, str) else sent


def _read(response: httpx2.Response, known: Parameters) -> Outcome:
    headers = sorted((name, value) for name, value in response.headers.items() if name not in PER_REQUEST_HEADERS)
    body = response.text if response.is_stream_consumed else ""
    content = OPENER.sub("", f"{headers} {body}").replace(response.headers["x-request-id"], "")
    location = response.headers.get("location", "")
    return Outcome(response.status_code, _masked(location, known), _masked(content, known))


def _masked(text: str, known: Parameters) -> str:
    """Remove what the caller has sent themselves."""
    for value in known.values():
        if len(value) >= MIN_ID_LENGTH:
            text = text.replace(value, "…")
        else:
            # a short code, such as `birth`, comes back as a path segment in links and redirects
            text = re.sub(rf"(/|%2F){re.escape(value)}(?![\w-])", r"\1…", text)
    return text
