"""Only the demo has the tour, and its buttons are ordinary sign-ins."""

import re

import pytest

from gateway.i18n import CATALOGUES
from gateway.pages.tour.stops import APPLICANT, ID_NUMBER
from services.identity.demo import PARTICULARS
from tests.support.gateway.fakes import FakeRpc, make_gateway_client

PRODUCTION = {"environment": "production", "base_url": "https://hall.example", "web_client_secret": "own"}
BUTTONS = ("counter.only-submit", "next.correct", "correct.submit", "score.2", "rating.submit", "apply.submit")


@pytest.mark.parametrize(("switch", "settings"), [("off", {}), ("on", PRODUCTION)], ids=["demo off", "production"])
def test_only_the_demo_has_the_tour(monkeypatch, switch, settings):
    monkeypatch.setenv("ONEHALL_DEMO", switch)
    rpc = FakeRpc()
    gateway = make_gateway_client(rpc, **settings)
    assert gateway.get("/tour").status_code == 404
    assert gateway.post("/tour", data={"demo": "platform"}).status_code == 404
    assert rpc.calls == []


def test_no_link_no_other_site_and_no_unknown_button_signs_anybody_in():
    rpc = FakeRpc()
    gateway = make_gateway_client(rpc)
    elsewhere = {"Origin": "https://other.example", "Sec-Fetch-Site": "cross-site"}
    assert gateway.get("/tour?demo=platform").status_code == 200
    assert gateway.post("/tour", data={"demo": "platform"}, headers=elsewhere).status_code == 403
    assert gateway.post("/tour", data={"demo": "auditor"}).status_code == 404
    assert rpc.calls == []


def test_the_kiosks_button_skips_no_second_factor():
    rpc = FakeRpc({"identity.sign_in": {"pending": "p", "max_age": 60}})
    response = make_gateway_client(rpc).post("/tour?lang=en", data={"demo": "rate"})
    assert response.status_code == 401
    assert CATALOGUES["en"]("tour.refused") in response.text
    assert len(rpc.calls) == 1


def test_the_id_number_is_the_applicants():
    assert str(PARTICULARS[APPLICANT].id_number) == ID_NUMBER


@pytest.mark.parametrize("language", CATALOGUES)
def test_the_steps_name_the_buttons_as_the_pages_do(language):
    translate = CATALOGUES[language]
    html = make_gateway_client(FakeRpc()).get("/tour", params={"lang": language}).text
    buttons = {translate(key) for key in BUTTONS}
    for action in ("action.request_correction", "action.accept_and_approve"):
        buttons.add(translate("staff-case.and-next", action=translate(action)))
    assert buttons - set(re.findall("[“「](.+?)[”」]", html)) == set()
