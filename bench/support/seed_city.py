"""Seeds the four databases of a demo with one year of a city: each person has an account and has filed one case.

A city can grow: only the people who are missing are added. What only those people could read, who never sign in, has
placeholders instead of encrypted content. The hashes of the seeded access log do not verify, and the seeded attachments
have no files.
"""

# ruff: noqa: S608 - the names are our own

from __future__ import annotations

import json
import os
import uuid
from collections.abc import Iterable, Mapping
from contextlib import closing
from dataclasses import asdict
from typing import Final
from unittest.mock import patch

import psycopg2
from sqlalchemy import text

from bench import citizen_pages
from bench.support import seed_cases
from chassis.db.database import Database
from cli.common.identity_context import cipher
from cli.local.platform import Platform
from services.cases.core.encryption import ciphers_of
from services.cases.core.external_cases.domain import Content
from services.identity.core.audit_log import hash_chain
from services.identity.core.audit_log import store as access_log
from services.identity.core.audit_log.domain import Link
from tests.support.servers.processes import wait_until

DAYS: Final = 365
_RESULTS_A_BATCH: Final = 2_000

# The same departments and services as in `seed_cases`, the newest last.
_PEOPLE: Final = f"""
    generate_series(%(first)s, %(end)s) AS n CROSS JOIN LATERAL (
        SELECT 'applicant-' || n AS person, '19990101' || lpad(n::text, 10, '0') AS number,
            now() - (%(end)s - n)::float / %(end)s * interval '{DAYS} days' AS at,
            CASE n / 3 %% 10 WHEN 0 THEN 'civil-affairs' ELSE 'department-' || n / 3 %% 10 END AS department,
            CASE n / 3 %% 10 WHEN 0 THEN (%(items)s::text[])[1 + n %% 2]
                ELSE 'item-' || n / 3 %% 10 || '-' || n %% 40 END AS item,
            (ARRAY['web', 'app', 'hall', 'kiosk'])[1 + n / 7 %% 4] AS channel,
            CAST(lpad(to_hex(n), 32, '0') AS uuid) AS id
    ) AS seeded
"""
_COUNT_PEOPLE: Final = "SELECT count(*) FROM accounts WHERE starts_with(subject, 'applicant-')"
_IDENTITY: Final = (
    f"""
    INSERT INTO accounts (subject, username, name, locale, roles, department, sequence, registered_at)
    SELECT person, person, '市民' || n, 'zh-Hans', CASE WHEN n %% 1000 = 0 THEN '{{officer}}' ELSE '{{}}' END::text[],
        CASE WHEN n %% 1000 = 0 THEN department END, 1, at
    FROM {_PEOPLE}
    """,
    f"INSERT INTO assurance_changes (subject, level, method, at) SELECT person, 2, 'counter', at FROM {_PEOPLE}",
    f"""
    INSERT INTO upstream_links (upstream, their_subject, subject, linked_at, used_at)
    SELECT name, md5(person), person, at, at FROM {_PEOPLE}, (SELECT name FROM upstreams ORDER BY name LIMIT 1) AS first
    """,
)
_ACCESS_LOG: Final = f"""
    INSERT INTO access_log (id, at, account, viewer, client, role, department, channel, what, number, purpose, position,
        hash)
    SELECT id, at, CASE WHEN n %% (%(end)s / 200) = 0 THEN %(citizen)s ELSE person END,
        CASE WHEN n %% 50 = 0 THEN %(officer)s ELSE 'officer-' || n %% 500 END, 'web', 'officer', department, 'web',
        'case', number, 'handling', %(position)s + n - %(first)s + 1, sha256(uuid_send(id))
    FROM {_PEOPLE}
"""
_NOTIFY: Final = (
    f"""
    INSERT INTO messages (id, event_id, event, recipient, number, item, at, read_at, department)
    SELECT id, id, 'case.submitted', CASE WHEN n %% (%(end)s / 200) = 0 THEN %(citizen)s ELSE person END, number, item,
        at, CASE WHEN n %% 3 > 0 THEN at END, department
    FROM {_PEOPLE}
    """,
    f"""
    INSERT INTO deliveries (id, event_id, event, recipient, channel, number, item, status, attempts, created_at,
        next_attempt_at, sent_at, department)
    SELECT id, id, 'case.submitted', person, 'mail', number, item, 'sent', 1, at, at, at, department
    FROM {_PEOPLE} WHERE at > now() - interval '90 days'
    """,
)
# One person in three rates. One in a hundred rates badly, and as many write a message.
_RATINGS: Final = (
    f"""
    INSERT INTO encounters (number, sequence, event, item, department, region, kind, applicant, channel, at, is_rated,
        kept_at, responsible, township)
    SELECT number, 4, 'case.closed', item, department, '511602', 'public-service', person, channel, at, n %% 3 = 0, at,
        department, '-'
    FROM {_PEOPLE}
    """,
    f"""
    INSERT INTO ratings (number, item, department, region, kind, applicant, invited_at, score, channel, rated_at,
        sequence, responsible, township)
    SELECT number, item, department, '511602', 'public-service', person, at, 5 - n / 11 %% 7 %% 5, channel, at, 2,
        department, '-'
    FROM {_PEOPLE} WHERE n %% 3 = 0
    """,
    f"""
    INSERT INTO figures AS known (month, department, region, item, channel, served, score_1, score_4, score_5)
    SELECT date_trunc('month', at), department, '511602', item, channel, count(*),
        count(*) FILTER (WHERE n %% 101 = 0), count(*) / 9, count(*) / 4
    FROM {_PEOPLE} GROUP BY 1, 2, 3, 4, 5
    ON CONFLICT (month, department, region, item, hall, "window", channel, is_anonymous) DO UPDATE
    SET served = known.served + excluded.served, score_1 = known.score_1 + excluded.score_1,
        score_4 = known.score_4 + excluded.score_4, score_5 = known.score_5 + excluded.score_5
    """,
)
_MATTERS: Final = (
    f"""
    WITH added AS (
        INSERT INTO matters (id, kind, topic, status, region, created_at, changed_at, department, item, number, asker,
            is_anonymous, due_on, due_stage, outcome, closed_at, sequence, channel, township)
        SELECT 'seed-' || lpad(n::text, 9, '0'), sample.kind, sample.topic,
            CASE WHEN is_open THEN 'open' ELSE 'closed' END, '511602', at, at, seeded.department,
            CASE sample.kind WHEN 'rectification' THEN seeded.item END,
            CASE sample.kind WHEN 'rectification' THEN seeded.number END, person, false,
            CASE WHEN is_open THEN current_date + 5 END, 0, CASE WHEN NOT is_open THEN 'silence' END,
            CASE WHEN NOT is_open THEN at END, 1, seeded.channel, '-'
        FROM {_PEOPLE} CROSS JOIN LATERAL (SELECT at > now() - interval '10 days' AS is_open) AS aged
        JOIN (VALUES (0, 'rectification', 'rating'), (1, 'message', 'suggestion')) AS sample (rest, kind, topic)
            ON n %% 101 = rest
        RETURNING id, kind, created_at, department, number
    ), rectified AS (
        INSERT INTO rectifications (id, opinion, score, month, reasons, told)
        SELECT id, number, 1, date_trunc('month', created_at), '{{}}', 0 FROM added WHERE kind = 'rectification'
    ), written AS (
        INSERT INTO messages (id, publication, is_handed_on, is_prolonged)
        SELECT id, 'private', false, false FROM added WHERE kind = 'message'
    )
    INSERT INTO matter_entries (matter, sequence, at, action, role, department)
    SELECT added.id, 1, added.created_at, action, role, added.department FROM added JOIN (
        SELECT DISTINCT ON (kind) kind, action, role FROM matter_entries JOIN matters ON id = matter
        WHERE matter_entries.sequence = 1
    ) AS first USING (kind)
    """,
)
_RESULT_COLUMNS: Final = """
    id, number, serial, paper, form, decision, holder, item, item_version, department, issued_at, issued_on,
    valid_until, status, code_hash, content, number_hashes, issuer_name, region
"""
_LACKS_RESULT: Final = """
    cases.decision = 'approved' AND NOT EXISTS (SELECT FROM results AS known WHERE known.number = cases.number)
"""
_RESULTS: Final = f"""
    INSERT INTO results ({_RESULT_COLUMNS})
    SELECT {{id}}, cases.number, 1, paper, sample.form, 'approved', applicant, cases.item, cases.item_version,
        cases.department, updated_at, updated_at, updated_at + interval '2 years', 'valid',
        sha256(CAST(cases.number AS bytea)), {{content}}, '{{{{}}}}', issuer_name, cases.region
    FROM cases, results AS sample{{more}}
"""
_READABLE_RESULTS: Final = _RESULTS.format(
    id="new.id",
    content="new.content",
    more=", unnest(%s, %s::uuid[], %s) AS new (number, id, content) WHERE sample.id = %s AND cases.number = new.number",
)
# The demo's people open their own cases and those of their department, so only the others get placeholders.
_UNOPENED: Final = "department <> 'civil-affairs' AND starts_with(applicant, 'applicant-')"
_CASES: Final = (
    _RESULTS.format(
        id="gen_random_uuid()",
        content="''",
        more=f" WHERE sample.id = (SELECT id FROM results ORDER BY number LIMIT 1) AND {_LACKS_RESULT}",
    ),
    # Otherwise the seal worker, when it next starts, spends hours on the results of the last weeks.
    """
    INSERT INTO result_seals (result, id, due_since)
    SELECT id, gen_random_uuid(), issued_at FROM results WHERE issued_at > now() - interval '60 days'
    ON CONFLICT DO NOTHING
    """,
    f"""
    INSERT INTO external_cases (number, key, client, applicant, sub_hash, item, site, department, region, kind, version,
        status, decision, steps, is_notified, is_rated, submitted_at, changed_at, closed_at, has_rectification,
        sequence, content)
    SELECT next_case_number(CAST(at AS date)), uuid_send(id), 'city-library',
        CASE WHEN n %% (%(end)s / 20) = 0 THEN %(citizen)s ELSE person END, '', code, content -> 'external',
        'civil-affairs', '511602', 'public-service', 1, 'closed', 'approved', jsonb_build_array(
            jsonb_build_object('status', 'submitted', 'at', at, 'decision', NULL),
            jsonb_build_object('status', 'closed', 'at', at, 'decision', 'approved')
        ), true, true, at, at, at, false, 2, sha256(uuid_send(id))
    FROM {_PEOPLE}, (SELECT * FROM item_versions WHERE content ? 'external' ORDER BY code LIMIT 1) AS reported
    WHERE n %% 10 = 0
    """,
    """
    INSERT INTO proposals (id, number, action, needs_review, waits_for, excluded, sequence, proposed_by, proposed_at,
        ended_by, ended_at, outcome)
    SELECT gen_random_uuid(), number, 'approve', false, 'signer', '{}', 2, 'officer-1', updated_at, 'officer-2',
        updated_at, 'signed'
    FROM cases WHERE department = 'department-1' AND decision = 'approved'
        AND NOT EXISTS (SELECT FROM proposals AS known WHERE known.number = cases.number)
    """,
    # One case in three asks for evidence. Registers answer most requests in seconds, and officers the rest in days.
    f"""
    INSERT INTO evidence (id, number, document, paper, source_kind, source, applicant, item, status, sequence, asks,
        consented_at, asked_at, due_at, answered_at, was_late)
    SELECT gen_random_uuid(), number, 'record', 'record-' || draw %% 4, 'department',
        CASE draw / 4 %% 5 WHEN 0 THEN 'civil-affairs' ELSE 'department-' || draw / 4 %% 5 END, applicant, item, 'used',
        3, 1, submitted_at, submitted_at, submitted_at + interval '3 days', submitted_at + took, took > '3 days'
    FROM cases, abs(hashtext(number) / 2) AS draw,
        make_interval(secs => draw / 60 %% 300000 / CASE draw %% 4 WHEN 0 THEN 1 ELSE 100000.0 END) AS took
    WHERE {_UNOPENED} AND draw %% 3 = 0 AND NOT EXISTS (SELECT FROM evidence AS known WHERE known.number = cases.number)
    """,
    f"""
    INSERT INTO attachments (id, applicant, number, document, name, length, received, status, media_type, sha256,
        channel, created_at, expires_at)
    SELECT gen_random_uuid(), applicant, number, 'photo', '', 0, 0, 'clean', 'image/jpeg', '', channel, submitted_at,
        submitted_at
    FROM cases WHERE {_UNOPENED} AND NOT EXISTS (SELECT FROM attachments AS known WHERE known.number = cases.number)
    """,
    f"""
    INSERT INTO drafts (id, applicant, item, item_version, revision, channel, content, created_at, updated_at,
        expires_at)
    SELECT id, person, item, 1, 1, channel, '', at, at, now() + interval '30 days'
    FROM {_PEOPLE} WHERE at > now() - interval '30 days'
    """,
    f"""
    INSERT INTO tickets (id, hall, line, day, state, number, counter, calls, arrived_at, called_at, ended_at)
    SELECT id, 'civic-centre', 'A', at, 'served', 'A' || n, 1, 1, at, at + n %% 40 * interval '1 minute',
        at + interval '45 minutes'
    FROM {_PEOPLE} WHERE channel = 'hall' AND at < current_date - 1
    """,
)


