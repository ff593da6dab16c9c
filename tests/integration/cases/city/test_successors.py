"""A successor has the work of a closed department or office, or of a service that has moved, and nothing else."""

import json
import uuid
from contextlib import suppress
from dataclasses import replace
from itertools import product

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st
from sqlalchemy import text

from chassis.db.job_scheduler import Due
from chassis.diagnostics.finding_records import from_record
from chassis.domain.department_filter import department_values, in_department
from chassis.runtime.service import ANONYMOUS
from cli.doctor import tables
from onehall.contracts.actors import Actor
from onehall.contracts.city import empty_directory
from onehall.contracts.errors import InvalidInput, NotFound, NotPermitted
from onehall.contracts.successors import Successors
from services.cases.catalogue import cache, handovers
from services.cases.catalogue.handovers import Handovers
from services.cases.catalogue.in_memory import Catalogue
from services.cases.catalogue.source import publishing
from services.cases.city import commands
from services.cases.city.edit_context import Editing
from services.cases.core.handling import inherited_work
from services.cases.documents.results.licences import family
from tests.support.cases.city import Replica
from tests.support.cases.driver import LiveDriver
from tests.support.diagnostics import run_check
from tests.support.servers.command_line import call_command

OPERATOR = Actor("olga", "web", roles=("operator",))
NOTIFY = Actor("notify", "notify", scopes=("contacts",))
REGION = "511602"


class Town(LiveDriver):
    """The departments `old`, `new` and `third`. The first has the imported services `meals` and `visits`."""

    note = "理由"
    versions = "*"

    def __init__(self, database, environment, folder):
        super().__init__(database, ANONYMOUS, Replica(database))
        self.environment = environment
        self.guides = folder / "guides.csv"
        mark = uuid.uuid4().hex[:6]
        self.old, self.new, self.third, self.meals, self.visits = (
            f"{name}-{mark}" for name in ("old", "new", "third", "meals", "visits")
        )
        self.names = {self.old: "老龄事业局", self.new: "社会事务局", self.third: "康养服务局"}
        self.posts = [post(self.old), post(self.new)]
        assert not self.change(
            departments=list(map(self.department, self.names)), offices=list(map(self.office, self.names))
        )["errors"]
        self.import_list(self.old)
        self.apply(publishing.plan_opening(database, [self.meals, self.visits], online=True))

    def run(self, *arguments):
        code, output, *errors = call_command(self.environment, *arguments)
        assert code == 0, (output, errors)
        self.call("refresh_catalogue")
        return output

    def import_list(self, of_meals):
        rows = ["实施编码,事项名称,实施主体,事项类型,行政区划代码,服务对象,法定办结时限,承诺办结时限"]
        for item, department in ((self.meals, of_meals), (self.visits, self.old)):
            rows.append(f"{item},补贴{item},{self.names[department]},行政许可,{REGION},自然人,20个工作日,5个工作日")
        self.guides.write_text("\n".join(rows), encoding="utf-8")
        self.run("catalogue", "import", str(self.guides))

    def department(self, code, **fields):
        return {"code": code, "name": {"zh-Hans": self.names[code]}, **fields}

    def office(self, code, region=REGION, **fields):
        return {"code": f"{code}.{region}", "department": code, "region": region, **fields}

    def change(self, *, move=None, delete=None, post_changes=(), **put):
        revision = self.call("get_city_source", actor=OPERATOR)["revision"]
        change = {"put": empty_directory() | put, "move": move or {}, "delete": delete or {}}
        in_use = {"departments": [], "halls": [], "posts": self.posts, "post_changes": post_changes}
        result = self.call("change_directory", change, revision, in_use, actor=OPERATOR)
        self.call("refresh_catalogue")
        return result

    def file_case(self, item):
        citizen = Actor(str(uuid.uuid4()), "web", acr=2)
        form = {"full_name": "王芳", "id_number": "11010519491231002X", "telephone": "13800138000"}
        form["application_subject"] = "幸福路5号"
        return self.call("submit_application", item, form, actor=citizen)["number"]

    def worklist(self, department):
        work = self.call("list_work", None, None, 20, None, actor=officer(department))
        return {case["number"] for case in work["items"]}

    def visible(self, department, *numbers):
        """Return the cases that an officer can open. The list and the search must agree."""
        actor = officer(department)
        opened = set()
        for number in numbers:
            with suppress(NotFound, NotPermitted):
                opened.add(self.call("get_case", number, actor=actor)["number"])
            found = self.call("list_cases_of", [], number[-8:], actor=actor)["items"]
            assert bool(found) == (number in opened)
        assert {case["number"] for case in self.call("list_cases", None, 20, actor=actor)["items"]} == opened
        return opened

    def query(self, statement, **values):
        with self.database.transaction() as session:
            return session.execute(text(statement), values).all()


