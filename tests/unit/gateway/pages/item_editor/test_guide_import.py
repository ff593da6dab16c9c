"""The page of an import."""

from typing import Any

from gateway.i18n import CATALOGUES
from gateway.pages.item_editor.import_differences import describe_difference
from gateway.rpc import UnknownMethod
from tests.support.factories.official_lists import as_csv, imported
from tests.support.gateway.applicant_client import EN
from tests.support.gateway.sessions import signed_in


def test_an_older_service_is_no_internal_error() -> None:
    methods = (f"cases.{verb}_guide_import" for verb in ("begin", "get", "continue"))
    _, client = signed_in(dict.fromkeys(methods, UnknownMethod("MethodNotFound")), roles=["operator"])
    responses = [
        client.post("/operator/imports", files={"files": ("list.csv", b"name\ndog\n")}, headers=EN),
        client.get("/operator/imports/u-1", headers=EN),
        client.post("/operator/imports/u-1", data={"_version": "1"}, headers=EN),
    ]
    assert [response.status_code for response in responses] == [503, 503, 503]


def test_the_difference_of_a_guide_that_is_not_open_names_its_situations() -> None:
    def guide(material: str) -> dict[str, Any]:
        service = {"事项名称": "养犬登记", "实施主体": "公安局", "区划": "511602"}
        rows = [service | {"情形": "新办", "材料名称": "照片"}, service | {"情形": "补办", "材料名称": material}]
        return dict(imported(as_csv(rows, tuple(rows[0])))[0])

    changes = describe_difference("changed", guide("声明"), guide("回执"), {}, CATALOGUES["zh-Hans"])["changes"]
    assert "情形：补办" in str(changes)
