"""What people read who lack the verified identity that a service demands."""

import pytest

from gateway.auth.channels import VISIT_CHANNEL
from gateway.i18n import CATALOGUES
from onehall.contracts.errors import VERIFIED_IDENTITY, NotPermitted
from tests.support.gateway.applicant_client import FakeDraft
from tests.support.gateway.channels import at, session_of, visiting
from tests.support.gateway.fakes import make_token
from tests.support.gateway.sessions import acting_for
from tests.support.gateway.staff_admin import PAGE
from tests.support.gateway.staff_admin import at as signed_in_as

translate = CATALOGUES["en"]


def test_a_kiosk_sends_them_to_the_counter_before_the_first_question():
    refusal = NotPermitted("submit_case", VERIFIED_IDENTITY)
    _, kiosk = at("onehall_kiosk", {"identity.get_web_session": session_of("kiosk"), "cases.get_start": refusal})
    response = kiosk.get("/kiosk/apply/permit?lang=en", headers=PAGE, follow_redirects=True)
    assert response.status_code == 403
    assert translate("problem.identity-not-verified.detail") in response.text


@pytest.mark.parametrize("has_registry", [True, False])
@pytest.mark.parametrize("logins", [[], [{"zh-Hans": "浙里办", "en": "Zheliban"}]])
def test_they_are_offered_the_ways_that_the_city_has_and_no_second_factor(has_registry, logins):
    known = {"level": 1, "name": "周小梅", "id_number": None, "documents": [], "changes": []}
    _, gateway = signed_in_as(None, get_assurance=known | {"registry": has_registry, "logins": logins})
    html = gateway.get("/account/assurance?next=/items/permit/apply&level=2&verify=1", headers=PAGE).text
    assert ("/account/assurance/registry" in html) is has_registry
    assert ("Zheliban" in html) is bool(logins)
    assert translate("counter.about") in html
    assert translate("two-factors.about") not in html


def demanding():
    draft = FakeDraft()
    return draft.answers | {"cases.get_draft": lambda *_: draft.read() | {"needs_verified_identity": True}}


@pytest.mark.parametrize("path", ["", "/questions/all", "/check"])
@pytest.mark.parametrize("is_verified", [False, True])
def test_a_begun_draft_leads_to_the_verification_first_with_no_further_rpc(path, is_verified):
    session = session_of("web") | {"is_verified": is_verified}
    rpc, web = at("onehall_web", demanding() | {"identity.get_web_session": session})
    location = web.get(f"/drafts/d-1{path}", headers=PAGE).headers.get("location", "")
    assert location.startswith("/account/assurance?next=%2Fdrafts%2Fd-1") is not is_verified
    assert is_verified or not rpc.of("identity.get_known_facts")


def test_a_begun_draft_says_it_first_at_a_kiosk_and_at_a_counter():
    session = session_of("kiosk") | {"is_verified": False}
    _, kiosk = at("onehall_kiosk", demanding() | {"identity.get_web_session": session})
    assert (
        translate("problem.identity-not-verified.detail")
        in kiosk.get("/kiosk/drafts/d-1?lang=en", headers=PAGE, follow_redirects=True).text
    )
    rpc, counter = visiting(**demanding())
    token = make_token(client_id="hall", channel="hall", act={"sub": "clerk-1"}, acr="3")
    rpc.answers["identity.get_visit"] |= {"is_verified": False, "access_token": token}
    assert (
        translate("verify-first.at-counter") in counter.get(f"{VISIT_CHANNEL.base}/drafts/d-1/form", headers=PAGE).text
    )


def test_an_agent_learns_that_it_is_the_applicant_who_is_not_verified():
    session = session_of("web") | {"is_verified": True}
    sessions = {"identity.get_web_session": session, "identity.get_acting": acting_for() | {"is_verified": False}}
    _, web = at("onehall_web", demanding() | sessions)
    web.cookies.set("onehall_acting", "m-1")
    assert translate("problem.applicant-not-verified.detail") in web.get("/drafts/d-1", headers=PAGE).text
