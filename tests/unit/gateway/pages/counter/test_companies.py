"""What a clerk reads after confirming a company's representative."""

from tests.support.gateway.applicant_client import EN
from tests.support.gateway.counter import serving

LICENCE = {"credit_code": "91511602MA0000001P", "name": "翠竹餐饮", "address": "青竹路1号", "seen": "1"}


def test_the_page_says_what_the_confirmation_has_changed() -> None:
    changes = [{"field": "name", "before": "青竹餐饮", "after": "翠竹餐饮"}]
    answers = {
        "identity.confirm_company": {"membership": "m-1", "name": "翠竹餐饮", "changes": changes},
        "identity.list_companies": {"memberships": [], "is_enabled": True, "has_register": False},
    }
    _, gateway = serving(**answers)
    page = gateway.post("/hall/visit/companies", data=LICENCE, headers=EN).text
    assert "The name was changed from “青竹餐饮” to “翠竹餐饮”." in page
    assert "address was changed" not in page
