"""A WeChat login for tests of `identity`."""

from __future__ import annotations

import secrets

import pytest

from services.identity.authentication.upstreams import commands, login_buttons
from services.identity.authentication.upstreams.base import Person
from services.identity.authentication.upstreams.providers.registry import KINDS
from services.identity.demo_external_logins import WECHAT, logins
from tests.support.identity.external_login import Upstream

LOGIN = logins("https://wechat.example")[WECHAT]


def new_phone_owner() -> Person:
    return Person(subject=f"o{secrets.token_hex(13)}")


@pytest.fixture
def wechat(driver):
    with driver.database.transaction() as session:
        commands.add_upstream(driver.tx(session), KINDS[WECHAT], WECHAT, LOGIN.label, LOGIN.settings)
        commands.set_open(driver.tx(session), WECHAT, is_open=True)
        login_buttons.read(session)
    yield Upstream(driver, WECHAT)
    with driver.database.transaction() as session:
        commands.remove_upstream(driver.tx(session), WECHAT)
        login_buttons.read(session)