def count_people(platform: Platform) -> int:
    with closing(psycopg2.connect(_url(platform, "identity"))) as connection, connection.cursor() as cursor:
        cursor.execute(_COUNT_PEOPLE)
        return int(cursor.fetchone()[0])


def grow(platform: Platform, people: int) -> None:
    """The platform runs, and has the demo's sample year."""
    first = count_people(platform) + 1
    if first > people:
        return
    url = _url(platform, "cases")
    if first == 1:
        seed_cases.publish_items(url)
    # its timers would read the cases while they have no indexes
    platform.stop("cases")
    key = platform.environment["ONEHALL_CASES_KEY"]
    seed_cases.fill_encrypted(url, key, citizen_pages.account_of(platform), first, people, _find_span(first, people))
    add_records(platform, first, people)
    platform.start("cases")


def _find_span(first: int, end: int) -> int:
    """Return the days of the whole series of cases, so that those from `first` on are spread over a year."""
    return DAYS * end // (end - first + 1)


def add_records(platform: Platform, first: int, end: int) -> None:
    """Add everything but the cases themselves for the people `first` to `end`."""
    values = _describe_people(platform, first, end)
    _add_readable_results(platform)
    _add_access_log(platform, values)
    _insert(_url(platform, "cases"), _CASES, values)
    _insert(_url(platform, "rating"), (*_RATINGS, *_MATTERS), values)
    _insert(_url(platform, "notify"), _NOTIFY, values)
    _insert(_url(platform, "identity"), _IDENTITY, values)
    _encrypt_external_cases(platform, str(values["citizen"]))


