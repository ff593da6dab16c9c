"""The staff's lists of ratings and messages are Excel workbooks, too, with no more in them than on their pages."""

import html
import re
from datetime import datetime
from typing import Any

import pytest

from gateway.pages.feedback import xlsx_exports
from onehall.contracts.errors import NotPermitted, ServiceUnavailable
from tests.support.checks import workbooks
from tests.support.gateway.department_messages import MESSAGE
from tests.support.gateway.fakes import ITEM
from tests.support.gateway.sessions import signed_in

RATED = {"item": ITEM["code"], "score": 2, "reasons": ["long-wait"], "month": "2026-11"}
ANONYMOUS = RATED | {"id": "a1", "hall": None, "place_name": None, "window": "7", "comment": "=1+1"}
TOPIC_RATING = RATED | {"id": "a1", "case": None, "day": None, "text": "=1+1"}
BAD = MESSAGE | RATED | {"hall": None, "is_assigned": True, "assigned_name": "李四"}
WRITTEN = {"id": MESSAGE["id"], "kind": "question", "day": "2026-11-03", "text": "0123"}
GROUP = {"month": "2026-11", "word": "停车", "closed": {}, "next": None}

LISTS: dict[str, tuple[str, dict[str, Any]]] = {
    "/department/ratings": ("rating.list_anonymous_ratings", ANONYMOUS),
    "/work/rectifications?show=mine": ("rating.list_rectifications", BAD),
    "/work/messages?shown=mine": ("rating.list_message_work", MESSAGE),
    "/work/said?group=ratings.parking&month=2026-11": ("rating.list_said", TOPIC_RATING),
    "/work/said?group=messages.parking&month=2026-11": ("rating.list_said", WRITTEN),
}


def opened(call: str, result: Any) -> Any:
    answers = {call: result, "cases.get_names": {"items": {ITEM["code"]: ITEM["name"]}}}
    return signed_in(answers, roles=["officer"], department="civil-affairs")


def rows_of(content: bytes) -> list[tuple[Any, ...]]:
    return list(workbooks.opened(content).iter_rows(values_only=True))


def downloaded(url: str, *entries: dict[str, Any]) -> list[dict[str, Any]]:
    """Follow the link of a page to its workbook, and return the cells that are not empty by their headings."""
    call, entry = LISTS[url]
    rpc, gateway = opened(call, GROUP | {"items": [entry, *entries]})
    (link,) = re.findall(r'href="([^"]*\.xlsx[^"]*)"', gateway.get(url).text)
    response = gateway.get(html.unescape(link))
    assert response.headers["cache-control"] == "no-store"
    # the service gets the same request, so it checks and logs as for the page
    of_page, of_file = ([each for each in args if not isinstance(each, int)] for args in rpc.of(call))
    assert of_file == of_page
    headings, *rows = rows_of(response.content)
    return [{name: cell for name, cell in zip(headings, row, strict=True) if cell} for row in rows]


def test_an_anonymous_rating_has_its_month_and_no_window() -> None:
    (row,) = downloaded("/department/ratings")
    assert (row["月份"], row["评价"], row["内容"]) == ("2026年11月", "不满意", "=1+1")
    assert ITEM["name"]["zh-Hans"] in row.values()
    assert len(row) == 5


def test_bad_ratings_have_their_last_day_and_their_officer() -> None:
    (row,) = downloaded("/work/rectifications?show=mine")
    assert (row["答复期限"], row["承办人"]) == (datetime.fromisoformat("2026-11-12"), "李四")


def test_bad_rating_of_a_place_names_it() -> None:
    visit = BAD | {"item": None, "case": None, "place_name": {"zh-Hans": "东篱养老院"}}
    of_case, of_place = downloaded("/work/rectifications?show=mine", visit)
    assert (of_case.get("地点"), of_place["地点"]) == (None, "东篱养老院")


def test_open_messages_have_the_local_time_and_no_text() -> None:
    (row,) = downloaded("/work/messages?shown=mine")
    assert (row["留言编号"], row["提交时间"]) == (MESSAGE["id"], datetime.fromisoformat("2026-11-01T10:03:04"))
    assert "Where?" not in str(row)


@pytest.mark.slow
def test_the_texts_of_a_group_stay_texts_and_only_those_with_a_name_have_a_day() -> None:
    day = datetime.fromisoformat("2026-11-03")
    named = TOPIC_RATING | {"case": "0012", "day": "2026-11-03"}
    anonymous, other = downloaded("/work/said?group=ratings.parking&month=2026-11", named)
    assert (anonymous.get("提交时间"), other["提交时间"]) == (None, day)
    assert "0012" in other.values()
    (row,) = downloaded("/work/said?group=messages.parking&month=2026-11")
    assert (row["提交时间"], row["内容"]) == (day, "0123")


def test_overlong_list_is_truncated_with_a_notice() -> None:
    rpc, gateway = opened("rating.list_anonymous_ratings", {"items": [ANONYMOUS], "next": "c"})
    _, *rows, last = rows_of(gateway.get("/department/ratings.xlsx").content)
    assert len(rows) == xlsx_exports.MAX_CALLS
    assert "未能全部列出" in last[0]
    assert rpc.of("rating.list_anonymous_ratings")[:2] == [(None, 100), ("c", 100)]


@pytest.mark.parametrize("address", LISTS)
@pytest.mark.parametrize(("error", "status"), [(NotPermitted("list"), 403), (ServiceUnavailable("rating"), 503)])
def test_export_fails_if_the_list_is_forbidden_or_unavailable(address: str, error: Exception, status: int) -> None:
    path, _, query = address.partition("?")
    assert opened(LISTS[address][0], error)[1].get(f"{path}.xlsx?{query}").status_code == status
