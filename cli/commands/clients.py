"""The command `onehall client`. It manages OAuth clients, the applications that may get tokens from the platform."""

from __future__ import annotations

import dataclasses
import json
from collections.abc import Callable, Iterator
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

import click
from sqlalchemy import select

from cli.common.dates import end_of_day
from cli.common.directory_warnings import warn_of_unlisted
from cli.common.identity_context import note_change
from cli.common.settings_and_databases import identity_database, operator_settings
from cli.common.suggestions import Choice, suggesting
from cli.common.tables import Column, Record, print_list, time_column, with_json_lines
from onehall.contracts.actors import CHANNELS
from services.identity import commands
from services.identity.clients import queries
from services.identity.core import encryption, tables
from services.identity.core.clients.domain import (
    AUTH_METHODS,
    AUTHORIZATION_CODE,
    GRANTS,
    ID_TOKEN_ALGORITHM,
    KEY_AUTH_METHODS,
    PUBLIC_AUTH_METHODS,
    REFRESH_TOKEN,
    SCOPES,
    SECRET_AUTH_METHODS,
    SIGNING_ALGORITHMS,
    SUBJECT_TYPES,
    Client,
)
from services.identity.core.clients.redirect_uris import has_wildcard
from services.identity.oauth.clients.client_keys import ClientKeysInvalid, usable_keys
from services.identity.oauth.clients.client_metadata import metadata_of

_FILE = click.Path(exists=True, dir_okay=False, path_type=Path)
MAX_USES = 1_000

_DATE = click.DateTime(["%Y-%m-%d"])


@click.group()
def client() -> None:
    """OAuth clients: applications that can sign in to the platform."""


_SUBJECT_TYPE = "public: all clients get the same id of a person. pairwise: this client gets an id of its own."


def _with_protocol_options(command: Callable[..., Any]) -> Callable[..., Any]:
    """Add the options that say how the platform's OpenID provider serves this client, such as the algorithm of its ID
    tokens."""
    algorithm = Choice(SIGNING_ALGORITHMS)
    for option in (
        click.option("--require-par", is_flag=True, help="It must use pushed authorization requests (RFC 9126)."),
        click.option(
            "--require-dpop", "requires_dpop", is_flag=True, help="Its tokens are bound to its key (RFC 9449)."
        ),
        click.option(
            "--id-token-alg", type=algorithm, default=ID_TOKEN_ALGORITHM, show_default=True, help="For its ID tokens."
        ),
        click.option("--userinfo-alg", type=algorithm, help="For answers of userinfo. Without it they are plain JSON."),
        click.option(
            "--subject-type", type=Choice(SUBJECT_TYPES), default="public", show_default=True, help=_SUBJECT_TYPE
        ),
        click.option("--sector", metavar="NAME", help="Clients with the same sector get the same pairwise subject."),
        click.option("--access-token-seconds", type=int, help="Lifetime, in place of the platform's own."),
        click.option("--refresh-token-seconds", type=int, help="How long one stays valid if it is not used."),
        click.option("--backchannel-logout-uri", metavar="U", help="The https address to tell when a session ends."),
    ):
        command = option(command)
    return command


def _require_not_empty(_context: click.Context, _option: click.Parameter, text: str | None) -> str | None:
    """Refuse `--secret` with an empty value. The value probably comes from a shell variable that is not set. Without
    this check, the client would get a new secret that the user did not ask for."""
    if text == "":
        raise click.BadParameter("it is empty: is the variable set in this shell?")
    return text


