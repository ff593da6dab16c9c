"""Proofs for their holder, for the printed document, and for anybody with the code."""

from __future__ import annotations

from chassis.domain.responses.records import PrintedProof, Proof, ProofSummary, SealState, VerifiedProof
from chassis.domain.responses.results import Verification
from chassis.domain.working_days import day_of
from chassis.util.timestamps import time_view
from services.cases.core.transaction import Transaction
from services.cases.documents.records import enquiry_store, proof_store
from services.cases.documents.records.proof_store import Content, StoredProof
from services.cases.documents.records.views import mask_number
from services.cases.documents.results.holder import mask


def decrypt_content(tx: Transaction, proof: StoredProof) -> Content | None:
    content: Content | None = enquiry_store.decrypt(tx.ciphers.proofs, proof.id, proof.content)
    return content


def summarise_proof(tx: Transaction, proof: StoredProof) -> ProofSummary:
    return ProofSummary(
        id=proof.id,
        number=proof.number,
        type=proof.type,
        name=proof.heading["name"],
        department=proof.heading["issuer"]["authority"],
        department_name=proof.heading["issuer"]["name"],
        period=proof.heading["period"],
        issued_on=day_of(proof.issued_at).isoformat(),
        valid_until=proof.valid_until.isoformat(),
        status=proof.status_on(day_of(tx.now)),
        revoked_at=time_view(proof.revoked_at),
        shows_values=proof.shows_values,
        is_invented=proof.heading["is_invented"],
        seal=_describe_seal(tx, proof),
    )


def describe_proof(tx: Transaction, proof: StoredProof, content: Content) -> Proof:
    return Proof(**summarise_proof(tx, proof), code=content["code"], record=mask_number(content["record"]))


def describe_printed(tx: Transaction, proof: StoredProof, content: Content) -> PrintedProof:
    issuer = proof.heading["issuer"]
    return PrintedProof(**summarise_proof(tx, proof), code=content["code"], record=content["record"], issuer=issuer)


def find_verification(tx: Transaction, code_hash: bytes) -> Verification | None:
    """Describe a proof like a result. The API's `form` and `decision` are closed sets, so it is a certificate."""
    proof = proof_store.find_by_code(tx.session, code_hash)
    if proof is None or (content := decrypt_content(tx, proof)) is None:
        return None
    summary = summarise_proof(tx, proof)
    record = mask_number(content["record"])
    record["holder"] = mask(record["holder"]) or ""
    shown = VerifiedProof(
        period=record["period"], as_of=record["as_of"], is_invented=record["is_invented"], record=None
    )
    if proof.shows_values and summary["status"] == "valid":
        shown["record"] = record
    return {
        "number": proof.number,
        "form": "certificate",
        "decision": "approved",
        "name": summary["name"],
        "item_name": summary["name"],
        "department": summary["department"],
        "department_name": summary["department_name"],
        "issued_on": summary["issued_on"],
        "valid_from": None,
        "valid_until": summary["valid_until"],
        "is_not_yet_valid": False,
        "has_validity": True,
        "is_period_statement": False,
        "status": summary["status"],
        "was_revoked": proof.revoked_at is not None,
        "ended_at": summary["revoked_at"],
        "end_reason": None,
        "file_sha256": None,
        "fields": [],
        "documents": [{"language": "zh-Hans", "sha256": proof.sealed["sha256"]}] if proof.sealed else [],
        "holder": record["holder"],
        "proof": shown,
    }


def _describe_seal(tx: Transaction, proof: StoredProof) -> SealState:
    if proof.sealed:
        return "sealed"
    return "awaited" if proof.awaits_seal and tx.has_seals else "none"
