"""The comparison of form and evidence on the page of a case: it shows the differences, and passes on what the applicant
says about them."""

from __future__ import annotations

from typing import Any

from tests.support.gateway.evidence import FETCHING_FILE, case_page
from tests.support.gateway.fakes import CASE, NAME
from tests.support.gateway.sessions import signed_in


def field(outcome: str, entered: str | None, found: str | None, name: str = "since") -> dict[str, Any]:
    values = {"male": {"zh-Hans": "男", "zh-Hant": "男", "en": "Male"}}
    return {"field": name, "title": NAME, "values": values, "outcome": outcome, "said": entered, "found": found}


def check(*fields: dict[str, Any], reason: str | None = None) -> dict[str, Any]:
    return {"fields": list(fields), "differs": any(each["outcome"] == "differs" for each in fields), "reason": reason}


def test_what_differs_is_shown_with_both_values_before_the_applicant_decides() -> None:
    compared = check(field("differs", "male", "2026-10-20"), field("same", "secret", "secret"))
    page = case_page("provided", may=["use"], fields={"full_name": "张三"}, check=compared)
    shown = page.partition('id="evidence-permit"')[2]
    assert shown.index("Form: Male") < shown.index("Document: 2026-10-20") < shown.index('value="use"')
    assert "only because of a difference" in shown
    assert 'name="reason"' in shown
    # equal values are already shown in the preview
    assert "secret" not in shown


def test_nothing_is_asked_where_nothing_differs() -> None:
    page = case_page("provided", fields={"full_name": "张三"}, check=check(field("missing", None, "b")))
    assert "could not be compared" in page
    assert 'name="reason"' not in page


def test_officer_sees_the_applicants_explanation() -> None:
    compared = check(field("differs", "a", "b"), reason="born after midnight")
    page = case_page("used", case={"applicant": "sub-2"}, roles=("officer",), check=compared)
    assert "The applicant&#39;s explanation: born after midnight" in page
    assert "A difference alone is not a reason to refuse" in page


def test_id_number_is_masked_for_its_owner() -> None:
    compared = check(field("differs", "110101189001010011", "110101189001010022", "id_number"))
    page = case_page("provided", fields={"full_name": "张三"}, check=compared)
    assert "1101**********0011" in page
    assert "110101189001010011" not in page


def test_reason_is_sent_only_with_the_use_action() -> None:
    rpc, gateway = signed_in({"cases.decide_on_evidence": {}})
    for act in ("use", "decline"):
        gateway.post("/cases/OH-1/evidence/permit", data={"act": act, "reason": " born after midnight "})
    expected = [("OH-1", "permit", "use", "born after midnight"), ("OH-1", "permit", "decline", None)]
    assert rpc.of("cases.decide_on_evidence") == expected


def test_document_without_a_source_can_be_uploaded() -> None:
    file = FETCHING_FILE | {"case": CASE | {"applicant": "sub-1"}}
    _, gateway = signed_in({"cases.get_case_file": file})
    page = gateway.get("/cases/OH-1").text
    assert 'action="/cases/OH-1/documents/permit"' in page
    assert 'value="consent"' not in page
