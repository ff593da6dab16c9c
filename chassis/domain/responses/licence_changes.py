"""The licences that state a former name, address or representative, and the applications that change them."""

from typing import TypedDict

from chassis.domain.responses.items import FamilyService


class ChangedFact(TypedDict):
    """`fact` is a value of `x-known`."""

    fact: str
    stated: str
    current: str


class ChangeDraft(TypedDict):
    id: str
    service: dict[str, str]
    lacking: list[dict[str, str]]
    """The titles of its open questions and missing documents."""
    is_stale: bool
    """Whether it lacks a current value, for example after a second change."""


class ChangeGuide(TypedDict):
    code: str
    name: dict[str, str]


class OutdatedLicence(TypedDict):
    number: str
    name: dict[str, str]
    label: dict[str, str]
    issuer: dict[str, str]
    phone: dict[str, str] | None
    facts: list[ChangedFact]
    services: list[FamilyService]
    """The open services that can change it, the most fitting first."""
    guides: list[ChangeGuide]
    """Without `services`, those whose names suggest that they change it."""
    draft: ChangeDraft | None
    case: str | None
    """The open case that acts on it."""


class OutdatedLicences(TypedDict):
    items: list[OutdatedLicence]
    total: int


class PreparedChanges(TypedDict):
    failed: dict[str, str]
    """Why a licence got no draft, by its number: `too-many`, `not-permitted` or `not-offered`."""
