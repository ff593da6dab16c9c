"""Public rating statistics at the gateway: a page without scripts, CSV and XLSX exports, and a PDF report. Each needs
two RPCs."""

import csv
import io
from typing import Any

import pytest

from gateway.i18n import CATALOGUES
from onehall.contracts.errors import Fault
from tests.support.checks.workbooks import opened
from tests.support.gateway.fakes import NAME, FakeRpc, make_gateway_client

SHARES = ("response_rate", "answered_rate", "settled_rate", "in_time_rate", "satisfied_rate")
TOTAL: dict[str, Any] = {
    "rated": 1_235,
    "scores": {"1": None, "2": 15, "3": 40, "4": 380, "5": 800},
    "bad": 15,
    "by_default": 0,
    "good_rate": 0.988,
    **dict.fromkeys(SHARES, 0.5),
    "bounds": {},
    "upper_bounds": {},
}
FEW = TOTAL | {"rated": 100, "good_rate": 0.96, "settled_rate": None, "bounds": {"good_rate": "at_least"}}
STATISTICS: dict[str, Any] = {
    "faults": [],
    "from": "2025-12",
    "until": "2026-11",
    "smallest_count": 5,
    "total": TOTAL,
    "months": [FEW | {"month": "2026-11"}],
    "departments": [FEW | {"department": "civil-affairs", "rank": 1}, TOTAL | {"department": "=1+1", "rank": 2}],
    "regions": [FEW | {"region": "511602", "rank": 1}],
    "districts": [FEW | {"district": "511602", "rank": 1}],
    "items": [FEW | {"item": "card", "rank": 1}],
    "halls": [],
    "windows": [],
    "channels": [FEW | {"channel": "app", "rank": 1}],
    "known": {"departments": ["civil-affairs", "=1+1"], "regions": ["511602"], "months": ["2026-11", "2026-10"]},
}
NAMES = {"departments": {}, "regions": {"511602": NAME}, "items": {"card": NAME}, "halls": {}}


def answers(**changes: Any) -> dict[str, Any]:
    documents = {"total": {"needed": None}, "months": {}, "departments": {}, "names": NAMES}
    return {
        "rating.get_figures": STATISTICS | changes,
        "cases.get_names": NAMES,
        "cases.get_document_figures": documents,
    }


def test_a_districts_own_services_are_named_apart_from_its_townships() -> None:
    districts = [FEW | {"district": "511602"}, FEW | {"district": "511602201"}]
    client = make_gateway_client(FakeRpc(answers(districts=districts)))
    assert client.get("/figures/?region=511602&lang=en").text.count(f"{NAME['en']} (own services)") == 1


def test_a_bound_or_a_hidden_rate_has_no_bar() -> None:
    def count_bars(row: dict[str, Any]) -> int:
        rpc = FakeRpc(answers(departments=[row | {"department": "civil-affairs", "rank": 1}]))
        return make_gateway_client(rpc).get("/figures/").text.count('class="oh-bar"')

    assert count_bars(FEW) == count_bars(TOTAL | {"good_rate": None}) == count_bars(TOTAL) - 1


def test_a_range_is_shown_whole_in_page_and_file() -> None:
    ranged = FEW | {"good_rate": 0.64, "upper_bounds": {"good_rate": 0.85}}
    client = make_gateway_client(FakeRpc(answers(total=ranged)))
    assert "64–85\N{NO-BREAK SPACE}%" in client.get("/figures/?lang=en").text
    assert "0.64..0.85" in client.get("/figures/ratings.csv").text


def test_a_township_with_two_spellings_is_offered_once() -> None:
    known = STATISTICS["known"] | {"regions": ["511602201", "511602201000"]}
    page = make_gateway_client(FakeRpc(answers(known=known))).get("/figures/?region=511602201").text
    assert 'value="511602201"' in page
    assert "511602201000" not in page


def test_tables_contain_what_the_bars_show() -> None:
    rpc = FakeRpc(answers())
    response = make_gateway_client(rpc).get("/figures/?department=civil-affairs&lang=en")
    page = response.text.replace("\N{NO-BREAK SPACE}", " ")
    assert response.status_code == 200
    assert [name for name, _, _ in rpc.calls] == ["rating.get_figures", "cases.get_document_figures"]
    assert rpc.of("rating.get_figures") == [("civil-affairs", None, None)]
    ((filters, smallest, codes),) = rpc.of("cases.get_document_figures")
    assert (filters["department"], smallest) == ("civil-affairs", 5)
    assert list(codes.values()) == [["=1+1", "civil-affairs"], ["511602"], ["card"], []]
    for words in ("98.8 %", "1,235", "at least 96 %", "fewer than 5", "November 2026", "Residence permit"):
        assert words in page, words
    assert page.count('scope="row"') == 11
    assert page.count('class="oh-bar"') == 6, "five rows have only a bound"
    assert '<option value="civil-affairs" selected>' in page
    assert 'href="/figures/ratings.csv?department=civil-affairs"' in page
    assert 'href="/figures/report.pdf?month=2026-11"' in page


