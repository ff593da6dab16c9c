"""The leaders' report: page, PDF and workbook say the same, and what is unknown is never a number."""

import io
import re
from datetime import UTC, datetime

import pytest
from openpyxl import load_workbook
from pypdf import PdfReader

from chassis.util import clock
from gateway.rpc.calls import InternalError
from onehall.contracts.errors import Fault, InvalidInput, NotPermitted, ServiceUnavailable
from tests.support.gateway.leader_report import (
    as_leader,
    case_report,
    comparison,
    department,
    finding,
    list_months,
    missing,
    month_of_cases,
    named,
    rating_report,
    ratings,
    region,
    service_share,
)

HOUSING = department("housing", named("住建局", "Housing"), current=month_of_cases(late=18), overdue=12)
HEALTH = department("health", named("卫健委", "Health"), current=month_of_cases(late=3))
BUSY = case_report(
    total=comparison(month_of_cases(1_200, 1_000, late=21, days=2), overdue=12),
    departments=[HEALTH, HOUSING],
    regions=[region("511600", named("广安市", "Guang'an"), is_own=True), region("511602", named("广安区", "District"))],
    findings=[finding("counter", 900), missing(70), missing(60, "租赁合同"), missing(50, "平面图")],
)
RATED = rating_report(
    departments={"health": ratings(100, 15, 0.4), "housing": ratings(20, None, 0.8, settled_rate="at_least")}
)


@pytest.fixture(autouse=True)
def in_december(monkeypatch):
    monkeypatch.setattr(clock, "now", lambda: datetime(2026, 12, 5, 1, tzinfo=UTC))


def open_page(cases=BUSY, rated=RATED, query=""):
    return as_leader(cases, rated)[1].get(f"/report{query}").text


def list_concerns(page):
    found = re.findall(r'oh-concerns__who">.*?<strong>(.*?)<.*?<strong>(.*?)</strong> (\S+?)[ <]', page, re.DOTALL)
    return [" ".join(parts) for parts in found]


def read_row(page, name):
    """Return each cell as its arrow, its figure and the figure of the month before."""
    row = re.search(rf'<th scope="row">(?:<a[^>]*>)?{name}.*?</th>(.*?)</tr>', page, re.DOTALL)[1]
    cells = re.findall(r"<td.*?>(.*?)</td>", row.replace("上月", ""), re.DOTALL)
    return [" ".join(re.sub("<.*?>", "", cell).replace("&lt;", "<").split()) for cell in cells]


def read_tile(page, name):
    return re.search(rf"<dt>{name}</dt>.*?(?=<dt>|</dl>)", page, re.DOTALL)[0]


def list_points(page, name):
    found = re.findall(r'x\d?="([\d.]+)%" c?y\d?="([\d.]+)%"', read_tile(page, name))
    return sorted({(float(x), float(y)) for x, y in found})


def read_scale(page, name):
    return re.search(r'oh-line__scale"><span>(.*?)</span><span>(.*?)<', read_tile(page, name)).groups()


@pytest.mark.parametrize(
    ("query", "asked"), [("", ("2026-11", "511600")), ("?month=2026-10&region=511602000", ("2026-10", "511602"))]
)
def test_cases_and_ratings_are_of_one_month_and_region_by_default_the_last_and_ones_own(query, asked):
    rpc, gateway = as_leader()
    assert "广安市政务服务工作报告" in gateway.get(f"/report{query}").text
    assert rpc.of("cases.get_case_report") == rpc.of("rating.get_rating_report") == [asked]


def test_bad_care_homes_are_a_problem_and_the_totals_say_that_they_lack_them():
    homes = {"department": "health", "bad": 10, "places": [named("东篱养老院", "East"), named("西山诊所", "West")]}
    page = open_page(rated=RATED | {"bad_places": [homes]})
    assert "卫健委 ≥10 条差评" in list_concerns(page)
    assert "东篱养老院、西山诊所：本月或连同此前各月，每家累计至少 5 条" in page
    assert "评价不含诊所和养老机构" in page


