"""What auditors find in the access log, and what supervisors learn about new staff."""

from __future__ import annotations

from typing import TypedDict


class LogFilters(TypedDict, total=False):
    """`account` and `viewer` are user names, ids, ID numbers, phone numbers or email addresses. `number` is that of a
    case. `since` and `before` are ISO 8601 times with an offset."""

    number: str
    account: str
    viewer: str
    department: str
    what: str
    since: str
    before: str


class LogEntry(TypedDict):
    """`account` and `viewer` are the user names of staff, and the ids of everybody else."""

    at: str
    what: str
    account: str
    viewer: str
    role: str
    department: str | None
    channel: str
    number: str | None
    purpose: str
    detail: str | None


class LogPage(TypedDict):
    items: list[LogEntry]
    next: str | None


class NewStaffMember(TypedDict):
    at: str
    name: str
    username: str
    roles: list[str]
    reason: str
    """`role` if the person has got one. Otherwise what an operator has done to the account: `invitation`, `password`,
    `factors`, `merge`, `details` (a correction) or `hall` (its removal)."""
    added_by: str | None
    """An operator's user name, or `os:` and a login. None if the roles came from an external login."""
    has_left: bool


class NewStaffPage(TypedDict):
    items: list[NewStaffMember]
    next: str | None
    days: int
    """For how many days a person is listed."""
