"""The entrypoints of forms that are filled in online. Most confirmations come with a filing or a correction."""

from __future__ import annotations

from typing import Any

from chassis.runtime.rpc import rpc
from services.cases.core.base import CasesBase, rpc_of_filer
from services.cases.documents.confirmations import prints
from services.cases.documents.requirements import confirming


class ConfirmationEntrypoints(CasesBase):
    get_case_print = rpc_of_filer(prints.get_case_print)

    @rpc
    def confirm_forms(
        self, number: str, documents: list[str], versions: list[int] | str | None, account: dict[str, Any] | None
    ) -> None:
        with self.transaction(account=account) as tx:
            confirming.confirm_forms(tx, number, documents, versions)