def test_the_top_says_how_many_decisions_were_late_and_whether_ratings_are_rounded():
    page = open_page()
    assert "办结 1,000 件，其中超期办结 21 件" in page
    assert "评价数据为约数" in page
    assert "评价数据为约数" not in open_page(rated=RATED | {"smallest_count": 1})


def test_broken_promises_have_a_place_among_the_five_beside_larger_counts():
    assert list_concerns(open_page()) == [
        "市场监督管理局（广安区） 70 件",
        "市场监督管理局（广安区） 60 件",
        "住建局 18 件超期办结",
        "卫健委 15 条差评",
        "住建局 12 件超期未办结",
    ]


def test_filings_at_a_counter_come_last_and_once():
    cases = case_report(departments=[HEALTH], findings=[finding("counter", 900), finding("counter", 800)])
    assert list_concerns(open_page(cases, None)) == ["卫健委 3 件超期办结", "市场监督管理局（广安区） 900 件"]


def test_a_finding_names_the_successor_of_a_closed_department_and_the_source_that_was_awaited():
    closed = department("market-regulation", named("工商局", "Commerce"), successor="heir")
    waited = {"step_name": named("审核", "Review"), "days": 9, "allowed_days": 3, "day_unit": "working"}
    slow = finding("slow", 20, awaited="register", whom="library", **waited)
    cases = case_report(departments=[closed], findings=[slow, missing(10)])
    late_source, document = list_concerns(open_page(cases, None))
    assert late_source.startswith("library；")
    assert document.startswith("工商局（已并入heir）")


def test_an_earlier_month_says_nothing_about_the_cases_that_are_open_today():
    assert "目前在办 32 件" in open_page()
    assert "目前在办" in open_page(BUSY | {"month": "2026-12", "as_of": "2027-01-31T01:00:00Z"})
    assert "目前在办" not in open_page(BUSY | {"as_of": "2026-12-31T16:00:00Z"})


def test_a_row_has_both_months_and_marks_hidden_ratings():
    page = open_page()
    assert read_row(page, "住建局") == [
        *("100 100", "90 90", "↓ 80% 100%", "3 3", "10 10", "60% 60%", "90 90"),
        *("20 –", "– –", "≥80% –"),
    ]
    assert 'oh-trend--worse">↓</span> 80%' in page
    assert read_row(open_page(rated=rating_report(total=ratings(None, None, None))), "总计")[7] == "<5 200"


@pytest.mark.parametrize(
    ("as_of", "cell"),
    [
        ("2026-11-02T01:00:00Z", "待公布 待公布"),
        ("2026-12-02T01:00:00Z", "待公布 <5"),
        ("2026-12-04T02:00:00+08:00", "待公布 <5"),
        ("2026-12-04T08:00:00+08:00", "<5 <5"),
    ],
)
def test_the_date_decides_whether_ratings_await_publication(as_of, cell):
    hidden = rating_report(total=ratings(None, None, None))
    hidden["previous"]["total"] = ratings(None, None, None)
    is_pending = cell.startswith("待公布")
    assert read_row(open_page(BUSY | {"as_of": as_of}, hidden), "总计")[7] == cell
    for rated in (hidden, rating_report()):
        page = open_page(case_report(as_of=as_of), rated)
        assert ("12月4日才全部公布" in page) == ("评价尚未全部公布" in page) == is_pending
        assert ("没有发现突出的问题" in page) != is_pending


AT_LEAST = ratings(15, None, None, good_rate="at_least") | {"good_rate": 0.69}


def test_a_bound_has_no_bar_and_no_rank_in_page_and_pdf():
    _, gateway = as_leader(BUSY, rating_report(departments={"health": ratings(100, 15), "housing": AT_LEAST}))
    chart = re.findall("<figure.*?</figure>", gateway.get("/report").text, re.DOTALL)[-1]
    assert re.findall(r'oh-shares__bar" width="(.*?)"', chart) == ["85.0%"]
    printed = PdfReader(io.BytesIO(gateway.get("/report.pdf").content)).pages[1].extract_text()
    for text in (chart, printed):
        assert re.search("85%.*不参与排名.*?住建局.*?≥69%", text, re.DOTALL)


