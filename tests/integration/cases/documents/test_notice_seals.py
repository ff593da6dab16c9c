"""Notices get the office's seal through the queue of proofs, and every page and copy says whether they have it."""

import asyncio
import hashlib
import io
from datetime import timedelta

import pytest
from pypdf import PdfReader

from gateway.files.upload_streaming import part_with
from gateway.i18n import CATALOGUES
from gateway.official_seals.documents import OFD
from gateway.official_seals.service import NoAnswer, Refused, Sealed
from gateway.official_seals.worker import Sealer
from gateway.printing import notice_download
from gateway.printing.certificates.download import SealMissing
from gateway.rpc.calls import Calls
from services.cases.documents.notices.erasure import erase_texts
from services.cases.documents.results import official_seal_store
from tests.support.cases.result_drafts import CHINESE, Office, service
from tests.support.cases.served_case import claims_of
from tests.support.checks.case_packages import open_package
from tests.support.gateway.city import make_city, named
from tests.support.gateway.fakes import bearer

ITEMS = [service("stall", name="摊位设置许可", kind="licence", statutory_days=20)]


class SealService:
    def __init__(self):
        self.error = None
        self.makes_ofd = False
        self.documents = []
        self.withdrawn = []

    async def seal(self, document):
        if self.error:
            raise self.error
        self.documents.append(document)
        if self.makes_ofd:
            return Sealed(file=b"PK\x03\x04", media_type=OFD)
        return Sealed(file=document.pdf + b"% seal\n")

    async def withdraw(self, identifier, reason):
        self.withdrawn.append((identifier, reason))


class Desk(Office):
    has_seals = True
    note = "摊位不在本区"

    def __init__(self, database):
        super().__init__(database, ITEMS)
        self.service = SealService()
        self.store = self.client.app.state.gateway.files.store
        self.sql("TRUNCATE proof_seals, abandoned_seals")

    def context(self, at):
        return super().context(at) | {"has_seals": self.has_seals}

    def begin_with(self, action):
        number = self.apply("stall")
        self.act(number, action)
        return number

    def seal(self):
        async def call_cases(call):
            if call.method == "get_city":
                return make_city({"name": named("云川政务服务网")})
            return self.call(call.method, *call.args, actor=call.actor)

        async def work():
            sealer = Sealer(Calls(call_cases), self.store, self.service, "https://hall.example")
            await sealer.begin_due()
            await sealer.finish()

        asyncio.run(work())

    def notice(self, number):
        return self.call("get_notice", number, self.read_case(number)["notices"][-1]["sequence"])

    def api(self, path, **params):
        return self.client.get(f"/api/v1{path}", params=params, headers=bearer(**claims_of(self.officer)) | CHINESE)

    def read(self, number, language="zh-Hans"):
        pdf = self.api(f"/cases/{number}/notices/{self.notice(number)['sequence']}", lang=language).content
        return "".join("".join(page.extract_text() for page in PdfReader(io.BytesIO(pdf)).pages).split())

    def verify(self, number):
        return self.client.get(f"/verify/{self.notice(number)['code']}", headers=CHINESE).raise_for_status().text


@pytest.fixture
def desk(cases_database):
    return Desk(cases_database)


@pytest.mark.parametrize(("action", "title"), [("accept", "受理通知书"), ("not_accept", "不予受理决定书")])
def test_a_notice_is_sealed_and_says_so_only_then(desk, action, title):
    number = desk.begin_with(action)
    url = f"/cases/{number}/notices/2"
    assert "尚未加盖电子印章" in desk.read(number)
    assert "等待加盖电子印章" in desk.open(number).text
    assert "等待加盖电子印章" in desk.verify(number)
    assert desk.api(f"{url}/sealed").status_code == 409

    desk.seal()
    (document,) = desk.service.documents
    assert (document.data["name"], document.data["number"]) == (title, f"{number}-N2")
    assert (document.data["holder"], document.data["fields"]) == (None, [])
    sealed = document.pdf + b"% seal\n"
    for response in (desk.api(url), desk.api(f"{url}/sealed"), desk.client.get(f"{url}/sealed")):
        assert response.content == sealed
    assert "加盖" not in desk.read(number)
    assert "Thiscopyhasnoseal" in desk.read(number, "en")
    assert "已加盖电子印章" in desk.open(number).text
    page = desk.verify(number)
    for words in (title, "已加盖电子印章", "不是批准决定", hashlib.sha256(sealed).hexdigest()):
        assert words in page
    for private in ("陈大山", desk.note):
        assert private not in page


