"""HTTP client that asks the company register about a company and its legal representative. Tokens and rate limits work
as at the population register. `docs/operate/run/companies.md` describes the interface."""

from __future__ import annotations

from functools import lru_cache
from typing import Any

from chassis.observability import dependency_health
from onehall.contracts.errors import InvalidInput
from services.identity.delegation.companies.domain import Licence, read_licence
from services.identity.people.persons.encrypted_registry_requests import RegistryAccess, RegistryRequest
from services.identity.people.persons.registry_client import Outcome, Registry, open_http, person_of


class CompanyRegistry(Registry):
    dependency = dependency_health.COMPANY_REGISTER
    scope = "company-checks"

    def check_company(self, credit_code: str, person: RegistryRequest | None) -> tuple[Outcome, Licence | None]:
        """Return whether the person represents the company, and the company if the register knows it."""
        named = person_of(person.name, person.kind, person.number) if person else {}
        outcome, body = self.ask({"credit_code": credit_code} | named)
        return outcome, _licence(credit_code, body) if body.get("company") else None

    def validate(self, payload: dict[str, Any], body: dict[str, Any]) -> None:
        super().validate(payload, body)
        if body["result"] == Outcome.MATCH or body.get("company"):
            _licence(payload["credit_code"], body)


def _licence(credit_code: str, body: dict[str, Any]) -> Licence:
    company = body["company"]
    if not isinstance(company["name"], str) or not isinstance(company["address"], str):
        raise TypeError("the company's name or address is not a string")
    try:
        read = read_licence(credit_code, company["name"], company["address"])
    except InvalidInput:
        raise ValueError("the company's name or address cannot be stored") from None
    return Licence(credit_code, read.name, read.address, {"active": False, "deregistered": True}[company["status"]])


@lru_cache(maxsize=2)
def company_registry(access: RegistryAccess) -> CompanyRegistry:
    return CompanyRegistry(open_http(access.url), access.client_id, access.secret)
