"""N+1 queries: no list needs more statements if it has more rows. This file has the lists of all services, except some
of `cases` (`tests/integration/cases/lists/test_lists.py`)."""

import uuid
from datetime import UTC, datetime, timedelta

import pytest
from sqlalchemy import text

from chassis.crypto.encryption import DataCipher
from onehall.contracts.actors import Actor
from services.cases import personal_data_export
from services.cases.casework import case_file, joint_case_file
from services.cases.casework.second_officer_confirmation import queries as second_officer_queries
from services.cases.catalogue.yaml_loader import shipped
from services.cases.core import encryption
from services.cases.core.handling import notes
from services.cases.core.joint_parts import store as joint_store
from services.cases.core.joint_parts.domain import JointCase
from services.cases.core.joint_parts.store import PendingPart
from services.cases.documents.attachments import store as attachment_store
from services.cases.documents.attachments.domain import Attachment
from services.cases.documents.evidence import consent
from services.cases.documents.evidence import queries as evidence_queries
from services.cases.documents.requirements import queries as document_queries
from services.cases.documents.results import queries as result_queries
from services.cases.documents.results import store as result_store
from services.cases.documents.results.domain import Content, Result
from services.cases.filing import application_checks, submission
from services.cases.filing.application_payload import Application
from services.cases.filing.drafts import commands as draft_commands
from services.cases.filing.drafts import queries as draft_queries
from services.cases.integrations.subscriptions import queries as subscription_queries
from services.cases.integrations.webhooks import queries as webhook_queries
from services.cases.lists import person_search
from services.cases.rules.case_number import filing_day
from services.cases.service import CasesService
from services.identity.authentication.sessions import own_sessions
from services.identity.core.accounts.roles import Post
from services.identity.core.audit_log import commands as access_log_commands
from services.identity.core.audit_log import queries as access_log_queries
from services.identity.core.audit_log import search as log_search
from services.identity.core.audit_log.domain import DataAccess
from services.identity.delegation.mandates import queries as mandate_queries
from services.identity.delegation.mandates import waiting_guardianships
from services.identity.oauth import access_changes
from services.identity.people.access_disputes import queries as report_queries
from services.identity.people.staff import new_staff
from services.identity.people.staff import queries as staff_queries
from services.identity.people.staff.commands import record_added
from services.identity.service import IdentityService
from services.notify import queries as notify_queries
from services.notify.service import NotifyService
from services.rating import queries as rating_queries
from services.rating.messages import queries as message_queries
from services.rating.service import RatingService
from tests.support.cases.plaintext import encrypt_forms_in
from tests.support.cases.transactions import transaction
from tests.support.checks.query_cost import NOTIFY_LISTS, OVERVIEW_LISTS, RATING_LISTS, STANDARD_TEXT_LISTS
from tests.support.checks.sql_counter import counting
from tests.support.factories.encryption_keys import KEY, RESULTS
from tests.support.rating.transactions import rating_transaction

CATALOGUE = shipped()
NOW = datetime(2026, 3, 16, 2, 0, tzinfo=UTC)
ME = str(uuid.uuid4())
CITIZEN = Actor(subject=ME, client="web")
CLERK = Actor(subject="carol", client="hall", channel="hall", roles=("clerk",))
DRAFTS, FILES = DataCipher(KEY, encryption.DRAFTS), DataCipher(KEY, encryption.FILES)
OFFICER = Actor(subject="dan", client="web", roles=("officer",), department="civil-affairs", scopes=("cases",))
NAME = f"cost-{ME[:8]}"
NOTIFY = Actor("notify", "notify", scopes=("contacts",))
ROWS = 30
OF_MESSAGES = {
    "list_own_messages",
    "list_written",
    "list_department_messages",
    "list_message_work",
    "list_message_standing",
    "list_published_messages",
}

