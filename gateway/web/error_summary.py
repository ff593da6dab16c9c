"""Names the field in each line of a page's error summary: "Fill this in" alone does not say what is missing.

A template writes its summary before its fields, and only the fields know their labels. So the names are added to the
finished page.
"""

from __future__ import annotations

import re
from html import unescape
from typing import Final

from markupsafe import escape

from gateway.i18n import Catalogue
from gateway.web.html_search import find_tags

_SUMMARY_START: Final = '<ul class="govuk-list govuk-error-summary__list">'
_SUMMARY: Final = re.compile(f"{_SUMMARY_START}.*?</ul>", re.DOTALL)
_LINK: Final = re.compile(r'(?P<start><a href="#(?P<id>[^"]+)">)(?P<text>.*?)</a>', re.DOTALL)
_GROUP: Final = 'class="govuk-form-group'
_LABEL: Final = re.compile(r"<(label|legend)\b[^>]*>(?P<text>.*?)</\1>", re.DOTALL)
_NO_NAME: Final = re.compile(r'<span class="oh-meta".*?</span>|<strong class="govuk-tag.*?</strong>|<[^>]+>', re.DOTALL)
"""Tags, and the notes behind a label: whether the field is needed, and that staff have asked for it."""


def with_field_names(html: str, translate: Catalogue) -> str:
    summary = next(find_tags(html, _SUMMARY_START, _SUMMARY), None)
    if summary is None:
        return html

    def name_field(link: re.Match[str]) -> str:
        if summary[0].count(link["start"]) > 1:
            # the errors of one file name their rows
            return link[0]
        label = _find_label(html, link["id"])
        if not label or label.casefold() in _read_text(link["text"]).casefold():
            return link[0]
        return f"{link['start']}{translate('form.fault', label=escape(label), fault=link['text'])}</a>"

    return html[: summary.start()] + _LINK.sub(name_field, summary[0]) + html[summary.end() :]


def _find_label(html: str, field: str) -> str:
    """Return the label of the field that shows this error (`components/fields.html`), or an empty text."""
    message = html.find(f'<p id="{field}-fault"')
    group = html.rfind(_GROUP, 0, max(message, 0))
    if group < 0 or "govuk-form-group--error" not in html[group : html.find(">", group)]:
        return ""
    # a single checkbox has its label after its error
    label = _LABEL.search(html, group)
    return _read_text(label["text"]).rstrip("。.：:") if label else ""


def _read_text(markup: str) -> str:
    return " ".join(unescape(_NO_NAME.sub("", markup)).split())
