"""If an answer has the wrong format, the validation error at its field shows an example."""

from __future__ import annotations

from typing import Any

import pytest

from gateway.i18n import CATALOGUES, LANGUAGES
from gateway.pages.forms.schema_form import FilledForm
from services.cases.catalogue.yaml_loader import shipped
from services.cases.rules import validation


@pytest.mark.parametrize("language", LANGUAGES)
@pytest.mark.parametrize("item", shipped().all(), ids=lambda item: item.code)
def test_pattern_error_shows_a_valid_example(item: Any, language: str) -> None:
    form, example = item.description["form"], item.description["example"]
    with_pattern = {name for name, field in form["properties"].items() if "pattern" in field}
    typed = example | dict.fromkeys(with_pattern, "?")
    errors = validation.errors_in(typed, validation.validator(form))
    filled = FilledForm.filled(item.description, typed, CATALOGUES[language]).with_errors(errors)
    messages = {field.name: field.fault for field in filled.wrong_fields}
    assert messages.keys() == with_pattern
    for name, error in messages.items():
        assert example[name] in error


def test_pattern_error_falls_back_to_the_hint_without_an_example() -> None:
    item = shipped().get("birth-registration").description
    name = "birth_certificate_number"
    without = item | {"example": {each: value for each, value in item["example"].items() if each != name}}
    error = validation.field_error(f"/form/{name}", "pattern", "")
    (field,) = FilledForm.filled(without, {name: "?"}, CATALOGUES["en"]).with_errors([error]).wrong_fields
    assert "One letter and nine digits" in field.fault


@pytest.mark.parametrize(
    ("name", "message"),
    [("address", "Fill this in."), ("delivery", "Choose an answer."), ("id_document", "Choose an answer.")],
)
def test_a_missing_answer_says_whether_to_type_or_to_choose(name: str, message: str) -> None:
    item = shipped().get("elderly-card").description
    error = validation.field_error(f"/form/{name}", "required", "")
    (field,) = FilledForm.filled(item, {}, CATALOGUES["en"]).with_errors([error]).wrong_fields
    assert field.fault == message
