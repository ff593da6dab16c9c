"""Departments agree to a bundle, and change their parts together with it."""

import uuid
from dataclasses import replace

import pytest

from chassis.util import clock
from onehall.contracts.actors import Actor
from onehall.contracts.errors import InvalidInput, NotFound, NotPermitted, TextChanged
from services.cases.catalogue.source import publishing
from tests.support.cases.bundles import part_sources
from tests.support.cases.city import Replica
from tests.support.gateway.item_editing import HEADERS, PageForm, staff_client

DEPARTMENTS = {key: each["department"] for key, each in part_sources().items()} | {"bundle": "civil-affairs"}


class BundleDraft:
    """Three new services and the draft of their bundle. Methods take the key of an item, and act as its department."""

    def __init__(self, replica):
        self.replica, self.id = replica, uuid.uuid4().hex[:6]
        self.codes = {key: f"{key}-{self.id}" for key in part_sources()}
        with replica.database.transaction() as session:
            sources = [each | {"code": self.codes[key]} for key, each in part_sources().items()]
            publishing.apply(session, publishing.plan_edits(session, sources), clock.now())
        parts = [{"item": code} for code in self.codes.values()]
        self.codes["bundle"] = self.call("bundle", "begin_item_draft", "开餐馆", "511602", "bundle")
        self.edit("bundle", parts=parts)

    def call(self, key, method, *arguments, **changes):
        actor = Actor(f"editor-{DEPARTMENTS[key]}", "web", roles=("officer", "editor"), department=DEPARTMENTS[key])
        self.replica.call("refresh_catalogue")
        return self.replica.call(method, *arguments, actor=replace(actor, **changes))

    def draft(self, key):
        return self.call(key, "get_item_draft", self.codes[key], False)

    def edit(self, key, **changes):
        draft = self.draft(key)
        self.call(key, "save_item_draft", draft["code"], draft["source"] | changes, draft["revision"])

    def act(self, key, action, reason=""):
        who = {"subject": "otto", "roles": ("officer",)} if action in ("approve", "return") else {}
        revision = self.draft(key)["revision"]
        return self.call(key, "review_item_draft", self.codes[key], action, revision, "", reason, **who)

    def review(self, key):
        return self.call(key, "get_item_review", self.codes[key])

    def agree(self, key, **changes):
        self.call(key, "answer_bundle", self.codes["bundle"], self.draft("bundle")["revision"], True, **changes)

    def publish(self):
        self.act("bundle", "submit")
        self.agree("food")
        self.agree("sign")
        assert self.act("bundle", "approve") == "unchanged"

    def submit_question(self, key, name, question):
        self.edit(key, asks=self.draft(key)["source"]["asks"] | {"补充": {name: question}})
        assert self.act(key, "submit") == "submitted", self.review(key)["problems"]

    def asking(self, name):
        items = {key: self.call(key, "get_item", code) for key, code in self.codes.items()}
        return {key for key, item in items.items() if name in item["form"]["properties"]}


@pytest.fixture(scope="module")
def replica(cases_database):
    return Replica(cases_database, base_url="http://localhost:8000")


@pytest.fixture
def city(replica):
    return BundleDraft(replica)


@pytest.mark.no_retry
def test_a_bundle_waits_for_each_department_and_nobody_else_agrees_for_one(city):
    with pytest.raises(NotFound):
        city.call("food", "get_bundle_agreement", city.codes["bundle"])
    city.act("bundle", "submit")
    assert city.act("bundle", "approve") == "approved"
    for error, who in (
        (NotFound, {"department": "market-regulation"}),
        (NotFound, {"region": "510104"}),
        (NotPermitted, {"roles": ("clerk",)}),
        (TextChanged, {"department": "civil-affairs"}),
    ):
        with pytest.raises(error):
            city.agree("food", **who)
    city.agree("food")
    assert city.review("bundle")["awaited"] == ["human-resources"]
    city.agree("sign")
    assert city.asking("cooks") == {"food", "bundle"}

    parts = city.draft("bundle")["source"]["parts"]
    city.edit("bundle", summary="新的介绍", parts=[parts[0], parts[1] | {"fixed": {"cooks": False}}, parts[2]])
    city.act("bundle", "submit")
    assert city.review("bundle")["awaited"] == ["medical-insurance"], "only the part that has changed"


