"""A signed-in client for unit tests of the kiosk's pages."""

from __future__ import annotations

from typing import Any

from tests.support.gateway.channels import at, session_of
from tests.support.gateway.fakes import CASE, FILE, FakeRpc, GatewayClient

PAGE = {"Accept": "text/html", "Accept-Language": "en", "Sec-Fetch-Site": "same-origin"}
NUMBER = "202612220000000030"
OWN = {"number": NUMBER, "applicant": "sub-1"}


def signed_in(**answers: Any) -> tuple[FakeRpc, GatewayClient]:
    mine = FILE | {"case": CASE | OWN}
    return at("onehall_kiosk", {"identity.get_web_session": session_of("kiosk"), "cases.get_case_file": mine} | answers)
