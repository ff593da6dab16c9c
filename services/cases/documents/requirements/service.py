"""The entrypoints of forms that are filled in online. Most confirmations come with a filing or a correction."""

from __future__ import annotations

from typing import Any

from chassis.domain.responses.form_prints import FormPrint
from chassis.runtime.rpc import rpc
from services.cases.core.base import CasesBase
from services.cases.documents.confirmations import prints
from services.cases.documents.requirements import confirming


class ConfirmationEntrypoints(CasesBase):
    @rpc
    def get_case_print(
        self, number: str, document: str, purpose: str | None = None, account: dict[str, Any] | None = None
    ) -> FormPrint:
        """With their `account`, a company's member gets their own ID number unmasked."""
        with self.transaction_of_filer(account) as tx:
            return prints.get_case_print(tx, number, document, purpose)

    @rpc
    def confirm_forms(
        self, number: str, documents: list[str], versions: list[int] | str | None, account: dict[str, Any] | None
    ) -> None:
        with self.transaction(account=account) as tx:
            confirming.confirm_forms(tx, number, documents, versions)
