"""A guardian's list of applications leads to those of their wards."""

import re

from tests.support.gateway.fakes import FakeRpc, make_gateway_client, web_session


def test_only_unlimited_permissions_are_listed_with_a_link_to_all():
    ward = {"id": "m-1", "kind": "acts", "account": "ward", "name": "李小雨", "item": None, "number": None}
    family = [ward, ward | {"id": "m-2", "item": "elderly-card"}, ward | {"id": "m-3", "kind": "asked"}]
    nothing = {"items": [], "has_more": False}
    responses = {
        "identity.get_web_session": web_session() | {"family": family},
        "cases.list_by_state": {"waiting": [], "under_way": nothing, "done": nothing},
    }
    client = make_gateway_client(FakeRpc(responses))
    client.cookies.set("onehall_web", "w-1")
    page = client.get("/cases").text
    assert re.findall(r"/account/mandates/([^/]+)/act", page) == ["m-1"]
    assert "李小雨" in page
    assert 'href="/account/mandates"' in page.partition("李小雨")[2].partition("</section>")[0]
