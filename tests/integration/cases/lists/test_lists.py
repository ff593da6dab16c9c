"""Lists of cases: filters, search words, order, cursors, and the number of statements for a page."""

import json
import uuid
from collections import Counter
from dataclasses import replace
from datetime import UTC, datetime

import pytest
from sqlalchemy import text

from onehall.contracts.actors import Actor, Mandate
from onehall.contracts.errors import InvalidInput, NotPermitted
from services.cases import personal_data_export
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.catalogue.yaml_loader import shipped
from services.cases.core.handling import notes
from services.cases.core.texts.note_index import index_notes
from services.cases.core.texts.tokenizer import tokenize
from services.cases.filing import application_checks, submission
from services.cases.filing.application_payload import Application
from services.cases.integrations.subscriptions import queries as subscription_queries
from services.cases.lists import export, person_search, queries, worklist
from tests.support.cases.driver import Driver
from tests.support.cases.plaintext import encrypt_plaintext
from tests.support.cases.transactions import transaction
from tests.support.checks.sql_counter import counting
from tests.support.factories.encryption_keys import CIPHERS
from tests.support.servers.old_schemas import migrate_again

CATALOGUE = shipped()
DEPARTMENT = f"lists-{uuid.uuid4().hex[:8]}"
OTHER = f"{DEPARTMENT}-other"
OFFICER = Actor(subject=str(uuid.uuid4()), client="web", roles=("officer",), department=DEPARTMENT)
CLERK = Actor(subject="carol", client="hall", channel="hall", roles=("clerk",))
OPERATOR = Actor(subject="olga", client="web", roles=("operator",))
API_CLIENT = Actor(subject="dept", client="dept", department=DEPARTMENT, scopes=("cases",))

# sixty cases of one department with every combination of values. Each applicant has three of them
FILL = """
    INSERT INTO cases (number, item, item_version, department, region, kind, applicant, channel, submitted_at,
        updated_at, status, status_before_correction, decision, sequence, form, request_digest, handler, assignee,
        clock_from, due_on, due_stage)
    SELECT next_case_number(DATE '2090-01-01' + n), item, (CAST(:versions AS jsonb) ->> item)::int, :department, CASE n % 2 WHEN 0 THEN '511602' ELSE '810000' END,
        'other', 'applicant-' || n % 20 || :department, (ARRAY['web', 'app', 'hall'])[1 + n % 3], now(), now(), status,
        CASE status WHEN 'correction_requested' THEN 'submitted' END,
        CASE status WHEN 'closed' THEN (ARRAY['approved', 'refused'])[1 + n / 5 % 2] END, 1, '{}', '',
        CASE WHEN n % 10 = 0 THEN :other END, CASE n % 4 WHEN 0 THEN :me WHEN 1 THEN 'somebody' END,
        CASE WHEN n % 7 < 6 THEN DATE '2090-01-01' + n END,
        CASE WHEN n % 6 < 5 THEN DATE '2090-01-01' + (n * 37 % 60) END, n % 5
    FROM generate_series(0, :count - 1) AS n
    CROSS JOIN LATERAL (SELECT
        (ARRAY['elderly-card', 'residence-permit', 'birth-registration'])[1 + n % 3] AS item,
        (ARRAY['submitted', 'accepted', 'correction_requested', 'closed', 'lapsed'])[1 + n % 5] AS status) AS made
"""  # noqa: E501


@pytest.fixture(scope="module", autouse=True)
def filled(cases_database):
    fill(cases_database, DEPARTMENT, 60)
    fill(cases_database, OTHER, 5)


def fill(database, department, count):
    versions = json.dumps({item.code: item.version for item in CATALOGUE.all()})
    values = {"department": department, "other": OTHER, "me": OFFICER.subject, "count": count, "versions": versions}
    with database.transaction() as session:
        session.execute(text(FILL), values)
    encrypt_plaintext(database)


