"""What members read when they may not act for their company."""

import pytest

from onehall.contracts.actors import MANDATE
from onehall.contracts.errors import NotFound, NotPermitted, ServiceUnavailable
from tests.support.gateway.fakes import make_token
from tests.support.gateway.sessions import acting, acting_for, signed_in

LIMIT = [{"type": MANDATE, "items": ["food", "signs"]}]


def as_handler() -> dict[str, str | None]:
    token = make_token(sub="company:1", client_id="web", act={"sub": "sub-1"}, authorization_details=LIMIT)
    return {"access_token": token, "name": "好味餐饮", "item": None, "number": None}


@pytest.mark.parametrize("chosen", [("mandates", "companies"), ("companies", "mandates")])
def test_the_end_is_explained_on_the_page_of_what_was_chosen_last(chosen: tuple[str, str]) -> None:
    _, before = signed_in({"identity.get_acting": acting_for(), "identity.list_companies": {"memberships": []}})
    for kind in chosen:
        before.post(f"/account/{kind}/m-1/act")
    _, after = signed_in({"identity.get_acting": NotFound("mandate")})
    after.cookies.update(before.cookies)
    assert after.get("/cases").headers["location"] == f"/account/{chosen[-1]}?told=over"


def test_a_handler_of_other_services_learns_whom_to_ask() -> None:
    _, client = acting({"identity.get_acting": as_handler(), "cases.list_by_state": NotPermitted("list_cases")})
    page = client.get("/cases", headers={"Accept": "text/html", "Accept-Language": "en"})
    assert page.status_code == 403
    assert "only named services for 好味餐饮" in page.text
    assert "fresh=true" not in page.text


@pytest.mark.parametrize("waiting", [{}, ServiceUnavailable("cases")])
def test_the_list_says_if_it_cannot_tell_what_waits(waiting: object) -> None:
    membership = {"id": "m-1", "company": "company:1", "name": "好味餐饮", "credit_code": "91511602MA0000001P"}
    membership |= {"role": "handler", "items": [], "is_invitation": False}
    found = {"memberships": [membership], "is_enabled": True, "has_register": False}
    _, gateway = signed_in({"identity.list_companies": found, "cases.get_task_counts": waiting})
    shown = gateway.get("/account/companies", headers={"Accept-Language": "en"}).text
    assert "好味餐饮" in shown
    assert ("We cannot tell right now" in shown) is (waiting != {})
