"""Carries the codes that people have received over to a new key: invitations of staff, recovery links and "this was
not me". They work for days, and the previous key is removed after an hour."""

from __future__ import annotations

from sqlalchemy import select, update

from chassis.db.database import Database
from chassis.db.key_rotation import BATCH_SIZE
from services.identity.authentication.security_notices.tables import security_notices
from services.identity.core.key_derivation import NoticeKeys

_NOTICE = security_notices.c


def rotate_codes(database: Database, keys: NoticeKeys) -> int:
    """Return how many codes were carried over. It is safe to stop this and to repeat it."""
    unused = select(security_notices).where(_NOTICE.code_hash.is_not(None), _NOTICE.used_at.is_(None))
    count = 0
    after = ""
    while True:
        with database.transaction() as session:
            batch = unused.where(_NOTICE.id > after).order_by(_NOTICE.id).limit(BATCH_SIZE)
            rows = session.execute(batch.with_for_update()).all()
            for row in rows:
                code = keys.recompute(row.id, row.code_hash, row.sealed_code)
                if code is None:
                    continue
                code_hash, encrypted = keys.rotate(row.id, code)
                if code_hash != row.code_hash:
                    notice = update(security_notices).where(_NOTICE.id == row.id)
                    session.execute(notice.values(code_hash=code_hash, sealed_code=encrypted))
                    count += 1
        if len(rows) < BATCH_SIZE:
            return count
        after = rows[-1].id