def officer(department):
    return Actor(f"officer-{department}", "web", roles=("officer", "supervisor"), department=department)


def post(department, count=1, hall=None):
    return {"department": department, "hall": hall, "staff": count, "officers": count, "clients": 0}


def rules(result):
    return [error["rule"] for error in result["errors"]]


@pytest.fixture
def town(cases_database, seeded, servers, tmp_path):
    with cases_database.transaction() as session:
        session.execute(text("DELETE FROM city_versions"))
    town = Town(cases_database, servers.environment, tmp_path)
    yield town
    with cases_database.transaction() as session:
        session.execute(text("DELETE FROM city_versions; DELETE FROM successors"))
        codes = [item.code for item in cache.load(session).all() if item.department in town.names]
        session.execute(text("DELETE FROM published_items WHERE code = ANY (:codes)"), {"codes": codes})


def test_the_history_names_the_office_of_its_time_after_a_transfer_and_a_merger(town):
    number = town.file_case(town.meals)
    town.act(number, "transfer", officer(town.old), to=town.third)
    town.act(number, "accept", officer(town.third))
    assert rules(town.change(offices=[town.office(town.third, closed=True, successor=town.new)])) == []
    town.act(number, "approve", officer(town.new))
    history = town.call("get_case_file", number, actor=officer(town.new))["history"]
    assert [entry.get("office", {}).get("department") for entry in history[:4]] == [
        None,
        town.third,
        town.third,
        town.new,
    ]
    assert history[1]["giver"]["department"] == town.old


def test_an_office_with_work_closes_only_with_a_successor_who_then_does_it(town):
    decided, waiting, elsewhere = (town.file_case(town.meals) for _ in range(3))
    town.act(decided, "accept_and_approve", officer(town.old))
    town.change(offices=[town.office(town.old, "511603")])
    town.act(elsewhere, "transfer", officer(town.old), to=town.old, region="511603")
    stored = town.query("SELECT * FROM cases WHERE item = :item ORDER BY number", item=town.meals)

    refused = town.change(offices=[town.office(town.old, closed=True)])
    assert rules(refused) == ["successor-needed"]
    assert [(usage["services"], usage["cases"], usage["staff"]) for usage in refused["usage"]] == [(2, 1, 1)]
    closed = town.office(town.old, closed=True, successor=town.new)
    for wrong, rule in (
        ({"successor": town.old}, "successor-closed"),
        ({"successor": "nobody"}, "unknown-department"),
        ({"closed": False}, "successor-of-open"),
    ):
        assert rules(town.change(offices=[closed | wrong])) == [rule]
    circle = [closed, town.office(town.new, closed=True, successor=town.old)]
    assert set(rules(town.change(offices=circle))) == {"successor-closed"}
    assert town.visible(town.new, decided, waiting) == set()

    assert rules(town.change(offices=[closed])) == []
    assert town.change(offices=[closed])["differences"] == []
    assert town.query("SELECT * FROM cases WHERE item = :item ORDER BY number", item=town.meals) == stored
    town.import_list(town.old)
    later = town.file_case(town.meals)
    assert town.visible(town.new, decided, waiting, elsewhere, later) == {decided, waiting, later}
    assert town.visible(town.old, decided, waiting, elsewhere, later) == {decided, waiting, elsewhere}
    assert town.worklist(town.new) == {waiting, later}
    assert town.call("list_work", None, None, 20, None, actor=officer(town.new))["counts"]["unassigned"] == 2
    assert town.call("take_next_work", later, actor=officer(town.new)) == waiting
    # the work that it has inherited keeps the successor from closing, too
    assert rules(town.change(departments=[town.department(town.new, closed=True)])) == ["successor-needed"]
    assert town.change(delete={"offices": [closed["code"]]})["errors"]

    town.act(waiting, "assign", officer(town.new), to=officer(town.new).subject)
    assert town.approve_anyway(waiting, officer(town.new), action="accept_and_approve")["department"] == town.new
    issuers = dict(
        town.query("SELECT number, issuer_name ->> 'zh-Hans' FROM results WHERE item = :item", item=town.meals)
    )
    assert issuers[decided].endswith("老龄事业局")
    assert issuers[waiting].endswith("社会事务局")
    keys = "SELECT routing_key || other_keys FROM outbox WHERE subject = :number ORDER BY id DESC LIMIT 1"
    assert [key.split(".")[-4] for key in town.query(keys, number=waiting)[0][0]] == [town.old, town.new]

    assert rules(town.change(offices=[closed | {"closed": False}])) == []
    assert town.visible(town.new, decided, waiting, later) == {later}
    assert town.call("get_item", town.meals)["department"] == town.old


