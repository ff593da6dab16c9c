"""The citizens' tabs lead to the same five pages everywhere, and give way inside a form."""

import re

import pytest

from gateway.web.tab_bar import is_form, tab_of
from gateway.web.templates import fragment, opening_hours
from tests.support.gateway.sessions import signed_in


@pytest.mark.parametrize(("base", "me"), [("", "/account/"), ("/app", "/me")])
def test_a_phone_has_five_tabs_within_its_channel(base: str, me: str) -> None:
    tabs = re.findall(r'<a href="([^"]+)".*</svg>(\w+)', fragment("zh-Hans", "tabs", base, "", 0))
    expected = {"/": "首页", "/?q=": "办事", "/certificates": "证照", "/inbox": "消息", me: "我的"}
    assert tabs == [(base + path, name) for path, name in expected.items()]


@pytest.mark.parametrize(
    ("path", "tab", "hides_bar"),
    [
        ("/", "home", False),
        ("/items/birth", "services", False),
        ("/items/birth/apply", "services", True),
        ("/drafts/1/check", "", True),
        ("/cases/1", "cases", False),
        ("/cases/1/correct", "cases", True),
        ("/messages/new", "me", True),
    ],
)
def test_a_page_has_its_tab_and_a_form_has_no_bar(path: str, tab: str, hides_bar: bool) -> None:
    for base in ("", "/app"):
        assert (tab_of(base + path, base), is_form(base + path, base)) == (tab, hides_bar)


def test_the_tab_me_has_what_a_phones_header_has_no_room_for() -> None:
    main = signed_in({})[1].get("/account/").text.partition("<main")[2].partition("</main>")[0]
    assert {"/cases", "/messages", "/logout"} <= set(re.findall(r'(?:href|action)="([^"]+)"', main))


def test_a_range_of_times_stays_on_one_line_and_the_text_stays_text() -> None:
    assert opening_hours("<b> 9:00–12:00") == '&lt;b&gt; <span class="oh-unit">9:00–12:00</span>'