FILL = """
WITH made AS (
    INSERT INTO cases (number, item, item_version, department, region, kind, applicant, channel, submitted_at,
        updated_at, status, sequence, form, request_digest)
    SELECT next_case_number('2089-01-01'), 'elderly-card', 1, 'market-regulation', '511602', 'other', :me, 'web', now(),
        now(), 'submitted', 1, '{}', '' FROM generate_series(1, :rows) RETURNING number
), asked AS (
    INSERT INTO evidence (id, number, document, paper, source_kind, source, applicant, item, status, sequence, asks,
        consented_at, consented_until, asked_at, due_at, was_late)
    SELECT gen_random_uuid(), number, 'household-register', 'household-register', 'department', 'civil-affairs', :me,
        'elderly-card', 'asked', 2, 1, now(), now() + interval '1 day', now(), now(), false FROM made
), doubted AS (
    INSERT INTO second_officer_requests (id, number, act, note, asked_by, asked_at, department, region)
    SELECT gen_random_uuid(), number, 'revoke', 'x', 'erin', now(), 'civil-affairs', '511602' FROM made
), begun AS (
    INSERT INTO drafts (id, applicant, item, item_version, revision, channel, content, created_at, updated_at,
        expires_at)
    SELECT gen_random_uuid(), :me, 'elderly-card', 1, 1, 'web', '', now(), now(), now() + interval '1 day'
    FROM generate_series(1, :rows)
), heard AS (
    INSERT INTO subscriptions (owner, name, filter, patterns, delivery, start, created_at, created_by)
    VALUES ('civil-affairs', :name,
        '{"types": ["*"], "departments": ["civil-affairs"], "regions": ["*"], "kinds": ["*"], "items": ["*"]}',
        '{}', 'webhook', 'now', now(), 'x') RETURNING id
), hooked AS (
    INSERT INTO webhooks (subscription, url, secret) SELECT id, 'https://x.example', '' FROM heard
    RETURNING subscription
), sent AS (
    INSERT INTO webhook_deliveries (subscription, event_id, replay, type, subject, sequence, body, created_at)
    SELECT subscription, n::text, '', 'case.submitted', n::text, 1, '{}', now()
    FROM hooked, generate_series(1, :rows) AS n
    RETURNING id, subscription
) INSERT INTO webhook_attempts (subscription, delivery, at, milliseconds) SELECT subscription, id, now(), 1 FROM sent
"""


@pytest.fixture
def filled(cases_database):
    with cases_database.transaction() as session:
        session.execute(text(FILL), {"me": ME, "rows": ROWS, "name": NAME})
        encrypt_forms_in(session)
        yield session
        session.rollback()


def cost(database, read):
    """Return how many SQL statements a list needs for one row and for many, and how many rows it returned. The list is
    read once before, because some things are only saved the first time."""
    read(1)
    query_counts, rows = [], []
    for limit in (1, ROWS):
        with counting(database) as statements:
            result = read(limit)
        query_counts.append(len(statements))
        rows.append(len(result))
    return query_counts, rows


OF_CASES = {
    "list_deliveries": lambda session, limit: webhook_queries.list_deliveries(
        transaction(session, OFFICER), NAME, None, None, limit
    ),
    "list_attempts": lambda session, limit: webhook_queries.list_attempts(
        transaction(session, OFFICER), NAME, None, limit
    ),
    "list_second_officer_requests": lambda session, limit: second_officer_queries.list_waiting(
        transaction(session, OFFICER), None, limit
    ),
    "list_replays": lambda session, limit: subscription_queries.list_replays(
        transaction(session, OFFICER), NAME, None, limit
    ),
    "list_evidence_requests": lambda session, limit: evidence_queries.list_requests(
        transaction(session, OFFICER), None, limit
    ),
    "list_own_evidence": lambda session, limit: evidence_queries.list_own_evidence(
        transaction(session, CITIZEN), None, limit
    ),
}


@pytest.mark.parametrize("name", OF_CASES)
def test_query_count_of_case_work_lists_is_constant(cases_database, filled, name):
    query_counts, rows = cost(cases_database, lambda limit: OF_CASES[name](filled, limit)["items"])
    assert query_counts[0] == query_counts[1] <= 5
    assert name == "list_replays" or rows == [1, ROWS]


class Grown:
    """A list that has no limit for its rows. Its statements are counted with one row, and then with more."""

    MORE = 4

    def __init__(self, database):
        self.database = database
        self.of = Actor(subject=str(uuid.uuid4()), client="web", acr=3)
        self.officer = OFFICER

    def case(self, session, item="sole-trader", **more):
        filing = application_checks.prepare_filing(
            CATALOGUE, self.of, Application(item, dict(CATALOGUE.get(item).description["example"]))
        )
        return submission.submit_case(transaction(session, now=NOW), filing)["number"]

    def costs(self, add, read):
        query_counts, rows = [], []
        with self.database.transaction() as session:
            for more in (1, self.MORE):
                for n in range(more):
                    add(session, len(rows) * self.MORE + n)
                # read once before, because some things are saved only at the first time
                read(session)
                with counting(self.database) as statements:
                    result = read(session)
                query_counts.append(len(statements))
                rows.append(len(result))
            session.rollback()
        assert query_counts[0] == query_counts[1] <= 5
        assert rows[0] < rows[1]


