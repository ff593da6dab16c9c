"""The page with which people file at once: who may use it, what it shows, and what it sends to `cases`."""

from __future__ import annotations

import re
from typing import Any

import pytest

from gateway.i18n import CATALOGUES
from gateway.pages.filing import quick_filing
from onehall.contracts.errors import NotFound
from services.cases.catalogue.yaml_loader import shipped
from tests.support.gateway.applicant_client import EN, KEY, FakeDraft, Filled
from tests.support.gateway.fakes import EMPTY_START, ID_NUMBER, NAME
from tests.support.gateway.sessions import signed_in

BIRTH = shipped().get("birth").description
KNOWN = {name: value for name, value in BIRTH["example"].items() if name not in BIRTH["confirmation"]["asks"]}
CERTIFICATE: dict[str, Any] = {
    "document": "birth-certificate",
    "name": NAME,
    "source": "city-hospital",
    "source_name": None,
    "keys": ["birth_certificate_number", "mother_id_number"],
    "items": [],
}
USED = CERTIFICATE | {"status": "used", "filled": ["child_name"], "issued_by": "广安市人民医院"}
ACCOUNT = {"name": "张三", "documents": [["id_number", ID_NUMBER]]}
APPLY, PAGE = "/items/birth/apply", f"/drafts/{KEY}/confirmation"
translate = CATALOGUES["en"]


def birth(account: dict[str, Any] = ACCOUNT, statuses: tuple[str, ...] = ("used",), **draft: Any) -> dict[str, Any]:
    """Return the RPC results for a person who applies for something after a birth. Each time the page polls the
    register, it gets the next of the `statuses`."""
    fake_draft, left = FakeDraft(BIRTH, KNOWN, **draft), iter(statuses)

    def next_status(*_: Any) -> dict[str, Any]:
        return {"id": KEY, "statuses": {CERTIFICATE["document"]: next(left)}}

    item = BIRTH | {"fetched": [CERTIFICATE]}
    start = EMPTY_START | {"item": item, "registers": [CERTIFICATE], "known": {}}
    return fake_draft.answers | {
        "identity.get_known_facts": account,
        "identity.get_id_number": ID_NUMBER,
        "cases.get_item": item,
        "cases.get_start": start,
        "cases.begin_confirmation": next_status,
        "cases.fill_in_draft": next_status,
        "cases.get_draft": lambda *_: fake_draft.read() | {"registers": [USED]},
    }


