"""The valid licences of the person whom a case names, and of its applicant."""

from typing import NotRequired, TypedDict

from chassis.domain.responses.results import StatedField


class HeldLicenceDetails(TypedDict):
    fields: list[StatedField]
    valid_until: str | None
    may_revoke: bool


class HeldLicenceView(TypedDict):
    case: str
    """The number of the case that has issued it."""
    department: str
    region: str
    is_meant: bool
    """An approval would contradict it, and so waits until it is revoked."""
    details: HeldLicenceDetails | None
    """None for officers of other departments."""


class HeldLicenceList(TypedDict):
    items: list[HeldLicenceView]
    total: int
    is_truncated: NotRequired[bool]
    """The `total` is a lower bound."""
