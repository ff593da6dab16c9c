"""Requests the routes of the access matrix as every caller, and reports responses that differ from the table."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterator, Mapping
from dataclasses import dataclass
from typing import Any, Final

import httpx2

from tests.access_matrix.callers import Caller
from tests.access_matrix.objects import Objects, Parameters, unknown
from tests.access_matrix.table import Row

TUS: Final = {
    "Tus-Resumable": "1.0.0",
    "Upload-Offset": "7",
    "Content-Type": "application/offset+octet-stream",
    "X-HTTP-Method-Override": "PATCH",
}
FOR_PROGRAMS: Final = ("/api/", "/oauth/")
SIGN_IN: Final = re.compile(r"(/login/start|/app/login|/hall/(login)?|/kiosk/(sign-in)?)(\?.*)?")
REFUSALS: Final = (401, 403, 404)
OF_THE_REQUEST: Final = ("x-request-id", "traceparent", "date", "content-length", "set-cookie")
OPENER: Final = re.compile(r'name="_opener" value="[^"]*"')
"""Matches the encrypted name of the person who has opened a page. It looks different each time."""
SHORTEST: Final = 9
"""How many characters a value has at least if it names an object. A shorter one is a word of the platform, such as
`photo`."""


@dataclass(frozen=True, slots=True)
class Answer:
    """The response to a request. `content` is everything that the caller learns from it, without what they have sent
    themselves."""

    status: int
    location: str
    told: str

    @property
    def is_refusal(self) -> bool:
        # if nothing more can be handed in on a page, its form redirects to the page, which says so
        is_led_away = SIGN_IN.fullmatch(self.location) or "fault=gone" in self.location
        return self.status in REFUSALS or bool(is_led_away)

    @property
    def is_let_in(self) -> bool:
        return not self.is_refusal and self.status < httpx2.codes.INTERNAL_SERVER_ERROR


@dataclass(frozen=True, slots=True)
class Try:
    """A request to a route, and its outcome. `for_unknown` is the outcome for an object that does not exist, if it can
    be compared."""

    row: Row
    caller: str
    answer: Answer
    for_nothing: Answer | None = None

    @property
    def is_as_told(self) -> bool:
        if self.caller in self.row.may:
            return self.answer.is_let_in
        is_led_back = self.answer == self.for_nothing and self.answer.status < httpx2.codes.BAD_REQUEST
        return self.answer.is_refusal or is_led_back

    @property
    def is_discreet(self) -> bool:
        """Whether a refusal hides the existence of the object from a caller who may not know of it."""
        return self.for_nothing is None or self.caller in self.row.seen_by or self.answer == self.for_nothing

    def __str__(self) -> str:
        instead = f", for nothing with {self.for_nothing.status}" if self.for_nothing else ""
        return f"{self.row.route} of {self.row.names}: {self.caller} is answered with {self.answer.status}{instead}"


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
        addresses: Collection[str],
        compared: Collection[str] | None = None,
    ) -> None:
        self._callers, self._objects, self._addresses = callers, objects, addresses
        self._compared = callers if compared is None else compared

    def try_as_everybody(self, row: Row) -> list[Try]:
        known = self._objects.make(row.names) if row.is_once else self._objects.get(row.names)
        return [self.try_as(name, row, known) for name in self._who_calls(row)]

    def try_as(self, name: str, row: Row, known: Parameters) -> Try:
        caller = self._callers[name]
        answer = _call(caller, row, known)
        is_uncompared = name in row.seen_by or name not in self._compared
        is_clear = name in row.may | row.tells or (is_uncompared and answer.is_refusal)
        return Try(row, name, answer, None if is_clear else _call(caller, row, unknown(known)))

    def can_call(self, name: str, row: Row) -> bool:
        """Return whether this caller can use the route at all. API clients have no pages, and a counter has pages of
        its own."""
        caller = self._callers[name]
        return row.address.startswith(FOR_PROGRAMS) or (
            caller.browser is not None and _page(caller, row) in self._addresses
        )

    def _who_calls(self, row: Row) -> Iterator[str]:
        """Return the callers with whom a route is tried. Those who are refused come first, because the others may
        change the object."""
        able = [name for name in self._callers if self.can_call(name, row)]
        yield from (name for name in able if name not in row.may)
        allowed = [name for name in able if name in row.may]
        yield from allowed[: 0 if row.is_spared else 1 if row.is_once else None]


def _call(caller: Caller, row: Row, known: Parameters) -> Answer:
    is_program = row.address.startswith(FOR_PROGRAMS)
    client = caller.api if is_program else caller.browser
    assert client is not None
    address = row.address if is_program else _page(caller, row)
    request = client.build_request(row.method, address.format_map(known), **_said(row, known, is_json=is_program))
    answer = client.send(request, stream=True)
    if not answer.headers.get("content-type", "").startswith("text/event-stream"):
        answer.read()
    answer.close()
    return _read(answer, known)


def _page(caller: Caller, row: Row) -> str:
    return row.address if row.address.startswith(f"{caller.place}/") else caller.place + row.address


def _said(row: Row, known: Parameters, *, is_json: bool) -> dict[str, Any]:
    if "/uploads" in row.address:
        return {"headers": TUS}
    said = _filled(row.sends, known)
    if "file" in said:
        return {"files": {"file": (said["file"], b"no picture")}}
    if row.method == "GET":
        return {"params": said}
    return {"json": said} if is_json and said else {"data": said}


def _filled(sent: Any, known: Parameters) -> Any:
    if isinstance(sent, dict):
        return {name: _filled(value, known) for name, value in sent.items()}
    if isinstance(sent, list):
        return [_filled(value, known) for value in sent]
    return sent.format_map(known) if isinstance(sent, str) else sent


def _read(answer: httpx2.Response, known: Parameters) -> Answer:
    headers = sorted((name, value) for name, value in answer.headers.items() if name not in OF_THE_REQUEST)
    body = answer.text if answer.is_stream_consumed else ""
    told = OPENER.sub("", f"{headers} {body}").replace(answer.headers["x-request-id"], "")
    location = answer.headers.get("location", "")
    for value in known.values():
        if len(value) >= SHORTEST:
            told, location = told.replace(value, "…"), location.replace(value, "…")
    return Answer(answer.status_code, location, told)
