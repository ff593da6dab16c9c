"""`onehall city merge` and `onehall city move`, which hand work over to another department."""

from __future__ import annotations

import sys
from collections.abc import Iterable

import click

from chassis.domain import directory_errors
from cli.common import city_context
from cli.common.i18n import current_language
from cli.common.settings_and_databases import cases_database
from cli.common.suggestions import did_you_mean
from gateway.i18n import CATALOGUES
from gateway.web.impact_report import describe_impact
from onehall.contracts.city import (
    ChangeResult,
    CitySource,
    Department,
    Directory,
    DirectoryChange,
    Office,
    Region,
    empty_directory,
    office_code,
)
from onehall.contracts.errors import TextChanged
from onehall.contracts.fuzzy_lookup import Spellings
from services.cases.catalogue import cache
from services.cases.city import commands, queries

_DRY_RUN = click.option("--dry-run", is_flag=True, help="Only show what is affected.")
_YES = click.option("--yes", is_flag=True, help="Do not ask at a terminal.")


@click.command()
@click.argument("department")
@click.option("--into", required=True, help="The successor: a department's code or name.")
@click.option("--region", help="Close only the office in this region.")
@_DRY_RUN
@_YES
def merge(department: str, into: str, region: str | None, dry_run: bool, yes: bool) -> None:
    """Close DEPARTMENT, and hand its services, cases, licences, messages and bad ratings to a successor."""
    source = _read_source()
    directory = source["directory"]
    closed = _find(directory["departments"], department, "DEPARTMENT")
    successor = _find(directory["departments"], into, "--into")["code"]
    put = empty_directory()
    if region is None:
        put["departments"] = [{**closed, "closed": True, "successor": successor}]
    else:
        region = _find(directory["regions"], region, "--region")["code"]
        new = Office(code=office_code(closed["code"], region), department=closed["code"], region=region)
        office = next((office for office in directory["offices"] if office["code"] == new["code"]), new)
        put["offices"] = [{**office, "closed": True, "successor": successor}]
    _change(source, {"put": put}, dry_run=dry_run, yes=yes)


@click.command()
@click.argument("codes", nargs=-1, required=True)
@click.option("--to", required=True, help="The new department: its code or name.")
@_DRY_RUN
@_YES
def move(codes: tuple[str, ...], to: str, dry_run: bool, yes: bool) -> None:
    """Move the services with these CODES to another department, with their cases, licences and bad ratings."""
    source = _read_source()
    department = _find(source["directory"]["departments"], to, "--to")["code"]
    _change(source, {"put": empty_directory(), "move": dict.fromkeys(codes, department)}, dry_run=dry_run, yes=yes)


def print_impact(result: ChangeResult, directory: Directory) -> None:
    for name, text in describe_impact(result, CATALOGUES[current_language()], directory):
        click.echo(f"{name}: {text}")


def _read_source() -> CitySource:
    with city_context.editing() as editing:
        return queries.get_source(editing)


def _find[Entry: (Department, Region)](entries: list[Entry], spelling: str, option: str) -> Entry:
    spellings = Spellings(entries)
    if found := spellings.find(spelling):
        return found
    advice = did_you_mean(spelling, spellings, "see /operator/city")
    raise click.BadParameter(f"the directory has no {spelling!r}{advice}", param_hint=option)


def _change(source: CitySource, change: DirectoryChange, *, dry_run: bool, yes: bool) -> None:
    translate = CATALOGUES[current_language()]
    print_impact(_send(source, change, dry_run=True), source["directory"])
    if dry_run:
        click.echo(translate("workbook.cli-dry-run"))
        return
    if sys.stdin.isatty() and not yes:
        click.confirm(translate("entries.save"), abort=True)
    _send(source, change, dry_run=False)
    click.echo(translate("usage.handed-over"))


def _send(source: CitySource, change: DirectoryChange, *, dry_run: bool) -> ChangeResult:
    language = current_language()
    in_use = city_context.in_use()
    try:
        with city_context.editing() as editing:
            result = commands.change_directory(editing, change, source["revision"], in_use, dry_run)
    except TextChanged as error:
        raise click.ClickException(CATALOGUES[language]("workbook.cli-changed-meanwhile")) from error
    if errors := result["errors"]:
        message = "\n".join(directory_errors.message(error, language) for error in errors)
        if advice := _suggest_items(change.get("move", {})):
            message = message.rstrip(".。") + advice
        raise click.ClickException(message)
    return result


def _suggest_items(codes: Iterable[str]) -> str:
    known = Spellings({"code": item.code} for item in cache.published(cases_database()).all())
    return "".join(did_you_mean(code, known) for code in codes)
