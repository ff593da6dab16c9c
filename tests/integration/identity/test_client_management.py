"""Operators and supervisors manage clients on pages, and can do less there than the command line can."""

from __future__ import annotations

import secrets
from dataclasses import replace
from datetime import timedelta

import pytest
from sqlalchemy import text

from onehall.contracts.actors import Actor
from onehall.contracts.errors import (
    IdempotencyKeyReused,
    InvalidInput,
    NotFound,
    NotPermitted,
    SessionEnded,
    SignInTooOld,
)
from services.identity.authentication.auth_factors.domain import REAUTHENTICATION_WINDOW
from services.identity.clients import domain, queries
from services.identity.clients.service import ClientEntrypoints
from services.identity.core.clients.domain import CLIENT_CREDENTIALS
from services.identity.notices import store as notices
from tests.support.checks.sql_counter import counting
from tests.support.identity.oauth_driver import REDIRECTS, SECRETS, basic, claims_of

DETAILS = {"name": "Library", "redirect_uris": [], "post_logout_uris": [], "backchannel_logout_uri": None}
CALLBACK = "https://library.example/callback"


class Pages(ClientEntrypoints):
    """The RPC methods, as called for a member of staff who has just signed in."""

    def __init__(self, driver, *roles, **post):
        self.driver = driver
        account = driver.register(roles=roles, **post)
        browser = replace(driver, session=None)
        browser.sign_in(account)
        self.secret, self.caller = browser.session, Actor(account.subject, "web", roles=roles, **post)

    def _call(self):
        return self.driver.as_call(self.caller)

    def __call__(self, method, *arguments):
        return getattr(self, method)(self.secret, *arguments)

    def add_client(self, session, new, form_key=None):
        return super().add_client(session, new, form_key or secrets.token_hex())

    def add_event_client(self, session, name, form_key=None):
        return super().add_event_client(session, name, form_key or secrets.token_hex())

    def rotate_client_secret(self, session, client_id, immediately=False, form_key=None):
        return super().rotate_client_secret(session, client_id, immediately, form_key or secrets.token_hex())

    def rotate_event_client_secret(self, session, client_id, immediately=False, form_key=None):
        return super().rotate_event_client_secret(session, client_id, immediately, form_key or secrets.token_hex())


@pytest.fixture
def operator(driver):
    return Pages(driver, "operator")


@pytest.fixture
def supervisor(driver):
    return Pages(driver, "officer", "supervisor", department=f"d-{secrets.token_hex(4)}")


def add(operator, template="system", **changes):
    usual = {"scopes": ["events"], "department": "civil-affairs"}
    if template != "system":
        usual = {"scopes": ["profile", "offline_access"], "department": None, "redirect_uris": [CALLBACK]}
    new = DETAILS | {"template": template, "id": f"c-{secrets.token_hex(5)}", "hall": None} | usual | changes
    added = operator("add_client", new)
    client_id = added["client"]["id"]
    REDIRECTS[client_id] = CALLBACK
    if added["secret"]:
        SECRETS[client_id] = added["secret"]
    return client_id


def ask_for_token(driver, client_id, secret=None, **form):
    proof = basic(client_id, secret or SECRETS[client_id])
    return driver.call("token", {"grant_type": CLIENT_CREDENTIALS} | form, authorization=proof)


def refusal(pages, *call):
    with pytest.raises(InvalidInput) as invalid:
        pages(*call)
    return [(fault["rule"], fault["value"]) for fault in invalid.value.faults]


def test_each_template_gives_a_client_that_works(signed_in, operator):
    made = {template: add(operator, template) for template in domain.TEMPLATE_CLIENTS}
    assert {template: operator("get_client", client)["kind"] for template, client in made.items()} == {
        template: template for template in made
    }
    for template in ("website", "app"):
        assert signed_in.authorize(made[template], scope="openid")["page"] == "consent"
        assert "refresh_token" in signed_in.tokens(made[template], scope="openid offline_access")
    assert signed_in.start_device(made["kiosk"], scope="openid profile")["user_code"]
    assert ask_for_token(signed_in, made["system"]).json["scope"] == "events"


