"""Account merge: reconciles the certificates of a person whose two accounts were merged. Each account may have had one
about the same subject."""

from __future__ import annotations

from services.cases.core.transaction import Transaction
from services.cases.documents.results import domain, succession_store
from services.cases.documents.results.certificate_replacement_rules import HeldCertificate


def reconcile_certificates(tx: Transaction, holder: str) -> None:
    """Keep the latest certificate of each subject valid, and mark the others as replaced by it."""
    for certificate_type in succession_store.list_types_with_several(tx.session, holder):
        succession_store.lock_certificates(tx.session, holder, certificate_type)
        held = succession_store.list_succession(tx.session, tx.ciphers.results, holder, certificate_type)
        valid = sorted((each for each in held if each.result.status == domain.VALID), key=lambda each: each.order)
        for index, older in enumerate(valid):
            later = next((each for each in reversed(valid[index + 1 :]) if _is_same(tx, older, each)), None)
            if later is not None:
                succession_store.supersede_renewed(tx.session, [older.result.id], later.result)
                # nobody loses a day by it
                succession_store.extend(tx.session, later.result.id, older.result.valid_until)


def _is_same(tx: Transaction, older: HeldCertificate, later: HeldCertificate) -> bool:
    declared = tx.item(later.result.item, later.result.item_version).description.get("result", {})
    return domain.is_renewed(older.content.fields, later.content.fields, declared.get("replaces_by", ()))
