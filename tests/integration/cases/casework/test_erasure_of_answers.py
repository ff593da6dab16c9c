"""Two officers erase answers of an ended case, and the content of a revoked result. Earlier payments stay findable."""

import json
from datetime import timedelta

import pytest
from sqlalchemy import text

from chassis.domain.for_whom import PERSON_REQUEST
from chassis.domain.text_placeholders import ERASED
from onehall.contracts.actors import Actor
from onehall.contracts.errors import ActionNotAllowed, CorrectionAlreadyRequested, InvalidInput, NotFound
from onehall.contracts.filters import EventFilter, matches
from services.cases.casework import case_actions
from services.cases.core import contact_details
from services.cases.core import store as cases
from services.cases.core.duplicate_claims.commands import backfill_hashes
from services.cases.core.holdings.index import backfill_holders
from services.cases.documents.results import commands as results
from services.cases.encrypted_columns import OF_CASES_KEY
from services.cases.integrations.subscriptions import commands as subscribing
from tests.support.cases.driver import NOW, OFFICER, Driver
from tests.support.cases.erasures import ask, colleague_of, erase, find_key
from tests.support.cases.for_whom import say_for_whom
from tests.support.cases.online_forms import FormDriver
from tests.support.cases.result_drafts import CHINESE, Office, service
from tests.support.cases.served_case import claims_of
from tests.support.checks.case_packages import open_package
from tests.support.factories.id_numbers import new_id_number
from tests.support.gateway.fakes import bearer

STRANGER = "王五"
ASKS = {
    "place": "经营地点",
    "remark": {"title": "备注", "kind": "long-text"},
    "other_number": {"title": "联系人身份证号", "kind": "id-number"},
    "other_phone": {"title": "联系人电话", "kind": "phone"},
    "born_on": {"title": "联系人出生日期", "kind": "date"},
    "helpers": {"title": "帮工", "rows": {"name": "姓名", "number": "证件号码"}},
}
PAID = {"invoice": "发票号码", "account": {"title": "银行账号", "kind": "bank-account"}, "claimed": "金额（元）"}
STALL = {"code": "stall", "name": "摊点证", "form": "certificate", "electronic": True, "effect": "issues"}
STALL |= {"fields": ["full_name", "place", "other_number", "other_phone"], "annex": ["helpers.name"]}
AID = {
    "code": "aid",
    "name": "补助决定",
    "form": "payment",
    "effect": "pays",
    "fields": ["full_name", "id_number", "place"],
}
INVOICES = {
    "invoices": {"title": "票据", "rows": {"number": "票据号码", "shop": "商户"}, "optional": True},
    "invoice_numbers": {"title": "票据号码", "optional": True, "schema": {"x-replaced-by": "invoices"}},
}
REFUND = AID | {"code": "refund", "name": "报销决定", "once_per": "invoice"}
ITEMS = [
    service(
        "refund",
        kind="benefit",
        asks={"情况": ASKS | INVOICES},
        result=REFUND,
        counts_once=[{"answers": ["invoices.number"]}],
    ),
    service("stall", kind="licence", asks={"摊点": ASKS}, result=STALL),
    service("aid", kind="benefit", asks={"情况": ASKS | PAID}, result=AID, counts_once=[{"answers": ["invoice"]}]),
]


class Desk(Office):
    note = None

    def apply_with_stranger(self, item, **answers):
        self.answers = {
            "place": f"{STRANGER}家门口",
            "remark": f"{STRANGER}患有肺结核",
            "other_number": new_id_number(),
            "other_phone": "13900139000",
            "born_on": "1960-01-01",
            "helpers": [{"id": "a", "name": STRANGER, "number": new_id_number()}],
        } | answers
        return self.apply(item, **self.answers)

    def list_texts(self, number):
        targets = self.call("get_erasures", number, actor=self.officer)["targets"]
        return {typed for target in targets for typed in target["texts"]}

    def erase_all(self, number):
        for target in self.call("get_erasures", number, actor=self.officer)["targets"]:
            erase(self, number, target["key"])

    def load_hashes(self, table, number):
        rows = self.sql(f"SELECT to_json({table}) FROM {table} WHERE number = :number", number=number)  # noqa: S608
        return [(row["made_by"], sorted(row["hashes"])) for row in rows]


