"""A floor is the number after which a new series of results begins. A restore sets it, because a series that the backup
does not know may have issued numbers already.

Floors are rows of `result_numbers`, since a restore must also set them in a database that is not migrated yet.
"""

from __future__ import annotations


def floor_name(year: int | None) -> str:
    """Return the name of the floor for the series of one year, or for those without a year. It cannot be the name of
    a series, which always contains `{count}`."""
    if year is None:
        return "floor"
    return f"floor {year}"
