"""Anonymous ratings of the previous version are as anonymous as today's, after the upgrade.

The tests save ratings with the statements of that version, which left traces: each rating had a transaction of its own,
with the rectification, a mark at the rated encounter, and the account that was notified of the answer.
"""

import random
import re
import uuid
from concurrent.futures import ThreadPoolExecutor
from datetime import UTC, datetime

import pytest
from sqlalchemy import text

from bench.support.seed_cases import convert_all
from chassis.migrate import migrate
from cli.upgrade.encrypt_ratings import EncryptRatings
from services.rating.domain import RatedCase
from services.rating.encounters import author_access
from services.rating.encounters.anonymous_store import hash_of
from services.rating.store import insert_invitation
from tests.support.factories.encryption_keys import KEY
from tests.support.rating.clock import NOW
from tests.support.rating.nightly_jobs import NIGHT, pass_night
from tests.support.rating.transactions import rating_transaction
from tests.support.servers.old_schemas import stored_before
from tests.support.servers.processes import SLOW, wait_until

NAMES = re.compile(r"(?<!:):([a-z_]+)")
SERVE = (
    """
    INSERT INTO ratings (number, sequence, item, department, region, kind, applicant, invited_at)
    VALUES (:number, 1, :item, 'civil-affairs', '511602', 'x', :person, '2026-03-02')
    """,
    """
    INSERT INTO encounters (number, sequence, event, item, department, region, kind, applicant, channel, hall, at)
    VALUES (:number, 3, 'case.closed', :item, 'civil-affairs', '511602', 'x', :person, 'web', :hall, '2026-03-02')
    """,
    """
    INSERT INTO schedule (name, key, due_at, next_at, data, correlation_id)
    SELECT name, :number, due_at, due_at, data, gen_random_uuid() FROM (VALUES
        ('rating-reminder', CAST('2026-03-09' AS timestamptz), '{"channel": "web"}'),
        ('rating-default', '2026-03-12', '{}')
    ) AS planned (name, due_at, data)
    """,
)
RATE = (
    "UPDATE encounters SET is_rated = true WHERE number = :number",
    "UPDATE ratings SET is_anonymous = true WHERE number = :number",
    "DELETE FROM schedule WHERE key = :number",
    """
    INSERT INTO anonymous_ratings
        (id, score, comment, reasons, about, department, region, month, item, hall, code_hash)
    VALUES (:id, 1, :words, '{}', 'service', 'civil-affairs', '511602', '2026-03-01', :item, :hall, :code_hash)
    """,
    "INSERT INTO anonymous_raters VALUES (:id, :person, :number, 3, '2026-03-03')",
    """
    INSERT INTO matters (id, kind, topic, status, region, created_at, changed_at, department, item, hall, asker,
        is_anonymous, due_stage, sequence, channel)
    VALUES (:work, 'rectification', 'rating', 'open', '511602', '2026-03-01', '2026-03-01', 'civil-affairs', :item,
        :hall, :person, true, 0, 1, 'web')
    """,
    "INSERT INTO matter_entries VALUES (:work, 1, '2026-03-01', 'begin', 'citizen', NULL, NULL, :words)",
    "INSERT INTO rectifications VALUES (:work, :id, 1, '2026-03-01', '{}', 0)",
    """
    INSERT INTO figures AS f (month, department, region, item, hall, channel, is_anonymous, score_1, opened)
    VALUES ('2026-03-01', 'civil-affairs', '511602', :item, coalesce(:hall, ''), 'web', true, 1, 1)
    ON CONFLICT (month, department, region, item, hall, "window", channel, is_anonymous)
    DO UPDATE SET score_1 = f.score_1 + 1, opened = f.opened + 1
    """,
    """
    INSERT INTO outbox (event_id, subject, sequence, routing_key, body, position) VALUES (
        gen_random_uuid(), :work, 1, 'rater.answered',
        json_build_object('data', json_build_object('account', CAST(:person AS text))), :place
    )
    """,
)
"""The SQL statements with which the previous version saved a bad anonymous rating, and the department's answer to
it."""
OF_ALL = ["encounters", "ratings", "schedule", "schedule"]
"""The tables in which everybody has a row whose case was closed, whether they have rated or not."""
OTHERS = 3
WAITING = "pg_stat_activity WHERE datname = current_database() AND wait_event_type = 'Lock'"


def person(index, item, hall=None):
    names = ("number", "person", "id", "words", "code", "work")
    made = {name: f"{name}-{uuid.uuid4()}" for name in names} | {"place": index, "item": item, "hall": hall}
    return made | {"code_hash": hash_of(made["code"])}


