"""Plausibility warnings: a page queries answers that cannot be true, and submitting again confirms them. Officers see
the warnings."""

from __future__ import annotations

import re
from html import unescape
from typing import Any

import pytest
from starlette.datastructures import FormData

from gateway.i18n import CATALOGUES
from gateway.pages.forms.schema_form import FilledForm
from gateway.web.templates import dial
from services.cases.catalogue.yaml_loader import shipped
from tests.support.cases.subsidy_item import subsidy_item
from tests.support.gateway.applicant_client import EN, KEY, FakeDraft, Filled, submit
from tests.support.gateway.channels import at, session_of
from tests.support.gateway.counter import ANOTHER, serving
from tests.support.gateway.fakes import CASE, FILE, HISTORY, GatewayClient, documents_of
from tests.support.gateway.registration import FORM, PASSWORD, SESSION, registering
from tests.support.gateway.sessions import signed_in
from tests.support.gateway.staff_case import staff

translate = CATALOGUES["en"]
CARD = shipped().get("elderly-card").description
EXAMPLE = CARD["example"]
QUESTIONS = f"/drafts/{KEY}/questions/all"
TYPO = {"birth_date": "1949-12-13"}
"""Two digits of the day have changed places, so the ID number says another day."""
WRONG_DAY = translate("doubt.birth-date", other="ID number", value=translate.day("1949-12-31"))
CONFIRM = translate("doubt.confirm")


DOCUMENTS = documents_of(*({"code": each["code"], "types": ["pdf"]} for each in CARD["documents"]))


def applying(form: dict[str, Any] | None = None) -> tuple[FakeDraft, Any, GatewayClient]:
    draft = FakeDraft(CARD, EXAMPLE if form is None else form)
    rpc, gateway = signed_in(draft.answers)
    return draft, rpc, gateway


def press(gateway: GatewayClient, page: Any, url: str, **typed: str) -> Any:
    """Press the button of the page, after something was typed. Return the next page."""
    return gateway.post(url, data=Filled(page.text).fields | typed, headers=EN)


def groups_of(gateway: GatewayClient) -> str:
    return f"/drafts/{KEY}/questions/1" if gateway.get(QUESTIONS, headers=EN).status_code != 200 else QUESTIONS


@pytest.mark.bad_input("an implausible answer, such as the same ID number for both parents")
def test_warning_is_shown_at_the_field_and_a_second_submit_continues() -> None:
    draft, _, gateway = applying()
    url = groups_of(gateway)
    warning = press(gateway, gateway.get(url, headers=EN), url, **TYPO)
    assert warning.status_code == 422
    assert f'href="#birth_date">{"Date of birth"}' in warning.text
    assert WRONG_DAY in warning.text
    assert CONFIRM in warning.text
    assert press(gateway, warning, url).status_code == 303
    assert draft.form["birth_date"] == TYPO["birth_date"], "some identity cards have a wrong day"


def test_another_typo_gets_another_warning() -> None:
    _, _, gateway = applying()
    url = groups_of(gateway)
    warning = press(gateway, gateway.get(url, headers=EN), url, **TYPO)
    again = press(gateway, warning, url, birth_date="1949-12-30", full_name="同上")
    assert again.status_code == 422
    assert again.text.count(CONFIRM) == 2
    assert press(gateway, again, url, birth_date="1949-12-31", full_name="李桂芳").status_code == 303


def test_empty_telephone_is_accepted_after_a_warning() -> None:
    draft, _, gateway = applying()
    url = groups_of(gateway)
    warning = press(gateway, gateway.get(url, headers=EN), url, telephone="")
    assert translate("doubt.no-phone") in unescape(warning.text)
    assert press(gateway, warning, url).status_code == 303
    assert "telephone" not in draft.form


def test_empty_form_has_no_warnings() -> None:
    _, _, gateway = applying({})
    assert "_told" not in Filled(gateway.get(groups_of(gateway), headers=EN).text).fields


def test_last_page_shows_all_warnings_and_blocks_only_on_new_ones() -> None:
    _, rpc, gateway = applying(EXAMPLE | TYPO)
    page = gateway.get(f"/drafts/{KEY}/check", headers=EN)
    assert WRONG_DAY in page.text
    assert CONFIRM not in page.text
    warning = submit(gateway, {"address": "同户口本"})
    assert (warning.status_code, rpc.of("cases.submit_from_draft")) == (422, [])
    assert translate("doubt.no-address") in warning.text
    assert press(gateway, warning, f"/drafts/{KEY}/submit").status_code == 303
    assert len(rpc.of("cases.submit_from_draft")) == 1


def test_a_clerk_is_asked_once_before_the_form_is_filed() -> None:
    draft = FakeDraft(CARD, EXAMPLE)
    rpc, gateway = serving(**draft.answers | {"cases.get_repeats": []})
    url = f"/hall/visit/drafts/{KEY}/form"
    page = gateway.get(url, headers=EN)
    warning = press(gateway, page, url, wish="submit", **TYPO)
    assert (warning.status_code, rpc.of("cases.submit_application")) == (422, [])
    assert WRONG_DAY in warning.text
    done = press(gateway, warning, url, wish="submit")
    assert done.headers["location"].endswith("/receipt")


