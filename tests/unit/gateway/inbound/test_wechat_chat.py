"""Chats with the WeChat official account. Requests are signed as WeChat does it, and answered as its documents say."""

from __future__ import annotations

import pytest

from contracts.errors import NotFound, ServiceUnavailable, TooManyAttempts
from tests.support.gateway.fakes import FakeRpc, make_door
from tests.support.gateway.wechat import TOKEN, message, said, signed

NUMBER, CODE = "202701010000018", "abcd-efgh-jkmn"
CASE = {
    "number": NUMBER,
    "item_name": {"zh-Hans": "居住证申领", "en": "Residence permit"},
    "status": "correction_requested",
    "decision": None,
    "awaited": "applicant",
    "answer_by": "2027-01-04",
    "missing": [{"zh-Hans": "租赁合同"}],
    "due": {"on": None},
}


def ask(text, answer=CASE, **how):
    rpc = FakeRpc({"cases.get_progress": answer})
    door = make_door(rpc, wechat_token=how.pop("set_token", TOKEN))
    body = how.pop("body", None) or message(text, **how.pop("more", {}))
    return rpc, door.post("/callbacks/wechat", params=signed(**how), content=body.encode())


@pytest.mark.parametrize(
    "text",
    [
        f"{NUMBER} {CODE}",
        f"查询 {NUMBER}，{CODE.upper()}",
        f"{CODE.replace('-', ' ')}\n{NUMBER}",
        f"{NUMBER}{chr(12288)}abcdefghjkmn",
    ],
)
def test_a_number_with_its_code_is_answered_with_what_to_do_and_until_when(text):
    rpc, response = ask(text)
    answer = said(response)
    assert "居住证申领" in answer
    assert "租赁合同" in answer
    assert "2027年1月4日" in answer
    (((number, code),),) = (rpc.of("cases.get_progress"),)
    assert (number, code.lower().replace("-", "").replace(" ", "")) == (NUMBER, "abcdefghjkmn")


@pytest.mark.parametrize("text", ["abcde-fghjk", "查询码：ABCDE FGHJK。"])
def test_the_code_is_enough(text):
    rpc, response = ask(text)
    assert "居住证申领" in said(response)
    (((number, code),),) = (rpc.of("cases.get_progress"),)
    assert (number, code.lower().replace(" ", "-")) == ("", "abcde-fghjk")


@pytest.mark.parametrize("text", ["", "你好", "hello world", NUMBER, CODE, "<script>"])
def test_anything_else_is_told_what_to_send(text):
    rpc, response = ask(text)
    assert "查询码" in said(response)
    assert not rpc.of("cases.get_progress")


@pytest.mark.parametrize("error", [NotFound("progress"), TooManyAttempts(60), ServiceUnavailable("cases")])
def test_a_refusal_is_said_in_the_chat(error):
    _, response = ask(f"{NUMBER} {CODE}", error)
    assert response.status_code == 200
    assert said(response)


@pytest.mark.parametrize("how", [{"token": "guessed"}, {"at": 1_700_000_000}, {"nonce": ""}])
def test_only_wechat_is_answered(how):
    _, response = ask(f"{NUMBER} {CODE}", **how)
    assert response.status_code == (200 if how == {"nonce": ""} else 403)


def test_without_a_token_there_is_no_such_address():
    assert ask(NUMBER, set_token="")[1].status_code == 404


@pytest.mark.parametrize("body", ["<xml>", "no xml", '<!DOCTYPE a [<!ENTITY b "c">]><xml>&b;</xml>'])
def test_what_is_no_message_is_refused(body):
    assert ask("", body=body)[1].status_code == 400


def test_the_address_is_confirmed_and_events_need_no_answer():
    door = make_door(FakeRpc(), wechat_token=TOKEN)
    assert door.get("/callbacks/wechat", params=signed() | {"echostr": "42"}).text == "42"
    _, response = ask("", more={"kind": "event", "Event": "unsubscribe"})
    assert response.text == "success"


def test_who_asks_to_be_told_here_gets_a_link_that_ends_soon():
    _, response = ask("绑定")
    link = said(response)
    assert "https://" in link or "http://" in link
    assert "/account/wechat/" in link
    assert "wang" not in link


def test_what_became_of_a_message_is_passed_on_without_who_it_was_for():
    rpc = FakeRpc({"notify.settle_receipts": False})
    door = make_door(rpc, wechat_token=TOKEN)
    event = {"kind": "event", "Event": "TEMPLATESENDJOBFINISH", "MsgID": "200000001", "Status": "failed:user block"}
    assert door.post("/callbacks/wechat", params=signed(), content=message("", **event).encode()).text == "success"
    ((provider, _, receipts),) = rpc.of("notify.settle_receipts")
    assert (provider, receipts) == (
        "wechat",
        [{"delivery": None, "reference": "200000001", "reason": "failed-user-block"}],
    )


def test_what_became_of_a_message_is_told_again_if_it_came_before_the_sender_was_done(monkeypatch):
    """WeChat posts a delivery receipt at once, and does not repeat it."""
    monkeypatch.setattr("gateway.inbound.sms_callbacks._EARLY_SECONDS", 0)
    rpc = FakeRpc({"notify.settle_receipts": True})
    event = {"kind": "event", "Event": "TEMPLATESENDJOBFINISH", "MsgID": "200000001", "Status": "success"}
    door = make_door(rpc, wechat_token=TOKEN)
    assert door.post("/callbacks/wechat", params=signed(), content=message("", **event).encode()).text == "success"
    assert len(rpc.of("notify.settle_receipts")) == 2
