"""The entry point of the command `onehall`, with which operators manage a platform. If a command fails, it prints one
line that says why, and ends with exit code 2."""

from __future__ import annotations

import sys
from importlib import import_module
from importlib.util import find_spec
from typing import NamedTuple, NoReturn, cast

import click

from chassis.runtime.run import ignore_import_warnings
from chassis.util.startup_tuning import tune_for_command
from onehall.contracts.installed import require_one_package
from onehall.contracts.release import describe

FAILED = 2
LOCAL = "cli.local.__main__"
"""The module with the commands that run a platform on this machine. They need packages that production does without."""
_SUBSCRIPTIONS = "cli.commands.subscriptions_and_agreements"


class Entry(NamedTuple):
    """Where a command is, and the first sentence of its help. The sentence is repeated here, because importing all
    commands for `onehall --help` would take seconds."""

    module: str
    summary: str


TASKS = {
    "Run a platform on this machine": {
        "up": Entry(LOCAL, "Start the platform in the background."),
        "run": Entry(LOCAL, "Start the platform in this terminal."),
        "status": Entry(LOCAL, "Show each process, its port and its health."),
        "env": Entry(LOCAL, "Print the settings for clients, as `export` lines."),
        "logs": Entry(LOCAL, "Show or follow the log of PROCESS, or all logs."),
        "restart": Entry(LOCAL, "Restart the process NAME with all its replicas."),
        "stop": Entry(LOCAL, "Stop the process NAME, to try an outage."),
        "start": Entry(LOCAL, "Start the stopped process NAME."),
        "down": Entry(LOCAL, "Stop the platform and all its processes."),
        "backup": Entry(LOCAL, "Copy the running platform into a new folder."),
        "restore": Entry(LOCAL, "Replace this platform's data by a backup."),
        "demo": Entry("cli.demo.command", "The demo of a local platform: its accounts, and its stories."),
    },
    "Find and fix problems": {
        "doctor": Entry("cli.doctor.command", "Show what is wrong with the platform, and what to do."),
        "after-restore": Entry("cli.commands.backups.after_restore", "Prepare databases that your own tools restored."),
        "report-backup": Entry("cli.commands.report_backup", "Record that your own backup job has succeeded."),
        "changes": Entry("cli.commands.change_log", "List recent changes, newest first."),
        "case": Entry("cli.commands.cases", "One case: its events and its messages."),
        "events": Entry("cli.commands.events", "Events that wait or failed, and sending events again."),
        "delivery": Entry(
            "cli.commands.notification_deliveries", "Messages to people: what was sent, and what failed."
        ),
    },
    "Set up your city": {
        "init": Entry("cli.commands.init", "Prepare a new platform, and invite its first operator."),
        "city": Entry("cli.commands.city", "The city's regions, departments, offices, halls and staff."),
        "catalogue": Entry("cli.commands.catalogue.group", "Copy, import, publish, check and withdraw service items."),
    },
    "Manage accounts and security": {
        "user": Entry("cli.commands.users", "Accounts of citizens and staff."),
        "upstream": Entry("cli.commands.external_logins", "External logins, such as the province's."),
        "audit": Entry("cli.commands.audit_log", "The access log (audit log): who accessed citizens' data."),
        "key": Entry("cli.commands.keys", "The keys that sign tokens and encrypt data."),
    },
    "Connect other systems": {
        "client": Entry("cli.commands.clients", "OAuth clients: applications that can sign in to the platform."),
        "subscription": Entry(_SUBSCRIPTIONS, "Subscriptions of departments and organisations."),
        "agreement": Entry(_SUBSCRIPTIONS, "Who may get events about the cases of others."),
        "registry": Entry("cli.commands.registries", "Registers of evidence, and of people's own records."),
        "source": Entry("cli.commands.evidence_sources", "Agreements with outside organisations that give evidence."),
        "partner": Entry("cli.commands.partners", "Agreements with organisations that file for people."),
    },
    "Install and upgrade": {
        "size": Entry("cli.sizing.command", "Say which machines a platform for so many people needs."),
        "offline": Entry("cli.offline.command", "Write all that a machine without the internet needs."),
        "bundle": Entry("cli.offline.command", "Another name for `offline`."),
        "upgrade": Entry("cli.upgrade.command", "Convert the stopped platform's databases to this release."),
    },
}
COMMANDS = {name: entry for entries in TASKS.values() for name, entry in entries.items()}
_FOR_ANY_SCHEMA = ("upgrade", "after-restore", "report-backup")
"""The commands that operators run before or during an upgrade. All others refuse a database of another release."""


