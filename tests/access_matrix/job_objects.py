"""Makes the page job of `routes.yaml`."""

from __future__ import annotations

from sqlalchemy import text

from chassis.db.database import Database
from cli.demo import offers
from tests.access_matrix.callers import Caller
from tests.access_matrix.objects import Parameters
from tests.support.servers.processes import wait_until


class JobObjects:
    def __init__(self, supervisor: Caller, cases_url: str) -> None:
        self._supervisor = supervisor
        self._cases_url = cases_url

    def page_job(self) -> Parameters:
        """Download a list whose rows are locked until the gateway has stopped to wait."""
        browser = self._supervisor.browser
        assert browser is not None
        with Database(self._cases_url, pool_size=1).transaction() as session:
            session.execute(text("LOCK TABLE offers"))
            begun = browser.get(
                f"/department/offers/{offers.LIST_ID}/export.xlsx", headers={"User-Agent": "Mozilla/5.0"}
            )
        url = begun.headers["location"]
        wait_until("the file is ready", lambda: "refresh" not in browser.get(url).headers)
        return {"job": url.rpartition("/")[2]}
