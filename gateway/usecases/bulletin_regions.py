"""Names the region for which a bulletin is meant, so that nobody takes another district's news for their own."""

from __future__ import annotations

from typing import Any

from gateway import city


def with_region_name(bulletin: dict[str, Any]) -> dict[str, Any]:
    """Add `region_name`. It is None for a bulletin for all regions, and the code if the directory has no name."""
    code = bulletin["region"]
    if code is None:
        return bulletin | {"region_name": None}
    return bulletin | {"region_name": city.current().region_name(code) or {"zh-Hans": code}}


def with_region_names(found: dict[str, Any]) -> dict[str, Any]:
    return found | {"items": [with_region_name(bulletin) for bulletin in found["items"]]}
