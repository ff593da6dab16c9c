"""The RPC methods with which operators and supervisors manage clients. `session` is the secret of the browser's
session: a change needs a recent sign-in, as a change of staff does, and an access token alone is not enough."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager

from chassis.domain.responses.clients import ClientDetails, ClientPage, ClientView, ClientWithSecret, NewClient
from chassis.runtime.rpc import rpc
from onehall.contracts.errors import NotFound, NotPermitted
from services.identity.authentication.sessions.queries import require_owner
from services.identity.clients import commands, queries
from services.identity.core.accounts.roles import SUPERVISOR, usable
from services.identity.core.base import IdentityBase
from services.identity.core.secret_forms import require_first_use
from services.identity.core.text_validation import UNSTORABLE
from services.identity.core.transaction import Transaction
from services.identity.people.staff.operator_auth import (
    count_change,
    require_fresh_operator,
    require_fresh_staff,
    require_present_operator,
)


class ClientEntrypoints(IdentityBase):
    @rpc
    def list_clients(self, session: str, search: str = "", after: str = "") -> ClientPage:
        with self._transaction() as tx:
            require_present_operator(tx, session)
            return queries.list_clients(tx.session, tx.now, UNSTORABLE.sub("", search), UNSTORABLE.sub("", after))

    @rpc
    def get_client(self, session: str, client_id: str) -> ClientView:
        """Return a client for the page on which an operator can change it. So the sign-in must be as recent as for the
        change, or what they type there would be lost."""
        with self._transaction() as tx:
            require_fresh_operator(tx, session)
            return queries.get_client(tx.session, tx.now, client_id)

    @rpc
    def add_client(self, session: str, new: NewClient, form_key: str) -> ClientWithSecret:
        with self._change_as_operator(session) as tx:
            require_first_use(tx, form_key, f"new {UNSTORABLE.sub('', new['id'])}")
            return commands.add_client(tx, new)

    @rpc
    def change_client(self, session: str, client_id: str, details: ClientDetails) -> None:
        with self._change_as_operator(session) as tx:
            commands.change_client(tx, client_id, details)

    @rpc
    def move_client(self, session: str, client_id: str, department: str | None, hall: str | None) -> None:
        with self._change_as_operator(session) as tx:
            commands.move_client(tx, client_id, department, hall)

    @rpc
    def rotate_client_secret(self, session: str, client_id: str, immediately: bool, form_key: str) -> ClientWithSecret:
        with self._change_as_operator(session) as tx:
            require_first_use(tx, form_key, client_id)
            return commands.rotate_secret(tx, client_id, immediately=immediately)

    @rpc
    def end_previous_client_secret(self, session: str, client_id: str) -> None:
        with self._change_as_operator(session) as tx:
            commands.end_previous_secret(tx, client_id)

    @rpc
    def disable_client(self, session: str, client_id: str) -> None:
        with self._change_as_operator(session) as tx:
            commands.disable_client(tx, client_id)

    @rpc
    def enable_client(self, session: str, client_id: str) -> None:
        with self._change_as_operator(session) as tx:
            commands.enable_client(tx, client_id)

    @rpc
    def list_event_clients(self, session: str) -> list[ClientView]:
        """Return the clients of the supervisor's department that have only the scope `events`, also disabled ones."""
        with self._transaction() as tx:
            return queries.list_event_clients(tx.session, tx.now, _require_supervisor(tx, session))

    @rpc
    def add_event_client(self, session: str, name: str, form_key: str) -> ClientWithSecret:
        with self._transaction() as tx:
            department = _require_fresh_supervisor(tx, session)
            require_first_use(tx, form_key, f"new {department} {UNSTORABLE.sub('', name)}")
            return commands.add_event_client(tx, department, name)

    @rpc
    def rotate_event_client_secret(
        self, session: str, client_id: str, immediately: bool, form_key: str
    ) -> ClientWithSecret:
        """The old secret works for another day. With `immediately` it stops now, for a secret that has leaked."""
        with self._change_event_client(session, client_id) as tx:
            # an operator may have disabled it, and may enable it again for the program that has its secret
            if queries.get_client(tx.session, tx.now, client_id)["status"] != "enabled":
                raise NotPermitted("manage_clients")
            require_first_use(tx, form_key, client_id)
            return commands.rotate_secret(tx, client_id, immediately=immediately)

    @rpc
    def disable_event_client(self, session: str, client_id: str) -> None:
        """Only an operator can enable it again."""
        with self._change_event_client(session, client_id) as tx:
            commands.disable_client(tx, client_id)

    @contextmanager
    def _change_as_operator(self, session: str) -> Iterator[Transaction]:
        with self._transaction() as tx:
            require_fresh_operator(tx, session, counted=True)
            yield tx

    @contextmanager
    def _change_event_client(self, session: str, client_id: str) -> Iterator[Transaction]:
        with self._transaction() as tx:
            own = queries.list_event_clients(tx.session, tx.now, _require_fresh_supervisor(tx, session))
            if all(client["id"] != client_id for client in own):
                raise NotFound("client", "")
            yield tx


def _require_supervisor(tx: Transaction, session: str) -> str:
    """Return the department of the caller, who must be a supervisor without a region, now and in the token. A hall
    gives its staff a region, and subscriptions have the events of all regions."""
    if not tx.actor.has_role(SUPERVISOR):
        raise NotPermitted("manage_clients")
    account = require_owner(tx, session).account
    is_supervisor = SUPERVISOR in usable(account.roles, account.paused_roles)
    if not is_supervisor or account.hall is not None or account.department is None:
        raise NotPermitted("manage_clients")
    return account.department


def _require_fresh_supervisor(tx: Transaction, session: str) -> str:
    department = _require_supervisor(tx, session)
    require_fresh_staff(tx, session)
    count_change(tx)
    return department