def test_the_next_run_of_an_archive_has_the_cases_that_its_department_has_inherited(town):
    def list_changed(department, since):
        batch = town.call("list_ended_cases", None, None, since.isoformat(), actor=officer(department))
        return {case["number"] for case in batch["items"]}

    def read_clock():
        return town.query("SELECT clock_timestamp() AS at")[0].at

    meal = town.file_case(town.meals)
    visit = town.file_case(town.visits)
    for number in (meal, visit):
        town.act(number, "not_accept", officer(town.old))
    before_move = read_clock()
    town.run("city", "move", town.meals, "--to", "社会事务局")
    assert (list_changed(town.new, before_move), list_changed(town.old, before_move)) == ({meal}, set())

    before_return = read_clock()
    assert list_changed(town.new, before_return) == set()
    town.run("city", "move", town.meals, "--to", "老龄事业局")
    assert meal in list_changed(town.old, before_return)


def test_a_service_moves_with_its_own_cases_by_command_or_by_list(town):
    meal = town.file_case(town.meals)
    visit = town.file_case(town.visits)
    town.act(meal, "claim", officer(town.old))
    assert rules(town.change(move={"no-such": town.new, town.meals: "nobody"})) == ["line-item", "unknown-department"]
    mistyped = call_command(town.environment, "city", "move", f"{town.meals}x", "--to", "社会事务局")
    assert mistyped[2].endswith(f"; did you mean {town.meals}?\n")
    assert "open cases 1" in town.run("city", "move", town.meals, "--to", "社会事务局", "--dry-run")
    assert town.worklist(town.new) == set()

    town.run("city", "move", town.meals, "--to", "社会事务局")
    town.call("release_moved_cases")
    assert town.visible(town.new, meal, visit) == town.worklist(town.new) == {meal}
    assert town.visible(town.old, meal, visit) == town.worklist(town.old) == {visit}
    town.act(meal, "accept", officer(town.new))
    with pytest.raises(InvalidInput):
        town.act(meal, "transfer", officer(town.new), to=town.old)
    town.call("get_item_draft", town.meals, actor=officer(town.new))
    with pytest.raises((NotFound, NotPermitted)):
        town.call("get_item_draft", town.meals, actor=officer(town.old))

    town.import_list(town.third)
    assert town.visible(town.third, meal, visit) == {meal}
    assert town.visible(town.new, meal, visit) == set()
    # two departments that are one: the spelling is free once they are merged
    with_alias = [town.department(town.old, aliases=["康养服务局"])]
    assert rules(town.change(departments=with_alias)) == ["doubled-department"]
    town.run("city", "merge", "康养服务局", "--into", town.old)
    assert rules(town.change(departments=with_alias)) == []
    town.import_list(town.third)
    assert town.visible(town.old, meal, visit) == {meal, visit}
    assert town.call("get_item", town.meals)["department"] == town.old


def test_the_successor_edits_and_publishes_an_inherited_service(town):
    town.change(departments=[town.department(town.old, closed=True, successor=town.new)])
    editor = officer(town.new)
    draft = town.call("get_item_draft", town.meals, actor=editor)
    source = draft["source"] | {"promised_days": 2}
    revision = town.call("save_item_draft", town.meals, source, draft["revision"], actor=editor)["revision"]
    (compared,) = town.call("get_item_review", town.meals, actor=editor)["items"]
    assert compared["before"]["department"] == compared["after"]["department"] == town.new
    town.call("review_item_draft", town.meals, "submit", revision, actor=editor)
    town.call("review_item_draft", town.meals, "approve", revision, actor=replace(editor, subject="colleague"))
    town.call("refresh_catalogue")
    published = town.call("get_item", town.meals)
    assert (published["department"], published["promised_days"]) == (town.new, 2)


