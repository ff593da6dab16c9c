"""The command `onehall user`. It manages the accounts of citizens and staff. Every change is recorded in the access log
(audit log), which `onehall audit` shows."""

from __future__ import annotations

import dataclasses
import json
import sys
from codecs import BOM_UTF16_BE, BOM_UTF16_LE

import click

from cli.commands.account_merge import join
from cli.commands.account_recovery import recover
from cli.commands.staff_invitations import invite, link_of, print_invitations
from cli.common import existence_checks
from cli.common.directory_warnings import warn_of_unlisted
from cli.common.identity_context import identity_call, user_name_of
from cli.common.settings_and_databases import identity_database, operator_settings
from cli.common.suggestions import Choice
from cli.common.tables import (
    Column,
    Record,
    print_list,
    with_json_lines,
)
from onehall.contracts.actors import STAFF_ROLES
from onehall.contracts.encodings import decode_setting
from services.identity.core import account_creation
from services.identity.core.accounts.domain import Account
from services.identity.core.accounts.roles import Post
from services.identity.core.identifiers.domain import Particulars
from services.identity.people.staff import commands as staff
from services.identity.people.staff import onboarding, queries, sign_in_diagnosis

_ROLE = Choice(STAFF_ROLES)


@click.group()
def user() -> None:
    """Accounts of citizens and staff."""


user.add_command(recover)
user.add_command(join)
user.add_command(invite)
user.add_command(print_invitations)


@user.command()
@click.argument("username")
@click.option(
    "--password-stdin", is_flag=True, help="Read the password from standard input. Without it, you are asked."
)
@click.option("--invite", "is_invited", is_flag=True, help="For staff: no password, but an invitation to choose one.")
@click.option("--name", help="The name that pages show. Without it, the user name.")
@click.option("--email", help="The email address. On a local platform, or with --invite, you can leave it out.")
@click.option("--role", "roles", type=_ROLE, multiple=True, help="May be repeated. Without it, a citizen.")
@click.option("--department", help="The department that the person works for.")
@click.option("--hall", help="The hall where the person works. Officers of a hall see the cases of its region.")
@click.option("--region", help="For a leader: the six digits of the city or district whose report they read.")
def add(
    username: str,
    password_stdin: bool,
    is_invited: bool,
    name: str | None,
    email: str | None,
    roles: tuple[str, ...],
    department: str | None,
    hall: str | None,
    region: str | None,
) -> None:
    """Register the account USERNAME and print it as JSON."""
    if is_invited and password_stdin:
        raise click.UsageError("somebody who is invited chooses their own password: leave out --password-stdin")
    warn_of_unlisted([department], [hall], regions=[region])
    if is_invited:
        form = {"username": username, "name": name or username, "email": email, "roles": roles}
        new = onboarding.require_new_member(form | {"department": department, "hall": hall, "region": region})
        invited = {"email": new.particulars.email, "invitation": link_of(onboarding.open_account(identity_call(), new))}
        click.echo(json.dumps(dataclasses.asdict(new.account) | invited, ensure_ascii=False, indent=2))
        return
    if not email and operator_settings().environment == "production":
        raise click.UsageError("--email is missing")
    password = _read_password() if password_stdin else _ask_password()
    account = Account("", username, name or username, roles=roles, department=department, hall=hall, region=region)
    particulars = Particulars(email=email or f"{username}@example.org")
    post = Post(roles, department, hall, region)
    registered = account_creation.register_account(
        *(identity_call(), account, particulars, password),
        confirm=lambda tx, subject: staff.record_added(tx, {subject: post}),
    )
    shown = dataclasses.asdict(registered) | {"email": particulars.email}
    click.echo(json.dumps(shown, ensure_ascii=False, indent=2))


def _read_password() -> str:
    """Read one line from standard input and return it as the password. Nothing after it is read, because the process
    that writes may keep the pipe open, or send the next password in it."""
    written = sys.stdin.buffer.readline()
    if written.startswith((BOM_UTF16_LE, BOM_UTF16_BE)):
        # PowerShell writes UTF-16. There `readline` stops in the middle of a character, because the end of a line has
        # two bytes, so read the rest, too
        written += sys.stdin.buffer.read()
    try:
        return decode_setting(written).partition("\n")[0].rstrip("\r")
    except UnicodeDecodeError:
        raise click.UsageError("the password cannot be read: save it as UTF-8") from None


def _ask_password() -> str:
    try:
        password: str = click.prompt("Password", hide_input=True, confirmation_prompt=True, err=True)
    except click.Abort:
        if sys.stdin.isatty():
            raise
        raise click.UsageError("no terminal to ask for the password: give it with --password-stdin") from None
    return password


def _describe_state(member: Record) -> str:
    if member["disabled_at"]:
        return "disabled"
    if member["paused_roles"]:
        return f"paused: {', '.join(member['paused_roles'])}"
    return "invited" if member["is_invited"] else "active"


