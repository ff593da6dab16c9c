"""Reads the tables of the public statistics, `figures` and `figure_totals`, and sums their counts."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date
from typing import Any, Final

from sqlalchemy import text

from chassis.db.database import Session
from chassis.db.prepared_statements import Prepared
from onehall.contracts.region_code import RegionCode
from onehall.contracts.regions import code_prefix
from services.rating.statistics.counters import BY_DEFAULT, FACTS, SCORES, UNNAMED

Counts = Mapping[str, Any]
"""A row of the statistics: its `SUMS`, and the columns by which it is grouped."""

SUMS: Final = (*FACTS, "responses")
COLUMNS: Final = ("month", "department", "region", "item", "hall", "window", "channel")
TOTAL: Final = "total"
REGION_HALLS: Final = "region_halls"
"""The list from which `region_rows` makes those of regions and districts."""
GROUPS: Final[Mapping[str, tuple[str, ...]]] = {
    TOTAL: (),
    "months": ("month",),
    "departments": ("department",),
    REGION_HALLS: ("region", "hall"),
    "items": ("item",),
    "halls": ("hall",),
    "windows": ("hall", "window"),
    "channels": ("channel",),
}
"""The lists that the public statistics contain, each with the columns by which its counts are grouped."""

_QUOTED: Final = {name: f'"{name}"' for name in COLUMNS}
_LISTED: Final = ", ".join(_QUOTED.values())
_SETS: Final = ", ".join(f"({', '.join(_QUOTED[name] for name in columns)})" for columns in GROUPS.values())
# Visits to venues without cases have no item. Their total number is unknown, so their ratings do not count as
# responses.
_RESPONSES: Final = f"CAST(sum({' + '.join(SCORES)}) FILTER (WHERE item <> '') AS bigint) AS responses"
_SUMS: Final = ", ".join([*(f"CAST(sum({fact}) AS bigint) AS {fact}" for fact in FACTS), _RESPONSES])
# Triggers keep `figure_totals`, which has no default ratings. Its `item` is empty or `UNNAMED`, and its `hall` is empty
# or `POOLED`.
_TOTALS: Final = f"(SELECT *, 0 AS {BY_DEFAULT} FROM figure_totals) AS totals"  # noqa: S608 - the names are our own
_CHOSEN: Final = "".join(
    f" AND (CAST(:{name} AS text) IS NULL OR {_QUOTED[name]} = :{name})"
    for name in COLUMNS
    if name not in ("month", "region")
)
_HELD = text(
    """
    SELECT count(*) FROM waiting_ratings WHERE burst <> 'refused'
        AND (CAST(:department AS text) IS NULL OR department = :department)
        AND starts_with(region, :area)
    """
)
_STATISTICS = text(
    f"""
    SELECT GROUPING({_LISTED}) AS missing, {_LISTED}, {_SUMS} FROM figures
    WHERE month BETWEEN :since AND :until AND starts_with(region, :area){_CHOSEN}
    GROUP BY GROUPING SETS ({_SETS}) ORDER BY {_LISTED}
    """  # noqa: S608 - the names are our own
)
_OF_MONTH: Final = Prepared(
    "figures_of_month",
    f"""
    SELECT GROUPING(department, region) AS missing, department, region, hall, {_SUMS} FROM {_TOTALS}
    WHERE month = :month AND starts_with(region, :area) GROUP BY GROUPING SETS ((), (department), (region, hall))
    """,  # noqa: S608 - the names are our own
)
_GROUPS_OF_MONTH: Final = {0b11: TOTAL, 0b01: "departments", 0b10: REGION_HALLS}
_MONTHS: Final = Prepared(
    "figures_by_month",
    f"SELECT month, {_SUMS} FROM {_TOTALS}"  # noqa: S608 - the names are our own
    " WHERE month BETWEEN :since AND :until AND starts_with(region, :area) GROUP BY month",
)
_KNOWN = text(
    "SELECT department, region FROM figures WHERE month BETWEEN :since AND :until"
    " GROUP BY GROUPING SETS ((department), (region)) ORDER BY department, region"
)
_FIRST = text("SELECT min(month) FROM figures")
_SCORES: Final = ", ".join(f"CAST(sum({score}) AS bigint)" for score in SCORES)
_ITEMS = text(
    f"""
    SELECT item, department, {_SCORES} FROM figures
    WHERE item NOT IN ('', '{UNNAMED}') AND (CAST(:item AS text) IS NULL OR item = :item)
        AND (CAST(:department AS text) IS NULL OR department = :department)
    GROUP BY department, item HAVING sum({" + ".join(SCORES)}) > 0 ORDER BY department, item
    """  # noqa: S608 - the names are our own
)


def load_statistics(
    session: Session, since: date, until: date, chosen: Mapping[str, str | None]
) -> dict[str, list[Counts]]:
    """Return the rows of each list in `GROUPS`, from the month `since` to the month `until`. `chosen` has the filters:
    values for columns other than the month. A region includes its parts."""
    rows: dict[str, list[Counts]] = {name: [] for name in GROUPS}
    values = {name: chosen.get(name) for name in COLUMNS} | {"area": code_prefix(chosen.get("region") or "")}
    for row in session.execute(_STATISTICS, {**values, "since": since, "until": until}):
        rows[_GROUP_OF[row.missing]].append(row._asdict())
    return rows


def load_month(session: Session, month: date, region: str | None) -> dict[str, list[Counts]]:
    """Return only a month's total, departments and `REGION_HALLS`, which is much cheaper than all lists."""
    rows: dict[str, list[Counts]] = {name: [] for name in _GROUPS_OF_MONTH.values()}
    for row in _OF_MONTH.execute(session, {"month": month, "area": code_prefix(region or "")}):
        rows[_GROUPS_OF_MONTH[row.missing]].append(row._asdict())
    return rows


