"""The RPC methods with which operators manage staff on the pages. They do the same as the command `onehall user`."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any

from chassis.db import change_log
from chassis.db.database import Session
from chassis.db.job_scheduler import Due
from chassis.domain.responses.staff_changes import PostChange, PostPreview, StaffDetails
from chassis.domain.responses.staff_import import ListedStaff, StaffImportResult, StaffRow
from chassis.domain.responses.staff_invitations import InvitedCount, Slip
from chassis.runtime.rpc import rpc
from chassis.runtime.timer import on_due, timer
from chassis.util import clock
from onehall.contracts.city import InUse
from onehall.contracts.errors import Fault, InvalidInput
from services.identity.core.accounts.roles import require_operator
from services.identity.core.base import IdentityBase, rpc_in_transaction
from services.identity.core.secret_forms import require_first_use
from services.identity.core.transaction import Transaction
from services.identity.people.staff import (
    bulk_import,
    commands,
    corrections,
    invitations,
    new_staff,
    onboarding,
    post_preview,
    queries,
)
from services.identity.people.staff.operator_auth import require_fresh_operator, require_present_operator

PAGE_SIZE = 50


class StaffEntrypoints(IdentityBase):
    @rpc
    def list_staff(
        self,
        session: str,
        role: str | None = None,
        department: str | None = None,
        after: str | None = None,
        search: str | None = None,
        invited: bool = False,
    ) -> dict[str, Any]:
        with self._transaction() as tx:
            require_present_operator(tx, session)
            return queries.list_page(tx.session, role, department, after, PAGE_SIZE, search, invited=invited)

    list_staff_of = rpc_in_transaction(queries.list_working)
    get_staff_names = rpc_in_transaction(queries.get_staff_names)
    get_post_counts = rpc_in_transaction(queries.get_post_counts)
    list_new_staff = rpc_in_transaction(new_staff.list_page)

    @on_due(new_staff.ANNOUNCE)
    def on_new_staff_due(self, session: Session, due: Due) -> None:
        new_staff.announce(session, due)

    @timer(interval=3600, ends_things=True)
    def prune_new_staff(self) -> None:
        with self.database.transaction() as session:
            new_staff.prune(session, clock.now())

    @rpc
    def get_in_use(self) -> InUse:
        with self._transaction() as tx:
            require_operator(tx.actor)
            return queries.in_use(tx.session)

    @rpc
    def list_staff_for_sheet(self, session: str) -> list[ListedStaff]:
        with self._transaction() as tx:
            require_present_operator(tx, session)
            staff = queries.list_for_sheet(tx.session)
            change_log.record(tx.session, "staff", "workbook", f"downloaded ({len(staff):,} people)", tx.actor.subject)
            return staff

    @rpc
    def import_staff(
        self, session: str, rows: list[StaffRow], dry_run: bool = False, disable_missing: bool = False
    ) -> StaffImportResult:
        call = self._call()
        with call.transaction() as tx:
            require_fresh_operator(tx, session, counted=not dry_run)
        return bulk_import.import_staff(call, rows, dry_run=dry_run, disable_missing=disable_missing)

    @rpc
    def find_staff_member(self, session: str, username: str) -> str:
        """Return the permanent id of the account with this user name, number or address.

        The pages use this id in their URLs. A name or number must not be there, because URLs are written to logs.
        """
        with self._transaction() as tx:
            require_present_operator(tx, session)
            return queries.find(tx.session, lambda: tx.keys.vault, username)

    @rpc
    def get_staff_member(self, session: str, subject: str) -> dict[str, Any]:
        """Return an account for the page on which an operator can change it. So the operator must have signed in as
        recently as for the change itself."""
        with self._transaction() as tx:
            require_fresh_operator(tx, session)
            shown = queries.show(tx, queries.name_of(tx.session, subject))
            if shown["roles"]:
                shown["contacts"] = corrections.get_contacts(tx, subject)
            return shown | {"is_own": subject == tx.actor.subject}

    @rpc
    def get_operator(self, session: str) -> None:
        """Raise an error unless the caller is an operator who can change staff accounts now."""
        with self._transaction() as tx:
            require_fresh_operator(tx, session)

    @rpc
    def add_staff_member(self, session: str, said: dict[str, Any], form_key: str) -> str:
        """Create a staff account. `said` (a released RPC parameter) is the payload with its details."""
        call, member = self._call(), onboarding.require_new_member(said)
        with call.transaction() as tx:
            require_fresh_operator(tx, session, counted=True)
        with call.transaction() as tx:
            require_first_use(tx, form_key, f"new {member.account.username}")
            return onboarding.open_account_in(tx, member)

    @rpc
    def correct_staff_member(self, session: str, subject: str, details: StaffDetails) -> bool:
        with self._change(session, subject) as (tx, _):
            return corrections.correct(tx, subject, details)

    @rpc
    def get_post_preview(self, session: str, subject: str, change: PostChange) -> PostPreview:
        if change["action"] != "disable":
            _require_choice(change["roles"], change["department"], change["hall"], change["region"])
        with self._transaction() as tx:
            require_fresh_operator(tx, session)
            return post_preview.preview(tx, queries.name_of(tx.session, subject), change)

    @rpc
    def list_invited_staff(self, session: str) -> list[InvitedCount]:
        with self._transaction() as tx:
            require_present_operator(tx, session)
            return queries.count_invited(tx.session)

    @rpc
    def invite_again(self, session: str, subject: str, form_key: str) -> str:
        with self._change(session, subject) as (tx, _):
            require_first_use(tx, form_key, subject)
            return invitations.invite_again(tx, subject)

    @rpc
    def print_invitations(
        self, session: str, department: str | None = None, subject: str | None = None, offset: int = 0
    ) -> list[Slip]:
        with self._transaction() as tx:
            require_fresh_operator(tx, session, counted=True)
            return invitations.print_slips(tx, department, subject, offset)

    @rpc
    def grant_role(
        self,
        session: str,
        subject: str,
        roles: list[str],
        department: str | None = None,
        hall: str | None = None,
        region: str | None = None,
    ) -> None:
        _require_choice(roles, department, hall, region)
        with self._change(session, subject) as (tx, username):
            commands.grant(tx, username, roles, department=department, hall=hall, region=region)

    @rpc
    def revoke_role(self, session: str, subject: str, roles: list[str]) -> None:
        _require_choice(roles)
        with self._change(session, subject) as (tx, username):
            commands.revoke(tx, username, roles)

    @rpc
    def disable_account(self, session: str, subject: str) -> None:
        with self._change(session, subject) as (tx, username):
            commands.disable(tx, username)

    @rpc
    def enable_account(self, session: str, subject: str) -> None:
        with self._change(session, subject) as (tx, username):
            commands.enable(tx, username)

    @rpc
    def reset_factors(self, session: str, subject: str) -> None:
        with self._change(session, subject) as (tx, username):
            commands.reset_factors(tx, username)

    @contextmanager
    def _change(self, session: str, subject: str) -> Iterator[tuple[Transaction, str]]:
        """Check that the operator may change staff accounts now, and open a transaction for the change. Yield it
        together with the user name of the account."""
        with self._transaction() as tx:
            require_fresh_operator(tx, session, counted=True)
            yield tx, queries.name_of(tx.session, subject)


def _require_choice(roles: list[str], *workplace: str | None) -> None:
    """Refuse a form in which the operator has chosen nothing. At the command line, revoking no role means all roles."""
    if not roles and not any(workplace):
        raise InvalidInput([Fault(pointer="/roles", rule="minItems", value=1)])
