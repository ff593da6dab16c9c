"""The use cases of results. They run in the transaction of the action on the case, which has locked the case."""

from __future__ import annotations

import re
from dataclasses import replace
from datetime import datetime

from chassis.db import rate_limits
from chassis.domain.responses.printed_results import FileDownload, ResultDownload
from onehall.contracts import access
from onehall.contracts.collection import ANSWER, TO_DISPATCH, WITHOUT_PAPER, list_ways
from onehall.contracts.errors import ActionNotAllowed, Fault, InvalidInput, NotFound, NotPermitted
from onehall.contracts.events import CaseDelivered, CaseResultRevoked
from services.cases.catalogue.in_memory import LANGUAGES, ServiceItem
from services.cases.core import access_log
from services.cases.core import store as cases
from services.cases.core.handling import idempotency, staff_version_conflicts
from services.cases.core.handling.staff_notifications import notify_lost_basis
from services.cases.core.locking_and_history import add_history_entry
from services.cases.core.remedies import add_remedy
from services.cases.core.second_officer.domain import REOPEN, REVOKE
from services.cases.core.second_officer.requirement import end_request, require_second_officer
from services.cases.core.transaction import Transaction
from services.cases.documents.attachments import result_file
from services.cases.documents.attachments.views import to_check_view
from services.cases.documents.results import domain, download_store, issuance, official_seals
from services.cases.documents.results.access import issuer_in, require_result, require_result_of
from services.cases.documents.results.domain import Result
from services.cases.documents.results.photos import photo_of
from services.cases.documents.results.rate_limits import ResultKeys, too_many
from services.cases.documents.results.views import printed_view
from services.cases.rules import validation
from services.cases.rules.case_number import filing_day, is_case_number
from services.cases.rules.workflow import roles, states
from services.cases.rules.workflow.case import Case, Change
from services.cases.rules.workflow.permissions import Versions, require_version


def download_result(
    tx: Transaction, keys: ResultKeys, number: str, language: str, purpose: str | None
) -> ResultDownload:
    """Return everything that the document of a result contains.

    The caller makes the document and then calls `record_download`. Raise `NotFound`, `ActionNotAllowed` if the result
    is no longer valid, or `TooManyAttempts`.
    """
    if language not in LANGUAGES:
        raise InvalidInput([Fault(pointer="/language", rule="enum", value=list(LANGUAGES))])
    case, result, content = require_result(tx, number)
    _require_not_ended(result, tx.now)
    if content.is_lost:
        raise ActionNotAllowed("download_result", "lost")
    _begin_download(tx, keys, case, result, purpose)
    item = tx.item(case.item, case.item_version)
    photo = photo_of(tx, result, item)
    sealed = official_seals.sealed_of(tx, result) if tx.has_seals else None
    return {
        **printed_view(result, content, item, issuer_in(tx, result, item)),
        "photo": to_check_view(photo, None) if photo else None,
        "has_seal": tx.has_seals,
        "sealed": sealed if language == official_seals.LANGUAGE else None,
    }


def download_file(tx: Transaction, keys: ResultKeys, number: str, purpose: str | None) -> FileDownload:
    """Return the id of a result, and what the gateway needs to serve its file. Otherwise like `download_result`."""
    case, result, _ = require_result(tx, number)
    file = result_file.find_issued(tx, case.number, result.file_sha256)
    if file is None:
        raise NotFound("result", case.number)
    _require_not_ended(result, tx.now)
    _begin_download(tx, keys, case, result, purpose)
    return {"result": result.id, "file": to_check_view(file, None)}


def _begin_download(tx: Transaction, keys: ResultKeys, case: Case, result: Result, purpose: str | None) -> None:
    exceeded = rate_limits.take(tx.session, [keys.of_download(result.id, tx.actor.hand)], tx.now)
    if exceeded:
        raise too_many(exceeded)
    access_log.log_access(tx, case, access.RESULT, purpose)


def record_download(tx: Transaction, number: str, language: str, sha256: str, made_of: str) -> None:
    """Record that a document of the result, or its file, was given out, with the recipient and the digest.

    For the holder this counts as delivery, unless a kiosk has printed it without its seal. `made_of` is the id of the
    result in the document, because another decision may have issued a new result since then. Raise `NotFound`,
    `ActionNotAllowed` if the result is no longer valid, or `InvalidInput`.
    """
    if language not in LANGUAGES:
        raise InvalidInput([Fault(pointer="/language", rule="enum", value=list(LANGUAGES))])
    if not _SHA256.fullmatch(sha256):
        raise InvalidInput([Fault(pointer="/sha256", rule="pattern", value=_SHA256.pattern)])
    filed = cases.lock_case(tx.session, number) if is_case_number(number) else None
    case, result, _ = require_result_of(tx, filed, number)
    if result.id != made_of:
        raise ActionNotAllowed("download_result", domain.SUPERSEDED)
    _require_not_ended(result, tx.now)
    part = roles.role_in(tx.actor, case)
    is_staffs = tx.actor.act is None and part in states.STAFF
    by = tx.actor.as_staff(part) if is_staffs else tx.actor
    is_file = sha256 == result.file_sha256
    if not is_file:
        download_store.save_document(tx.session, result.id, language, sha256, tx.now)
    download_store.add_download(
        tx.session,
        {
            "result": result.id,
            "at": tx.now,
            "channel": by.channel,
            "actor": part if tx.actor.act is None else tx.actor.role,
            "actor_subject": tx.actor.hand,
            "language": language,
            "hall": by.counter,
        },
    )
    # whoever has left a kiosk with a copy without the seal still waits for the result
    is_copy = by.channel == "kiosk" and official_seals.lacks_seal(tx, result, sha256)
    if filed and tx.actor.subject == filed.applicant and not is_copy:
        item = tx.item(case.item, case.item_version)
        _deliver_by_download(tx, case, item, result, is_file=is_file)


