"""The first entry of a history says where an application was begun, and who has typed its answers."""

from dataclasses import replace
from itertools import permutations

import pytest

from onehall.contracts.actors import Actor, Mandate
from tests.support.cases.driver import LiveDriver
from tests.support.gateway.fakes import make_gateway_client, web_session
from tests.support.gateway.item_editing import HEADERS, ReplicaRpc, staff_client

ITEM = "elderly-card"
HANDS = [("app", "citizen"), ("web", "citizen"), ("kiosk", "citizen"), ("hall", "clerk"), ("web", "agent")]


@pytest.fixture(scope="module")
def replica(cases_database):
    return LiveDriver(cases_database).replica


@pytest.fixture
def city(cases_database, replica):
    return LiveDriver(cases_database, replica=replica)


def make_actor(city, channel, role):
    actor = Actor(city.citizen.subject, channel, channel, acr=3)
    if role == "clerk":
        return replace(actor, act="carol", hall="civic-centre")
    if role == "agent":
        return replace(actor, act="bob", mandate=Mandate(item=ITEM))
    return actor


def begin(city, actor, item=ITEM):
    draft = city.begin(item, actor, **city.example(item))
    for document in city.call("list_documents", {"draft": draft}, actor=actor)["missing"]:
        city.upload({"draft": draft}, document, actor)
    return draft


def file(city, draft, actor):
    return city.call("submit_from_draft", draft, options={}, account=None, actor=actor)["case"]


def read_details(city, number):
    return city.call("get_history", number, actor=city.citizen)["items"][0].get("details", {})


def test_every_pair_of_channels_is_named(city):
    for (channel, role), last in permutations(HANDS, 2):
        draft = begin(city, make_actor(city, channel, role))
        details = read_details(city, file(city, draft, make_actor(city, *last))["number"])
        first = {"channel": channel, "actor": role}
        assert (details["begun_by"], details["typed_by"]) == (first, [first])


def test_an_application_from_one_hand_has_no_such_details(city):
    app = make_actor(city, "app", "citizen")
    assert "begun_by" not in read_details(city, file(city, begin(city, app), app)["number"])


def test_applicant_and_officer_read_that_a_clerk_has_typed_into_a_draft_from_the_app(city):
    clerk = make_actor(city, "hall", "clerk")
    draft = city.begin(ITEM, make_actor(city, "app", "citizen"), address="北街5号")
    revision = city.call("save_draft", draft, None, city.example(ITEM), None, actor=clerk)["revision"]
    options = {"revision": revision}
    number = city.call("submit_application", ITEM, city.example(ITEM), draft, options=options, actor=clerk)["number"]

    session = {"identity.get_web_session": web_session(sub=city.citizen.subject)}
    applicant = make_gateway_client(ReplicaRpc(city.replica, session))
    applicant.cookies.set("onehall_web", "w-1")
    for client in (applicant, staff_client(city.replica, "civil-affairs")):
        page = client.get(f"/cases/{number}", headers=HEADERS).text
        assert "开始申请：申请人（手机）" in page
        assert "填写内容：申请人（手机）、窗口人员（政务大厅）" in page


def test_the_parts_of_a_bundle_name_its_first_channel(city):
    draft = begin(city, make_actor(city, "app", "citizen"), "birth")
    joint = file(city, draft, make_actor(city, "web", "citizen"))
    number = next(part["number"] for part in joint["parts"] if part["number"])
    assert read_details(city, number)["begun_by"] == {"channel": "app", "actor": "citizen"}
