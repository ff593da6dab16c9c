"""Every view of a bulletin names its region, and a colleague says why they return it."""

from __future__ import annotations

from typing import Any

import pytest

from gateway import city
from onehall.contracts.errors import Fault, InvalidInput
from tests.support.gateway.department_messages import OF_PARKS
from tests.support.gateway.sessions import signed_in

ID = "6f1c2a52-7c0e-4d3a-9f43-0b6f0d1f5a11"
HERE = f"/department/bulletins/{ID}"
AT = "2026-11-01T02:03:04Z"
BULLETIN: dict[str, Any] = {
    **dict.fromkeys(("published_at", "updated_at", "changed_at"), AT),
    **dict.fromkeys(("corrected_at", "withdrawn_at", "reason", "return_reason", "publish_at")),
    **dict.fromkeys(("is_public", "is_own", "is_sole_author", "is_returned"), False),
    **{name: [] for name in ("topics", "items", "links", "files", "posts", "post_to")},
    "id": ID,
    "status": "submitted",
    "kind": "notice",
    "department": "civil-affairs",
    "region": "511602",
    "version": 1,
    "revision": 2,
    "versions": [{"version": 1, "published_at": AT}],
    "title": {"en": "Hall closed"},
    "texts": {"en": {"title": "Hall closed", "text": "On Monday.", "summary": "On Monday."}},
    "actions": ["approve", "return"],
}


@pytest.mark.parametrize("status", ["published", "withdrawn"])
def test_every_view_names_the_region(status, monkeypatch):
    bulletin = BULLETIN | {"status": status, "withdrawn_at": AT, "reason": "Wrong"}
    listed = {"items": [bulletin], "next": None, "departments": [], "topics": []}
    answers = {
        "notify.list_bulletins": listed,
        "notify.list_department_bulletins": listed,
        "notify.get_bulletin": bulletin,
        "notify.get_department_bulletin": bulletin,
    }
    _, gateway = signed_in(answers, **OF_PARKS)
    monkeypatch.setattr(type(city.current()), "region_name", lambda *_: {"zh-Hans": "Riverside"})
    pages = ("/bulletins/", f"/bulletins/{ID}", "/bulletins.atom", "/department/bulletins", HERE)
    for path in (*pages, "/api/v1/bulletins", f"/api/v1/bulletins/{ID}"):
        assert "Riverside" in gateway.get(path).text, path


def test_the_reason_for_a_return_is_asked_for_kept_and_shown():
    too_long = InvalidInput([Fault(pointer="/return_reason", rule="maxLength", value=1000)])
    answers = {"notify.get_department_bulletin": BULLETIN, "notify.act_on_bulletin": too_long}
    rpc, gateway = signed_in(answers, **OF_PARKS)
    assert 'name="return_reason"' in gateway.get(HERE).text
    refused = gateway.post(HERE, data={"action": "return", "revision": "2", "return_reason": "Which Monday?"})
    assert rpc.of("notify.act_on_bulletin") == [(ID, "return", 2, "Which Monday?")]
    assert refused.status_code == 422
    assert 'href="#return_reason"' in refused.text
    assert "Which Monday?</textarea>" in refused.text
    rpc.answers["notify.get_department_bulletin"] = BULLETIN | {"status": "draft", "return_reason": "<b>Which?"}
    assert "&lt;b&gt;Which?" in gateway.get(HERE).text


@pytest.mark.parametrize(("publish_at", "can_return"), [(None, False), (AT, True)])
def test_an_approved_bulletin_can_be_returned_only_while_it_waits_for_its_time(publish_at, can_return):
    approved = BULLETIN | {"status": "approved", "actions": ["return"], "publish_at": publish_at}
    _, gateway = signed_in({"notify.get_department_bulletin": approved}, **OF_PARKS)
    page = gateway.get(f"{HERE}?lang=en").text
    assert ('value="return"' in page) == can_return
    assert ("We are publishing this now" in page) != can_return


@pytest.mark.parametrize("hall", [None, "civic-centre"])
def test_the_form_begins_with_the_region_of_the_officers_hall(hall):
    listed = {"items": [], "next": None, "sites": []}
    _, gateway = signed_in({"notify.list_department_bulletins": listed}, hall=hall, **OF_PARKS)
    form = gateway.get("/department/bulletins/new?lang=en").text
    assert ('value="511602" selected' in form) == bool(hall)
    assert ("All regions" in form) != bool(hall)
