"""A repeated filing returns the same case, whichever release has stored the first one."""

import pytest

from gateway.api.cases.case_schemas import CaseFiling
from gateway.api.joint.joint_schemas import JointFiling
from onehall.contracts.errors import IdempotencyKeyReused
from services.cases.core import store
from services.cases.core.joint_parts import store as joint_store
from tests.support.cases.driver import Driver

SHOP = {
    "operator_name": "刘建国",
    "id_number": "11010519491231002X",
    "telephone": "13800000000",
    "email": "liu@example.org",
    "trade_name": "广安区老街面馆",
    "composition": "individual",
    "business_scope": "餐饮服务",
    "premises_address": "四川省广安市广安区老街12号",
    "employees": 3,
    "capital": "50000",
}
BIRTH = {
    "child_name": "陈安安",
    "child_sex": "female",
    "child_birth_date": "2026-02-20",
    "birth_certificate_number": "Z510000001",
    "mother_name": "陈小梅",
    "mother_id_number": "11010519491231002X",
    "register_with": "mother",
    "household_address": "四川省广安市广安区建安北路8号",
    "telephone": "13800000000",
    "with_card": True,
    "card_delivery": "counter",
}
CHOICES = {
    "consents": ["residence-permit"],
    "declarations": ["premises"],
    "wants_officer": True,
    "for_whom": {"relation": "self"},
}
# The code of release 0.9 has computed these digests. Stored digests never expire, so never change them.
REQUESTS = [
    ("sole-trader", SHOP, {}, "5ee9860fd3ab7df48be64cf0b8c0aca8c3c7a6ac0da912879e7f77fe7dce1371"),
    ("sole-trader", SHOP, CHOICES, "383f7142175541104b1a30e890998480d49e32bdd3423f795110c56c43caf1a3"),
    (
        "birth",
        BIRTH,
        {"consents": ["birth-certificate"]},
        "5d13059a9032049990306b7e5d5b67a78bda2bc45914174000be51c9a751e000",
    ),
]


@pytest.fixture
def city(cases_database):
    return Driver(cases_database)


@pytest.mark.parametrize(("item", "form", "sent", "digest"), REQUESTS)
def test_a_request_keeps_its_released_digest_and_returns_its_case(city, item, form, sent, digest):
    if item == "birth":
        method, body, load = "submit_joint_application", JointFiling, joint_store.load_filed
    else:
        method, body, load = "submit_application", CaseFiling, store.load_filed
    options = body(item=item, form=form, **sent).to_options()
    number = city.call(method, item, form, "key", options=options)["number"]
    _, stored = city.do(load, city.citizen.subject, "key")
    assert stored.hex() == digest

    assert city.call(method, item, form, "key", options=options)["number"] == number
    with pytest.raises(IdempotencyKeyReused):
        city.call(method, item, form | {"telephone": "13900000000"}, "key", options=options)


@pytest.mark.parametrize(("item", "form", "is_joint"), [("sole-trader", SHOP, False), ("birth", BIRTH, True)])
def test_a_draft_is_filed_by_one_rpc_and_a_repeat_says_again_what_it_has_become(city, item, form, is_joint):
    draft = city.begin(item, **form)
    first, again = (city.call("submit_from_draft", draft, options={"is_whole": False}) for _ in range(2))
    assert (first["is_joint"], "parts" in first["case"]) == (is_joint, is_joint)
    assert (again["is_joint"], again["case"]["number"]) == (is_joint, first["case"]["number"])