@pytest.fixture
def listed(cases_database):
    """A function that reads all pages of a list of cases, and returns all its cases."""

    def all_pages(actor=OFFICER, limit=100, **filters):
        cases, cursor = [], None
        while True:
            with cases_database.transaction() as session:
                page = queries.list_cases(transaction(session, actor), cursor, limit, filters)
            cases += page["items"]
            cursor = page["next"]
            if cursor is None:
                return cases

    return all_pages


def numbers(cases):
    return [case["number"] for case in cases]


def test_each_filter_returns_exactly_the_matching_cases(listed):
    everything = listed()
    assert len(everything) == 60
    for name, shown in (
        ("status", lambda case: case["status"]),
        ("item", lambda case: case["item"]),
        ("region", lambda case: case["region"]),
        ("channel", lambda case: case["channel"]),
        ("due", lambda case: case["due"]["state"]),
        ("handler", lambda case: case["handled_by"]),
    ):
        counts = Counter(shown(case) for case in everything)
        assert len(counts) > 1, name
        for value in counts:
            found = [case for case in listed(**{name: value}) if case["department"] == DEPARTMENT]
            assert [case["number"] for case in found] == [
                case["number"] for case in everything if shown(case) == value
            ], (name, value)


@pytest.mark.parametrize("sort", ["filed", "limit"])
def test_several_values_of_a_filter_find_what_has_any_of_them(listed, sort):
    everything = listed(sort=sort)
    items, states = ["elderly-card", "birth-registration"], ["submitted", "correction_requested"]
    found = listed(item=items, status=states, department=[DEPARTMENT, OTHER], sort=sort, limit=7)
    assert [case["number"] for case in found] == [
        case["number"] for case in everything if case["item"] in items and case["status"] in states
    ]
    assert found
    whole = {case["number"] for case in listed(CLERK, department=[DEPARTMENT, OTHER])}
    assert len(whole) == 65
    assert len(listed(status=["refused", "lapsed"])) == len(listed(status="refused")) + len(listed(status="lapsed"))


def test_filters_by_status_group_decision_and_assignee(listed):
    everything = listed()
    assert len(listed(status="open")) + len(listed(status="ended")) == len(everything)
    decided = [case for case in everything if case["decision"] == "refused"]
    assert listed(status="refused") == decided
    parts = [listed(assigned=who) for who in ("me", "nobody", "colleague")]
    assert [len(part) for part in parts] == [15, 30, 15]


def test_the_filing_date_range_is_inclusive(listed):
    found = listed(**{"from": "2090-01-11", "until": "2090-01-13"})
    assert [case["number"][:8] for case in found] == ["20900113", "20900112", "20900111"]


def test_sorting_by_deadline_paginates_without_gaps_or_duplicates(listed):
    first = listed(sort="limit", limit=100)
    assert [case["number"] for case in listed(sort="limit", limit=3)] == [case["number"] for case in first]
    assert {case["status"] for case in first} == {"submitted", "accepted", "correction_requested"}
    assert [case["number"] for case in listed(limit=7)] == [case["number"] for case in listed()]


def test_the_handler_filter_finds_own_and_forwarded_cases(listed):
    theirs = replace(OFFICER, department=OTHER)
    found = listed(theirs, handler=OTHER)
    assert Counter(case["department"] for case in found) == {DEPARTMENT: 6, OTHER: 5}
    assert {case["handled_by"] for case in found} == {OTHER}
    assert len(listed(handler=OTHER)) == 6


@pytest.mark.parametrize("words", ["敬老", "Elderly", "居住证", "居住證", "jzz"])
def test_items_are_found_by_their_names_in_either_script(listed, words):
    found = listed(q=words)
    assert found
    assert {case["item"] for case in found} <= {item.code for item in CATALOGUE.search(words).items}
    assert [case["number"] for case in listed(q=words, limit=3)] == [case["number"] for case in found]


