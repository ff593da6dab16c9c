"""Tamper-evident records of pruning: which old entries were removed from the audit log. Each removal is called a cut.

The record of a cut is encrypted, and its hash also covers the cuts before it. So somebody who can write to the database
but does not have the key cannot remove entries and make it look like a regular cut.
"""

from __future__ import annotations

from chassis.db.database import Session
from services.identity.core.audit_log import store
from services.identity.core.audit_log.domain import Cut
from services.identity.core.encryption import Cipher, DecryptionError


class CutTampered(Exception):
    """The record of a cut, which removed old entries from the access log, is missing, was changed, or was not made by
    this service. The argument says which."""


def associated_data_of(number: int) -> bytes:
    """Return the associated data (AAD) with which the record of a cut is encrypted. If somebody copies the record to
    another cut, it cannot be decrypted there."""
    return f"cut {number}".encode()


def save(session: Session, cipher: Cipher, cut: Cut) -> None:
    store.cut_off(session, cut, cipher.encrypt(cut.digest, associated_data_of(cut.number)))


def load_last(session: Session, cipher: Cipher) -> Cut | None:
    """Return the record of the last removal of old entries, or None if there was none. Raise `CutTampered` if the
    record was changed."""
    newest = store.load_newest_cut(session)
    if newest is None:
        return None
    _require_authentic(cipher, *newest)
    return newest[0]


def check_all(session: Session, cipher: Cipher) -> Cut | None:
    """Check the records of all removals of old entries: that each one follows the one before and was not changed.
    Return the last one, or None if there is none. Raise `CutTampered`."""
    previous: Cut | None = None
    for cut, encrypted in store.load_cuts(session):
        if cut != Cut.after(previous, cut.last, cut.before, cut.cut_at):
            raise CutTampered(f"the record of removal {cut.number} was altered, or the one before it is missing")
        _require_authentic(cipher, cut, encrypted)
        previous = cut
    return previous


def _require_authentic(cipher: Cipher, cut: Cut, encrypted: bytes) -> None:
    try:
        digest = cipher.decrypt(encrypted, associated_data_of(cut.number))
    except DecryptionError as error:
        raise CutTampered(
            f"the record of removal {cut.number} was not made by OneHall, or was sealed with another key"
        ) from error
    if digest != cut.digest:
        raise CutTampered(f"the record of removal {cut.number} was altered")
