"""Receipts of text messages, as providers post them to the gateway."""

from __future__ import annotations

import json
import logging
import uuid
from typing import Any

import httpx2
import pytest
from fastapi import FastAPI

from gateway.api.callbacks import sms_callbacks
from gateway.server.app import create_app
from onehall.contracts.errors import ServiceUnavailable
from tests.support.gateway.fakes import FakeRpc, make_gateway_client, make_settings, page_routes

SECRET = "a-secret-of-this-test-0123"
OUR_ID = str(uuid.uuid4())
NUMBER = "13800000001"

PUBLIC = {
    ("POST", "/callbacks/sms/{provider}/{secret}"),
    ("POST", "/callbacks/sms/{provider}/{secret}/replies"),
    ("GET", "/callbacks/wechat"),
    ("POST", "/callbacks/wechat"),
}
"""The routes that servers of other companies call without a token. Each server shows by a secret that it may do so."""

TENCENT = {
    "user_receive_time": "2026-10-17 08:03:04",
    "nationcode": "86",
    "mobile": NUMBER,
    "report_status": "SUCCESS",
    "errmsg": "DELIVRD",
    "description": "用户短信送达成功",
    "sid": "5000:1",
}
ALIYUN = {
    "phone_number": NUMBER,
    "send_time": "2026-10-17 08:03:00",
    "report_time": "2026-10-17 08:03:04",
    "success": True,
    "err_code": "DELIVERED",
    "err_msg": "用户接收成功",
    "sms_size": "1",
    "biz_id": "9006^0",
    "out_id": OUR_ID,
}
ABROAD = {
    "To": "85251230001",
    "SendDate": "Thu, 25 Nov 2021 10:25:00 +0800",
    "ReceiveDate": "Thu, 25 Nov 2021 10:25:33 +0800",
    "Status": "1",
    "ErrorCode": "success",
    "ErrorDescription": "success",
    "TaskId": "67890",
    "SmsSize": "2",
    "MessageId": "1234500001234",
}
"""Alibaba Cloud's report of a message to another country."""


def post(body: Any, provider: str = "tencent", secret: str = SECRET, rpc: FakeRpc | None = None) -> httpx2.Response:
    client = make_gateway_client(rpc or fake_notify(), sms_callback_secret=SECRET)
    content = body if isinstance(body, bytes) else json.dumps(body).encode()
    return client.post(f"/callbacks/sms/{provider}/{secret}", content=content)


def fake_notify(*early: bool) -> FakeRpc:
    """Return an RPC fake of `notify`. `early` says for each call whether the receipt has arrived before `notify` has
    saved its message."""
    results = [*early, False, False][::-1]
    return FakeRpc({"notify.settle_receipts": lambda *_: results.pop()})


def forwarded_receipts(rpc: FakeRpc) -> list[dict[str, Any]]:
    [(_, _, receipts)] = rpc.of("notify.settle_receipts")
    return list(receipts)


def test_these_routes_are_public_and_no_other_is_below_this_path() -> None:
    app: FastAPI = create_app(make_settings(), FakeRpc())
    found = {route for route in page_routes(app, "GET", "POST") if route[1].startswith("/callbacks")}
    assert found == PUBLIC


@pytest.mark.parametrize(
    ("provider", "result", "receipt"),
    [
        ("tencent", TENCENT, {"delivery": None, "reference": "5000:1", "reason": None}),
        (
            "tencent",
            TENCENT | {"report_status": "FAIL", "errmsg": "MK:0013"},
            {"delivery": None, "reference": "5000:1", "reason": "MK:0013"},
        ),
        ("aliyun", ALIYUN, {"delivery": OUR_ID, "reference": "9006^0", "reason": None}),
        (
            "aliyun",
            ALIYUN | {"success": False, "err_code": "MOBILE_TERMINAL_ERROR"},
            {"delivery": OUR_ID, "reference": "9006^0", "reason": "MOBILE_TERMINAL_ERROR"},
        ),
        ("aliyun", ALIYUN | {"out_id": "theirs"}, {"delivery": None, "reference": "9006^0", "reason": None}),
        ("aliyun", ABROAD, {"delivery": None, "reference": "1234500001234", "reason": None}),
        (
            "aliyun",
            ABROAD | {"Status": "2", "ErrorCode": "ABSENT_SUBSCRIBER", "TaskId": OUR_ID},
            {"delivery": OUR_ID, "reference": "1234500001234", "reason": "ABSENT_SUBSCRIBER"},
        ),
        (
            "aliyun",
            ABROAD | {"Status": 6, "ErrorCode": "85251230001"},
            {"delivery": None, "reference": "1234500001234", "reason": "unknown"},
        ),
    ],
)
def test_receipt_is_forwarded_without_phone_number_and_text(
    provider: str, result: Any, receipt: dict[str, Any]
) -> None:
    rpc = fake_notify()
    response = post([result], provider, rpc=rpc)
    expected = {"tencent": {"result": 0, "errmsg": "OK"}, "aliyun": {"code": 0, "msg": "OK"}}
    assert (response.status_code, response.json()) == (200, expected[provider])
    assert forwarded_receipts(rpc) == [receipt]
    assert rpc.of("notify.settle_receipts")[0][:2] == (provider, SECRET)


