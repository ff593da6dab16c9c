"""The stops of the demo's tour, and the bar that shows the current one above every page.

The frames show the bar, and `tour.js` marks the control to press. `gateway.pages.tour` has its buttons' routes.
"""

from __future__ import annotations

import re
from collections.abc import Callable
from dataclasses import dataclass
from typing import Final
from urllib.parse import urlencode

from fastapi import Request

from chassis.config import demo_mode
from chassis.diagnostics.next_steps import command_here
from gateway import city
from gateway.auth.sessions import TOUR, TOUR_CASE
from gateway.web.state import get_state
from gateway.web.templates import style
from onehall.contracts.id_numbers import with_check_digit

ITEM: Final = "elderly-card"
APPLICANT: Final = "citizen"
ID_NUMBER: Final = with_check_digit("11010118900101001")
"""The applicant's, as `identity` seeds it."""


@dataclass(frozen=True, slots=True)
class Instruction:
    """What to do on one page. Its text is `tour-do.<name>`."""

    name: str
    path: str
    """A pattern for the start of the page's path. `{number}` stands for the tour's case."""
    controls: tuple[str, ...]
    """CSS selectors, in the order of the presses. The first control that is neither checked nor disabled is marked."""


@dataclass(frozen=True, slots=True)
class Stop:
    name: str
    topic: str
    username: str
    path: str
    """`{number}` stands for the applicant's newest case of `ITEM`."""
    instructions: tuple[Instruction, ...] = ()
    """The first one that matches the page is shown. A stop without any has the text `tour-do.<name>` on every page."""
    done_at: str = ""
    """A pattern for the URL that follows the stop's task."""
    done_in: str = ""
    """The case's outcome or status after the task, if the URL does not change."""
    command: str = ""
    get_site_url: Callable[[], str | None] | None = None
    """Finds the other site that the bar links to. Only a local platform runs these."""

    signs_in_at_site: bool = False

    @property
    def has_task(self) -> bool:
        return bool(self.done_at or self.done_in or self.get_site_url)


_CASE: Final = "/cases/{number}"
_PLATFORM: Final = "/operator/platform"
_TRACE: Final = "/operator/platform/case/rating?number={number}"
_FOR_SELF: Final = "[name=forWhom][value=self]"

_AT_COUNTER: Final = (
    Instruction("counter", "/hall/(visits)?$", ("#card button",)),
    Instruction("counter-service", "/hall/visit/$", (f"[formaction$='/{ITEM}/form']",)),
    Instruction(
        "counter-form",
        "/hall/visit/(items|drafts)/",
        (_FOR_SELF, "[name=delivery][value=hall]", "[name=wish][value=submit]"),
    ),
)
_ASK: Final = (Instruction("ask", _CASE, ("button[value=request_correction]",)),)
_CORRECT: Final = (
    Instruction("correct-send", f"/app{_CASE}/correct", ("[data-attach]", ".govuk-button[form=correction]")),
    Instruction("correct", f"/app{_CASE}", (".govuk-button[href*='/correct']",)),
)
_APPROVE: Final = (Instruction("approve", _CASE, ("button[value$=approve]",)),)
_RATE: Final = (Instruction("rate", f"/kiosk{_CASE}", ("#score-2", "[value=too-slow]", ".oh-rating-form button")),)
_RECORD: Final = (
    Instruction("record", "/$", ("[formaction$=social-insurance]",)),
    Instruction("record-proof", "/records/", (".oh-dock button",)),
)
_WITHDRAWAL: Final = "/items/fund-withdrawal/apply"
_WITHDRAW: Final = (Instruction("withdraw", f"{_WITHDRAWAL}|/drafts/", ("[name=_offer]",)),)
_FILE: Final = (
    Instruction("file-send", "/drafts/[^/]+/(check|submit)", (".oh-send",)),
    Instruction("file", "/items/volunteer/apply|/drafts/", (_FOR_SELF, "main form .govuk-button")),
)
_STOPS: Final = (
    Stop("counter", "apply", "clerk", "/hall/", _AT_COUNTER, done_at="/receipt"),
    Stop("ask", "apply", "officer", _CASE, _ASK, done_in="correction_requested"),
    Stop("correct", "apply", APPLICANT, f"/app{_CASE}", _CORRECT, done_in="submitted"),
    Stop("approve", "events", "officer", _CASE, _APPROVE, done_in="approved"),
    Stop("certificate", "events", APPLICANT, f"{_CASE}/result"),
    Stop("follow", "events", "operator", _TRACE),
    Stop("messages", "events", APPLICANT, "/app/inbox", get_site_url=demo_mode.get_messages_url),
    Stop("rate", "rating", APPLICANT, f"/kiosk{_CASE}/rating", _RATE, done_at="/encounters/"),
    Stop("rectify", "rating", "supervisor", "/work/rectifications"),
    Stop("history", "history", APPLICANT, f"{_CASE}#history"),
    Stop("library", "sign-on", APPLICANT, "/account/", get_site_url=demo_mode.get_library_url, signs_in_at_site=True),
    Stop("record", "records", "owner", "/", _RECORD, done_at="/proofs/"),
    Stop("withdraw", "records", "owner", f"{_WITHDRAWAL}?anew=1", _WITHDRAW, done_at="/drafts/"),
    Stop("stop", "outage", "operator", _PLATFORM, command="stop broker"),
    Stop("file", "outage", APPLICANT, "/items/volunteer/apply", _FILE, done_at="submitted"),
    Stop("start", "outage", "operator", _PLATFORM, command="start broker"),
)
_READER_CARD: Final = "/items/reader-card"
_CARD: Final = (
    Instruction("card", _READER_CARD, ("main a[href*='iss=']",)),
    Instruction("card-consent", "/oauth/authorize", ("button[value=allow]",)),
)
_SIDE_TRIP: Final = (
    Stop("card", "other-site", APPLICANT, _READER_CARD, _CARD, done_at="/cases/"),
    Stop("card-history", "other-site", APPLICANT, "/cases"),
)
"""The overview and the last page offer these stops, so that the tour itself stays within ten minutes."""


