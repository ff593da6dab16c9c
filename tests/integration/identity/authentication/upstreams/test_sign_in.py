"""Sign-in with an external login: account matching and linking, also on a double submit."""

from __future__ import annotations

import secrets
from dataclasses import replace
from datetime import timedelta
from functools import partial

import pyotp
import pytest
from sqlalchemy import text

from onehall.contracts.errors import InvalidInput, NotFound, SessionEnded, SignInRefused, SignInTooOld
from onehall.contracts.id_numbers import with_check_digit
from services.identity.authentication.auth_factors import enrolment
from services.identity.authentication.auth_factors import store as factors
from services.identity.authentication.upstreams import commands, store
from services.identity.authentication.upstreams.providers.registry import KINDS
from services.identity.core import password_hashing
from services.identity.core import store as identity_store
from services.identity.core.identifiers import store as persons
from services.identity.login import two_factor
from services.identity.people.account_recovery import dispute_change
from services.identity.people.account_recovery.store import find_person
from services.identity.people.persons import (
    account_closure,
    contact_change,
    counter_registration,
    password_change,
    personal_data_export,
    security_overview,
)
from tests.support.checks.sql_counter import counting
from tests.support.factories.id_numbers import new_id_number
from tests.support.identity.account_takeover import while_refused
from tests.support.identity.citizens import new_phone
from tests.support.identity.counter import join, record_guardian
from tests.support.identity.external_login import (
    LABEL,
    NAME,
    SETTINGS,
    changes_of,
    clerk,
    remove,
    upstream,
    with_number,
)
from tests.support.identity.oauth_driver import PASSWORD, claims_of, race
from tests.support.identity.two_factor import sent_code

__all__ = ("clerk", "upstream")


# Whose account


def test_linked_user_is_signed_in_with_few_statements(upstream):
    person = upstream.person()
    upstream.sign_in(person)
    upstream.driver.session = None
    with counting(upstream.driver.database) as statements:
        assert upstream.come_back(person)["session"]
    assert len(statements) == 17


def test_somebody_new_sees_one_page_and_has_an_account(upstream):
    d, person = upstream.driver, upstream.person(phone=new_phone())
    arrival = upstream.come_back(person)["arrival"]
    page = upstream.page(arrival)
    assert (page["why"], page["name"], page["label"], page["next"]) == ("new", "王*明", LABEL, "/cases")
    assert page["number"].count("*") == 10
    opened = upstream.go_on(arrival)
    assert (opened["next"], opened["needs_phone"]) == ("/cases", False)
    with d.database.transaction() as session:
        account = identity_store.get_account(session, opened["subject"])
        assert (account.name, account.assurance, account.locale) == (NAME, 2, "en")
        assert persons.get_confirmed(session, d.vault, account.subject, "id_number") == person.document[1]
        assert find_person(session, d.vault, person.phone).subject == account.subject, "it can be recovered"
        assert identity_store.get_hash(session, account.subject) == password_hashing.DUMMY_HASH
    assert upstream.come_back(person)["subject"] == account.subject, "from now on they are signed in at once"


def test_new_user_without_contact_details_is_asked_for_a_phone(upstream):
    assert upstream.go_on(upstream.come_back(upstream.person())["arrival"])["needs_phone"]


def test_concurrent_submits_create_one_account(upstream):
    person = upstream.person()
    first, second = (upstream.come_back(person)["arrival"] for _ in range(2))

    def press(arrival):
        def once():
            try:
                return upstream.go_on(arrival)["subject"]
            except SessionEnded:
                return None

        return once

    made = race(press(first), press(first), press(second), press(second))
    assert sorted(made, key=str) == sorted([None, None, *[upstream.account_of(person)] * 2], key=str)


