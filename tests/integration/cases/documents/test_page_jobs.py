"""Long work on a page shows its progress, can be left, and is found again by nobody but the person who began it."""

import asyncio
import io
import re
import uuid
from dataclasses import replace
from datetime import timedelta
from functools import partial

import pytest
from openpyxl import load_workbook

from chassis.domain.responses.page_jobs import KEPT_HOURS, MAX_KEPT
from gateway.files.store import FileStore
from gateway.files.upload_checks import Checker
from gateway.pages.offers import upload
from gateway.web.page_jobs import runner
from onehall.contracts.actors import SYSTEM, Actor
from onehall.contracts.city import empty_directory
from onehall.contracts.errors import NotFound, NotPermitted, ServiceUnavailable, SignInTooOld
from services.cases.documents.page_jobs import store
from services.cases.lists import export
from tests.support.cases.attachments import Scanner
from tests.support.cases.driver import Driver
from tests.support.cases.offers import EDITOR, ITEM, LAST_DAY, OfferDriver, Person
from tests.support.checks.sql_counter import counting
from tests.support.factories.city_workbooks import SHEETS, workbook
from tests.support.factories.encryption_keys import FILE_KEYS
from tests.support.factories.id_numbers import new_id_number
from tests.support.factories.sample_files import PDF
from tests.support.gateway.fakes import make_gateway_client, web_session
from tests.support.gateway.item_editing import ReplicaRpc
from tests.support.gateway.page_jobs import browsing_jobs, coming_from
from tests.support.servers import seaweedfs

pytestmark = pytest.mark.slow

UPLOAD = f"/department/offers/new/{ITEM}"
BLANKS = "/department/blank-forms"
WORKBOOK = "/operator/city/workbook"
REPORT = {"status": "running", "stage": "reading", "done": 0, "total": 0, "sealed": ""}


@pytest.fixture(scope="module")
def city(cases_database):
    city = OfferDriver(cases_database)
    city.publish_subsidy(ITEM)
    return city


@pytest.fixture
def editor():
    return replace(EDITOR, subject=str(uuid.uuid4()))


def open_gateway(city, actor, **answers):
    session = web_session(roles=list(actor.roles), department=actor.department, sub=actor.subject)
    rpc = ReplicaRpc(city.replica, {"identity.get_web_session": session, "identity.get_listed_accounts": {}})
    del rpc.answers["cases.list_page_jobs"], rpc.answers["cases.get_case_row_count"]
    rpc.answers |= answers
    client = make_gateway_client(rpc)
    client.cookies.set("onehall_web", "w-1")
    return client


@pytest.fixture
def browser(city, editor):
    with browsing_jobs(open_gateway(city, editor)) as browser:
        yield browser


@pytest.fixture
def download(city):
    return f"/department/offers/{city.upload(Person(city), Person(city))}/export.xlsx"


def fill_list(*numbers):
    sheet = "姓名,身份证号,补贴金额\n" + "".join(f"陈大山,{number},600\n" for number in numbers)
    return {"data": {"title": "陈家村", "last_day": LAST_DAY}, "files": {"file": ("list.csv", sheet.encode())}}


def id_of(url):
    return url.rpartition("/")[2]


def has_file(browser, url):
    return browser.client.state.files.store.has_file(id_of(url))


def list_states(browser, place):
    return re.findall(r">\s*(Saved|Needs your attention)\s*<", browser.get(place).text)


def test_quick_work_is_one_step(browser, download, monkeypatch):
    monkeypatch.setattr(runner, "QUICK_SECONDS", 3_600)
    assert load_workbook(io.BytesIO(browser.get(download).content)).worksheets[1].max_row == 3
    saved = browser.request("POST", UPLOAD, **fill_list(new_id_number()))
    assert saved.headers["location"].startswith("/department/offers/")
    assert "/work/jobs/" not in browser.get("/department/offers").text


def test_another_client_than_a_browser_waits_for_its_file(browser, download):
    assert browser.get(download, headers={}).content.startswith(b"PK")


def test_an_upload_shows_its_progress_and_is_found_again_at_another_gateway(city, editor, browser, monkeypatch):
    monkeypatch.setattr(upload, "BATCH_SIZE", 2)
    browser.hold_at("cases.save_offer_rows", 2)
    url = browser.begin("POST", UPLOAD, **fill_list(*(new_id_number() for _ in range(5))))
    assert "Saving" in browser.wait_for_progress(url, 2, 5)
    other = open_gateway(city, editor)
    for place in (UPLOAD, "/department/offers"):
        assert f'href="{url}"' in other.get(place).text
    browser.finish()
    assert "Saved" in browser.get(UPLOAD).text
    offer_list = id_of(other.get(url).headers["location"])
    assert city.read(offer_list)["row_count"] == 5
    assert "陈家村" not in str(city.sql("SELECT * FROM page_jobs"))


