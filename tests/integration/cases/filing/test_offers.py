"""A department lists who is entitled, a second officer approves, and each row is granted once."""

import io
import json
import re
import uuid
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from datetime import date, timedelta
from threading import Barrier

import pytest
import xlsxwriter
from openpyxl import Workbook, load_workbook
from openpyxl.comments import Comment
from openpyxl.styles import PatternFill
from pydantic import SecretStr
from sqlalchemy import text

from chassis.db import job_scheduler
from chassis.formats.spreadsheets.table_reader import tables
from chassis.util import clock
from onehall.contracts.actors import Mandate
from onehall.contracts.errors import SIGNATURE, ActionNotAllowed, InvalidInput, NotFound, NotPermitted
from services.cases import account_erasure, account_merge
from services.cases.catalogue.cache import load as load_catalogue
from services.cases.catalogue.validation import joint_items
from services.cases.core.encryption import ciphers_of
from services.cases.core.holdings.index import backfill_holders
from services.cases.core.offers import store
from services.cases.item_editing.offer_lists import jobs, upload
from tests.support.cases.city import Replica
from tests.support.cases.damage import damaged_form
from tests.support.cases.grounds import list_sources, stored_as_unconfirmed
from tests.support.cases.offers import (
    AMOUNT,
    AT_COUNTER,
    CARD,
    EDITOR,
    ITEM,
    OFFICER,
    SUPERVISOR,
    OfferDriver,
    Person,
    continue_with,
    keep_all,
    open_pages,
    post_list,
)
from tests.support.cases.signing_rules import no_rules_left, set_rule  # noqa: F401
from tests.support.cases.transactions import SHIPPED
from tests.support.checks.sql_counter import counting
from tests.support.factories.city_workbooks import saved, workbook
from tests.support.factories.encryption_keys import CIPHERS, KEY
from tests.support.factories.id_numbers import new_credit_code, new_id_number


@pytest.fixture(scope="module")
def city(cases_database):
    city = OfferDriver(cases_database)
    city.publish_subsidy(ITEM)
    return city


def read_workbook(response):
    return [[cells for _, cells in table.rows] for table in tables(response.raise_for_status().content)]


def test_a_sheet_is_uploaded_approved_confirmed_and_downloaded(city):
    ann = Person(city)
    editor = open_pages(city, EDITOR)
    officer = open_pages(city, OFFICER)
    [[headings]] = read_workbook(editor.get(f"/department/offers/new/{ITEM}/blank.xlsx"))
    rows = [["", "", "陈大山", ann.row["number"], "1,200.55"], ["青山公司", new_credit_code(), "", "", 300]]
    content = workbook(名单=[headings, *rows])
    url = post_list(editor, content).headers["Location"]
    assert post_list(editor, content).headers["Location"] == url
    assert url in officer.get("/department/offers").text
    assert "1500.55" in officer.get(url).text.replace(",", "")
    assert editor.post(url).status_code == 409
    assert ann.offers() == []
    assert officer.post(url).status_code == 303

    begun = ann.call("begin_for_offer", ITEM, ann.account)
    assert not begun["is_complete"]
    ann.call("save_draft", begun["draft"], ITEM, {"card": CARD}, None)
    assert ann.call("begin_for_offer", ITEM, ann.account) == begun | {"is_complete": True}
    assert ann.call("get_draft", begun["draft"])["item"]["list_offer"]["listed"][0]["value"] == "1200.55"
    assert ann.todos() == ["offer"]
    case = ann.file(begun["draft"])
    assert case["decision"] == "approved"
    assert ann.todos() == ann.offers() == []

    assert "青山公司" in editor.post(f"{url}/cancel/3").text
    editor.post(f"{url}/cancel/3", data={"sure": "yes"})
    assert editor.post(f"{url}/cancel/2", data={"sure": "yes"}).status_code == 409
    [[_, granted], [_, other]] = read_workbook(editor.get(f"{url}/export.xlsx"))
    assert {ann.row["number"], "1200.55", CARD, case["number"]} <= set(granted)
    assert {"青山公司", "已取消"} <= set(other)
    assert city.sql("SELECT 1 FROM outbox WHERE body LIKE :like", like=f"%{EDITOR.subject}%{case['number']}%")