def test_a_departments_website_can_be_allowed_to_report_its_cases(signed_in, operator):
    site = add(operator, "website", scopes=["cases", "cases:report"], department="civil-affairs")
    assert operator("get_client", site)["kind"] == "website"
    assert ask_for_token(signed_in, site).json["scope"] == "cases:report"
    with pytest.raises(InvalidInput) as invalid:
        add(operator, "website", scopes=["cases:report"])
    assert invalid.value.faults == [{"pointer": "/department", "rule": "required", "value": None}]


def test_a_client_that_signs_people_in_has_an_owner_but_not_its_rights(signed_in, operator):
    made = [add(operator, template, department="civil-affairs") for template in ("website", "app", "kiosk")]
    assert [operator("get_client", client)["department"] for client in made] == ["civil-affairs"] * 3
    assert claims_of(signed_in.tokens(made[0], scope="openid")["access_token"])["department"] is None
    assert ask_for_token(signed_in, made[0]).json["error"] == "unauthorized_client"


@pytest.mark.parametrize(
    ("changes", "pointer"),
    [
        ({"scopes": ["codes"]}, "/scopes"),
        ({"scopes": ["events", "contacts"]}, "/scopes"),
        ({"scopes": []}, "/scopes"),
        ({"department": None}, "/department"),
        ({"id": "app-pages"}, "/id"),
        ({"id": "rp-test"}, "/id"),
        ({"id": "3aba69c7-c643-4dfa-acfb-a1e9434d7abb"}, "/id"),
        ({"id": "a\x00"}, "/id"),
        ({"name": " "}, "/name"),
        ({"name": "a\x00"}, "/name"),
        ({"template": "website", "redirect_uris": ["https://*.example/"]}, "/redirect_uris"),
    ],
)
def test_a_wrong_client_is_refused_at_its_field(operator, changes, pointer):
    with pytest.raises(InvalidInput) as invalid:
        add(operator, **changes)
    assert {fault["pointer"] for fault in invalid.value.faults} == {pointer}


def test_no_page_changes_a_client_with_the_rights_of_the_platform(driver, operator):
    reads_codes = driver.add_client(grants=(CLIENT_CREDENTIALS,), scopes=("codes",))
    for client in ("web", "notify", "app", reads_codes.id, driver.add_client(first_party=True).id):
        for method in ("disable_client", "enable_client", "rotate_client_secret", "end_previous_client_secret"):
            with pytest.raises(NotPermitted):
                operator(method, client)
        with pytest.raises(NotPermitted):
            operator("change_client", client, DETAILS | {"redirect_uris": [CALLBACK]})


def test_a_changed_redirect_uri_replaces_the_old_one_and_is_logged(signed_in, operator):
    client = add(operator, "website")
    operator("change_client", client, DETAILS | {"redirect_uris": [f"{CALLBACK}2"]})
    assert signed_in.authorize(client, scope="openid", redirect_uri=f"{CALLBACK}2")["page"] == "consent"
    assert signed_in.authorize(client, scope="openid")["page"] == "error"
    with signed_in.database.transaction() as session:
        logged = text("SELECT what, changed_by FROM changes WHERE name = :name ORDER BY id DESC")
        assert session.execute(logged, {"name": client}).first() == ("changed redirect_uris", operator.caller.subject)


def test_both_secrets_work_for_a_day_after_a_rotation(driver, operator):
    client = add(operator)
    new = operator("rotate_client_secret", client)["secret"]
    assert refusal(operator, "rotate_client_secret", client) == [("rotation", "running")]
    driver.after(hours=23, minutes=59)
    assert [ask_for_token(driver, client, secret).status for secret in (None, new, "other")] == [200, 200, 401]
    driver.after(minutes=1)
    assert [ask_for_token(driver, client, secret).status for secret in (None, new)] == [401, 200]


def test_a_leaked_secret_can_be_ended_at_once(driver, operator):
    client = add(operator)
    second = operator("rotate_client_secret", client)["secret"]
    operator("end_previous_client_secret", client)
    assert [ask_for_token(driver, client, secret).status for secret in (None, second)] == [401, 200]
    third = operator("rotate_client_secret", client)["secret"]
    fourth = operator("rotate_client_secret", client, True)["secret"]
    assert [ask_for_token(driver, client, secret).status for secret in (second, third, fourth)] == [401, 401, 200]


