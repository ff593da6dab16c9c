"""The fake SMS provider of a local platform. It replaces Tencent Cloud: it responds like its `SendSms`, but stores each
message as a file. Nothing leaves this machine.

It follows Tencent's documentation of requests and errors. It checks the signature (TC3-HMAC-SHA256) and its time,
missing and wrong parameters, phone numbers that break E.164, and templates that are not approved. It refuses a second
message to the same number within half a minute, too many messages to a number in a day, and too many requests in a
second. A moment after each message it reports to the gateway that the phone has received it.
"""

from __future__ import annotations

import hmac
import json
import re
import threading
import time
import uuid
from collections import defaultdict, deque
from collections.abc import Callable
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from itertools import count
from pathlib import Path
from typing import Any

from chassis.config import demo_mode
from services.notify.channels.tencent_signature import authorization

SECRET_ID = demo_mode.SMS_ACCOUNT
SECRET_KEY = "onehall-demo-sms"  # noqa: S105 (known to all, and good here only)
APP_ID = "1400000000"
SIGN_NAME = "一网通办"
_NOT_ME_HANS = "如非本人操作，请打开 {site}/not-me ，依次输入 {1} 和 {2} 和 {3}。"
_NOT_ME_HANT = "如非本人操作，請開啟 {site}/not-me ，依次輸入 {1} 和 {2} 和 {3}。"
_NOT_ME_EN = "Not you? Open {site}/not-me, enter {1} then {2} then {3}."
TEMPLATES = {
    "1000001": "您的验证码是{1}，{2}分钟内有效。请勿告诉任何人。",
    "1000002": "您的驗證碼是{1}，{2}分鐘內有效。切勿告訴任何人。",
    "1000003": "Your code is {1}, good for {2} minutes. Tell it to nobody.",
    "1000004": f"您的账号有一条安全提醒，详情见站内消息。{_NOT_ME_HANS}",
    "1000005": f"您的帳號有一則安全提醒，詳情見站內消息。{_NOT_ME_HANT}",
    "1000006": f"There is a security notice in your inbox. {_NOT_ME_EN}",
    "1000007": "您现在可以设置新密码：请打开 {site}/recover/link ，依次输入 {1} 和 {2} 和 {3}。切勿告诉任何人。",
    "1000008": "您現在可以設定新密碼：請開啟 {site}/recover/link ，依次輸入 {1} 和 {2} 和 {3}。切勿告訴任何人。",
    "1000009": "You can set a new password: open {site}/recover/link, enter {1} then {2} then {3}. Tell it to nobody.",
    "1000010": "此号码已有账号，我们没有发送验证码。您的账号？请直接登录。不是您的？请改用邮箱，或到大厅窗口办理。",
    "1000011": "此號碼已有帳號，我們沒有發出驗證碼。您的帳號？請直接登入。不是您的？請改用電郵，或到大廳窗口辦理。",
    "1000012": (
        "This number has an account already, so we sent no code. Yours? Sign in. "
        "Not yours? Use an email address, or come to a counter."
    ),
    "1000016": "有人请您同意由其代您办事。请打开 {site}/agree ，看看是谁、办什么事。不认识的人，请不要同意。",
    "1000017": "有人請您同意由其代您辦事。請開啟 {site}/agree ，看看是誰、辦甚麼事。不認識的人，請不要同意。",
    "1000018": (
        "Somebody asks to do things for you. See who and what at {site}/agree. Do not agree if you do not know them."
    ),
    "1000013": "您办理的事项有新的进展，请登录本站查看，或带身份证到大厅窗口查询。",
    "1000014": "您辦理的事項有新的進展，請登入本站查看，或帶身份證到大廳窗口查詢。",
    "1000015": "There is news of something you applied for. Sign in to read it, or ask at a counter.",
    "1000019": "您的申请需要补充材料，请在{1}前补交。请登录本站，或到大厅窗口办理。",
    "1000020": "您的申請需要補充材料，請在{1}前補交。請登入本站，或到大廳窗口辦理。",
    "1000021": "Your application needs something more by {1}. Sign in to send it, or come to a counter.",
    "1000022": "您有一项待遇不用申请，确认后即可领取。请登录 {site}/offers ，或带身份证到大厅窗口确认。确认不收费。",
    "1000023": "您有一項待遇不用申請，確認後即可領取。請登入 {site}/offers ，或帶身份證到大廳窗口確認。確認不收費。",
    "1000024": "You can get a benefit without applying. Confirm it at {site}/offers or at a counter. This is free.",
    "1000025": "有非企业成员在申请中填写了您的企业。请登录本站查看，如未经企业同意，请联系政务大厅。",
    "1000026": "有非企業成員在申請中填寫了您的企業。請登入本站查看，如未經企業同意，請聯絡政務大廳。",
    "1000027": "Somebody who is no member has named your company in an application. Sign in to read more.",
    "1000028": "您尾号{1}的申请，材料已收到。可登录本站或带身份证到大厅查询进度。",
    "1000029": "您尾號{1}的申請，材料已收到。可登入本站或帶身份證到大廳查詢進度。",
    "1000030": "We have received what you sent for your application ending in {1}.",
    "1000031": "您尾号{1}的申请已有结果，请登录本站或带身份证到大厅查询。",
    "1000032": "您尾號{1}的申請已有結果，請登入本站或帶身份證到大廳查詢。",
    "1000033": "Your application ending in {1} has been decided. Sign in to read more, or ask at a counter.",
    "1000034": "您尾号{1}的申请，办理结果可以领取了。领取方式请登录本站或到大厅查询。",
    "1000035": "您尾號{1}的申請，辦理結果可以領取了。領取方式請登入本站或到大廳查詢。",
    "1000036": "The result of your application ending in {1} is ready to collect. Sign in, or ask at a counter.",
    "1000037": "您尾号{1}的申请需要您答复，请尽快登录本站或带身份证到大厅办理。",
    "1000038": "您尾號{1}的申請需要您答覆，請盡快登入本站或帶身份證到大廳辦理。",
    "1000039": "Your application ending in {1} needs your answer. Sign in, or come to a counter.",
    "1000040": "您尾号{1}的申请，约定的时间有新安排，请登录本站或带身份证到大厅查询。",
    "1000041": "您尾號{1}的申請，約定的時間有新安排，請登入本站或帶身份證到大廳查詢。",
    "1000042": "An appointment for your application ending in {1} was set or changed. Sign in, or ask at a counter.",
    "1000043": "您尾号{1}的申请已办完，欢迎登录本站评价本次服务。",
    "1000044": "您尾號{1}的申請已辦完，歡迎登入本站評價本次服務。",
    "1000045": "How was our service for your application ending in {1}? Sign in to rate it.",
    "1000046": "政务大厅窗口人员查询了您的个人记录。如非本人要求，请登录本站反映，或联系政务大厅。",
    "1000047": "政務大廳窗口人員查詢了您的個人記錄。如非本人要求，請登入本站反映，或聯絡政務大廳。",
    "1000048": "A clerk has looked up your record. If you did not ask for this, sign in to report it, or tell a hall.",
    "1000049": "您的回复未计入评价。评价请回复1至5中的一个数字，每件限一次；其他事项请登录本站或到大厅办理。",
    "1000050": "您的回覆未計入評價。評價請回覆1至5中的一個數字，每件限一次；其他事項請登入本站或到大廳辦理。",
    "1000051": "Your reply was not counted. Reply with a digit from 1 to 5, once for each application, or sign in.",
    "1000052": "您或您监护的人的监护人登记有变动。请登录本站查看，或带身份证到大厅窗口核实。",
    "1000053": "您或您監護的人的監護人登記有變動。請登入本站查看，或帶身份證到大廳窗口核實。",
    "1000054": "The record of a guardian has changed, for you or somebody in your care. Sign in, or ask at a counter.",
    "1000070": "有人想请您代办事项。请在十四天内用本号码登录或注册本站后查看。不认识的人，请不要接受。",
    "1000071": "有人想請您代辦事項。請在十四天內用本號碼登入或註冊本站後查看。不認識的人，請不要接受。",
    "1000072": "Somebody wants you to act for them. Sign in or register with this number within 14 days.",
    "1000073": "您的账号已注销，已有的证照仍然有效。如需找回证照，或非本人操作，请带身份证到政务大厅。",
    "1000074": "您的帳號已註銷，已有的證照仍然有效。如需找回證照，或非本人操作，請帶身份證到政務大廳。",
    "1000075": "Your account is closed. Certificates stay valid. To get them back, take your ID to a hall.",
    "1000055": f"有人登录了您的账号。{_NOT_ME_HANS}",
    "1000056": f"有人登入了您的帳號。{_NOT_ME_HANT}",
    "1000057": f"Somebody signed in to your account. {_NOT_ME_EN}",
    "1000058": f"您的账号授权了他人为您代办。{_NOT_ME_HANS}",
    "1000059": f"您的帳號授權了他人為您代辦。{_NOT_ME_HANT}",
    "1000060": f"Your account allowed somebody to act for you. {_NOT_ME_EN}",
    "1000061": f"您账号的密码、登录方式或联系方式有变动。{_NOT_ME_HANS}",
    "1000062": f"您帳號的密碼、登入方式或聯絡方式有變動。{_NOT_ME_HANT}",
    "1000063": f"Your password, sign-in methods or contact details changed. {_NOT_ME_EN}",
    "1000064": f"有人正在找回您的账号。{_NOT_ME_HANS}",
    "1000065": f"有人正在找回您的帳號。{_NOT_ME_HANT}",
    "1000066": f"Somebody is recovering your account. {_NOT_ME_EN}",
    "1000067": (
        "已为您开通工作账号。请在十四天内打开 {site}/join ，"
        "依次输入 {1} 和 {2} 和 {3}，查看用户名并设置密码。切勿告诉任何人。"
    ),
    "1000068": (
        "已為您開通工作帳號。請在十四天內開啟 {site}/join ，"
        "依次輸入 {1} 和 {2} 和 {3}，查看用戶名稱並設定密碼。切勿告訴任何人。"
    ),
    "1000069": (
        "A staff account was opened for you. Within 14 days, open {site}/join and enter {1} then {2} "
        "then {3} to see your user name and choose a password. Tell it to nobody."
    ),
}
FOR_CODES = ("1000001", "1000002", "1000003")
ABROAD = {f"2{template[1:]}": text for template, text in TEMPLATES.items()}
"""The templates for phone numbers outside mainland China. Their texts are the same, but the provider approves them
separately, so they have other numbers."""

