"""What operators change in a staff account, and what they learn about the change before they confirm it."""

from __future__ import annotations

from typing import Final, Literal, TypedDict

from onehall.contracts.city import PostCount, Unstaffed

NO_HALL: Final = "-"
"""Stands for the hall in a change that removes it. None keeps the hall."""


class PostChange(TypedDict):
    """`roles` are those to give or to remove. Only `grant` reads the department, the hall and the region."""

    action: Literal["grant", "revoke", "disable"]
    roles: list[str]
    department: str | None
    hall: str | None
    region: str | None


class PlannedPost(TypedDict):
    """The post that somebody would have after a change. A disabled account has an empty one."""

    account: str
    roles: list[str]
    department: str | None
    hall: str | None
    has_left: bool
    """All their assigned work is released, whatever the new post allows."""
    posts: list[PostCount]
    """The posts of all staff before the change."""
    post_changes: list[PostCount]


class PostPreview(TypedDict):
    name: str
    planned: PlannedPost | None
    """None if the person is no officer at work, or keeps their role and workplace. Such a change strands no case."""
    last_officer_of: str | None
    """The department that would have no officer left."""


class StrandedWork(TypedDict):
    released: int
    """How many open cases would no longer be assigned to the person."""
    unstaffed: list[Unstaffed]


class StaffDetails(TypedDict):
    """An empty `email` or `phone` removes an unconfirmed address, and keeps a confirmed one."""

    name: str
    email: str
    phone: str


class StaffAddress(TypedDict):
    value: str
    """It is masked if the person has confirmed it, because staff also use their accounts as citizens."""
    is_confirmed: bool


class StaffContacts(TypedDict):
    email: StaffAddress | None
    phone: StaffAddress | None
    is_external: bool
    """The person's details come from their office's login, and cannot be corrected here."""
