"""Case lists at the gateway: filters, the RPCs they make, and CSV and XLSX export."""

import asyncio
import csv
import io
from typing import Any
from zoneinfo import ZoneInfo

import pytest

from chassis.formats.spreadsheets.csv_writer import FORMULA, lines
from gateway.i18n import CATALOGUES
from gateway.usecases import cases_csv as rows
from onehall.contracts.actors import Actor
from onehall.contracts.errors import Fault, InvalidInput, NotPermitted, ServiceUnavailable
from tests.support.checks.workbooks import opened
from tests.support.gateway.fakes import CASE, NAME, FakeRpc, bearer, make_gateway_client
from tests.support.gateway.sessions import EMPTY, signed_in

NUMBER = "202603020000000015"
ROW = dict.fromkeys(rows.COLUMNS) | {"number": NUMBER, "item_name": NAME, "status": "closed"}
SHANGHAI = ZoneInfo("Asia/Shanghai")
OFFICER = Actor(subject="dan", client="web", roles=("officer",), department="civil-affairs")


def read(text: str) -> list[dict[str, str]]:
    assert text.startswith("\ufeff"), "spreadsheets recognise UTF-8 only by this mark"
    return list(csv.DictReader(io.StringIO(text[1:])))


def test_only_the_given_filters_are_passed_to_the_service() -> None:
    rpc = FakeRpc({"cases.list_cases": EMPTY})
    gateway = make_gateway_client(rpc)
    url = "/api/v1/cases?status=open&due=overdue&from=2026-01-01&until=&sort=limit&q=%20x%20"
    assert gateway.get(url, headers=bearer()).status_code == 200
    filters = {"status": ("open",), "due": "overdue", "from": "2026-01-01", "sort": "limit", "q": "x"}
    assert rpc.of("cases.list_cases") == [(None, 20, filters)]


def test_a_filter_that_is_given_twice_means_either_value() -> None:
    rpc = FakeRpc(
        {"cases.list_cases": EMPTY, "cases.get_end_of_case_rows": {"next": "e"}, "cases.list_case_rows": EMPTY}
    )
    gateway = make_gateway_client(rpc)
    query = "status=submitted&status=accepted&item=a&item=a&department=&department=civil-affairs"
    assert gateway.get(f"/api/v1/cases?{query}", headers=bearer()).status_code == 200
    filters = {"status": ("submitted", "accepted"), "item": ("a",), "department": ("civil-affairs",)}
    assert rpc.of("cases.list_cases") == [(None, 20, filters)]
    link = gateway.get(f"/api/v1/cases/export.csv?{query}", headers=bearer()).headers["link"]
    assert "?status=submitted&status=accepted&item=a&department=civil-affairs&cursor=e>" in link


def test_csv_export_paginates_through_the_list_into_one_file() -> None:
    pages = {None: {"items": [ROW] * 3, "next": "two"}, "two": {"items": [ROW], "next": None}}
    rpc = FakeRpc(
        {"cases.get_end_of_case_rows": {"next": "end"}, "cases.list_case_rows": lambda _, cursor, __: pages[cursor]}
    )
    response = make_gateway_client(rpc).get(
        "/api/v1/cases/export.csv?status=open", headers=bearer() | {"Accept-Language": "en"}
    )
    assert response.headers["content-type"].startswith("text/csv; charset=utf-8")
    assert response.headers["cache-control"] == "no-store"
    assert response.headers["link"] == '</api/v1/cases/export.csv?status=open&cursor=end>; rel="next"'
    assert rpc.of("cases.list_case_rows") == [({"status": ("open",)}, cursor, "end") for cursor in (None, "two")]
    found = read(response.text)
    assert len(found) == 4
    assert found[0]["number"] == f"\t{NUMBER}", "without the tab, a spreadsheet rounds the last digits"
    assert found[0]["item_name"] == NAME["en"]


@pytest.mark.parametrize("begin", ["=", "+", "-", "@", "\t", "\r", "\n", "＝", "＠"])
def test_cells_are_escaped_against_formula_injection(begin: str) -> None:
    text = f'{begin}HYPERLINK("http://evil.example","x")'
    row = ROW | {"item_name": {"zh-Hans": text}, "department": text, "region": 5}
    (cells,) = csv.reader([lines([rows.cells(row, CATALOGUES["zh-Hans"], SHANGHAI)])])
    assert not [cell for cell in cells[1:] if cell.startswith(FORMULA)]
    assert cells[0] == f"\t{NUMBER}"


