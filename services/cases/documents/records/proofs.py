"""Issues, reads and revokes proofs. A proof keeps the record that its holder has seen, with its labels and issuer."""

from __future__ import annotations

import secrets
from dataclasses import replace
from datetime import datetime, timedelta
from typing import Final

from chassis.db import rate_limits
from chassis.db.database import Session
from chassis.domain.responses.records import Proof, ProofDownload, ProofPage, ProofSummary, Record
from chassis.domain.working_days import day_of
from chassis.util import readable_codes
from chassis.util.pagination import cursor_after, decode, require_limit
from onehall.contracts.errors import ActionNotAllowed, NotFound
from services.cases.core.draft_access import parse_id
from services.cases.core.transaction import Transaction
from services.cases.documents import seal_queue
from services.cases.documents.records import access, counts, enquiry_store, proof_store, proof_views
from services.cases.documents.records.enquiries import OpenedEnquiry, open_enquiry
from services.cases.documents.records.proof_store import Content, Heading, StoredProof
from services.cases.documents.records.registers import load_sources
from services.cases.documents.records.tiles import find_issuer
from services.cases.documents.results.rate_limits import ResultKeys, too_many
from services.cases.documents.results.store import CODE_LENGTH, hash_code

ACCOUNT_LIMIT: Final = rate_limits.Rule("record-proof", 20, timedelta(hours=1))
"""Each proof is stored for months, and a seal service may charge for it."""


def issue_proof(tx: Transaction, keys: ResultKeys, enquiry_id: str, shows_values: bool) -> Proof:
    """A repeated call returns the first proof, with the first choice of `shows_values`."""
    enquiry = open_enquiry(tx, enquiry_id)
    if enquiry.record is None:
        raise ActionNotAllowed("issue_proof", enquiry.stored.status_at(tx.now))
    if not enquiry.can_be_proved:
        raise ActionNotAllowed("issue_proof", "no-rows")
    is_new = _add_proof(tx, enquiry, enquiry.record, shows_values is True)
    if is_new:
        if exceeded := rate_limits.take(tx.session, [keys.of_account(ACCOUNT_LIMIT, tx.actor.subject)], tx.now):
            raise too_many(exceeded)
        if tx.has_seals:
            seal_queue.plan(tx.session, enquiry.stored.id, tx.now)
    proof = get_proof(tx, enquiry.stored.id)
    if is_new:
        counts.add(tx.session, {enquiry.source.register: counts.Counts(proofs=1)}, tx.now)
    return proof


def _add_proof(tx: Transaction, enquiry: OpenedEnquiry, record: Record, shows_values: bool) -> bool:
    record_type = enquiry.source.type
    today = day_of(tx.now)
    code = readable_codes.new(CODE_LENGTH)
    proof = StoredProof(
        id=enquiry.stored.id,
        # random, because a sequence would repeat its numbers after a restore
        number=f"ZM{today:%Y%m%d}{secrets.randbelow(10**12):012}",
        holder=tx.actor.subject,
        type=record_type.code,
        heading=Heading(
            name=record_type.proof_name,
            issuer=find_issuer(tx, enquiry.source),
            period=record["period"],
            is_invented=record["is_invented"],
        ),
        content=enquiry_store.encrypt(tx.ciphers.proofs, enquiry.stored.id, Content(code=code, record=record)),
        shows_values=shows_values,
        issued_at=tx.now,
        valid_until=today + timedelta(days=record_type.proof_days),
    )
    return proof_store.add(tx.session, proof, hash_code(code))


def list_proofs(tx: Transaction, cursor: str | None = None, limit: int | None = None) -> ProofPage:
    """List the newest first. A clerk gets only the types that their departments allow at a counter."""
    size = require_limit(limit)
    proofs = load_page(tx, cursor, size)
    items = [proof_views.summarise_proof(tx, proof) for proof in proofs[:size]]
    return ProofPage(items=items, next=cursor_after(proofs, size, lambda proof: proof.id))


def load_page(tx: Transaction, cursor: str | None, size: int) -> list[StoredProof]:
    access.require_reader(tx.actor)
    before = decode(cursor, lambda key: parse_id(key) == key)
    types = None
    if tx.actor.act is not None:
        types = [code for code, source in load_sources(tx.session).items() if source.at_counter]
    proofs = proof_store.list_of_holder(tx.session, tx.actor.subject, types, before, size + 1)
    if proofs:
        access.log_access(tx)
    return proofs


def get_proof(tx: Transaction, proof_id: str) -> Proof:
    proof = _open_proof(tx, proof_id)
    return proof_views.describe_proof(tx, proof, _require_content(tx, proof))


def download_proof(tx: Transaction, keys: ResultKeys, proof_id: str) -> ProofDownload:
    proof = _open_proof(tx, proof_id)
    status = proof.status_on(day_of(tx.now))
    if status != "valid":
        raise ActionNotAllowed("download_proof", status)
    if exceeded := rate_limits.take(tx.session, [keys.of_download(proof.id, tx.actor.hand)], tx.now):
        raise too_many(exceeded)
    printed = proof_views.describe_printed(tx, proof, _require_content(tx, proof))
    return ProofDownload(printed=printed, sealed=proof.sealed)


def revoke_proof(tx: Transaction, proof_id: str) -> ProofSummary:
    proof = _open_proof(tx, proof_id)
    revoke_by_number(tx.session, proof.number, tx.now)
    revoked = replace(proof, revoked_at=proof.revoked_at or tx.now, awaits_seal=False, sealed=None)
    return proof_views.summarise_proof(tx, revoked)


def revoke_by_number(session: Session, number: str, now: datetime) -> None:
    proof_id = proof_store.revoke(session, number, now)
    if proof_id is None:
        raise NotFound("proof", number)
    seal_queue.withdraw(session, [proof_id], "revoked", now)


def _open_proof(tx: Transaction, proof_id: str) -> StoredProof:
    access.require_reader(tx.actor)
    known_id = parse_id(proof_id)
    found = proof_store.load(tx.session, [known_id]) if known_id else []
    if not found or found[0].holder != tx.actor.subject:
        raise NotFound("proof")
    proof = found[0]
    if tx.actor.act is not None:
        access.require_offered(tx.actor, load_sources(tx.session).get(proof.type))
    access.note_reading(tx, proof.id)
    return proof


def _require_content(tx: Transaction, proof: StoredProof) -> Content:
    content = proof_views.decrypt_content(tx, proof)
    if content is None:
        raise NotFound("proof")
    return content
