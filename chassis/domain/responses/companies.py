"""Companies and their members: roles, limits, and the responses of `identity` about them."""

from __future__ import annotations

from datetime import datetime
from typing import Annotated, Final, Literal, TypedDict
from uuid import UUID

REPRESENTATIVE: Final = "representative"
MANAGER: Final = "manager"
HANDLER: Final = "handler"
_Role = Annotated[str, Literal["representative", "manager", "handler"]]

MAX_MEMBERS: Final = 50
MAX_MANAGERS: Final = 5
MAX_ITEMS: Final = 30
"""To how many service items a handler can be restricted."""
MAX_COMPANIES: Final = 200
"""To how many companies a person can belong."""
MAX_NAME: Final = 100
MAX_ADDRESS: Final = 200


class CompanyFacts(TypedDict):
    """What forms are prefilled with. `representative` is a name, and None while the company has none."""

    name: str
    credit_code: str
    address: str
    representative: str | None
    is_deregistered: bool


class Membership(TypedDict):
    """A person's place in a company, or an invitation to it. `id` is what they act for the company with."""

    id: Annotated[str, UUID]
    company: str
    """the company's `sub`, which is the `applicant` of its cases"""
    name: str
    credit_code: str
    role: _Role
    items: list[str]
    """the service items that the member may handle; empty for all"""
    is_invitation: bool
    needs_review: bool
    """whether a new representative has yet to look at the members"""
    is_deregistered: bool


class Memberships(TypedDict):
    """`has_register`: a company register is connected."""

    memberships: list[Membership]
    is_enabled: bool
    """always true"""
    has_register: bool


class Member(TypedDict):
    """A member as the company sees them."""

    id: Annotated[str, UUID]
    name: str
    """until the person has accepted, this is the invited number, masked"""
    role: _Role
    items: list[str]
    is_invitation: bool
    since: Annotated[str, datetime]
    can_remove: bool


class CompanyView(CompanyFacts):
    """A company as the member `own` sees it. A handler sees no other handlers."""

    own: Membership
    members: list[Member]
    can_invite: list[_Role]


class LicenceChange(TypedDict):
    field: Literal["name", "address"]
    before: str
    after: str


class Confirmation(TypedDict):
    """The result of a clerk's confirmation."""

    membership: Annotated[str, UUID] | None
    """null while a second clerk has yet to confirm"""
    name: str
    changes: list[LicenceChange]
