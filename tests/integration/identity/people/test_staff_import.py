"""Staff come from a sheet and get an invitation. The import can be repeated, and takes over nobody's account."""

import itertools
import json

import pytest
from sqlalchemy import text

from chassis.domain.responses.staff_import import MAX_ROWS
from chassis.util import request_context
from onehall.contracts.actors import Actor
from onehall.contracts.errors import InvalidInput, NotFound, SessionEnded, SignInRefused, TooManyAttempts
from services.identity.authentication.security_notices.queries import get_security_notices
from services.identity.authentication.sessions.queries import require_owner
from services.identity.core.rate_limits.domain import RECOVERY_IP
from services.identity.login import by_password
from services.identity.login.browser_session import Browser
from services.identity.people.account_recovery import password_reset
from services.identity.people.staff import bulk_import, commands, invitations, queries
from tests.support.checks.sql_counter import counting
from tests.support.identity.oauth_driver import PASSWORD, race

OPERATOR = Actor("os:root", "onehall", "command-line")
SENDER = Actor("notify", "notify", scopes=("codes",))


class StaffImporter:
    """Imports rows, each of which is an officer of `housing` unless it says otherwise."""

    def __init__(self, driver):
        self.driver = driver

    def call(self, *rows, **how):
        usual = {"roles": ["officer"], "department": "housing"}
        whole = [usual | {"row": number} | row for number, row in enumerate(rows, 2)]
        return bulk_import.import_staff(self.driver.as_call(OPERATOR), whole, **how)

    def save(self, *rows, **how):
        result = self.call(*rows, **how)
        assert (result["errors"], result["remaining"]) == ([], 0)
        return [(each["username"], each["change"], *each["fields"]) for each in result["differences"]]

    def errors(self, *rows):
        before = self.read("SELECT * FROM accounts ORDER BY subject")
        errors = [(each["row"], each["field"], each["rule"]) for each in self.call(*rows)["errors"]]
        assert self.read("SELECT * FROM accounts ORDER BY subject") == before
        return errors

    def read(self, statement, **values):
        with self.driver.database.transaction() as session:
            return session.execute(text(statement), values).all()

    def run(self, function, *arguments, by=OPERATOR, **more):
        with self.driver.as_call(by).transaction() as tx:
            return function(tx, *arguments, **more)

    def subject(self, username):
        return self.read("SELECT subject FROM accounts WHERE username = :name", name=username)[0][0]

    def events(self, username):
        found = self.read("SELECT body FROM outbox WHERE body LIKE :it ORDER BY id", it=f"%{self.subject(username)}%")
        return [json.loads(body) for (body,) in found]

    def sent(self, username):
        """Return the invitations that `notify` would send now."""
        notices = [each["data"]["alert"] for each in self.events(username) if "alert" in each["data"]]
        return list(self.run(get_security_notices, notices, by=SENDER).values())

    def owner(self, username, sessions):
        return self.run(require_owner, sessions[username], by=Actor(self.subject(username), "web"))

    def slip(self, username):
        return self.run(invitations.print_slips, subject=self.subject(username))

    def accept(self, username):
        password_reset.finish_link(self.driver.as_call(), self.slip(username)[0]["code"], PASSWORD, None)
        return by_password.sign_in(self.driver.as_call(), username, PASSWORD, Browser("web"))["session"]


@pytest.fixture
def office(driver):
    """Each test begins without staff, and with all user names free."""
    with driver.database.transaction() as session:
        session.execute(
            text("UPDATE accounts SET roles = '{}', department = NULL, disabled_at = NULL, username = subject")
        )
    return StaffImporter(driver)


SHEET = (
    {"name": "张伟", "phone": "138 0000 0001"},
    {"name": "张 伟", "phone": "13800000002", "email": "Wei@example.org"},
    {"name": "张伟", "department": "water"},
    {"name": "单雄信", "staff_number": "Ａ017", "roles": ["supervisor", "officer"]},
    {"name": "李娜", "username": "Nana", "roles": ["clerk"], "department": "", "hall": "east"},
)


