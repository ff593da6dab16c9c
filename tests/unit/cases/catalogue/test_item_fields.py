"""Which fields an item requires, and which values each may have. Pages and rules can rely on all of this."""

from __future__ import annotations

import copy
from typing import Any

import pytest

from services.cases.catalogue.result_fields import label_of
from services.cases.catalogue.rules_without_wording import rules_of
from services.cases.catalogue.validation import item_rules
from services.cases.catalogue.yaml_loader import shipped

ITEM = shipped().get("birth-registration").description
SIGNPOST = {
    **{name: ITEM[name] for name in ("code", "version", "kind", "department", "region", "level", "audience")},
    "name": {"zh-Hans": "出生登记", "zh-Hant": "出生登記"},
    "online": False,
}
NEEDED_TO_FILE = (
    *("promised_days", "statutory_days", "day_unit", "documents", "steps", "result"),
    *("channels", "questions", "cross_region", "provisional_acceptance", "commitment", "form", "layout", "example"),
)
NEEDED_TO_BE_FOUND = ("code", "version", "online", "name", "kind", "department", "region", "level", "audience")


def changed(description: dict[str, Any], field_path: str, value: Any) -> dict[str, Any]:
    """Return a copy of an item's description with another value at `field_path`, such as `a.0.b`."""
    new = copy.deepcopy(description)
    *parents, last = [int(part) if part.isdecimal() else part for part in field_path.split(".")]
    at: Any = new
    for part in parents:
        at = at[part]
    at[last] = value
    return new


def error_paths(description: dict[str, Any]) -> list[str]:
    return [error.json_path for error in item_rules.errors_of(description)]


@pytest.mark.parametrize("name", [*NEEDED_TO_BE_FOUND, *NEEDED_TO_FILE])
def test_online_item_requires_all_fields(name: str) -> None:
    reasons = [error.reason for error in item_rules.errors_of({key: ITEM[key] for key in ITEM if key != name})]
    assert f"'{name}' is a required property" in reasons


@pytest.mark.parametrize("name", ["summary", "fee", "legal_basis"])
def test_online_item_may_lack_what_service_guides_often_lack(name: str) -> None:
    assert item_rules.errors_of({key: ITEM[key] for key in ITEM if key != name}) == []


@pytest.mark.parametrize("name", NEEDED_TO_BE_FOUND)
def test_signpost_requires_the_identifying_fields(name: str) -> None:
    assert item_rules.errors_of(SIGNPOST) == []
    assert item_rules.errors_of({key: value for key, value in SIGNPOST.items() if key != name})


@pytest.mark.parametrize("part", ["form", "layout", "example"])
def test_signpost_cannot_have_a_form_layout_or_example(part: str) -> None:
    assert error_paths(SIGNPOST | {part: ITEM[part]}) == ["$"]


def test_signpost_name_is_required_in_both_scripts() -> None:
    assert error_paths(SIGNPOST | {"name": {"zh-Hans": "出生登记"}}) == ["$.name"]


@pytest.mark.parametrize(
    ("field_path", "value"),
    [
        ("code", "birth.registration"),
        ("version", 0),
        ("kind", "permit"),
        ("department", "Civil Affairs"),
        ("region", "5116"),
        ("region", "四川省"),
        ("level", "district"),
        ("audience", "everybody"),
        ("assurance", 4),
        ("promised_days", -1),
        ("statutory_days", 0),
        ("day_unit", "weeks"),
        ("fee.amount", "-1"),
        ("fee.amount", "ten"),
        ("fee", "free"),
        ("channels", []),
        ("channels.0", "fax"),
        ("documents.0.source", "neighbour"),
        ("documents.0.electronic", "yes"),
        ("documents.0.proofs", []),
        ("documents.1.accept.0", "exe"),
        ("documents.1.files", 31),
        ("documents.1.megabytes", 21),
        ("documents.1.needed", "later"),
        ("steps.1.role", "neighbour"),
        ("steps.1.days", -1),
        ("steps.1.actions", ["forget"]),
        ("steps.1.delegates", ["Somebody"]),
        ("result.form", "song"),
        ("result.valid_months", 0),
        ("result.delivery", ["pigeon"]),
        ("questions.0.answer", "yes"),
        ("cross_region.scope", "moon"),
        ("provisional_acceptance.days", 0),
        ("commitment.open", "yes"),
        ("commitment.check_days", 0),
        ("parts", []),
    ],
)
def test_invalid_value_is_reported_at_its_path(field_path: str, value: Any) -> None:
    assert item_rules.errors_of(ITEM) == []
    path = "".join(f"[{part}]" if part.isdecimal() else f".{part}" for part in field_path.split("."))
    assert any(found.startswith(f"${path}") for found in error_paths(changed(ITEM, field_path, value)))


