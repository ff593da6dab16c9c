"""The table of results. Their content is encrypted, and a result is found by the SHA-256 of its code.

The verification code is random, so somebody who copies the database can neither verify nor forge a document.
The code does not change with the encryption key, because it is printed on paper.
"""

from __future__ import annotations

import hashlib
import json
from collections.abc import Sequence
from dataclasses import asdict, fields
from datetime import date, datetime
from typing import Any, Final

from sqlalchemy import text

from chassis.crypto.encryption import DataCipher
from chassis.db.database import Session
from chassis.util import readable_codes
from onehall.contracts.files import RESULT_DOCUMENT
from services.cases.core.grounds import store as grounds_store
from services.cases.documents.results.domain import LOST, Content, Result
from services.cases.documents.results.particulars import Particulars

NAMES = tuple(field.name for field in fields(Result))
COLUMNS = ", ".join(
    (
        "CAST(id AS text) AS id",
        *NAMES[1:],
        "(SELECT content FROM decision_grounds WHERE result = results.id) AS grounds",
    )
)
_INSERT = text(
    f"""
    INSERT INTO results ({", ".join(NAMES)}, code_hash, content, replaced_by, preferred_at, number_hashes)
    VALUES (
        CAST(:id AS uuid), {", ".join(f":{name}" for name in NAMES if name != "id")}, :code_hash, :content,
        CAST(:replaced_by AS uuid), :preferred_at, '{{}}'
    )
    """  # noqa: S608
)
_SAVE_CONTENT = text("UPDATE results SET content = :content WHERE id = CAST(:id AS uuid)")
_REVOKE = text(
    """
    UPDATE results AS r SET status = 'revoked', ended_at = coalesce(r.ended_at, :now), end_reason = :reason
    FROM (SELECT id, status FROM results WHERE number = :number ORDER BY serial DESC LIMIT 1) AS newest
    WHERE r.id = newest.id AND (r.status = 'valid' OR r.end_reason = 'renewed')
    RETURNING CAST(r.id AS text) AS id, newest.status = 'valid' AND r.decision = 'approved' AS was_valid
    """
)
# a result that was revoked by a review becomes superseded and keeps the time of its end; a result that an officer has
# revoked stays revoked, with the reason
_SUPERSEDE = text(
    "UPDATE results SET status = 'superseded', ended_at = coalesce(ended_at, :now), end_reason = 'reopened'"
    " WHERE number = :number AND (status = 'valid' OR (status = 'revoked' AND end_reason = 'reopened'))"
    " AND (decision = 'refused' OR :is_approved)"
)
IS_CURRENT: Final = """
    decision = 'approved'
    AND (status = 'valid' AND coalesce(valid_until >= :day, true) OR status = 'revoked' AND ended_at >= :since)
"""
_NEXT = text(
    "SELECT coalesce(max(serial), 0) + 1 AS serial,"
    " EXISTS (SELECT FROM attachments WHERE number = :number AND document = :document) AS has_file,"
    " EXISTS (SELECT FROM results WHERE holder = :holder ORDER BY shape, id OFFSET :many) AS has_many"
    " FROM results WHERE number = :number"
)
_OF_CASE = text(
    f"SELECT {COLUMNS}, content FROM results WHERE number = :number ORDER BY serial DESC LIMIT 1"  # noqa: S608
)
_ALL_OF_CASE = text(f"SELECT {COLUMNS}, content FROM results WHERE number = :number ORDER BY serial")  # noqa: S608
_BY_ID = text(f"SELECT {COLUMNS}, content FROM results WHERE id = ANY (CAST(:ids AS uuid[]))")  # noqa: S608
_OF_CASES = text(
    f"SELECT {COLUMNS}, content FROM results WHERE number = ANY (CAST(:numbers AS text[])) ORDER BY serial, id"  # noqa: S608
)
_HELD = text(
    f"""
    SELECT {COLUMNS}, content FROM results
    WHERE holder = :holder AND paper = ANY(:papers) AND form = 'certificate' AND status = 'valid'
        AND issued_at <= :at AND (valid_until IS NULL OR valid_until >= :day)
        AND (valid_from IS NULL OR valid_from <= :day)
        AND (CAST(:after AS uuid) IS NULL OR issued_at < :at OR id > CAST(:after AS uuid))
    ORDER BY issued_at DESC, id LIMIT :most
    """  # noqa: S608
)
_ALL_VALID = text(
    f"""
    SELECT {COLUMNS}, content FROM results
    WHERE holder = :holder AND form = 'certificate' AND status = 'valid'
        AND (valid_until IS NULL OR valid_until >= :day)
    ORDER BY issued_at DESC, id LIMIT :most
    """  # noqa: S608
)
_IS_REVOKED = text("SELECT status = 'revoked' FROM results WHERE number = :number ORDER BY serial DESC LIMIT 1")
_HOLDER = text("SELECT holder FROM results WHERE number = :number ORDER BY serial DESC LIMIT 1")
_ENDED = text(
    "SELECT CAST(id AS text) FROM results WHERE id = ANY(CAST(:ids AS uuid[])) AND status IN ('revoked', 'superseded')"
)
_BY_CODE = text(f"SELECT {COLUMNS}, content FROM results WHERE code_hash = :code_hash")  # noqa: S608
_LIST = text(
    f"""
    SELECT {COLUMNS}, content FROM results WHERE holder = :holder AND form = 'certificate'
        AND (CAST(:before AS uuid) IS NULL OR (issued_at, id) < (
            SELECT issued_at, id FROM results WHERE id = CAST(:before AS uuid) AND holder = :holder))
    ORDER BY issued_at DESC, id DESC LIMIT :most
    """  # noqa: S608
)
_OWN = text(
    f"SELECT {COLUMNS}, content FROM results"  # noqa: S608
    " WHERE holder = :holder AND number = :number AND serial = :serial AND form = 'certificate'"
)
# `collection` only narrows the search, and `locate_paper` decides
_TO_FETCH = text(
    """
    SELECT number FROM results JOIN cases USING (number)
    WHERE results.holder = :holder AND results.form = 'decision' AND results.decision = 'approved'
        AND results.status = 'valid' AND cases.status = 'closed' AND cases.delivered_by IS NULL
        AND (cases.collection IS NULL OR cases.collection = 'ready')
    ORDER BY results.issued_at DESC, number DESC LIMIT :most
    """
)