def test_a_second_import_finds_everybody_again_in_any_order(office):
    planned = office.save(*SHEET, dry_run=True)
    assert [each[0] for each in planned] == ["zhangwei", "zhangwei2", "zhangwei3", "a017", "nana"]
    assert office.run(lambda tx: queries.list_for_sheet(tx.session)) == []
    assert office.save(*SHEET) == planned
    assert office.save(*reversed(SHEET)) == []
    assert office.save(*office.run(lambda tx: queries.list_for_sheet(tx.session))) == []
    in_use = office.run(lambda tx: queries.in_use(tx.session))
    assert {"housing", "water"} <= set(in_use["departments"])
    assert "east" in in_use["halls"]


@pytest.mark.parametrize(
    ("index", "edit", "expected"),
    [
        (0, {"phone": "13800000009"}, ("zhangwei", "changed", "phone")),
        (0, {"name": "张玮"}, ("zhangwei", "changed", "name")),
        (1, {"department": "parks"}, ("zhangwei2", "changed", "department")),
        (3, {"name": "单雄心", "hall": "east"}, ("a017", "changed", "name", "hall")),
        (4, {"hall": ""}, ("nana", "changed", "hall")),
        (4, {"hall": "", "keeps": ["hall"], "staff_number": "9"}, ("nana", "changed", "staff_number")),
    ],
)
def test_an_edited_row_changes_the_same_person(office, index, edit, expected):
    office.save(*SHEET)
    edited = [row | edit if at == index else row for at, row in enumerate(SHEET)]
    assert office.save(*edited) == [expected]
    assert office.save(*edited) == []


def test_a_namesake_in_another_departments_own_list_is_somebody_else(office):
    office.save({"name": "王芳"}, {"name": "刘洋"})
    assert office.save({"name": "王芳", "department": "water"}) == [("wangfang2", "added")]
    moved = office.save({"name": "王芳"}, {"name": "刘洋", "department": "water"})
    assert moved == [("liuyang", "changed", "department")]


def test_a_sheet_without_regions_does_not_make_a_leader_a_clerk_of_the_same_name(office):
    office.save({"name": "王芳", "roles": ["leader"], "department": None, "region": "511600"})
    clerk = {"name": "王芳", "roles": ["clerk"], "department": None, "keeps": ["hall", "region"]}
    assert office.save(clerk) == [("wangfang2", "added")]


def test_a_sheet_with_everybodys_workplace_does_not_move_a_namesake_without_one(office):
    office.save({"name": "王芳", "roles": ["clerk"], "department": None})
    assert office.save({"name": "王芳", "hall": "civic-centre"}) == [("wangfang2", "added")]


def test_names_that_are_only_simplified_alike_are_two_people(office):
    office.save({"name": "陳發"})
    assert office.save({"name": "陈发"}) == []
    assert office.save({"name": "陳髮"}) == [("chenfa2", "added")]
    assert office.save({"name": "陳發"}, {"name": "陳髮"}) == []
    assert (4, "name", "duplicate") in office.errors({"name": "陳發"}, {"name": "陳髮"}, {"name": "陳發"})


def test_all_errors_are_named_at_once_and_nothing_is_saved(office, driver):
    office.save(*SHEET[:2])
    citizen, operator = driver.register(), driver.register(roles=("operator",))
    verified = driver.register(roles=("clerk",), assurance=2)
    assert office.errors(
        {"name": "好人"},
        {"name": " ", "phone": "12", "email": "none"},
        {"name": "甲", "roles": ["operator"]},
        {"name": "乙", "roles": ["king"]},
        {"name": "丙", "roles": ["editor"]},
        {"name": "丁", "department": ""},
        {"name": "好人", "phone": "13800000003"},
        {"name": "戊", "username": citizen.username},
        {"name": "己", "username": operator.username},
        {"name": "庚", "username": verified.username},
        {"name": "辛", "username": "13800000004"},
        {"name": "张伟"},
    ) == [
        *((3, "name", "required"), (3, "phone", "format"), (3, "email", "format")),
        *((4, "roles", "protected_role"), (5, "roles", "unknown_role"), (6, "roles", "needs_officer")),
        *((7, "department", "required"), (8, "name", "duplicate"), (9, "username", "taken")),
        *((10, "username", "protected_account"), (11, "name", "verified_name"), (12, "username", "format")),
        (13, "username", "ambiguous"),
    ]
    with pytest.raises(InvalidInput):
        office.call(*[{"name": "甲"}] * (MAX_ROWS + 1))


