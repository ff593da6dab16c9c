"""What `logout-identity` does for staff who sign in or out with an external login, and for an operator who tries it."""

from __future__ import annotations

from typing import Any
from urllib.parse import parse_qsl, urlsplit

import pytest

from cli.local.fakes.external_logins import Request
from cli.local.fakes.wecom import Colleague
from services.identity.authentication.upstreams import trial_sign_in
from services.identity.authentication.upstreams.base import Person
from services.identity.core import store as identity_store
from services.identity.people.staff.role_mapping_rules import read_rules
from tests.support.fakes.staff_oidc_provider import OpenIdOffice, command, provider
from tests.support.identity.external_login import upstream
from tests.support.identity.external_login_process import Process, process
from tests.support.identity.oauth_driver import BASE
from tests.support.identity.offices import OFFICER, office

__all__ = ("command", "office", "process", "provider", "upstream")


def query_of(url: str) -> dict[str, str]:
    return dict(parse_qsl(urlsplit(url).query))


def visit(process: Process, provider: OpenIdOffice, who: str, left: Any = None, trial_token: str | None = None) -> Any:
    """Send a browser to the provider, unless it has `left` already, and bring it back as this person."""
    left = left or process.ask("leave", provider.name, "en", False, trial_token)
    provider.claims[who]["nonce"] = query_of(left["address"])["nonce"]
    brought = {"state": left["state"], "code": provider.issue(who)}
    return process.ask(
        "come_back", provider.name, brought, locale="en", is_fresh=False, is_known=True, look=trial_token
    )


def trial_of(provider: OpenIdOffice) -> str:
    return query_of(trial_sign_in.make_link(provider.driver.keys, BASE, provider.name, provider.driver.now))["look"]


@pytest.mark.parametrize(
    ("group", "has_token", "is_asked"), [("2", False, True), ("2", True, False), ("citizens", False, False)]
)
def test_only_staff_without_a_token_are_asked_for_consent_and_only_once(process, provider, group, has_token, is_asked):
    provider.claims["p"], provider.gives_refresh_tokens = {"groups": [group]}, has_token
    assert "prompt" not in query_of(process.ask("leave", provider.name, "en", False)["address"])
    first = visit(process, provider, "p")
    assert ("consent" in first, "answer" in first) == (is_asked, not is_asked)
    if is_asked:
        assert query_of(first["consent"]["address"])["prompt"] == "consent"
        assert "consent" not in visit(process, provider, "p", first["consent"])


def test_the_trial_warns_of_staff_who_cannot_be_checked_and_of_a_missing_level(process, provider, command):
    command("upstream", "add", provider.name, "--set", "document_claim=id_number", "--set", "checked_levels=2")
    provider.claims["p"], provider.gives_refresh_tokens, trial_token = {}, False, trial_of(provider)
    second = visit(
        process, provider, "p", visit(process, provider, "p", trial_token=trial_token)["consent"], trial_token
    )
    assert [each["code"] for each in second["warnings"]] == ["no-token", "no-level"]
    provider.claims["p"], provider.gives_refresh_tokens = {"acr": "1"}, True
    assert visit(process, provider, "p", trial_token=trial_token)["warnings"] == [{"code": "no-document", "level": "1"}]


def test_only_the_trial_gets_the_message_of_the_provider(process, provider, caplog):
    provider.claims["p"] = {}
    provider.errors["/token"] = (401, {"error": "invalid_client", "error_description": "s3cret has\nexpired"})
    assert visit(process, provider, "p") == {"outcome": "refuses-us"}
    failure = visit(process, provider, "p", trial_token=trial_of(provider))["failure"]
    assert failure == {"word": "refuses-us", "reason": "secret", "detail": "invalid_client: *** has expired"}
    assert "expired" not in caplog.text


def test_signing_out_uses_the_newest_id_token_of_the_session(process, provider):
    person = provider.employ()
    back = visit(process, provider, person.their_id)
    provider.bring(back["answer"])

    def hint() -> str:
        return query_of(process.ask("sign_out", provider.name, back["session"], BASE)["address"])["id_token_hint"]

    assert hint() == provider.id_tokens[0]
    for _ in range(2):
        provider.read()
        assert hint() == provider.id_tokens[-1] != provider.id_tokens[0]
    provider.claims[person.their_id]["sid"] = "of another browser"
    provider.read()
    assert hint() == provider.id_tokens[0]


def test_a_sub_department_gives_its_role_at_the_first_sign_in(process, office):
    office.server.parents, office.server.people["new"] = {21: 2}, Colleague("王芳", (21,))
    office.save(
        read_rules({"groups": {2: {"roles": ["officer"], "department": "civil-affairs", "sub_departments": True}}})
    )
    url = process.ask("leave", office.name, "en", False)["address"]
    there = office.server.answer(Request("GET", urlsplit(url).path, query_of(url) | {"as": "new"}, {}))
    back = process.ask("come_back", office.name, query_of(there.headers["Location"]), "en", False, True)
    subject = office.go_on(office.bring(back["answer"])["arrival"])["subject"]
    with office.driver.database.transaction() as session:
        assert office.post(identity_store.get_account(session, subject)) == OFFICER


@pytest.mark.parametrize(
    ("first", "later", "name"),
    [(True, True, "王晓明"), (False, False, "王晓明"), (True, False, "王小明")],
    ids=["checked", "never checked", "not checked now"],
)
def test_a_name_follows_the_upstream_unless_the_account_has_a_better_one(upstream, first, later, name):
    person = upstream.person()
    for is_checked, sent in ((first, "王小明"), (later, "王晓明"), (later, "晓明 王"), (later, "")):
        upstream.sign_in(Person(person.subject, sent, person.document if is_checked else None))
    assert upstream.driver.account.name == name


def test_locally_entered_name_is_not_overwritten(provider):
    person = provider.employ()
    with provider.driver.database.transaction() as session:
        assert identity_store.get_account(session, person.account.subject).name == "Test Person"
