"""Sends SMS through Tencent Cloud's `SendSms` (version 2021-01-11).

The provider sends only texts that it has approved before, as templates. There is a template for each language and
purpose, with these parameters:

- One-time codes: the code, and for how many minutes it is valid.
- Security notices and recoveries of an account: three parameters, which form the code to type in.
- A notification that asks for something by a certain day: this day.
- Everything else, such as other notifications about cases: none, because a parameter may have only few characters and
  no links.
"""

from __future__ import annotations

import json
from collections.abc import Callable
from typing import Any
from urllib.parse import urlsplit

import httpx2
from pydantic import Field, SecretStr

from chassis.config.settings import BaseUrl, ProcessSettings
from chassis.util import clock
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
from services.notify.channels.http_errors import classify_http_error
from services.notify.channels.response_values import UNREADABLE, find_id, read_text
from services.notify.channels.tencent_signature import CONTENT_TYPE, authorization


class TencentSettings(ProcessSettings):
    sms_url: BaseUrl = Field(
        default="https://sms.tencentcloudapi.com",
        description="the URL of Tencent Cloud's API for text messages, without a path",
    )
    sms_secret_id: str = Field(
        default="",
        description=(
            "the account at Tencent Cloud SMS ([text messages](docs/operate/connect/text-messages.md)). If you set "
            "this, you must also set the key, the application id, the signature and the templates. Without any "
            "provider of text messages, codes are sent by email only"
        ),
    )
    sms_secret_key: SecretStr = Field(default=SecretStr(""), description="the key of `ONEHALL_SMS_SECRET_ID`")
    sms_region: str = Field(default="ap-guangzhou", description="the region of Tencent Cloud SMS")
    sms_app_id: str = Field(default="", description="the id of the application at Tencent Cloud SMS")
    sms_sign_name: str = Field(
        default="", description="the signature of text messages, as Tencent Cloud has approved it"
    )
    sms_templates: Templates = Field(
        default="",
        description=(
            "the approved template of one-time codes in each language: `zh-Hans=1110,zh-Hant=1111,en=1112`. If the "
            "gateway gets this setting with an empty value and has no `ONEHALL_SMS_PROVIDERS`, it offers nothing by "
            "text message, and people register by email"
        ),
    )
    sms_notice_templates: Templates = ""
    sms_notice_sign_in_templates: Templates = ""
    sms_notice_mandate_templates: Templates = ""
    sms_notice_credentials_templates: Templates = ""
    sms_notice_recovery_templates: Templates = ""
    sms_recovery_templates: Templates = ""
    sms_invitation_templates: Templates = ""
    sms_abroad_templates: Templates = ""
    sms_abroad_notice_templates: Templates = ""
    sms_abroad_recovery_templates: Templates = ""
    sms_taken_templates: Templates = ""
    sms_abroad_taken_templates: Templates = ""
    sms_request_templates: Templates = ""
    sms_abroad_request_templates: Templates = ""
    sms_news_templates: Templates = ""
    sms_answer_templates: Templates = ""
    sms_offer_templates: Templates = ""
    sms_company_templates: Templates = ""
    sms_record_templates: Templates = ""
    sms_guardian_templates: Templates = ""
    sms_mandate_offer_templates: Templates = ""
    sms_closed_templates: Templates = ""
    sms_reply_templates: Templates = ""
    sms_received_templates: Templates = ""
    sms_decided_templates: Templates = ""
    sms_collect_templates: Templates = ""
    sms_question_templates: Templates = ""
    sms_appointment_templates: Templates = ""
    sms_rating_templates: Templates = ""
    sms_abroad_answer_templates: Templates = ""
    sms_abroad_offer_templates: Templates = ""
    sms_abroad_company_templates: Templates = ""
    sms_abroad_record_templates: Templates = ""
    sms_abroad_guardian_templates: Templates = ""
    sms_abroad_mandate_offer_templates: Templates = ""
    sms_abroad_closed_templates: Templates = ""
    sms_abroad_reply_templates: Templates = ""
    sms_abroad_news_templates: Templates = ""
    sms_a_minute: int | None = Field(
        default=None, ge=1, description="how many text messages Tencent Cloud accepts in a minute"
    )
    sms_a_day: int | None = Field(
        default=None,
        ge=10,
        description=(
            "how many text messages Tencent Cloud accepts in a day. OneHall [reserves a part for one-time "
            "codes](docs/operate/connect/text-messages.md#daily-limits)"
        ),
    )
    sms_a_day_per_number: int | None = Field(
        default=None, ge=2, description="how many text messages Tencent Cloud accepts for one number in a day"
    )


