"""The names and issuers of document kinds."""

from services.cases.catalogue.model import Catalogue, ServiceItem
from services.cases.evidence import views


def test_a_paper_that_only_an_item_describes_has_its_own_name():
    name, issuer = {"zh-Hans": "健康证", "en": "health certificate"}, {"zh-Hans": "市疾控中心"}
    item = {"code": "cook", "papers": {"health": {"name": name, "issuer": issuer}}}
    catalogue = Catalogue([ServiceItem(item)])
    assert views.paper_name("health", catalogue) == name
    assert views.source_name("health", catalogue) == issuer
    assert views.paper_name("unknown", catalogue) == {"zh-Hans": "unknown"}
