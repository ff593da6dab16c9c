"""The officer's page asks for what is granted. A wrong answer is named at its field, and nothing that was typed is
lost."""

from __future__ import annotations

import re

from gateway.i18n import CATALOGUES
from onehall.contracts.errors import Fault, InvalidInput
from tests.support.gateway.fakes import CASE, FILE, ITEM
from tests.support.gateway.results import NUMBER, RESULT, SUM, VERIFIED
from tests.support.gateway.sessions import signed_in
from tests.support.gateway.staff_case import ENGLISH, PAGE, SENT_TO, UNEDITED, staff

translate = CATALOGUES["en"]


def field(title: str, **schema: object) -> dict[str, object]:
    return {"x-title": {"en": title, "zh-Hans": title, "zh-Hant": title}, "type": "string", "maxLength": 20} | schema


GRANTED = {
    "required": ["amount"],
    "properties": {
        "amount": field("Refunded amount", pattern="^[0-9.]+$", examples=["6123.40"]),
        "is_final": field("Final", type="boolean"),
        "notice": field("Number of the notice", **{"x-number": "N{count}"}),
    },
}
ITEM_WITH_SUM = ITEM | {"result": {"name": ITEM["name"], "electronic": True, "granted": GRANTED}}
DECIDED = {"item": ITEM_WITH_SUM, "case": CASE | {"status": "accepted"}, "actions": ["approve", "refuse"]}
TYPED = {"_version": "1", "_granted": "1 is_final", "granted.amount": "much <b>", "granted.is_final": "true"}


def test_granted_fields_are_submitted_with_the_decision() -> None:
    rpc, gateway = staff(file=DECIDED)
    page = gateway.get(PAGE, headers=ENGLISH).text
    assert 'name="granted.amount"' in page
    assert "Number of the notice" not in page, "the platform gives the number"
    mark = re.search(r'name="_granted" value="([^"]*)"', page)
    assert mark
    gateway.post(SENT_TO, data=TYPED | {"_granted": mark[1], "action": "approve"})
    assert rpc.of("cases.act_on_case")[-1][4] == UNEDITED | {
        "granted": {"amount": "much <b>", "is_final": True},
        "confirmed": [],
    }


def test_validation_error_is_shown_at_its_field_and_input_is_kept() -> None:
    error = Fault(pointer="/granted/amount", rule="pattern", value="^[0-9.]+$")
    _, gateway = staff(file=DECIDED, act_on_case=InvalidInput([error]))
    response = gateway.post(SENT_TO, data=TYPED | {"action": "approve", "note": "All paid"}, headers=ENGLISH)
    assert response.status_code == 422
    page = response.text
    assert '<a href="#granted.amount">' in page
    assert translate("form.like", example="6123.40") in page
    assert 'value="much &lt;b&gt;"' in page
    assert re.search(r'name="granted.is_final" type="radio" value="true" checked', page)
    assert "All paid</textarea>" in page


def test_a_refused_field_keeps_the_confirmations_that_do_not_depend_on_it() -> None:
    error = Fault(pointer="/granted/amount", rule="x-unique", value="202603020000017")
    _, gateway = staff(file=DECIDED, act_on_case=InvalidInput([error]))
    confirmed = {"_confirmed": ["employee", "deregistered", "negative:amount"], "confirmed_reason": "It is wound up"}
    posted = TYPED | confirmed | {"action": "approve"}
    page = gateway.post(SENT_TO, data=posted | {"sure": "yes"}).text
    assert re.findall(r'name="_confirmed" value="([^"]+)"', page) == ["employee", "deregistered"]
    assert 'name="confirmed_reason" value="It is wound up"' in page
    assert 'name="_confirmed"' not in gateway.post(SENT_TO, data=posted | {"sure": "no"}).text


def test_a_reopened_case_has_what_was_granted_before_until_the_officer_changes_it() -> None:
    file = DECIDED | {"granted_before": {"amount": "6123.40", "is_final": False, "notice": "N7"}}
    error = Fault(pointer="/granted/amount", rule="required", value=True)
    _, gateway = staff(file=file, act_on_case=InvalidInput([error]))
    page = gateway.get(PAGE, headers=ENGLISH).text
    assert 'value="6123.40"' in page
    assert re.search(r'name="granted.is_final" type="radio" value="false" checked', page)
    assert "granted.notice" not in page
    emptied = gateway.post(SENT_TO, data=TYPED | {"action": "approve", "granted.amount": ""}, headers=ENGLISH)
    assert 'value="6123.40"' not in emptied.text


def test_what_was_granted_is_on_the_pages_of_the_result_as_text() -> None:
    answers = {
        "cases.get_result": RESULT | {"renewable_from": None, "may_renew": False},
        "cases.get_certificate": RESULT | {"renewable_from": None, "may_renew": False},
        "cases.list_certificates": {"items": [RESULT | {"may_renew": False}], "next": None, "to_fetch": []},
        "cases.get_verification": VERIFIED,
    }
    file = FILE | {"result": {"form": "certificate", "decision": "approved", "status": "valid", "granted": [SUM]}}
    _, gateway = signed_in(answers | {"cases.get_case_file": file})
    for path in ("/cases/OH-1", "/cases/OH-1/result", f"/certificates/{NUMBER}", "/certificates"):
        page = gateway.get(path, headers=ENGLISH).text
        assert "Refunded amount" in page, path
        assert "6123.40 &lt;b&gt;" in page, path
    assert "Refunded amount" not in gateway.get("/verify/2345", headers=ENGLISH).text
    answers["cases.get_verification"] = VERIFIED | {"fields": [SUM]}
    _, gateway = signed_in(answers)
    assert "6123.40 &lt;b&gt;" in gateway.get("/verify/2345", headers=ENGLISH).text


def test_the_page_of_a_revoked_case_grants_the_applicant_no_amount() -> None:
    case = FILE["case"] | {"status": "closed", "decision": "approved", "outcome": "revoked"}
    result = {"form": "certificate", "decision": "approved", "status": "revoked", "granted": [SUM]}
    file = FILE | {"case": case, "result": result, "actions": []}
    _, gateway = signed_in({"cases.get_case_file": file, "rating.list_encounters": {"items": []}})
    page = gateway.get("/cases/OH-1", headers=ENGLISH).text
    assert "Revoked" in page
    assert "6123.40" not in page


def test_a_colleague_whose_name_is_unknown_is_not_called_by_the_id_of_their_account() -> None:
    account = "125281c5-763d-421e-8eac-4849f9bd8a52"
    assignable = [{"subject": account, "name": account}]
    _, gateway = staff(file=DECIDED | {"assignable": assignable, "looked_at_by": account})
    assert "A colleague is viewing this case" in gateway.get(PAGE, headers=ENGLISH).text
