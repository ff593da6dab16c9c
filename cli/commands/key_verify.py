"""The command `onehall key verify`. It checks the operator's separate copy of the encryption keys."""

from __future__ import annotations

import os
from pathlib import Path

import click

from chassis.crypto.key_ids import SERVICES, describe, find_configured
from chassis.keys import store
from cli.common.key_copies import require_in_copy, save_verified
from cli.common.settings_and_databases import database_of


@click.command()
@click.argument("copy", type=click.Path(exists=True, dir_okay=False, allow_dash=True, path_type=Path))
def verify(copy: Path) -> None:
    """Check that your separate copy of the encryption keys is complete.

    COPY is a text file that has the keys, in any layout, or - for standard input. Fetch it from where you keep it for
    the day when this machine is gone: forms, free text and files cannot be read without these keys.
    """
    known = []
    for service in SERVICES:
        with database_of(service).transaction() as session:
            known += store.list_keys(session)
    wanted = store.select_to_keep(known) | find_configured(os.environ)
    if not wanted:
        raise click.ClickException("no key is known: run this with the platform's settings")
    require_in_copy(wanted, copy)
    save_verified(wanted)
    click.echo(f"This copy has all keys: {describe(wanted)}.")
    click.echo("`onehall doctor` says whether anything is left to do.")
