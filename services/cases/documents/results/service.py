"""The entrypoints of results."""

from __future__ import annotations

from chassis.domain.responses.printed_results import FileDownload, ResultDownload, SealedDownload
from chassis.runtime.rpc import rpc
from chassis.runtime.timer import timer
from onehall.contracts.errors import UNSEALED, ActionNotAllowed
from services.cases.core.base import CasesBase, rpc_in_transaction
from services.cases.documents.results import (
    backfill,
    commands,
    holder_transfer,
    newer_certificate,
    official_seals,
    photos,
    queries,
)
from services.cases.documents.results.rate_limits import ResultKeys


class ResultEntrypoints(CasesBase):
    get_result = rpc_in_transaction(queries.get_result)
    list_certificates = rpc_in_transaction(queries.list_certificates)
    get_certificate = rpc_in_transaction(queries.get_certificate)
    find_earlier_certificates = rpc_in_transaction(holder_transfer.find_earlier_certificates)
    transfer_certificate = rpc_in_transaction(holder_transfer.transfer_certificate)
    get_newer_certificate = rpc_in_transaction(newer_certificate.get_newer)

    @rpc
    def download_result(self, number: str, language: str, purpose: str | None = None) -> ResultDownload:
        with self.transaction() as tx:
            return commands.download_result(tx, self._result_keys(), number, language, purpose)

    @rpc
    def download_result_file(self, number: str, purpose: str | None = None) -> FileDownload:
        with self.transaction() as tx:
            return commands.download_file(tx, self._result_keys(), number, purpose)

    note_result_download = rpc_in_transaction(commands.record_download)
    revoke_result = rpc_in_transaction(commands.revoke_result)
    ask_for_photo = rpc_in_transaction(photos.ask_for_photo)

    @rpc
    def download_sealed_result(self, number: str, purpose: str | None = None) -> SealedDownload:
        with self.transaction() as tx:
            found = official_seals.download_sealed(tx, self._result_keys(), number, purpose)
        if found is None:
            # only now, because the request for the seal must be saved
            raise ActionNotAllowed("download_result", UNSEALED)
        return found

    @timer(interval=300, wakes_on="catalogue_revision")
    def check_unique_fields(self) -> bool:
        """Find stored results that have the same value in a field that has become unique."""
        return backfill.check_unique(self.transaction, self._newest_catalogue())

    def _result_keys(self) -> ResultKeys:
        return ResultKeys(self.settings.cases_key.get_secret_value())
