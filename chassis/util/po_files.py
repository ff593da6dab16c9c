"""Reads our gettext files (`.po`), which have neither plurals nor contexts.

Babel's reader takes several times as long, and the gateway reads hundreds of files at each start.
"""

from __future__ import annotations

import json
import re
from pathlib import Path

_STRING = r'"(?:[^"\\\n]++|\\["\\nrt])*+"'
_STRINGS = rf"{_STRING}(?:\n{_STRING})*+"
_ENTRY = re.compile(rf"msgid (?P<key>{_STRINGS})\nmsgstr (?P<text>{_STRINGS})|#.*|(?P<unknown>\S)")


def read_messages(path: Path) -> dict[str, str]:
    """Return the texts of a file by their keys. Raise `ValueError` with the line of what cannot be read."""
    content = path.read_text(encoding="utf-8")
    messages: dict[str, str] = {}
    for entry in _ENTRY.finditer(content):
        key, text, unknown = entry.groups()
        if unknown:
            line = content.count("\n", 0, entry.start()) + 1
            raise ValueError(f'{path}, line {line}: write `msgid "…"`, and `msgstr "…"` on the next line')
        if key:
            messages.setdefault(_unquote(key), _unquote(text))
    # the empty key has the file's header
    messages.pop("", None)
    return messages


def _unquote(strings: str) -> str:
    """Join quoted strings, one on each line. JSON escapes quotes and line breaks as gettext does."""
    quoted = strings.replace('"\n"', "")
    if "\\" in quoted:
        return str(json.loads(quoted, strict=False))
    return quoted[1:-1]
