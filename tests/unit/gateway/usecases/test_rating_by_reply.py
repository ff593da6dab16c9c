"""People rate a case by answering its invitation with a digit, in a text message or in WeChat."""

import json
import time

import pytest

from gateway.usecases.reply_scores import ScoredReply, read_score
from onehall.contracts.errors import CaseAlreadyRated, NotFound, ServiceUnavailable, TooManyAttempts
from tests.support.gateway.fakes import SHOWN, FakeRpc, bearer, make_gateway_client
from tests.support.gateway.wechat import SAFE_MODE, message, post_message, reply_text

SECRET = "a-secret-of-this-test-0123"
NUMBER, CODE, WANG, PHONE = "202701010000018", "abcd-efgh-jkmn", "sub-wang", "13800000001"
TENCENT = {"extend": "", "mobile": PHONE, "nationcode": "86", "sign": "OneHall", "text": "2", "time": 1798761600}
ALIYUN = {
    "phone_number": PHONE, "content": "２", "send_time": "2027-01-01 08:00:00", "dest_code": "1", "sequence_id": "9"
}  # fmt: skip


@pytest.fixture
def rpc():
    return FakeRpc(
        {
            "identity.find_sender": WANG,
            "notify.find_invitation": NUMBER,
            "notify.answer_reply": None,
            "rating.write_reply": None,
            "cases.list_standing": {NUMBER: {"status": "closed", "progress_code": CODE}},
            "cases.get_encounters_by_code": SHOWN,
            "rating.rate_encounter": {"is_anonymous": False},
        }
    )


def reply(rpc, provider, body, secret=SECRET):
    gateway = make_gateway_client(rpc, sms_callback_secret=SECRET)
    return gateway.post(f"/callbacks/sms/{provider}/{secret}/replies", content=json.dumps(body).encode())


def chat(rpc, text):
    gateway = make_gateway_client(rpc, **SAFE_MODE)
    body = message(text, CreateTime=str(int(time.time())))
    return reply_text(post_message(gateway, body))


@pytest.mark.parametrize(("provider", "body", "ok"), [("tencent", TENCENT, "result"), ("aliyun", [ALIYUN], "code")])
def test_a_digit_rates_the_case_that_the_invitation_was_for(rpc, provider, body, ok):
    assert reply(rpc, provider, body).json()[ok] == 0
    assert rpc.of("notify.find_invitation") == [(WANG, provider, "2027-01-01T00:00:00+00:00")]
    assert rpc.of("cases.get_encounters_by_code") == [(NUMBER, CODE)]
    ((shown, sequence, payload, _),) = rpc.of("rating.rate_encounter")
    assert (shown, sequence, payload) == (SHOWN, None, {"score": 2})


def test_a_digit_rates_a_case_of_another_site_which_has_no_code(rpc):
    rpc.answers["cases.list_standing"] = {NUMBER: {"status": "closed", "is_external": True}}
    rpc.answers["cases.get_invited_encounters"] = SHOWN
    reply(rpc, "tencent", TENCENT)
    assert rpc.of("cases.get_invited_encounters") == [(NUMBER, WANG)]
    assert rpc.of("rating.rate_encounter") == [(SHOWN, None, {"score": 2}, {})]


def test_only_identity_receives_the_phone_number(rpc):
    reply(rpc, "tencent", TENCENT)
    assert {name for name, arguments, _ in rpc.calls if PHONE in str(arguments)} == {"identity.find_sender"}


@pytest.mark.parametrize(
    ("text", "score", "comment"),
    [
        ("５分。", 5, None),
        ("不满意", 2, None),
        ("非常滿意！", 5, None),
        ("2 不满意", 2, "不满意"),
        ("2不太满意，等了3天", 2, "不太满意，等了3天"),
        ("1分，态度太差", 1, "态度太差"),
        ("1分态度太差", 1, "态度太差"),
        ("1分 跑了三趟", 1, "跑了三趟"),
        ("1，态度很不好", 1, "态度很不好"),
        ("3 基本满意", 3, "基本满意"),
        ("3分，有点慢", 3, "有点慢"),
        ("5 很好，谢谢\0", 5, "很好，谢谢"),
        ("1 Very dissatisfied", 1, "Very dissatisfied"),
        ("5 stars, Thanks", 5, "Thanks"),
        ("五", 5, None),
        ("一分，态度太差", 1, "态度太差"),
        ("回复5", 5, None),
        ("回覆：2 不满意", 2, "不满意"),
        ("1分，一点都不满意，谢谢", 1, "一点都不满意，谢谢"),
        ("2，等了3天", 2, "等了3天"),
        ("1 窗口没有人", 1, "窗口没有人"),
        ("不满意，来回折腾", 2, "来回折腾"),
        ("Very dissatisfied, nobody came", 1, "nobody came"),
        ("5👍", 5, "👍"),
        ("5非常好", 5, "非常好"),
        ("1非常不满意", 1, "非常不满意"),
    ],
)
def test_a_score_counts_if_its_words_agree(text, score, comment):
    assert read_score(text) == ScoredReply(score, comment)