def test_a_range_is_ranked_by_its_middle_and_written_whole():
    ranged = AT_LEAST | {"good_rate": 0.64, "upper_bounds": {"good_rate": 0.85}}
    _, gateway = as_leader(BUSY, rating_report(departments={"health": ratings(100, 15), "housing": ranged}))
    chart = re.findall("<figure.*?</figure>", gateway.get("/report").text, re.DOTALL)[-1]
    assert re.findall(r'oh-shares__bar" width="(.*?)"', chart) == ["74.5%", "85.0%"]
    assert "64–85%" in chart


def with_history(report, months):
    return report | {"history": dict(zip(list_months(), months, strict=True))}


NO_CASES = month_of_cases(0, 0)
GROWING = with_history(
    BUSY, [NO_CASES, NO_CASES, month_of_cases(3_000, late=9), NO_CASES, *[month_of_cases(4_812)] * 8]
)
PATCHY = with_history(RATED, [ratings(100, 15), AT_LEAST, ratings(None, None, None), *[ratings()] * 9])


def test_five_figures_with_their_trends_and_the_problems_come_first_and_the_rest_folds():
    first, _, folded = open_page().partition("oh-report-folds")
    assert re.findall("<dt>(.*?)</dt>", first) == ["申报", "按时办结率", "网上申报率", "免提交材料", "好评率"]
    assert (first.count('class="oh-line__last"'), first.count("oh-concerns__who")) == (5, 5)
    assert "↓ 变差" in read_tile(first, "按时办结率")
    assert re.findall("<dt>(.*?)</dt>", folded)[:5] == ["办结", "办结天数", "要求补正", "评价数", "差评整改率"]


def test_counts_start_at_zero_and_months_before_the_first_case_are_gaps():
    page = open_page(GROWING)
    assert read_scale(page, "申报") == ("5,000", "0")
    assert list_points(page, "申报")[:3] == [(18.2, 40), (27.3, 100), (36.4, 3.8)]
    assert "2026年1月: –; 2026年2月: 3,000; 2026年3月: 0; 2026年4月: 4,812" in read_tile(page, "申报")
    assert read_scale(page, "按时办结率") == ("100%", "90%")
    assert [x for x, _ in list_points(page, "按时办结率")[:2]] == [18.2, 36.4]


def test_documents_that_nobody_has_counted_are_a_gap():
    uncounted = month_of_cases() | {"documents_needed": 0, "documents_spared": 0}
    page = open_page(with_history(BUSY, [uncounted] * 10 + [month_of_cases()] * 2))
    assert [x for x, _ in list_points(page, "免提交材料")] == [90.9, 100]


def test_documents_that_nobody_has_counted_are_no_zero_to_rise_from():
    uncounted = month_of_cases() | {"documents_needed": 0, "documents_spared": 0}
    tile = read_tile(open_page(BUSY | {"total": comparison(previous=uncounted)}), "免提交材料")
    assert "上月 –" in tile
    assert "↑" not in tile


def test_a_bounded_or_hidden_month_is_a_gap_that_no_line_crosses():
    page = open_page(rated=PATCHY)
    tile = read_tile(page, "好评率")
    assert read_scale(page, "好评率") == ("100%", "80%")
    assert list_points(page, "好评率")[:2] == [(0, 75), (27.3, 25)]
    assert tile.count("<line") == 8
    assert "2025年12月: 85%; 2026年1月: ≥69%; 2026年2月: –;" in tile
    assert list_points(open_page(rated=ServiceUnavailable("rating")), "好评率") == []


@pytest.mark.slow
def test_pdf_and_workbook_have_the_twelve_months():
    _, gateway = as_leader(GROWING, PATCHY)
    pages = PdfReader(io.BytesIO(gateway.get("/report.pdf").content)).pages
    printed = "".join("".join(page.extract_text() for page in pages).split())
    assert "2026年1月––––≥69%2026年2月3,00090%60%90–" in printed
    rows = list(load_workbook(io.BytesIO(gateway.get("/report.xlsx").content))["近 12 个月"].values)
    assert len(rows) == 13
    assert rows[2:4] == [("2026年1月", None, None, None, None, "≥69%"), ("2026年2月", 3_000, 0.9, 0.6, 90, None)]


