"""Every form of every template has what the gateway adds to it after rendering.

The gateway finds forms with regular expressions (`form_rewriting`, `form_recovery`), so a harmless change of a template
could make it miss one. Here each template is rendered with all its branches at once, and an HTML parser looks for what
is missing.
"""

from __future__ import annotations

import re
from dataclasses import dataclass, field
from functools import cache
from html.parser import HTMLParser
from types import SimpleNamespace
from typing import Final, cast

import pytest
from fastapi import Request
from starlette.datastructures import FormData

from gateway.auth.sessions import Visitor
from gateway.i18n import CATALOGUES
from gateway.web import double_submit_guard
from gateway.web.form_recovery import OPENER, SEEN_AT, typed_in, with_opener
from gateway.web.form_refill import NOT_TYPED, leftover
from gateway.web.form_rewriting import with_checksums, with_lengths
from onehall.contracts.actors import Actor
from tests.support.gateway.all_branches import SOURCE, everything

STATE: Final = SimpleNamespace(ciphers=SimpleNamespace(opener=SimpleNamespace(close=str)))
REQUEST: Final = cast("Request", SimpleNamespace(app=SimpleNamespace(state=SimpleNamespace(gateway=STATE))))
VISITOR: Final = Visitor("s-1", "张三", Actor("sub-1", "web"), None)
TOO_LONG: Final = "oh-too-long"
SHARED_NAMES: Final = {"assigned", "department", "id", "item", "kind", "number", "region", "sure", "user_code", "what"}
"""The names that hidden fields of some forms share with a choice or a number that people give in others. No text that
somebody has written may have such a name, because it would be lost."""


@dataclass
class Form:
    """A form as a browser understands it. `is_content` is whether it is in the content of a page, and not around it.
    `typed` is whether people type or choose something in it. `fields` are the names of its fields in the order of the
    page. `given` are the names of its hidden fields and buttons, and `asked` those of all others."""

    attributes: dict[str, str | None]
    is_content: bool
    typed: bool = False
    fields: list[str] = field(default_factory=list)
    given: set[str] = field(default_factory=set)
    asked: set[str] = field(default_factory=set)

    @property
    def source(self) -> str:
        return str(self.attributes[SOURCE])

    @property
    def is_posted_here(self) -> bool:
        method, action = (self.attributes.get(name) or "" for name in ("method", "action"))
        return method.lower() == "post" and not action.startswith("http")


class Forms(HTMLParser):
    """Finds the forms of a page, and the fields with a limit whose text is too long but which have no message."""

    def __init__(self, html: str) -> None:
        super().__init__()
        self.found: list[Form] = []
        self.late_files: list[str] = []
        self.unlimited: list[str] = []
        self._open: Form | None = None
        self._limited = self._text = ""
        self._is_content = False
        self._openers: set[str] = set()
        self.feed(html)
        self.close()

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        attributes = dict(attrs)
        if self._limited and tag != "option":
            if TOO_LONG not in (attributes.get("class") or ""):
                self.unlimited.append(self._limited)
            self._limited = ""
        if tag == "form":
            self._open = Form(attributes, self._is_content)
            self.found.append(self._open)
        elif tag == "main":
            self._is_content = True
        elif tag in ("input", "textarea", "select"):
            self._take(tag, attributes)
        if self._open and tag in ("input", "textarea", "select", "button") and "disabled" not in attributes:
            is_given = tag == "button" or attributes.get("type") == "hidden"
            (self._open.given if is_given else self._open.asked).add(attributes.get("name") or "")

    def handle_endtag(self, tag: str) -> None:
        if tag == "form":
            self._open = None
        elif tag == "textarea":
            self._text = ""
        elif tag == "main":
            self._is_content = False

    def handle_data(self, data: str) -> None:
        if self._text and data.strip():
            self._limited = self._text

    def _take(self, tag: str, attributes: dict[str, str | None]) -> None:
        name, kind = attributes.get("name") or "", attributes.get("type") or ("text" if tag == "input" else tag)
        owner = attributes.get("form") or (self._open.source if self._open else "")
        if name == OPENER:
            self._openers.add(owner)
        elif kind == "file" and owner and owner not in self._openers:
            self.late_files.append(f"{owner} {name}")
        if "data-maxlength" in attributes:
            self._text = name if tag == "textarea" else ""
            self._limited = name if attributes.get("value") else ""
        if self._open and not attributes.get("form"):
            self._open.fields.append(name)
            is_code = attributes.get("autocomplete") == "one-time-code"
            self._open.typed |= kind not in ("hidden", "file", "password", "submit") and not is_code


