"""A form that comes back with an error still has what was entered, except passwords, codes and secrets."""

from __future__ import annotations

import re
from dataclasses import dataclass, field
from html.parser import HTMLParser
from itertools import count
from typing import Final
from urllib.parse import urlencode

import pytest
from fastapi import Request
from starlette.datastructures import FormData

from gateway.web.refused_forms import with_entries
from onehall.contracts.errors import InvalidInput
from tests.support.gateway.all_branches import SOURCE, everything
from tests.support.gateway.city import named, set_city
from tests.support.gateway.staff_admin import ID, PAGE, at

Pairs = list[tuple[str, str]]
NOT_ENTERED: Final = ("hidden", "submit", "file", "button")
CODES: Final = ("code", "user_code", "secret")
TYPED: Final = 'typed "<b>" & 二十'


def refuse(html: str, entries: Pairs, path: str = "/x", status: int = 422, method: str = "POST") -> str:
    url = path.partition("?")
    scope = {"type": "http", "method": method, "path": url[0], "query_string": url[2].encode(), "headers": []}
    request = Request(scope)
    request.state.posted = FormData(entries)
    return with_entries(html, request, status)


@dataclass
class Field:
    kind: str
    attributes: dict[str, str]
    options: list[str] = field(default_factory=list)
    value: str | None = None
    """What a browser would send, or None for nothing."""

    @property
    def name(self) -> str:
        return self.attributes["name"]

    @property
    def is_confidential(self) -> bool:
        return "data-confidential" in self.attributes

    @property
    def is_secret(self) -> bool:
        is_code = self.name in CODES or self.attributes.get("autocomplete") == "one-time-code"
        return self.kind == "password" or is_code or self.is_confidential

    def change(self) -> str | None:
        """Return what is sent after somebody has changed the field."""
        if self.kind in NOT_ENTERED:
            return self.value
        if self.kind == "checkbox" and self.value is not None:
            return None
        if self.kind in ("checkbox", "radio"):
            return self.attributes.get("value", "on")
        if self.kind == "select":
            return self.options[-1] if self.options else None
        return TYPED


class Browser(HTMLParser):
    """Reads the forms of a page, independently of the gateway's parser."""

    def __init__(self, html: str) -> None:
        super().__init__()
        self.forms: dict[str, dict[str, str]] = {}
        self.fields: dict[str, list[Field]] = {}
        self._form = ""
        self._open: Field | None = None
        self._fieldsets: list[bool] = []
        self.feed(html)

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        attributes = {name: value or "" for name, value in attrs}
        if tag == "form":
            self._form = attributes["id"]
            self.forms[self._form] = attributes
        elif tag == "fieldset":
            self._fieldsets.append("disabled" in attributes)
        elif tag == "option" and self._open:
            self._open.options.append(attributes["value"])
            if "selected" in attributes or self._open.value is None:
                self._open.value = attributes["value"]
        elif tag in ("input", "select", "textarea") and attributes.get("name"):
            self._add(Field(attributes.get("type", "text") if tag == "input" else tag, attributes))

    def _add(self, found: Field) -> None:
        if "disabled" in found.attributes or any(self._fieldsets):
            return
        if found.kind in ("select", "textarea"):
            self._open = found
        elif found.kind not in ("checkbox", "radio", "file") or "checked" in found.attributes:
            found.value = found.attributes.get("value", "")
        self.fields.setdefault(found.attributes.get("form", self._form), []).append(found)

    def handle_data(self, data: str) -> None:
        if self._open and self._open.kind == "textarea":
            self._open.value = data.removeprefix("\n")

    def handle_endtag(self, tag: str) -> None:
        if tag == "form":
            self._form = ""
        elif tag == "fieldset" and self._fieldsets:
            self._fieldsets.pop()
        elif tag in ("select", "textarea"):
            self._open = None


def render(template: str) -> str:
    """Render all branches of a template. Its values are all alike, so number the forms, their fields and choices."""
    numbers = count()
    html = everything().get_template(template).render()
    html = re.sub(r"<form(?![^>]* id=)", lambda _: f'<form id="form-{next(numbers)}"', html)
    html = re.sub(r'(?<![\w-])action="[^"]*"', lambda _: f'action="/form/{next(numbers)}"', html)
    return re.sub(r'(?<![\w-])(name|value)="([^"]*/x[^"]*)"', lambda found: f'{found[1]}="n{next(numbers)}"', html)


