"""What the platform knows about an applicant, and which of it a form uses."""

import copy
from datetime import date
from pathlib import Path

import pytest
import yaml

from services.cases.catalogue import applicant_facts
from services.cases.catalogue.applicant_facts import ACCOUNT, CASE, CERTIFICATE, Known, is_about, of_account, of_answers
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.catalogue.yaml_loader import shipped
from services.cases.documents.prefilling.form_fill import fill

CATALOGUE = shipped()
NUMBER = "11010519491231002X"
ACCOUNT_OF_LI = {
    "name": "李桂芳",
    "is_name_confirmed": True,
    "documents": [["id_number", NUMBER]],
    "phone": "+8613800000000",
    "email": "li@example.org",
    "postal_address": {
        "addressee": "李桂芳",
        "street": "北街5号\n2单元",
        "region": "四川省广安市广安区",
        "postal_code": "638000",
        "country": "CN",
    },
}


def filled(code, *more, given=None, allowed=None, account=ACCOUNT_OF_LI):
    return fill(CATALOGUE.get(code), [*of_account(account), *more], given or {}, allowed)


def values(answers):
    return {name: value for name, (value, _) in answers.items()}


def test_form_is_prefilled_from_the_account():
    assert filled("elderly-card") == {
        "full_name": ("李桂芳", ACCOUNT),
        "id_document": ("id_number", ACCOUNT),
        "id_number": (NUMBER, ACCOUNT),
        "birth_date": ("1949-12-31", ACCOUNT),
        "telephone": ("13800000000", ACCOUNT),
        "address": ("四川省广安市广安区北街5号2单元", ACCOUNT),
    }


def test_hidden_conditional_field_is_not_prefilled():
    assert "postal_code" not in filled("elderly-card", given={"delivery": "hall"})
    assert filled("elderly-card", given={"delivery": "post"})["postal_code"] == ("638000", ACCOUNT)


def test_account_takes_precedence_then_the_first_valid_source():
    certificate = Known(CERTIFICATE, {"name": "李桂", "registered-address": "路"})
    case = Known(CASE, {"registered-address": "四川省南充市顺庆区人民中路1号"})
    answers = filled("residence-permit", certificate, case)
    assert answers["full_name"] == ("李桂芳", ACCOUNT)
    assert answers["registered_address"] == ("四川省南充市顺庆区人民中路1号", CASE), (
        "the address of the certificate is too short"
    )


def test_typed_values_are_never_overwritten():
    answers = filled("elderly-card", given={"full_name": "", "id_document": "taiwan_permit"})
    assert "full_name" not in answers
    assert "id_number" not in answers, "the known number belongs to another kind of document than the chosen one"


def test_foreign_phone_number_is_prefilled():
    assert values(filled("residence-permit", account=ACCOUNT_OF_LI | {"phone": "+4915112345678"}))["telephone"] == (
        "+4915112345678"
    )


@pytest.mark.parametrize(
    "changed",
    [{"name": "O" * 101}, {"documents": [["passport", "DEU C01X00T47"]]}],
    ids=["a name that is too long", "a document that the item does not take"],
)
def test_what_the_form_would_refuse_is_left_out(changed):
    answers = values(filled("residence-permit", account=ACCOUNT_OF_LI | changed))
    assert ("full_name" in answers) != ("name" in changed)
    assert ({"id_number", "id_document"} <= answers.keys()) != ("documents" in changed)


def test_of_several_documents_the_form_gets_one_that_it_takes():
    both = ACCOUNT_OF_LI | {"documents": [["passport", "DEU C01X00T47"], ["taiwan_permit", "12345678"]]}
    answers = values(filled("residence-permit", account=both))
    assert (answers["id_document"], answers["id_number"]) == ("taiwan_permit", "12345678")
    answers = values(filled("medical-reimbursement", account=both))
    assert (answers["id_document"], answers["id_number"]) == ("passport", "DEU C01X00T47")


def test_future_date_is_not_prefilled():
    ahead = Known(CASE, {"here-since": date.max.isoformat()})
    assert "lived_here_since" not in filled("residence-permit", ahead)


def test_only_allowed_facts_are_filled_in():
    answers = filled("residence-permit", allowed=applicant_facts.FOR_EVERY_CLIENT)
    assert answers.keys() == {"full_name", "current_address"}


def test_an_address_abroad_is_not_filled_in():
    abroad = ACCOUNT_OF_LI["postal_address"] | {"country": "DE", "postal_code": "10115"}
    assert "address" not in filled("elderly-card", account=ACCOUNT_OF_LI | {"postal_address": abroad})


def test_a_case_for_somebody_else_says_nothing_about_the_applicant():
    account = list(of_account(ACCOUNT_OF_LI))
    form = CATALOGUE.get("elderly-card").description["form"]
    own = of_answers(CASE, form, {"full_name": "李桂芳（曾用名）", "id_number": NUMBER.lower(), "address": "北街5号"})
    fathers = of_answers(CASE, form, {"full_name": "李桂芳", "id_number": "H12345678", "address": "北街6号"})
    assert is_about(own, account)
    assert not is_about(fathers, account)
    # if one of them has no confirmed number, the names are compared
    unchecked = list(of_account(ACCOUNT_OF_LI | {"documents": []}))
    assert is_about(fathers, unchecked)
    assert not is_about(own, unchecked)
    birth = of_answers(CASE, CATALOGUE.get("birth").description["form"], {"mother_name": "陈小梅", "telephone": "1"})
    assert (birth.facts, is_about(birth, account)) == ({"phone": "1"}, True)


def test_nothing_is_filled_in_without_a_mark():
    description = copy.deepcopy(CATALOGUE.get("residence-permit").description)
    for field in description["form"]["properties"].values():
        field.pop(applicant_facts.MARK, None)
    assert fill(ServiceItem(description), list(of_account(ACCOUNT_OF_LI)), {}, None) == {}


def test_fact_names_in_the_code_are_in_the_item_schema():
    schema = yaml.safe_load(Path("services/cases/catalogue/item-schema.yaml").read_text(encoding="utf-8"))
    words = set(schema["$defs"]["field"]["properties"][applicant_facts.MARK]["enum"])
    (account,) = [dict(each.facts) for each in of_account(ACCOUNT_OF_LI | {"documents": []})]
    assert {
        *account,
        applicant_facts.DOCUMENT,
        applicant_facts.ID_NUMBER,
        applicant_facts.BIRTH_DATE,
        *applicant_facts.FOR_EVERY_CLIENT,
    } <= words
