"""Plays the stories of `onehall demo play` on a running platform, and prints what happened.

In the first story, a citizen uses all four channels for one case. At a counter, a clerk reads the citizen's card and
files the application. An officer asks for a correction, and the citizen sends it with the app. At the end the citizen
signs in to a kiosk by phone and rates the service, and then reads in a browser who has viewed their data.

More stories follow: a combined application to several departments (`joint_case_story`), a case that two regions share
(`cross_region_story`), a bad rating that the department deals with (`rating_story`), and people who sign in with the
logins that they have (`demo_external_logins`).
"""

from __future__ import annotations

import json
import os
import subprocess
import sys
import threading
import time
from collections.abc import Callable, Iterator
from contextlib import closing
from dataclasses import dataclass
from typing import Any, TypeVar
from urllib.parse import urlsplit

import httpx2
from authlib.integrations.httpx_client import OAuth2Client

from chassis.net.ca_bundle import authorities
from chassis.util.state_folder import state_folder
from cli.demo import (
    cross_region_story,
    external_login_story,
    hall_story,
    joint_case_story,
    rating_story,
    texts,
)
from cli.demo.cross_region_story import CrossRegionStory
from cli.demo.department_programs import BROKER_VARIABLE, Program
from cli.demo.joint_case_story import JointStory
from cli.demo.mailbox import Mailbox
from cli.demo.oidc_client import Client, SignInFailed, exchange, get_access_token, introspect, sign_in, sign_in_device
from cli.demo.rating_story import RatingStory
from onehall.departments.errors import BusError
from services.identity.demo import PARTICULARS

T = TypeVar("T")

ITEM = "residence-permit"
DEPARTMENT = "civil-affairs"
PASSWORD = "onehall-demo"  # noqa: S105  the demo accounts exist in local runs only
SECRET = "onehall-demo-secret"  # noqa: S105
EXPECTED = [
    ("case.submitted", "hall", "clerk"),
    ("case.accepted", "hall", "clerk"),
    ("case.correction-requested", "web", "officer"),
    ("case.corrected", "app", "citizen"),
    ("case.approved", "web", "officer"),
    ("case.closed", "web", "officer"),
    ("case.rated", "kiosk", "citizen"),
]
EXPECTED_ACCESSES = {("clerk", "hall", "look-up", "counter"), ("clerk", "hall", "identity", "counter")}
"""Entries that the citizen's access log must have from the time before the case was filed. The clerk has read the
citizen's card, and got a token to act for the citizen. Each entry is (role, channel, data, purpose)."""
KIOSK = "One-stop hall, kiosk 3"
_WAIT_TIMEOUT_SECONDS = 30


class StoryBroken(Exception):
    """Something that the demo's story promises did not happen. The argument says what it was."""


@dataclass(frozen=True)
class Story:
    """What happened to the case of the demo's first story: its history, the messages and emails to the citizen, the
    rating, the events that the department received, the token at the counter, and the citizen's access log."""

    number: str
    history: list[dict[str, Any]]
    inbox: list[dict[str, Any]]
    mails: list[str]
    rating: dict[str, Any]
    received: list[dict[str, Any]]
    exchanged: dict[str, Any]
    accesses: list[dict[str, Any]]


@dataclass(frozen=True)
class Cast:
    """The people of the demo's first story, each signed in over their own channel. `hall` is the OAuth client of the
    application at the counter."""

    base: str
    hall: Client
    clerk: OAuth2Client
    officer: OAuth2Client
    at_home: OAuth2Client
    app: OAuth2Client
    phone: httpx2.Client


def play() -> None:
    """Play all stories of the demo and print them. Exit with an error if something did not happen as expected."""
    base = os.environ["ONEHALL_BASE_URL"]
    try:
        story = play_story(base)
        birth, abroad = play_departments(base)
        rated = play_bad_rating(base)
        visit = hall_story.play(base)
        signed_in = external_login_story.play(base)
    except (StoryBroken, BusError, SignInFailed, LookupError, httpx2.HTTPError) as error:
        sys.exit(f"the demo has failed: {error}")
    print_story(story)
    joint_case_story.print_story(birth)
    cross_region_story.print_story(abroad)
    rating_story.print_story(rated)
    hall_story.print_story(visit)
    external_login_story.print_story(signed_in)
    _print_summary(story)


def _print_summary(story: Story) -> None:
    print("\nThe demo is complete. All its stories ran as expected:\n")
    print(f"  Case {story.number} went through the counter, the web, the app and a kiosk.")
    print(f"  Its department received all {len(story.received)} events, in order.")
    print("  Three departments decided one joint application.")
    print("  A case was filed in one region, and decided in another.")
    print("  A department followed up a bad rating.")
    print("  A visitor was called to a counter.")
    print("  Two people signed in with external logins.")
    print("\nTo send such requests yourself, follow docs/quick-start.md.")


