"""Step-up authentication: if a token's level is too low, the client gets the challenge of RFC 9470. A browser is
redirected to where the person can raise the level."""

from __future__ import annotations

import json
from typing import Any
from urllib.parse import parse_qs, urlsplit

import pytest

from onehall.contracts.errors import StepUpRequired
from tests.support.gateway.applicant_client import KEY, FakeDraft
from tests.support.gateway.fakes import (
    BASE,
    CASE,
    ITEM,
    FakeRpc,
    GatewayClient,
    bearer,
    make_gateway_client,
    web_session,
)

FILING = {"item": "residence-permit", "form": {}}
HTML = {"accept": "text/html"}


def test_api_client_gets_a_challenge_with_the_required_acr() -> None:
    client = make_gateway_client(FakeRpc({"cases.submit_application": StepUpRequired(2)}))
    response = client.post("/api/v1/cases", json=FILING, headers=bearer())
    assert response.status_code == 401
    challenge = response.headers["www-authenticate"]
    assert challenge.startswith("Bearer ")
    assert 'error="insufficient_user_authentication"' in challenge
    assert 'acr_values="2"' in challenge
    assert response.json()["acr_values"] == "2"


@pytest.mark.parametrize(
    ("acr", "level"), [("3", 3), ("1", 1), (None, 0), ("9", 0), (3, 0), (["2"], 0), ("urn:gold", 0)]
)
def test_services_get_the_acr_of_the_token_and_zero_for_an_unknown_one(acr: Any, level: int) -> None:
    rpc = FakeRpc({"cases.submit_application": CASE})
    make_gateway_client(rpc).post("/api/v1/cases", json=FILING, headers=bearer(acr=acr))
    actors = [actor for name, _, actor in rpc.calls if name == "cases.submit_application"]
    assert [actor.acr for actor in actors if actor] == [level]


def signed_in(acr: str, **answers: Any) -> GatewayClient:
    item = ITEM | {"assurance": 2}
    rpc = FakeRpc({"identity.get_web_session": web_session(acr=acr), "cases.get_item": item, **answers})
    client = make_gateway_client(rpc)
    client.cookies.set("onehall_web", "secret")
    return client


def test_form_redirects_to_step_up_if_the_level_is_too_low() -> None:
    response = signed_in("1").get("/items/residence-permit/apply", headers=HTML)
    assert response.status_code == 303
    assert response.headers["location"] == "/login/start?next=%2Fitems%2Fresidence-permit%2Fapply&acr=2"
    assert signed_in("2").get("/items/residence-permit/apply", headers=HTML).status_code == 200


def test_posted_form_redirects_to_step_up_too() -> None:
    draft = FakeDraft(form={"full_name": "张三", "ground": "home"})
    client = signed_in("2", **draft.answers | {"cases.submit_from_draft": StepUpRequired(3)})
    came_from = HTML | {"origin": BASE, "referer": f"{BASE}/drafts/{KEY}/check"}
    response = client.post(f"/drafts/{KEY}/submit", data={"item": "residence-permit"}, headers=came_from)
    assert response.headers["location"] == f"/login/start?next=%2Fdrafts%2F{KEY}%2Fcheck&acr=3"
    # the button in front of the form does not begin a draft either
    begun = signed_in("1").post("/items/residence-permit/apply", data={}, headers=HTML | {"origin": BASE})
    assert begun.headers["location"] == "/login/start?next=%2Fitems%2Fresidence-permit%2Fapply&acr=2"


def test_the_sign_in_demands_the_level() -> None:
    location = make_gateway_client(FakeRpc()).get("/login/start?acr=2").headers["location"]
    claims = json.loads(parse_qs(urlsplit(location).query)["claims"][0])
    assert claims == {"id_token": {"acr": {"essential": True, "values": ["2"]}}}
    assert make_gateway_client(FakeRpc()).get("/login/start?acr=9").status_code == 422


@pytest.mark.parametrize("is_required", [True, False])
def test_step_up_page_offers_skip_only_if_it_is_optional(is_required: bool) -> None:
    page = {"page": "step_up", "level": 2, "is_required": is_required, "redirect_uri": f"{BASE}/callback"}
    client = make_gateway_client(FakeRpc({"identity.answer_authorization": page}))
    text = client.get("/oauth/authorize?client_id=web", headers=HTML).text
    assert "/account/assurance?level=2&amp;next=%2Foauth%2Fauthorize%3Fclient_id%3Dweb" in text
    assert ('value="skip"' in text) is not is_required
    assert 'value="deny"' in text