@dataclass(frozen=True, slots=True)
class TourBar:
    stops: list[Stop]
    stop: Stop
    path: str
    query: str
    number: str
    """Of the tour's case. It is empty until a stop has opened the case."""
    issuer: str
    id_number: str = ID_NUMBER

    def build_site_link(self, language: str) -> str:
        query = {"lang": language}
        if self.stop.signs_in_at_site:
            query["iss"] = self.issuer
        site = self.stop.get_site_url() if self.stop.get_site_url else ""
        return f"{site}/?{urlencode(query)}"

    @property
    def instruction(self) -> Instruction | None:
        """None means that the reader has left the stop's pages."""
        if not self.stop.instructions:
            return Instruction(self.stop.name, "", ())
        for instruction in self.stop.instructions:
            if re.match(instruction.path.replace("{number}", re.escape(self.number)), self.path):
                return instruction
        return None

    def is_done(self, status: str | None) -> bool:
        """`status` is the outcome or status of the case on this page, if there is one."""
        if self.stop.done_at:
            return re.search(self.stop.done_at, f"{self.path}?{self.query}") is not None
        return bool(status) and status == self.stop.done_in and self.instruction is not None

    @property
    def position(self) -> int:
        return self.stops.index(self.stop) + 1

    @property
    def previous(self) -> Stop | None:
        return self.stops[self.position - 2] if self.position > 1 else None

    @property
    def next(self) -> Stop | None:
        return self.stops[self.position] if self.position < len(self.stops) else None

    @property
    def command(self) -> str:
        return f"{command_here('onehall')} {self.stop.command}"

    @property
    def style_url(self) -> str:
        """The bar is as wide as the window, so it never takes the app's variant."""
        return style("tour")


def list_stops() -> list[Stop]:
    stops = [stop for stop in _STOPS if stop.get_site_url is None or stop.get_site_url()]
    return [stop for stop in stops if stop.topic != "records" or city.current().has_records]


def list_side_trip() -> list[Stop]:
    return list(_SIDE_TRIP) if demo_mode.get_library_url() else []


def find_stop(name: str) -> Stop | None:
    return next((stop for stop in (*list_stops(), *list_side_trip()) if stop.name == name), None)


def find_tour_bar(request: Request) -> TourBar | None:
    state = get_state(request)
    name = state.cookies.read(request, TOUR)
    if name is None or not state.settings.is_demo:
        return None
    stop = find_stop(name)
    if stop is None:
        return None
    stops = list_side_trip() if stop in _SIDE_TRIP else list_stops()
    number = state.cookies.read(request, TOUR_CASE) or ""
    return TourBar(stops, stop, request.url.path, request.url.query, number, state.settings.base_url)
