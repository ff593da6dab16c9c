"""The fake company register of a local platform. The demo's `owner` represents all of its companies. Only the first one
is on the platform, so that you can try to add the others."""

from __future__ import annotations

import json
from collections.abc import Mapping
from dataclasses import dataclass

from cli.local.fakes.evidence_registries import LICENCES_SECRET, EvidenceRegister, Response, provided
from services.identity import demo

PATH = "/companies"
CLIENT_SECRET = "onehall-demo-companies"  # noqa: S105 (known to all, and good here only)


@dataclass
class Entry:
    """A company in the register. `representative` is a name and an ID number."""

    name: str
    address: str
    representative: tuple[str, str]
    status: str = "active"


def demo_companies() -> dict[str, Entry]:
    name = next(account.name for account in demo.ACCOUNTS if account.username == demo.COMPANY_OWNER)
    owner = (name, str(demo.PARTICULARS[demo.COMPANY_OWNER].id_number))
    return {
        demo.COMPANY_CODE: Entry(demo.COMPANY_NAME, demo.COMPANY_ADDRESS, owner),
        "91511602MA0000002T": Entry("广安好味道食品有限公司", "广安市广安区示范路20号", owner),
        "91511602MA0000009G": Entry("广安老味道酒楼有限公司", "广安市广安区示范路22号", owner, "deregistered"),
    }


def check(companies: dict[str, Entry], body: bytes) -> Response:
    try:
        request = json.loads(body)
        entry = companies.get(request["credit_code"])
    except ValueError, KeyError, TypeError:
        return 400, {"error": "invalid_request"}, {}
    if entry is None:
        return 200, {"result": "no-match"}, {}
    is_match = entry.representative == (request.get("name"), request.get("id_number"))
    company = {"name": entry.name, "address": entry.address, "status": entry.status}
    return 200, {"result": "match" if is_match else "no-match", "company": company}, {}


def licences() -> EvidenceRegister:
    return EvidenceRegister(LICENCES_SECRET, _find_licence)


def _find_licence(kind: str, keys: Mapping[str, str]) -> Response:
    entry = demo_companies().get(keys.get("credit_code", ""))
    if kind != "company-licence" or entry is None:
        return 404, {"result": "not-found"}, {}
    return provided({"company_name": entry.name, "address": entry.address, "representative": entry.representative[0]})