@pytest.mark.parametrize(
    ("zone", "filed"), [("Asia/Shanghai", "2026-12-21 07:30:00"), ("Asia/Urumqi", "2026-12-21 05:30:00")]
)
def test_export_uses_local_times_and_plain_dates(zone: str, filed: str) -> None:
    row = ROW | {"submitted_at": "2026-12-20T23:30:00.123456+00:00", "updated_at": "2026-12-31T16:00:00Z"}
    page = {"items": [row | {"due_on": "2027-01-04"}], "next": None}
    answers = {"cases.get_end_of_case_rows": {"next": None}, "cases.list_case_rows": page}
    gateway = make_gateway_client(FakeRpc(answers), time_zone=zone)
    [found] = read(gateway.get("/api/v1/cases/export.csv", headers=bearer()).text)
    assert (found["submitted_at"], found["due_on"], found["answer_by"]) == (filed, "2027-01-04", "")
    assert found["updated_at"][:10] == ("2027-01-01" if zone == "Asia/Shanghai" else "2026-12-31")


def test_export_stream_is_aborted_if_the_service_fails() -> None:
    def page(_: Any, cursor: str | None, __: Any) -> dict[str, Any]:
        if cursor is not None:
            raise ServiceUnavailable("cases")
        return {"items": [ROW], "next": "two"}

    rpc, written = FakeRpc({"cases.list_case_rows": page}), []

    async def take() -> None:
        parts = rows.stream(rows.read_pages(rpc, OFFICER, {}, None, None), CATALOGUES["en"], SHANGHAI)  # type: ignore[arg-type]
        async for part in parts:
            written.append(part)  # noqa: PERF401 - what came before it broke off counts

    with pytest.raises(ServiceUnavailable):
        asyncio.run(take())
    assert len(written) == 2


def test_who_may_not_export_gets_403_before_streaming_begins() -> None:
    rpc = FakeRpc({"cases.get_end_of_case_rows": NotPermitted("export_cases")})
    assert make_gateway_client(rpc).get("/api/v1/cases/export.csv", headers=bearer()).status_code == 403


def test_case_list_page_keeps_filters_and_shows_validation_errors() -> None:
    rpc, gateway = signed_in({"cases.list_cases": {"items": [CASE], "next": "c2"}})
    page = gateway.get("/cases?q=permit&status=open").text
    assert rpc.of("cases.list_cases") == [(None, 20, {"q": "permit", "status": "open"})]
    assert rpc.of("cases.list_drafts") == []
    assert 'href="/cases?q=permit&amp;status=open&amp;cursor=c2"' in page
    assert '<option value="open" selected>' in page
    assert 'name="assigned"' not in page
    assert "/cases/export" not in page
    wrong = InvalidInput([Fault(pointer="/from", rule="format", value="date")])
    _, gateway = signed_in({"cases.list_cases": wrong})
    for query in ("from=2026-02-30", "from=Monday, 30 February 2026", "q=" + "x" * 2500):
        page = gateway.get(f"/cases?{query}")
        assert page.status_code == 422
        assert 'id="from-fault"' in page.text


def test_list_of_a_finding_describes_it_and_keeps_it_when_filtered() -> None:
    found = "2026-11.slow.residence-permit.decide.staff"
    answers = {"cases.list_cases": {"items": [CASE], "next": None}, "cases.get_end_of_case_rows": {"next": None}}
    rpc, gateway = signed_in(answers, roles=["officer"], department="civil-affairs")
    page = gateway.get(f"/cases?found={found}", headers={"Accept-Language": "en"}).text
    assert f'href="/work/mend?month={found[:7]}"' in page
    assert rpc.of("cases.list_cases") == [(None, 20, {"found": found}, {"name": "张三"})]
    assert "November 2026 · a step took too long" in page
    assert f'<input type="hidden" name="found" value="{found}">' in page
    assert (
        "November 2026 · a step took too long"
        in gateway.get(f"/cases/export?found={found}", headers={"Accept-Language": "en"}).text
    )
    _, gateway = signed_in({"cases.list_cases": InvalidInput([Fault(pointer="/found", rule="format", value="found")])})
    refused = gateway.get("/cases?found=x", headers={"Accept-Language": "en"})
    assert refused.status_code == 422
    assert "This list does not exist." in refused.text


def test_tracking_parameters_of_a_shared_url_are_ignored() -> None:
    rpc, gateway = signed_in({"cases.list_cases": EMPTY})
    for added in ("from=singlemessage&isappinstalled=0", "from=timeline", "utm_source=mail&stauts=x"):
        assert gateway.get(f"/cases?from=2026-01-01&status=approved&status=open&{added}").status_code == 200
    assert rpc.of("cases.list_cases") == [(None, 20, {"status": "open", "from": "2026-01-01"})] * 3