@pytest.fixture
def old_database(servers, monkeypatch, tmp_path):
    yield from stored_before("0013", servers, monkeypatch, tmp_path)


@pytest.fixture
def people(old_database):
    """Eight people who have rated anonymously. Seven of them have used the same item, and five of these the same hall.
    The eighth has used an item that nobody else has.

    There are also three people who have not rated.
    """
    served = [person(1 + n, "elderly-card", "civic-centre" if n < 5 else None) for n in range(7)] + [person(8, "rare")]
    # people do not rate in the order in which they were served
    for statements, each_of in ((SERVE, served), (RATE, random.Random(5).sample(served, len(served)))):
        for each in each_of:
            with old_database.transaction() as session:
                for statement in statements:
                    session.execute(text(statement), {name: each[name] for name in NAMES.findall(statement)})
    for index in range(OTHERS):
        serve(old_database, 20 + index)
    return served


def test_migration_waits_for_the_previous_versions_transaction_without_deadlock(old_database, people):
    """The previous version locks `ratings` first and `encounters` last. The upgrade needs both tables."""
    with ThreadPoolExecutor(1) as pool:
        with old_database.transaction() as session:
            session.execute(text("UPDATE ratings SET counted = counted"))
            upgrade = pool.submit(migrate, "rating")
            wait_until("the upgrade waits", lambda: count(old_database, WAITING))
            session.execute(text("UPDATE encounters SET is_rated = is_rated"))
        upgrade.result(SLOW)
    assert count(old_database, "rated_anonymously") == 0
    assert count(old_database, "encounters") == len(people) + OTHERS


def count(old_database, what):
    with old_database.transaction() as session:
        return session.execute(text(f"SELECT count(*) FROM {what}")).scalar_one()  # noqa: S608


def rows(old_database):
    """Return every row of the database as a tuple: its table, the transaction that has written it, and its content."""
    with old_database.transaction() as session:
        tables = "SELECT tablename FROM pg_tables WHERE schemaname = 'public'"
        return [
            (table, *row)
            for table in session.execute(text(tables)).scalars()
            for row in session.execute(text(f"SELECT CAST(xmin AS text), CAST(each AS text) FROM {table} AS each"))  # noqa: S608
        ]


@pytest.mark.attack("an anonymous rating is traced to its author in the database")
def test_nothing_leads_to_who_has_rated_before_the_upgrade(old_database, people):
    migrate("rating")
    found = rows(old_database)
    for each in people:
        own = {each["number"], each["person"]}
        rating = {each["id"], each["words"], each["work"], each["code_hash"]}
        named = [row for row in found if any(name in row[2] for name in own)]
        # only the case, the invitation and the scheduled events name the person, and these rows look the same for
        # everybody
        assert sorted(table for table, _, _ in named) == OF_ALL
        assert not [row for row in named if any(name in row[2] for name in rating)]
    assert len({written for table, written, _ in found if table in ("encounters", "anonymous_ratings", "matters")}) == 1
    with old_database.transaction() as session:
        assert session.execute(text("SELECT count(*) FROM encounters WHERE is_rated")).scalar_one() == 0


def read(old_database, query, **values):
    with old_database.transaction() as session:
        return list(map(tuple, session.execute(text(query), values)))


def serve(old_database, index, **changes):
    """Save the closed case of somebody who does not rate it. `changes` are other values for the row of the
    invitation."""
    served = person(index, "elderly-card")
    with old_database.transaction() as session:
        for statement in SERVE:
            session.execute(text(statement), {name: served[name] for name in NAMES.findall(statement)})
        for name, value in changes.items():
            change = text(f"UPDATE ratings SET {name} = :value WHERE number = :number")  # noqa: S608
            session.execute(change, {"value": value, "number": served["number"]})
    return served


def test_who_has_rated_waits_for_a_reminder_like_everybody(old_database, people):
    """The previous version has cancelled the reminders of people who have rated."""
    migrate("rating")
    planned = "SELECT due_at, next_at, attempts, data, correlation_id FROM schedule WHERE name = :name"
    for name in ("rating-reminder", "rating-default"):
        rows = read(old_database, planned, name=name)
        assert (len(rows), len(set(rows))) == (len(people) + OTHERS, 1)
    # the order of the rows no longer shows who was written first
    order = "SELECT key FROM schedule WHERE name = 'rating-reminder' ORDER BY {}"
    assert len({tuple(read(old_database, order.format(by))) for by in ("id", "key")}) == 2
    keys = [key for (key,) in read(old_database, order.format("id"))]
    assert {each["number"] for each in people} != set(keys[-len(people) :])


