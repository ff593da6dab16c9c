"""Who may read which part of a case, and how lists are paginated."""

import uuid
from dataclasses import replace
from datetime import UTC, datetime

import pytest
from sqlalchemy import text

from chassis.util import pagination
from onehall.contracts.actors import Actor
from onehall.contracts.errors import InvalidInput, NotFound, NotPermitted
from services.cases import personal_data_export
from services.cases.casework import case_file
from services.cases.catalogue.yaml_loader import shipped
from services.cases.filing import application_checks, submission
from services.cases.filing.application_payload import Application
from services.cases.lists import queries as lists
from services.cases.lists import worklist_order
from tests.support.cases.transactions import transaction

CATALOGUE = shipped()
# later than everything else in this database, so that these cases come first in every list
NOW = datetime(2100, 3, 2, 1, 30, tzinfo=UTC)
CLERK = Actor(subject="carol", client="hall", channel="hall", roles=("clerk",))
OFFICER = Actor(subject="dan", client="web", roles=("officer",), department="civil-affairs")
OFFICER2 = Actor(subject="eve", client="web", roles=("officer",), department="market-regulation")
API_CLIENT = Actor(subject="dept", client="dept", department="civil-affairs", scopes=("cases",))


@pytest.fixture
def citizen():
    return Actor(subject=str(uuid.uuid4()), client="web")


@pytest.fixture
def submit(cases_database, citizen):
    def submit_case(item="elderly-card", actor=citizen):
        form = CATALOGUE.get(item).description["example"]
        filing = application_checks.prepare_filing(CATALOGUE, actor, Application(item, form))
        with cases_database.transaction() as session:
            return submission.submit_case(transaction(session, now=NOW), filing)["number"]

    return submit_case


@pytest.fixture
def read(cases_database):
    """A function that calls a query as an actor, in a transaction of its own."""

    def read_by(query, actor, *arguments):
        with cases_database.transaction() as session:
            return query(transaction(session, actor), *arguments)

    return read_by


def numbers_of(page):
    return [case["number"] for case in page["items"]]


def test_my_cases_in_full_are_only_my_own(read, submit, citizen):
    numbers = [submit(), submit("sole-trader")]
    submit(actor=Actor(subject=str(uuid.uuid4()), client="web"))
    first = read(personal_data_export.list_own_cases, citizen, None, 1)
    rest = read(personal_data_export.list_own_cases, citizen, first["next"], 1)
    assert numbers_of(first) + numbers_of(rest) == numbers[::-1]
    assert rest["next"] is None
    for case in first["items"] + rest["items"]:
        assert case["form"] == CATALOGUE.get(case["item"]).description["example"]
        assert [entry["event"] for entry in case["history"]] == ["case.submitted"]
    assert numbers_of(read(personal_data_export.list_own_cases, CLERK, None, None)) == [], (
        "cases that a clerk files for others are not the clerk's own"
    )
    for other in (API_CLIENT, replace(citizen, act="carol", channel="hall"), Actor(subject="", client="")):
        with pytest.raises(NotPermitted):
            read(personal_data_export.list_own_cases, other, None, None)


@pytest.mark.parametrize("actor", [CLERK, OFFICER, API_CLIENT])
def test_get_case(read, submit, citizen, actor):
    number = submit()
    case = read(case_file.get_case, actor, number)
    # other cases of these tests have the same answers, which only staff see
    case.pop("repeats", None)
    assert case.pop("filed_by")["identity"] == "not-recorded", "it was filed without an account's facts"
    assert [party["role"] for party in case.pop("parties")] == ["applicant"]
    assert case == read(case_file.get_case, citizen, number)
    assert case["form"] == CATALOGUE.get("elderly-card").description["example"]
    assert case["applicant"] == citizen.subject


@pytest.mark.parametrize(
    "actor",
    [
        OFFICER2,
        Actor(subject="bob", client="web"),
        Actor(subject="", client=""),
        Actor(subject="dept", client="dept", department="civil-affairs"),
        Actor(subject="dept2", client="dept2", department="market-regulation", scopes=("cases",)),
        Actor(subject="audit", client="web", roles=("auditor",)),
    ],
)
def test_a_case_is_not_found_for_others(read, submit, cases_database, actor):
    number = submit()
    for query in (case_file.get_case, case_file.get_case_file, case_file.get_version):
        with pytest.raises(NotFound) as refusal:
            read(query, actor, number)
        assert refusal.value.args == ("case", number)
    with cases_database.transaction() as session, pytest.raises(NotFound):
        case_file.get_history(transaction(session, actor), number)


@pytest.mark.parametrize("number", ["", "x", None, "202603020000000000", "202603029999999999", "1" * 10_000])
def test_an_unknown_case_raises_not_found(read, number):
    with pytest.raises(NotFound):
        read(case_file.get_case, CLERK, number)


