"""Which roles the groups of an office give, and when an operator has to review the changes first."""

from __future__ import annotations

import re

import pytest
import yaml

from services.identity.core.accounts.roles import Post
from services.identity.people.staff.role_mapping_rules import Person, Rules, are_too_many, plan, read_rules

FILE = """
two_factors: true
groups:
  2: {roles: [officer], department: civil-affairs}
  "3": {roles: [supervisor, officer], department: civil-affairs}
  4: {roles: [officer], department: market-regulation}
  hall: {roles: [clerk], hall: civic-centre}
"""
OFFICER = Post(("officer",), "civil-affairs")
RULES = read_rules(yaml.safe_load(FILE))


@pytest.mark.parametrize(
    ("groups", "post"),
    [
        ((), Post()),
        (("9",), Post()),
        (("2", "9"), OFFICER),
        (("2", "3"), Post(("officer", "supervisor"), "civil-affairs")),
        # nobody works for two departments, so the first in the file counts
        (("4", "2"), OFFICER),
        (("hall", "2"), Post(("clerk", "officer"), "civil-affairs", "civic-centre")),
    ],
)
def test_groups_give_a_post(groups, post):
    assert RULES.post_of(groups) == post
    assert Rules.unpack(RULES.pack()) == RULES


@pytest.mark.attack("somebody becomes an operator through a group of an external login")
@pytest.mark.parametrize(
    ("file", "message"),
    [
        ("", "`groups` is missing"),
        ("[1]", "`groups` is missing"),
        ("groups: [2]", "`groups` is missing"),
        ("{groups: {}, group: {}}", "`group` is unknown"),
        ("{groups: {}, two_factors: perhaps}", "true or false"),
        ("groups: {2: officer}", "group 2: it has `roles`"),
        ("groups: {2: {roles: [officer], departement: parks}}", "group 2: it has `roles`"),
        ("groups: {2: {roles: officer}}", "is a list"),
        ("groups: {2: {roles: []}}", "is a list"),
        ("groups: {2: {roles: [officer], department: 7}}", "are words"),
        ("groups: {2: {roles: [officer]}}", "`department`  (required)"),
        ("groups: {2: {roles: [mayor]}}", "`roles` mayor (enum)"),
        ("groups: {2: {roles: [operator]}}", "operator never comes from a group"),
        ("groups: {2: {roles: [auditor]}}", "auditor never comes from a group"),
    ],
)
def test_invalid_rules_file_raises_a_helpful_error(file, message):
    with pytest.raises(ValueError, match=re.escape(message)):
        read_rules(yaml.safe_load(file))


def person(number, given=OFFICER, groups=("2",), **about):
    return Person(
        f"s{number}", f"u{number}", "王芳", **{"ids": (f"p{number}",), "groups": groups, "given": given} | about
    )


def test_only_what_differs_is_changed():
    people = [person(1), person(2), person(3), person(4, Post(), ()), person(5, ids=("p5", "p6"))]
    members = {"p1": ("2",), "p2": ("3",), "p4": ("2",), "p6": ("2",)}
    changes = {change.person.subject: change for change in plan(people, members, RULES)}
    assert set(changes) == {"s2", "s3", "s4"}
    assert (changes["s2"].post.roles, changes["s2"].revokes_roles) == (("officer", "supervisor"), False)
    assert (changes["s3"].post, changes["s3"].has_left, changes["s3"].revokes_roles) == (Post(), True, True)
    assert (changes["s4"].post, changes["s4"].revokes_roles) == (OFFICER, False)


def test_who_has_removed_the_link_loses_the_roles_from_there():
    (change,) = plan([person(1, ids=())], {"p1": ("2",)}, RULES)
    assert (change.post, change.has_left) == (Post(), True)


def test_who_moves_to_another_department_counts_like_one_who_leaves():
    (change,) = plan([person(1)], {"p1": ("4",)}, RULES)
    assert (change.has_left, change.revokes_roles) == (False, True)


@pytest.mark.parametrize(
    ("losing", "people", "are"),
    [(10, 10, False), (11, 11, True), (11, 550, False), (11, 549, True), (50, 5_000, False), (101, 5_000, True)],
)
def test_mass_role_removal_needs_an_operator(losing, people, are):
    assert are_too_many(losing, people) == are
