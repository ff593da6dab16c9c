"""Every result of a case with the files that were issued, also those that have ended. This counts as no hand-out."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any, Final

from sqlalchemy import text

from chassis.domain import case_record
from chassis.domain.responses.printed_results import PrintedResult
from chassis.domain.responses.records import SealedFile
from chassis.domain.working_days import day_of
from chassis.util.timestamps import time_view
from services.cases.archive.history import load_people
from services.cases.archive.inventory import Inventory
from services.cases.core.transaction import Transaction
from services.cases.documents.attachments.domain import ISSUED_RESULT, Attachment
from services.cases.documents.attachments.views import to_check_view
from services.cases.documents.results import official_seal_store, store
from services.cases.documents.results.access import issuer_in
from services.cases.documents.results.domain import VALID, Result
from services.cases.documents.results.grounds_view import describe_grounds, list_staff
from services.cases.documents.results.photos import photo_of
from services.cases.documents.results.views import printed_view
from services.cases.rules.workflow.case import Case

# a file that came only after its result had ended has no row in `result_documents`, and was never issued
_SEALED: Final = text(
    """
    SELECT CAST(seal.id AS text) AS id, encode(sha256, 'hex') AS sha256, length, media_type, is_withdrawn, made_at
    FROM (
        SELECT id, result, sha256, length, media_type, true AS is_withdrawn FROM withdrawn_seals
        UNION ALL SELECT id, result, sha256, length, media_type, false FROM result_seals AS current
        WHERE NOT EXISTS (SELECT FROM withdrawn_seals WHERE id = current.id)
    ) AS seal JOIN result_documents USING (result, sha256)
    WHERE result = CAST(:id AS uuid) ORDER BY made_at, seal.id
    """
)
_LINKED: Final = text(
    """
    SELECT other.number || '-' || other.serial AS linked, other.id = own.replaced_by AS is_later
    FROM results AS own JOIN results AS other USING (holder)
    WHERE own.id = CAST(:id AS uuid) AND (other.id = own.replaced_by OR other.replaced_by = own.id)
    ORDER BY other.issued_at, other.id
    """
)
_DOWNLOADS: Final = text("SELECT at, actor, channel FROM result_downloads WHERE result = CAST(:id AS uuid) ORDER BY id")


def collect_results(
    tx: Transaction, case: Case, inventory: Inventory, attached: Sequence[Attachment]
) -> tuple[list[case_record.Result], dict[str, PrintedResult]]:
    """Return the results, and what the gateway needs to render a copy of each."""
    item = tx.item(case.item, case.item_version)
    issued = {file.sha256: file for file in attached if file.document == ISSUED_RESULT}
    results = []
    printable: dict[str, PrintedResult] = {}
    for result, content in store.list_of_case(tx.session, tx.ciphers.results, case.number):
        printed = printed_view(result, content, item, issuer_in(tx, result, item))
        staff = list_staff(content)
        described = _describe(tx, result, printed)
        described["grounds"] = describe_grounds(result, content, item, load_people(tx, staff) if staff else {})
        results.append(described)
        if content.grounds and content.grounds.is_lost:
            inventory.add_gap("key-lost", result.document_number)
        _add_sealed_files(tx, result, inventory)
        if result.file_sha256 in issued:
            inventory.add_attachment("results", issued[result.file_sha256], "issued", result.document_number)
        elif result.file_sha256:
            inventory.add_gap("file-lost", result.document_number)
        if content.is_lost:
            inventory.add_gap("key-lost", result.document_number)
        else:
            photo = photo_of(tx, result, item)
            printable[result.document_number] = {**printed, "photo": to_check_view(photo, None) if photo else None}
    if case.decision and not results:
        inventory.add_gap("result-not-kept")
    return results, printable


def _describe(tx: Transaction, result: Result, printed: Mapping[str, Any]) -> case_record.Result:
    linked = tx.session.execute(_LINKED, {"id": result.id}).all()
    downloads = tx.session.execute(_DOWNLOADS, {"id": result.id})
    return {
        "number": result.document_number,
        "name": printed["name"],
        "decision": result.decision,
        "issuer": printed["department_name"],
        "issued_on": printed["issued_on"],
        "valid_from": printed["valid_from"],
        "valid_until": printed["valid_until"],
        "status": result.status_on(day_of(tx.now)),
        "ended_at": printed["ended_at"],
        "end_reason": result.end_reason,
        "ends": [row.linked for row in linked if not row.is_later],
        "ended_by": next((row.linked for row in linked if row.is_later), None),
        "fields": [field | {"unit": field.get("unit")} for field in printed["fields"]],
        "annex": printed["annex"],
        "downloads": [{"at": time_view(row.at), "role": row.actor, "channel": row.channel} for row in downloads],
    }


def _add_sealed_files(tx: Transaction, result: Result, inventory: Inventory) -> None:
    rows = tx.session.execute(_SEALED, {"id": result.id}).all()
    for row in rows:
        sealed = SealedFile(id=row.id, length=row.length, sha256=row.sha256, media_type=row.media_type)
        origin: case_record.FileOrigin = "withdrawn-seal" if row.is_withdrawn else "sealed"
        inventory.add_sealed("results", sealed, origin, result.document_number, row.made_at)
    is_planned = official_seal_store.find(tx.session, result.id) is not None
    if is_planned and result.status == VALID and all(row.is_withdrawn for row in rows):
        inventory.add_gap("seal-awaited", result.document_number)
    elif not rows and (is_planned or tx.has_seals):
        inventory.add_gap("no-sealed-file", result.document_number)
