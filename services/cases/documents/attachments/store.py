"""The table of attachments, with the metadata of each file.

File names are encrypted because they can identify a person.
"""

from __future__ import annotations

import json
from collections.abc import Sequence
from dataclasses import fields
from datetime import datetime, timedelta
from typing import Any, NamedTuple

from sqlalchemy import Row, text

from chassis.crypto.encryption import DataCipher
from chassis.db.database import Session
from chassis.db.prepared_statements import Prepared
from services.cases.core.authorization_sql import Scope, in_scope
from services.cases.core.forms import loader as form_loader
from services.cases.core.holdings.store import WAS_REFUSED
from services.cases.documents.attachments import domain
from services.cases.documents.attachments.domain import Attachment

_NAMES = tuple(each.name for each in fields(Attachment))
_STORED = tuple(name for name in _NAMES if name != "rejected_at")
# the events that hand in what was uploaded before them: an answer, or a new beginning, after which nobody waits for one
_HANDS_IN = "('case.corrected', 'case.supplied', 'case.reopened')"


def is_unsent(file: str) -> str:
    """Return a condition in SQL: the file belongs to an answer that the applicant has not submitted yet. `file` is the
    name of the table of attachments in the statement.

    The history decides this, and not a column that a correction would have to change.
    """
    return (
        f"({file}.answers IS NOT NULL AND NOT EXISTS (SELECT FROM case_history AS entry"
        f" WHERE entry.number = {file}.number AND entry.sequence > {file}.answers AND entry.event IN {_HANDS_IN}))"
    )


def document_in(file: str, number: str) -> str:
    """Return in SQL the code under which the case `number` knows a file's document. A joint case has its own codes."""
    return f"CASE WHEN {file}.joint IS NULL THEN {file}.document ELSE code_in_part({number}, {file}.document) END"


def rejected_at(file: str) -> str:
    """Return in SQL when staff first asked for a file's document after they could read the file, or NULL.

    A file that has passed its check has a media type, and `expires_at` is then the time of that check. A file of a
    joint case is read in each of its parts.
    """
    return f"""(
        SELECT min(entry.at) FROM case_history AS entry
        WHERE {file}.media_type IS NOT NULL
            AND entry.number = ANY (ARRAY(SELECT number FROM joint_parts WHERE joint = {file}.joint) || {file}.number)
            AND entry.at >= {file}.expires_at
            AND (entry.number <> {file}.number OR entry.sequence > coalesce({file}.answers, 0))
            AND entry.details ? 'missing' AND entry.details -> 'missing'
                @> jsonb_build_array(jsonb_build_object('document', {document_in(file, "entry.number")}))
    )"""  # noqa: S608 - of constants


def _columns_in(number: str) -> str:
    read = _READ | {"document": f"{document_in('attachments', number)} AS document"}
    return ", ".join(read.get(name, name) for name in _NAMES)


