"""Told: whoever must act next has a message that says what to do, by a channel that they have, and finds it in their
own list. `findings.py` shows how a story calls this check."""

from __future__ import annotations

import re
from collections.abc import Iterator
from dataclasses import dataclass

from tests.journeys.browser import Browser, Page
from tests.journeys.city import City
from tests.journeys.findings import Finding
from tests.journeys.messages import Message, list_inbox, list_mails, list_texts, read_time
from tests.journeys.model import Person
from tests.journeys.page_parts import read_present


@dataclass(frozen=True)
class Duty:
    """What somebody has to do next. The patterns are the test's own words, and come from no catalogue."""

    person: Person
    about: str
    """What an email and an inbox entry must name, such as the number of the case. A text message need not."""
    says: str
    """A pattern for the words that say what to do."""
    target: str = ""
    """A pattern for the URLs of the links and buttons that lead to the deed. News that asks for nothing has none."""
    since: float = 0
    """Messages from before this `time.time()` do not count."""
    text_says: str = ""
    """The pattern for a text message, if that says less."""
    own_list: str = "/"
    """The page on which somebody who can sign in finds `target`, if any has to list it."""
    receipt_code: str = ""
    """The progress code of somebody who has a receipt. `about` is then the number of its case."""


def check_told(city: City, duty: Duty) -> Iterator[Finding]:
    person = duty.person
    if person.has_email or person.has_mobile:
        yield from _check_message(city, duty)
    else:
        yield _check_letter_or_call(city, duty)
    if person.can_sign_in:
        inbox = _list_recent(list_inbox(city, person), duty)
        yield Finding("told.inbox", bool(_select(inbox, duty)), _describe(duty, inbox))
    if person.can_sign_in and duty.target and duty.own_list:
        page = open_own_browser(city, person).get(duty.own_list)
        is_listed = any(re.search(duty.target, url) for url in page.targets)
        yield Finding("told.list", is_listed, f"{person.username} finds no {duty.target}: {page}")
    if duty.receipt_code:
        progress = read_present(open_progress(city, duty.receipt_code))
        yield Finding("told.receipt", bool(re.search(duty.says, progress)), f"no {duty.says} in {progress}")


def find_message(city: City, duty: Duty) -> Message | None:
    """Return the newest email about the duty, or else the newest text message. Some read only WeChat."""
    if duty.person.read_chat:
        return next(reversed(_select(duty.person.read_chat(), duty)), None)
    found = _select(_list_recent(list_mails(city, duty.person), duty), duty)
    if not found:
        texts = _list_recent(list_texts(city, duty.person), duty)
        found = [text for text in texts if re.search(duty.text_says or duty.says, text.text)]
    return found[-1] if found else None


def open_own_browser(city: City, person: Person) -> Browser:
    """Return a browser in which the person is signed in, and does not yet act for anybody."""

    def sign_in() -> Browser:
        browser = city.browser(person)
        browser.open("/login/start?next=/cases")
        return browser

    return city.remember(("pages", person), sign_in).copy()


def open_progress(city: City, receipt_code: str) -> Page:
    return Browser(city.site).post("/progress", {"code": receipt_code}).require_ok()


def _check_message(city: City, duty: Duty) -> Iterator[Finding]:
    person = duty.person
    texts = _list_recent(list_texts(city, person), duty)
    mails = _list_recent(list_mails(city, person), duty)
    yield Finding("told.message", find_message(city, duty) is not None, _describe(duty, [*mails, *texts]))
    # others read the lock screen of a phone
    revealing = [text.text for text in texts if person.name in text.text or person.id_number in text.text]
    yield Finding("told.text-says-less", not revealing, revealing)


def _check_letter_or_call(city: City, duty: Duty) -> Finding:
    deliveries = city.staff_api.read("/deliveries", case=duty.about)["items"]
    letters = [
        delivery for delivery in deliveries if delivery["channel"] == "letter" and delivery["status"] != "failed"
    ]
    has_letter = any(read_time(letter["at"]) >= duty.since for letter in letters)
    has_call = city.desk.open(f"/cases/{duty.about}").find_form("/call") is not None
    return Finding("told.letter-or-call", has_letter or has_call, deliveries)


def _list_recent(messages: list[Message], duty: Duty) -> list[Message]:
    return [message for message in messages if message.at >= duty.since]


def _select(messages: list[Message], duty: Duty) -> list[Message]:
    return [message for message in messages if duty.about in message.text and re.search(duty.says, message.text)]


def _describe(duty: Duty, messages: list[Message]) -> str:
    texts = [message.text[:80] for message in messages]
    return f"{duty.person.username} reads nothing like {duty.says} about {duty.about} in {texts}"