@pytest.mark.parametrize(("shown", "sent_to"), [("form", "form"), ("check", "submit")])
@pytest.mark.parametrize("visitors", [EXAMPLE["id_number"], ANOTHER])
def test_a_clerk_is_warned_once_of_somebody_elses_number(shown: str, sent_to: str, visitors: str) -> None:
    account = {"identity.get_known_facts": {"documents": [["id_number", visitors]]}, "cases.get_repeats": []}
    rpc, gateway = serving(**FakeDraft(CARD, EXAMPLE).answers | account)
    url = f"/hall/visit/drafts/{KEY}"
    page = press(gateway, gateway.get(f"{url}/{shown}", headers=EN), f"{url}/{sent_to}", wish="submit")
    if visitors == ANOTHER:
        assert (page.status_code, rpc.of("cases.submit_application"), rpc.of("cases.submit_from_draft")) == (
            422,
            [],
            [],
        )
        assert translate("authority.other-number") in page.text
        assert 'href="/hall/visit/authority"' in page.text
        page = press(gateway, page, f"{url}/{sent_to}", wish="submit")
    assert "/cases/" in page.headers["location"]


def test_a_kiosk_asks_on_the_page_of_the_question() -> None:
    draft = FakeDraft(CARD, EXAMPLE)
    _, gateway = at("onehall_kiosk", draft.answers | {"identity.get_web_session": session_of("kiosk")})
    url = f"/kiosk/drafts/{KEY}/questions/birth-date"
    page = gateway.get(url, headers=EN)
    warning = gateway.post(url, data=Filled(page.text, "question").fields | TYPO, headers=EN)
    assert (warning.status_code, WRONG_DAY in warning.text) == (422, True)
    assert gateway.post(url, data=Filled(warning.text, "question").fields, headers=EN).status_code == 303
    last = gateway.get(f"/kiosk/drafts/{KEY}/check", headers=EN).text
    assert WRONG_DAY in last


def test_a_correction_is_asked_about_too() -> None:
    file = FILE | {
        "item": CARD,
        "documents": DOCUMENTS,
        "case": CASE | {"status": "correction_requested", "form": EXAMPLE},
        "actions": ["correct"],
        "history": [HISTORY[0] | {"event": "case.correction-requested", "note": "照片"}],
    }
    rpc, gateway = signed_in({"cases.get_case_file": file, "cases.act_on_case": CASE})
    url = "/cases/OH-1/correct"
    page = gateway.get(url, headers=EN)
    warning = gateway.post(url, data=Filled(page.text, "correction").fields | TYPO, headers=EN)
    assert (warning.status_code, rpc.of("cases.act_on_case")) == (422, [])
    assert gateway.post(url, data=Filled(warning.text, "correction").fields, headers=EN).status_code == 303


@pytest.mark.parametrize(("changed", "is_odd"), [({}, False), (TYPO, True), ({"full_name": "---"}, True)])
def test_officers_see_plausibility_warnings_first(changed: dict[str, str], is_odd: bool) -> None:
    case = CASE | {"form": EXAMPLE | changed}
    _, gateway = staff(file={"item": CARD, "documents": DOCUMENTS, "case": case})
    page = gateway.get("/cases/OH-1", headers=EN).text
    first = re.search(r'<section class="oh-first".*?</section>', page, re.DOTALL)
    assert first
    assert (translate("staff-case.doubt") in first[0]) is is_odd


def shown_warnings_in(page: str) -> dict[str, list[str]]:
    return {"_told": re.findall(r'name="_told" value="([^"]+)"', page)}


def test_registration_warns_of_a_placeholder_name_but_not_of_a_real_one() -> None:
    gateway, rpc = registering(register_person="person-1", sign_in=SESSION, check_registration=None)
    form = {"name": "同上", "password": PASSWORD}
    warning = gateway.post("/register/details", data=form, headers=FORM)
    assert (warning.status_code, rpc.of("identity.register_person")) == (422, [])
    assert PASSWORD not in warning.text
    assert (
        gateway.post("/register/details", data=form | shown_warnings_in(warning.text), headers=FORM).status_code == 303
    )
    assert gateway.post("/register/details", data=form | {"name": "丽"}, headers=FORM).status_code == 303


def test_implausible_postal_address_gets_a_warning() -> None:
    rpc, gateway = signed_in({"identity.set_postal_address": None, "identity.get_postal_address": None})
    form = {"addressee": "张三", "country": "CHN", "region": "四川省广安市", "street": "1111", "postal_code": "638000"}
    warning = gateway.post("/account/postal-address", data=form, headers=EN)
    assert (warning.status_code, rpc.of("identity.set_postal_address")) == (422, [])
    assert translate("doubt.no-address") in warning.text
    assert (
        gateway.post("/account/postal-address", data=form | shown_warnings_in(warning.text), headers=EN).status_code
        == 303
    )


@pytest.mark.parametrize(
    ("phone", "address"),
    [("0826-2345678 转 801", "tel:0826-2345678,801"), ("0826 234 5678", "tel:08262345678"), ("12345", "tel:12345")],
)
def test_tel_link_dials_the_extension_after_the_number(phone: str, address: str) -> None:
    assert dial(phone) == address


def test_a_negative_amount_is_found_in_a_posted_form_that_has_no_computed_values():
    typed = {"cost": "0.1", "has_refund": True, "refund": "3000"}
    form = FilledForm.filled(subsidy_item(), typed, CATALOGUES["en"]).with_unseen_warnings(FormData())
    assert [field.name for field in form.wrong_fields] == ["own"]