_READ = {
    "id": "CAST(id AS text) AS id",
    "draft": "CAST(draft AS text) AS draft",
    "sha256": "encode(sha256, 'hex') AS sha256",
    "answers": f"CASE WHEN {is_unsent('attachments')} THEN answers END AS answers",
    "rejected_at": f"{rejected_at('attachments')} AS rejected_at",
}
_WRITTEN = {
    "id": "CAST(:id AS uuid)",
    "draft": "CAST(:draft AS uuid)",
    "parts": "CAST(:parts AS jsonb)",
    "sha256": "decode(CAST(:sha256 AS text), 'hex')",
}
_COLUMNS = ", ".join(_READ.get(name, name) for name in _NAMES)
_LOAD = f"SELECT {_COLUMNS} FROM attachments WHERE id = CAST(:id AS uuid) AND status <> 'abandoned'"  # noqa: S608
# the opposite of `Attachment.is_withheld_from`
_NOT_WITHHELD = "(is_private AND uploaded_by <> CAST(:member AS text)) IS NOT TRUE"
_LIST_OF_DRAFT = text(
    f"SELECT {_COLUMNS} FROM attachments"  # noqa: S608
    f" WHERE draft = CAST(:draft AS uuid) AND status <> 'abandoned' AND {_NOT_WITHHELD} ORDER BY created_at, id"
)
# a part also gets the files of its joint case; the reader leaves out all but `joint_documents.list_needed`
_OF_CASE = "(number = :number OR joint = (SELECT joint FROM cases WHERE number = :number))"
_LIST_OF_CASE = Prepared(
    "attachments_of_case",
    f"SELECT {_columns_in(':number')} FROM attachments WHERE {_OF_CASE}"  # noqa: S608
    " AND status <> 'abandoned' ORDER BY created_at, id",
)
_LIST_OF_MANY = text(
    f"SELECT {_columns_in('number')} FROM attachments"  # noqa: S608
    " WHERE (number = ANY (CAST(:numbers AS text[])) OR draft = ANY (CAST(:drafts AS uuid[])))"
    " AND status <> 'abandoned' ORDER BY created_at, id"
)
# with `IN` in place of `ANY`, PostgreSQL reads all attachments
_LIST_OF_JOINT = text(
    f"SELECT {_COLUMNS} FROM attachments"  # noqa: S608
    " WHERE (joint = :joint OR number = ANY (ARRAY(SELECT number FROM joint_parts WHERE joint = :joint)))"
    " AND status <> 'abandoned' ORDER BY created_at, id"
)
# the newest cases first, each with its files in order; a file of a joint case is found through the part it is saved
# with
_FILED = text(
    f"""
    WITH filed AS (
        SELECT number AS filed, item, item_version, {form_loader.of_case()} AS form, for_whom,
        {WAS_REFUSED} AS was_refused, (
            SELECT fields FROM account_differences AS differing
            WHERE differing.number = coalesce(cases.joint, cases.number) AND differing.item = cases.item
        ) AS differing
        FROM cases WHERE {in_scope()} AND (status <> 'withdrawn' OR asked_at IS NOT NULL)
        ORDER BY number DESC LIMIT :most
    )
    SELECT item, item_version, form, for_whom, differing, was_refused, {_columns_in("filed")}
    FROM filed JOIN attachments ON number = filed
    WHERE applicant = :applicant AND status = 'clean' AND created_at >= :since
    ORDER BY filed DESC, created_at, attachments.id
    """  # noqa: S608
)
_DOCUMENTS = f"SELECT DISTINCT {document_in('attachments', ':number')} FROM attachments WHERE {_OF_CASE}"  # noqa: S608
_DOCUMENTS_WITH_STATUS = text(f"{_DOCUMENTS} AND status = ANY(:statuses)")
# once a file is clean, `expires_at` is the time of its check; nobody could read the file before that time
_RECEIVED_SINCE = text(f"{_DOCUMENTS} AND (status = 'received' OR (status = 'clean' AND expires_at >= :since))")
_HAS_UNSENT = text(
    "SELECT EXISTS (SELECT FROM attachments WHERE number = :number AND status IN ('received', 'clean')"  # noqa: S608
    f" AND {is_unsent('attachments')})"
)
_HANDED_IN_JOINT = text(
    "SELECT DISTINCT document FROM attachments WHERE joint = :joint AND status IN ('received', 'clean')"
)
_ITEMS = text(
    """
    SELECT CAST(a.id AS text) AS id, coalesce(c.item, d.item) AS item,
        coalesce(c.item_version, d.item_version) AS version
    FROM attachments a LEFT JOIN cases c ON c.number = a.number LEFT JOIN drafts d ON d.id = a.draft
    WHERE a.id = ANY(CAST(:ids AS uuid[])) AND (c.number IS NOT NULL OR d.id IS NOT NULL)
    """
)
# without this advisory lock two uploads at the same time could both take the last free slot
_LOCK_APPLICANT = text("SELECT pg_advisory_xact_lock(hashtextextended('attachment ' || :applicant, 0))")
_USAGE = text(
    """
    SELECT count(*) FILTER (WHERE status = 'uploading') AS uploading,
        coalesce(sum(length) FILTER (WHERE status IN ('uploading', 'received', 'clean')), 0) AS bytes
    FROM attachments WHERE applicant = :applicant AND (number IS NULL OR status = 'uploading')
    """
)
# lock order: the draft first, then its files; filing a draft locks in the same order
_HOLD_DRAFT = text("SELECT id FROM drafts WHERE id = CAST(:draft AS uuid) FOR KEY SHARE")
_HOLD_DRAFT_OF = text(
    "SELECT FROM drafts WHERE id = (SELECT draft FROM attachments WHERE id = CAST(:id AS uuid)) FOR KEY SHARE"
)
_INSERT = text(
    f"""
    INSERT INTO attachments ({", ".join(_STORED)}, metadata, sent_with)
    VALUES ({", ".join(_WRITTEN.get(name, f":{name}") for name in _STORED)}, :metadata, :sent_with)
    """  # noqa: S608
)
_SENT_WITH = (
    f"SELECT {_COLUMNS} FROM attachments WHERE sent_with = :sent_with AND status NOT IN ('abandoned', 'refused')"  # noqa: S608
)
_ADDED_BY = text("UPDATE attachments SET added_by = :official WHERE id = CAST(:id AS uuid)")
_METADATA = text("SELECT metadata FROM attachments WHERE id = CAST(:id AS uuid)")
_RECEIVE = text(
    """
    UPDATE attachments SET received = :received, length = :length, parts = CAST(:parts AS jsonb), status = :status,
        expires_at = :expires_at, checking_until = :checking_until
    WHERE id = CAST(:id AS uuid)
    """
)
_CHECKED = text(
    """
    UPDATE attachments SET status = :status, fault = :fault, media_type = :media_type,
        sha256 = decode(CAST(:sha256 AS text), 'hex'), checking_until = NULL, expires_at = :now
    WHERE id = CAST(:id AS uuid) AND status = 'received'
    """
)
# it counts as handed in now, also for a request that is older than the file
_MOVE = text(
    """
    UPDATE attachments SET document = :document, parts = CAST(:parts AS jsonb), length = :length, received = :length,
        media_type = :media_type, sha256 = decode(CAST(:sha256 AS text), 'hex'), expires_at = :now,
        is_private = :is_private
    WHERE id = CAST(:id AS uuid)
    """
)
_REFUSE_LATER = text(
    "UPDATE attachments SET status = 'refused', fault = :fault WHERE id = CAST(:id AS uuid) AND status = 'clean'"
)
_REFUSE_OUTDATED = text(
    "UPDATE attachments SET status = 'refused', fault = 'outdated', checking_until = NULL"
    " WHERE draft = CAST(:draft AS uuid) AND document = ANY (:documents)"
    " AND status IN ('uploading', 'received', 'clean')"
)
# An abandoned file no longer belongs to a draft or case. Its bytes are removed first, then its row.
_ABANDON = text("UPDATE attachments SET status = 'abandoned', checking_until = NULL WHERE id = CAST(:id AS uuid)")
_DISCARD_OBJECT = text(
    "INSERT INTO attachments (id, applicant, document, name, length, status, channel, created_at, expires_at)"
    " VALUES (CAST(:id AS uuid), '-', '-', :name, 0, 'abandoned', '-', :now, :now) ON CONFLICT (id) DO NOTHING"
)
_SET_ASIDE = text("UPDATE attachments SET document = :prefix || document WHERE id = CAST(:id AS uuid)")
# a file keeps its draft's id until the draft is deleted; if no case has taken it over by then, it belongs to nothing
_BIND = text(
    f"""
    UPDATE attachments SET number = :number, draft = NULL
    WHERE draft = CAST(:draft AS uuid) AND applicant = :applicant AND status IN ('uploading', 'received', 'clean')
    AND EXISTS (SELECT FROM drafts d JOIN cases c ON c.item = d.item WHERE d.id = draft AND c.number = :number)
    AND (CAST(:documents AS text[]) IS NULL OR document = ANY(:documents)) AND {_NOT_WITHHELD}
    """  # noqa: S608
)
_BIND_JOINT = text(
    f"""
    UPDATE attachments SET number = :number, joint = :joint, draft = NULL
    WHERE draft = CAST(:draft AS uuid) AND applicant = :applicant AND status IN ('uploading', 'received', 'clean')
    AND EXISTS (SELECT FROM drafts d JOIN joint_cases j ON j.item = d.item WHERE d.id = draft AND j.number = :joint)
    AND document = ANY(:documents) AND {_NOT_WITHHELD}
    """  # noqa: S608
)
# finds named uploads that are in one of the applicant's drafts of the item, or already in the case
_LOCK_NAMED = text(
    f"""
    SELECT CAST(id AS text) AS id, document, length, status, fault, number FROM attachments
    WHERE id = ANY(CAST(:ids AS uuid[])) AND applicant = :applicant AND status <> 'abandoned'
    AND (
        number = :number OR joint = :joint
        OR draft IN (SELECT id FROM drafts WHERE applicant = :applicant AND item = :item)
    ) AND {_NOT_WITHHELD}
    ORDER BY id FOR UPDATE
    """  # noqa: S608
)
_COUNTED = text(
    "SELECT document, length FROM attachments"
    " WHERE (number = :number OR joint = :joint) AND status IN ('uploading', 'received', 'clean')"
)
_BIND_NAMED = text(
    "UPDATE attachments SET number = :number, joint = :joint, draft = NULL, applicant = :applicant"
    " WHERE id = ANY(CAST(:ids AS uuid[]))"
)
_DRAFTS_OF = text(
    "SELECT DISTINCT CAST(draft AS text) FROM attachments"
    " WHERE id = ANY(CAST(:ids AS uuid[])) AND applicant = :applicant AND draft IS NOT NULL"
)
_WITHOUT_FILES = text(
    """
    SELECT CAST(id AS text) FROM drafts WHERE id = ANY(CAST(:drafts AS uuid[]))
    AND NOT EXISTS (SELECT FROM attachments WHERE draft = drafts.id AND status <> 'abandoned')
    """
)
_TAKE_UNCHECKED = text(
    f"""
    UPDATE attachments SET checking_until = :until
    WHERE id IN (
        SELECT id FROM attachments
        WHERE status = 'received' AND (checking_until IS NULL OR checking_until < :now)
        ORDER BY created_at LIMIT :most FOR UPDATE SKIP LOCKED
    )
    RETURNING {_COLUMNS}
    """  # noqa: S608
)
# a photo that was refused after its check has a media type. It stays, because it was decided upon
_TAKE_UNWANTED = text(
    f"""
    UPDATE attachments SET checking_until = :until,
        status = CASE WHEN status = 'refused' AND (number IS NOT NULL OR draft IS NOT NULL) THEN status
                 ELSE 'abandoned' END
    WHERE id IN (
        SELECT id FROM attachments
        WHERE (
            status = 'abandoned' OR (status = 'uploading' AND expires_at < :now)
            OR (status = 'refused' AND parts <> '[]' AND media_type IS NULL) OR (number IS NULL AND draft IS NULL)
        ) AND (checking_until IS NULL OR checking_until < :now)
        ORDER BY expires_at LIMIT :most FOR UPDATE SKIP LOCKED
    )
    RETURNING {_COLUMNS}
    """  # noqa: S608
)
_FORGET = text(
    """
    WITH kept AS (
        UPDATE attachments SET parts = '[]', checking_until = NULL
        WHERE id = ANY(CAST(:ids AS uuid[])) AND status = 'refused'
    )
    DELETE FROM attachments WHERE id = ANY(CAST(:ids AS uuid[])) AND status = 'abandoned'
    """
)