def test_a_case_is_found_by_its_number_and_by_how_it_begins(listed):
    expected = listed()[0]
    assert listed(q=f" {expected['number'][:9]} {expected['number'][9:]}") == [expected]
    assert listed(q=f"编号：{expected['number']}") == [expected], "people copy the number like this from a certificate"
    assert [case["number"][:8] for case in listed(q="20900105")] == ["20900105"]


def test_internal_notes_are_found_by_who_may_read_them(listed, cases_database):
    case = listed(status="open")[3]
    with cases_database.transaction() as session:
        notes.add_note(
            transaction(session, OFFICER, datetime.now(UTC)), case["number"], "請補交社會保險憑證，電話 13812345678"
        )
    for words in ("社会保险", "社會保險", "憑證 補交"):
        assert [each["number"] for each in listed(q=words)] == [case["number"]]
    assert listed(replace(OFFICER, department=OTHER), q="社会保险") == []
    assert listed(Actor(subject=case["applicant"], client="web"), q="社会保险") == []
    assert listed(q="13812345678") == [], "people are not found by their numbers"


def test_the_longest_note_is_found_by_its_last_words_also_after_an_upgrade(listed, cases_database):
    number = listed(status="open")[4]["number"]
    text = "".join(chr(0x4E00 + offset) for offset in range(1_995)) + "，围栏破损"
    with cases_database.transaction() as session:
        notes.add_note(transaction(session, OFFICER, datetime.now(UTC)), number, text)
    assert [case["number"] for case in listed(q="围栏破损")] == [number]

    jobs = Driver(cases_database)
    jobs.sql("UPDATE case_notes SET words = words[1:500] WHERE number = :number", number=number)
    jobs.do(lambda tx: migrate_again(tx.session, "cases", "long_notes"))
    assert jobs.do(lambda tx: index_notes(tx.session, tx.ciphers, 10)) == 1
    assert [case["number"] for case in listed(q="围栏破损")] == [number]


def test_a_case_that_matches_by_item_and_by_note_is_listed_once(listed, cases_database):
    before = [case["number"] for case in listed(q="Elderly")]
    with cases_database.transaction() as session:
        notes.add_note(transaction(session, OFFICER, datetime.now(UTC)), before[1], "elderly card was shown")
    assert [case["number"] for case in listed(q="Elderly")] == before


def test_text_is_tokenized_into_simplified_bigrams_without_long_numbers():
    assert tokenize("社會保險 ABC-12") == ["社会", "会保", "保险", "abc", "12"]
    assert tokenize("13812345678 110101199003071234 x") == ["x"]


def test_forms_and_people_are_not_searched(listed, cases_database):
    applicant = Actor(subject=str(uuid.uuid4()), client="web")
    form = CATALOGUE.get("elderly-card").description["example"]
    filing = application_checks.prepare_filing(CATALOGUE, applicant, Application("elderly-card", form))
    item = ServiceItem(filing.item.description | {"department": DEPARTMENT})
    with cases_database.transaction() as session:
        submission.submit_case(transaction(session, now=datetime.now(UTC)), replace(filing, item=item))
    # a word that resembles the name of a service would find all cases of this service
    personal = [value for value in map(str, form.values()) if not CATALOGUE.search(value).items]
    assert len(personal) > 5
    for value in [applicant.subject, *personal]:
        assert applicant.subject not in {case["applicant"] for case in listed(q=value)}


@pytest.mark.parametrize(
    ("asked", "pointer"),
    [
        ({"status": "x"}, "/status"),
        ({"status": ["open", "x"]}, "/status"),
        ({"item": ["a"] * 21}, "/item"),
        ({"sort": "limit", "status": ["open", "ended"]}, "/sort"),
        ({"due": "late"}, "/due"),
        ({"from": "2090-02-30"}, "/from"),
        ({"from": "2090-02-02", "until": "2090-02-01"}, "/until"),
        ({"sort": "applicant"}, "/sort"),
        ({"sort": "limit", "status": "closed"}, "/sort"),
        ({"q": "x" * 101}, "/q"),
        ({"applicant": "somebody"}, "/applicant"),
        ({"item": "\0"}, "/item"),
        ({"item": "residence-permits"}, "/item"),
        ({"q": 5}, "/q"),
    ],
)
def test_an_invalid_filter_is_refused_with_its_json_pointer(listed, asked, pointer):
    with pytest.raises(InvalidInput) as refusal:
        listed(**asked)
    assert [error["pointer"] for error in refusal.value.faults] == [pointer]