def test_the_uploader_decides_doubts_without_the_file_and_the_approver_sees_how_it_was_read(city):
    ann, hidden, unpaid = Person(city), Person(city), Person(city)
    book = Workbook()
    book.active.append(["姓名", "身份证号", "补贴金额", "实发金额"])
    for person, paid in ((ann, 400), (hidden, 400), (unpaid, 0)):
        book.active.append(["陈大山", person.row["number"], 600, paid])
    book.active.row_dimensions[3].hidden = True
    editor = open_pages(city, EDITOR)
    before = city.sql("SELECT id FROM offer_lists")
    choices = {"choice.0.column.amount": "D", "choice.0.hidden": "leave-out"}
    asked = post_list(editor, saved(book), **choices)
    assert all(f'name="{name}"' in asked.text for name in choices)
    assert "请选择不超过" in continue_with(open_pages(city, SUPERVISOR), asked, **choices).text
    asked = continue_with(editor, asked, last_day="2020-01-01", **choices)
    assert "两年内" in asked.text
    assert city.sql("SELECT id FROM offer_lists") == before

    url = continue_with(editor, asked, **keep_all(asked)).headers["Location"]
    officer = open_pages(city, OFFICER)
    shown = re.sub("<[^>]+>", "", officer.get(url).text)
    for part in ("D列“实发金额” → 补贴金额 · 单位：元", "被隐藏或筛选掉 · 第3行", "金额为0 · 第4行", "不读取这些行"):
        assert part in shown
    officer.post(url)
    assert [person.offers() for person in (ann, hidden, unpaid)] == [["400.00"], [], []]


def post_with_remarks(editor, remarks):
    rows = [
        ["甲", new_id_number(date(1940, 1, 1) + timedelta(days=at)), 600, remark] for at, remark in enumerate(remarks)
    ]
    return post_list(editor, workbook(名单=[["姓名", "身份证号", "补贴金额", "备注"], *rows]))


@pytest.mark.parametrize("end", ["approved", "cancelled", "expired"])
def test_both_officers_see_the_unread_cells_which_are_kept_only_for_the_review(city, end):
    editor = open_pages(city, EDITOR)
    officer = open_pages(city, OFFICER)
    asked = post_with_remarks(editor, ["", "病故", "<b>代领13800138000"])
    assert " checked" not in asked.text
    assert "请选择“全部保留”" in continue_with(editor, asked).text
    (section,) = keep_all(asked)
    url = continue_with(editor, asked, **{section: "leave-out", f"{section}-value": "0"}).headers["Location"]
    offer_list = url.rpartition("/")[2]
    assert [row["line"] for row in city.read(offer_list)["rows"]] == [2, 4]
    for page in (asked, officer.get(url)):
        assert all(part in page.text for part in ("病故", "&lt;b&gt;代领***********"))
    stored = "SELECT 1 FROM offer_unread_cells WHERE list = :list AND position(:plain IN content) = 0"
    assert city.sql(stored, list=offer_list, plain="病故".encode())

    if end == "expired":
        for days in (2, 33):
            while city.run_jobs(jobs.CLEAN_UP, jobs.clean_up, timedelta(days=days)):
                pass
    else:
        officer.post(url if end == "approved" else f"{url}/cancel", data={"sure": "yes"})
    assert not city.sql("SELECT 1 FROM offer_unread_cells WHERE list = :list", list=offer_list)


def test_both_officers_see_comments_and_colours(city):
    rows = [["甲", new_id_number(date(1940, 1, day)), 600] for day in (1, 2)]
    book = load_workbook(io.BytesIO(workbook(名单=[["姓名", "身份证号", "补贴金额"], *rows])))
    book.active["A2"].comment = Comment("<b>已去世", "村委")
    book.active["B3"].fill = PatternFill("solid", fgColor="FF0000")
    content = io.BytesIO()
    book.save(content)
    editor = open_pages(city, EDITOR)
    asked = post_list(editor, content.getvalue())
    url = continue_with(editor, asked, **keep_all(asked)).headers["Location"]
    for page in (asked, open_pages(city, OFFICER).get(url)):
        for part in ("批注 · A列“姓名”", "&lt;b&gt;已去世", "红色底色（B列）", "未标颜色"):
            assert part in page.text