def add_ratings(platform: Platform, people: int) -> None:
    """Add only a year of ratings, which needs neither accounts nor the demo's sample year."""
    _insert(_url(platform, "rating"), _RATINGS, _describe_people(platform, 1, people))


def _describe_people(platform: Platform, first: int, end: int) -> dict[str, object]:
    return {
        "first": first,
        "end": end,
        "items": list(seed_cases.ITEMS),
        "citizen": citizen_pages.account_of(platform),
        "officer": citizen_pages.account_of(platform, "officer"),
    }


def _insert(url: str, statements: Iterable[str], values: Mapping[str, object]) -> None:
    for statement in statements:
        seed_cases.run(url, statement, values)
    with closing(psycopg2.connect(url)) as connection:
        connection.autocommit = True
        connection.cursor().execute("SET statement_timeout = 0")
        connection.cursor().execute("VACUUM ANALYZE")


def _add_readable_results(platform: Platform) -> None:
    """The demo's officers open the results of their department."""
    results = ciphers_of(platform.environment["ONEHALL_CASES_KEY"]).results
    with closing(psycopg2.connect(_url(platform, "cases"))) as connection, connection, connection.cursor() as cursor:
        cursor.execute("SET LOCAL statement_timeout = 0")
        for item in seed_cases.ITEMS:
            cursor.execute("SELECT id::text, content FROM results WHERE item = %s ORDER BY number LIMIT 1", (item,))
            sample, encrypted = cursor.fetchone()
            plain = results.decrypt(bytes(encrypted), sample.encode())
            reader = connection.cursor(f"without {item}")
            reader.execute(f"SELECT number FROM cases WHERE item = %s AND {_LACKS_RESULT}", (item,))
            while batch := reader.fetchmany(_RESULTS_A_BATCH):
                ids = [str(uuid.uuid7()) for _ in batch]
                contents = [results.encrypt(plain, result_id.encode()) for result_id in ids]
                cursor.execute(_READABLE_RESULTS, ([number for (number,) in batch], ids, contents, sample))


