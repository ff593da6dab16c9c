"""Staff sync: staff get their roles from their office's login, and lose them when they leave. The office is the local
platform's stand-in for 企业微信."""

from __future__ import annotations

import asyncio
from dataclasses import replace
from datetime import timedelta
from typing import Any

import pytest
from sqlalchemy import text

from cli.local.fakes.external_logins import Response
from cli.local.fakes.wecom import Colleague
from onehall.contracts.actors import SYSTEM
from services.identity.authentication.upstreams import store
from services.identity.authentication.upstreams.base import Person
from services.identity.core.accounts.roles import Post
from services.identity.login import by_upstream
from services.identity.login.browser_session import Browser
from services.identity.notices import staff_sync_scheduler
from services.identity.people.staff import commands as staff
from tests.harness.variants import long
from tests.support.checks.sql_counter import counting
from tests.support.identity.external_login import changes_of
from tests.support.identity.oauth_driver import BASE, COOKIE_KEY
from tests.support.identity.offices import OFFICER, RULES, office
from tests.support.servers.command_line import call_command

__all__ = ("office",)


def test_groups_give_roles_at_the_sign_in(office):
    account, _, _ = office.hire(2)
    assert office.post(account) == OFFICER
    both, _, _ = office.hire(1, 2)
    assert office.post(both) == Post(("clerk", "officer"), "civil-affairs", "civic-centre")
    nothing, _, _ = office.hire(7)
    assert office.post(nothing) == Post()


@pytest.mark.attack("somebody who has left the office still decides cases")
def test_leaver_loses_roles_and_session_but_keeps_the_account(office):
    d = office.driver
    (gone, their_id, session), (stays, _, other) = office.hire(2), office.hire(2)
    d.after(seconds=1)
    del office.server.people[their_id]
    assert office.read() == "read"
    assert (office.post(gone), office.links(gone), office.is_open(session)) == (Post(), 0, False)
    assert (office.post(stays), office.links(stays), office.is_open(other)) == (OFFICER, 1, True)
    assert changes_of(d, gone)[-1] == "upstream-removed"
    with d.database.transaction() as transaction:
        event_count = text("SELECT count(*) FROM outbox WHERE routing_key LIKE 'staff.left.%' AND body LIKE :subject")
        assert transaction.execute(event_count, {"subject": f"%{gone.subject}%"}).scalar_one() == 1, (
            "their cases become free"
        )
    d.sign_in(gone)
    assert office.read() == "read"


def test_transfer_changes_the_department_and_ends_the_session(office):
    account, their_id, session = office.hire(1)
    office.server.people[their_id] = Colleague("王芳", (2,))
    office.read()
    assert office.post(account) == OFFICER
    assert not office.is_open(session), "nobody takes their old work along"
    office.server.people[their_id] = Colleague("王芳", (9,))
    office.read()
    assert (office.post(account), office.links(account)) == (Post(), 1)


def test_roles_that_an_operator_has_given_stay(office):
    account, their_id, _ = office.hire(2, roles=("clerk",), hall="chengdu-centre")
    assert office.post(account).roles == ("clerk", "officer")
    del office.server.people[their_id]
    office.read()
    assert office.post(account).roles == ("clerk",)


def test_sync_does_not_restore_a_revoked_role(office):
    account, _, _ = office.hire(2)
    with office.driver.database.transaction() as session:
        staff.revoke(office.driver.tx(session, SYSTEM), account.username, ())
    office.read()
    assert office.post(account) == Post()


def test_an_officer_who_had_the_role_before_loses_it_with_the_office(office):
    account, their_id, _ = office.hire(2, roles=("officer",), department="civil-affairs")
    del office.server.people[their_id]
    office.read()
    assert office.post(account) == Post()


@pytest.mark.attack("somebody who has left the office still decides cases")
def test_unlinking_removes_the_synced_roles(office):
    account, _, _ = office.hire(2)
    with office.driver.database.transaction() as session:
        store.remove_links(session, account.subject, office.name)
    office.read()
    assert office.post(account) == Post()


@pytest.mark.parametrize(
    ("error", "outcome"),
    [
        (Response(503, "busy"), "away"),
        (Response(200, "<html>"), "unreadable"),
        (Response(200, {"errcode": 0, "dept_user": [], "next_cursor": ""}), "unreadable"),
        (Response(200, {"errcode": 60020, "errmsg": "not allow to access from your ip"}), "refuses-us"),
    ],
    ids=str,
)
def test_an_error_or_an_empty_list_removes_nobody(office, error, outcome):
    account, _, session = office.hire(2)
    office.error_response = error
    assert office.read() == outcome
    assert (office.post(account), office.is_open(session)) == (OFFICER, True)


def test_mass_revocation_waits_for_an_operator(office, identity_database_url):
    people = [office.hire(2) for _ in range(12)]
    for _, their_id, _ in people[:11]:
        del office.server.people[their_id]
    assert office.read() == "held-back"
    assert {office.post(account) for account, _, _ in people} == {OFFICER}

    environment = {
        "ONEHALL_ENVIRONMENT": "local",
        "ONEHALL_BASE_URL": BASE,
        "ONEHALL_IDENTITY_DATABASE_URL": identity_database_url,
        "ONEHALL_COOKIE_KEY": COOKIE_KEY,
    }
    code, shown, _ = call_command(environment, "upstream", "staff", office.name)
    assert (code, shown.count("loses officer, is no longer there")) == (0, 11)
    assert "11 would lose their roles at once" in shown
    assert office.post(people[0][0]) == OFFICER, "nothing has changed yet"
    code, _, errors = call_command(environment, "upstream", "staff", office.name, "--apply")
    assert code == 0, errors
    assert [office.post(account) for account, _, _ in people] == [Post()] * 11 + [OFFICER]