def test_both_officers_see_text_boxes_and_are_told_of_shapes(city):
    content = io.BytesIO()
    with xlsxwriter.Workbook(content, {"in_memory": True}) as book:
        sheet = book.add_worksheet()
        sheet.write_row(0, 0, ["姓名", "身份证号", "补贴金额"])
        sheet.write_row(1, 0, ["甲", new_id_number(date(1940, 2, 1)), 600])
        sheet.insert_textbox("A2", "<b>已去世")
        sheet.insert_textbox("F2", "")
    editor = open_pages(city, EDITOR)
    asked = post_list(editor, content.getvalue())
    url = continue_with(editor, asked, **keep_all(asked)).headers["Location"]
    for page in (asked, open_pages(city, OFFICER).get(url)):
        for part in ("文本框", "&lt;b&gt;已去世", "图片和图形", "请核对原表"):
            assert part in page.text


def test_a_long_column_is_paged_for_both_officers(city):
    editor = open_pages(city, EDITOR)
    first = post_with_remarks(editor, [f"东街{number}号" for number in range(502)])
    (section,) = keep_all(first)
    second = continue_with(editor, first, **{section: "leave-out", f"{section}-value": list(map(str, range(500)))})
    assert "东街501号" in second.text
    assert continue_with(editor, second, revisit="1").text.count(" checked") == 501
    url = continue_with(editor, second, **keep_all(second)).headers["Location"]
    assert city.read(url.rpartition("/")[2])["row_count"] == 2
    officer = open_pages(city, OFFICER)
    assert f"{url}?page=2" in officer.get(url).text
    assert "东街501号" in officer.get(f"{url}?page=2").text


def test_an_amount_of_zero_is_refused_and_goes_to_an_officer_if_it_was_saved_before(city, monkeypatch):
    ann = Person(city, amount="0.00")
    with pytest.raises(InvalidInput):
        city.upload(ann)
    monkeypatch.setattr(upload, "grants_nothing", lambda *_: False)
    offer_list = city.upload(ann)
    assert "无法查明这份名单的表格" in open_pages(city, OFFICER).get(f"/department/offers/{offer_list}").text
    city.call("approve_offer_list", offer_list, None, actor=OFFICER)
    assert city.case_file(ann.file())["referral_reasons"] == ["offer-zero"]


def test_a_list_with_errors_names_each_line_and_saves_nothing(city):
    editor = open_pages(city, EDITOR)
    before = city.sql("SELECT id FROM offer_lists")
    rows = [["甲", new_id_number(), amount] for amount in ("600", "很多", "-5", "", "1.234")]
    page = post_list(editor, [*rows, ["", new_id_number(), 1], rows[0], ["乙", 5.11602199001011e17, 1]])
    assert page.status_code == 422
    assert all(part in page.text for part in ("列出的7行", "与第2行重复", "舍入", "第9行"))
    assert "两年内" in post_list(editor, rows[:1], last_day="2020-02-30").text
    assert post_list(editor, b"PK\x03\x04").status_code == 422
    ann = Person(city)
    with pytest.raises(InvalidInput):
        city.upload(ann, ann)
    assert city.sql("SELECT id FROM offer_lists") == before


@pytest.mark.long
def test_the_largest_list_is_saved_and_one_more_row_is_refused(city):
    editor = open_pages(city, EDITOR)
    rows = [["陈大山", new_id_number(date(1940, 1, 1) + timedelta(days=day)), 600] for day in range(20_001)]
    assert "名单超过" in post_list(editor, rows).text
    url = post_list(editor, rows[1:]).headers["Location"]
    assert city.read(url.rpartition("/")[2])["totals"][0]["value"] == "12000000.00"
    assert editor.post(url).status_code == 409
    assert len(read_workbook(editor.get(f"{url}/export.xlsx"))[1]) == 20_001
    again = post_list(editor, rows[1:], title="重复").headers["Location"]
    review = city.call("get_offer_list_review", again.rpartition("/")[2], actor=OFFICER)
    assert len(review["overlaps"][0]["lines"]) == 20_000
    assert (review["earlier"], review["names"]["not-compared"]) == ([], 20_000)


def test_only_an_uninvolved_officer_of_the_department_approves_a_whole_list(city):
    ann = Person(city)
    offer_list = city.upload(ann)
    for actor, account, error in (
        (EDITOR, None, ActionNotAllowed),
        (OFFICER, ann.account, ActionNotAllowed),
        (replace(OFFICER, represents=(ann.actor.subject,)), None, ActionNotAllowed),
        (replace(OFFICER, department="market-regulation"), None, NotFound),
        (ann.actor, None, NotPermitted),
    ):
        with pytest.raises(error):
            city.call("approve_offer_list", offer_list, account, actor=actor)
    with pytest.raises(NotFound):
        city.offer(ann, row_count=2)
    assert ann.todos() == ann.offers() == ann.call("get_own_offers") == []