def test_a_form_that_is_sent_again_leaves_its_secret_working(driver, operator, supervisor):
    reader = supervisor("add_event_client", "Permits")["client"]["id"]
    for pages, method, client in (
        (operator, "rotate_client_secret", add(operator)),
        (supervisor, "rotate_event_client_secret", reader),
    ):
        shown = pages(method, client, True, "form")["secret"]
        with pytest.raises(IdempotencyKeyReused):
            pages(method, client, True, "form")
        assert ask_for_token(driver, client, shown).status == 200
        pages(method, client, True, "next form")
        assert ask_for_token(driver, client, shown).status == 401


def test_no_token_of_a_disabled_client_is_live_and_its_own_ones_never_again(signed_in, operator):
    site, system = add(operator, "website"), add(operator)
    tokens = signed_in.tokens(site, scope="openid offline_access")
    own_token = ask_for_token(signed_in, system).json["access_token"]
    server = signed_in.add_client(grants=(CLIENT_CREDENTIALS,), scopes=("introspect",))

    def what_works():
        return [
            signed_in.userinfo(tokens["access_token"]).status == 200,
            signed_in.refresh(site, tokens["refresh_token"]).status == 200,
            signed_in.as_client(server.id, "introspect", token=own_token).json["active"],
            ask_for_token(signed_in, system).status == 200,
        ]

    for change, works in (("disable_client", False), ("enable_client", True)):
        operator(change, site)
        operator(change, system)
        assert what_works() == [works, works, False, works]


def test_logout_notices_of_a_disabled_client_raise_no_alert(signed_in, operator):
    def count_waiting():
        with signed_in.database.transaction() as session:
            return notices.load_snapshot(session).waiting

    site = add(operator, "website", backchannel_logout_uri="https://library.example/logout")
    before = count_waiting()
    signed_in.end_session(id_token_hint=signed_in.tokens(site, scope="openid")["id_token"])
    assert count_waiting() == before + 1
    operator("disable_client", site)
    assert count_waiting() == before


def test_a_use_is_recorded_once_an_hour_and_a_failed_attempt_never(signed_in, operator):
    system, app = add(operator), add(operator, "app")

    def last_uses():
        with signed_in.database.transaction() as session:
            return [queries.get_client(session, signed_in.now, client)["last_used_at"] for client in (system, app)]

    ask_for_token(signed_in, system, "wrong")
    signed_in.exchange(app, "no code")
    assert last_uses() == [None, None]
    first = signed_in.now
    for minutes, recorded in ((0, first), (59, first), (1, first + timedelta(hours=1))):
        signed_in.after(minutes=minutes)
        ask_for_token(signed_in, system)
        signed_in.tokens(app, scope="openid")
        assert [first.fromisoformat(use) for use in last_uses()] == [recorded, recorded]


def test_the_list_is_searched_and_paged_with_one_statement(driver, operator, monkeypatch):
    monkeypatch.setattr(queries, "PAGE_SIZE", 2)
    name = f"100%{secrets.token_hex(4)}"
    made = sorted(add(operator, name=name) for _ in range(3))
    with counting(driver.database) as statements:
        first = operator("list_clients", name)
    assert sum("FROM clients" in str(statement) for statement in statements) == 1
    second = operator("list_clients", name, first["next"])
    assert ([client["id"] for client in first["items"] + second["items"]], second["next"]) == (made, None)


def test_a_supervisor_s_client_reads_only_the_events_of_their_department(driver, supervisor):
    added = supervisor("add_event_client", "Reader")
    client, secret = added["client"]["id"], added["secret"]
    claims = claims_of(ask_for_token(driver, client, secret).json["access_token"])
    assert (claims["scope"], claims["department"]) == ("events", supervisor.caller.department)
    assert ask_for_token(driver, client, secret, scope="cases").json["error"] == "invalid_scope"
    assert refusal(supervisor, "add_event_client", "Reader ") == [("unique", "client-name")]
    new = supervisor("rotate_event_client_secret", client)["secret"]
    assert ask_for_token(driver, client, new).status == 200
    supervisor("disable_event_client", client)
    assert ask_for_token(driver, client, new).status == 401
    with pytest.raises(NotPermitted):
        supervisor("rotate_event_client_secret", client, True)


