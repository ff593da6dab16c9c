"""The rules for the roles of staff: which roles one person can have together, what each role needs, and which roles a
person keeps after a change."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterable
from dataclasses import dataclass

from chassis.domain.responses.staff_changes import NO_HALL
from onehall.contracts.actors import STAFF_ROLES, Actor
from onehall.contracts.city import PostCount
from onehall.contracts.errors import Fault, NotPermitted
from onehall.contracts.filters import is_part

CLERK, OFFICER, SUPERVISOR, EDITOR, OPERATOR, AUDITOR, LEADER = STAFF_ROLES

EXCLUSIVE_ROLES = (OPERATOR, AUDITOR, LEADER)
"""Roles that a person can only have without any other role. Somebody who runs or audits the platform, or judges the
work of departments, must not work on cases."""
PROTECTED_ROLES = (OPERATOR, AUDITOR)
"""Roles that no sheet gives, and whose accounts no sheet changes."""
OFFICER_ONLY_ROLES = (SUPERVISOR, EDITOR)
"""Roles that only an officer can have."""
_CITY_OR_DISTRICT = re.compile("[1-9][0-9]{5}")


def in_order(roles: Iterable[str]) -> tuple[str, ...]:
    """Return each role once, in the order of `STAFF_ROLES`. Unknown roles come last."""
    return tuple(sorted(dict.fromkeys(roles), key=lambda role: (*STAFF_ROLES, role).index(role)))


def usable(roles: Iterable[str], paused: Collection[str]) -> tuple[str, ...]:
    """Return the roles that are not paused. Supervisors and editors work only as officers."""
    return Post(tuple(roles)).revoked(paused).roles if paused else tuple(roles)


@dataclass(frozen=True, slots=True)
class Post:
    """The roles of a member of staff, and the department and the hall where the person works. A citizen's post has no
    roles. Only a leader has a `region`: that of other staff follows from their hall."""

    roles: tuple[str, ...] = ()
    department: str | None = None
    hall: str | None = None
    region: str | None = None

    def granted(
        self, roles: Iterable[str], department: str | None, hall: str | None, region: str | None = None
    ) -> Post:
        """Return the post (roles, department and hall) that a member of staff has after getting more roles, or another
        department or hall. If the department changes, the roles in the old department are lost. `NO_HALL` removes the
        hall."""
        retained = () if self._leaves(department) else self.roles
        if hall == NO_HALL:
            hall = None
        elif not hall and retained:
            hall = self.hall
        return Post(
            in_order((*retained, *roles)),
            department or self.department,
            hall or None,
            region or self.region,
        )

    def revoked(self, roles: Collection[str]) -> Post:
        """Return the post (roles, department and hall) that a member of staff has after losing these roles. If no role
        is left, the post has no department and no hall either. A person who is no longer an officer cannot be a
        supervisor or an editor, so these roles are removed, too."""
        gone = {*roles, *OFFICER_ONLY_ROLES} if OFFICER in roles else {*roles}
        left = tuple(role for role in self.roles if role not in gone)
        hall = self.hall if {CLERK, OFFICER} & set(left) else None
        return Post(left, self.department if left else None, hall, self.region if LEADER in left else None)

    def has_left(self, before: Post) -> bool:
        """Return whether the person has lost all roles or changed the department since the post `before`. In this case
        their sessions and tokens must end at once."""
        return bool(before.roles) and (not self.roles or before._leaves(self.department))

    def has_gained(self, before: Post) -> bool:
        """Return whether the person has a role in their department that they did not have there in `before`."""
        had = before.roles if before.department == self.department else ()
        return bool(set(self.roles) - set(had))

    def needs_reassignment(self, before: Post) -> bool:
        """Return whether the cases and messages that were assigned to the person in the post `before` must be given to
        others."""
        lost = {CLERK, OFFICER} & set(before.roles) - set(self.roles)
        return bool(lost) or before._leaves(self.department)

    def count(self, people: int) -> PostCount:
        """Return the count of so many people in this post. It is negative for people who give the post up."""
        officers = people * (OFFICER in self.roles)
        return PostCount(department=self.department, hall=self.hall, staff=people, officers=officers, clients=0)

    def _leaves(self, department: str | None) -> bool:
        return self.department is not None and department not in (None, self.department)

    @property
    def words(self) -> str:
        """The roles, department and hall of a member of staff as a text for the access log, such as `clerk,officer
        civil-affairs civic-centre`. A missing part is written as `-`. A leader's region comes last."""
        words = " ".join((",".join(self.roles) or "-", self.department or "-", self.hall or "-"))
        return f"{words} {self.region}" if self.region else words


def staff_errors(
    roles: tuple[str, ...], department: str | None, hall: str | None, region: str | None = None
) -> list[Fault]:
    """Return everything that is wrong with this combination of roles, department, hall and region."""
    errors = [Fault(pointer="/roles", rule="enum", value=role) for role in roles if role not in STAFF_ROLES]
    errors += [
        Fault(pointer="/roles", rule="alone", value=role)
        for role in roles
        if role in EXCLUSIVE_ROLES and len(roles) > 1
    ]
    if OFFICER not in roles and not set(roles).isdisjoint(OFFICER_ONLY_ROLES):
        errors.append(Fault(pointer="/roles", rule="needsRole", value=[OFFICER]))
    if OFFICER in roles and department is None:
        errors.append(Fault(pointer="/department", rule="required", value=None))
    for pointer, name, needed in (("/department", department, (CLERK, OFFICER)), ("/hall", hall, (CLERK, OFFICER))):
        errors += _name_errors(pointer, name, roles, needed)
    return errors + _region_errors(region, roles)


def _region_errors(region: str | None, roles: tuple[str, ...]) -> list[Fault]:
    if region is None:
        return [Fault(pointer="/region", rule="required", value=None)] if LEADER in roles else []
    if LEADER not in roles:
        return [Fault(pointer="/region", rule="needsRole", value=[LEADER])]
    if not _CITY_OR_DISTRICT.fullmatch(region):
        return [Fault(pointer="/region", rule="format", value="the six digits of a city or a district")]
    return []


def _name_errors(pointer: str, name: str | None, roles: tuple[str, ...], needed: tuple[str, ...]) -> list[Fault]:
    if name is None:
        return []
    if not is_part(name):
        return [Fault(pointer=pointer, rule="format", value="one word of letters, digits, - and _, 64 at most")]
    if not set(roles) & set(needed):
        return [Fault(pointer=pointer, rule="needsRole", value=list(needed))]
    return []


def require_operator(actor: Actor) -> None:
    """Raise `NotPermitted` unless the caller is an operator who does not act for another person."""
    if not actor.has_role(OPERATOR) or actor.act is not None or actor.subject == actor.client:
        raise NotPermitted("manage_staff")


def require_auditor(actor: Actor) -> None:
    """Raise `NotPermitted` unless the caller is an auditor who does not act for another person."""
    if not actor.has_role(AUDITOR) or actor.act is not None or actor.subject == actor.client:
        raise NotPermitted("audit")