def test_officer_has_more_filters_and_can_export() -> None:
    answers = {"cases.list_cases": {"items": [CASE], "next": None}, "cases.get_end_of_case_rows": {"next": "e1"}}
    answers |= {"cases.list_case_rows": {"items": [ROW], "next": None}}
    rpc, gateway = signed_in(answers, roles=["officer"], department="civil-affairs")
    page = gateway.get("/cases?due=overdue").text
    assert 'name="assigned"' in page
    assert 'href="/cases/export?due=overdue"' in page
    files = gateway.get("/cases/export?due=overdue").text
    assert files.index('href="/cases/export.xlsx?due=overdue"') < files.index('href="/cases/export.csv?due=overdue"')
    assert 'href="/cases/export?due=overdue&amp;cursor=e1"' in files
    assert len(read(gateway.get("/cases/export.csv?due=overdue").text)) == 1
    assert rpc.of("cases.list_case_rows") == [({"due": "overdue"}, None, "e1")]


def workbook_of(*pages: list[dict[str, Any]], language: str = "en") -> tuple[FakeRpc, list[dict[str, Any]]]:
    """Return the calls for an officer's workbook whose list has these pages, and its rows."""
    cursors = [None, *map(str, range(1, len(pages))), None]
    listed = {
        cursor: {"items": page, "next": cursors[n + 1]}
        for n, (cursor, page) in enumerate(zip(cursors, pages, strict=False))
    }
    names = {"departments": {}, "regions": {"330102": NAME}}
    answers = {
        "cases.get_end_of_case_rows": {"next": None},
        "cases.list_case_rows": lambda _, cursor, __: listed[cursor],
        "cases.get_names": names,
    }
    rpc, gateway = signed_in(answers, roles=["officer"], department="civil-affairs")
    response = gateway.get(f"/cases/export.xlsx?status=open&lang={language}")
    assert response.status_code == 200
    assert ".xlsx" in response.headers["content-disposition"]
    head, *rows = opened(response.content).iter_rows(values_only=True)
    return rpc, [dict(zip(map(str, head), row, strict=True)) for row in rows]


WHOLE = {
    "number": NUMBER,
    "item": "residence-permit",
    "item_name": NAME,
    "department": "civil-affairs",
    "handled_by": "unknown",
    "region": "511602",
    "kind": "licence",
    "channel": "hall",
    "status": "closed",
    "decision": "approved",
    "outcome": "approved",
    "submitted_at": "2026-12-20T23:30:00Z",
    "updated_at": "2026-12-31T16:00:00Z",
    "due": "overdue",
    "due_on": "2027-01-04",
    "statutory_due_on": None,
    "answer_by": None,
    "decided_at": "2026-12-30T16:30:00Z",
}


def test_workbook_is_translated_and_has_date_cells() -> None:
    _, [row] = workbook_of([WHOLE])
    assert row["Case number"] == NUMBER
    assert row["Service"] == NAME["en"]
    assert (row["Status"], row["Time limit"], row["Where it was submitted"]) == ("Approved", "Overdue", "hall")
    assert (row["Department"], row["Handled by"], row["Region"]) == (
        "Civil Affairs",
        "unknown",
        "Guang'an District, Sichuan",
    )
    # these are the region's days, not those of UTC
    assert row["Decided on"].isoformat() == "2026-12-31T00:00:00"
    assert row["Submitted"].isoformat() == "2026-12-21T07:30:00"
    assert row["Promised by"].isoformat() == "2027-01-04T00:00:00"
    assert row["Due by law"] is None
    _, [row] = workbook_of([WHOLE], language="zh-Hans")
    assert (row["办件编号"], row["部门"]) == (NUMBER, "民政局")


def test_only_an_open_case_has_a_paused_time_limit() -> None:
    stopped = WHOLE | {"due": "stopped"}
    _, rows = workbook_of([stopped, stopped | {"status": "suspended", "decision": None}])
    assert [row["Time limit"] or None for row in rows] == [None, "Paused"]


def test_a_workbook_of_many_pages_asks_once_for_a_region_outside_the_directory() -> None:
    undecided = WHOLE | {"decided_at": None}
    outside = WHOLE | {"region": "330102"}
    rpc, rows = workbook_of([WHOLE] * 3, [undecided, outside], [outside])
    assert [row["Decided on"] is None for row in rows] == [False, False, False, True, False, False]
    assert rows[-1]["Region"] == NAME["en"]
    assert rpc.of("cases.get_names") == [([], ["330102"])]


def test_case_list_page_passes_the_officers_name_to_the_service() -> None:
    rpc, gateway = signed_in({"cases.list_cases": EMPTY}, roles=["officer"], department="civil-affairs")
    gateway.get("/cases")
    assert rpc.of("cases.list_cases") == [(None, 20, {}, {"name": "张三"})]
