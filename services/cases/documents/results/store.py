"""The table of results. Their content is encrypted, and a result is found by the SHA-256 of its code."""

from __future__ import annotations

import hashlib
import json
from collections.abc import Collection, Mapping, Sequence
from dataclasses import asdict, fields
from datetime import date, datetime
from typing import Any, Final

from sqlalchemy import Row, text

from chassis.crypto.encryption import DataCipher
from chassis.db.database import Session
from chassis.util import readable_codes
from onehall.contracts.files import RESULT_DOCUMENT
from onehall.contracts.questions.conditional_documents import QUESTION as SITUATION
from services.cases.core.encryption import Ciphers
from services.cases.core.forms import loader as form_loader
from services.cases.core.grounds import store as grounds_store
from services.cases.documents.results.certificate_replacement_rules import HeldCertificate
from services.cases.documents.results.domain import LOST, Content, Licence, Result
from services.cases.documents.results.particulars import Particulars

MAX_PER_TYPE: Final = 200

_NAMES = tuple(each.name for each in fields(Result) if each.name != "region")
# only another approval replaces an approval, but releases up to 0.4 stored `superseded` after a refusal, too
_STATUS = """
    CASE WHEN status = 'superseded' AND end_reason = 'reopened' AND decision = 'approved' AND NOT EXISTS (
        SELECT FROM cases WHERE cases.number = results.number AND cases.decision = 'approved'
    ) THEN 'revoked' ELSE status END AS status
"""
_COLUMNS = ", ".join(
    (
        "CAST(id AS text) AS id",
        *(_STATUS if name == "status" else name for name in _NAMES[1:]),
        "(SELECT region FROM cases WHERE cases.number = results.number) AS region",
        "(SELECT content FROM decision_grounds WHERE result = results.id) AS grounds",
    )
)
# releases up to 0.3 did not write `replaced_by`: there a certificate ends when the next one is issued
REPLACED_BY = """
    coalesce(r.replaced_by, (
        SELECT next.id FROM results next
        WHERE next.holder = r.holder AND next.issued_at = r.ended_at AND next.paper = r.paper
            AND r.end_reason = 'renewed' AND next.id <> r.id ORDER BY next.number, next.serial LIMIT 1
    ))
"""
_INSERT = text(
    f"""
    INSERT INTO results ({", ".join(_NAMES)}, code_hash, content, replaced_by, preferred_at, number_hashes)
    VALUES (
        CAST(:id AS uuid), {", ".join(f":{name}" for name in _NAMES if name != "id")}, :code_hash, :content,
        CAST(:replaced_by AS uuid), :preferred_at, '{{}}'
    )
    """  # noqa: S608
)
_REVOKE = text(
    f"""
    UPDATE results AS r SET status = 'revoked', ended_at = coalesce(r.ended_at, :now), end_reason = :reason,
        replaced_by = {REPLACED_BY}
    FROM (SELECT id, status FROM results WHERE number = :number ORDER BY serial DESC LIMIT 1) AS newest
    WHERE r.id = newest.id AND (r.status = 'valid' OR r.end_reason = 'renewed')
    RETURNING CAST(r.id AS text) AS id, newest.status = 'valid' AND r.decision = 'approved' AS was_valid
    """  # noqa: S608
)
# a result that was revoked by a review becomes superseded and keeps the time of its end; a result that an officer has
# revoked stays revoked, with the reason
_SUPERSEDE = text(
    "UPDATE results SET status = 'superseded', ended_at = coalesce(ended_at, :now), end_reason = 'reopened'"
    " WHERE number = :number AND (status = 'valid' OR (status = 'revoked' AND end_reason = 'reopened'))"
    " AND (decision = 'refused' OR :is_approved)"
)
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
# releases up to 0.4 did not revoke a replaced certificate whose declaration was found untrue
_SUCCESSION = text(
    f"""
    SELECT CAST(r.id AS text) AS id, {", ".join(f"r.{name}" for name in _NAMES[1:])}, c.region,
        (SELECT content FROM decision_grounds WHERE result = r.id), r.content,
        coalesce(r.preferred_at, j.submitted_at, c.submitted_at) AS since,
        CAST({REPLACED_BY} AS text) AS replaced_by,
        c.status = 'closed' AND c.decision = 'approved'
            AND NOT EXISTS (SELECT FROM declaration_checks k WHERE k.number = r.number AND k.outcome = 'untrue')
            AND r.serial = (SELECT max(serial) FROM results own WHERE own.number = r.number) AS is_decided
    FROM results r JOIN cases c ON c.number = r.number LEFT JOIN joint_cases j ON j.number = c.joint
    WHERE r.holder = :holder AND r.paper = :paper AND r.form = 'certificate'
        AND (CAST(:ids AS uuid[]) IS NULL OR r.id = ANY (CAST(:ids AS uuid[])))
    ORDER BY r.issued_at DESC, r.id LIMIT :most
    """  # noqa: S608
)
_FORM = f"(SELECT {form_loader.of_case()} FROM cases WHERE cases.number = results.number)"  # noqa: S608
_LICENCES = text(
    f"""
    SELECT {_COLUMNS}, content,
        {_FORM},
        (SELECT next.number FROM results next WHERE next.id = results.replaced_by)
    FROM results
    WHERE holder = :holder AND decision = 'approved' AND paper <> 'decision'
        AND (paper = :paper OR item = ANY (CAST(:items AS text[])))
        AND coalesce(number = CAST(:number AS text), status = 'valid')
    ORDER BY issued_at DESC, id LIMIT :most
    """  # noqa: S608
)
IS_CURRENT: Final = """
    decision = 'approved'
    AND (status = 'valid' AND coalesce(valid_until >= :day, true) OR status = 'revoked' AND ended_at >= :since)
"""
_GRANTED = text(
    f"""
    WITH RECURSIVE line AS (
        SELECT id, replaced_by FROM results WHERE number = ANY (CAST(:numbers AS text[]))
        UNION SELECT next.id, next.replaced_by FROM line, LATERAL (
            SELECT id, replaced_by FROM results WHERE id = line.replaced_by OFFSET 0
        ) AS next
    )
    SELECT {_COLUMNS}, content, {_FORM}
    FROM results WHERE id = ANY (ARRAY(SELECT id FROM line)) AND {IS_CURRENT}
    ORDER BY issued_at DESC, id
    """  # noqa: S608
)
_APPROVALS = text(
    f"""
    SELECT {_COLUMNS}, content, {_FORM}
    FROM results WHERE holder = :holder AND decision = 'approved' AND status <> 'revoked'
        AND (form = 'certificate' OR item = ANY (CAST(:items AS text[])))
    ORDER BY status <> 'valid', issued_at DESC, id LIMIT 1000
    """  # noqa: S608
)
_END_LICENCE = text(
    "UPDATE results SET status = :status, ended_at = coalesce(ended_at, :now), end_reason = :reason,"
    " replaced_by = CAST(:by AS uuid) WHERE id = CAST(:id AS uuid)"
)
_RESTORE_LICENCE = text(
    f"""
    UPDATE results SET status = 'valid', ended_at = NULL, end_reason = NULL, replaced_by = NULL
    WHERE holder = :holder AND replaced_by = CAST(:by AS uuid) AND end_reason = :reason RETURNING {_COLUMNS}
    """  # noqa: S608
)
_FOLLOWER = text(
    f"SELECT {_COLUMNS}, content FROM results"  # noqa: S608
    " WHERE id = (SELECT replaced_by FROM results WHERE number = :number ORDER BY serial DESC LIMIT 1)"
)
_TYPES_WITH_SEVERAL = text(
    "SELECT paper FROM results WHERE holder = :holder AND form = 'certificate' AND status = 'valid'"
    " GROUP BY paper HAVING count(*) > 1 ORDER BY paper"
)
_FILED_AT = text("SELECT submitted_at FROM joint_cases WHERE number = :joint")
_NEXT = text(
    "SELECT coalesce(max(serial), 0) + 1 AS serial,"
    " EXISTS (SELECT FROM attachments WHERE number = :number AND document = :document) AS has_file,"
    " EXISTS (SELECT FROM results WHERE holder = :holder ORDER BY shape, id OFFSET :many) AS has_many"
    " FROM results WHERE number = :number"
)
_OF_CASE = text(
    f"SELECT {_COLUMNS}, content FROM results WHERE number = :number ORDER BY serial DESC LIMIT 1"  # noqa: S608
)
_ALL_OF_CASE = text(f"SELECT {_COLUMNS}, content FROM results WHERE number = :number ORDER BY serial")  # noqa: S608
_BY_ID = text(f"SELECT {_COLUMNS}, content FROM results WHERE id = ANY (CAST(:ids AS uuid[]))")  # noqa: S608
_OF_CASES = text(
    f"SELECT {_COLUMNS}, content FROM results WHERE number = ANY (CAST(:numbers AS text[])) ORDER BY serial, id"  # noqa: S608
)
_HELD = text(
    f"""
    SELECT {_COLUMNS}, content FROM results
    WHERE holder = :holder AND paper = ANY(:papers) AND form = 'certificate' AND status = 'valid'
        AND issued_at <= :at AND (valid_until IS NULL OR valid_until >= :day)
        AND (valid_from IS NULL OR valid_from <= :day)
        AND (CAST(:after AS uuid) IS NULL OR issued_at < :at OR id > CAST(:after AS uuid))
    ORDER BY issued_at DESC, id LIMIT :most
    """  # noqa: S608
)
_ALL_VALID = text(
    f"""
    SELECT {_COLUMNS}, content FROM results
    WHERE holder = :holder AND form = 'certificate' AND status = 'valid'
        AND (valid_until IS NULL OR valid_until >= :day)
    ORDER BY issued_at DESC, id LIMIT :most
    """  # noqa: S608
)
_IS_REVOKED = text("SELECT status = 'revoked' FROM results WHERE number = :number ORDER BY serial DESC LIMIT 1")
_IS_OVER = text("SELECT status <> 'valid' FROM results WHERE number = :number ORDER BY serial DESC LIMIT 1")
_ENDED = text(
    "SELECT CAST(id AS text) FROM results WHERE id = ANY(CAST(:ids AS uuid[])) AND status IN ('revoked', 'superseded')"
)
_BY_CODE = text(f"SELECT {_COLUMNS}, content FROM results WHERE code_hash = :code_hash")  # noqa: S608
_LIST = text(
    f"""
    SELECT {_COLUMNS}, content FROM results WHERE holder = :holder AND form = 'certificate'
        AND (CAST(:before AS uuid) IS NULL OR (issued_at, id) < (
            SELECT issued_at, id FROM results WHERE id = CAST(:before AS uuid) AND holder = :holder))
    ORDER BY issued_at DESC, id DESC LIMIT :most
    """  # noqa: S608
)
_OWN = text(
    f"SELECT {_COLUMNS}, content FROM results"  # noqa: S608
    " WHERE holder = :holder AND number = :number AND serial = :serial AND form = 'certificate'"
)
# if the result is sent to the hall where the case was filed, it can be collected only after it has arrived there
_TO_FETCH = text(
    """
    SELECT number FROM results JOIN cases USING (number)
    WHERE results.holder = :holder AND results.form = 'decision' AND results.decision = 'approved'
        AND results.status = 'valid' AND cases.status = 'closed' AND cases.delivered_by IS NULL
        AND (cases.papers IS NULL OR cases.papers = 'result-at-hall')
        AND (cases.collection IS NULL OR cases.collection = 'ready')
    ORDER BY results.issued_at DESC, number DESC LIMIT :most
    """
)
_SAVE_DOCUMENT = text(
    "INSERT INTO result_documents (result, language, sha256, made_at)"
    " VALUES (CAST(:result AS uuid), :language, decode(CAST(:sha256 AS text), 'hex'), :now) ON CONFLICT DO NOTHING"
)
_DOCUMENTS = text(
    "SELECT language, encode(sha256, 'hex') AS sha256 FROM result_documents WHERE result = CAST(:result AS uuid)"
    " ORDER BY made_at DESC, language, sha256 LIMIT :most"
)
_ADD_DOWNLOAD = text(
    "INSERT INTO result_downloads (result, at, channel, actor, actor_subject, language, hall)"
    " VALUES (CAST(:result AS uuid), :at, :channel, :actor, :actor_subject, :language, :hall)"
)
_DOWNLOADS = text(
    "SELECT at, channel, actor, language, hall FROM result_downloads WHERE result = CAST(:result AS uuid)"
    " ORDER BY at DESC, id DESC LIMIT :most"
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
    saved = asdict(content)
    del saved["grounds"]
    # Version skew with 0.7: it fails on a key that it does not know
    if content.particulars is None:
        del saved["particulars"]
    encrypted = cipher.encrypt(json.dumps(saved, ensure_ascii=False).encode(), result.id.encode())
    position = {"replaced_by": replaced_by, "preferred_at": preferred_at}
    issuer = {"issuer_name": None if result.issuer_name is None else json.dumps(result.issuer_name)}
    company = {"company": json.dumps(result.company) if result.company else None}
    stored = {"code_hash": hash_code(content.code), "content": encrypted}
    session.execute(_INSERT, asdict(result) | issuer | company | stored | position)


def revoke(session: Session, number: str, reason: str, now: datetime) -> str | None:
    """Revoke the newest result of a case, also if a newer certificate has replaced it. Return its id if it was a valid
    approval. The case must be locked."""
    row = session.execute(_REVOKE, {"number": number, "reason": reason, "now": now}).one_or_none()
    return row.id if row and row.was_valid else None


def supersede(session: Session, number: str, now: datetime, *, is_approved: bool) -> None:
    """Mark the earlier results of a case as superseded by a new decision. After a refusal, earlier approvals stay
    revoked. The case must be locked."""
    session.execute(_SUPERSEDE, {"number": number, "now": now, "is_approved": is_approved})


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
    rows = session.execute(_SUCCESSION, {"holder": holder, "paper": certificate_type, "ids": ids, "most": limit})
    return [HeldCertificate(*_from_row(row[:-3], cipher), *row[-3:]) for row in map(tuple, rows)]


def list_licences(
    session: Session, ciphers: Ciphers, holder: str, paper: str, items: list[str], number: str | None
) -> list[Licence]:
    """List a holder's approvals of this type or these items: all of one case, or else those that nothing has ended.
    One more than `MAX_PER_TYPE` shows that there are older ones."""
    values = {"holder": holder, "paper": paper, "items": items, "number": number, "most": MAX_PER_TYPE + 1}
    return [
        Licence(*_from_row(row, ciphers.results), form_loader.read(ciphers.forms, form).get(SITUATION), followed_by)
        for *row, form, followed_by in session.execute(_LICENCES, values)
    ]


def list_granted(
    session: Session, ciphers: Ciphers, numbers: Collection[str], day: date, since: datetime
) -> list[tuple[Result, Content, dict[str, Any]]]:
    """List the approvals of these cases, and their successors, that are valid on the day or were revoked `since`, each
    with its form."""
    rows = session.execute(_GRANTED, {"numbers": list(numbers), "day": day, "since": since})
    return [(*_from_row(row, ciphers.results), form_loader.read(ciphers.forms, form)) for *row, form in rows]


def list_approvals(session: Session, ciphers: Ciphers, holder: str, items: list[str]) -> list[Licence]:
    """List a holder's certificates and approvals of these items, with their predecessors. They are for hints, so
    those with an unreadable form are left out."""
    rows = session.execute(_APPROVALS, {"holder": holder, "items": items})
    return [
        Licence(*_from_row(row, ciphers.results), form.get(SITUATION), None)
        for *row, stored in rows
        if (form := form_loader.read_or_none(ciphers.forms, stored)) is not None
    ]


def end_licence(session: Session, licence: str, status: str, reason: str, by: Result) -> None:
    session.execute(_END_LICENCE, {"id": licence, "status": status, "reason": reason, "by": by.id, "now": by.issued_at})


def restore_licence(session: Session, holder: str, by: str, reason: str) -> Result | None:
    """Undo `end_licence`, unless the licence was revoked for another reason since."""
    row = session.execute(_RESTORE_LICENCE, {"holder": holder, "by": by, "reason": reason}).one_or_none()
    return None if row is None else Result(*tuple(row)[:-1])


def load_follower(session: Session, cipher: DataCipher, number: str) -> tuple[Result, Content] | None:
    """Return the result that has replaced or ended the last one of this case."""
    row = session.execute(_FOLLOWER, {"number": number}).one_or_none()
    return None if row is None else _from_row(row, cipher)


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


def load_next(session: Session, number: str, holder: str, many: int) -> tuple[int, bool, bool]:
    """Return the serial number for the next result of a locked case, whether a file was uploaded for it, and whether
    its holder has more than `many` results."""
    row = session.execute(_NEXT, {"number": number, "document": RESULT_DOCUMENT, "holder": holder, "many": many}).one()
    return row.serial, row.has_file, row.has_many


def load_newest(session: Session, cipher: DataCipher, number: str) -> tuple[Result, Content] | None:
    """Return the result of the last decision on the case, with any status."""
    row = session.execute(_OF_CASE, {"number": number}).one_or_none()
    return None if row is None else _from_row(row, cipher)


def list_of_case(session: Session, cipher: DataCipher, number: str) -> list[tuple[Result, Content]]:
    """List the results of all decisions on the case, the first one first."""
    return [_from_row(row, cipher) for row in session.execute(_ALL_OF_CASE, {"number": number})]


def list_of_cases(session: Session, cipher: DataCipher, numbers: Sequence[str]) -> list[tuple[Result, Content]]:
    return [_from_row(row, cipher) for row in session.execute(_OF_CASES, {"numbers": list(numbers)})]


def load_newest_contents(session: Session, cipher: DataCipher, numbers: Sequence[str]) -> dict[str, Content]:
    return {result.number: content for result, content in list_of_cases(session, cipher, numbers)}


def load_by_id(session: Session, cipher: DataCipher, ids: Sequence[str]) -> dict[str, tuple[Result, Content]]:
    """Return the results with these ids, each under its id."""
    return {row[0]: _from_row(row, cipher) for row in session.execute(_BY_ID, {"ids": list(ids)})}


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
    return [_from_row(row, cipher) for row in session.execute(_HELD, values)]


def list_valid(
    session: Session, cipher: DataCipher, holder: str, day: date, limit: int
) -> list[tuple[Result, Content]]:
    """List all certificates that a person holds and that are valid on this day, the newest first."""
    return [
        _from_row(row, cipher) for row in session.execute(_ALL_VALID, {"holder": holder, "day": day, "most": limit})
    ]


def is_revoked(session: Session, number: str) -> bool:
    """Return whether the result of the last decision is revoked. Cases that were decided before results existed have
    none."""
    return bool(session.execute(_IS_REVOKED, {"number": number}).scalar())


def is_over(session: Session, number: str) -> bool:
    """Return whether the result of the last decision was revoked or replaced."""
    return bool(session.execute(_IS_OVER, {"number": number}).scalar())


def list_ended(session: Session, ids: Sequence[str]) -> set[str]:
    """Return the ids of results that were revoked or replaced."""
    return set(session.execute(_ENDED, {"ids": list(ids)}).scalars())


def find_by_code(session: Session, cipher: DataCipher, code_hash: bytes) -> tuple[Result, Content] | None:
    row = session.execute(_BY_CODE, {"code_hash": code_hash}).one_or_none()
    return None if row is None else _from_row(row, cipher)


def list_certificates(
    session: Session, cipher: DataCipher, holder: str, before: str | None, limit: int
) -> list[tuple[Result, Content]]:
    """List the person's certificates with any status, the newest first.

    `before` is the id of the last certificate on the previous page.
    """
    rows = session.execute(_LIST, {"holder": holder, "before": before, "most": limit})
    return [_from_row(row, cipher) for row in rows]


def load_own(
    session: Session, cipher: DataCipher, holder: str, number: str, serial: int
) -> tuple[Result, Content] | None:
    """Return a certificate of this person, with any status."""
    row = session.execute(_OWN, {"holder": holder, "number": number, "serial": serial}).one_or_none()
    return None if row is None else _from_row(row, cipher)


def list_to_fetch(session: Session, holder: str, limit: int) -> list[str]:
    """List the cases of a person whose results on paper were not collected yet, the newest first."""
    return list(session.execute(_TO_FETCH, {"holder": holder, "most": limit}).scalars())


def save_document(session: Session, result: str, language: str, sha256: str, now: datetime) -> None:
    """Save the hexadecimal `sha256` of a PDF that was given out."""
    session.execute(_SAVE_DOCUMENT, {"result": result, "language": language, "sha256": sha256, "now": now})


def list_documents(session: Session, result: str, limit: int) -> list[Row[Any]]:
    return list(session.execute(_DOCUMENTS, {"result": result, "most": limit}))


def add_download(session: Session, download: Mapping[str, Any]) -> None:
    session.execute(_ADD_DOWNLOAD, dict(download))


def list_downloads(session: Session, result: str, limit: int) -> list[Row[Any]]:
    """List the downloads of a result, the newest first."""
    return list(session.execute(_DOWNLOADS, {"result": result, "most": limit}))


CODE_LENGTH: Final = 16


def hash_code(code: str) -> bytes:
    """Return the SHA-256 of a code. It needs no key, because nobody can guess the 79 bits of a code.

    A code is that long because it is valid as long as the printed paper.
    """
    return hashlib.sha256(readable_codes.read(code, CODE_LENGTH).encode()).digest()


def _from_row(row: Sequence[Any], cipher: DataCipher) -> tuple[Result, Content]:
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