def play_story(base: str) -> Story:
    web = Client("web", f"{base}/callback", SECRET)
    hall = Client("hall", f"{base}/hall/callback", SECRET)
    app = Client("app", "http://127.0.0.1:9777/callback")
    program = Program(DEPARTMENT, base, os.environ[BROKER_VARIABLE], SECRET)
    with (
        program.subscribe_temporarily() as subscription,
        httpx2.Client(trust_env=False, verify=authorities()) as phone,
        closing(sign_in(base, hall, "clerk", PASSWORD)) as clerk,
        closing(sign_in(base, web, "officer", PASSWORD)) as officer,
        closing(sign_in(base, web, "citizen", PASSWORD)) as at_home,
        closing(sign_in(base, app, "citizen", PASSWORD, phone)) as on_the_phone,
    ):
        return _play_with(Cast(base, hall, clerk, officer, at_home, on_the_phone, phone), subscription)


def play_departments(base: str) -> tuple[JointStory, CrossRegionStory]:
    """Play the story of a combined application to several departments, and that of a case that two regions share."""
    web = Client("web", f"{base}/callback", SECRET)
    hall = Client("hall", f"{base}/hall/callback", SECRET)
    with (
        closing(sign_in(base, web, "officer", PASSWORD)) as officer,
        closing(sign_in(base, web, "citizen", PASSWORD)) as citizen,
    ):
        birth = joint_case_story.play(base, web, citizen, officer, PASSWORD)
        return birth, cross_region_story.play(base, web, hall, officer, PASSWORD)


def play_bad_rating(base: str) -> RatingStory:
    web = Client("web", f"{base}/callback", SECRET)
    with closing(sign_in(base, web, "officer", PASSWORD)) as officer:
        return rating_story.play(base, web, officer, PASSWORD, _wait)


def _play_with(cast: Cast, subscription: str) -> Story:
    """Play the demo's first story, from the filing at the counter to the rating at a kiosk, and return what
    happened."""
    mails = Mailbox(state_folder() / "mail", only_new=True)
    form = cast.at_home.get(f"/api/v1/items/{ITEM}").raise_for_status().json()["example"]
    number, exchanged = _file_at_the_counter(cast, form)

    def act(person: httpx2.Client, action: str, **fields: object) -> None:
        person.post(f"/api/v1/cases/{number}/actions", json={"action": action, **fields}).raise_for_status()

    act(cast.clerk, "accept")
    act(cast.officer, "request_correction", note=texts.UNREADABLE)
    # wait for the email before sending the correction, because it is not sent if the correction has already arrived
    _wait("the email that asks for a correction", lambda: _subjects(mails, number, 3))
    act(cast.app, "correct", form=form)
    act(cast.officer, "approve", note=texts.PERMIT_READY)
    return Story(
        number=number,
        exchanged=exchanged,
        rating=_rate_at_a_kiosk(cast, number),
        history=_wait("the whole history", lambda: _whole_history(cast.app, number)),
        inbox=_wait("the messages in the inbox", lambda: _inbox_of(cast.app, number)),
        mails=_wait("the emails", lambda: _subjects(mails, number, 5)),
        received=list(_received_by_department(cast.base, subscription, number)),
        accesses=_wait("the access log", lambda: _access_log_of(cast.at_home)),
    )


def _file_at_the_counter(cast: Cast, form: dict[str, Any]) -> tuple[str, dict[str, Any]]:
    """Let the clerk read the citizen's card and file the application in the citizen's name, with a token for this.

    Return the case's number, and the result of the token's introspection.
    """
    card = {"id_number": PARTICULARS["citizen"].id_number}
    proof = cast.clerk.post("/api/v1/presence", json=card).raise_for_status().json()
    with closing(exchange(cast.base, cast.hall, cast.clerk, proof["presence_token"])) as for_the_citizen:
        filed = for_the_citizen.post("/api/v1/cases", json={"item": ITEM, "form": form}).raise_for_status()
        return filed.json()["number"], introspect(cast.base, cast.hall, get_access_token(for_the_citizen))


def _rate_at_a_kiosk(cast: Cast, number: str) -> dict[str, Any]:
    """Sign the citizen in to a kiosk and rate the service there. The kiosk shows a code, and the citizen confirms the
    sign-in on their phone. Return the rating."""
    with closing(sign_in_device(cast.base, Client("kiosk"), KIOSK, cast.phone)) as kiosk:
        rating = kiosk.post(f"/api/v1/cases/{number}/rating", json={"score": 5, "comment": texts.NO_QUEUE})
        return dict(rating.raise_for_status().json())


