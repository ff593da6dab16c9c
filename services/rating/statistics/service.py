"""The RPC entrypoints for the public statistics."""

from __future__ import annotations

from typing import Any

from chassis.runtime.rpc import rpc
from services.rating.base import RatingBase, rpc_in_transaction
from services.rating.statistics import queries, report, venue_batches


class StatisticsEntrypoints(RatingBase):
    get_rating_report = rpc_in_transaction(report.get_rating_report)
    list_published_places = rpc_in_transaction(venue_batches.list_published_places)

    @rpc
    def get_statistics(
        self,
        item: str | None = None,
        department: str | None = None,
        region: str | None = None,
        month: str | None = None,
        hall: str | None = None,
        window: str | None = None,
        channel: str | None = None,
    ) -> dict[str, Any]:
        """Return the public statistics for the API. Raise `InvalidInput` for wrong filters."""
        filters = {"item": item, "department": department, "region": region, "month": month}
        with self.transaction() as tx:
            return queries.get_statistics(tx, filters | {"hall": hall, "window": window, "channel": channel})

    @rpc
    def get_figures(
        self, department: str | None = None, region: str | None = None, month: str | None = None
    ) -> dict[str, Any]:
        """Return the public statistics for pages. Wrong filters are not an error, but listed in `faults`."""
        with self.transaction() as tx:
            return queries.get_figures(tx, {"department": department, "region": region, "month": month})
