"""The upload of a city's workbook: a preview first, and then exactly what it has shown."""

import html
import io
import re
import zipfile

import pytest

from gateway.i18n import CATALOGUES
from onehall.contracts.city import empty_directory
from onehall.contracts.errors import ServiceUnavailable
from tests.support.factories.city_workbooks import SHEETS, workbook
from tests.support.factories.official_lists import with_marks
from tests.support.gateway.staff_admin import PAGE, POSTED, at

HERE = "/operator/city/workbook"
ADDED = {"row": 0, "username": "chenjing", "name": "<b>陈静", "change": "added", "fields": [], "invitation": "print"}
GONE = ADDED | {"row": None, "username": "wangwu", "name": "王五", "change": "disabled", "invitation": None}
RESULT = {
    "differences": [ADDED, GONE],
    "errors": [],
    "notes": [],
    "unchanged": 1,
    "missing": 1,
    "remaining": 0,
    "post_changes": [],
}


@pytest.fixture
def operator():
    rpc, gateway = at("operator", get_in_use={"departments": [], "halls": []}, import_staff=RESULT)
    rpc.answers["cases.get_city_source"] = {
        "revision": 3,
        "source": "database",
        "directory": empty_directory(),
        "site": {},
    }
    rpc.answers["cases.change_directory"] = {"revision": 3, "differences": [], "errors": []}
    return rpc, gateway


def upload(gateway, content, **fields):
    return gateway.post(HERE, files={"workbook": ("city.xlsx", content)}, data=fields, headers=POSTED)


def confirm(gateway, preview):
    sealed = re.search(r'name="sealed" value="([^"]+)"', preview.text)[1]
    return gateway.post(f"{HERE}/import", files={"sealed": (None, sealed)}, headers=POSTED)


def saves(rpc):
    is_dry = {"cases.change_directory": 3, "identity.import_staff": 2}
    return [name for name, arguments, _ in rpc.calls if name in is_dry and not arguments[is_dry[name]]]


@pytest.mark.slow
def test_only_the_differences_that_were_shown_are_saved(operator):
    rpc, gateway = operator
    preview = upload(gateway, workbook(**SHEETS), disable_missing="yes")
    assert all(each in preview.text for each in ("Offices: 3 added", "Staff: 1 disabled", "王五", "&lt;b&gt;陈静"))
    assert "13900000001" not in preview.text
    rpc.answers["identity.import_staff"] = RESULT | {"differences": [ADDED, GONE, GONE | {"username": "new"}]}
    again = confirm(gateway, preview)
    assert (again.status_code, "Staff: 2 disabled" in again.text, saves(rpc)) == (409, True, [])
    remaining = iter((0, 1, 0))
    shown = rpc.answers["identity.import_staff"]
    rpc.answers["identity.import_staff"] = lambda *_: shown | {"remaining": next(remaining)}
    done = confirm(gateway, again)
    assert saves(rpc) == ["cases.change_directory", "identity.import_staff", "identity.import_staff"]
    assert "/operator/staff/invitations" in gateway.get(done.headers["location"], headers=PAGE).text


@pytest.mark.slow
def test_hidden_staff_are_neither_imported_nor_disabled_without_a_decision(operator):
    rpc, gateway = operator
    asked = upload(gateway, with_marks(workbook(**SHEETS), hidden=[3], sheet=3))
    assert 'name="sealed"' not in asked.text
    answers = {"sealed_table": re.search(r'name="sealed_table" value="([^"]+)"', asked.text)[1]}
    answers["choice.3.hidden"] = "leave-out"
    assert "the staff in them would be disabled" in upload(gateway, b"", **answers, disable_missing="yes").text
    assert confirm(gateway, upload(gateway, b"", **answers)).status_code == 303
    _, (_, rows, is_dry, *_), _ = next(call for call in reversed(rpc.calls) if call[0] == "identity.import_staff")
    assert ([row["name"] for row in rows], is_dry) == (["陈静"], False)


@pytest.mark.slow
def test_the_preview_says_why_hours_cannot_be_read(operator):
    halls = [["大厅名称", "所在区划", "办公时间"], ["市民中心", "临江区", "夏季 工作日 8:00-18:00"]]
    preview = upload(operator[1], workbook(区划=SHEETS["区划"], 大厅=halls))
    assert CATALOGUES["en"]("entries.unread-season", text="夏季 工作日 8:00-18:00") in html.unescape(preview.text)


@pytest.mark.slow
def test_after_a_timeout_the_page_says_whether_something_may_be_saved(operator):
    rpc, gateway = operator
    preview = upload(gateway, workbook(**SHEETS))
    rpc.answers["identity.import_staff"] = ServiceUnavailable("identity")
    interrupted, unchecked = confirm(gateway, preview), upload(gateway, workbook(**SHEETS))
    assert (interrupted.status_code, "a part may be saved" in interrupted.text) == (503, True)
    assert (unchecked.status_code, "nothing was saved" in unchecked.text) == (503, True)


@pytest.mark.slow
def test_a_zip_bomb_is_refused(operator):
    file = io.BytesIO(workbook(**SHEETS))
    with zipfile.ZipFile(file, "a", zipfile.ZIP_DEFLATED) as packed:
        packed.writestr("xl/filler.xml", b" " * 5_000_000)
    response = upload(operator[1], file.getvalue())
    assert (response.status_code, "too large when it is unpacked" in response.text) == (422, True)


def test_no_file_a_large_file_and_a_forged_preview_are_refused(operator):
    rpc, gateway = operator
    assert "Choose the workbook" in upload(gateway, b"").text
    assert "larger than 10 MB" in upload(gateway, b"x" * 11_000_000).text
    assert "has expired" in gateway.post(f"{HERE}/import", files={"sealed": (None, "x")}, headers=POSTED).text
    assert saves(rpc) == []


@pytest.mark.no_retry
def test_only_operators_reach_the_workbook():
    _, gateway = at("auditor")
    responses = [gateway.get(HERE + path, headers=PAGE) for path in ("", "/template.xlsx", "/filled.xlsx")]
    responses += [gateway.post(HERE + path, files={"sealed": (None, "x")}, headers=POSTED) for path in ("", "/import")]
    assert {each.status_code for each in responses} == {403}