CALLBACK_SECRET = "onehall-demo-receipts"  # noqa: S105
RECEIPTS_PATH = f"/callbacks/sms/tencent/{CALLBACK_SECRET}"

SETTINGS = {
    "ONEHALL_SMS_SECRET_ID": SECRET_ID,
    "ONEHALL_SMS_SECRET_KEY": SECRET_KEY,
    "ONEHALL_SMS_APP_ID": APP_ID,
    "ONEHALL_SMS_SIGN_NAME": SIGN_NAME,
    "ONEHALL_SMS_CALLBACK_SECRET": CALLBACK_SECRET,
    "ONEHALL_SMS_TEMPLATES": "zh-Hans=1000001,zh-Hant=1000002,en=1000003",
    "ONEHALL_SMS_NOTICE_TEMPLATES": "zh-Hans=1000004,zh-Hant=1000005,en=1000006",
    "ONEHALL_SMS_NOTICE_SIGN_IN_TEMPLATES": "zh-Hans=1000055,zh-Hant=1000056,en=1000057",
    "ONEHALL_SMS_NOTICE_MANDATE_TEMPLATES": "zh-Hans=1000058,zh-Hant=1000059,en=1000060",
    "ONEHALL_SMS_NOTICE_CREDENTIALS_TEMPLATES": "zh-Hans=1000061,zh-Hant=1000062,en=1000063",
    "ONEHALL_SMS_NOTICE_RECOVERY_TEMPLATES": "zh-Hans=1000064,zh-Hant=1000065,en=1000066",
    "ONEHALL_SMS_RECOVERY_TEMPLATES": "zh-Hans=1000007,zh-Hant=1000008,en=1000009",
    "ONEHALL_SMS_INVITATION_TEMPLATES": "zh-Hans=1000067,zh-Hant=1000068,en=1000069",
    "ONEHALL_SMS_TAKEN_TEMPLATES": "zh-Hans=1000010,zh-Hant=1000011,en=1000012",
    "ONEHALL_SMS_REQUEST_TEMPLATES": "zh-Hans=1000016,zh-Hant=1000017,en=1000018",
    "ONEHALL_SMS_NEWS_TEMPLATES": "zh-Hans=1000013,zh-Hant=1000014,en=1000015",
    "ONEHALL_SMS_ANSWER_TEMPLATES": "zh-Hans=1000019,zh-Hant=1000020,en=1000021",
    "ONEHALL_SMS_OFFER_TEMPLATES": "zh-Hans=1000022,zh-Hant=1000023,en=1000024",
    "ONEHALL_SMS_COMPANY_TEMPLATES": "zh-Hans=1000025,zh-Hant=1000026,en=1000027",
    "ONEHALL_SMS_RECORD_TEMPLATES": "zh-Hans=1000046,zh-Hant=1000047,en=1000048",
    "ONEHALL_SMS_MANDATE_OFFER_TEMPLATES": "zh-Hans=1000070,zh-Hant=1000071,en=1000072",
    "ONEHALL_SMS_CLOSED_TEMPLATES": "zh-Hans=1000073,zh-Hant=1000074,en=1000075",
    "ONEHALL_SMS_GUARDIAN_TEMPLATES": "zh-Hans=1000052,zh-Hant=1000053,en=1000054",
    "ONEHALL_SMS_REPLY_TEMPLATES": "zh-Hans=1000049,zh-Hant=1000050,en=1000051",
    "ONEHALL_SMS_RECEIVED_TEMPLATES": "zh-Hans=1000028,zh-Hant=1000029,en=1000030",
    "ONEHALL_SMS_DECIDED_TEMPLATES": "zh-Hans=1000031,zh-Hant=1000032,en=1000033",
    "ONEHALL_SMS_COLLECT_TEMPLATES": "zh-Hans=1000034,zh-Hant=1000035,en=1000036",
    "ONEHALL_SMS_QUESTION_TEMPLATES": "zh-Hans=1000037,zh-Hant=1000038,en=1000039",
    "ONEHALL_SMS_APPOINTMENT_TEMPLATES": "zh-Hans=1000040,zh-Hant=1000041,en=1000042",
    "ONEHALL_SMS_RATING_TEMPLATES": "zh-Hans=1000043,zh-Hant=1000044,en=1000045",
    "ONEHALL_SMS_ABROAD_TEMPLATES": "zh-Hans=2000001,zh-Hant=2000002,en=2000003",
    "ONEHALL_SMS_ABROAD_NOTICE_TEMPLATES": "zh-Hans=2000004,zh-Hant=2000005,en=2000006",
    "ONEHALL_SMS_ABROAD_RECOVERY_TEMPLATES": "zh-Hans=2000007,zh-Hant=2000008,en=2000009",
    "ONEHALL_SMS_ABROAD_TAKEN_TEMPLATES": "zh-Hans=2000010,zh-Hant=2000011,en=2000012",
    "ONEHALL_SMS_ABROAD_REQUEST_TEMPLATES": "zh-Hans=2000016,zh-Hant=2000017,en=2000018",
    "ONEHALL_SMS_ABROAD_NEWS_TEMPLATES": "zh-Hans=2000013,zh-Hant=2000014,en=2000015",
    "ONEHALL_SMS_ABROAD_ANSWER_TEMPLATES": "zh-Hans=2000019,zh-Hant=2000020,en=2000021",
    "ONEHALL_SMS_ABROAD_OFFER_TEMPLATES": "zh-Hans=2000022,zh-Hant=2000023,en=2000024",
    "ONEHALL_SMS_ABROAD_COMPANY_TEMPLATES": "zh-Hans=2000025,zh-Hant=2000026,en=2000027",
    "ONEHALL_SMS_ABROAD_RECORD_TEMPLATES": "zh-Hans=2000046,zh-Hant=2000047,en=2000048",
    "ONEHALL_SMS_ABROAD_MANDATE_OFFER_TEMPLATES": "zh-Hans=2000070,zh-Hant=2000071,en=2000072",
    "ONEHALL_SMS_ABROAD_CLOSED_TEMPLATES": "zh-Hans=2000073,zh-Hant=2000074,en=2000075",
    "ONEHALL_SMS_ABROAD_GUARDIAN_TEMPLATES": "zh-Hans=2000052,zh-Hant=2000053,en=2000054",
    "ONEHALL_SMS_ABROAD_REPLY_TEMPLATES": "zh-Hans=2000049,zh-Hant=2000050,en=2000051",
}
"""The settings with which `notify` can send text messages through this provider and accept its reports of delivery."""