def test_a_repeated_upload_joins_its_running_job(city, editor, browser):
    sent = fill_list(new_id_number())
    browser.hold_at("cases.save_offer_rows", 1)
    url = browser.begin("POST", UPLOAD, **sent)
    assert browser.begin("POST", UPLOAD, **sent) == url
    assert len(browser.client.state.jobs) == 1
    other_file = browser.begin("POST", UPLOAD, **fill_list(new_id_number()))
    other_title = browser.begin("POST", UPLOAD, **sent | {"data": {"title": "李家村", "last_day": LAST_DAY}})
    assert len({url, other_file, other_title}) == 3
    browser.finish()
    assert list_states(browser, UPLOAD) == ["Saved"] * 3


def test_only_a_running_job_of_the_same_person_is_joined(cases_database, editor):
    city = Driver(cases_database)
    begin = partial(city.call, "begin_page_job", "/", REPORT, "digest")
    job = begin(actor=editor)["id"]
    assert begin(actor=replace(editor, subject="colleague"))["is_new"]
    assert begin(actor=editor) == {"id": job, "is_new": False}
    city.call("report_page_job", job, REPORT | {"status": "done"}, actor=editor)
    assert begin(actor=editor)["is_new"]
    assert begin(actor=editor, at=city.now + 2 * store.MAX_SILENCE)["is_new"]


def test_quick_work_keeps_its_outcome_for_a_second_click(browser, monkeypatch):
    async def click_twice():
        return await asyncio.gather(*(browser.send("POST", UPLOAD, **sent) for _ in range(2)))

    monkeypatch.setattr(runner, "QUICK_SECONDS", 3_600)
    sent = fill_list(new_id_number())
    [url] = {response.headers["location"] for response in browser.run(click_twice())}
    browser.finish()
    assert browser.get(url).headers["location"].startswith("/department/offers/")
    assert list_states(browser, UPLOAD) == ["Saved"]


def test_other_languages_of_a_stored_page_lead_to_its_form(browser):
    url = browser.begin("POST", UPLOAD, data={"title": "陈家村"}, files={"file": ("list.xlsx", b"\0")})
    browser.finish()
    links = re.findall(r'(?:href|formaction)="([^"]*)\?(?:lang|text-size)=', browser.get(url).text)
    assert set(links) == {UPLOAD}


def test_the_errors_of_an_upload_are_its_outcome_and_are_stored_encrypted(browser):
    url = browser.begin("POST", UPLOAD, **fill_list("123"))
    browser.finish()
    shown = browser.get(url)
    assert (shown.status_code, shown.headers["cache-control"]) == (422, "no-store")
    assert "陈家村" in shown.text
    assert "Needs your attention" in browser.get(UPLOAD).text
    [stored] = [found for found in browser.client.state.files.store.list_objects() if found.file_id == id_of(url)]
    assert stored.key_id
    assert browser.get(f"{url}/file").status_code == 404


def test_only_whoever_began_a_download_gets_it_and_only_with_the_same_rights(city, editor, browser, download):
    url = browser.begin("GET", download)
    assert browser.get(f"{url}/file").status_code == 404
    browser.finish()
    assert f'href="{url}"' in browser.get(download.removesuffix("/export.xlsx")).text
    assert f'href="{url}/file"' in browser.get(url).text
    file = browser.get(f"{url}/file")
    assert file.headers["content-disposition"].startswith('attachment; filename="offers-')
    assert load_workbook(io.BytesIO(file.content)).worksheets[1].max_row == 3
    for changes in ({"subject": "colleague"}, {"roles": ()}, {"roles": ("officer",)}, {"department": "police"}):
        other = open_gateway(city, replace(editor, **changes))
        assert [other.get(url).status_code, other.get(f"{url}/file").status_code] == [404, 404]
        assert url not in other.get("/department/offers").text


@pytest.mark.long
def test_a_job_keeps_its_file_in_an_object_store(browser, download):
    with seaweedfs.serving("files") as endpoint_url:
        server = {"endpoint_url": endpoint_url, "region_name": "us-east-1"}
        options = {"key": seaweedfs.KEY, "secret": seaweedfs.SECRET, "client_kwargs": server}
        browser.client.state.files.store = FileStore("s3://files/attachments", options, keys=FILE_KEYS)
        url = browser.begin("GET", download)
        browser.finish()
        assert has_file(browser, url)
        assert load_workbook(io.BytesIO(browser.get(f"{url}/file").content)).worksheets[1].max_row == 3

        browser.hold_at("cases.get_offer_export", 1)
        url = browser.begin("GET", download)
        browser.wait_for_progress(url, 0, 2)
        browser.stop_gateway()
        assert not has_file(browser, url)


