"""A floor is the number after which a new series of results or queue tickets begins. A restore sets it, because a
series that the backup does not know may have issued numbers already.

Floors are rows of `result_numbers`, since a restore must also set them in a database that is not migrated yet.
"""

from __future__ import annotations

from datetime import date
from typing import Final

TICKET_BLOCK: Final = 1000
"""More than the numbers that one line of a hall issues in a day."""
TICKET_FLOORS: Final = "ticket floor "


def floor_name(year: int | None) -> str:
    """Return the name of the floor for the series of one year, or for those without a year. It cannot be the name of
    a series, which always contains `{count}`."""
    if year is None:
        return "floor"
    return f"floor {year}"


def ticket_floor_name(day: date) -> str:
    """Return the name of the floor for all lines of all halls on one day."""
    return f"{TICKET_FLOORS}{day.isoformat()}"
