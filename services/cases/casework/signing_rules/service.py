"""The entrypoints of the offices' rules for review and signature."""

from __future__ import annotations

from services.cases.casework.signing_rules import commands, queries
from services.cases.core.base import CasesBase, rpc_in_transaction


class SigningRuleEntrypoints(CasesBase):
    get_signing_rule = rpc_in_transaction(queries.get_rule)
    save_signing_rule = rpc_in_transaction(commands.save_rule)
