"""A correction keeps what was filed, and staff see what it has changed: pages and API, over a real PostgreSQL."""

import re
from datetime import timedelta

import pytest
from sqlalchemy import text

from onehall.contracts.actors import Actor
from onehall.contracts.errors import CorrectionAlreadyRequested
from services.cases import personal_data_export
from services.cases.casework.consultations import commands as consultations
from services.cases.core import store
from services.cases.rules.workflow import actions
from tests.support.cases.served_case import ServedCase
from tests.support.cases.transactions import transaction

ASKS = {
    "场所": {
        "place": "经营地址",
        "remark": {"title": "备注", "optional": True},
        "holders": {"title": "股东", "rows": {"name": "姓名", "amount": {"title": "出资额", "kind": "amount"}}},
        "capital": {"title": "注册资本", "sum": ["holders.amount"]},
    }
}
PHONE = {"telephone": "19900000009"}


class Shop(ServedCase):
    def form(self):
        return self.do(lambda tx: store.load_form(tx, self.number))

    def request(self, *fields):
        self.now += timedelta(minutes=1)
        self.act("request_correction", missing=[{"field": field} for field in fields])

    def correct(self, **answers):
        form = {name: value for name, value in (self.form() | answers).items() if value and name != "capital"}
        self.call("act_on_case", self.number, "correct", None, form, None, "*")

    def correct_as_release_5(self, tx):
        case = store.lock_case(tx.session, self.number)
        procedure = tx.item(case.item, case.item_version).procedure
        store.save_form(tx, self.number, store.load_form(tx, self.number) | {"place": "旧街1号"})
        store.save_change(tx, actions.act(case, tx.actor, "correct", at=tx.now, note=None, procedure=procedure))

    def changes(self):
        return self.api(self.eve, "GET", "answer-changes").json()["items"]

    def since_inspection(self):
        return self.api(self.eve, "GET", "steps").json()["items"][0]["answers_since"]

    def words(self):
        return re.sub(r"<[^>]*>|\s", "", self.page(self.eve).text)


@pytest.fixture
def shop(cases_database):
    shop = Shop(cases_database, asks=ASKS).go_to("notice")
    shop.request("telephone")
    return shop


def test_staff_see_old_and_new_and_that_the_inspection_is_older(shop):
    filed = shop.form()
    shop.correct(**PHONE, place="<b>建设路99号")
    [change] = shop.changes()
    assert (change["before"], change["after"]) == (filed, shop.form())
    assert (sorted(change["changed"]), change["unrequested"]) == (["place", "telephone"], ["place"])
    assert shop.since_inspection() == {"outcome": "changed", "changed": change["changed"]}
    words = shop.words()
    assert f"自行改动经营地址：{filed['place']}→改为&lt;b&gt;建设路99号" in words
    assert "建设路99号自行改动" in words
    assert "早于补正此后有改动" in words
    assert "在此之前已完成的环节：现场" in words


def test_a_correction_that_changes_no_answer_marks_nothing(shop):
    shop.correct()
    shop.request("telephone")
    shop.act("correct", shop.citizen)
    assert (shop.changes(), shop.since_inspection()["outcome"]) == ([], "same")
    assert "改动" not in shop.words()


def test_a_requested_answer_that_comes_back_as_it_was_says_so(shop):
    shop.correct(remark="二楼")
    assert "联系电话（与原来相同）" in shop.words()
    shop.request("telephone")
    shop.correct(**PHONE)
    assert "与原来相同" not in shop.words()


def test_staff_may_ask_again_for_what_was_changed_unasked_and_for_nothing_else(shop):
    shop.correct(place="建设路99号", remark="二楼")
    with pytest.raises(CorrectionAlreadyRequested):
        shop.request("place", "full_name")
    shop.request("place")
    shop.correct(place="梧桐巷5号", remark=None)
    assert [change["unrequested"] for change in shop.changes()] == [["place", "remark"], ["remark"]]
    boxes = re.findall(r'name="missing_field" value="(\w+)"', shop.page(shop.eve).text)
    assert sorted(boxes) == ["place", "remark", "telephone"]


def test_rows_are_compared_by_their_ids_and_a_sum_is_never_unrequested(shop):
    shop.correct(holders=[{"id": "a", "name": "李明", "amount": "1"}, {"id": "b", "name": "王芳", "amount": "2"}])
    shop.request("holders-b-amount")
    shop.correct(holders=[{"id": "b", "name": "王芳", "amount": "5"}])
    change = shop.changes()[-1]
    assert change["unrequested"] == ["holders", "holders-a-name", "holders-a-amount"]
    assert set(change["changed"]) - set(change["unrequested"]) == {"holders-b-amount", "capital"}
    assert "李明→改为（此行已删除）" in shop.words()
    # the second row has moved up, so both rows have had the number 1
    assert "自行改动原股东1：" in shop.words()


def test_what_an_older_release_has_changed_stays_unknown(shop):
    shop.correct(**PHONE)
    shop.request("telephone")
    shop.do(shop.correct_as_release_5)
    known, unknown = shop.changes()
    assert known["after"]["place"] == known["before"]["place"]
    assert {unknown[name] for name in ("changed", "unrequested", "before", "after")} == {None}
    assert shop.since_inspection() == {"outcome": "unknown", "changed": ["telephone"]}
    assert shop.words().count("没有记录") >= 2


def test_versions_are_encrypted_exported_and_hidden_from_strangers(shop):
    shop.correct(**PHONE)
    with shop.database.transaction() as session:
        contents = b"".join(session.scalars(text("SELECT content FROM case_form_versions")))
        assert PHONE["telephone"] not in f"{contents}{store.load_history(transaction(session), shop.number)}"
    [exported] = shop.do(personal_data_export.list_own_cases, None, None)["items"]
    assert exported["answer_changes"] == shop.changes()
    assert shop.api(Actor("nobody", "web"), "GET", "answer-changes").status_code == 404


def test_without_its_key_a_change_still_names_the_answers(shop):
    shop.correct(place="建设路99号")
    with shop.database.transaction() as session:
        # the id is the associated data, so nothing can decrypt the row now
        session.execute(text("UPDATE case_form_versions SET id = gen_random_uuid()"))
    assert "无法读取，请联系运维人员。自行改动经营地址" in shop.words()


def test_saving_the_current_record_again_confirms_it_for_the_new_answers(cases_database):
    shop = Shop(cases_database, asks=ASKS).go_to("inspect")
    shop.record(shop.dan)
    shop.request("telephone")
    shop.correct(**PHONE)
    assert shop.since_inspection()["outcome"] == "changed"
    shop.record(shop.dan)
    assert shop.since_inspection()["outcome"] == "same"


def test_an_opinion_says_so_if_it_is_older_than_a_change(cases_database):
    shop = Shop(cases_database, asks=ASKS).go_to("inspect")
    opinion = shop.do(consultations.ask, shop.number, shop.eve.subject, "可以吗", "2026-03-04", actor=shop.dan)
    shop.do(consultations.give, shop.number, opinion, "同意", actor=shop.eve)
    shop.request("telephone")
    assert "早于补正" not in shop.words()
    shop.correct(place="建设路99号")
    assert "早于补正此后有改动：经营地址同意" in shop.words()
