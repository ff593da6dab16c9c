"""Roles from an office, when an operator overrules it, when there are two offices, and in sub-departments."""

from __future__ import annotations

from dataclasses import replace
from importlib import import_module
from typing import Any

import pytest
from sqlalchemy import text

from cli.local.fakes.external_logins import Response
from cli.local.fakes.wecom import Colleague
from onehall.contracts.actors import SYSTEM, Actor
from services.identity.authentication.upstreams import store
from services.identity.authentication.upstreams.base import Person
from services.identity.core.accounts.roles import Post
from services.identity.people.persons.account_closure import close_account
from services.identity.people.staff import commands as staff
from services.identity.people.staff.role_mapping_rules import read_rules
from tests.support.fakes.staff_oidc_provider import command, provider
from tests.support.identity.oauth_driver import PASSWORD
from tests.support.identity.offices import OFFICER, Office, office

__all__ = ("command", "office", "provider")

pytestmark = pytest.mark.no_retry


def as_operator(office: Office, change: Any, account: Any, *roles: str, **workplace: str) -> None:
    with office.driver.database.transaction() as session:
        change(office.driver.tx(session, SYSTEM), account.username, roles, **workplace)


def come_back_new(office: Office, their_id: str, *groups: str) -> Any:
    """Sign in with a login that is linked with no account, and return the new account."""
    office.driver.session = None
    office.sign_in(Person(their_id, "王芳", groups=groups))
    return office.driver.account


@pytest.mark.attack("somebody who has left the office still decides cases")
@pytest.mark.parametrize("way", ["closes", "unlinks"])
def test_a_revoked_role_does_not_come_back_with_a_new_account(office, way):
    account, their_id, _ = office.hire(2)
    as_operator(office, staff.revoke, account)
    if way == "closes":
        close_account(office.driver.as_call(Actor(account.subject, "web")), PASSWORD)
    else:
        with office.driver.database.transaction() as session:
            store.remove_links(session, account.subject)
    new = come_back_new(office, their_id, "2")
    office.read()
    assert (new.subject != account.subject, office.post(new)) == (True, Post())


def test_migration_keeps_earlier_revocations(office):
    account, their_id, _ = office.hire(1, 2)
    as_operator(office, staff.revoke, account, "officer")
    with office.driver.database.transaction() as session:
        session.execute(text("DELETE FROM office_revocations"))
        session.execute(text(import_module("services.identity.migrations.versions.0049_leavers").EARLIER_REVOCATIONS))
        store.remove_links(session, account.subject)
    assert office.post(come_back_new(office, their_id, "1", "2", "9")).roles == ("clerk",)


def test_a_revocation_ends_only_when_other_groups_give_another_post(office):
    account, their_id, _ = office.hire(2)
    as_operator(office, staff.revoke, account)
    known = office.server.people[their_id]
    for now in (replace(known, is_disabled=True), known, replace(known, departments=(2, 9))):
        office.server.people[their_id] = now
        office.read()
        assert office.post(account) == Post()
    office.server.people[their_id] = replace(known, departments=(1, 2))
    office.read()
    assert office.post(account).roles == ("clerk", "officer")


@pytest.mark.parametrize(("department", "post"), [("civil-affairs", OFFICER), ("parks", Post())])
def test_granting_the_same_role_again_ends_a_revocation(office, department, post):
    account, their_id, _ = office.hire(2)
    as_operator(office, staff.revoke, account)
    as_operator(office, staff.grant, account, "officer", department=department)
    with office.driver.database.transaction() as session:
        store.remove_links(session, account.subject)
    assert office.post(come_back_new(office, their_id, "2")) == post


@pytest.mark.parametrize("second", [(9,), (1,), None], ids=["no role", "another role", "not listed"])
def test_a_second_office_changes_nothing_while_the_first_gives_roles(office, provider, second):
    person = provider.employ()
    with office.driver.database.transaction() as session:
        store.add_link(session, office.name, "twice", person.account.subject, office.driver.now)
    office.server.people |= {"twice": Colleague("王芳", second)} if second else {}
    for _ in range(2):
        assert (office.read(), provider.read()) == ("read", "read")
        assert (office.post(person.account), office.is_open(person.session)) == (OFFICER, True)
    provider.claims[person.their_id]["groups"] = []
    provider.read()
    office.read()
    assert office.post(person.account).roles == (("clerk",) if second == (1,) else ())


def test_a_rule_can_cover_sub_departments(office):
    office.server.parents = {21: 2, 211: 21}
    account, _, _ = office.hire(211)
    office.read()
    assert office.post(account) == Post()
    office.save(
        read_rules({"groups": {2: {"roles": ["officer"], "department": "civil-affairs", "sub_departments": True}}})
    )
    office.read()
    assert office.post(account) == OFFICER
    whole = office.server.answer
    office.server.answer = lambda request: Response(503, "") if request.path.endswith("simplelist") else whole(request)
    assert (office.read(), office.post(account)) == ("away", OFFICER)


def test_sub_departments_need_an_upstream_with_a_tree(provider, command, tmp_path):
    file = tmp_path / "staff.yaml"
    file.write_text("groups: {2: {roles: [clerk], sub_departments: true}}")
    code, _, errors = command("upstream", "staff", provider.name, str(file), "--apply")
    assert (code, "no tree of departments" in errors) == (2, True)
