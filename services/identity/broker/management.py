"""Client for RabbitMQ's management API: lists and closes the connections of clients to the message broker."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import UTC, datetime
from typing import Any
from urllib.parse import quote

import httpx2

from chassis.messaging import management_api

_TIMEOUT_SECONDS = 5.0


@dataclass(frozen=True, slots=True)
class Connection:
    """An open connection of a client to the message broker. If the client has authenticated with a token, `user` is its
    client id."""

    name: str
    user: str
    connected_at: datetime


@dataclass(frozen=True, slots=True)
class Consumer:
    """A consumer at the message broker, which gets the messages of a queue for a client. The three fields together
    identify it."""

    connection: str
    channel: int
    tag: str


class Management:
    """Calls the management plugin of the message broker at `url`, which has the form
    `http[s]://user:password@host:port`. The methods raise `httpx2.HTTPError`."""

    def __init__(self, url: str, vhost: str) -> None:
        self._vhost = quote(vhost, safe="")
        self._client = management_api.client(url, _TIMEOUT_SECONDS)

    def connections(self) -> list[Connection]:
        """Return all open connections to the message broker, including those of the platform. Connections that are
        still being opened have no user yet and are left out."""
        rows = self._get(f"vhosts/{self._vhost}/connections", ("name", "user", "connected_at"))
        return [
            Connection(row["name"], row["user"], datetime.fromtimestamp(row["connected_at"] / 1000, UTC))
            for row in rows
            if {"name", "user", "connected_at"} <= row.keys()
        ]

    def consumers(self) -> list[Consumer]:
        columns = ("channel_details.connection_name", "channel_details.number", "consumer_tag")
        rows = self._get(f"consumers/{self._vhost}", columns)
        # if a consumer's channel has just closed, the plugin returns an empty list instead of its details
        found = [(row["channel_details"], row["consumer_tag"]) for row in rows if row.get("channel_details")]
        return [Consumer(details["connection_name"], details["number"], tag) for details, tag in found]

    def permissions(self) -> tuple[list[dict[str, Any]], list[dict[str, Any]], list[dict[str, Any]]]:
        """Return the broker's accounts with their tags, their permissions, and their permissions for routing keys."""
        return (
            self._get("users", ("name", "tags")),
            self._get("permissions", ("user", "vhost", "configure", "write", "read")),
            self._get("topic-permissions", ("user", "vhost", "exchange", "write", "read")),
        )

    def close_connection(self, connection: str, reason: str) -> None:
        """Close this connection to the message broker, if it is still open. The client receives the reason."""
        response = self._client.delete(f"/api/connections/{quote(connection, safe='')}", headers={"X-Reason": reason})
        if response.status_code != httpx2.codes.NOT_FOUND:
            response.raise_for_status()

    def close(self) -> None:
        self._client.close()

    def _get(self, what: str, columns: Iterable[str]) -> list[dict[str, Any]]:
        response = self._client.get(f"/api/{what}", params={"columns": ",".join(columns)}).raise_for_status()
        rows: list[dict[str, Any]] = response.json()
        return rows