INDICATORS = [
    ("按时办结率", "97.9%", "100%", "办结的办件中，未超过承诺办结时限的比例"),
    ("网办率", "60%", "60%", "申报的办件中，通过网站或应用提交的比例"),
    ("全程网办率", "≥45%", "–", "办事指南注明可以全程网办的事项"),
    ("即办率", "25%", "–", "承诺当天办结"),
    ("主动评价率", "35%", "35%", "当月的评价数占可评价的服务次数的比率"),
    ("差评整改率", "50%", "50%", "当月的差评中已整改的比率"),
]


def read_indicators(page):
    listed = re.search(r"oh-report-indicators.*?</dl>", page, re.DOTALL)[0]
    return "".join(re.sub("<.*?>", "", listed).split())


@pytest.mark.slow
def test_page_pdf_and_workbook_have_the_six_indicators_each_beside_its_definition():
    _, gateway = as_leader(BUSY, RATED)
    shown = read_indicators(gateway.get("/report").text)
    pages = PdfReader(io.BytesIO(gateway.get("/report.pdf").content)).pages
    printed = "".join("".join(page.extract_text() for page in pages).split())
    _, *rows = load_workbook(io.BytesIO(gateway.get("/report.xlsx").content))["考核指标"].values
    for (name, value, before, definition), row in zip(INDICATORS, rows, strict=True):
        assert f"{name}{value}上月{before}{definition}" in shown
        assert f"{name}{value}{before}{definition}" in printed
        assert row[0] == name
        assert row[3].startswith(definition)
    assert [row[1] for row in rows] == [0.979, 0.6, "≥45%", 0.25, 0.35, 0.5]
    assert "目前200项中有90项。办事指南未注明的有20项" in shown


def test_an_indicator_that_nobody_knows_is_no_zero():
    services = {"wholly_online": service_share(0, unknown=200), "immediate": service_share(0)}
    shown = read_indicators(open_page(BUSY | {"services": services}, ServiceUnavailable("rating")))
    assert "全程网办率–上月" in shown
    assert "主动评价率–上月" in shown
    assert "即办率0%上月" in shown


@pytest.mark.slow
def test_cases_of_other_sites_have_a_column_of_their_own_where_any_are_reported():
    assert "其他网站办件" not in open_page()
    month = month_of_cases() | {"external": 37}
    tax = department("tax", named("税务局", "Tax"), current=month)
    _, gateway = as_leader(case_report(total=comparison(month), departments=[tax]))
    page = gateway.get("/report").text
    cells = read_row(page, "税务局")
    assert (cells[0], cells[-1]) == ("100 100", "37 0")
    assert "本平台也不作核实" in page
    pages = PdfReader(io.BytesIO(gateway.get("/report.pdf").content)).pages
    assert "其他网站办件37↑上月0" in "".join("".join(page.extract_text() for page in pages).split())
    headings, _, row = load_workbook(io.BytesIO(gateway.get("/report.xlsx").content))["按部门"].values
    assert (headings[-2], *row[-2:]) == ("其他网站办件 2026年11月", 37, 0)


def test_many_bounds_are_counted_and_none_is_singled_out():
    codes = [f"office-{index}" for index in range(9)]
    cases = case_report(departments=[department(code, named(code, code)) for code in codes])
    page = open_page(cases, rating_report(departments=dict.fromkeys(codes, AT_LEAST)))
    chart = re.findall("<figure.*?</figure>", page, re.DOTALL)[-1]
    assert "有 9 个不公布确切比例" in chart
    assert "office-" not in chart


def test_one_late_case_among_thousands_is_not_rounded_away():
    cases = BUSY | {"total": comparison(month_of_cases(5_000, 5_000, late=1))}
    assert read_row(open_page(cases), "总计")[2] == "↓ 99.9% 100%"


