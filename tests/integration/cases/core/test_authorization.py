"""One rule says who may act on a case. Its SQL twin agrees, so whatever is listed also opens."""

import json
import uuid
from dataclasses import asdict, replace

import pytest
from hypothesis import HealthCheck, given, settings
from hypothesis import strategies as st
from sqlalchemy import text

from chassis.migrate import migrate
from onehall.contracts.actors import Actor, Mandate
from onehall.contracts.authorization import Relation, Target, relation
from onehall.contracts.errors import NotFound
from services.cases.casework import case_file, joint_case_file
from services.cases.core import authorization_sql as sql
from services.cases.core.handling import assignable_officers
from services.cases.filing import application_checks, submission
from services.cases.filing.application_payload import Application
from services.cases.filing.drafts import commands as drafts
from services.cases.lists import export, person_search, queries, worklist
from services.cases.lists.my_cases.link_owner import get_link_owner
from services.cases.lists.my_cases.queries import list_by_state
from tests.support.cases.driver import NOW
from tests.support.cases.joint import CARD, CATALOGUE, INSURANCE, OFFICERS, REGISTRATION, Birth
from tests.support.cases.transactions import opened
from tests.support.servers.old_schemas import stored_before

ACCOUNTS = st.sampled_from(["a", "ab", "company:1"])
SOME_ACCOUNTS = st.lists(ACCOUNTS, max_size=2).map(tuple)
ITEMS = st.sampled_from(["food", "signs", "shop"])
NUMBERS = st.sampled_from("123")
MANDATES = st.one_of(
    st.builds(Mandate, item=ITEMS, case=st.none() | NUMBERS),
    st.builds(Mandate, case=NUMBERS),
    st.builds(Mandate, items=st.lists(ITEMS, max_size=2).map(tuple)),
)
ALONE = st.builds(Target, ACCOUNTS, ITEMS, agents=SOME_ACCOUNTS, stated_company=st.none() | ACCOUNTS)
TARGETS = ALONE | st.builds(replace, ALONE, joint=NUMBERS, joint_item=ITEMS)
TWIN = text(
    f"""
    WITH cases AS (SELECT * FROM json_populate_recordset(CAST(NULL AS cases), :rows))
    SELECT {sql.in_scope()} IS TRUE AS in_scope, {sql.joint_in_scope("cases")} IS TRUE AS joint_in_scope,
        EXISTS (SELECT FROM {sql.SCOPES} WHERE {sql.in_scopes()}) AS in_scopes, {sql.has_conflict()} AS has_conflict,
        {sql.is_unrelated()} AS is_unrelated, ({sql.WITH_CONFLICTS} SELECT {sql.NOT_IN_CONFLICTS}) AS is_listed
    FROM cases ORDER BY number
    """  # noqa: S608
)


@settings(max_examples=150, deadline=None, suppress_health_check=list(HealthCheck))
@given(subject=ACCOUNTS, represents=SOME_ACCOUNTS, mandate=MANDATES, drawn=st.lists(TARGETS, min_size=6, max_size=6))
def test_the_sql_twin_agrees_with_the_rule(cases_database, subject, represents, mandate, drawn):
    targets = [replace(target, number=str(number)) for number, target in enumerate(drawn)]
    rows = json.dumps([asdict(target) | {"agents": " ".join(target.agents) or None} for target in targets])
    for actor in (Actor(subject, "web", represents=represents), Actor(subject, "web", mandate=mandate)):
        scope = sql.Scope.of(actor)
        values = scope.values | sql.scopes_values([sql.Scope("other"), scope]) | sql.conflict_values(actor)
        with cases_database.transaction() as session:
            found = session.execute(TWIN, values | {"rows": rows}).all()
        for target, row in zip(targets, found, strict=True):
            related = relation(actor, target)
            assert row.in_scope is row.in_scopes is (related is Relation.APPLICANT)
            if target.joint is None:
                assert row.joint_in_scope is row.in_scope
            if actor.mandate is None:
                assert row.has_conflict is (related is Relation.CONFLICT)
                assert row.is_listed is (related is not Relation.CONFLICT)
                assert row.is_unrelated is (related is Relation.NONE)


def test_conflicts_are_found_in_indexes(cases_database):
    many = """
        INSERT INTO cases (number, item, item_version, department, region, kind, applicant, channel, submitted_at,
            updated_at, status, sequence, form, request_digest, agents)
        SELECT n, 'food', 1, 'tax', '511602', 'licence', n / 2, 'web', now(), now(), 'withdrawn', 1, '{}', '',
            CASE WHEN mod(n, 3) = 0 THEN n END
        FROM generate_series(1, 10000) AS n
    """
    values = sql.conflict_values(Actor("a", "web", represents=("company:1",)))
    with cases_database.transaction() as session:
        session.execute(text(f"{many}; ANALYZE cases"))
        plan = "\n".join(session.execute(text(f"EXPLAIN {sql.WITH_CONFLICTS} TABLE conflicts"), values).scalars())
        session.rollback()
    assert "Seq Scan" not in plan, plan


@pytest.fixture
def birth(cases_database):
    return Birth(cases_database, Actor(str(uuid.uuid4()), "web"))


@pytest.fixture
def do(cases_database):
    def run(actor, command, *arguments):
        with opened(cases_database, actor=actor, now=NOW) as tx:
            return command(tx, *arguments)

    return run


def numbers(page):
    return {row["number"] for row in page["items"]}


