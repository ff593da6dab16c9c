"""The commands `onehall user invite` and `onehall user invitations`, for staff who have no password yet."""

from __future__ import annotations

import os
from pathlib import Path
from zoneinfo import ZoneInfo

import click

from chassis.domain.responses.staff_invitations import MAX_SLIPS, Slip
from cli.common import existence_checks
from cli.common.identity_context import identity_call, vault
from cli.common.settings_and_databases import operator_settings
from cli.common.suggestions import Choice
from onehall.contracts.errors import NotFound
from services.identity.core.accounts.domain import LOCALES
from services.identity.people.staff import invitations, queries

_NOT_INVITED = "{} has no invitation: the account is disabled, or in use (see `onehall user recover`)"


def link_of(code: str) -> str:
    return f"{operator_settings().base_url}/join/{code}"


@click.command()
@click.argument("username")
def invite(username: str) -> None:
    """Send USERNAME a new invitation, and print its link. The previous link and slip stop working.

    This is only for staff who have not chosen their password yet.
    """
    with identity_call().transaction() as tx:
        subject = queries.find(tx.session, vault, username)
        try:
            code = invitations.invite_again(tx, subject)
        except NotFound:
            raise click.ClickException(_NOT_INVITED.format(username)) from None
    click.echo(link_of(code))


@click.command("invitations")
@click.argument("file", type=click.Path(dir_okay=False, writable=True, path_type=Path))
@click.option("--department", help="Only staff of this department.")
@click.option("--user", "username", help="Only this person.")
@click.option("--language", type=Choice(LOCALES), default=LOCALES[0], show_default=True)
def print_invitations(file: Path, department: str | None, username: str | None, language: str) -> None:
    """Write the invitations that were not accepted yet to the PDF FILE, to be printed and cut apart.

    Invitations that were sent still work, and all work for 14 days from now. A file has 500 slips at most; further
    ones are numbered. Whoever has a file can use these accounts, so delete it after printing.
    """
    # imported here, because other commands would wait for them
    from cli.common import city_context
    from gateway import city
    from gateway.i18n import CATALOGUES
    from gateway.printing import pdf, templates
    from gateway.printing.invitation_slips import template_context

    if not file.parent.is_dir():
        raise click.BadParameter(f"there is no folder {file.parent}", param_hint="FILE")
    settings = operator_settings()
    city.use(city_context.current_city())
    offset = 0
    while slips := _slips(department, username, offset):
        data = template_context.template_data(
            slips, CATALOGUES[language], settings.base_url, ZoneInfo(settings.time_zone)
        )
        part = file.with_stem(f"{file.stem}-{offset // MAX_SLIPS + 1}") if offset else file
        try:
            _write_private(part, pdf.render(data, templates.INVITATION_SLIPS))
        except (pdf.RenderingFailed, OSError) as error:
            raise click.ClickException(f"{part} cannot be written: {error}") from error
        click.echo(f"{part}: {len(slips)} invitation{'s' if len(slips) > 1 else ''}")
        offset += MAX_SLIPS
    if not offset:
        raise click.ClickException(_NOT_INVITED.format(username) if username else "no invitation is waiting")


def _slips(department: str | None, username: str | None, offset: int) -> list[Slip]:
    with identity_call().transaction() as tx:
        if department:
            existence_checks.require_department(tx.session, department)
        subject = queries.find(tx.session, vault, username) if username else None
        return invitations.print_slips(tx, department, subject, offset)


def _write_private(file: Path, content: bytes) -> None:
    with open(file, "wb", opener=lambda path, flags: os.open(path, flags, 0o600)) as written:
        written.write(content)
