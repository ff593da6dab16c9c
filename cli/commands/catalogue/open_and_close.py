"""The commands `onehall catalogue open` and `close`, which decide whether a service guide can be filed online."""

from __future__ import annotations

import os
from collections import Counter
from collections.abc import Callable, Sequence
from datetime import datetime
from typing import Final

import click

from chassis.domain.actor_region import with_region
from chassis.domain.responses.item_opening import DepartmentItem
from cli.common import city_context
from cli.common.catalogue_messages import print_errors, refuse
from cli.common.dates import to_local_time
from cli.common.i18n import translate
from cli.common.identity_context import operator_actor
from cli.common.progress import Progress
from cli.common.settings_and_databases import cases_database, identity_database
from cli.common.suggestions import did_you_mean
from onehall.contracts.actors import Actor
from onehall.contracts.city import Directory, office_code
from onehall.contracts.errors import ServiceUnavailable
from services.cases.catalogue import cache, store
from services.cases.catalogue.directory_checks import Departments
from services.cases.catalogue.errors import BrokenCatalogue
from services.cases.catalogue.in_memory import Catalogue, ServiceItem
from services.cases.catalogue.withdrawal import require_items
from services.cases.city.cross_region.city_directory import Places
from services.cases.city.cross_region.office_gaps import find_gap
from services.cases.item_editing.opening import commands, queries
from services.identity.people.staff import store as staff

_IS_OPEN: Final = ("open", "long-form", "part")
_REASONS: Final = {
    "no-documents": "no materials, so probably nothing to apply for; name its code to open it",
    "missing-limit": "{missing} missing; add it to the list or with --set, and import again",
    "no-source": "no guide; import a list with materials and time limits",
    "external": "handled by another site; remove the site in the editor or the mapping file to open it here",
    "withdrawn": "withdrawn; `onehall catalogue restore` publishes it again",
    "long-form": "written in the long form; use `onehall catalogue withdraw`",
    "part": "a part of an open joint item; close or withdraw that first",
}
_DOUBTS: Final = {
    "visit": "{count:,} need a visit, which staff record before they approve",
    "counter": "{count:,} can be filed only at a counter",
    "audience": "{count:,} do not say who may apply, so both people and companies can",
    "blank": "{count:,} demand a form without a blank; upload blanks at /department/blank-forms",
}
_MAX_EXAMPLES: Final = 3


def _selection(command: Callable[..., None]) -> Callable[..., None]:
    command = click.option("--all", "every", is_flag=True, help="The services of all departments.")(command)
    command = click.option("--department", metavar="CODE", help="The services of a department: code or name.")(command)
    return click.argument("codes", nargs=-1)(command)


@click.command("open")
@_selection
@click.option(
    "--new-since",
    "since",
    type=click.DateTime(["%Y-%m-%d", "%Y-%m-%dT%H:%M:%S%z"]),
    callback=to_local_time,
    metavar="TIME",
    help="Only services that were added since this day or time, and have never been open.",
)
@click.option("--dry-run", "is_dry", is_flag=True, help="Count what is doubtful, and open nothing.")
def open_items(
    codes: tuple[str, ...], department: str | None, every: bool, since: datetime | None, is_dry: bool
) -> None:
    """Open service guides, so that people can apply.

    A service needs both time limits, and an officer of its department who works in its region. --department and --all
    leave out the others and guides without materials, and say why. Named services are all opened, or none.
    """
    catalogue, directory, rows = _select(codes, department, every)
    if since:
        with cases_database().transaction() as session:
            new = store.list_new_since(session, since)
        rows = [row for row in rows if row["code"] in new]
    closed = [row for row in rows if row["state"] not in _IS_OPEN]
    possible = _possible(closed, ("guide", "no-documents") if codes else ("guide",), "opened" if codes else None)
    staffed = _with_officers(catalogue, directory, [catalogue.get(code) for code in possible])
    if len(staffed) < len(possible) and (codes or not staffed):
        raise click.ClickException(translate("nothing was opened: officers are missing"))
    _print_doubts(closed, set(staffed))
    warn_of_incomplete_offices([catalogue.get(code) for code in staffed])
    if is_dry:
        click.echo(translate("{count:,} would be opened; nothing was changed").format(count=len(staffed)))
        return
    summary = translate("{done:,} opened, {same:,} open already, {left:,} left out")
    _change(staffed, summary, len(rows), len(closed), online=True)


@click.command("close")
@_selection
def close_items(codes: tuple[str, ...], department: str | None, every: bool) -> None:
    """Close services: their guides stay, but nobody can apply.

    Cases and results go on. Drafts are kept until they expire, and can be filed if the service opens again.
    """
    _, _, rows = _select(codes, department, every)
    opened = [row for row in rows if row["state"] in _IS_OPEN]
    summary = translate("{done:,} closed, {same:,} closed already, {left:,} left out")
    _change(_possible(opened, ("open",), "closed" if codes else None), summary, len(rows), len(opened), online=False)


def _select(
    codes: Sequence[str], department: str | None, every: bool
) -> tuple[Catalogue, Directory, list[DepartmentItem]]:
    if bool(codes) + (department is not None) + every != 1:
        raise click.UsageError(translate("name the codes of the items, or use either --department or --all"))
    database = cases_database()
    with Progress(translate("reading the catalogue")):
        catalogue = cache.published(database)
    directory, _ = city_context.read_directory(catalogue)
    try:
        items = require_items(catalogue, codes) if codes else catalogue.all()
    except BrokenCatalogue as broken:
        refuse(map(str, broken.errors), "changed")
    if department is not None:
        code = _department(directory, department)
        items = [item for item in items if item.department == code]
    if not items:
        raise click.ClickException(translate("there are no services yet; run `onehall catalogue import FILE` first"))
    with database.transaction() as session:
        return catalogue, directory, queries.list_states(session, catalogue, items)


