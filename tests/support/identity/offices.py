"""A test driver for offices and their staff."""

from __future__ import annotations

import asyncio
import secrets
import threading
from collections.abc import Iterator
from dataclasses import dataclass, field
from typing import Any

import pytest

from cli.local.fakes import external_logins, wecom
from cli.local.fakes.external_logins import Request, Response
from cli.local.fakes.wecom import Colleague
from onehall.contracts.actors import SYSTEM
from services.identity import demo_external_logins as demo
from services.identity.authentication.sessions import store as sessions
from services.identity.authentication.upstreams import commands, login_buttons, store
from services.identity.authentication.upstreams.base import Person
from services.identity.authentication.upstreams.providers.registry import KINDS
from services.identity.core import metrics
from services.identity.core import store as identity_store
from services.identity.core.accounts.roles import Post
from services.identity.core.encryption import hash_secret
from services.identity.notices.staff_sync import sync_offices
from services.identity.people.staff import role_mapping_store, role_sync
from services.identity.people.staff.role_mapping_rules import Rules
from tests.support.identity.external_login import LABEL, Upstream
from tests.support.identity.oauth_driver import Driver

OFFICER = Post(("officer",), "civil-affairs")
RULES = Rules((("2", OFFICER), ("1", Post(("clerk",), None, "civic-centre"))))


@dataclass
class Office(Upstream):
    """An office, and its people who sign in here. If `error_response` is set, requests for its list get it."""

    server: wecom.Wecom = field(default_factory=lambda: wecom.Wecom({}))
    error_response: Response | None = None
    requests: int = 0

    def answer_http(self, request: Request) -> Response:
        self.requests += 1
        return (
            self.error_response
            if self.error_response and request.path.endswith("list_id")
            else self.server.answer(request)
        )

    def calls(self) -> Any:
        return self.driver.as_call(SYSTEM)

    def save(self, rules: Rules = RULES, *, has_list: bool = True) -> None:
        with self.driver.database.transaction() as session:
            role_sync.save_rules(self.driver.tx(session, SYSTEM), self.name, rules, has_list=has_list)

    def hire(self, *departments: int, roles: tuple[str, ...] = (), **about: Any) -> Any:
        """Let somebody work there who has signed in here. Return their account, and the secret of their session."""
        subject = f"p-{secrets.token_hex(4)}"
        self.server.people[subject] = Colleague("王芳", departments)
        account = self.driver.register(roles=roles, **about)
        with self.driver.database.transaction() as session:
            store.add_link(session, self.name, subject, account.subject, self.driver.now)
        opened = self.come_back(Person(subject, "王芳", groups=tuple(map(str, departments))))
        return account, subject, opened["session"]

    def read(self) -> str:
        """Ask the office as the process does. Return the outcome."""
        before = self._outcomes()
        with self.driver.database.transaction() as session:
            office = role_mapping_store.get(session, self.name)
        asyncio.run(sync_offices(self.calls, [office]))
        (outcome,) = [name for name, count in self._outcomes().items() if count != before.get(name, 0)]
        return outcome

    def _outcomes(self) -> dict[str, float]:
        samples = metrics.office_reads.collect()[0].samples
        return {
            each.labels["outcome"]: each.value
            for each in samples
            if each.labels.get("upstream") == self.name and each.name.endswith("_total")
        }

    def post(self, account: Any) -> Post:
        with self.driver.database.transaction() as session:
            known = identity_store.get_account(session, account.subject)
        return Post(known.roles, known.department, known.hall)

    def is_open(self, secret: str) -> bool:
        with self.driver.database.transaction() as session:
            return sessions.get_sid(session, hash_secret(secret)) is not None

    def links(self, account: Any) -> int:
        with self.driver.database.transaction() as session:
            return len(store.list_links(session, account.subject))


@pytest.fixture
def office(driver: Driver) -> Iterator[Office]:
    found = Office(driver, f"office-{secrets.token_hex(4)}")
    # an empty list would count as an error
    found.server.people["director"] = Colleague("何丽", (9,))

    class Login:
        paths = ("/",)

        def answer(self, request: Request) -> Response:
            return found.answer_http(request)

    server = external_logins.make_server("127.0.0.1", 0, [Login()])
    threading.Thread(target=server.serve_forever, args=(0.02,), daemon=True).start()
    settings = {
        "corp_id": demo.CORP_ID,
        "agent_id": demo.AGENT_ID,
        "secret": demo.SECRET,
        "contacts_secret": demo.CONTACTS_SECRET,
        "api": f"http://127.0.0.1:{server.server_port}",
    }
    with driver.database.transaction() as session:
        commands.add_upstream(driver.tx(session), KINDS["wecom"], found.name, LABEL, settings)
        commands.set_open(driver.tx(session), found.name, is_open=True)
        login_buttons.read(session)
    found.save()
    yield found
    server.shutdown()
    server.server_close()
    with driver.database.transaction() as session:
        commands.remove_upstream(driver.tx(session), found.name)
        login_buttons.read(session)
