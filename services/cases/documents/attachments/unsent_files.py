"""Discards files that were uploaded to a case and never sent: those for a correction, photos for an answer, and a
result that was not issued. They are no part of the case's record.

A sweep finds them, so it does not matter how or when their case has ended.
"""

from __future__ import annotations

from datetime import datetime, timedelta
from typing import Final

from sqlalchemy import text

from chassis.db.database import Session
from onehall.contracts.files import ANSWER_PHOTO, RESULT_DOCUMENT
from services.cases.documents.attachments.store import is_unsent
from services.cases.rules.workflow import states

RETENTION: Final = timedelta(days=30)
"""How long files wait in an ended case, because reopening it hands them in. Photos do not: their question has ended."""

_BATCH_SIZE: Final = 500
_IS_PENDING: Final = f"file.document IN ('{ANSWER_PHOTO}', '{RESULT_DOCUMENT}')"
_IS_PRIVATE: Final = "(file.uploaded_by = :account AND file.is_private)"
_IS_OWN_UNSENT: Final = (
    f"(file.applicant = :account OR {_IS_PRIVATE}) AND (file.document = '{ANSWER_PHOTO}' OR {is_unsent('file')})"
)

# Only the history says whether a correction was sent. `is_swept` takes such files out of the index, so that each is
# looked at once. A file of a joint case may still serve another part.
_SWEEP: Final = text(
    f"""
    UPDATE attachments AS file SET is_swept = true,
        status = CASE WHEN {_IS_PENDING} OR {is_unsent("file")} THEN 'abandoned' ELSE status END
    WHERE id IN (
        SELECT id FROM attachments AS file JOIN cases USING (number)
        WHERE NOT is_swept AND (file.answers IS NOT NULL OR {_IS_PENDING}) AND cases.status <> ALL (:open)
            AND (file.document = '{ANSWER_PHOTO}' OR cases.updated_at <= :ended_before AND NOT EXISTS (
                SELECT FROM joint_parts JOIN cases AS part USING (number)
                WHERE joint_parts.joint = file.joint AND part.status = ANY (:open)
            ))
        LIMIT :batch FOR NO KEY UPDATE SKIP LOCKED
    )
    """  # noqa: S608 - of constants
)
_LOCK_CASES: Final = text(
    f"""
    SELECT number FROM cases WHERE number IN (
        SELECT number FROM cases WHERE applicant = :account
        UNION SELECT number FROM attachments WHERE uploaded_by = :account
    ) AND EXISTS (SELECT FROM attachments AS file WHERE file.number = cases.number AND {_IS_OWN_UNSENT})
    ORDER BY number FOR NO KEY UPDATE
    """  # noqa: S608 - of constants
)
_DISCARD: Final = text(
    "UPDATE attachments AS file SET status = 'abandoned', checking_until = NULL"  # noqa: S608 - of constants
    f" WHERE number = ANY (CAST(:numbers AS text[])) AND {_IS_OWN_UNSENT} OR number IS NULL AND {_IS_PRIVATE}"
)


def sweep(session: Session, now: datetime) -> bool:
    """Discard the unsent files of ended cases. Return whether more may wait."""
    values = {"open": list(states.OPEN), "ended_before": now - RETENTION, "batch": _BATCH_SIZE}
    return session.execute(_SWEEP, values).rowcount == _BATCH_SIZE


def discard_all(session: Session, account: str) -> None:
    """Discard a person's unsent files, also in open cases. A company keeps what they have uploaded for it, except their
    own identity documents."""
    # Staff may be reopening a case, which hands its files in.
    numbers = list(session.execute(_LOCK_CASES, {"account": account}).scalars())
    session.execute(_DISCARD, {"numbers": numbers, "account": account})
