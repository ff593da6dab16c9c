"""Events about the posts of staff, which operators change. Services that assign work to staff need them."""

from __future__ import annotations

from dataclasses import dataclass

from onehall.contracts.events.base import Event


@dataclass(frozen=True, slots=True)
class StaffEvent(Event):
    """An event about the post of a member of staff, `account`: their `roles`, `department` and `hall`.

    Roles are separated by spaces, and `-` stands for none. Each of these events is a `subject` of its own. If there are
    several for an account, the one with the latest time in its envelope is right.
    """

    source = "identity"
    needs_no_turn = True
    is_private = True

    notice: str
    account: str
    roles: str
    department: str
    hall: str

    @property
    def subject(self) -> str:
        return self.notice


class StaffAppointed(StaffEvent):
    """A member of staff now has this post. They keep the work that is assigned to them."""

    type = "staff.appointed"


class StaffLeft(StaffEvent):
    """A member of staff has lost a role or a place of work, or may no longer sign in.

    Others get the work that was assigned to them, even if the person comes back.
    """

    type = "staff.left"


@dataclass(frozen=True, slots=True)
class StaffAdded(Event):
    """One or more people have got a role in the `department`, or an operator has reset their credentials. Its
    supervisors are asked to check them."""

    type = "work.staff-added"
    source = "identity"
    needs_no_turn = True
    is_private = True

    notice: str
    department: str

    @property
    def subject(self) -> str:
        return self.notice
