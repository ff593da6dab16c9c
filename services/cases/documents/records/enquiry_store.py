"""The unlogged table of enquiries. It is the worker's queue, and keeps the response for ten minutes.

`content` is encrypted. It has the request while the enquiry waits, then the record or nothing.
"""

from __future__ import annotations

import json
from collections import Counter
from collections.abc import Collection, Mapping
from dataclasses import asdict, dataclass, field
from datetime import datetime, timedelta
from typing import Any, Final

from sqlalchemy import text

from chassis.crypto.encryption import DataCipher
from chassis.db.database import Session
from chassis.domain.responses.records import EnquiryStatus, Period
from chassis.webhooks.retry_policy import MAX_FAILURES
from onehall.contracts.actors import Actor
from onehall.contracts.records import protocol
from onehall.contracts.records.record_type import RecordType

DEADLINE: Final = timedelta(seconds=15)
"""After this time an enquiry has failed. It is also the lease of a slot, so a worker that has died frees it soon."""
RETENTION: Final = timedelta(minutes=10)


@dataclass(frozen=True, slots=True)
class StoredEnquiry:
    id: str
    registry: str
    type: str
    period: Period | None
    status: EnquiryStatus
    asked_at: datetime
    content: bytes | None = field(repr=False)
    has_proof: bool = False

    def status_at(self, now: datetime) -> EnquiryStatus:
        if self.status == "waiting" and now >= self.asked_at + DEADLINE:
            return "failed"
        return self.status


@dataclass(frozen=True, slots=True)
class ClaimedEnquiry:
    id: str
    registry: str
    url: str
    client_id: str
    content: bytes = field(repr=False)
    account: str
    asked_at: datetime
    evidence: str | None
    """The evidence of a draft that gets the response. The enquiry itself then keeps none."""


_ADD = text(
    """
    INSERT INTO record_enquiries
        (id, account, client, clerk, registry, type, period, status, asked_at, content, evidence)
    VALUES (:id, :account, :client, :clerk, :registry, :type, :period, :status, :asked_at, :content, :evidence)
    """
)
_FIND = text(
    """
    SELECT CAST(id AS text), registry, type, period, status, asked_at, CASE WHEN status = 'provided' THEN content END,
        EXISTS (SELECT FROM record_proofs WHERE record_proofs.id = record_enquiries.id)
    FROM record_enquiries
    WHERE id = :id AND account = :account AND client = :client AND clerk IS NOT DISTINCT FROM :clerk
        AND asked_at > :since AND evidence IS NULL
    """
)
_COUNT_WAITING = text(
    "SELECT count(*) FROM record_enquiries WHERE registry = :registry AND status = 'waiting' AND asked_at > :since"
)
# The lock keeps two replicas from counting a register's free slots at the same time.
_HOLD = text(
    """
    SELECT name FROM registries
    WHERE name = ANY(:usable) AND ended_at IS NULL AND (rests_until IS NULL OR rests_until <= :now) AND EXISTS (
        SELECT FROM record_enquiries
        WHERE registry = registries.name AND status = 'waiting' AND taken_until IS NULL AND asked_at > :since)
    ORDER BY name FOR NO KEY UPDATE SKIP LOCKED
    """
)
# A separate statement sees what the previous holder of the lock has taken. After a pause, one request goes first.
_CLAIM = text(
    """
    WITH due AS MATERIALIZED (
        SELECT waiting.id, url, client_id FROM registries
        CROSS JOIN LATERAL (
            SELECT count(*) AS slots FROM record_enquiries
            WHERE registry = registries.name AND status = 'waiting' AND taken_until > :now
        ) AS taken
        CROSS JOIN LATERAL (
            SELECT id, asked_at FROM record_enquiries
            WHERE registry = registries.name AND status = 'waiting' AND taken_until IS NULL AND asked_at > :since
            ORDER BY asked_at, id
            LIMIT greatest(0, CASE WHEN failures >= :max_failures THEN 1 ELSE max_requests END - taken.slots)
            FOR UPDATE SKIP LOCKED
        ) AS waiting
        WHERE name = ANY(:held) ORDER BY waiting.asked_at, waiting.id LIMIT :limit
    )
    UPDATE record_enquiries SET taken_until = :taken_until FROM due WHERE record_enquiries.id = due.id
    RETURNING CAST(due.id AS text), registry, url, client_id, content, account, asked_at, CAST(evidence AS text)
    """
)
_FINISH = text(
    """
    UPDATE record_enquiries SET status = CASE WHEN asked_at > :since THEN :status ELSE 'failed' END,
        content = CASE WHEN asked_at > :since THEN CAST(:content AS bytea) END
    WHERE id = :id AND status = 'waiting' RETURNING status
    """
)
_FAIL_LATE = text(
    """
    UPDATE record_enquiries SET status = 'failed', content = NULL WHERE id IN (
        SELECT id FROM record_enquiries
        WHERE status = 'waiting' AND asked_at <= :since AND (taken_until IS NULL OR taken_until <= :now)
        FOR UPDATE SKIP LOCKED
    ) RETURNING registry
    """
)
_DELETE_EXPIRED = text(
    "DELETE FROM record_enquiries WHERE id IN"
    " (SELECT id FROM record_enquiries WHERE asked_at <= :before FOR UPDATE SKIP LOCKED)"
)
_DELETE_OF_ACCOUNT = text("DELETE FROM record_enquiries WHERE account = :account")


