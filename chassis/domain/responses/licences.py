"""Responses about the licences that services replace or end."""

from __future__ import annotations

from datetime import date
from typing import Annotated, TypedDict

from chassis.domain.responses.documents import StoredAttachment
from chassis.domain.responses.results import StatedField
from onehall.contracts.errors import Fault


class LicenceChoice(TypedDict):
    number: str
    label: dict[str, str]
    """what tells it from the others"""
    issued_on: Annotated[str, date]
    valid_until: Annotated[str, date] | None
    renewable_from: Annotated[str, date] | None
    """the day on which its renewal period opens. Tell the applicant if they renew it earlier"""


class LicenceChoices(TypedDict):
    items: list[LicenceChoice]


class LicenceDraft(TypedDict):
    """A draft, or else the case that was filed with it. The gateway attaches `files` to the draft."""

    draft: str | None
    case: str | None
    files: list[StoredAttachment]


class CaseLicence(TypedDict):
    """The licence that a case acts on. `number` is None for one on paper."""

    effect: str
    name: dict[str, str]
    number: str | None
    fields: list[StatedField]
    changes: list[StatedField]
    """The fields that an approval would change or add, with their new values."""
    changed_tables: list[dict[str, str]]
    """The titles of the annex's tables that it would change or add."""
    valid_until: str | None
    is_handed_back: bool
    is_restored_by_reopening: bool
    obstacle: Fault | None
    """Why an open case cannot be approved."""
