"""Reads the monthly totals of findings, all with one statement."""

from __future__ import annotations

import zlib
from datetime import date
from functools import cache
from typing import Any, Final, NamedTuple

from sqlalchemy import Row

from chassis.db.database import Session
from chassis.db.prepared_statements import Prepared
from chassis.domain.working_days import day_of, start_of
from chassis.messaging.event_history import after
from services.cases.rules.workflow.states import OPEN

MIN_CASES: Final = 10
"""The least number of cases that a finding must have."""
MAX_FINDINGS: Final = 20
LARGEST_OF_KIND: Final = 3
"""This many findings of each kind are always among the `MAX_FINDINGS`. People come to a counter for every service, so
findings about counters would otherwise fill the list, although the page names only one of them."""
MONTHS_COMPARED: Final = 12
"""A new version of an item is compared with the one before for this time."""
MAX_OUTCOMES: Final = 500
"""Outcomes are read from the cases themselves, so only from this many of a finding, the newest."""

# `newest` has the last new version of each item, and `counted` the cases that have ended, before and after it. Without
# `MATERIALIZED`, PostgreSQL reads the totals of a whole year again for each finding
# Outcomes are read only for the `:max_shown` largest findings. Those about counters are ranked apart, because the page
# lists them under another subject (`gateway.usecases.monthly_findings`).
_FINDINGS: Final = """
    WITH by_days AS (
        SELECT kind, item, what, days, {responsible} AS responsible, max(version) AS version,
            min(region) FILTER (WHERE month = :month AND count > 0) AS first_region,
            max(region) FILTER (WHERE month = :month AND count > 0) AS last_region,
            coalesce(sum(count) FILTER (WHERE month = :month), 0) AS count,
            coalesce(sum(count) FILTER (WHERE month = :month_before), 0) AS month_before,
            coalesce(sum(count) FILTER (WHERE month = :year_before), 0) AS year_before
        FROM finding_figures WHERE month IN (:month, :month_before, :year_before) AND kind <> 'filed'{scope}
        GROUP BY kind, item, what, days, responsible
    ), found AS (
        SELECT kind, item, what, responsible, max(version) AS version, sum(count)::integer AS count,
            CASE WHEN min(first_region) = max(last_region) THEN min(first_region) END AS only_region,
            {month_before} AS month_before, {year_before} AS year_before,
            jsonb_object_agg(days, count) FILTER (WHERE count > 0) AS days
        FROM by_days GROUP BY kind, item, what, responsible HAVING sum(count) >= :smallest
        ORDER BY row_number() OVER (PARTITION BY kind ORDER BY sum(count) DESC, item, what, responsible) > :largest,
            sum(count) DESC, item, kind, what, responsible LIMIT :most
    ), newest AS (
        SELECT DISTINCT ON (code) code AS item, version AS newest, published_at FROM item_versions
        WHERE code IN (SELECT item FROM found) AND published_at < :until ORDER BY code, version DESC
    ), counted AS MATERIALIZED (
        SELECT item, kind, what, version >= newest AS is_after, sum(count)::integer AS count
        FROM finding_figures JOIN newest USING (item)
        WHERE {compares_versions} AND published_at >= :since AND has_ended
            AND month BETWEEN :year_before AND :month{scope} GROUP BY 1, 2, 3, 4
    ), filings AS MATERIALIZED (
        SELECT item, (sum(count) FILTER (WHERE kind IN ('filed', 'counter')))::integer AS filed,
            array_agg(DISTINCT department) AS departments
        FROM finding_figures WHERE month = :month AND item IN (SELECT item FROM found){scope} GROUP BY item
    )
    SELECT found.*, newest.published_at, shares.*, coalesce(filings.filed, 0) AS filed, CASE WHEN row_number() OVER (
        PARTITION BY kind = 'counter' ORDER BY found.count DESC, item, kind, what, responsible
    ) <= :max_shown THEN (
        SELECT jsonb_object_agg(outcome, count) FROM (
            SELECT CASE WHEN status = ANY (CAST(:open AS text[])) THEN 'open' ELSE coalesce(decision, status) END
                AS outcome, count(*)
            FROM cases WHERE number = ANY (ARRAY(
                SELECT number FROM findings WHERE department = ANY (filings.departments) AND month = :month{scope}
                AND kind <> 'filed' AND (kind, item, what) = (found.kind, found.item, found.what)
                ORDER BY number DESC LIMIT {max_outcomes}
            )) GROUP BY 1
        ) AS by_outcome
    ) END AS outcomes
    FROM found JOIN filings USING (item) LEFT JOIN newest USING (item) CROSS JOIN LATERAL (
        SELECT sum(count) FILTER (WHERE is_found AND NOT is_after) AS found_before,
            sum(count) FILTER (WHERE is_filing AND NOT is_after) AS filed_before,
            sum(count) FILTER (WHERE is_found AND is_after) AS found_after,
            sum(count) FILTER (WHERE is_filing AND is_after) AS filed_after
        FROM (
            SELECT is_after, count, kind IN ('filed', 'counter') AS is_filing,
                (kind, what) = (found.kind, found.what) AS is_found
            FROM counted WHERE counted.item = found.item
        ) AS theirs
    ) AS shares ORDER BY found.count DESC, item, kind, what, responsible
"""
# without any case in a month, there is nothing to compare with. That is not the same as a month without findings.
# `EXISTS` would read the table from its oldest month on
_NUMBER: Final = """
    CASE WHEN (
        SELECT min(month) FROM finding_figures WHERE month BETWEEN :{month} AND :{month} AND count > 0{scope}
    ) IS NOT NULL THEN sum({month})::integer END
"""


