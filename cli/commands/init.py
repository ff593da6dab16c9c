"""The command `onehall init`. It prepares a new platform for its first operator."""

from __future__ import annotations

import click

from cli.commands.clients import save_platform_clients
from cli.common.identity_context import identity_call
from cli.common.settings_and_databases import operator_settings
from services.identity.people.initial_setup import commands


@click.command()
def init() -> None:
    """Prepare a new platform, and invite its first operator.

    This prints a link, which works once, for 24 hours. Whoever opens it chooses a user name and a password, and gets a
    checklist of what comes next. If you run this again, you get a new link, and the earlier one stops working. There is
    no link if the platform has an operator. The platform's own clients are created or updated, as by `onehall client
    platform`.
    """
    settings = operator_settings()
    if settings.web_client_secret is None:
        raise click.ClickException(
            "ONEHALL_WEB_CLIENT_SECRET is missing: without it, nobody can sign in on the pages."
            " If a local platform has a folder of its own, export ONEHALL_STATE in this terminal, too"
        )
    save_platform_clients()
    with identity_call().transaction() as tx:
        code = commands.issue_link(tx)
    if code is None:
        advice = "`onehall user list --role operator` names them, and `onehall user recover NAME` resets a password"
        click.echo(f"The platform has an operator already: {advice}.", err=True)
        return
    # only the link goes to the standard output, for scripts
    click.echo(f"This link creates the first operator. It works once, for {commands.LINK_HOURS} hours:", err=True)
    click.echo(f"{settings.base_url}/first-operator/{code}")