def load(session: Session, cipher: DataCipher, attachment_id: str, *, for_update: bool = False) -> Attachment | None:
    if for_update:
        session.execute(_HOLD_DRAFT_OF, {"id": attachment_id})
    statement = text(_LOAD + (" FOR UPDATE" if for_update else ""))
    row = session.execute(statement, {"id": attachment_id}).one_or_none()
    return None if row is None else _from_row(row, cipher)


def list_of_draft(session: Session, cipher: DataCipher, draft: str, member: str | None) -> list[Attachment]:
    """A member gets no colleague's private files, and so is asked for their own."""
    return [_from_row(row, cipher) for row in session.execute(_LIST_OF_DRAFT, {"draft": draft, "member": member})]


def list_of_case(session: Session, cipher: DataCipher, number: str) -> list[Attachment]:
    return [_from_row(row, cipher) for row in _LIST_OF_CASE.execute(session, {"number": number})]


def list_of_many(
    session: Session, cipher: DataCipher, *, numbers: Sequence[str] = (), drafts: Sequence[str] = ()
) -> dict[str, list[Attachment]]:
    """Map these cases and drafts to their files. A file of a joint case comes once, with the part that stores it."""
    files: dict[str, list[Attachment]] = {key: [] for key in (*numbers, *drafts)}
    for row in session.execute(_LIST_OF_MANY, {"numbers": list(numbers), "drafts": list(drafts)}):
        files[row.number or row.draft].append(_from_row(row, cipher))
    return files


