"""The tables of evidence and of consents. The content of evidence is personal data, so it is encrypted."""

from __future__ import annotations

import json
import uuid
from collections.abc import Sequence
from dataclasses import asdict, fields, replace
from datetime import date, datetime
from typing import Any

from sqlalchemy import Row, text

from chassis.crypto.encryption import DataCipher
from chassis.db.database import Session
from chassis.domain.department_filter import find_competence, in_department
from chassis.domain.text_placeholders import UNREADABLE
from chassis.util import clock
from chassis.util.timestamps import time_view
from onehall.contracts.actors import Actor
from services.cases.core.authorization_sql import conflict_values, is_unrelated
from services.cases.core.region_filter import area_of, in_area
from services.cases.documents.evidence.domain import Content, Evidence, Objection

ASKED_AGAIN = "asked-anew"
WITHDRAWN = "withdrawn"
DRAFT_ENDED = "draft-ended"

_MAX_EARLIER = 10

_NAMES = tuple(each.name for each in fields(Evidence))
_READ = {
    "id": "CAST(id AS text) AS id",
    "draft": "CAST(draft AS text) AS draft",
    "number": "coalesce(number, '') AS number",
}
_WRITTEN = {"id": "CAST(:id AS uuid)", "draft": "CAST(:draft AS uuid)", "number": "nullif(:number, '')"}
_COLUMNS = ", ".join(_READ.get(name, name) for name in _NAMES)
_CHANGING = tuple(name for name in _NAMES if name not in ("id", "number", "draft", "document", "applicant"))
_INSERT = text(
    f"""
    INSERT INTO evidence ({", ".join(_NAMES)})
    VALUES ({", ".join(_WRITTEN.get(name, f":{name}") for name in _NAMES)})
    ON CONFLICT DO NOTHING
    """  # noqa: S608
)
_SAVE = text(
    f"UPDATE evidence SET {', '.join(f'{name} = :{name}' for name in _CHANGING)} WHERE id = CAST(:id AS uuid)"  # noqa: S608
)
_SAVE_CONTENT = text("UPDATE evidence SET content = :content WHERE id = CAST(:id AS uuid)")
_LOAD = f"SELECT {_COLUMNS}, content, objection FROM evidence WHERE id = CAST(:id AS uuid)"  # noqa: S608
_STATES = f"SELECT {_COLUMNS} FROM evidence WHERE number = :number ORDER BY document"  # noqa: S608
_OF_CASE = f"SELECT {_COLUMNS}, content, objection FROM evidence WHERE number = :number ORDER BY document"  # noqa: S608
_OF_DRAFT = f"SELECT {_COLUMNS}, content, objection FROM evidence WHERE draft = CAST(:draft AS uuid) ORDER BY document"  # noqa: S608
_OF_FILED_DRAFT = text(
    f"""
    SELECT {_COLUMNS}, content, objection FROM evidence
    WHERE draft = (SELECT id FROM drafts WHERE id = CAST(:draft AS uuid) AND applicant = :applicant AND item = :item)
    ORDER BY document
    """  # noqa: S608
)
_STATES_OF_DRAFTS = text(f"SELECT {_COLUMNS} FROM evidence WHERE draft = ANY (CAST(:drafts AS uuid[]))")  # noqa: S608
_NUMBER = text("SELECT number FROM evidence WHERE id = CAST(:id AS uuid)")
_HAND_OVER = text(
    "UPDATE evidence SET number = :number, draft = NULL, document = :document WHERE id = CAST(:id AS uuid)"
)
_HAND_OVER_DECLINED = text(
    """
    UPDATE evidence
    SET number = :number, draft = NULL, document = :document, status = 'declined', content = NULL, due_at = NULL
    WHERE id = CAST(:id AS uuid)
    """
)
_SAVE_OBJECTION = text("UPDATE evidence SET objection = :objection WHERE id = CAST(:id AS uuid)")
_DISPUTED = text(
    f"""
    SELECT {_COLUMNS}, content, objection FROM evidence WHERE applicant = :applicant AND objection IS NOT NULL
    ORDER BY answered_at DESC, id LIMIT :most
    """  # noqa: S608
)
_END_OF_DRAFTS = text(
    """
    UPDATE evidence SET status = 'ended', content = NULL, objection = NULL, due_at = NULL, draft = NULL
    WHERE draft IN (
        SELECT id FROM drafts
        WHERE applicant = :applicant AND (CAST(:draft AS uuid) IS NULL OR id = CAST(:draft AS uuid))
            AND (CAST(:item AS text) IS NULL OR item = :item))
    RETURNING CAST(id AS text)
    """
)
_ASKS_FOR_DRAFTS = text(
    "SELECT coalesce(sum(asks), 0) FROM evidence WHERE applicant = :applicant AND number IS NULL AND asked_at > :since"
)
_EARLIER = text(
    f"""
    SELECT {_COLUMNS}, content, objection FROM evidence
    WHERE applicant = :applicant AND paper = :paper AND source = :source AND status = 'used' AND number IS NOT NULL
        AND (origin IS NULL OR origin = 'joint') AND content IS NOT NULL AND objection IS NULL AND valid_until >= :today
        AND NOT EXISTS (
            SELECT FROM evidence AS disputed
            WHERE disputed.applicant = :applicant AND disputed.paper = :paper AND disputed.objection IS NOT NULL
                AND coalesce(disputed.answered_at, disputed.asked_at) >= evidence.answered_at)
    ORDER BY answered_at DESC, number DESC, document LIMIT :most
    """  # noqa: S608
)
_LOCK_PARTS = text(
    "SELECT FROM cases WHERE number IN (SELECT number FROM joint_parts WHERE joint = :joint)"
    " ORDER BY number FOR NO KEY UPDATE"
)
_OF_JOINT = text(
    f"""
    SELECT {_COLUMNS}, content, objection FROM evidence
    WHERE number IN (SELECT number FROM joint_parts WHERE joint = :joint) ORDER BY number, document
    """  # noqa: S608
)
_STATUSES_OF_JOINT = text(
    "SELECT number, document, status FROM evidence"
    " WHERE number IN (SELECT number FROM joint_parts WHERE joint = :joint)"
)
_FETCHED_OF_JOINT = text(
    """
    SELECT code, max(status) AS status
    FROM evidence JOIN unnest(CAST(:codes AS text[])) AS code ON document = code_in_part(number, code)
    WHERE number IN (SELECT number FROM joint_parts WHERE joint = :joint) AND status IN ('asked', 'provided', 'used')
    GROUP BY code
    """
)
_UNSEEN = text(
    f"""
    SELECT {_COLUMNS} FROM evidence
    WHERE number IN (SELECT number FROM joint_parts WHERE joint = :joint) AND status = 'provided'
    ORDER BY number, document
    """  # noqa: S608
)
_WAITING = text(
    f"""
    SELECT {_COLUMNS} FROM evidence
    WHERE source_kind = :kind AND status IN ('asked', 'overdue') AND origin IS NULL
        AND (source = :department OR CAST(:department_rules AS jsonb) IS NOT NULL AND source = ANY (:department_codes))
        AND NOT is_instant AND EXISTS (
            SELECT FROM cases WHERE cases.number = evidence.number AND {in_area("cases.region")} AND {is_unrelated()}
                AND {in_department("evidence.source", "cases.region", "NULL")}
        )
        AND (CAST(:after_due AS timestamptz) IS NULL OR (due_at, id) > (:after_due, CAST(:after_id AS uuid)))
    ORDER BY due_at, id LIMIT :most
    """  # noqa: S608
)
_OF_APPLICANT = text(
    f"""
    SELECT {_COLUMNS}, content, objection FROM evidence
    WHERE applicant = :applicant AND consented_at IS NOT NULL AND (:with_drafts OR number IS NOT NULL)
        AND (CAST(:before AS timestamptz) IS NULL OR (consented_at, id) < (:before, CAST(:before_id AS uuid)))
    ORDER BY consented_at DESC, id DESC LIMIT :most
    """  # noqa: S608
)
_LAG = text(
    """
    SELECT source, count(*) FILTER (WHERE status = 'overdue') AS overdue, min(asked_at) AS oldest
    FROM evidence WHERE status IN ('asked', 'overdue') AND origin IS NULL AND number IS NOT NULL AND NOT is_instant
    GROUP BY source
    """
)
_ADD_CONSENT = text(
    """
    INSERT INTO evidence_consents (id, evidence, applicant, given_by, channel, given_at, until, is_for_all)
    VALUES (CAST(:id AS uuid), CAST(:evidence AS uuid), :applicant, :given_by, :channel, :at, :until, :is_for_all)
    """
)
_SHARE_CONSENT = text(
    """
    INSERT INTO evidence_consents (id, evidence, applicant, given_by, channel, given_at, until, is_for_all)
    SELECT CAST(:id AS uuid), CAST(:evidence AS uuid), applicant, given_by, channel, given_at, until, is_for_all
    FROM evidence_consents WHERE evidence = CAST(:other AS uuid)
    ORDER BY ended_at DESC NULLS FIRST, given_at DESC, id LIMIT 1
    """
)
_MEANT_FOR_ALL = text(
    """
    SELECT CAST(e.id AS text) FROM evidence e CROSS JOIN LATERAL (
        SELECT is_for_all AND (ended_at IS NULL OR end_reason = 'case-ended') AS holds
        FROM evidence_consents WHERE evidence = e.id ORDER BY ended_at DESC NULLS FIRST, given_at DESC, id LIMIT 1
    ) AS last
    WHERE e.number IN (SELECT number FROM joint_parts WHERE joint = :joint) AND last.holds
    """
)
_STOP_SHARING = text(
    """
    UPDATE evidence_consents SET is_for_all = false WHERE is_for_all AND evidence IN (
        SELECT id FROM evidence WHERE number IN (SELECT number FROM joint_parts WHERE joint = :joint)
            AND coalesce(origin_id, CAST(id AS text)) = :root)
    """
)
_END_CONSENT = text(
    "UPDATE evidence_consents SET ended_at = :at, end_reason = :reason"
    " WHERE evidence = CAST(:evidence AS uuid) AND ended_at IS NULL"
)


