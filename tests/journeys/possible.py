"""Possible: people can do their duty from the link in their message, with what the pages offer, also after one
ordinary mistake. `findings.py` shows how a story calls this check."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field

from tests.journeys.browser import Browser, DeadEnd, Form, Page, Upload
from tests.journeys.city import City
from tests.journeys.findings import Finding
from tests.journeys.told import Duty, find_message, open_own_browser

_MAX_PRESSES = 3


@dataclass(frozen=True)
class Entry:
    """What somebody types into a form, and the files that they choose, by the names of its fields."""

    typed: Mapping[str, str | list[str]] = field(default_factory=dict)
    files: Mapping[str, Upload] = field(default_factory=dict)


@dataclass(frozen=True)
class Attempt:
    form: str
    """The end of the path to which the form posts."""
    entry: Entry
    mistake: Entry | None = None
    """What is wrong at first. Only a form without fields allows no mistake."""

    def find_form(self, page: Page) -> Form | None:
        """Of several forms that post to the same path, people take the one that has their fields."""
        for form in page.forms:
            if form.is_in_main and form.path.endswith(self.form) and not _list_unoffered(form, self.entry):
                return form
        return page.find_form(self.form)


def check_possible(city: City, duty: Duty, attempt: Attempt) -> list[Finding]:
    """Follow the link and do the deed. Raise `DeadEnd` if it cannot be done at all."""
    browser, page = follow_link(city, duty)
    return check_attempt(browser, reach_form(browser, page, duty.target, attempt.form), attempt)


def check_link(city: City, duty: Duty, form: str = "") -> Iterator[Finding]:
    """Follow the link up to the form, and send nothing. Without a form, it leads to the duty's target."""
    try:
        browser, page = follow_link(city, duty)
        page = reach_form(browser, page, duty.target, form) if form else _reach_page(browser, page, duty.target)
    except DeadEnd as dead_end:
        yield Finding("possible.link", False, f"{duty.person.username}: {dead_end}")
    else:
        yield Finding("possible.link", page.status == 200, page)


def follow_link(city: City, duty: Duty) -> tuple[Browser, Page]:
    message = find_message(city, duty)
    if message is None:
        raise DeadEnd("no message has come, so there is no link")
    browser = open_own_browser(city, duty.person) if duty.person.can_sign_in else Browser(city.site)
    return browser, browser.get(message.link)


def reach_form(browser: Browser, page: Page, target: str, form: str) -> Page:
    """Go on from this page, by links and buttons that match `target`, to the page that has the form."""
    pressed: set[str] = set()
    while not any(offered.path.endswith(form) and _matches(offered, target, page) for offered in page.forms):
        if len(pressed) == _MAX_PRESSES:
            raise DeadEnd(f"{sorted(pressed)} lead to no form for {form}: {page}")
        page = _press(browser, page, target, pressed, form)
    return page


def check_attempt(browser: Browser, page: Page, attempt: Attempt) -> list[Finding]:
    """Make the mistake, correct it on the page that comes back, and send the form."""
    form = attempt.find_form(page) or page.form(attempt.form)
    if attempt.mistake is None:
        _send(browser, form, attempt.entry).require_ok()
        return []
    mistaken = Entry({**attempt.entry.typed, **attempt.mistake.typed}, {**attempt.entry.files, **attempt.mistake.files})
    refusal = _send(browser, form, mistaken)
    again = attempt.find_form(refusal)
    if refusal.status == 200 or again is None:
        raise DeadEnd(f"the mistake is taken, or its page has no form to correct it: {refusal}")
    buttons = {name for name, _, _ in form.buttons}
    lost = []
    for name, value in attempt.entry.typed.items():
        is_typed = isinstance(value, str) and name not in buttons
        if is_typed and name not in attempt.mistake.typed and not _has_value(again, name, str(value)):
            lost.append(name)
    restored = {name: form.values.get(name, []) for name in attempt.mistake.typed}
    _send(browser, again, Entry({**restored, **attempt.entry.typed}, attempt.entry.files)).require_ok()
    return [
        Finding("possible.mistake-is-named", 'role="alert"' in refusal.html, refusal),
        Finding("possible.entries-are-kept", not lost, f"{lost} must be typed again: {refusal}"),
    ]


def _reach_page(browser: Browser, page: Page, target: str) -> Page:
    pressed: set[str] = set()
    while page.status != 200 or not re.search(target, page.path):
        if len(pressed) == _MAX_PRESSES:
            raise DeadEnd(f"{sorted(pressed)} do not lead to {target}: {page}")
        page = _press(browser, page, target, pressed)
    return page


def _matches(form: Form, target: str, page: Page) -> bool:
    return bool(re.search(target, form.action) or re.search(target, page.url))


def _has_value(form: Form, name: str, value: str) -> bool:
    return value in (kept.strip() for kept in form.values.get(name, ()))


def _press(browser: Browser, page: Page, target: str, pressed: set[str], form: str = "") -> Page:
    """Take the link to the form if there is one. Else agree to act for somebody, or take the shortest link."""
    links = [url for url in page.links if re.search(target, url) and url not in pressed]
    links.sort(key=lambda url: (not url.endswith(form), len(url)))
    buttons = [offered for offered in page.forms if offered.path.endswith("/act") and _matches(offered, target, page)]
    if buttons and buttons[0].action not in pressed and not (links and page.status == 200):
        pressed.add(buttons[0].action)
        return browser.submit(buttons[0])
    if not links:
        # a text message has no link, so its reader looks for the list of their cases
        links = [url for url in page.links if url.endswith("/cases") and url not in pressed]
    if not links:
        raise DeadEnd(f"nothing leads to {target}: {page}")
    pressed.add(links[0])
    return browser.get(links[0])


def _list_unoffered(form: Form, entry: Entry) -> list[str]:
    offered = {*form.fields, *form.uploads, *(name for name, _, _ in form.buttons)}
    return [name for name, value in {**entry.typed, **entry.files}.items() if value and name not in offered]


def _send(browser: Browser, form: Form, entry: Entry) -> Page:
    if unoffered := _list_unoffered(form, entry):
        raise DeadEnd(f"the form for {form.path} has no {unoffered}")
    return browser.submit(form, entry.typed, entry.files)
