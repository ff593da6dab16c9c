"""Codes and notices about an account come in the language that the person chose last."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

import pytest

from onehall.contracts.actors import Actor
from onehall.contracts.errors import InvalidInput, NotPermitted
from services.identity.authentication.security_notices.commands import notify_change
from services.identity.authentication.security_notices.queries import get_security_notices
from services.identity.core import store
from services.identity.login import two_factor
from services.identity.people.account_recovery import password_reset
from services.identity.people.persons.language_preference import choose_language
from tests.support.identity.citizens import Citizen
from tests.support.identity.otp import NOTIFY, Phone
from tests.support.identity.password_reset import NEW, Owner


def choose(driver: Any, subject: str, locale: str, **actor: Any) -> None:
    with driver.database.transaction() as session:
        choose_language(driver.tx(session, replace(Actor(subject, "web"), **actor)), locale)


def language_of(driver: Any, subject: str) -> str:
    with driver.database.transaction() as session:
        account = store.get_account(session, subject)
    assert account is not None
    return account.locale


def test_a_notice_comes_in_the_language_that_was_chosen_since(driver):
    subject = Citizen(driver).account.subject
    with driver.database.transaction() as session:
        notice = notify_change(driver.tx(session), subject, "password-changed")
    for locale in ("en", "zh-Hant"):
        choose(driver, subject, locale)
        with driver.database.transaction() as session:
            notices = get_security_notices(driver.tx(session, NOTIFY), [notice])
        assert notices[notice]["locale"] == locale


def test_only_the_person_chooses_and_only_a_supported_language(driver):
    subject = Citizen(driver).account.subject
    with pytest.raises(NotPermitted):
        choose(driver, subject, "en", act=Actor("carol", "hall"))
    with pytest.raises(InvalidInput):
        choose(driver, subject, "fr")
    assert language_of(driver, subject) == "zh-Hans"


def test_a_code_of_the_second_step_comes_in_the_language_of_its_page(driver):
    phone = Phone(Citizen(driver))
    phone.add_factors("mail")
    pending = phone.proved()
    phone.answer(pending, "known", phone.number[-6:])
    with driver.database.transaction() as session:
        two_factor.send_code(driver.tx(session), pending, "mail", "zh-Hant")
        challenge = two_factor.store.get_code_challenge(session, two_factor.hash_secret(pending))
    assert phone.read(challenge)["locale"] == "zh-Hant"


def test_a_recovery_speaks_the_language_in_which_it_was_begun(driver):
    owner = Owner(driver)
    owner.wait(owner.begun("mail"))
    driver.after(hours=25)
    owner.run_due()
    notices = {each["change"]: each for each in owner.security_notices()}
    assert notices["recovery-link"]["locale"] == "en"
    assert notices["recovery-begun"]["locale"] == "zh-Hans", (
        "the owner is told in their own language, whoever began the recovery"
    )
    password_reset.finish_link(driver.as_call(), notices["recovery-link"]["code"], NEW, None)
    assert language_of(driver, owner.subject) == "en"
    assert [each["language"] for each in owner.security_notices()][-2:] == ["-", "en"], (
        "from now on, news comes in it, too"
    )
