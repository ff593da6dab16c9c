"""A browser without scripts. It finds things by form, field name, link target and text, and knows no layout."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from functools import cached_property
from html.parser import HTMLParser
from typing import Any
from urllib.parse import urljoin, urlsplit

import httpx2

from gateway.i18n import CATALOGUES
from tests.support.factories.case_actions import Members, complete_action
from tests.support.servers.processes import SLOW

Upload = tuple[str, bytes]

translate = CATALOGUES["zh-Hans"]


class DeadEnd(Exception):
    """Somebody cannot take the next step of their journey."""


@dataclass
class Form:
    """`values` is what the form sends if nobody types anything. `fields` has all that people can fill in, with the
    values that each offers. A button is a name, a value and the URL to which it posts."""

    action: str = ""
    method: str = "get"
    is_in_main: bool = False
    values: dict[str, list[str]] = field(default_factory=dict)
    fields: dict[str, list[str]] = field(default_factory=dict)
    uploads: list[str] = field(default_factory=list)
    buttons: list[tuple[str, str, str]] = field(default_factory=list)

    @property
    def path(self) -> str:
        return urlsplit(self.action).path

    def fill_gaps(self, answers: Mapping[str, str]) -> dict[str, Any]:
        """Return the answers to the empty fields. People leave what the platform has filled in."""
        typed = {}
        for name in self.fields:
            # The name of a cell begins with its list and its row.
            question = name.rpartition("-")[2]
            if question in answers and not any(self.values.get(name, ())):
                typed[name] = answers[question]
        return typed


class _Parser(HTMLParser):
    def __init__(self, url: str) -> None:
        super().__init__()
        self.forms: dict[str, Form] = {}
        self.links: list[str] = []
        self.texts: list[str] = []
        self._url = url
        self._form = ""
        self._control: tuple[Form, str] | None = None
        self._is_in_main = self._is_in_textarea = False
        self._disabled = 0

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        attributes = {name: value or "" for name, value in attrs}
        if tag == "main":
            self._is_in_main = True
        elif tag == "a" and self._is_in_main:
            self.links.append(urljoin(self._url, attributes.get("href", "")))
        elif tag == "form":
            self._form = attributes.get("id") or f"form {len(self.forms)}"
            form = self.forms.setdefault(self._form, Form())
            form.action = urljoin(self._url, attributes.get("action", ""))
            form.method = attributes.get("method", "get")
            form.is_in_main = self._is_in_main
        elif tag == "fieldset" and (self._disabled or "disabled" in attributes):
            self._disabled += 1
        elif tag == "option" and self._control:
            self._offer(*self._control, attributes.get("value", ""), is_chosen="selected" in attributes)
        elif tag in ("input", "select", "textarea", "button") and not (self._disabled or "disabled" in attributes):
            owner = attributes.get("form") or self._form
            if owner:
                self._add_control(self.forms.setdefault(owner, Form()), tag, attributes)

    def _add_control(self, form: Form, tag: str, attributes: dict[str, str]) -> None:
        name, value, kind = (attributes.get(key, "") for key in ("name", "value", "type"))
        if tag == "button":
            form.buttons.append(
                (name, value, urljoin(self._url, attributes["formaction"]) if "formaction" in attributes else "")
            )
        elif not name:
            return
        elif tag == "select":
            self._control = (form, name)
        elif tag == "textarea":
            self._control = (form, name)
            self._is_in_textarea = True
            self._offer(form, name, "", is_chosen=True)
        elif kind == "file":
            form.uploads.append(name)
        elif kind == "hidden":
            form.values.setdefault(name, []).append(value)
        else:
            self._offer(form, name, value, is_chosen=kind not in ("radio", "checkbox") or "checked" in attributes)

    def _offer(self, form: Form, name: str, value: str, *, is_chosen: bool) -> None:
        form.fields.setdefault(name, []).append(value)
        if is_chosen:
            form.values.setdefault(name, []).append(value)

    def handle_data(self, data: str) -> None:
        if self._is_in_textarea and self._control:
            form, name = self._control
            form.values[name] = [data]
        if self._is_in_main:
            self.texts.append(data)

    def handle_endtag(self, tag: str) -> None:
        if tag == "main":
            self._is_in_main = False
        elif tag == "form":
            self._form = ""
        elif tag == "fieldset" and self._disabled:
            self._disabled -= 1
        elif tag in ("select", "textarea"):
            self._control = None
            self._is_in_textarea = False


class Page:
    """`text` and `links` are those of the main content. The frame names the visitor and their company on every page."""

    def __init__(self, response: httpx2.Response) -> None:
        self.status = response.status_code
        self.url = str(response.url)
        self.path = response.url.path
        self.html = response.text

    @cached_property
    def _parsed(self) -> _Parser:
        parser = _Parser(self.url)
        parser.feed(self.html)
        return parser

    @property
    def text(self) -> str:
        return " ".join("".join(self._parsed.texts).split())

    @property
    def links(self) -> list[str]:
        return self._parsed.links

    @property
    def targets(self) -> list[str]:
        """The URLs to which its links and its forms lead."""
        return [*self.links, *(form.action for form in self.forms)]

    @property
    def forms(self) -> list[Form]:
        return [form for form in self._parsed.forms.values() if form.method == "post"]

    def find_form(self, path_end: str) -> Form | None:
        """The header's buttons for languages may post to the same URL, so the main content comes first."""
        forms = sorted(self.forms, key=lambda form: not form.is_in_main)
        return next((form for form in forms if form.path.endswith(path_end)), None)

    def form(self, path_end: str) -> Form:
        found = self.find_form(path_end)
        if found is None:
            raise DeadEnd(f"no form posts to {path_end}: {self}")
        return found

    def require_ok(self) -> Page:
        if self.status != 200:
            raise DeadEnd(str(self))
        return self

    def __str__(self) -> str:
        return f"{self.status} {self.path}: {self.text[:400]}"


