"""What people read who lack the verified identity that a service demands."""

import pytest

from gateway.i18n import CATALOGUES
from onehall.contracts.errors import VERIFIED_IDENTITY, NotPermitted
from tests.support.gateway.channels import at, session_of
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