def load_months(session: Session, since: date, until: date, region: str | None) -> dict[date, Counts]:
    """Return the total of each month that has statistics, which is much cheaper than all lists."""
    rows = _MONTHS.execute(session, {"since": since, "until": until, "area": code_prefix(region or "")})
    return {row.month: row._asdict() for row in rows}


def count_held(session: Session, department: str | None, region: str | None) -> int:
    """Return how many ratings do not count yet, because an auditor has to review them first
    (`services.rating.encounters.burst_detection`)."""
    count: int = session.execute(_HELD, {"department": department, "area": code_prefix(region or "")}).scalar_one()
    return count


def list_known(session: Session, since: date, until: date) -> tuple[list[str], list[str]]:
    """Return the departments and the regions that have statistics from the month `since` to the month `until`. The
    regions include the districts and cities in which they lie."""
    rows = session.execute(_KNOWN, {"since": since, "until": until}).all()
    regions = {row.region for row in rows if row.region}
    for region in list(regions):
        code = RegionCode(region)
        regions.update((code.short, code.township or code.county, code.county, code.city))
    return [row.department for row in rows if row.department], sorted(regions)


def get_first_month(session: Session) -> date | None:
    first: date | None = session.execute(_FIRST).scalar_one()
    return first


def count_items(session: Session, item: str | None, department: str | None) -> list[tuple[str, str, int, int]]:
    """Return how often each score was given for each service item and department, as rows of (item, department, score,
    count)."""
    rows = session.execute(_ITEMS, {"item": item, "department": department})
    return [
        (row[0], row[1], score, count) for row in rows for score, count in enumerate(tuple(row)[2:], start=1) if count
    ]


def _missing(columns: tuple[str, ...]) -> int:
    """Return the value that the SQL function GROUPING has for a row that is grouped by these columns. It has a bit for
    each of the other columns."""
    return sum(1 << index for index, name in enumerate(reversed(COLUMNS)) if name not in columns)


_GROUP_OF: Final = {_missing(columns): name for name, columns in GROUPS.items()}
