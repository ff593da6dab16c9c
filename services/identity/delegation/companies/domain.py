"""The rules of companies: who may add and remove whom, and what valid input is."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Any, Final

from chassis.domain.responses.companies import HANDLER, MANAGER, MAX_ADDRESS, MAX_ITEMS, MAX_NAME, REPRESENTATIVE
from onehall.contracts import typed
from onehall.contracts.actors import MANDATE
from onehall.contracts.credit_codes import credit_code
from onehall.contracts.errors import Fault, InvalidInput
from onehall.contracts.filters import is_part
from services.identity.core.text_validation import is_name

TOKEN_TYPE: Final = "urn:onehall:params:oauth:token-type:membership"  # noqa: S105 (the name of a kind)

INVITATION_LIFETIME: Final = timedelta(days=14)
SECOND_CLERK_PERIOD: Final = timedelta(days=14)
CONFLICT_PERIOD: Final = timedelta(days=365)
"""How long after leaving a company an officer may still not work on its cases."""
MAX_COMPANIES_OF_STAFF: Final = 30
"""The access tokens of staff name their companies, and have to fit into an HTTP header."""
REGISTER_DELAY: Final = timedelta(days=30)
"""How long the register may still name the previous representative (市场主体登记管理条例, article 24)."""

MANAGED_ROLES: Final[dict[str, tuple[str, ...]]] = {
    REPRESENTATIVE: (HANDLER, MANAGER),
    MANAGER: (HANDLER,),
    HANDLER: (),
}
"""The roles that each role may give and take away."""


@dataclass(frozen=True, slots=True)
class Licence:
    """What the business licence or the register says about a company."""

    credit_code: str
    name: str
    address: str
    is_deregistered: bool = False


@dataclass(frozen=True, slots=True)
class CompanyMember:
    """A membership, or an invitation until it is accepted. `proof` says how a representative was proved."""

    id: str
    company: str
    person: str | None
    role: str
    offered_at: datetime
    offered_by: str
    items: tuple[str, ...] = ()
    named: str | None = None
    named_index: bytes | None = None
    proof: str | None = None
    needs_review: bool = False
    accepted_at: datetime | None = None

    @property
    def is_invitation(self) -> bool:
        return self.accepted_at is None

    @property
    def details(self) -> dict[str, Any] | None:
        """The authorization details of the member's tokens (RFC 9396), or None without a restriction."""
        return {"type": MANDATE, "items": list(self.items)} if self.items else None

    def can_manage(self, other: CompanyMember) -> bool:
        return other.role in MANAGED_ROLES[self.role]

    def can_remove(self, other: CompanyMember) -> bool:
        return other.id == self.id or self.can_manage(other)


def invalid(pointer: str, rule: str, value: object = None) -> InvalidInput:
    return InvalidInput([Fault(pointer=pointer, rule=rule, value=value)])


def require_credit_code(raw: object) -> str:
    code = credit_code(raw) if isinstance(raw, str) else None
    if code is None:
        raise invalid("/credit_code", "format", "credit_code")
    return code


def read_licence(code: object, name: object, address: object) -> Licence:
    return Licence(require_credit_code(code), _line(name, "/name", MAX_NAME), _line(address, "/address", MAX_ADDRESS))


def _line(raw: object, pointer: str, max_length: int) -> str:
    line = " ".join(typed.text(raw).split()) if isinstance(raw, str) else ""
    if not is_name(line):
        raise invalid(pointer, "pattern" if line else "required")
    if len(line) > max_length:
        raise invalid(pointer, "maxLength", max_length)
    return line


def require_items(role: str, items: object) -> tuple[str, ...]:
    """Return the service items to which a member is restricted. Only handlers can be."""
    # in events, `-` stands for all items
    if not isinstance(items, list | tuple) or not all(isinstance(i, str) and is_part(i) and i != "-" for i in items):
        raise invalid("/items", "format")
    limit = MAX_ITEMS if role == HANDLER else 0
    if len(set(items)) > limit:
        raise invalid("/items", "maxItems", limit)
    return tuple(sorted(set(items)))
