"""Case statistics at the gateway: they take one RPC, and the tables contain everything that the chart shows."""

import io
import re
from typing import Any

import pytest
from openpyxl import load_workbook

from onehall.contracts.errors import Fault, InvalidInput
from tests.support.gateway.fakes import NAME, FakeRpc, bearer, make_gateway_client
from tests.support.gateway.sessions import signed_in
from tests.support.gateway.statistics import COUNTS, STATISTICS, TIMES

SHARES = {
    "corrected": {"share": 0.39, "bound": None, "upper": None},
    "refused": {"share": 0.1, "bound": "at_most", "upper": None},
}
GROUP = {"trait": "age", "value": "from-60", "decided": 410, **SHARES, "at_counter": None, "days": 6}
WORSE = STATISTICS | {
    "fairness": [{"item": "residence-permit", "item_name": NAME, "groups": [GROUP | {"worse": ["corrected", "days"]}]}]
}


def test_api_makes_one_rpc() -> None:
    rpc = FakeRpc({"cases.get_case_statistics": STATISTICS})
    response = make_gateway_client(rpc).get("/api/v1/statistics/cases?from=2026-01&item=x", headers=bearer())
    assert response.json() == {name: value for name, value in STATISTICS.items() if name != "recent_times"}
    assert rpc.of("cases.get_case_statistics") == [(None, "x", "2026-01", None, None)]


def test_tables_contain_what_the_chart_shows() -> None:
    rpc, gateway = signed_in({"cases.get_case_statistics": STATISTICS}, roles=["officer"], department="civil-affairs")
    page = gateway.get("/work/statistics?from=2025-12").text
    assert rpc.of("cases.get_case_statistics") == [(None, None, "2025-12", None, None)]
    assert "97.5 %" in page
    assert page.count("<caption") == 4
    assert "2 小时" in page
    assert '<svg role="img" aria-label="2026年11月, 申报 7, 办结 14">' in page
    assert 'href="/cases?handler=civil-affairs&amp;status=open&amp;due=overdue"' in page


def page_of(**changes: Any) -> str:
    responses = {"cases.get_case_statistics": STATISTICS | changes}
    return signed_in(responses, roles=["officer"], department="civil-affairs")[1].get("/work/statistics").text


def test_key_figures_compare_with_the_month_before_but_counts_only_when_the_month_is_over() -> None:
    times = {"2026-10": TIMES | {"within_promised": 1, "median_days": 5}, "2026-11": TIMES}
    trends = re.compile(r'上月 ([^<]*) <span class="oh-trend(?: oh-trend--)?(\w*)">(.)')
    page = page_of(recent_times=times)
    assert re.findall(r'oh-key-figures__value">(.*?)<', page) == ["7", "7", "97.5 %", "3"]
    assert trends.findall(page) == [("100.0 %", "worse", "↓"), ("5", "better", "↓")]
    assert trends.findall(page_of(recent_times=times, as_of="2026-11-30T16:00:00Z"))[0] == ("0", "", "↑")


def test_rows_and_columns_of_zeros_are_left_out() -> None:
    zeros = dict.fromkeys(COUNTS, 0)
    empty = {"month": "2026-09", **zeros}
    page = page_of(months=[empty, *STATISTICS["months"]], total=COUNTS | TIMES | {"lapsed": 0})
    assert ">2026年9月<" not in page
    assert "逾期终止</th>" not in page
    assert "撤回</th>" in page
    page = page_of(months=[empty], total=zeros | {"decided": 0}, items=[], channels=[])
    assert "这段时间没有办件。" in page
    assert "oh-chart" not in page


def test_drill_down_links_filter_to_the_counted_cases() -> None:
    """Clerks see the cases of all departments and halls, and operators have no list on a page."""
    answers = {"cases.get_case_statistics": STATISTICS | {"region": "511602", "region_name": NAME}}
    _, gateway = signed_in(answers, roles=["clerk", "officer"], department="civil-affairs", region="511602")
    page = gateway.get("/work/statistics").text
    assert 'href="/cases?item=residence-permit&amp;department=civil-affairs&amp;region=511602"' in page
    assert 'href="/cases?handler=civil-affairs&amp;status=open&amp;due=overdue&amp;region=511602"' in page
    _, gateway = signed_in(answers, roles=["operator"], department=None)
    assert 'href="/cases?' not in gateway.get("/work/statistics?department=civil-affairs").text


def test_months_are_localized() -> None:
    _, gateway = signed_in({"cases.get_case_statistics": STATISTICS}, roles=["officer"], department="civil-affairs")
    page = gateway.get("/work/statistics").text
    assert "2025年12月 至 2026年11月" in page
    assert ">2026年10月<" in page


def test_each_region_links_to_its_statistics_and_back() -> None:
    regions = [{"region": code, "region_name": NAME, **COUNTS} for code in ("511602", "511603")]
    rpc, gateway = signed_in(
        {"cases.get_case_statistics": STATISTICS | {"subregions": regions, "region": "511602", "region_name": NAME}},
        roles=["officer"],
        department="civil-affairs",
    )
    page = gateway.get("/work/statistics?region=511602&from=2025-12").text
    assert rpc.of("cases.get_case_statistics") == [(None, None, "2025-12", None, "511602")]
    assert 'href="/work/statistics?region=511603&amp;from=2025-12&amp;until=2026-11"' in page
    assert 'href="/work/statistics?from=2025-12&amp;until=2026-11"' in page
    assert "status=open&amp;due=overdue&amp;region=511602" in page


