"""An operator imports an uploaded list. The process that `cases` would start runs in the test's own."""

import asyncio
import uuid
from dataclasses import replace

import pytest
from sqlalchemy import text

from gateway.i18n import CATALOGUES
from gateway.pages.item_editor import list_upload
from gateway.pages.item_editor.import_differences import describe_differences
from onehall.contracts.actors import Actor
from onehall.contracts.errors import InvalidInput, NotPermitted
from services.cases.item_editing.importing import service
from services.cases.item_editing.importing.upload_process import UploadProcess
from tests.support.cases.city import Replica
from tests.support.checks.sql_counter import counting
from tests.support.factories.official_lists import as_workbook, with_marks
from tests.support.gateway.item_editing import HEADERS, staff_client

OPERATOR = Actor("otto", "web", roles=("operator",))
LIST = "事项名称,区划\n养犬登记,511602\n".encode("gbk")


class Uploads:
    def __init__(self, database):
        self.replica = Replica(database)
        self.always = {"department": f"犬管{uuid.uuid4().hex[:6]}办"}
        self.content = asyncio.run(list_upload.pack([LIST]))

    def begin(self, actor=OPERATOR, language="en"):
        options = {"files": ["list.csv"], "language": language, "always": self.always, "columns": "", "choices": {}}
        return self.replica.call("begin_guide_import", options, self.content, actor=actor)

    def read(self, upload, actor=OPERATOR):
        return self.replica.call("get_guide_import", upload, 0, 10, actor=actor)

    def confirm(self, upload, digest):
        self.replica.call("continue_guide_import", upload, digest, False, actor=OPERATOR)
        return self.read(upload)["status"]


@pytest.fixture
def uploads(cases_database, monkeypatch):
    monkeypatch.setattr(service, "_start_process", lambda upload, url: UploadProcess(upload, url).run())
    return Uploads(cases_database)


def test_only_what_the_preview_has_shown_is_saved(uploads):
    first = uploads.begin()
    second = uploads.begin()
    preview = uploads.read(first)
    assert [(service["kind"], service["name"]) for service in preview["differences"]] == [("new", "养犬登记")]
    assert uploads.confirm(first, "another") == "checked"
    for _press in range(2):
        assert uploads.confirm(first, preview["report"]["digest"]) == "saved"
    assert uploads.confirm(second, preview["report"]["digest"]) == "outdated"
    assert uploads.read(second)["report"]["unchanged"] == 1
    with pytest.raises(NotPermitted):
        uploads.begin(replace(OPERATOR, roles=("officer", "supervisor")))
    with pytest.raises(NotPermitted):
        uploads.read(first, replace(OPERATOR, roles=("auditor",)))


def test_one_import_runs_at_a_time_and_a_dead_one_is_checked_again(uploads, cases_database, monkeypatch):
    uploads.always = {}
    with monkeypatch.context() as patch:
        patch.setattr(service, "_start_process", lambda *_: None)
        upload = uploads.begin()
    with pytest.raises(InvalidInput, match="importRunning"):
        uploads.begin()
    with cases_database.transaction() as session:
        session.execute(text("UPDATE guide_imports SET heartbeat_at = now() - interval '2 minutes'"))
    assert uploads.read(upload)["status"] == "interrupted"
    assert uploads.confirm(upload, "") == "refused"
    [remark] = uploads.read(upload)["report"]["findings"]["remarks"]
    assert (remark["level"], "department" in remark["text"]) == ("error", True)


def test_an_import_that_was_left_is_found_again(uploads, monkeypatch):
    checked = uploads.begin()
    with monkeypatch.context() as patch:
        patch.setattr(service, "_start_process", lambda *_: None)
        running = uploads.begin()
    pages = staff_client(uploads.replica, None, ("operator",))
    page = pages.get("/operator/imports", headers=HEADERS | {"Accept-Language": "en"}).text
    UploadProcess(running, uploads.replica.database.url).run()
    assert page.index(running) < page.index("Checking the list") < page.index(checked) < page.index("not imported yet")
    with pytest.raises(NotPermitted):
        uploads.replica.call("list_guide_imports", actor=replace(OPERATOR, roles=("officer", "supervisor")))


def test_recent_imports_take_one_statement(uploads):
    uploads.begin()
    uploads.begin()
    with counting(uploads.replica.database) as statements:
        listed = uploads.replica.call("list_guide_imports", actor=OPERATOR)
    assert len(listed) >= 2
    assert len(statements) == 1


def test_a_preview_is_data_about_rows_words_and_versions(uploads):
    def begin(days, language):
        rows = "事项名称,区划,事项类型,承诺办结时限,备考\n"
        rows += f"养犬登记,511602,行政许可,{days}个工作日,甲\n罚款,511602,行政处罚,,\n"
        uploads.content = asyncio.run(list_upload.pack([rows.encode()]))
        return uploads.begin(language=language)

    first = begin(5, "zh-Hans")
    report = uploads.read(first)["report"]
    [skipped] = [remark for remark in report["findings"]["remarks"] if remark["level"] == "skipped"]
    assert (skipped["text"], skipped["lines"]) == ("行政处罚、强制和检查不是依申请事项", {"list.csv": [3]})
    assert {"written": "备考", "meaning": "", "count": 1} in report["findings"]["tables"][0]["readings"]
    assert uploads.read(begin(5, "en"))["report"]["digest"] == report["digest"]
    assert uploads.read(begin(4, "zh-Hans"))["report"]["digest"] != report["digest"]
    assert uploads.confirm(first, report["digest"]) == "saved"

    [service] = uploads.read(begin(3, "en"))["differences"]
    [change] = describe_differences([service], CATALOGUES["en"])[0]["changes"]
    assert (service["kind"], service["changes"], change["before"], change["after"]) == ("changed", [], "5", "3")