def test_a_department_has_a_limited_number_of_clients_for_events(driver, supervisor):
    for number in range(domain.MAX_EVENT_CLIENTS):
        supervisor("add_event_client", f"Reader {number}")
    assert refusal(supervisor, "add_event_client", "One more") == [("maxClients", domain.MAX_EVENT_CLIENTS)]
    with counting(driver.database) as statements:
        assert len(supervisor("list_event_clients")) == domain.MAX_EVENT_CLIENTS
    assert sum("FROM clients" in str(statement) for statement in statements) == 1


def test_a_supervisor_reaches_no_other_client(operator, supervisor):
    wider = add(operator, department=supervisor.caller.department, scopes=["events", "cases"])
    for client in (wider, add(operator), "web"):
        for method in ("rotate_event_client_secret", "disable_event_client"):
            with pytest.raises(NotFound):
                supervisor(method, client)
    assert supervisor("list_event_clients") == []
    for call in (("list_clients",), ("get_client", wider), ("rotate_client_secret", wider), ("enable_client", wider)):
        with pytest.raises(NotPermitted):
            supervisor(*call)


def test_only_a_supervisor_without_a_region_has_clients(driver, operator, supervisor):
    at_a_hall = Pages(driver, "officer", "supervisor", department="civil-affairs", hall="chengdu-centre")
    with driver.database.transaction() as session:
        demote = text("UPDATE accounts SET roles = '{officer}' WHERE subject = :subject")
        session.execute(demote, {"subject": supervisor.caller.subject})
    for pages in (at_a_hall, supervisor, operator, Pages(driver, "officer", department="civil-affairs")):
        for call in (("list_event_clients",), ("add_event_client", "Reader")):
            with pytest.raises(NotPermitted):
                pages(*call)


def test_a_change_needs_the_browser_and_a_recent_sign_in(driver, operator, supervisor):
    with pytest.raises(SessionEnded):
        supervisor.add_event_client("no session", "Reader")
    driver.now += REAUTHENTICATION_WINDOW + timedelta(seconds=1)
    assert supervisor("list_event_clients") == []
    assert operator("list_clients")["items"]
    with pytest.raises(SignInTooOld):
        supervisor("add_event_client", "Reader")
    with pytest.raises(SignInTooOld):
        add(operator)


@pytest.mark.parametrize("field", ["redirect_uris", "post_logout_uris"])
@pytest.mark.parametrize(
    ("uri", "rule"),
    [
        ("https://library.example/*", "uriWildcard"),
        ("https://*.library.example/back", "uriWildcard"),
        ("cn.library.Reader:/back", "uriCapital"),
        ("Https://library.example/back", "uriCapital"),
        ("reader://back", "uriScheme"),
        ("cn.library.reader:/back#top", "format"),
    ],
)
def test_a_uri_that_would_not_work_is_refused_for_its_real_fault(operator, field, uri, rule):
    details = DETAILS | {"redirect_uris": [CALLBACK], field: [uri]}
    assert refusal(operator, "change_client", add(operator, "app"), details) == [(rule, uri)]


def test_a_form_adds_its_client_once_and_only_another_form_finds_the_id_taken(operator, supervisor):
    new = DETAILS | {"template": "kiosk", "id": f"c-{secrets.token_hex(5)}", "scopes": []}
    new |= {"department": None, "hall": None}
    for pages, method, details in ((operator, "add_client", new), (supervisor, "add_event_client", "Reader")):
        pages(method, details, "pressed")
        with pytest.raises(IdempotencyKeyReused):
            pages(method, details, "pressed")
        with pytest.raises(InvalidInput):
            pages(method, details, "another")


def test_a_moved_system_keeps_its_secret_and_works_for_the_new_department(driver, operator):
    client = add(operator)
    assert refusal(operator, "move_client", client, None, None) == [("required", None)]
    operator("move_client", client, "housing", "civic-centre")
    token = driver.as_client(client, "token", grant_type="client_credentials").json["access_token"]
    assert claims_of(token)["department"] == "housing"
    assert operator("get_client", client)["hall"] == "civic-centre"
    with pytest.raises(NotPermitted):
        operator("move_client", "notify", "housing", None)
