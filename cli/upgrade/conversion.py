"""The interface of a conversion."""

from __future__ import annotations

from abc import ABC, abstractmethod
from collections.abc import Sequence
from dataclasses import dataclass
from typing import ClassVar, Final

from chassis.db.database import Database, Session

BATCH_SIZE: Final = 200


@dataclass(frozen=True)
class Batch:
    """What one transaction has converted."""

    cursor: str
    """Where the next batch begins, such as the last case number of this one. It lies behind the unreadable rows, too,
    or the conversion would never end."""
    converted: int
    unreadable: Sequence[str] = ()
    """The keys of the rows that were skipped. They are printed, so they must not be personal data."""


class Conversion(ABC):
    """Converts the rows of one database in batches. Each batch commits together with its cursor, so a conversion that
    was killed continues where it was."""

    name: ClassVar[str]
    """The name by which a migration requests it, and which operators see."""
    service: ClassVar[str]
    plain_tables: ClassVar[Sequence[str]] = ()
    """The tables whose dead rows keep plain text until `VACUUM FULL`."""

    def __init__(self, database: Database) -> None:
        """Called once in a run, just before the first batch. Load here what all batches need, such as keys."""
        self.database = database

    def count_remaining(self, session: Session, cursor: str) -> int | None:
        """Count the rows after `cursor`, for the progress. None means that the number is unknown."""
        return None

    @abstractmethod
    def convert_batch(self, session: Session, cursor: str) -> Batch | None:
        """Convert at most `BATCH_SIZE` rows after `cursor`, which is empty at first. Return None if nothing is left.
        An exception rolls the batch back and stops the upgrade."""