@cache
def pages() -> dict[str, str]:
    """Render each template, and let the gateway add what it adds to a page that somebody opens while signed in."""
    rendered = {}
    for name in everything().sources:
        html = everything().get_template(name).render()
        # an id has no slash, and the text of each field is longer than one character
        html = re.sub(r'(?<![\w-])(form|id)="/?([^"]*)"', r'\1="\2"', html)
        html = re.sub(r'data-maxlength="[^"]*"', 'data-maxlength="1"', html)
        html = with_lengths(with_opener(with_checksums(html), REQUEST, VISITOR), CATALOGUES["en"])
        rendered[name] = double_submit_guard.with_guard_fields(html, "1.000", CATALOGUES["en"])
    return rendered


@cache
def forms() -> tuple[Form, ...]:
    return tuple(form for html in pages().values() for form in Forms(html).found)


@pytest.mark.slow
def test_every_form_of_every_template_is_covered() -> None:
    lines = {
        f"{name}:{at}"
        for name, source in everything().sources.items()
        for at, line in enumerate(source.split("\n"), 1)
        if "<form" in line
    }
    assert lines - {form.source for form in forms()} == set()


@pytest.mark.slow
def test_every_posted_form_has_the_opener_field() -> None:
    posted = [form for form in forms() if form.is_posted_here]
    assert {form.source for form in posted if form.fields.count(OPENER) != 1} == set()


@pytest.mark.slow
def test_every_posted_form_of_the_content_has_the_double_submit_timestamp() -> None:
    posted = [form for form in forms() if form.is_posted_here and form.is_content]
    assert posted
    assert {form.source for form in posted if form.fields.count(SEEN_AT) != 1} == set()


@pytest.mark.slow
def test_opener_field_precedes_every_file_input() -> None:
    """The gateway reads a form with files piece by piece, and must know whose files they are."""
    assert {name: late for name, html in pages().items() if (late := Forms(html).late_files)} == {}


@pytest.mark.slow
def test_every_form_in_which_people_type_is_marked_by_its_answers() -> None:
    typed = [form for form in forms() if form.is_posted_here and form.typed]
    unmarked = [
        form.source
        for form in typed
        if not str(form.attributes.get("name")).startswith("shown-") or form.attributes["name"] not in form.fields[:3]
    ]
    assert set(unmarked) == set()


@pytest.mark.slow
def test_hidden_fields_and_buttons_are_never_taken_for_user_input() -> None:
    posted = [form for form in forms() if form.is_posted_here]
    asked = set().union(*(form.asked for form in posted))
    assert {left for form in posted if (left := " ".join(sorted(_taken_for_typed(form) - asked)))} == set()
    assert asked & NOT_TYPED == SHARED_NAMES


def _taken_for_typed(form: Form) -> set[str]:
    # a name with a slash is one that a template gets as a value
    given = {name for name in form.given if "/" not in name}
    return {
        name for name in given if leftover(typed_in(FormData([*((each, "") for each in given), (name, "30.4739")])))
    }


@pytest.mark.slow
def test_every_length_limited_field_has_a_too_long_message() -> None:
    assert {name: left for name, html in pages().items() if (left := Forms(html).unlimited)} == {}
