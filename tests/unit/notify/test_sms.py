from __future__ import annotations

import asyncio
from dataclasses import replace
from datetime import UTC, date, datetime
from pathlib import Path
from typing import Any

import httpx2
import pytest

from cli.local.fakes import sms_provider
from services.notify.channels.aliyun import Aliyun
from services.notify.channels.approved_sms_templates import Approved, approved_for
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
from services.notify.channels.tencent import Tencent
from services.notify.channels.tencent_signature import authorization
from services.notify.rendering import Text
from services.notify.sender.provider_factory import warn_of_missing_sms
from services.notify.sender.settings import SenderSettings

NEEDED = {
    "ONEHALL_ENVIRONMENT": "local",
    "ONEHALL_BASE_URL": "http://127.0.0.1:8000",
    "ONEHALL_API_URL": "http://127.0.0.1:8000",
    "ONEHALL_NOTIFY_CLIENT_SECRET": "secret",
    "ONEHALL_SMTP_HOST": "127.0.0.1",
    "ONEHALL_MAIL_FROM": "no-reply@onehall.example",
}


def test_a_request_is_signed_as_in_the_provider_s_own_example() -> None:
    payload = rb'{"Limit": 1, "Filters": [{"Values": ["\u672a\u547d\u540d"], "Name": "instance-name"}]}'
    signed = authorization(
        "AKID" + "*" * 32,
        "*" * 32,
        service="cvm",
        host="cvm.tencentcloudapi.com",
        action="DescribeInstances",
        payload=payload,
        timestamp=1551113065,
    )
    assert signed.endswith("Signature=10b1a37a7301a02ca19a647ad722d5e43b4b3cff309d421d85b46093f6ab6c4f")


def settings(monkeypatch: pytest.MonkeyPatch, **given: str) -> SenderSettings:
    for name, value in (NEEDED | given).items():
        monkeypatch.setenv(name, value)
    return SenderSettings()


def message(locale: str, address: str = "+8613800000001", **more: Any) -> Message:
    return Message("1", address, locale, Text("", ""), datetime.now(UTC), "case.accepted", **more)


def template_of(about: Message, configuration: SenderSettings, provider: str = "tencent") -> str | None:
    found = approved_for(about, configuration, provider, {"tencent": "sms"}.get(provider, provider))
    return found.template if found else None


def test_a_message_has_the_template_of_its_language_and_country(monkeypatch: pytest.MonkeyPatch) -> None:
    assert template_of(message("en"), settings(monkeypatch)) is None
    templates = {"ONEHALL_SMS_NEWS_TEMPLATES": "en=3,zh-Hans=1", "ONEHALL_SMS_ABROAD_NEWS_TEMPLATES": "en=9"}
    some = settings(monkeypatch, **templates)
    assert [template_of(message(locale), some) for locale in ("en", "zh-Hant")] == ["3", "1"]
    assert template_of(message("zh-Hans", "+85290000001"), some) == "9"


def test_a_template_that_an_operator_has_named_is_not_used_abroad(monkeypatch: pytest.MonkeyPatch) -> None:
    templates = {"ONEHALL_SMS_NEWS_TEMPLATES": "en=3", "ONEHALL_SMS_ABROAD_NEWS_TEMPLATES": "en=9"}
    some, approved = settings(monkeypatch, ONEHALL_ALIYUN_NEWS_TEMPLATES="en=4", **templates), {"tencent": "77"}
    assert template_of(message("en", approved=approved), some) == "77"
    assert template_of(message("en", approved=approved), some, "aliyun") == "4"
    assert template_of(message("en", "+85290000001", approved=approved), some) == "9"


@pytest.mark.parametrize(
    ("event", "words"),
    [
        ("case.submitted", "已收到"),
        ("case.approved", "已有结果"),
        ("case.refused", "已有结果"),
        ("case.answered", "已有结果"),
        ("case.acknowledged", "已有结果"),
        ("case.not-accepted", "已有结果"),
        ("case.withdrawn", "已有结果"),
        ("case.lapsed", "已有结果"),
        ("collection.announced", "可以领取"),
        ("question.asked", "需要您答复"),
        ("reminder.step-due", "需要您答复"),
        ("case.appointment-moved", "新安排"),
        ("rating.invited", "评价"),
    ],
)
def test_the_demo_says_what_has_happened(monkeypatch: pytest.MonkeyPatch, event: str, words: str) -> None:
    about = replace(message("zh-Hans", number="202701020000000214"), template=event)
    found = approved_for(about, settings(monkeypatch, **sms_provider.SETTINGS), "tencent", "sms")
    assert found is not None
    assert words in sms_provider.TEMPLATES[found.template]
    assert found.values == ("0214",)