@client.command()
@click.argument("client_id", metavar="ID")
@click.option("--secret", callback=_require_not_empty, help="The client's secret. Without it, a new one is created.")
@click.option("--public", is_flag=True, help="For a program that cannot keep a secret, such as an app or a web page.")
@click.option("--auth-method", type=Choice(AUTH_METHODS), help="Allow only this way to sign in as the client.")
@click.option("--jwks", "keys_file", type=_FILE, metavar="FILE", help="Its public keys (JWKS), for private_key_jwt.")
@click.option("--redirect-uri", "redirect_uris", metavar="U", multiple=True, help="May be repeated.")
@click.option("--post-logout-uri", "post_logout_uris", metavar="U", multiple=True, help="May be repeated.")
@click.option("--grant", "grants", type=Choice(GRANTS), multiple=True, help="May be repeated.")
@click.option("--scope", default="openid", show_default=True, help=f"One or more of: {' '.join(SCOPES)}.")
@click.option("--first-party", is_flag=True, help="A program of the platform itself: people are not asked to agree.")
@click.option("--name", help="The name that people read when they are asked to agree.")
@click.option("--channel", type=Choice(CHANNELS), default="web", show_default=True)
@click.option("--department", help="The department that the program works for.")
@click.option("--hall", help="The hall whose city, county or township the program serves. Without it, it serves all.")
@click.option("--organisation", help="The organisation outside government that the program works for.")
@click.option("--until", type=_DATE, help="The last day (UTC) on which it gets tokens.")
@_with_protocol_options
def add(
    client_id: str,
    secret: str | None,
    public: bool,
    auth_method: str | None,
    keys_file: Path | None,
    until: datetime | None,
    **fields: Any,
) -> None:
    """Register the client ID and print it as JSON. The secret is shown only now."""
    methods = _auth_methods(public, auth_method, secret, keys_file)
    secret = secret or encryption.new_secret() if methods[0] in SECRET_AUTH_METHODS else None
    fields["jwks"] = _read_keys(keys_file) if keys_file else None
    new = _client(client_id, secret, methods, ends_at=_end_of(until) if until else None, **fields)
    warn_of_unlisted([new.department], [new.hall])
    with suggesting(lambda: SCOPES, *new.scopes), identity_database().transaction() as session:
        commands.add_client(session, new)
        note_change(session, "client", client_id, "added")
    for uri in filter(has_wildcard, (*new.redirect_uris, *new.post_logout_uris)):
        click.echo(f"warning: there are no wildcards, so {uri} matches only itself. Name each URI in full.", err=True)
    click.echo(json.dumps(_printable(new, secret), ensure_ascii=False, indent=2))


def _auth_methods(public: bool, auth_method: str | None, secret: str | None, keys_file: Path | None) -> tuple[str, ...]:
    """Return the methods with which the client may authenticate, as far as the options of the command allow them. Raise
    `UsageError` if two options contradict each other."""
    possible: tuple[str, ...] = SECRET_AUTH_METHODS
    if public or auth_method in PUBLIC_AUTH_METHODS:
        possible = PUBLIC_AUTH_METHODS
    elif keys_file is not None:
        possible = KEY_AUTH_METHODS
    if secret is not None and possible != SECRET_AUTH_METHODS:
        raise click.UsageError("a client that is public or has its own keys needs no --secret")
    if keys_file is not None and possible != KEY_AUTH_METHODS:
        raise click.UsageError("a public client cannot have --jwks")
    if auth_method is not None and auth_method not in possible:
        raise click.UsageError(f"{auth_method} needs {'--jwks' if auth_method in KEY_AUTH_METHODS else 'a secret'}")
    return (auth_method,) if auth_method else possible


def _read_keys(file: Path) -> dict[str, Any]:
    try:
        return usable_keys(json.loads(file.read_bytes()))
    except ClientKeysInvalid as invalid:
        raise click.BadParameter(str(invalid), param_hint="--jwks") from None
    except ValueError:
        raise click.BadParameter(f"{file} is not valid JSON", param_hint="--jwks") from None


def _client(
    client_id: str, secret: str | None, methods: tuple[str, ...], grants: tuple[str, ...], scope: str, **fields: Any
) -> Client:
    fields["name"] = fields["name"] or client_id
    return Client(
        id=client_id,
        secret_hash=encryption.hash_secret(secret) if secret else None,
        auth_methods=methods,
        grants=grants or (AUTHORIZATION_CODE, REFRESH_TOKEN),
        scopes=tuple(scope.split()),
        **fields,
    )