_COLUMNS = (
    Column("USER NAME", "username"),
    Column("NAME", "name", wraps=True),
    Column("ROLES", "roles", wraps=True),
    Column("DEPARTMENT", "department"),
    Column("HALL", "hall", is_optional=True),
    Column("REGION", "region", is_optional=True),
    Column("STATE", _describe_state, wraps=True),
)


@user.command("list")
@click.option("--role", type=_ROLE, help="Only accounts with this role.")
@click.option("--department", help="Only accounts of this department.")
@with_json_lines
def list_(role: str | None, department: str | None, as_json: bool) -> None:
    """List staff accounts and disabled accounts.

    They are sorted by user name. A pipe gets JSON lines.
    """
    with identity_database().transaction() as session:
        if department:
            existence_checks.require_department(session, department)
        members = queries.list_members(session, role=role, department=department)
        print_list(members, _COLUMNS, as_json=as_json, empty="No account matches.")


@user.command()
@click.argument("username")
def show(username: str) -> None:
    """Print the account USERNAME as JSON.

    It has roles, sessions, the last sign-in, and why the person may be unable to sign in. `sign_in` shows locks and
    when they end, second factors, and unfinished recoveries. It also says which kinds of details are confirmed, such as
    a phone number, but never shows them. Citizens see in their access log that you viewed it.
    """
    knows_locks = operator_settings().cookie_key is not None
    with identity_call().transaction() as tx:
        shown = queries.show(tx, user_name_of(tx.session, username))
        shown["sign_in"] = sign_in_diagnosis.explain(tx, shown["subject"], knows_locks=knows_locks)
    click.echo(json.dumps(shown, ensure_ascii=False, indent=2))


@user.command()
@click.argument("username")
@click.option("--role", "roles", type=_ROLE, multiple=True, help="May be repeated.")
@click.option("--department", help="The department. If it is another one than before, the old roles end.")
@click.option("--hall", help="The hall where the person works. Officers of a hall see the cases of its region.")
@click.option("--region", help="For a leader: the six digits of the city or district whose report they read.")
def grant(username: str, roles: tuple[str, ...], department: str | None, hall: str | None, region: str | None) -> None:
    """Give USERNAME one more role, or another department, hall or region.

    The next token has the change. If the person moves to another department, all old roles, sessions and tokens end at
    once. Operators, auditors and leaders cannot have another role. `--hall -` removes the hall.
    """
    warn_of_unlisted([department], [hall], regions=[region])
    with identity_call().transaction() as tx:
        name = user_name_of(tx.session, username)
        post = staff.grant(tx, name, roles, department=department, hall=hall, region=region)
    _print_post(username, post)


@user.command()
@click.argument("username")
@click.option("--role", "roles", type=_ROLE, multiple=True, help="May be repeated. Without it, all roles.")
def revoke(username: str, roles: tuple[str, ...]) -> None:
    """Remove roles from USERNAME.

    Pages and tokens lose them within two seconds. If you remove the last role, all sessions and tokens end, and the
    account becomes a citizen's.
    """
    with identity_call().transaction() as tx:
        post = staff.revoke(tx, user_name_of(tx.session, username), roles)
    _print_post(username, post)


@user.command()
@click.argument("username")
def disable(username: str) -> None:
    """Block the account USERNAME. Whoever tries to sign in is told that the password is wrong.

    Its sessions and tokens end within two seconds.
    """
    with identity_call().transaction() as tx:
        staff.disable(tx, user_name_of(tx.session, username))
    click.echo(f"{username} is disabled")


@user.command()
@click.argument("username")
def enable(username: str) -> None:
    """Let USERNAME sign in again, with the same roles as before."""
    with identity_call().transaction() as tx:
        staff.enable(tx, user_name_of(tx.session, username))
    click.echo(f"{username} is enabled")


@user.command()
@click.argument("username")
def resume(username: str) -> None:
    """Lift the pause of the roles of USERNAME.

    Roles pause when the external login from which they come refuses the person's token, until the next sign-in there.
    Do this only if you know that the person still works there: until that sign-in, nobody notices if they leave.
    """
    with identity_call().transaction() as tx:
        was_paused = staff.resume(tx, user_name_of(tx.session, username))
    resumed = f"the roles of {username} count again. Until their next external sign-in, nobody notices if they leave"
    click.echo(resumed if was_paused else f"no role of {username} is paused")


@user.command("reset-factors")
@click.argument("username")
def reset_factors(username: str) -> None:
    """Remove the second factors of USERNAME, who lost them.

    Do this only for a person whom you have met. Sessions and tokens end, and the owner is notified. Staff have to set
    up a new second factor at the next sign-in.
    """
    with identity_call().transaction() as tx:
        staff.reset_factors(tx, user_name_of(tx.session, username))
    click.echo(f"the second factors of {username} are removed")


def _print_post(username: str, post: Post) -> None:
    units = {"department": post.department, "hall": post.hall, "region": post.region}
    where = "".join(f", {kind} {name}" for kind, name in units.items() if name)
    click.echo(f"{username}: {', '.join(post.roles) or 'no role'}{where}")
