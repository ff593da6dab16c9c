"""The command `onehall upstream`. It manages upstreams: external identity providers with which people sign in here."""

from __future__ import annotations

import asyncio
import json
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from datetime import UTC, datetime
from typing import Any

import click

from cli.commands.staff_role_mapping import list_upstream_names, staff
from cli.common.identity_context import explaining_key_errors, identity_call, note_change
from cli.common.key_value_options import pairs
from cli.common.suggestions import Choice, suggesting
from cli.common.tables import (
    Column,
    Record,
    print_list,
    time_column,
    wants_table,
    with_json_lines,
)
from onehall.contracts.errors import NotFound
from services.identity.authentication.auth_factors import sign_in_methods
from services.identity.authentication.upstreams import commands, store, trial_sign_in
from services.identity.authentication.upstreams.base import HasHealthCheck, Kind, NotSignedIn, Options
from services.identity.authentication.upstreams.domain import PURPOSE
from services.identity.authentication.upstreams.http_client import TIMEOUT_SECONDS, open_client
from services.identity.authentication.upstreams.providers import openid
from services.identity.authentication.upstreams.providers.registry import KINDS
from services.identity.core.accounts.domain import LOCALES
from services.identity.people.staff import role_sync

_ADVICE = {
    "secret": "Compare our id and secret with those that are registered there.",
    "issuer": "Give the issuer exactly as it says, with or without the last slash.",
}
_COLUMNS = (
    Column("NAME", "name"),
    Column("KIND", "kind"),
    Column("LABEL", lambda upstream: upstream["label"]["zh-Hans"], wraps=True),
    Column("OPEN", "is_open"),
    Column("PEOPLE", "links"),
    time_column("ADDED", "added_at"),
)


@click.group()
def upstream() -> None:
    """External logins, such as the province's.

    People sign in here with the accounts that they have there.
    """


upstream.add_command(staff)


@upstream.command()
@click.argument("name")
@click.option("--kind", type=Choice(sorted(KINDS)), help="The default for a new upstream is openid.")
@click.option("--issuer", help="The address of an OpenID provider. The same as --set issuer=URL.")
@click.option("--label", multiple=True, callback=pairs, metavar="LANGUAGE=TEXT", help="Its name on the button.")
@click.option("--set", "given", multiple=True, callback=pairs, metavar="FIELD=VALUE", help="A setting of its kind.")
@click.option("--unset", multiple=True, metavar="FIELD", help="A setting that gets its default again.")
def add(
    name: str,
    kind: str | None,
    issuer: str | None,
    label: dict[str, str],
    given: dict[str, str],
    unset: tuple[str, ...],
) -> None:
    """Add the upstream NAME, or change it. The button of a new one is not shown yet.

    Give a --label for each language, and the settings that `onehall upstream kinds` lists. Write a secret to a file,
    and give --set client_secret=@FILE. The command checks that the upstream responds, and prints the URLs that you
    register there, and one at which you sign in and see what arrives.

    If NAME exists, labels and settings that you do not give stay as they are, and `changed` lists the others.
    """
    given = given | ({"issuer": issuer} if issuer else {})
    if "issuer" in given:
        given["issuer"] = _resolve_issuer(given["issuer"])
    with explaining_key_errors(), identity_call().transaction() as tx:
        known = store.get(tx.session, name)
        chosen = KINDS[kind or (known.kind if known else "openid")]
        with suggesting(lambda: chosen.options.model_fields, *given, *unset):
            proposal = commands.propose(tx, chosen, name, label, given, unset)
    _check(chosen, proposal.options)
    with explaining_key_errors(), identity_call().transaction() as tx:
        saved = commands.add_upstream(tx, chosen, name, label, given, unset)
        note_change(tx.session, "upstream", name, "added or changed")
    _print(_urls(name) | ({"changed": saved.changes} if known else {}))


def _resolve_issuer(url: str) -> str:
    async def resolve() -> str:
        async with open_client() as http, asyncio.timeout(TIMEOUT_SECONDS):
            return await openid.resolve_issuer(http, url)

    # this request has no secret that the response could quote
    with _explaining_upstream_errors(redact=str):
        return asyncio.run(resolve())


def _check(kind: Kind, options: Options) -> None:
    async def check() -> None:
        async with open_client() as http:
            opened = kind.open(options, http, lambda: datetime.now(UTC))
            if isinstance(opened, HasHealthCheck):
                async with asyncio.timeout(TIMEOUT_SECONDS):
                    await opened.health_check()

    with _explaining_upstream_errors(options.redact):
        asyncio.run(check())


@contextmanager
def _explaining_upstream_errors(redact: Callable[[str], str]) -> Iterator[None]:
    try:
        yield
    except NotSignedIn as error:
        parts = [f"it does not answer as it should: {error.word} ({error.reason})."]
        parts += [f"It said “{redact(error.detail)}”."] if error.detail else []
        raise click.ClickException(" ".join([*parts, _ADVICE.get(error.reason, "")])) from None
    except TimeoutError:
        raise click.ClickException(f"it did not answer within {TIMEOUT_SECONDS:.0f} seconds") from None


def _urls(name: str) -> dict[str, Any]:
    call = identity_call()
    base_url = call.configuration.base_url
    with explaining_key_errors():
        trial = trial_sign_in.make_link(call.keys, base_url, name, call.now)
    return {"callback": f"{base_url}/login/from/{name}", "signed_out": f"{base_url}/signed-out", "try": trial}