def insert(session: Session, evidence: Evidence) -> None:
    session.execute(_INSERT, asdict(evidence))


def save(session: Session, evidence: Evidence) -> None:
    session.execute(_SAVE, {name: getattr(evidence, name) for name in _CHANGING} | {"id": evidence.id})


def save_content(session: Session, cipher: DataCipher, evidence_id: str, content: Content | None) -> None:
    """Save the encrypted content of evidence. If `content` is None, delete what was saved."""
    encrypted = None
    if content is not None:
        # unset values are left out, because a replica cannot read a name that it does not know
        payload = {name: value for name, value in asdict(content).items() if value is not None}
        payload.pop("objection", None)
        encrypted = cipher.encrypt(json.dumps(payload, ensure_ascii=False).encode(), evidence_id.encode())
    session.execute(_SAVE_CONTENT, {"id": evidence_id, "content": encrypted})


def save_objection(session: Session, cipher: DataCipher, evidence_id: str, objection: Objection) -> None:
    encrypted = cipher.encrypt(json.dumps(asdict(objection), ensure_ascii=False).encode(), evidence_id.encode())
    session.execute(_SAVE_OBJECTION, {"id": evidence_id, "objection": encrypted})


def list_disputed(session: Session, cipher: DataCipher, applicant: str, limit: int) -> list[tuple[Evidence, Content]]:
    return [_decrypted(row, cipher) for row in session.execute(_DISPUTED, {"applicant": applicant, "most": limit})]