@pytest.mark.parametrize(
    "text",
    [
        *("0", "6", "55", "good", "1 or 2", "５５", "5" * 1000, "1 满意", "1分，很好", "5 不满意", "4 not satisfied"),
        *(
            "3天了",
            "1分钱没花就办下来了",
            "2 天了还没办好，太慢",
            "5分钟就办好了，谢谢",
            "1.5小时，太慢",
            "1、态度差 2、太慢",
            "一、态度差 二、太慢",
            "2星期了",
            "3 不满意",
        ),
        *(
            "5岁孩子能办吗，谢谢",
            "2张照片不行吗",
            "2万元还没到账，太慢",
            "1分，非常好",
            "1👍",
            "1，谢谢",
            "1、材料清单在哪里",
            "满意，就是太慢",
            "不满意，1分",
            "一般",
            "一直没办好，太慢",
        ),
    ],
)
def test_a_digit_in_doubt_is_no_score(text):
    assert read_score(text) is None


def test_the_words_become_the_comment(rpc):
    reply(rpc, "tencent", TENCENT | {"text": "1分，态度太差"})
    assert rpc.of("rating.rate_encounter")[0][2] == {"score": 1, "comment": "态度太差"}
    assert rpc.of("notify.answer_reply") == []


def test_a_reply_that_is_not_counted_is_answered(rpc):
    reply(rpc, "tencent", TENCENT | {"text": "3天了"})
    assert rpc.of("rating.rate_encounter") == []
    rpc.answers["rating.rate_encounter"] = CaseAlreadyRated(NUMBER)
    reply(rpc, "tencent", TENCENT)
    asked = (WANG, "tencent", "2027-01-01T00:00:00+00:00")
    assert rpc.of("notify.answer_reply") == [(*asked, False), (*asked, True)]


def test_words_without_a_score_go_to_the_department_under_one_key(rpc):
    for text in ("3天了还没有消息", "3天了还没有消息", "6", "1分，态度太差"):
        reply(rpc, "tencent", TENCENT | {"text": text})
    first, posted_again = rpc.of("rating.write_reply")
    assert first == posted_again
    assert first[:3] == (SHOWN, WANG, "3天了还没有消息")
    rpc.answers["rating.write_reply"] = TooManyAttempts(60)
    assert reply(rpc, "tencent", TENCENT | {"text": "有人吗"}).status_code == 200


@pytest.mark.parametrize("text", ["", "TD", "ｔｄ。", "退订", "我要退訂", "R", "STOP"])
def test_an_opt_out_is_never_answered(rpc, text):
    assert reply(rpc, "tencent", TENCENT | {"text": text}).status_code == 200
    assert rpc.calls == []


@pytest.mark.parametrize(
    ("method", "answer"),
    [
        ("identity.find_sender", None),
        ("notify.find_invitation", None),
        ("cases.list_standing", {NUMBER: {"status": "closed", "progress_code": None}}),
        ("cases.get_encounters_by_code", NotFound("case")),
        ("rating.rate_encounter", CaseAlreadyRated(NUMBER)),
    ],
)
def test_unratable_reply_returns_200_so_that_the_provider_does_not_retry(rpc, method, answer):
    rpc.answers[method] = answer
    assert reply(rpc, "tencent", TENCENT).status_code == 200


def test_service_outage_returns_503_so_that_the_provider_retries(rpc):
    rpc.answers["notify.find_invitation"] = ServiceUnavailable("notify")
    assert reply(rpc, "aliyun", [ALIYUN]).status_code == 503


def test_nobody_without_the_secret_rates(rpc):
    assert reply(rpc, "tencent", TENCENT, "another").status_code == 404
    assert reply(rpc, "another", TENCENT).status_code == 404
    assert rpc.calls == []


@pytest.mark.parametrize("wrong", [{"time": "soon"}, {"time": 10**18}, {"time": None}])
def test_reply_without_a_valid_time_is_ignored(rpc, wrong):
    assert reply(rpc, "tencent", TENCENT | wrong).status_code == 200
    assert reply(rpc, "aliyun", [ALIYUN | {"send_time": "yesterday"}]).status_code == 200
    assert rpc.calls == []


def test_digit_in_wechat_gets_a_reply(rpc):
    assert "感谢您的评价" in chat(rpc, "5")
    assert rpc.of("identity.find_sender") == [("wechat", "wang")]
    rpc.answers["rating.rate_encounter"] = CaseAlreadyRated(NUMBER)
    assert "已经评价过" in chat(rpc, "5")
    rpc.answers["identity.find_sender"] = None
    assert "没有可以在这里评价的申请" in chat(rpc, "5")
    rpc.answers["identity.find_sender"] = ServiceUnavailable("identity")
    assert "重试" in chat(rpc, "5") or "稍后" in chat(rpc, "5")


def test_an_smsc_passes_replies_on_through_the_sender(rpc):
    payload = {"provider": "smpp", "phone": f"86{PHONE}", "text": "5分，" + "办得快" * 99, "at": "2027-01-01T00:00:00Z"}
    gateway = make_gateway_client(rpc)
    assert gateway.post("/api/v1/contacts/replies", json=payload, headers=bearer(scope="cases")).status_code == 403
    assert gateway.post("/api/v1/contacts/replies", json=payload, headers=bearer(scope="contacts")).status_code == 204
    assert rpc.of("notify.find_invitation") == [(WANG, "smpp", "2027-01-01T00:00:00+00:00")]
    assert len(rpc.of("rating.rate_encounter")) == 1
