"""The process `logout-identity` makes outbound requests for the gateway, to external logins and the population
register. Neither may block a sign-in."""

from __future__ import annotations

import json
import threading
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from typing import Any
from urllib.parse import parse_qs, urlsplit

import httpx2
import pytest

from chassis.observability import dependency_health
from chassis.runtime.rpc_over_http import PATH
from chassis.util import clock, request_context
from onehall.contracts.actors import Actor
from onehall.contracts.errors import NotFound, NotPermitted, ServiceUnavailable, TooManyAttempts
from services.identity.authentication.upstreams import commands, http_client, request_handler, trial_sign_in
from services.identity.authentication.upstreams.providers.registry import KINDS
from services.identity.core.rate_limits.domain import SIGN_IN_IP
from services.identity.login import by_upstream
from services.identity.login.browser_session import Browser
from services.identity.people.persons import population_registry_checks
from services.identity.settings import IdentitySettings
from tests.support.checks.sql_counter import counting
from tests.support.factories.id_numbers import new_id_number
from tests.support.fakes.json_server import JsonServer
from tests.support.identity.external_login import LABEL
from tests.support.identity.external_login_process import Login, Process, process
from tests.support.identity.oauth_driver import BASE, COOKIE_KEY
from tests.support.servers.processes import SLOW, wait_until

__all__ = ("process",)


@pytest.fixture
def login(driver: Any) -> Iterator[Login]:
    login = Login()
    settings = {"issuer": login.issuer, "client_id": "onehall"}
    with driver.database.transaction() as session:
        tx = driver.tx(session)
        commands.add_upstream(tx, KINDS["openid"], "login", LABEL, settings)
        commands.set_open(tx, "login", is_open=True)
    yield login
    login.server.stop()
    with driver.database.transaction() as session:
        commands.remove_upstream(driver.tx(session), "login")


def leave(process: Process, login: Login, **how: Any) -> str:
    """Send a browser to the login. Return the `state` with which it comes back."""
    left = process.ask("leave", "login", "en", False, **how)
    query = parse_qs(urlsplit(left["address"]).query)
    assert query["state"] == [left["state"]]
    assert left["state"].isalnum()
    assert len(left["state"]) <= 128
    login.claims["nonce"] = query["nonce"][0]
    return str(left["state"])


def come_back(process: Process, state: str, code: str = "c", **how: Any) -> Any:
    brought = {"state": state, "code": f"{code}-{state[:8]}"}
    return process.ask("come_back", "login", brought, **{"locale": "en", "is_fresh": False, "is_known": True} | how)


def test_result_is_opaque_to_the_gateway_and_a_code_is_redeemed_once(process, login):
    state, d = leave(process, login), process.driver
    answer = come_back(process, state)
    assert "person-1" not in json.dumps(answer)
    with d.database.transaction() as session:
        arrived = by_upstream.sign_in(
            d.tx(session), answer["answer"], Browser("web"), "/", is_expected=True, needs_fresh=False
        )
    assert arrived["arrival"]
    assert come_back(process, state) == {"outcome": "again"}
    assert login.tokens == 1


def test_sign_in_takes_a_fixed_number_of_statements(process, login):
    """Besides the calls of the upstream. Whoever is linked and presses the button waits for this."""
    d, statements = process.driver, {}
    login.claims["name"] = "王小明"

    def sign_in() -> Any:
        with counting(d.database) as statements["leave"]:
            state = leave(process, login)
        with counting(d.database) as statements["come back"]:
            answer = come_back(process, state)["answer"]
        here = Browser("web", "/oauth/authorize?client_id=web")
        with counting(d.database) as statements["sign in"], d.database.transaction() as session:
            return by_upstream.sign_in(d.tx(session), answer, here, "/", is_expected=True, needs_fresh=False)

    with d.database.transaction() as session:
        by_upstream.accept_arrival(d.tx(session), sign_in()["arrival"], Browser("web"), "en")
    assert "session" in sign_in()
    assert {what: len(executed) for what, executed in statements.items()} == {"leave": 1, "come back": 2, "sign in": 16}


def test_a_code_for_another_browser_is_not_used(process, login):
    assert come_back(process, leave(process, login), is_known=False) == {"outcome": "elsewhere"}
    second = leave(process, login, is_second=True)
    assert come_back(process, second, is_known=False) == {"outcome": "code-refused"}, "it keeps no cookies"
    assert login.tokens == 0


def test_requests_without_the_gateways_token_get_401(process, login):
    for header in ({}, {"Authorization": "Bearer guess"}):
        answer = httpx2.post(f"{process.url}{PATH}leave", json={"args": ["login", "en", False]}, headers=header)
        assert answer.status_code == 401


@pytest.mark.parametrize(
    ("path", "answer", "outcome"),
    [
        ("/token", (503, {}), "away"),
        ("/token", (200, b"<html>"), "unreadable"),
        ("/token", (401, {"error": "invalid_client"}), "refuses-us"),
        ("/token", (200, {"id_token": "a.b.c"}), "wrong-token"),
        ("/token", (400, {"error": "invalid_grant"}), "code-refused"),
    ],
    ids=str,
)
def test_each_error_has_its_own_outcome_and_the_code_is_not_logged(process, login, caplog, path, answer, outcome):
    state = leave(process, login)
    login.answers[path] = answer
    assert come_back(process, state, "secret-code") == {"outcome": outcome}
    assert "secret-code" not in caplog.text
    sight = dependency_health.statuses()[dependency_health.upstream("login")]
    assert (sight.fault or "").partition(" ")[0] == ("" if outcome == "code-refused" else outcome)