SAME_NUMBER_SECONDS = 30
PAUSE_VARIABLE = "FAKE_SMS_SAME_NUMBER_SECONDS"
"""Changes that pause, as a customer can in the real provider's console."""

_NUMBER = re.compile(r"\+[1-9][0-9]{6,14}")
_MAINLAND = re.compile(r"\+861[3-9][0-9]{9}")
_NEEDED = ("PhoneNumberSet", "SmsSdkAppId", "TemplateId")
_MAX_SKEW_MINUTES = 5
_MAX_BODY = 64 * 1024


class ApiError(Exception):
    """The provider refuses a request. The argument is the error code from Tencent's documentation."""


class Provider:
    """Handles requests to send text messages, and stores the messages in `folder`.

    Three rate limits can be set. `same_number_seconds` is the time between two messages to one number, `a_day` is how
    many messages a number may get in a day, and `a_second` is how many requests are allowed in a second. At the real
    provider, the customer can change the first two in its console. A message to a number in `slow_numbers` is sent, and
    still gets `InternalError.Timeout`.
    """

    def __init__(
        self,
        folder: Path,
        *,
        site: str = "https://hall.example",
        same_number_seconds: float = SAME_NUMBER_SECONDS,
        a_day: int = 100,
        a_second: int = 3_000,
        now: Callable[[], float] = time.time,
        report: Callable[[str, str], None] = lambda number, serial: None,
    ) -> None:
        folder.mkdir(mode=0o700, parents=True, exist_ok=True)
        self.slow_numbers: set[str] = set()
        self._folder = folder
        self._site = site
        self._same_number_seconds = same_number_seconds
        self._a_day = a_day
        self._a_second = a_second
        self._now = now
        self._report = report
        self._sent: defaultdict[str, deque[float]] = defaultdict(deque)
        self._requests: deque[float] = deque()
        self._numbers = count(1)
        self._lock = threading.Lock()

    def answer(self, headers: dict[str, str], body: bytes) -> dict[str, Any]:
        """Return the JSON response to a request. For an error it contains an error code, and the HTTP status is still
        200."""
        request_id = str(uuid.uuid4())
        try:
            with self._lock:
                content = self._content(headers, body)
        except ApiError as error:
            content = {"Error": {"Code": error.args[0], "Message": "See the documentation of this error code."}}
        return {"Response": content | {"RequestId": request_id}}

    def _content(self, headers: dict[str, str], body: bytes) -> dict[str, Any]:
        self._require_signature(headers, body)
        self._enforce_rate_limit()
        if headers.get("x-tc-action") != "SendSms":
            raise ApiError("InvalidAction")
        if headers.get("x-tc-version") != "2021-01-11":
            raise ApiError("NoSuchVersion")
        if not headers.get("x-tc-region"):
            raise ApiError("MissingParameter")
        return {"SendStatusSet": self._send(_parsed(body))}

    def _require_signature(self, headers: dict[str, str], body: bytes) -> None:
        given = headers.get("authorization", "")
        if "Credential=" not in given:
            raise ApiError("AuthFailure.InvalidAuthorization")
        if f"Credential={SECRET_ID}/" not in given:
            raise ApiError("AuthFailure.SecretIdNotFound")
        timestamp = headers.get("x-tc-timestamp", "")
        if not timestamp.isdecimal() or abs(self._now() - int(timestamp)) > _MAX_SKEW_MINUTES * 60:
            raise ApiError("AuthFailure.SignatureExpire")
        expected = authorization(
            SECRET_ID,
            SECRET_KEY,
            service="sms",
            host=headers.get("host", ""),
            action=headers.get("x-tc-action", ""),
            payload=body,
            timestamp=int(timestamp),
        )
        if not hmac.compare_digest(expected.encode(), given.encode()):
            raise ApiError("AuthFailure.SignatureFailure")

    def _enforce_rate_limit(self) -> None:
        now = self._now()
        _forget(self._requests, now - 1)
        if len(self._requests) >= self._a_second:
            raise ApiError("RequestLimitExceeded")
        self._requests.append(now)

    def _send(self, request: dict[str, Any]) -> list[dict[str, Any]]:
        numbers = request["PhoneNumberSet"]
        if len(numbers) > 200:
            raise ApiError("LimitExceeded.PhoneNumberCountLimit")
        if request["SmsSdkAppId"] != APP_ID:
            raise ApiError("UnauthorizedOperation.SmsSdkAppIdVerifyFail")
        parameters = request.get("TemplateParamSet", [])
        return [self._send_one(str(number), request, parameters) for number in numbers]

    def _send_one(self, number: str, request: dict[str, Any], parameters: list[str]) -> dict[str, Any]:
        code = self._code_for(number, request, parameters)
        serial = ""
        if code == "Ok":
            serial = f"5000:{uuid.uuid4().int % 10**19}"
            self._sent[number].append(self._now())
            self._store(number, (TEMPLATES | ABROAD)[request["TemplateId"]], parameters)
            self._report(number, serial)
            if number in self.slow_numbers:
                code, serial = "InternalError.Timeout", ""
        return {
            "SerialNo": serial,
            "PhoneNumber": number,
            "Fee": int(code == "Ok"),
            "SessionContext": request.get("SessionContext", ""),
            "Code": code,
            "Message": "send success" if code == "Ok" else code,
            "IsoCode": "CN" if number.startswith("+86") else "",
        }

    def _code_for(self, number: str, request: dict[str, Any], parameters: list[str]) -> str:
        template, is_abroad = (TEMPLATES | ABROAD).get(request["TemplateId"], ""), not number.startswith("+86")
        if _NUMBER.fullmatch(number) is None or (number.startswith("+86") and _MAINLAND.fullmatch(number) is None):
            return "InvalidParameterValue.IncorrectPhoneNumber"
        if number.startswith("+86") and request.get("SignName") != SIGN_NAME:
            return "FailedOperation.SignatureIncorrectOrUnapproved"
        if template and is_abroad != (request["TemplateId"] in ABROAD):
            sent = "ChineseMainlandTemplateToGlobalPhone" if is_abroad else "GlobalTemplateToChineseMainlandPhone"
            return f"UnsupportedOperation.{sent}"
        if not template:
            return "FailedOperation.TemplateUnapprovedOrNotExist"
        if len(re.findall(r"\{[0-9]\}", template)) != len(parameters):
            return "FailedOperation.TemplateParamSetNotMatchApprovedTemplate"
        # a variable in a template may have at most six characters. In a template for sign-in codes, these must be
        # digits
        possible = "[0-9]{0,6}" if request["TemplateId"].replace("2", "1", 1) in FOR_CODES else ".{0,6}"
        if not all(re.fullmatch(possible, str(parameter)) for parameter in parameters):
            return "InvalidParameterValue.TemplateParameterFormatError"
        return self._limit_of(number)

    def _limit_of(self, number: str) -> str:
        now, sent = self._now(), self._sent[number]
        _forget(sent, now - 86_400)
        if sent and now - sent[-1] < self._same_number_seconds:
            return "LimitExceeded.PhoneNumberThirtySecondLimit"
        return "LimitExceeded.PhoneNumberDailyLimit" if len(sent) >= self._a_day else "Ok"

    def _store(self, number: str, template: str, parameters: list[str]) -> None:
        text = template.replace("{site}", self._site)
        for position, parameter in enumerate(parameters, 1):
            text = text.replace(f"{{{position}}}", str(parameter))
        message = {"to": number, "text": f"【{SIGN_NAME}】{text}", "parameters": parameters, "at": self._now()}
        name = f"{time.monotonic():017.6f}.{next(self._numbers)}.json"
        new = self._folder / f".{name}"
        new.write_text(json.dumps(message, ensure_ascii=False))
        new.rename(self._folder / name)


def _parsed(body: bytes) -> dict[str, Any]:
    try:
        request = json.loads(body)
    except ValueError:
        raise ApiError("FailedOperation.JsonParseFail") from None
    if not isinstance(request, dict) or not all(request.get(name) for name in _NEEDED):
        raise ApiError("MissingParameter")
    return request


def _forget(times: deque[float], until: float) -> None:
    while times and times[0] <= until:
        times.popleft()


def make_server(host: str, port: int, provider: Provider) -> ThreadingHTTPServer:
    class Handler(BaseHTTPRequestHandler):
        protocol_version = "HTTP/1.1"

        def do_POST(self) -> None:
            length = int(self.headers.get("Content-Length", "0"))
            if length > _MAX_BODY:
                self.send_error(413)
                return
            headers = {name.lower(): value for name, value in self.headers.items()}
            response = json.dumps(provider.answer(headers, self.rfile.read(length))).encode()
            self.send_response(200)
            self.send_header("Content-Type", "application/json")
            self.send_header("Content-Length", str(len(response)))
            self.end_headers()
            self.wfile.write(response)

        def log_message(self, format: str, *args: Any) -> None:  # noqa: A002
            """Log nothing, in place of a line for each request."""

    return ThreadingHTTPServer((host, port), Handler)