@pytest.mark.parametrize(
    ("field_path", "value", "error_path"),
    [
        # values that need each other
        ("provisional_acceptance", {"open": True}, "$.provisional_acceptance"),
        ("cross_region", {"scope": "regions"}, "$.cross_region"),
        ("cross_region", {"scope": "nation", "regions": ["510104"]}, "$.cross_region"),
        # names of fields that must exist in the form or in the evidence
        ("result.fields", ["child_name", "weight"], "$.result.fields"),
        ("result.replaces_by", ["register_with"], "$.result.replaces_by"),
        ("documents.0.keys", {"certificate_number": "weight"}, "$.documents[0].keys"),
        ("documents.0.keys", {"weight": "child_name"}, "$.documents[0].keys.weight"),
        ("documents.0.compare", {"weight": "child_name"}, "$.documents[0].compare"),
        ("documents.0.compare", {"child_name": "weight"}, "$.documents[0].compare.weight"),
    ],
)
def test_dependent_fields_and_references_are_validated(field_path: str, value: Any, error_path: str) -> None:
    assert error_paths(changed(ITEM, field_path, value)) == [error_path]


def test_unknown_key_is_rejected() -> None:
    assert error_paths(ITEM | {"promised_day": 3}) == ["$"]
    assert error_paths(changed(ITEM, "documents.0.requried", True)) == ["$.documents[0]"]


PERMIT = shipped().get("residence-permit").description


def marked(description: dict[str, Any], **marks: str | None) -> dict[str, Any]:
    new = copy.deepcopy(description)
    for name, fact in marks.items():
        new["form"]["properties"][name].pop("x-known", None)
        new["form"]["properties"][name] |= {"x-known": fact} if fact else {}
    return new


def test_a_question_whose_answer_is_known_is_a_strange_proof() -> None:
    unmarked = marked(PERMIT, **dict.fromkeys(PERMIT["form"]["properties"]))
    asked = "$.form.properties."
    assert error_paths(unmarked) == [f"{asked}full_name", f"{asked}id_number", f"{asked}telephone"]
    (error,) = item_rules.errors_of(marked(PERMIT, telephone=None))
    assert "x-known: phone" in error.reason
    assert all("x-known: phone" in text for text in error.translations.values())
    assert len(set(error.translations.values())) == len(error.translations)


def test_question_about_somebody_else_is_no_strange_proof() -> None:
    assert error_paths(marked(PERMIT, telephone="somebody-else")) == []
    # parents do not count as applicants, even if one of them applies
    assert error_paths(marked(ITEM, telephone=None, applicant_id_number=None)) == []
    insurance = shipped().get("newborn-insurance").description
    unmarked = marked(insurance, parent_name=None, parent_id_number=None)
    assert error_paths(unmarked) == ["$.form.properties.parent_id_number"], "the mother's number is not listed"


def test_confirmation_page_refers_only_to_form_fields() -> None:
    birth = shipped().get("birth").description
    assert error_paths(birth) == []
    assert error_paths(changed(birth, "confirmation.asks", ["nothing"])) == ["$.confirmation.asks"]
    assert error_paths(changed(birth, "confirmation.same_as", {"postal_address": "nothing"})) == [
        "$.confirmation.same_as"
    ]


def test_an_answer_is_proved_by_a_document_of_the_item() -> None:
    permit = shipped().get("residence-permit").description
    assert error_paths(changed(permit, "form.properties.ground.x-shown-by", "photo")) == []
    field_path = "form.properties.ground.x-shown-by"
    assert error_paths(changed(permit, field_path, "nothing")) == [f"$.{field_path}"]


def test_a_label_belongs_to_a_row_of_the_result_and_changes_no_rule() -> None:
    labelled = changed(ITEM, "result.labels", {"child_name": ITEM["name"]})
    assert item_rules.errors_of(labelled) == []
    assert rules_of(labelled) == rules_of(ITEM)
    for labels in ({"nothing": ITEM["name"]}, {"child_name": {"zh-Hans": "姓名"}}):
        (error,) = item_rules.errors_of(changed(ITEM, "result.labels", labels))
        assert error.json_path.startswith("$.result.labels")


def test_the_shipped_residence_permit_has_official_labels() -> None:
    permit = shipped().get("residence-permit").description
    labels = [label_of(permit, name)["zh-Hans"] for name in permit["result"]["fields"]]
    assert labels == ["姓名", "证件类型", "证件号码", "户籍地址", "居住地址", "居住起始日期"]
