"""The entries of a case in which its applicant was served. The gateway passes them from `cases` to `rating`."""

from typing import NotRequired, TypedDict

from chassis.domain.responses import LanguageText


class EncounterEntry(TypedDict):
    sequence: int
    event: str
    at: str
    channel: str
    hall: str | None
    responsible: str
    """The department that was responsible then."""
    region: NotRequired[str]
    """Where it was responsible. An external case does not say so."""


class CaseEncounters(TypedDict):
    number: str
    item: str
    item_name: LanguageText
    department: str
    """The stored one, as in events."""
    region: str
    township: NotRequired[str | None]
    kind: str
    applicant: str
    joint_item: NotRequired[str | None]
    is_by_code: bool
    """The caller had the code of the case, and so may rate without signing in."""
    is_external: NotRequired[bool]
    encounters: list[EncounterEntry]
