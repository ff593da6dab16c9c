"""The pages on which a company's members are managed."""

import pytest

from tests.support.gateway.sessions import EMPTY, signed_in

PAGE = "/account/companies/m-1"
OWN = {"id": "m-1", "name": "好味餐饮", "role": "representative", "items": [], "needs_review": True}
HANDLER = {"id": "m-2", "name": "李梅", "role": "handler", "items": [], "is_invitation": False, "can_remove": True}
COMPANY = {
    "name": "好味餐饮", "credit_code": "91511602MA0000001P", "address": "幸福路8号", "representative": "唐建华",
    "is_deregistered": False, "own": OWN, "members": [HANDLER], "can_invite": ["handler"],
}  # fmt: skip


def test_a_new_representative_sees_the_members_before_acting() -> None:
    _, client = signed_in({"identity.get_company": COMPANY, "identity.list_companies": {"memberships": [OWN]}})
    page = client.post(f"{PAGE}/act", follow_redirects=True)
    assert "李梅" in page.text
    assert 'value="keep"' in page.text
    assert "onehall_acting" not in client.cookies


@pytest.mark.parametrize("pressed", [{"remove": "m-2"}, {"_review": "remove"}])
def test_removing_asks_first(pressed: dict[str, str]) -> None:
    _, client = signed_in({"identity.get_company": COMPANY})
    page = client.post(PAGE, data=pressed)
    assert page.status_code == 200
    assert 'name="sure"' in page.text
    assert "权限将立即终止" in page.text


@pytest.mark.parametrize(("member", "is_warned"), [("m-1", True), ("m-2", False)])
def test_a_representative_is_warned_before_leaving(member: str, is_warned: bool) -> None:
    _, client = signed_in({"identity.get_company": COMPANY | {"members": [OWN, HANDLER]}})
    page = client.post(PAGE, data={"remove": member}, headers={"Accept-Language": "en"})
    assert ("only legal representative of 好味餐饮" in page.text) is is_warned
    assert ('name="_confirmed" value="only-representative"' in page.text) is is_warned


@pytest.mark.parametrize("rights", [{"role": "restricted"}, {"role": "handler", "items": "food"}])
def test_half_a_restriction_never_grants_all_services(rights: dict[str, str]) -> None:
    items = EMPTY | {"items": [{"code": "food", "name": {"zh-Hans": "食品"}}]}
    _, client = signed_in({"identity.get_company": COMPANY, "cases.list_items": items})
    page = client.post(f"{PAGE}/invite", data={"person": "13800138000"} | rights)
    assert page.status_code == 422
    assert 'id="items-fault"' in page.text
    assert "13800138000" in page.text


def test_a_members_rights_are_changed_from_the_list() -> None:
    items = EMPTY | {"items": [{"code": "food", "name": {"zh-Hans": "食品"}}]}
    responses = {"identity.get_company": COMPANY, "cases.list_items": items, "identity.change_member_rights": "m-2"}
    rpc, client = signed_in(responses)
    link = f"{PAGE}/invite?member=m-2"
    assert f'href="{link}"' in client.get(PAGE).text
    assert f'action="{link}"' in client.get(link).text
    assert f'action="{link}"' in client.post(link, data={"role": "restricted"}).text
    saved = client.post(link, data={"role": "restricted", "items": "food"}, follow_redirects=True)
    assert rpc.of("identity.change_member_rights") == [("m-2", "handler", ["food"])]
    assert "李梅的权限已保存" in saved.text
