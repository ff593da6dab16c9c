"""The entrypoints of erasures."""

from __future__ import annotations

from services.cases.casework.erasure import commands, queries
from services.cases.core.base import CasesBase, rpc_in_transaction


class ErasureEntrypoints(CasesBase):
    get_erasures = rpc_in_transaction(queries.get_erasures)
    request_erasure = rpc_in_transaction(commands.request_erasure)
    confirm_erasure = rpc_in_transaction(commands.confirm_erasure)
    drop_erasure = rpc_in_transaction(commands.drop_erasure)
