"""An operator disables or removes an external login. What follows for people who are there at this moment, and for
those who have no other sign-in method?"""

from __future__ import annotations

import contextlib
import secrets
from typing import Any

import pytest

from onehall.contracts.errors import InvalidInput, NotFound, SessionEnded
from services.identity.authentication.auth_factors import sign_in_methods
from services.identity.authentication.auth_factors import store as factors
from services.identity.authentication.upstreams import commands, login_buttons, store
from services.identity.authentication.upstreams.providers.registry import KINDS
from tests.support.identity.account_takeover import give_mandate
from tests.support.identity.external_login import LABEL, SETTINGS, remove, upstream

__all__ = ("upstream",)


def set_open(d: Any, name: str, *, is_open: bool) -> None:
    with d.database.transaction() as session:
        commands.set_open(d.tx(session), name, is_open=is_open)
        login_buttons.read(session)


@pytest.fixture
def another(driver):
    """The name of a second login, which is closed."""
    name = f"other-{secrets.token_hex(4)}"
    with driver.database.transaction() as session:
        commands.add_upstream(driver.tx(session), KINDS["openid"], name, LABEL, SETTINGS | {"client_id": name})
    yield name
    with contextlib.suppress(NotFound), driver.database.transaction() as session:
        commands.remove_upstream(driver.tx(session), name)


def link(d: Any, name: str) -> None:
    with d.database.transaction() as session:
        store.add_link(session, name, secrets.token_hex(4), d.account.subject, d.now)


def count_locked_out(d: Any, name: str) -> int:
    with d.database.transaction() as session:
        return sign_in_methods.count_locked_out(d.tx(session), name)


def test_disabled_login_does_not_count_as_a_sign_in_method(upstream, another):
    d = upstream.driver
    upstream.sign_in(upstream.person())
    link(d, another)
    with pytest.raises(InvalidInput) as refused:
        remove(d, "upstream", upstream.name)
    assert refused.value.faults[0]["rule"] == "lastWay"
    set_open(d, another, is_open=True)
    remove(d, "upstream", upstream.name)


def test_user_of_a_disabled_login_can_still_remove_a_second_factor(upstream):
    d = upstream.driver
    person = upstream.person(has_two_factors=True)
    upstream.sign_in(person)
    with d.database.transaction() as session:
        factors.save_code_factor(session, d.account.subject, "mail", d.now)
    set_open(d, upstream.name, is_open=False)
    remove(d, "mail", None)
    with d.database.transaction() as session:
        assert factors.get_factors(session, d.account.subject).is_empty


def test_user_of_a_disabled_login_can_still_give_a_mandate(upstream):
    d = upstream.driver
    upstream.sign_in(upstream.person())
    set_open(d, upstream.name, is_open=False)
    give = give_mandate(d)
    with d.database.transaction() as session:
        assert give(session)


def test_accounts_locked_out_by_disabling_a_login_are_counted(upstream, another):
    d = upstream.driver
    upstream.sign_in(upstream.person())
    assert count_locked_out(d, upstream.name) == 1
    link(d, another)
    assert count_locked_out(d, upstream.name) == 1, "the other one is closed"
    set_open(d, another, is_open=True)
    assert count_locked_out(d, upstream.name) == 0
    d.account = d.register()
    link(d, upstream.name)
    assert count_locked_out(d, upstream.name) == 0, "they have a password"


def test_login_disabled_during_the_flow_signs_nobody_in(upstream):
    d, known, new = upstream.driver, upstream.person(), upstream.person()
    upstream.sign_in(known)
    arrival, other = (upstream.come_back(new)["arrival"] for _ in range(2))
    response = upstream.answer(known)
    set_open(d, upstream.name, is_open=False)
    assert upstream.bring(response) == {"refused": "closed"}
    assert upstream.go_on(arrival)["refused"] == "closed"
    with pytest.raises(InvalidInput) as refused:
        upstream.connect(other)
    assert refused.value.faults[0]["value"] == "open"
    assert upstream.account_of(new) is None
    set_open(d, upstream.name, is_open=True)
    assert "session" in upstream.come_back(known)


def test_login_removed_during_the_flow_is_refused_without_a_server_error(upstream, another):
    d = upstream.driver
    upstream.name = another
    set_open(d, another, is_open=True)
    arrival = upstream.come_back(upstream.person())["arrival"]
    response = upstream.answer(upstream.person())
    with d.database.transaction() as session:
        commands.remove_upstream(d.tx(session), another)
    assert upstream.bring(response) == {"refused": "closed"}
    with pytest.raises(SessionEnded):
        upstream.go_on(arrival)
