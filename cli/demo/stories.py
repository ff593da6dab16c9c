"""Plays the stories of `onehall demo play` on a running platform, and prints each one as it ends.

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
from collections.abc import Callable, Iterator
from contextlib import ExitStack, closing
from dataclasses import dataclass
from typing import Any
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
    staff_actions,
    texts,
)
from cli.demo.api_helpers import find_name
from cli.demo.cross_region_story import CrossRegionStory
from cli.demo.department_programs import BROKER_VARIABLE, Program
from cli.demo.joint_case_story import JointStory
from cli.demo.mailbox import Mailbox
from cli.demo.oidc_client import Client, exchange, get_access_token, introspect, sign_in, sign_in_device
from cli.demo.rating_story import RatingStory
from cli.demo.story_steps import WAIT_SECONDS, StoryBroken, step, wait_until, waited_in_vain
from services.identity.demo import PARTICULARS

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
_HISTORY_SENTENCES = {
    "case.submitted": "A clerk read the citizen's ID card at the counter, and filed the application for them.",
    "case.accepted": "The clerk accepted it.",
    "case.correction-requested": "An officer asked for a correction on the web.",
    "case.corrected": "The citizen sent the correction with the app.",
    "case.approved": "The officer approved the application.",
    "case.closed": "That closed the case.",
    "case.rated": "The citizen signed in to a kiosk with their phone, and rated the service.",
}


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
    """Play all stories of the demo, and print each as it ends. Exit with an error at the first step that fails."""
    base = os.environ["ONEHALL_BASE_URL"]
    story = _tell("One case in four channels", play_story, print_story, base)
    _tell("One form for three departments", play_joint_case, joint_case_story.print_story, base)
    _tell("One case in two regions", play_cross_region, cross_region_story.print_story, base)
    _tell("A bad rating", play_bad_rating, rating_story.print_story, base)
    _tell("A visit to the hall", hall_story.play, hall_story.print_story, base)
    _tell("External logins", external_login_story.play, external_login_story.print_story, base)
    _print_summary(story)


def _tell[T](title: str, play_one: Callable[[str], T], print_one: Callable[[T], None], base: str) -> T:
    # a pipe would hold the text back until the demo ends
    print(f"\n{title}\n", flush=True)
    try:
        story = play_one(base)
    except StoryBroken as error:
        sys.exit(f'The demo has stopped in the story "{title}". {error} `onehall status` shows what is down.')
    print_one(story)
    sys.stdout.flush()
    return story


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
    with ExitStack() as opened:
        phone = opened.enter_context(httpx2.Client(timeout=30, trust_env=False, verify=authorities()))
        with step("the clerk, the officer and the citizen sign in"):
            cast = Cast(
                base=base,
                hall=hall,
                clerk=opened.enter_context(closing(sign_in(base, hall, "clerk", PASSWORD))),
                officer=opened.enter_context(closing(sign_in(base, web, "officer", PASSWORD))),
                at_home=opened.enter_context(closing(sign_in(base, web, "citizen", PASSWORD))),
                app=opened.enter_context(closing(sign_in(base, app, "citizen", PASSWORD, phone))),
                phone=phone,
            )
        with step("the department subscribes to its events"), program.subscribe_temporarily() as subscription:
            return _play_with(cast, subscription)


def play_joint_case(base: str) -> JointStory:
    web = Client("web", f"{base}/callback", SECRET)
    with closing(_sign_in_on_web(base, "officer")) as officer, closing(_sign_in_on_web(base, "citizen")) as citizen:
        return joint_case_story.play(base, web, citizen, officer, PASSWORD)


def play_cross_region(base: str) -> CrossRegionStory:
    web = Client("web", f"{base}/callback", SECRET)
    hall = Client("hall", f"{base}/hall/callback", SECRET)
    with closing(_sign_in_on_web(base, "officer")) as officer:
        return cross_region_story.play(base, web, hall, officer, PASSWORD)


def play_bad_rating(base: str) -> RatingStory:
    web = Client("web", f"{base}/callback", SECRET)
    with closing(_sign_in_on_web(base, "officer")) as officer:
        return rating_story.play(base, web, officer, PASSWORD)


def _sign_in_on_web(base: str, username: str) -> OAuth2Client:
    with step(f"the {username} signs in"):
        return sign_in(base, Client("web", f"{base}/callback", SECRET), username, PASSWORD)


def _play_with(cast: Cast, subscription: str) -> Story:
    """Play the demo's first story, from the filing at the counter to the rating at a kiosk, and return what
    happened."""
    mails = Mailbox(state_folder() / "mail", only_new=True)
    with step("the clerk files the application"):
        form = cast.at_home.get(f"/api/v1/items/{ITEM}").raise_for_status().json()["example"]
        form |= {"full_name": find_name("citizen"), "id_number": PARTICULARS["citizen"].id_number}
        number, exchanged = _file_at_the_counter(cast, form)

    with step("the clerk accepts the application"):
        staff_actions.accept(cast.clerk, number)
    with step("the officer asks for a correction"):
        request = {"note": texts.UPLOAD_PHOTO, "missing": [{"document": "photo"}]}
        staff_actions.act(cast.officer, number, "request_correction", **request).raise_for_status()
    # wait for the email before sending the correction, because it is not sent if the correction has already arrived
    wait_until("the citizen gets the email about the correction", lambda: _subjects(mails, number, 3))
    with step("the citizen sends the correction"):
        staff_actions.hand_in_photo(cast.app, number)
        staff_actions.act(cast.app, number, "correct", form=form).raise_for_status()
    with step("the officer approves"):
        staff_actions.approve(cast.officer, number, texts.PERMIT_READY)
    with step("the citizen rates at a kiosk"):
        rating = _rate_at_a_kiosk(cast, number)
    return Story(
        number=number,
        exchanged=exchanged,
        rating=rating,
        history=wait_until("the history shows every action", lambda: _whole_history(cast.app, number)),
        inbox=wait_until("the approval reaches the citizen's inbox", lambda: _inbox_of(cast.app, number)),
        mails=wait_until("the citizen gets all five emails", lambda: _subjects(mails, number, 5)),
        received=_receive_every_event(cast.base, subscription, number),
        accesses=wait_until("the access log shows the visit", lambda: _access_log_of(cast.at_home)),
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


def _receive_every_event(base: str, subscription: str, number: str) -> list[dict[str, Any]]:
    name = "the department receives every event"
    expected = [event for event, _, _ in EXPECTED]
    with step(name):
        received = list(_received_by_department(base, subscription, number))
        types = [event["type"] for event in received]
        if expected[-1] not in types:
            raise waited_in_vain(name)
        if types != expected:
            raise LookupError(f"it has received {', '.join(types)}")
    return received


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
    # its log would interrupt the story
    pipe = subprocess.PIPE
    with subprocess.Popen(command, env=environment, stdout=pipe, stderr=pipe, text=True) as subscriber:
        timer = threading.Timer(WAIT_SECONDS, subscriber.terminate)
        timer.start()
        try:
            for line in subscriber.stdout or ():
                event = json.loads(line)
                if event["subject"] == number:
                    yield event
                if (event["subject"], event["type"]) == (number, "case.rated"):
                    return
            log = subscriber.communicate()[1].splitlines()
            if subscriber.returncode > 0 and log:
                raise LookupError(log[-1])
        finally:
            timer.cancel()
            subscriber.terminate()


def print_story(story: Story) -> None:
    print(f"  The case {story.number} has one history for all channels:")
    for entry in story.history:
        print(f"    {entry['sequence']}. {_HISTORY_SENTENCES[entry['event']]}")
        if entry["note"]:
            print(f"       The note says: {entry['note']}")
    print(f"  The rating is {story.rating['score']} of 5.")
    print(f"  The citizen has {len(story.inbox)} messages about the case in their inbox, and got these emails:")
    for subject in story.mails:
        print(f"    {subject}")
    print("  The citizen's access log shows that a clerk has read their card, and has acted for them.")
    print(f"  The department's own system received these {len(story.received)} events, in this order:")
    print(f"    {', '.join(event['type'] for event in story.received)}")