def _printable(new: Client, secret: str | None) -> dict[str, Any]:
    """Return the client's data for printing. The fields have the names from the standard (RFC 7591, section 2), as far
    as it defines them."""
    own = {name: value for name, value in dataclasses.asdict(new).items() if name in _OWN}
    ends_at = new.ends_at.isoformat() if new.ends_at else None
    return metadata_of(new) | ({"client_secret": secret} if secret else {}) | own | {"ends_at": ends_at}


_OWN = ("first_party", "channel", "department", "hall", "organisation", "access_token_seconds", "refresh_token_seconds")


def _end_of(day: datetime) -> datetime:
    """Return the first moment after the day that `--until` names. Raise `BadParameter` if it is in the past."""
    end = end_of_day(day)
    if end <= datetime.now(UTC):
        raise click.BadParameter(f"{day:%Y-%m-%d} is in the past", param_hint="--until")
    return end


@client.command()
@click.argument("client_id", metavar="ID")
@click.option("--scope", required=True, help="What it may do besides, such as cases:work.")
@click.option("--hall", help="The hall whose city, county or township the program serves.")
def grant(client_id: str, scope: str, hall: str | None) -> None:
    """Give the client ID more scopes, and print all that it has then."""
    warn_of_unlisted(halls=[hall])
    with (
        suggesting(lambda: SCOPES, *scope.split()),
        suggesting(_list_ids, client_id),
        identity_database().transaction() as session,
    ):
        granted = commands.grant_to_client(session, client_id, scope.split(), hall)
        note_change(session, "client", client_id, f"granted {scope}{f' at {hall}' if hall else ''}")
    click.echo(f"{client_id} may have {' '.join(granted.scopes)}")


def _describe_last_use(record: Record) -> str:
    if record["last_used_at"] is None:
        return f"no record since {_RECORDED_SINCE.format(record)[:10]}"
    return _LAST_USED.format(record)


_LAST_USED = time_column("Last used", "last_used_at")
_RECORDED_SINCE = time_column("Recorded since", "use_recorded_since")
_COLUMNS = (
    Column("ID", "id"),
    Column("Kind", "kind"),
    Column("Status", "status"),
    Column("Owner", lambda record: record["department"] or record["organisation"]),
    Column(_LAST_USED.heading, _describe_last_use, wraps=True),
    Column("Scopes", lambda record: " ".join(record["scopes"]), wraps=True),
    Column("Redirect URIs", "redirect_uris", wraps=True),
    Column("Name", "name", is_optional=True),
    time_column("Old secret ends", "previous_secret_ends_at", is_optional=True),
)
_OF_PAGES = ("is_read_only", "can_rotate", "can_edit", "can_enable", "can_disable")


@client.command("list")
@with_json_lines
def list_clients(as_json: bool) -> None:
    """List all clients, and when each was last used. A pipe gets JSON lines.

    A use is recorded at most once an hour. Releases up to 0.6 recorded none.
    """
    empty = "There are no clients. `onehall client platform` adds the platform's own."
    print_list(_load_clients(), _COLUMNS, as_json=as_json, empty=empty)


def _load_clients() -> Iterator[Record]:
    after: str | None = ""
    while after is not None:
        with identity_database().transaction() as session:
            page = queries.list_clients(session, datetime.now(UTC), after=after)
        for listed in page["items"]:
            yield {name: value for name, value in listed.items() if name not in _OF_PAGES}
        after = page["next"]


