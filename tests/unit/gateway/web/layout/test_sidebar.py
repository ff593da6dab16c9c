"""Staff have a frame of their own, whose counts cost no RPC."""

from __future__ import annotations

import re

import pytest

from onehall.contracts.errors import ServiceUnavailable
from tests.support.gateway.sessions import signed_in
from tests.support.gateway.staff_case import PAGE, staff, with_worklist


def counts_in(html: str) -> dict[str, str]:
    return dict(re.findall(r'<li><a href="([^"]+)".*"oh-sidebar__count">([^<]+)', html))


def test_the_counts_of_the_worklist_stay_on_other_pages_without_an_rpc() -> None:
    rpc, gateway = with_worklist([], counts={"mine": 3, "unassigned": 100})
    assert counts_in(gateway.get(PAGE).text) == {}
    for path in ("/work", PAGE):
        assert counts_in(gateway.get(path).text) == {"/work": "99+", "/work/messages": "7"}
    assert len(rpc.of("cases.list_work")) == len(rpc.of("rating.get_work_counts")) == 1


@pytest.mark.parametrize("cookie", ["somebody-1-2-3", "1-2", "x"])
def test_counts_of_another_account_and_broken_ones_are_ignored(cookie: str) -> None:
    _, gateway = staff()
    gateway.cookies.set("onehall_work", cookie)
    assert counts_in(gateway.get(PAGE).raise_for_status().text) == {}


@pytest.mark.parametrize("path", [PAGE, "/work"], ids=["a case", "an error"])
def test_staff_have_the_sidebar_and_the_search_box_and_no_footer(path: str) -> None:
    rpc, gateway = with_worklist([])
    rpc.answers["cases.list_work"] = ServiceUnavailable("cases")
    page = gateway.get(path, headers={"Accept": "text/html"}).text
    assert re.findall(r'<li><a href="([^"]+)" aria-current', page) == ["/work"]
    assert 'name="case_search"' in page
    assert "<footer" not in page


@pytest.mark.parametrize(("roles", "path"), [([], "/account/"), (["officer"], "/help")])
def test_citizens_and_their_pages_have_no_sidebar(roles: list[str], path: str) -> None:
    _, gateway = signed_in({"notify.get_unread": 0}, roles=roles)
    assert "oh-sidebar" not in gateway.get(path).raise_for_status().text


@pytest.mark.parametrize(
    ("roles", "entries", "has_links"),
    [(["officer"], 9, False), (["officer", "editor"], 10, False), (["officer", "supervisor"], 10, True)],
)
def test_the_sidebar_has_the_daily_work_and_one_entry_for_setting_up(
    roles: list[str], entries: int, has_links: bool
) -> None:
    _, gateway = signed_in({}, roles=roles, department="civil-affairs")
    page = gateway.get("/department/setup").raise_for_status().text
    sidebar, _, setup = page.partition("oh-sidebar")[2].partition("</nav>")
    assert len(re.findall(r'<li><a href="/(?:work|cases|department)', sidebar)) == entries
    assert ('href="/department/items"' in sidebar) == ("editor" in roles)
    assert 'href="/department/"' in setup
    assert ('href="/department/document-links/families"' in setup) == has_links


def test_only_officers_have_the_page_for_setting_up() -> None:
    _, gateway = signed_in({}, roles=["clerk"], department="civil-affairs")
    assert gateway.get("/department/setup").status_code == 403


def test_the_search_box_opens_a_case() -> None:
    _, gateway = staff()
    response = gateway.post("/work/person", data={"case_search": "202612270000000019"})
    assert response.headers["location"] == "/cases/202612270000000019"