def test_a_refusal_needs_a_reason_and_ends_all_agreements(city):
    city.act("bundle", "submit")
    city.agree("sign")
    client, revision = staff_client(city.replica, DEPARTMENTS["food"], ("officer",)), city.draft("bundle")["revision"]
    url = f"/department/items/{city.codes['bundle']}/agreement"
    assert url in client.get("/department/items").text
    for read, reason, status in ((revision - 1, "不行", 409), (revision, " ", 422), (revision, "名称不同", 303)):
        posted = client.post(f"{url}?revision={read}", data={"do": "return", "reason": reason}, headers=HEADERS)
        assert posted.status_code == status
    assert city.review("bundle")["reason"] == "名称不同"
    city.act("bundle", "submit")
    assert city.review("bundle")["awaited"] == ["human-resources", "medical-insurance"]


def test_new_required_questions_are_published_in_their_parts_and_in_the_bundle_at_once(city):
    city.publish()
    city.submit_question("food", "chef", {"title": "厨师长", "if": {"cooks": True}})
    assert city.act("bundle", "approve") == "approved"
    city.submit_question("sign", "colour", "招牌颜色")
    assert [city.act(key, "approve") for key in ("food", "sign")] == ["approved", "approved"]
    assert city.review("food")["awaited"] == ["civil-affairs"], "nobody there has read the second question"
    assert city.asking("chef") == set()
    city.act("bundle", "approve")
    assert (city.asking("chef"), city.asking("colour")) == ({"food", "bundle"}, {"sign", "bundle"})


def test_a_proposal_ends_with_the_review_and_a_harmless_change_waits_for_nobody(city):
    city.publish()
    for key, action in (("food", "take-back"), ("bundle", "return")):
        city.submit_question("food", "chef", "厨师长")
        city.act(key, action, "问得太多")
        assert (city.draft("food")["status"], city.draft("bundle")["status"]) == ("draft", "unchanged")
    assert city.review("food")["reason"] == "问得太多"
    city.submit_question("food", "chef", {"title": "厨师长", "optional": True})
    city.act("food", "approve")
    assert city.asking("chef") == {"food"}


def test_a_proposal_keeps_what_the_editors_of_the_bundle_are_working_on(city):
    city.publish()
    city.edit("bundle", summary="新的介绍")
    city.submit_question("food", "chef", "厨师长")
    assert (city.act("food", "approve"), city.draft("bundle")["status"]) == ("approved", "draft")
    with pytest.raises(InvalidInput):
        city.call("bundle", "discard_item_draft", city.codes["bundle"], city.draft("bundle")["revision"])
    city.edit("bundle", name="开饭馆")
    city.act("bundle", "submit")
    city.act("bundle", "approve")
    assert city.asking("chef") == {"food", "bundle"}
    assert city.draft("bundle")["source"]["summary"] == "新的介绍"


def test_the_page_of_the_parts_changes_only_what_the_editor_has_chosen(city):
    client, url = staff_client(city.replica, "civil-affairs"), f"/department/items/{city.codes['bundle']}/parts"
    shop, food, sign = (f"part-{city.codes[key]}" for key in ("shop", "food", "sign"))

    def post(changes):
        fields = PageForm(client.get(f"{url}?open={food}").text, "editor").fields
        return client.post(f"{url}?open={food}", data=fields | changes, headers=HEADERS, follow_redirects=True).text

    before = city.draft("bundle")
    post({})
    assert "没有“开网吧”" in post({"do": "add:find", "add:find": "居住证\n开网吧"})
    assert "有多个事项" in post({"do": "add:find", "add:find": "许可"})
    assert city.draft("bundle") == before
    assert "11 个问题、5 份材料" in post({"do": "add:renew"})
    apart = {f"{food}-fields-0.company": "", f"{food}-documents-0.contract": "", f"{food}.needs": city.codes["shop"]}
    assert "12 个问题、6 份材料" in post(apart)
    post({"do": f"{shop}:remove"})
    assert city.call("bundle", "get_item_draft", city.codes["bundle"])["problems"] == []
    assert "needs" not in city.draft("bundle")["source"]["parts"][0]
    assert "至少包含两个事项" in post({"do": f"{sign}:remove"})
    assert "至少包含两个事项" in post({"do": f"{food}:remove"})
