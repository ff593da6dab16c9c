"""What happens to the sample cases of `onehall demo year`.

In the last whole month two things go wrong: a step takes nine days, and a photo is never accepted. The last few days
leave a case in every status. Few are open, and none is an application for a senior card, so the one that somebody files
on the tour stands out.
"""

from __future__ import annotations

from collections.abc import Generator, Iterator
from datetime import date, datetime, timedelta
from itertools import cycle
from typing import Final

from chassis.domain.working_days import WEEKDAYS, add_days, start_of
from chassis.messaging import event_history
from cli.demo import texts
from cli.demo.sample_cases import PHOTO, Casework, SampleCase, Story
from onehall.contracts.correction_reasons import UNREADABLE

MONTHS: Final = 13
"""A year, and before it the month with which its last one is compared."""
ORDINARY: Final = 4
SLOW: Final = {0: 14, 1: 4, 12: 2}
UNREADABLE_PHOTOS: Final = {0: 13, 1: 3, 12: 1}
"""How many cases go wrong. The keys say how many months before the last one they are filed."""
OF_OTHER_ITEMS: Final = {0: 6, 1: 5}
"""Enough for the two months of the leaders' report, which hides fewer than five ratings."""
SLOW_DAYS: Final = 9

PERMIT: Final = "residence-permit"
CARD: Final = "elderly-card"
IMPORTED: Final = ("g511602-94b24f74dc39", "g511603-e98bae66bc0d")
"""Services of two districts, from `guides.csv`. Demos of early releases lack them."""
OTHER_ITEMS: Final = ("sole-trader", *IMPORTED)
"""One for each other department."""

_BLURRED: Final = [{"document": PHOTO, "reason": UNREADABLE}]


