"""A stand-in for Alibaba Cloud's service for text messages, which runs on this machine. Its responses follow the
provider's documentation of `SendSms`, of the errors and of the signature, and its reports follow that of
`SmsReport`."""

from __future__ import annotations

import json
import re
import threading
from collections import defaultdict
from datetime import datetime
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Any
from urllib.parse import parse_qsl, urlsplit

import httpx2
from pydantic import SecretStr

from services.notify.channels.aliyun import Aliyun, AliyunSettings
from services.notify.channels.aliyun_signature import query_string, signed_headers

KEY_ID, SECRET, SIGN_NAME = "LTAI-test", "known-to-all", "一网通办"
TEMPLATES = {
    "SMS_1": "您的验证码是${code}，5分钟内有效。请勿告诉任何人。",
    "SMS_2": "如非本人操作，请打开本站 /not-me 页面，依次输入 ${code1} 和 ${code2} 和 ${code3}。",
    "SMS_3": "您办理的事项有新的进展，请登录本站查看。",
    "SMS_11": "Your code is ${code}, good for 5 minutes.",
}
ABROAD = ("SMS_11",)
LIMITS = ((60, 1), (3600, 5), (86_400, 10))
"""How many messages with a code one phone number may get. Each pair is a time in seconds, and the most messages within
this time."""


