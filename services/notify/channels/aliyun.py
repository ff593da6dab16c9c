"""Sends SMS through Alibaba Cloud's `SendSms` (Dysmsapi, version 2017-05-25).

The provider sends only texts that it has approved before, as templates. There is a template for each language and
purpose, with these variables:

- One-time codes: at most `${code}`. So the template itself says for how long codes are valid.
- Security notices and recoveries of an account: `${code1}`, `${code2}` and `${code3}`, which form the code to type in.
- A notification that asks for something by a certain day: `${day}`.
- Everything else, such as other notifications about cases: none, because a variable must not contain a link.
"""

from __future__ import annotations

import json
import uuid
from collections.abc import Callable
from typing import Any
from urllib.parse import urlsplit

import httpx2
from pydantic import Field, SecretStr

from chassis.config.settings import BaseUrl, ProcessSettings
from chassis.util import clock
from services.notify.channels.aliyun_signature import query_string, signed_headers
from services.notify.channels.approved_sms_templates import Approved, Templates, approved_for, is_abroad, no_template
from services.notify.channels.base import (
    Deferred,
    Message,
    NotSent,
    Refused,
    TextRefused,
    Unanswered,
    Unavailable,
    Unexplained,
)
from services.notify.channels.http_errors import classify_http_error, classify_status
from services.notify.channels.response_values import find_id
from services.notify.rendering import CODE, NOTICE, RECOVERY


class AliyunSettings(ProcessSettings):
    aliyun_url: BaseUrl = Field(
        default="https://dysmsapi.aliyuncs.com",
        description="the URL of Alibaba Cloud's API for text messages, without a path",
    )
    aliyun_key_id: str = Field(
        default="",
        description=(
            "the account at Alibaba Cloud SMS ([text messages](docs/operate/connect/text-messages.md)). If you set "
            "this, you must also set the secret, the signature and the templates"
        ),
    )
    aliyun_key_secret: SecretStr = Field(default=SecretStr(""), description="the secret of `ONEHALL_ALIYUN_KEY_ID`")
    aliyun_sign_name: str = Field(
        default="", description="the signature of text messages, as Alibaba Cloud has approved it"
    )
    aliyun_templates: Templates = Field(
        default="",
        description="Alibaba Cloud's template of one-time codes in each language: `zh-Hans=SMS_1110,en=SMS_1112`",
    )
    aliyun_notice_templates: Templates = ""
    aliyun_notice_sign_in_templates: Templates = ""
    aliyun_notice_mandate_templates: Templates = ""
    aliyun_notice_credentials_templates: Templates = ""
    aliyun_notice_recovery_templates: Templates = ""
    aliyun_recovery_templates: Templates = ""
    aliyun_invitation_templates: Templates = ""
    aliyun_taken_templates: Templates = ""
    aliyun_request_templates: Templates = ""
    aliyun_news_templates: Templates = ""
    aliyun_answer_templates: Templates = ""
    aliyun_offer_templates: Templates = ""
    aliyun_company_templates: Templates = ""
    aliyun_record_templates: Templates = ""
    aliyun_guardian_templates: Templates = ""
    aliyun_mandate_offer_templates: Templates = ""
    aliyun_closed_templates: Templates = ""
    aliyun_reply_templates: Templates = ""
    aliyun_received_templates: Templates = ""
    aliyun_decided_templates: Templates = ""
    aliyun_collect_templates: Templates = ""
    aliyun_question_templates: Templates = ""
    aliyun_appointment_templates: Templates = ""
    aliyun_rating_templates: Templates = ""
    aliyun_abroad_templates: Templates = ""
    aliyun_abroad_notice_templates: Templates = ""
    aliyun_abroad_recovery_templates: Templates = ""
    aliyun_abroad_taken_templates: Templates = ""
    aliyun_abroad_request_templates: Templates = ""
    aliyun_abroad_news_templates: Templates = ""
    aliyun_abroad_answer_templates: Templates = ""
    aliyun_abroad_offer_templates: Templates = ""
    aliyun_abroad_company_templates: Templates = ""
    aliyun_abroad_record_templates: Templates = ""
    aliyun_abroad_guardian_templates: Templates = ""
    aliyun_abroad_mandate_offer_templates: Templates = ""
    aliyun_abroad_closed_templates: Templates = ""
    aliyun_abroad_reply_templates: Templates = ""
    aliyun_a_minute: int | None = Field(
        default=None, ge=1, description="how many text messages Alibaba Cloud accepts in a minute"
    )
    aliyun_a_day: int | None = Field(
        default=None,
        ge=10,
        description=(
            "how many text messages Alibaba Cloud accepts in a day. OneHall [reserves a part for one-time "
            "codes](docs/operate/connect/text-messages.md#daily-limits)"
        ),
    )


_VARIABLES = {CODE: ("code",), NOTICE: ("code1", "code2", "code3"), RECOVERY: ("code1", "code2", "code3")}

_VERSION = "2017-05-25"

_LATER = ("isv.BUSINESS_LIMIT_CONTROL",)
"""Error codes after which the same message may succeed later: the number has had too many messages in this minute, hour
or day."""

_NUMBER_REFUSED = (
    "isv.MOBILE_NUMBER_ILLEGAL",
    "isv.BLACK_KEY_CONTROL_LIMIT",
    "isv.CUSTOMER_REFUSED",
    "isv.NOT_SUPPORTED_COUNTRY",
)
"""Error codes that concern only this phone number. Messages to other numbers are still sent."""