@pytest.mark.parametrize("odd", ["'; DROP TABLE cases; --", "%", "_", "\\", ":me", "%(me)s", "𠀀", "&|!", "' OR 1=1"])
def test_filters_are_safe_from_sql_injection(listed, odd):
    for name in ("q", "region", "handler", "department"):
        assert listed(**{name: odd}) == []
    with pytest.raises(InvalidInput):
        listed(item=odd)


def test_a_cursor_of_another_order_is_refused(cases_database):
    with cases_database.transaction() as session:
        by_limit = queries.list_cases(transaction(session, OFFICER), None, 5, {"sort": "limit"})["next"]
        with pytest.raises(InvalidInput):
            queries.list_cases(transaction(session, OFFICER), by_limit, 5, {})


def test_the_assignee_filter_is_for_staff_and_sorting_by_deadline_needs_one_department(listed):
    for actor in (Actor(subject="x", client="web"), API_CLIENT, replace(CLERK, subject="c", act="carol")):
        with pytest.raises(NotPermitted):
            listed(actor, assigned="nobody")
    with pytest.raises(InvalidInput):
        listed(CLERK, sort="limit")
    assert numbers(listed(CLERK, sort="limit", department=DEPARTMENT)) == numbers(listed(sort="limit"))


def test_a_filter_does_not_widen_access(listed):
    applicant = listed()[0]["applicant"]
    own = listed(Actor(subject=applicant, client="web"))
    assert {case["applicant"] for case in own} == {applicant}
    for filters in ({"department": DEPARTMENT}, {"handler": OTHER}, {"q": "居住证"}, {"sort": "limit"}):
        found = listed(Actor(subject=applicant, client="web"), **filters)
        assert {case["applicant"] for case in found} <= {applicant}
    agent = Actor(subject=applicant, client="web", act="b", mandate=Mandate(item=own[0]["item"], case=own[0]["number"]))
    assert [case["number"] for case in listed(agent, q="证")] in ([own[0]["number"]], [])
    assert listed(OFFICER, department=OTHER) == []
    assert numbers(listed(API_CLIENT, handler=OTHER)) == numbers(listed(handler=OTHER))
    for reader in (API_CLIENT, Actor(subject=applicant, client="web")):
        assert not any("assigned" in case for case in listed(reader))


def of_officer(filters):
    return lambda session, limit: queries.list_cases(transaction(session, OFFICER), None, limit, filters)


def of_work(session, limit, shown=None):
    params = {"shown": shown, "cursor": None, "limit": limit, "name": None}
    return worklist.list_work(transaction(session, OFFICER, datetime.now(UTC)), **params)


