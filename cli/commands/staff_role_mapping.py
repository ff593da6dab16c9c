"""The command `onehall upstream staff`. It maps the groups of an office's external login to staff roles."""

from __future__ import annotations

import asyncio
from collections.abc import Iterator
from dataclasses import replace
from datetime import UTC, datetime
from pathlib import Path

import click

from chassis.util import yaml_files
from cli.common.directory_warnings import warn_of_unlisted
from cli.common.identity_context import explaining_key_errors, identity_call, note_change
from cli.common.suggestions import did_you_mean, suggesting
from services.identity.authentication.upstreams import store
from services.identity.authentication.upstreams.base import HasDepartments, ListsStaff, NotSignedIn
from services.identity.authentication.upstreams.http_client import open_client
from services.identity.core.accounts.roles import Post
from services.identity.core.transaction import Call
from services.identity.notices import staff_sync_plan
from services.identity.notices.staff_refresh_token_check import Calls
from services.identity.notices.staff_sync_plan import SyncPlan
from services.identity.people.staff import role_mapping_store, role_sync
from services.identity.people.staff.role_mapping_rules import Change, Person, Rules, read_rules


@click.command()
@click.argument("name")
@click.argument("file", required=False, type=click.Path(exists=True, dir_okay=False, path_type=Path))
@click.option("--apply", "is_applied", is_flag=True, help="Make the changes that are shown.")
def staff(name: str, file: Path | None, is_applied: bool) -> None:
    """Show who gains and who loses which role, if the groups of the upstream NAME give the roles in FILE.

    With --apply, the file counts from now on, and so do changes of the office's list. Without FILE, this shows what the
    present rules change now. That is nothing, unless so many people would lose their roles at once that you must
    confirm it with --apply.
    """
    first = identity_call()

    def calls() -> Call:
        return replace(first, now=datetime.now(UTC))

    rules = _read(file) if file else _current_rules(calls, name)
    warn_of_unlisted([post.department for _, post in rules.posts], [post.hall for _, post in rules.posts])
    with suggesting(list_upstream_names, name), explaining_key_errors():
        found, has_list = asyncio.run(_find(calls, name, rules))
        for line in _report_lines(name, found, rules):
            click.echo(line)
        if not is_applied:
            click.echo("Nothing has changed. Add --apply to make it count.")
            return
        with calls().transaction() as tx:
            role_sync.save_rules(tx, name, rules, has_list=has_list)
            note_change(tx.session, "upstream", name, "staff changed")
        if failed := staff_sync_plan.apply(calls, name, found):
            raise click.ClickException(f"the rules count now, but the roles of {failed} people could not be changed")
    click.echo("All of this counts now.")


def list_upstream_names() -> list[str]:
    with identity_call().transaction() as tx:
        return [upstream.name for upstream in store.list_all(tx.session)]


def _read(file: Path) -> Rules:
    try:
        return read_rules(yaml_files.read(file))
    except ValueError as error:
        raise click.ClickException(str(error)) from None


def _current_rules(calls: Calls, name: str) -> Rules:
    with calls().transaction() as tx:
        office = role_mapping_store.get(tx.session, name)
    if office is None:
        message = f"{name} gives nobody a role yet: name a file that says which group gives which"
        raise click.ClickException(message + did_you_mean(name, list_upstream_names()))
    return office.rules


async def _find(calls: Calls, name: str, rules: Rules) -> tuple[SyncPlan, bool]:
    async with open_client() as http:
        upstream = staff_sync_plan.open_upstream(calls(), name, http)
        if rules.covers_sub_departments and not isinstance(upstream, HasDepartments):
            raise click.ClickException(
                f"{name} has no tree of departments: remove `sub_departments`, and name each group"
            )
        try:
            found = await staff_sync_plan.find(calls, name, upstream, rules, renews=False)
        except NotSignedIn as error:
            raise click.ClickException(f"{name} does not say who works there: {error.word} ({error.reason})") from None
        return found, isinstance(upstream, ListsStaff)


def _report_lines(name: str, found: SyncPlan, rules: Rules) -> Iterator[str]:
    lines = [line for change in found.changes if (line := _line(change))]
    yield from lines
    yield f"{len(lines)} of {len(found.people)} people who use {name} here gain or lose something."
    if found.members is not None:
        known = {their_id for person in found.people for their_id in person.ids}
        later = sum(bool(rules.post_of(groups).roles) for who, groups in found.members.items() if who not in known)
        yield f"{later} others get their roles when they first sign in with {name}."
    else:
        yield from _warnings(name, [person for person in found.people if person.held and person.ids])
    if losing := found.needs_operator:
        yield f"{losing} would lose their roles at once. Is the list right? This never happens without --apply."


def _warnings(name: str, staff: list[Person]) -> Iterator[str]:
    if paused := ", ".join(person.username for person in staff if person.is_refused):
        yield f"{name} no longer knows these sign-ins, so the roles are paused until the people come back: {paused}"
    working = [person for person in staff if not person.is_refused]
    if without := ", ".join(person.username for person in working if not person.has_token):
        yield f"Nobody would notice if these leave, because there is no refresh token: {without}"
    if failing := ", ".join(
        f"{each.username} ({each.check_error})" for each in working if each.has_token and each.check_error
    ):
        yield f"The last check of these had no result: {failing}"


def _line(change: Change) -> str:
    """Return a line that says what changes for a person. It is empty if only their groups change, and this has no
    effect on their roles or their place of work."""
    person, before, after = change.person, change.person.given, change.post
    gained = [role for role in after.roles if role not in before.roles]
    lost = [role for role in before.roles if role not in after.roles]
    parts = [f"gains {', '.join(gained)}"] if gained else []
    parts += [f"loses {', '.join(lost)}"] if lost else []
    if after.roles and _workplace(before) != _workplace(after):
        parts.append(f"works at {_workplace(after)}")
    if change.has_left:
        parts.append("is no longer there")
    return f"{person.username} ({person.name}): {', '.join(parts)}" if parts else ""


def _workplace(post: Post) -> str:
    return " and ".join(unit for unit in (post.department, post.hall) if unit) or "no department"