def test_a_missing_template_falls_back_without_a_parameter(monkeypatch: pytest.MonkeyPatch) -> None:
    general = {"ONEHALL_ALIYUN_NEWS_TEMPLATES": "zh-Hans=1,en=2", "ONEHALL_ALIYUN_ABROAD_NEWS_TEMPLATES": "en=3"}
    some = settings(monkeypatch, ONEHALL_ALIYUN_DECIDED_TEMPLATES="zh-Hans=4", **general)
    decided = replace(message("zh-Hant", number="202701020000000214"), template="case.refused")
    for about, expected in (
        (decided, Approved("4", ("0214",), "number")),
        (replace(decided, template="case.submitted"), Approved("1", ())),
        (replace(decided, locale="en"), Approved("2", ())),
        (replace(decided, address="+85290000001"), Approved("3", ())),
    ):
        assert approved_for(about, some, "aliyun", "aliyun") == expected


def test_an_account_hears_of_a_mandate_without_a_template_for_it(monkeypatch: pytest.MonkeyPatch) -> None:
    offered, agreed, to_stranger = (
        replace(message("zh-Hans"), template=name) for name in ("mandate.offered", "mandate.agreed", "mandate-offer")
    )
    general = settings(monkeypatch, ONEHALL_SMS_NEWS_TEMPLATES="zh-Hans=1")
    assert [template_of(about, general) for about in (offered, agreed, to_stranger)] == ["1", "1", None]
    exact = settings(monkeypatch, ONEHALL_SMS_MANDATE_OFFER_TEMPLATES="zh-Hans=2")
    assert [template_of(about, exact) for about in (offered, agreed, to_stranger)] == ["2", "1", "2"]


def test_deadline_is_included_if_a_template_takes_it(monkeypatch: pytest.MonkeyPatch) -> None:
    templates = {"ONEHALL_SMS_NEWS_TEMPLATES": "zh-Hans=1", "ONEHALL_SMS_ABROAD_NEWS_TEMPLATES": "en=9"}
    some = settings(monkeypatch, ONEHALL_SMS_ANSWER_TEMPLATES="zh-Hans=2", **templates)
    for reader in ("zh-Hans", "en"):
        # the day is in the language of the template
        with_deadline = message(reader, day=date(2027, 1, 6))
        assert approved_for(with_deadline, some, "tencent", "sms") == Approved("2", ("1月6日",), "day")
    assert approved_for(message("zh-Hans"), some, "tencent", "sms") == Approved("1", ())
    abroad = message("zh-Hans", "+85290000001", day=date(2027, 1, 6))
    assert approved_for(abroad, some, "tencent", "sms") == Approved("9", ()), (
        "a message without the day is better than none"
    )


@pytest.mark.parametrize(
    ("given", "warning"),
    [
        ({}, "people who have only a phone are not told"),
        ({"ONEHALL_SMS_SECRET_ID": "id"}, "without ONEHALL_SMS_NEWS_TEMPLATES"),
        ({"ONEHALL_SMS_SECRET_ID": "id", "ONEHALL_SMS_NEWS_TEMPLATES": "en=3"}, "without ONEHALL_SMS_ANSWER_TEMPLATES"),
        ({"ONEHALL_ALIYUN_KEY_ID": "id"}, "without ONEHALL_ALIYUN_NEWS_TEMPLATES"),
        ({"ONEHALL_SMPP_HOST": "smsc"}, None),
    ],
)
def test_incomplete_sms_configuration_logs_a_warning(
    monkeypatch: pytest.MonkeyPatch, caplog: pytest.LogCaptureFixture, given: dict[str, str], warning: str | None
) -> None:
    warn_of_missing_sms(settings(monkeypatch, **given))
    warned = [record.getMessage() for record in caplog.records]
    assert (warning in warned[0]) if warning else not warned