@pytest.mark.attack("an external login claims somebody else's ID number")
def test_an_account_with_this_number_is_opened_by_its_owner_first(upstream):
    d = upstream.driver
    account, number = with_number(d)
    person = upstream.person(document=("id_number", number))
    arrival = upstream.come_back(person)["arrival"]
    assert upstream.why(arrival) == "known"
    assert "arrival" in upstream.go_on(arrival), "nobody gets in by pressing a button that is not there"
    arrival = upstream.come_back(person)["arrival"]
    d.account = account
    d.sign_in(account)
    assert upstream.connect(arrival) == {"next": "/cases"}
    assert upstream.come_back(person)["subject"] == account.subject
    assert "upstream-added" in changes_of(d, account)


def test_the_owner_needs_the_second_factor_and_must_have_just_signed_in(upstream):
    d = upstream.driver
    account, number = with_number(d)
    arrival = upstream.come_back(upstream.person(document=("id_number", number)))["arrival"]
    d.account = account
    d.sign_in(account)
    with d.database.transaction() as session:
        factors.save_code_factor(session, account.subject, "mail", d.now)
    with pytest.raises(SignInTooOld):
        upstream.connect(arrival)
    with d.database.transaction() as session:
        factors.remove_second_factors(session, account.subject)
    d.after(minutes=16)
    with pytest.raises(SignInTooOld):
        upstream.connect(arrival)


def test_nobody_connects_the_account_of_somebody_else(upstream):
    d = upstream.driver
    owner, number = with_number(d)
    stranger, _ = with_number(d)
    arrival = upstream.come_back(upstream.person(document=("id_number", number)))["arrival"]
    d.account = stranger
    d.sign_in(stranger)
    with pytest.raises(InvalidInput):
        upstream.connect(arrival)
    d.account = owner
    d.sign_in(owner)
    assert upstream.connect(arrival)["next"], "the answer is still there for the right account"


def test_linking_an_account_without_id_number_raises_its_level(upstream):
    d, person = upstream.driver, upstream.person(name="Test Person")
    arrival = upstream.come_back(person)["arrival"]
    d.account = d.register()
    d.sign_in(d.account)
    upstream.connect(arrival)
    with d.database.transaction() as session:
        assert identity_store.get_account(session, d.account.subject).assurance == 2


def test_counter_account_is_linked_after_face_verification(upstream, clerk):
    d, number = upstream.driver, new_id_number()
    counter_registration.register_at_counter(d.as_call(clerk), number, NAME)
    with d.database.transaction() as session:
        opened = persons.find(session, d.vault, "id_number", number)
    person = upstream.person(document=("id_number", number), has_shown_face=True)
    assert upstream.come_back(person)["subject"] == opened
    assert upstream.come_back(person)["subject"] == opened


def test_without_face_verification_a_clerk_merges_the_accounts(upstream, clerk):
    d, number = upstream.driver, new_id_number()
    counter_registration.register_at_counter(d.as_call(clerk), number, NAME)
    arrival = upstream.come_back(upstream.person(document=("id_number", number)))["arrival"]
    assert upstream.why(arrival) == "counter"
    made = upstream.go_on(arrival)["subject"]
    with d.database.transaction() as session:
        account = identity_store.get_account(session, made)
        assert persons.find(session, d.vault, "id_number", number) != made, "the number stays with the first account"
    assert account.assurance == 1
    assert join(d, clerk, account, number)["joined"]


def test_a_child_does_not_open_the_account_that_a_guardian_has(upstream, clerk):
    d = upstream.driver
    _, number = with_number(d)
    child = new_id_number((d.now - timedelta(days=4_000)).date())
    record_guardian(d, clerk, number, child, "王小雨")
    arrival = upstream.come_back(upstream.person(document=("id_number", child), has_shown_face=True))["arrival"]
    assert upstream.why(arrival) == "counter"


@pytest.mark.attack("an external login claims somebody else's ID number")
def test_id_number_mismatch_refuses_the_sign_in_and_notifies_the_owner(upstream, caplog):
    person = upstream.person()
    upstream.sign_in(person)
    changed = replace(person, document=("id_number", new_id_number()))
    assert upstream.come_back(changed) == {"refused": "other-number"}
    assert upstream.come_back(changed) == {"refused": "other-number"}
    assert changes_of(upstream.driver, upstream.driver.account).count("upstream-refused") == 1, "one notice a day"
    assert upstream.name in caplog.text
    assert person.document[1] not in caplog.text
    assert "session" in upstream.come_back(person)


