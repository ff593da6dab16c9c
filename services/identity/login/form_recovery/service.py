"""The RPC methods of form recovery, for forms that people sent after their session had ended."""

from __future__ import annotations

from services.identity.core.base import IdentityBase, rpc_in_transaction
from services.identity.login.form_recovery import commands


class FormRecoveryEntrypoints(IdentityBase):
    keep_unsent_form = rpc_in_transaction(commands.keep_form)
    get_unsent_form = rpc_in_transaction(commands.get_form)
    discard_unsent_form = rpc_in_transaction(commands.discard_form)