def test_new_rules_file_is_a_dry_run_until_applied(office, identity_database_url, tmp_path):
    account, _, _ = office.hire(2)
    office.server.people["not-here-yet"] = Colleague("李建国", (2,))
    file = tmp_path / "staff.yaml"
    file.write_text("groups: {2: {roles: [officer], department: parks}}")
    environment = {
        "ONEHALL_ENVIRONMENT": "local",
        "ONEHALL_BASE_URL": BASE,
        "ONEHALL_IDENTITY_DATABASE_URL": identity_database_url,
        "ONEHALL_COOKIE_KEY": COOKIE_KEY,
    }
    run = lambda *more: call_command(environment, "upstream", "staff", office.name, str(file), *more)  # noqa: E731
    code, shown, _ = run()
    assert code == 0
    assert f"{account.username} (Test Person): works at parks" in shown
    assert "1 others get their roles when they first sign in" in shown
    assert office.post(account) == OFFICER
    assert run("--apply")[0] == 0
    assert office.post(account) == Post(("officer",), "parks")
    file.write_text("groups: {2: {roles: [operator]}}")
    code, _, errors = run("--apply")
    assert code != 0
    assert "never comes from a group" in errors


def test_sync_is_claimed_once_per_interval(office):
    def due(**later: float) -> list[str]:
        call = replace(office.calls(), now=office.driver.now + timedelta(**later))
        return [each.upstream for each in staff_sync_scheduler._take_due(call) if each.upstream == office.name]

    assert (due(), due(minutes=3), due(minutes=5)) == ([office.name], [], [office.name])


def test_scheduler_stays_idle_without_an_office(monkeypatch):
    monkeypatch.setattr(staff_sync_scheduler, "_POLL_SECONDS", 0)
    checks = iter((False, False, True))

    async def poll() -> None:
        await staff_sync_scheduler.run_staff_sync(calls, lambda: next(checks))

    def calls() -> Any:
        raise InterruptedError

    with pytest.raises(InterruptedError):
        asyncio.run(poll())
    assert list(checks) == []


def test_user_disabled_upstream_has_no_roles_until_enabled(office):
    account, their_id, session = office.hire(2)
    known = office.server.people[their_id]
    office.server.people[their_id] = replace(known, is_disabled=True)
    assert office.read() == "read"
    assert (office.post(account), office.is_open(session), office.links(account)) == (Post(), False, 1)
    office.server.people[their_id] = known
    office.read()
    assert office.post(account) == OFFICER


def test_operators_are_left_alone(office):
    account, their_id, _ = office.hire(2)
    with office.driver.database.transaction() as session:
        tx = office.driver.tx(session, SYSTEM)
        staff.revoke(tx, account.username, ())
        staff.grant(tx, account.username, ("operator",))
    office.server.people[their_id] = Colleague("王芳", (1,))
    office.read()
    assert office.post(account).roles == ("operator",)


# Two factors


def test_staff_need_two_factors_and_the_operator_may_vouch_for_them(office):
    d = office.driver
    _, their_id, _ = office.hire(2)
    person = Person(their_id, "王芳", groups=("2",))

    def come_back() -> Any:
        with d.database.transaction() as session:
            tx = d.tx(session, environment="production")
            return by_upstream.sign_in(
                tx, office.answer(person), Browser("web"), "/", is_expected=True, needs_fresh=False
            )

    assert come_back()["must_enrol"], "the upstream does not say that it has asked for two"
    office.save(replace(RULES, vouches=True))
    assert "session" in come_back()


# A large office


@pytest.mark.slow
@pytest.mark.parametrize(("staying", "leavers"), [(990, 10), long(4_950, 50)])
def test_only_those_who_leave_a_large_office_cost_statements(office, staying, leavers):
    d = office.driver
    leaving = [office.hire(2) for _ in range(leavers)]
    added = """
        WITH people AS (
            INSERT INTO accounts (subject, username, name, roles, department, locale, sequence, registered_at)
            SELECT :name || n, :name || n, '王芳', '{officer}', 'civil-affairs', 'zh-Hans', 1, now()
            FROM generate_series(1, :staying) AS n RETURNING subject
        ), links AS (
            INSERT INTO upstream_links (upstream, their_subject, subject, linked_at, used_at)
            SELECT :name, subject, subject, now(), now() FROM people
        )
        INSERT INTO office_posts (subject, upstream, groups, roles, department)
        SELECT subject, :name, '{2}', '{officer}', 'civil-affairs' FROM people
    """
    with d.database.transaction() as session:
        session.execute(text(added), {"name": office.name, "staying": staying})
    office.server.people |= {f"{office.name}{number}": Colleague("王芳", (2,)) for number in range(1, staying + 1)}
    for _, their_id, _ in leaving:
        del office.server.people[their_id]
    office.requests = 0
    with counting(d.database) as statements:
        assert office.read() == "read"
    # those who stay cost neither a statement nor a request
    assert len(leaving) <= len(statements) <= 30 * len(leaving)
    assert office.requests <= 5
    assert not any(office.is_open(session) for _, _, session in leaving)
    assert {office.post(account) for account, _, _ in leaving} == {Post()}
    with d.database.transaction() as session:
        left = text("SELECT count(*) FROM office_posts WHERE upstream = :name")
        assert session.execute(left, {"name": office.name}).scalar_one() == staying
        # other tests list accounts
        for table, column in (("office_posts", "subject"), ("upstream_links", "subject"), ("accounts", "subject")):
            session.execute(text(f"DELETE FROM {table} WHERE {column} LIKE :name || '%'"), {"name": office.name})  # noqa: S608
