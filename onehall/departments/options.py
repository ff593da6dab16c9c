"""The command-line options that the commands of this library share: the broker's URL, and the credentials."""

from __future__ import annotations

import os
import sys
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

import click

from onehall.contracts.encodings import decode_setting
from onehall.contracts.release import describe
from onehall.departments.credentials import ClientCredentials
from onehall.departments.errors import BusError, InvalidAddress, NotFound

_SECRET_VARIABLE = "ONEHALL_CLIENT_SECRET"  # noqa: S105  the variable's name
_READABLE_FILE = click.Path(exists=True, dir_okay=False, readable=True, path_type=Path)

with_version = click.version_option(describe(), message="%(prog)s %(version)s")


def _whole_line(value: str) -> str:
    """Remove the line ending from an environment variable's value. A file that was written on Windows leaves a carriage
    return there."""
    return value.rstrip("\r\n")


def _to_whole_line(_context: click.Context, _option: click.Parameter, value: str | None) -> str | None:
    return None if value is None else _whole_line(value)


_OPTIONS = (
    click.option(
        "--amqp-uri",
        callback=_to_whole_line,
        envvar="ONEHALL_AMQP_URI",
        show_envvar=True,
        required=True,
        help="amqp[s]://[user:password@]host:port/vhost",
    ),
    click.option(
        "--issuer",
        callback=_to_whole_line,
        envvar="ONEHALL_ISSUER",
        show_envvar=True,
        help="The platform that gives you tokens, such as https://host.",
    ),
    click.option(
        "--client-id",
        callback=_to_whole_line,
        envvar="ONEHALL_CLIENT_ID",
        show_envvar=True,
        help=f"Your client there. Set its secret in {_SECRET_VARIABLE}.",
    ),
    click.option(
        "--client-secret-file", type=_READABLE_FILE, help=f"File with the secret, instead of {_SECRET_VARIABLE}."
    ),
)


def signing_in(command: Callable[..., Any]) -> Callable[..., Any]:
    for option in reversed(_OPTIONS):
        command = option(command)
    return command


@contextmanager
def said_by(command: str, subscription: str) -> Iterator[None]:
    """If the code in this context raises an error of the library, end the command with one line that says why it
    failed."""
    try:
        yield
    except NotFound:
        sys.exit(f"{command}: you have no subscription {subscription!r}")
    except BusError as error:
        sys.exit(f"{command}: {error}")


def at_the_api(command: Callable[..., Any]) -> Callable[..., Any]:
    """Add the options for signing in to the API to a command. The broker's URL is not among them, because such a
    command does not use the broker."""
    for option in reversed(_OPTIONS[1:]):
        command = option(command)
    return command


def of_subscription(command: Callable[..., Any]) -> Callable[..., Any]:
    return click.option("--subscription", default="cases", show_default=True, help="Which of your subscriptions.")(
        command
    )


def require_credentials(issuer: str | None, client_id: str | None, secret_file: Path | None) -> ClientCredentials:
    """Return the client credentials from the command's options. If there are none, end the command with an error,
    because the API cannot be called without them."""
    credentials = credentials_of(issuer, client_id, secret_file)
    if credentials is None:
        raise click.UsageError("say who you are: --issuer and --client-id, or ONEHALL_ISSUER and ONEHALL_CLIENT_ID")
    return credentials


def credentials_of(issuer: str | None, client_id: str | None, secret_file: Path | None) -> ClientCredentials | None:
    if issuer is None and client_id is None:
        return None
    if issuer is None or client_id is None:
        raise click.UsageError("give both --issuer and --client-id")
    secret = _secret_in(secret_file) if secret_file else _whole_line(os.environ.get(_SECRET_VARIABLE, ""))
    if not secret:
        raise click.UsageError(f"the client's secret is missing: set {_SECRET_VARIABLE} or give --client-secret-file")
    try:
        return ClientCredentials(issuer, client_id, secret)
    except InvalidAddress as error:
        raise click.BadParameter(str(error), param_hint="'--issuer'") from error


def _secret_in(file: Path) -> str:
    try:
        return decode_setting(file.read_bytes()).strip()
    except UnicodeDecodeError:
        raise click.UsageError(f"{file} is not text: save the secret as UTF-8") from None
