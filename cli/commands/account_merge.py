"""The command `onehall user join`. It merges accounts, for people who got a second account from an external login."""

from __future__ import annotations

import click

from cli.common.identity_context import identity_call, user_name_of
from onehall.contracts.errors import InvalidInput
from services.identity.people.persons.operator_merge import merge_accounts, require_mergeable

_REASONS = {
    "same": "both names mean the same account",
    "disabled": "one of the accounts is disabled: enable it first",
    "unlinked": "the first account has no external login: name the one that the login has made first",
    "administrator": "operators and auditors cannot sign in with an external login, so they keep a separate account",
    "ward": "one of the accounts has a guardian",
    "other-number": "the accounts have different confirmed ID numbers, so they belong to two people",
    "other-name": "the accounts have different names: if they belong to one person, add --other-name",
}


@click.command()
@click.argument("former")
@click.argument("username")
@click.option("--other-name", is_flag=True, help="Join them although their names differ.")
@click.option("--yes", is_flag=True, help="Do not ask.")
def join(former: str, username: str, *, other_name: bool, yes: bool) -> None:
    """Join the account FORMER, which an external login has made, to USERNAME. This cannot be undone.

    Make sure that both belong to one person: the external login opens USERNAME from now on. Cases, mandates and the
    confirmed ID number move there, and the owner is notified. FORMER is closed with its password, factors, addresses
    and roles. Roles from an office come back at the next sign-in there.
    """
    try:
        with identity_call().transaction() as tx:
            names = user_name_of(tx.session, former), user_name_of(tx.session, username)
            ended, remaining = require_mergeable(tx, *names, other_name=other_name)
        if not yes:
            question = f"Close {ended.username} ({ended.name}), and give its cases and logins to {remaining.username}"
            click.confirm(f"{question} ({remaining.name})?", abort=True)
        with identity_call().transaction() as tx:
            merge_accounts(tx, *names, other_name=other_name)
    except InvalidInput as error:
        raise click.UsageError(_REASONS[error.faults[0]["value"]]) from None
    click.echo(f"{ended.username} is joined to {remaining.username}")
    if lost := [role for role in ended.roles if role not in remaining.roles]:
        click.echo(f"these roles have ended, unless an office gives them at the next sign-in: {', '.join(lost)}")