def test_the_reviewer_sees_the_overlap_and_the_second_of_two_lists_goes_to_an_officer(city):
    ann = Person(city)
    city.offer(ann, title="去年")
    ann.row["granted"] = {"amount": "50"}
    second = city.offer(Person(city), ann, Person(city))
    city.call("cancel_offer", second, 4, actor=EDITOR)
    found = city.read(second)
    assert city.check(second)["overlaps"] == [{"title": "去年", "lines": [3]}]
    assert found["totals"][0]["value"] == "650.00"
    for decision, left in (("approved", ["50.00"]), (None, [])):
        assert ann.file()["decision"] == decision
        assert ann.offers() == left
    assert "offer-used" in city.case_file(ann.file())["referral_reasons"]


def test_the_grounds_name_the_list_and_its_approver_and_the_download_names_statements(city):
    ann = Person(city)
    city.call("save_own_name", "欧阳", actor=OFFICER)
    offer_list = city.offer(ann)
    case = ann.file()
    assert list_sources(city, case["number"])["amount"] == "list"
    grounds = city.call("get_case_file", case["number"], actor=EDITOR)["result"]["grounds"]
    assert {"check": "list", "outcome": "passed"} in grounds["checks"]
    assert (grounds["list_row"]["line"], grounds["list_row"]["approved_by"]["name"]) == (2, "欧阳")
    [[headings, row], _] = read_workbook(open_pages(city, EDITOR).get(f"/department/offers/{offer_list}/export.xlsx"))
    assert (headings[-1], row[-1]) == ("申请人自述、未经核验的内容", "银行卡号")


def test_a_page_and_a_download_cost_no_statement_for_a_row(city):
    costs = []
    for size in (1, 1, 4):
        people = [Person(city) for _ in range(size)]
        offer_list = city.offer(*people)
        for person in people:
            person.file()
        again = city.upload(*people)
        with counting(city.database) as statements:
            city.read(offer_list)
            city.check(again)
            city.call("get_offer_export", offer_list, actor=EDITOR)
        costs.append(
            len([statement for statement in statements if "revision" not in statement and "city_" not in statement])
        )
    assert costs[1] == costs[2]


def test_messages_go_in_paced_batches_and_a_killed_process_loses_or_doubles_none(city):
    people = [Person(city) for _ in range(2 * jobs.MESSAGES_AT_ONCE + 1)]
    subjects = sorted(person.actor.subject for person in people)
    city.offer(*people)

    def list_notified():
        bodies = city.sql("SELECT body FROM outbox WHERE routing_key LIKE 'offer.made%'")
        return sorted(filter(subjects.__contains__, (json.loads(body)["data"]["applicant"] for body in bodies)))

    def die_before_commit(tx, due):
        jobs.announce(tx, due)
        tx.session.execute(text("SELECT 1"))
        raise SystemExit

    city.run_jobs(jobs.ANNOUNCE, jobs.announce, timedelta(0))
    with pytest.raises(SystemExit):
        city.run_jobs(jobs.ANNOUNCE, die_before_commit, jobs.PAUSE)
    assert len(list_notified()) == jobs.MESSAGES_AT_ONCE
    for turn in range(1, 5):
        city.run_jobs(jobs.ANNOUNCE, jobs.announce, turn * jobs.PAUSE)
    assert list_notified() == subjects


def test_two_handlers_who_confirm_at_once_get_one_grant(city):
    code = new_credit_code()
    handlers = [Person(city).act_for(code) for _ in range(2)]
    offer_list = city.offer(handlers[0])
    drafts = [handler.begin() for handler in handlers]
    barrier = Barrier(2)

    def confirm(handler, draft):
        barrier.wait()
        return handler.file(draft)

    with city.replica.as_this_process(), ThreadPoolExecutor(2) as pool:
        filed = list(pool.map(confirm, handlers, drafts))
    assert sorted(city.case_file(case)["referral_reasons"] for case in filed) == [[], ["paid-before", "offer-used"]]
    assert city.read(offer_list)["counts"] == {"granted": 1}