def test_get_case_file(read, submit, citizen):
    number = submit()
    file = read(case_file.get_case_file, citizen, number)
    case = read(case_file.get_case, citizen, number)
    due = case["due"] | {"answer_on": case["due"]["on"]}
    assert file["case"] | {"offices": file["offices"]} == case | {"references": [], "due": due}
    assert [entry["event"] for entry in file["history"]] == ["case.submitted"]
    assert file["item"]["code"] == "elderly-card"
    assert file["actions"] == ["withdraw"]
    assert read(case_file.get_case_file, CLERK, number)["actions"][:2] == ["accept", "accept_provisionally"]
    assert read(case_file.get_case_file, API_CLIENT, number)["actions"] == []


def test_the_version_of_a_case_is_the_length_of_its_history(read, submit, citizen):
    assert read(case_file.get_version, citizen, submit()) == 1


def test_a_citizen_lists_their_own_cases_the_newest_first(read, submit, citizen):
    numbers = [submit(item) for item in ("elderly-card", "sole-trader", "elderly-card", "residence-permit")]
    submit(actor=Actor(subject=str(uuid.uuid4()), client="web"))
    first = read(lists.list_cases, citizen, None, 3)
    assert numbers_of(first) == numbers[:0:-1]
    assert "form" not in first["items"][0]
    assert first["items"][0]["item_name"]["zh-Hans"] == "居住证申领"
    second = read(lists.list_cases, citizen, first["next"], 3)
    assert (numbers_of(second), second["next"]) == (numbers[:1], None)


def test_a_page_that_is_just_full_has_no_next(read, submit, citizen):
    submit(), submit()
    assert read(lists.list_cases, citizen, None, 2)["next"] is None


def test_a_new_case_does_not_shift_the_pages(read, submit, citizen):
    numbers = [submit() for _ in range(4)]
    first = read(lists.list_cases, citizen, None, 2)
    submit()
    assert numbers_of(read(lists.list_cases, citizen, first["next"], 2)) == [numbers[1], numbers[0]]


@pytest.mark.parametrize("actor", [OFFICER, API_CLIENT])
def test_a_department_lists_its_cases(read, submit, actor):
    mine, foreign = submit("elderly-card"), submit("sole-trader")
    page = read(lists.list_cases, actor, None, 100)
    assert mine == numbers_of(page)[0]
    assert foreign not in numbers_of(page)
    assert {case["department"] for case in page["items"]} == {"civil-affairs"}


def test_a_clerk_lists_every_departments_cases(read, submit):
    numbers = [submit("elderly-card"), submit("sole-trader")]
    assert numbers_of(read(lists.list_cases, CLERK, None, 2)) == numbers[::-1]


@pytest.mark.parametrize(
    "actor",
    [
        Actor(subject="", client=""),
        Actor(subject="notify", client="notify", scopes=("contacts",)),
        Actor(subject="dept", client="dept", department="civil-affairs"),
    ],
)
def test_callers_without_a_subject_or_the_scope_cannot_list_cases(read, actor):
    with pytest.raises(NotPermitted):
        read(lists.list_cases, actor, None, None)


def test_an_officer_without_a_department_sees_none(read, submit):
    submit()
    assert read(lists.list_cases, Actor(subject="x", client="web", roles=("officer",)), None, None)["items"] == []


@pytest.mark.parametrize("cursor", ["x", "", "eA", "%%%%", "MjAyNjAz", pagination.encode("elderly-card"), 5])
def test_an_invalid_cursor_is_refused(read, citizen, cursor):
    with pytest.raises(InvalidInput) as refusal:
        read(lists.list_cases, citizen, cursor, None)
    assert refusal.value.faults[0]["pointer"] == "/cursor"


MANY_CASES = """
    INSERT INTO cases (number, item, item_version, department, region, kind, applicant, channel, submitted_at,
        updated_at, status, sequence, form, request_digest)
    SELECT next_case_number('2099-01-01'), 'elderly-card', 1, 'department-' || serial % 50, '511602', 'other',
        'applicant-' || serial % 50, 'web', now(), now(), 'submitted', 1, '{}', ''
    FROM generate_series(1, 5000) AS serial
"""


@pytest.mark.parametrize(
    ("condition", "index"),
    [
        ("applicant = 'applicant-7' AND number < '21'", "cases_of_applicant"),
        ("number < '21'", "cases_pkey"),
    ],
)
def test_lists_read_an_index_in_their_order(cases_database, condition, index):
    with cases_database.transaction() as session:
        session.execute(text(MANY_CASES))
        session.execute(text("ANALYZE cases"))
        rows = session.execute(
            text(f"EXPLAIN SELECT status FROM cases WHERE {condition} ORDER BY number DESC LIMIT 20")  # noqa: S608
        )
        plan = "\n".join(row[0] for row in rows)
        session.rollback()
    assert f"Index Scan Backward using {index}" in plan
    assert "Sort" not in plan


