"""If an answer has the wrong format, the validation error at its field shows an example."""

from __future__ import annotations

from typing import Any

import pytest

from gateway.i18n import CATALOGUES, LANGUAGES
from gateway.pages.forms.schema_form import FilledForm
from services.cases import validation
from services.cases.catalogue.yaml_loader import shipped


@pytest.mark.parametrize("language", LANGUAGES)
@pytest.mark.parametrize("item", shipped().all(), ids=lambda item: item.code)
def test_a_field_with_a_pattern_shows_an_answer_that_is_right(item: Any, language: str) -> None:
    form, example = item.description["form"], item.description["example"]
    with_pattern = {name for name, field in form["properties"].items() if "pattern" in field}
    typed = example | dict.fromkeys(with_pattern, "?")
    faults = validation.faults_in(typed, validation.validator(form))
    filled = FilledForm.filled(item.description, typed, CATALOGUES[language]).with_faults(faults)
    told = {field.name: field.fault for field in filled.wrong_fields}
    assert told.keys() == with_pattern
    for name, fault in told.items():
        assert example[name] in fault


def test_where_the_example_has_no_answer_the_hint_says_how_it_is_written() -> None:
    item = shipped().get("birth-registration").description
    name = "birth_certificate_number"
    without = item | {"example": {each: said for each, said in item["example"].items() if each != name}}
    fault = validation.fault(f"/form/{name}", "pattern", "")
    (field,) = FilledForm.filled(without, {name: "?"}, CATALOGUES["en"]).with_faults([fault]).wrong_fields
    assert "One letter and nine digits" in field.fault