@client.command()
@click.argument("client_id", metavar="ID")
@click.option("--immediately", is_flag=True, help="End all older secrets now, for example because one has leaked.")
def rotate(client_id: str, immediately: bool) -> None:
    """Give the client ID a new secret, and print it as JSON. The old one works for another 24 hours."""
    now = datetime.now(UTC)
    with suggesting(_list_ids, client_id), identity_database().transaction() as session:
        secret = commands.rotate_client_secret(session, client_id, now, immediately=immediately)
        note_change(session, "client", client_id, "secret replaced" if immediately else "secret rotated")
        ends_at = queries.get_client(session, now, client_id)["previous_secret_ends_at"]
    printed = {"client_id": client_id, "client_secret": secret, "previous_secret_ends_at": ends_at}
    click.echo(json.dumps(printed, indent=2))


@client.command()
@click.argument("client_id", metavar="ID")
def disable(client_id: str) -> None:
    """Stop giving tokens to the client ID. Its connections to the broker end within seconds.

    The API refuses its access tokens within two seconds.
    """
    with suggesting(_list_ids, client_id), identity_database().transaction() as session:
        commands.disable_client(session, client_id)
        note_change(session, "client", client_id, "disabled")
    click.echo(f"{client_id} is disabled")


@client.command()
@click.argument("client_id", metavar="ID")
@click.option("--until", type=_DATE, help="A new last day (UTC). Without it, the old one stays.")
def enable(client_id: str, until: datetime | None) -> None:
    """Let the client ID get tokens again."""
    with suggesting(_list_ids, client_id), identity_database().transaction() as session:
        commands.enable_client(session, client_id, _end_of(until) if until else None, datetime.now(UTC))
        note_change(session, "client", client_id, f"enabled{f' until {until:%Y-%m-%d}' if until else ''}")
    click.echo(f"{client_id} is enabled")


def _list_ids() -> list[str]:
    with identity_database().transaction() as session:
        return list(session.execute(select(tables.clients.c.id)).scalars())


@client.command("registration-token")
@click.option(
    "--uses",
    type=click.IntRange(1, MAX_USES),
    default=1,
    show_default=True,
    help="How many clients can register with it.",
)
@click.option("--until", type=_DATE, required=True, help="The last day (UTC) on which it is valid.")
def registration_token(uses: int, until: datetime) -> None:
    """Print an initial access token for dynamic client registration.

    With it, clients can register themselves (RFC 7591). The token is shown only now.
    """
    ends_at = _end_of(until)
    with identity_database().transaction() as session:
        token = commands.add_registration_token(session, uses, ends_at)
        # the change names neither the token nor its hash
        clients = "1 program" if uses == 1 else f"{uses} programs"
        note_change(session, "client", "registration-token", f"made for {clients}, until {until:%Y-%m-%d}")
    click.echo(json.dumps({"initial_access_token": token, "uses": uses, "ends_at": ends_at.isoformat()}, indent=2))


@client.command()
def platform() -> None:
    """Create or update the platform's own clients, and print their names.

    Their secrets come from the environment. ONEHALL_NOTIFY_CLIENT_SECRET is required. ONEHALL_WEB_CLIENT_SECRET (also
    creates the client of the kiosk), ONEHALL_HALL_CLIENT_SECRET and ONEHALL_APP_PAGES_CLIENT_SECRET are optional. Run
    this again after you change a secret or ONEHALL_BASE_URL. Other settings of these clients stay as they are.
    """
    click.echo(f"created or updated: {', '.join(save_platform_clients())}")


def save_platform_clients() -> tuple[str, ...]:
    """Create or update the platform's own clients with the secrets from the settings, and return their names."""
    settings = operator_settings()
    given = {
        "notify": settings.notify_client_secret,
        "web": settings.web_client_secret,
        "hall": settings.hall_client_secret,
        "app-pages": settings.app_pages_client_secret,
    }
    secrets = {name: secret.get_secret_value() for name, secret in given.items() if secret is not None}
    if "notify" not in secrets:
        raise click.ClickException("ONEHALL_NOTIFY_CLIENT_SECRET is missing")
    with identity_database().transaction() as session:
        made = commands.save_platform_clients(session, settings.base_url, secrets)
        note_change(session, "client", ", ".join(made), "created or updated with the secrets from the settings")
    return made
