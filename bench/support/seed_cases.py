"""Seeds a database with as many different cases as it would have after years of use.

They differ in department, age, status, time limits and form. Each has a history, from which follows what went wrong.
"""

from __future__ import annotations

import json
import uuid
from collections.abc import Mapping
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing

import psycopg2
from psycopg2.extras import execute_values

from chassis.db.database import Database
from chassis.util import clock
from cli.upgrade.conversion import Conversion
from cli.upgrade.encrypt_forms import EncryptForms
from services.cases.catalogue.source import publishing
from services.cases.catalogue.yaml_loader import shipped
from services.cases.core.encryption import ciphers_of
from services.cases.core.forms import store as form_store

YEARS = 5
OWN = 20
"""How many of the cases belong to one certain citizen, however many cases there are."""

STATEMENT_TIMEOUT = "20min"
_WRITERS = 2
ITEMS = ("residence-permit", "elderly-card")
"""The applicants of both hand in a `photo`."""
_FOREIGN_KEY = "case_history_number_fkey"
_FORMS_A_BATCH = 2_000
_WITHOUT_FORM = "SELECT number FROM cases WHERE NOT EXISTS (SELECT FROM case_forms WHERE key = number)"
_FORMS = "INSERT INTO case_forms (id, key, content) VALUES %s"

