"""The demo's story of a cross-region case. It is filed at a hall in Chengdu and decided in Guang'an, and the citizen
collects the result in Chengdu."""

from __future__ import annotations

from contextlib import closing
from dataclasses import dataclass
from typing import Any

import httpx2

from cli.demo import texts
from cli.demo.oidc_client import Client, exchange, sign_in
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
        closing(sign_in(base, hall, CLERK, password)) as clerk,
        closing(sign_in(base, web, STRANGER, password)) as stranger,
    ):
        number = _file(base, hall, clerk)

        def act(person: httpx2.Client, action: str, **fields: object) -> httpx2.Response:
            payload = {"action": action, **fields}
            return person.post(f"/api/v1/cases/{number}/actions", json=payload, headers={"If-Match": "*"})

        act(clerk, "pass_on", papers=PAPER_DOCUMENTS, note=texts.BY_COURIER).raise_for_status()
        refused = act(stranger, "receive_papers").status_code
        for action in ("receive_papers", "accept", "approve", "pass_on"):
            act(officer, action).raise_for_status()
        act(clerk, "receive_papers").raise_for_status()
        act(clerk, "deliver", way="counter").raise_for_status()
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
    case = story.case
    print(
        f"\nCase {story.number}: filed at {case['filed_hall']}, decided by {case['department']} in {case['region']}\n"
    )
    for entry in story.trail:
        details = entry.get("details") or {}
        hands = f"{details.get('giver', 'applicant')} -> {details.get('taker', entry.get('hall'))}"
        print(f"  {entry['event']:<24}{entry['actor']:<9}{hands:<36}{_describe(entry, details)}")
    print(
        f"\n  An officer in Chengdu tried to act and was refused ({story.refused})."
        " The citizen got the result at the counter there."
    )


def _describe(entry: dict[str, Any], details: dict[str, Any]) -> str:
    papers = [f"{paper['copies']} {paper['form']} of {paper['document']}" for paper in details.get("papers", ())]
    checks = [f"identity: {check}" for check in details.get("checks", ())]
    return "; ".join([*checks, *papers, *([entry["note"]] if entry["note"] else [])])