@pytest.fixture(autouse=True)
def no_poll_delay(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(quick_filing, "POLL_PAUSES", (0, 0))


def test_whose_identity_is_not_checked_is_led_to_the_check_and_back() -> None:
    _, gateway = signed_in(birth(ACCOUNT | {"documents": []}))
    page = gateway.get(APPLY, headers=EN).text
    assert 'name="birth_certificate_number"' not in page
    assert f'href="/account/assurance?next={APPLY}"' in page
    assert f'href="{APPLY}?by-hand=1"' in page, "people can fill in the form without the check"
    assert translate("filing.begin") in gateway.get(f"{APPLY}?by-hand=1", headers=EN).text


def test_the_consent_names_every_source_before_its_button() -> None:
    _, gateway = signed_in(birth())
    page = gateway.get(APPLY, headers=EN).text
    assert page.index(translate("confirmation.consent")) < page.index(translate("confirmation.begin"))


@pytest.mark.parametrize(
    ("statuses", "leads_to"),
    [
        (("used",), PAGE),
        (("asked", "asked", "used"), PAGE),
        (("asked",) * 3, f"/drafts/{KEY}/registers?document=birth-certificate"),
    ],
)
def test_the_registers_are_waited_for(statuses: tuple[str, ...], leads_to: str) -> None:
    rpc, gateway = signed_in(birth(statuses=statuses))
    response = gateway.post(
        "/items/birth/confirmation", data={"idempotency_key": KEY, "birth_certificate_number": "Z1"}
    )
    assert response.headers["location"] == leads_to
    typed = {"birth_certificate_number": "Z1", "mother_id_number": ""}
    assert rpc.of("cases.begin_confirmation") == [(KEY, "birth", ACCOUNT, ID_NUMBER, typed)]


def test_what_is_not_found_is_asked_for_again() -> None:
    _, gateway = signed_in(birth(statuses=("not-found",)))
    response = gateway.post("/items/birth/confirmation", data={"birth_certificate_number": "Z1"}, headers=EN)
    assert response.status_code == 422
    assert 'value="Z1"' in response.text
    assert translate("confirmation.not-yours") in response.text, (
        "the message helps fathers, who may not know that the mother's number is needed"
    )


def test_two_choices_are_left_and_what_was_corrected_is_filed() -> None:
    rpc, gateway = signed_in(birth())
    page = gateway.get(PAGE, headers=EN).text
    assert "广安市人民医院" in page
    assert "-fault" not in page, "a question that was not asked yet shows no fault"
    fields = Filled(page).fields
    assert not {"register_with", "card_delivery"} & fields.keys()
    chosen = {"register_with": "mother", "card_delivery": "counter", "child_name": "陈康康"}
    filed = gateway.post(PAGE, data=fields | chosen, headers=EN)
    assert filed.headers["location"].startswith("/joint/")
    [(_, _, changes, *_)] = rpc.of("cases.save_draft")
    assert {name: changes[name] for name in chosen} == chosen


def test_a_list_in_which_nothing_is_ticked_any_more_is_emptied(monkeypatch: pytest.MonkeyPatch) -> None:
    """A browser sends nothing for a list of checkboxes without a tick."""
    wishes = {"type": "array", "items": {"enum": ["tea", "milk"]}, "x-title": {"en": "Wishes"}}
    form = BIRTH["form"] | {"properties": BIRTH["form"]["properties"] | {"wishes": wishes}}
    layout = [BIRTH["layout"][0] | {"fields": [*BIRTH["layout"][0]["fields"], "wishes"]}, *BIRTH["layout"][1:]]
    monkeypatch.setitem(BIRTH, "form", form)
    monkeypatch.setitem(BIRTH, "layout", layout)
    monkeypatch.setitem(KNOWN, "wishes", ["tea"])
    rpc, gateway = signed_in(birth())
    fields = Filled(gateway.get(PAGE, headers=EN).text).fields
    assert fields.pop("wishes") == ["tea"]
    gateway.post(PAGE, data=fields | {"register_with": "mother", "card_delivery": "counter"}, headers=EN)
    [(_, _, changes, *_)] = rpc.of("cases.save_draft")
    assert changes["wishes"] is None


def test_a_draft_without_registers_has_no_such_page() -> None:
    _, gateway = signed_in(FakeDraft(BIRTH, KNOWN).answers)
    assert gateway.get(PAGE).headers["location"] == f"/drafts/{KEY}?by-hand=1"
    assert gateway.post(PAGE, data={}).headers["location"] == f"/drafts/{KEY}"


def test_double_submit_redirects_to_the_case() -> None:
    _, gateway = signed_in(birth() | {"cases.get_draft": NotFound("draft", KEY, "joint case", "1")})
    assert gateway.post(PAGE, data={"item": "birth", "base": "3"}, headers=EN).headers["location"].startswith("/joint/")


def test_nothing_is_filed_that_this_page_has_not_shown() -> None:
    rpc, gateway = signed_in(birth())
    fields = Filled(gateway.get(PAGE, headers=EN).text).fields
    saved = rpc.answers["cases.save_draft"]
    rpc.answers["cases.save_draft"] = lambda *args: saved(*args) | {"changed": {"child_name": "陈乐乐"}}
    response = gateway.post(PAGE, data=fields | {"register_with": "mother", "card_delivery": "counter"}, headers=EN)
    assert response.status_code == 409
    assert translate("filing.changed-meanwhile") in response.text
    assert rpc.of("cases.submit_from_draft") == []


def test_conflicting_answer_is_not_collapsed() -> None:
    rpc, gateway = signed_in(birth())
    conflict = {"field": "child_name", "stands": "陈乐乐", "refused": "陈康康", "channel": "app"}
    rpc.answers["cases.save_draft"] = {"revision": 4, "changed": {}, "conflicts": [conflict]}
    response = gateway.post(PAGE, data={"item": "birth", "base": "3", "child_name": "陈康康"}, headers=EN)
    before, _, field = response.text.partition('name="child_name"')
    assert response.status_code == 409
    assert 'value="陈康康"' in field.partition(">")[0], "the typed answer stays in the field"
    assert before.count("<details") == before.count("</details>")


def test_going_back_after_filing_starts_a_new_draft_for_the_other_twin() -> None:
    answers = birth(statuses=("used",))
    next_status = answers["cases.begin_confirmation"]

    def begun(key: str, *args: Any) -> dict[str, Any]:
        if key == KEY:
            raise NotFound("draft", KEY)
        return next_status() | {"id": key}

    _, gateway = signed_in(answers | {"cases.begin_confirmation": begun})
    response = gateway.post(
        "/items/birth/confirmation", data={"idempotency_key": KEY, "birth_certificate_number": "Z2"}
    )
    assert re.fullmatch("/drafts/(?!1d7c1c52)[0-9a-f-]{36}/confirmation", response.headers["location"])
