"""The commands that start, stop and show a platform on this machine, such as `onehall up`. The Makefile calls them,
too."""

from __future__ import annotations

import errno
import functools
import logging
import os
import signal
import subprocess
import sys
from collections.abc import Callable
from contextlib import ExitStack, suppress
from functools import partial
from pathlib import Path
from types import FrameType
from typing import Any, NoReturn

import click

from chassis.crypto.key_ids import describe
from chassis.util.state_folder import state_folder
from cli.commands.backups.after_restore import SKIP_OPTION, describe_checklist, describe_undo_checklist
from cli.common.i18n import translate
from cli.common.progress import Progress
from cli.common.suggestions import find_meant
from cli.common.tables import (
    wants_table,
    with_json_lines,
)
from cli.local.backup import back_up
from cli.local.console import Failure
from cli.local.crash_watch import watch
from cli.local.drill import run_drill
from cli.local.font_download import fetch_fonts_afterwards
from cli.local.platform import Platform
from cli.local.restore import delete_previous_data, restore_backup, undo_restore
from cli.local.state import ROOT, State, replicas_in
from cli.local.status import describe_details, list_exports, notes, print_processes, run_summary, startup_summary
from cli.local.upgrade import COPY_SUFFIX
from onehall.contracts.topology import process_of

STOP_SIGNALS = (signal.SIGINT, signal.SIGTERM, signal.SIGHUP)

_OPTIONS = (
    click.option(
        *("--state", "folder"),
        type=click.Path(path_type=Path),
        envvar="ONEHALL_STATE",
        default=state_folder,
        show_default="var in a checkout, else ~/.local/state/onehall",
        help="The folder for databases, emails and logs.",
    ),
    click.option(
        "--port", envvar="ONEHALL_PORT", default=8000, type=int, show_default=True, help="For the pages and the API."
    ),
    click.option(
        "--replicas", envvar="ONEHALL_REPLICAS", default=1, type=click.IntRange(1, 9), help="Processes of each service."
    ),
)


def print_line(line: str) -> None:
    print(translate(line), flush=True)


def _of_platform(function: Callable[..., None]) -> click.Command:
    """Make a command of a function that takes a `Platform`. The options of all these commands, such as the state
    folder, say which platform it is. The function can have options of its own, too."""

    @functools.wraps(function)
    def run(folder: Path, port: int, replicas: int, **kwargs: Any) -> None:
        # pika logs each refused connection, and there are many while we wait for the broker to start
        logging.getLogger("pika").setLevel(logging.CRITICAL)
        for number in STOP_SIGNALS:
            signal.signal(number, _interrupt)
        try:
            function(_running(folder) or Platform(folder, port, replicas, print_line=print_line), **kwargs)
        except Failure as failure:
            raise click.ClickException(failure.translated()) from None
        except PermissionError as error:
            message = translate("{file} belongs to another user; set ONEHALL_STATE to a folder of your own")
            raise click.ClickException(message.format(file=error.filename)) from None
        except OSError as error:
            # when a whole folder is copied, Python raises one error that only contains the texts of the single errors
            if f"[Errno {errno.ENOSPC}]" not in str(error):
                raise
            message = translate("the disk is full; free some space on the disk of {folder}")
            raise click.ClickException(message.format(folder=folder)) from None

    wrapped: Callable[..., Any] = run
    for option in reversed(_OPTIONS):
        wrapped = option(wrapped)
    return click.command()(wrapped)


def _running(state: Path) -> Platform | None:
    """Return the platform that runs with this state folder, or None. It has the ports, replicas and settings with which
    it was started."""
    found = State(state.resolve())
    ports = found.read_ports()
    if not ports:
        return None
    platform = Platform(
        state, ports["gateway"], replicas_in(ports), print_line=print_line, settings=found.read_settings()
    )
    return platform if platform.is_running() else None


@_of_platform
def up(platform: Platform) -> None:
    """Start the platform in the background. Return when all works."""
    if platform.is_running() and not platform.upgrade.is_needed():
        print_line("already running; checking that all of it works")
        # warn now, for people who do not wait for the end. `_warn_of_settings` is called again at the end, where people
        # look
        _warn_of_settings(platform)
    is_new = platform.up()
    print_line(startup_summary(platform))
    if not is_new:
        _warn_of_settings(platform)


def _warn_of_settings(platform: Platform) -> None:
    """Warn if the platform already runs with other settings than this command was given. Only the names of the settings
    are printed, because their values may be secret."""
    options = click.get_current_context().params
    # look for the running platform again, because another command may have started it in the meantime
    running = _running(platform.state.folder) or platform
    names = running.differences(Platform(running.state.folder, running.ports["gateway"], running.replicas))
    names |= {"ONEHALL_PORT"} if options["port"] != running.ports["gateway"] else set()
    names |= {"ONEHALL_REPLICAS"} if options["replicas"] != running.replicas else set()
    if names:
        message = translate("The running platform has other values for {names}.\nTo use yours: {again}.")
    elif running.has_older_code():
        message = translate("The running platform has older code.\nTo use the newest: {again}.")
    else:
        return
    again = translate("`make down up`, or `onehall down` and then `onehall up`")
    click.echo(message.format(names=", ".join(sorted(names)), again=again), err=True)


