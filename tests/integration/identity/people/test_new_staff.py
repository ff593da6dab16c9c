"""A department's supervisors learn of everybody who gets a role in it, or could have got into an account of it."""

import json
import uuid

import pytest
from sqlalchemy import text

from chassis.db import job_scheduler
from onehall.contracts.actors import Actor
from onehall.contracts.errors import NotPermitted
from services.identity.people.staff import bulk_import, commands, invitations, new_staff, onboarding, store
from tests.support.identity.offices import OFFICER, office  # noqa: F401

OPERATOR = Actor("os:root", "onehall", "command-line")


@pytest.fixture(autouse=True)
def _nobody_is_new(driver):
    with driver.database.transaction() as session:
        session.execute(text("DELETE FROM new_staff; DELETE FROM schedule"))


def run(driver, function, *arguments, by=OPERATOR, **more):
    with driver.as_call(by).transaction() as tx:
        return function(tx, *arguments, **more)


def listed(driver, department, cursor=None, roles=("officer", "supervisor")):
    return run(driver, new_staff.list_page, cursor, by=Actor("boss", "web", roles=roles, department=department))


def told(driver, minutes=5):
    """Let time pass, and return the departments that are notified."""

    driver.after(minutes=minutes)
    job_scheduler.run_due(driver.database, "identity", new_staff.ANNOUNCE, new_staff.announce, driver.now)
    with driver.database.transaction() as session:
        bodies = session.execute(text("DELETE FROM outbox WHERE body LIKE '%work.staff-added%' RETURNING body"))
        return sorted(json.loads(body)["data"]["department"] for body in bodies.scalars())


def invite(driver, username):
    form = {"username": username, "name": "王五", "roles": ["officer"], "department": "parks"}
    onboarding.open_account(driver.as_call(OPERATOR), onboarding.require_new_member(form))


def test_an_operator_cannot_hide_a_new_officer_or_postpone_the_notification(driver):
    invite(driver, "ghost")
    run(driver, commands.revoke, "ghost", ())
    assert told(driver, 4) == []
    invite(driver, "another")
    assert told(driver, 1) == ["parks"]
    shown = [(each["username"], each["added_by"], each["has_left"]) for each in listed(driver, "parks")["items"]]
    assert shown == [("another", "os:root", False), ("ghost", "os:root", True)]
    with driver.database.transaction() as session:
        new_staff.prune(session, driver.now + new_staff.RETENTION - new_staff.DELAY / 2)
    assert [each["username"] for each in listed(driver, "parks")["items"]] == ["another"]


def test_only_a_gain_of_access_is_announced(driver):
    name = driver.register().username
    for command, arguments, expected in (
        (commands.grant, {"roles": ["clerk"], "department": "parks"}, ["parks"]),
        (commands.grant, {"roles": ["officer"]}, ["parks"]),
        (commands.grant, {"roles": ["officer"], "hall": "annex"}, []),
        (commands.revoke, {"roles": ["clerk"]}, []),
        (commands.grant, {"roles": ["officer"], "department": "housing"}, ["housing"]),
        (commands.disable, {}, []),
        (commands.enable, {}, ["housing"]),
    ):
        run(driver, command, name, **arguments)
        assert told(driver) == expected, (command, arguments)


def test_an_import_in_batches_notifies_each_department_once(driver, monkeypatch):
    monkeypatch.setattr(bulk_import, "BATCH", 25)
    moved = driver.register(roles=("officer",), department="parks")
    usual = {"roles": ["officer"], "department": "parks"}
    rows = [usual | {"row": row, "username": f"new{row}", "name": f"New {row}"} for row in range(3, 63)]
    rows.append(usual | {"row": 2, "username": moved.username, "name": moved.name, "department": "housing"})
    while bulk_import.import_staff(driver.as_call(OPERATOR), rows)["remaining"]:
        assert told(driver, 1) == []
    assert (told(driver), told(driver)) == (["housing", "parks"], [])
    first = listed(driver, "parks")
    assert len({each["username"] for each in first["items"] + listed(driver, "parks", first["next"])["items"]}) == 60
    assert [each["username"] for each in listed(driver, "housing")["items"]] == [moved.username]


def test_roles_from_an_external_login_are_announced(driver, office):  # noqa: F811
    office.hire(2)
    assert told(driver) == [OFFICER.department]
    assert [each["added_by"] for each in listed(driver, OFFICER.department)["items"]] == [None]


@pytest.mark.parametrize("roles", [(), ("officer",), ("operator",)])
def test_only_supervisors_see_the_list(driver, roles):
    with pytest.raises(NotPermitted):
        listed(driver, "parks", roles=roles)


def reasons(driver):
    return [(each["username"], each["reason"], each["added_by"]) for each in listed(driver, "parks")["items"]]


def subject_of(driver, username):
    return run(driver, lambda tx: store.find_subject(tx.session, username))


@pytest.mark.parametrize(
    "take",
    [
        lambda driver, subject: run(driver, invitations.invite_again, subject),
        lambda driver, subject: run(driver, invitations.print_slips, subject=subject),
    ],
    ids=["sent-again", "printed"],
)
def test_an_operator_cannot_take_an_invitation_unnoticed(driver, take):
    username = f"invited{uuid.uuid4().hex[:8]}"
    invite(driver, username)
    told(driver)
    take(driver, subject_of(driver, username))
    assert told(driver) == ["parks"]
    assert reasons(driver) == [(username, "invitation", "os:root"), (username, "role", "os:root")]


def test_an_import_cannot_send_an_invitation_elsewhere_unnoticed(driver):
    row = {"row": 2, "username": "redirected", "name": "王五", "roles": ["officer"], "department": "parks"}
    bulk_import.import_staff(driver.as_call(OPERATOR), [row | {"email": "wang@example.org"}])
    told(driver)
    bulk_import.import_staff(driver.as_call(OPERATOR), [row | {"email": "operator@example.org"}])
    assert told(driver) == ["parks"]
    assert reasons(driver)[0] == ("redirected", "invitation", "os:root")


@pytest.mark.parametrize(
    ("command", "options", "reason"),
    [(commands.begin_by_operator, {"loses_factors": True}, "password"), (commands.reset_factors, {}, "factors")],
)
def test_an_operator_cannot_reset_an_officers_credentials_unnoticed(driver, command, options, reason):
    officer = driver.register(roles=("officer",), department="parks")
    run(driver, command, officer.username, **options)
    assert told(driver) == ["parks"]
    assert reasons(driver) == [(officer.username, reason, "os:root")]
    run(driver, command, driver.register().username, **options)
    assert told(driver) == []
