"""Makes the case of `routes.yaml` that another site has reported about `citizen`."""

from __future__ import annotations

from collections.abc import Callable

import httpx2

from cli.demo.stories import DEPARTMENT
from services.identity.demo import PASSWORD
from tests.access_matrix.objects import Parameters
from tests.support.e2e.reporting_site import ReportingSite
from tests.support.servers.processes import SLOW


class ExternalCaseObjects:
    def __init__(self, base: str, run: Callable[..., str]) -> None:
        self._base = base
        self._run = run
        self._site = ReportingSite(base, run, DEPARTMENT, "511602")

    def external_case(self) -> Parameters:
        with httpx2.Client(base_url=self._base, headers={"Origin": self._base}, timeout=SLOW) as browser:
            self._site.sign_in(browser, "citizen", PASSWORD)
        return {"number": self._site.report("submitted").raise_for_status().json()["number"]}

    def close(self) -> None:
        """Other tests share the demo and its citizen."""
        self._site.remove_case()
        self._run("catalogue", "withdraw", self._site.item)
