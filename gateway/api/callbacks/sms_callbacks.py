"""Inbound webhooks of SMS providers: delivery receipts, and people's replies. No provider signs what it posts, so the
URL contains a secret. Phone numbers and texts in a receipt are not passed on: `notify` gets only ids and codes."""

from __future__ import annotations

import asyncio
import hmac
import json
import re
import uuid
from collections.abc import Callable
from datetime import UTC, datetime
from typing import Any, NamedTuple
from zoneinfo import ZoneInfo

from fastapi import HTTPException, Request
from starlette.responses import Response

from gateway.http.json_response import JSONResponse
from gateway.http.lazy_routes import Router
from gateway.rpc.client import Rpc
from gateway.rpc.methods import notify
from gateway.usecases.rating_by_reply import Reply, rate_or_answer
from gateway.web.state import get_state
from onehall.contracts.errors import InvalidInput

router = Router(prefix="/callbacks", include_in_schema=False)

_EARLY_SECONDS = 2.0
"""The pause after which a receipt is passed on to `notify` a second time. This is needed if the receipt arrives before
`notify` has saved the provider's id of the message."""

_MAX_LENGTH = 100
_BEIJING = ZoneInfo("Asia/Shanghai")
_MAX_TIMESTAMP = 2**33
"""The latest time that a reply may have, as a Unix time (in the year 2242). Replies with a later time are ignored,
since `datetime` cannot hold every number."""
# what a provider may send as the code of an error. A phone number or a sentence does not match
_CODE = re.compile(r"(?!.*[0-9]{7})[A-Za-z0-9_.:-]{1,40}")

_ARRIVED_ABROAD, _LOST_ABROAD = "1", ("2", "6")

Receipt = dict[str, str | None]


def _of_tencent(result: dict[str, Any]) -> Receipt | None:
    """Read a receipt of Tencent Cloud: https://cloud.tencent.com/document/product/382/5807"""
    if result.get("report_status") not in ("SUCCESS", "FAIL"):
        return None
    has_arrived = result["report_status"] == "SUCCESS"
    return _receipt(None, result.get("sid"), None if has_arrived else _code(result.get("errmsg")))


def _of_aliyun(result: dict[str, Any]) -> Receipt | None:
    """Read a receipt of Alibaba Cloud: https://help.aliyun.com/zh/sms/developer-reference/smsreport-2"""
    if "MessageId" in result:
        return _of_aliyun_abroad(result)
    if not isinstance(result.get("success"), bool):
        return None
    return _receipt(
        result.get("out_id"), result.get("biz_id"), None if result["success"] else _code(result.get("err_code"))
    )


def _of_aliyun_abroad(result: dict[str, Any]) -> Receipt | None:
    """Read a receipt of Alibaba Cloud for a message to a number outside the mainland, which has another format:
    https://help.aliyun.com/zh/sms/smsreport-http-intl"""
    status = str(result.get("Status"))
    if status not in (_ARRIVED_ABROAD, *_LOST_ABROAD):
        return None
    reason = None if status == _ARRIVED_ABROAD else _code(result.get("ErrorCode"))
    return _receipt(result.get("TaskId"), result["MessageId"], reason)


def _receipt(delivery: object, reference: object, reason: str | None) -> Receipt | None:
    """Return the receipt in the format that `notify` takes. Return `None` for a receipt that names no message: another
    application may have sent that message with the same account at the provider."""
    if not isinstance(reference, str) or not 0 < len(reference) <= _MAX_LENGTH:
        return None
    return {"delivery": _id(delivery), "reference": reference, "reason": reason}


def _id(value: object) -> str | None:
    try:
        return str(uuid.UUID(value)) if isinstance(value, str) else None
    except ValueError:
        return None


def _code(value: object) -> str:
    return value if isinstance(value, str) and _CODE.fullmatch(value) else "unknown"