def test_a_company_has_neither_its_handlers_offer_nor_shows_its_own_beyond_their_rights(city):
    ann = Person(city)
    city.offer(ann)
    own = ann.actor
    assert ann.act_for(new_credit_code()).offers() == []
    city.offer(ann)
    assert ann.offers() == ["600.00"]
    company = ann.actor.subject
    for actor, items, counts in ((own, [], {company: 1}), (own, ["other"], {}), (replace(own, acr=2), [], {})):
        assert city.call("get_task_counts", [{"company": company, "items": items}], actor=actor) == counts
    ann.actor = replace(ann.actor, mandate=Mandate(items=("other",)))
    assert ann.offers() == ann.todos() == []


def test_a_merge_or_a_new_account_neither_loses_nor_doubles_an_offer(city):
    ann = Person(city)
    city.offer(ann)
    merged = str(uuid.uuid4())
    city.run(
        account_merge.merge_again, job_scheduler.Due(ann.actor.subject, clock.now(), {"account": merged, "cases": []})
    )
    ann.actor = replace(ann.actor, subject=merged)
    assert ann.todos() == ["offer"]
    assert ann.file()["decision"] == "approved"
    city.run(account_erasure.erase_account, merged)
    assert not city.sql("SELECT 1 FROM offers WHERE account = :account", account=merged)
    ann.actor = replace(ann.actor, subject=str(uuid.uuid4()))
    assert city.case_file(ann.file())["referral_reasons"] == ["paid-before", "offer-used"]


def test_a_key_rotation_neither_loses_nor_doubles_an_offer(city):
    new_key = "B" * 43
    keys = {"cases_key": SecretStr(new_key), "other_cases_key": SecretStr(KEY)}
    rotating = OfferDriver(city.database, replica=Replica(city.database, base_url="http://localhost:8000", **keys))
    ann = Person(rotating)
    bob = Person(rotating)
    offer_list = city.offer(ann, bob)
    assert rotating.check(offer_list)["overlaps"] is None
    assert ann.file()["decision"] == "approved"
    assert store.rehash(city.database, ciphers_of(new_key, KEY))
    assert rotating.check(offer_list)["overlaps"] == []
    assert (ann.offers(), bob.offers()) == ([], ["600.00"])
    bob.city = city
    assert bob.offers() == []
    store.rehash(city.database, CIPHERS)
    assert city.check(offer_list)["earlier"] is None
    waiting = bob.file()
    assert city.case_file(waiting)["referral_reasons"] == ["history-unknown"]
    city.act(waiting["number"], "withdraw", bob.actor)
    backfill_holders(city.database, city.run(load_catalogue), ciphers_of(KEY, new_key), [CIPHERS.answers.id])
    assert city.check(offer_list)["earlier"] == []
    assert bob.offers() == ["600.00"]


def test_somebody_without_an_account_finds_the_offer_at_a_counter_or_after_registering(city):
    ann = Person(city)
    bob = Person(city)
    city.offer(ann, bob, is_matched=False)
    ann.actor = replace(ann.actor, **AT_COUNTER)
    assert ann.offers() == ["600.00"]
    assert [todo["next"] for todo in ann.call("get_counter")] == ["offer"]
    assert ann.file()["decision"] == "approved"
    assert bob.call("get_overview", None)["has_offer_lists"]
    assert bob.call("get_start", ITEM, bob.account)["item"]["list_offer"]["title"] == "冬季"
    assert bob.todos() == ["offer"]


@pytest.mark.parametrize(
    ("actor", "account"),
    [
        pytest.param({"acr": 2}, {}, id="level 2"),
        pytest.param({"acr": 2}, {"documents": [], "verification": None}, id="typed number"),
        pytest.param(AT_COUNTER | {"checks": ("code", "registry")}, {}, id="counter without a card"),
        pytest.param({"act": "agent", "mandate": Mandate(item=ITEM)}, {}, id="agent"),
        pytest.param({}, {"name": "陈小山"}, id="other name"),
    ],
)
def test_without_proof_nothing_is_seen_and_the_officer_gets_the_row(city, actor, account):
    ann = Person(city)
    offer_list = city.offer(ann)
    ann.actor = replace(ann.actor, **actor)
    ann.account |= account
    assert ann.offers() == ann.todos() == []
    assert "list_offer" not in ann.call("get_start", ITEM, ann.account)["item"]
    with pytest.raises(NotFound):
        ann.call("begin_for_offer", ITEM, ann.account)
    draft = ann.begin()
    assert "list_offer" not in ann.call("get_draft", draft)["item"]
    case = ann.file(draft)
    assert "list_offer" not in ann.call("get_case_file", case["number"])
    file = city.case_file(case)
    assert "offer-unproved" in file["referral_reasons"]
    assert file["list_offer"]["granted"] == ({} if "name" in account else {"amount": "600.00"})
    city.approve_anyway(case["number"], granted={"amount": "400"}, action="accept_and_approve")
    [row] = city.call("get_offer_export", offer_list, actor=EDITOR)
    assert (row["state"], row["granted"][0]["value"]) == ("granted", "400.00")
    with damaged_form(city, case["number"]):
        [row] = city.call("get_offer_export", offer_list, actor=EDITOR)
    # writing the form has outdated its hashes, so the service's history would be unknown in later tests
    backfill_holders(city.database, city.run(load_catalogue), CIPHERS, [CIPHERS.answers.id])
    assert (row["is_unreadable"], row["granted"]) == (True, [])


