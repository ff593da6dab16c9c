"""A fake browser and identity service for tests of form recovery."""

from __future__ import annotations

import itertools
import re
from typing import Any
from urllib.parse import parse_qs, quote, urlsplit

import httpx2

from gateway.rpc.calls import Call
from onehall.contracts.errors import NotFound, NotPermitted, SessionEnded
from tests.support.gateway.applicant_client import FakeDraft
from tests.support.gateway.channels import visit_of
from tests.support.gateway.fakes import (
    BASE,
    FILE,
    SESSION_DEFAULTS,
    FakeRpc,
    answer_jwks,
    make_gateway_client,
    make_token,
)

HTML = {"Accept": "text/html", "Accept-Language": "en"}
STAFFS_FILE = FILE | {"actions": ["accept", "refuse"], "assigned": {}}


class Identity(FakeRpc):
    """A fake of `identity` that stores unsent forms in the same way. The value of a cookie says who is signed in."""

    def __init__(self, answers: dict[str, Any] | None = None) -> None:
        self.kept: dict[str, tuple[list[str | None], dict[str, Any]]] = {}
        self.over: set[str] = set()
        names = (f"u-{number}" for number in itertools.count())

        def keep(subject: str, clerk: str | None, form: dict[str, Any]) -> str:
            name = next(names)
            self.kept[name] = ([subject, clerk], form)
            return name

        session = {"identity.get_web_session": self.session, "identity.get_visit": self.visit}
        kept = {
            "identity.keep_unsent_form": keep,
            "identity.discard_unsent_form": lambda name: self.kept.pop(name, None),
        }
        items = {
            **FakeDraft().answers,
            "cases.get_case_file": STAFFS_FILE,
            "cases.list_cases": {"items": [], "next": None},
        }
        super().__init__({**session, **kept, **items, **(answers or {})})

    async def send(self, call: Call) -> Any:
        if call.name != "identity.get_unsent_form":
            return await super().send(call)
        actor = call.actor
        assert actor is not None
        if call.args[0] not in self.kept:
            raise NotFound("unsent-forms", "")
        opener, form = self.kept[call.args[0]]
        if actor.act is None and actor.subject == opener[1]:
            return {}
        if [actor.subject, actor.act] != opener:
            raise NotPermitted("get_unsent_form")
        return form

    def session(self, secret: str) -> dict[str, Any]:
        client, _, subject = secret.partition(" ")
        if secret in self.over:
            raise SessionEnded
        roles = {"hall": ["clerk"], "web": ["officer"] if subject == "officer" else []}.get(client, [])
        token = make_token(client_id=client, channel=client, sub=subject, roles=roles, department="civil-affairs")
        known = {"client": client, "access_token": token, "name": subject, "subject": subject}
        return SESSION_DEFAULTS | known

    def visit(self, secret: str) -> dict[str, Any]:
        citizen, _, clerk = secret.partition(" ")
        if secret in self.over:
            raise SessionEnded
        token = make_token(client_id="hall", channel="hall", sub=citizen, act={"sub": clerk})
        return visit_of(token, citizen)


class Browser:
    def __init__(self, rpc: Identity) -> None:
        self.rpc, self.gateway = rpc, make_gateway_client(rpc)

    def use(self, cookie: str, secret: str | None) -> None:
        self.gateway.cookies = httpx2.Cookies()
        if secret:
            self.gateway.cookies.set(cookie, secret)

    def sign_in(self, login: httpx2.Response, subject: str, client: str = "web") -> httpx2.Response:
        """Sign a person in from the page to which the response `login` leads. Return the page that follows."""
        start = self.gateway.get(login.headers["location"])
        query = {name: values[0] for name, values in parse_qs(urlsplit(start.headers["location"]).query).items()}
        token = {"status": 200, "headers": [], "body": '{"access_token": "t"}'}
        self.rpc.answers["identity.answer_protocol"] = lambda kind, *_: answer_jwks() if kind == "jwks" else token
        self.rpc.answers["identity.save_web_session"] = f"{client} {subject}"
        callback = urlsplit(query["redirect_uri"]).path
        return self.gateway.get(f"{callback}?code=c&state={quote(query['state'])}&iss={BASE}")


def filled_form(page: httpx2.Response, sent_to: str, **typed: str) -> dict[str, str]:
    """Return what a browser sends for the form whose action is `sent_to`: its hidden fields, and what the person
    types."""
    form = page.text.partition(f'action="{sent_to}"')[2].partition("</form>")[0]
    return dict(re.findall(r'type="hidden" name="([^"]*)" value="([^"]*)"', form)) | typed