def _reply_of_tencent(payload: dict[str, Any]) -> Reply | None:
    """Read a reply that Tencent Cloud passes on: https://cloud.tencent.com/document/product/382/5809"""
    at = payload.get("time")
    if type(at) is not int or not 0 < at < _MAX_TIMESTAMP or not isinstance(payload.get("text", ""), str):
        return None
    number = f"+{payload.get('nationcode', '')}{payload.get('mobile', '')}"
    return Reply("sms", "tencent", number[:_MAX_LENGTH], str(payload.get("text", "")), datetime.fromtimestamp(at, UTC))


def _reply_of_aliyun(payload: dict[str, Any]) -> Reply | None:
    """Read a reply that Alibaba Cloud passes on: https://help.aliyun.com/zh/sms/developer-reference/smsup-http"""
    if not isinstance(payload.get("content", ""), str):
        return None
    try:
        at = datetime.strptime(str(payload.get("send_time")), "%Y-%m-%d %H:%M:%S").replace(tzinfo=_BEIJING)
    except ValueError:
        return None
    return Reply(
        "sms", "aliyun", str(payload.get("phone_number", ""))[:_MAX_LENGTH], str(payload.get("content", "")), at
    )


class Provider(NamedTuple):
    """An SMS provider: a function that parses its receipts, one that parses the replies that it passes on, and the
    response body that it expects from us."""

    read: Callable[[dict[str, Any]], Receipt | None]
    read_reply: Callable[[dict[str, Any]], Reply | None]
    acknowledgement: dict[str, Any]


PROVIDERS = {
    "tencent": Provider(_of_tencent, _reply_of_tencent, {"result": 0, "errmsg": "OK"}),
    "aliyun": Provider(_of_aliyun, _reply_of_aliyun, {"code": 0, "msg": "OK"}),
}


@router.post("/sms/{provider}/{secret}")
async def take_sms_receipts(request: Request, provider: str, secret: str) -> Response:
    adapter = _require_provider(request, provider, secret)
    receipts = [receipt for receipt in map(adapter.read, _results(await request.body())) if receipt]
    if receipts:
        await settle(get_state(request).rpc, provider, secret, receipts)
    return JSONResponse(adapter.acknowledgement)


@router.post("/sms/{provider}/{secret}/replies")
async def take_sms_replies(request: Request, provider: str, secret: str) -> Response:
    """Receive people's replies to text messages from a provider. A score rates the case of the last invitation. Other
    texts are answered, and become messages to the department of that case.

    After an error, the provider posts all replies again. Replies that have already rated a case then rate nothing.
    """
    adapter = _require_provider(request, provider, secret)
    body = (await request.body()).strip()
    # Tencent posts one reply without a list around it
    for payload in _results(b"[%b]" % body if body.startswith(b"{") else body):
        reply = adapter.read_reply(payload)
        if reply is not None:
            await rate_or_answer(get_state(request).rpc, reply)
    return JSONResponse(adapter.acknowledgement)


def _require_provider(request: Request, provider: str, secret: str) -> Provider:
    expected = get_state(request).settings.sms_callback_secret.get_secret_value()
    if provider not in PROVIDERS or not expected or not hmac.compare_digest(secret.encode(), expected.encode()):
        raise HTTPException(404)
    return PROVIDERS[provider]


async def settle(rpc: Rpc, provider: str, secret: str, receipts: list[Receipt]) -> None:
    """Pass receipts on to `notify`. If one arrived before `notify` knew its message, pass all of them on once more
    after a pause."""
    if await rpc.call(notify.settle_receipts, provider, secret, receipts):
        await asyncio.sleep(_EARLY_SECONDS)
        await rpc.call(notify.settle_receipts, provider, secret, receipts)


def _results(body: bytes) -> list[dict[str, Any]]:
    try:
        results = json.loads(body)
    except ValueError, RecursionError:
        raise HTTPException(400) from None
    if not isinstance(results, list) or not all(isinstance(result, dict) for result in results):
        raise InvalidInput([{"pointer": "", "rule": "type", "value": "array"}])
    return results