def test_an_office_that_gets_open_cases_is_notified_once(town):
    def announce():
        for name, handler in (
            (handovers.CHANGED, inherited_work.notify_successors),
            (inherited_work.ANNOUNCE, inherited_work.announce),
        ):
            jobs = town.query("DELETE FROM schedule WHERE name = :name RETURNING key, due_at, data", name=name)
            for job in jobs:
                with town.database.transaction() as session:
                    handler(session, Due(job.key, job.due_at, json.loads(job.data)))
        events = town.query("DELETE FROM outbox WHERE body LIKE '%work.inherited%' RETURNING body")
        departments = [json.loads(event.body)["data"]["department"] for event in events]
        return [department for department in departments if department in town.names]

    for item in (town.meals, town.meals, town.visits):
        town.file_case(item)
    town.change(departments=[town.department(town.third, closed=True, successor=town.new)])
    assert announce() == []
    town.change(departments=[town.department(town.old, closed=True, successor=town.new)])
    assert announce() == [town.new]
    town.change(departments=[town.department(town.old, closed=False)])
    assert announce() == [town.old]
    town.import_list(town.new)
    assert announce() == [town.new]


def test_services_that_lose_their_last_officer_are_named_before_and_after(town):
    town.file_case(town.meals)
    lost = {"department": town.old, "region": REGION, "items": [town.meals, town.visits], "cases": 1}
    to_other_region = [post(town.old, -1), post(town.old, hall="chengdu-centre")]
    assert town.change(post_changes=to_other_region)["unstaffed"] == [lost]
    assert lost not in town.call("get_unstaffed", town.posts, actor=NOTIFY)
    assert lost in town.call("get_unstaffed", town.posts + to_other_region, actor=NOTIFY)
    with pytest.raises(NotPermitted):
        town.call("get_unstaffed", [], actor=replace(NOTIFY, scopes=("cases",)))
    merged = town.change(departments=[town.department(town.old, closed=True, successor=town.third)])
    assert merged["unstaffed"] == [lost | {"department": town.third}]
    with pytest.MonkeyPatch.context() as patch:
        for name, value in town.environment.items():
            patch.setenv(name, value)
        (finding,) = [
            finding for finding in run_check(tables.find, 60) if finding.values.get("department") == town.third
        ]
    assert town.meals in finding.values["items"]
    of_service = town.call("list_findings", [], False, False, actor=OPERATOR)["findings"]
    assert finding in map(from_record, of_service)


def test_a_case_from_before_a_merger_can_change_a_licence_from_after_it():
    catalogue = Catalogue([])
    catalogue.handovers = Handovers(Successors([("old", "", "", "new"), ("new", "", "cancel", "third")]))
    for issuer in ("old", "new"):
        licence = family.Issued("permit", "issue", issuer, REGION)
        assert family.is_competent(catalogue, licence, "old", REGION, "change")
        assert family.is_competent(catalogue, licence, "new", REGION, "change")
        assert family.is_competent(catalogue, licence, "third", REGION, "cancel")
        assert not family.is_competent(catalogue, licence, "third", REGION, "change")


DEPARTMENTS = st.sampled_from("abcd")
LIMITS = st.sampled_from([("", ""), ("511602", ""), ("511600", ""), ("-", ""), ("", "x"), ("", "y")])
ROWS = list(product("abcd", ("", "511600", "511602", "511602001", "511603"), (None, "", "x", "y", "z")))


@settings(max_examples=150, deadline=None)
@given(handovers=st.dictionaries(st.tuples(DEPARTMENTS, LIMITS), DEPARTMENTS, max_size=8))
def test_lists_and_single_cases_follow_the_same_rule(cases_database, handovers):
    successors = Successors((department, *limit, to) for (department, limit), to in handovers.items())
    actor = replace(officer("a"), successors=successors)
    statement = f"SELECT * FROM unnest(:d, :r, :i) AS work (department, region, item) WHERE {in_department()}"  # noqa: S608
    columns = dict(zip("dri", map(list, zip(*ROWS, strict=True)), strict=True))
    with cases_database.transaction() as session:
        listed = set(map(tuple, session.execute(text(statement), columns | department_values(actor))))
    assert listed == {row for row in ROWS if actor.works_for(*row)}