def test_the_tables_of_cases_count_their_rows(city, editor, browser, monkeypatch):
    people = [Person(city) for _ in range(3)]
    city.offer(*people)
    for person in people:
        person.file()
    monkeypatch.setattr(export, "PAGE_SIZE", 2)
    browser.hold_at("cases.list_case_rows", 2)
    url = browser.begin("GET", "/cases/export.xlsx")
    browser.wait_for_progress(url, 2, 3)
    assert f'href="{url}"' in browser.get("/cases/export").text
    browser.finish()
    assert load_workbook(io.BytesIO(browser.get(f"{url}/file").content)).active.max_row == 4


def test_the_way_back_keeps_the_filters(browser):
    url = browser.begin("GET", "/cases/export.xlsx?status=closed")
    browser.finish()
    assert 'href="/cases/export?status=closed"' in browser.get(url).text
    assert browser.request("POST", url).headers["location"] == "/cases/export?status=closed"


def test_the_table_of_granted_cases_counts_its_cases(city, editor):
    answers = {
        "cases.list_granted_cases": {"item_name": {"zh-Hans": "取暖补贴"}, "numbers": ["1"] * 150},
        "cases.list_granted_rows": {"rows": [], "withheld": []},
    }
    with browsing_jobs(open_gateway(city, editor, **answers)) as browser:
        browser.hold_at("cases.list_granted_rows", 2)
        url = browser.begin("GET", f"/work/granted/export.xlsx?item={ITEM}&from=2026-01-01&until=2026-01-31")
        assert "2026-01-31" in browser.wait_for_progress(url, 100, 150)
        browser.finish()
        assert browser.get(f"{url}/file").content.startswith(b"PK")


def test_blanks_count_the_forms_that_get_them(city, editor):
    form = {"item_name": "养蜂登记", "department": "civil-affairs", "document": "form", "name": "养蜂登记申请表"}
    answers = {
        "cases.get_service_forms": lambda *_: [form | {"item": code, "kinds": []} for code in "abc"],
        "cases.begin_blank_form": lambda *_: {
            "id": str(uuid.uuid4()),
            "extension": "pdf",
            "types": ["pdf"],
            "most_bytes": 10**6,
        },
        "cases.attach_blank_form": None,
    }
    client = open_gateway(city, editor, **answers)
    client.state.files.checker = Checker(client.state.rpc, client.state.files.store, Scanner())
    with browsing_jobs(client) as browser:
        browser.hold_at("cases.attach_blank_form", 3)
        url = browser.begin("POST", BLANKS, files={"files": ("养蜂登记申请表.pdf", PDF)})
        browser.wait_for_progress(url, 2, 3)
        assert f'href="{url}"' in browser.get(BLANKS).text
        browser.finish()
        assert "added to: 养蜂登记" in browser.get(url).text
        assert list_states(browser, BLANKS) == ["Saved"]
        browser.begin("POST", BLANKS, files=[("files", ("养蜂登记申请表.pdf", PDF)), ("files", ("别的.pdf", PDF))])
        browser.finish()
        assert list_states(browser, BLANKS) == ["Needs your attention", "Saved"]


def test_a_restart_interrupts_a_download_which_can_be_repeated(browser, download):
    browser.hold_at("cases.get_offer_export", 1)
    url = browser.begin("GET", download)
    browser.wait_for_progress(url, 0, 2)
    browser.stop_gateway()
    shown = browser.get(url)
    assert "was interrupted" in shown.text
    assert f'href="{download}"' in shown.text
    assert "refresh" not in shown.headers
    assert not has_file(browser, url)


def test_a_download_that_fails_halfway_gives_no_part_of_its_file(city, editor):
    with browsing_jobs(open_gateway(city, editor, **{"cases.list_case_rows": ServiceUnavailable("cases")})) as browser:
        url = browser.begin("GET", "/cases/export.csv")
        browser.finish()
        assert "was interrupted" in browser.get(url).text
        assert browser.get(f"{url}/file").status_code == 404
        assert not has_file(browser, url)


def test_cancelling_ends_the_work(browser, download):
    browser.hold_at("cases.get_offer_export", 1)
    url = browser.begin("GET", download)
    browser.wait_for_progress(url, 0, 2)
    assert browser.request("POST", url).headers["location"] == download.removesuffix("/export.xlsx")
    browser.wait_for_end()
    assert browser.get(url).status_code == 404
    assert not has_file(browser, url)