def _draft(of, session, _n):
    known, form = str(uuid.uuid4()), {"full_name": "x"}
    draft_commands.save_draft(transaction(session, of.of, NOW), known, "residence-permit", form, 0)


def _held(of, session, _n):
    part = PendingPart("elderly-card", 1, [], "{}")
    joint = JointCase("", "birth", 1, of.of.subject, "web", NOW)
    joint_store.insert(transaction(session), joint, [part], key=None, digest=b"", day=filing_day(NOW))


def _certificate(of, session, n):
    result = Result(
        str(uuid.uuid4()), of.case(session), 1, "x", "certificate", "approved", of.of.subject, "sole-trader",
        CATALOGUE.get("sole-trader").version, "x", NOW, NOW.date(), None,
    )  # fmt: skip
    result_store.insert(session, RESULTS, result, Content(uuid.uuid4().hex))


def _note(of, session, n):
    of.noted = getattr(of, "noted", None) or of.case(session)
    notes.add_note(transaction(session, CLERK, NOW), of.noted, f"note {n}")


GROWN = {
    "list_notes": (
        _note,
        lambda of, session: case_file.list_notes(transaction(session, CLERK, NOW), of.noted)["items"],
    ),
    "list_drafts": (
        _draft,
        lambda of, session: draft_queries.list_drafts(transaction(session, of.of, NOW), None)["items"],
    ),
    "list_own_drafts": (_draft, lambda of, session: personal_data_export.list_own_drafts(transaction(session, of.of))),
    "list_own_waiting": (_held, lambda of, session: personal_data_export.list_own_waiting(transaction(session, of.of))),
    "list_joint_cases": (
        _held,
        lambda of, session: joint_case_file.list_joint_cases(transaction(session, of.of), None, None)["items"],
    ),
    "list_certificates": (
        _certificate,
        lambda of, session: result_queries.list_certificates(transaction(session, of.of, NOW), None, None)["items"],
    ),
    "list_cases_of": (
        lambda of, session, _n: of.case(session),
        lambda of, session: person_search.list_cases_of(transaction(session, CLERK), of.of.subject)["items"],
    ),
}


@pytest.mark.parametrize("name", GROWN)
def test_query_count_of_personal_lists_is_constant(cases_database, name):
    add, read = GROWN[name]
    of = Grown(cases_database)
    of.costs(lambda session, n: add(of, session, n), lambda session: read(of, session))


def test_query_count_of_documents_and_evidence_is_constant(cases_database):
    """The number of statements does not depend on how many files and how much evidence there are."""
    of = Grown(cases_database)
    with cases_database.transaction() as session:
        number = of.case(session)
        attached = {"number": number}

        def documents():
            return document_queries.list_documents(transaction(session, of.of), attached)

        def evidence():
            return evidence_queries.list_of_case(transaction(session, of.of), number)

        consent.consent(transaction(session, of.of, NOW), number, "residence-permit")
        query_counts = []
        for files in (1, 5):
            for _ in range(files):
                about = (str(uuid.uuid4()), of.of.subject, None, number, "premises", "a.pdf", 1, 0, (), "uploading")
                attachment_store.insert(session, FILES, Attachment(*about, *[None] * 3, "web", NOW, NOW))
            documents()
            with counting(cases_database) as statements:
                documents()
            query_counts.append(len(statements))
        assert query_counts[0] == query_counts[1] <= 5
        copies = text(
            "INSERT INTO evidence (id, number, document, paper, source_kind, source, applicant, item, status, sequence,"
            " asks, consented_at, consented_until, asked_at, due_at, was_late)"
            " SELECT gen_random_uuid(), number, document || '-' || n, paper, source_kind, source, applicant, item,"
            " status, 1, 1, consented_at, consented_until, asked_at, due_at, false"
            " FROM evidence, generate_series(1, 5) AS n WHERE number = :number"
        )
        query_counts = []
        for more in (False, True):
            if more:
                session.execute(copies, {"number": number})
            evidence()
            with counting(cases_database) as statements:
                evidence()
            query_counts.append(len(statements))
        assert query_counts[0] == query_counts[1] <= 5
        session.rollback()


