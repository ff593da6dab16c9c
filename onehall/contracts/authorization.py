"""Authorization: how an actor is related to a case, or to anything else that an applicant owns.

Services interpret mandates and conflicts of interest only through this module. The roles of staff, and the actions
that each role allows, are theirs to decide. Lists of cases use the same rule in SQL.
"""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass
from enum import Enum
from typing import TypedDict

from onehall.contracts.actors import Actor, Mandate


class Relation(Enum):
    APPLICANT = "applicant"
    """The actor is the applicant, or acts for them with a mandate that covers the target."""
    CONFLICT = "conflict"
    """The actor has a conflict of interest, and so has no role of staff here."""
    OUT_OF_SCOPE = "out-of-scope"
    """The actor's mandate does not cover the target, which therefore does not exist for them."""
    NONE = "none"
    """Only a role of staff can give access."""


@dataclass(frozen=True, slots=True)
class Target:
    """What an actor wants to access: a case, a joint case, a draft, a booking or a rating.

    `number` is None until it is filed. `joint` and `joint_item` are the number and the item of the joint case in which
    it was filed. `agents` have acted for the applicant in it. `stated_company` is the account of the company whose
    credit code a person has entered in the form: it causes conflicts of interest, and never gives access.
    """

    applicant: str
    item: str
    number: str | None = None
    joint: str | None = None
    joint_item: str | None = None
    agents: tuple[str, ...] = ()
    stated_company: str | None = None


def relation(actor: Actor, target: Target) -> Relation:
    if not is_in_scope(actor.mandate, target):
        return Relation.OUT_OF_SCOPE
    if actor.subject == target.applicant:
        return Relation.APPLICANT
    is_represented = target.applicant in actor.represents or target.stated_company in actor.represents
    if is_represented or actor.subject in target.agents:
        return Relation.CONFLICT
    return Relation.NONE


def is_in_scope(mandate: Mandate | None, target: Target) -> bool:
    """Return whether the mandate covers the target. Without a mandate there is no limit.

    A mandate for a joint case or its item covers the parts that were filed in it, but not the same services if they
    were filed alone. A mandate for a part does not cover the joint case.
    """
    if mandate is None or mandate.covers(target.item, target.number):
        return True
    return target.joint_item is not None and mandate.covers(target.joint_item, target.joint)


def is_applicant(actor: Actor, target: Target) -> bool:
    return relation(actor, target) is Relation.APPLICANT


def may_file(actor: Actor, item: str) -> bool:
    """Return whether the actor's mandate covers drafts and new cases of the item. One for a single case covers none."""
    return is_applicant(actor, Target(actor.subject, item))


class Principal(TypedDict):
    """A person or company for whom somebody may act now. With neither `items` nor `case`, they may in everything."""

    account: str
    items: list[str]
    case: str | None


def is_represented_by(principals: Iterable[Principal], target: Target) -> bool:
    """Return whether one of a person's mandates or memberships covers the target."""
    for principal in principals:
        mandate = None
        if principal["items"] or principal["case"]:
            mandate = Mandate(items=tuple(principal["items"]), case=principal["case"])
        if principal["account"] == target.applicant and is_in_scope(mandate, target):
            return True
    return False