def _access_log_of(person: httpx2.Client) -> list[dict[str, Any]] | None:
    """Return the newest entries of the person's access log, as far back as the entries from the counter
    (`EXPECTED_ACCESSES`). Return None while those entries are missing.

    If somebody reads the same data again within ten minutes, there is no new entry. So when the demo is played a second
    time, the entries from the counter may be older than others.
    """
    items: list[dict[str, Any]] = []
    params: dict[str, str | int] | None = {"limit": 100}
    while params is not None:
        page = person.get("/api/v1/access-log", params=params).raise_for_status().json()
        items += page["items"]
        if {
            (access["role"], access["channel"], access["what"], access["purpose"]) for access in items
        } >= EXPECTED_ACCESSES:
            return items
        params = {"limit": 100, "cursor": page["next"]} if page["next"] else None
    return None


def _whole_history(person: httpx2.Client, number: str) -> list[dict[str, Any]] | None:
    history = person.get(f"/api/v1/cases/{number}/history").raise_for_status().json()["items"]
    steps = [(entry["event"], entry["channel"], entry["actor"]) for entry in history]
    return history if steps == EXPECTED else None


def _inbox_of(person: httpx2.Client, number: str) -> list[dict[str, Any]] | None:
    entries = person.get("/api/v1/inbox").raise_for_status().json()["items"]
    mine = [entry for entry in entries if entry["number"] == number]
    return mine if "case.approved" in {entry["event"] for entry in mine} else None


def _subjects(mails: Mailbox, number: str, count: int) -> list[str] | None:
    """Return the subjects of the emails about this case, or None while there are fewer than `count`. In the end there
    are five: the case was filed, was accepted, needs a correction, was corrected, and was approved."""
    mine = [mail.subject for mail in mails.read() if number in mail.text]
    return mine if len(mine) >= count else None


def _received_by_department(base: str, subscription: str, number: str) -> Iterator[dict[str, Any]]:
    """Run the department's own subscriber and yield the events of this case that it receives, until the last one has
    arrived. The subscriber signs in as the department's own client."""
    uri = os.environ[BROKER_VARIABLE]
    command = [sys.executable, "-m", "onehall.departments", "--department", DEPARTMENT, "--subscription", subscription]
    client = {"ISSUER": base, "CLIENT_ID": f"dept-{DEPARTMENT}", "CLIENT_SECRET": SECRET}
    # with an account in the URL, no token is used: the developer's own broker may have one account for all clients, and
    # may not accept tokens
    credentials = {} if urlsplit(uri).username else {f"ONEHALL_{name}": value for name, value in client.items()}
    environment = os.environ | credentials | {"ONEHALL_AMQP_URI": uri}
    with subprocess.Popen(command, env=environment, stdout=subprocess.PIPE, text=True) as subscriber:
        timer = threading.Timer(_WAIT_TIMEOUT_SECONDS, subscriber.terminate)
        timer.start()
        try:
            for line in subscriber.stdout or ():
                event = json.loads(line)
                if event["subject"] == number:
                    yield event
                if (event["subject"], event["type"]) == (number, "case.rated"):
                    return
        finally:
            timer.cancel()
            subscriber.terminate()


def _wait(what: str, poll: Callable[[], T | None]) -> T:
    deadline = time.monotonic() + _WAIT_TIMEOUT_SECONDS
    while time.monotonic() < deadline:
        found = poll()
        if found is not None:
            return found
        time.sleep(0.1)
    raise StoryBroken(f"still missing after {_WAIT_TIMEOUT_SECONDS} s: {what}")


def print_story(story: Story) -> None:
    print(f"\nCase {story.number}: one history for all channels\n")
    for entry in story.history:
        print(
            f"  {entry['sequence']}  {entry['event']:<28}{entry['channel']:<7}{entry['actor']:<9}{entry['note'] or ''}"
        )
    print("\nEmails to the citizen")
    for subject in story.mails:
        print(f"  {subject}")
    acting = "the clerk" if story.exchanged.get("act") else "nobody"
    print(f"\nThe token at the counter: for the citizen, used by {acting}, channel {story.exchanged['channel']}")
    print("Who viewed the citizen's data last, as the citizen sees it")
    for access in story.accesses[:5]:
        print(f"  {access['role']:<9}{access['channel'] or '':<7}{access['what']:<12}{access['purpose']}")
    print(f"\nMessages in the citizen's inbox: {len(story.inbox)}")
    print(f"Rating: {story.rating['score']} of 5")
    print(f"\nEvents that the program of {DEPARTMENT} received")
    for event in story.received:
        print(f"  {event['sequence']}  {event['type']}")
    if [event["type"] for event in story.received] != [event for event, _, _ in EXPECTED]:
        sys.exit("the department did not get an event for each step")
