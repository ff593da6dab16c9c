"""No document is left out because of a wrong belief that the platform has it."""

import pytest

from services.cases.catalogue.in_memory import ServiceItem
from services.cases.catalogue.source.compiler import compile_item
from services.cases.catalogue.validation.unprovided_documents import list_unprovided
from services.cases.catalogue.yaml_loader import shipped


def test_fetched_and_generated_documents_and_those_of_another_part_are_provided():
    catalogue = shipped()
    found = [(item.code, document.code) for item in catalogue.all() for document in list_unprovided(item, catalogue)]
    assert found == [("birth-registration", "marriage-certificate"), ("elderly-card", "residence-permit")]


@pytest.mark.parametrize(
    ("service", "card", "other", "is_own"),
    [
        ("养老金申领", "居民身份证", "银行卡", True),
        ("账户余额申领", "居民身份证", "法定继承人身份证", False),
        ("喪葬補助金申領", "本人身份证", "银行卡", False),
        ("丧葬补助金申领", "申请人身份证", "死亡证明", True),
        ("结婚登记", "身份证", "照片", False),
    ],
)
def test_a_plain_id_card_is_not_the_applicants_where_the_case_is_about_others(service, card, other, is_own):
    source = {"code": "aa", "name": service, "department": "civil-affairs", "region": "511602"}
    item = ServiceItem(compile_item(source | {"documents": {"card": card, "other": other}}, "aa", online=False))
    assert item.documents[0].is_own_id is is_own
