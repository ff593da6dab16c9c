"""Supervisors and operators open service guides for online filing, and close them."""

import uuid
from dataclasses import replace
from datetime import UTC, datetime

import pytest

from chassis.db import change_log
from onehall.contracts.actors import Actor
from onehall.contracts.errors import COUNTER_ONLY, NO_AGENTS, InvalidInput, ItemNotOnline, NotFound, NotPermitted
from services.cases.catalogue import store
from services.cases.catalogue.source import publishing
from services.cases.item_editing.opening import queries, service
from tests.support.cases.city import Replica
from tests.support.checks.sql_counter import counting
from tests.support.factories.encryption_keys import KEY
from tests.support.servers.command_line import call_command, run_command

GUIDES = {
    "dog": {"name": "养犬登记"},
    "tree": {"name": "砍伐树木审批", "handling": "visit", "agents": False},
    "far": {"name": "占用绿地审批", "region": "510104", "handling": "counter"},
    "info": {"name": "绿化信息查询", "documents": None},
    "slow": {"name": "古树迁移审批", "statutory_days": None},
}


class Department:
    """A new department with the imported `GUIDES`."""

    def __init__(self, database):
        self.database, self.code, self.since = database, f"d{uuid.uuid4().hex[:8]}", datetime.now(UTC)
        self.supervisor = Actor("sue", "web", roles=("officer", "supervisor"), department=self.code)
        usual = {"generated": True, "kind": "licence", "level": "county", "audience": "any", "region": "511602"}
        usual |= {"department": self.code, "department_name": "园林局", "promised_days": 3, "statutory_days": 20}
        usual |= {"documents": {"form": {"name": "申请表", "optional": True}}}
        sources = [
            {key: value for key, value in (usual | own | {"code": self.item(name)}).items() if value is not None}
            for name, own in GUIDES.items()
        ]
        plan = publishing.plan_import(database, sources)
        with database.transaction() as session:
            publishing.apply(session, plan, self.since)
        self.replica = Replica(database, base_url="http://localhost:8000")
        self.replica.call("get_city")

    def item(self, name):
        return f"{self.code}-{name}"

    def call(self, method, *arguments, **changes):
        options = {"versions": changes.pop("versions")} if "versions" in changes else {}
        return self.replica.call(method, *arguments, actor=replace(self.supervisor, **changes), **options)

    def online(self):
        with self.database.transaction() as session:
            published = store.load_published_versions(session)
        return {name for name in GUIDES if published[self.item(name)].is_online}

    def changes(self):
        with self.database.transaction() as session:
            return [(each.name, each.what, each.changed_by) for each in change_log.list_since(session, self.since)]


@pytest.fixture
def parks(cases_database):
    return Department(cases_database)


def test_open_all_goes_in_batches_and_leaves_out_what_is_not_ready(parks, monkeypatch):
    monkeypatch.setattr(service, "BATCH_SIZE", 2)
    assert [parks.call("set_items_online", True)["left"] for _ in range(2)] == [1, 0]
    assert parks.online() == {"dog", "tree", "far"}
    assert parks.call("list_department_items")["counts"] == {"open": 3, "no-documents": 1, "missing-limit": 1}
    [slow] = parks.call("list_department_items", "", ["missing-limit"])["items"]
    assert (slow["missing"], slow["has_forms"]) == (["statutory_days"], True)

    for name in ("slow", "info", "info"):
        parks.call("set_items_online", True, parks.item(name))
    parks.call("set_items_online", False, None, "审批 树")
    assert parks.online() == {"dog", "far", "info"}
    assert parks.changes()[2:] == [(parks.item("info"), "opened", "sue"), (parks.item("tree"), "closed", "sue")]


def test_the_list_has_pages_and_no_statement_per_row(parks, monkeypatch):
    monkeypatch.setattr(queries, "PAGE_SIZE", 3)
    first, last = (parks.call("list_department_items", "", (), page)["items"] for page in (1, 99))
    assert sorted(each["code"] for each in first + last) == sorted(map(parks.item, GUIDES))
    with counting(parks.database) as statements:
        parks.call("list_department_items")
    assert len(statements) == 7, "two of them for drafts and waiting bundles, one for the order, two for suggestions"


@pytest.mark.no_retry
def test_only_the_supervisor_of_the_department_and_region_opens(parks):
    for other in ({"roles": ()}, {"roles": ("operator",)}, {"hall": "gone"}):
        for request in (("set_items_online", True), ("list_department_items",)):
            with pytest.raises(NotPermitted):
                parks.call(*request, **other)
    with pytest.raises(NotPermitted):
        parks.call("set_items_online", True, roles=("officer", "editor"))
    for other in ({"department": "police"}, {"hall": "chengdu-centre"}):
        with pytest.raises(NotFound):
            parks.call("set_items_online", True, parks.item("dog"), **other)
    parks.call("set_items_online", True, hall="chengdu-centre")
    assert parks.online() == {"far"}


def test_after_closing_cases_go_on_and_drafts_wait(parks):
    code, draft, citizen = parks.item("dog"), str(uuid.uuid4()), {"subject": "ann", "roles": (), "department": None}

    def set_online(online):
        parks.call("set_items_online", online, code)
        parks.call("refresh_catalogue")

    set_online(True)
    form = parks.call("get_item", code)["example"]
    number = parks.call("submit_application", code, form, **citizen, acr=2)["number"]
    parks.call("save_draft", draft, code, {}, 0, **citizen, acr=2)
    set_online(False)
    with pytest.raises(ItemNotOnline):
        parks.call("submit_application", code, form, **citizen, acr=2)
    assert parks.call("get_draft", draft, **citizen)["draft"]["is_withdrawn"]
    parks.call("act_on_case", number, "accept", versions="*")
    parks.call("act_on_case", number, "approve", None, None, {"confirmed": ["no-subject"]}, versions="*")
    assert parks.call("get_result", number, **citizen)["status"] == "valid"
    set_online(True)
    found = parks.call("get_draft", draft, **citizen)["draft"]
    assert (found["is_withdrawn"], found["is_outdated"]) == (False, False)


