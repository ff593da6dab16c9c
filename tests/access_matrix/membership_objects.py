"""Makes the memberships in companies that routes name."""

from __future__ import annotations

from collections.abc import Mapping

from services.identity.demo import PARTICULARS
from tests.access_matrix.callers import PEOPLE, Caller
from tests.access_matrix.objects import Parameters
from tests.support.factories.companies import new_credit_code


class MembershipObjects:
    def __init__(self, callers: Mapping[str, Caller]) -> None:
        self._callers = callers

    def membership(self) -> Parameters:
        """Make `stranger` the manager of a new company. `citizen` was its representative, and has left."""
        counter, citizen, stranger = (self._callers[name].api for name in ("counter", "citizen", "stranger"))
        licence = {"credit_code": new_credit_code(), "name": "青竹餐饮有限公司", "address": "青竹路1号"}
        confirmed = counter.post("/api/v1/companies/confirmations", json=licence).raise_for_status().json()
        own = f"/api/v1/memberships/{confirmed['membership']}"
        invitation = {"person": PARTICULARS[PEOPLE["stranger"]].id_number, "role": "manager"}
        membership = citizen.post(f"{own}/invitations", json=invitation).raise_for_status().json()["id"]
        stranger.post(f"/api/v1/memberships/{membership}/accept").raise_for_status()
        citizen.delete(f"{own}?confirmed=only-representative").raise_for_status()
        return {"membership": membership}
