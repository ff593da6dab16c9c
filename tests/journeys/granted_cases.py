"""What an officer downloads about the journeys: no case is new twice, and nothing revoked or offered is new."""

from __future__ import annotations

import io
import re
from datetime import timedelta

from openpyxl import load_workbook

from chassis.domain.working_days import day_of
from chassis.util import clock
from tests.journeys.browser import translate
from tests.journeys.city import City

_SHIFT = "UPDATE results SET issued_on = issued_on + %s RETURNING id"
_STANDING = """
    SELECT number || '-' || serial FROM results
    WHERE decision = 'approved' AND coalesce(end_reason, 'renewed') = 'renewed'
        AND NOT EXISTS (SELECT FROM offers WHERE offers.number = results.number)
"""


def check_granted_cases(city: City) -> None:
    # a table has only completed days
    city.ledger.query("cases", _SHIFT, -2)
    try:
        new = _list_new_documents(city)
    finally:
        city.ledger.query("cases", _SHIFT, 2)
    assert new
    assert len({document.partition("-")[0] for document in new}) == len(new)
    assert set(new) <= {document for (document,) in city.ledger.query("cases", _STANDING)}


def _list_new_documents(city: City) -> list[str]:
    page = city.desk.open("/work/granted")
    last_day = day_of(clock.now()) - timedelta(days=2)
    days = {"from": str(last_day - timedelta(days=7)), "until": str(last_day)}
    documents = []
    for item in re.findall('<option value="([^"]+)"', page.html):
        response = city.desk.http.get("/work/granted/export.xlsx", params={"item": item, **days}).raise_for_status()
        headings, *rows = load_workbook(io.BytesIO(response.content)).worksheets[0].values
        column = headings.index(translate("granted-column.document"))
        documents += [str(row[column]) for row in rows]
    return documents