_TEXT_REFUSED = (
    "isv.SMS_TEMPLATE_ILLEGAL",
    "isv.SMS_CONTENT_ILLEGAL",
    # the signature is of another kind than the template
    "isv.SMS_SIGNATURE_SCENE_ILLEGAL",
    "isv.TEMPLATE_MISSING_PARAMETERS",
    "isv.TEMPLATE_PARAMS_ILLEGAL",
    "isv.INVALID_PARAMETERS",
    "isv.INVALID_JSON_PARAM",
    "isv.PARAM_LENGTH_LIMIT",
    "isv.PARAM_NOT_SUPPORT_URL",
    # the template is one for numbers abroad
    "isv.DOMESTIC_NUMBER_NOT_SUPPORTED",
)
"""Error codes that concern the template. It would be refused for all other numbers, too, because what we put into it
always has the same form."""

_OF_SIGNATURES = ("isv.SMS_SIGN", "isv.SIGN_")
"""The prefixes of error codes that mean that our signature, the sender's name in a text message, is wrong."""

_OF_THE_ACCOUNT = (
    *_OF_SIGNATURES,
    "isp.RAM_PERMISSION_DENY",
    "isv.ACCOUNT_",
    "isv.AMOUNT_NOT_ENOUGH",
    "isv.DAY_LIMIT_CONTROL",
    "isv.DENY_IP_RANGE",
    "isv.MONTH_LIMIT_CONTROL",
    "isv.OUT_OF_SERVICE",
    "isv.PRODUCT_UN",
    "Forbidden",
    "InvalidAccessKeyId",
    "InvalidTimeStamp",
    "ServiceUnavailable",
    "SignatureDoesNotMatch",
    "Throttling",
)
"""The prefixes of error codes that concern our account, its money or quota, or the provider. Further messages would
fail, too."""


_INTERNAL = ("isp.", "InternalError", "UnknownError")
"""The prefixes of the provider's own errors, such as `isp.SYSTEM_ERROR`. They do not say whether the message was
sent."""


class Aliyun:
    """Sends SMS through Alibaba Cloud. `now` returns the Unix time, with which requests are signed. The provider
    refuses requests whose time is fifteen minutes off."""

    name = "aliyun"
    max_concurrent = 16

    def __init__(
        self, settings: AliyunSettings, http: httpx2.AsyncClient, now: Callable[[], float] = clock.timestamp
    ) -> None:
        self.per_minute = settings.aliyun_a_minute
        self.sends_notifications = bool(settings.aliyun_news_templates)
        self._settings = settings
        self._http = http
        self._now = now

    async def send(self, message: Message) -> str | None:
        """Send a message to a phone number in E.164 format with `+`. The provider gets the id of the delivery, and
        repeats it in its reports."""
        approved = self._approved_for(message)
        if approved is None:
            raise no_template(message)
        parameters = {
            # abroad, the provider wants the country's code without a sign before it
            "PhoneNumbers": message.address.removeprefix("+"),
            "SignName": self._settings.aliyun_sign_name,
            "TemplateCode": approved.template,
            "OutId": message.id,
        }
        if names := (approved.variable,) if approved.variable else _VARIABLES.get(message.template):
            parameters["TemplateParam"] = json.dumps(dict(zip(names, approved.values, strict=False)))
        response = await self._call("SendSms", parameters)
        code = response["Code"]
        if code == "OK":
            return find_id(response, "BizId")
        if is_abroad(message) and code.startswith(_OF_SIGNATURES) and code not in _TEXT_REFUSED:
            # a signature may be valid only in the mainland; this must not stop the messages to all other numbers
            raise Refused(code)
        raise _failure(code)

    def template_of(self, message: Message) -> str | None:
        approved = self._approved_for(message)
        return approved.template if approved else None

    def _approved_for(self, message: Message) -> Approved | None:
        return approved_for(message, self._settings, self.name, "aliyun")

    async def close(self) -> None:
        await self._http.aclose()

    async def _call(self, action: str, parameters: dict[str, str]) -> dict[str, Any]:
        """Send a request to the provider and return its response. The provider wants the parameters in the URL, so no
        error may show this URL."""
        settings, query = self._settings, query_string(parameters)
        headers = signed_headers(
            settings.aliyun_key_id,
            settings.aliyun_key_secret.get_secret_value(),
            host=urlsplit(settings.aliyun_url).netloc,
            action=action,
            version=_VERSION,
            query=query,
            now=self._now(),
            nonce=uuid.uuid4().hex,
        )
        try:
            response = await self._http.post(f"{settings.aliyun_url}/?{query}", headers=headers)
        except httpx2.HTTPError as error:
            raise classify_http_error(error) from None
        try:
            # a refused request has a status of 4xx, and says why in the same way
            content = response.json()
        except ValueError:
            content = None
        if not isinstance(content, dict) or not isinstance(content.get("Code"), str):
            raise classify_status(response.status_code)
        return content


def _failure(code: str) -> NotSent:
    if code in _LATER:
        return Deferred(code)
    if code in _NUMBER_REFUSED:
        return Refused(code)
    if code in _TEXT_REFUSED:
        return TextRefused(code)
    if code.startswith(_OF_THE_ACCOUNT):
        return Unavailable(code)
    if code.startswith(_INTERNAL):
        return Unanswered(code)
    return Unexplained(code)