OTHER_INDEXES = """
    SELECT coalesce('ALTER TABLE cases DROP CONSTRAINT ' || conname || ' CASCADE',
        'DROP INDEX ' || indexrelid::regclass)
    FROM pg_index LEFT JOIN pg_constraint ON conindid = indexrelid AND conrelid = indrelid
    WHERE indrelid = 'cases'::regclass AND indexrelid <> CAST(:index AS regclass)
"""


MANY_IN_WORK = """
    INSERT INTO cases (number, item, item_version, department, region, kind, applicant, channel, submitted_at,
        updated_at, status, sequence, form, request_digest, clock_from, due_on)
    SELECT next_case_number('2088-01-01'), 'elderly-card', 1, 'x', '511602', 'other', 'me', 'web', now(), now(),
        'submitted', 1, '{}', '', '2088-01-01', '2088-01-02' FROM generate_series(1, 3000)
"""
# without these, every partial index of waiting cases is empty, and the planner takes any of them
MANY_WAITING_ELSEWHERE = """
    INSERT INTO cases (number, item, item_version, department, region, kind, applicant, channel, submitted_at,
        updated_at, status, sequence, form, request_digest, due_on, question, clock_from)
    SELECT next_case_number('2088-01-01'), 'elderly-card', 1, 'y', '511602', 'other', n, 'web', now(), now(),
        'submitted', 1, '{}', '', '2088-01-02', 'asked', '2088-01-01' FROM generate_series(1, 500) AS n
"""


def plan_with(database, index, query):
    """Return PostgreSQL's plan for a query if it has to use this index. For this, all other indexes are removed for a
    moment, and everything is rolled back."""
    with database.transaction() as session:
        for (drop,) in session.execute(text(OTHER_INDEXES), {"index": index}).all():
            session.execute(text(drop))
        session.execute(text("SET LOCAL enable_seqscan = off; SET LOCAL enable_bitmapscan = off"))
        session.execute(text("SET LOCAL enable_sort = off"))
        plan = "\n".join(row[0] for row in session.execute(text(f"EXPLAIN {query}")))
        session.rollback()
    return plan


@pytest.mark.parametrize(
    ("condition", "index"),
    [
        ("department = 'department-7' AND item <> 'x'", "cases_filtered"),
        ("item = 'elderly-card' AND department <> 'x'", "cases_of_item_filtered"),
    ],
)
def test_list_filters_use_an_index_only_scan(cases_database, condition, index):
    """The index contains all columns that staff can filter by."""
    filters = (
        "status = 'a' AND decision = 'b' AND region = 'c' AND channel = 'd' AND handler IS NULL AND assignee = 'e'"
        " AND due_on IS NOT NULL AND due_stage = 1 AND clock_from IS NULL AND number < '21'"
    )
    query = f"SELECT number, due_on FROM cases WHERE {condition} AND {filters} ORDER BY number DESC"  # noqa: S608
    plan = plan_with(cases_database, index, query)
    assert f"Index Only Scan Backward using {index}" in plan
    assert "Sort" not in plan


@pytest.mark.parametrize(
    ("whose", "index"),
    [("department = 'x' AND handler IS NULL", "cases_open"), ("handler = 'x'", "cases_passed_on_open")],
)
def test_the_next_case_of_a_worklist_is_found_in_an_index_of_open_cases(cases_database, whose, index):
    is_open = "status IN ('submitted', 'accepted', 'provisionally_accepted', 'correction_requested', 'suspended')"
    behind = "(due_on, number) > ('2090-01-01', '1') AND clock_from IS NOT NULL AND assignee IS NULL AND region <> ''"
    query = f"SELECT number, due_on FROM cases WHERE {whose} AND {is_open} AND {behind}"  # noqa: S608
    plan = plan_with(cases_database, index, f"{query} ORDER BY due_on, number LIMIT 1")
    assert f"Index Only Scan using {index}" in plan


@pytest.mark.parametrize(
    ("part", "index"), [(0, "cases_appointed"), (3, "cases_waiting"), (4, "cases_awaiting_applicant")]
)
def test_a_worklist_reads_few_of_the_cases_that_officers_work_on(cases_database, part, index):
    condition = worklist_order.CONDITIONS[part][1].replace(":today", "$1").replace(":me", "$2")
    query = f"SELECT number, due_on FROM cases WHERE department = 'x' AND handler IS NULL AND {condition}"  # noqa: S608
    with cases_database.transaction() as session:
        session.execute(text(MANY_IN_WORK))
        session.execute(text(MANY_WAITING_ELSEWHERE))
        session.execute(text("ANALYZE cases"))
        session.exec_driver_sql(f"PREPARE turn_{part} (date, text) AS {query} ORDER BY due_on, number LIMIT 51")
        plan = "\n".join(row[0] for row in session.execute(text(f"EXPLAIN EXECUTE turn_{part} ('2026-01-01', 'x')")))
        session.rollback()
    assert f"using {index}" in plan or f"on {index}" in plan
