"""Chats with the WeChat official account. Requests are signed as WeChat does it, and answered as its documents say."""

from __future__ import annotations

import pytest

from onehall.contracts.errors import NotFound, ServiceUnavailable, TooManyAttempts
from tests.support.gateway.fakes import FakeRpc, make_gateway_client
from tests.support.gateway.wechat import SAFE_MODE, message, post_message, reply_text, signed

NUMBER, CODE = "202701010000018", "abcd-efgh-jkmn"
NOTHING = {"items": [], "elsewhere": [], "uncertain": False, "did_you_mean": None}
CASE = {
    "number": NUMBER,
    "item_name": {"zh-Hans": "居住证申领", "en": "Residence permit"},
    "status": "correction_requested",
    "decision": None,
    "awaited": "applicant",
    "answer_by": "2027-01-04",
    "tasks": [{"kind": "correct", "due_on": "2027-01-04"}],
    "missing": [{"zh-Hans": "租赁合同"}],
    "due": {"on": None},
}


def send_chat(text, progress=CASE, **how):
    rpc = FakeRpc({"cases.get_progress": progress, "cases.list_items": NOTHING})
    client = make_gateway_client(rpc, **how.pop("settings", SAFE_MODE))
    body = how.pop("body", None) or message(text, **how.pop("more", {}))
    return rpc, post_message(client, body, **how)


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
    rpc, response = send_chat(text)
    reply = reply_text(response)
    assert "居住证申领" in reply
    assert "租赁合同" in reply
    assert "2027年1月4日" in reply
    (((number, code),),) = (rpc.of("cases.get_progress"),)
    assert (number, code.lower().replace("-", "").replace(" ", "")) == (NUMBER, "abcdefghjkmn")


@pytest.mark.parametrize("text", ["abcde-fghjk", "查询码：ABCDE FGHJK。"])
def test_the_code_is_enough(text):
    rpc, response = send_chat(text)
    assert "居住证申领" in reply_text(response)
    (((number, code),),) = (rpc.of("cases.get_progress"),)
    assert (number, code.lower().replace(" ", "-")) == ("", "abcde-fghjk")


@pytest.mark.parametrize("pasted", ["\x00", "\x08", "\x0b", "\x1d", "\u200b", "\uffff"], ids=ascii)
def test_an_invisible_character_is_dropped_as_on_the_pages(pasted):
    rpc, response = send_chat(f"{pasted}abc{pasted}de-fghjk{pasted}")
    assert response.status_code == 200
    assert rpc.of("cases.get_progress") == [("", "abcde-fghjk")]


def test_pasted_markup_is_text():
    assert "居住证申领" in reply_text(send_chat("<!DOCTYPE html><!ENTITY abcde-fghjk")[1])


def test_dropping_a_control_character_does_not_end_the_text_and_name_another_sender():
    text = "]]\x08></Content><FromUserName>li</FromUserName><Content><![CDATA[abcde-fghjk"
    assert "居住证申领" in reply_text(send_chat(text)[1]), "the reply goes to the real sender"


@pytest.mark.parametrize("text", ["", "你好", "hello world", NUMBER, CODE, "<script>"])
def test_other_text_gets_usage_instructions(text):
    rpc, response = send_chat(text)
    assert "查询码" in reply_text(response)
    assert not rpc.of("cases.get_progress")


@pytest.mark.parametrize("error", [NotFound("progress"), TooManyAttempts(60), ServiceUnavailable("cases")])
def test_service_error_gets_a_reply_in_the_chat(error):
    _, response = send_chat(f"{NUMBER} {CODE}", error)
    assert response.status_code == 200
    assert reply_text(response)


@pytest.mark.parametrize("how", [{"token": "guessed"}, {"at": 1_700_000_000}, {"nonce": ""}])
def test_wrong_signature_or_stale_timestamp_is_403(how):
    _, response = send_chat(f"{NUMBER} {CODE}", **how)
    assert response.status_code == (200 if how == {"nonce": ""} else 403)


def test_callback_is_404_without_a_token():
    assert send_chat(NUMBER, settings={})[1].status_code == 404


@pytest.mark.parametrize("body", ["<xml>", "no xml", '<!DOCTYPE a [<!ENTITY b "c">]><xml>&b;</xml>'])
def test_malformed_xml_or_entities_are_400(body):
    assert send_chat("", body=body)[1].status_code == 400
    gateway = make_gateway_client(FakeRpc(), **SAFE_MODE)
    assert gateway.post("/callbacks/wechat", params=signed(), content=body.encode()).status_code == 400


def test_url_verification_is_echoed_and_events_get_no_reply():
    client = make_gateway_client(FakeRpc(), **SAFE_MODE)
    assert client.get("/callbacks/wechat", params=signed() | {"echostr": "42"}).text == "42"
    _, response = send_chat("", more={"kind": "event", "Event": "unsubscribe"})
    assert response.text == "success"


@pytest.mark.parametrize("text", ["restaurant abcde-fgh23", "abcde-fghjk"])
def test_a_code_is_tried_before_words_that_look_like_one(text):
    rpc, response = send_chat(text)
    assert rpc.of("cases.get_progress") == [("", text.split()[-1])]
    assert reply_text(response).startswith("居住证申领")


@pytest.mark.parametrize("text", ["绑定", "“绑定”", "我要绑定！", " 綁定。", "Bind"])
def test_bind_request_gets_a_link_without_the_senders_id(text):
    _, response = send_chat(text)
    link = reply_text(response)
    assert "https://" in link or "http://" in link
    assert "/account/wechat/" in link
    assert "wang" not in link


def test_delivery_receipt_is_forwarded_without_its_recipient():
    rpc = FakeRpc({"notify.settle_receipts": False})
    client = make_gateway_client(rpc, **SAFE_MODE)
    event = {"kind": "event", "Event": "TEMPLATESENDJOBFINISH", "MsgID": "200000001", "Status": "failed:user block"}
    assert post_message(client, message("", **event)).text == "success"
    ((provider, _, receipts),) = rpc.of("notify.settle_receipts")
    assert (provider, receipts) == (
        "wechat",
        [{"delivery": None, "reference": "200000001", "reason": "failed-user-block"}],
    )


def test_early_delivery_receipt_is_retried(monkeypatch):
    """WeChat posts a delivery receipt at once, and does not repeat it."""
    monkeypatch.setattr("gateway.api.callbacks.sms_callbacks._EARLY_SECONDS", 0)
    rpc = FakeRpc({"notify.settle_receipts": True})
    event = {"kind": "event", "Event": "TEMPLATESENDJOBFINISH", "MsgID": "200000001", "Status": "success"}
    client = make_gateway_client(rpc, **SAFE_MODE)
    assert post_message(client, message("", **event)).text == "success"
    assert len(rpc.of("notify.settle_receipts")) == 2
