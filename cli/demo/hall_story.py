"""The demo's story of the hall: a citizen begins a form at home, books a time, arrives and is called. Their card opens
the form at the counter. Booking and calling have no API, so this story uses the pages."""

from __future__ import annotations

import re
from collections.abc import Iterator
from contextlib import closing, contextmanager
from dataclasses import dataclass
from typing import Final

import httpx2

from chassis.domain.working_days import day_of
from chassis.net.ca_bundle import authorities
from chassis.util import clock
from cli.demo.oidc_client import Client, exchange, sign_in
from cli.demo.story_steps import StoryBroken, step
from services.identity.demo import CLIENT_SECRET, PARTICULARS, PASSWORD

ITEM: Final = "residence-permit"
COUNTER: Final = "9"


@dataclass(frozen=True)
class HallStory:
    starts_at: str
    ticket: str
    case: str


def play(base: str) -> HallStory:
    today = day_of(clock.now())
    try:
        return _play(base)
    except StoryBroken:
        if day_of(clock.now()) == today:
            raise
    # tickets and counters end at midnight
    return _play(base)


def _play(base: str) -> HallStory:
    web, hall = Client("web", f"{base}/callback", CLIENT_SECRET), Client("hall", f"{base}/hall/callback", CLIENT_SECRET)
    card = {"id_number": str(PARTICULARS["citizen"].id_number)}
    with step("the citizen begins the form at home"), closing(sign_in(base, web, "citizen", PASSWORD)) as citizen:
        form = citizen.get(f"/api/v1/items/{ITEM}").raise_for_status().json()["example"]
        draft = citizen.post("/api/v1/drafts", json={"item": ITEM, "form": form}).raise_for_status().json()["id"]
    with (
        step("the citizen and the clerk sign in"),
        _browser(base, "/login/start", "citizen") as home,
        _browser(base, "/hall/", "clerk") as counter,
    ):
        with step("the citizen books a time"):
            starts_at = _book(home, draft)
        with step("the citizen checks in"):
            number = _find(r'id="arrived">(\w+)', counter.post("/hall/bookings", data={"person": card["id_number"]}))
        with step("the clerk calls the citizen"):
            ticket = _call(counter, number)
        with step("the citizen's card opens the form"):
            if draft not in counter.post("/hall/visits", data=card).url.path:
                raise LookupError("the card has not opened the draft")
        with step("the clerk files the form"), closing(sign_in(base, hall, "clerk", PASSWORD)) as clerk:
            proof = clerk.post("/api/v1/presence", json=card).raise_for_status().json()
            with closing(exchange(base, hall, clerk, proof["presence_token"])) as visit:
                case = visit.post(f"/api/v1/drafts/{draft}/submission").raise_for_status().json()["number"]
        with step("the clerk ends the visit"):
            counter.post("/hall/queue", data={"action": "finish", "ticket": ticket}).raise_for_status()
    return HallStory(starts_at, number, case)


def _book(home: httpx2.Client, draft: str) -> str:
    # a booking from trying the pages would be in the way
    for earlier in re.findall(r'href="(/bookings/[\w-]+)"', home.get("/bookings").text):
        home.post(f"{earlier}/cancel")
    page = home.get(f"/items/{ITEM}/book?draft={draft}")
    # the first time may pass while it is chosen, and the page then offers the next
    for _ in range(2):
        choice = {name: _find(f'name="{name}" value="([^"]+)"', page) for name in ("hall", "starts_at")}
        page = home.post(page.url, data=choice)
        if page.is_success:
            return choice["starts_at"]
    raise LookupError("no time could be booked")


def _call(counter: httpx2.Client, number: str) -> str:
    """Call people until it is this number's turn, and return its ticket."""
    page = counter.get("/hall/queue")
    own = _find(r'name="counter"[^>]* value="(\d*)"', page) or COUNTER
    page = counter.post("/hall/queue", data={"action": "counter", "counter": own, "lines": number[0]})
    ticket = _find(r'name="ticket" value="([\w-]*)"', page)
    while True:
        page = counter.post("/hall/queue", data={"action": "next", "ticket": ticket})
        ticket = _find(r'name="ticket" value="([\w-]+)"', page.raise_for_status())
        if _find(r'id="called"[^>]*>\s*(\w+)', page) == number:
            return ticket


@contextmanager
def _browser(base: str, start: str, username: str) -> Iterator[httpx2.Client]:
    headers = {"Accept": "text/html", "Origin": base}
    with httpx2.Client(
        base_url=base, headers=headers, follow_redirects=True, trust_env=False, verify=authorities(), timeout=30
    ) as browser:
        browser.post(browser.get(start).url, data={"username": username, "password": PASSWORD}).raise_for_status()
        yield browser


def _find(pattern: str, page: httpx2.Response) -> str:
    found = re.search(pattern, page.text)
    if found is None:
        raise LookupError(f"{page.url.path} ({page.status_code}) does not show {pattern}")
    return found[1]


def print_story(story: HallStory) -> None:
    print(f"  The citizen began a form at home, and booked {story.starts_at[11:16]} at the hall.")
    print(f"  They checked in with their ID card, and were called as {story.ticket}.")
    print(f"  The card opened the form at the counter, and the clerk filed the case {story.case} without typing.")
