"""A letter on a running platform, from the address that a clerk types to the officer who prints it."""

from __future__ import annotations

import io
import re

import httpx2
import pytest
from pypdf import PdfReader

from cli.demo.stories import ITEM
from services.identity.demo import PARTICULARS
from tests.support.browsers.page_client import browsing
from tests.support.servers.processes import wait_until

pytestmark = pytest.mark.slow

PATH = "/department/letters"
ADDRESS = {
    "addressee": "林雨桐",
    "street": "人民路12号",
    "region": "四川省广安市广安区",
    "postal_code": "638000",
    "country": "CN",
}


@pytest.fixture(scope="module")
def base(platform):
    return platform.environment["ONEHALL_BASE_URL"]


def letter_about(people, number: str) -> dict[str, str] | None:
    sent = people.sign_in("citizen2").get("/api/v1/deliveries", params={"case": number}).raise_for_status().json()
    return next((each for each in sent["items"] if each["channel"] == "letter"), None)


def test_a_letter_goes_where_a_clerk_has_noted_and_is_printed_and_posted(base, people):
    with browsing(base, "clerk", "/hall/login") as clerk:
        clerk.post("/hall/visits", data={"id_number": str(PARTICULARS["citizen2"].id_number)}).raise_for_status()
        saved = clerk.post("/hall/visit/postal-address", data=ADDRESS)
        assert "Your address is saved." in saved.text
    citizen = people.sign_in("citizen2")
    chosen = citizen.get("/api/v1/preferences").raise_for_status().json()
    assert "letter" in chosen["offered"]
    by_letter = {"locale": "en", "channels": ["inbox", "mail"], "topics": {"progress": ["letter"]}}
    citizen.put("/api/v1/preferences", json=by_letter).raise_for_status()
    number = people.file("citizen2", ITEM).json()["number"]
    wait_until("the letter waits for its printing", lambda: is_at(people, number, "printing"))
    with browsing(base, "officer", f"/login/start?next={PATH}") as officer:
        print_and_post(people, officer, number)


def is_at(people, number: str, reason: str) -> bool:
    letter = letter_about(people, number)
    return letter is not None and letter["reason"] == reason


def print_and_post(people, officer: httpx2.Client, number: str) -> None:
    assert number in officer.get(PATH).text
    prepared = officer.post(f"{PATH}/batches").text
    assert is_at(people, number, "printed")
    [pdf_path, *_] = re.findall(rf'href="({PATH}/batches/[0-9a-f-]+/letters\.pdf)"', prepared)
    pages = [page.extract_text() for page in PdfReader(io.BytesIO(officer.get(pdf_path).content)).pages]
    [mine] = [page for page in pages if number in page]
    for part in (ADDRESS["addressee"], ADDRESS["postal_code"], f"/cases/{number}", "Civic Centre hall"):
        assert part in mine
    officer.post(pdf_path.replace("letters.pdf", "posted")).raise_for_status()
    letter = letter_about(people, number)
    assert letter is not None
    assert letter["status"] == "sent"
    returned = {"letter": re.findall(r"[0-9A-F]{4}(?:-[0-9A-F]{4}){2}", mine)[0], "reason": "moved"}
    assert "The return was recorded." in officer.post(f"{PATH}/returned", data=returned).text
    assert is_at(people, number, "undelivered moved")
