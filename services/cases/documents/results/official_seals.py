"""The official electronic seals of results: when they are due, and who gets the sealed document.

A result is sealed when a mistaken approval can no longer be undone alone, or earlier if somebody downloads it. When it
ends, or its last day changes, the seal is withdrawn. A trigger of the table lets that happen at once.
"""

from __future__ import annotations

from typing import Final

from chassis.db import rate_limits
from chassis.domain.responses.printed_results import SealedDownload
from chassis.domain.responses.records import SealedFile
from chassis.domain.responses.results import SealView
from onehall.contracts import access
from onehall.contracts.errors import ActionNotAllowed, NotFound
from services.cases.core import access_log
from services.cases.core.second_officer.domain import UNDO_WINDOW
from services.cases.core.transaction import Transaction
from services.cases.documents.results import (
    domain,
    official_seal_store,
)
from services.cases.documents.results.access import require_result
from services.cases.documents.results.domain import Result
from services.cases.documents.results.official_seal_store import ResultSeal
from services.cases.documents.results.rate_limits import ResultKeys, too_many
from services.cases.documents.results.views import title_view

LANGUAGE: Final = "zh-Hans"
"""The language of the document that bears the seal. Documents in other languages are translations of it."""


def plan(tx: Transaction, result: Result) -> None:
    """Schedule the sealing of a new result, if the city has a seal service."""
    if tx.has_seals and result.status == domain.VALID:
        official_seal_store.plan(tx.session, result.id, tx.now + UNDO_WINDOW)


def sealed_of(tx: Transaction, result: Result) -> SealedFile | None:
    """Return the sealed document of a result, for the gateway. If there is none yet, it is made now."""
    seal = official_seal_store.find(tx.session, result.id)
    if seal is None or seal.asked_at is None:
        official_seal_store.plan(tx.session, result.id, tx.now)
    return describe_document(seal, result) if seal else None


def lacks_seal(tx: Transaction, result: Result, sha256: str) -> bool:
    """Return whether the city seals its results, and the document with this digest is not the sealed one."""
    if not tx.has_seals:
        return False
    seal = official_seal_store.find(tx.session, result.id)
    return seal is None or seal.sha256 != sha256


def describe_document(seal: ResultSeal, result: Result) -> SealedFile | None:
    if seal.sha256 is None or seal.length is None or seal.media_type is None or seal.valid_until != result.valid_until:
        return None
    return {"id": seal.id, "length": seal.length, "sha256": seal.sha256, "media_type": seal.media_type}


def seal_view(tx: Transaction, result: Result, *, for_staff: bool) -> SealView | None:
    """Return the state of a result's seal, for readers of the case: `sealed`, `awaited`, or `on-request` if the first
    download lets it be made. Staff also read why the seal service refuses it. Return None if there is no such
    service."""
    if not tx.has_seals or result.status != domain.VALID:
        return None
    seal = official_seal_store.find(tx.session, result.id)
    if seal is None:
        return {"state": "on-request", "media_type": None, "fault": None}
    document = describe_document(seal, result)
    return {
        "state": "sealed" if document else "awaited",
        "media_type": document["media_type"] if document else None,
        "fault": seal.fault if for_staff and not document else None,
    }


def download_sealed(tx: Transaction, keys: ResultKeys, number: str, purpose: str | None) -> SealedDownload | None:
    """Return the sealed document of a result. This is like `download_result`, but without the document's content.

    Return None if the document has no seal yet. It is then requested. Raise `NotFound` if there is no seal
    service, and `ActionNotAllowed` if the result is no longer valid.
    """
    case, result, content = require_result(tx, number)
    if not tx.has_seals:
        raise NotFound("sealed", case.number)
    if result.status != domain.VALID:
        raise ActionNotAllowed("download_result", result.status)
    document = sealed_of(tx, result)
    if document is None:
        # a client may poll until there is a document, so this counts against no limit
        return None
    exceeded = rate_limits.take(tx.session, [keys.of_download(result.id, tx.actor.hand)], tx.now)
    if exceeded:
        raise too_many(exceeded)
    access_log.log_access(tx, case, access.RESULT, purpose)
    named = title_view(result, content, tx.item(case.item, case.item_version))
    return {**named, "result": result.id, "number": result.document_number, "sealed": document}