def test_a_kiosk_prints_an_unsealed_copy_only_when_asked_to(desk):
    number = desk.begin_with("accept")

    def print_out(needs_seal):
        notice = desk.notice(number)
        return asyncio.run(notice_download.print_out(desk.store, notice, CATALOGUES["en"], "", needs_seal=needs_seal))

    with pytest.raises(SealMissing):
        print_out(True)
    assert print_out(False).language == "en"
    desk.seal()
    assert print_out(True).language == "zh-Hans"


def test_no_api_client_can_take_a_notice_for_a_result(desk):
    code = desk.notice(desk.begin_with("accept"))["code"]
    assert desk.api(f"/verify/{code}").status_code == 404


def test_an_extension_is_sealed_and_a_request_for_corrections_is_not(desk):
    number = desk.begin_with("accept")
    desk.act(number, "extend_limit")
    desk.act(number, "request_correction")
    desk.seal()
    assert [notice["seal"] for notice in desk.read_case(number)["notices"]] == ["sealed", "sealed", "none"]


def test_without_a_seal_service_nothing_is_queued(desk):
    desk.has_seals = False
    number = desk.begin_with("accept")
    assert "code" not in desk.notice(number)
    assert "未加盖电子印章" in desk.open(number).text
    assert "索取盖章件" in desk.read(number)
    assert desk.api(f"/cases/{number}/notices/2/sealed").status_code == 404
    assert desk.sql("SELECT count(*) FROM proof_seals") == [0]


@pytest.mark.parametrize("error", [NoAnswer("timeout"), Refused("no such seal")])
def test_an_outage_holds_up_no_case_and_is_measured(desk, error):
    desk.service.error = error
    number = desk.begin_with("accept")
    issued_at = desk.now
    desk.seal()
    assert desk.act(number, "withdraw", desk.citizen)["status"] == "withdrawn"
    desk.now += timedelta(minutes=1)
    assert desk.do(lambda tx: official_seal_store.measure(tx.session, tx.now))[0] == issued_at
    desk.service.error = None
    desk.seal()
    assert desk.notice(number)["seal"] == "sealed"


def test_a_notice_is_sealed_within_an_hour_after_a_long_outage(desk):
    desk.service.error = NoAnswer("timeout")
    number = desk.begin_with("accept")
    for _ in range(10):
        desk.now += timedelta(days=1)
        desk.seal()
    desk.service.error = None

    desk.now += timedelta(minutes=59)
    desk.seal()
    assert desk.service.documents == []
    desk.now += timedelta(minutes=2)
    desk.seal()
    assert desk.notice(number)["seal"] == "sealed"


def test_a_reopening_withdraws_the_seal_of_a_non_acceptance(desk):
    number = desk.begin_with("not_accept")
    desk.seal()
    desk.act(number, "reopen")
    desk.seal()
    assert desk.service.withdrawn == [(desk.service.documents[0].id, "revoked")]
    assert "已撤销" in desk.read(number)
    assert "现已失效" in desk.verify(number)
    assert "加盖" not in desk.verify(number)


def test_an_erasure_deletes_the_sealed_file(desk):
    number = desk.begin_with("not_accept")
    desk.seal()
    sealed = desk.notice(number)["sealed"]
    targets = desk.call("get_erasures", number, actor=desk.officer)["targets"]
    assert [target["has_sealed_copy"] for target in targets if target["texts"] == [desk.note]] == [True]
    desk.do(erase_texts, number, 2)
    assert desk.note not in desk.read(number)
    desk.seal()
    assert desk.store.read(sealed["id"], part_with(sealed["sha256"])) is None
    assert "未加盖电子印章" in desk.verify(number)


def test_a_client_that_expects_a_pdf_gets_no_ofd_and_the_case_file_has_both(desk):
    desk.service.makes_ofd = True
    number = desk.begin_with("not_accept")
    assert ("seal-awaited", f"{number}-N2") in open_package(desk.api(f"/cases/{number}/package")).gaps
    desk.seal()
    assert "本件未加盖电子印章" in desk.read(number)
    assert desk.api(f"/cases/{number}/notices/2/sealed").headers["content-type"] == OFD
    package = open_package(desk.api(f"/cases/{number}/package"))
    (sealed,) = [file for file in package.record["files"] if file["origin"] == "sealed"]
    assert package.files[sealed["path"]] == b"PK\x03\x04"
    assert "不予受理决定书" in package.read("notices/2.pdf")
