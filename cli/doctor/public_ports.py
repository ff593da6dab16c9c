"""Checks that the public URL does not expose the processes' status and metrics endpoints."""

from __future__ import annotations

from typing import Final

import httpx2

from chassis.diagnostics.findings import Finding, State
from chassis.net.ca_bundle import authorities_for
from chassis.observability import statusz

_SECONDS: Final = 4.0


def check(base: str) -> Finding:
    try:
        exposed = [path for path in (statusz.PATH, "/metrics") if _is_served(base + path)]
    except httpx2.HTTPError:
        return Finding(State.NOTE, "ports-unseen", {"address": base}, next=f"curl -i {base}/metrics")
    if exposed:
        return Finding(State.WRONG, "ports-open", {"address": base, "paths": ", ".join(exposed)})
    return Finding(State.WELL, "ports-closed", {"address": base})


def _is_served(url: str) -> bool:
    response = httpx2.get(url, timeout=_SECONDS, trust_env=False, verify=authorities_for(url))
    return response.status_code == httpx2.codes.OK
