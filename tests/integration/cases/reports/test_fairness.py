"""Who fares worse is counted from published decisions, once for each case, and only as sums."""

from datetime import timedelta

import pytest
from sqlalchemy import text

from services.cases.core.store import load_case
from services.cases.reports.fairness import store
from tests.support.cases.staff_actions import act_as_staff
from tests.support.cases.statistics import NOW, CountedDepartment
from tests.support.cases.transactions import transaction

PRESENT = (NOW + timedelta(days=40)).date().replace(day=1)


class Hall(CountedDepartment):
    def __init__(self, session):
        super().__init__(session)
        session.execute(text("UPDATE fairness_counted SET position = :start"), {"start": self.position})

    def decide(self, *actions):
        number = self.file(NOW - timedelta(days=4))
        for action in ("accept", *actions):
            read = [load_case(self.session, number).sequence]
            note = "because" if action in ("refuse", "reopen") else None
            act_as_staff(
                transaction(self.session, self.handler(number), now=NOW), number, action, note=note, versions=read
            )
        return number

    def count_people(self):
        self.publish()
        while store.count_batch(transaction(self.session, now=NOW)):
            pass

    def sums(self, present=PRESENT):
        period = {"since": NOW.date().replace(day=1), "until": PRESENT, "item": None, "area": None}
        return store.load(self.session, period | {"department": self.name}, present)


@pytest.fixture
def hall(cases_database):
    with cases_database.transaction() as session:
        yield Hall(session)
        session.rollback()


def test_each_decided_case_counts_once_in_each_of_its_groups(hall):
    hall.decide("approve")
    hall.decide("refuse")
    hall.file()
    hall.count_people()
    hall.count_people()
    groups = {(trait, value): sums for _, trait, value, sums in hall.sums()}
    assert {trait for trait, _ in groups} == {"age", "document"}
    assert {(sums.decided, sums.refused, sums.corrected, sums.at_counter, sums.days) for sums in groups.values()} == {
        (2, 1, 0, 0, 8)
    }


def test_a_reopened_case_counts_as_it_was_first_decided(hall):
    hall.decide("refuse", "reopen", "approve")
    hall.count_people()
    assert {(sums.decided, sums.refused) for *_, sums in hall.sums()} == {(1, 1)}


def test_the_present_month_is_not_shown(hall):
    hall.decide("approve")
    hall.count_people()
    assert hall.sums(NOW.date().replace(day=1)) == []


def test_deleted_sums_are_rebuilt_by_counting_again(hall):
    hall.decide("approve")
    hall.count_people()
    before = hall.sums()
    store.forget(hall.session)
    assert hall.sums() == []
    hall.count_people()
    assert hall.sums() == before