def renewed(kind):
    """Return the numbers of two documents that the same person had one after the other."""
    if kind == "passport":
        return [(kind, f"DEU C{secrets.randbelow(10**8):08}") for _ in range(2)]
    end = f"{secrets.randbelow(1000):03}"
    return [(kind, f"KOR310088021{end}"), (kind, with_check_digit(f"94427619880214{end}"))]


@pytest.mark.parametrize("kind", ["passport", "permanent_resident_card"])
def test_a_renewed_document_is_no_other_person(upstream, kind):
    d, (previous, new) = upstream.driver, renewed(kind)
    person = upstream.person(document=previous)
    upstream.sign_in(person)
    upstream.sign_in(replace(person, document=new))
    for name, is_theirs in (("李四", False), (NAME, True)):
        arrival = upstream.come_back(upstream.person(document=new, name=name))["arrival"]
        if is_theirs:
            assert upstream.connect(arrival)["next"]
        else:
            with pytest.raises(InvalidInput):
                upstream.connect(arrival)
    with d.database.transaction() as session:
        assert persons.get_confirmed(session, d.vault, d.account.subject, kind) == new[1]


def test_sign_in_does_not_survive_a_concurrent_dispute(upstream):
    person = upstream.person()
    upstream.sign_in(person)
    coming = while_refused(upstream.driver, lambda: upstream.come_back(person))
    assert "arrival" in coming, "the person is no longer signed in by the login alone"


def test_linking_fails_during_a_concurrent_dispute(upstream):
    upstream.sign_in(upstream.person())
    stranger = upstream.person(document=None)
    arrival = upstream.come_back(stranger)["arrival"]
    with pytest.raises(SessionEnded):
        while_refused(upstream.driver, lambda: upstream.connect(arrival))
    assert upstream.account_of(stranger) is None


def test_confirming_a_sign_in_does_not_silently_create_an_account(upstream):
    d, person = upstream.driver, upstream.person(document=None)
    upstream.sign_in(person)
    arrival = upstream.come_back(person, is_expected=False)["arrival"]
    account_closure.close_account(d.as_call(), "", d.session)
    assert upstream.why(upstream.go_on(arrival)["arrival"]) == "new"


@pytest.mark.attack("login CSRF by the response of an external login")
def test_unsolicited_sign_in_asks_for_confirmation_against_login_csrf(upstream):
    person = upstream.person()
    upstream.sign_in(person)
    nameless = replace(person, name="", document=None)
    assert upstream.page(upstream.come_back(nameless, is_expected=False)["arrival"])["name"] == "王*明"
    arrival = upstream.come_back(person, is_expected=False)["arrival"]
    assert (upstream.why(arrival), upstream.page(arrival)["name"]) == ("asked", "王*明")
    assert upstream.go_on(arrival)["subject"] == upstream.account_of(person)


def test_user_without_an_upstream_name_must_register(upstream):
    arrival = upstream.come_back(upstream.person(name="", document=None))["arrival"]
    assert upstream.why(arrival) == "nameless"
    assert "arrival" in upstream.go_on(arrival)


# Validity of the upstream's response


def test_response_is_single_use_expires_and_cannot_be_forged(upstream):
    response = upstream.answer(upstream.person())
    assert "arrival" in upstream.bring(response)
    old = upstream.answer(upstream.person(), answered_at=upstream.driver.now - timedelta(minutes=3))
    for worthless in (response, old, "", "QUJD", response[:-8]):
        with pytest.raises(SignInRefused):
            upstream.bring(worthless)


