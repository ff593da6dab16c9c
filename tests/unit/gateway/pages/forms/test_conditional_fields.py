"""Conditional fields: some questions depend on other answers. They appear when those answers are given, with scripts
and without."""

from __future__ import annotations

from typing import Any

import pytest

from gateway.i18n import CATALOGUES
from gateway.pages.forms.schema_form import FilledForm
from gateway.web.templates import static_url
from onehall.contracts.errors import InvalidInput
from onehall.contracts.questions import Condition
from services.cases.catalogue.yaml_loader import shipped
from services.cases.rules import answer_validation, validation
from tests.support.gateway.applicant_client import KEY, FakeDraft, answer
from tests.support.gateway.channels import visiting
from tests.support.gateway.fakes import CASE, FILE, FakeRpc, documents_of, make_gateway_client, web_session

EN = CATALOGUES["en"]
ITEM = shipped().get("elderly-card").description
EXAMPLE = ITEM["example"]
FORM = ITEM["form"]


DELIVERY = next(str(n) for n, part in enumerate(ITEM["layout"], 1) if "delivery" in part["fields"])
"""The number of the group of questions about the delivery. One of its questions depends on the answer to another."""


def client_for(answers: dict[str, Any], draft: FakeDraft | None = None) -> tuple[FakeRpc, Any]:
    fake_draft = draft or FakeDraft(ITEM)
    rpc = FakeRpc({"identity.get_web_session": web_session(), **fake_draft.answers, **answers})
    gateway = make_gateway_client(rpc)
    gateway.cookies.set("onehall_web", "w-1")
    return rpc, gateway


def typed(**changes: Any) -> dict[str, Any]:
    answers = {name: value for name, value in EXAMPLE.items() if name not in ("postal_code", "lives_alone")}
    return {**answers, **changes}


def fields_of(form: FilledForm) -> dict[str, Any]:
    return {field.name: field for section in form.sections for field in section.fields}


def test_a_question_is_hidden_until_it_is_asked() -> None:
    _, gateway = client_for({})
    page = gateway.get(f"/drafts/{KEY}/questions/{DELIVERY}?lang=en").text
    assert 'data-show-if="{&#34;delivery&#34;: [&#34;post&#34;]}" hidden disabled' in page
    assert static_url("conditions.js") in page
    assert fields_of(FilledForm.filled(ITEM, EXAMPLE, EN))["postal_code"].is_asked


def test_an_answer_that_another_one_makes_necessary_is_not_called_optional() -> None:
    birth = shipped().get("birth").description
    chosen = {"register_with": ["father"]}
    for content, is_required in (
        ({}, False),
        ({"register_with": "mother"}, False),
        ({"register_with": "father"}, True),
    ):
        name = fields_of(FilledForm.filled(birth, content, EN))["father_name"]
        assert (name.needed_if, name.is_required) == (chosen, is_required)
        assert "“The father”" in name.needed_when
    split = birth | {"layout": [{"title": {}, "fields": ["register_with"]}, {"title": {}, "fields": ["father_name"]}]}
    for content, needed_if in (({}, chosen), ({"register_with": "mother"}, {})):
        shown = fields_of(FilledForm.filled(split, content, EN).page_of([2]))["father_name"]
        assert shown.needed_if == needed_if, "an answer on another page has decided it"


def test_without_scripts_the_page_comes_back_with_what_it_did_not_ask() -> None:
    _, gateway = client_for({}, FakeDraft(ITEM, typed(delivery="hall")))
    page = answer(gateway, {"delivery": "post"}, group=DELIVERY)
    assert page.status_code == 200
    assert "a few more questions" in page.text
    assert '<a class="govuk-link" href="#postal_code">Postal code</a>' in page.text
    assert "hidden disabled" not in page.text


@pytest.mark.parametrize(("code", "status"), [("638000", 303), ("", 422)])
def test_shown_conditional_field_is_validated_even_if_empty(code: str, status: int) -> None:
    draft = FakeDraft(ITEM, typed(delivery="post"))
    _, gateway = client_for({}, draft)
    assert answer(gateway, {"postal_code": code}, group=DELIVERY).status_code == status
    assert draft.form.get("postal_code", "") == code


def test_an_answer_that_is_no_longer_asked_for_is_shown_nowhere() -> None:
    _, gateway = client_for({}, FakeDraft(ITEM, typed(delivery="hall", postal_code="638000")))
    page = gateway.get(f"/drafts/{KEY}/check").text
    assert "638000" not in page
    assert "govuk-error-summary" not in page


PAGE_PER_QUESTION = ITEM | {"layout": [{"title": {"en": name}, "fields": [name]} for name in FORM["properties"]]}
"""A service item whose form has a page of its own for each question."""


@pytest.mark.parametrize("delivery", ["post", "hall"])
def test_question_that_depends_on_another_page_is_shown_or_skipped(delivery: str) -> None:
    draft = FakeDraft(PAGE_PER_QUESTION, typed(delivery=delivery))
    _, gateway = client_for({}, draft)
    group = f"/drafts/{KEY}/questions/{[*FORM['properties']].index('postal_code') + 1}"
    assert (group in visiting(**draft.answers)[1].get(f"/hall/visit/drafts/{KEY}").text) == (delivery == "post")
    page = gateway.get(group)
    assert page.status_code == (200 if delivery == "post" else 303)
    assert "data-show-if" not in page.text


