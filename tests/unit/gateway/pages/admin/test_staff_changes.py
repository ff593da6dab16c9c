"""The forms on a staff member's page keep what was entered, and ask before they strand work."""

import re

import pytest

from onehall.contracts.errors import IdempotencyKeyReused, InvalidInput, ServiceUnavailable, TooManyAttempts
from tests.support.gateway.city import named, set_city
from tests.support.gateway.staff_admin import ID, MEMBER, PAGE, POSTED, at

HERE = f"/operator/staff/{ID}"
PLANNED = {
    "account": ID,
    "roles": [],
    "department": None,
    "hall": None,
    "has_left": True,
    "posts": [],
    "post_changes": [],
}
LAST_OFFICER = {"name": "王五", "planned": PLANNED, "last_officer_of": "civil-affairs"}
UNSTAFFED = {"department": "civil-affairs", "region": "511602", "items": ["a", "b"], "cases": 7}
MOVE = {"roles": ["officer"], "department": "housing", "hall": "-"}


def add_housing():
    names = {"civil-affairs": "Civil Affairs", "housing": "Housing"}
    set_city(departments=[{"code": code, "name": named(name)} for code, name in names.items()])


def chosen(page):
    return set(re.findall(r'value="([^"]+)"[^>]* (?:selected|checked)', page.partition("<main")[2]))


def at_last_officer(stranded=None):
    rpc, gateway = at("operator", get_post_preview=LAST_OFFICER)
    add_housing()
    rpc.answers["cases.get_stranded_work"] = stranded or {"released": 3, "unstaffed": [UNSTAFFED]}
    return rpc, gateway


@pytest.mark.parametrize(
    "error", [InvalidInput([{"pointer": "/roles", "rule": "minItems", "value": 1}]), TooManyAttempts(60)]
)
def test_a_refused_move_keeps_what_was_chosen(error):
    _, gateway = at("operator", grant_role=error)
    add_housing()
    assert chosen(gateway.post(f"{HERE}/grant", data=MOVE, headers=POSTED).text) == {"officer", "housing", "-"}


@pytest.mark.parametrize(("action", "form"), [("grant", MOVE), ("revoke", {"roles": ["officer"]})])
def test_a_change_that_strands_work_asks_first(action, form):
    rpc, gateway = at_last_officer()
    asked = gateway.post(f"{HERE}/{action}", data=form, headers=POSTED).text
    for words in ("last officer of Civil Affairs", "assigned to 王五 (3)", "services (2) and open cases (7)"):
        assert words in asked
    assert 'name="roles" value="officer"' in asked
    assert "officer" in chosen(gateway.post(f"{HERE}/{action}", data=form | {"sure": "no"}, headers=POSTED).text)
    assert not rpc.of(f"identity.{action}_role")
    assert gateway.post(f"{HERE}/{action}", data=form | {"sure": "yes"}, headers=POSTED).status_code == 303
    assert len(rpc.of(f"identity.{action}_role")) == 1


@pytest.mark.parametrize(
    ("stranded", "words"), [(None, "assigned to 王五 (3)"), (ServiceUnavailable("cases"), "cannot check")]
)
def test_disabling_says_what_it_strands_or_that_this_is_unknown(stranded, words):
    asked = at_last_officer(stranded)[1].get(f"{HERE}/disable", headers=PAGE).text
    assert words in asked
    assert f'action="{HERE}/disable"' in asked


def test_the_last_officer_of_a_merged_department_moves_without_a_warning():
    rpc, gateway = at_last_officer({"released": 0, "unstaffed": []})
    merged = {"code": "civil-affairs", "name": named("Civil Affairs"), "closed": True, "successor": "housing"}
    set_city(departments=[merged, {"code": "housing", "name": named("Housing")}])
    assert gateway.post(f"{HERE}/grant", data=MOVE, headers=POSTED).status_code == 303
    assert len(rpc.of("identity.grant_role")) == 1


def test_a_correction_begins_with_the_unconfirmed_details_and_keeps_a_wrong_one():
    rpc, gateway = at("operator", get_staff_member=MEMBER | {"is_invited": True})
    assert "wang@exmaple.org" in gateway.get(HERE, headers=PAGE).text
    form = gateway.get(f"{HERE}/details", headers=PAGE).text
    assert ('value="wang@exmaple.org"' in form, 'value="138' in form) == (True, False)
    saved = gateway.post(f"{HERE}/details", data={"name": "王武"}, headers=POSTED)
    assert "earlier invitations no longer work" in gateway.get(saved.headers["location"], headers=PAGE).text
    rpc.answers["identity.correct_staff_member"] = InvalidInput([{"pointer": "/email", "rule": "format", "value": ""}])
    refused = gateway.post(f"{HERE}/details", data={"name": "王武", "email": "wang@"}, headers=POSTED)
    assert (refused.status_code, 'value="wang@"' in refused.text, 'value="王武"' in refused.text) == (422, True, True)


@pytest.mark.parametrize("department", ["civil-affairs", None])
def test_a_correction_promises_a_notice_only_to_supervisors_of_a_department(department):
    _, gateway = at("operator", get_staff_member=MEMBER | {"department": department})
    form = gateway.get(f"{HERE}/details", headers=PAGE).text
    assert ("supervisors are notified" in form) == (department is not None)


def test_reloading_a_new_account_leads_to_it():
    _, gateway = at("operator", add_staff_member=IdempotencyKeyReused("key"))
    page = gateway.post("/operator/staff/new", data={"username": "wang"}, headers=POSTED).text
    assert ("That has changed nothing" in page, f'href="{HERE}"' in page) == (True, True)
