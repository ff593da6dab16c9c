"""Pages on which a register fills in a draft: what they offer, how they wait, and what they send to `cases`."""

from __future__ import annotations

from typing import Any

import pytest

from gateway.pages.filing.registry_prefill import MAX_POLLS
from onehall.contracts.errors import ActionNotAllowed, InvalidInput
from tests.support.gateway.applicant_client import KEY, FakeDraft
from tests.support.gateway.fakes import ID_NUMBER, NAME
from tests.support.gateway.sessions import signed_in

REGISTER: dict[str, Any] = {
    "id": "e-1",
    "document": "permit",
    "name": {"zh-Hans": "居住证", "zh-Hant": "居住證", "en": "Permit card"},
    "source": "city-hospital",
    "source_name": {"zh-Hans": "市医院", "zh-Hant": "市醫院", "en": "City hospital"},
    "status": "wanted",
    "may": ["consent"],
    "keys": ["full_name"],
    "asked": ["full_name"],
    "own": ["full_name"],
    "filled": [],
    "is_changed": False,
    "items": [],
    "fields": {},
    "labels": {"child": {"title": NAME, "values": {}}},
    "reason": None,
    "is_lost": False,
    "check": {"fields": [], "differs": False, "reason": None},
}
AT = f"/drafts/{KEY}/registers"
ENGLISH = {"Accept-Language": "en"}
FOUND = FakeDraft(form={"full_name": "张三"}, left_over={}).read()


def with_register(**changes: Any) -> dict[str, Any]:
    return {"cases.get_draft": FOUND | {"registers": [REGISTER | changes]}, "identity.get_id_number": ID_NUMBER}


def test_consent_text_precedes_its_button_and_only_lookup_keys_are_asked() -> None:
    _, gateway = signed_in(with_register())
    page = gateway.get(AT, headers=ENGLISH).text
    assert page.index("“City hospital” is asked for “Permit card”") < page.index('name="act" value="consent"')
    assert 'name="full_name"' in page
    assert 'name="ground"' not in page
    assert AT in gateway.get(f"/drafts/{KEY}", headers=ENGLISH).text


def test_page_polls_a_limited_number_of_times() -> None:
    _, gateway = signed_in(with_register(status="asked", may=["withdraw"]))
    first = gateway.get(AT, headers=ENGLISH)
    assert first.headers["refresh"] == f"2; url={AT}?document=permit&looks=1"
    last = gateway.get(f"{AT}?looks={MAX_POLLS}", headers=ENGLISH)
    assert "refresh" not in last.headers
    assert "You do not need to wait" in last.text


def test_their_own_number_is_taken_from_the_account() -> None:
    rpc, gateway = signed_in(with_register() | {"cases.consent_for_draft": {"id": "e-1", "status": "asked"}})
    response = gateway.post(f"{AT}/permit", data={"act": "consent", "_own": "full_name", "full_name": ""})
    assert response.headers["location"] == f"{AT}?document=permit"
    [(draft, document, typed, id_number)] = rpc.of("cases.consent_for_draft")
    assert (draft, document, typed["full_name"], id_number) == (KEY, "permit", ID_NUMBER, ID_NUMBER)


@pytest.mark.parametrize(
    ("pointer", "rule", "expected"),
    [
        ("/form/full_name", "required", 'id="full_name-fault"'),
        ("/consent", "evidence.own", "confirmed for this account"),
    ],
)
def test_validation_error_is_shown_and_input_is_kept(pointer: str, rule: str, expected: str) -> None:
    refusal = InvalidInput([{"pointer": pointer, "rule": rule, "value": True}])
    _, gateway = signed_in(with_register() | {"cases.consent_for_draft": refusal})
    response = gateway.post(f"{AT}/permit", data={"act": "consent", "full_name": "王五"}, headers=ENGLISH)
    assert response.status_code == 422
    assert expected in response.text
    assert 'value="王五"' in response.text


def test_what_came_is_filled_in_by_one_button_which_leads_back_to_the_form() -> None:
    came = with_register(status="provided", may=["use", "decline", "withdraw"], fields={"child": "安安"})
    rpc, gateway = signed_in(came | {"cases.decide_for_draft": {"id": "e-1", "status": "used"}})
    assert "安安" in gateway.get(AT, headers=ENGLISH).text
    response = gateway.post(f"{AT}/permit", data={"act": "use"})
    assert response.headers["location"] == f"/drafts/{KEY}"
    assert rpc.of("cases.decide_for_draft") == [(KEY, "permit", "use")]


def test_late_action_shows_a_status_message() -> None:
    _, gateway = signed_in(with_register() | {"cases.decide_for_draft": ActionNotAllowed("use", "wanted")})
    there = gateway.post(f"{AT}/permit", data={"act": "use"}).headers["location"]
    assert 'role="status"' in gateway.get(there, headers=ENGLISH).text


def test_draft_without_registers_redirects_to_the_form() -> None:
    _, gateway = signed_in({"cases.get_draft": FOUND | {"registers": []}})
    assert gateway.get(AT).headers["location"] == f"/drafts/{KEY}"
