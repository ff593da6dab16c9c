"""The names and issuers of document kinds."""

from services.cases.catalogue.in_memory import Catalogue, ServiceItem
from services.cases.documents.evidence import views


def test_document_kind_defined_by_an_item_has_its_own_name():
    name, issuer = {"zh-Hans": "健康证", "en": "health certificate"}, {"zh-Hans": "市疾控中心"}
    item = {"code": "cook", "online": True, "papers": {"health": {"name": name, "issuer": issuer}}}
    catalogue = Catalogue([ServiceItem(item)])
    assert views.document_kind_name("health", catalogue) == name
    assert views.source_name("health", catalogue) == issuer
    assert views.document_kind_name("unknown", catalogue) == {"zh-Hans": "unknown"}
