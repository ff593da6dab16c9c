"""The page of monthly findings (what to improve): those that affect most people, each with its count and its
evidence."""

import re
from typing import Any

import pytest

from onehall.contracts.errors import Fault, InvalidInput, NotPermitted, ServiceUnavailable
from tests.support.checks import workbooks
from tests.support.gateway.fakes import NAME, FakeRpc, GatewayClient
from tests.support.gateway.sessions import signed_in
from tests.support.gateway.statistics import STATISTICS

STEP = {"zh-Hans": "审核居住情况", "zh-Hant": "審核居住情況", "en": "Checking the residence"}
PHOTO = {"zh-Hans": "申请人照片", "zh-Hant": "申請人相片", "en": "Photo of the applicant"}
ITEM = {"item": "residence-permit", "item_name": NAME, "changed": None}
SLOW = ITEM | {
    "found": "2026-11.slow.residence-permit.decide.staff",
    "kind": "slow",
    "step": "decide",
    "step_name": STEP,
    "awaited": "staff",
    "whom": None,
    "days": 9,
    "allowed_days": 7,
    "day_unit": "working",
    "count": 31,
    "month_before": 12,
    "year_before": None,
}
DOCUMENT = ITEM | {
    "found": "2026-11.document.residence-permit.photo.not-accepted",
    "kind": "document",
    "document": "photo",
    "document_name": PHOTO,
    "why": "not-accepted",
    "count": 14,
    "filed": 60,
    "outcomes": {"open": 1, "withdrawn": 13},
    "month_before": 0,
    "year_before": 2,
    "changed": {"on": "2026-11-05", "before": 0.031, "after": 0.124},
}
COUNTER = (
    ITEM
    | {"found": "2026-11.counter.residence-permit", "kind": "counter", "count": 10}
    | dict.fromkeys(("month_before", "year_before"))
)
FOUND: dict[str, Any] = {
    "month": "2026-11",
    "department": "civil-affairs",
    "region": None,
    "region_name": None,
    "as_of": "2026-12-01T02:03:04Z",
    "findings": [SLOW, DOCUMENT, COUNTER],
    "searches": [{"words": "租房补贴", "count": 11, "month_before": None, "year_before": None}],
}
PARKING = {
    "group": "messages.parking",
    "about": "messages",
    "word": {"zh-Hans": "停车", "zh-Hant": "停車", "en": "parking"},
    "people": 12,
    "month_before": None,
    "year_before": None,
    "sentences": ["门口<没有>地方停车。"],
}
COMMON_TOPICS: dict[str, Any] = {"month": "2026-11", "as_of": "2026-12-01", "groups": [PARKING]}
NOTHING = FOUND | {"findings": [], "searches": []}
OPERATOR = {"roles": ["operator"], "department": None}


def opened(found: Any = FOUND, topics: Any = COMMON_TOPICS, **claims: Any) -> tuple[FakeRpc, GatewayClient]:
    claims = {"roles": ["officer", "supervisor"], "department": "civil-affairs"} | claims
    return signed_in({"cases.get_findings": found, "rating.get_said": topics}, **claims)


def headings(page: str) -> list[str]:
    return re.findall(r"<h2 class=\"govuk-heading-m\">(.*?)</h2>", page)


def test_top_three_findings_are_ranked_by_people_affected_across_sources() -> None:
    rpc, gateway = opened()
    page = gateway.get("/work/mend").text
    assert headings(page) == ["加快“审核居住情况”", "说清“申请人照片”怎样才合格", "解决“停车”的问题"]
    assert re.findall(r"<strong>(\d+)</strong>", page) == ["31", "14", "12"]
    assert rpc.of("cases.get_findings") == [(None, None, 3)]
    assert rpc.of("rating.get_said") == [(None, None)]


