"""Codes are sent through Alibaba Cloud's text messages, or through the next provider if one is down, with
PostgreSQL."""

from __future__ import annotations

from collections.abc import Iterator

import pytest
from pydantic import SecretStr

from chassis.db.database import Database
from tests.support.fakes.aliyun_sms import AliyunServer
from tests.support.fakes.otp_sender import CodeOffice

WANG, LI = "+8613800000001", "+8613800000002"


@pytest.fixture
def aliyun() -> Iterator[AliyunServer]:
    server = AliyunServer()
    yield server
    server.stop()


@pytest.fixture
def office(notify_database: Database) -> Iterator[CodeOffice]:
    office = CodeOffice(notify_database)
    yield office
    office.close()


def test_a_code_arrives_once_with_our_id_and_keeps_the_providers(office, aliyun):
    challenge, sender = office.issue(WANG), office.by(aliyun.provider())
    office.send(sender)
    office.send(sender)
    [message] = aliyun.sent
    row = office.row(challenge)
    assert message["text"] == "【一网通办】您的验证码是123456，5分钟内有效。请勿告诉任何人。"
    assert (message["OutId"], message["BizId"]) == (row.id, row.reference)
    assert office.outcome(challenge) == ("sent", None, "aliyun")


def test_a_number_abroad_has_its_own_template(office, aliyun):
    challenge = office.issue("+85261234567", locale="en")
    office.send(office.by(aliyun.provider()))
    assert [message["PhoneNumbers"] for message in aliyun.sent] == ["85261234567"]
    assert office.outcome(challenge) == ("sent", None, "aliyun")


def test_invalid_number_fails_and_the_next_is_sent(office, aliyun):
    wrong, right = office.issue("+86123"), office.issue(WANG)
    office.send(office.by(aliyun.provider()))
    assert office.outcome(wrong) == ("failed", "refused isv.MOBILE_NUMBER_ILLEGAL", None)
    assert office.outcome(right) == ("sent", None, "aliyun")


def test_a_second_code_within_a_minute_waits_for_it(office, aliyun):
    first, second = office.issue(WANG), office.issue(WANG, "654321")
    sender = office.by(aliyun.provider())
    office.send(sender)
    waiting = {office.outcome(first), office.outcome(second)}
    assert waiting == {("sent", None, "aliyun"), ("pending", "deferred isv.BUSINESS_LIMIT_CONTROL", None)}
    aliyun.seconds += 60
    office.make_due()
    office.send(sender)
    assert {office.outcome(first), office.outcome(second)} == {("sent", None, "aliyun")}
    assert len(aliyun.sent) == 2


@pytest.mark.parametrize(
    ("templates", "becomes"),
    [
        ("", ("failed", "refused NotConfigured", None)),
        ("en=SMS_99", ("pending", "text isv.SMS_TEMPLATE_ILLEGAL", None)),
    ],
)
def test_international_template_error_affects_only_that_number(office, aliyun, templates, becomes):
    there, here = office.issue("+85261234567"), office.issue(WANG)
    office.send(office.by(aliyun.provider(aliyun_abroad_templates=templates)))
    assert office.outcome(there) == becomes
    assert office.outcome(here) == ("sent", None, "aliyun")


@pytest.mark.slow
@pytest.mark.parametrize(
    ("changes", "trouble", "reason"),
    [
        ({"aliyun_key_secret": SecretStr("wrong")}, None, "away SignatureDoesNotMatch"),
        ({"aliyun_key_id": "wrong"}, None, "away InvalidAccessKeyId.NotFound"),
        ({"aliyun_sign_name": "wrong"}, None, "away isv.SMS_SIGNATURE_ILLEGAL"),
        ({"aliyun_templates": "zh-Hans=SMS_99"}, None, "text isv.SMS_TEMPLATE_ILLEGAL"),
        ({"aliyun_templates": "zh-Hans=SMS_2"}, None, "text isv.TEMPLATE_MISSING_PARAMETERS"),
        ({}, "isv.AMOUNT_NOT_ENOUGH", "away isv.AMOUNT_NOT_ENOUGH"),
        ({}, "isv.DAY_LIMIT_CONTROL", "away isv.DAY_LIMIT_CONTROL"),
        ({}, "isv.DENY_IP_RANGE", "away isv.DENY_IP_RANGE"),
    ],
)
def test_configuration_or_account_error_keeps_the_code_pending(office, aliyun, changes, trouble, reason):
    aliyun.trouble = trouble
    challenge = office.issue(WANG)
    office.send(office.by(aliyun.provider(**changes)))
    assert office.outcome(challenge) == ("pending", reason, None)
    aliyun.trouble = None
    office.make_due()
    office.send(office.by(aliyun.provider()))
    assert office.outcome(challenge) == ("sent", None, "aliyun")


def test_clock_skew_is_rejected(office, aliyun):
    provider = aliyun.provider()
    provider._now = lambda: aliyun.seconds - 901
    challenge = office.issue(WANG)
    office.send(office.by(provider))
    assert office.outcome(challenge) == ("pending", "away InvalidTimeStamp.Expired", None)


def test_code_fails_over_when_the_first_provider_is_down_or_refuses(office, aliyun):
    second = AliyunServer()
    try:
        first, other = aliyun.provider(), second.provider()
        other.name = "other"
        sender = office.by(first, other)
        aliyun.trouble = "isv.MOBILE_NUMBER_ILLEGAL"
        refused = office.issue(WANG)
        office.send(sender)
        aliyun.trouble = "isv.OUT_OF_SERVICE"
        during_outage = office.issue(LI)
        office.send(sender)
        assert [office.outcome(each) for each in (refused, during_outage)] == [("sent", None, "other")] * 2
        aliyun.trouble = None
        office.end_rests()
        back = office.issue("+8613800000003")
        office.send(sender)
        assert office.outcome(back) == ("sent", None, "aliyun"), "the preferred provider is used again"
    finally:
        second.stop()
