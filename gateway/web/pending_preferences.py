"""Pending preferences: choices that could not be saved with the account are stored in a cookie, so that the next page
saves them."""

from __future__ import annotations

from typing import Final

from fastapi import Request

SAVE_TIMEOUT_SECONDS: Final = 2.0
"""For how many seconds a page waits at most until a choice is saved. The next page tries it again."""


def add_pending(request: Request, cookie: str, choice: str) -> None:
    """Let this request's response set a cookie with a choice that could not be saved."""
    request.state.unsaved = pending_of(request) | {cookie: choice}


def pending_of(request: Request) -> dict[str, str]:
    found: dict[str, str] = getattr(request.state, "unsaved", {})
    return found