def list_lost_fields(html: str, form: dict[str, str], fields: list[Field]) -> list[str]:
    entries = [(entry.name, value) for entry in fields if (value := entry.change()) is not None]
    path, method = form.get("action", "/x"), form.get("method", "get").upper()
    if method == "GET":
        path += f"?{urlencode([*entries, ('sent', '1')])}"
    shown = Browser(refuse(html, entries, path, method=method)).fields[form["id"]]
    lost = []
    for before, after in zip(fields, shown, strict=True):
        assert not before.is_confidential or form[SOURCE].startswith("counter/")
        if before.is_secret:
            assert after.value == before.value, f"{form[SOURCE]} shows a secret again"
        elif before.attributes.keys() & {"data-for-answers", "data-uploaded"}:
            assert after.value == before.value, f"{form[SOURCE]} confirms answers that may have changed"
        elif before.kind == "checkbox":
            if (after.value is not None) != ((before.name, before.attributes.get("value", "on")) in entries):
                lost.append(before.name)
        elif after.value != before.change():
            lost.append(before.name)
    return lost


@pytest.mark.slow
def test_every_form_of_every_template_keeps_its_entries_after_an_error() -> None:
    lost: dict[str, list[str]] = {}
    seen: set[str] = set()
    written: set[str] = set()
    for template, source in everything().sources.items():
        for number, line in enumerate(source.split("\n"), 1):
            if "<form" in line:
                written.add(f"{template}:{number}")
        html = render(template)
        page = Browser(html)
        for key, form in page.forms.items():
            is_new = form[SOURCE] not in seen or form[SOURCE].startswith(template)
            seen.add(form[SOURCE])
            fields = page.fields.get(key, [])
            is_filled_in = any(entry.kind not in NOT_ENTERED for entry in fields)
            if is_new and is_filled_in and (names := list_lost_fields(html, form, fields)):
                lost[form[SOURCE]] = names
    assert written - seen == set()
    assert lost == {}


def row(hidden: str = "", button: str = "", action: str = "/x") -> str:
    return f'<form method="post" action="{action}">{hidden}<input name="note" value="stored">{button}</form>'


@pytest.mark.parametrize(
    ("other", "own", "entry"),
    [
        (row('<input type="hidden" name="id" value="1">'), row('<input type="hidden" name="id" value="2">'), "id"),
        (row('<input type="hidden" name="key" value="1">'), row('<input type="hidden" name="key" value="2">'), "key"),
        (row(button='<button name="do" value="1">'), row(button='<button name="do" value="2">'), "do"),
        (row(action="/x?row=1"), row(action="/x?row=2"), "_none"),
    ],
)
def test_only_the_form_that_was_sent_is_filled_in(other: str, own: str, entry: str) -> None:
    shown = refuse(other + own + other, [(entry, "2"), ("note", "typed")], "/x?row=2")
    assert shown == other + own.replace("stored", "typed") + other


def test_entries_never_move_into_another_form_when_theirs_is_gone() -> None:
    page = row(button='<button name="action" value="approve">')
    assert refuse(page, [("action", "refuse"), ("note", "typed")], status=409) == page


@pytest.mark.parametrize(("revision", "status"), [("3", 422), ("4", 412)])
def test_a_merged_form_keeps_the_changes_of_others(revision: str, status: int) -> None:
    page = row('<input type="hidden" name="revision" value="4">')
    assert refuse(page, [("revision", revision), ("note", "outdated")], status=status) == page


def test_a_conflict_keeps_the_text_and_asks_for_the_tick_again() -> None:
    page = row('<input type="checkbox" name="agreed" value="1">')
    assert refuse(page, [("agreed", "1"), ("note", "typed")], status=409) == page.replace("stored", "typed")


def test_the_statement_under_a_form_is_never_ticked_for_its_signer() -> None:
    page = row('<input type="checkbox" name="_confirm" value="application" data-for-answers>')
    assert refuse(page, [("_confirm", "application"), ("note", "typed")]) == page.replace("stored", "typed")


def test_a_button_of_another_form_unticks_nothing() -> None:
    page = row('<input type="checkbox" name="agreed" value="1" checked>')
    assert refuse(page, [("remove", "7")]) == page


def test_a_picture_that_came_with_the_refused_form_stays_ticked() -> None:
    page = row('<input type="checkbox" name="picture" value="new" checked data-uploaded>')
    assert 'value="new" checked' in refuse(page, [("note", "typed")])


def test_a_saved_form_shows_what_is_stored() -> None:
    assert refuse(row(), [("note", "typed")], status=200) == row()


def test_an_officers_new_department_stays_chosen_when_the_roles_are_missing() -> None:
    _, gateway = at("operator", grant_role=InvalidInput([{"pointer": "/roles", "rule": "minItems", "value": 1}]))
    set_city(departments=[{"code": "archive", "name": named("档案馆")}], halls=[], regions=[])
    page = gateway.post(f"/operator/staff/{ID}/grant", data={"department": "archive"}, headers=PAGE)
    assert page.status_code == 422
    assert '<option value="archive" selected' in page.text
