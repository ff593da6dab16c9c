"""The entrypoints of the pages on which blanks become questions."""

from __future__ import annotations

from services.cases.core.base import CasesBase, rpc_in_transaction
from services.cases.item_editing.paper_forms import commands, queries


class PaperFormEntrypoints(CasesBase):
    list_paper_forms = rpc_in_transaction(queries.list_forms)
    get_paper_form = rpc_in_transaction(queries.get_form)
    get_paper_form_sample = rpc_in_transaction(queries.get_sample)
    save_paper_form = rpc_in_transaction(commands.save_form)
    mark_blank_unreadable = rpc_in_transaction(commands.mark_unreadable)
    review_paper_form = rpc_in_transaction(commands.review_form)
