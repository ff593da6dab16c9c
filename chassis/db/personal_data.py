"""The terms in which each service declares the personal data of its tables (`services/<service>/personal_data.py`).

Declarations only describe. The SQL that merges, erases and exports stays with each feature, because its lock order
matters. `tests/journeys/personal_data.py` compares the two. Lists of columns are separated by spaces.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import KW_ONLY, dataclass
from datetime import timedelta
from enum import Enum
from typing import Final, Literal


class Action(Enum):
    MOVE = "the rows belong to the remaining account"
    DELETE = "the rows are deleted, or no longer name the account"


MOVE: Final = Action.MOVE
DELETE: Final = Action.DELETE


@dataclass(frozen=True)
class Keep:
    """The rows stay as they are. As a retention: no fixed period ends them."""

    reason: str


@dataclass(frozen=True)
class Withheld:
    """The rows are not in the person's data export."""

    reason: str


@dataclass(frozen=True)
class Personal:
    """Rows that belong to the account in one of the columns `owner`.

    - `export`: where the rows are in the data export, as keys separated by dots. Several paths are alternatives.
    - `retention`: the longest time for which they name the account. `docs/operate/run/retention.md` says from when.
    - `mentions`: columns that record who has acted. They keep the account's id, which is a pseudonym.
    - `rows`: an SQL condition, if the table has several declarations.
    - `refilled`: why new rows can name an account after it is closed.
    """

    owner: str
    _: KW_ONLY
    merge: Action | Keep
    closing: Literal[Action.DELETE] | Keep
    export: str | Withheld
    retention: timedelta | Keep
    mentions: str = ""
    rows: str = "true"
    refilled: str = ""


@dataclass(frozen=True)
class PartOf:
    """Rows that share the owner and the fate of the row of `parent` (table and column) to which `key` refers."""

    key: str
    parent: str
    _: KW_ONLY
    export: str | Withheld
    mentions: str = ""


@dataclass(frozen=True)
class Unowned:
    """Data about people that cannot be looked up by account, so only time removes it. `until` says when."""

    until: str
    mentions: str = ""


@dataclass(frozen=True)
class NotPersonal:
    """Nothing about citizens. The columns `staff` name who has done a piece of official work, and stay with it."""

    staff: str = ""


class InClear(Enum):
    """What a dump shows of people in a column of a service's `IN_CLEAR`. No other column may have an applicant's name,
    ID number, contact details or bank account (`tests/support/checks/plain_answers.py`)."""

    NAMES = "names"
    FREE_TEXT = "whatever somebody has typed"


type Declaration = Personal | PartOf | Unowned | NotPersonal
type Tables = Mapping[str, Declaration | tuple[Personal | PartOf | Unowned, ...]]

WITH_ACCOUNT: Final = Keep("until its owner removes it, or closes the account")

SERVICE_TABLES: Final[Tables] = {
    "alembic_version": NotPersonal(),
    "changes": NotPersonal(staff="changed_by"),
    "conversions": NotPersonal(),
    "inbox_conflicts": Unowned("an operator has cleared them", mentions="subject"),
    "inbox_cursor": Unowned("for ever, or a replayed event would take effect again", mentions="subject"),
    "inbox_parked": Unowned("the earlier event has arrived", mentions="subject body"),
    "process_starts": NotPersonal(),
}
"""The tables that every service has."""

PUBLISHER_TABLES: Final[Tables] = {
    "dead_letter_listings": Unowned("a day after they are made"),
    "history": NotPersonal(),
    "outbox": Unowned("ONEHALL_HISTORY_MONTHS have passed", mentions="subject body"),
    "queue_dead_letters": NotPersonal(),
    "queue_positions": NotPersonal(),
    "queue_requests": Unowned("90 days after they are finished", mentions="body"),
    "rate_limits": Unowned("the bucket is full again"),
    "recently": Unowned("the cooldown has ended"),
    "replays": NotPersonal(),
}
"""The further tables of the services that publish events."""
