"""Reads the district that a person has named."""

from __future__ import annotations

from typing import Final

from gateway import city
from gateway.assistants.tool_call import ToolCall, ToolError
from gateway.web.district import is_region_code
from gateway.web.search_params import matches
from onehall.contracts.regions import nearest

_MAX_SUGGESTED: Final = 30


def read_district(call: ToolCall, given: str) -> str:
    """Return the code of a district that is given by its code or name, or an empty string if none is given."""
    if not given or _is_code_within_city(given):
        return given
    regions = city.current().open_regions
    named = [region for region in regions if given in region["name"].values()]
    named = named or [region for region in regions if matches(given, *region["name"].values())]
    if len(named) == 1:
        return named[0]["code"]
    # shorter codes first, so that a city's townships do not crowd out its districts
    suggested = sorted(named or regions, key=lambda region: len(region["code"]))[:_MAX_SUGGESTED]
    listed = ", ".join(f"{call.translate.pick(region['name'])} ({region['code']})" for region in suggested)
    raise ToolError(call.translate("assistant.which-district", districts=listed))


def _is_code_within_city(given: str) -> bool:
    """A model may invent a code. Until the city is known, no code can be refused."""
    if not is_region_code(given):
        return False
    current = city.current()
    codes = [region["code"] for region in current.directory["regions"]]
    return not current.is_known or nearest(codes, given) is not None
