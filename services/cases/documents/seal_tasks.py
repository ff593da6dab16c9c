"""The RPCs of the worker that calls the seal service, for results, proofs and notices."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from datetime import timedelta
from typing import Any, Final

from chassis.domain.responses.printed_results import ResultToSeal, SealTask
from onehall.contracts.actors import Actor
from onehall.contracts.errors import Fault, InvalidInput, NotPermitted
from services.cases.core.second_officer.domain import UNDO_WINDOW
from services.cases.core.transaction import Transaction
from services.cases.documents import refused_seals, seal_queue
from services.cases.documents.attachments.views import to_check_view
from services.cases.documents.notices import seals as notice_seals
from services.cases.documents.records import seal_requests
from services.cases.documents.results import (
    abandoned_seals,
    domain,
    download_store,
    official_seal_store,
    store,
    withdrawn_seals,
)
from services.cases.documents.results.access import issuer_in
from services.cases.documents.results.domain import Content, Result
from services.cases.documents.results.holder import is_for_person
from services.cases.documents.results.official_seal_store import ResultSeal
from services.cases.documents.results.official_seals import LANGUAGE, describe_document
from services.cases.documents.results.photos import photo_of
from services.cases.documents.results.views import printed_view

MAX_BATCH_SIZE: Final = 4
"""How many seals one RPC takes."""
LEASE: Final = timedelta(minutes=3)
"""After this time, somebody else may take a seal whose process has died."""
AUTO_SEAL_WITHIN: Final = timedelta(days=30)
"""Results up to this age are sealed without a request. Older ones are sealed when somebody downloads them."""

_SHA256: Final = re.compile("[0-9a-f]{64}")
_MAX_TEXT_LENGTH: Final = 300
"""The longest identifier or reason of a seal service that is saved."""


def plan_seals(tx: Transaction) -> None:
    """Schedule the sealing of all results of the last weeks that have no seal. Such results exist after the seal
    service was set up, and after an upgrade."""
    _require_platform(tx.actor)
    official_seal_store.plan_others(tx.session, tx.now - AUTO_SEAL_WITHIN, tx.now - UNDO_WINDOW, tx.now)


def take_due_seals(tx: Transaction, most: int) -> list[SealTask]:
    """Lease seals that are due, and return what has to be done. Proofs and notices come after results."""
    _require_platform(tx.actor)
    most = min(most, MAX_BATCH_SIZE)
    seals = official_seal_store.take_due(tx.session, tx.now, tx.now + LEASE, most)
    queued = _take_queued(tx, most - len(seals))
    repeated = abandoned_seals.take_due(tx.session, tx.now, most - len(seals) - len(queued))
    tasks = [*_tasks_of(tx, seals), *queued, *repeated]
    kept = withdrawn_seals.load_digests(tx.session, [task["id"] for task in tasks if "withdrawn_for" in task])
    return [task | {"keeps_file": task["id"] in kept} for task in tasks]


def _take_queued(tx: Transaction, most: int) -> list[SealTask]:
    identifiers = seal_queue.take_due(tx.session, tx.now, tx.now + LEASE, most)
    if not identifiers:
        return []
    tasks: list[SealTask] = []
    for seal_id, proof in seal_requests.list_to_seal(tx, list(identifiers)).items():
        tasks.append({"id": seal_id, "identifier": identifiers.pop(seal_id), "proof": proof})
    if identifiers:
        for seal_id, notice in notice_seals.list_to_seal(tx, list(identifiers)).items():
            tasks.append({"id": seal_id, "identifier": identifiers[seal_id], "notice": notice})
    return tasks


def _tasks_of(tx: Transaction, seals: Sequence[ResultSeal]) -> list[SealTask]:
    if not seals:
        return []
    results = store.load_by_id(tx.session, tx.ciphers.results, [seal.result for seal in seals])
    tasks: list[SealTask] = []
    to_seal, ended, done = [], [], []
    for seal in seals:
        result, content = results[seal.result]
        task: SealTask = {"id": seal.id, "identifier": seal.identifier}
        is_as_sealed = seal.asked_at is None or seal.valid_until == result.valid_until
        is_over = result.status != domain.VALID or not is_as_sealed
        if is_over and seal.asked_at:
            ended.append(seal.result)
            tasks.append(task | {"withdrawn_for": result.end_reason or "changed"})
        elif is_over or seal.sha256 or content.is_lost:
            done.append(seal.result)
        else:
            to_seal.append(seal.result)
            tasks.append(task | {"printed": _printed(tx, result, content)})
    if to_seal:
        official_seal_store.begin(tx.session, to_seal, tx.now)
    if ended:
        withdrawn_seals.keep(tx.session, ended, tx.now)
        official_seal_store.mark_withdrawing(tx.session, ended)
    if done:
        official_seal_store.mark_idle(tx.session, done)
    return tasks


def _printed(tx: Transaction, result: Result, content: Content) -> ResultToSeal:
    item = tx.item(result.item, result.item_version)
    photo = photo_of(tx, result, item)
    is_of_company = not is_for_person(result.company)
    return {
        **printed_view(result, content, item, issuer_in(tx, result, item)),
        "photo": to_check_view(photo, None) if photo else None,
        "paper": result.paper,
        "holder": result.company["name"] if result.company and is_of_company else content.named,
    }


def save_sealed(tx: Transaction, seal_id: str, identifier: str | None, document: Mapping[str, Any]) -> str | None:
    """Save that a document was sealed. `document` has its `media_type`, `length` and `sha256`.

    Return the digest of the document that is stored: the first one that was saved. Return None if the seal is no longer
    wanted, and no file of it is kept.
    """
    _require_platform(tx.actor)
    if not _SHA256.fullmatch(str(document["sha256"])):
        raise InvalidInput([Fault(pointer="/sha256", rule="pattern", value=_SHA256.pattern)])
    metadata = {name: document[name] for name in ("media_type", "length", "sha256")}
    official_seal_store.save_document(tx.session, seal_id, _truncate(identifier), **metadata, now=tx.now)
    seal = official_seal_store.find_by_id(tx.session, seal_id)
    if seal is None or seal.sha256 is None:
        if digest := seal_queue.save_document(tx.session, seal_id, _truncate(identifier), metadata):
            return digest
        # a worker that was held up must not remove the file that another one has stored
        kept = withdrawn_seals.load_digests(tx.session, [seal_id]).get(seal_id)
        if kept:
            abandoned_seals.add_kept(tx.session, seal_id, tx.now)
        abandoned_seals.record_response(tx.session, seal_id, _truncate(identifier), tx.now)
        return kept
    result, _ = store.load_by_id(tx.session, tx.ciphers.results, [seal.result])[seal.result]
    # everybody who verifies the result can compare it. If the result has ended or changed in the meantime, nobody gets
    # this document, and its seal is withdrawn next
    if result.status == domain.VALID and describe_document(seal, result):
        download_store.save_document(tx.session, seal.result, LANGUAGE, seal.sha256, tx.now)
    return seal.sha256


def put_off_seal(tx: Transaction, seal_id: str, identifier: str | None, fault: str | None) -> None:
    """Schedule another request to the seal service. `fault` is the reason if it has refused."""
    _require_platform(tx.actor)
    if fault:
        refused_seals.record_refusal(tx, seal_id)
    official_seal_store.reschedule(tx.session, seal_id, _truncate(identifier), _truncate(fault), tx.now)
    seal_queue.reschedule(tx.session, seal_id, _truncate(identifier), _truncate(fault), tx.now)
    if identifier:
        abandoned_seals.record_response(tx.session, seal_id, _truncate(identifier), tx.now)


def save_withdrawn_seal(tx: Transaction, seal_id: str) -> None:
    """Save that the seal service has withdrawn a seal. If the result is valid, it gets another one.

    A service also confirms the withdrawal of a seal that it has not made yet, and may make it afterwards. So if it has
    never returned the sealed document, the withdrawal is repeated (`abandoned_seals`).
    """
    _require_platform(tx.actor)
    seal = official_seal_store.find_by_id(tx.session, seal_id)
    if seal is None:
        abandoned_seals.record_withdrawn(tx.session, seal_id, tx.now)
        return
    if seal.sha256 is None:
        abandoned_seals.add(tx.session, seal_id, tx.now)
    official_seal_store.reset(tx.session, seal_id, tx.now)


def _truncate(text: str | None) -> str | None:
    return " ".join(text.split())[:_MAX_TEXT_LENGTH] if text else None


def _require_platform(actor: Actor) -> None:
    if actor.role != "system":
        raise NotPermitted("seal_results")
