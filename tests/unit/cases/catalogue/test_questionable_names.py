"""Which names the report of dead ends lists."""

import pytest

from services.cases.catalogue.links.questionable_names import is_committee_proof, is_discontinued


@pytest.mark.parametrize(
    ("name", "discontinued", "committee"),
    [
        ("营业执照、税务登记证", True, False),
        ("居住证或暂住证", False, False),
        ("暂住证明", False, False),
        ("亲属关系证明", False, True),
        ("派出所或村委会出具的死亡证明", False, True),
        ("公安机关出具的无犯罪记录证明", False, False),
        ("出生医学证明", False, False),
    ],
)
def test_a_name_is_listed_unless_it_offers_a_way_out(name, discontinued, committee):
    assert (is_discontinued(name), is_committee_proof(name)) == (discontinued, committee)