@pytest.mark.parametrize("text", [f"{NUMBER} is off", NUMBER, f"E{NUMBER}", "关机", "", 7, None, "X" * 41])
def test_reason_that_is_no_error_code_is_forwarded_as_unknown(text: Any) -> None:
    rpc = fake_notify()
    post([TENCENT | {"report_status": "FAIL", "errmsg": text}], rpc=rpc)
    assert [receipt["reason"] for receipt in forwarded_receipts(rpc)] == ["unknown"]


def test_receipts_are_forwarded_in_one_batch_and_invalid_ones_are_skipped() -> None:
    rpc = fake_notify()
    strange: list[dict[str, Any]] = [{}, {"sid": 7}, TENCENT | {"sid": ""}, TENCENT | {"report_status": "LATER"}]
    strange += [TENCENT | {"sid": None}, TENCENT | {"sid": "5" * 101}]
    response = post([*strange, *(TENCENT | {"sid": f"5000:{number}"} for number in range(2_000))], rpc=rpc)
    assert response.status_code == 200
    assert [receipt["reference"] for receipt in forwarded_receipts(rpc)] == [
        f"5000:{number}" for number in range(2_000)
    ]
    assert post(strange, rpc=(nothing := fake_notify())).status_code == 200
    assert nothing.calls == []


def test_both_report_formats_may_be_mixed_and_non_final_ones_are_skipped() -> None:
    rpc = fake_notify()
    strange = [ABROAD | {"Status": status} for status in ("3", None, [], "success")] + [ABROAD | {"MessageId": 7}]
    assert post([ALIYUN, *strange, ABROAD], "aliyun", rpc=rpc).status_code == 200
    assert [receipt["reference"] for receipt in forwarded_receipts(rpc)] == ["9006^0", "1234500001234"]


def test_early_receipt_is_retried_once(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(sms_callbacks, "_EARLY_SECONDS", 0)
    rpc = fake_notify(True, True, True)
    assert post([TENCENT], rpc=rpc).status_code == 200
    assert len(rpc.calls) == 2


@pytest.mark.parametrize(
    ("settings", "path"),
    [
        ({}, f"tencent/{SECRET}"),
        ({"sms_callback_secret": SECRET}, "tencent/wrong"),
        ({"sms_callback_secret": SECRET}, f"smpp/{SECRET}"),
        ({"sms_callback_secret": SECRET}, "tencent/密"),
    ],
)
def test_wrong_or_unset_secret_or_unknown_provider_is_404(settings: dict[str, str], path: str) -> None:
    rpc = fake_notify()
    response = make_gateway_client(rpc, **settings).post(f"/callbacks/sms/{path}", json=[TENCENT])
    assert (response.status_code, rpc.calls) == (404, [])


@pytest.mark.parametrize(
    ("body", "status"),
    [
        (b"", 400),
        (b"sid=5000", 400),
        (b"\xff", 400),
        (b"[" * 100_000, 400),
        (TENCENT, 422),
        (["5000:1"], 422),
        (7, 422),
        (b" " * 1_000_001, 413),
    ],
)
def test_malformed_body_is_rejected(body: Any, status: int) -> None:
    rpc = fake_notify()
    assert (post(body, rpc=rpc).status_code, rpc.calls) == (status, [])


def test_provider_gets_503_while_notify_is_down() -> None:
    rpc = FakeRpc({"notify.settle_receipts": ServiceUnavailable("notify")})
    assert post([TENCENT], rpc=rpc).status_code == 503


def test_neither_number_nor_secret_is_logged(caplog: pytest.LogCaptureFixture) -> None:
    caplog.set_level(logging.INFO)
    post([TENCENT | {"report_status": "FAIL", "errmsg": f"{NUMBER} is off"}])
    post([TENCENT], secret="wrong-secret")
    post([TENCENT], rpc=FakeRpc({"notify.settle_receipts": RuntimeError("broken")}))
    ours = " ".join(record.getMessage() + str(record.exc_text) for record in caplog.records if record.name != "httpx2")
    assert "/callbacks/sms/{provider}/{secret}" in ours
    assert not [word for word in (NUMBER, SECRET, "wrong-secret") if word in ours]
