"""No page opens a service whose office lacks its full name or its reviewing authority. Commands only warn."""

import asyncio
import uuid

import pytest

from chassis.util import clock
from gateway.pages.item_editor import list_upload
from onehall.contracts.actors import Actor
from onehall.contracts.city import empty_directory
from services.cases.catalogue import store
from services.cases.catalogue.source import publishing
from services.cases.item_editing.importing import service as importing
from services.cases.item_editing.importing.upload_process import UploadProcess
from tests.support.cases.city import Replica
from tests.support.gateway.item_editing import HEADERS, staff_client
from tests.support.servers.command_line import call_command

OPERATOR = Actor("otto", "web", roles=("operator",))
SUPERVISOR = ("officer", "supervisor")
NAME = {"name": {"zh-Hans": "云川市临江区园林局"}}
REVIEWER = {"reviewer": {"zh-Hans": "临江区人民政府"}}
REGIONS = {"330102": "临江区", "330127": "青山县"}


class Parks:
    """A department of a real city, with a guide in each of two regions. Its office in the first one is listed."""

    def __init__(self, database):
        self.database = database
        self.replica = Replica(database, base_url="http://localhost:8000")
        self.department = f"d{uuid.uuid4().hex[:8]}"
        self.code = f"{self.department}-dog"
        self.far = f"{self.department}-far"
        self.enter_office()
        guide = {"name": "养犬登记", "department": self.department, "generated": True, "documents": {"photo": "照片"}}
        guide |= {"promised_days": 3, "statutory_days": 20}
        guides = [guide | {"code": self.code, "region": "330102"}, guide | {"code": self.far, "region": "330127"}]
        self.apply(publishing.plan_import(database, guides))

    def apply(self, plan):
        with self.database.transaction() as session:
            publishing.apply(session, plan, clock.now())
        self.replica.call("refresh_catalogue")

    def enter_office(self, **fields):
        put = empty_directory()
        put["regions"] = [{"code": code, "name": {"zh-Hans": name}} for code, name in REGIONS.items()]
        put["departments"] = [{"code": self.department, "name": {"zh-Hans": f"园林{self.department}局"}}]
        office = {"code": f"{self.department}.330102", "department": self.department, "region": "330102"}
        put["offices"] = [office | fields]
        revision = self.replica.call("get_city_source", actor=OPERATOR)["revision"]
        change, in_use = {"put": put, "delete": {}}, {"departments": [], "halls": []}
        assert not self.replica.call("change_directory", change, revision, in_use, False, actor=OPERATOR)["errors"]
        self.replica.call("refresh_catalogue")

    def call(self, method, *arguments, subject="sue"):
        self.replica.call("refresh_catalogue")
        actor = Actor(subject, "web", roles=SUPERVISOR, department=self.department, acr=2)
        return self.replica.call(method, *arguments, actor=actor)

    def page(self, path="", roles=SUPERVISOR, **posted):
        self.replica.call("refresh_catalogue")
        client = staff_client(self.replica, self.department, roles)
        return client.request("POST" if posted else "GET", f"/department/items{path}", data=posted, headers=HEADERS)

    def submit(self, **changes):
        """Return the problems that keep an edit from its review."""
        draft = self.call("get_item_draft", self.code, False)
        self.call("save_item_draft", self.code, draft["source"] | changes, draft["revision"])
        revision = self.call("get_item_draft", self.code, False)["revision"]
        if self.call("review_item_draft", self.code, "submit", revision) == "submitted":
            return ""
        return self.page(f"/{self.code}/review").text

    def is_open(self, code=None):
        with self.database.transaction() as session:
            return store.load_published_versions(session)[code or self.code].is_online

    def run(self, *arguments):
        environment = {"ONEHALL_ENVIRONMENT": "local", "ONEHALL_DEMO": "off"}
        return call_command(environment | {"ONEHALL_CASES_DATABASE_URL": self.database.url}, "catalogue", *arguments)


@pytest.fixture
def parks(cases_database, monkeypatch):
    monkeypatch.setenv("ONEHALL_DEMO", "off")
    return Parks(cases_database)


@pytest.mark.parametrize(
    ("fields", "words"),
    [({}, "缺少机构全称和行政复议机关"), (NAME, "缺少行政复议机关"), (REVIEWER, "缺少机构全称")],
)
def test_the_list_says_what_is_missing_and_who_enters_it(parks, fields, words):
    parks.enter_office(**fields)
    page = parks.page(f"?tab=guide&q={parks.code}").text
    assert f"{words}</li>" in page
    assert "告诉运维人员" in page
    assert 'name="open"' not in page
    for chosen in (parks.code, "*"):
        refused = parks.page(open=chosen)
        assert (refused.status_code, "不能开通" in refused.text) == (422, True)
    assert not parks.is_open()