def test_the_page_asks_about_hidden_rows_and_their_services_are_not_gone(uploads):
    content = as_workbook([["事项名称", "区划"], *([name, "511602"] for name in ("养犬登记", "犬只年检", "犬只注销"))])
    uploads.content = asyncio.run(list_upload.pack([content]))
    whole = uploads.begin()
    assert uploads.confirm(whole, uploads.read(whole)["report"]["digest"]) == "saved"

    pages = staff_client(uploads.replica, None, ("operator",))

    def upload(content):
        files = {"files": ("list.xlsx", content)}
        return pages.post("/operator/imports", data=uploads.always, files=files, headers=HEADERS).headers["location"]

    for marks, doubt, counts in (({"hidden": [3]}, "hidden", {}), ({"struck": [3]}, "struck", {"unlisted": 1})):
        url = upload(with_marks(content, **marks))
        upload_id = url.rpartition("/")[2]
        assert f'name="choice.1-0.{doubt}"' in pages.get(url, headers=HEADERS).text
        assert uploads.confirm(upload_id, "") == "refused"
        pages.post(f"{url}/choices", data={f"choice.1-0.{doubt}": "leave-out"}, headers=HEADERS)
        assert 'name="_version"' in pages.get(url, headers=HEADERS).text
        report = uploads.read(upload_id)["report"]
        assert (report["counts"], report["unchanged"]) == (counts, 2)
    with pytest.raises(NotPermitted):
        uploads.replica.call("decide_guide_import", upload_id, {}, actor=replace(OPERATOR, roles=("officer",)))


@pytest.mark.parametrize("language", ["zh-Hans", "en"])
def test_what_a_list_lacks_is_supplied_on_the_page_that_says_so(uploads, language):
    pages = staff_client(uploads.replica, None, ("operator",))
    headers = HEADERS | {"Accept-Language": language}
    t = CATALOGUES[language]
    files = {"files": ("list.csv", "事项名称,事项类型,承诺办结时限\n养犬登记,办证,5\n".encode())}
    url = pages.post("/operator/imports", files=files, headers=headers).headers["location"]
    upload = url.rpartition("/")[2]

    def supply(**typed):
        assert pages.post(f"{url}/defaults", data=typed, headers=headers).status_code == 303
        page = pages.get(url, headers=headers).text
        assert "--set" not in page
        assert "--columns" not in page
        return page

    def read_remarks():
        return " ".join(remark["text"] for remark in uploads.read(upload)["report"]["findings"]["remarks"])

    assert 'name="region"' in pages.get(url, headers=headers).text
    assert t("guide-import.supply") in read_remarks()
    defaults = uploads.always | {"region": "511602"}
    assert f'value="{defaults["department"]}"' in supply(**defaults)
    assert t("guide-import.columns") in read_remarks()
    assert "values: [" in supply(**defaults, columns="values: [")
    supply(**defaults, columns="values: {kind: {办证: 行政许可}}")
    assert uploads.confirm(upload, uploads.read(upload)["report"]["digest"]) == "saved"
    assert 'name="region"' not in supply()
    assert uploads.read(upload)["status"] == "saved"
    with pytest.raises(NotPermitted):
        uploads.replica.call("supply_guide_import", upload, {}, "", actor=replace(OPERATOR, roles=("officer",)))


def test_the_page_names_a_list(uploads):
    pages = staff_client(uploads.replica, None, ("operator",))

    def upload(name, content=LIST):
        files = {"files": ("list.csv", content)}
        return pages.post("/operator/imports", data=uploads.always | {"list": name}, files=files, headers=HEADERS)

    url = upload("省级目录", "事项名称,区划\n养犬登记,511602\n犬证补办,511602\n".encode()).headers["location"]
    assert "省级目录 · list.csv" in pages.get(url, headers=HEADERS).text
    first = url.rpartition("/")[2]
    assert uploads.confirm(first, uploads.read(first)["report"]["digest"]) == "saved"
    for name, counts in (("省级目录", {"new": 1, "unlisted": 1}), ("", {"new": 1})):
        url = upload(name, "事项名称,区划\n养犬登记,511602\n犬只年检,511602\n".encode()).headers["location"]
        assert uploads.read(url.rpartition("/")[2])["report"]["counts"] == counts
    assert "最多填写 64 个字符" in upload("长" * 65).text


def test_a_preview_of_release_0_6_is_checked_again_before_it_is_saved(uploads, cases_database):
    upload = uploads.begin()
    with cases_database.transaction() as session:
        report = '{"notes": [], "readings": [], "counts": {"new": 1}, "unchanged": 0, "digest": "of words"}'
        session.execute(text("UPDATE guide_imports SET report = CAST(:report AS jsonb)"), {"report": report})
    assert uploads.confirm(upload, "of words") == "outdated"
    assert uploads.confirm(upload, uploads.read(upload)["report"]["digest"]) == "saved"
