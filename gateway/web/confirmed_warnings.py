"""Carries a service's warnings through a confirmation page, so that its button confirms only those that it shows."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Final

from starlette.datastructures import FormData

from gateway.web.confirm_page import is_confirmed

FIELD: Final = "_confirmed"


def make_fields(warnings: Iterable[str]) -> list[tuple[str, str]]:
    return [(FIELD, warning) for warning in warnings]


def confirmed_in(posted: FormData) -> list[str]:
    """The other buttons of the page post its hidden fields, too, and confirm nothing."""
    if not is_confirmed(posted):
        return []
    return [str(warning) for warning in posted.getlist(FIELD)]
