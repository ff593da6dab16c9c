"""What happens to the sample cases of `onehall demo year`.

In the last whole month three things go wrong: a step takes nine days, a photo is never accepted, and one department
decides late and is rated badly. The last few days leave a case in every status, and those of `sample_worklist`.
"""

from __future__ import annotations

from collections.abc import Generator, Iterator
from datetime import date, datetime, timedelta
from itertools import cycle
from typing import Final

from chassis.domain.working_days import WEEKDAYS, add_days, start_of
from chassis.messaging import event_history
from cli.demo import sample_worklist, texts
from cli.demo.sample_applications import PHOTO
from cli.demo.sample_cases import Casework, Request, SampleCase, Story
from cli.demo.sample_ratings import BAD_SCORE
from cli.demo.sample_worklist import CARD, MEALS, OUTPATIENT, PERMIT, PERSONNEL_FILE, SOLE_TRADER
from onehall.contracts.correction_reasons import UNREADABLE

MONTHS: Final = 13
"""A year, and before it the month with which its last one is compared."""
ORDINARY: Final = (0, 24, 28, 21, 15, 11, 9, 8, 5, 5, 5, 5, 1)
"""How many cases go well in each month, the last one first. The stories below fill the last month with some 60 cases,
so these grow towards that number, as on a platform that people are just finding."""
ORDINARY_ITEMS: Final = (PERMIT, CARD, SOLE_TRADER, MEALS, SOLE_TRADER, MEALS)
"""They need no specimens, which take time to draw. Each of the 80 people applies for an item once, and the other
stories use up many permits and cards."""
SLOW: Final = {0: 14, 1: 4, 12: 2}
LATE: Final = {0: 15, 1: 1, 5: 1, 8: 1, 9: 1}
UNREADABLE_PHOTOS: Final = {0: 13, 1: 3, 12: 1}
"""How many cases go wrong. The keys say how many months before the last one they are filed."""
OF_OTHER_ITEMS: Final = {0: 5, 1: 2}
"""The public statistics hide fewer than five ratings."""
SLOW_DAYS: Final = 9
LATE_WORKING_DAYS: Final = 5

OTHER_ITEMS: Final = (SOLE_TRADER, OUTPATIENT, PERSONNEL_FILE, MEALS)
"""One for each department. Demos of early releases lack some."""
FROM_GUIDES: Final = (OUTPATIENT, PERSONNEL_FILE)
"""These need uploads, and their drafts may ask the officer for an amount."""

_BLURRED: Final = [{"document": PHOTO, "reason": UNREADABLE}]


