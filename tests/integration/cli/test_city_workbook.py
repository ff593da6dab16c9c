"""`onehall city template` and `onehall city import` on real databases."""

import re
from functools import partial

import pytest
from openpyxl import load_workbook
from sqlalchemy import text

from cli.commands.city_workbook import Databases
from onehall.contracts.errors import ServiceUnavailable
from services.identity.people.staff import bulk_import
from tests.support.checks.sql_counter import counting
from tests.support.factories.city_workbooks import SHEETS, largest, workbook
from tests.support.servers.command_line import call_command


@pytest.fixture
def city(servers, identity_database):
    return partial(call_command, {**servers.environment, "ONEHALL_DEMO": "off", "LC_ALL": "C"}, "city")


def count(database, table):
    with database.transaction() as session:
        return session.execute(text(f"SELECT count(*) FROM {table}")).scalar()  # noqa: S608


def test_errors_save_nothing_and_repeating_finishes_an_import(city, tmp_path, cases_database, identity_database):
    file, filled = tmp_path / "city.xlsx", tmp_path / "filled.xlsx"
    staff = [*SHEETS["人员"], ["周明", "运维人员"], ["吴敏", "审批人员", "民正局", "", "139"]]
    file.write_bytes(workbook(**SHEETS | {"人员": staff, "大厅": [*SHEETS["大厅"], ["东厅", "临江区", "", "请咨询"]]}))
    code, output, _ = city("import", str(file))
    assert [line.split(":")[0].strip() for line in output.splitlines()[1:]] == [
        "大厅!D3",
        "人员!B4",
        "人员!C5",
        "人员!E5",
    ]
    assert (code, count(cases_database, "city_versions"), count(identity_database, "accounts")) == (2, 0, 0)

    file.write_bytes(workbook(**SHEETS))
    with pytest.MonkeyPatch.context() as patch:
        working = Databases.import_staff

        async def interrupted(self, rows, dry_run, disable_missing):
            if not dry_run:
                raise ServiceUnavailable("identity")
            return await working(self, rows, dry_run, disable_missing)

        patch.setattr(Databases, "import_staff", interrupted)
        assert "Offices: 3 added" in city("import", str(file))[1]
    output = city("import", str(file))[1]
    assert ("Staff: 2 added" in output, "Offices" in output, "onehall user invitations" in output) == (
        True,
        False,
        True,
    )
    assert (count(cases_database, "city_versions"), count(identity_database, "accounts")) == (1, 2)

    assert city("template", str(filled), "--filled")[0] == 0
    assert count(identity_database, "changes WHERE kind = 'staff' AND what LIKE 'downloaded%'") == 1
    book = load_workbook(filled)
    book["大厅"]["D4"] = "12345"
    book["人员"].delete_rows(5)
    book.save(filled)
    assert city("import", str(filled), "--dry-run", "--disable-missing")[1].splitlines()[:-1] == [
        "Halls: 1 changed",
        "  临江区政务服务中心: phone 0571-8100000 → 12345",
        "Staff: 1 disabled",
        "  林涛: user name lintao; department 数据局",
    ]
    assert count(identity_database, "accounts WHERE disabled_at IS NULL") == 2


def test_an_import_goes_on_after_a_batch_that_was_saved_too_late(city, tmp_path, identity_database, monkeypatch):
    working = Databases.import_staff
    timeouts = [ServiceUnavailable("identity")]

    async def time_out_once(self, rows, dry_run, disable_missing):
        result = await working(self, rows, dry_run, disable_missing)
        if timeouts and not dry_run:
            raise timeouts.pop()
        return result

    monkeypatch.setattr(Databases, "import_staff", time_out_once)
    monkeypatch.setattr(bulk_import, "BATCH", 1)
    (tmp_path / "city.xlsx").write_bytes(workbook(**SHEETS))
    assert city("import", str(tmp_path / "city.xlsx"))[0] == 0
    assert count(identity_database, "accounts") == 2


def test_leaders_come_from_the_sheet_with_their_region(city, tmp_path, identity_database):
    file = tmp_path / "city.xlsx"

    def run(*people):
        file.write_bytes(workbook(**SHEETS | {"人员": [["姓名", "角色", "部门", "负责区划"], *people]}))
        return city("import", str(file))[1]

    wrong = [["高远", "领导"], ["许清", "领导", "数据局", "临江区"], ["何川", "审批人员", "数据局", "临江区"]]
    assert re.findall(r"人员!\w+", run(*wrong)) == ["人员!D2", "人员!C3", "人员!D4"]
    leaders = [["高远", "市领导", "", "杭州市"], ["许清", "领导", "", "临江区"]]
    assert "Staff: 2 added" in run(*leaders)
    assert count(identity_database, "accounts WHERE roles = '{leader}' AND region = '330100'") == 1
    assert "already has everything" in run(*leaders)
    assert city("template", str(tmp_path / "filled.xlsx"), "--filled")[0] == 0
    assert "already has everything" in city("import", str(tmp_path / "filled.xlsx"))[1]


@pytest.mark.long
def test_the_largest_workbook_needs_no_statement_for_a_row(city, tmp_path, identity_database):
    file = tmp_path / "largest.xlsx"
    file.write_bytes(largest())
    before = count(identity_database, "accounts")
    with counting(identity_database) as statements:
        code, output, errors = city("import", str(file))
    assert (code, "Staff: 20,000 added" in output, "19,900 more" in output) == (0, True, True), errors
    assert count(identity_database, "accounts") == before + 20_000
    assert 0 < statements.trips < 300
    assert "already has everything" in city("import", str(file))[1]