def test_error_forged_by_a_browser_does_not_mark_the_upstream_as_down(process, login):
    state = leave(process, login)
    brought = {"state": state, "error": "server_error"}
    answer = process.ask("come_back", "login", brought, locale="en", is_fresh=False, is_known=True)
    assert answer == {"outcome": "away"}
    assert dependency_health.statuses()[dependency_health.upstream("login")].fault is None


def test_wrong_codes_are_rate_limited_per_ip_like_wrong_passwords(process, login, monkeypatch):
    # otherwise the IP's rate limit refills while a slow machine uses it up
    now = clock.now()
    monkeypatch.setattr(clock, "now", lambda: now)
    login.answers["/token"] = (400, {"error": "invalid_grant"})
    ip_token = request_context.client_ip.set("192.0.2.77")
    try:
        for number in range(SIGN_IN_IP.burst):
            assert come_back(process, leave(process, login), str(number)) == {"outcome": "code-refused"}
        with pytest.raises(TooManyAttempts):
            come_back(process, leave(process, login))
    finally:
        request_context.client_ip.reset(ip_token)


def test_hanging_login_does_not_block_other_requests(process, login, monkeypatch):
    for module in (request_handler, http_client):
        monkeypatch.setattr(module, "TIMEOUT_SECONDS", SLOW)
    states = [leave(process, login) for _ in range(20)]
    login.hangs = threading.Event()
    with ThreadPoolExecutor(len(states)) as pool:
        waiting = [pool.submit(come_back, process, at) for at in states]
        wait_until("all wait there", lambda: login.tokens == len(states))
        leave(process, login)
        assert not any(each.done() for each in waiting), "others are not held up"
        login.hangs.set()


def test_hanging_login_times_out_with_outcome_slow(process, login, monkeypatch):
    states = [leave(process, login) for _ in range(20)]
    monkeypatch.setattr(request_handler, "TIMEOUT_SECONDS", 2.0)
    login.hangs = threading.Event()
    with ThreadPoolExecutor(len(states)) as pool:
        outcomes = list(pool.map(lambda at: come_back(process, at), states))
    login.hangs.set()
    assert outcomes == [{"outcome": "slow"}] * len(states)


def test_disabled_login_needs_an_operators_trial_link(process, login):
    d = process.driver
    with d.database.transaction() as session:
        commands.set_open(d.tx(session), "login", is_open=False)
    with pytest.raises(NotFound):
        process.ask("leave", "login", "en", False)
    link = trial_sign_in.make_link(d.keys, BASE, "login", d.now)
    (trial_token,) = parse_qs(urlsplit(link).query)["look"]
    state = leave(process, login, look=trial_token)
    assert ["subject", "person-1"] in come_back(process, state, look=trial_token)["arrived"]
    with pytest.raises(NotFound):
        process.ask("leave", "login", "en", False, look=f"{trial_token[:-4]}AAAA")


# The population register


@pytest.fixture
def register() -> Iterator[JsonServer]:
    def respond(path: str, payload: Any) -> tuple[int, Any]:
        if path == "/oauth/token":
            return 200, {"access_token": "t", "expires_in": 300}
        return 200, {"result": "match" if payload["name"] == "Test Person" else "no-match"}

    server = JsonServer(respond)
    yield server
    server.stop()


def settings_with(url: str | None) -> IdentitySettings:
    broker = {"AMQP_URI": "amqp://b", "broker_management_url": "http://b", "rpc_secret": "s" * 16}
    register = {"registry_url": url, "registry_client_secret": "secret"} if url else {}
    return IdentitySettings(environment="local", base_url=BASE, cookie_key=COOKIE_KEY, **broker, **register)


def test_register_is_queried_by_the_other_process(process, register, signed_in):
    settings, number = settings_with(register.url), new_id_number()
    call = signed_in.as_call()
    question = population_registry_checks.check_registry(call, settings, number, {})["question"]
    assert number not in question
    answer = process.ask("check_person", question)["answer"]
    asked = {"question": question, "answer": answer}
    with pytest.raises(NotPermitted):
        population_registry_checks.check_registry(
            signed_in.as_call(Actor(signed_in.register().subject, "web")), settings, None, asked
        )
    assert population_registry_checks.check_registry(call, settings, None, asked) == {"outcome": "match", "level": 2}


def test_missing_or_forged_register_response_counts_as_unavailable(process, register, signed_in):
    settings, call = settings_with(register.url), signed_in.as_call()
    first, second = (
        population_registry_checks.check_registry(call, settings, new_id_number(), {})["question"] for _ in range(2)
    )
    other = process.ask("check_person", second)["answer"]
    for answer in (None, "", "QUJD", other):
        asked = {"question": first, "answer": answer}
        assert population_registry_checks.check_registry(call, settings, None, asked)["outcome"] == "unavailable"
    with pytest.raises(ServiceUnavailable):
        population_registry_checks.check_registry(call, settings, None, {"question": "QUJD", "answer": other})
    assert process.ask("check_person", "QUJD") == {"answer": None}
