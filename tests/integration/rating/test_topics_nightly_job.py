"""Feedback is grouped into topics at night, without their names. If that fails, the groups of the night before stay."""

from contextlib import contextmanager
from datetime import date, datetime, timedelta

import pytest
from sqlalchemy import text

from chassis.domain.masking import Masked
from onehall.contracts.errors import ServiceUnavailable
from services.rating.topics import nightly_job, queries
from tests.support.rating.texts import decrypt_all, reveal
from tests.support.rating.topics import Office
from tests.support.rating.transactions import rating_transaction


def morning(day):
    """Return nine o'clock on a day. Each test has days of its own, because a connection remembers whose turn it was."""
    return datetime.fromisoformat(f"{day}T09:00+08:00")


class Nights(Office):
    """An office whose nights pass."""

    def __init__(self, database):
        super().__init__(database)
        with database.transaction() as session:
            session.execute(text("DELETE FROM said_months"))
            session.execute(text("DELETE FROM recently"))

    def pass_night(self, now):
        @contextmanager
        def opened():
            with self.database.transaction() as session:
                yield rating_transaction(session, now=now)

        nightly_job.group_due(opened, lambda function, *arguments: function(*arguments))

    def months(self):
        with self.database.transaction() as session:
            rows = session.execute(text("SELECT month, as_of FROM said_months"))
            return {row.month: row.as_of for row in rows}

    def heard(self):
        return self.call(self.supervisor, queries.get_said, "2026-03")


@pytest.fixture
def nights(rating_database):
    return Nights(rating_database)


@pytest.mark.attack("the summary of common topics reveals who wrote a comment")
def test_names_are_masked(nights):
    for number in range(5):
        nights.write(f"我叫王建国，电话1380013800{number}。大厅门口停车太难了！")
    nights.pass_night(morning("2026-03-10"))
    (parking,) = nights.heard()["groups"]
    assert parking["people"] == 5
    assert parking["sentences"] == ["大厅门口停车太难了！"]
    with nights.database.transaction() as session:
        rows = session.execute(text("SELECT CAST(said_groups AS text) FROM said_groups")).scalars().all()
        contents = decrypt_all(session)
    rows = [reveal(row, contents) for row in rows]
    assert not [row for row in rows if "建国" in row or "13800" in row]


def test_the_first_night_groups_a_year_and_the_next_ones_what_is_not_over(nights):
    now = morning("2031-03-10")
    nights.pass_night(now)
    assert (len(nights.months()), min(nights.months())) == (13, date(2030, 3, 1))
    assert set(nights.months().values()) == {date(2031, 3, 10)}
    # before four in the morning, it is still the night before
    for hours, as_of in ((18, 10), (20, 11)):
        nights.pass_night(now + timedelta(hours=hours))
        assert nights.months()[date(2031, 3, 1)] == date(2031, 3, as_of)
    assert nights.months()[date(2031, 2, 1)] == date(2031, 3, 10)


def test_a_month_is_grouped_until_nobody_can_change_its_ratings(nights):
    for day in range(5):
        nights.pass_night(morning("2032-03-31") + timedelta(days=day))
    assert nights.months()[date(2032, 3, 1)] == date(2032, 4, 3)


def test_missed_nights_are_caught_up(nights):
    for day in ("2033-03-10", "2033-04-19"):
        nights.pass_night(morning(day))
    assert nights.months()[date(2033, 3, 1)] == date(2033, 4, 19)


def test_without_masking_the_groups_of_the_night_before_stay(nights, monkeypatch):
    for _ in range(5):
        nights.write("停车太难")
    now = morning("2026-03-20")
    nights.pass_night(now)
    before = nights.heard()

    def fail(texts):
        raise ServiceUnavailable("masking")

    with monkeypatch.context() as broken:
        broken.setattr(nightly_job, "mask", fail)
        nights.write("停车太难")
        with pytest.raises(ServiceUnavailable):
            nights.pass_night(now + timedelta(days=1))
        assert nights.heard() == before
        # it is not retried at once
        nights.pass_night(now + timedelta(days=1, minutes=10))
    nights.pass_night(now + timedelta(days=1, minutes=40))
    assert (nights.heard()["as_of"], nights.heard()["groups"][0]["people"]) == ("2026-03-21", 6)


def test_texts_are_masked_in_batches(nights, monkeypatch):
    """A process has two minutes for its texts. So many texts must not be given to a single one, or they would never be
    grouped."""
    batch_sizes = []

    def mask(texts):
        batch_sizes.append(len(texts))
        return [Masked(text.replace("王建国", "**"), ()) for text in texts]

    monkeypatch.setattr(nightly_job, "mask", mask)
    monkeypatch.setattr(nightly_job, "TEXTS_AT_ONCE", 4)
    for number in range(9):
        nights.write(f"王建国说停车太难，这是第{number}次")
    nights.pass_night(morning("2026-03-25"))
    assert max(batch_sizes) == 4
    (parking,) = nights.heard()["groups"]
    assert parking["people"] == 9
    assert all(sentence.startswith("**说停车") for sentence in parking["sentences"])