def test_a_generated_user_name_is_never_a_citizens(office, driver):
    with driver.database.transaction() as session:
        renamed = text("UPDATE accounts SET username = 'zhangwei', name = '张伟' WHERE subject = :it")
        session.execute(renamed, {"it": driver.register().subject})
    assert office.save({"name": "张伟"}) == [("zhangwei2", "added")]


def test_staff_of_an_external_login_are_neither_changed_nor_disabled(office):
    office.save({"name": "王芳"}, {"name": "刘洋"})
    office.read(
        """
        WITH login AS (INSERT INTO upstreams VALUES ('work', 'wecom', '{}', 'work', '', false, now())),
            mapped AS (INSERT INTO offices VALUES ('work', '{}', false))
        INSERT INTO office_posts (subject, upstream, groups, roles)
        SELECT subject, 'work', '{}', roles FROM accounts WHERE roles <> '{}' RETURNING subject
        """
    )
    assert office.errors({"name": "王芳", "hall": "east"}) == [(2, "hall", "external_account")]
    assert office.save({"name": "王芳"}, disable_missing=True) == []


def test_who_leaves_or_moves_is_signed_out_and_hands_over_their_work(office, driver):
    driver.register(roles=("auditor",))
    stays, moves = {"name": "王芳"}, {"name": "刘洋", "department": "water"}
    office.save(stays, {"name": "刘洋"}, {"name": "陈静"})
    sessions = {name: office.accept(name) for name in ("wangfang", "liuyang", "chenjing")}
    assert office.call(stays, moves, dry_run=True)["missing"] == 1
    office.save(stays | {"roles": ["officer", "editor"]}, moves)
    assert office.owner("chenjing", sessions)
    assert office.save(stays, moves, disable_missing=True) == [
        ("wangfang", "changed", "roles"),
        ("chenjing", "disabled"),
    ]
    assert office.owner("wangfang", sessions).account.roles == ("officer",)
    assert office.events("wangfang")[-1]["type"].endswith("staff.appointed")
    for name, logged in (("liuyang", "granted officer water -"), ("chenjing", "disabled")):
        with pytest.raises(SessionEnded):
            office.owner(name, sessions)
        assert office.events(name)[-1]["type"].endswith("staff.left")
        entries = office.read("SELECT detail, viewer FROM access_log WHERE account = :it", it=office.subject(name))
        assert (logged, OPERATOR.subject) in entries
    again = office.call({"name": "陈静"})
    assert (again["differences"], again["notes"][0]["rule"]) == ([], "stays_disabled")


def test_repeating_finishes_an_import_with_as_many_statements_for_any_number_of_rows(office, driver, monkeypatch):
    rows = [{"name": "张伟", "phone": f"139{number:08}"} for number in range(60)]
    with counting(driver.database) as few:
        office.save({"name": "李娜", "phone": "13700000000"})
    monkeypatch.setattr(bulk_import, "BATCH", 25)
    with counting(driver.database) as many:
        assert office.call(*rows)["remaining"] == 35
    assert len(many) == len(few)
    race(lambda: office.call(*rows), lambda: office.call(*rows))
    assert office.call(*rows)["unchanged"] == 60
    assert office.read("SELECT count(*) FROM accounts WHERE username LIKE 'zhangwei%'") == [(60,)]


@pytest.mark.long
def test_the_largest_sheet_is_imported(office):
    names = itertools.product("王李张刘陈杨黄赵吴周", "伟芳娜敏静丽强磊军洋", "勇艳杰娟涛明超兰霞平")
    rows = [
        {"name": "".join(name), "phone": f"139{number:08}", "email": f"staff{number}@example.org"}
        for number, name in zip(range(MAX_ROWS), itertools.cycle(names))
    ]
    while office.call(*rows)["remaining"]:
        pass
    assert office.call(*rows)["unchanged"] == MAX_ROWS