@pytest.mark.long
def test_a_merger_with_100000_cases_holds_up_no_filing(town):
    first = town.file_case(town.meals)
    copy = """
        INSERT INTO cases SELECT copy.* FROM cases, generate_series(:start, :start + 9999) AS n, jsonb_populate_record(
            cases, jsonb_build_object('number', '20200101' || lpad(n::text, 10, '0'), 'applicant', 'person-' || n)
        ) AS copy WHERE cases.number = :number RETURNING 1
    """
    for start in range(0, 100_000, 10_000):
        town.query(copy, number=first, start=start)
    with town.database.transaction() as session:
        session.execute(text("ANALYZE cases"))
    change = {"put": empty_directory() | {"departments": [town.department(town.old, closed=True, successor=town.new)]}}
    revision = town.call("get_city_source", actor=OPERATOR)["revision"]
    with town.database.transaction() as session:
        editing = Editing(session, "olga", cache.load(session))
        result = commands.change_directory(editing, change, revision, {"departments": [], "halls": []})
        # the merger still has all its locks, so a filing or an action that needed one would never return
        during = town.file_case(town.meals)
        town.act(first, "accept", officer(town.old))
    assert result["usage"][0]["cases"] == 100_001
    town.call("refresh_catalogue")
    assert len(town.worklist(town.new)) == 20
    assert town.act(during, "accept", officer(town.new))["department"] == town.new


def test_a_list_that_still_names_a_merged_department_moves_a_service_without_a_code(town):
    def import_list(department):
        rows = ["事项名称,实施主体,行政区划代码", f"助浴{town.meals},{town.names[department]},{REGION}"]
        rows += [f"{name}{town.meals},{town.names[town.old]},{REGION}" for name in ("助行", "助洁")]
        town.guides.write_text("\n".join(rows), encoding="utf-8")
        return town.run("catalogue", "import", str(town.guides))

    town.guides.write_text(f"事项名称,实施主体,行政区划代码\n助医{town.meals},{town.names[town.new]},{REGION}", "utf-8")
    town.run("catalogue", "import", str(town.guides))
    import_list(town.old)
    assert not town.change(departments=[town.department(town.old, closed=True, successor=town.new)])["errors"]
    assert "0 new, 1 changed" in import_list(town.third)


def test_reopening_counts_what_returns_and_releases_the_successors_cases(town):
    meal = town.file_case(town.meals)
    town.change(departments=[town.department(town.old, closed=True, successor=town.new)])
    town.act(meal, "claim", officer(town.new))
    town.call("release_moved_cases")
    assigned = "SELECT assignee FROM cases WHERE number = :number"
    assert town.query(assigned, number=meal)[0].assignee == officer(town.new).subject
    town.posts = [post(town.new)]
    result = town.change(departments=[town.department(town.old, closed=False)])
    assert [(usage["code"], usage["services"], usage["cases"]) for usage in result["returning"]] == [(town.old, 2, 1)]
    assert [office["department"] for office in result["unstaffed"]] == [town.old]
    town.call("release_moved_cases")
    assert town.query(assigned, number=meal)[0].assignee is None


def test_an_officers_change_of_post_is_previewed_for_operators(town):
    meal = town.file_case(town.meals)
    town.act(meal, "claim", officer(town.old))
    staying = {"account": officer(town.old).subject, "roles": ["officer"], "department": town.old, "hall": None}
    staying |= {"has_left": False, "posts": town.posts, "post_changes": []}
    assert town.call("get_stranded_work", staying, actor=OPERATOR) == {"released": 0, "unstaffed": []}
    leaving = staying | {"roles": [], "department": None, "has_left": True, "post_changes": [post(town.old, -1)]}
    unstaffed = {"department": town.old, "region": REGION, "items": [town.meals, town.visits], "cases": 1}
    assert town.call("get_stranded_work", leaving, actor=OPERATOR) == {"released": 1, "unstaffed": [unstaffed]}
    with pytest.raises(NotPermitted):
        town.call("get_stranded_work", leaving, actor=officer(town.old))
