"""The upgrade rewrites the tables of ratings. What was not anonymous stays as it was, however odd it is."""

import pytest
from sqlalchemy import text

from chassis.migrate import migrate
from tests.support.rating.clock import NOW
from tests.support.rating.nightly_jobs import NIGHT, pass_night
from tests.support.servers.old_schemas import stored_before

LONG = ("𠮷'; -- \\ \" \t\n" * 80)[:1_000]
"""As long as a comment may be, with letters beyond the first 65,536 of Unicode and with what has a meaning in SQL."""

STORED = """
    INSERT INTO places VALUES ('gate', 'civil-affairs', '511602', NULL, '{"en": "Gate"}', '2020-01-01'),
        ('hall', 'civil-affairs', '511602', 'civic-centre', '{}', NULL);

    -- by the first release: without encounters, and one was rated before its invitation came
    INSERT INTO ratings (number, item, department, region, kind, applicant, invited_at, score, comment, channel,
        rated_at, sequence) VALUES
        ('old', 'gone-item', 'gone-department', '000000', '', '', '1970-01-01', 1, :long, NULL, '1970-01-01', 2),
        ('early', 'elderly-card', 'civil-affairs', '511602', 'x', 'one', NULL, 5, '', 'app', '2026-02-28 16:00Z', 1),
        ('unrated', 'elderly-card', 'civil-affairs', '511602', 'x', 'one', '2026-03-01', NULL, NULL, NULL, NULL, 3);

    -- closed, reopened and closed again, and each time rated under a name
    INSERT INTO ratings (number, item, department, region, kind, applicant, invited_at, score, channel, rated_at,
        sequence, counted, about, served_by, hall, reasons, by_default_at) VALUES
        ('twice', 'elderly-card', 'civil-affairs', '511602', 'x', 'two', '2026-01-01', 3, 'web', '2026-01-02', 2, 2,
            'clerk', '王芳', 'civic-centre', '{slow,"a, \\"b\\""}', '2026-01-20');
    INSERT INTO encounters (number, sequence, event, item, department, region, kind, applicant, channel, hall, at,
        is_rated) VALUES
        ('twice', 1, 'case.accepted', 'elderly-card', 'civil-affairs', '511602', 'x', 'two', 'hall', NULL, '2026-01-01',
            true),
        ('twice', 4, 'case.closed', 'elderly-card', 'civil-affairs', '511602', 'x', 'two', 'web', NULL, '2026-01-01',
            true),
        ('twice', 2147483647, 'case.closed', 'elderly-card', 'civil-affairs', '511602', 'x', 'two', 'web', NULL,
            '2026-02-01', true);
    INSERT INTO encounter_ratings VALUES
        ('twice', 1, 1, 'clerk', '王芳', '{}', :long, 'web', '2026-01-01', 3),
        ('twice', 2147483647, 5, 'service', NULL, '{}', NULL, 'app', '2026-02-01', 4);

    -- anonymous ones: at a place, and one that has nothing else left
    INSERT INTO anonymous_ratings VALUES
        ('at-gate', 'hash-1', 1, 'service', '{}', :long, 'civil-affairs', '511602', NULL, NULL, 'gate', '2026-03-01'),
        ('alone', 'hash-2', 2, 'service', '{}', NULL, 'gone-department', '000000', 'gone-item', NULL, NULL,
            '1970-01-01');
    INSERT INTO rating_marks VALUES
        ('mark-1', 'raised', '2026-01-02', 'civil-affairs', '511602', 'elderly-card', NULL, NULL, 'twice', 1, 1, 5),
        ('mark-2', 'burst-of-window', '2026-03-01', 'civil-affairs', '511602', NULL, NULL, 'gate', NULL, NULL, NULL, 1);

    -- messages, one of them merged into another and published, and what followed a rating under a name
    INSERT INTO matters (id, kind, topic, status, region, created_at, changed_at, department, reviewer, item, hall,
        number, asker, is_anonymous, handler, due_on, due_stage, outcome, closed_at, sequence) VALUES
        ('first', 'message', 'question', 'answered', '511602', '1970-01-01', '2026-01-01', 'civil-affairs', NULL, NULL,
            NULL, NULL, 'one', false, 'officer', '9999-12-31', 2, 'answered', '2026-01-02', 9),
        ('merged', 'message', 'question', 'open', '511602', '2026-01-01', '2026-01-01', NULL, NULL, NULL, NULL, NULL,
            NULL, false, NULL, NULL, 0, NULL, NULL, 1),
        ('work', 'rectification', 'rating', 'open', '511602', '2026-01-01', '2026-01-01', 'civil-affairs',
            'market-regulation', 'elderly-card', NULL, 'twice', 'two', false, NULL, '2026-01-09', 1, NULL, NULL, 2);
    INSERT INTO matter_entries VALUES
        ('first', 1, '1970-01-01', 'begin', 'citizen', NULL, 'one', :long),
        ('work', 1, '2026-01-01', 'begin', 'citizen', NULL, NULL, NULL);
    INSERT INTO rectifications VALUES ('work', 'twice/1', 1, '2026-01-01', '{}', 0);
    INSERT INTO messages (id, publication, latitude, longitude, is_handed_on, is_prolonged, merged_into, request_key,
        request) VALUES
        ('first', 'published', -90, 180, true, true, NULL, 'key', ''),
        ('merged', 'wished', NULL, NULL, false, false, 'first', NULL, '');
    INSERT INTO published_messages VALUES
        ('first', 'question', 'civil-affairs', '1970-01-01', '2026-01-01', '[{"text": null}]', '', '2026-01-01');
    INSERT INTO pictures VALUES
        (gen_random_uuid(), NULL, 'part', 9223372036854775807, 'sha', 'first', 1, 0, false),
        (gen_random_uuid(), '2026-03-01', NULL, NULL, NULL, NULL, NULL, NULL, true);

    -- a reminder of a case that nobody knows, and one that was tried very often
    INSERT INTO schedule (name, key, due_at, next_at, attempts, data) VALUES
        ('rating-reminder', 'unknown', '1970-01-01', '2999-01-01', 0, '{}'),
        ('rating-default', 'unrated', '2999-03-09', '2999-03-09', 2147483647, '{}');
    INSERT INTO figures (month, department, region, item, hall, is_anonymous, served, score_1) VALUES
        ('1970-01-01', 'gone-department', '000000', '', '', true, 0, 4611686018427387903),
        ('1970-01-01', 'gone-department', '000000', '', 'a', true, 0, 4611686018427387903),
        ('2026-01-01', 'civil-affairs', '511602', 'elderly-card', '', false, 9223372036854775807, 0);
"""

