"""Operators correct staff accounts without taking them over, and auditors find people by what they can name."""

import json
import secrets
from dataclasses import replace

import pytest
from sqlalchemy import text

from onehall.contracts.actors import Actor
from onehall.contracts.errors import IdempotencyKeyReused, InvalidInput, NotFound, NotPermitted
from services.identity.authentication.security_notices import store as notices
from services.identity.core.audit_log.commands import record_action
from services.identity.core.audit_log.domain import DataAccess
from services.identity.core.audit_log.service import AccessLogEntrypoints
from services.identity.core.identifiers import store as identifiers
from services.identity.core.identifiers.domain import Particulars
from services.identity.people.account_recovery import password_reset
from services.identity.people.staff.service import StaffEntrypoints
from tests.support.factories.id_numbers import new_id_number

WRONG, RIGHT = "feng@exmaple.org", "feng@example.org"
DETAILS = {"name": "冯小钢", "email": WRONG, "phone": ""}
DISABLE = {"action": "disable", "roles": [], "department": None, "hall": None, "region": None}


class Pages(StaffEntrypoints, AccessLogEntrypoints):
    """The RPC methods, as called for a member of staff who has just signed in."""

    def __init__(self, driver, role):
        self.driver = driver
        account = driver.register(roles=(role,))
        browser = replace(driver, session=None)
        browser.sign_in(account)
        self.secret, self.caller = browser.session, Actor(account.subject, "web", roles=(role,))

    def _call(self):
        return self.driver.as_call(self.caller)

    def __call__(self, method, *arguments):
        return getattr(self, method)(self.secret, *arguments)


@pytest.fixture
def operator(driver):
    return Pages(driver, "operator")


@pytest.fixture
def form():
    mark = secrets.token_hex(4)
    return DETAILS | {"username": f"feng{mark}", "roles": ["officer"], "department": f"d-{mark}", "hall": "east"}


def invite(operator, form):
    code = operator("add_staff_member", form, "pressed")
    return operator("find_staff_member", form["username"]), code


def column(driver, statement, subject):
    with driver.database.transaction() as session:
        return list(session.execute(text(statement), {"subject": subject}).scalars())


def list_notified(driver, subject):
    ids = column(driver, "SELECT id FROM security_notices WHERE subject = :subject", subject)
    with driver.database.transaction() as session:
        return {identifiers.decrypt_row(driver.keys.vault, row) for row in notices.list_addresses(session, ids)}


def list_notice_channels(driver, subject):
    bodies = column(driver, "SELECT body FROM outbox WHERE position(:subject IN body) > 0 ORDER BY id", subject)
    events = [json.loads(body) for body in bodies]
    notices = [event["data"] for event in events if event["type"] == "account.security-changed"]
    return [(notice["change"], notice["ways"]) for notice in notices]


def list_reported(driver, subject):
    return set(column(driver, "SELECT reason FROM new_staff WHERE account = :subject", subject))


def save(driver, subject, confirmed_at, **values):
    with driver.database.transaction() as session:
        identifiers.save(session, driver.keys.vault, subject, Particulars(**values), confirmed_at)


def test_a_correction_voids_the_invitation_and_invites_only_the_right_address(driver, operator, form):
    subject, code = invite(operator, form)
    assert not operator("correct_staff_member", subject, DETAILS)
    assert password_reset.open_link(driver.as_call(), code)["invited"]
    assert operator("correct_staff_member", subject, DETAILS | {"name": "冯小刚", "email": RIGHT})
    with pytest.raises(NotFound):
        password_reset.open_link(driver.as_call(), code)
    assert list_notified(driver, subject) == {RIGHT}
    shown = operator("get_staff_member", subject)
    assert (shown["name"], shown["contacts"]["email"]) == ("冯小刚", {"value": RIGHT, "is_confirmed": False})
    assert list_reported(driver, subject) == {"role", "details"}
    assert "details-changed" in column(driver, "SELECT detail FROM access_log WHERE account = :subject", subject)


def test_a_confirmed_address_is_masked_and_notified_and_its_replacement_is_unconfirmed(driver, operator):
    account, own = driver.register(roles=("officer",), department="housing"), f"{secrets.token_hex(4)}@example.org"
    save(driver, account.subject, driver.now, email=own)
    assert own not in str(operator("get_staff_member", account.subject))
    unchanged = {"name": account.name, "email": "", "phone": ""}
    assert not operator("correct_staff_member", account.subject, unchanged)
    operator("correct_staff_member", account.subject, unchanged | {"name": "冯小刚"})
    assert list_notified(driver, account.subject) == {own}
    operator("correct_staff_member", account.subject, {"name": "冯小刚", "email": RIGHT, "phone": ""})
    notified = "SELECT kind FROM security_notice_addresses WHERE subject = :subject AND is_former"
    assert column(driver, notified, account.subject) == ["email"]
    assert not operator("get_staff_member", account.subject)["contacts"]["email"]["is_confirmed"]