def test_invalid_month_shows_an_error_at_its_field() -> None:
    def get_statistics(_: Any, __: Any, since: Any, *___: Any) -> Any:
        if since:
            raise InvalidInput([Fault(pointer="/from", rule="format", value="month")])
        return STATISTICS

    _, gateway = signed_in({"cases.get_case_statistics": get_statistics}, roles=["officer"], department="civil-affairs")
    # some browsers have no field for months, so people type them in any form
    for typed in ("x", "December of last year"):
        page = gateway.get("/work/statistics", params={"from": typed})
        assert page.status_code == 422
        assert 'id="from-fault"' in page.text
        assert f'value="{typed}"' in page.text


def test_fairness_statistics_are_on_the_page_but_not_in_the_api() -> None:
    _, gateway = signed_in({"cases.get_case_statistics": WORSE}, roles=["officer"], department="civil-affairs")
    page = gateway.get("/work/statistics", headers={"Accept-Language": "en"}).text
    assert "60 and older" in page
    assert "<strong>39\u00a0%</strong>" in page
    assert "at most 10\u00a0%" in page
    assert "<strong>6</strong>" in page
    # the API has no such statistics, because clients could request them day after day
    assert (
        "fairness"
        not in make_gateway_client(FakeRpc({"cases.get_case_statistics": WORSE}))
        .get("/api/v1/statistics/cases", headers=bearer())
        .json()
    )


def test_the_tables_are_also_a_workbook() -> None:
    rpc, gateway = signed_in({"cases.get_case_statistics": STATISTICS}, roles=["officer"], department="civil-affairs")
    url = "/work/statistics.xlsx?from=2025-12&amp;until=2026-11"
    assert url in gateway.get("/work/statistics", headers={"Accept-Language": "en"}).text
    response = gateway.get(url.replace("&amp;", "&"), headers={"Accept-Language": "en"})
    assert rpc.of("cases.get_case_statistics")[-1] == (None, None, "2025-12", "2026-11", None)
    cases, documents = load_workbook(io.BytesIO(response.content))
    headings, total, *rows = cases.iter_rows(values_only=True)
    assert (headings[2], total[0]) == ("Submitted", "Total")
    assert total[2:] == (*[7] * 7, 4, 7, 0.975, 1, 3, 9)
    assert [row[2] for row in rows] == [0, 7, 7, 7], "two months, a service and a channel"
    assert rows[0][-5:] == (None,) * 5
    assert documents.title == "Requests for documents"
    assert list(documents.iter_rows(min_row=2, values_only=True)) == [
        ("Total", None, 9, 5, 3, 2, 1, 1.94),
        ("Residence permit", "Civil Affairs", 9, 5, 3, 2, 1, 1.94),
    ]


@pytest.mark.parametrize("language", ["zh-Hans", "zh-Hant", "en"])
def test_workbook_omits_fairness_statistics(language: str) -> None:
    _, gateway = signed_in({"cases.get_case_statistics": WORSE}, roles=["officer"], department="civil-affairs")
    headers = {"Accept-Language": language}
    assert "<strong>39\u00a0%</strong>" in gateway.get("/work/statistics", headers=headers).text
    book = load_workbook(io.BytesIO(gateway.get("/work/statistics.xlsx", headers=headers).content))
    assert len(book.sheetnames) == 2
    assert not {0.39, 410} & {value for sheet in book for row in sheet.values for value in row}


def test_counts_that_are_too_low_become_no_workbook() -> None:
    responses = {"cases.get_case_statistics": STATISTICS | {"is_counting": True}}
    _, gateway = signed_in(responses, roles=["officer"], department="civil-affairs")
    assert "statistics.xlsx" not in gateway.get("/work/statistics").text
    assert gateway.get("/work/statistics.xlsx").status_code == 503


def test_one_late_decision_among_thousands_is_not_rounded_away() -> None:
    assert "99.9 %" in page_of(total=COUNTS | TIMES | {"within_promised": 0.9999})


def test_the_page_shows_late_cases_and_not_passed_limits() -> None:
    page = page_of(channels=[{"channel": "web", **COUNTS, "overdue": 10, "late_cases": 5}])
    assert '<td class="oh-numeric">5</td>' in page
    assert '<td class="oh-numeric">10</td>' not in page
    assert "每件只计一次" in page


def test_the_city_has_rows_for_departments_districts_and_its_own_services() -> None:
    service = {"item_name": {"zh-Hans": "低保"}, **COUNTS, **TIMES}
    page = page_of(
        department=None,
        is_counting=True,
        departments=[{"department": "health", "department_name": {"zh-Hans": "卫健委"}, **COUNTS, **TIMES}],
        subregions=[
            {"region": "511600", "region_name": {"zh-Hans": "广安市"}, "is_own": True, **COUNTS},
            {"region": "511602", "region_name": {"zh-Hans": "广安区"}, "is_own": False, **COUNTS},
        ],
        items=[service | {"item": name, "item_label": {"zh-Hans": f"低保 · {name}"}} for name in ("东镇", "西镇")],
    )
    assert '?department=health&amp;from=2025-12&amp;until=2026-11">卫健委</a>' in page
    assert '<th scope="row">广安市（本级）</th>' in page
    assert '?region=511602&amp;from=2025-12&amp;until=2026-11">广安区</a>' in page
    assert "低保 · 东镇" in page
    assert "低保 · 西镇" in page
    assert "暂时偏低" in page
