"""Free text in the WeChat chat, answered by the real search of the shipped catalogue."""

from __future__ import annotations

import asyncio
import re

import pytest
import yaml

from gateway.api.callbacks import wechat_answers
from onehall.contracts.errors import NotFound, ServiceUnavailable
from services.cases.catalogue import listing, yaml_loader
from services.cases.catalogue.in_memory import Catalogue, Filter
from services.cases.catalogue.item_grouping import Folding
from tests.support.cases.places import read_referrals
from tests.support.gateway.fakes import BASE, FakeRpc, make_gateway_client
from tests.support.gateway.wechat import SAFE_MODE, message, post_message, reply_text
from tests.support.repository import ROOT

pytestmark = pytest.mark.slow

ENDING = [f"{BASE}/cases", f"{BASE}/messages/new"]
QUESTIONS = yaml.safe_load((ROOT / "tests/unit/cases/catalogue/everyday_queries.yaml").read_text(encoding="utf-8"))


class Searching(FakeRpc):
    def __init__(self):
        super().__init__()
        self.catalogue = Catalogue(yaml_loader.shipped().all(), referrals=read_referrals())

    async def send(self, call):
        if call.method == "get_progress":
            raise NotFound("case", "")
        words, _, _, _, limit, _, _, facets = call.args
        assert not facets, "a search with facets stores the words that found nothing"
        folding = Folding(**call.kwargs["cards"])
        return listing.list_items(self.catalogue, words, Filter(), None, limit, folding=folding)


class Hanging(FakeRpc):
    async def send(self, _):
        await asyncio.Event().wait()


@pytest.fixture(scope="module")
def search():
    return Searching()


def ask(rpc, text, **more):
    gateway = make_gateway_client(rpc, **SAFE_MODE)
    reply = reply_text(post_message(gateway, message(text, **more)))
    assert list_links(reply)[-2:] == ENDING
    assert "没有工作人员查看" in reply
    assert len(reply.encode()) <= 2_048
    return reply


def list_links(reply):
    return re.findall('<a href="([^"]*)">', reply)


def test_the_everyday_questions_find_what_the_search_page_finds(search):
    names = {referral.code: referral.name["zh-Hans"] for referral in read_referrals()}
    for question in [*QUESTIONS["issue"], *QUESTIONS["before"], *QUESTIONS["after"], *QUESTIONS["last"]]:
        if question["typed"] in QUESTIONS["not_found"] or question["right"] is None:
            continue
        reply = ask(search, question["typed"])
        assert len(list_links(reply)) <= 3 + len(ENDING)
        if question["right"].startswith("elsewhere/"):
            assert names[question["right"].removeprefix("elsewhere/")] in reply.splitlines()[1], question
        else:
            assert list_links(reply)[0] == f"{BASE}/items/{question['right']}", question


def test_what_another_office_does_on_paper_is_named_without_a_link(search):
    reply = ask(search, "我想办身份证")
    assert reply.splitlines()[1] == "补领、换领身份证"
    assert list_links(reply) == ENDING


@pytest.mark.parametrize("text", ["我要投诉", "楼下饭店噪音扰民", "工地施工噪音太吵", "路灯坏了没人修", "投诉物业"])
def test_no_services_are_listed_under_a_complaint(search, text):
    assert list_links(ask(search, text)) == [f"{BASE}/messages/new?kind=complaint", *ENDING]


def test_a_complaint_is_led_to_its_form_and_its_text_stays_out_of_the_reply(search, caplog):
    caplog.set_level("DEBUG", "gateway")
    reply = ask(search, "我要投诉，张三丰态度太差")
    assert list_links(reply) == [f"{BASE}/messages/new?kind=complaint", *ENDING]
    assert "张三丰" not in reply + caplog.text


@pytest.mark.parametrize("text", ["人工", "转人工！", "我要转人工客服", "客服"])
def test_whoever_asks_for_a_human_is_told_to_write_and_gets_no_services(search, text):
    reply = ask(search, text)
    assert reply.startswith("这里没有人工客服")
    assert list_links(reply) == ENDING


@pytest.mark.parametrize("code", ["abcde-fgh23", "zxqwv-kjhgf"])
def test_a_mistyped_code_is_called_unknown_even_if_it_has_no_digit(search, code):
    assert ask(search, code).startswith("没有找到申请")


@pytest.mark.parametrize("text", ["社保卡怎么绑定", "解除绑定", "居住证" * 600, "\U0001f600"], ids=range(4))
def test_any_other_text_is_searched_and_connects_nothing(search, text):
    assert "/account/wechat/" not in ask(search, text)


@pytest.mark.parametrize("more", [{"kind": "event", "Event": "subscribe"}, {"kind": "voice"}, {"kind": "image"}])
def test_a_new_follower_and_a_message_without_text_are_welcomed(more):
    assert ask(FakeRpc(), "", **more).startswith("您好")


@pytest.mark.parametrize("rpc", [Hanging(), FakeRpc({"cases.list_items": ServiceUnavailable("cases")})])
def test_a_slow_or_failed_search_still_sends_the_links(rpc, monkeypatch):
    monkeypatch.setattr(wechat_answers, "SEARCH_SECONDS", 0.01)
    assert list_links(ask(rpc, "居住证")) == ENDING


def test_a_name_stays_text_and_fits_into_the_reply():
    card = {"code": "long", "name": {"zh-Hans": '</a><a href="https://other.example">' + "长" * 900}}
    found = {"items": [card] * 3, "elsewhere": [], "uncertain": True, "did_you_mean": None}
    reply = ask(FakeRpc({"cases.list_items": found}), "居住证")
    assert list_links(reply) == [f"{BASE}/items/long"] * 3 + ENDING
    assert reply.startswith("没有找到完全对应的服务")
