"""The dates of the sample year fit whichever day the demo starts on."""

from datetime import date, timedelta

import pytest

from chassis.domain.calendars import published
from chassis.domain.working_days import add_days, day_of
from cli.demo.sample_cases import REGION, SampleCase, Staff
from cli.demo.sample_ratings import BAD_SCORE
from cli.demo.sample_stories import LATE, Year


class FakeCasework:
    """Records the days of each story, and which stories end with a bad rating."""

    def __init__(self):
        self.calendar = published(None).of(REGION)
        self.staff = Staff(None, {})
        self.stories = []
        self.badly_rated = []

    def play(self, stories):
        for story in stories:
            self.stories.append([])
            self.stories[-1].extend(map(day_of, story))

    def rate(self, _case, score, _channel):
        if score == BAD_SCORE:
            self.badly_rated.append(self.stories[-1])

    def __getattr__(self, _action):
        return lambda *_, **__: SampleCase("1", None, self, None, [])


@pytest.mark.parametrize("month", range(1, 13))
@pytest.mark.parametrize("day", [1, 8, 24])
def test_all_is_in_the_past_and_last_month_has_its_late_cases(month, day):
    today = date(2026, month, day)
    work = FakeCasework()
    Year(work, today).play()

    assert max(map(max, work.stories)) < today
    last_month = (today.replace(day=1) - timedelta(days=1)).month
    late = [
        decided
        for _, accepted, decided, _, rated in work.badly_rated
        if decided > add_days(work.calendar, accepted, 2) and decided.month == rated.month == last_month
    ]
    assert len(late) == LATE[0]
