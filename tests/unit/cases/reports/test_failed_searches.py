"""Failed searches are collected without personal data."""

from __future__ import annotations

from collections.abc import Iterator
from types import SimpleNamespace
from typing import Any, cast

import pytest

from services.cases.catalogue.in_memory import Filter
from services.cases.catalogue.listing import list_items
from services.cases.city.cross_region.city_directory import Places
from services.cases.reports.failed_searches import buffer
from services.cases.service import CasesService
from tests.support.cases.transactions import SHIPPED


@pytest.fixture(autouse=True)
def _empty_buffer() -> Iterator[None]:
    buffer.drain()
    yield
    buffer.drain()


def search(words: str) -> None:
    buffer.record(words, list_items(SHIPPED, words, Filter(), None, 20))


@pytest.mark.parametrize(
    ("words", "collected"),
    [
        ("停车位", {("", "停车位"): 1}),
        (" ＷｉＦｉ  密码 ", {("", "wifi 密码"): 1}),
        # the first result only shares words with it, and its department may know more
        ("落户政策", {("civil-affairs", "落户政策"): 1}),
        ("居住证", {}),
        ("13812345678", {}),
        ("138.1234.5678", {}),
        ("查 110105 19491231 002X", {}),
        ("停", {}),
        ("我想知道" * 11, {}),
    ],
)
def test_only_failed_searches_without_personal_data_are_collected(
    words: str, collected: dict[tuple[str, str], int]
) -> None:
    search(words)
    assert buffer.drain() == collected


@pytest.mark.parametrize(
    ("asked", "collected"),
    [
        ({"facets": True}, {("", "停车位"): 1}),
        # the text of a message, for which a department is looked for
        ({"limit": 1}, {}),
        ({"facets": True, "department": "civil-affairs"}, {}),
    ],
)
def test_only_searches_of_the_search_page_are_collected(asked: dict[str, Any], collected: dict[Any, int]) -> None:
    service = cast(CasesService, SimpleNamespace(catalogue=SHIPPED, city={"directory": None}, places=Places()))
    CasesService.list_items(service, "停车位", **asked)
    assert buffer.drain() == collected


def test_counts_that_could_not_be_saved_return_to_the_buffer() -> None:
    search("停车位")
    taken = buffer.drain()
    search("停车位")
    buffer.requeue(taken)
    assert buffer.drain() == {("", "停车位"): 2}
    assert buffer.drain() == {}
