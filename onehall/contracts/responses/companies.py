"""Companies and their members: roles, limits, and the responses of `identity` about them."""

from __future__ import annotations

from typing import Final, Literal, TypedDict

REPRESENTATIVE: Final = "representative"
MANAGER: Final = "manager"
HANDLER: Final = "handler"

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
    """A person's place in a company, or an invitation to it. `id` is what they act for the company with, and `company`
    is its subject. No `items` means all. With `needs_review`, a new representative has not seen the members yet."""

    id: str
    company: str
    name: str
    credit_code: str
    role: str
    items: list[str]
    is_invitation: bool
    needs_review: bool
    is_deregistered: bool


class Memberships(TypedDict):
    """`is_enabled` is always true; the API has published it. `has_register`: a company register is connected."""

    memberships: list[Membership]
    is_enabled: bool
    has_register: bool


class Member(TypedDict):
    """A member as the company sees them. Until an invitation is accepted, `name` is the masked number that it names."""

    id: str
    name: str
    role: str
    items: list[str]
    is_invitation: bool
    since: str
    can_remove: bool


class CompanyView(CompanyFacts):
    """A company as the member `own` sees it. A handler sees no other handlers. `can_invite` lists roles."""

    own: Membership
    members: list[Member]
    can_invite: list[str]


class LicenceChange(TypedDict):
    field: Literal["name", "address"]
    before: str
    after: str


class Confirmation(TypedDict):
    """The result of a clerk's confirmation. `membership` is None while a second clerk has yet to confirm."""

    membership: str | None
    name: str
    changes: list[LicenceChange]
