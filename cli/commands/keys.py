"""The command `onehall key`. It manages the keys that sign tokens, and groups the commands for the other keys."""

from __future__ import annotations

import json
from datetime import UTC, datetime
from typing import Any

import click

from cli.common.identity_context import (
    cipher,
    explaining_key_errors,
    note_change,
)
from cli.common.lazy_group import LazyGroup
from cli.common.settings_and_databases import identity_database
from cli.common.tables import (
    Column,
    print_table,
    time_column,
    wants_table,
)
from services.identity.oauth import signing_keys
from services.identity.oauth.signing_keys import StoredKey

_COLUMNS = (
    Column("KID", "kid"),
    Column("ALG", "alg"),
    Column("STATE", "state"),
    time_column("FROM", "signs_from"),
    time_column("UNTIL", "signs_until", is_optional=True),
    time_column("PUBLISHED UNTIL", "published_until", is_optional=True),
)


_LAZY = {
    "verify": "cli.commands.key_verify:verify",
    "reseal": "cli.commands.key_reseal:reseal",
}


@click.group(cls=LazyGroup, lazy=_LAZY)
def key() -> None:
    """The keys that sign tokens and encrypt data."""


@key.command("list")
@click.option("--json", "as_json", is_flag=True, help="Print one JSON array, for programs.")
def list_(as_json: bool) -> None:
    """List all published keys, and from when until when each one signs. A pipe gets JSON."""
    now = datetime.now(UTC)
    with identity_database().transaction() as session:
        stored = signing_keys.list_keys(session)
    shown = [_shown(each, stored, now) for each in stored if not signing_keys.is_expired(each, stored, now)]
    if wants_table(as_json):
        print_table(shown, _COLUMNS, empty="There are no keys yet. `identity` creates them when it starts.")
    else:
        click.echo(json.dumps(shown, indent=2))


def _shown(stored_key: StoredKey, stored: list[StoredKey], now: datetime) -> dict[str, Any]:
    retired_at = signing_keys.retired_at(stored_key, stored)
    state = "next" if stored_key.current_from > now else "current" if retired_at is None or retired_at > now else "old"
    return {
        "kid": stored_key.kid,
        "alg": stored_key.alg,
        "state": state,
        "signs_from": stored_key.current_from.isoformat(),
        "signs_until": retired_at.isoformat() if retired_at else None,
        "published_until": (retired_at + signing_keys.PUBLISHED_AFTER).isoformat() if retired_at else None,
    }


@key.command()
def rotate() -> None:
    """Publish a new key for each algorithm. It begins to sign after 15 minutes, when all clients know it.

    The old key stays published as long as anything that it signed is valid. No token is refused, and nobody has to sign
    in again. If you run this again before the new key signs, nothing changes.
    """
    now = datetime.now(UTC)
    with explaining_key_errors(), identity_database().transaction() as session:
        signing_keys.rotate(session, cipher("signing-keys"), now)
        waiting = [each for each in signing_keys.list_keys(session) if each.current_from > now]
    for each in waiting:
        click.echo(f"{each.alg} {each.kid} signs from {each.current_from.isoformat(timespec='seconds')}")


@key.command()
@click.argument("kid", metavar="KID")
def revoke(kid: str) -> None:
    """Revoke the key KID, because somebody else may have it.

    Everything that it signed becomes invalid. If it is the key that signs now, a new key replaces it at once. Gateways
    stop accepting the old key within five minutes.
    """
    with identity_database().transaction() as session:
        if not signing_keys.revoke(session, kid):
            raise click.ClickException(f"there is no such key: {kid}")
        note_change(session, "key", kid, "revoked")
    click.echo(f"{kid} is revoked")


@key.command()
def push() -> None:
    """Create the keys that sign Web Push notifications.

    They are printed as settings, and stored nowhere. If you change these keys, people have to turn on notices in their
    browsers again.
    """
    # imported here, because it loads the templates of notifications
    from services.notify.channels.web_push_request import new_key, public_key_of

    private = new_key()
    click.echo(f"ONEHALL_PUSH_PRIVATE_KEY={private}\nONEHALL_PUSH_PUBLIC_KEY={public_key_of(private)}")
