"""A certificate leads to the services that change it."""

import pytest

from services.cases.catalogue.amendment_services import amendments_of
from services.cases.catalogue.in_memory import Catalogue, ServiceItem
from services.cases.catalogue.yaml_loader import shipped


def item(code: str, name: str, **changes: str) -> ServiceItem:
    own = {"code": code, "service": code, "name": {"zh-Hans": name}, "region": "511602"}
    return ServiceItem(shipped().get("sole-trader").description | own | changes)


@pytest.mark.parametrize(
    ("issues", "amends"),
    [
        ("个体工商户设立登记", "个体工商户变更登记"),
        ("居住证申领", "居住证换领"),
        ("食品经营许可核发", "食品经营许可变更"),
    ],
)
def test_only_the_issuers_own_service_for_the_same_subject_is_found(issues: str, amends: str) -> None:
    issuer = item("issuer", issues)
    others = [
        item("other-subject", "公司变更登记"),
        item("other-district", amends, region="511603"),
        item("other-department", amends, department="transport"),
    ]
    assert amendments_of(Catalogue([issuer, *others]), issuer) == []
    found = amendments_of(Catalogue([issuer, *others, item("right", amends)]), issuer)
    assert [each["code"] for each in found] == ["right"]