class AliyunServer:
    """The stand-in's HTTP server. `seconds` is the time at the provider, as a Unix time.

    If `trouble` is set, the server answers every request with this error code. `approved` are templates that the
    provider has approved since it started. `refused` lists the error codes of all refusals.
    """

    def __init__(self) -> None:
        self.seconds = 1_800_000_000.0
        self.trouble: str | None = None
        self.approved: dict[str, str] = {}
        self.refused: list[str] = []
        self.sent: list[dict[str, Any]] = []
        self._times: defaultdict[str, list[float]] = defaultdict(list)
        self._nonces: set[str] = set()
        self._server = ThreadingHTTPServer(("127.0.0.1", 0), _handler_of(self))
        threading.Thread(target=self._server.serve_forever, args=(0.02,), daemon=True).start()

    @property
    def url(self) -> str:
        return f"http://127.0.0.1:{self._server.server_port}"

    def stop(self) -> None:
        self._server.shutdown()
        self._server.server_close()

    def provider(self, **changes: Any) -> Aliyun:
        settings = {
            "environment": "local",
            "base_url": "https://hall.example",
            "aliyun_url": self.url,
            "aliyun_key_id": KEY_ID,
            "aliyun_key_secret": SecretStr(SECRET),
            "aliyun_sign_name": SIGN_NAME,
            "aliyun_templates": "zh-Hans=SMS_1",
            "aliyun_notice_templates": "zh-Hans=SMS_2",
            "aliyun_news_templates": "zh-Hans=SMS_3",
            "aliyun_abroad_templates": "en=SMS_11",
        }
        http = httpx2.AsyncClient(timeout=5, trust_env=False)
        return Aliyun(AliyunSettings(**settings | changes), http, lambda: self.seconds)

    def reports(self, err_code: str = "DELIVERED") -> list[dict[str, Any]]:
        """Return the reports that the provider posts about the messages that were sent. `err_code` is the result in all
        of them."""
        return [
            {
                "phone_number": message["PhoneNumbers"],
                "send_time": "2027-01-15 16:00:00",
                "report_time": "2027-01-15 16:00:05",
                "success": err_code == "DELIVERED",
                "err_code": err_code,
                "err_msg": "用户接收成功" if err_code == "DELIVERED" else f"{message['PhoneNumbers']} 关机",
                "sms_size": "1",
                "biz_id": message["BizId"],
                "out_id": message["OutId"],
            }
            for message in self.sent
        ]

    def answer(self, url: str, headers: dict[str, str]) -> tuple[int, dict[str, Any]]:
        query = urlsplit(url).query
        status, code = self._check(query, headers)
        if code != "OK":
            self.refused.append(code)
            return status, {"Code": code, "Message": "See the documentation.", "RequestId": "R-1"}
        params = dict(parse_qsl(query))
        number = len(self.sent) + 1
        self.sent.append(params | {"text": self._text(params), "BizId": f"9006{number:014}^0"})
        return 200, {"Code": "OK", "Message": "OK", "BizId": self.sent[-1]["BizId"], "RequestId": "R-1"}

    def _check(self, query: str, headers: dict[str, str]) -> tuple[int, str]:
        given = headers.get("authorization", "")
        at = datetime.fromisoformat(headers.get("x-acs-date", "1970-01-01T00:00:00Z")).timestamp()
        nonce = headers.get("x-acs-signature-nonce", "")
        expected = signed_headers(
            KEY_ID,
            SECRET,
            host=headers["host"],
            action=headers.get("x-acs-action", ""),
            version=headers.get("x-acs-version", ""),
            query=query_string(dict(parse_qsl(query))),
            now=at,
            nonce=nonce,
        )
        if f"Credential={KEY_ID}," not in given:
            return 404, "InvalidAccessKeyId.NotFound"
        if abs(self.seconds - at) > 15 * 60:
            return 400, "InvalidTimeStamp.Expired"
        if nonce in self._nonces or not nonce:
            return 400, "SignatureNonceUsed"
        self._nonces.add(nonce)
        if given != expected["authorization"]:
            return 400, "SignatureDoesNotMatch"
        if (headers.get("x-acs-action"), headers.get("x-acs-version")) != ("SendSms", "2017-05-25"):
            return 404, "InvalidAction.NotFound"
        return 200, self.trouble or self._refusal(dict(parse_qsl(query)))

    def _refusal(self, params: dict[str, str]) -> str:
        number, template = params["PhoneNumbers"], params["TemplateCode"]
        is_home = re.fullmatch(r"(\+?86|0086)?1[3-9][0-9]{9}", number) is not None
        if params["SignName"] != SIGN_NAME:
            return "isv.SMS_SIGNATURE_ILLEGAL"
        if template not in TEMPLATES | self.approved:
            return "isv.SMS_TEMPLATE_ILLEGAL"
        if not is_home and (number.startswith("86") or not re.fullmatch("[1-9][0-9]{6,14}", number)):
            return "isv.MOBILE_NUMBER_ILLEGAL"
        if is_home == (template in ABROAD):
            return "isv.DOMESTIC_NUMBER_NOT_SUPPORTED" if is_home else "isv.SMS_TEMPLATE_ILLEGAL"
        if "${" in self._text(params):
            return "isv.TEMPLATE_MISSING_PARAMETERS"
        return "isv.BUSINESS_LIMIT_CONTROL" if self._has_too_many(number) else "OK"

    def _has_too_many(self, number: str) -> bool:
        times = self._times[number]
        if any(sum(self.seconds - at < seconds for at in times) >= limit for seconds, limit in LIMITS):
            return True
        times.append(self.seconds)
        return False

    def _text(self, params: dict[str, str]) -> str:
        text = (TEMPLATES | self.approved)[params["TemplateCode"]]
        for name, value in json.loads(params.get("TemplateParam", "{}")).items():
            text = text.replace(f"${{{name}}}", value)
        return f"【{params['SignName']}】{text}"


def _handler_of(provider: AliyunServer) -> type[BaseHTTPRequestHandler]:
    class Handler(BaseHTTPRequestHandler):
        protocol_version = "HTTP/1.1"

        def do_POST(self) -> None:
            headers = {name.lower(): value for name, value in self.headers.items()}
            status, content = provider.answer(self.path, headers)
            body = json.dumps(content).encode()
            self.send_response(status)
            self.send_header("Content-Type", "application/json;charset=utf-8")
            self.send_header("Content-Length", str(len(body)))
            self.end_headers()
            self.wfile.write(body)

        def log_message(self, format: str, *args: Any) -> None:  # noqa: A002
            """Log nothing."""

    return Handler