# Case numbers begin with the day of filing, so newer cases come later in each index, as in real life. Most of the cases
# of the last fortnight are open, and so are a few of the older ones. `sequence` says how many entries `_HISTORY` adds.
# `updated_at` is when the case ended: one in three took twelve days or more, which no holidays make short.
# Each form has its own ID number, because otherwise every case would be a duplicate claim of all others.
_CASES = """
INSERT INTO cases (number, item, item_version, department, region, kind, applicant, channel, submitted_at, updated_at,
    status, status_before_correction, decision, sequence, step, assignee, clock_from, promised_left, statutory_left,
    due_on, statutory_due_on, due_stage, form, idempotency_key, request_digest)
SELECT next_case_number(day),
    CASE place WHEN 0 THEN (%(items)s::text[])[1 + n %% 2] ELSE 'item-' || place || '-' || n %% 40 END,
    CASE place WHEN 0 THEN (%(versions)s::integer[])[1 + n %% 2] ELSE 1 END,
    CASE place WHEN 0 THEN 'civil-affairs' ELSE 'department-' || place END, '511602', 'public-service',
    CASE WHEN n %% %(others)s = 0 THEN %(citizen)s ELSE 'applicant-' || n / 8 END,
    (ARRAY['web', 'app', 'hall', 'kiosk'])[1 + n / 7 %% 4], day,
    CASE WHEN status = 'closed' AND n / 17 %% 3 = 0 THEN least(day + 12 + n %% 10, current_date) ELSE day END, status,
    CASE status WHEN 'correction_requested' THEN 'submitted' END,
    CASE status WHEN 'closed' THEN CASE WHEN n %% 13 = 0 THEN 'refused' ELSE 'approved' END END,
    CASE status WHEN 'submitted' THEN 1 WHEN 'suspended' THEN 3 WHEN 'lapsed' THEN 3
        WHEN 'closed' THEN CASE WHEN n / 19 %% 5 = 0 THEN 6 ELSE 4 END ELSE 2 END, 'review',
    CASE n %% 3 WHEN 0 THEN 'officer-' || n %% 500 END, CASE WHEN status IN ('submitted', 'accepted') THEN day END,
    10, 20, day + 12, day + 24, CASE WHEN status IN ('submitted', 'accepted') THEN n %% 4 ELSE 0 END,
    %(form)s::jsonb || jsonb_build_object('id_number', '51' || lpad(n::text, 16, '0')),
    md5(n::text)::uuid::text, decode(CASE WHEN %(form)s IS NULL THEN '' ELSE md5(n::text) END, 'hex')
FROM generate_series(%(first)s, %(last)s) AS n
CROSS JOIN LATERAL (
    SELECT n / 3 %% 10 AS place, current_date - (%(days)s * (%(end)s - n)::bigint / %(end)s)::integer AS day
) AS placed
CROSS JOIN LATERAL (SELECT (CASE WHEN current_date - day < 15 OR n %% 50 = 0
    THEN ARRAY['submitted', 'accepted', 'accepted', 'suspended', 'correction_requested']
    ELSE ARRAY['closed', 'closed', 'closed', 'closed', 'closed', 'closed', 'closed', 'withdrawn', 'lapsed']
END) AS states) AS aged
CROSS JOIN LATERAL (SELECT states[1 + n / 11 %% cardinality(states)] AS status) AS stated
"""
_HISTORY = """
INSERT INTO case_history (number, sequence, at, event, channel, actor, actor_subject, details)
SELECT number, place,
    CASE WHEN place > sequence - 2 THEN updated_at ELSE submitted_at END + place * interval '1 second',
    'case.' || happened, channel, CASE place WHEN 1 THEN 'citizen' ELSE 'officer' END,
    CASE place WHEN 1 THEN applicant ELSE 'officer-1' END, CASE happened
        WHEN 'correction-requested' THEN '{"missing": [{"document": "photo"}]}'::jsonb
        WHEN 'suspended' THEN '{"reason": "inspection"}'
    END
FROM cases CROSS JOIN LATERAL unnest(CASE status
    WHEN 'submitted' THEN ARRAY['submitted']
    WHEN 'accepted' THEN ARRAY['submitted', 'accepted']
    WHEN 'suspended' THEN ARRAY['submitted', 'accepted', 'suspended']
    WHEN 'correction_requested' THEN ARRAY['submitted', 'correction-requested']
    WHEN 'withdrawn' THEN ARRAY['submitted', 'withdrawn']
    WHEN 'lapsed' THEN ARRAY['submitted', 'correction-requested', 'lapsed']
    ELSE CASE sequence WHEN 4 THEN ARRAY['submitted'] ELSE ARRAY['submitted', 'correction-requested', 'corrected'] END
        || ARRAY['accepted', decision, 'closed']
END) WITH ORDINALITY AS entries (happened, place)
WHERE NOT EXISTS (SELECT FROM case_history AS known WHERE known.number = cases.number)
"""
# without the calendar's revision, `cases` would recalculate all these deadlines during the measurement
_TIMERS = """
INSERT INTO schedule (name, key, due_at, next_at, data)
SELECT 'case-clock', number, now() + interval '90 days', now() + interval '90 days',
    json_build_object('calendar', (SELECT revision FROM calendar_in_force))
FROM cases WHERE status IN ('submitted', 'accepted')
ON CONFLICT DO NOTHING
"""
_EVENT_STATISTICS = """
INSERT INTO event_counts (department, month, region, item, channel, event, count)
SELECT department, date_trunc('month', submitted_at)::date, region, item, channel, event, count(*)
FROM cases CROSS JOIN LATERAL (
    SELECT 'case.submitted' AS event UNION ALL SELECT 'case.' || decision WHERE decision IS NOT NULL
) AS happened
GROUP BY 1, 2, 3, 4, 5, 6
ON CONFLICT (department, month, region, item, channel, event) DO UPDATE SET count = excluded.count
"""
_DECISION_STATISTICS = """
INSERT INTO decision_counts (department, month, region, item, days, kept, count)
SELECT department, date_trunc('month', submitted_at)::date, region, item,
    1 + ascii(right(number, 1)) * ascii(substr(number, 16, 1)) % 40, 0, count(*)
FROM cases WHERE decision IS NOT NULL GROUP BY 1, 2, 3, 4, 5, 6
ON CONFLICT (department, month, region, item, days, kept) DO UPDATE SET count = excluded.count
"""
_DOCUMENT_STATISTICS = """
INSERT INTO document_figures (month, department, region, item, document, outcome, count)
SELECT date_trunc('month', updated_at)::date, department, region, item, document,
    CASE document WHEN 'photo' THEN 'brought' ELSE 'spared' END, count(*)
FROM cases, unnest(ARRAY['photo', 'id-card']) AS document WHERE decision IS NOT NULL GROUP BY 1, 2, 3, 4, 5, 6
ON CONFLICT (item, month, department, region, document, outcome) DO UPDATE SET count = excluded.count
"""
# what `services/cases/reports/findings` finds in these histories, but for the days off in `days`
_FINDINGS = """
INSERT INTO findings (number, kind, what, month, department, region, item, version, days, has_ended)
SELECT number, found.kind, what, date_trunc('month', at)::date, department, region, item, item_version, days,
    status IN ('closed', 'withdrawn', 'lapsed')
FROM cases JOIN (
    SELECT number, CASE channel WHEN 'hall' THEN 'counter' ELSE 'filed' END AS kind, '' AS what, submitted_at AS at,
        0 AS days
    FROM cases
    UNION ALL SELECT number, 'slow', 'decide.staff', updated_at, extract(day FROM updated_at - submitted_at)
    FROM cases WHERE status = 'closed' AND updated_at > submitted_at
    UNION ALL SELECT number, 'document', 'photo.missing', at, 0
    FROM case_history WHERE event = 'case.correction-requested'
) AS found USING (number)
ON CONFLICT DO NOTHING
"""
_FINDING_STATISTICS = """
INSERT INTO finding_figures (department, month, kind, item, what, region, version, days, has_ended, count)
SELECT department, month, kind, item, what, region, version, days, has_ended, count(*)
FROM findings GROUP BY 1, 2, 3, 4, 5, 6, 7, 8, 9
ON CONFLICT (department, month, kind, item, what, region, version, days, has_ended) DO UPDATE SET count = excluded.count
"""


