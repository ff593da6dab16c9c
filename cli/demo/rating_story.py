"""The demo's story of a bad rating. The department has to answer it and put things right. The rectification only ends
when the citizen says so."""

from __future__ import annotations

from contextlib import closing
from dataclasses import dataclass
from typing import Any

import httpx2
from authlib.integrations.httpx_client import OAuth2Client

from cli.demo import staff_actions, texts
from cli.demo.api_helpers import find_name
from cli.demo.oidc_client import Client, get_name, sign_in
from cli.demo.story_steps import step, wait_until
from services.identity.demo import PARTICULARS

ITEM = "residence-permit"
CITIZEN = "citizen2"
RATING = {"score": 2, "comment": texts.SENT_AROUND}
STEPS = {
    "answer": texts.SORRY,
    "settle": texts.PUT_RIGHT,
}
"""What the department writes to the citizen after the bad rating, by the action with which it is sent."""
EXPECTED = [
    ("case.submitted", "citizen"),
    ("case.accepted", "officer"),
    ("case.approved", "officer"),
    ("case.closed", "officer"),
    ("case.rated", "citizen"),
    ("case.rectification-opened", "citizen"),
    ("case.rectification-verified", "officer"),
    ("case.rectification-answered", "officer"),
    ("case.rectification-settled", "officer"),
    ("case.rectification-closed", "citizen"),
]


@dataclass(frozen=True)
class RatingStory:
    """What happened after the bad rating. `officer` is the name of the person who verified it.

    `asked` is what the department did about the rating (the rectification), at the time when the citizen was asked
    whether this is enough. `ended` is the rectification after the citizen's answer. `history` is the history of the
    case.
    """

    number: str
    officer: str
    asked: dict[str, Any]
    ended: dict[str, Any]
    history: list[dict[str, Any]]


def play(base: str, web: Client, officer: OAuth2Client, password: str) -> RatingStory:
    """Play the story of the bad rating, and return what happened."""
    with step("the citizen signs in"), closing(sign_in(base, web, CITIZEN, password)) as citizen:
        with step("the citizen applies, and the officer approves"):
            number = _be_served(citizen, officer)
        with step("the citizen gives a bad rating"):
            citizen.post(f"/api/v1/cases/{number}/rating", json=RATING).raise_for_status()
            rating = citizen.get(f"/api/v1/cases/{number}/rating").raise_for_status().json()
            path = f"/api/v1/rectifications/{rating['rectification']}"

        def act(person: httpx2.Client, action: str, **fields: str) -> dict[str, Any]:
            payload = {"action": action, **fields}
            return dict(person.post(f"{path}/actions", json=payload).raise_for_status().json())

        with step("the officer verifies the complaint, and answers"):
            name = get_name(base, officer)
            act(officer, "verify")
            for action, note in STEPS.items():
                act(officer, action, note=note)
        with step("the citizen says that they are satisfied"):
            asked = citizen.get(path).raise_for_status().json()
            ended = act(citizen, "satisfied")
        history = wait_until("the history shows the follow-up", lambda: _whole_history(citizen, number))
    return RatingStory(number, name, asked, ended, history)


def _be_served(citizen: httpx2.Client, officer: httpx2.Client) -> str:
    form = citizen.get(f"/api/v1/items/{ITEM}").raise_for_status().json()["example"]
    form |= {"full_name": find_name(CITIZEN), "id_number": PARTICULARS[CITIZEN].id_number}
    filed = citizen.post("/api/v1/cases", json={"item": ITEM, "form": form}).raise_for_status().json()
    number = str(filed["number"])
    staff_actions.hand_in_photo(citizen, number)
    staff_actions.accept(officer, number)
    staff_actions.approve(officer, number)
    return number


def _whole_history(citizen: httpx2.Client, number: str) -> list[dict[str, Any]] | None:
    history = citizen.get(f"/api/v1/cases/{number}/history").raise_for_status().json()["items"]
    return history if [(entry["event"], entry["actor"]) for entry in history] == EXPECTED else None


def print_story(story: RatingStory) -> None:
    print(f"  A citizen rated the case {story.number} with {RATING['score']} of 5, and wrote: {RATING['comment']}")
    print(f"  The officer {story.officer} verified the complaint.")
    for entry in story.asked["history"]:
        if entry["action"] in STEPS:
            print(f"  The department wrote: {entry['text']}")
    print(f"  Asked again at the end, the citizen is {story.ended['outcome']}.")
    print(f"  The case's history shows all {len(story.history)} steps, from the filing to the end of the follow-up.")
