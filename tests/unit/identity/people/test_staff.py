"""Which roles a person can have together, and what remains when they leave a department."""

from __future__ import annotations

from datetime import UTC, datetime

import pytest

from onehall.contracts.actors import Actor
from onehall.contracts.errors import NotPermitted
from services.identity.core.accounts.roles import Post, require_auditor, require_operator, staff_errors
from services.identity.core.audit_log.domain import FIRST, DataAccess, Entry

CIVIL, MARKET = "civil-affairs", "market-regulation"


@pytest.mark.parametrize(
    ("roles", "department", "hall"),
    [
        ((), None, None),
        (("clerk",), None, None),
        (("clerk",), None, "civic-centre"),
        (("officer",), CIVIL, None),
        (("clerk", "officer"), CIVIL, "civic-centre"),
        (("officer", "supervisor"), CIVIL, None),
        (("officer", "editor"), CIVIL, None),
        (("operator",), None, None),
        (("auditor",), None, None),
    ],
)
def test_valid_role_combinations_are_accepted(roles, department, hall):
    assert staff_errors(roles, department, hall) == []


@pytest.mark.parametrize(
    ("roles", "department", "hall", "pointer", "rule"),
    [
        (("auditor", "clerk"), None, None, "/roles", "alone"),
        (("officer", "auditor"), CIVIL, None, "/roles", "alone"),
        (("auditor", "operator"), None, None, "/roles", "alone"),
        (("operator", "officer"), CIVIL, None, "/roles", "alone"),
        (("operator", "clerk"), None, None, "/roles", "alone"),
        (("king",), None, None, "/roles", "enum"),
        (("supervisor",), CIVIL, None, "/roles", "needsRole"),
        (("editor",), CIVIL, None, "/roles", "needsRole"),
        (("supervisor", "clerk"), CIVIL, None, "/roles", "needsRole"),
        (("officer",), None, None, "/department", "required"),
        ((), CIVIL, None, "/department", "needsRole"),
        (("auditor",), CIVIL, None, "/department", "needsRole"),
        (("auditor",), None, "civic-centre", "/hall", "needsRole"),
        (("clerk",), None, "a hall", "/hall", "format"),
        (("officer",), "*", None, "/department", "format"),
    ],
)
def test_invalid_role_combinations_are_rejected(roles, department, hall, pointer, rule):
    assert (pointer, rule) in {(error["pointer"], error["rule"]) for error in staff_errors(roles, department, hall)}


def test_moving_to_another_department_drops_previous_roles_and_hall():
    before = Post(("clerk", "officer"), CIVIL, "civic-centre")
    after = before.granted(["officer"], MARKET, None)
    assert after == Post(("officer",), MARKET, None)
    assert after.has_left(before)


def test_revoking_officer_also_revokes_supervisor():
    post = Post().granted(["supervisor", "officer"], CIVIL, None)
    assert post == Post(("officer", "supervisor"), CIVIL)
    assert post.revoked(["supervisor"]) == Post(("officer",), CIVIL)
    assert post.revoked(["officer"]) == Post()


def test_another_role_or_hall_is_no_leaving():
    before = Post(("clerk",), None, "civic-centre")
    for after in (before.granted(["officer"], CIVIL, None), before.granted([], None, "harbour")):
        assert set(before.roles) <= set(after.roles)
        assert not after.has_left(before)


def test_with_the_last_role_everything_is_gone():
    before = Post(("clerk", "officer"), CIVIL, "civic-centre")
    assert before.revoked(["clerk"]) == Post(("officer",), CIVIL, "civic-centre"), (
        "officers keep their hall, which says for which region they work"
    )
    assert staff_errors(("officer",), CIVIL, "civic-centre") == []
    assert before.revoked(before.roles) == Post()
    assert before.revoked(before.roles).has_left(before)


@pytest.mark.parametrize("require", [require_operator, require_auditor])
@pytest.mark.parametrize(
    "actor",
    [
        Actor("", ""),
        Actor("a", "web"),
        Actor("a", "hall", "hall", roles=("clerk",)),
        Actor("a", "web", roles=("officer",), department=CIVIL),
        Actor("a", "web", roles=("operator", "auditor"), act="somebody"),
        Actor("program", "program", roles=("operator", "auditor")),
    ],
    ids=["nobody", "citizen", "clerk", "officer", "acting", "program"],
)
def test_other_actors_cannot_manage_staff_or_audit(require, actor):
    with pytest.raises(NotPermitted):
        require(actor)


def test_audit_entry_without_a_hall_keeps_its_hash():
    access = DataAccess("account", "viewer", "web", "officer", CIVIL, "web", "case", None, "handling")
    entry = Entry("6d1a4e0a-6b0c-4b6f-8a55-1f5b8a0f6f3e", datetime(2026, 1, 2, tzinfo=UTC), access)
    assert not entry.canonical.keys() & {"hall", "detail"}
    assert FIRST.followed_by(entry).hash.hex() == "620fa68d45705c633a7190d2c3600617ad1c752f27c5c43c30b6c70a5942eae6"