def opens(do, actor, read, number):
    try:
        return bool(do(actor, read, number))
    except NotFound:
        return False


def test_a_mandate_for_a_bundle_covers_the_parts_filed_in_it(birth, do):
    birth.file()
    birth.decide(REGISTRATION)
    parts = {item: part["number"] for item, part in birth.parts().items()}
    assert parts[CARD], "it has begun later"
    application = Application(INSURANCE, CATALOGUE.get(INSURANCE).description["example"], None)
    filing = application_checks.prepare_filing(CATALOGUE, birth.citizen, application)
    alone = do(birth.citizen, submission.submit_case, filing)["number"]
    for mandate, expected, has_bundle in (
        (Mandate(item="birth"), set(parts.values()), True),
        (Mandate(case=birth.number), set(parts.values()), True),
        (Mandate(items=(INSURANCE,)), {parts[INSURANCE], alone}, False),
        (Mandate(case=parts[CARD]), {parts[CARD]}, False),
    ):
        agent = replace(birth.citizen, act="agent", mandate=mandate)
        assert {case for case in (*parts.values(), alone) if opens(do, agent, case_file.get_case, case)} == expected
        assert numbers(do(agent, queries.list_cases, None, None)) == expected
        by_state = do(agent, list_by_state)
        assert numbers(by_state["under_way"]) | numbers(by_state["done"]) == expected
        assert opens(do, agent, joint_case_file.get_joint_case, birth.number) is has_bundle
        assert bool(do(agent, joint_case_file.list_joint_cases, None, None)["items"]) is has_bundle


@pytest.mark.parametrize("conflict", ["represents", "has acted", "stated company"])
def test_staff_with_a_conflict_neither_list_nor_open_nor_get_the_case(birth, do, conflict):
    colleague = OFFICERS["civil-affairs"]
    company = f"company:{uuid.uuid4()}"
    represents = {"represents": (birth.citizen.subject,), "has acted": (), "stated company": (company,)}[conflict]
    officer = replace(colleague, subject=str(uuid.uuid4()), represents=represents)
    birth.file(actor=replace(birth.citizen, act=officer.subject) if conflict == "has acted" else None)
    number = birth.parts()[REGISTRATION]["number"]
    with birth.database.transaction() as session:
        stating = text("UPDATE cases SET stated_company = :company WHERE number = :number")
        session.execute(stating, {"company": company, "number": number})
    counts = []
    for reader in (officer, colleague):
        work = do(reader, worklist.list_work, None, None, None, None)
        counts.append(work["counts"]["unassigned"])
        seen = [
            number in numbers(work),
            number in numbers(do(reader, queries.list_cases, None, None, {"q": number})),
            number in numbers(do(reader, export.list_rows, None, None)),
            number in numbers(do(reader, person_search.list_cases_of, birth.citizen.subject)),
            opens(do, reader, case_file.get_case, number),
            opens(do, reader, joint_case_file.get_joint_case, birth.number),
            reader.subject in do(colleague, assignable_officers.list_takers, [number], [reader.subject])[number],
        ]
        assert seen == [reader is colleague] * len(seen)
    assert counts[0] == counts[1] - 1


def test_the_owner_of_a_link_is_named_only_to_whom_it_opens(birth, do):
    filed_draft = str(uuid.uuid4())
    birth.file(key=filed_draft)
    draft = do(birth.citizen, drafts.save_draft, str(uuid.uuid4()), "birth", {}, 0)["id"]
    owner = birth.citizen.subject
    member = Actor("member", "web")
    for link in (
        ("case", birth.parts()[INSURANCE]["number"]),
        ("joint case", birth.number),
        ("draft", draft),
        ("draft", filed_draft),
        ("attachment", birth.upload({"draft": draft}, "household-register")),
    ):
        found = {"account": owner, "mandate": None}
        assert do(birth.citizen, get_link_owner, *link, {}, {}) == found
        assert do(member, get_link_owner, *link, {"other": [], owner: ["birth"]}, {}) == found
        assert do(member, get_link_owner, *link, {owner: ["elderly-card"]}, {}) is None
        assert do(member, get_link_owner, *link, {"other": []}, {}) is None
        assert do(member, get_link_owner, link[0], "\0", {owner: []}, {}) is None


@pytest.fixture
def old_database(servers, monkeypatch, tmp_path):
    yield from stored_before("0104", servers, monkeypatch, tmp_path, "cases")


def test_parts_of_release_0_5_get_the_item_of_their_bundle(old_database):
    joint = """
        INSERT INTO joint_cases (number, item, item_version, applicant, channel, submitted_at, request_digest)
        VALUES ('9', 'birth', 1, 'a', 'web', now(), '')
    """
    part = """
        INSERT INTO cases (number, joint, item, item_version, department, region, kind, applicant, channel,
            submitted_at, updated_at, status, sequence, form, request_digest)
        VALUES (:number, :joint, 'part', 1, 'tax', '511602', 'licence', 'a', 'web', now(), now(), 'submitted', 1,
            '{}', '')
    """
    with old_database.transaction() as session:
        session.execute(text(joint))
        session.execute(text(part), [{"number": "1", "joint": "9"}, {"number": "2", "joint": None}])
    migrate("cases")
    with old_database.transaction() as session:
        found = session.execute(text("SELECT joint_item FROM cases ORDER BY number")).scalars()
        assert list(found) == ["birth", None]
