"""The copy of a company. It names parties, and never gives anybody access."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass

from onehall.contracts.identity_verification import CompanyState


@dataclass(frozen=True, slots=True)
class Company:
    """Version 0 comes from a filing, before `identity` has announced the company. It may be outdated, and has no
    members."""

    account: str
    credit_code: str
    name: str
    address: str
    is_deregistered: bool
    members: Sequence[str] = ()
    version: int = 0
    former_names: Sequence[str] = ()

    @property
    def is_announced(self) -> bool:
        return self.version > 0

    @property
    def state(self) -> CompanyState:
        if self.is_deregistered:
            return "deregistered"
        return "registered" if self.is_announced else "unknown"

    def is_outsider(self, person: str) -> bool:
        return self.is_announced and person not in self.members
