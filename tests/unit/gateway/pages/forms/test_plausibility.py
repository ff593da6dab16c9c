"""Plausibility warnings: a page queries answers that cannot be true, and submitting again confirms them. Officers see
the warnings."""

from __future__ import annotations

import re
from html import unescape
from typing import Any

import pytest

from gateway.i18n import CATALOGUES
from gateway.web.templates import dial
from services.cases.catalogue.yaml_loader import shipped
from tests.support.gateway.applicant_client import EN, KEY, Filled, KeptDraft, submit
from tests.support.gateway.channels import at, session_of
from tests.support.gateway.counter import ANOTHER, serving
from tests.support.gateway.fakes import CASE, FILE, HISTORY, Door, documents_of
from tests.support.gateway.registration import FORM, PASSWORD, SESSION, registering
from tests.support.gateway.sessions import signed_in
from tests.support.gateway.staff_case import staff

say = CATALOGUES["en"]
CARD = shipped().get("elderly-card").description
EXAMPLE = CARD["example"]
QUESTIONS = f"/drafts/{KEY}/questions/all"
SLIP = {"birth_date": "1949-12-13"}
"""Two digits of the day have changed places, so the ID number says another day."""
WRONG_DAY = say("doubt.birth-date", other="ID number", value=say.day("1949-12-31"))
CONFIRM = say("doubt.confirm")


PAPERS = documents_of(*({"code": each["code"], "types": ["pdf"]} for each in CARD["documents"]))


def applying(form: dict[str, Any] | None = None) -> tuple[KeptDraft, Any, Door]:
    draft = KeptDraft(CARD, EXAMPLE if form is None else form)
    rpc, door = signed_in(draft.answers)
    return draft, rpc, door


def press(door: Door, page: Any, address: str, **typed: str) -> Any:
    """Press the button of the page, after something was typed. Return the next page."""
    return door.post(address, data=Filled(page.text).fields | typed, headers=EN)


def groups_of(door: Door) -> str:
    return f"/drafts/{KEY}/questions/1" if door.get(QUESTIONS, headers=EN).status_code != 200 else QUESTIONS


@pytest.mark.bad_input("what cannot be true, such as one ID number for both parents or a phone number as a name")
def test_a_page_asks_at_the_field_and_the_second_press_goes_on() -> None:
    draft, _, door = applying()
    address = groups_of(door)
    asked = press(door, door.get(address, headers=EN), address, **SLIP)
    assert asked.status_code == 422
    assert f'href="#birth_date">{"Date of birth"}' in asked.text
    assert WRONG_DAY in asked.text
    assert CONFIRM in asked.text
    assert press(door, asked, address).status_code == 303
    assert draft.form["birth_date"] == SLIP["birth_date"], "some identity cards have a wrong day"


def test_another_slip_is_another_question() -> None:
    _, _, door = applying()
    address = groups_of(door)
    asked = press(door, door.get(address, headers=EN), address, **SLIP)
    again = press(door, asked, address, birth_date="1949-12-30", full_name="同上")
    assert again.status_code == 422
    assert again.text.count(CONFIRM) == 2
    assert press(door, again, address, birth_date="1949-12-31", full_name="李桂芳").status_code == 303


def test_whoever_has_no_telephone_says_so_by_leaving_it_out() -> None:
    draft, _, door = applying()
    address = groups_of(door)
    asked = press(door, door.get(address, headers=EN), address, telephone="")
    assert say("doubt.no-phone") in unescape(asked.text)
    assert press(door, asked, address).status_code == 303
    assert "telephone" not in draft.form


def test_nobody_is_asked_before_they_have_answered() -> None:
    _, _, door = applying({})
    assert "_told" not in Filled(door.get(groups_of(door), headers=EN).text).fields


def test_the_last_page_shows_what_is_odd_and_asks_about_new_slips_only() -> None:
    _, rpc, door = applying(EXAMPLE | SLIP)
    page = door.get(f"/drafts/{KEY}/check", headers=EN)
    assert WRONG_DAY in page.text
    assert CONFIRM not in page.text
    asked = submit(door, {"address": "同户口本"})
    assert (asked.status_code, rpc.of("cases.submit_draft")) == (422, [])
    assert say("doubt.no-address") in asked.text
    assert press(door, asked, f"/drafts/{KEY}/submit").status_code == 303
    assert len(rpc.of("cases.submit_draft")) == 1


def test_a_clerk_is_asked_once_before_the_form_is_filed() -> None:
    draft = KeptDraft(CARD, EXAMPLE)
    rpc, door = serving(**draft.answers | {"cases.get_repeats": []})
    address = f"/hall/visit/drafts/{KEY}/form"
    page = door.get(address, headers=EN)
    asked = press(door, page, address, wish="submit", **SLIP)
    assert (asked.status_code, rpc.of("cases.submit_case")) == (422, [])
    assert WRONG_DAY in asked.text
    done = press(door, asked, address, wish="submit")
    assert done.headers["location"].endswith("/receipt")