class FiledFile(NamedTuple):
    """A file with what its case says. `differing` are the answers that differed from the account."""

    number: str
    item: str
    item_version: int
    form: form_loader.Stored
    for_whom: bytes | None
    differing: list[str] | None
    was_refused: bool
    file: Attachment


def list_filed(session: Session, cipher: DataCipher, scope: Scope, since: datetime) -> list[FiledFile]:
    """Return the files that the person has handed in after `since` for their last cases."""
    rows = session.execute(_FILED, scope.values | {"since": since, "most": domain.MAX_EARLIER_CASES})
    return [
        FiledFile(
            row.number,
            row.item,
            row.item_version,
            row.form,
            row.for_whom,
            row.differing,
            row.was_refused,
            _from_row(row, cipher),
        )
        for row in rows
    ]


def list_of_joint(session: Session, cipher: DataCipher, joint: str) -> list[Attachment]:
    """Return the files of the joint case, and also files that were attached to one of its parts only."""
    return [_from_row(row, cipher) for row in session.execute(_LIST_OF_JOINT, {"joint": joint})]


def list_handed_in(session: Session, number: str) -> set[str]:
    """Return the codes of documents for which the case has a complete file."""
    return set(
        session.execute(_DOCUMENTS_WITH_STATUS, {"number": number, "statuses": list(domain.HANDED_IN)}).scalars()
    )


