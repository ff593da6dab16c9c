"""The rules for the roles of staff: which roles one person can have together, what each role needs, and which roles a
person keeps after a change."""

from __future__ import annotations

from collections.abc import Collection, Iterable
from dataclasses import dataclass

from onehall.contracts.actors import STAFF_ROLES, Actor
from onehall.contracts.errors import Fault, NotPermitted
from onehall.contracts.filters import is_part

CLERK, OFFICER, SUPERVISOR, EDITOR, OPERATOR, AUDITOR, LEADER = STAFF_ROLES

EXCLUSIVE_ROLES = (OPERATOR, AUDITOR)
"""Roles that a person can only have without any other role. Somebody who runs or audits the platform must not work on
cases."""
OFFICER_ONLY_ROLES = (SUPERVISOR, EDITOR)
"""Roles that only an officer can have."""


def in_order(roles: Iterable[str]) -> tuple[str, ...]:
    """Return each role once, in the order of `STAFF_ROLES`. Unknown roles come last."""
    return tuple(sorted(dict.fromkeys(roles), key=lambda role: (*STAFF_ROLES, role).index(role)))


def usable(roles: Iterable[str], paused: Collection[str]) -> tuple[str, ...]:
    """Return the roles that are not paused. Supervisors and editors work only as officers."""
    return Post(tuple(roles)).revoked(paused).roles if paused else tuple(roles)


@dataclass(frozen=True, slots=True)
class Post:
    """The roles of a member of staff, and the department and the hall where the person works. A citizen's post has no
    roles."""

    roles: tuple[str, ...] = ()
    department: str | None = None
    hall: str | None = None

    def granted(self, roles: Iterable[str], department: str | None, hall: str | None) -> Post:
        """Return the post (roles, department and hall) that a member of staff has after getting more roles, or another
        department or hall. If the department changes, the roles in the old department are lost."""
        retained = () if self._leaves(department) else self.roles
        return Post(
            in_order((*retained, *roles)), department or self.department, hall or (self.hall if retained else None)
        )

    def revoked(self, roles: Collection[str]) -> Post:
        """Return the post (roles, department and hall) that a member of staff has after losing these roles. If no role
        is left, the post has no department and no hall either. A person who is no longer an officer cannot be a
        supervisor or an editor, so these roles are removed, too."""
        gone = {*roles, *OFFICER_ONLY_ROLES} if OFFICER in roles else {*roles}
        left = tuple(role for role in self.roles if role not in gone)
        return Post(left, self.department if left else None, self.hall if {CLERK, OFFICER} & set(left) else None)

    def has_left(self, before: Post) -> bool:
        """Return whether the person has lost all roles or changed the department since the post `before`. In this case
        their sessions and tokens must end at once."""
        return bool(before.roles) and (not self.roles or before._leaves(self.department))

    def needs_reassignment(self, before: Post) -> bool:
        """Return whether the cases and messages that were assigned to the person in the post `before` must be given to
        others."""
        lost = {CLERK, OFFICER} & set(before.roles) - set(self.roles)
        return bool(lost) or before._leaves(self.department)

    def _leaves(self, department: str | None) -> bool:
        return self.department is not None and department not in (None, self.department)

    @property
    def words(self) -> str:
        """The roles, department and hall of a member of staff as a text for the access log, such as `clerk,officer
        civil-affairs civic-centre`. A missing part is written as `-`."""
        return " ".join((",".join(self.roles) or "-", self.department or "-", self.hall or "-"))


def staff_errors(roles: tuple[str, ...], department: str | None, hall: str | None) -> list[Fault]:
    """Return everything that is wrong with this combination of roles, department and hall."""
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
    return errors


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
