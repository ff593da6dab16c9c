"""Somebody who applies with the pages, as a browser without scripts does, and the draft that `cases` would keep."""

from __future__ import annotations

from collections.abc import Mapping
from html.parser import HTMLParser
from typing import Any

from chassis.domain.responses.drafts import DraftView
from services.cases.rules import validation
from tests.support.gateway.fakes import CASE, ITEM, NAME, GatewayClient, documents_of

KEY = "1d7c1c52-7b5e-4f0b-9a39-0f6f3c2a9e71"
EN = {"Accept-Language": "en", "Accept": "text/html"}
DRAFT: DraftView = {
    "id": KEY,
    "item": "residence-permit",
    "item_name": NAME,
    "item_version": 1,
    "revision": 3,
    "channel": "app",
    "created_at": "2026-11-01T02:03:04Z",
    "updated_at": "2026-11-01T02:03:04Z",
    "expires_at": "2026-12-01T02:03:04Z",
    "filed_as": None,
    "is_outdated": False,
    "form": {},
    "sources": {},
    "is_lost": False,
    "left_over": {},
    "newer": None,
}


class FakeDraft:
    """A draft of an application, with the answers that the pages have saved and the validation errors in them.
    `answers` are for a fake RPC object."""

    def __init__(self, item: dict[str, Any] = ITEM, form: dict[str, Any] | None = None, **more: Any) -> None:
        self.item = item
        self.form = dict(form or {})
        asked = [{"code": each["code"], "types": ["pdf"]} for each in item.get("documents", ()) if "code" in each]
        self.documents = more.pop("documents", None) or documents_of(*asked)
        self.draft: dict[str, Any] = {**DRAFT, "item": item["code"], "item_name": item["name"], **more}

    @property
    def answers(self) -> dict[str, Any]:
        read = {"cases.get_item": self.item, "cases.get_draft": self.read}
        filed = {"cases.submit_from_draft": {"is_joint": "parts" in self.item, "case": CASE}}
        begun = {"cases.begin_draft": self.begin}
        return read | filed | begun | {"cases.save_draft": self.save}

    def begin(self, draft: str, *_: Any) -> dict[str, Any]:
        return self.save(draft, self.item["code"], {}, 0) | {"id": draft}

    def read(self, *_: Any) -> dict[str, Any]:
        validator = validation.validator(self.item["form"])
        errors = validation.errors_in(validation.only_asked(self.form, validator), validator)
        draft = self.draft | {"form": dict(self.form)}
        return {
            "draft": draft,
            "item": self.item,
            "documents": self.documents,
            "waivers": {},
            "faults": errors,
            "registers": [],
            "hindrances": [],
            "costs": [],
            "existing": [],
            "repeats": [],
            "may_accept": True,
        }

    def save(self, _: str, __: str, changes: dict[str, Any], *___: Any) -> dict[str, Any]:
        before = self.form
        self.form = {name: value for name, value in (before | changes).items() if value is not None}
        self.draft = self.draft | {"revision": self.draft["revision"] + (self.form != before)}
        return self.draft | {"form": dict(self.form), "conflicts": [], "changed": {}}


class Filled(HTMLParser):
    """Finds the fields that a browser sends for a form if the person types nothing more. `form` is the id of the
    form."""

    def __init__(self, page: str, form: str = "application") -> None:
        super().__init__()
        self.fields: dict[str, list[str]] = {}
        self._form, self._is_in, self._disabled, self._select, self._text = form, False, 0, "", ""
        self.feed(page)

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        attributes = dict(attrs)
        if tag == "form":
            self._is_in = attributes.get("id") == self._form
        elif tag == "fieldset" and (self._disabled or "disabled" in attributes):
            self._disabled += 1
        if self._disabled or not (self._is_in or attributes.get("form") == self._form):
            return
        name, kind = attributes.get("name") or "", attributes.get("type")
        if tag == "select":
            self._select = name
        elif tag == "option" and "selected" in attributes:
            self._add(self._select, attributes.get("value"))
        elif tag == "textarea":
            self._text = name
            self._add(name, "")
        elif tag == "input" and kind != "file" and (kind not in ("radio", "checkbox") or "checked" in attributes):
            self._add(name, attributes.get("value"))

    def handle_data(self, data: str) -> None:
        if self._text:
            self.fields[self._text] = [data]

    def handle_endtag(self, tag: str) -> None:
        if tag == "form":
            self._is_in = False
        elif tag == "fieldset" and self._disabled:
            self._disabled -= 1
        elif tag == "textarea":
            self._text = ""

    def _add(self, name: str, value: str | None) -> None:
        self.fields.setdefault(name, []).append(value or "")


def answer(
    client: GatewayClient, typed: Mapping[str, Any], *, group: str = "1", base: str = "", query: str = ""
) -> Any:
    """Open a page with questions about an application, type the answers, and press the button. Return the response to
    this."""
    url = f"{base}/drafts/{KEY}/questions/{group}"
    page = client.get(url + query, headers=EN)
    assert page.status_code == 200, page.headers.get("location")
    return client.post(url, data=Filled(page.text).fields | dict(typed), headers=EN)


def submit(client: GatewayClient, ticked: Mapping[str, Any] | None = None, *, base: str = "") -> Any:
    """Open the last page of an application, tick the boxes in `ticked`, and press the button that submits the
    application. Return the response to this."""
    page = client.get(f"{base}/drafts/{KEY}/check", headers=EN)
    assert page.status_code == 200, page.headers.get("location")
    return client.post(f"{base}/drafts/{KEY}/submit", data=Filled(page.text).fields | dict(ticked or {}), headers=EN)