def test_doubts_are_counted_before_opening(parks):
    found = parks.call("list_department_items", "", ["visit"])
    assert found["doubts"] == {"visit": 1, "counter": 1, "audience": 3, "blank": 3}
    assert [row["code"] for row in found["items"]] == [parks.item("tree")]


def test_a_service_is_only_as_online_as_its_guide(parks):
    parks.call("set_items_online", True)
    parks.call("refresh_catalogue")
    citizen = {"subject": "ann", "roles": (), "department": None}
    form = parks.call("get_item", parks.item("tree"))["example"]

    def file(name, **route):
        return parks.call("submit_application", parks.item(name), form, **citizen | {"acr": 3} | route)["number"]

    with pytest.raises(NotPermitted, match=COUNTER_ONLY):
        file("far")
    file("far", act="clerk", channel="hall", hall="chengdu-centre")
    with pytest.raises(NotPermitted, match=NO_AGENTS):
        file("tree", act="clerk", channel="hall", hall="civic-centre", acr=2)

    number = file("tree")
    assert parks.call("get_case_file", number)["decisions"] == ["accept_and_refuse"]
    with pytest.raises(InvalidInput, match="visitRecorded"):
        parks.call("act_on_case", number, "accept_and_approve", None, None, {"confirmed": []}, versions="*")
    assert parks.call("act_on_case", number, "accept")["awaits_applicant"]
    assert "finish_step" not in parks.call("get_case_file", number, **citizen)["actions"]
    assert "approve" not in parks.call("get_case_file", number)["actions"]
    parks.call("act_on_case", number, "finish_step", None, None, None, "*")
    decided = parks.call("act_on_case", number, "approve", None, None, {"confirmed": ["no-subject"]}, versions="*")
    assert decided["decision"] == "approved"
    with pytest.raises(InvalidInput, match="visitRecorded"):
        parks.call("act_on_case", file("tree"), "accept_and_approve", versions="*")


def test_the_command_opens_only_where_an_officer_works(parks, identity_database, tmp_path):
    environment = {
        "ONEHALL_ENVIRONMENT": "local",
        "ONEHALL_BASE_URL": "http://localhost:8000",
        "ONEHALL_COOKIE_KEY": KEY,
        "ONEHALL_CASES_DATABASE_URL": parks.database.url,
        "ONEHALL_IDENTITY_DATABASE_URL": identity_database.url,
    }

    def refused(*arguments):
        status, _, errors = call_command(environment, "catalogue", *arguments)
        assert status != 0
        assert parks.online() == set()
        return errors

    assert "/operator/staff" in refused("open", "--all")
    post = ("--role", "officer", "--department", parks.code, "--hall", "civic-centre")
    run_command(environment, "user", "add", "olga", "--invite", "--email", "olga@example.org", *post)
    assert "no officer for the region 510104" in refused("open", parks.item("dog"), parks.item("far"))
    assert "statutory_days missing" in refused("open", parks.item("dog"), parks.item("slow"))
    assert f"did you mean {parks.item('dog')}" in refused("open", parks.item("dogs"))
    assert "catalogue withdraw" in refused("close", "sole-trader")
    assert "either" in refused("open")

    whole = ("--department", parks.code)
    _, printed, doubts = call_command(environment, "catalogue", "open", *whole, "--dry-run", "--new-since=2020-01-01")
    assert printed.startswith("2 would be opened")
    assert "1 need a visit" in doubts
    assert run_command(environment, "catalogue", "open", *whole) == "2 opened, 0 open already, 3 left out\n"
    assert parks.online() == {"dog", "tree"}
    assert run_command(environment, "catalogue", "close", *whole) == "2 closed, 3 closed already, 0 left out\n"
    assert "nothing was opened" in refused("open", *whole, "--new-since=2020-01-01")
    source = tmp_path / f"{parks.item('own')}.yaml"
    source.write_text(
        f"{{code: {source.stem}, name: 认养绿地, department: {parks.code}, region: 511602, promised_days: 1,"
        " statutory_days: 2, regions: {510104: {}}}"
    )
    status, _, errors = call_command(environment, "catalogue", "publish", str(source))
    assert (status, errors.count("no officer")) == (0, 1)
    assert f"{source.stem}-510104, but it has no officer" in errors
    run_command(environment, "user", "disable", "olga")
    assert "no officer for the region 511602" in refused("open", *whole)

    rows, sites, code = tmp_path / "list.csv", tmp_path / "sites.yaml", parks.item("tax")
    rows.write_text(f"事项编码,事项名称,部门,区划,材料,承诺时限,法定时限\n{code},完税证明,税务局,511602,申请表,3,9\n")
    sites.write_text("external: [{name: 电子税务局, url: 'https://tax.example/', departments: [税务局]}]")
    _, _, advice = call_command(environment, "catalogue", "import", str(rows), "--columns", str(sites))
    assert "1 services lead to other sites" in advice
    assert "Next, open" not in advice
    assert "handled by another site" in refused("open", code)
