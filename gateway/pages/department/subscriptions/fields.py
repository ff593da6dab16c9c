"""What the forms of subscriptions share: a typed day, and the words for a refusal."""

from __future__ import annotations

from datetime import date, datetime, time
from typing import Final

from gateway.web.page import Page
from gateway.web.problems import describe_error, detail_of, extensions_of, problem_of
from onehall.contracts.errors import InvalidInput, ServiceError

HOME: Final = "/department/"


def subscription_url(name: str) -> str:
    return f"/department/subscriptions/{name}"


def read_day_start(page: Page, typed: str, pointer: str) -> str:
    """Return the first moment of a typed day in the city, as the service takes it."""
    try:
        day = date.fromisoformat(typed)
    except ValueError:
        raise InvalidInput([{"pointer": pointer, "rule": "subscriptionDay", "value": None}]) from None
    # in the distant past, time zones have offsets with seconds, which RFC 3339 lacks
    return datetime.combine(max(day, date(2000, 1, 1)), time(), page.state.zone).isoformat()


def describe_refusal(page: Page, error: ServiceError) -> str:
    if isinstance(error, InvalidInput):
        return describe_error(error.faults[0], page.translate)
    return detail_of(problem_of(error), page.translate, extensions_of(error, page.translate))
