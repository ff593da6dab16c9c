"""Creates the platform's RabbitMQ accounts and permissions: `python -m chassis.broker_definitions show|apply`. It is
idempotent.

`show` prints a definitions file for `rabbitmqctl import_definitions`; `apply` gives it to the broker over
`ONEHALL_BROKER_MANAGEMENT_URL`, whose account must be an administrator's. The passwords come from the environment,
`ONEHALL_<ACCOUNT>_BROKER_PASSWORD` (`ONEHALL_RELAY_CASES_BROKER_PASSWORD`); the file holds their hashes.
`apply --wait` waits up to five minutes for a broker that is starting.
"""

from __future__ import annotations

import base64
import hashlib
import json
import os
import sys
from collections.abc import Iterable, Mapping
from typing import Any

import httpx2

from chassis.messaging import management_api
from chassis.util import startup_wait
from chassis.util.startup_wait import ServerUnavailable
from onehall.contracts.broker_accounts import Account, accounts

_MANAGEMENT = "ONEHALL_BROKER_MANAGEMENT_URL"
_VHOST = "ONEHALL_BROKER_VHOST"
_TIMEOUT_SECONDS = 30.0


_LIMITS = {"max-connections": 2_000}
"""The limit for connections to the broker. It is more than the platform and all clients need, and less than a node with
1 GB of memory can carry."""


def password_name(account: str) -> str:
    return f"ONEHALL_{account.upper().replace('-', '_')}_BROKER_PASSWORD"


def definitions(passwords: Mapping[str, str], broker_accounts: Iterable[Account], vhost: str = "/") -> dict[str, Any]:
    """Return the content of a definitions file for RabbitMQ. `passwords` has the password of each account.

    The file has the accounts, a limit, and the exchanges that permissions need, but no guest user. The processes
    declare everything else.
    """
    broker_accounts = tuple(broker_accounts)
    return {
        "vhosts": [{"name": vhost}],
        "parameters": [{"vhost": vhost, "component": "vhost-limits", "name": "limits", "value": _LIMITS}],
        "users": [_user(account, passwords[account.name]) for account in broker_accounts],
        "exchanges": [
            {"name": name, "vhost": vhost, "type": "topic", "durable": True, "auto_delete": False}
            | {"internal": False, "arguments": {}}
            for name in sorted({topic.exchange for account in broker_accounts for topic in account.topics})
        ],
        "permissions": [
            {"user": account.name, "vhost": vhost}
            | {"configure": account.configure, "write": account.write, "read": account.read}
            for account in broker_accounts
        ],
        "topic_permissions": [
            {"user": account.name, "vhost": vhost, "exchange": topic.exchange, "write": topic.write, "read": topic.read}
            for account in broker_accounts
            for topic in account.topics
        ],
    }


def _user(account: Account, password: str) -> dict[str, Any]:
    # base64 of a salt of 4 bytes and SHA-256 over salt and password. The password is random already, so a salt made
    # from the name keeps the file the same each time
    salt = hashlib.sha256(account.name.encode()).digest()[:4]
    digest = base64.b64encode(salt + hashlib.sha256(salt + password.encode()).digest()).decode()
    hashed = {"password_hash": digest, "hashing_algorithm": "rabbit_password_hashing_sha256"}
    return {"name": account.name, **hashed, "tags": list(account.tags)}


def apply(url: str, content: dict[str, Any]) -> None:
    """Send the definitions to the broker. Existing accounts get these passwords and permissions. Accounts that are not
    in `content` stay as they are. Raise `ServerUnavailable`."""
    try:
        with management_api.client(url, _TIMEOUT_SECONDS) as client:
            client.post("/api/definitions", json=content).raise_for_status()
    except httpx2.HTTPStatusError as error:
        status = error.response.status_code
        if error.response.is_server_error:
            raise ServerUnavailable(f"the broker's management responds with {status}") from error
        sys.exit(f"the broker refuses its accounts with {status}: is {_MANAGEMENT} an administrator's?")
    except httpx2.HTTPError as error:
        raise ServerUnavailable(f"the broker's management does not answer ({error!r})") from error


def main() -> None:
    arguments = sys.argv[1:]
    if arguments not in (["show"], ["apply"], ["apply", startup_wait.OPTION]):
        sys.exit("usage: python -m chassis.broker_definitions show|apply [--wait]")
    names = {account.name: password_name(account.name) for account in accounts()}
    needed = [*names.values(), *([_MANAGEMENT] if arguments[0] == "apply" else [])]
    if missing := [name for name in needed if not os.environ.get(name)]:
        sys.exit(f"settings: {', '.join(missing)}: Field required")
    passwords = {account: os.environ[name] for account, name in names.items()}
    content = definitions(passwords, accounts(), os.environ.get(_VHOST, "/"))
    if arguments[0] == "show":
        json.dump(content, sys.stdout, indent=2)
        return
    max_seconds = startup_wait.MAX_SECONDS if startup_wait.OPTION in arguments else 0
    try:
        startup_wait.retry_while_unavailable(lambda: apply(os.environ[_MANAGEMENT], content), max_seconds)
    except ServerUnavailable as error:
        sys.exit(str(error))


if __name__ == "__main__":
    main()
