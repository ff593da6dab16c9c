"""An office's rule: how many people a decision takes, and who may review and sign."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import datetime
from enum import IntEnum
from typing import Final

from onehall.contracts.successors import NO_SUCCESSORS, Successors

WHOLE_DEPARTMENT: Final = ""
"""The region of a rule that a supervisor without a hall has chosen."""


class Level(IntEnum):
    """The value is the number of people."""

    ALONE = 1
    SIGNED = 2
    REVIEWED = 3


@dataclass(frozen=True, slots=True)
class Requirement:
    """What a decision requires. A list of accounts is empty if the level does not need it, or if nobody is named."""

    level: Level = Level.ALONE
    reviewers: tuple[str, ...] = ()
    signers: tuple[str, ...] = ()

    @property
    def needs_signature(self) -> bool:
        return self.level >= Level.SIGNED

    @property
    def needs_review(self) -> bool:
        return self.level is Level.REVIEWED

    def lacks_signer(self, account: str) -> bool:
        """Return whether a signature is needed that this person cannot give."""
        return self.needs_signature and account not in self.signers


@dataclass(frozen=True, slots=True)
class Named:
    """A reviewer or signer. If they have named themselves, `self_named_in` is the serial of that version."""

    account: str
    self_named_in: int | None = None


@dataclass(frozen=True, slots=True)
class Work:
    """A case, or a service, as far as the choice of a rule depends on it."""

    department: str
    region: str
    item: str
    has_stake: bool


@dataclass(frozen=True, slots=True)
class Rule:
    """One version of an office's rule. It never changes. `serial` orders the versions of all offices."""

    serial: int
    department: str
    region: str
    level: Level
    saved_at: datetime
    saved_by: str
    reviewers: tuple[Named, ...] = ()
    signers: tuple[Named, ...] = ()
    services: Mapping[str, Level] = field(default_factory=dict)
    """The services that have their own level."""
    handovers: Successors = NO_SUCCESSORS
    """The mergers and moved services that were in force when it was saved."""

    def level_for(self, item: str, has_stake: bool) -> Level:
        if item in self.services:
            return self.services[item]
        return self.level if has_stake else Level.ALONE

    def list_named(self, step: Level) -> tuple[Named, ...]:
        """Return the people whom this level adds to the one below it."""
        return self.reviewers if step is Level.REVIEWED else self.signers

    def replaces(self, other: Rule, work: Work) -> bool:
        """Return whether this rule was chosen after its department had inherited the work from the other's."""
        if other.department == self.department or other.serial > self.serial:
            return False
        return self.handovers.current(other.department, work.region, work.item) == self.department
