"""The entrypoints for departments' own systems."""

from __future__ import annotations

from services.cases.core.base import CasesBase, rpc_in_transaction
from services.cases.integrations.case_system_officials import commands


class OfficialEntrypoints(CasesBase):
    act_for_official = rpc_in_transaction(commands.act_for_official)
    add_note_for_official = rpc_in_transaction(commands.add_note_for_official)
    revoke_result_for_official = rpc_in_transaction(commands.revoke_result_for_official)
    ask_for_official = rpc_in_transaction(commands.ask_for_official)
    answer_for_official = rpc_in_transaction(commands.answer_for_official)
    hand_in_for_official = rpc_in_transaction(commands.hand_in_for_official)
    save_step_record_for_official = rpc_in_transaction(commands.save_step_record_for_official)
