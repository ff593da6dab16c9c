"""Who counts as a member of an office at 企业微信 and 浙政钉, and which rule covers them."""

from __future__ import annotations

import asyncio

import pytest

from services.identity.authentication.upstreams.base import NotAMember, RefusesUs
from services.identity.core.accounts.roles import Post
from services.identity.notices.staff_sync_plan import SyncPlan
from services.identity.people.staff.role_mapping_rules import Person, Rules, plan, read_rules
from tests.support.identity.wecom import Office
from tests.support.identity.zhezhengding import Platform

OFFICER = Post(("officer",), "civil-affairs")
RULE = {"roles": ["officer"], "department": "civil-affairs"}


def test_outside_the_visible_range_somebody_is_no_member():
    office = Office()
    office.server.unseen.add("wang")
    with pytest.raises(NotAMember):
        office.person("wang")


def test_only_people_of_the_organisations_sign_in():
    platform = Platform()
    platform.organizations = {"GO_1": ["GE_1"], "GO_3": ["GE_1"]}
    assert platform.person().groups == ("GO_1",)
    platform.organizations["GO_1"] = []
    with pytest.raises(NotAMember):
        platform.person()


def test_a_wrong_secret_comes_with_the_message_of_the_upstream():
    for upstream, message in (
        (Office(secret="x").upstream, "invalid credential"),
        (Platform("x").upstream, "Signature"),
    ):
        with pytest.raises(RefusesUs) as raised:
            asyncio.run(upstream.health_check())
        assert message in raised.value.detail
        assert message not in str(raised.value), "it is not logged"


@pytest.mark.parametrize(("rule", "post"), [(RULE, Post()), (RULE | {"sub_departments": True}, OFFICER)])
def test_rule_covers_sub_departments_only_if_enabled(rule, post):
    rules = Rules.unpack(read_rules({"groups": {2: rule}}).pack())
    # a cycle must not hang
    parents = {"1": "1", "2": "1", "21": "2", "211": "21", "3": "1"}
    posts = {group: rules.post_of(rules.with_parents([group], parents)) for group in parents}
    assert posts == {"1": Post(), "2": OFFICER, "21": post, "211": post, "3": Post()}


def test_sub_departments_is_true_or_false():
    with pytest.raises(ValueError, match="`sub_departments` is true or false"):
        read_rules({"groups": {2: RULE | {"sub_departments": "all"}}})


@pytest.mark.parametrize(("leavers", "outsiders", "held_back"), [(1, 11, 0), (11, 0, 11), (11, 1_000, 11)])
def test_the_threshold_counts_only_people_with_roles(leavers, outsiders, held_back):
    people = [Person(f"s{n}", "u", "王芳", (f"p{n}",), ("2",), OFFICER) for n in range(leavers)]
    people += [Person(f"o{n}", "u", "王芳", (f"o{n}",)) for n in range(outsiders)]
    assert SyncPlan(people, plan(people, {}, Rules((("2", OFFICER),)))).needs_operator == held_back
