"""Which of a holder's certificates replaces which, in the table of results."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date, datetime

from sqlalchemy import text

from chassis.crypto.encryption import DataCipher
from chassis.db.database import Session
from chassis.db.prepared_statements import Prepared
from services.cases.documents.results import store
from services.cases.documents.results.certificate_replacement_rules import HeldCertificate
from services.cases.documents.results.domain import Result

_RENEW = text(
    "UPDATE results SET status = 'superseded', ended_at = :now, end_reason = 'renewed', replaced_by = CAST(:by AS uuid)"
    " WHERE id = ANY (CAST(:ids AS uuid[])) AND status = 'valid'"
)
# a later decision on the same case takes over what the earlier one has replaced
_FOLLOW_OWN = text(
    "UPDATE results SET replaced_by = CAST(:id AS uuid)"
    " WHERE number = :number AND serial < :serial AND replaced_by IS NULL"
)
_RESTORE = text(
    """
    UPDATE results SET status = 'valid', ended_at = NULL, end_reason = NULL, replaced_by = NULL, valid_until = :until
    WHERE id = CAST(:id AS uuid)
    """
)
_EXTEND = text(
    "UPDATE results SET valid_until = :until WHERE id = CAST(:id AS uuid)"
    " AND (CAST(:until AS date) IS NULL OR valid_until < :until)"
)
_PASS_ON = text(
    "UPDATE results SET replaced_by = CAST(:id AS uuid)"
    " WHERE replaced_by = CAST(:undone AS uuid) AND holder = :holder AND id <> CAST(:id AS uuid)"
)
# without this advisory lock two decisions at the same time would not see each other's certificate
_LOCK_CERTIFICATES = text(
    "SELECT pg_advisory_xact_lock(hashtextextended('certificate ' || :paper || ' ' || :holder, 0))"
)
# a replaced certificate whose declaration was found untrue may still be stored as superseded
_SUCCESSION = Prepared(
    "succession",
    f"""
    SELECT CAST(r.id AS text) AS id, {", ".join(f"r.{name}" for name in store.NAMES[1:])},
        (SELECT content FROM decision_grounds WHERE result = r.id), r.content,
        coalesce(r.preferred_at, j.submitted_at, c.submitted_at) AS since,
        CAST(r.replaced_by AS text) AS replaced_by,
        c.status = 'closed' AND c.decision = 'approved'
            AND NOT EXISTS (SELECT FROM declaration_checks k WHERE k.number = r.number AND k.outcome = 'untrue')
            AND r.serial = (SELECT max(serial) FROM results own WHERE own.number = r.number) AS is_decided
    FROM results r JOIN cases c ON c.number = r.number LEFT JOIN joint_cases j ON j.number = c.joint
    WHERE r.holder = :holder AND r.paper = :paper AND r.form = 'certificate'
        AND (CAST(:ids AS text[]) IS NULL OR r.id = ANY (CAST(CAST(:ids AS text[]) AS uuid[])))
    ORDER BY r.issued_at DESC, r.id LIMIT :most
    """,  # noqa: S608
)
_TYPES_WITH_SEVERAL = text(
    "SELECT paper FROM results WHERE holder = :holder AND form = 'certificate' AND status = 'valid'"
    " GROUP BY paper HAVING count(*) > 1 ORDER BY paper"
)
_FILED_AT = text("SELECT submitted_at FROM joint_cases WHERE number = :joint")


def lock_certificates(session: Session, holder: str, certificate_type: str) -> None:
    """Take the advisory lock that lets only one transaction at a time replace certificates of this kind for this
    holder."""
    session.execute(_LOCK_CERTIFICATES, {"holder": holder, "paper": certificate_type})


def list_succession(
    session: Session,
    cipher: DataCipher,
    holder: str,
    certificate_type: str,
    *,
    ids: list[str] | None = None,
    limit: int | None = None,
) -> list[HeldCertificate]:
    """List the certificates that a person has or had of one kind, with any status and what has replaced them."""
    rows = _SUCCESSION.execute(session, {"holder": holder, "paper": certificate_type, "ids": ids, "most": limit})
    return [HeldCertificate(*store.from_row(row[:-3], cipher), *row[-3:]) for row in map(tuple, rows)]


def list_types_with_several(session: Session, holder: str) -> list[str]:
    """List the kinds of which a person has several valid certificates."""
    return list(session.execute(_TYPES_WITH_SEVERAL, {"holder": holder}).scalars())


def load_filing_time(session: Session, joint: str) -> datetime:
    """Return when a joint case was filed. Its parts state the facts of that time, although some begin later."""
    filed_at: datetime = session.execute(_FILED_AT, {"joint": joint}).scalar_one()
    return filed_at


def supersede_renewed(session: Session, ids: Sequence[str], by: Result) -> None:
    """Mark certificates as replaced by a newer one from any case.

    If one was ended in the meantime, it stays unchanged.
    """
    session.execute(_RENEW, {"ids": list(ids), "by": by.id, "now": by.issued_at})


def extend(session: Session, result: str, until: date | None) -> None:
    """Extend a certificate until this day, unless it is already valid for longer. None means that it never expires."""
    session.execute(_EXTEND, {"id": result, "until": until})


def follow_own(session: Session, result: Result) -> None:
    """Record that this result replaces the earlier ones of its case."""
    session.execute(_FOLLOW_OWN, {"id": result.id, "number": result.number, "serial": result.serial})


def restore(session: Session, restored: Result, *, instead_of: str) -> None:
    """Make a certificate valid again. It replaces the one that was revoked (`instead_of`)."""
    session.execute(_RESTORE, {"id": restored.id, "until": restored.valid_until})
    session.execute(_PASS_ON, {"id": restored.id, "undone": instead_of, "holder": restored.holder})