EVERY_LIST = {
    "cases": of_officer({}),
    "cases by limit": of_officer({"sort": "limit"}),
    "cases by filters": of_officer({"status": "open", "channel": "web", "due": "overdue"}),
    "cases by words": of_officer({"q": "登记"}),
    "cases handled": of_officer({"handler": DEPARTMENT}),
    "own cases": lambda session, limit: queries.list_cases(transaction(session, MANY), None, limit, {}),
    "own cases in full": lambda session, limit: personal_data_export.list_own_cases(
        transaction(session, MANY), None, limit
    ),
    "work": of_work,
    "work to check": lambda session, limit: of_work(session, limit, "to-check"),
    "rows": lambda session, _: export.list_rows(transaction(session, OFFICER), {}, None),
    "subscriptions": lambda session, limit: subscription_queries.list_subscriptions(
        transaction(session, replace(OFFICER, department="civil-affairs", scopes=("cases",))), None, limit
    ),
}
MANY_SUBSCRIPTIONS = """
    INSERT INTO subscriptions (owner, name, filter, patterns, delivery, start, created_at, created_by)
    SELECT 'civil-affairs', 'many-' || n,
        '{"types": ["*"], "departments": ["civil-affairs"], "regions": ["*"], "kinds": ["*"], "items": ["*"]}',
        '{}', 'amqp', 'now', now(), 'x' FROM generate_series(1, 50) AS n
"""
CHECKS = """
    INSERT INTO declaration_checks (number, applicant, department, region, due_on)
    SELECT number, applicant, department, region, current_date FROM cases WHERE department = :department LIMIT 60
"""
MANY = Actor(subject=f"many-{DEPARTMENT}", client="web")


@pytest.mark.parametrize("name", EVERY_LIST)
def test_no_list_makes_more_queries_with_more_rows(cases_database, name):
    with cases_database.transaction() as session:
        session.execute(
            text("UPDATE cases SET applicant = :many, assignee = 'a-colleague' WHERE department = :department"),
            {"many": MANY.subject, "department": DEPARTMENT},
        )
        session.execute(text(MANY_SUBSCRIPTIONS))
        session.execute(text(CHECKS), {"department": DEPARTMENT})
        EVERY_LIST[name](session, 1)  # the first call takes more statements, which save who the caller is
        made, rows = [], []
        for limit in (1, 50):
            with counting(cases_database) as statements:
                page = EVERY_LIST[name](session, limit)
            made.append(len(statements))
            rows.append(len(page["items"]))
        session.rollback()
    # the worklist also needs the numbers on its tabs, the colleagues and the missing documents
    # and the data export has files, declarations, contact details, the filer and the grounds of decisions
    assert made[0] == made[1] <= {"work": 6, "work to check": 6, "own cases in full": 9}.get(name, 5)
    assert name == "rows" or rows[0] == 1 < rows[1]


def test_exported_rows_contain_no_personal_data(cases_database):
    with cases_database.transaction() as session:
        rows = export.list_rows(transaction(session, OFFICER), {"status": "open"}, None)["items"]
    assert rows
    assert not {"applicant", "form", "assignee", "step"} & set().union(*rows)


DECIDED = """
    INSERT INTO case_history (number, sequence, at, event, channel, actor, actor_subject)
    SELECT number, entry.sequence, day, event, 'web', 'officer', 'dan' FROM cases, (VALUES
        (101, 'case.submitted', DATE '2090-01-01'),
        (102, 'case.approved', '2090-01-02'), (103, 'case.closed', '2090-01-02'),
        (104, 'case.reopened', '2090-01-03'), (105, 'case.refused', '2090-01-04'), (106, 'case.delivered', '2090-01-05')
    ) AS entry (sequence, event, day) WHERE department = :department
"""


def test_exported_rows_have_the_time_of_the_current_decision(cases_database):
    with cases_database.transaction() as session:
        session.execute(text(DECIDED), {"department": DEPARTMENT})
        rows = export.list_rows(transaction(session, OFFICER), {}, None)["items"]
        session.rollback()
    assert {(row["decided_at"] or "")[:10] for row in rows if row["decision"]} == {"2090-01-04"}
    # these were reopened, or have ended without a decision
    assert {row["decided_at"] for row in rows if not row["decision"]} == {None}


def test_only_officers_and_operators_can_export(cases_database):
    with cases_database.transaction() as session:
        assert export.list_rows(transaction(session, OPERATOR), {"department": OTHER}, None)["items"]
        for actor in (CLERK, API_CLIENT, Actor(subject="x", client="web"), replace(OFFICER, act="b")):
            with pytest.raises(NotPermitted):
                export.list_rows(transaction(session, actor), {}, None)
            with pytest.raises(NotPermitted):
                export.get_end(transaction(session, actor), {}, None)


