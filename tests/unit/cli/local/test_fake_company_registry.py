"""The fake company register has what the manual tells people to try."""

import json

from cli.local.fakes.company_registry import check, demo_companies
from onehall.contracts.credit_codes import credit_code


def test_one_company_is_deregistered() -> None:
    request = json.dumps({"credit_code": credit_code("91511602MA0000009G")}).encode()
    assert check(demo_companies(), request)[1]["company"]["status"] == "deregistered"
