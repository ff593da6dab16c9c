"""Keeps a new rating's code in an encrypted cookie, so that reloading the page of thanks does not lose it.

The code opens the rating, and the next person may use the same browser. So the cookie is valid for only ten minutes,
and opening a form for a rating deletes it.
"""

from __future__ import annotations

import hashlib
import json
from collections.abc import Mapping
from dataclasses import asdict, dataclass
from typing import Any, Final

from starlette.responses import Response

from chassis.util import clock
from gateway.web.page import Page

COOKIE: Final = "onehall_rated"
SECONDS: Final = 600


@dataclass(frozen=True, slots=True)
class RecentRating:
    """What the page of thanks shows. `key` says of which rating, and `until` is the timestamp at which it expires."""

    key: str
    until: float
    code: str | None
    is_good: bool
    answer_by: str | None
    held: str | None

    @classmethod
    def from_response(cls, key: str, given: Mapping[str, Any]) -> RecentRating:
        is_good = given.get("score", 0) > 3
        until = clock.timestamp() + SECONDS
        return cls(key, until, given.get("code"), is_good, given.get("answer_by"), given.get("held"))

    @property
    def seconds_left(self) -> int:
        return max(0, int(self.until - clock.timestamp()))


def make_key(number: str, encounter: int, payload: Mapping[str, Any]) -> str:
    """Return a key that is the same only if the same form is sent again. Pictures get new ids then."""
    content = dict(payload)
    content.pop("pictures", None)
    return hashlib.sha256(json.dumps([number, encounter, content]).encode()).hexdigest()


def remember(page: Page, response: Response, recent: RecentRating) -> None:
    if recent.code and page.channel.is_own_device:
        page.cookies.set(response, COOKIE, page.state.ciphers.rating.close(asdict(recent)), SECONDS)


def recall(page: Page, key: str) -> RecentRating | None:
    content = page.state.ciphers.rating.open(page.cookies.read(page.request, COOKIE))
    if content is None:
        return None
    recent = RecentRating(**content)
    if recent.key != key or not recent.seconds_left:
        return None
    return recent


def forget(page: Page, response: Response) -> None:
    if page.cookies.read(page.request, COOKIE):
        page.cookies.delete(response, COOKIE)
