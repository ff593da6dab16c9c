"""The demo's story of a cross-region case. It is filed at a hall in Chengdu and decided in Guang'an, and the citizen
collects the result in Chengdu."""

from __future__ import annotations

from contextlib import closing
from dataclasses import dataclass
from http import HTTPStatus
from typing import Any

import httpx2

from cli.demo import staff_actions, texts
from cli.demo.oidc_client import Client, exchange, sign_in
from cli.demo.story_steps import step
from services.identity.demo import PARTICULARS

ITEM = "birth-registration"
CLERK, STRANGER = "clerk2", "officer5"
"""The user names of a clerk and an officer, who both work at the hall in Chengdu. The clerk accepts the documents
there. The officer may not decide this case, because it is decided in Guang'an."""
PAPER_DOCUMENTS = [
    {"document": "parents-identity-cards", "form": "copy", "copies": 2},
    {"document": "household-register", "form": "original"},
]


@dataclass(frozen=True)
class CrossRegionStory:
    """What happened to the case that two regions share.

    `trail` has the entries of the case's history that say who passed documents or the result to whom. `refused` is the
    HTTP status that the officer in Chengdu got, who may not act on this case.
    """

    number: str
    trail: list[dict[str, Any]]
    refused: int
    case: dict[str, Any]


def play(base: str, web: Client, hall: Client, officer: httpx2.Client, password: str) -> CrossRegionStory:
    with (
        step("the staff in Chengdu sign in"),
        closing(sign_in(base, hall, CLERK, password)) as clerk,
        closing(sign_in(base, web, STRANGER, password)) as stranger,
    ):
        with step("the clerk in Chengdu files the application"):
            number = _file(base, hall, clerk)

        def act(person: httpx2.Client, action: str, **fields: object) -> httpx2.Response:
            payload = {"action": action, **fields}
            return person.post(f"/api/v1/cases/{number}/actions", json=payload, headers={"If-Match": "*"})

        with step("the clerk sends the papers to Guang'an"):
            act(clerk, "pass_on", papers=PAPER_DOCUMENTS, note=texts.BY_COURIER).raise_for_status()
        with step("an officer in Chengdu tries to act, and is refused"):
            refused = act(stranger, "receive_papers").status_code
        with step("the officer in Guang'an approves, and sends the result back"):
            act(officer, "receive_papers").raise_for_status()
            staff_actions.accept(officer, number)
            staff_actions.approve(officer, number)
            act(officer, "pass_on").raise_for_status()
        with step("the clerk hands the result over"):
            act(clerk, "receive_papers").raise_for_status()
            act(clerk, "deliver", way="counter").raise_for_status()
        with step("the clerk reads the history"):
            history = clerk.get(f"/api/v1/cases/{number}/history").raise_for_status().json()["items"]
            case = clerk.get(f"/api/v1/cases/{number}").raise_for_status().json()
    return CrossRegionStory(number, [entry for entry in history if _is_of_trail(entry)], refused, case)


def _file(base: str, hall: Client, clerk: Any) -> str:
    """Let the clerk in Chengdu read the citizen's card and file the application for the citizen. Return the case's
    number."""
    form = clerk.get(f"/api/v1/items/{ITEM}").raise_for_status().json()["example"]
    card = {"id_number": PARTICULARS["citizen"].id_number}
    proof = clerk.post("/api/v1/presence", json=card).raise_for_status().json()
    with closing(exchange(base, hall, clerk, proof["presence_token"])) as for_the_citizen:
        filed = for_the_citizen.post("/api/v1/cases", json={"item": ITEM, "form": form}).raise_for_status()
        return str(filed.json()["number"])


def _is_of_trail(entry: dict[str, Any]) -> bool:
    details = entry.get("details") or {}
    return entry["event"] == "case.submitted" or "giver" in details


def print_story(story: CrossRegionStory) -> None:
    print(f"  A clerk in Chengdu checked the citizen's ID card, and filed the case {story.number} for Guang'an.")
    print("  The clerk sent the papers there by courier.")
    outcome = "was refused" if story.refused == HTTPStatus.FORBIDDEN else f"got the HTTP status {story.refused}"
    print(f"  An officer in Chengdu tried to act on the case, and {outcome}.")
    print(f"  An officer in Guang'an received the papers, {story.case['decision']} the case, and sent the result back.")
    print("  The citizen collected it at the counter in Chengdu.")
    print(f"  The case's history records each of these {len(story.trail)} handovers.")
