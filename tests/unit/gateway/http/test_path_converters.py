"""The number of a case in a URL path may be written as people type or copy it."""

from urllib.parse import quote

import pytest

from tests.support.gateway.fakes import ITEM
from tests.support.gateway.sessions import signed_in

NUMBER = "202611240000000017"


@pytest.mark.parametrize(
    "typed",
    ["20261124-000000-0017", "2026 1124 0000 0000 17", "２０２６１１２４００００００００１７", "20261124—0000000017"],
)
def test_a_case_is_found_by_its_number_however_it_is_typed(typed):
    rpc, client = signed_in({"cases.get_progress": {}})
    client.get(f"/api/v1/progress/{quote(typed)}", params={"code": "x"})
    assert rpc.of("cases.get_progress") == [(NUMBER, "x")]


def test_a_code_of_something_else_stays_as_it_is():
    rpc, client = signed_in({"cases.get_item": ITEM})
    client.get("/items/11440100-0000-0000-17")
    assert rpc.of("cases.get_item")[0][0] == "11440100-0000-0000-17"
