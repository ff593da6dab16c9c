"""The entrypoint of known answers."""

from __future__ import annotations

from services.cases.core.base import CasesBase, rpc_in_transaction
from services.cases.documents.prefilling import queries


class PrefillingEntrypoints(CasesBase):
    get_known_answers = rpc_in_transaction(queries.get_known_answers)
