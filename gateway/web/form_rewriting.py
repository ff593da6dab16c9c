"""Rewrites the HTML of every form. It adds a checksum of the answers that the form shows, and buttons that show the
page in another language without losing what was typed."""

from __future__ import annotations

import re
import zlib
from collections.abc import Iterator
from html import escape, unescape
from typing import Final, NamedTuple
from urllib.parse import urlsplit

from gateway.i18n import Catalogue
from gateway.web import form_recovery
from gateway.web.html_search import find_tags
from gateway.web.templates import static_url

_FORM: Final = re.compile(r'<form\b([^>]*\baction="(/[^"]*)"[^>]*)>')
_FILLED_IN: Final = re.compile(
    r'<(?:textarea|select)\b|<input\b(?![^>]*type="(?:hidden|file|password|submit)")(?![^>]*autocomplete="one-time-code")'
)
_PRESSES_ENTER: Final = re.compile(r'<input\b(?![^>]*type="(?:hidden|file|submit)")')
_OWN_BUTTON: Final = re.compile(r'<button\b(?![^>]*\btype="button")([^>]*)>')
_HAS_NAME_OR_ACTION: Final = re.compile(r'(?<![\w-])(?:name|formaction)="')
_ID: Final = re.compile(r'(?<![\w-])id="([^"]*)"')
_LIMITED: Final = re.compile(
    r'<textarea\b[^>]*\bdata-maxlength="(\d+)"[^>]*>(.*?)</textarea>|<input\b[^>]*\bdata-maxlength="(\d+)"[^>]*>',
    re.DOTALL,
)
_VALUE: Final = re.compile(r'(?<![\w-])value="([^"]*)"')
_LANGUAGES: Final = re.compile(r'<ul class="oh-languages">.*?</ul>', re.DOTALL)
_LANGUAGE: Final = re.compile(r'<a href="([^"]*)" ((?:lang|class)="[\w-]+")(?: hreflang="[\w-]+")?>(.*?)</a>')


class _Form(NamedTuple):
    """An HTML form of the page that is posted to the gateway. `start` and `end` are the positions of its opening tag,
    and `content` is everything up to `</form>`."""

    start: int
    end: int
    attributes: str
    sent_to: str
    content: str


def _forms(html: str) -> Iterator[_Form]:
    for tag in find_tags(html, "<form", _FORM):
        if 'method="post"' in tag[1]:
            content = html[tag.end() : html.find("</form>", tag.end())]
            if _FILLED_IN.search(content):
                yield _Form(tag.start(), tag.end(), tag[1], tag[2], content)


def with_checksums(html: str) -> str:
    """Add a checksum of the answers to each form of a page, so that browsers do not restore outdated answers.

    When somebody goes back, the browser may load the page again and then put the previous texts into the fields. If an
    answer has changed since, the old text would replace the newer one. Browsers only restore a form that they recognise
    by its name (Firefox) or by the names of its first fields (Chromium, Safari). So both contain the checksum. The
    field with the checksum is disabled, so it is never sent.
    """
    parts, done = [], 0
    for form in _forms(html):
        # leave out hidden fields: their keys and encrypted values are different each time
        checksum = f"shown-{zlib.crc32(_without_hidden(form.content).encode()):08x}"
        parts += [html[done : form.start], f'<form name="{checksum}"{form.attributes}>']
        parts.append(f'<input type="hidden" name="{checksum}" disabled>')
        done = form.end
    return "".join((*parts, html[done:]))


def _without_hidden(content: str) -> str:
    shown, *others = content.split('<input type="hidden"')
    for other in others:
        shown += other.partition(">")[2]
    return shown