def fill(url: str, citizen: str, first: int, end: int, own: int = OWN) -> None:
    """Add the cases `first` to `end` of a long series. Afterwards, the database has about `end` cases.

    About `own` of the new cases belong to the account `citizen`. The forms are plain, as before an upgrade.
    """
    form = json.dumps(_example_form(), ensure_ascii=False)
    _fill(url, citizen, first, end, own=own, days=YEARS * 365, form=form)


def fill_encrypted(url: str, key: str, citizen: str, first: int, end: int, days: int = YEARS * 365) -> None:
    """Like `fill`, with the cases of the last `days`. This takes much less time than `encrypt_forms` afterwards."""
    _fill(url, citizen, first, end, own=OWN, days=days, form=None)
    cipher = ciphers_of(key).forms
    example = _example_form()
    with closing(psycopg2.connect(url)) as connection, connection:
        connection.cursor().execute("SET LOCAL statement_timeout = 0; SET LOCAL synchronous_commit = off")
        reader = connection.cursor("without_form")
        reader.execute(_WITHOUT_FORM)
        while batch := reader.fetchmany(_FORMS_A_BATCH):
            rows = []
            for (number,) in batch:
                plain = json.dumps(example | {"id_number": "51" + number[-16:]}, ensure_ascii=False)
                row = form_store.encrypt(cipher, form_store.Plain(plain), str(uuid.uuid7()))
                rows.append((row.id, number, row.content))
            execute_values(connection.cursor(), _FORMS, rows, page_size=_FORMS_A_BATCH)
    run(url, "ANALYZE case_forms", None)


def _example_form() -> dict[str, object]:
    return dict(shipped().get(ITEMS[0]).description["example"])


