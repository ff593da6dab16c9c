"""The entrypoint of confirmations. Most come with a filing or a correction instead."""

from __future__ import annotations

from typing import Any

from chassis.runtime.rpc import rpc
from services.cases.core.base import CasesBase
from services.cases.documents.confirmations import commands


class ConfirmationEntrypoints(CasesBase):
    @rpc
    def confirm_forms(
        self, number: str, documents: list[str], versions: list[int] | str | None, account: dict[str, Any] | None
    ) -> None:
        with self.transaction(account=account) as tx:
            commands.confirm_forms(tx, number, documents, versions)