class Year:
    """The stories of the year before `today`."""

    def __init__(self, work: Casework, today: date) -> None:
        self._work = work
        self._clerk = work.staff.clerk
        self._today = today
        self._other_items = [item for item in OTHER_ITEMS if item in work.catalogue]
        self._channels = cycle(("web", "app", "hall", "kiosk", "app", "web", "hall"))
        self._scores = cycle((5, 4, 5, 5, 4, 5, 3))

    def play(self) -> list[str]:
        """Return the numbers of the cases."""
        stories = [story for ago in reversed(range(MONTHS)) for story in self._month(ago)]
        return self._work.play([*stories, *self._last_days()])

    def _month(self, ago: int) -> Iterator[Story]:
        month = event_history.after(self._today.replace(day=1), -1 - ago)
        for n in range(ORDINARY):
            yield self._approved((PERMIT, CARD)[n % 2], add_days(WEEKDAYS, month, n), 1)
        for n in range(SLOW.get(ago, 0)):
            yield self._approved(PERMIT, add_days(WEEKDAYS, month, n % 10), SLOW_DAYS)
        for n in range(UNREADABLE_PHOTOS.get(ago, 0)):
            yield self._withdrawn(add_days(WEEKDAYS, month, n % 10))
        for n in range(OF_OTHER_ITEMS.get(ago, 0)):
            for item in self._other_items:
                yield self._approved(item, add_days(WEEKDAYS, month, 1 + 2 * n), 1)

    def _last_days(self) -> Iterator[Story]:
        yield self._lapsed(self._days_ago(18))
        for days in range(4, 9):
            yield self._approved((PERMIT, CARD)[days % 2], self._days_ago(days), 1)
        yield self._reviewed(self._days_ago(5), "claim")
        yield self._decided(self._days_ago(6), "refuse", texts.TOO_SHORT_A_STAY)
        yield self._reviewed(self._days_ago(4), "suspend", texts.HOME_VISIT, reason="inspection")
        yield self._decided(self._days_ago(3), "approve", texts.PERMIT_READY)
        yield self._not_accepted(self._days_ago(5))
        yield self._photo_follows(self._days_ago(2))
        yield self._photo_requested(self._days_ago(1))
        for item in (PERMIT, *self._other_items):
            yield self._submitted(item, self._days_ago(1))

    def _days_ago(self, weekdays: int) -> date:
        earlier = (self._today - timedelta(days=n) for n in range(1, 7 * weekdays))
        return [day for day in earlier if day.weekday() < 5][weekdays - 1]

    def _choose_channel(self, item: str) -> str:
        # an imported service cannot be filed without its documents, and our people have only paper
        return "hall" if item in IMPORTED else next(self._channels)

    def _approved(self, item: str, day: date, days: int) -> Story:
        """Somebody applies, and shows the originals at a counter. They fetch the result, and rate the service."""
        yield _at(day, 9)
        channel = self._choose_channel(item)
        case = self._work.file(item, channel)
        yield _at(day, 14)
        self._work.act(self._clerk, case, "accept", seen=case.documents)
        decided_on = day + timedelta(days=days)
        yield _at(decided_on, 16)
        self._work.act(case.officer, case, "approve")
        fetched_on = add_days(WEEKDAYS, decided_on, 2)
        yield _at(fetched_on, 15)
        self._work.act(self._clerk, case, "deliver", way="counter")
        yield _at(fetched_on, 16)
        # a clerk may not rate for anybody
        self._work.rate(case, next(self._scores), "kiosk" if channel == "hall" else channel)

    def _withdrawn(self, day: date) -> Story:
        """Somebody sends a photo that nobody can recognise. They are asked for another one, and withdraw."""
        yield _at(day, 10)
        case = self._work.file(CARD, "web")
        self._work.hand_in_blurred_photo(case, "web")
        asked_on = add_days(WEEKDAYS, day, 1)
        yield _at(asked_on, 11)
        self._work.act(case.officer, case, "request_correction", missing=_BLURRED)
        yield _at(add_days(WEEKDAYS, asked_on, 3), 20)
        self._work.act(case.person.on("web"), case, "withdraw")

    def _submitted(self, item: str, day: date) -> Story:
        yield _at(day, 17)
        self._work.file(item, self._choose_channel(item))

    def _reviewed(
        self, day: date, action: str, note: str | None = None, **details: object
    ) -> Generator[datetime, None, SampleCase]:
        """An application for a permit is accepted, and on the next day the officer does `action`."""
        yield _at(day, 10)
        case = self._work.file(PERMIT, self._choose_channel(PERMIT))
        yield _at(day, 11)
        self._work.act(self._clerk, case, "accept", seen=case.documents)
        yield _at(add_days(WEEKDAYS, day, 1), 10)
        self._work.act(case.officer, case, action, note, **details)
        return case

    def _decided(self, day: date, action: str, note: str) -> Story:
        case = yield from self._reviewed(day, action, note)
        self._work.inform(case)

    def _not_accepted(self, day: date) -> Story:
        yield _at(day, 11)
        case = self._work.file(PERMIT, "kiosk")
        yield _at(day, 15)
        self._work.act(case.officer, case, "not_accept", texts.NO_PERMIT_NEEDED)
        self._work.inform(case)

    def _photo_requested(self, day: date) -> Story:
        yield _at(day, 9)
        case = self._work.file(PERMIT, "app")
        self._work.hand_in_blurred_photo(case, "app")
        yield _at(day, 16)
        self._work.act(case.officer, case, "request_correction", missing=_BLURRED)
        self._work.inform(case)

    def _photo_follows(self, day: date) -> Story:
        yield _at(day, 10)
        self._accept_without_photo()

    def _lapsed(self, day: date) -> Story:
        """The photo that was to follow never comes."""
        yield _at(day, 10)
        case = self._accept_without_photo()
        # no holiday is so long that the five working days for the photo would still run
        yield _at(add_days(WEEKDAYS, day, 15), 9)
        self._work.run_clock(case)

    def _accept_without_photo(self) -> SampleCase:
        case = self._work.file(PERMIT, "hall", forgotten=[PHOTO])
        missing = [{"document": PHOTO}]
        self._work.act(
            self._clerk, case, "accept_provisionally", texts.BRING_PHOTO, seen=case.documents, missing=missing
        )
        return case


def _at(day: date, hour: int) -> datetime:
    return start_of(day) + timedelta(hours=hour)