def _department(directory: Directory, spelling: str) -> str:
    departments = Departments(directory)
    if spelling.strip() and (found := departments.spellings.find(spelling) or departments.find(spelling)):
        return found["code"]
    advice = did_you_mean(spelling, departments.spellings, "see /operator/city")
    raise click.BadParameter(f"the directory has no {spelling!r}{advice}", param_hint="--department")


def _possible(rows: Sequence[DepartmentItem], states: Sequence[str], undone: str | None) -> list[str]:
    """Return the codes of the items in these states, and explain the others. With `undone`, these are errors."""
    by_reason: dict[str, list[str]] = {}
    for row in rows:
        if row["state"] not in states:
            template = _REASONS[row["state"]]
            reason = translate(template).format(missing=", ".join(row["missing"]))
            by_reason.setdefault(reason, []).append(row["code"])
    if by_reason and undone:
        refuse((f"{code}: {reason}" for reason, codes in by_reason.items() for code in codes), undone)
    for reason, codes in by_reason.items():
        click.echo(translate("{count:,} left out: {reason}").format(count=len(codes), reason=reason), err=True)
        click.echo(f"  {_examples(codes)}", err=True)
    return [row["code"] for row in rows if row["state"] in states]


def _print_doubts(rows: Sequence[DepartmentItem], opened: set[str]) -> None:
    for doubt, template in _DOUBTS.items():
        if names := [row["name"]["zh-Hans"] for row in rows if row["code"] in opened and doubt in row["doubts"]]:
            click.echo(translate(template).format(count=len(names)), err=True)
            click.echo(f"  {_examples(names)}", err=True)


def _examples(names: Sequence[str]) -> str:
    return ", ".join(names[:_MAX_EXAMPLES]) + (", ..." if len(names) > _MAX_EXAMPLES else "")


def warn_of_incomplete_offices(opened: Sequence[ServiceItem]) -> None:
    """Name the offices whose services the pages would not open."""
    if not opened:
        return
    places = Places.of(city_context.read_directory(None)[0])
    gaps = dict.fromkeys(find_gap(places, item) for item in opened)
    for gap in filter(None, gaps):
        office = office_code(gap.authority, gap.region)
        if gap.lacks_name:
            line = translate("warning: the office {office} has no full name, so its documents may bear a wrong one")
            print_errors([line.format(office=office)])
        if gap.lacks_reviewer:
            line = translate("warning: the office {office} has no reviewing authority, so its refusals name none")
            print_errors([line.format(office=office)])
    if any(gaps):
        print_errors([translate("Enter what is missing at /operator/city/offices, or in the city's workbook.")])


def warn_of_missing_officers(items: Sequence[ServiceItem]) -> None:
    """Name the open items whose cases nobody would see."""
    # publishing also works with the database of `cases` alone
    if not os.environ.get("ONEHALL_IDENTITY_DATABASE_URL"):
        return
    try:
        staffed = _staffed(city_context.read_directory(None)[0], items)
    except SystemExit, ServiceUnavailable:
        if any(item.is_online for item in items):
            print_errors([translate("warning: could not check whether the open items have officers")])
        return
    line = translate("warning: people can apply for {code}, but it has no officer; add one at /operator/staff")
    print_errors(line.format(code=item.code) for item in items if item.is_online and item not in staffed)


def _staffed(directory: Directory, items: Sequence[ServiceItem]) -> set[ServiceItem]:
    with identity_database().transaction() as session:
        posts = staff.list_officer_posts(session)
    places = Places.of(directory)
    officers = [Actor("officer", "", roles=("officer",), department=each.department, hall=each.hall) for each in posts]
    officers = [with_region(each, places) if each.hall else each for each in officers]
    return {item for item in items if any(queries.can_work_on(each, item) for each in officers)}


def _with_officers(catalogue: Catalogue, directory: Directory, items: Sequence[ServiceItem]) -> list[str]:
    """Return the codes of the items on whose cases an officer can work, and name the offices that have none."""
    staffed = _staffed(directory, items)
    if lacking := Counter((item.department, item.region) for item in items if item not in staffed):
        line = translate("{count:,} left out: {name} ({code}) has no officer for the region {region}")
        print_errors(
            line.format(
                count=count, name=(catalogue.department_name(code) or {}).get("zh-Hans", code), code=code, region=region
            )
            for (code, region), count in lacking.most_common()
        )
        advice = "Add officers at /operator/staff, without a hall or at a hall of that region, and run this again."
        click.echo(translate(advice), err=True)
    return [item.code for item in items if item in staffed]


def _change(codes: Sequence[str], summary: str, selected: int, attempted: int, *, online: bool) -> None:
    checking = translate("checking {done:,} of {total:,} services")
    with Progress(checking.format(done=0, total=len(codes))) as progress:

        def show(done: int, total: int) -> None:
            progress.text = checking.format(done=done, total=total) if done < total else translate("saving")

        try:
            changed = commands.set_online(cases_database(), codes, operator_actor().subject, show, online=online)
        except BrokenCatalogue as broken:
            refuse(map(str, broken.errors), "changed")
    result = summary.format(done=len(changed), same=selected - attempted, left=attempted - len(changed))
    click.echo(result)
    progress.end_log(result)