@_of_platform
def down(platform: Platform) -> None:
    """Stop the platform and all its processes."""
    print_line("stopping" if platform.is_running() else "not running; looking for processes that may be left")
    platform.down()
    print_line("stopped")


@_of_platform
@with_json_lines
def status(platform: Platform, as_json: bool) -> None:
    """Show each process, its port and its health.

    The exit code is 0 if all are healthy, otherwise 1. A pipe gets JSON lines.
    """
    if not platform.is_running():
        raise Failure("not running; `make up` or `onehall up` starts it")
    healthy = print_processes(platform, as_json=as_json)
    for note in notes(platform):
        # print the notes to standard error, because scripts read JSON lines from standard output
        click.echo(note, err=True)
    if wants_table(as_json):
        print_line(f"\n{describe_details(platform)}")
    elif not as_json:
        click.echo(translate("`onehall env` prints the URL and the settings, and `onehall logs` the logs."), err=True)
    sys.exit(0 if healthy else 1)


@_of_platform
def env(platform: Platform) -> None:
    """Print the settings for clients, as `export` lines.

    They are the URLs of the platform and its broker. The demo adds the client of Civil Affairs and its secret. To set
    them in your shell:

    eval "$(onehall env)"
    """
    if not platform.is_running():
        raise Failure("not running; `make up` or `onehall up` starts it")
    for line in list_exports(platform):
        click.echo(line)
    if not platform.is_demo:
        click.echo(translate("This platform has no demo client. `onehall client add` registers your own."), err=True)


@_of_platform
@click.argument("process", required=False)
@click.option("-f", "--follow", is_flag=True, help="Keep printing new lines, until Ctrl-C.")
@click.option("-n", "--lines", default=20, type=click.IntRange(0), show_default=True, help="Lines of each log.")
def logs(platform: Platform, process: str | None, follow: bool, lines: int) -> None:
    """Show or follow the log of PROCESS, or all logs.

    `onehall status` shows the names. A service's name includes its replicas. The platform need not be running.
    """
    folder = platform.state.log
    names = sorted(file.stem for file in folder.glob("*.log"))
    if not names:
        raise Failure("found no logs in {folder}; `make up` or `onehall up` starts the platform", folder=folder)
    if process is not None:
        if process not in names:
            _refuse_process(process, names)
        names = [name for name in names if process in (name, process_of(name))]
    command = ["tail", "-n", str(lines)]
    if follow:
        # -F reopens a log after supervisor has rotated it
        command.append("-F")
    command += [f"{name}.log" for name in names]
    with suppress(KeyboardInterrupt):
        sys.exit(subprocess.run(command, cwd=folder, check=False).returncode)


@_of_platform
@click.argument("name")
def restart(platform: Platform, name: str) -> None:
    """Restart the process NAME with all its replicas.

    `onehall status` shows the names. The other processes keep running. This returns when NAME is ready.
    """
    process = _require_process(platform, name)
    platform.restart(process)
    print_line(translate("{name} is running again").format(name=process))


@_of_platform
@click.argument("name")
def stop(platform: Platform, name: str) -> None:
    """Stop the process NAME, to try an outage.

    `onehall status` shows the names. The other processes keep running; `onehall down` stops them all.
    """
    process = _require_process(platform, name)
    platform.stop(process)
    print_line(translate("{name} is stopped; `onehall start {name}` starts it").format(name=process))


@_of_platform
@click.argument("name")
def start(platform: Platform, name: str) -> None:
    """Start the stopped process NAME.

    This returns when NAME is ready. `onehall up` starts the whole platform.
    """
    process = _require_process(platform, name)
    platform.start(process)
    print_line(translate("{name} is running").format(name=process))


def _require_process(platform: Platform, name: str) -> str:
    """Return the process of the running platform that has this name, or a replica of this name."""
    if not platform.is_running():
        raise Failure("not running; `make up` or `onehall up` starts it")
    known = list(dict.fromkeys(program.process for program in platform.programs))
    process = process_of(name)
    if process not in known:
        _refuse_process(name, known)
    return process


def _refuse_process(name: str, known: list[str]) -> NoReturn:
    if meant := find_meant(name, known):
        raise Failure("there is no process {name}; did you mean {meant}?", name=name, meant=meant)
    raise Failure("there is no process {name}; choose one of: {known}", name=name, known=", ".join(known))


@_of_platform
def run(platform: Platform) -> None:
    """Start the platform in this terminal. Ctrl-C stops it."""
    if platform.is_running():
        raise Failure("already running at {url}; `make down` stops it", url=platform.environment["ONEHALL_BASE_URL"])

    try:
        with ExitStack() as background:
            with fetch_fonts_afterwards(platform.state):
                platform.up()
                print_line(run_summary(platform))
                from cli.local.demo_activity import DemoActivity  # the first page does not wait for its libraries

                background.enter_context(DemoActivity(platform))
            watch(platform)
    except KeyboardInterrupt:
        print_line("stopping")
    finally:
        for number in STOP_SIGNALS:
            # ignore a second Ctrl-C, because it must not interrupt the stopping
            signal.signal(number, signal.SIG_IGN)
        platform.down()
    print_line("stopped")


