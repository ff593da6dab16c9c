"""What each service finds in its own tables, for the Platform page (`list_findings`). It has no personal data."""

from __future__ import annotations

from typing import TypedDict

from onehall.contracts.city import PostCount


class FindingRecord(TypedDict):
    """A `Finding` as JSON. Those of its values that are times or durations are apart, so that they keep their types."""

    state: str
    code: str
    values: dict[str, str | int | float | None]
    times: dict[str, str]
    seconds: dict[str, float]
    since: str | None
    next: str | None


class FindingList(TypedDict):
    findings: list[FindingRecord]


class IdentityFindings(FindingList):
    """The further fields are for checks that are made elsewhere. Each is None if it could not be read."""

    logins_added_at: dict[str, str] | None
    posts: list[PostCount] | None
    can_verify_online: bool | None


class RatingFindings(FindingList):
    has_places_file: bool | None
    """None if it could not be read."""