@pytest.fixture
def desk(cases_database):
    return Desk(cases_database, ITEMS)


def revoke(driver, number):
    with driver.transaction(driver.officer, asked_by=colleague_of(driver.officer).subject) as tx:
        results.revoke(tx, number, "error", "登记有误")


def reopen(driver, number):
    with driver.transaction(driver.officer, asked_by="colleague") as tx:
        case_actions.act_on_case(tx, number, "reopen", note="复议", versions="*")


def decrypt_everything(driver):
    """Return all that the service keeps encrypted, whichever feature has stored it."""
    plain = []
    with driver.transaction() as tx:
        ciphers = [getattr(tx.ciphers, name) for name in dir(tx.ciphers) if not name.startswith("_")]
        ciphers = [cipher for cipher in ciphers if hasattr(cipher, "decrypt_or_none")]
        for column in OF_CASES_KEY:
            statement = f"SELECT {column.key}, {column.column} FROM {column.table.name}"  # noqa: S608
            for key, content in tx.session.execute(text(f"{statement} WHERE {column.column} IS NOT NULL")):
                plain += [cipher.decrypt_or_none(bytes(content), column.associated_data(key)) for cipher in ciphers]
    return b" ".join(filter(None, plain)).decode(errors="ignore")


def is_stored(driver, typed):
    stored = decrypt_everything(driver)
    return typed in stored or json.dumps(typed).strip('"') in stored


def test_a_revoked_licence_and_its_form_lose_every_copy_of_a_stranger(desk):
    number = desk.apply_with_stranger("stall", place="赵六家门口", remark="赵六的旧备注")
    assert desk.list_texts(number) == set(), "the applicant can still correct an open case"
    desk.act(number, "request_correction", missing=[{"field": "remark"}])
    desk.act(number, "correct", desk.citizen, form=desk.form | desk.answers | {"remark": "赵六的新备注"})
    assert desk.approve(number, granted_line="不得占用赵六的摊位") == {}
    assert {"赵六的旧备注", "赵六的新备注"} <= desk.list_texts(number)
    assert desk.list_texts(number).isdisjoint({"赵六家门口", "不得占用赵六的摊位"}), "the licence is valid"

    revoke(desk, number)
    page = desk.open(f"{number}/erasures?target={find_key(desk, number, '赵六家门口')}").text
    assert "已撤销结果中的“经营地点”" in page
    assert "“经营地点”的填写内容" in page
    assert "该处将保留" in desk.open(f"{number}/erasures?target={find_key(desk, number, '陈大山')}").text
    secrets = ["赵六", desk.answers["other_number"], desk.answers["helpers"][0]["number"]]
    assert all(is_stored(desk, secret) for secret in secrets)
    hashes = desk.load_hashes("case_holders", number)
    desk.erase_all(number)

    assert not any(is_stored(desk, secret) for secret in secrets)
    assert desk.list_texts(number) == set()
    assert desk.do(lambda tx: cases.load_with_digest(tx, number))[1] == b""
    ((made_by, left),) = desk.load_hashes("case_holders", number)
    assert made_by == hashes[0][0]
    assert set() < set(left) < set(hashes[0][1]), "the holder is still found, and the stranger is not"
    form = desk.call("get_case", number)["form"]
    assert form["helpers"] == [{"id": "a", "name": ERASED, "number": ERASED}]
    assert (form["other_phone"], form["born_on"], form["id_number"]) == (ERASED, "1960-01-01", desk.form["id_number"])
    officer = bearer(**claims_of(desk.officer))
    for path in ("", "/history"):
        assert "赵六" not in desk.client.get(f"/api/v1/cases/{number}{path}", headers=officer).raise_for_status().text
    package = open_package(desk.client.get(f"/api/v1/cases/{number}/package", headers=officer))
    assert "赵六" not in package.text + str(package.record)
    assert {erased["place"]["kind"] for erased in package.record["erasures"]} >= {"answer", "result"}
    desk.rpc.answers["rating.list_encounters"] = {"items": []}
    assert ERASED in desk.open(number).text
    assert "已清除" in desk.client.get(f"/cases/{number}/erasures", headers=CHINESE).text


