"""Least-privilege check for `onehall doctor`: finds accounts of the platform that have more permissions at
the message broker than they need. The broker shows permissions to administrators only, and no other process of ours is
one."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from contextlib import closing
from typing import Any

import httpx2

from chassis.config import hardening_checks
from chassis.observability import statusz
from onehall.contracts.broker_accounts import NOTHING, Account, accounts
from services.identity.broker.management import Management

Rows = Sequence[Mapping[str, Any]]


def check_permissions(url: str, vhost: str) -> None:
    """Read the permissions from the management plugin at `url`, and publish the result at `/statusz`."""
    try:
        with closing(Management(url, vhost)) as management:
            found = find_excess_permissions(*management.permissions(), vhost)
    except httpx2.HTTPError, ValueError, KeyError:
        # the command then says that it could not see them
        statusz.remove_entry(hardening_checks.BROKER_RIGHTS)
    else:
        statusz.add_entry(hardening_checks.BROKER_RIGHTS, lambda: found)


def find_excess_permissions(users: Rows, permissions: Rows, topics: Rows, vhost: str) -> dict[str, list[str]]:
    """Map each of our accounts that the broker has to the kinds of permissions in which it exceeds its definition."""
    tags = {user["name"]: user["tags"] for user in users}
    found = {}
    for account in accounts():
        if account.name in tags:
            granted, keys = ([row for row in rows if row["user"] == account.name] for rows in (permissions, topics))
            found[account.name] = sorted(set(_surplus(account, tags[account.name], granted, keys, vhost)))
    return found


def _surplus(account: Account, tags: Sequence[str], permissions: Rows, topics: Rows, vhost: str) -> Iterator[str]:
    if set(tags) - set(account.tags):
        yield "tags"
    for row in permissions:
        if row["vhost"] != vhost:
            yield "vhosts"
        else:
            yield from (right for right in ("configure", "write", "read") if _differs(row, account, right))
    keys = {row["exchange"]: row for row in topics if row["vhost"] == vhost}
    for topic in account.topics:
        # an exchange without a permission allows every key
        row = keys.get(topic.exchange, {"write": ".*", "read": ".*"})
        if any(_differs(row, topic, right) for right in ("write", "read")):
            yield "topics"


def _differs(row: Mapping[str, Any], ours: object, right: str) -> bool:
    """Whether a permission may allow more than ours. Two patterns are compared as texts, not by what they match."""
    needed = getattr(ours, right)
    return needed != ".*" and row[right] not in (needed, NOTHING, "")
