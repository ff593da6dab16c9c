"""The package of a case, from the database and the file store to an independent BagIt tool."""

import asyncio
import csv
import hashlib
import io
import json
import re
from dataclasses import replace
from datetime import timedelta
from html import unescape
from zipfile import ZipFile, is_zipfile

import bagit
import psutil
import pypdfium2
import pytest
from starlette.requests import Request

from gateway.files.store import FileStore
from gateway.printing import pdf, printer, templates
from gateway.usecases.archive.download import Download
from onehall.contracts.actors import Actor
from onehall.contracts.errors import NotFound, NotPermitted, ServiceUnavailable, TooManyAttempts
from services.cases.archive import ended_cases
from services.cases.casework.rating_event_handler import enter_rating
from services.cases.catalogue.in_memory import Catalogue
from services.cases.core import store
from services.cases.core.for_whom.domain import BankAccount
from services.cases.core.handling import notes
from services.cases.documents.results import commands as results
from tests.support.cases.archive import Archive, make_archive_system
from tests.support.cases.damage import damaged_form
from tests.support.cases.for_whom import say_for_whom
from tests.support.cases.joint import Birth
from tests.support.cases.linking import COMPANY
from tests.support.cases.served_case import FAILED, ServedCase
from tests.support.cases.step_rules import item_with
from tests.support.cases.workflow import Work
from tests.support.checks.case_packages import open_batch, open_package
from tests.support.checks.sql_counter import counting
from tests.support.factories.encryption_keys import FILE_KEYS
from tests.support.factories.sample_files import PDF
from tests.support.gateway.page_jobs import browsing_jobs

pytestmark = pytest.mark.slow

SCAN = "documents/001.pdf"
CLERK = Actor("carol", "hall", channel="hall", roles=("clerk",))


class ArchivedCase(ServedCase):
    def __init__(self, database, **changes):
        super().__init__(database, documents={"photo": {"name": "犬只照片", "required": False}}, **changes)
        self.system = make_archive_system(self.department)
        self.supervisor = replace(self.eve, roles=("officer", "supervisor"))

    def package(self, **query):
        return open_package(self.api(self.system, "GET", "package", params=query))

    def end_another(self, applicant=None):
        applicant = applicant or self.citizen
        self.number = self.file(actor=applicant)
        self.act("withdraw", applicant)
        return self.number

    def list(self, **query):
        batch = self.api(self.system, "GET", "/archive/cases", params=query).raise_for_status().json()
        return [case["number"] for case in batch["items"]]

    def sql(self, statement, **values):
        return super().sql(statement, **{"number": self.number} | values)

    def rate(self):
        self.do(lambda tx: enter_rating(tx, store.lock_case(tx.session, self.number), 1, "web"))

    def start_download(self, actor):
        """The test client reads a whole response at once, and these tests need it piece by piece."""
        request = Request({"type": "http", "app": self.client.app, "headers": [], "state": {}})
        return Download(request, actor, with_internal=False).send_case(self.number)


@pytest.fixture
def office(cases_database):
    return ArchivedCase(cases_database)


@pytest.fixture
def scan(office, tmp_path):
    """Where the store has the one file of a withdrawn case."""
    file = office.send(PDF, f"cases/{office.number}", "..%0A#read(1) $.pdf", "photo").raise_for_status().json()
    office.work()
    office.act("withdraw", office.citizen)
    (((part, _),),) = office.sql("SELECT parts FROM attachments WHERE number = :number")
    office.files.store = FileStore(tmp_path.as_uri(), keys=FILE_KEYS)
    office.files.store.write(file["id"], part, PDF)
    return tmp_path / file["id"] / f"{part}.{FILE_KEYS.ids[0]}"


async def drain(response, on_piece):
    async def send(message):
        on_piece(message.get("body", b""))

    await response({"type": "http", "asgi": {"spec_version": "2.4"}}, None, send)