def test_what_shows_a_payment_cannot_be_erased(desk):
    paid = {"invoice": "INV-20260001", "account": "6222021234567890", "claimed": "800"}
    number = desk.apply_with_stranger("aid", **paid)
    child = ("陈小山", new_id_number())
    say_for_whom(desk, number, "child", *child)
    desk.approve_anyway(number, action="accept_and_approve")
    revoke(desk, number)
    kept = {
        *paid.values(),
        *child,
        *desk.form.values(),
        desk.answers["other_number"],
        desk.answers["helpers"][0]["number"],
    }
    assert desk.list_texts(number).isdisjoint(kept)
    with pytest.raises(ActionNotAllowed):
        ask(desk, number, "answer.0.invoice")
    before = [desk.load_hashes(table, number) for table in ("case_holders", "counted_answers")]
    assert all(before)
    desk.erase_all(number)
    assert STRANGER not in str(desk.call("get_case", number)["form"])
    assert [desk.load_hashes(table, number) for table in ("case_holders", "counted_answers")] == before

    # a key rotation rebuilds the hashes from what is left
    with desk.transaction() as tx:
        catalogue, ciphers = tx.catalogue, tx.ciphers
        for table in ("case_holders", "counted_answers"):
            outdate = f"UPDATE {table} SET made_by = 'old.key', hashes = '{{}}' WHERE number = :number"  # noqa: S608
            tx.session.execute(text(outdate), {"number": number})
    for backfill in (backfill_holders, backfill_hashes):
        assert backfill(desk.database, catalogue, ciphers, [ciphers.answers.id])
    assert [desk.load_hashes(table, number) for table in ("case_holders", "counted_answers")] == before

    desk.become("李四")
    again = desk.apply_with_stranger("aid", **paid)
    with pytest.raises(InvalidInput, match=f"repeat:{number}"):
        desk.act(again, "accept_and_approve", confirmed=[])


@pytest.mark.parametrize(
    "invoices",
    [
        {"invoices": [{"id": "a", "number": "0012345678", "shop": "药店"}]},
        {"invoice_numbers": "0012345679，0012345680"},
    ],
    ids=["table", "text of older clients"],
)
def test_paid_invoices_cannot_be_erased(desk, invoices):
    desk.become("孙八")
    number = desk.apply_with_stranger("refund", **invoices)
    desk.act(number, "accept_and_approve")
    revoke(desk, number)
    before = desk.load_hashes("counted_answers", number)
    assert before[0][1]
    assert "00123456" not in str(desk.list_texts(number))
    erase(desk, number, find_key(desk, number, f"{STRANGER}家门口"))
    assert desk.load_hashes("counted_answers", number) == before


def test_a_refused_claim_loses_its_people_and_is_not_approved_without_them(desk):
    desk.become("钱七")
    number = desk.apply_with_stranger("aid", invoice="INV-20260002", account="6222021234567891", claimed="800")
    child = ("钱小七", new_id_number())
    say_for_whom(desk, number, "child", *child)
    desk.act(number, "accept_and_refuse", note="钱小七不符合条件")
    reopen(desk, number)
    desk.erase_all(number)
    assert "不符合条件" not in decrypt_everything(desk), "the reopening has revoked the refusal"
    desk.act(number, "refuse", note="不予给付")
    desk.erase_all(number)
    form = desk.call("get_case", number)["form"]
    assert (form["id_number"], form["invoice"], form["account"]) == (ERASED, "INV-20260002", "6222021234567891")
    notice = desk.call("get_notice", number, 2)
    assert notice["named"] == ERASED

    reopen(desk, number)
    desk.erase_all(number)
    assert not is_stored(desk, child[1])
    assert "钱七" not in str(desk.call("get_notice", number, 2))
    with pytest.raises(InvalidInput) as refused:
        desk.act(number, "approve")
    assert {"/form/id_number", "/for_whom/person"} <= {fault["pointer"] for fault in refused.value.faults}


