"""The rules of a joint case. Its progress is computed from its parts and never stored.

A part is a case, or waits to become one. It begins when every part that it needs is approved. If one of these ends in
another way, the part does not begin, and this is the reason that is shown. If a review reopens that case, the part
waits again. A part that has begun continues then, but is not approved until everything that it needs is approved
again. This module uses no clock and no database.

A joint case has no state machine, because its state could contradict the states of its parts. A waiting part is not a
case yet, because a status "waiting" would have to be handled in every list, time limit and statistic.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime
from enum import StrEnum
from typing import Final

from onehall.contracts.actors import Actor
from onehall.contracts.authorization import Relation, Target, relation
from services.cases.rules.workflow.case import Case
from services.cases.rules.workflow.roles import can_serve, is_api_client, is_of_department, is_unrelated
from services.cases.rules.workflow.states import CITIZEN, CLERK, ENDED, OFFICER, OPEN, PROGRAM, WITHDRAWN

WAITING: Final = "waiting"
NOT_BEGUN: Final = "not_begun"
APPROVED: Final = "approved"
TAKEN_BACK: Final = ("revoked", "cancelled")

CORRECTED: Final = "part.corrected"
PART_WITHDRAWN: Final = "part.withdrawn"
"""`CORRECTED` and `PART_WITHDRAWN` are entries in the history of a part that has no case yet. They are not sent as
events, because events are about cases."""


class JointOutcome(StrEnum):
    """How a joint case has ended as a whole."""

    APPROVED = "approved"
    PARTLY_APPROVED = "partly_approved"
    NOT_APPROVED = "not_approved"
    WITHDRAWN = "withdrawn"


@dataclass(frozen=True, slots=True)
class JointCase:
    """One filing of several items. Its `number` comes from the same sequence as case numbers."""

    number: str
    item: str
    item_version: int
    applicant: str
    channel: str
    submitted_at: datetime

    @property
    def target(self) -> Target:
        return Target(self.applicant, self.item, self.number)


@dataclass(frozen=True, slots=True)
class Part:
    """One part of a joint case. `case` is set when the part has begun.

    Until then it waits for `needs`, unless it was withdrawn.
    """

    item: str
    item_version: int
    needs: tuple[str, ...]
    withdrawn_at: datetime | None
    case: Case | None
    documents: Mapping[str, str] = field(default_factory=dict, compare=False)
    """The codes of its documents in the joint case, where they differ."""

    @property
    def is_approved(self) -> bool:
        """A result that has expired or was replaced still counts for the parts that need it."""
        return self.case is not None and self.case.decision == APPROVED and self.case.result_state not in TAKEN_BACK

    @property
    def is_held(self) -> bool:
        return self.case is None and self.withdrawn_at is None


@dataclass(frozen=True, slots=True)
class Progress:
    """The progress of one part. `state` is the case's decision or status, `waiting`, `not_begun` or `withdrawn`.

    `because` has the parts for which it waits, or the parts without an approval that keep it from beginning. For a part
    that is under way or approved, these are the parts that were approved when it began, and no longer are.
    """

    part: Part
    state: str
    because: tuple[str, ...] = ()

    @property
    def is_open(self) -> bool:
        return self.state == WAITING or (self.part.case is not None and self.part.case.status in OPEN)

    @property
    def can_correct(self) -> bool:
        """Return whether the joint form can still be corrected for this part: it has no case yet, but can still get
        one."""
        return self.part.is_held and self.is_open


def ready(parts: Sequence[Part]) -> list[Part]:
    """Return the parts that can begin now."""
    approved = {part.item for part in parts if part.is_approved}
    return [part for part in parts if part.is_held and approved.issuperset(part.needs)]


def progress(parts: Sequence[Part]) -> list[Progress]:
    """Return the progress of each part, in the order of the parts."""
    known = {part.item: part for part in parts}
    found: dict[str, Progress] = {}

    def of(part: Part) -> Progress:
        if part.item not in found:
            found[part.item] = _progress_of(part, [of(known[need]) for need in part.needs])
        return found[part.item]

    return [of(part) for part in parts]


def _progress_of(part: Part, needs: list[Progress]) -> Progress:
    if part.case is not None:
        is_concerned = part.case.status in OPEN or part.is_approved
        lost = tuple(each.part.item for each in needs if is_concerned and not each.part.is_approved)
        return Progress(part, part.case.decision or part.case.status, lost)
    if part.withdrawn_at is not None:
        return Progress(part, WITHDRAWN)
    ended = tuple(each.part.item for each in needs if not each.is_open and not each.part.is_approved)
    if ended:
        return Progress(part, NOT_BEGUN, ended)
    return Progress(part, WAITING, tuple(each.part.item for each in needs if not each.part.is_approved))


def find_joint_outcome(parts: Sequence[Progress]) -> JointOutcome | None:
    """Return None while a part is open. Parts that the applicant has withdrawn do not count against the others."""
    wanted = []
    for each in parts:
        if each.is_open:
            return None
        if each.state != WITHDRAWN:
            wanted.append(each)
    if all(each.state == NOT_BEGUN for each in wanted):
        return JointOutcome.WITHDRAWN
    approved = sum(each.part.is_approved for each in wanted)
    if approved == len(wanted):
        return JointOutcome.APPROVED
    if approved:
        return JointOutcome.PARTLY_APPROVED
    return JointOutcome.NOT_APPROVED


def list_stopped_by(parts: Sequence[Part], item: str) -> list[Part]:
    """Return the parts that do not begin, and would still wait if the part `item` had not ended."""
    by_item = {each.part.item: each for each in progress(parts)}

    def find_causes(each: Progress) -> set[str]:
        if each.state != NOT_BEGUN:
            return {each.part.item}
        return {cause for need in each.because for cause in find_causes(by_item[need])}

    return [each.part for each in by_item.values() if each.state == NOT_BEGUN and find_causes(each) == {item}]


def lost_basis(parts: Sequence[Part], number: str) -> tuple[str, ...]:
    """Return the parts that this case rests on and that are no longer approved."""
    return next((each.because for each in progress(parts) if each.part.case and each.part.case.number == number), ())


def can_withdraw(part: Part) -> bool:
    return part.is_held or (part.case is not None and part.case.status not in ENDED)


def actions_of(parts: Sequence[Part]) -> list[str]:
    """Return the actions that the applicant can do on the whole joint case at once."""
    return ["withdraw"] if any(map(can_withdraw, parts)) else []


def roles_of(actor: Actor, joint: JointCase, parts: Sequence[Part]) -> tuple[str, ...]:
    """Return the actor's roles for the joint case: applicant, or clerk, officer or API client who may open a
    part. A conflict of interest in one part is one in the whole."""
    related = relation(actor, joint.target)
    if related is Relation.APPLICANT:
        return (CITIZEN,)
    begun = [part.case for part in parts if part.case is not None]
    if related is not Relation.NONE or not all(is_unrelated(actor, case) for case in begun):
        return ()
    in_department = any(is_of_department(actor, case) for case in begun)
    if is_api_client(actor):
        return (PROGRAM,) if in_department and actor.has_scope("cases") else ()
    held = {CLERK: any(can_serve(actor, case) for case in begun), OFFICER: in_department}
    return tuple(role for role in actor.roles if held.get(role))
