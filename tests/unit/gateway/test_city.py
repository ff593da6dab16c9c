"""The gateway follows the city's directory, and takes the names of departments and halls from there."""

import asyncio
import logging
from typing import Any

import pytest

from gateway import city
from gateway.i18n import CATALOGUES
from gateway.rpc.calls import Call, Calls, InternalError
from gateway.usecases.message_routing import list_recipients
from onehall.contracts.errors import ServiceUnavailable
from services.cases.city import directory
from tests.support.gateway.city import make_city, named, set_city
from tests.support.gateway.department_messages import THREAD
from tests.support.gateway.fakes import FakeRpc, bearer, make_gateway_client

HOUSING = {"code": "housing", "name": named("住建局", "住建局", "Housing Bureau")}
CHANGED = make_city(departments=[HOUSING]) | {"tag": "2"}


def test_names_come_from_the_directory_even_if_an_entry_is_closed() -> None:
    set_city(departments=[HOUSING | {"closed": True}])
    assert CATALOGUES["en"].word("department", "housing") == "Housing Bureau"
    assert CATALOGUES["zh-Hant"].office_word("hall", "civic-centre") == "市民中心政務大廳"
    assert CATALOGUES["en"].word("department", "justice") == "Justice Bureau"
    assert CATALOGUES["en"].word("department", "parks") == "parks"
    assert city.current().open_departments == []


def test_polling_keeps_the_last_city_while_cases_is_down_or_fails(
    monkeypatch: pytest.MonkeyPatch, caplog: pytest.LogCaptureFixture
) -> None:
    monkeypatch.setattr(city, "POLL_SECONDS", 0)
    responses = [ServiceUnavailable("cases"), InternalError("TypeError"), None, CHANGED, asyncio.CancelledError()]
    tags = []

    async def send(call: Call) -> Any:
        tags.append(call.args[0])
        response = responses.pop(0)
        if isinstance(response, BaseException):
            raise response
        return response

    with caplog.at_level(logging.INFO, city.log.name), pytest.raises(asyncio.CancelledError):
        asyncio.run(city.follow(Calls(send)))
    assert tags == ["1", "1", "1", "1", "2"]
    assert city.current().department_name("housing") == HOUSING["name"]
    assert len(caplog.records) == 1


def test_a_late_response_to_a_poll_does_not_undo_a_refresh() -> None:
    async def race() -> None:
        is_refreshed = asyncio.Event()

        async def late(_: Call) -> Any:
            await is_refreshed.wait()
            return make_city()

        async def refresh() -> None:
            await city.refresh(FakeRpc({"cases.get_city": CHANGED}))
            is_refreshed.set()

        await asyncio.gather(city.load(Calls(late)), refresh())

    asyncio.run(race())
    assert city.current().city["tag"] == "2"


def set_departments() -> None:
    def office(department: str, **more: bool) -> dict[str, Any]:
        return {"code": f"{department}.330102", "department": department, "region": "330102", **more}

    codes = ("police", "gone", "housing", "archives")
    set_city(
        departments=[{"code": code, "name": named(code), "closed": code == "gone"} for code in codes],
        offices=[office("police", only_issues=True), office("housing")],
    )


def test_messages_go_to_open_departments_that_have_staff_here() -> None:
    set_departments()
    assert list_recipients(["gone", "archives"]) == ["archives", "housing"]


def test_no_message_goes_to_the_demos_fund_which_has_no_staff() -> None:
    set_city(**directory.for_readers(directory.of_demo()))
    assert "civil-affairs" in list_recipients()
    assert "housing-fund" not in list_recipients()


@pytest.mark.parametrize(
    ("department", "competent"),
    [
        (None, {"department": "housing", "region": "330102", "is_front_office": True}),
        ("archives", {"department": "archives", "region": ""}),
        ("gone", None),
    ],
)
def test_a_city_without_items_takes_messages(department: str | None, competent: dict[str, Any] | None) -> None:
    set_departments()
    rpc = FakeRpc({"cases.list_items": {"items": []}, "rating.write_message": THREAD})
    message = {"kind": "question", "text": "路灯坏了，请问找谁？", "department": department}
    response = make_gateway_client(rpc).post("/api/v1/messages", json=message, headers=bearer())
    assert response.status_code == (201 if competent else 422)
    assert [args[1] for args in rpc.of("rating.write_message")] == ([competent] if competent else [])
