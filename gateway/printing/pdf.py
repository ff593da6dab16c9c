"""Renders the PDF of a document from its data, with Typst. In the same release, the same data gives the same bytes.

PDF/A-2a (ISO 19005-2) for archives and PDF/UA-1 (ISO 14289-1) for screen readers; fonts are embedded.
"""

from __future__ import annotations

import json
import re
import threading
import unicodedata
from collections import defaultdict
from collections.abc import Iterable
from functools import cache, lru_cache
from pathlib import Path
from typing import Any, Final

from gateway.printing import templates
from gateway.printing.fonts import FONTS, wait_for_fonts
from onehall.contracts import typed

_STANDARDS: Final = ["ua-1", "a-2a"]
_NOT_IN_FONT = re.compile('the text `"(.+?)"` could not be displayed')
_ESCAPED = re.compile(r"\\u\{([0-9a-f]+)\}")
"""Matches a character in an error of the compiler, which writes it by its number."""
PRINT_DPI: Final = 220
"""The resolution of pages that are drawn as pictures, in dots per inch. Small print is clear on paper, and a page has
about a quarter of a megabyte."""
SCREEN_DPI: Final = 120
"""For pages that are only looked at. They are drawn in a third of the time."""
_MAX_ATTEMPTS: Final = 8
"""How often to try to make a document. After each failed attempt, one more character that no font has is replaced by
its number. The limit is low, since a name has few such characters, and other documents have to wait."""
_COMMON: Final = re.compile("[\u3001-\u301b\u4e00-\u9fff\uff01-\uff5e]")
_SELECTORS: Final = frozenset(map(chr, (*range(0xFE00, 0xFE10), *range(0xE0100, 0xE01F0))))
"""The variation selectors (Unicode, 23.4): invisible characters that choose one of several shapes for the character
before them. They are removed, and the character then has its usual shape."""
_JOINED: Final = re.compile("[\u064b-\u0655\u0670\u0f71-\u0fbc]")
"""Matches the vowels and lower letters that Arabic and Tibetan fonts draw together with the letter before them."""
_MAX_TESTED: Final = 50
_LOCKS: Final[defaultdict[Path, threading.Lock]] = defaultdict(threading.Lock)
"""Each template has one compiler, which works for one caller at a time. A page takes 0.01 seconds."""


class RenderingFailed(Exception):
    """The document could not be made, because the fonts are missing or the template has an error."""


def render(data: dict[str, Any], template: Path) -> bytes:
    """Return a PDF that is made from a template and its data.

    This keeps a processor busy: call it in a thread.

    A character that no font has is never left out: the document shows its number in Unicode, `[U+31350]`. Only
    invisible characters are left out (`_visible`). Raise `RenderingFailed`.
    """
    return _render(data, template)[0]


def render_with_page_images(data: dict[str, Any], template: Path, dpi: int = PRINT_DPI) -> tuple[bytes, list[bytes]]:
    """Return the same PDF as `render`, and also a PNG of each page. The pictures are for a browser that prints the
    document but must not keep a file."""
    document, text = _render(data, template)
    with _LOCKS[template]:
        drawn = _compiler(str(template)).compile(format="png", ppi=dpi, sys_inputs={"said": text})
    return document, [drawn] if isinstance(drawn, bytes) else drawn


def _render(data: dict[str, Any], template: Path) -> tuple[bytes, str]:
    """Return the PDF, and the JSON text from which it was made. In this text, numbers replace the characters that no
    font has."""
    import typst

    text = json.dumps(_visible(data), ensure_ascii=False)
    for _ in range(_MAX_ATTEMPTS):
        try:
            return _compile(text, template), text
        except typst.TypstError as error:
            unknown = _NOT_IN_FONT.search(str(error))
            if unknown is None:
                raise RenderingFailed(str(error)[:500]) from error
            before, text = text, _with_numbers(text, _ESCAPED.sub(lambda found: chr(int(found[1], 16)), unknown[1]))
        if text == before:
            # the compiler has named the first character of a cluster, but the one that no font has comes later in it
            break
    text = _with_numbers(text, _unprintable(text))
    try:
        return _compile(text, template), text
    except typst.TypstError:
        # leave out the compiler's message, which would repeat what somebody wrote
        raise RenderingFailed("the document has characters that are in none of the fonts") from None