def test_a_withdrawal_or_a_strangers_refusal_frees_the_row_and_a_revocation_does_not(city):
    ann = Person(city)
    offer_list = city.offer(ann)
    stranger = Person(city)
    stranger.form = ann.form
    for action, actor in (("withdraw", stranger.actor), ("accept_and_refuse", OFFICER)):
        case = stranger.file()
        assert city.read(offer_list)["counts"] == {"with-officer": 1}
        city.act(case["number"], action, actor)
        assert city.read(offer_list)["counts"] == {"open": 1}
        assert ann.offers() == ["600.00"]
    own = ann.file()
    assert city.case_file(own)["referral_reasons"] == ["refused-before"]
    city.act(own["number"], "accept_and_approve", granted={"amount": "600"})
    city.call("revoke_result", own["number"], "misused", "理由", actor=SUPERVISOR)
    assert "offer-used" in city.case_file(ann.file())["referral_reasons"]
    assert city.read(offer_list)["counts"] == {"revoked": 1}


def file_with_number_of(person):
    stranger = Person(person.city)
    stranger.form = person.form
    return stranger.file()


@pytest.mark.parametrize("is_matched", [True, False])
def test_a_typed_number_keeps_nothing_from_the_listed_person(city, is_matched):
    ann = Person(city)
    offer_list = city.offer(ann, is_matched=is_matched)
    typed = file_with_number_of(ann)
    assert ann.offers() == ["600.00"]
    assert ann.todos() == ["offer"]
    city.run_jobs(jobs.ANNOUNCE, jobs.announce, timedelta(0))
    assert city.sql("SELECT 1 FROM outbox WHERE routing_key ^@ 'offer.made' AND body ~ :who", who=ann.actor.subject)
    assert ann.file()["decision"] == "approved"
    for sent in ({"confirmed": []}, {}):
        with pytest.raises(InvalidInput, match="not-listed"):
            city.act(typed["number"], "accept_and_approve", granted={"amount": "600"}, **sent)
    assert city.read(offer_list)["counts"] == {"granted": 1}


def test_an_officers_approval_uses_the_row_that_another_case_had_held(city):
    ann = Person(city)
    offer_list = city.offer(ann)
    file_with_number_of(ann)
    ann.actor = replace(ann.actor, acr=2)
    own = ann.file()
    city.act(own["number"], "accept_and_approve", granted={"amount": "600"}, confirmed=["not-listed"])
    assert [(row["state"], row["case"]) for row in city.read(offer_list)["rows"]] == [("granted", own["number"])]


def test_a_row_that_is_still_offered_can_be_cancelled_despite_a_typed_number(city):
    ann = Person(city)
    url = f"/department/offers/{city.offer(ann)}"
    file_with_number_of(ann)
    editor = open_pages(city, EDITOR)
    assert f"{url}/cancel/2" in editor.get(url).text
    editor.post(f"{url}/cancel/2", data={"sure": "yes"})
    assert ann.offers() == ann.todos() == []


def test_a_reopened_grant_is_not_offered_again(city):
    ann = Person(city)
    city.offer(ann)
    typed = file_with_number_of(ann)
    city.approve_anyway(typed["number"], granted={"amount": "600"}, action="accept_and_approve")
    city.act(typed["number"], "reopen", SUPERVISOR)
    assert ann.offers() == ann.todos() == []


