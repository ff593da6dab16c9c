"""The validation rules for an item that another site handles."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any

from chassis.config.demo_mode import is_demo
from chassis.domain.external_sites import MAX_URL_LENGTH, ExternalSite, find_url_problem
from services.cases.catalogue.errors import ItemError
from services.cases.catalogue.validation.error_messages import item_error, localize


def describe_url_problem(url: str) -> dict[str, str] | None:
    problem = find_url_problem(url, is_demo=is_demo())
    if problem is None:
        return None
    if problem == "length":
        return localize("external-length", limit=MAX_URL_LENGTH)
    return localize(f"external-{problem}")


def find_errors(description: Mapping[str, Any]) -> Iterator[tuple[str, dict[str, str]]]:
    site = ExternalSite.of(description)
    if site is None:
        return
    if message := describe_url_problem(site.url):
        yield "$.external.url", message
    if description.get("handling") == "counter":
        yield "$.handling", localize("external-counter")
    if "parts" in description:
        yield "$.external", localize("external-bundle")


def list_open_errors(description: Mapping[str, Any]) -> list[ItemError]:
    """This rule needs the item as it will be published. The others get every item as if it were open."""
    if description.get("online") and "external" in description:
        return [item_error(description["code"], "$.external", "external-open")]
    return []