@pytest.mark.parametrize(("shown", "sent_to"), [("form", "form"), ("check", "submit")])
@pytest.mark.parametrize("visitors", [EXAMPLE["id_number"], ANOTHER])
def test_a_clerk_is_warned_once_of_somebody_elses_number(shown: str, sent_to: str, visitors: str) -> None:
    account = {"identity.get_known_facts": {"documents": [["id_number", visitors]]}, "cases.get_repeats": []}
    rpc, door = serving(**KeptDraft(CARD, EXAMPLE).answers | account)
    address = f"/hall/visit/drafts/{KEY}"
    page = press(door, door.get(f"{address}/{shown}", headers=EN), f"{address}/{sent_to}", wish="submit")
    if visitors == ANOTHER:
        assert (page.status_code, rpc.of("cases.submit_case"), rpc.of("cases.submit_draft")) == (422, [], [])
        assert say("authority.other-number") in page.text
        assert 'href="/hall/visit/authority"' in page.text
        page = press(door, page, f"{address}/{sent_to}", wish="submit")
    assert "/cases/" in page.headers["location"]


def test_a_kiosk_asks_on_the_page_of_the_question() -> None:
    draft = KeptDraft(CARD, EXAMPLE)
    _, door = at("onehall_kiosk", draft.answers | {"identity.get_web_session": session_of("kiosk")})
    address = f"/kiosk/drafts/{KEY}/questions/birth-date"
    page = door.get(address, headers=EN)
    asked = door.post(address, data=Filled(page.text, "question").fields | SLIP, headers=EN)
    assert (asked.status_code, WRONG_DAY in asked.text) == (422, True)
    assert door.post(address, data=Filled(asked.text, "question").fields, headers=EN).status_code == 303
    last = door.get(f"/kiosk/drafts/{KEY}/check", headers=EN).text
    assert WRONG_DAY in last


def test_a_correction_is_asked_about_too() -> None:
    file = FILE | {
        "item": CARD,
        "documents": PAPERS,
        "case": CASE | {"status": "correction_requested", "form": EXAMPLE},
        "actions": ["correct"],
        "history": [HISTORY[0] | {"event": "case.correction-requested", "note": "照片"}],
    }
    rpc, door = signed_in({"cases.get_case_file": file, "cases.act_on_case": CASE})
    address = "/cases/OH-1/correct"
    page = door.get(address, headers=EN)
    asked = door.post(address, data=Filled(page.text, "correction").fields | SLIP, headers=EN)
    assert (asked.status_code, rpc.of("cases.act_on_case")) == (422, [])
    assert door.post(address, data=Filled(asked.text, "correction").fields, headers=EN).status_code == 303


@pytest.mark.parametrize(("changed", "is_odd"), [({}, False), (SLIP, True), ({"full_name": "---"}, True)])
def test_officers_read_first_what_is_odd(changed: dict[str, str], is_odd: bool) -> None:
    case = CASE | {"form": EXAMPLE | changed}
    _, door = staff(file={"item": CARD, "documents": PAPERS, "case": case})
    page = door.get("/cases/OH-1", headers=EN).text
    first = re.search(r'<section class="oh-first".*?</section>', page, re.DOTALL)
    assert first
    assert (say("staff-case.doubt") in first[0]) is is_odd


def told_in(page: str) -> dict[str, list[str]]:
    return {"_told": re.findall(r'name="_told" value="([^"]+)"', page)}


def test_who_registers_with_no_name_is_asked_and_real_names_are_not() -> None:
    door, rpc = registering(register_person="person-1", sign_in=SESSION, check_registration=None)
    said = {"name": "同上", "password": PASSWORD}
    asked = door.post("/register/details", data=said, headers=FORM)
    assert (asked.status_code, rpc.of("identity.register_person")) == (422, [])
    assert PASSWORD not in asked.text
    assert door.post("/register/details", data=said | told_in(asked.text), headers=FORM).status_code == 303
    assert door.post("/register/details", data=said | {"name": "丽"}, headers=FORM).status_code == 303


def test_an_address_that_no_letter_reaches_is_asked_about() -> None:
    rpc, door = signed_in({"identity.set_postal_address": None, "identity.get_postal_address": None})
    said = {"addressee": "张三", "country": "CHN", "region": "四川省广安市", "street": "1111", "postal_code": "638000"}
    asked = door.post("/account/postal-address", data=said, headers=EN)
    assert (asked.status_code, rpc.of("identity.set_postal_address")) == (422, [])
    assert say("doubt.no-address") in asked.text
    assert door.post("/account/postal-address", data=said | told_in(asked.text), headers=EN).status_code == 303


@pytest.mark.parametrize(
    ("phone", "address"),
    [("0826-2345678 转 801", "tel:0826-2345678,801"), ("0826 234 5678", "tel:08262345678"), ("12345", "tel:12345")],
)
def test_a_press_dials_the_extension_of_an_office_after_its_number(phone: str, address: str) -> None:
    assert dial(phone) == address
