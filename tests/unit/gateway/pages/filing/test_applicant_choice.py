"""A member who types their company's code is offered to apply for the company."""

import pytest

from services.cases.catalogue.source.compiler import compile_item
from tests.support.gateway.applicant_client import EN, KEY, FakeDraft
from tests.support.gateway.fakes import documents_of
from tests.support.gateway.sessions import signed_in, web_session

SOURCE = {
    "code": "food",
    "name": "食品许可",
    "department": "health",
    "region": "511602",
    "promised_days": 5,
    "statutory_days": 10,
    "audience": "organisation",
    "applicant": ["credit_code"],
}
ITEM = compile_item(SOURCE, "food", online=True)
TYPED = ITEM["example"]["credit_code"]


@pytest.mark.parametrize(
    ("code", "items", "is_offered"), [(TYPED, [], True), (TYPED, ["signs"], False), ("91511602MA0000001P", [], False)]
)
def test_the_last_page_offers_the_typed_company(code: str, items: list[str], is_offered: bool) -> None:
    membership = {"id": "m-1", "name": "好味餐饮", "credit_code": code, "items": items, "is_invitation": False}
    draft = FakeDraft(ITEM, ITEM["example"], documents=documents_of())
    _, gateway = signed_in(draft.answers | {"identity.get_web_session": web_session() | {"companies": [membership]}})
    page = gateway.get(f"/drafts/{KEY}/check", headers=EN)
    assert page.status_code == 200
    assert ("/account/companies/m-1/act?next=/items/food/apply" in page.text) is is_offered