def test_a_claim_is_not_paid_without_the_erased_people_of_its_table(desk):
    number = desk.apply_with_stranger("aid", invoice="INV-20260003", account="6222021234567892", claimed="800")
    desk.act(number, "accept_and_refuse", note="不符合条件")
    erase(desk, number, find_key(desk, number, desk.answers["helpers"][0]["number"]))
    reopen(desk, number)
    with pytest.raises(InvalidInput, match="/form/helpers/0/number"):
        desk.act(number, "approve")


def test_what_was_erased_can_be_requested_after_an_earlier_correction(desk):
    desk.become("周九")
    number = desk.apply_with_stranger("stall")
    child = ("周小九", new_id_number())
    say_for_whom(desk, number, "child", *child)
    desk.act(number, "request_correction", missing=[{"field": "remark"}])
    desk.act(number, "correct", desk.citizen, form=desk.form | desk.answers | {"remark": "无"})
    desk.act(number, "accept_and_refuse", note="不符合条件")
    for typed in (f"{STRANGER}家门口", STRANGER, child[1]):
        erase(desk, number, find_key(desk, number, typed))
    reopen(desk, number)
    erased = [{"field": "place"}, {"field": "helpers"}, {"text": PERSON_REQUEST}]
    again = desk.call("get_case_file", number, actor=desk.officer)["again"]
    assert all(thing | {"has_come": False} in again for thing in erased)
    desk.rpc.answers["rating.list_encounters"] = {"items": []}
    assert f'value="{PERSON_REQUEST}"' in desk.open(number).text
    with pytest.raises(CorrectionAlreadyRequested):
        desk.act(number, "request_correction", missing=[{"field": "other_phone"}])
    desk.act(number, "request_correction", missing=erased)
    assert desk.call("get_case_file", number, actor=desk.citizen)["for_whom_question"]
    for_whom = {"relation": "child", "person": {"name": child[0], "id_number": child[1]}}
    desk.act(number, "correct", desk.citizen, form=desk.form | desk.answers, for_whom=for_whom)
    desk.approve_anyway(number)


def test_a_revoked_licence_that_was_erased_is_granted_again_after_a_correction(desk):
    desk.become("郑十一")
    number = desk.apply_with_stranger("stall")
    assert desk.approve(number, granted_line="不得占用赵六的摊位") == {}
    revoke(desk, number)
    desk.erase_all(number)
    reopen(desk, number)
    desk.act(number, "request_correction", missing=[{"field": "place"}])
    desk.act(number, "correct", desk.citizen, form=desk.form | desk.answers | {"place": "北街5号"})
    digest = desk.draft(number)["digest"]
    with pytest.raises(InvalidInput, match="erasedValue"):
        desk.act(number, "approve", result={"digest": digest})
    desk.act(number, "approve", result={"digest": digest, "granted_line": "不得占道"})
    assert ERASED not in str(desk.printed(number))


def test_verify_names_no_erased_holder(desk):
    desk.become("吴十")
    number = desk.apply_with_stranger("stall")
    assert desk.approve(number) == {}
    code = desk.call("get_result", number)["code"]
    revoke(desk, number)
    erase(desk, number, find_key(desk, number, "吴十"))
    assert desk.call("get_verification", code)["holder"] is None


def test_a_new_result_states_no_placeholder(desk):
    number = desk.apply_with_stranger("stall")
    desk.act(number, "accept_and_refuse", note="不符合条件")
    erase(desk, number, find_key(desk, number, f"{STRANGER}家门口"))
    reopen(desk, number)
    with pytest.raises(InvalidInput, match="erasedValue"):
        desk.act(number, "approve")
    desk.act(number, "request_correction", missing=[{"field": "place"}])
    desk.act(number, "correct", desk.citizen, form=desk.form | desk.answers | {"place": "北街5号"})
    desk.act(number, "approve")
    assert desk.rows(number)["经营地点"] == "北街5号"