def test_each_leads_to_the_very_cases_and_texts_and_to_what_can_be_changed() -> None:
    page = opened()[1].get("/work/mend").text
    assert 'href="/cases?found=2026-11.slow.residence-permit.decide.staff"' in page
    assert 'href="/work#colleagues"' in page
    assert 'href="/work/said?group=messages.parking&amp;month=2026-11"' in page
    assert 'href="/department/items/residence-permit/documents"' in page
    assert "门口&lt;没有&gt;地方停车。" in page


@pytest.mark.parametrize(
    ("awaited", "whom", "address"),
    [
        ("department", "police", "/cases?handler=police&amp;item="),
        (
            "register",
            "hospital",
            "/cases?handler=civil-affairs&amp;item=",
        ),
        ("applicant", None, "/department/items/residence-permit/service"),
    ],
)
def test_a_slow_step_leads_to_whoever_can_speed_it_up(awaited: str, whom: str | None, address: str) -> None:
    slow = FOUND | {"findings": [SLOW | {"awaited": awaited, "whom": whom}]}
    assert f'href="{address}' in opened(slow)[1].get("/work/mend").text
    # operators share out no work, and call nobody
    page = opened(slow, **OPERATOR)[1].get("/work/mend?department=civil-affairs").text
    assert f'href="{address}' not in page
    assert ('href="/items/residence-permit"' in page) is (awaited == "applicant")


@pytest.mark.parametrize("awaited", ["staff", "applicant", "department", "register"])
def test_slow_step_shows_the_days_of_the_late_cases(awaited: str) -> None:
    """Cases in time are not in the median, and it has the days of everybody for whom a step waited."""
    page = opened(FOUND | {"findings": [SLOW | {"awaited": awaited, "whom": "police"}]})[1].get("/work/mend").text
    assert "应在 7 个工作日内办完，这些办件一般用了 9 个工作日，主要是在等" in page


def test_unscanned_document_suggests_scanning_instead_of_changing_the_guide() -> None:
    page = opened(FOUND | {"findings": [DOCUMENT | {"why": "only-seen"}]})[1].get("/work/mend").text
    assert "看过“申请人照片”原件，就当场扫描" in page
    assert "/items/residence-permit" not in page


def test_a_finding_says_of_how_many_and_what_became_of_the_cases() -> None:
    many = SLOW | {"count": 900, "outcomes": {"approved": 500}}
    page = opened(FOUND | {"findings": [many, DOCUMENT]})[1].get("/work/mend").text
    assert "当月共申报 60 件" in page
    assert "这 14 件的结果：申请人撤回 13 件 · 仍在办理 1 件" in page
    assert "最近 500 件的结果：准予 500 件" in page


def test_missing_comparisons_are_omitted_but_zero_is_shown() -> None:
    page = opened()[1].get("/work/mend").text
    assert page.count("2026年10月：") == 2
    assert "2026年10月：0" in page
    assert page.count("2025年11月：") == 1
    assert "2026年11月5日起" in page
    assert "之前占 3.1 %，之后占 12.4 %" in page


def test_what_hits_fewer_than_ten_is_no_finding() -> None:
    few = [each | {"count": 9} for each in FOUND["findings"]]
    topics = COMMON_TOPICS | {"groups": [PARKING | {"people": 9}]}
    page = opened(FOUND | {"findings": few, "searches": []}, topics)[1].get("/work/mend").text
    assert headings(page) == []
    assert "没有突出的问题。" in page


def test_each_subject_is_named_once() -> None:
    counters = [COUNTER | {"found": f"2026-11.counter.item-{n}", "count": 500 + n} for n in range(5)]
    topics = COMMON_TOPICS | {"groups": [PARKING | {"people": 40}, PARKING | {"about": "ratings", "people": 35}]}
    page = opened(FOUND | {"findings": [*counters, SLOW]}, topics)[1].get("/work/mend").text
    assert re.findall(r"<strong>(\d+)</strong>", page) == ["504", "40", "31"]


