"""What stands in place of a typed text that cannot be shown. Typed texts are never translated, so each placeholder has
both languages. API clients may compare with them."""

from __future__ import annotations

from typing import Final

UNREADABLE: Final = "[内容无法读取 / This text cannot be read]"
ERASED: Final = "[内容已清除 / This text was erased]"


def drop_placeholder(text: str | None) -> str | None:
    """Return None for a placeholder, which a new document or message must not quote as somebody's words."""
    return None if text in (UNREADABLE, ERASED) else text