@pytest.mark.parametrize(
    ("code", "expected_error", "seconds"),
    [
        ("FailedOperation.MarketingSendTimeConstraint", Deferred, 1800),
        ("LimitExceeded.DeliveryFrequencyLimit", Deferred, 10),
        ("InvalidParameter.DirtyWordFound", TextRefused, None),
        ("InvalidParameterValue.TemplateWithDirtyWords", TextRefused, None),
        ("FailedOperation.PhoneNumberInBlacklist", Refused, None),
        ("LimitExceeded.AppDailyLimit", Unavailable, None),
        ("FailedOperation.OfNextYear", Unexplained, None),
    ],
)
def test_only_account_wide_errors_pause_all_messages(
    monkeypatch: pytest.MonkeyPatch, code: str, expected_error: type[NotSent], seconds: float | None
) -> None:
    """The codes are from Tencent Cloud's list of errors."""
    status = {"SerialNo": "", "PhoneNumber": "+8613800000001", "Code": code, "Message": "refused"}
    response = {"Response": {"SendStatusSet": [status], "RequestId": "1"}}
    account = {"ONEHALL_SMS_SECRET_ID": "id", "ONEHALL_SMS_NEWS_TEMPLATES": "en=3"}
    configuration = settings(monkeypatch, **account)

    async def send() -> None:
        transport = httpx2.MockTransport(lambda request: httpx2.Response(200, json=response))
        provider = Tencent(configuration, httpx2.AsyncClient(transport=transport))
        try:
            await provider.send(message("en"))
        finally:
            await provider.close()

    with pytest.raises(NotSent) as refusal:
        asyncio.run(send())
    assert (type(refusal.value), refusal.value.seconds) == (expected_error, seconds)


@pytest.mark.parametrize("address", ["+8613800000001", "+85290000001"])
@pytest.mark.parametrize(
    ("provider_class", "status", "body", "expected_error"),
    [
        (Tencent, 200, {"Response": {"Error": {"Code": "InternalError.Timeout"}}}, Unanswered),
        (Tencent, 200, {"Response": {"SendStatusSet": [{"Code": "InternalError.Timeout"}]}}, Unanswered),
        (Tencent, 200, {"Response": {"Error": {"Code": "InternalError.SendAndRecvFail"}}}, Unanswered),
        (Tencent, 200, {"Response": {"SendStatusSet": []}}, Unanswered),
        (Tencent, 200, {"Response": {"SendStatusSet": [{"Code": True}]}}, Unanswered),
        (Tencent, 200, "<html>", Unanswered),
        (Tencent, 504, "", Unanswered),
        (Tencent, 503, "", Unavailable),
        (Tencent, 200, {"Response": {"Error": {"Code": "InternalError.SigVerificationFail"}}}, Unavailable),
        (Aliyun, 200, {"Code": "isp.SYSTEM_ERROR"}, Unanswered),
        (Aliyun, 500, {"Code": "InternalError"}, Unanswered),
        (Aliyun, 200, {"Code": 0}, Unanswered),
        (Aliyun, 502, "", Unanswered),
        (Aliyun, 404, "", Unavailable),
        (Aliyun, 200, {"Code": "isp.RAM_PERMISSION_DENY"}, Unavailable),
    ],
)
def test_only_a_response_that_rules_out_the_sending_is_an_outage(
    monkeypatch: pytest.MonkeyPatch,
    address: str,
    provider_class: type[Tencent | Aliyun],
    status: int,
    body: object,
    expected_error: type[NotSent],
) -> None:
    """Outages are retried without a limit, so each of them could be a further copy."""
    names = ("SMS", "SMS_ABROAD", "ALIYUN", "ALIYUN_ABROAD")
    configuration = settings(monkeypatch, **{f"ONEHALL_{name}_NEWS_TEMPLATES": "en=3" for name in names})

    async def send() -> None:
        transport = httpx2.MockTransport(lambda request: httpx2.Response(status, json=body))
        async with httpx2.AsyncClient(transport=transport) as http:
            await provider_class(configuration, http).send(message("en", address))

    with pytest.raises(expected_error):
        asyncio.run(send())


def test_a_text_may_have_gone_out_despite_a_timeout(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> None:
    configuration = settings(monkeypatch, **sms_provider.SETTINGS)
    fake = sms_provider.Provider(tmp_path)
    fake.slow_numbers.add("+8613800000001")

    def respond(request: httpx2.Request) -> httpx2.Response:
        return httpx2.Response(200, json=fake.answer(dict(request.headers), request.content))

    async def send() -> None:
        async with httpx2.AsyncClient(transport=httpx2.MockTransport(respond)) as http:
            await Tencent(configuration, http).send(message("en"))

    with pytest.raises(Unanswered, match="Timeout"):
        asyncio.run(send())
    assert len(list(tmp_path.glob("*.json"))) == 1