class Site:
    """The platform as all browsers and API clients reach it. `unclean` collects the responses that nobody may get."""

    def __init__(self, base: str) -> None:
        self.base = base
        self.unclean: list[str] = []
        self.writes = 0
        """How many requests may have changed something."""
        # An idle connection is dropped long before the server closes it, so no request meets a closing one.
        self._transport = httpx2.HTTPTransport(limits=httpx2.Limits(keepalive_expiry=1))

    def client(self, headers: Mapping[str, str]) -> httpx2.Client:
        return httpx2.Client(
            base_url=self.base,
            headers={"Accept-Language": "zh-Hans", **headers},
            transport=self._transport,
            timeout=SLOW,
            trust_env=False,
            event_hooks={"response": [self._inspect]},
        )

    def close(self) -> None:
        self._transport.close()

    def _inspect(self, response: httpx2.Response) -> None:
        if response.request.method != "GET":
            self.writes += 1
        if response.is_server_error:
            self.unclean.append(f"{response.status_code} from {response.request.url.path}")
        # The national list of regions has the demo's city, too, beside its neighbour 达州.
        elif "广安".encode() in response.read() and "达州".encode() not in response.content:
            self.unclean.append(f"the demo's city in {response.request.url.path}")


class Browser:
    def __init__(self, site: Site) -> None:
        self._site = site
        self.http = site.client({"Accept": "text/html", "Origin": site.base})

    def copy(self) -> Browser:
        """Return a browser with the same session, in which the person can act for somebody else."""
        other = Browser(self._site)
        other.http.cookies.update(self.http.cookies)
        return other

    def phone(self) -> Browser:
        """Return a browser without a session."""
        return Browser(self._site)

    def get(self, url: str) -> Page:
        return Page(self.http.get(url, follow_redirects=True))

    def open(self, url: str) -> Page:
        return self.get(url).require_ok()

    def post(
        self, url: str, values: Mapping[str, Any] | None = None, files: Mapping[str, Upload] | None = None
    ) -> Page:
        return Page(self.http.post(url, data=values, files=files or None, follow_redirects=True))

    def submit(
        self, form: Form, typed: Mapping[str, Any] | None = None, files: Mapping[str, Upload] | None = None
    ) -> Page:
        return self.post(form.action, {**form.values, **(typed or {})}, files)


class Api:
    """A client of the API with one access token."""

    def __init__(self, site: Site, token: str) -> None:
        self.token = token
        self._http = site.client({"Authorization": f"Bearer {token}"})

    def get(self, path: str, **params: str) -> httpx2.Response:
        return self._http.get(f"/api/v1{path}", params=params)

    def read(self, path: str, **params: str) -> Any:
        return _require_success(self.get(path, **params))

    def send(self, path: str, body: object = None, method: str = "POST", **options: Any) -> Any:
        return _require_success(self._http.request(method, f"/api/v1{path}", json=body, **options))

    def upload(self, path: str, document: str, upload: Upload) -> str:
        return str(self.send(f"{path}/documents", params={"document": document}, files={"file": upload})["id"])

    def act(self, number: str, action: str, **details: object) -> None:
        """Staff have seen the originals, and confirm the warnings that the response names."""
        url = f"/api/v1/cases/{number}/actions"
        headers = {"If-Match": self.get(f"/cases/{number}").headers.get("ETag", "*")}

        def send(members: Members) -> httpx2.Response:
            return self._http.post(url, json={"action": action, **members}, headers=headers)

        _require_success(complete_action(number, details, send, self.read))


def _require_success(response: httpx2.Response) -> Any:
    if not response.is_success:
        raise DeadEnd(f"{response.status_code} {response.request.method} {response.url.path}: {response.text[:400]}")
    return response.json() if response.content else None