def test_an_erased_answer_is_not_reused(cases_database):
    driver = Driver(cases_database)
    phone = "13900139000"
    questions = driver.catalogue.get(driver.item).form.questions
    (asks_for_phone,) = [name for name, question in questions.items() if question.kind == "phone"]
    number = driver.file(current_address=f"{STRANGER}家门口", **{asks_for_phone: phone})
    driver.act(number, "not_accept")
    for typed in (f"{STRANGER}家门口", phone):
        erase(driver, number, find_key(driver, number, typed))
    draft = driver.call("begin_second_attempt", number, [], None)["draft"]
    for reused in (
        driver.call("get_draft", draft),
        driver.call("get_known_answers", driver.item, None),
        driver.do(lambda tx: contact_details.load(tx, [cases.load_case(tx.session, number)])),
    ):
        assert not any(typed in str(reused) for typed in (STRANGER, phone, ERASED))


def test_a_confirmed_form_is_printed_with_the_placeholder(cases_database):
    driver = FormDriver(cases_database)
    number = driver.file_confirmed(employer=f"{STRANGER}的店")
    driver.act(number, "not_accept")
    erase(driver, number, find_key(driver, number, f"{STRANGER}的店"))
    export = driver.call("export_case", number, False, actor=driver.officer)
    assert "answers-not-kept" not in str(export["record"]["gaps"])
    assert export["forms"]
    assert STRANGER not in str(export)


def test_the_photo_of_a_revoked_certificate_is_erased_and_no_older_one_takes_its_place(cases_database):
    driver = Driver(cases_database)
    number = driver.file()
    older = driver.upload({"number": number}, "identity-card", name="old.png", media_type="image/png")
    driver.now += timedelta(minutes=1)
    photo = driver.upload({"number": number}, "photo", name="stranger.png", media_type="image/png")
    driver.sql("UPDATE attachments SET document = 'photo' WHERE id = CAST(:id AS uuid)", id=older)
    driver.act(number, "accept_and_approve")
    revoke(driver, number)
    erase(driver, number, f"file.{photo}")
    with pytest.raises(NotFound):
        driver.call("get_attachment", photo)
    (printed,) = driver.call("export_case", number, False, actor=OFFICER)["printed"].values()
    assert printed["photo"] is None


@pytest.mark.parametrize(
    ("subscriptions", "is_notified"),
    [
        ([], True),
        ([("*",)], True),
        ([("work.content-erased",), ("case.approved",)], True),
        ([("case.approved", "work.content-erased")], False),
    ],
)
def test_supervisors_are_notified_unless_every_subscription_gets_the_event(cases_database, subscriptions, is_notified):
    driver = Driver(cases_database)
    driver.sql("UPDATE subscriptions SET ended_at = now(), end_reason = 'owner'")
    system = Actor("own-system", "own-system", department=OFFICER.department, scopes=("events",))
    number = driver.file()
    for index, types in enumerate(subscriptions):
        name = f"s{number[-6:]}-{index}"
        request = subscribing.prepare(
            driver.catalogue, system, name, {"types": list(types)}, delivery="amqp", url=None, start="now", now=NOW
        )
        with cases_database.transaction() as session:
            subscribing.create_subscription(session, request, None, NOW)
    file = driver.upload({"number": number}, "identity-card")
    erase(driver, number, f"file.{file}")
    bodies = driver.sql("SELECT body FROM outbox WHERE strpos(body, :number) > 0", number=number)
    events = {event["type"]: event["data"] for event in map(json.loads, bodies)}
    assert events["work.content-erased"]["file"] == file
    assert ("work.copies-remain" in events) == is_notified
    (key,) = driver.sql(
        "SELECT routing_key FROM outbox WHERE strpos(body, :file) > 0 AND routing_key LIKE 'work.%'", file=file
    )
    assert matches(EventFilter(types=("work.content-erased",)).patterns, key)
    assert not matches(EventFilter().patterns, key)