def test_an_export_file_ends_where_the_next_one_begins(cases_database, monkeypatch):
    monkeypatch.setattr(export, "MAX_ROWS", 25)
    ends, cursor = [], None
    with cases_database.transaction() as session:
        everything = export.list_rows(transaction(session, OFFICER), {}, None)["items"]
        while True:
            cursor = export.get_end(transaction(session, OFFICER), {}, cursor)["next"]
            if cursor is None:
                break
            ends.append(export.list_rows(transaction(session, OFFICER), {}, cursor)["items"][0]["number"])
    assert ends == [everything[25]["number"], everything[50]["number"]]


def test_existing_notes_are_indexed_by_a_backfill(cases_database, listed):
    number = listed()[5]["number"]
    with cases_database.transaction() as session:
        notes.add_note(transaction(session, OFFICER), number, "旧的备注")
        session.execute(text("UPDATE case_notes SET words = NULL WHERE number = :n"), {"n": number})
        assert index_notes(session, CIPHERS, 10) > 0
        assert index_notes(session, CIPHERS, 10) == 0
    assert [case["number"] for case in listed(q="备注")] == [number]


def test_an_operators_export_does_not_search_notes(cases_database, listed):
    number = listed()[0]["number"]
    # letters only, because seven digits in a row would count as a phone number
    word = f"remark{uuid.uuid4().hex[:6]}"
    with cases_database.transaction() as session:
        notes.add_note(transaction(session, OFFICER, datetime.now(UTC)), number, f"see the {word} of the neighbour")
    with cases_database.transaction() as session:
        found = export.list_rows(transaction(session, OFFICER), {"q": word}, None)["items"]
        assert [each["number"] for each in found] == [number]
        assert export.list_rows(transaction(session, OPERATOR), {"q": word}, None)["items"] == []
        with pytest.raises(InvalidInput):
            export.list_rows(transaction(session, OPERATOR), {"sort": "limit"}, None)


@pytest.mark.parametrize("day", ["9999-12-31", "0999-01-01"])
def test_an_implausible_date_is_refused(listed, day):
    for name in ("from", "until"):
        with pytest.raises(InvalidInput):
            listed(**{name: day})


def test_a_persons_cases_are_shown_as_far_as_staff_may_see_them(cases_database):
    person = f"applicant-0{DEPARTMENT}"

    def of_person(actor):
        with cases_database.transaction() as session:
            return person_search.list_cases_of(transaction(session, actor), person)

    own = of_person(OFFICER)
    assert own["is_whole"]
    assert {case["number"][:4] for case in own["items"]} == {"2090"}
    assert len(own["items"]) == 3
    assert [case["number"] for case in own["items"]] == sorted((case["number"] for case in own["items"]), reverse=True)
    # every one of these cases was passed to the other department
    assert of_person(replace(OFFICER, department=OTHER)) == own
    assert of_person(CLERK) == own
    assert of_person(replace(OFFICER, department="strangers"))["items"] == []
    regions = {case["region"] for case in own["items"]}
    for region in (*regions, "650100"):
        found = of_person(replace(OFFICER, region=region))["items"]
        assert [case["number"] for case in found] == [
            case["number"] for case in own["items"] if case["region"] == region
        ]
    citizen = Actor(subject=person, client="web")
    for stranger in (citizen, API_CLIENT, OPERATOR, replace(CLERK, subject=person, act="carol")):
        with pytest.raises(NotPermitted):
            of_person(stranger)


def test_of_a_person_with_many_cases_the_newest_come(cases_database, monkeypatch):
    monkeypatch.setattr(person_search, "MAX_LIMIT", 2)
    with cases_database.transaction() as session, counting(cases_database) as statements:
        found = person_search.list_cases_of(transaction(session, CLERK), f"applicant-0{DEPARTMENT}")
    assert (len(found["items"]), found["is_whole"]) == (2, False)
    assert len(statements) == 1
