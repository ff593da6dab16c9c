"""The components keep text as text, and tie labels, hints and errors to their controls."""

import re

import pytest

from gateway.web.components import FILES
from gateway.web.templates import TEMPLATES

ENVIRONMENT = TEMPLATES["en"]
HOSTILE = '"><script>'
CALLS = (
    "ui.field(text, text, text, text, text, placeholder=text, after=text)",
    "ui.textarea(text, text, text, text, text)",
    "ui.select(text, text, [(text, text)], text, text, text, text)",
    "ui.radios(text, text, [(text, text, text)], text, text, text)",
    "ui.checkbox(text, text, true, text, text, text)",
    "ui.file_button(text, text, context=text, accept=text)",
    "ui.field_errors({text: text})",
    "ui.button(text, text, context=text, value=text)",
    "ui.card(text, text, href=text)",
    "ui.row(text, text, text, text)",
    "ui.fact(text, text, text)",
    "ui.status(text)",
    "ui.notice(text, title=text)",
    "ui.button('Go', data_target={'key': text}|tojson)",
)


def render(call, **values):
    return ENVIRONMENT.from_string("{{ " + call + " }}").render(**values)


def source(name):
    return ENVIRONMENT.loader.get_source(ENVIRONMENT, name)[0]


@pytest.mark.parametrize("call", CALLS)
def test_text_becomes_no_markup(call):
    html = render(call, text=HOSTILE)
    assert "<script" not in html
    assert html.count('"') == render(call, text="plain").count('"')


def test_json_cannot_end_its_attribute():
    assert 'data-target="{&#34;a&#34;: 1}"' in render("ui.button('Go', data_target={'a': 1}|tojson)")


def test_keyword_arguments_become_attributes():
    html = render("ui.button('Go', data_key='a', value='', disabled=true, hidden=false, form=none, tabindex=0)")
    assert html == '<button class="govuk-button" data-key="a" value="" disabled tabindex="0">Go</button>'


@pytest.mark.parametrize(
    "macro", ["field('a', 'A'", "textarea('a', 'A'", "select('a', 'A', []", "file_picker('a', 'A'"]
)
def test_a_control_names_its_hint_and_error(macro):
    html = render(f"ui.{macro}, hint='Hint', error='Error')")
    assert 'aria-describedby="a-hint a-fault" aria-invalid="true"' in html
    assert set(re.findall(r' (?:id|for)="([^"]*)"', html)) == {"a", "a-hint", "a-fault"}
    assert "aria-describedby" not in render(f"ui.{macro})")


def test_a_password_is_never_sent_back():
    assert "secret" not in render("ui.field('password', 'Password', 'secret', type='password')")


def test_the_gallery_shows_every_component():
    defined = {name for file in FILES for name in re.findall(r"macro ([a-z]\w*)\(", source(f"components/{file}.html"))}
    shown = set(re.findall(r"\bui\.(\w+)\(", source("gallery/components.html")))
    # `field_errors` shows the summary
    assert defined - shown == {"error_summary"}