def test_internal_records_come_only_on_request_and_ratings_never(office):
    office.go_to("pay")
    office.upload(office.citizen, "pay").raise_for_status()
    office.work()
    office.act("refuse", office.eve)
    office.do(notes.add_note, office.number, "邻居来电举报", actor=office.eve)
    office.rate()
    plain = office.package()
    whole = office.package(internal=True)
    assert [file["belongs_to"] for file in plain.record["files"]] == [
        "pay",
        f"{office.number}-1",
        f"{office.number}-N2",
    ]
    assert plain.internal is None
    assert {path: whole.files[path] for path in plain.files} == plain.files
    for secret in ("邻居来电举报", FAILED["defects"]):
        assert secret not in plain.text + plain.files["case.json"].decode()
        assert secret in whole.read("internal/internal.pdf")
    assert whole.files["internal/001.pdf"] == PDF
    assert whole.record["history"][-1]["event"] == "case.closed"


def test_the_pdf_says_who_decided_and_why(office):
    office.call("act_on_case", office.number, "not_accept", "不属于本机关职权", None, {}, "*", actor=office.eve)
    package = office.package()
    assert package.record["outcome"] == "not_accepted"
    assert "由谁作出审批人员Eve理由或意见不属于本机关职权" in package.text
    assert "保管期限未设定" in package.text
    assert "Casenumber" in office.package(lang="en").text


def test_an_unreadable_reason_is_a_named_gap(office):
    office.call("act_on_case", office.number, "not_accept", "不属于本机关职权", None, {}, "*", actor=office.eve)
    office.sql("DELETE FROM case_texts WHERE number = :number")
    package = office.package()
    assert ("key-lost", package.record["decision"]["at"]) in package.gaps
    assert "理由或意见[内容无法读取" in package.text


def test_clerks_and_officers_whom_cases_has_no_name_for_are_named(office):
    office.act("accept", CLERK)
    office.act("refuse", office.dan)
    office.do(notes.add_note, office.number, "法院来函", actor=office.dan)
    assert ("decider-not-named", None) in office.package().gaps
    asked = []

    def get_names(subjects):
        asked.append(subjects)
        return {CLERK.subject: "Carol", office.dan.subject: "Dan"}

    office.rpc.answers["identity.get_staff_names"] = get_names
    package = office.package(internal=True)
    assert "窗口人员Carol" in package.text
    assert "由谁作出审批人员Dan" in package.text
    assert "Dan" in package.read("internal/internal.pdf")
    assert ("decider-not-named", None) not in package.gaps
    assert asked == [[CLERK.subject, office.dan.subject]]


def test_a_companys_member_is_not_called_the_applicant(cases_database):
    office = ArchivedCase(cases_database, audience="any")
    office.end_another()
    assert "（最终版本）申请人姓名" in office.package().text
    office.end_another(COMPANY)
    assert "（最终版本）经办人或代办人姓名" in office.package().text


@pytest.fixture
def approved(office):
    """A case whose approval has no seal, and came with a file of the office."""
    office.go_to("pay")
    office.act("finish_step", on_paper=True)
    office.api(office.eve, "POST", "result/file", files={"file": ("附图.pdf", PDF)}).raise_for_status()
    office.work()
    office.act("approve", office.eve)
    return office


def test_the_offices_file_does_not_stand_in_for_the_decision(approved):
    assert [file["origin"] for file in approved.package().record["files"]] == ["issued", "copy", "copy"]


def test_the_decision_says_who_has_revoked_it_and_why(approved):
    approved.do(results.revoke, approved.number, "false-statement", "合同系伪造", actor=approved.supervisor)
    summary = approved.package().text.partition("（最终版本）")[0]
    assert "由谁宣布失效审批人员Eve失效理由合同系伪造" in summary


def test_a_long_path_stays_in_its_column(office):
    office.go_to("inspect").act("refuse", office.eve)
    with pypdfium2.PdfDocument(office.package().files["case.pdf"]) as document:
        labels = "".join(page.get_textpage().get_text_bounded(right=200, bottom=48) for page in document)
    assert f"results/{office.number}-1-copy.pdf" in "".join(labels.split())


