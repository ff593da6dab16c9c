"""Makes the HTML part of a mail from its plain text.

Mail clients remove style sheets, and some of them choose colours for a dark screen by themselves. So every element has
an inline style, and text and background keep the colours of the reader's client.
"""

from __future__ import annotations

import re
from html import escape

from chassis.domain import site_colour
from chassis.util.linkify import linkify
from services.notify.city import current_site
from services.notify.rendering import Text, mail_words

_LINK = re.compile(r"https?://[!-~]+")
_WITH_WORDS = re.compile(rf"([^:：]{{1,60}})[:：] ?({_LINK.pattern})")

_PARAGRAPHS = re.compile(r"\n\s*\n")

_FONT = "font:16px/1.6 system-ui,-apple-system,'Segoe UI',Arial,sans-serif"
_NAME = "margin:0 0 24px;padding:12px 16px;background:{colour};color:#ffffff;font-weight:bold"
_CODE = (
    "margin:0 0 16px;padding:12px 16px;border:1px solid #808080;text-align:center;"
    "font:bold 32px/1.4 ui-monospace,Consolas,Menlo,monospace"
)
_BUTTON = (
    "display:inline-block;padding:12px 24px;background:{colour};color:#ffffff;border-radius:4px;"
    "font-weight:bold;text-decoration:none"
)
_SMALL = "font-size:14px;overflow-wrap:anywhere;word-break:break-word"


def render_html(text: Text, locale: str, code: str = "") -> str:
    """Return a mail as a whole HTML page. `code` is a code that the reader has to type in. It is shown in large letters
    above the text.

    The last paragraph of `text` says who has sent the mail.
    """
    words = mail_words(locale)
    *paragraphs, sender = _PARAGRAPHS.split(text.body.strip())
    parts = [f'<p style="{_coloured(_NAME)}">{escape(words.platform)}</p>']
    if code:
        # one tap selects all of it
        parts.append(
            f'<p style="{_CODE}"><span style="user-select:all;-webkit-user-select:all">{escape(code)}</span></p>'
        )
    parts += [part for paragraph in paragraphs for part in _parts(paragraph, words.button)]
    parts.append(f'<p style="margin:32px 0 0;{_SMALL}">{_lines(sender.splitlines())}</p>')
    content = "\n".join(parts)
    # webmail shows the content in its own page, so the content needs the language, too
    return (
        f'<!doctype html>\n<html lang="{locale}">\n<head>\n<meta charset="utf-8">\n'
        '<meta name="viewport" content="width=device-width, initial-scale=1">\n'
        '<meta name="color-scheme" content="light dark">\n'
        # mail clients must not take a case number for a phone number
        '<meta name="format-detection" content="telephone=no">\n'
        f'<title>{escape(text.subject)}</title>\n</head>\n<body style="margin:0">\n'
        f'<div lang="{locale}" style="max-width:600px;margin:0 auto;padding:16px;overflow-wrap:anywhere;{_FONT}">\n'
        f"{content}\n</div>\n</body>\n</html>\n"
    )


def _coloured(style: str) -> str:
    return style.format(colour=current_site().get("colour", site_colour.DEFAULT))


def _parts(paragraph: str, button: str) -> list[str]:
    """Return a paragraph as HTML elements. A line that is only a link becomes a button."""
    parts: list[str] = []
    lines: list[str] = []
    for line in paragraph.splitlines():
        if _LINK.fullmatch(line.strip()) is None:
            lines.append(line)
            continue
        parts += [_text(lines), _button(line.strip(), button)]
        lines = []
    return [part for part in [*parts, _text(lines)] if part]


def _text(lines: list[str]) -> str:
    written = "<br>\n".join(_labelled(line) for line in lines)
    return f'<p style="margin:0 0 16px">{written}</p>' if lines else ""


def _labelled(line: str) -> str:
    """Return a line as HTML. If it has the form "words: link", the words become the link, and the URL is not shown."""
    found = _WITH_WORDS.fullmatch(line.strip())
    return f'<a href="{escape(found[2])}">{escape(found[1])}</a>' if found else escape(line)


def _lines(lines: list[str]) -> str:
    return "<br>\n".join(_linkify(line) for line in lines)


def _linkify(line: str) -> str:
    pieces = ((escape(shown), escape(url)) for shown, url in linkify(line))
    return "".join(f'<a href="{url}">{shown}</a>' if url else shown for shown, url in pieces)


def _button(link: str, words: str) -> str:
    url = escape(link)
    return (
        f'<p style="margin:24px 0 8px"><a href="{url}" style="{_coloured(_BUTTON)}">{escape(words)}</a></p>\n'
        f'<p style="margin:0 0 16px;{_SMALL}">{url}</p>'
    )