_VERSION = "2021-01-11"
_TOO_SOON_SECONDS = 10

_LATER = (
    "LimitExceeded.PhoneNumberThirtySecondLimit",
    "LimitExceeded.DeliveryFrequencyLimit",
    "LimitExceeded.GlobalSmsSendingRateLimit",
)
"""Error codes after which the same message to the same number may succeed within half a minute."""

_AT_NIGHT = "FailedOperation.MarketingSendTimeConstraint"
_AT_NIGHT_SECONDS = 1800
"""How long a message waits that the provider refuses because of the time of day. Templates of the kind "marketing" are
sent only from 8 to 22 o'clock, and all others at any time."""

_NUMBER_REFUSED = (
    "InvalidParameterValue.IncorrectPhoneNumber",
    "FailedOperation.PhoneNumberInBlacklist",
    "FailedOperation.PhoneNumberOnBlacklist",
    "LimitExceeded.PhoneNumberOneHourLimit",
    "LimitExceeded.PhoneNumberDailyLimit",
    "LimitExceeded.PhoneNumberSameContentDailyLimit",
    "FailedOperation.PhoneNumberParseFail",
    "UnsupportedOperation.UnsupportedRegion",
    # the provider's old spelling
    "UnsupportedOperation.UnsuportedRegion",
)
"""Error codes that concern only this phone number. It gets no message while the code is valid. Messages to other
numbers are still sent."""

_TEXT_REFUSED = (
    "FailedOperation.ContainSensitiveWord",
    "FailedOperation.TemplateIdNotExist",
    "FailedOperation.TemplateIncorrectOrUnapproved",
    "FailedOperation.TemplateParamSetNotMatchApprovedTemplate",
    "FailedOperation.TemplateUnapprovedOrNotExist",
    "InvalidParameter.DirtyWordFound",
    "InvalidParameterValue.ContentLengthLimit",
    "InvalidParameterValue.ProhibitedUseUrlInTemplateParameter",
    "InvalidParameterValue.TemplateParameterFormatError",
    "InvalidParameterValue.TemplateParameterLengthLimit",
    "InvalidParameterValue.TemplateWithDirtyWords",
    "UnsupportedOperation.ChineseMainlandTemplateToGlobalPhone",
    "UnsupportedOperation.GlobalTemplateToChineseMainlandPhone",
)
"""Error codes that concern the template. It would be refused for all other numbers, too, because what we put into it
always has the same form."""

_OF_THE_ACCOUNT = (
    "AuthFailure",
    "UnauthorizedOperation",
    "RequestLimitExceeded",
    "ServiceUnavailable",
    "LimitExceeded.App",
    "LimitExceeded.DailyLimit",
    "FailedOperation.InsufficientBalanceInSmsPackage",
    "FailedOperation.MissingSignature",
    "FailedOperation.SignatureIncorrectOrUnapproved",
    "InvalidParameter.AppidAndBizId",
    "InvalidParameterValue.SdkAppIdNotExist",
    "InternalError.RequestTimeException",
    "InternalError.Sig",
)
"""The prefixes of error codes that concern our account, its money or quota, or the provider. Further messages would
fail, too."""


