"""The worklist shows no more of a person's name than the family name."""

from __future__ import annotations

import pytest

from onehall.contracts.actors import COMPANY_PREFIX
from services.cases.documents.applicant_identity.applicant_label import label_answers, mask_given_name


@pytest.mark.parametrize(
    ("name", "label"),
    [
        ("陈晓明", "陈**"),
        ("陈安", "陈**"),
        (" 欧阳 明", "欧阳**"),
        ("歐陽建國", "歐陽**"),
        ("欧阳", "欧**"),
        ("𠮷田", "𠮷**"),
        ("阿依古丽·买买提", "阿**"),
        ("John Smith", "J**"),
        ("E\u0301mile Zola", "É**"),
        ("", None),
        (" - ", None),
    ],
)
def test_a_label_has_no_given_name_and_hides_the_length(name: str, label: str | None) -> None:
    assert mask_given_name(name) == label


def test_without_a_record_only_the_answer_about_the_applicant_counts() -> None:
    facts = {"child": "somebody-else", "handler": "name", "firm": "company-name"}
    schema = {"properties": {name: {"x-known": fact} for name, fact in facts.items()}}
    answers = {"child": "林安", "handler": "陈晓明", "firm": "思源农业"}
    assert label_answers("person", schema, answers) == "陈**"
    assert label_answers(f"{COMPANY_PREFIX}1", schema, answers) == "思源农业"
    assert label_answers("person", schema, {"child": "林安"}) is None
