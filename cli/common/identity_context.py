"""The context in which commands for accounts and clients call `identity`: its encryption keys, and the login name of
the operator who runs the command."""

from __future__ import annotations

import getpass
import os
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from datetime import UTC, datetime
from typing import Any

import click

import chassis.crypto.encryption
from chassis.crypto.key_ids import KeyKind
from chassis.db import change_log
from chassis.db.database import Session
from chassis.keys.settings import keys_in
from cli.common.settings_and_databases import identity_database, operator_settings
from onehall.contracts.access import COMMAND_LINE
from onehall.contracts.actors import Actor
from services.identity.core.encryption import Cipher, DecryptionError, InvalidEncryptionKey
from services.identity.core.identifiers.vault import Vault
from services.identity.core.key_derivation import Keys, NoticeKeys
from services.identity.core.transaction import Call, Configuration
from services.identity.people.staff import queries


def operator_actor() -> Actor:
    """Return the person who runs the command, for the logs. Their login name on this machine identifies them.

    They need not sign in to an account of the platform. That would prove nothing, because whoever has the keys of this
    command could use any account.
    """
    try:
        login = os.environ.get("SUDO_USER") or getpass.getuser()
    except OSError:
        # a container's user may have no name
        login = str(os.getuid())
    return Actor(f"os:{login}", "onehall", COMMAND_LINE)


def note_change(session: Session, kind: str, name: str, what: str) -> None:
    """Record for `onehall changes` that the operator at the command line has changed something."""
    change_log.record(session, kind, name, what, operator_actor().subject)


def identity_call() -> Call:
    """Return the object with which this command calls the functions of `identity`. A missing encryption key is no error
    until one of them needs it."""
    settings = operator_settings()
    configuration = Configuration(settings.environment, settings.base_url)
    return Call(operator_actor(), datetime.now(UTC), configuration, _keys, identity_database(), call_directly)


def _keys() -> Keys:
    """Return the keys with which `identity` encrypts what it stores. Raise the same errors as `vault`."""
    vault()
    return Keys(*_cookie_keys())


def call_directly(function: Callable[..., Any], *arguments: Any) -> Any:
    """Call a function directly and return its result.

    This replaces a function of the service `identity`, which offloads slow work so that other requests need not wait. A
    command has no other requests that could wait.
    """
    return function(*arguments)


@contextmanager
def explaining_key_errors() -> Iterator[None]:
    """While this context is open, turn errors about the encryption key into messages that tell the operator what is
    wrong with it."""
    try:
        yield
    except InvalidEncryptionKey as error:
        raise click.ClickException(f"ONEHALL_COOKIE_KEY cannot be used: {error}") from error
    except DecryptionError as error:
        message = "ONEHALL_COOKIE_KEY is not the key that identity uses; if identity has never run, start it"
        raise click.ClickException(message) from error


def cipher(purpose: str) -> Cipher:
    key, other = _cookie_keys()
    return Cipher(key, purpose, other)


def vault() -> Vault:
    """Return the object that encrypts and decrypts identifiers, such as ID numbers. Raise `ClickException` if its key
    is missing or cannot be used."""
    with explaining_key_errors():
        return Vault(*_cookie_keys())


def notice_keys() -> NoticeKeys:
    return _keys().notices


def user_name_of(session: Session, identifier: str) -> str:
    """Return the user name of the account that the operator means. `identifier` is the user name, or else the phone
    number, email address or ID number of the account. Raise `NotFound` if there is none."""
    return queries.name_of(session, queries.find(session, vault, identifier))


def key_name(name: str) -> str:
    return f"ONEHALL_{name.upper()}_KEY"


def keys_of(name: KeyKind) -> tuple[str, str | None] | None:
    """Return an encryption key and the second key that can still decrypt, from ONEHALL_<NAME>_KEY and
    ONEHALL_OTHER_<NAME>_KEY. Return None if the first one is not set."""
    return keys_in(operator_settings(), name)


def cipher_under(keys: tuple[str, str | None], purpose: str) -> chassis.crypto.encryption.DataCipher:
    key, other = keys
    return chassis.crypto.encryption.DataCipher(key, purpose, other)


def _cookie_keys() -> tuple[str, str | None]:
    keys = keys_of("cookie")
    if keys is None:
        raise click.ClickException("ONEHALL_COOKIE_KEY is missing")
    return keys
