"""Responses about the licences that services replace or end."""

from __future__ import annotations

from typing import Any, TypedDict

from onehall.contracts.errors import Fault


class FamilyService(TypedDict):
    code: str
    name: dict[str, str]
    effect: str
    situation: str | None
    is_online: bool


class LicenceChoice(TypedDict):
    number: str
    label: dict[str, str]
    issued_on: str
    valid_until: str | None


class LicenceChoices(TypedDict):
    items: list[LicenceChoice]


class LicenceDraft(TypedDict):
    """A draft, or else the case that was filed with it. The gateway attaches `files` to the draft."""

    draft: str | None
    case: str | None
    files: list[dict[str, Any]]


class CaseLicence(TypedDict):
    """The licence that a case acts on. `number` is None for one on paper."""

    effect: str
    name: dict[str, str]
    number: str | None
    fields: list[dict[str, Any]]
    changes: list[dict[str, Any]]
    """Those of `fields` that an approval would change, with their new values."""
    valid_until: str | None
    is_handed_back: bool
    obstacle: Fault | None
    """Why an open case cannot be approved."""