def test_a_second_factor_is_asked_for_as_after_a_password(upstream):
    d, person = upstream.driver, upstream.person()
    upstream.sign_in(person)
    with d.database.transaction() as session:
        offer = enrolment.begin_totp(d.tx(session), d.session)
        enrolment.finish_totp(d.tx(session), d.session, offer["sealed"], pyotp.TOTP(offer["secret"]).at(d.now))
    d.after(minutes=1)
    pending = upstream.come_back(person)["pending"]
    code = pyotp.TOTP(offer["secret"]).at(d.now)
    d.session = two_factor.verify(d.as_call(), pending, "totp", code)["session"]
    assert claims_of(d.tokens()["id_token"])["amr"] == ["fed", "otp", "mfa"]


def test_old_upstream_session_is_not_a_fresh_sign_in(upstream):
    d, person = upstream.driver, upstream.person()
    upstream.sign_in(person)
    long_ago = replace(person, signed_in_at=d.now - timedelta(hours=20))
    d.session = upstream.come_back(long_ago)["session"]
    claims = claims_of(d.tokens()["id_token"])
    assert claims["auth_time"] == int(long_ago.signed_in_at.timestamp())
    assert d.authorize("web", max_age="3600")["page"] == "login"
    with d.database.transaction() as session, pytest.raises(SignInTooOld):
        enrolment.begin_totp(d.tx(session), d.session)
    for unproved in (long_ago, replace(person, signed_in_at=None)):
        assert upstream.come_back(unproved, needs_fresh=True) == {"refused": "not-fresh"}
    assert "session" in upstream.come_back(person, needs_fresh=True)


@pytest.mark.parametrize("role", ["operator", "auditor"])
def test_operators_and_auditors_keep_their_password(upstream, role):
    d, person = upstream.driver, upstream.person()
    account = d.register(roles=(role,))
    with d.database.transaction() as session:
        store.add_link(session, upstream.name, person.subject, account.subject, d.now)
    assert upstream.come_back(person) == {"refused": "needs-password"}


def test_a_disabled_account_stays_closed(upstream):
    d = upstream.driver
    account, number = with_number(d)
    with d.database.transaction() as session:
        disabled = text("UPDATE accounts SET disabled_at = now() WHERE subject = :subject")
        session.execute(disabled, {"subject": account.subject})
    assert upstream.come_back(upstream.person(document=("id_number", number))) == {"refused": "locked"}


# What its owner can do


def test_last_sign_in_method_cannot_be_removed_until_a_password_is_set(upstream):
    d, person = upstream.driver, upstream.person()
    upstream.sign_in(person)
    with pytest.raises(InvalidInput) as refused:
        remove(d, "upstream", upstream.name)
    assert refused.value.faults[0]["rule"] == "lastWay"
    with d.database.transaction() as session:
        shown = security_overview.get_security(d.tx(session), d.session)
    assert ([each["label"] for each in shown["upstreams"]], shown["has_password"]) == ([LABEL], False)
    password_change.change_password(d.as_call(), d.session, "", "blauer Regenschirm am Montag")
    remove(d, "upstream", upstream.name)
    assert upstream.account_of(person) is None
    # both changes were notified at the same moment, so the database may return them in any order
    assert {"password-changed", "upstream-removed"} <= set(changes_of(d, d.account))
    with pytest.raises(NotFound):
        remove(d, "upstream", upstream.name)


def test_first_phone_can_be_added_without_an_upstream_auth_time(upstream):
    d = upstream.driver
    upstream.sign_in(upstream.person(signed_in_at=None))
    change_contact(d, "phone", new_phone())
    with pytest.raises(SignInTooOld):
        change_contact(d, "phone", new_phone())
    upstream.sign_in(upstream.person(signed_in_at=None))
    d.after(minutes=20)
    with pytest.raises(SignInTooOld):
        change_contact(d, "phone", new_phone())


def change_contact(d, kind, contact):
    with d.database.transaction() as session:
        challenge = contact_change.begin(d.tx(session), d.session, kind, contact)
    contact_change.finish(d.as_call(), d.session, challenge, sent_code(d))


def test_first_password_needs_a_fresh_sign_in(upstream):
    d = upstream.driver
    upstream.sign_in(upstream.person())
    d.after(minutes=20)
    with pytest.raises(SignInTooOld):
        password_change.change_password(d.as_call(), d.session, "", "blauer Regenschirm am Montag")