def insert(
    session: Session,
    cipher: DataCipher,
    result: Result,
    content: Content,
    *,
    replaced_by: str | None = None,
    preferred_at: datetime | None = None,
) -> None:
    """Save a new result. `replaced_by` and `preferred_at` decide its position among certificates
    (`certificate_replacement_rules`)."""
    encrypted = _encrypt(cipher, result.id, content)
    position = {"replaced_by": replaced_by, "preferred_at": preferred_at}
    issuer = {"issuer_name": None if result.issuer_name is None else json.dumps(result.issuer_name)}
    company = {"company": json.dumps(result.company) if result.company else None}
    stored = {"code_hash": hash_code(content.code), "content": encrypted}
    session.execute(_INSERT, asdict(result) | issuer | company | stored | position)


def save_content(session: Session, cipher: DataCipher, result_id: str, content: Content) -> None:
    """Only an erasure may change what a result states."""
    session.execute(_SAVE_CONTENT, {"id": result_id, "content": _encrypt(cipher, result_id, content)})


def _encrypt(cipher: DataCipher, result_id: str, content: Content) -> bytes:
    saved = asdict(content)
    del saved["grounds"]
    return cipher.encrypt(json.dumps(saved, ensure_ascii=False).encode(), result_id.encode())


def revoke(session: Session, number: str, reason: str, now: datetime) -> str | None:
    """Revoke the newest result of a case, also if a newer certificate has replaced it. Return its id if it was a valid
    approval. The case must be locked."""
    row = session.execute(_REVOKE, {"number": number, "reason": reason, "now": now}).one_or_none()
    return row.id if row and row.was_valid else None


def supersede(session: Session, number: str, now: datetime, *, is_approved: bool) -> None:
    """Mark the earlier results of a case as superseded by a new decision. After a refusal, earlier approvals stay
    revoked. The case must be locked."""
    session.execute(_SUPERSEDE, {"number": number, "now": now, "is_approved": is_approved})


def load_next(session: Session, number: str, holder: str, many: int) -> tuple[int, bool, bool]:
    """Return the serial number for the next result of a locked case, whether a file was uploaded for it, and whether
    its holder has more than `many` results."""
    row = session.execute(_NEXT, {"number": number, "document": RESULT_DOCUMENT, "holder": holder, "many": many}).one()
    return row.serial, row.has_file, row.has_many


def load_newest(session: Session, cipher: DataCipher, number: str) -> tuple[Result, Content] | None:
    """Return the result of the last decision on the case, with any status."""
    row = session.execute(_OF_CASE, {"number": number}).one_or_none()
    return None if row is None else from_row(row, cipher)