def test_an_open_case_says_when_its_file_can_be_downloaded(office):
    assert "结束后才能下载案卷" in office.page(office.dan, "/package").text


def test_a_lapsed_case_has_a_package(cases_database, office):
    work = Work(cases_database, office.citizen)
    number = work.file()
    work.act(number, "request_correction", replace(office.dan, department="civil-affairs"), note="请补正")
    work.pass_time(office.now + timedelta(days=90))
    assert Archive(cases_database).fetch(number).record["outcome"] == "lapsed"


def test_the_published_retention_counts_for_earlier_cases(office):
    office.act("withdraw", office.citizen)
    office.catalogue = Catalogue([item_with(department=office.department, retention=30)])
    assert "保管期限30年" in office.package().text


def test_names_are_data_and_a_changed_byte_is_found(office, scan, tmp_path):
    response = office.api(office.dan, "GET", "package")
    package = open_package(response)
    assert package.files[SCAN] == PDF
    assert "#read(1)$.pdf" in package.text
    ZipFile(io.BytesIO(response.content)).extractall(tmp_path)
    (tmp_path / office.number / "data" / SCAN).write_bytes(b"X" + PDF[1:])
    with pytest.raises(bagit.BagValidationError):
        bagit.Bag(str(tmp_path / office.number)).validate()


@pytest.mark.parametrize(
    ("content", "is_plain", "kind"),
    [
        (None, False, "file-lost"),
        (PDF[:20], False, "file-damaged"),
        (PDF[:20], True, "file-damaged"),
        (b"X" + PDF[1:], True, "file-damaged"),
    ],
    ids=["gone", "undecryptable", "short", "changed"],
)
def test_a_lost_or_damaged_file_is_a_named_gap(office, scan, content, is_plain, kind):
    scan.unlink()
    if is_plain:
        scan = scan.with_suffix("")
    if content:
        scan.write_bytes(content)
    package = office.package()
    assert (kind, SCAN) in package.gaps
    assert SCAN not in package.files
    assert "未收入本卷" in package.text


def test_a_store_that_is_down_gives_no_package(office, scan, monkeypatch):
    def refuse(*_):
        raise ConnectionError

    async def download():
        response = await office.start_download(office.system)
        monkeypatch.setattr(office.files.store, "chunks", refuse)
        await drain(response, received.write)

    received = io.BytesIO()
    with pytest.raises(ServiceUnavailable):
        asyncio.run(download())
    assert received.tell()
    assert not is_zipfile(received)
    assert b"manifest-sha256.txt" not in received.getvalue()
    assert [office.api(office.system, "GET", "package").status_code for _ in range(3)] == [503] * 3


def test_one_caller_leaves_room_for_others(office, scan):
    async def download():
        running = [await office.start_download(office.system) for _ in range(2)]
        with pytest.raises(TooManyAttempts):
            await office.start_download(office.system)
        for response in (*running, await office.start_download(office.dan)):
            await drain(response, len)

    asyncio.run(download())
    assert office.package().files[SCAN] == PDF


def test_others_print_while_a_case_file_is_rendered(office, scan, monkeypatch):
    compiler = pdf._compiler
    printed = []

    def print_meanwhile(template):
        if template == str(templates.CASE_FILE):
            printed.append(asyncio.run(asyncio.wait_for(printer.render({}, templates.ONE_CHARACTER), 30)))
        return compiler(template)

    monkeypatch.setattr(pdf, "_compiler", print_meanwhile)
    office.package()
    assert printed[0].startswith(b"%PDF")