def load(
    session: Session, cipher: DataCipher, evidence_id: str, *, for_update: bool = False
) -> tuple[Evidence, Content] | None:
    row = session.execute(text(_LOAD + (" FOR UPDATE" if for_update else "")), {"id": evidence_id}).one_or_none()
    return None if row is None else _decrypted(row, cipher)


def list_of_case(
    session: Session, cipher: DataCipher, number: str, *, for_update: bool = False
) -> list[tuple[Evidence, Content]]:
    statement = text(_OF_CASE + (" FOR UPDATE" if for_update else ""))
    return [_decrypted(row, cipher) for row in session.execute(statement, {"number": number})]


def list_states(session: Session, number: str, *, for_update: bool = False) -> list[Evidence]:
    """List the evidence of a case without decrypting its content."""
    statement = text(_STATES + (" FOR UPDATE" if for_update else ""))
    return [Evidence(*row) for row in session.execute(statement, {"number": number})]


def list_of_draft(session: Session, cipher: DataCipher, draft: str) -> list[tuple[Evidence, Content]]:
    return [_decrypted(row, cipher) for row in session.execute(text(_OF_DRAFT), {"draft": draft})]


def list_states_of_drafts(session: Session, drafts: list[str]) -> list[Evidence]:
    return [Evidence(*row) for row in session.execute(_STATES_OF_DRAFTS, {"drafts": drafts})]