def list_of_case(session: Session, cipher: DataCipher, number: str) -> list[tuple[Result, Content]]:
    """List the results of all decisions on the case, the first one first."""
    return [from_row(row, cipher) for row in session.execute(_ALL_OF_CASE, {"number": number})]


def list_of_cases(session: Session, cipher: DataCipher, numbers: Sequence[str]) -> list[tuple[Result, Content]]:
    return [from_row(row, cipher) for row in session.execute(_OF_CASES, {"numbers": list(numbers)})]


def load_newest_contents(session: Session, cipher: DataCipher, numbers: Sequence[str]) -> dict[str, Content]:
    return {result.number: content for result, content in list_of_cases(session, cipher, numbers)}


def load_by_id(session: Session, cipher: DataCipher, ids: Sequence[str]) -> dict[str, tuple[Result, Content]]:
    """Return the results with these ids, each under its id."""
    return {row[0]: from_row(row, cipher) for row in session.execute(_BY_ID, {"ids": list(ids)})}


def list_held(
    session: Session,
    cipher: DataCipher,
    holder: str,
    types: list[str],
    at: datetime,
    day: date,
    limit: int,
    after: str | None = None,
) -> list[tuple[Result, Content]]:
    """List the certificates that were issued until `at`. A further page begins `after` the id of one of that time."""
    values = {"holder": holder, "papers": types, "at": at, "after": after, "day": day, "most": limit}
    return [from_row(row, cipher) for row in session.execute(_HELD, values)]


def list_valid(
    session: Session, cipher: DataCipher, holder: str, day: date, limit: int
) -> list[tuple[Result, Content]]:
    """List all certificates that a person holds and that are valid on this day, the newest first."""
    return [from_row(row, cipher) for row in session.execute(_ALL_VALID, {"holder": holder, "day": day, "most": limit})]


def is_revoked(session: Session, number: str) -> bool:
    """Return whether the result of the last decision is revoked. A decided case may have none."""
    return bool(session.execute(_IS_REVOKED, {"number": number}).scalar())


def find_holder(session: Session, number: str) -> str | None:
    """Return who has the result of the last decision. That is the applicant, unless a clerk has transferred it."""
    return session.execute(_HOLDER, {"number": number}).scalar()


def list_ended(session: Session, ids: Sequence[str]) -> set[str]:
    """Return the ids of results that were revoked or replaced."""
    return set(session.execute(_ENDED, {"ids": list(ids)}).scalars())


def find_by_code(session: Session, cipher: DataCipher, code_hash: bytes) -> tuple[Result, Content] | None:
    row = session.execute(_BY_CODE, {"code_hash": code_hash}).one_or_none()
    return None if row is None else from_row(row, cipher)


def list_certificates(
    session: Session, cipher: DataCipher, holder: str, before: str | None, limit: int
) -> list[tuple[Result, Content]]:
    """List the person's certificates with any status, the newest first.

    `before` is the id of the last certificate on the previous page.
    """
    rows = session.execute(_LIST, {"holder": holder, "before": before, "most": limit})
    return [from_row(row, cipher) for row in rows]


def load_own(
    session: Session, cipher: DataCipher, holder: str, number: str, serial: int
) -> tuple[Result, Content] | None:
    """Return a certificate of this person, with any status."""
    row = session.execute(_OWN, {"holder": holder, "number": number, "serial": serial}).one_or_none()
    return None if row is None else from_row(row, cipher)


def list_to_fetch(session: Session, holder: str, limit: int) -> list[str]:
    """List the cases of a person whose results on paper were not collected yet, the newest first."""
    return list(session.execute(_TO_FETCH, {"holder": holder, "most": limit}).scalars())


CODE_LENGTH: Final = 16


def hash_code(code: str) -> bytes:
    """Return the SHA-256 of a code. It needs no key, because nobody can guess the 79 bits of a code.

    A code is that long because it is valid as long as the printed paper.
    """
    return hashlib.sha256(readable_codes.read(code, CODE_LENGTH).encode()).digest()


def from_row(row: Sequence[Any], cipher: DataCipher) -> tuple[Result, Content]:
    *columns, grounds, content = tuple(row)
    result = Result(*columns)
    plaintext = cipher.decrypt_or_none(bytes(content), result.id.encode())
    if grounds is not None:
        grounds = grounds_store.decrypt(cipher, result.id, grounds)
    if plaintext is None:
        return result, LOST
    stored = json.loads(plaintext)
    if stored.get("particulars"):
        stored["particulars"] = Particulars.parse(stored["particulars"])
    return result, Content(**stored, grounds=grounds)