def encrypt(cipher: DataCipher, row_id: str, content: Mapping[str, Any]) -> bytes:
    return cipher.encrypt(json.dumps(content, ensure_ascii=False).encode(), row_id.encode())


def decrypt(cipher: DataCipher, row_id: str, content: bytes) -> Any:
    """Return None if the key is missing."""
    return json.loads(cipher.decrypt_or_none(bytes(content), row_id.encode()) or "null")


def decrypt_request(cipher: DataCipher, enquiry: ClaimedEnquiry) -> protocol.RecordRequest:
    """The request has its own copy of the type, so a new version cannot change an enquiry that is under way."""
    stored = json.loads(cipher.decrypt(bytes(enquiry.content), enquiry.id.encode()))
    return protocol.RecordRequest(
        type=RecordType.from_dict(stored["type"]),
        holder=protocol.Holder(**stored["holder"]),
        period=protocol.Period(**stored["period"]) if stored["period"] else None,
        purpose=stored["purpose"],
    )


def add(session: Session, actor: Actor, enquiry: StoredEnquiry, evidence: str | None = None) -> None:
    values = asdict(enquiry) | _identify(actor) | {"period": json.dumps(enquiry.period), "evidence": evidence}
    session.execute(_ADD, values)


def find(session: Session, actor: Actor, enquiry_id: str, now: datetime) -> StoredEnquiry | None:
    """Only the person, client and clerk who have started an enquiry find it."""
    row = session.execute(_FIND, {"id": enquiry_id, "since": now - RETENTION, **_identify(actor)}).one_or_none()
    return StoredEnquiry(*row) if row else None


def count_waiting(session: Session, register: str, now: datetime) -> int:
    return int(session.execute(_COUNT_WAITING, {"registry": register, "since": now - DEADLINE}).scalar_one())


def claim(session: Session, usable: Collection[str], limit: int, now: datetime) -> list[ClaimedEnquiry]:
    """An enquiry is claimed only once. Its person decides whether to try again."""
    times = {"now": now, "since": now - DEADLINE}
    held = list(session.execute(_HOLD, {"usable": list(usable), **times}).scalars())
    if not held:
        return []
    values = {"held": held, "limit": limit, "max_failures": MAX_FAILURES, "taken_until": now + DEADLINE, **times}
    return [ClaimedEnquiry(*row) for row in session.execute(_CLAIM, values)]


def finish(
    session: Session, enquiry_id: str, status: EnquiryStatus, content: bytes | None, now: datetime
) -> EnquiryStatus | None:
    """Return the stored status, which is `failed` after the deadline. Return None if the enquiry had ended before."""
    values = {"id": enquiry_id, "status": status, "content": content, "since": now - DEADLINE}
    return session.execute(_FINISH, values).scalar()


def fail_late(session: Session, now: datetime) -> Counter[str]:
    """End the enquiries that no worker has ended. Return their number by register."""
    return Counter(session.execute(_FAIL_LATE, {"now": now, "since": now - DEADLINE}).scalars())


def delete_expired(session: Session, now: datetime) -> None:
    session.execute(_DELETE_EXPIRED, {"before": now - RETENTION})


def delete_of_account(session: Session, account: str) -> None:
    session.execute(_DELETE_OF_ACCOUNT, {"account": account})


def _identify(actor: Actor) -> dict[str, str | None]:
    return {"account": actor.subject, "client": actor.client, "clerk": actor.act}
