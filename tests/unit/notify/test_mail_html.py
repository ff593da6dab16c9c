"""The HTML part of a mail says the same as its text, and nothing that somebody wrote becomes markup."""

from __future__ import annotations

from datetime import UTC, datetime
from email import message_from_bytes, policy
from html.parser import HTMLParser

import pytest
from hypothesis import given
from hypothesis import strategies as st

from chassis.domain.city_replica import COPY
from services.notify.account_rendering import render_code, render_security_mail, render_taken
from services.notify.channels.base import Message
from services.notify.channels.mail_html import render_html
from services.notify.channels.mail_mime import compose
from services.notify.locales import LOCALES
from services.notify.rendering import Text, as_mail, mail_words, with_preferences_link

LINK = "https://hall.example/cases/N-1?a=1&b=2"
SMALLEST = {"html", "head", "meta", "title", "body", "div", "p", "br", "a", "span"}


class Page(HTMLParser):
    """Finds what a mail client shows of a mail that is a page in HTML."""

    def __init__(self, html: str) -> None:
        super().__init__()
        self.tags: set[str] = set()
        self.attributes: list[tuple[str, str]] = []
        self.links: list[str] = []
        self.texts: list[str] = []
        self.languages: set[str] = set()
        self.feed(html)
        self.close()

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        self.tags.add(tag)
        self.attributes += [(name, value or "") for name, value in attrs]
        self.links += [value or "" for name, value in attrs if name == "href"]
        self.languages |= {value or "" for name, value in attrs if name == "lang"}

    def handle_data(self, data: str) -> None:
        self.texts.append(data)

    @property
    def words(self) -> list[str]:
        return "".join(self.texts).split()


@pytest.mark.parametrize("locale", LOCALES)
def test_line_with_only_a_link_becomes_a_button_with_its_url_below(locale: str) -> None:
    page = Page(render_html(Text("s", f"Hello\n\nSee {LINK} too.\n\n{LINK}\n\nOneHall"), locale))
    assert page.links == [LINK]
    words = mail_words(locale)
    assert " ".join(page.words).endswith(f"{words.button} {LINK} OneHall")
    assert " ".join(page.words).startswith(f"s {words.platform} Hello")
    assert page.languages == {locale}


def test_a_code_stands_alone_and_there_is_no_link() -> None:
    """A phishing mail looks like a mail with a link, so a mail with a code has none."""
    page = Page(render_html(render_code("en", "482913", 5), "en", "482913"))
    assert "482913" in page.texts
    assert page.links == []


def test_name_is_html_escaped() -> None:
    text = render_security_mail("en", "password-changed", "a-b-c", "https://hall.example", "<img src=x>&amp; Co")
    page = Page(render_html(text, "en"))
    assert "Dear <img src=x>&amp; Co," in page.texts
    assert page.links == ["https://hall.example/not-me/a-b-c"]


STRANGE = st.text() | st.text(alphabet="<>&\"'/=?_-\r\n\t ahtps:\x00\x0b\x85\u2028\u202e\U0001f600") | st.just(LINK)


@pytest.mark.slow
@given(st.lists(STRANGE, max_size=5).map("\n".join), STRANGE, st.sampled_from(LOCALES))
def test_any_text_arrives_in_both_parts_and_is_the_same_at_each_attempt(body: str, subject: str, locale: str) -> None:
    def mail() -> bytes:
        at = datetime(2026, 3, 4, tzinfo=UTC)
        message = Message("id", "wang@example.org", locale, Text(subject, body), at, "case.accepted")
        return compose("no-reply@hall.example", message)

    sent = mail()
    assert sent == mail()
    assert sent.partition(b"\r\n\r\n")[0].isascii()
    plain, html = message_from_bytes(sent, policy=policy.default).iter_parts()
    assert plain.get_content().split() == body.split()
    page = Page(html.get_content())
    assert page.tags <= SMALLEST
    assert all(link.startswith(("https://", "http://")) for link in page.links)
    assert not {name for name, _ in page.attributes} - {"style", "lang", "name", "content", "charset", "href"}
    # the HTML contains every word of the text, in the same order
    remaining_words = iter(page.words)
    assert all(word in remaining_words for word in body.split())


def test_the_line_about_choices_is_a_link() -> None:
    text = with_preferences_link(Text("News", "Something happened.\n\nOneHall"), "en", "https://hall.example")
    url = "https://hall.example/inbox/preferences"
    assert f'OneHall<br>\nChoose what we write to you about, and how often: <a href="{url}">{url}</a></p>' in (
        render_html(text, "en")
    )


@pytest.mark.parametrize("name", ["临江市政务服务网", '<b>"A", {{ 1 }} =?utf-8?q?=0D?='])
def test_mails_have_the_name_and_the_colour_of_the_city(monkeypatch: pytest.MonkeyPatch, name: str) -> None:
    monkeypatch.setattr(COPY, "site", {"name": dict.fromkeys(LOCALES, name), "colour": "#c8161d"})
    for locale in LOCALES:
        news = as_mail(Text("News", "Something happened."), locale, LINK, "")
        for text in (news, render_code(locale, "123456", 5), render_taken(locale, is_short=False)):
            message = Message("1", "wang@example.org", locale, text, datetime(2026, 1, 1, tzinfo=UTC), "case.accepted")
            mail = message_from_bytes(compose("no-reply@hall.example", message), policy=policy.default)
            assert [(each.display_name, each.addr_spec) for each in mail["From"].addresses] == [
                (name, "no-reply@hall.example")
            ]
            plain, html = (part.get_content() for part in mail.iter_parts())
            assert (name in plain, name in Page(html).texts, Page(html).tags <= SMALLEST) == (True, True, True)
            assert ("OneHall" in plain + html, "#0b5d63" in html, "#c8161d" in html) == (False, False, True)
    assert b"From: Hall <no-reply@hall.example>" in compose("Hall <no-reply@hall.example>", message)
