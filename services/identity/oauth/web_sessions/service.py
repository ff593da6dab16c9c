"""The RPC methods for the gateway's sessions, for acting for another person in them, and for the visits of citizens at
a counter."""

from __future__ import annotations

from typing import Any

from chassis.runtime.rpc import rpc
from onehall.contracts.errors import SessionEnded
from services.identity.core.base import rpc_in_transaction
from services.identity.oauth.base import ProviderBase, rpc_with_provider
from services.identity.oauth.web_sessions import commands, counter_visits
from services.identity.oauth.web_sessions.delegation import act_for


class WebSessionEntrypoints(ProviderBase):
    save_web_session = rpc_with_provider(commands.save_web_session)

    @rpc
    def get_web_session(self, secret: str, is_idle: bool = False) -> dict[str, Any]:
        with self._transaction() as tx:
            found = commands.use_web_session(self._provider(tx), secret, is_idle=is_idle)
        # raise the error after the transaction, because the end of the session must be saved
        if found is None:
            raise SessionEnded
        return found

    end_web_session = rpc_in_transaction(commands.end_web_session)

    @rpc
    def get_acting(self, secret: str, mandate: str, is_idle: bool = False) -> dict[str, Any]:
        with self._transaction() as tx:
            found = act_for(self._provider(tx), secret, mandate, is_idle=is_idle)
        # raise the error after the transaction, as in `get_web_session`
        if found is None:
            raise SessionEnded
        return found

    @rpc
    def open_visit(self, session: str, presence_token: str) -> str:
        """Begin a citizen's visit at the counter, in which a clerk acts for them. Return the secret of the visit.
        `session` is the clerk's session, and `presence_token` proves that the citizen is there. Raise
        `SessionEnded`."""
        with self._transaction() as tx:
            provider = self._provider(tx)
            found = commands.use_web_session(provider, session)
            secret = counter_visits.open_visit(provider, found["access_token"], presence_token) if found else None
        if secret is None:
            raise SessionEnded
        return secret

    open_company_visit = rpc_in_transaction(counter_visits.open_company_visit)
    open_ward_visit = rpc_in_transaction(counter_visits.open_ward_visit)
    get_visit = rpc_with_provider(counter_visits.get_visit)

    @rpc
    def end_visit(self, secret: str) -> None:
        with self._transaction() as tx:
            counter_visits.end_visit(tx.session, secret)