# Invitations


def test_an_invitation_goes_by_email_or_else_by_text_message_and_has_the_code_of_its_slip(office):
    ways = [each["invitation"] for each in office.call(*SHEET[:3])["differences"]]
    assert ways == ["sms", "mail", "print"]
    (by_sms,), (by_mail,) = office.sent("zhangwei"), office.sent("zhangwei2")
    assert (by_sms["addresses"], by_mail["addresses"]) == ({"sms": "+8613800000001"}, {"mail": "Wei@example.org"})
    assert (by_mail["invited_as"], by_mail["change"]) == ("zhangwei2", "recovery-link")
    assert office.events("zhangwei3") == []
    slips = office.run(invitations.print_slips, "housing")
    assert [slip["code"] for slip in slips] == [by_sms["code"], by_mail["code"]]
    stored = office.read("SELECT * FROM security_notices"), office.events("zhangwei2")
    assert by_mail["code"] not in str(stored)
    office.accept("zhangwei2")
    assert [each["sequence"] for each in office.events("zhangwei2")] == [1, 2, 3]
    counted = office.run(lambda tx: queries.count_invited(tx.session))
    assert {each["department"]: each["count"] for each in counted} == {"housing": 1, "water": 1}
    waiting = office.run(lambda tx: queries.list_page(tx.session, None, None, None, 9, "伟", invited=True))
    assert [each["username"] for each in waiting["items"]] == ["zhangwei", "zhangwei3"]


@pytest.mark.no_retry
def test_an_account_in_use_gets_no_invitation_and_no_address(office, driver):
    office.save({"name": "王芳"})
    (slip,) = office.slip("wangfang")
    with pytest.raises(SignInRefused):
        by_password.sign_in(driver.as_call(), "wangfang", slip["code"], Browser("web"))
    office.accept("wangfang")
    with pytest.raises(NotFound):
        password_reset.open_link(driver.as_call(), slip["code"])
    with pytest.raises(NotFound):
        office.run(invitations.invite_again, office.subject("wangfang"))
    assert office.slip("wangfang") == []
    result = office.call({"name": "王芳", "email": "other@example.org"})
    assert (result["differences"], result["notes"]) == ([], [{"row": 2, "field": "email", "rule": "keeps_confirmed"}])


@pytest.mark.parametrize("how", ["sent again", "another address", "disabled", "expired"])
def test_an_invitation_ends(office, driver, how):
    office.save({"name": "王芳", "email": "wrong@example.org"})
    (first,) = office.sent("wangfang")
    if how == "sent again":
        office.run(invitations.invite_again, office.subject("wangfang"))
    elif how == "another address":
        office.save({"name": "王芳", "email": "right@example.org"})
        assert [each["addresses"] for each in office.sent("wangfang")] == [{"mail": "right@example.org"}]
    elif how == "disabled":
        office.run(commands.disable, "wangfang")
    else:
        driver.now += invitations.LIFETIME
        office.slip("wangfang")
    with pytest.raises(NotFound):
        password_reset.finish_link(driver.as_call(), first["code"], PASSWORD, None)
    assert office.slip("wangfang") == [] if how == "disabled" else office.accept("wangfang")


def test_guessing_codes_is_rate_limited(driver):
    token = request_context.client_ip.set("192.0.2.7")
    try:
        for error in (*[NotFound] * RECOVERY_IP.burst, TooManyAttempts):
            with pytest.raises(error):
                password_reset.open_link(driver.as_call(), "abcd-efgh-jkmn")
    finally:
        request_context.client_ip.reset(token)


@pytest.mark.parametrize("read", [queries.list_for_sheet, queries.count_invited])
def test_lists_of_staff_need_one_statement_for_any_number_of_people(office, driver, read):
    office.save(*SHEET)
    with driver.database.transaction() as session:
        read(session)
        with counting(driver.database) as statements:
            assert len(read(session)) > 1
    assert len(statements) == 1