def _print(shown: dict[str, Any]) -> None:
    click.echo(json.dumps(shown, ensure_ascii=False, indent=2))


@upstream.command()
@click.argument("name")
def show(name: str) -> None:
    """Print the labels and settings of the upstream NAME as JSON, without its secrets."""
    with suggesting(list_upstream_names, name), explaining_key_errors(), identity_call().transaction() as tx:
        row = store.get(tx.session, name)
        if row is None:
            raise NotFound("upstream", name)
        options = commands.decrypt_options(tx.keys.cipher(PURPOSE), KINDS[row.kind], row)
    shown = {"name": name, "kind": row.kind, "label": row.label, "is_open": row.is_open}
    _print(shown | {"settings": commands.show_options(options)})


@upstream.command("try")
@click.argument("name")
def try_out(name: str) -> None:
    """Print a new URL at which you sign in to the upstream NAME, and see what arrives. It works for a day."""
    _count_locked_out(name)
    _print(_urls(name))


@upstream.command("open")
@click.argument("name")
def open_button(name: str) -> None:
    """Show the button of the upstream NAME on the sign-in page."""
    _set_open(name, is_open=True)
    click.echo(f"within half a minute, the sign-in page offers {name}")


@upstream.command()
@click.argument("name")
def close(name: str) -> None:
    """Hide the button of the upstream NAME, and let nobody sign in with it. People stay linked."""
    _set_open(name, is_open=False)
    click.echo(f"{name} is closed")
    if locked_out := _count_locked_out(name):
        click.echo(f"{locked_out} people can’t sign in now. They have to recover their accounts, or you open it again")


def _set_open(name: str, *, is_open: bool) -> None:
    with suggesting(list_upstream_names, name), identity_call().transaction() as tx:
        commands.set_open(tx, name, is_open=is_open)
        note_change(tx.session, "upstream", name, "opened" if is_open else "closed")


@upstream.command("list")
@with_json_lines
def list_upstreams(as_json: bool) -> None:
    """List all upstreams, and how many people are linked with each. A pipe gets JSON lines."""
    empty = "There are no external logins. `onehall upstream add` adds one."
    print_list(_load_upstreams(), _COLUMNS, as_json=as_json, empty=empty)


def _load_upstreams() -> Iterator[Record]:
    with identity_call().transaction() as tx:
        links = store.count_links(tx.session)
        for row in store.list_all(tx.session):
            shown: dict[str, Any] = {"name": row.name, "kind": row.kind, "label": row.label, "source": row.source}
            shown |= {"is_open": row.is_open, "links": links.get(row.name, 0), "added_at": row.added_at.isoformat()}
            yield shown


@upstream.command()
@click.argument("name")
@click.option("--yes", is_flag=True, help="Do not ask.")
@click.option("--keep-roles", is_flag=True, help="Let staff keep their roles, as if an operator had granted them.")
def remove(name: str, yes: bool, keep_roles: bool) -> None:
    """Remove the upstream NAME and all its links, and revoke the roles that it has given.

    People who sign in only with it must then recover their accounts. To hide the button, use `close`.
    """
    locked_out = _count_locked_out(name)
    with identity_call().transaction() as tx:
        listed = role_sync.list_staff(tx, name)
    for person in listed:
        paused = ", paused until `onehall user resume`" if keep_roles and person.is_refused else ""
        click.echo(
            f"{person.username} ({person.name}): {'keeps' if keep_roles else 'loses'} {', '.join(person.held)}{paused}"
        )
    if not yes:
        click.confirm(f"{locked_out} people can sign in only with {name}. Remove it?", abort=True)
    with identity_call().transaction() as tx:
        dismissed = [] if keep_roles else role_sync.dismiss_all(tx, name)
        commands.remove_upstream(tx, name)
        note_change(tx.session, "upstream", name, "removed")
    click.echo(f"{name} is removed" + (f", and {len(dismissed)} people have lost roles" if dismissed else ""))


@upstream.command()
@with_json_lines
def kinds(as_json: bool) -> None:
    """List the kinds of upstreams with their settings. A pipe gets JSON lines."""
    columns = (Column("SETTING", "setting"), Column("MEANING", _describe, wraps=True))
    for kind in KINDS.values():
        if wants_table(as_json):
            click.echo(f"--kind {kind.name}")
        print_list(_list_settings(kind), columns, as_json=as_json, empty="It has no settings.")
        if wants_table(as_json):
            click.echo()
    if wants_table(as_json):
        click.echo(f"Each needs a --label for {', '.join(LOCALES)}.")


def _describe(setting: Record) -> str:
    default = "required" if setting["is_required"] else f"default: {setting['default'] or 'none'}"
    return f"{setting['description']} ({default})"


def _list_settings(kind: Kind) -> Iterator[Record]:
    for name, field in kind.options.model_fields.items():
        yield {
            "kind": kind.name,
            "setting": name,
            "description": field.description,
            "is_required": field.is_required(),
            "default": None if field.is_required() or not field.default else str(field.default),
        }


def _count_locked_out(name: str) -> int:
    """Return how many people can sign in only with this upstream. Raise `NotFound`."""
    with suggesting(list_upstream_names, name), identity_call().transaction() as tx:
        return sign_in_methods.count_locked_out(tx, name)