UNCHANGED_ROWS = {
    "places": "true",
    "ratings": "true",
    "encounters": "true",
    "encounter_ratings": "true",
    "rating_marks": "number IS NOT NULL OR place IS NOT NULL",
    "matters": "true",
    "matter_entries": "true",
    "rectifications": "true",
    "messages": "true",
    "published_messages": "true",
    "pictures": "true",
    "anonymous_ratings": "place IS NOT NULL",
    "schedule": "name IN ('rating-reminder', 'rating-default')",
    "figures": "NOT is_anonymous",
}
"""The rows that have nothing to do with who has rated anonymously, by their table."""
NOT_COMPARED = ("schedule.id", "schedule.correlation_id", "ratings.by_default_at", "ratings.counted")
"""Columns whose values would show who has rated, and `counted`, which a later migration drops."""


@pytest.fixture
def old_database(servers, monkeypatch, tmp_path):
    yield from stored_before("0013", servers, monkeypatch, tmp_path)


def test_what_is_not_anonymous_stays_as_it_was(old_database):
    with old_database.transaction() as session:
        session.execute(text(STORED), {"long": LONG})
    before = content(old_database, columns := known_columns(old_database))
    assert all(before.values())
    migrate("rating")
    assert content(old_database, columns) == before
    # the night also publishes new statistics
    del columns["figures"], before["figures"]
    # processes of the previous version have saved a rating in the meantime, so everything is written once more
    with old_database.transaction() as session:
        session.execute(text("UPDATE anonymous_ratings SET is_detached = false"))
    pass_night(old_database, NOW + NIGHT)
    assert content(old_database, columns) == before


def known_columns(old_database):
    with old_database.transaction() as session:
        found = session.execute(
            text("SELECT table_name, column_name FROM information_schema.columns WHERE table_schema = 'public'")
        ).all()
    return {
        table: [column for name, column in found if name == table and f"{table}.{column}" not in NOT_COMPARED]
        for table in UNCHANGED_ROWS
    }


def content(old_database, columns):
    found = {}
    with old_database.transaction() as session:
        for table, names in columns.items():
            row = ", ".join(f'"{name}"' for name in names)
            statement = text(f"SELECT CAST(ROW({row}) AS text) FROM {table} WHERE {UNCHANGED_ROWS[table]}")  # noqa: S608
            found[table] = sorted(session.execute(statement).scalars())
    return found
