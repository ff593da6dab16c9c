"""Waits for changes of the catalogue. Each replica loads it by itself, and any of them may get the next RPC."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

import httpx2

from cli.local.platform import Platform
from tests.support.servers.processes import wait_until


def wait_for_item(platform: Platform, code: str, *, online: bool = True) -> None:
    """Wait until the item can be filed at every replica of `cases`, or at none."""
    replicas = [each.environment for each in platform.programs if each.process == "cases"]
    wait_until("every replica knows the change", lambda: all(_is_online(each, code) == online for each in replicas))


def wait_for_publication(platform: Platform, code: str) -> None:
    """Wait until every replica of `cases` has the item, also if it cannot be filed here."""
    replicas = [each.environment for each in platform.programs if each.process == "cases"]
    wait_until("every replica has the item", lambda: all(_find_item(each, code) for each in replicas))


def _is_online(replica: Mapping[str, str], code: str) -> bool:
    item = _find_item(replica, code)
    return item is not None and bool(item["online"])


def _find_item(replica: Mapping[str, str], code: str) -> dict[str, Any] | None:
    response = httpx2.post(
        f"http://127.0.0.1:{replica['ONEHALL_HTTP_PORT']}/rpc/get_item",
        json={"args": [code], "kwargs": {}},
        headers={"Authorization": f"Bearer {replica['ONEHALL_RPC_SECRET']}"},
    )
    reply = response.raise_for_status().json()
    return reply["result"] if reply["error"] is None else None