@pytest.mark.long
def test_500_mb_are_streamed(office, scan):
    size = 500_000_000
    part = scan.name.partition(".")[0]
    scan.unlink()
    megabyte = bytes(1_000_000)
    checksum = hashlib.sha256()
    stored = office.files.store.create(scan.parent.name, part)
    for _ in range(size // len(megabyte)):
        stored.write(megabyte)
        checksum.update(megabyte)
    stored.close()
    office.sql(
        "UPDATE attachments SET length = :size, received = :size, parts = :parts, sha256 = :digest"
        " WHERE number = :number",
        size=size,
        parts=json.dumps([[part, size]]),
        digest=checksum.digest(),
    )
    process = psutil.Process()
    samples = []

    async def download():
        response = await office.start_download(office.system)
        await drain(response, lambda piece: samples.append((len(piece), process.memory_info().rss)))

    before = process.memory_info().rss
    asyncio.run(download())
    scan.unlink()
    assert sum(length for length, _ in samples) > size
    assert max(memory for _, memory in samples) - before < 100_000_000


def test_only_the_competent_department_gets_it_and_each_download_is_logged(office):
    assert office.api(office.system, "GET", "package").status_code == 409
    assert "/package" not in office.page(office.dan).text
    office.act("withdraw", office.citizen)
    strangers = (
        office.citizen,
        CLERK,
        replace(office.dan, department="other"),
        replace(office.dan, region="110101"),
        replace(office.dan, represents=(office.sub,)),
        replace(office.system, department="other"),
        replace(office.system, region="110101"),
        replace(office.system, scopes=("cases", "cases:work")),
    )
    for actor in strangers:
        with pytest.raises((NotFound, NotPermitted)):
            office.call("export_case", office.number, actor=actor)
    for actor in (office.citizen, CLERK, office.dan, strangers[-1]):
        with pytest.raises(NotPermitted):
            office.call("list_ended_cases", actor=actor)
    for actor in strangers[-3:-1]:
        assert office.call("list_ended_cases", actor=actor)["items"] == []
    assert office.api(office.system, "GET", "history").status_code == 403
    assert "/package" in office.page(office.dan).text
    open_package(office.page(office.dan, "/package"))
    for _ in range(2):
        office.call("export_case", office.number, actor=office.system)
    bodies = office.sql("SELECT body FROM outbox WHERE strpos(body, :number) > 0 AND strpos(body, 'case-file') > 0")
    logged = sorted((event["data"]["account"], event["data"]["role"]) for event in map(json.loads, bodies))
    assert logged == [(office.sub, "officer"), (office.sub, "program"), (office.sub, "program")]


def test_a_part_has_only_the_files_that_it_asked_for(cases_database, office):
    birth = Birth(cases_database, replace(office.citizen, acr=3))
    birth.file()
    codes = {
        document.code
        for item in birth.parts()
        for document in birth.catalogue.get(item).documents
        if document.source == "applicant"
    }
    for code in codes:
        birth.upload({"joint": birth.number}, code)
    item, part = next(iter(birth.parts().items()))
    birth.decide(item, "refuse")
    record = Archive(cases_database).call("export_case", part["number"], actor=make_archive_system(part["department"]))[
        "record"
    ]
    asked = birth.catalogue.get(item).description
    packed = {file["belongs_to"] for file in record["files"]}
    assert set() < packed < codes
    assert packed == codes & {document["code"] for document in asked["documents"]}
    assert record["answers"].keys() <= asked["form"]["properties"].keys()
    assert record["joint_number"] == birth.number


def test_a_batch_names_a_case_with_a_damaged_form_and_has_the_others(office):
    damaged, intact = office.end_another(), office.end_another()
    office.page(office.supervisor)
    page = office.client.get("/department/archive?ended_from=2026-03-02&ended_until=2026-03-02").text
    query = dict(re.findall(r'type="hidden" name="(\w+)" value="([^"]*)"', page))
    with damaged_form(office, damaged):
        response = office.client.get("/department/archive/batch", params=query)
    assert open_batch(response).keys() == {intact}
    transfer_list = ZipFile(io.BytesIO(response.content)).read("transfer-list.csv").decode("utf-8-sig")
    (line,) = [line for line in transfer_list.splitlines() if damaged in line]
    assert "申请表无法读取" in line


def test_a_supervisor_downloads_a_period_in_batches_without_their_own_case(office, monkeypatch):
    monkeypatch.setattr(ended_cases, "MAX_CASES", 2)
    numbers = [office.end_another(), office.end_another(Actor(office.eve.subject, "web")), office.end_another()]
    office.now += timedelta(days=1)
    office.end_another()
    office.page(office.supervisor)
    url = "/department/archive?ended_from=2026-03-02&ended_until=2026-03-02"
    for number, rows_expected in ((numbers[0], 3), (numbers[2], 2)):
        page = office.client.get(url).text
        query = dict(re.findall(r'type="hidden" name="(\w+)" value="([^"]*)"', page))
        response = office.client.get("/department/archive/batch", params=query)
        assert open_batch(response).keys() == {number}
        archive = ZipFile(io.BytesIO(response.content))
        rows = list(csv.reader(archive.read("transfer-list.csv").decode("utf-8-sig").splitlines()))
        assert len(rows) == rows_expected
        assert hashlib.sha256(archive.read(f"{number}/manifest-sha256.txt")).hexdigest() in rows[1]
        assert numbers[1] not in page + str(rows)
        url = unescape("".join(re.findall(r'href="([^"]*)"[^>]*>\s*下一批', page)))
    assert not url
    assert office.client.get("/department/archive/batch", params=query | {"cursor": ""}).status_code == 422
    for wrong in ("ended_from=2026-02-30", "ended_until=9999-12-31", "ended_from=2026-03-02&ended_until=2026-03-01"):
        assert office.client.get(f"/department/archive?{wrong}").status_code == 422
    with counting(office.database) as statements:
        assert office.list() == numbers[:2]
    assert len(statements) == 1
    monkeypatch.setattr(ended_cases, "MAX_BYTES", 1)
    assert office.list() == numbers[:1]


def test_an_ending_or_a_note_is_a_change_but_a_rating_is_not(office):
    assert office.list() == []
    office.go_to("pay").act("refuse", office.eve)
    assert office.list(changed_since=office.now.isoformat()) == [office.number]
    office.now += timedelta(days=1)
    office.rate()
    assert office.list(changed_since=office.now.isoformat()) == office.list(ended_from=str(office.now.date())) == []
    office.do(notes.add_note, office.number, "法院来函", actor=office.eve)
    assert office.list(changed_since=office.now.isoformat()) == [office.number]
    for wrong in ("yesterday", "2026-03-02T09:00:00", "0001-01-01T00:00:00+08:00"):
        assert office.api(office.system, "GET", "/archive/cases", params={"changed_since": wrong}).status_code == 422


def test_the_package_and_the_personal_data_export_say_for_whom_a_case_was(office):
    say_for_whom(office, office.number, "deceased", "孙德厚", account=BankAccount("6222020200112233445", "孙小梅"))
    office.act("withdraw", office.citizen)
    package = office.package()
    assert package.record["for_whom"] == {
        "relation": "deceased",
        "person": {"name": "孙德厚", "id_number": None},
        "account": {"number": "6222020200112233445", "holder": "孙小梅", "bank": None},
        "named_by_officer": None,
    }
    assert "孙德厚" in pypdfium2.PdfDocument(package.files["case.pdf"])[0].get_textpage().get_text_bounded()
    assert office.call("list_own_cases", None, None)["items"][0]["for_whom"] == package.record["for_whom"]


def test_a_long_batch_shows_its_progress_and_is_found_again(office):
    numbers = {office.end_another() for _ in range(3)}
    office.page(office.supervisor)
    del office.rpc.answers["cases.list_page_jobs"]
    with browsing_jobs(office.client) as browser:
        browser.hold_at("cases.export_case", 2)
        url = browser.begin("GET", "/department/archive/batch?ended_from=2026-03-02&ended_until=2026-03-02")
        browser.wait_for_progress(url, 2, 3)
        assert f'href="{url}"' in browser.get("/department/archive").text
        browser.finish()
        assert open_batch(browser.get(f"{url}/file")).keys() == numbers