def test_query_count_of_the_inbox_is_constant(notify_database):
    with notify_database.transaction() as session:
        session.execute(
            text(
                "INSERT INTO messages (id, event_id, event, recipient, number, item, at) SELECT gen_random_uuid(),"
                " gen_random_uuid(), 'case.accepted', :me, '1', 'elderly-card', now() FROM generate_series(1, 50)"
            ),
            {"me": ME},
        )
        query_counts, rows = cost(
            notify_database, lambda limit: notify_queries.list_inbox(session, ME, None, limit).rows
        )
        session.rollback()
    assert query_counts[0] == query_counts[1] <= 2
    assert rows == [1, ROWS]


def test_query_count_of_own_ratings_is_constant(rating_database):
    with rating_database.transaction() as session:
        mine = rating_transaction(session, CITIZEN)
        numbers = [f"20890101{n:07}" for n in range(ROWS)]
        session.execute(
            text(
                "INSERT INTO ratings (number, item, department, region, kind, applicant, score, rated_at, sequence)"
                " SELECT n, 'x', 'x', '1', 'x', :me, 5, now(), 1 FROM unnest(CAST(:numbers AS text[])) AS n"
            ),
            {"me": ME, "numbers": numbers},
        )
        query_counts, rows = cost(
            rating_database,
            lambda limit: rating_queries.list_own_ratings(mine, numbers[:limit]),
        )
        session.rollback()
    assert query_counts[0] == query_counts[1] <= 2
    assert rows == [1, ROWS]


MESSAGES = """
WITH begun AS (
    INSERT INTO matters (id, kind, topic, status, region, created_at, changed_at, department, asker, is_anonymous,
        due_stage, sequence)
    SELECT gen_random_uuid(), 'message', 'question', 'open', '', now(), now(), :department, :me, false, 0, 1
    FROM generate_series(1, :rows) RETURNING id
), entered AS (
    INSERT INTO matter_entries (matter, sequence, at, action, role, encrypted_text)
    SELECT id, 1, now(), 'begin', 'citizen', '' FROM begun
), written AS (
    INSERT INTO messages (id, publication, is_handed_on, is_prolonged, encrypted_request)
    SELECT id, 'published', false, false, '' FROM begun
)
INSERT INTO published_messages (id, kind, department, received_on, answered_on, entries, words, published_at)
SELECT id, 'question', :department, now(), now(), '[]', 'where?', now() FROM begun
"""


def test_query_count_of_message_lists_is_constant(rating_database):
    officer = Actor(str(uuid.uuid4()), "web", roles=("officer",), department=NAME)
    with rating_database.transaction() as session:
        session.execute(text(MESSAGES), {"department": NAME, "me": ME, "rows": ROWS})
        mine, work = rating_transaction(session, CITIZEN), rating_transaction(session, officer)
        ids = [each["id"] for each in message_queries.list_own_messages(mine, None, ROWS)["items"]]
        read = {
            "list_own_messages": lambda limit: message_queries.list_own_messages(mine, None, limit),
            "list_written": lambda limit: message_queries.list_written(mine, None, limit),
            "list_department_messages": lambda limit: message_queries.list_department_messages(work, None, None, limit),
            "list_message_work": lambda limit: message_queries.list_work(work, None, None, limit),
            "list_message_standing": lambda limit: {
                "items": message_queries.list_statuses(rating_transaction(session, NOTIFY), ids[:limit])
            },
            "list_published_messages": lambda limit: message_queries.list_published(
                mine, "where", None, NAME, None, limit
            ),
        }
        assert set(read) == OF_MESSAGES
        with counting(rating_database) as statements:
            read["list_department_messages"](ROWS)
        assert len(statements) <= 5, "one of the statements notes the look for all writers"
        for name, each in read.items():
            query_counts, rows = cost(rating_database, lambda limit, each=each: each(limit)["items"])
            assert query_counts[0] == query_counts[1] <= 4, name
            assert rows == [1, ROWS], name
        session.rollback()