class Scope(NamedTuple):
    """Says which sums are read: those of one department, and of the regions whose codes begin with `area`. None stands
    for all."""

    department: str | None
    area: str | None

    @property
    def condition(self) -> str:
        """The condition in SQL, with `:department` and `:area`."""
        department = "" if self.department is None else " AND department = :department"
        # Without `coalesce`, the plan of a prepared statement expects hardly any rows, and sorts them all.
        return department + ("" if self.area is None else " AND coalesce(starts_with(region, :area), false)")


def load_findings(
    session: Session,
    scope: Scope,
    month: date,
    max_outcomes: int,
    *,
    max_shown: int | None = None,
    by_department: bool = False,
) -> list[Row[Any]]:
    """Load what went wrong with at least `MIN_CASES` cases in a month, most cases first. `month_before` and
    `year_before` are None if there were no cases at all then.

    Outcomes are read only for the `max_shown` largest findings about counters, and for as many of the others.

    `by_department` keeps the cases of each department apart, and names it in `responsible`. Versions are then not
    compared, which takes the totals of a whole year. `only_region` is None if the cases are of several regions.
    """
    year_before = after(month, -MONTHS_COMPARED)
    days = {"month": month, "month_before": after(month, -1), "year_before": year_before}
    moments = {"since": start_of(year_before), "until": start_of(after(month))}
    values = {
        **days,
        **moments,
        "smallest": MIN_CASES,
        "most": MAX_FINDINGS,
        "max_shown": max_shown or MAX_FINDINGS,
        "largest": LARGEST_OF_KIND,
        "open": list(OPEN),
        **scope._asdict(),
    }
    return list(_prepare(scope.condition, max_outcomes, by_department=by_department).execute(session, values))


@cache
def _prepare(condition: str, max_outcomes: int, *, by_department: bool) -> Prepared:
    """These choices are no parameters, so that the plan lacks the parts that they switch off."""
    statement = _FINDINGS.format(
        scope=condition,
        responsible="department" if by_department else "CAST(NULL AS text)",
        compares_versions=not by_department,
        max_outcomes=max_outcomes,
        **{name: _NUMBER.format(month=name, scope=condition) for name in ("month_before", "year_before")},
    )
    return Prepared(f"findings_{zlib.crc32(statement.encode())}", statement)


def change_of(row: Any) -> dict[str, Any] | None:
    """Return the share of cases with a finding before and after the item's last new version. Return None if there was
    none in the last year, or if too few cases have ended since or before."""
    if min(row.filed_before or 0, row.filed_after or 0) < MIN_CASES:
        return None
    # the same may have gone wrong with a case in two months
    before, after_it = (
        round(min((found or 0) / filed, 1), 4)
        for found, filed in ((row.found_before, row.filed_before), (row.found_after, row.filed_after))
    )
    return {"on": day_of(row.published_at).isoformat(), "before": before, "after": after_it}
