"""`rating` and `notify` follow the city's directory by the events of `cases`, over a real PostgreSQL."""

import json
from datetime import timedelta

import pytest
from sqlalchemy import text

from chassis.domain import city_replica
from chassis.domain.city_replica import CityCopy
from onehall.contracts.envelope import MAX_BYTES, Envelope
from services.cases.city.announcement import announce
from tests.support.gateway.city import make_city, named


@pytest.fixture
def announced(cases_database, rating_database):
    """A function that announces a city, and returns the events as a subscriber reads them."""
    for database, table in ((cases_database, "city_announcement"), (rating_database, "city_copy")):
        with database.transaction() as session:
            session.execute(text(f"DELETE FROM {table}"))  # noqa: S608

    def announced(city, revision, **options):
        with cases_database.transaction() as session:
            announce(session, city, revision, **options)
        with cases_database.transaction() as session:
            bodies = session.execute(text("DELETE FROM outbox RETURNING body")).scalars().all()
        assert all(len(body.encode()) <= MAX_BYTES for body in bodies)
        return [Envelope.from_json(body.encode()).data for body in bodies]

    return announced


def started_after(database, events):
    """Handle these events, and return the copy that a process has when it starts afterwards."""
    for event in events:
        with database.transaction() as session:
            city_replica.save(session, event)
    copy = CityCopy()
    copy.reload(database)
    return copy


def with_halls(region, count=1, **more):
    name = named("𠀀" * 60, english='"Hall"')
    return make_city(halls=[{"code": f"hall-{n}", "region": region, "name": name, **more} for n in range(count)])


def test_the_latest_complete_announcement_counts_in_whatever_order_events_come(announced, rating_database):
    first, second = announced(with_halls("511602", 300), 1), announced(with_halls("511603", 300), 2)
    assert len(second) > 2
    assert started_after(rating_database, first[1:]).places is None
    running = started_after(rating_database, [*second[1:], first[0]])
    assert running.places.region_of("hall-299") == "511602"

    restarted = started_after(rating_database, [second[0], *first, *second])
    running.reload(rating_database)
    assert running.places.region_of("hall-299") == restarted.places.region_of("hall-299") == "511603"
    with rating_database.transaction() as session:
        assert session.execute(text("SELECT count(*) FROM city_copy")).scalar_one() == len(second)


def test_a_city_is_announced_again_only_if_others_need_it(announced):
    [first] = announced(with_halls("511602"), 5)
    assert announced(with_halls("511602", hours=named("9:00")), 6) == [], "no service needs opening hours"
    assert announced(with_halls("511603"), 4) == [], "this replica has not loaded the last change yet"
    [repeated] = announced(with_halls("511602"), 6, repeat_after=timedelta(0))
    assert (repeated.edition > first.edition, repeated.content) == (True, first.content)


def test_the_site_is_announced_without_its_privacy_notice(announced):
    [event] = announced(make_city({"name": named("临江政务"), "privacy_notice": named("…")}), 1)
    assert json.loads(event.content)["site"] == {"name": named("临江政务")}