def test_query_count_of_mandates_is_constant(driver):
    me, other = driver.register().subject, driver.register().subject

    def add(session):
        session.execute(
            text(
                "INSERT INTO mandates (id, kind, principal, agent, named, item, created_at, accepted_at, ends_at)"
                " SELECT gen_random_uuid(), 'authorisation', :me, :other, 'x', 'elderly-card', now(), now(),"
                " now() + interval '1 day' FROM generate_series(1, 5)"
            ),
            {"me": me, "other": other},
        )

    def read(session):
        return mandate_queries.list_mandates(driver.tx(session, Actor(me, "web", acr=3)))["given"]

    _assert_constant_query_count(driver.database, add, read)


def test_query_count_of_waiting_guardianships_is_constant(driver):
    people = {name: driver.register().subject for name in ("ward", "guardian", "recorder")}
    clerk = Actor(driver.register(roles=("clerk",)).subject, "hall", "hall", roles=("clerk",))

    def add(session):
        session.execute(
            text(
                "INSERT INTO mandates (id, kind, principal, agent, confirmed_by, proof, created_at, ends_at)"
                " SELECT gen_random_uuid(), 'guardianship', :ward, :guardian, :recorder, 'court-decision', :now, :end"
                " FROM generate_series(1, 5)"
            ),
            people | {"now": driver.now, "end": driver.now + timedelta(days=1)},
        )

    def read(session):
        return waiting_guardianships.list_waiting_guardianships(driver.tx(session, clerk))["items"]

    _assert_constant_query_count(driver.database, add, read)


def test_query_count_of_access_changes_is_constant(driver):
    def add(session):
        session.execute(text("INSERT INTO access_changes (key) SELECT 'token:' || n FROM generate_series(1, 5) AS n"))

    def read(session):
        return access_changes.list_access_changes(driver.tx(session, CITIZEN))["keys"]

    _assert_constant_query_count(driver.database, add, read)


def test_query_count_of_sessions_is_constant(signed_in):
    def add(session):
        session.execute(
            text(
                "INSERT INTO browser_sessions SELECT (jsonb_populate_record(b, jsonb_build_object("
                "'secret_hash', 'x' || gen_random_uuid(), 'sid', gen_random_uuid()))).*"
                " FROM browser_sessions AS b, generate_series(1, 3) WHERE b.subject = :me"
            ),
            {"me": signed_in.account.subject},
        )

    def read(session):
        return own_sessions.list_sessions(signed_in.tx(session), signed_in.session or "")["sessions"]

    _assert_constant_query_count(signed_in.database, add, read, max_queries=6)


def _assert_constant_query_count(database, add, read, max_queries=5):
    query_counts, rows = [], []
    with database.transaction() as session:
        for _ in range(2):
            add(session)
            read(session)
            with counting(database) as statements:
                result = read(session)
            query_counts.append(len(statements))
            rows.append(len(result))
        session.rollback()
    assert query_counts[0] == query_counts[1] <= max_queries
    assert 0 < rows[0] < rows[1]


def test_query_count_of_staff_and_auditor_lists_is_constant(driver):
    auditor = Actor(str(uuid.uuid4()), "web", roles=("auditor",))
    client = Actor("notify", "notify", scopes=("contacts",))
    for _ in range(3):
        driver.register(roles=("officer",), department=NAME)
    with driver.database.transaction() as session:
        session.execute(
            text(
                "INSERT INTO look_reports (id, entry, account, reason, reported_at, due_at)"
                " SELECT gen_random_uuid(), log.id, account, '', now(), now() FROM access_log AS log"
                # only entries whose account exists and that nobody has reported, because other tests leave such
                # entries, too
                " JOIN accounts ON subject = account WHERE log.id NOT IN (SELECT entry FROM look_reports) LIMIT :rows"
            ),
            {"rows": ROWS},
        )
        read = {
            "list_staff": lambda limit: staff_queries.list_page(session, None, NAME, None, limit)["items"],
            "list_staff_of": lambda _: staff_queries.list_working(driver.tx(session, client), "officer", NAME),
            "list_look_reports": lambda limit: report_queries.list_reports(
                driver.tx(session, auditor), "open", None, limit
            )["items"],
            "list_staff_changes": lambda limit: access_log_queries.list_staff_changes(
                driver.tx(session, auditor), None, limit
            )["items"],
            "list_counter_accounts": lambda limit: access_log_queries.list_counter_accounts(
                driver.tx(session, auditor), None, limit
            )["items"],
        }
        for name, each in read.items():
            query_counts, _rows = cost(driver.database, each)
            assert query_counts[0] == query_counts[1] <= 5, name
        session.rollback()


