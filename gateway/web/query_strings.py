"""Validates a whole query string at once, for the pages that people open most.

FastAPI inspects each parameter of a route at every request, also if the URL has none.
"""

from __future__ import annotations

from collections.abc import Mapping

from fastapi.exceptions import RequestValidationError
from pydantic import TypeAdapter, ValidationError


def validate_query[Query](validator: TypeAdapter[Query], values: Mapping[str, object]) -> Query:
    """Raise the same error as FastAPI does for an invalid parameter."""
    try:
        return validator.validate_python(dict(values))
    except ValidationError as error:
        faults = [{**fault, "loc": ("query", *fault["loc"])} for fault in error.errors()]
        raise RequestValidationError(faults) from None
