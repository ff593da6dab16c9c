"""The headers and query parameters that the routes of cases share."""

from __future__ import annotations

from typing import Annotated

from fastapi import Header, Query

from gateway.api.schemas import Code, Text
from onehall.contracts.access import STAFF_PURPOSES

IdempotencyKey = Annotated[
    Text | None,
    Header(
        min_length=1,
        max_length=255,
        description="repeated calls with the same key file one case and return it each time",
    ),
]
IfMatch = Annotated[
    Text | None,
    Header(
        max_length=500,
        description="the `ETag` of the case as you read it; if the case has changed since, the response is 412. Acts of"
        " an applicant are only refused for changes that they are about",
    ),
]
Purpose = Annotated[
    Code | None,
    Query(description=f"why staff read the data, for the citizen's access log: {', '.join(STAFF_PURPOSES)}"),
]