def test_a_service_that_waits_for_its_office_is_not_called_ready(parks):
    assert "可开通" not in parks.page().text
    parks.enter_office(**NAME, **REVIEWER)
    ready, waiting = parks.page("?tab=guide").text, parks.page("?tab=awaits-office").text
    assert (f'id="item-{parks.code}"' in ready, f'id="item-{parks.far}"' in ready) == (True, False)
    assert (f'id="item-{parks.code}"' in waiting, f'id="item-{parks.far}"' in waiting) == (False, True)
    assert waiting.count("单位信息不全") == 2, "its tab and its tag"


def test_open_all_leaves_out_the_incomplete_office_and_an_operator_gets_a_link(parks):
    page = parks.page(roles=(*SUPERVISOR, "operator")).text
    assert f'href="/operator/city/offices/{parks.department}.330102"' in page
    assert 'href="/operator/city/offices/_new"' in page
    parks.enter_office(**NAME, **REVIEWER)
    assert parks.page(open="*").status_code == 303
    assert (parks.is_open(), parks.is_open(parks.far)) == (True, False)


@pytest.mark.parametrize("changes", [{"online": True}, {"online": True, "regions": {"330127": {}}}])
def test_a_review_does_not_open_it(parks, changes):
    if "regions" in changes:
        parks.enter_office(**NAME, **REVIEWER)
    assert "还缺少机构全称或行政复议机关" in parks.submit(**changes)


def test_what_is_open_already_can_be_corrected_and_closed(parks):
    parks.apply(publishing.plan_opening(parks.database, [parks.code, parks.far], online=True))
    assert parks.submit(promised_days=2) == ""
    assert parks.page(close=parks.far).status_code == 303
    assert not parks.is_open(parks.far)


def test_a_page_does_not_restore_it_and_the_command_warns(parks):
    parks.apply(publishing.plan_opening(parks.database, [parks.code], online=True))
    parks.call("set_item_withdrawn", parks.code, True)
    refused = parks.page(f"/{parks.code}/withdrawal", do="restore")
    assert (refused.status_code, "不能开通" in refused.text, parks.is_open()) == (422, True, False)
    status, _, warnings = parks.run("restore", parks.code)
    assert (status, parks.is_open()) == (0, True)
    for words in (f"{parks.department}.330102 has no full name", "has no reviewing authority"):
        assert words in warnings


@pytest.mark.parametrize("template", ["residence-permit", "road-occupation"])
def test_commands_warn_until_the_office_is_complete(parks, template):
    copy = ("copy", template, "--department", parks.department, "--region", "330102", "--code")
    parks.enter_office(**NAME)
    status, _, warnings = parks.run(*copy, f"{parks.department}-copy")
    assert (status, parks.is_open(f"{parks.department}-copy")) == (0, True)
    assert ("has no reviewing authority" in warnings, "has no full name" in warnings) == (True, False)
    assert parks.run("withdraw", f"{parks.department}-copy")[0] == 0
    parks.enter_office(**NAME, **REVIEWER)
    status, _, warnings = parks.run("restore", f"{parks.department}-copy")
    assert (status, "warning" in warnings) == (0, False)


def test_an_uploaded_list_does_not_bring_it_back_open(parks, monkeypatch, tmp_path):
    monkeypatch.setattr(importing, "_start_process", lambda upload, url: UploadProcess(upload, url).run())
    header = "实施编码,事项名称,实施主体,区划,承诺时限,法定时限,材料名称\n"
    codes = [f"{parks.department}-{number}" for number in range(3)]
    rows = [f"{code},树木{code},园林{parks.department}局,330102,3工作日,20工作日,照片\n" for code in codes]
    file = tmp_path / "trees.csv"
    file.write_text(header + "".join(rows))
    assert parks.run("import", str(file), "--list", "trees")[0] == 0
    parks.apply(publishing.plan_opening(parks.database, codes, online=True))
    file.write_text(header + "".join(rows[1:]))
    assert parks.run("import", str(file), "--list", "trees", "--withdraw-missing")[0] == 0

    file.write_text(header + "".join(rows))
    options = {"files": [file.name], "language": "en", "always": {}, "columns": ""}
    content = asyncio.run(list_upload.pack([file.read_bytes()]))
    upload = parks.replica.call("begin_guide_import", options, content, "trees", actor=OPERATOR)
    found = parks.replica.call("get_guide_import", upload, 0, 10, actor=OPERATOR)
    assert (found["status"], "reviewing authority" in str(found["report"])) == ("refused", True)
    status, _, warnings = parks.run("import", str(file), "--list", "trees")
    assert (status, "has no reviewing authority" in warnings, parks.is_open(codes[0])) == (0, True, True)