def test_the_work_ends_with_the_access_under_which_it_began(city, editor, browser, download, monkeypatch):
    async def has_ended(_):
        return False

    browser.hold_at("cases.get_offer_export", 1)
    url = browser.begin("GET", download)
    browser.wait_for_progress(url, 0, 2)
    monkeypatch.setattr(browser.client.state.tokens, "is_in_force", has_ended)
    browser.wait_for_end()
    assert city.call("get_page_job", id_of(url), actor=editor)["status"] == "interrupted"


def test_the_job_of_a_killed_gateway_is_interrupted_and_then_expires(cases_database, editor):
    city = Driver(cases_database)
    job = city.call("begin_page_job", "/", REPORT, actor=editor)["id"]
    assert city.call("get_page_job", job, actor=editor)["status"] == "running"
    assert job not in city.call("take_unwanted", actor=SYSTEM)
    assert city.call("get_page_job", job, actor=editor, at=city.now + 2 * store.MAX_SILENCE)["status"] == "interrupted"
    later = city.now + timedelta(hours=KEPT_HOURS)
    with pytest.raises(NotFound):
        city.call("get_page_job", job, actor=editor, at=later)
    assert job in city.call("take_unwanted", actor=SYSTEM, at=later)
    city.call("forget_attachments", [job], actor=SYSTEM)
    assert not city.sql("SELECT id FROM page_jobs WHERE CAST(id AS text) = :id", id=job)


def test_only_staff_have_jobs_and_keep_the_running_and_the_newest(city, editor):
    for roles in ((), ("leader",)):
        with pytest.raises(NotPermitted):
            city.call("begin_page_job", "/", REPORT, actor=Actor("ann", "web", roles=roles))
    running = city.call("begin_page_job", "/", REPORT, actor=editor)["id"]
    ended = []
    for _ in range(MAX_KEPT + 1):
        ended.append(city.call("begin_page_job", "/", REPORT, actor=editor)["id"])
        city.call("report_page_job", ended[-1], REPORT | {"status": "done"}, actor=editor)
    assert [job["id"] for job in city.call("list_page_jobs", "/", actor=editor)] == [*ended[:0:-1], running]


def test_the_list_of_jobs_needs_no_statement_per_job(cases_database, city, editor):
    counts = []
    for jobs in (1, 2, 3):
        city.call("begin_page_job", "/", REPORT, actor=editor)
        with counting(cases_database) as statements:
            assert len(city.call("list_page_jobs", "/", actor=editor)) == jobs
        counts.append(len(statements))
    assert 0 < counts[2] == counts[1] <= counts[0]


def test_the_workbook_of_a_city_is_checked_and_saved_in_jobs(city):
    added = {"row": 0, "username": "chen", "name": "陈静", "change": "added", "fields": [], "invitation": "print"}
    result = {"differences": [added] * 3, "errors": [], "notes": [], "missing": 0, "post_changes": []}
    remaining = iter((3, 3, 1, 0))
    source = {"revision": 3, "source": "database", "directory": empty_directory(), "site": {}}
    answers = {
        "cases.get_city_source": source,
        "cases.change_directory": {"revision": 3, "differences": [], "errors": []},
        "identity.get_in_use": {"departments": [], "halls": []},
        "identity.import_staff": lambda *_: result | {"remaining": next(remaining)},
    }
    files = {"workbook": ("city.xlsx", workbook(**SHEETS))}
    with browsing_jobs(open_gateway(city, Actor("olga", "web", roles=("operator",)), **answers)) as browser:
        check = browser.begin("POST", WORKBOOK, files=files)
        browser.finish()
        [sealed] = re.findall(r'name="sealed" value="([^"]+)"', browser.get(check).text)
        browser.hold_at("identity.import_staff", 3)
        url = browser.begin("POST", f"{WORKBOOK}/import", files={"sealed": (None, sealed)}, headers=coming_from(check))
        assert browser.begin("POST", f"{WORKBOOK}/import", files={"sealed": (None, sealed)}) == url
        assert browser.get(check).status_code == 404, "the preview would still say that nothing is saved"
        browser.wait_for_progress(url, 2, 3)
        for place in (WORKBOOK, "/operator/city"):
            assert f'href="{url}"' in browser.get(place).text
        browser.finish()
        assert browser.get(url).headers["location"] == f"{WORKBOOK}?done=invited"

        browser.client.state.rpc.answers["identity.import_staff"] = SignInTooOld()
        url = browser.begin("POST", WORKBOOK, files=files)
        browser.finish()
        assert "Interrupted" in browser.get(WORKBOOK).text
        shown = browser.get(url).text
        assert "sign-in is too old" in shown
        assert "fresh=true" in shown
