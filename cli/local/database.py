"""Starts the database server of a local platform. It is a PostgreSQL that runs as an ordinary process, with the
binaries of any PostgreSQL that is installed on this machine."""

from __future__ import annotations

import os
import pwd
import shutil
import subprocess
import sys
from collections.abc import Iterable, Mapping
from pathlib import Path
from urllib.parse import quote

import psycopg2
import psycopg2.extensions
from psycopg2 import sql

from cli.local import base_backup
from cli.local.console import Failure
from cli.local.postgres_binaries import find_program, version_of, version_of_data
from cli.local.state import State

ADMINISTRATOR = "postgres"
UNPRIVILEGED = "nobody"
VERSION_WITH_LOCALES = 17
SETTINGS = {
    "shared_buffers": "128MB",
    "max_connections": "200",
    "unix_socket_directories": "",
    "log_min_messages": "warning",
    # When a statement fails, PostgreSQL would log it with all values, for example everything that somebody has typed
    # into a form. The details of an error can contain the same. These two settings keep both out of the log.
    "log_min_error_statement": "panic",
    "log_error_verbosity": "terse",
}
CLOSED_TO_OTHERS = ("REVOKE CONNECT ON DATABASE postgres, template1, {name} FROM PUBLIC",)


def binary(name: str, state: State | None = None) -> Path:
    """Return the path of a PostgreSQL program, such as `initdb`. With `state`, it has the version that this platform's
    data needs. Otherwise it has the newest installed version."""
    return binary_for(name, _data(state)) if state else find_program(name, Path(sys.prefix))


def binary_for(name: str, data: Path) -> Path:
    """Return the path of a PostgreSQL program in the version that has created this data folder."""
    return find_program(name, Path(sys.prefix), version_of_data(data))


def _data(state: State) -> Path:
    return state.database / "data"


def create(state: State, password: str) -> None:
    """Create the server's data folder with `initdb`, if it does not exist.

    The folder gets its final name only when it is complete. So if `initdb` is killed, no half-finished folder has this
    name.
    """
    data, new = _data(state), state.database / "new"
    state.database.mkdir(exist_ok=True)
    if data.exists():
        return
    shutil.rmtree(new, ignore_errors=True)
    _chown_to_server(state.database)
    password_file = state.database / "password"
    state.write_private(password_file, password)
    _chown_to_server(password_file)
    initdb = binary("initdb")
    arguments = ["--auth=scram-sha-256", f"--pwfile={password_file}", "--encoding=UTF8", "--no-instructions"]
    arguments += _locale_of(version_of(initdb.parent))
    command = [*as_ordinary_user(state), str(initdb), f"--username={ADMINISTRATOR}", *arguments]
    made = subprocess.run([*command, str(new)], cwd="/", capture_output=True, text=True, check=False)
    password_file.unlink()
    if made.returncode:
        raise Failure("initdb failed: {cause}", cause=made.stderr.strip().splitlines()[-1])
    new.rename(data)


def install_copy(state: State, copy: Path) -> Path:
    """Copy a data folder from a backup to the place of this platform's data folder, and return that."""
    state.database.mkdir(exist_ok=True)
    _chown_to_server(state.database)
    new = state.database / "new"
    shutil.rmtree(new, ignore_errors=True)
    base_backup.copy(copy, new)
    _chown_all(new)
    return new.rename(_data(state))


def copy_stopped(state: State, target: State) -> None:
    """Copy the data of a server that is not running into another state folder."""
    shutil.copytree(state.database, target.database)
    _chown_all(target.database)


def _chown_all(top: Path) -> None:
    for folder, _, files in os.walk(top):
        _chown_to_server(Path(folder))
        for name in files:
            _chown_to_server(Path(folder) / name)


def _locale_of(version: int) -> list[str]:
    """Return the options of `initdb` for the database's locale. It sorts characters by their code points, and knows
    upper and lower case in all scripts.

    PostgreSQL itself has such a locale since version 17. Older versions use that of the operating system.
    """
    if version >= VERSION_WITH_LOCALES:
        return ["--locale=C", "--locale-provider=builtin", "--builtin-locale=C.UTF-8"]
    return ["--locale=C.UTF-8"]


