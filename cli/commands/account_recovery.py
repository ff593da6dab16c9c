"""The command `onehall user recover`: a password reset by an operator, for people who cannot recover their account
themselves."""

from __future__ import annotations

import click

from cli.common.identity_context import identity_call, user_name_of
from cli.common.settings_and_databases import operator_settings
from services.identity.people.staff.commands import begin_by_operator


@click.command()
@click.argument("username")
@click.option("--lost-factors", is_flag=True, help="Also remove the second factors, because they are lost.")
def recover(username: str, *, lost_factors: bool) -> None:
    """Print a link with which USERNAME can set a new password. It works once, within one hour.

    This is for staff, who cannot recover their account with an email address or phone number. Make sure that you know
    who is asking you. All email addresses and phone numbers of the account get a message, and the owner can stop this.
    All sessions and tokens of the account end when the new password is set.
    """
    with identity_call().transaction() as tx:
        code = begin_by_operator(tx, user_name_of(tx.session, username), loses_factors=lost_factors)
    click.echo(f"{operator_settings().base_url}/recover/link/{code}")
