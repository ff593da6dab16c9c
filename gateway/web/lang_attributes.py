"""Marks Chinese texts that a page shows for lack of a translation with `lang` (WCAG 3.1.2).

Such texts pass through Python code and other sentences on their way to a page, where they cannot carry markup. So
`Catalogue.pick` records them, and they are found again in the rendered HTML. A page without any is not read.
"""

from __future__ import annotations

import re
from html import unescape
from typing import Final

from gateway.i18n import DEFAULT, UNTRANSLATED

_CHINESE: Final = "\u3001-\u303f\u3400-\u9fff\uff01-\uff5e\U00020000-\U000323af"
_RUN: Final = re.compile(rf"[{_CHINESE}](?:\S*[{_CHINESE}])?")
_TAG_AND_TEXT: Final = re.compile(r"<(/?\w+)([^<>]*)>([^<]+)(?=<(/?\w*))")
_WITHOUT_SPANS: Final = frozenset({"title", "option", "text", "desc"})
_UNMARKED: Final = frozenset({"script", "style", "textarea"})


def with_lang(html: str) -> str:
    """Return the HTML with `lang` on the untranslated texts of this request: on their element if they fill it, and
    otherwise on a `span`."""
    texts = "\n".join(UNTRANSLATED.get(()))
    if not texts:
        return html

    def in_span(run: re.Match[str]) -> str:
        return f'<span lang="{DEFAULT}">{run[0]}</span>' if unescape(run[0]) in texts else run[0]

    def marked(found: re.Match[str]) -> str:
        tag, attributes, text, following = found.groups()
        if tag in _UNMARKED or ' lang="' in attributes or not _RUN.search(text):
            return found[0]
        if following == f"/{tag}" and unescape(text).strip() in texts:
            return f'<{tag}{attributes} lang="{DEFAULT}">{text}'
        return found[0] if tag in _WITHOUT_SPANS else f"<{tag}{attributes}>{_RUN.sub(in_span, text)}"

    return _TAG_AND_TEXT.sub(marked, html)
