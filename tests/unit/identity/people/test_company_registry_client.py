"""What the company register sends is read by its declared type."""

from __future__ import annotations

import httpx2
import pytest

from onehall.contracts.credit_codes import credit_code
from services.identity.people.persons.company_registry_client import CompanyRegistry
from services.identity.people.persons.registry_client import Outcome

COMPANY = {"name": "广安青禾餐饮有限公司", "address": "广安区幸福路5号", "status": "active"}


def check(body: object) -> Outcome:
    def respond(request: httpx2.Request) -> httpx2.Response:
        if request.url.path == "/oauth/token":
            return httpx2.Response(200, json={"access_token": "token", "expires_in": 600})
        return httpx2.Response(200, json=body)

    http = httpx2.Client(base_url="https://register.example", transport=httpx2.MockTransport(respond))
    return CompanyRegistry(http, "onehall", "secret").check_company(credit_code("91511602MA0000009G"), None)[0]


@pytest.mark.parametrize("name", ["name", "address", "status"])
@pytest.mark.parametrize("value", [None, True, 12345, ["active"]])
def test_a_value_of_another_type_confirms_no_company(name: str, value: object) -> None:
    assert check({"result": "match", "company": COMPANY | {name: value}}) is Outcome.UNAVAILABLE
    assert check({"result": "match", "company": COMPANY}) is Outcome.MATCH


@pytest.mark.parametrize("body", [{"result": True, "company": COMPANY}, {"result": "match", "company": True}, []])
def test_true_is_no_match(body: object) -> None:
    assert check(body) is Outcome.UNAVAILABLE