def unprinted(text: str) -> list[str]:
    """Return the characters that a document shows as numbers, because no font has them. Call it in a thread, like
    `render`."""
    rare = [each for each in _rare(typed.text(text)) if _is_visible(each)]
    return [each for each in rare[:_MAX_TESTED] if not _is_printed(each)]


def _unprintable(text: str) -> str:
    """Return the characters in the text that no font has. To save time, only the first rare characters are tested, and
    all others are assumed to be missing."""
    rare = _rare(text)
    unprinted = [each for each in rare[:_MAX_TESTED] if not _is_printed(each)]
    return "".join((*unprinted, *rare[_MAX_TESTED:]))


def _rare(text: str) -> list[str]:
    return [each for each in dict.fromkeys(text) if not _is_common(each)]


@lru_cache(maxsize=5_000)
def _is_printed(character: str) -> bool:
    import typst

    with _LOCKS[templates.ONE_CHARACTER]:
        try:
            _compiler(str(templates.ONE_CHARACTER)).compile(
                format="pdf", sys_inputs={"said": character}, pdf_standards=_STANDARDS
            )
        except typst.TypstError:
            return False
    return True


def _compile(text: str, template: Path) -> bytes:
    with _LOCKS[template]:
        document: bytes = _compiler(str(template)).compile(
            format="pdf", sys_inputs={"said": text}, pdf_standards=_STANDARDS, timestamp=0
        )
    return document


@cache
def _compiler(template: str) -> Any:
    # imported where it is used, because the gateway needs no compiler until somebody asks for a PDF
    import typst

    return typst.Compiler(template, root=str(templates.FOLDER), font_paths=_fonts())


@cache
def _fonts() -> Any:
    import typst

    wait_for_fonts()
    if not FONTS.is_dir():
        raise RenderingFailed("the fonts are missing: run `python -m gateway.printing.fonts.build`")
    return typst.Fonts(include_system_fonts=False, include_embedded_fonts=False, font_paths=[str(FONTS)])


def _visible(data: Any) -> Any:
    """Return the data for a document without invisible characters, which a document must not have. They often come with
    pasted text: control characters, byte order marks, joiners, and marks that change the direction of writing."""
    if isinstance(data, dict):
        return {name: _visible(each) for name, each in data.items()}
    if isinstance(data, list | tuple):
        return [_visible(each) for each in data]
    return _composed(filter(_is_visible, typed.text(data))) if isinstance(data, str) else data


def _is_visible(character: str) -> bool:
    is_control = unicodedata.category(character) in ("Cc", "Cf") and character not in "\t\n"
    return not (is_control or character in _SELECTORS or ord(character) & 0xFFFE == 0xFFFE)


def _composed(characters: Iterable[str]) -> str:
    """Return the text with each letter and its accent as one character, since fonts have these. An accent that cannot
    be joined to its letter is replaced by its number."""
    whole: list[str] = []
    for character in characters:
        if unicodedata.category(character) == "Co":
            # a font may show something for a character for private use, but it has no defined meaning for readers of
            # the file (ISO 19005-2, 6.2.11.7.3)
            whole.append(_number(character))
        elif unicodedata.combining(character) and not _JOINED.match(character):
            one = unicodedata.normalize("NFC", whole[-1] + character) if whole else character
            whole[-1:] = [one] if whole and len(one) == 1 else [*whole[-1:], _number(character)]
        else:
            whole.append(character)
    return "".join(whole)


def _is_common(character: str) -> bool:
    """Return whether all of our fonts have the character: ASCII, and common Chinese characters."""
    is_chinese = _COMMON.fullmatch(character) is not None
    return character.isascii() or (is_chinese and any(_encodes(character, table) for table in ("gb2312", "big5")))


def _encodes(character: str, table: str) -> bool:
    try:
        character.encode(table)
    except UnicodeEncodeError:
        return False
    return True


def _with_numbers(text: str, characters: str) -> str:
    for character in characters:
        if ord(character) > ord("~"):
            text = text.replace(character, _number(character))
    return text


def _number(character: str) -> str:
    return f"[U+{ord(character):04X}]"
