"""The page of an import."""

from typing import Any

from gateway.i18n import CATALOGUES
from gateway.pages.item_editor.import_differences import describe_differences
from services.cases.item_editing.importing.differences import Difference
from tests.support.factories.official_lists import as_csv, imported
from tests.support.gateway.applicant_client import EN
from tests.support.gateway.sessions import signed_in

SERVICE = {
    "kind": "changed",
    "code": "DOG",
    "name": "养犬登记",
    "department": "公安局",
    "region": "511602",
    "is_open": True,
}


def preview(report, differences=(), status="checked") -> str:
    found = {
        "status": status,
        "files": ["list.csv"],
        "list_name": "",
        "always": {},
        "columns": "",
        "done": 0,
        "total": 0,
        "differences": list(differences),
    }
    found["report"] = {"counts": {"changed": 1}, "unchanged": 0, "digest": "1"} | report
    _, client = signed_in({"cases.get_guide_import": found}, roles=["operator"])
    return client.get("/operator/imports/u-1", headers=EN).text


def test_the_page_puts_findings_into_words() -> None:
    findings = {
        "remarks": [{"level": "skipped", "text": "a <total>", "lines": {"list.csv": [3, 9]}, "count": 5}],
        "tables": [{"name": "list.csv", "readings": [{"written": "备考", "meaning": "", "count": 7}]}],
        "columns": [{"name": "kind", "readings": [{"written": "", "meaning": "other", "count": 7}]}],
        "omitted": 4,
        "has_new_departments": True,
        "reviews": [],
    }
    page = preview({"findings": findings})
    expected = ("a &lt;total&gt;", "Row 3, 9", "Further rows: 3", "Ignored", "(not given)", "here: 4", "new department")
    assert [words for words in expected if words not in page] == []


def test_a_preview_that_release_0_6_has_stored_still_opens() -> None:
    service = SERVICE | {"changes": [{"label": "Fee", "before": "5元", "after": "8元"}]}
    page = preview({"notes": ["list.csv:3: skipped"], "readings": ["How kind was read:"]}, [service])
    assert [words for words in ("8元", "list.csv:3: skipped", "How kind was read:") if words not in page] == []
    assert "not checked for hidden or struck rows" in page
    assert "list.csv:2: name is empty" in preview({"errors": ["list.csv:2: name is empty"]}, status="refused")


def test_the_difference_of_a_guide_that_is_not_open_names_its_situations() -> None:
    def guide(material: str) -> dict[str, Any]:
        service = {"事项名称": "养犬登记", "实施主体": "公安局", "区划": "511602"}
        rows = [service | {"情形": "新办", "材料名称": "照片"}, service | {"情形": "补办", "材料名称": material}]
        return dict(imported(as_csv(rows, tuple(rows[0])))[0])

    service = Difference("changed", guide("声明"), guide("回执")).view({})
    changes = describe_differences([service], CATALOGUES["zh-Hans"])[0]["changes"]
    assert "情形：补办" in str(changes)


def test_the_unit_of_time_limits_is_chosen_and_not_typed() -> None:
    _, client = signed_in({"cases.list_guide_imports": []}, roles=["operator"])
    page = client.get("/operator/imports", headers=EN).text
    assert '<option value="working">Working days</option><option value="calendar">Calendar days</option>' in page
