"""Makes the booking that routes name."""

from __future__ import annotations

import re
from datetime import UTC, datetime, timedelta

from tests.access_matrix.callers import Caller
from tests.access_matrix.objects import Parameters


class BookingObjects:
    def __init__(self, citizen: Caller) -> None:
        self._browser = citizen.browser

    def booking(self) -> Parameters:
        """An account has one booking in a line, so each call returns the same one."""
        url, day = "/items/residence-permit/book", datetime.now(UTC).date() + timedelta(days=3)
        choice = {"hall": "civic-centre", "starts_at": f"{day}T09:00:00+08:00"}
        self._browser.post(url, data=choice)
        return {"booking": re.findall(r'href="/bookings/([\w-]+)"', self._browser.get("/bookings").text)[0]}