def test_a_cancelled_list_grants_nothing_and_warns_the_officer_of_a_running_case(city):
    ann = Person(city)
    bob = Person(city)
    offer_list = city.offer(ann, bob)
    bob.actor = replace(bob.actor, acr=2)
    running = bob.file()
    with pytest.raises(NotPermitted):
        city.call("cancel_offer_list", offer_list, actor=OFFICER)
    city.call("cancel_offer_list", offer_list, actor=EDITOR)
    assert ann.todos() == []
    assert city.case_file(ann.file())["referral_reasons"] == ["not-listed"]
    with pytest.raises(InvalidInput, match="not-listed"):
        city.act(running["number"], "accept_and_approve", granted={"amount": "600"}, confirmed=[])


def test_a_row_that_no_longer_fits_the_service_goes_to_an_officer(city):
    city.publish_subsidy("changing")
    ann = Person(city)
    OfferDriver(city.database).offer(ann, item="changing")
    city.publish_subsidy("changing", AMOUNT | {"unit": "万元"})
    ann.city = OfferDriver(city.database)
    file = ann.city.case_file(ann.file(ann.begin("changing")))
    assert (file["referral_reasons"], file["list_offer"]["granted"]) == (["offer-outdated"], {})


def test_a_listed_service_is_no_part_of_a_bundle():
    items = {item.code: item.description for item in SHIPPED.all()}
    items["newborn-insurance"] = items["newborn-insurance"] | {"automatic": {"listed": True}}
    [error] = joint_items.errors_of(items.values())
    assert "offered from a list" in str(error)


def test_an_offer_ends_with_its_last_day_and_unused_rows_go_90_days_later(city):
    ann = Person(city)
    bob = Person(city)
    offer_list = city.offer(ann, bob)
    ann.file()
    city.sql("UPDATE offer_lists SET last_day = current_date - 2 WHERE id = :id RETURNING id", id=offer_list)
    assert bob.offers() == bob.todos() == []
    assert city.case_file(bob.file())["referral_reasons"] == ["not-listed"]
    for days, counts in ((85, {"granted": 1, "open": 1}), (90, {"granted": 1})):
        city.run_jobs(jobs.CLEAN_UP, jobs.clean_up, timedelta(days=days))
        assert city.read(offer_list)["counts"] == counts
    assert not city.sql("SELECT 1 FROM offer_lists WHERE status = 'uploading'")


def test_a_row_whose_warning_nobody_has_confirmed_is_not_on_the_sheet_to_pay(city):
    ann = Person(city)
    city.offer(ann)
    first = ann.file()["number"]
    again = city.offer(ann)
    with stored_as_unconfirmed(f"granted-before:{first}"):
        city.approve_anyway(ann.file()["number"], action="accept_and_approve", granted={"amount": "600"})
    download = open_pages(city, EDITOR).get(f"/department/offers/{again}/export.xlsx")
    [_], [_], [_, row] = read_workbook(download)
    assert first in row[3]


@pytest.mark.attack("officers get around their office's signing rule")
def test_under_a_signing_rule_a_signer_approves_the_list_and_only_referred_cases_are_signed(city):
    set_rule(city.database, signers=[SUPERVISOR])
    ann, bob = Person(city), Person(city)
    offer_list = city.upload(ann)
    url = f"/department/offers/{offer_list}"
    officer = open_pages(city, OFFICER)
    assert "需要由签发人批准" in officer.get(url).text
    assert officer.post(url).status_code == 409
    assert ann.offers() == []

    signer = open_pages(city, SUPERVISOR)
    assert "需要由签发人批准" not in signer.get(url).text
    assert signer.post(url).status_code == 303
    assert ann.file()["decision"] == "approved"
    with pytest.raises(NotPermitted) as refused:
        city.act(bob.file()["number"], "accept_and_refuse")
    assert SIGNATURE in refused.value.args


def test_the_signers_are_asked_to_approve_a_list_but_not_its_uploader(city):
    asked = "SELECT body::jsonb #>> '{data,account}' FROM outbox WHERE body LIKE '%work.offer-list-to-sign%'"
    set_rule(city.database, signers=[SUPERVISOR, EDITOR])
    before = city.sql(asked)

    city.upload(Person(city))

    assert sorted(city.sql(asked)) == sorted([*before, SUPERVISOR.subject])


def test_a_colleague_approves_the_list_of_the_only_signer(city):
    set_rule(city.database, signers=[EDITOR])
    ann = Person(city)
    city.offer(ann)
    assert ann.offers() == ["600.00"]
