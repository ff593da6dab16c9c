"""URLs, email addresses and phone numbers in the texts of departments become links, in emails and on pages."""

from __future__ import annotations

import pytest
from hypothesis import given
from hypothesis import strategies as st

from chassis.util.linkify import linkify
from services.notify.channels.mail_html import render_html
from services.notify.rendering import Text
from tests.support.gateway.channels import at, session_of
from tests.support.gateway.fakes import CASE, FILE, HISTORY, FakeRpc, make_gateway_client
from tests.support.gateway.sessions import signed_in

BOOKING = "http://rsj.example.gov.cn:8080/yy/p?d=1&t=a,b"


@pytest.mark.parametrize(
    ("text", "links"),
    [
        (f"请登录{BOOKING}预约", [(BOOKING, BOOKING)]),
        (f"（见{BOOKING}）、《{BOOKING}》", [(BOOKING, BOOKING)] * 2),
        (f"Book at {BOOKING}. Then come.", [(BOOKING, BOOKING)]),
        ("(https://a.example/b_(c)), 或 https://a.example/d!", [
            ("https://a.example/b_(c)", "https://a.example/b_(c)"), ("https://a.example/d", "https://a.example/d"),
        ]),
        ("官网www.example.cn/bz；邮箱bl.ck@example.gov.cn。", [
            ("www.example.cn/bz", "http://www.example.cn/bz"), ("bl.ck@example.gov.cn", "mailto:bl.ck@example.gov.cn"),
        ]),
        ("窗口电话（0826）2338899转601", [("（0826）2338899转601", "tel:08262338899,601")]),
        ("致电028-8660 1234或+852 2123 4567", [
            ("028-8660 1234", "tel:02886601234"), ("+852 2123 4567", "tel:+85221234567"),
        ]),
        ("手机139 0826 1234，热线：12333", [("139 0826 1234", "tel:13908261234"), ("12333", "tel:12333")]),
        ("Call 400-810-1234 or the 12345热线", [("400-810-1234", "tel:4008101234"), ("12345", "tel:12345")]),
        ("办件编号202612240000000123，证件号51160219900307123X", []),
        ("2026-12-24前补交12345元，共3项，比例0.8262338899", []),
        ("https:// 或 http://。", []),
    ],
)  # fmt: skip
def test_links_are_detected_and_end_before_the_following_text(text: str, links: list[tuple[str, str]]) -> None:
    assert [(shown, href) for shown, href in linkify(text) if href] == links


@given(st.text() | st.text(alphabet="htps:/.w0183-（转x。 @gov.cn\n"))
def test_no_text_is_lost_or_changed(text: str) -> None:
    pieces = list(linkify(text))
    assert "".join(shown for shown, _ in pieces) == text
    assert all(href.startswith(("http", "tel:", "mailto:")) for _, href in pieces if href)


ASKED = HISTORY[0] | {
    "sequence": 2,
    "event": "case.correction-requested",
    "actor": "officer",
    "note": f"<b>先看</b>{BOOKING}，或拨打0826-2338899。",
}
ANSWERED = HISTORY[0] | {"sequence": 3, "event": "case.corrected", "note": "我的网页https://citizen.example/me"}
OPEN = {"cases.get_case_file": FILE | {"case": CASE | {"applicant": "sub-1"}, "history": [ASKED, ANSWERED]}}


def test_on_the_page_of_a_case_the_words_of_staff_have_links_and_those_of_citizens_have_none() -> None:
    page = signed_in(OPEN)[1].get("/cases/OH-1").text
    assert f'href="{BOOKING.replace("&", "&amp;")}" rel="noopener noreferrer"' in page
    assert 'href="tel:08262338899"' in page
    assert "&lt;b&gt;先看&lt;/b&gt;" in page
    assert "https://citizen.example/me" in page
    assert 'href="https://citizen.example/me"' not in page


def test_no_link_leads_out_of_a_kiosk() -> None:
    _, client = at("onehall_kiosk", {"identity.get_web_session": session_of("kiosk"), **OPEN})
    page = client.get("/kiosk/cases/OH-1", headers={"Accept": "text/html"})
    assert page.status_code == 200
    assert 'href="tel:' not in page.text
    assert 'href="http://rsj' not in page.text


def test_a_published_answer_has_links_and_its_question_has_none() -> None:
    entries = [
        {"is_answer": False, "text": "https://citizen.example/ads 是什么？"},
        {"is_answer": True, "text": f"请看{BOOKING}。"},
    ]
    metadata = {"received_on": "2026-11-01", "answered_on": "2026-11-02", "department": "civil-affairs"}
    answer = {"id": "M-1", "kind": "question", "entries": entries, **metadata}
    page = make_gateway_client(FakeRpc({"rating.get_published_message": answer})).get("/answers/M-1").text
    assert 'href="https://citizen.example' not in page
    assert 'href="http://rsj.example.gov.cn' in page


def test_link_in_an_email_excludes_the_text_after_the_url() -> None:
    sent = render_html(Text("新通知", f"预约网址：{BOOKING}。\n\n民政局，咨询0826-2338899，{BOOKING}。"), "zh-Hans")
    assert f"{BOOKING.replace('&', '&amp;')}</a>。" in sent
    assert 'href="tel:08262338899"' in sent
    assert '。"' not in sent
