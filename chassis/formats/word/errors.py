"""Why a blank cannot be read."""

from __future__ import annotations

from typing import Final

REASONS: Final = ("damaged", "encrypted", "unsafe", "too-large", "empty", "spreadsheet", "pdf", "save-as", "not-word")


class BlankUnreadable(Exception):
    """The text `blank-unreadable.<reason>` says what to do."""

    def __init__(self, reason: str) -> None:
        super().__init__(reason)
        self.reason = reason