def list_checked(session: Session, number: str) -> set[str]:
    """Return the codes of documents for which the case has a clean file. Unchecked files may still be refused."""
    return set(session.execute(_DOCUMENTS_WITH_STATUS, {"number": number, "statuses": [domain.CLEAN]}).scalars())


def list_handed_in_since(session: Session, number: str, since: datetime) -> set[str]:
    """Return the codes of documents with a file that was received after `since`, or that was still unchecked then.

    Files of an answer that the applicant has not submitted yet count, too.
    """
    return set(session.execute(_RECEIVED_SINCE, {"number": number, "since": since}).scalars())


def has_unsent(session: Session, number: str) -> bool:
    """Return whether the applicant has uploaded a file for an answer that they have not submitted yet."""
    return bool(session.execute(_HAS_UNSENT, {"number": number}).scalar_one())


def list_uploading(session: Session, number: str) -> set[str]:
    """Return the codes of documents whose upload is not complete yet."""
    return set(session.execute(_DOCUMENTS_WITH_STATUS, {"number": number, "statuses": [domain.UPLOADING]}).scalars())


def list_handed_in_joint(session: Session, joint: str) -> set[str]:
    return set(session.execute(_HANDED_IN_JOINT, {"joint": joint}).scalars())


def items_of(session: Session, ids: Sequence[str]) -> dict[str, tuple[str, int]]:
    """Map each attachment to the item and version of its draft or case.

    Attachments that belong to neither a draft nor a case are left out.
    """
    rows = session.execute(_ITEMS, {"ids": list(ids)})
    return {row.id: (row.item, row.version) for row in rows}


def lock_and_get_usage(session: Session, applicant: str) -> tuple[int, int]:
    """Return how many uploads of the person are incomplete, and how many bytes of theirs belong to no case yet.

    Until the end of the transaction, nobody else can begin an upload for this person.
    """
    session.execute(_LOCK_APPLICANT, {"applicant": applicant})
    row = session.execute(_USAGE, {"applicant": applicant}).one()
    return int(row.uploading), int(row.bytes)