@pytest.mark.bad_input(
    "a request for public statistics with an invalid month, or with a filter for which there is no data"
)
def test_invalid_filters_show_errors_and_the_valid_choices() -> None:
    errors = [
        Fault(pointer="/month", rule="format", value="month"),
        Fault(pointer="/department", rule="hasFigures", value=["civil-affairs"]),
    ]
    gateway = make_gateway_client(FakeRpc(answers(faults=errors)))
    response = gateway.get("/figures/?department=x&month=May&lang=en")
    assert response.status_code == 422
    assert "Enter a year and a month, such as 2025-03." in response.text
    assert "Choose one of these: Civil Affairs" in response.text
    assert 'href="/figures/ratings.csv?"' in response.text

    url = "/figures/ratings.csv?department=x&month=May"
    assert gateway.get(url, headers={"Accept": "text/html"}).headers["location"] == "/figures/?department=x&month=May"
    problem = gateway.get(url, headers={"Accept": "*/*", "Accept-Language": "en"})
    assert problem.status_code == 422
    assert {each["pointer"] for each in problem.json()["errors"]} == {"/month", "/department"}


def test_csv_export_has_bounds_and_escapes_formulas() -> None:
    response = make_gateway_client(FakeRpc(answers())).get("/figures/ratings.csv?lang=en")
    assert response.content.startswith(b"\xef\xbb\xbf")
    assert "attachment" in response.headers["content-disposition"]
    head, total, *rows = csv.reader(io.StringIO(response.content.decode("utf-8-sig")))
    assert (
        dict(zip(head, total, strict=True)).items() >= {"rated": "1235", "score_1": "<5", "good_rate": "0.988"}.items()
    )
    assert "care homes are counted separately" in total[head.index("note")]
    by = {(row[2], row[3]): dict(zip(head, row, strict=True)) for row in rows}
    assert by["item", "card"]["name"] == "Residence permit"
    assert by["item", "card"]["good_rate"] == ">=0.96"
    assert by["item", "card"]["settled_rate"] == ""
    assert ("department", "'=1+1") in by


def test_a_workbook_has_the_words_of_the_page_and_numbers_as_numbers() -> None:
    response = make_gateway_client(FakeRpc(answers())).get("/figures/ratings.xlsx?lang=en")
    assert ".xlsx" in response.headers["content-disposition"]
    head, total, *rows = opened(response.content).iter_rows()
    names = [str(cell.value) for cell in head]
    whole = dict(zip(names, total, strict=True))
    assert (whole["Ratings"].value, whole["Very dissatisfied"].value) == (1235, "fewer than 5")
    assert "care homes are counted separately" in whole["Note"].value
    good = whole["Share of good ratings"]
    assert (good.value, good.number_format) == (0.988, "0.0%")
    by = {(row[2].value, row[3].value): dict(zip(names, row, strict=True)) for row in rows}
    card = by["Service", "Residence permit"]
    assert (card["First month"].value, card["Rank"].value) == ("December 2025", 1)
    assert card["Share of good ratings"].value == "at least 96\N{NO-BREAK SPACE}%"
    assert card["Problem solved"].value is None
    assert by["Department", "=1+1"]["Name"].data_type == "s"


def test_workbook_with_invalid_filters_redirects_to_the_page() -> None:
    gateway = make_gateway_client(FakeRpc(answers(faults=[Fault(pointer="/month", rule="format", value="month")])))
    response = gateway.get("/figures/ratings.xlsx?month=May", headers={"Accept": "text/html"})
    assert response.headers["location"] == "/figures/?month=May"


@pytest.mark.parametrize("language", CATALOGUES)
def test_the_report_of_a_month_in_each_language(language: str) -> None:
    rpc = FakeRpc(answers(**{"from": "2026-11"}))
    gateway = make_gateway_client(rpc)
    reports = [gateway.get(f"/figures/report.pdf?month=2026-11&lang={language}").content for _ in range(2)]
    assert reports[0].startswith(b"%PDF-")
    assert reports[0] == reports[1]
    assert rpc.of("rating.get_figures") == [(None, None, "2026-11")] * 2


def test_api_passes_its_filters_to_the_service() -> None:
    statistics = {"items": [], "next": None, "figures": None}
    rpc = FakeRpc({"rating.get_statistics": statistics})
    gateway = make_gateway_client(rpc)
    assert gateway.get("/api/v1/statistics/ratings?month=2026-11&window=3").json() == statistics
    assert rpc.of("rating.get_statistics") == [(None, None, None, "2026-11", None, "3", None)]