def test_query_count_of_new_staff_and_of_the_log_search_is_constant(driver, monkeypatch):
    auditor = Actor("an-auditor", "web", roles=("auditor",))
    supervisor = Actor("a-supervisor", "web", roles=("officer", "supervisor"), department=NAME)
    posts = {driver.register().subject: Post(("officer",), NAME) for _ in range(3)}
    with driver.database.transaction() as session:
        record_added(driver.tx(session, Actor("os:counted", "onehall")), posts)

        def list_new_staff(limit):
            monkeypatch.setattr(new_staff, "PAGE_SIZE", limit)
            return new_staff.list_page(driver.tx(session, supervisor))["items"]

        def list_log_entries(limit):
            return log_search.list_page(driver.tx(session, auditor), {"viewer": "os:counted"}, None, limit)["items"]

        # only the first search adds the auditor's own entry
        list_log_entries(1)
        for read in (list_new_staff, list_log_entries):
            query_counts, rows = cost(driver.database, read)
            assert query_counts[0] == query_counts[1] <= 5
            assert rows == [1, 3]
        session.rollback()


def test_query_count_of_the_access_log_is_constant(driver):
    account = driver.register().subject
    params = {"number": None, "cursor": None}
    with driver.database.transaction() as session:
        for number in range(ROWS):
            data_access = DataAccess(
                account, "x", "web", "officer", "civil-affairs", "web", "case", f"{number:018}", "handling"
            )
            access_log_commands.record_access(
                driver.tx(session, now=driver.now + timedelta(seconds=number)), data_access
            )
        query_counts, rows = cost(
            driver.database,
            lambda limit: access_log_queries.list_entries(
                driver.tx(session, Actor(account, "web")), None, limit=limit, **params
            )["items"],
        )
        session.rollback()
    assert query_counts[0] == query_counts[1] <= 5
    assert rows == [1, ROWS]


COUNTED_HERE = {
    *OF_CASES,
    *OF_MESSAGES,
    *GROWN,
    *("list_documents", "list_evidence", "list_inbox", "list_own_ratings", "list_mandates", "list_sessions"),
    *("list_staff", "list_staff_of", "list_look_reports", "list_staff_changes", "list_access_log"),
    *("list_counter_accounts", "list_log_entries", "list_new_staff"),
    *("list_waiting_guardianships", "list_access_changes"),
}
COUNTED_THERE = {"list_cases", "list_case_rows", "list_own_cases", "list_work", "list_subscriptions"}
"""The lists that are tested in `lists/test_lists.py`, with all cases of a department."""
OF_MANY = {"list_known_facts"}
"""The lists that are tested in `identity/test_query_cost.py`, for many accounts at once."""
OF_AREAS = {
    *("list_answers", "list_earlier_files", "list_ended_cases", "list_findings"),
    *("list_companies", "list_company_access_log"),
    *("list_made_requests", "list_asked_requests"),
    *(
        "list_department_items",
        "list_blank_forms",
        "list_draft_documents",
        "list_document_links",
        "list_families",
        "list_form_materials",
        "list_guide_imports",
        "list_licence_changes",
        "list_page_jobs",
        "list_paper_forms",
        "list_proposals_to_sign",
    ),
    *("list_staff_for_sheet", "list_invited_staff"),
    *("list_clients", "list_event_clients"),
    *("list_record_types", "list_record_registers", "list_proofs", "list_own_proofs"),
    "list_own_objections",
    *("list_external_cases", "list_own_external_cases"),
    *("list_granted_services", "list_granted_cases", "list_granted_rows", "list_guardianships"),
}
"""The lists that are tested together with the rest of their area."""
IN_MEMORY = {"list_items", "list_halls_for"}


def test_every_list_entrypoint_has_a_query_count_test():
    """Whoever adds an entrypoint `list_...` has to count its statements, too."""
    services = (CasesService, IdentityService, NotifyService, RatingService)
    listed = {name for service in services for name in dir(service) if name.startswith("list_")}
    elsewhere = (OVERVIEW_LISTS, STANDARD_TEXT_LISTS, NOTIFY_LISTS, RATING_LISTS)
    assert listed == COUNTED_HERE.union(COUNTED_THERE, OF_MANY, OF_AREAS, IN_MEMORY, *elsewhere)