def test_late_decisions_are_not_compared_with_a_month_without_decisions():
    def describe(previous):
        row = department("health", named("卫健委", "Health"), current=month_of_cases(late=3), previous=previous)
        return re.search(r'oh-concerns__who">.*?</li>', open_page(case_report(departments=[row]), None), re.DOTALL)[0]

    assert "上月 0" in describe(month_of_cases())
    assert "上月" not in describe(month_of_cases(decided=0))


def test_counts_have_no_trend_until_the_month_is_over():
    assert "↑ 上升" in read_tile(open_page(), "申报")
    page = open_page(BUSY | {"as_of": "2026-11-03T01:00:00Z"})
    assert "↑" not in read_tile(page, "申报")
    assert list_points(page, "申报")[-1] == (90.9, 0)
    assert list_points(page, "按时办结率")[-1] == (100, 0)
    assert read_row(page, "总计")[3] == "↓ 2 3"


def test_a_district_links_to_its_own_report_and_a_row_may_have_only_ratings():
    page = open_page(rated=rating_report(regions={"511603": ratings(35)}))
    assert re.findall(r'href="/report\?month=2026-11&amp;region=(\d+)', page) == ["511602", "511603"]
    assert "广安市（本级）" in page
    assert re.search(r"region=511603.*?>35\s", page, re.DOTALL)


@pytest.mark.slow
def test_the_first_page_of_the_pdf_has_the_five_things_and_the_key_figures():
    response = as_leader(BUSY, RATED)[1].get("/report.pdf?month=2026-11")
    assert response.headers["cache-control"] == "no-store"
    first, *others = ("".join(page.extract_text().split()) for page in PdfReader(io.BytesIO(response.content)).pages)
    assert first.count("责任单位") == 5
    assert "按时办结率97.9%↓上月100%" in first
    assert "≥80%" in "".join(others)
    assert "差评整改率当月的差评中已整改的比率" in "".join(others)


@pytest.mark.slow
def test_the_workbook_has_numbers_but_a_limit_is_a_text():
    book = load_workbook(io.BytesIO(as_leader(BUSY, RATED)[1].get("/report.xlsx").content))
    assert [row[2] for row in book["最需要关注的问题"].values][1:] == [70, 60, 18, 15, 12]
    headings, *rows = book["按部门"].values
    housing = dict(zip(headings, rows[-1], strict=True))
    names = (
        "按时办结率 2026年11月",
        "按时办结率 2026年10月",
        "差评整改率 2026年11月",
        "差评数 2026年11月",
        "好评率 2026年11月",
    )
    assert [housing[name] for name in names] == [0.8, 1, "≥80%", "<5", None]


@pytest.mark.parametrize(
    ("cases", "rated", "warning"),
    [
        (case_report(), ServiceUnavailable("rating"), "暂时无法取得评价数据"),
        (case_report(), InternalError(), "暂时无法取得评价数据"),
        (case_report(is_counting=True), None, "还在统计中"),
    ],
)
def test_an_incomplete_report_says_so_and_becomes_no_file(cases, rated, warning):
    _, gateway = as_leader(cases, rated)
    page = gateway.get("/report").text
    assert warning in page
    assert "没有发现突出的问题" not in page
    assert [gateway.get(f"/report.{kind}").status_code for kind in ("pdf", "xlsx")] == [503, 503]


@pytest.mark.parametrize(
    ("error", "status"),
    [
        (NotPermitted("get_case_report"), 403),
        (ServiceUnavailable("cases"), 503),
        (InvalidInput([Fault(pointer="/region", rule="pattern", value="")]), 404),
    ],
)
def test_without_the_cases_there_is_no_report(error, status):
    _, gateway = as_leader(error)
    assert [gateway.get(f"/report{kind}?region=x").status_code for kind in ("", ".pdf", ".xlsx")] == [status] * 3


def test_a_month_that_has_not_begun_is_refused():
    _, gateway = as_leader(lambda month, _region: case_report(month=month))
    response = gateway.get("/report?month=2027-01")
    assert response.status_code == 422
    assert "请填写 2026-12 或更早的月份" in response.text
    assert gateway.get("/report.pdf?month=2027-01").headers["location"] == "/report?month=2027-01"