_INTERNAL = "InternalError"
"""The prefix of the provider's own errors, such as `InternalError.Timeout`. Except for those about our account, they do
not say whether the message was sent."""


class Tencent:
    """Sends SMS through Tencent Cloud. `now` returns the Unix time, with which requests are signed. The provider
    refuses requests whose time is five minutes off."""

    name = "tencent"
    max_concurrent = 16

    def __init__(
        self, settings: TencentSettings, http: httpx2.AsyncClient, now: Callable[[], float] = clock.timestamp
    ) -> None:
        self.per_minute = settings.sms_a_minute
        self.sends_notifications = bool(settings.sms_news_templates)
        self._settings = settings
        self._http = http
        self._now = now

    async def send(self, message: Message) -> str | None:
        """Send a message to a phone number in E.164 format with `+`. Return the id that the provider gives to it, by
        which its reports name the message."""
        settings = self._settings
        approved = self._approved_for(message)
        if approved is None:
            raise no_template(message)
        body = {
            "PhoneNumberSet": [message.address],
            "SmsSdkAppId": settings.sms_app_id,
            "SignName": settings.sms_sign_name,
            "TemplateId": approved.template,
            "TemplateParamSet": list(approved.values),
            "SessionContext": message.id,
        }
        response = await self._call("SendSms", json.dumps(body).encode())
        if "Error" in response:
            raise _failure(read_text(response["Error"], "Code"))
        # there is one number, so there is one status
        statuses = response.get("SendStatusSet")
        if not isinstance(statuses, list) or not statuses:
            raise Unanswered(UNREADABLE)
        code = read_text(statuses[0], "Code")
        if code == "Ok":
            return find_id(statuses[0], "SerialNo")
        if is_abroad(message) and code not in (*_LATER, *_TEXT_REFUSED) and not code.startswith(_INTERNAL):
            # limits for foreign numbers must not stop the messages to all other numbers
            raise Refused(code)
        raise _failure(code)

    def template_of(self, message: Message) -> str | None:
        approved = self._approved_for(message)
        return approved.template if approved else None

    def _approved_for(self, message: Message) -> Approved | None:
        return approved_for(message, self._settings, self.name, "sms")

    async def close(self) -> None:
        await self._http.aclose()

    async def _call(self, action: str, payload: bytes) -> dict[str, Any]:
        settings, timestamp = self._settings, int(self._now())
        signature = authorization(
            settings.sms_secret_id,
            settings.sms_secret_key.get_secret_value(),
            service="sms",
            host=urlsplit(settings.sms_url).netloc,
            action=action,
            payload=payload,
            timestamp=timestamp,
        )
        headers = {
            "Authorization": signature,
            "Content-Type": CONTENT_TYPE,
            "X-TC-Action": action,
            "X-TC-Version": _VERSION,
            "X-TC-Timestamp": str(timestamp),
            "X-TC-Region": settings.sms_region,
        }
        try:
            http_response = await self._http.post(f"{settings.sms_url}/", content=payload, headers=headers)
            response = http_response.raise_for_status().json()["Response"]
        except httpx2.HTTPError as error:
            raise classify_http_error(error) from error
        except (ValueError, KeyError, TypeError) as error:
            raise Unanswered(UNREADABLE) from error
        if not isinstance(response, dict):
            raise Unanswered(UNREADABLE)
        return response


def _failure(code: str) -> NotSent:
    if code in _LATER:
        return Deferred(code, _TOO_SOON_SECONDS)
    if code == _AT_NIGHT:
        return Deferred(code, _AT_NIGHT_SECONDS)
    if code in _NUMBER_REFUSED:
        return Refused(code)
    if code in _TEXT_REFUSED:
        return TextRefused(code)
    if code.startswith(_OF_THE_ACCOUNT):
        return Unavailable(code)
    if code.startswith(_INTERNAL):
        return Unanswered(code)
    return Unexplained(code)
