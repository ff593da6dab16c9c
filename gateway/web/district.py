"""The visitor's district, which decides the item that they get of a service in several districts.

A link with `?district=CODE` chooses it, and a cookie remembers it. A counter or kiosk begins with the region of its
hall. A choice that is made there lasts for one session, so the next person never inherits it.
"""

from __future__ import annotations

import hashlib
import re
from collections.abc import Mapping
from functools import cached_property
from typing import Any, Final

from fastapi import Request
from starlette.responses import Response

from gateway import city
from gateway.auth.channels import KIOSK_CHANNEL, Channel
from gateway.auth.sessions import DISTRICT, KIOSK_HALL, LANGUAGE_SECONDS, SESSION_DISTRICT, Visitor
from gateway.web.state import get_state
from onehall.contracts.regions import nearest

ALL: Final = "all"
_REGION: Final = re.compile("[0-9]{6,12}")


class District:
    """`mandated` is the one item for which the visitor may act for somebody."""

    def __init__(self, request: Request, channel: Channel, visitor: Visitor | None, mandated: str | None) -> None:
        self._request, self._channel, self._visitor, self._mandated = request, channel, visitor, mandated
        self._cookies = get_state(request).cookies

    @cached_property
    def code(self) -> str:
        """The code of the region, or an empty string if it is not known."""
        code = self._requested() or self._remembered() or self._of_hall()
        return "" if code == ALL else code

    @property
    def is_changing(self) -> bool:
        """Whether the visitor has left a form to choose another district."""
        return "choose" in self._request.query_params

    def is_settled(self, item: Mapping[str, Any]) -> bool:
        """Return whether the visitor may begin an application for this item without being asked for their district."""
        regions = [each["region"] for each in item.get("siblings", ())]
        return not regions or item["code"] == self._mandated or nearest(regions, self.code) == item["region"]

    def is_outside(self, region: str | None) -> bool:
        """Return whether the visitor's district is known, and is no part of this region."""
        return bool(self.code and region and nearest([region], self.code) is None)

    def remember(self, response: Response) -> None:
        chosen = self._requested()
        if chosen and self._channel.is_own_device:
            self._cookies.set(response, DISTRICT, chosen, LANGUAGE_SECONDS)
        elif chosen and self._visitor:
            self._cookies.set(response, SESSION_DISTRICT, f"{chosen}.{_session_of(self._visitor)}")

    def _requested(self) -> str:
        return _valid(self._request.query_params.get("district"))

    def _remembered(self) -> str:
        if self._channel.is_own_device:
            return _valid(self._cookies.read(self._request, DISTRICT))
        chosen, _, session = (self._cookies.read(self._request, SESSION_DISTRICT) or "").partition(".")
        return _valid(chosen) if self._visitor and session == _session_of(self._visitor) else ""

    def _of_hall(self) -> str:
        if self._channel is KIOSK_CHANNEL:
            code = self._cookies.read(self._request, KIOSK_HALL)
        else:
            code = self._visitor.actor.counter if self._visitor else None
        return hall["region"] if (hall := city.current().hall(code)) else ""


def is_region_code(text: str) -> bool:
    return _REGION.fullmatch(text) is not None


def _valid(choice: str | None) -> str:
    return choice if choice and (choice == ALL or is_region_code(choice)) else ""


def _session_of(visitor: Visitor) -> str:
    return hashlib.sha256(f"onehall.district.{visitor.secret}".encode()).hexdigest()[:16]
