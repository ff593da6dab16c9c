"""The steps that the scripts in `deploy` run in containers. They are not a public interface.

A container cannot read the backup's folder, so data comes by standard input. Messages go to standard error where
standard output carries data. Each step is a process, so it imports slow modules only if it needs them.
"""

from __future__ import annotations

import os
import shutil
import sys
from collections.abc import Iterator
from contextlib import closing
from datetime import UTC, datetime
from functools import partial
from pathlib import Path

import click

from cli.commands.backups import inventory, queries, sources
from cli.commands.backups.file_restore import ASIDE_PREFIX, FileRestore
from cli.commands.backups.verification import Verification

_ALLOW_DAMAGED = click.option("--allow-damaged", is_flag=True)
_SKIP = click.option("--skip-numbers", "skip")
_TIME = click.DateTime(["%Y-%m-%dT%H:%M:%S%z"])
_HAS_LIST = click.option("--has-list", is_flag=True)
_IS_DAMAGED = click.option("--is-damaged", is_flag=True, help="The script has found damage outside the archives.")


class Volume:
    def __init__(self, mount: Path) -> None:
        configured = sources.find_store()
        self.is_store = configured is not None
        self.store = configured or mount
        self.work = mount / ".restore"


@click.group()
@click.argument("mount", type=click.Path(path_type=Path))
@click.pass_context
def steps(context: click.Context, mount: Path) -> None:
    context.obj = Volume(mount)


@steps.command()
@click.argument("file_ids", nargs=-1)
@click.pass_obj
def pack(volume: Volume, file_ids: tuple[str, ...]) -> None:
    sources.write_archive(volume.store, file_ids or sources.list_file_ids(volume.store), sys.stdout.buffer)


@steps.command("list")
def list_files() -> None:
    if not inventory.write_list(sources.Archive(sys.stdin.buffer), sys.stdout):
        raise click.ClickException("the archive of files cannot be read back")


@steps.command()
@_SKIP
@click.pass_obj
def prepare(volume: Volume, skip: str | None) -> None:
    """Validate what `finish` will get, and print the script that reads the databases."""
    from cli.commands.backups import after_restore

    after_restore.parse_skip(skip)
    after_restore.parse_marks("".join(_read_lines()), f"the backup's {after_restore.MARKS}")
    after_restore.load_marks(volume.work)
    click.echo(queries.make_psql_script(queries.NEEDED_FILES))


@steps.command()
@click.pass_obj
def scan(volume: Volume) -> None:
    inventory.scan(sources.Archive(sys.stdin.buffer), volume.store, sys.stdout)


@steps.command()
@_HAS_LIST
@_IS_DAMAGED
@_ALLOW_DAMAGED
@click.pass_obj
def verify(volume: Volume, has_list: bool, is_damaged: bool, allow_damaged: bool) -> None:
    """Print the objects that `install` must leave out, in one line."""
    verification = Verification(partial(click.echo, err=True), has_list, not volume.is_store, is_damaged)
    verification.read(_read_lines())
    verification.require_restorable(volume.store, allows_damage=allow_damaged)
    click.echo(" ".join(verification.rejected))


@steps.command()
@click.argument("aside")
@_ALLOW_DAMAGED
@click.pass_obj
def install(volume: Volume, aside: str, allow_damaged: bool) -> None:
    rejected = set(sys.stdin.buffer.readline().decode().split())
    files = FileRestore(volume.store, volume.work / aside)
    files.install(sources.Archive(sys.stdin.buffer), rejected, allows_damage=allow_damaged)


@steps.command()
@click.argument("aside")
@click.argument("earlier")
@click.pass_obj
def put_back(volume: Volume, aside: str, earlier: str) -> None:
    FileRestore(volume.store, volume.work / aside).put_back(volume.work / earlier)


@steps.command()
@click.argument("aside")
@click.option("--moment", default="")
@_ALLOW_DAMAGED
@_SKIP
@click.pass_obj
def finish(volume: Volume, aside: str, moment: str, allow_damaged: bool, skip: str | None) -> None:
    from cli.commands.backups import after_restore

    count = after_restore.parse_skip(skip)
    earlier = after_restore.parse_marks("".join(_read_lines()), after_restore.MARKS)
    earlier += after_restore.load_marks(volume.work)
    connect = after_restore.connect_by_settings
    FileRestore(volume.store, volume.work / aside).set_aside_unnamed(connect)
    good_backup = None
    if moment and not allow_damaged:
        good_backup = datetime.fromisoformat(moment)
    marks = after_restore.AfterRestore(connect, click.echo).run(sources.find_store(), good_backup, count, earlier)
    volume.work.mkdir(exist_ok=True)
    after_restore.save_marks(volume.work, marks)
    if moment:
        click.echo(after_restore.describe_checklist(moment))
    else:
        click.echo(after_restore.describe_undo_checklist())


@steps.command()
@click.pass_obj
def delete_previous(volume: Volume) -> None:
    for folder in volume.work.glob(f"{ASIDE_PREFIX}*"):
        shutil.rmtree(folder)


@steps.command()
@click.argument("moment", type=_TIME)
def record(moment: datetime) -> None:
    """Unlike `onehall report-backup`, this also works before an upgrade, on an older schema."""
    from cli.commands.backups import after_restore
    from cli.common.backup_report import record_backup

    with closing(after_restore.connect_by_settings("cases")) as connection:
        if not record_backup(connection, moment):
            sys.exit(1)


@steps.command()
@click.option("--backup-at", "stated", type=_TIME)
def require_recent(stated: datetime | None) -> None:
    """Refuse an upgrade without a backup of the last day. Print the time to recover to."""
    from cli.commands.backups import after_restore, reported_backup

    with closing(after_restore.connect_by_settings("cases")) as connection, connection.cursor() as cursor:
        now = reported_backup.require_recent(cursor, stated)
    click.echo(now.astimezone(UTC).isoformat())


@steps.command()
def prepare_drill() -> None:
    from cli.commands.backups import decryption

    click.echo(queries.make_psql_script(decryption.QUERY))


@steps.command()
def decrypt_forms() -> None:
    from cli.commands.backups import decryption

    decryption.decrypt_forms(_read_lines(), os.environ, sys.stdout)


@steps.command()
def decrypt_files() -> None:
    from cli.commands.backups import decryption

    decryption.decrypt_files(sources.Archive(sys.stdin.buffer), os.environ, sys.stdout)


@steps.command()
@click.argument("seconds", type=int)
@_HAS_LIST
@_IS_DAMAGED
@click.pass_obj
def finish_drill(volume: Volume, seconds: int, has_list: bool, is_damaged: bool) -> None:
    verification = Verification(click.echo, has_list, not volume.is_store, is_damaged)
    verification.read(_read_lines())
    verification.finish_drill(seconds)


def _read_lines() -> Iterator[str]:
    for line in sys.stdin.buffer:
        yield line.decode(errors="replace")


if __name__ == "__main__":
    steps()
