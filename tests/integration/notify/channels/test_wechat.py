"""WeChat template messages, against a fake server that follows WeChat's documentation."""

import asyncio
from datetime import UTC, datetime

import httpx2
import pytest

from services.notify.channels.base import Deferred, Message, Refused, TextRefused, Unanswered, Unavailable, Unexplained
from services.notify.channels.wechat import Wechat, WechatSettings
from services.notify.channels.wechat_account import WechatAccount
from services.notify.rendering import Text
from tests.support.fakes.wechat import WANG, Account
from tests.support.servers.processes import SLOW

FIELDS = "subject=thing1 number=character_string2"
KNOWN = {"environment": "local", "base_url": "https://hall.example"}


@pytest.fixture
def account():
    account = Account()
    yield account
    account.close()


def send(account, *openids, is_known=True, between=lambda: None, fields=FIELDS, number="7"):
    settings = WechatSettings(
        wechat_url=account.url,
        wechat_app_id="wx1",
        wechat_app_secret="right" if is_known else "wrong",
        wechat_template=f"T1 {fields}",
        **KNOWN,
    )

    async def send_all():
        official = WechatAccount(settings, httpx2.AsyncClient(timeout=SLOW, trust_env=False))
        wechat, references = Wechat(settings, official), []
        try:
            for openid in openids:
                text = Text("您的申请已受理：" + "长" * 30, "https://hall.example/cases/7")
                about = (openid, "zh-Hans", text, datetime.now(UTC), "case.accepted", (number,))
                references.append(await wechat.send(Message("id", *about)))
                between()
        finally:
            await wechat.close()
        return references

    return asyncio.run(send_all())


def test_a_message_names_what_has_changed_and_opens_the_case(account):
    assert send(account, WANG, WANG) == ["200000001", "200000002"]
    body = account.sent[0]
    assert (body["template_id"], body["url"]) == ("T1", "https://hall.example/cases/7")
    assert body["data"]["character_string2"] == {"value": "7"}
    assert body["data"]["thing1"]["value"].startswith("您的申请已受理")
    assert len(body["data"]["thing1"]["value"]) == 20
    assert account.tokens == 1


def test_a_token_that_ended_early_is_renewed_once(account):
    send(account, WANG, WANG, between=account.valid.clear)
    assert (len(account.sent), account.tokens) == (2, 2)


@pytest.mark.parametrize(
    ("code", "error"),
    [
        *((43004, Refused), (43101, Refused), (45009, Deferred), (-1, Deferred), (48001, Unavailable)),
        *((40037, TextRefused), (43116, TextRefused), (47003, Unexplained), (99999, Unexplained)),
        *((40249, Refused), (40250, Refused), (43019, Refused), (87014, Refused), (40251, Deferred)),
    ],
)
def test_error_codes_are_classified(account, code, error):
    account.answer = code
    with pytest.raises(error) as refused:
        send(account, WANG)
    assert refused.value.reason == str(code)


def test_a_message_that_is_held_for_review_counts_as_sent(account):
    account.answer = 40252
    assert send(account, WANG) == [None]


def test_foreign_openid_is_refused_and_a_wrong_secret_is_an_outage(account):
    with pytest.raises(Refused):
        send(account, "oOther_0123456789")
    with pytest.raises(Unavailable):
        send(account, WANG, is_known=False)


@pytest.mark.parametrize("subject", ["thing1", "const1", "name1", "keyword1"])
@pytest.mark.parametrize("field", ["character_string2", "thing2", "keyword2"])
def test_long_values_are_shortened_to_their_fields(account, subject, field):
    send(account, WANG, fields=f"subject={subject} number={field}", number="a-" * 32)
    assert account.sent[0]["data"][field]["value"].startswith("a-a-a-")


@pytest.mark.parametrize(
    ("fields", "error"),
    [
        ("subject=thing1 number=number2", Refused),
        ("subject=thing1 number=letter2", Refused),
        ("subject=phrase1", Refused),
        ("subject=thing1 number=time2", TextRefused),
    ],
)
def test_a_value_that_cannot_fit_is_not_sent_to_wechat(account, fields, error):
    with pytest.raises(error, match="field"):
        send(account, WANG, fields=fields, number="elderly-card")
    assert account.asked == []


@pytest.mark.parametrize("trouble", ["loses", "garbles"])
def test_a_message_without_a_usable_response_may_have_been_sent(account, trouble):
    getattr(account, trouble).add("/cgi-bin/message/template/send")
    with pytest.raises(Unanswered):
        send(account, WANG)


def test_no_response_to_the_request_for_a_token_is_an_outage(account):
    account.loses.add("/cgi-bin/stable_token")
    with pytest.raises(Unavailable):
        send(account, WANG)