def test_raters_appear_counted_by_default_like_everybody(old_database, people):
    day = datetime(2026, 3, 10, tzinfo=UTC)
    for index, invited_at in enumerate(("2026-03-01", "2026-03-03")):
        serve(old_database, 30 + index, by_default_at=day, invited_at=invited_at)
    migrate("rating")
    counted = dict(read(old_database, "SELECT number, by_default_at = invited_at FROM ratings"))
    assert all(counted[each["number"]] for each in people)
    assert list(counted.values()).count(True) == len(people) + 2
    # the statistics count the same number of people, and subtract those who have rated without naming an item
    totals = dict(read(old_database, "SELECT item <> '', sum(by_default) FROM figures GROUP BY 1"))
    assert totals == {True: len(people), False: -len(people)}


def test_who_has_rated_before_the_invitation_is_invited_with_the_first_event(old_database, people):
    """Every subscriber would wait for the first event if another one had a later sequence."""
    early = people[0]["number"]
    with old_database.transaction() as session:
        session.execute(text("UPDATE ratings SET invited_at = NULL WHERE number = :number"), {"number": early})
    migrate("rating")
    with old_database.transaction() as session:
        case = RatedCase(early, "elderly-card", "civil-affairs", "511602", "x", people[0]["person"])
        assert insert_invitation(session, case, NOW) == 1


def test_planner_statistics_contain_no_names(old_database, people):
    with old_database.transaction() as session:
        session.execute(text("ANALYZE"))
    samples = """
        SELECT tablename FROM pg_stats WHERE schemaname = 'public'
        AND concat(CAST(most_common_vals AS text), CAST(histogram_bounds AS text)) LIKE '%person-%'
    """
    assert {"anonymous_raters", "matters"} < {table for (table,) in read(old_database, samples)}
    migrate("rating")
    assert {table for (table,) in read(old_database, samples)} == {"encounters", "ratings"}
    late = [person(30 + index, "elderly-card") for index in range(3)]
    for each in late:
        for statement in (*SERVE, *RATE):
            with old_database.transaction() as session:
                session.execute(text(statement), {name: each[name] for name in NAMES.findall(statement)})
    with old_database.transaction() as session:
        session.execute(text("ANALYZE anonymous_raters"))
    assert {table for (table,) in read(old_database, samples)} == {"encounters", "ratings"}


def test_migrated_ratings_keep_only_common_attributes(old_database, people):
    migrate("rating")
    with old_database.transaction() as session:
        stored = session.execute(text("SELECT comment, item, hall FROM anonymous_ratings")).all()
        work = session.execute(text("SELECT item, hall FROM matters")).all()
    expected = {(each["words"], each["item"] if each["item"] != "rare" else None, each["hall"]) for each in people}
    assert set(map(tuple, stored)) == expected
    assert sorted(map(str, work)) == sorted(str(row[1:]) for row in map(tuple, stored))
    convert_all(EncryptRatings(old_database, {"ONEHALL_RATING_KEY": KEY}))
    for each in people:
        with old_database.transaction() as session:
            assert (
                author_access.get_rating_by_code(rating_transaction(session), each["code"])["comment"] == each["words"]
            )


def test_next_statistics_snapshot_includes_all_migrated_ratings(old_database, people):
    migrate("rating")
    counted = text("SELECT coalesce(sum(score_1), 0), coalesce(sum(opened), 0) FROM figures")
    with old_database.transaction() as session:
        assert tuple(session.execute(counted).one()) == (0, 0)
    pass_night(old_database, NOW + NIGHT)
    with old_database.transaction() as session:
        assert tuple(session.execute(counted).one()) == (8, 8)


def test_ratings_written_during_the_rolling_upgrade_are_detached_in_the_first_night(old_database, people):
    migrate("rating")
    late = person(9, "elderly-card")
    for statement in (*SERVE, *RATE):
        with old_database.transaction() as session:
            session.execute(text(statement), {name: late[name] for name in NAMES.findall(statement)})
    pass_night(old_database, NOW + NIGHT)
    assert sorted(table for table, _, row in rows(old_database) if late["number"] in row) == OF_ALL
    with old_database.transaction() as session:
        halls = session.execute(text("SELECT count(*) FROM anonymous_ratings WHERE hall = 'civic-centre'")).scalar_one()
    assert halls == 5