@pytest.mark.parametrize(("found", "expected"), [(FOUND, "加快“审核居住情况”"), (NOTHING, "办件中没有突出的问题。")])
def test_page_degrades_with_a_notice_if_rating_is_down(found: Any, expected: str) -> None:
    page = opened(found, ServiceUnavailable("rating"))[1].get("/work/mend")
    assert page.status_code == 200
    assert expected in page.text
    assert "暂时无法显示评价和留言反映的问题" in page.text


def test_operators_see_numbers_and_no_texts() -> None:
    rpc, gateway = opened(**OPERATOR)
    page = gateway.get("/work/mend?department=civil-affairs").text
    assert rpc.of("cases.get_findings") == [(None, "civil-affairs", 3)]
    assert rpc.of("rating.get_said") == [(None, "civil-affairs")]
    assert headings(page)[2] == "解决“停车”的问题"
    # they may only download lists of cases, and a list on a page has their own ones
    assert 'href="/cases/export?found=2026-11.slow.residence-permit.decide.staff&amp;department=civil-affairs"' in page
    assert "地方停车。" not in page
    assert "/work/said" not in page
    assert 'href="/work/mend?month=2026-10&amp;department=civil-affairs"' in page


def test_month_navigation_stops_before_the_current_month() -> None:
    last = opened()[1].get("/work/mend").text
    assert "month=2026-10" in last
    assert "month=2026-12" not in last
    earlier = opened(FOUND | {"month": "2026-01"})[1].get("/work/mend?month=2026-01").text
    assert "month=2025-12" in earlier
    assert "month=2026-02" in earlier


def test_invalid_month_returns_422_and_shows_the_last_month() -> None:
    def get_findings(month: Any, *_: Any) -> Any:
        if month:
            raise InvalidInput([Fault(pointer="/month", rule="format", value="month")])
        return FOUND

    page = opened(get_findings)[1].get("/work/mend?month=November")
    assert page.status_code == 422
    assert "2026-11" in page.text
    assert headings(page.text)


def test_who_may_not_see_the_findings_gets_403() -> None:
    assert opened(NotPermitted("get_findings"), roles=["officer"])[1].get("/work/mend").status_code == 403


def test_the_workbook_has_all_findings() -> None:
    response = opened()[1].get("/work/mend.xlsx?month=2026-11")
    first, *rows = workbooks.opened(response.content).iter_rows(values_only=True)
    assert first[2:6] == ("单位", "2026年11月", "2026年10月", "2025年11月")
    assert [row[3:6] for row in rows] == [
        (31, 12, None),
        (14, 0, 2),
        (12, None, None),
        (11, None, None),
        (10, None, None),
    ]
    assert rows[1][6:] == (60, "这 14 件的结果：申请人撤回 13 件 · 仍在办理 1 件")
    assert workbooks.opened(response.content).title == "改进重点"
    assert rows[0][0] == "加快“审核居住情况”"
    assert opened(topics=ServiceUnavailable("rating"))[1].get("/work/mend.xlsx").status_code == 503


@pytest.mark.parametrize("address", ["/work", "/work/statistics"])
def test_only_supervisors_get_a_link_to_the_findings(address: str) -> None:
    answers = {
        "cases.list_work": {"items": [], "next": None, "counts": {}},
        "rating.get_work_counts": {},
        "cases.get_case_statistics": STATISTICS,
    }
    for roles, is_linked in ((["officer", "supervisor"], True), (["officer"], False)):
        _, gateway = signed_in(answers, roles=roles, department="civil-affairs")
        assert ('href="/work/mend"' in gateway.get(address).text) is is_linked


def test_the_last_whole_month_can_be_reached_from_the_first_hour_of_the_next_one() -> None:
    # in UTC it is still November
    of_october = FOUND | {"month": "2026-10", "as_of": "2026-11-30T16:30:00Z"}
    assert 'href="/work/mend?month=2026-11"' in opened(of_october)[1].get("/work/mend?month=2026-10").text
    of_november = of_october | {"month": "2026-11"}
    assert "month=2026-12" not in opened(of_november)[1].get("/work/mend").text
