"""The entry point of the command `onehall`, with which operators manage a platform. If a command fails, it prints one
line that says why, and ends with exit code 2."""

from __future__ import annotations

import sys
from importlib import import_module
from importlib.util import find_spec

import click

from chassis.runtime.run import ignore_import_warnings
from chassis.util.startup_tuning import fast_imports
from cli.common.outage_messages import is_of_another_release, unavailable
from onehall.contracts.errors import Fault, InvalidInput, NotFound, ServiceError, ServiceUnavailable, UsernameTaken
from onehall.contracts.installed import require_one_package
from onehall.contracts.release import describe

FAILED = 2
LOCAL = "cli.local.__main__"
"""The module with the commands that run a platform on this machine. They need packages that production does without."""
MODULES = {
    **dict.fromkeys(("run", "up", "down", "status", "backup", "restore", "restart"), LOCAL),
    "agreement": "cli.commands.subscriptions_and_agreements",
    "audit": "cli.commands.audit_log",
    "bundle": "cli.offline.command",
    "case": "cli.commands.cases",
    "catalogue": "cli.commands.catalogue.command",
    "changes": "cli.commands.change_log",
    "city": "cli.commands.city",
    "client": "cli.commands.clients",
    "delivery": "cli.commands.notification_deliveries",
    "demo": "cli.demo.command",
    "doctor": "cli.doctor.command",
    "events": "cli.commands.events",
    "init": "cli.commands.init",
    "key": "cli.commands.keys",
    "offline": "cli.offline.command",
    "partner": "cli.commands.partners",
    "registry": "cli.commands.registries",
    "size": "cli.sizing.command",
    "source": "cli.commands.evidence_sources",
    "subscription": "cli.commands.subscriptions_and_agreements",
    "upgrade": "cli.commands.upgrade",
    "upstream": "cli.commands.external_logins",
    "user": "cli.commands.users",
}


class Commands(click.Group):
    """The subcommands of `onehall`. The module of a subcommand is imported lazily, because some load slowly."""

    def list_commands(self, ctx: click.Context) -> list[str]:
        return [name for name, module in MODULES.items() if module != LOCAL or _can_run_here()]

    def get_command(self, ctx: click.Context, cmd_name: str) -> click.Command | None:
        if cmd_name not in MODULES:
            return None
        if MODULES[cmd_name] == LOCAL and not _can_run_here():
            raise click.ClickException(
                f"`{cmd_name}` is for a platform on this machine, and needs more packages: pip install 'onehall[local]'"
            )
        with fast_imports(freezes=False):
            command: click.Command = getattr(import_module(MODULES[cmd_name]), cmd_name)
        return command


def _can_run_here() -> bool:
    return find_spec("supervisor") is not None


@click.group(cls=Commands, context_settings={"help_option_names": ["-h", "--help"]})
@click.version_option(describe(), message="%(prog)s %(version)s")
def onehall() -> None:
    """Run a OneHall platform: its accounts, clients, service items, events and messages, and the demo.

    The settings in the environment say which platform. Without ONEHALL_ENVIRONMENT it is the local one of this
    checkout.
    """


def main() -> None:
    require_one_package()
    ignore_import_warnings()
    try:
        onehall(prog_name="onehall", standalone_mode=False)
    except click.ClickException as error:
        _fail(error.format_message())
    except (click.Abort, KeyboardInterrupt):
        _fail("stopped")
    except ServiceError as error:
        _fail(_error_message(error))
    except Exception as error:
        if not is_of_another_release(error):
            raise
        _fail(
            "the database belongs to another release than this command: run `python -m chassis.migrate`"
            " (docs/operate/install/upgrade.md)"
        )


def _fail(message: str) -> None:
    click.echo("onehall: " + " ".join(message.split()), err=True)
    sys.exit(FAILED)


def _error_message(error: ServiceError) -> str:
    match error:
        case InvalidInput():
            return "; ".join(_validation_message(error_detail) for error_detail in error.faults)
        case NotFound():
            return f"there is no such {error.args[0]}: {error.args[1]}"
        case UsernameTaken():
            return f"the user name {error.args[0]} is taken"
        case ServiceUnavailable():
            return unavailable(error)
    return f"{type(error).__name__}: {' '.join(map(str, error.args))}"


_RULES = {
    "known": "choose one of: {value}",
    "notSubscribable": "choose one of: {value}",
    "matchesNothing": "no service item has all these values together; each of them alone exists",
    "future": "{value} is in the past",
    "alone": "nobody can have the role {value} and another role",
    "needsRole": "this needs one of these roles: {value}",
    "has": "the account does not have the role {value}",
    "required": "this is missing",
    "oneCase": "this is the number of several cases; give the number of one of them",
    "owner": "{value} cannot be used: write small letters, digits and -, and not the name of a department",
    "address": "{value} cannot be used: the address needs https and a host, may have a path, and has no user name",
    "no-such-item": "there is no service item {value}",
    "unique": "this is already taken",
    "exists": "there is no {value}",
    "enum": "{value} is unknown, or cannot be used with the rest",
    "not": "{value} cannot be used here",
    "format": "the format is wrong ({value})",
    "pattern": "this does not match {value}",
    "characters": "this contains characters that cannot be stored",
    "minItems": "give at least {value}",
    "minLength": "use at least {value} characters",
    "maxLength": "use at most {value} characters",
    "minimum": "the lowest possible value is {value}",
    "maximum": "the highest possible value is {value}",
    "formatMinimum": "the first possible day is {value}",
    "password": "this is too easy to guess: many people use it, or it contains the person's own data",
}


def _validation_message(error_detail: Fault) -> str:
    value = error_detail["value"]
    shown = ", ".join(map(str, value)) if isinstance(value, list) else value
    rule = _RULES.get(error_detail["rule"], "{value} breaks the rule {rule}").format(
        value=shown, rule=error_detail["rule"]
    )
    return f"{error_detail['pointer'].removeprefix('/')}: {rule}"


if __name__ == "__main__":
    main()