def _fill(url: str, citizen: str, first: int, end: int, *, own: int, days: int, form: str | None) -> None:
    with closing(psycopg2.connect(url)) as connection:
        connection.autocommit = True
        cursor = connection.cursor()
        cursor.execute("SELECT indexname, indexdef FROM pg_indexes WHERE tablename = 'cases' AND indexdef !~ 'UNIQUE'")
        indexes = cursor.fetchall()
        # drop the indexes while millions of rows are added, and create them again afterwards: the result is the same,
        # and it takes less time
        for name, _ in indexes:
            cursor.execute(f"DROP INDEX {name}")
        cursor.execute(f"ALTER TABLE case_history DROP CONSTRAINT IF EXISTS {_FOREIGN_KEY}")
        values = {
            "items": list(ITEMS),
            "versions": [shipped().get(code).version for code in ITEMS],
            "citizen": citizen,
            "end": end,
            "days": days,
            "form": form,
            "others": max((end - first + 1) // own, 1),
        }
        step = -(-(end - first + 1) // _WRITERS)
        parts = [(at, min(at + step - 1, end)) for at in range(first, end + 1, step)]
        _run_in_parallel([(url, _CASES, values | {"first": begin, "last": last}) for begin, last in parts])
        _run_in_parallel([(url, _HISTORY, values), (url, _TIMERS, values)])
        _run_in_parallel([(url, definition, None) for _, definition in indexes])
        cursor.execute(_EVENT_STATISTICS)
        cursor.execute(_DECISION_STATISTICS)
        cursor.execute(_DOCUMENT_STATISTICS)
        # these cases are counted here, so the services must not count them once more
        cursor.execute("UPDATE findings_counted SET older = ''")
        cursor.execute(_FINDINGS)
        cursor.execute(_FINDING_STATISTICS)
        cursor.execute(
            f"ALTER TABLE case_history ADD CONSTRAINT {_FOREIGN_KEY} FOREIGN KEY (number) REFERENCES cases NOT VALID"
        )
        cursor.execute(
            "VACUUM ANALYZE cases, case_history, schedule, event_counts, decision_counts, document_figures, findings,"
            " finding_figures"
        )


def encrypt_forms(url: str, key: str) -> None:
    """Encrypt the seeded forms as an upgrade does. Until then, `cases` cannot read them."""
    database = Database(url, pool_size=1)
    try:
        convert_all(EncryptForms(database, {"ONEHALL_CASES_KEY": key}))
    finally:
        database.dispose()
    with closing(psycopg2.connect(url)) as connection:
        connection.autocommit = True
        connection.cursor().execute("VACUUM FULL cases")
        connection.cursor().execute("VACUUM ANALYZE cases, case_forms")


def convert_all(conversion: Conversion) -> list[str]:
    """Return the rows that were skipped as unreadable."""
    unreadable: list[str] = []
    cursor = ""
    while True:
        with conversion.database.transaction() as session:
            batch = conversion.convert_batch(session, cursor)
        if batch is None:
            return unreadable
        unreadable += batch.unreadable
        cursor = batch.cursor


def publish_items(url: str) -> None:
    """Publish the service items of the other departments' cases, which a report on the whole city names."""
    guides = [
        {
            "code": f"item-{place}-{number}",
            "name": f"登记{place}-{number}",
            "department": f"department-{place}",
            "department_name": {"zh-Hans": f"第{place}局"},
            "region": "511602",
            "audience": "individual",
            "generated": True,
            "promised_days": 10,
            "statutory_days": 20,
            "documents": {"photo": "照片"},
        }
        for place in range(1, 10)
        for number in range(40)
    ]
    database = Database(url, pool_size=1)
    try:
        plan = publishing.plan_import(database, guides)
        with database.transaction() as session:
            publishing.apply(session, plan, clock.now())
    finally:
        database.dispose()


def _run_in_parallel(work: list[tuple[str, str, dict[str, object] | None]]) -> None:
    with ThreadPoolExecutor(_WRITERS) as writers:
        list(writers.map(lambda each: run(*each), work))


def run(url: str, statement: str, values: Mapping[str, object] | None) -> None:
    with closing(psycopg2.connect(url)) as connection, connection, connection.cursor() as cursor:
        cursor.execute("SET maintenance_work_mem = '256MB'; SET work_mem = '128MB'; SET synchronous_commit = off")
        cursor.execute("SET statement_timeout = %s", (STATEMENT_TIMEOUT,))
        cursor.execute(statement, values)