class Commands(click.Group):
    """The subcommands of `onehall`. The module of a subcommand is imported lazily, because some load slowly."""

    def list_commands(self, ctx: click.Context) -> list[str]:
        return [name for name, entry in COMMANDS.items() if entry.module != LOCAL or _can_run_here()]

    def get_command(self, ctx: click.Context, cmd_name: str) -> click.Command | None:
        if cmd_name not in COMMANDS:
            return None
        module = COMMANDS[cmd_name].module
        if module == LOCAL and not _can_run_here():
            raise click.ClickException(
                f"`{cmd_name}` is for a platform on this machine, and needs more packages: pip install 'onehall[local]'"
            )
        command: click.Command = getattr(import_module(module), cmd_name.replace("-", "_"))
        _keep_summaries_whole(command)
        return command

    def format_commands(self, ctx: click.Context, formatter: click.HelpFormatter) -> None:
        available = self.list_commands(ctx)
        width = max(map(len, available))
        for task, entries in TASKS.items():
            with formatter.section(task):
                formatter.write_dl(
                    [(name.ljust(width), entry.summary) for name, entry in entries.items() if name in available]
                )


def _keep_summaries_whole(command: click.Command) -> None:
    """Click cuts a summary that it takes from the help to one line, but wraps one that is set."""
    command.short_help = command.get_short_help_str(limit=sys.maxsize)
    if isinstance(command, click.Group):
        for subcommand in command.commands.values():
            _keep_summaries_whole(subcommand)


def _can_run_here() -> bool:
    return find_spec("supervisor") is not None


@click.group(cls=Commands, context_settings={"help_option_names": ["-h", "--help"]})
@click.version_option(describe(), message="%(prog)s %(version)s")
@click.pass_context
def onehall(context: click.Context) -> None:
    """Run a OneHall platform: its accounts, clients, service items, events and messages, and the demo.

    The settings in the environment say which platform. Without ONEHALL_ENVIRONMENT it is the local one of this
    checkout. `onehall COMMAND --help` explains a command.
    """
    name = str(context.invoked_subcommand)
    if name not in _FOR_ANY_SCHEMA and COMMANDS[name].module != LOCAL:
        from chassis.db import schema_check  # it loads the database's driver, which the help does not need

        context.with_resource(schema_check.enforced())


def main() -> None:
    tune_for_command()
    dispatch()


def dispatch() -> None:
    """Run the command that the arguments name. Tests call this in their own process, which must not be tuned."""
    require_one_package()
    ignore_import_warnings()
    try:
        onehall(prog_name="onehall", standalone_mode=False)
    except click.exceptions.NoArgsIsHelpError as error:
        error.show()
        sys.exit(FAILED)
    except click.NoSuchCommand as error:
        _fail(_describe_unknown_command(error))
    except click.ClickException as error:
        _fail(error.format_message())
    except click.Abort, KeyboardInterrupt:
        _fail("stopped")
    except Exception as error:
        # imported here, because it loads the database's driver, which the help does not need
        from cli.common.error_messages import describe_error

        message = describe_error(error)
        if message is None:
            raise
        _fail(message)


def _describe_unknown_command(error: click.NoSuchCommand) -> str:
    from cli.common.suggestions import did_you_mean  # the help does not need this either

    context = cast(click.Context, error.ctx)
    known = cast(click.Group, context.command).list_commands(context)
    advice = did_you_mean(error.command_name, known, f"`{context.command_path} --help` lists the commands")
    return f"there is no command {error.command_name}{advice}"


def _fail(message: str) -> NoReturn:
    click.echo("onehall: " + " ".join(message.split()), err=True)
    sys.exit(FAILED)


if __name__ == "__main__":
    main()