def with_languages(html: str) -> str:
    """Replace the links to other languages by buttons of the page's longest form. They post what was typed, and the
    page in the other language shows it again. This works without scripts, and stores nothing on the device.

    On some pages the links stay, and only a script restores what was typed. One reason is a form that asks for a secret
    code, which must not be posted for this. The other reason is a form whose own first button has a value. Browsers
    press the first button when somebody presses Enter, so no other button may come before it.
    """
    languages = _LANGUAGES.search(html)
    if languages is None or not _LANGUAGE.search(languages[0]):
        # the page already has buttons, or no languages to choose from
        return html
    # the staff's search box is on every page, and is none of its forms
    own_forms = (form for form in _forms(html) if "oh-topbar__search" not in form.attributes)
    forms = [form for form in own_forms if 'name="code"' not in form.content]
    if len(forms) > 1:
        forms.sort(key=lambda form: -len(_FILLED_IN.findall(form.content)))
    longest = next(iter(forms), None)
    if longest is None or not (own := _OWN_BUTTON.search(longest.content)):
        return html
    presses_enter = _PRESSES_ENTER.search(longest.content)
    if presses_enter and _HAS_NAME_OR_ACTION.search(own[1]):
        return html
    named = _ID.search(longest.attributes)
    name = named[1] if named else "typed"
    sent_to = escape(urlsplit(unescape(longest.sent_to)).path)
    buttons = _LANGUAGE.sub(lambda link: _button(link, name, sent_to), languages[0])
    is_first = languages.start() < longest.start
    if presses_enter and is_first:
        # browsers press the first button when somebody presses Enter in a field, so add a hidden one that does what the
        # form's own button does
        hidden = 'class="govuk-visually-hidden" tabindex="-1" aria-hidden="true"'
        buttons = f'<button form="{name}" {hidden}></button>{buttons}'
    form = "<form" if named else f'<form id="{name}"'
    changes = [(languages.span(), buttons), ((longest.start, longest.start + len("<form")), form)]
    for (start, end), new in sorted(changes, reverse=True):
        # replace the later one first, so that the position of the other one stays right
        html = html[:start] + new + html[end:]
    return html


def _button(link: re.Match[str], form: str, sent_to: str) -> str:
    url, language, text = link.groups()
    how = 'formmethod="post" formenctype="application/x-www-form-urlencoded" formnovalidate'
    action = f"{url}&amp;{form_recovery.PARAMETER}={form_recovery.BACK}"
    where = f'formaction="{action}" name="{form_recovery.SENT_TO}" value="{sent_to}"'
    return f'<button role="link" form="{form}" {how} {where} {language}>{text}</button>'


def with_lengths(html: str, translate: Catalogue) -> str:
    """Add a message to each field whose text is too long, which says by how many characters. A script updates it while
    somebody types or pastes.

    The attribute `data-maxlength` has the limit that the service checks. The attribute `maxlength` is not used, because
    browsers would cut off the end of the text.
    """
    if "data-maxlength=" not in html:
        return html
    message = escape(translate("form.too-long"))
    script = f'<script src="{static_url("lengths.js")}" defer data-said="{message}"></script>\n</head>'
    parts, done = [], 0
    for field in _find_limited(html):
        if error := _too_long(field, translate):
            parts += [html[done : field.end()], error]
            done = field.end()
    return "".join((*parts, html[done:])).replace("</head>", script, 1)


def _find_limited(html: str) -> Iterator[re.Match[str]]:
    """Few fields have a limit, so look for the attribute, and not at every tag."""
    position = 0
    while (position := html.find('data-maxlength="', position + 1)) > 0:
        if field := _LIMITED.match(html, html.rfind("<", 0, position)):
            yield field
            position = max(position, field.end())


def _too_long(found: re.Match[str], translate: Catalogue) -> str:
    value = _VALUE.search(found[0])
    text = found[2] if found[1] else value[1] if value else ""
    # browsers send a line break as CR LF, but people count it as one character
    over = len(unescape(text).replace("\r\n", "\n").strip()) - int(found[1] or found[3])
    return (
        f'<p class="govuk-error-message oh-too-long">{escape(translate("form.too-long", count=over))}</p>'
        if over > 0
        else ""
    )