def _interrupt(_number: int, _frame: FrameType | None) -> NoReturn:
    raise KeyboardInterrupt


@_of_platform
def demo(platform: Platform) -> None:
    """Play the demo's stories. If no platform is running, one is started for them."""
    if not platform.is_demo:
        raise Failure(
            "{folder} holds a platform without the demo: set ONEHALL_STATE to a new folder for the demo",
            folder=platform.state.folder,
        )
    # `up` returns False if another command has started the platform while this one waited
    started_here = not platform.is_running() and platform.up()
    if not started_here:
        _warn_of_settings(platform)
    try:
        story = [sys.executable, "-m", "cli", "demo", "play"]
        played = subprocess.run(story, cwd=ROOT, env=dict(os.environ) | platform.environment, check=False)
    finally:
        if started_here:
            platform.down()
    sys.exit(played.returncode)


_BACKUP_FOLDER = click.argument("directory", type=click.Path(path_type=Path, file_okay=False))
_KEYS_FOLDER = partial(
    click.option,
    "--keys",
    type=click.Path(path_type=Path, file_okay=False),
    help="The folder for keys and passwords, apart from the backups. Use the same one for all backups.",
)


@_of_platform
@_BACKUP_FOLDER
@_KEYS_FOLDER(required=True)
@click.option("--allow-missing-files", is_flag=True, help="Succeed although the platform has lost many of its files.")
def backup(platform: Platform, directory: Path, keys: Path, allow_missing_files: bool) -> None:
    """Copy the running platform into a new folder.

    The copy shows the platform at one moment. It is checked when it is complete.
    """
    with Progress(translate("making the backup")):
        made = back_up(platform, directory, keys, allows_missing_files=allow_missing_files)
    saved = translate("{folder} has everything that was saved until {moment}, and can be read back.")
    print_line(saved.format(folder=directory, moment=made.moment))
    if made.lost_files:
        missing = translate("But these files were already missing here. Look for them in an older backup: {files}")
        print_line(missing.format(files=" ".join(made.lost_files)))
    advice = translate("Its keys are in {file}. Keep that file as long as the backup, in another place.")
    print_line(advice.format(file=made.secrets))
    if made.keys_elsewhere:
        advice = translate("It also needs these keys, which were not copied: {keys}")
        print_line(advice.format(keys=describe(made.keys_elsewhere)))


@_of_platform
@click.argument("directory", type=click.Path(path_type=Path, file_okay=False), required=False)
@_KEYS_FOLDER()
@click.option("--drill", is_flag=True, help="Only try the backup, in scratch space. The platform may keep running.")
@click.option("--allow-damaged", is_flag=True, help="Restore the files that are whole, and list the affected cases.")
@SKIP_OPTION
@click.option("--undo", metavar="NAME", help="Return to the data that a restore has set aside under this name.")
@click.option("--delete-previous", is_flag=True, help="Delete all data that restores have set aside.")
def restore(
    platform: Platform,
    *,
    directory: Path | None,
    keys: Path | None,
    drill: bool,
    allow_damaged: bool,
    skip: int,
    undo: str | None,
    delete_previous: bool,
) -> None:
    """Replace this platform's data by a backup.

    The backup is verified before anything changes, and the current data is set aside.
    """
    if sum(map(bool, (directory, undo, delete_previous))) != 1 or (drill and not directory):
        raise Failure("give one of these: the folder of a backup, --undo NAME, or --delete-previous")
    if directory and drill:
        with Progress(translate("trying the backup")):
            run_drill(platform, directory, keys)
    elif directory:
        with Progress(translate("restoring the backup")):
            moment, aside = restore_backup(platform, directory, keys, skip=skip, allows_damage=allow_damaged)
        print_line(describe_checklist(moment))
        _print_previous_data(aside)
        print_line("`onehall up` starts the platform.")
    elif undo:
        aside = undo_restore(platform, undo, skip)
        print_line(describe_undo_checklist())
        _print_previous_data(aside)
        if undo.endswith(COPY_SUFFIX):
            print_line("Install the previous release before `onehall up`, or it upgrades the data again.")
        else:
            print_line("`onehall up` starts the platform.")
    else:
        delete_previous_data(platform)
        print_line(translate("All data that restores have set aside is deleted."))


def _print_previous_data(aside: Path | None) -> None:
    if aside:
        previous = translate("The previous data is in {folder}. To return to it: `onehall restore --undo {name}`")
        print_line(previous.format(folder=aside, name=aside.name))
        print_line(translate("When you no longer need it: `onehall restore --delete-previous`"))


main = click.Group(
    "cli.local",
    {str(each.name): each for each in (run, up, down, status, env, logs, restart, stop, start, demo, backup, restore)},
)

if __name__ == "__main__":
    main()
