"""An operator imports an uploaded list. The process that `cases` would start runs in the test's own."""

import asyncio
import uuid
from dataclasses import replace

import pytest
from sqlalchemy import text

from cli.commands.catalogue.uploaded_import import UploadedImport
from gateway.files import list_upload
from onehall.contracts.actors import Actor
from onehall.contracts.errors import InvalidInput, NotPermitted
from services.cases.item_editing.importing import service
from tests.support.cases.city import Replica

OPERATOR = Actor("otto", "web", roles=("operator",))
LIST = "事项名称,区划\n养犬登记,511602\n".encode("gbk")


class Uploads:
    def __init__(self, database):
        self.replica = Replica(database)
        self.always = {"department": f"犬管{uuid.uuid4().hex[:6]}办"}
        self.content = asyncio.run(list_upload.pack([LIST]))

    def begin(self, actor=OPERATOR):
        options = {"files": ["list.csv"], "language": "en", "always": self.always, "columns": ""}
        return self.replica.call("begin_guide_import", options, self.content, actor=actor)

    def read(self, upload, actor=OPERATOR):
        return self.replica.call("get_guide_import", upload, 0, 10, actor=actor)

    def confirm(self, upload, digest):
        self.replica.call("continue_guide_import", upload, digest, False, actor=OPERATOR)
        return self.read(upload)["status"]


@pytest.fixture
def uploads(cases_database, monkeypatch):
    monkeypatch.setenv("ONEHALL_ENVIRONMENT", "local")
    monkeypatch.setenv("ONEHALL_CASES_DATABASE_URL", cases_database.url)
    monkeypatch.setenv("LC_ALL", "C.UTF-8")
    monkeypatch.setattr(service, "_start_process", lambda upload, _: UploadedImport(upload).run())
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
    assert "department" in uploads.read(upload)["report"]["errors"][0]
