"""The query parameters that filter a list of cases. `cases` checks their values and not this module, so that the page
with the list can show at each field what is wrong."""

from __future__ import annotations

from typing import Annotated, Any
from urllib.parse import urlencode

from fastapi import Depends, Query
from pydantic import AfterValidator, WithJsonSchema

from gateway.api.schemas import ONE_OR_MORE, RepeatableFilter, Text, values_of
from onehall.contracts.typed import LONGEST_COPY

Word = Annotated[Text | None, Query(max_length=64)]
Day = Annotated[
    Annotated[Text, WithJsonSchema({"type": "string", "format": "date", "maxLength": 20})] | None,
    Query(description="a date of filing, `2026-11-24`, which is included"),
]

_STATUS = (
    "a status, `approved`, `refused`, `automatic` (approved automatically), or `open` or `ended` for all such cases;"
    " if repeated, any of them matches"
)
_DUE = "the `due.state` of the case: `running`, `due_soon`, `overdue`, `escalated`, `stopped` or `none`"
_Q = (
    "finds names of items, the beginning or the last digits of case numbers, whole numbers that other systems have for"
    " a case, and for staff internal notes, but never personal data"
)


def _tidy(q: str | None) -> str | None:
    return (q or "").replace("\x00", "").strip() or None


class CaseFilters(dict[str, Any]):
    """The filters that a request's query contains: name and value. The value is a tuple if the filter may have
    several."""

    @property
    def address(self) -> str:
        """The query string of the list's URL with these filters."""
        return urlencode(self, doseq=True)


async def read_filters(
    q: Annotated[
        Annotated[str, WithJsonSchema({"type": "string", "maxLength": LONGEST_COPY})] | None,
        Query(description=_Q),
        AfterValidator(_tidy),
    ] = None,
    status: Annotated[list[Text] | None, Query(max_length=20, description=_STATUS), ONE_OR_MORE] = None,
    item: RepeatableFilter = None,
    department: RepeatableFilter = None,
    region: Word = None,
    channel: Word = None,
    handler: Annotated[
        Text | None,
        Query(
            max_length=64,
            description="the department that handles the case now; with your own, you also get cases that were passed"
            " to you",
        ),
    ] = None,
    assigned: Annotated[
        Text | None,
        Query(max_length=64, description="for staff and departments' case systems: `me`, `nobody`, `colleague`"),
    ] = None,
    due: Annotated[Text | None, Query(max_length=64, description=_DUE)] = None,
    since: Annotated[Day, Query(alias="from")] = None,
    until: Day = None,
    reference: Annotated[
        Text | None,
        Query(
            max_length=100,
            description="the number that a department's system or a partner has for the case. Partners must give it",
        ),
    ] = None,
    found: Annotated[
        Text | None,
        Query(max_length=300, description="for officers: what went wrong with these cases, as `/work/mend` names it"),
    ] = None,
    sort: Annotated[
        Text | None,
        Query(
            max_length=64, description="`filed` (the newest first) or `limit` (open cases, those due first at the top)"
        ),
    ] = None,
) -> CaseFilters:
    values = {
        "q": q,
        "status": values_of(status),
        "item": values_of(item),
        "department": values_of(department),
        "region": region,
        "channel": channel,
        "handler": handler,
        "assigned": assigned,
        "due": due,
        "from": since,
        "until": until,
        "sort": sort,
        "reference": reference,
        "found": found,
    }
    return CaseFilters({name: value for name, value in values.items() if value})


CaseFilterParams = Annotated[CaseFilters, Depends(read_filters)]
