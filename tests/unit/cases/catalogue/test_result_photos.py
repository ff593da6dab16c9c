"""An item may name the photo that its certificate shows."""

from __future__ import annotations

import pytest

from services.cases.catalogue import yaml_loader
from services.cases.catalogue.validation import item_rules


@pytest.mark.parametrize(("document", "is_right"), [("photo", True), ("identity-card", False), ("nothing", False)])
def test_result_photo_must_be_a_document_that_accepts_only_images(document: str, is_right: bool) -> None:
    item = next(each for each in yaml_loader.read_folder() if each["code"] == "residence-permit")
    named = item | {"result": item["result"] | {"photo": document}}
    assert [error.json_path for error in item_rules.errors_of(named)] == ([] if is_right else ["$.result.photo"])