def test_this_was_not_me_removes_all_links(upstream):
    d, person = upstream.driver, upstream.person(document=None)
    arrival = upstream.come_back(person)["arrival"]
    d.account = d.register()
    d.sign_in(d.account)
    upstream.connect(arrival)
    with d.database.transaction() as session:
        notice = text("SELECT id FROM security_notices WHERE subject = :subject AND change = 'upstream-added'")
        found = session.execute(notice, {"subject": d.account.subject}).scalar()
        dispute_change.refuse_own(d.tx(session), d.session, found)
    assert upstream.account_of(person) is None
    assert upstream.why(upstream.come_back(person)["arrival"]) == "new"


def test_first_password_cannot_be_set_during_a_concurrent_dispute(upstream):
    d = upstream.driver
    upstream.sign_in(upstream.person())
    change = partial(password_change.change_password, d.as_call(), d.session, "", "blauer Regenschirm am Montag")
    with pytest.raises(SessionEnded):
        while_refused(d, change)
    with d.database.transaction() as session:
        assert identity_store.get_hash(session, d.account.subject) == password_hashing.DUMMY_HASH


def test_without_a_password_one_closes_the_account_after_a_new_sign_in(upstream):
    d, person = upstream.driver, upstream.person()
    upstream.sign_in(person)
    with pytest.raises(SignInRefused):
        account_closure.close_account(d.as_call(), PASSWORD)
    account_closure.close_account(d.as_call(), "", d.session)
    assert upstream.account_of(person) is None


def test_personal_data_export_lists_upstream_links(upstream):
    person = upstream.person()
    upstream.sign_in(person)
    with upstream.driver.database.transaction() as session:
        links = personal_data_export.get_personal_data(upstream.driver.tx(session))["upstream_links"]
    assert [(each["upstream"], each["their_subject"]) for each in links] == [(upstream.name, person.subject)]


# What operators do


def test_the_sign_in_page_offers_open_upstreams(upstream):
    d = upstream.driver
    offered = d.authorize("web")
    assert {"name": upstream.name, "label": LABEL} in offered["upstreams"]
    assert not offered["needs_fresh"]
    assert d.authorize("web", prompt="login")["needs_fresh"]


def test_update_encrypts_the_secret_and_cannot_change_issuer_or_client_id(upstream):
    d, secret = upstream.driver, "the-new-secret"
    with d.database.transaction() as session:
        tx, kind = d.tx(session), KINDS["openid"]
        commands.add_upstream(tx, kind, upstream.name, LABEL | {"en": "City"}, SETTINGS | {"client_secret": secret})
        row = store.get(session, upstream.name)
        assert (row.is_open, row.label["en"]) == (True, "City")
        assert secret.encode() not in row.options
        assert (
            commands.decrypt_options(d.keys.cipher("upstreams"), kind, row).client_secret.get_secret_value() == secret
        )
        for other in ({"issuer": "https://other.example"}, {"client_id": "another"}):
            with pytest.raises(InvalidInput):
                commands.add_upstream(tx, kind, upstream.name, LABEL, SETTINGS | other)


@pytest.mark.parametrize(
    ("name", "label", "settings", "pointers"),
    [
        ("City Hall", LABEL, SETTINGS, ["/name"]),
        ("city", {"en": "City"}, SETTINGS, ["/label/zh-Hans", "/label/zh-Hant"]),
        ("city", LABEL, {"issuer": "http://login.example", "colour": "red"}, ["/issuer", "/client_id", "/colour"]),
    ],
    ids=str,
)
def test_all_invalid_settings_are_reported(driver, name, label, settings, pointers):
    with driver.database.transaction() as session, pytest.raises(InvalidInput) as refused:
        commands.add_upstream(driver.tx(session), KINDS["openid"], name, label, settings)
    assert sorted(fault["pointer"] for fault in refused.value.faults) == sorted(pointers)