def command(state: State, port: int) -> list[str]:
    """Return the command that runs the database server in the foreground. The server waits until data is on the disk,
    as in production."""
    settings = [part for name, value in SETTINGS.items() for part in ("-c", f"{name}={value}")]
    server = [str(binary("postgres", state)), "-D", str(_data(state)), "-h", "127.0.0.1", "-p", str(port)]
    return [*as_ordinary_user(state), *server, *settings]


def as_ordinary_user(state: State) -> list[str]:
    """Return the prefix that a PostgreSQL command needs if we are root. It runs the command as another user, because
    PostgreSQL refuses to run as root. If we are not root, the list is empty."""
    if os.getuid() != 0:
        return []
    if not shutil.which("setpriv"):
        raise Failure("PostgreSQL refuses to run as root and setpriv (util-linux) is missing; run as an ordinary user")
    user = pwd.getpwnam(UNPRIVILEGED)
    drop = ["setpriv", f"--reuid={user.pw_uid}", f"--regid={user.pw_gid}", "--clear-groups"]
    can_reach = ["test", "-x", str(binary("postgres", state)), "-a", "-x", str(state.folder)]
    if subprocess.run([*drop, *can_reach], check=False).returncode == 0:
        return drop
    # The other user cannot reach the state folder or PostgreSQL's programs, because they are below a closed folder such
    # as /root. The capability `dac_override` lets the server pass that folder. Opening the folder to others, or copying
    # the programs elsewhere, would change things that do not belong to us. PostgreSQL checks its own programs with
    # access(2), and this call respects capabilities only with `no_setuid_fixup`.
    return [*drop, "--securebits=+no_setuid_fixup", "--inh-caps=+dac_override", "--ambient-caps=+dac_override"]


def _chown_to_server(path: Path) -> None:
    if os.getuid() == 0:
        shutil.chown(path, UNPRIVILEGED)
    # a copy has the permissions of the backup's disk, and PostgreSQL refuses open or read-only ones
    path.chmod(0o700 if path.is_dir() else 0o600)


def connect(port: int, password: str, name: str = "postgres") -> psycopg2.extensions.connection:
    url = f"postgresql://{ADMINISTRATOR}:{quote(password)}@127.0.0.1:{port}/{name}"
    return psycopg2.connect(url, connect_timeout=5)


def responds(port: int, password: str) -> bool:
    try:
        connect(port, password).close()
    except psycopg2.OperationalError as error:
        if "password authentication failed" in str(error):
            raise Failure(
                "the database has another password; delete database/ in the state folder if you do not need its data"
            ) from None
        return False
    return True


def provide(port: int, password: str, roles: Mapping[str, str]) -> None:
    """Create a database for each service, and a role of the same name that can connect only to this database. `roles`
    maps the names to the passwords. What exists already stays as it is."""
    connection = connect(port, password)
    try:
        connection.autocommit = True
        existing = _existing(connection)
        for name in roles:
            if name not in existing:
                _create_database(connection, name, roles[name])
            _execute(connection, CLOSED_TO_OTHERS, name=sql.Identifier(name))
    finally:
        connection.close()


def _existing(connection: psycopg2.extensions.connection) -> set[str]:
    with connection.cursor() as cursor:
        cursor.execute("SELECT datname FROM pg_database")
        return {name for (name,) in cursor.fetchall()}


def _create_database(connection: psycopg2.extensions.connection, name: str, password: str) -> None:
    # create the database last. If the start is killed before that, the database is missing, and the next start does all
    # of this again
    statements = (
        "DROP ROLE IF EXISTS {name}",
        "CREATE ROLE {name} LOGIN PASSWORD {password}",
        "CREATE DATABASE {name} OWNER {name}",
    )
    _execute(connection, statements, name=sql.Identifier(name), password=sql.Literal(password))


def _execute(connection: psycopg2.extensions.connection, statements: Iterable[str], **parts: sql.Composable) -> None:
    with connection.cursor() as cursor:
        for statement in statements:
            cursor.execute(sql.SQL(statement).format(**parts))
