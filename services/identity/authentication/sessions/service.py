"""The RPC methods for browser sessions. People can sign out, see and end their sessions, remove apps, and get push
notifications in the browser."""

from __future__ import annotations

from chassis.runtime.timer import timer
from services.identity.authentication.sessions import commands as sessions
from services.identity.authentication.sessions import own_sessions, push_subscriptions
from services.identity.core.base import IdentityBase, rpc_in_transaction


class SessionEntrypoints(IdentityBase):
    sign_out = rpc_in_transaction(sessions.sign_out)
    list_sessions = rpc_in_transaction(own_sessions.list_sessions)
    end_session = rpc_in_transaction(own_sessions.end_session)
    end_other_sessions = rpc_in_transaction(own_sessions.end_other_sessions)
    end_app = rpc_in_transaction(own_sessions.end_app)
    add_endpoint = rpc_in_transaction(push_subscriptions.add_endpoint)
    keep_endpoint = rpc_in_transaction(push_subscriptions.keep_endpoint)

    @timer(interval=30, ends_things=True)
    def end_expired_sessions(self) -> None:
        ended = True
        while ended:
            with self._transaction() as tx:
                ended = sessions.end_expired(tx) > 0
