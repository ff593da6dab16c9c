"""Somebody who chooses larger text has it wherever they sign in."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

import pytest
from sqlalchemy import select

from onehall.contracts.actors import Actor
from onehall.contracts.errors import NotPermitted
from services.identity.core import tables
from services.identity.people.persons.text_size_preference import choose_text_size
from tests.support.identity.citizens import Citizen


def choose(driver: Any, subject: str, *, is_large: bool, **actor: Any) -> None:
    with driver.database.transaction() as session:
        choose_text_size(driver.tx(session, replace(Actor(subject, "web"), **actor)), is_large=is_large)


def chosen_by(driver: Any, subject: str) -> bool | None:
    account = tables.accounts.c
    with driver.database.transaction() as session:
        chosen: bool | None = session.execute(select(account.large_text).where(account.subject == subject)).scalar_one()
    return chosen


def test_the_text_size_is_stored_with_the_account(driver):
    subject = Citizen(driver).account.subject
    assert chosen_by(driver, subject) is None
    for is_large in (True, False):
        choose(driver, subject, is_large=is_large)
        assert chosen_by(driver, subject) is is_large


def test_nobody_else_chooses(driver):
    subject = Citizen(driver).account.subject
    with pytest.raises(NotPermitted):
        choose(driver, subject, is_large=True, act=Actor("carol", "hall"))
