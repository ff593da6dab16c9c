"""The command `onehall demo`. It creates the demo's accounts and clients on a local platform, plays its stories, and
prints the emails that were sent."""

from __future__ import annotations

import sys
from dataclasses import asdict
from pathlib import Path
from urllib.parse import urlsplit

import click

from chassis.config.hardening_checks import is_remote
from chassis.config.settings import load_local_environment, local_environment
from chassis.util.state_folder import state_folder
from cli.common.settings_and_databases import operator_settings
from cli.common.suggestions import Choice
from cli.common.tables import (
    to_json_line,
    with_json_lines,
)
from cli.demo import production_guard
from cli.demo.mailbox import SUBFOLDERS, Mailbox
from services.identity.demo import ACCOUNTS

_yes_option = click.option(
    "--yes", "is_meant", is_flag=True, help="Invent people even if the platform may be one that real people use."
)


@click.group()
@click.pass_context
def demo(context: click.Context) -> None:
    """The demo of a local platform: its accounts, and its stories."""
    if context.invoked_subcommand != "mails":
        production_guard.require_demo()


@demo.command()
@_yes_option
@click.option("--no-sms", "disables_sms", is_flag=True, hidden=True, help="Disable the tour's text messages.")
def seed(is_meant: bool, disables_sms: bool) -> None:
    """Create the demo's accounts, clients, subscriptions and standard texts.

    You can run this again. It does not work in production.
    """
    if not is_meant:
        production_guard.require_test_platform(production_guard.BASE, production_guard.IDENTITY, production_guard.CASES)
    from cli.demo import seed  # its libraries load slowly, and the other commands of the demo do not need them

    seed.create(operator_settings())
    if disables_sms:
        from cli.demo import text_messages

        text_messages.disable()


@demo.command()
@_yes_option
@click.option("--first-run", "is_first_run", is_flag=True, hidden=True, help="Only if nobody has filed a case.")
def year(is_meant: bool, is_first_run: bool) -> None:
    """Invent a year of cases and messages on the running platform, and count them.

    In its last month, a step takes nine days, a photo is never accepted, and twelve people miss parking. A supervisor
    finds this at /work/mend. If you run this again, it adds only what an interrupted run has left out. It does not work
    in production.
    """
    if not is_meant:
        production_guard.require_test_platform(
            production_guard.BASE,
            production_guard.IDENTITY,
            production_guard.CASES,
            production_guard.RATING,
            production_guard.NOTIFY,
        )
    if operator_settings().environment != "local":
        raise click.ClickException("the cases of the demo are invented, so they are created on local platforms only")
    from cli.demo import sample_year  # this also loads slowly

    if is_first_run:
        sample_year.fill_unused()
    else:
        sample_year.invent()


@demo.command()
@click.argument("username", type=Choice([account.username for account in ACCOUNTS]), metavar="ACCOUNT")
@click.option(
    "--channel",
    type=Choice(["web", "app", "hall", "kiosk"]),
    show_default="hall for clerks, else web",
    help="The channel that the history names for this token's actions.",
)
def token(username: str, channel: str | None) -> None:
    """Print an access token of a demo account, such as `citizen` or `officer`, to try the API with.

    Use it within ten minutes: TOKEN=$(onehall demo token officer). In the hall, a citizen's token is that of `clerk`
    acting for them, and lasts five minutes. It does not work in production.
    """
    base = _local_base()
    from cli.demo import api_helpers  # this loads slowly, too

    click.echo(api_helpers.get_token(base, username, channel))


@demo.command()
@click.option("--closed", is_flag=True, help="Let `officer` approve it.")
def case(closed: bool) -> None:
    """File a case as `citizen`, and print its number, to try the API with.

    NUMBER=$(onehall demo case). It does not work in production.
    """
    base = _local_base()
    from cli.demo import api_helpers  # this loads slowly, too

    click.echo(api_helpers.file_case(base, closed=closed))


@demo.command()
@click.argument("username", type=Choice([account.username for account in ACCOUNTS]), metavar="ACCOUNT")
@click.argument("document", type=Choice(["identity", "photo"]), metavar="DOCUMENT")
def specimen(username: str, document: str) -> None:
    """Write a sample document of a demo account to standard output, to try uploads with.

    DOCUMENT is `identity` for the ID card, or `photo`. Each is a JPEG that is marked as a specimen:
    onehall demo specimen citizen photo >photo.jpg
    """
    if sys.stdout.isatty():
        raise click.ClickException(f"this writes a picture, so send it to a file or a pipe: add >{document}.jpg")
    from cli.demo import api_helpers  # this loads slowly, too

    click.echo(api_helpers.draw_specimen(username, document), nl=False)


@demo.command()
@click.argument("subscription")
@click.argument("number")
def event(subscription: str, number: str) -> None:
    """Print the next event about the case NUMBER from a SUBSCRIPTION of Civil Affairs.

    This reads the queue as the department's own system would, and discards earlier events about other cases. It does
    not work in production.
    """
    base = _local_base()
    from cli.demo import api_helpers  # this loads slowly, too

    click.echo(api_helpers.receive_event(base, subscription, number).to_json())


@demo.command()
@_yes_option
def play(is_meant: bool) -> None:
    """Play the demo's stories on the running platform, and print them.

    There are a case over four channels, a combined application, a case of two regions, a bad rating that ends well, and
    people who sign in with the logins that they have. The sign-in page then has the buttons of these logins.
    """
    if not is_meant:
        production_guard.require_test_platform(production_guard.BASE, production_guard.IDENTITY)
    load_local_environment()
    from cli.demo import stories as story  # its libraries load slowly, and no other command needs them

    story.play()


@demo.command()
@click.argument(
    "folder", type=click.Path(exists=True, file_okay=False, path_type=Path), default=lambda: state_folder() / "mail"
)
@with_json_lines
def mails(folder: Path, as_json: bool) -> None:
    """Print the emails that a local platform has stored in FOLDER, oldest first.

    A local platform sends no email to anybody. Without FOLDER, it is that of this machine's platform. In Compose's
    `mail-sink`, it is /tmp/mail.
    """
    if missing := [subfolder for subfolder in SUBFOLDERS if not (folder / subfolder).is_dir()]:
        raise click.ClickException(f"{folder} is not a folder of emails: it has no folder `{missing[0]}`")
    for mail in Mailbox(folder).read():
        if as_json:
            click.echo(to_json_line(asdict(mail)))
        else:
            click.echo(f"To: {mail.to}\nSubject: {mail.subject}\n\n{mail.text}\n{'-' * 40}")


def _local_base() -> str:
    """Return the URL of the local platform. Raise `ClickException` if the settings are those of another one.

    Somebody's shell may have only the URL of another platform, and then the other settings are the local ones.
    """
    settings = operator_settings()
    if settings.environment != "local":
        raise click.ClickException("the demo accounts exist on local platforms only")
    base = settings.base_url
    if is_remote(urlsplit(base).hostname) and base != local_environment().get("ONEHALL_BASE_URL"):
        raise click.ClickException(f"{base} is not the local platform: unset ONEHALL_BASE_URL")
    return base