def list_of_filed_draft(
    session: Session, cipher: DataCipher, draft: str, applicant: str, item: str
) -> list[tuple[Evidence, Content]]:
    """List the evidence of the draft that is being filed, unless it is a draft of somebody else or of another item."""
    rows = session.execute(_OF_FILED_DRAFT, {"draft": draft, "applicant": applicant, "item": item})
    return [_decrypted(row, cipher) for row in rows]


def number_of(session: Session, evidence_id: str) -> str:
    """Return the number of the case that has the evidence now, or an empty text if no case has it."""
    return session.execute(_NUMBER, {"id": evidence_id}).scalar_one_or_none() or ""


def hand_over(session: Session, evidence: Evidence) -> None:
    """Give the evidence of a draft to the case that the draft has become."""
    session.execute(_HAND_OVER, {"id": evidence.id, "number": evidence.number, "document": evidence.document})


def hand_over_declined(session: Session, evidence_id: str, number: str, document: str) -> None:
    """Give a case only the objection to a draft's evidence, and delete the copy."""
    session.execute(_HAND_OVER_DECLINED, {"id": evidence_id, "number": number, "document": document})


def end_of_drafts(session: Session, applicant: str, draft: str | None, item: str | None) -> list[str]:
    """End the evidence of a draft, or of all drafts of the applicant, and delete its content. Return its ids."""
    return list(session.scalars(_END_OF_DRAFTS, {"applicant": applicant, "draft": draft, "item": item}))


def count_asks_for_drafts(session: Session, applicant: str, since: datetime) -> int:
    """Return how often registers were asked for drafts that are not filed, deleted ones included."""
    return int(session.execute(_ASKS_FOR_DRAFTS, {"applicant": applicant, "since": since}).scalar_one())


def list_of_joint(session: Session, cipher: DataCipher, joint: str) -> list[tuple[Evidence, Content]]:
    """List the evidence of all parts of a joint case, and lock the cases of these parts."""
    session.execute(_LOCK_PARTS, {"joint": joint})
    return [_decrypted(row, cipher) for row in session.execute(_OF_JOINT, {"joint": joint})]


def list_unseen(session: Session, joint: str) -> list[Evidence]:
    """List evidence of a joint case's parts that the applicant has not viewed yet. The content is not decrypted."""
    return [Evidence(*row) for row in session.execute(_UNSEEN, {"joint": joint})]


def list_statuses_of_joint(session: Session, joint: str) -> dict[tuple[str, str], str]:
    """Map (case, document) to the status, for all parts of a joint case."""
    return {(row.number, row.document): row.status for row in session.execute(_STATUSES_OF_JOINT, {"joint": joint})}


def list_fetched_of_joint(session: Session, joint: str, codes: set[str]) -> dict[str, str]:
    """Map documents to their statuses. `codes` are those of the joint case, which may differ from its parts'."""
    rows = session.execute(_FETCHED_OF_JOINT, {"joint": joint, "codes": sorted(codes)})
    return {row.code: row.status for row in rows}


def list_earlier(
    session: Session, cipher: DataCipher, evidence: Evidence, today: date
) -> list[tuple[Evidence, Content]]:
    """List evidence of the same kind and source that the applicant used for earlier cases and that is still valid.

    An objection also rules out all older copies, because the source may have corrected its data since.
    """
    values = {"applicant": evidence.applicant, "paper": evidence.paper, "source": evidence.source}
    rows = session.execute(_EARLIER, values | {"today": today, "most": _MAX_EARLIER})
    return [_decrypted(row, cipher) for row in rows]


