"""An operator changes staff on a page: only one who has just signed in, and never themselves."""

from datetime import timedelta

import pytest
from sqlalchemy import text

from onehall.contracts.actors import Actor
from onehall.contracts.errors import (
    InvalidInput,
    NotFound,
    NotPermitted,
    SessionEnded,
    SignInTooOld,
    TooManyAttempts,
    UsernameTaken,
)
from services.identity.authentication.auth_factors.domain import REAUTHENTICATION_WINDOW
from services.identity.core.rate_limits.domain import STAFF_CHANGE
from services.identity.people.account_recovery import password_reset
from services.identity.people.staff import commands as staff
from services.identity.people.staff import onboarding
from services.identity.people.staff.operator_auth import require_fresh_operator, require_present_operator

CIVIL = "civil-affairs"


@pytest.fixture
def operator(driver):
    driver.account = driver.register(roles=("operator",))
    driver.sign_in(driver.account)
    return Actor(driver.account.subject, "web", roles=("operator",))


def fresh(driver, actor, environment="local", **how):
    with driver.database.transaction() as session:
        require_fresh_operator(driver.tx(session, actor, environment=environment), driver.session, **how)


def test_an_operator_who_has_just_signed_in_changes_staff_in_their_own_name(driver, operator):
    fresh(driver, operator)
    member = driver.register()
    with driver.database.transaction() as session:
        staff.disable(driver.tx(session, operator), member.username)
        statement = text("SELECT viewer, channel, detail FROM access_log WHERE account = :a")
        assert session.execute(statement, {"a": member.subject}).one() == (operator.subject, "web", "disabled")


def test_a_stale_sign_in_can_read_but_not_change(driver, operator):
    driver.now += REAUTHENTICATION_WINDOW + timedelta(seconds=1)
    with driver.database.transaction() as session:
        require_present_operator(driver.tx(session, operator), driver.session)
    with pytest.raises(SignInTooOld):
        fresh(driver, operator)


def test_outside_local_runs_a_password_alone_changes_nothing(driver, operator):
    with pytest.raises(SignInTooOld):
        fresh(driver, operator, "production")


@pytest.mark.parametrize("how", ["token alone", "agent", "program", "role gone", "no role"])
def test_nobody_else_changes_staff(driver, operator, how):
    actor = {
        "agent": Actor(operator.subject, "web", roles=("operator",), act="somebody"),
        "program": Actor("web", "web", roles=("operator",)),
        "no role": Actor(operator.subject, "web", roles=("clerk", "officer", "auditor")),
    }.get(how, operator)
    if how == "token alone":
        driver.session = "stolen elsewhere"
    if how == "role gone":
        with driver.database.transaction() as session:
            session.execute(text("UPDATE accounts SET roles = '{}' WHERE subject = :s"), {"s": operator.subject})
    for require in (lambda: fresh(driver, actor), lambda: present(driver, actor)):
        with pytest.raises((NotPermitted, SessionEnded)):
            require()


def present(driver, actor):
    with driver.database.transaction() as session:
        return require_present_operator(driver.tx(session, actor), driver.session)


def test_staff_changes_are_rate_limited(driver, operator):
    for _ in range(STAFF_CHANGE.burst):
        fresh(driver, operator, counted=True)
    with pytest.raises(TooManyAttempts):
        fresh(driver, operator, counted=True)


def test_nobody_changes_their_own_account(driver, operator):
    fresh(driver, operator)
    with pytest.raises(NotPermitted), driver.database.transaction() as session:
        staff.disable(driver.tx(session, operator), driver.account.username)


# Somebody new


def member_fields(username, **more):
    return {"username": username, "name": "Wang Wu", "email": "wang@example.org", "roles": ["officer"]} | more


def open_account(driver, operator, username, **more):
    new = onboarding.require_new_member(member_fields(username, department=CIVIL) | more)
    fresh(driver, operator)
    return onboarding.open_account(driver.as_call(operator), new)


def test_somebody_new_is_invited_for_two_weeks(driver, operator):
    username = f"new-{operator.subject[:8]}"
    code = open_account(driver, operator, username, email="")
    driver.now += timedelta(days=14)
    assert password_reset.open_link(driver.as_call(), code)["invited"] == {"name": "Wang Wu", "username": username}
    driver.now += timedelta(days=1)
    with pytest.raises(NotFound):
        password_reset.open_link(driver.as_call(), code)
    with driver.database.transaction() as session:
        row = session.execute(text("SELECT roles, department FROM accounts WHERE username = :u"), {"u": username}).one()
        statement = text("SELECT detail, viewer FROM access_log JOIN accounts ON subject = account WHERE username = :u")
        assert ("added officer civil-affairs -", operator.subject) in {
            tuple(entry) for entry in session.execute(statement, {"u": username})
        }
    assert (list(row.roles), row.department) == (["officer"], CIVIL)


def test_a_taken_username_is_refused(driver, operator):
    with pytest.raises(UsernameTaken):
        open_account(driver, operator, driver.register().username)


@pytest.mark.parametrize(
    ("more", "pointer"),
    [
        ({"username": " "}, "/username"),
        ({"name": ""}, "/name"),
        ({"phone": "123"}, "/phone"),
        ({"email": "no address"}, "/email"),
        ({"roles": []}, "/roles"),
        ({"roles": ["king"]}, "/roles"),
        ({"roles": ["operator", "auditor"]}, "/roles"),
        ({"department": ""}, "/department"),
        ({"roles": ["auditor"], "department": "", "hall": "civic-centre"}, "/hall"),
        ({"roles": ["supervisor"]}, "/roles"),
    ],
)
def test_invalid_fields_are_named_and_no_account_is_created(driver, operator, more, pointer):
    with pytest.raises(InvalidInput) as invalid:
        open_account(driver, operator, **{"username": "nobody-opens-this"} | more)
    assert pointer in {error["pointer"] for error in invalid.value.faults}
