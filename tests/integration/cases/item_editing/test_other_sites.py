"""Services that an import maps to another site are never opened here, and people find them as online ones."""

import uuid
from pathlib import Path

import pytest

from chassis.util import clock
from onehall.contracts.actors import Actor
from onehall.contracts.errors import ItemNotOnline
from services.cases.catalogue import cache
from services.cases.catalogue.data_import.columns import read_mapping
from services.cases.catalogue.data_import.report import Report
from services.cases.catalogue.errors import BrokenCatalogue
from services.cases.catalogue.source import publishing
from services.cases.catalogue.source.file_validation import check_files
from services.cases.item_editing.importing.checked_list import check_list
from services.cases.item_editing.importing.warnings import add_warnings
from tests.support.cases.city import Replica
from tests.support.gateway.item_editing import HEADERS, staff_client

SITE = "external: [{name: 电子税务局, url: 'https://tax.example/', services: [开具完税证明]}]"


class Tax:
    """A new department with a list of two services."""

    def __init__(self, database):
        self.database, self.replica, self.prefix = database, Replica(database), f"t{uuid.uuid4().hex[:8]}"
        self.proof, self.invoice = f"{self.prefix}-proof", f"{self.prefix}-invoice"

    def import_list(self, mapping="{}"):
        report = Report()
        always = {"department": f"{self.prefix}办", "region": "511602", "material": "申请表"}
        always |= {"promised_days": "3工作日", "statutory_days": "9工作日"}
        columns = read_mapping(Path("columns.yaml"), always, report, mapping.encode())
        content = f"事项编码,事项名称\n{self.proof},开具完税证明\n{self.invoice},发票领用\n".encode()
        catalogue = cache.published(self.database)
        checked = check_list(self.database, catalogue, [("list", content)], columns, report, lambda *_: None, "")
        add_warnings(self.database, checked, is_preview=False)
        with self.database.transaction() as session:
            checked.save(session, "list", "otto", clock.now(), withdraws=False)
        self.department = checked.read.sources[0]["department"]
        return report

    def call(self, method, *arguments, **options):
        self.replica.call("refresh_catalogue")
        actor = Actor("sue", "web", roles=("officer", "supervisor"), department=self.department)
        return self.replica.call(method, *arguments, actor=actor, **options)

    def search(self, **options):
        found = self.call("list_items", department=self.department, facets=True, **options)
        return {item["code"] for item in found["items"]}, found["facets"]["online"]


@pytest.fixture
def tax(cases_database):
    return Tax(cases_database)


def test_nothing_opens_a_service_of_another_site(tax):
    tax.import_list(SITE)
    assert tax.call("set_items_online", True)["codes"] == [tax.invoice]
    assert tax.call("list_department_items")["counts"] == {"open": 1, "external": 1}
    assert publishing.plan_opening(tax.database, [tax.proof], online=True).skipped == {tax.proof: publishing.EXTERNAL}
    with pytest.raises(ItemNotOnline):
        tax.replica.call("submit_application", tax.proof, {}, actor=Actor("ann", "web", acr=2))
    client = staff_client(tax.replica, tax.department, ("officer", "supervisor"), "sue")
    page = client.get("/department/items?tab=external", headers=HEADERS).text
    assert "在其他网站办理" in page
    assert tax.proof in page
    assert 'name="open"' not in page


def test_people_find_it_as_online_but_clients_that_file_do_not(tax):
    tax.import_list(SITE)
    assert tax.search(online=True, cards={"district": ""}) == ({tax.proof}, 1)
    assert tax.search(channel="kiosk", cards={"district": ""})[0] == {tax.proof}
    assert tax.search(online=True) == (set(), 0)
    assert tax.search(online=False)[0] == {tax.proof, tax.invoice}


def test_an_import_closes_no_service_and_warns_before_it_drops_a_site(tax):
    tax.import_list()
    tax.call("set_items_online", True)
    [(line, reason)] = tax.import_list(SITE).skipped
    assert (line.number, "close it, and import again" in reason) == (2, True)
    assert "external" not in tax.call("get_item", tax.proof)

    tax.call("set_items_online", False, tax.proof)
    assert tax.import_list(SITE).skipped == []
    assert tax.call("get_item", tax.proof)["external"]["url"] == "https://tax.example/"
    assert any("no longer lead to 电子税务局" in warning for warning in tax.import_list().warnings)
    assert not tax.call("get_item", tax.proof)["online"]


def test_a_file_needs_no_time_limits_and_only_the_demo_takes_http(tax, tmp_path, monkeypatch):
    path = tmp_path / f"{tax.proof}.yaml"
    site = "external: {name: 图书馆, url: 'http://127.0.0.1:8001/'}"
    path.write_text(f"code: {tax.proof}\nname: 办理读者证\ndepartment: culture\nregion: 511602\n{site}\n")
    monkeypatch.setenv("ONEHALL_DEMO", "on")
    report = check_files([path], [])
    assert report.errors == []
    assert not publishing.plan_files(tax.database, report.files).versions[tax.proof].description["online"]
    monkeypatch.setenv("ONEHALL_DEMO", "off")
    assert [error.json_path for error in check_files([path], []).errors] == ["$.external.url"]
    with pytest.raises(BrokenCatalogue):
        publishing.plan_files(tax.database, report.files)
