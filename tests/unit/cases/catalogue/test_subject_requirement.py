"""Which results must state their subject."""

import pytest

from services.cases.catalogue.subject_requirement import needs_subject

HOLDER = ["company_name", "credit_code", "company_address", "full_name", "id_number", "situation", "postal_address"]
LICENCE = {"properties": {"licence_number": {}, "licence_particulars": {}, "valid_until": {}}}


def imported(name="预告登记", kind="confirmation", **result):
    return {"generated": True, "name": {"zh-Hans": name}, "kind": kind, "result": {"fields": HOLDER} | result}


@pytest.mark.parametrize("effect", [None, "decides", "issues", "replaces", "renews"])
def test_a_result_that_names_only_its_holder_needs_one(effect):
    assert needs_subject(imported(), effect)
    assert needs_subject(imported(granted=LICENCE), effect)


@pytest.mark.parametrize("effect", ["pays", "answers", "acknowledges", "ends"])
def test_other_effects_need_none(effect):
    assert not needs_subject(imported(), effect)


def test_a_receipt_needs_one_if_the_report_is_in_its_documents():
    assert needs_subject(imported("交工验收备案") | {"documents": [{"code": "report"}]}, "acknowledges")


@pytest.mark.parametrize(
    "description",
    [
        {"name": "预告登记", "result": {"fields": HOLDER}},
        imported() | {"automatic": {}},
        imported(is_about_applicant_only=True),
        imported(kind="benefit"),
        imported("高龄津贴申领", "public-service"),
        imported("政府信息公开申请"),
        imported(fields=[*HOLDER, "hospital"]),
        imported(granted={"properties": {"grade": {}}}),
    ],
)
def test_services_that_need_none(description):
    assert not needs_subject(description, None)


def test_a_confirmed_effect_wins_over_the_kind():
    assert needs_subject(imported(kind="benefit"), "decides")


def test_an_award_needs_one_until_it_is_confirmed_as_a_payment():
    assert needs_subject(imported("见义勇为表彰", "award"), None)
    assert not needs_subject(imported("见义勇为表彰", "award"), "pays")


def test_an_added_question_counts_only_if_it_is_answered():
    description = imported(fields=[*HOLDER, "hospital"])
    assert needs_subject(description, None, answered=HOLDER)
    assert not needs_subject(description, None, answered=[*HOLDER, "hospital"])