def list_waiting(
    session: Session, kind: str, source: str, reader: Actor, after: tuple[datetime, str] | None, limit: int
) -> list[Evidence]:
    """List a source's open requests, the most urgent first. The content is not decrypted.

    `after` is the `due_at` and the `id` of the last request on the previous page. The reader gets the cases of their
    area, except those that count as their own.
    """
    values = conflict_values(reader) | {"kind": kind, "area": area_of(reader), "most": limit}
    values |= find_competence(reader.successors, (source,)).values()
    values |= {"after_due": after[0] if after else None, "after_id": after[1] if after else None}
    return [Evidence(*row) for row in session.execute(_WAITING, values)]


def list_of_applicant(
    session: Session,
    cipher: DataCipher,
    applicant: str,
    before: tuple[datetime, str] | None,
    limit: int,
    *,
    with_drafts: bool,
) -> list[tuple[Evidence, Content]]:
    """List the evidence that the applicant has consented to, the newest first.

    `before` is the `consented_at` and the `id` of the last entry on the previous page. `with_drafts` includes evidence
    for forms that are not filed yet.
    """
    values: dict[str, Any] = {"applicant": applicant, "most": limit, "with_drafts": with_drafts}
    values |= {"before": before[0] if before else None, "before_id": before[1] if before else None}
    return [_decrypted(row, cipher) for row in session.execute(_OF_APPLICANT, values)]


def measure(session: Session) -> Sequence[Row[Any]]:
    """Return for each source with open requests how many are overdue and when the oldest was made."""
    return session.execute(_LAG).all()


def meant_for_all(session: Session, joint: str) -> set[str]:
    """Return the ids of the joint case's evidence for which the consent counts for every part that needs it."""
    return set(session.scalars(_MEANT_FOR_ALL, {"joint": joint}))


def stop_sharing(session: Session, joint: str, root: str) -> None:
    """Stop sharing the evidence from one request (`root`) with further parts of the joint case."""
    session.execute(_STOP_SHARING, {"joint": joint, "root": root})


def add_consent(session: Session, evidence: Evidence, given_by: str, channel: str, *, is_for_all: bool) -> None:
    session.execute(
        _ADD_CONSENT,
        {
            "id": str(uuid.uuid4()),
            "evidence": evidence.id,
            "applicant": evidence.applicant,
            "given_by": given_by,
            "channel": channel,
            "at": evidence.consented_at,
            "until": evidence.consented_until,
            "is_for_all": is_for_all,
        },
    )


def share_consent(session: Session, evidence_id: str, other: str, at: datetime) -> None:
    """Save for this evidence the same consent as for the other one."""
    end_consent(session, evidence_id, ASKED_AGAIN, at)
    session.execute(_SHARE_CONSENT, {"id": str(uuid.uuid4()), "evidence": evidence_id, "other": other})


def end_consent(session: Session, evidence_id: str, reason: str, at: datetime) -> None:
    session.execute(_END_CONSENT, {"evidence": evidence_id, "reason": reason, "at": at})


def _decrypted(row: Row[Any], cipher: DataCipher) -> tuple[Evidence, Content]:
    *columns, encrypted, objection = tuple(row)
    evidence = Evidence(*columns)
    content = _decrypt_content(evidence, encrypted, cipher)
    if objection is None:
        return evidence, content
    plaintext = cipher.decrypt_or_none(bytes(objection), evidence.id.encode())
    if plaintext is None:
        # it still stops an automatic approval
        lost = Objection([], UNREADABLE, time_view(evidence.answered_at or clock.now()), content.record_type)
        return evidence, replace(content, objection=lost)
    return evidence, replace(content, objection=Objection(**json.loads(plaintext)))


def _decrypt_content(evidence: Evidence, content: bytes | None, cipher: DataCipher) -> Content:
    if content is None:
        return Content()
    plaintext = cipher.decrypt_or_none(bytes(content), evidence.id.encode())
    return Content(**json.loads(plaintext)) if plaintext is not None else Content(is_lost=True)