def test_a_correction_asks_for_more_too() -> None:
    case = CASE | {"form": typed(delivery="hall"), "item": "elderly-card"}
    documents = documents_of(*({"code": each["code"], "types": ["pdf"]} for each in ITEM["documents"]))
    file = FILE | {"case": case, "item": ITEM, "documents": documents, "actions": ["correct"]}
    rpc, gateway = client_for({"cases.get_case_file": file, "cases.act_on_case": CASE})
    page = gateway.post("/cases/OH-1/correct", data=typed(delivery="post"))
    assert page.status_code == 200
    assert rpc.of("cases.act_on_case") == []
    assert gateway.post("/cases/OH-1/correct", data=typed(delivery="post", postal_code="638000")).status_code == 303


def test_a_draft_keeps_what_its_script_sends() -> None:
    """The script sends only the changed answers, so the gateway cannot know whether the question is shown."""
    saved = {"revision": 1, "updated_at": "2026-11-01T02:03:04+00:00", "conflicts": [], "changed": {}}
    rpc, gateway = client_for({"cases.save_draft": saved})
    posted = {"item": "elderly-card", "item_version": str(ITEM["version"]), "changed": "postal_code", "base": "0"}
    gateway.post("/drafts/k-1", data=posted | {"postal_code": "638000"}, headers={"Accept": "application/json"})
    assert rpc.of("cases.save_draft") == [("k-1", "elderly-card", {"postal_code": "638000"}, 0)]


def all_fields(form: dict[str, Any], answers: dict[str, Any]) -> Any:
    item = {"form": form, "layout": [{"fields": list(form["properties"])}]}
    return FilledForm.filled(item, answers, EN).sections[0].fields


def required(form: dict[str, Any], answers: dict[str, Any]) -> set[str]:
    return {each.name for each in all_fields(form, answers) if each.is_required}


def visible_fields(form: dict[str, Any], answers: dict[str, Any]) -> set[str]:
    return {each.name for each in all_fields(form, answers) if each.is_asked}


def test_what_is_needed_follows_from_the_answers() -> None:
    assert "postal_code" in required(FORM, {"delivery": "post"})
    birth = shipped().get("birth-registration").description["form"]
    assert "father_name" in required(birth, {"register_with": "father"})
    assert "father_name" not in required(birth, {"register_with": "mother"})
    form = {
        "required": ["a"],
        "properties": {"a": {}, "b": {}, "c": {}},
        "if": {"required": ["b"]},
        "else": {"required": ["c"]},
    }
    assert required(form, {}) == {"a", "c"}


def test_conditions_can_be_chained() -> None:
    form = {
        "properties": {
            "a": {"type": "boolean"},
            "b": {"type": "string", "x-show-if": {"a": [True]}},
            "c": {"type": "string", "x-show-if": {"b": ["yes"]}},
        }
    }
    assert visible_fields(form, {}) == {"a"}
    assert visible_fields(form, {"a": True, "b": "yes"}) == {"a", "b", "c"}
    assert visible_fields(form, {"a": False, "b": "yes"}) == {"a"}


def test_a_reader_sees_no_answer_that_was_not_asked() -> None:
    form = FilledForm.filled(ITEM, typed(delivery="hall", postal_code="1"), EN)
    labels = [label for _, answers in form.shown(masked=False) for label, _ in answers]
    assert "Postal code" not in labels
    assert "How you get the card" in labels


@pytest.mark.parametrize("item", shipped().all(), ids=lambda item: item.code)
def test_cases_refuses_what_is_not_asked_for(item: Any) -> None:
    form = item.description["form"]
    for name, field in form["properties"].items():
        for other, values in field.get("x-show-if", {}).items():
            choice = next(each for each in form["properties"][other].get("enum", [True, False]) if each not in values)
            example = {**item.description["example"], other: choice}
            example[name] = "2026-01-01" if field.get("format") == "date" else "638000"
            with pytest.raises(InvalidInput) as refused:
                validation.require_valid(example, item.validator)
            assert {
                "pointer": f"/form/{name}",
                "rule": answer_validation.NOT_ASKED,
                "value": False,
            } in refused.value.faults
            while (pruned := _asked_of(form, example)) != example:
                example = pruned
            validation.require_valid(example, item.validator)


def _asked_of(form: dict[str, Any], example: dict[str, Any]) -> dict[str, Any]:
    properties = form["properties"]
    return {name: value for name, value in example.items() if Condition.of_field(properties[name]).is_met(example)}


def test_condition_does_not_treat_1_as_true() -> None:
    assert not Condition.of_field({"x-show-if": {"a": [True]}}).is_met({"a": 1})
    assert Condition.of_field({"x-show-if": {"a": [True]}}).is_met({"a": True})
    assert not Condition.of_field({"x-show-if": {"a": [True]}}).is_met({})
