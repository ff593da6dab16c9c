"""The level of assurance follows what an external login has checked, also after the first sign-in."""

from __future__ import annotations

from dataclasses import replace

import pytest

from services.identity.authentication.upstreams import commands
from services.identity.authentication.upstreams.providers.registry import KINDS
from services.identity.core.identifiers import store as persons
from tests.support.factories.id_numbers import new_id_number
from tests.support.identity.counter import save_unverified_id_number
from tests.support.identity.external_login import LABEL, NAME, SETTINGS, upstream, with_number
from tests.support.identity.oauth_driver import claims_of

__all__ = ("upstream",)


def level_after(upstream, person):
    upstream.sign_in(person)
    return upstream.driver.account.assurance


def trust_faces(upstream):
    d = upstream.driver
    with d.database.transaction() as session:
        settings = SETTINGS | {"face_gives_level_3": "true"}
        commands.add_upstream(d.tx(session), KINDS["openid"], upstream.name, LABEL, settings)


def connect_new_account(upstream, person):
    d = upstream.driver
    arrival = upstream.come_back(person)["arrival"]
    d.account = d.register()
    d.sign_in(d.account)
    upstream.connect(arrival)


@pytest.mark.parametrize("name_before", [NAME, "小明的爸爸"])
def test_the_level_rises_when_the_login_checks_the_number_later(upstream, name_before):
    d, person = upstream.driver, upstream.person()
    assert level_after(upstream, replace(person, document=None, name=name_before)) == 1
    assert (level_after(upstream, person), d.account.name) == (2, NAME)
    assert claims_of(d.tokens()["id_token"])["acr"] == "2"
    with d.database.transaction() as session:
        assert persons.find(session, d.vault, *person.document) == d.account.subject


@pytest.mark.attack("an external login wrongly raises an account's assurance level")
def test_id_number_of_another_account_does_not_raise_the_level(upstream):
    person = upstream.person(document=("id_number", with_number(upstream.driver)[1]), has_shown_face=True)
    trust_faces(upstream)
    upstream.sign_in(replace(person, document=None))
    assert level_after(upstream, person) == 1


@pytest.mark.attack("an external login wrongly raises an account's assurance level")
def test_the_account_of_a_relative_does_not_get_the_identity(upstream):
    d, person = upstream.driver, upstream.person()
    connect_new_account(upstream, replace(person, document=None))
    assert (level_after(upstream, person), d.account.name) == (1, "Test Person")
    person = upstream.person()
    upstream.sign_in(replace(person, document=None, name="王大明"))
    save_unverified_id_number(d, d.account, new_id_number())
    assert level_after(upstream, person) == 1


@pytest.mark.attack("an external login wrongly raises an account's assurance level")
def test_level_3_needs_the_setting_the_face_and_the_document(upstream):
    seen = upstream.person(has_shown_face=True)
    assert level_after(upstream, seen) == 2
    trust_faces(upstream)
    assert level_after(upstream, upstream.person()) == 2
    assert level_after(upstream, upstream.person(has_shown_face=True, document=None)) == 1
    assert level_after(upstream, seen) == 3
    assert claims_of(upstream.driver.tokens()["id_token"])["acr"] == "3"


def test_new_and_connected_accounts_get_level_3(upstream):
    d = upstream.driver
    trust_faces(upstream)
    assert level_after(upstream, upstream.person(has_shown_face=True)) == 3
    connect_new_account(upstream, upstream.person(has_shown_face=True, name="Test Person"))
    with d.database.transaction() as session:
        assert [(row.level, row.method) for row in persons.list_levels(session, d.account.subject)] == [(3, "upstream")]