class Year:
    """The stories of the year before `today`."""

    def __init__(self, work: Casework, today: date) -> None:
        self._work = work
        self._clerk = work.staff.clerk
        self._today = today
        self._other_items = [item for item in OTHER_ITEMS if work.can_file(item)]
        self._channels = cycle(("web", "app", "hall", "kiosk", "app", "web", "hall"))
        self._scores = cycle((5, 4, 5, 5, 4, 5, 3))

    def play(self) -> list[str]:
        """Return the numbers of the cases."""
        stories = [story for ago in reversed(range(MONTHS)) for story in self._month(ago)]
        return self._work.play([*stories, *self._last_days()])

    def _month(self, ago: int) -> Iterator[Story]:
        month = event_history.after(self._today.replace(day=1), -1 - ago)
        for n in range(ORDINARY[ago]):
            item = ORDINARY_ITEMS[n % len(ORDINARY_ITEMS)]
            if self._work.can_file(item):
                # These are not rated, which takes time: each month has the ratings of `sample_help_desks`.
                yield self._delivered(item, add_days(WEEKDAYS, month, n % 10), 1)
        for n in range(SLOW.get(ago, 0)):
            yield self._approved(PERMIT, add_days(WEEKDAYS, month, n % 10), SLOW_DAYS)
        for n in range(UNREADABLE_PHOTOS.get(ago, 0)):
            yield self._withdrawn(add_days(WEEKDAYS, month, n % 10))
        for item in self._other_items:
            for n in range(OF_OTHER_ITEMS.get(ago, 0)):
                yield self._approved(item, add_days(WEEKDAYS, month, 1 + n), 1)
        if PERSONNEL_FILE in self._other_items:
            for n in range(LATE.get(ago, 0)):
                # a holiday must not make these punctual
                day = add_days(self._work.calendar, month, n % 4)
                decided_on = add_days(self._work.calendar, day, LATE_WORKING_DAYS)
                yield self._approved(PERSONNEL_FILE, day, (decided_on - day).days, BAD_SCORE)

    def _last_days(self) -> Iterator[Story]:
        yield self._lapsed(self._days_ago(18))
        yield self._approved(PERMIT, self._days_ago(4), 1, BAD_SCORE)
        for days in range(5, 9):
            yield self._approved((PERMIT, CARD)[days % 2], self._days_ago(days), 1)
        yield self._reviewed(self._days_ago(3), "claim")
        yield self._decided(self._days_ago(6), "refuse", texts.TOO_SHORT_A_STAY)
        yield self._reviewed(self._days_ago(4), "suspend", texts.HOME_VISIT, reason="inspection")
        yield self._decided(self._days_ago(3), "approve", texts.PERMIT_READY)
        yield self._not_accepted(self._days_ago(5))
        yield self._photo_follows(self._days_ago(2))
        yield self._photo_requested(self._days_ago(1))
        yield from sample_worklist.list_stories(self._work, self._today)

    def _days_ago(self, weekdays: int) -> date:
        earlier = (self._today - timedelta(days=n) for n in range(1, 7 * weekdays))
        return [day for day in earlier if day.weekday() < 5][weekdays - 1]

    def _file(self, item: str) -> SampleCase:
        """Drawing specimens takes time, so a closed case has them only if it could not be filed without."""
        channel = "app" if item == MEALS else next(self._channels)
        if item in FROM_GUIDES and channel != "hall":
            return self._work.file_with_specimens(Request(item, channel))
        return self._work.file(item, channel)

    def _approved(self, item: str, day: date, days: int, score: int | None = None) -> Story:
        """Somebody gets their result, and rates the service."""
        case = yield from self._delivered(item, day, days)
        yield _at(_find_day_of_fetching(day, days), 16)
        # Small groups of ratings wait until their month is complete. With one channel, the groups are large enough.
        self._work.rate(case, score or next(self._scores), "kiosk")

    def _delivered(self, item: str, day: date, days: int) -> Generator[datetime, None, SampleCase]:
        """Somebody applies, shows the originals at a counter, and fetches the result, which takes `days` to decide."""
        yield _at(day, 9)
        case = self._file(item)
        yield _at(day, 14)
        self._work.act(self._clerk, case, "accept", seen=case.documents)
        yield _at(day + timedelta(days=days), 16)
        if days > 1:
            self._work.run_clock(case)
        if item in FROM_GUIDES or item == MEALS:
            self._work.approve_draft(case)
        else:
            self._work.approve(case)
        yield _at(_find_day_of_fetching(day, days), 15)
        self._work.act(self._clerk, case, "deliver", way="counter")
        return case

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

    def _reviewed(
        self, day: date, action: str, note: str | None = None, **details: object
    ) -> Generator[datetime, None, SampleCase]:
        """An application for a permit is accepted, and on the next day the officer does `action`."""
        yield _at(day, 10)
        case = self._work.file_with_specimens(Request(PERMIT, next(self._channels)))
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
        case = self._work.file_with_specimens(Request(PERMIT, "app", forgotten=[PHOTO]))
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
        case = self._work.file_with_specimens(Request(PERMIT, "hall", forgotten=[PHOTO]))
        missing = [{"document": PHOTO}]
        self._work.act(
            self._clerk, case, "accept_provisionally", texts.BRING_PHOTO, seen=case.documents, missing=missing
        )
        return case


def _find_day_of_fetching(filed_on: date, days: int) -> date:
    return add_days(WEEKDAYS, filed_on + timedelta(days=days), 2)


def _at(day: date, hour: int) -> datetime:
    return start_of(day) + timedelta(hours=hour)