def _encrypt_external_cases(platform: Platform, citizen: str) -> None:
    external_cases = ciphers_of(platform.environment["ONEHALL_CASES_KEY"]).external_cases
    with closing(psycopg2.connect(_url(platform, "cases"))) as connection, connection, connection.cursor() as cursor:
        cursor.execute("SELECT number, site ->> 'url' FROM external_cases WHERE applicant = %s", (citizen,))
        for number, url in cursor.fetchall():
            content = external_cases.encrypt(json.dumps(asdict(Content(number, url))).encode(), number.encode())
            cursor.execute("UPDATE external_cases SET content = %s WHERE number = %s", (content, number))


def _add_access_log(platform: Platform, values: Mapping[str, object]) -> None:
    with patch.dict(os.environ, platform.environment):
        head_cipher = cipher(hash_chain.PURPOSE)
    database = Database(_url(platform, "identity"), pool_size=1)
    try:
        with database.transaction() as session:
            session.execute(text("SET LOCAL statement_timeout = 0"))
            wait_until("`identity` has sealed its entries", lambda: access_log.try_lock(session), 60)
            end = hash_chain.load_end(session, head_cipher)
            added = session.exec_driver_sql(_ACCESS_LOG, {**values, "position": end.position})
            hash_chain.save_end(session, head_cipher, Link(end.position + added.rowcount, end.hash))
    finally:
        database.dispose()


def _url(platform: Platform, service: str) -> str:
    return platform.environment[f"ONEHALL_{service.upper()}_DATABASE_URL"]
