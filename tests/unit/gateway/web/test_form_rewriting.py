"""Every form has a name by what it shows. When somebody chooses another language, the form comes back with what they
have typed."""

from __future__ import annotations

import re

import pytest

from gateway.i18n import CATALOGUES
from gateway.pages.account import postal_address
from gateway.web.form_rewriting import with_checksums, with_languages, with_lengths
from gateway.web.input_limits import MAX_MESSAGE
from gateway.web.template_loader import list_template_files
from onehall.contracts.errors import Fault, InvalidInput
from services.identity.delegation.postal_addresses import domain
from tests.support.gateway.fakes import FakeRpc, make_gateway_client
from tests.support.gateway.sessions import signed_in

LANGUAGES = '<ul class="oh-languages"><li><a href="?lang=en" lang="en" hreflang="en">English</a></li></ul>'
NOTE = (
    '<form method="post" action="/notes"><input type="hidden" name="key" value="{}"><textarea name="text">{}</textarea>'
)
NOTE += '<button name="act" value="note">Save</button></form>'


def mark_of(html: str) -> str:
    (mark,) = re.findall(r'<form name="(shown-\w+)"', html)
    # Chromium and Safari recognise a form by its first fields, Firefox by its name
    assert f'<input type="hidden" name="{mark}" disabled>' in html
    return str(mark)


def test_form_name_changes_with_its_visible_values() -> None:
    shown = with_checksums(NOTE.format("a", "old"))
    assert mark_of(with_checksums(NOTE.format("b", "old"))) == mark_of(shown)
    assert mark_of(with_checksums(NOTE.format("a", "new"))) != mark_of(shown)


@pytest.mark.parametrize(
    "form",
    [
        '<form method="post" action="/logout"><button>Sign out</button></form>',
        '<form action="/items"><input type="search" name="q"></form>',
        '<form method="post" action="https://client.example/back"><input name="q"></form>',
    ],
)
def test_forms_without_input_and_get_or_external_forms_are_unchanged(form: str) -> None:
    assert with_checksums(form) == form
    assert with_languages(LANGUAGES + form) == LANGUAGES + form


def test_enter_presses_the_forms_own_button_and_no_language() -> None:
    line = '<form method="post" action="/x?a=1"><input type="text" name="t"><button{}>Go</button></form>'
    first, language, _ = re.findall(r"<button[^>]*>", with_languages(LANGUAGES + line.format("")))
    assert 'form="typed"' in first
    assert "formaction" not in first
    assert 'formaction="?lang=en&amp;unsent=back"' in language
    assert 'name="_sent_to" value="/x"' in language
    # a button with a value cannot be replaced by another one
    page = LANGUAGES + line.format(' name="act" value="go"')
    assert with_languages(page) == page


def test_a_code_is_not_sent_for_another_language() -> None:
    page = (
        LANGUAGES
        + '<form method="post" action="/progress"><input name="number"><input name="code"><button></button></form>'
    )
    assert with_languages(page) == page


def test_another_language_brings_back_what_was_typed_but_no_password() -> None:
    typed = {"name": "Ayşe", "id_number": "A1", "password": "correct horse", "_sent_to": "/register/details"}
    gateway = make_gateway_client(FakeRpc({}))
    gateway.cookies.set("onehall_registration", "s")
    page = gateway.post("/register/details?lang=en&unsent=back", data=typed)
    assert (page.status_code, page.headers["content-language"]) == (200, "en")
    assert 'value="Ayşe"' in page.text
    assert "correct horse" not in page.text
    # the page need not say so, because the person has chosen another language themselves
    assert "We have kept what you typed" not in page.text


def test_files_that_were_chosen_are_asked_for_again() -> None:
    typed = {"text": "Two holes", "pictures": "hole.jpg", "_sent_to": "/messages/new"}
    _, gateway = signed_in({"cases.list_items": {"items": [], "next": None, "facets": {}}})
    page = gateway.post("/messages/new?lang=en&unsent=back", data=typed).text
    assert "Two holes</textarea>" in page
    assert "We did not keep the files that you had chosen" in page
    assert "hole.jpg" not in page


@pytest.mark.parametrize(
    ("text", "over"),
    [("路" * 10, 0), ("\U0002070e" * 12, 2), ("a\r\n" * 4 + "aaa", 1), ("  " + "&amp;" * 10 + "\n", 0)],
    ids=[
        "as long as may be",
        "rare characters are one each",
        "so are ends of lines",
        "what stands around does not count",
    ],
)
def test_overlong_text_shows_the_excess_length(text: str, over: int) -> None:
    translate = CATALOGUES["en"]
    for control in (f'<textarea data-maxlength="10">{text}</textarea>', f'<input data-maxlength="10" value="{text}">'):
        page = with_lengths(f"<head></head>{control}", translate)
        assert control in page
        assert (translate("form.too-long", count=over) in page) is (over > 0)


@pytest.mark.bad_input("a text that is longer than its field allows, on any page")
def test_overlong_pasted_text_is_not_truncated() -> None:
    text = "Nobody comes. " * 400 + "Call me by Friday."
    _, gateway = signed_in(
        {
            "cases.list_items": {"items": [], "next": None, "facets": {}},
            "rating.write_message": InvalidInput([Fault(pointer="/text", rule="maxLength", value=MAX_MESSAGE)]),
        }
    )
    page = gateway.post(
        "/messages/new", data={"kind": "complaint", "text": text}, headers={"Accept-Language": "en"}
    ).text
    assert f"{text}</textarea>" in page
    assert f"Characters over the limit: {len(text) - MAX_MESSAGE}." in page
    assert " maxlength=" not in page


def test_no_template_uses_maxlength() -> None:
    templates = list_template_files().values()
    assert [path.name for path in templates if " maxlength=" in path.read_text()] == []


def test_the_postal_address_has_the_limits_of_identity() -> None:
    assert postal_address.MAX_LENGTHS == domain.MAX_LENGTHS