def _require_not_ended(result: Result, now: datetime) -> None:
    status = result.status_on(filing_day(now))
    if status in (domain.REVOKED, domain.SUPERSEDED):
        raise ActionNotAllowed("download_result", status)


def _deliver_by_download(tx: Transaction, case: Case, item: ServiceItem, result: Result, *, is_file: bool) -> None:
    """Mark the case as delivered by the download, unless the document only describes a result on paper or in a file."""
    if case.collection in TO_DISPATCH:
        return
    delivery_method = "counter" if tx.actor.channel == "hall" else "download"
    is_by_document = result.form == domain.CERTIFICATE or result.decision == "refused"
    if case.collection:
        is_by_document = case.collection in WITHOUT_PAPER
    if case.collection == ANSWER and result.file_sha256:
        is_by_document = is_file
    offered = list_ways(case.collection, ())
    # otherwise the file is only a copy of what has to be handed over on paper
    is_by_file = is_file and "download" in item.procedure.delivery
    if case.delivered_by is not None or case.status != states.CLOSED or not (is_by_document or is_by_file):
        return
    if result.decision == "approved" and delivery_method not in (*item.procedure.delivery, *offered):
        return
    add_history_entry(
        tx, replace(case, delivered_by=delivery_method), CaseDelivered, replace(tx.actor, roles=()), way=delivery_method
    )


_SHA256 = re.compile("[0-9a-f]{64}")


def revoke_result(
    tx: Transaction,
    number: str,
    reason: object,
    note: object,
    versions: Versions = None,
    idempotency_key: str | None = None,
) -> None:
    """Revoke a result, as `revoke` does, unless this was sent again with the same idempotency key."""
    if not idempotency.is_repeated(tx, idempotency_key, "revoke", number, reason, note):
        revoke(tx, number, reason, note, versions)


def revoke(tx: Transaction, number: str, reason: object, note: object, versions: Versions = None) -> Case:
    """Revoke a result, and return the case.

    Only an officer of the deciding department may do so, with a reason and an explanation for the holder. An approval
    is revoked by two officers (`second_officer`). `versions` are those of the case that the officer has read. Raise
    `NotFound`, `NotPermitted`, `CaseChanged`, `ActionNotAllowed` if the result has ended for good, or `InvalidInput`.
    """
    with staff_version_conflicts.reporting_changes(tx, versions):
        case, result, explanation = require_revocable(tx, number, reason, note, versions)
    require_second_officer(tx, case, REVOKE, is_mistake=reason == domain.ERROR)
    end_request(tx, case, (REVOKE,))
    revocation = issuance.revoke(tx, case, tx.item(case.item, case.item_version), str(reason))
    revoked = replace(case, sequence=case.sequence + 1, updated_at=tx.now)
    event = case.event(CaseResultRevoked, paper=result.paper, reason=reason, restored=revocation.restored)
    role = replace(tx.actor, roles=(states.OFFICER,))
    cases.save_change(tx, add_remedy(tx, Change(revoked, (event,), role, {"reason": reason})), explanation)
    notify_lost_basis(tx, revoked)
    return revoked


def require_revocable(
    tx: Transaction, number: str, reason: object, note: object, versions: Versions = None
) -> tuple[Case, Result, str]:
    """Lock the case, and check everything that a revocation needs besides a second officer. Return the case, its result
    and the explanation."""
    case, result, _ = require_result(tx, number, for_update=True)
    if not roles.is_competent(tx.actor, case):
        raise NotPermitted("revoke_result")
    if versions is not None:
        require_version(case, REOPEN, staff_version_conflicts.versions_read(tx, case, versions))
    explanation = validation.require_text(note, "/note", validation.MAX_NOTE)
    errors = [] if explanation else [Fault(pointer="/note", rule="required", value=True)]
    if reason not in domain.REVOCATION_REASONS:
        errors.append(Fault(pointer="/reason", rule="enum", value=list(domain.REVOCATION_REASONS)))
    if errors:
        raise InvalidInput(errors)
    if not result.is_revocable:
        raise ActionNotAllowed("revoke_result", result.status)
    return case, result, explanation or ""
