"""Staff directory sync: asks an upstream (an external login) who works at its office, and plans how their roles here
must change.

Some upstreams have a list of staff. For others, each person has a token with which we ask whether the upstream still
knows them.
"""

from __future__ import annotations

import asyncio
import logging
from collections.abc import Collection, Mapping
from dataclasses import dataclass, field
from functools import partial

import httpx2

from chassis.util import clock
from onehall.contracts.errors import NotFound, ServiceUnavailable
from services.identity.authentication.upstreams import store as upstream_store
from services.identity.authentication.upstreams.base import (
    HasDepartments,
    ListsStaff,
    Renews,
    Slow,
    Unreadable,
    Upstream,
)
from services.identity.authentication.upstreams.commands import decrypt_options
from services.identity.authentication.upstreams.domain import PURPOSE
from services.identity.authentication.upstreams.providers.registry import KINDS
from services.identity.core.transaction import Call
from services.identity.notices.staff_refresh_token_check import Calls, Checked, check_all, in_transaction
from services.identity.people.staff import role_mapping_store, role_sync
from services.identity.people.staff.role_mapping_rules import Change, Person, Rules, are_too_many, plan

log = logging.getLogger(__name__)

_LIST_SECONDS = 120.0

Members = Mapping[str, Collection[str]]
"""The ids of people at an upstream, with their groups."""


@dataclass(frozen=True, slots=True)
class SyncPlan:
    """What an upstream says about its office.

    - `people`, `changes`: the people whom this platform knows, and what changes for them.
    - `members`: everybody who works there, or None if the upstream has no list.
    - `pauses`, `checked`: without a list, the accounts whose roles must be paused or resumed, and the results of
      checking each person.
    """

    people: list[Person]
    changes: list[Change]
    members: Members | None = None
    pauses: list[str] = field(default_factory=list)
    checked: Checked = field(default_factory=Checked)

    @property
    def needs_operator(self) -> int:
        """The number of people who would lose their roles, or 0 if they are so few that no operator has to confirm it.
        A pause does not count: a provider may let all tokens expire at once, and a sign-in lifts it."""
        losing = sum(change.revokes_roles for change in self.changes)
        return losing if are_too_many(losing, sum(bool(person.held) for person in self.people)) else 0


def open_upstream(call: Call, name: str, http: httpx2.AsyncClient) -> Upstream:
    """Return the upstream with this name, also if its button is hidden. Raise `NotFound`."""
    with call.transaction() as tx:
        row = upstream_store.get(tx.session, name)
    if row is None:
        raise NotFound("upstream", name)
    kind = KINDS[row.kind]
    return kind.open(decrypt_options(call.keys.cipher(PURPOSE), kind, row), http, clock.now)


async def find(calls: Calls, name: str, upstream: Upstream, rules: Rules, *, renews: bool) -> SyncPlan:
    """Ask who works at the office, and return the changes that the rules require. No role is changed yet. Raise an
    `UpstreamError` if the upstream has a list, and it is unusable or empty.

    With `renews`, an upstream without a list is asked about each person. Otherwise, its last responses count.
    """
    # read our people first: whoever signs in for the first time while the list is read may be missing there
    people = await in_transaction(calls, lambda tx: role_mapping_store.list_people(tx.session, name))
    if isinstance(upstream, ListsStaff):
        members = await _read_list(upstream, {their_id for person in people for their_id in person.ids}, rules)
        return SyncPlan(people, plan(people, members, rules), members)
    checked = await check_all(calls, name, upstream, people) if renews and isinstance(upstream, Renews) else Checked()
    known: dict[str, tuple[str, ...]] = {}
    for person in people:
        # only one of the person's ids there has the token
        current = [checked.groups[their_id] for their_id in person.ids if their_id in checked.groups]
        known |= dict.fromkeys(person.ids, current[0] if current else person.groups)
    # whoever has neither roles nor a token may have left long ago, so new roles wait for their next sign-in
    followed = [person for person in people if person.given.roles or person.has_token or not person.ids]
    pauses = await in_transaction(calls, lambda tx: role_mapping_store.list_pauses_due(tx.session, name))
    return SyncPlan(people, plan(followed, known, rules), None, pauses, checked)


def apply(calls: Calls, name: str, found: SyncPlan) -> int:
    """Make the changes that `find` has returned, in one transaction for each person. Return for how many people this
    has failed."""
    work = [partial(role_sync.settle_pause, subject=subject) for subject in found.pauses]
    work += [partial(role_sync.change, upstream=name, changed=change) for change in found.changes]
    failed = 0
    for change in work:
        try:
            with calls().transaction() as tx:
                change(tx)
        except ServiceUnavailable:
            raise
        except Exception:
            # the others must lose their roles anyway
            log.exception("the roles of one person from %s could not be changed", name)
            failed += 1
    return failed


async def _read_list(upstream: ListsStaff, known: Collection[str], rules: Rules) -> Members:
    try:
        async with asyncio.timeout(_LIST_SECONDS):
            members = {member.subject: member.groups async for member in upstream.list_staff(known)}
            if rules.covers_sub_departments and isinstance(upstream, HasDepartments):
                parents = await upstream.list_parents()
                members = {who: rules.with_parents(groups, parents) for who, groups in members.items()}
    except TimeoutError:
        raise Slow(f"{_LIST_SECONDS:.0f}s") from None
    if not members:
        raise Unreadable("empty-list")
    return members