def test_an_address_that_the_operator_has_typed_gets_no_code_that_locks_the_account(driver, operator):
    account, own = driver.register(roles=("officer",), department="housing"), f"{secrets.token_hex(4)}@example.org"
    save(driver, account.subject, driver.now, email=own)
    before = list_notice_channels(driver, account.subject)
    operator("correct_staff_member", account.subject, {"name": "冯小刚", "email": WRONG, "phone": "13900001234"})
    added = list_notice_channels(driver, account.subject)[len(before) :]
    assert dict(added) == {"email-changed": "mail-former", "phone-changed": "-", "name-corrected": "-"}


@pytest.mark.parametrize("wrong", [{"name": " "}, {"name": "冯" * 500}, {"email": "feng@"}, {"phone": "12"}])
def test_a_wrong_correction_changes_nothing(driver, operator, form, wrong):
    subject, code = invite(operator, form)
    with pytest.raises(InvalidInput) as refused:
        operator("correct_staff_member", subject, DETAILS | {"email": RIGHT} | wrong)
    assert [fault["pointer"] for fault in refused.value.faults] == [f"/{name}" for name in wrong]
    assert password_reset.open_link(driver.as_call(), code)["invited"]


def test_only_an_operator_corrects_and_only_other_staff(driver, operator, form):
    citizen = driver.register().subject
    assert "contacts" not in operator("get_staff_member", citizen)
    with pytest.raises(NotFound):
        operator("correct_staff_member", citizen, DETAILS)
    with pytest.raises(NotPermitted):
        operator("correct_staff_member", operator.caller.subject, DETAILS)
    with pytest.raises(NotPermitted):
        Pages(driver, "auditor")("correct_staff_member", invite(operator, form)[0], DETAILS)


def test_a_hall_is_removed_and_an_empty_form_is_not_saved(driver, operator, form):
    subject, _ = invite(operator, form)
    with pytest.raises(InvalidInput):
        operator("grant_role", subject, [])
    operator("grant_role", subject, [], None, "-")
    shown = operator("get_staff_member", subject)
    assert (shown["roles"], shown["hall"]) == (["officer"], None)
    assert list_reported(driver, subject) == {"role", "hall"}


def test_a_form_adds_its_account_once(operator, form):
    invite(operator, form)
    with pytest.raises(IdempotencyKeyReused):
        invite(operator, form)


def test_a_preview_names_the_department_that_loses_its_last_officer(operator, form):
    subject, _ = invite(operator, form)
    revoke = DISABLE | {"action": "revoke", "roles": ["officer"]}
    move = revoke | {"action": "grant", "department": "housing"}
    for change in (DISABLE, revoke, move):
        preview = operator("get_post_preview", subject, change)
        assert (preview["last_officer_of"], preview["planned"]["has_left"]) == (form["department"], True)
    assert operator("get_post_preview", subject, move | {"roles": ["editor"], "department": None})["planned"] is None
    invite(operator, form | {"username": f"{form['username']}b"})
    assert operator("get_post_preview", subject, DISABLE)["last_officer_of"] is None


def test_an_auditor_finds_a_look_by_case_or_person_and_each_search_is_logged(driver):
    auditor, citizen = Pages(driver, "auditor"), driver.register().subject
    card, phone, number = new_id_number(), f"139{secrets.randbelow(10**8):08}", f"OH-{secrets.token_hex(4)}"
    save(driver, citizen, driver.now, phone=f"+86{phone}")
    save(driver, citizen, None, id_number=card)
    with driver.as_call().transaction() as tx:
        for account, case in ((citizen, number), ("somebody-else", "OH-other")):
            record_action(tx, DataAccess(account, "dan", "web", "officer", None, "web", "case", case, "handling"))
    for filters in ({"number": number}, {"account": phone}, {"account": card}):
        found = auditor.list_log_entries(filters | {"what": "case"}, None, 50)["items"]
        assert [entry["number"] for entry in found] == [number]
    assert auditor.list_log_entries({"number": card}, None, 50)["items"] == []
    with pytest.raises(InvalidInput):
        auditor.list_log_entries({"account": new_id_number()}, None, 50)
    logged = "SELECT ARRAY[account, number, detail] FROM access_log WHERE viewer = :subject AND purpose = 'audit'"
    own = auditor.caller.subject
    assert set(map(tuple, column(driver, logged, own))) == {
        (citizen, number, None),
        (citizen, None, None),
        (own, None, None),
        (own, None, "searched-unknown"),
    }