def hold_draft(session: Session, draft: str) -> bool:
    """Lock the draft against filing and deletion until the end of the transaction.

    Return False if it no longer exists.
    """
    return session.execute(_HOLD_DRAFT, {"draft": draft}).one_or_none() is not None


def insert(
    session: Session,
    cipher: DataCipher,
    attachment: Attachment,
    metadata: str | None = None,
    sent_with: str | None = None,
) -> None:
    """Insert an attachment. `metadata` is what the client says about the upload; it is saved to be returned unchanged.
    `sent_with` is the hash of the idempotency key with which the same file may be sent again."""
    associated_data = attachment.id.encode()
    encrypted = {
        "name": cipher.encrypt(attachment.name.encode(), associated_data),
        "metadata": cipher.encrypt(metadata.encode(), associated_data) if metadata else None,
    }
    session.execute(_INSERT, _values(attachment) | encrypted | {"sent_with": sent_with})


def load_sent_with(
    session: Session, cipher: DataCipher, sent_with: str, *, for_update: bool = False
) -> Attachment | None:
    """Return the file that was sent with this idempotency key, if it has arrived or is being uploaded."""
    statement = text(_SENT_WITH + (" FOR UPDATE" if for_update else ""))
    row = session.execute(statement, {"sent_with": sent_with}).one_or_none()
    return None if row is None else _from_row(row, cipher)


def save_official(session: Session, attachment_id: str, official: str) -> None:
    """Save who has handed in a file for the department."""
    session.execute(_ADDED_BY, {"id": attachment_id, "official": official})


def metadata_of(session: Session, cipher: DataCipher, attachment_id: str) -> str | None:
    encrypted = session.execute(_METADATA, {"id": attachment_id}).scalar_one()
    metadata = None if encrypted is None else cipher.decrypt_or_none(bytes(encrypted), attachment_id.encode())
    return None if metadata is None else metadata.decode()


def save_received(session: Session, attachment: Attachment, checking_until: datetime | None) -> None:
    session.execute(_RECEIVE, _values(attachment) | {"checking_until": checking_until})


def save_checked(session: Session, attachment_id: str, outcome: dict[str, Any], now: datetime) -> bool:
    """Save the result of a check. `outcome` has either `media_type` and `sha256`, or `fault`.

    Return False if the file was checked or abandoned before.
    """
    error = outcome.get("fault")
    values = {
        "id": attachment_id,
        "status": domain.REFUSED if error else domain.CLEAN,
        "fault": error,
        "media_type": outcome.get("media_type"),
        "sha256": outcome.get("sha256"),
        "now": now,
    }
    return bool(session.execute(_CHECKED, values).rowcount)


def move(session: Session, moved: Attachment, now: datetime) -> None:
    """Save a file that belongs to another document now."""
    session.execute(_MOVE, _values(moved) | {"now": now})


def refuse_later(session: Session, attachment_id: str, error: str) -> None:
    """Refuse a file that was found clean before. Its bytes stay in the store."""
    session.execute(_REFUSE_LATER, {"id": attachment_id, "fault": error})


def refuse_outdated(session: Session, draft: str, documents: Sequence[str]) -> None:
    session.execute(_REFUSE_OUTDATED, {"draft": draft, "documents": list(documents)})


def abandon(session: Session, attachment_id: str) -> None:
    session.execute(_ABANDON, {"id": attachment_id})


def discard_object(session: Session, cipher: DataCipher, object_id: str, now: datetime) -> None:
    """Have a gateway remove a file of the store that is no attachment. It is retried like an abandoned one."""
    session.execute(_DISCARD_OBJECT, {"id": object_id, "name": cipher.encrypt(b"", object_id.encode()), "now": now})


def set_aside(session: Session, attachment_id: str, sequence: int) -> None:
    """Keep a file for the case file alone. `sequence` is the correction that has removed its row, or outdated it."""
    session.execute(_SET_ASIDE, {"id": attachment_id, "prefix": f"{domain.REMOVED_PREFIX}{sequence}."})


