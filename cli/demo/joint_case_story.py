"""The demo's story of a joint case (combined application): a child is born, and the parents fill in one form for three
departments. The departments work at the same time, and one of them refuses its part."""

from __future__ import annotations

import base64
from contextlib import closing
from dataclasses import dataclass
from typing import Any

import httpx2

from cli.demo import staff_actions, texts
from cli.demo.oidc_client import Client, sign_in
from cli.demo.story_steps import step

ITEM = "birth"
REGISTRATION, INSURANCE, CARD = "birth-registration", "newborn-insurance", "newborn-social-card"
CARDS = "parents-identity-cards"
OFFICERS = {REGISTRATION: "officer", INSURANCE: "officer3", CARD: "officer4"}
_SCAN = base64.b64decode(
    "iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mNkYPhfDwAChwGA60e6kgAAAABJRU5ErkJggg=="
)
"""An image of one grey pixel, which the demo uploads instead of a scan of the parents' identity cards."""


@dataclass(frozen=True)
class JointStory:
    """What happened to the combined application.

    `before` has the state of each of its parts right after filing, and `whole` is the application at the end, as the
    applicant reads it. `files` has the file of the parents' cards that each of two departments sees, to show that it is
    the same one.
    """

    number: str
    before: dict[str, str]
    whole: dict[str, Any]
    files: dict[str, list[str]]


def play(base: str, web: Client, citizen: httpx2.Client, officer: httpx2.Client, password: str) -> JointStory:
    """Play the story of the combined application, and return what happened.

    The citizen sends one form and one file. One department refuses the insurance, and another approves the registration
    of the child. The platform then starts the third part, the social security card, which needs the registration.
    """
    with step("the parents file the combined application"):
        filed = _file(citizen)
    number = filed["number"]
    with (
        step("the officers of the other two departments sign in"),
        closing(sign_in(base, web, OFFICERS[INSURANCE], password)) as insurer,
        closing(sign_in(base, web, OFFICERS[CARD], password)) as maker,
    ):
        numbers = _numbers(filed)
        with step("two departments read the parents' identity cards"):
            files = {
                item: _files(reader, numbers[item]) for item, reader in ((REGISTRATION, officer), (INSURANCE, insurer))
            }
        with step("an officer refuses the insurance"):
            _refuse(insurer, numbers[INSURANCE], texts.INSURED_ALREADY)
        with step("an officer approves the registration"):
            _approve(officer, numbers[REGISTRATION], texts.REGISTERED)
        with step("an officer approves the social security card"):
            _approve(maker, _numbers(_read(citizen, number))[CARD], texts.CARD_MADE)
    with step("the parents read the decisions"):
        return JointStory(number, _states(filed), _read(citizen, number), files)


def _file(citizen: httpx2.Client) -> dict[str, Any]:
    """Save a draft, upload the scan to it once, and file the application with both. Return the filed application."""
    form = citizen.get(f"/api/v1/items/{ITEM}").raise_for_status().json()["example"]
    draft = citizen.post("/api/v1/drafts", json={"item": ITEM, "form": form}).raise_for_status().json()["id"]
    scan = {"file": ("cards.png", _SCAN, "image/png")}
    citizen.post(f"/api/v1/drafts/{draft}/documents?document={CARDS}", files=scan).raise_for_status()
    filing = citizen.post(
        "/api/v1/joint-cases", json={"item": ITEM, "form": form}, headers={"Idempotency-Key": draft}
    ).raise_for_status()
    return dict(filing.json())


def _approve(officer: httpx2.Client, number: str, note: str) -> None:
    staff_actions.accept(officer, number)
    staff_actions.approve(officer, number, note)


def _refuse(officer: httpx2.Client, number: str, note: str) -> None:
    staff_actions.accept(officer, number)
    staff_actions.act(officer, number, "refuse", note=note).raise_for_status()


def _read(citizen: httpx2.Client, number: str) -> dict[str, Any]:
    return dict(citizen.get(f"/api/v1/joint-cases/{number}").raise_for_status().json())


def _files(reader: httpx2.Client, number: str) -> list[str]:
    """Return the ids of the files with the parents' cards, as an officer reads them in the case of one department."""
    documents = reader.get(f"/api/v1/cases/{number}/documents").raise_for_status().json()["asked"]
    return [file["id"] for document in documents if document["code"] == CARDS for file in document["files"]]


def _numbers(whole: dict[str, Any]) -> dict[str, str]:
    return {part["item"]: part["number"] for part in whole["parts"]}


def _states(whole: dict[str, Any]) -> dict[str, str]:
    return {part["item"]: part["state"] for part in whole["parts"]}


def print_story(story: JointStory) -> None:
    print(f"  After a birth, the parents filled in one form. That is the combined application {story.number}.")
    notes = {entry["item"]: entry["note"] for entry in story.whole["history"] if entry["note"]}
    for part in story.whole["parts"]:
        waited = " waited for the registration, and then" if story.before[part["item"]] == "waiting" else ""
        print(f'  The part "{part["item_name"]["en"]}"{waited} was {part["state"]}.')
        if note := notes.get(part["item"]):
            print(f"    The note says: {note}")
    files = {file for each in story.files.values() for file in each}
    print(f"  The parents handed in their identity cards once: {len(story.files)} departments read {len(files)} file.")
    print(f"  They see everything on the page of the application {story.number}.")
