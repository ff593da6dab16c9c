"""The RPC method with which the service `notify` reads the security notices that it must send."""

from __future__ import annotations

from services.identity.authentication.security_notices import queries
from services.identity.core.base import IdentityBase, rpc_in_transaction


class NoticeEntrypoints(IdentityBase):
    get_security_notices = rpc_in_transaction(queries.get_security_notices)