def bind(
    session: Session, draft: str, applicant: str, number: str, documents: list[str] | None, member: str | None
) -> None:
    """Move the files of the draft to the case: all, or those of these `documents`."""
    session.execute(
        _BIND, {"documents": documents, "draft": draft, "applicant": applicant, "number": number, "member": member}
    )


def bind_joint(
    session: Session,
    draft: str,
    applicant: str,
    documents: Sequence[str],
    *,
    number: str,
    joint: str,
    member: str | None,
) -> None:
    """Move the draft's files for these documents to the joint case. `number` is one of its parts."""
    values = {"draft": draft, "applicant": applicant, "documents": list(documents), "number": number, "joint": joint}
    session.execute(_BIND_JOINT, values | {"member": member})


def lock_named(
    session: Session,
    applicant: str,
    item: str,
    ids: Sequence[str],
    *,
    number: str,
    joint: str | None,
    member: str | None,
) -> dict[str, Row[Any]]:
    """Lock and return the named uploads that are in the applicant's drafts of the item, in the case or in the joint
    case.

    Each row has `document`, `length`, `status`, `fault` and `number`.
    """
    values = {"ids": list(ids), "applicant": applicant, "item": item, "number": number, "joint": joint}
    return {row.id: row for row in session.execute(_LOCK_NAMED, values | {"member": member})}


def list_counted(session: Session, *, number: str, joint: str | None) -> list[tuple[str, int]]:
    """Return the document and length of each file that counts against the limits of the case."""
    rows = session.execute(_COUNTED, {"number": number, "joint": joint})
    return [(row.document, int(row.length)) for row in rows]


def bind_named(session: Session, ids: Sequence[str], applicant: str, *, number: str, joint: str | None) -> None:
    """Move the uploads to the case. From now on they belong to its applicant, also if a partner has uploaded them."""
    if ids:
        values = {"ids": list(ids), "applicant": applicant, "number": number, "joint": joint}
        session.execute(_BIND_NAMED, values)


def list_drafts_of(session: Session, applicant: str, ids: Sequence[str]) -> list[str]:
    """Return the drafts of this applicant that have these uploads."""
    values = {"ids": list(ids), "applicant": applicant}
    return list(session.execute(_DRAFTS_OF, values).scalars()) if ids else []


def list_without_files(session: Session, drafts: Sequence[str]) -> list[str]:
    """Return those of the drafts that have no files."""
    return list(session.execute(_WITHOUT_FILES, {"drafts": list(drafts)}).scalars()) if drafts else []


def take_unchecked(
    session: Session, cipher: DataCipher, now: datetime, lease: timedelta, limit: int
) -> list[Attachment]:
    """Lease some unchecked files to this caller, and return them."""
    rows = session.execute(_TAKE_UNCHECKED, {"now": now, "until": now + lease, "most": limit}).all()
    return [_from_row(row, cipher) for row in rows]


def take_unwanted(session: Session, now: datetime, lease: timedelta, limit: int) -> list[Row[Any]]:
    """Lease some files whose bytes must be removed, and return them. These files accept no further uploads."""
    return list(session.execute(_TAKE_UNWANTED, {"now": now, "until": now + lease, "most": limit}))


def forget(session: Session, ids: Sequence[str]) -> None:
    """Delete the rows of removed files. Rows of refused files stay, because they say why the file was refused."""
    session.execute(_FORGET, {"ids": list(ids)})


def _values(attachment: Attachment) -> dict[str, Any]:
    return {name: getattr(attachment, name) for name in _STORED} | {"parts": json.dumps(attachment.parts)}


def _from_row(row: Row[Any], cipher: DataCipher) -> Attachment:
    columns = {name: row._mapping[name] for name in _NAMES}
    # a name that can no longer be decrypted is shown as empty; a real name is never empty
    columns["name"] = (cipher.decrypt_or_none(bytes(row.name), row.id.encode()) or b"").decode()
    columns["parts"] = tuple((name, length) for name, length in row.parts)
    return Attachment(**columns)
