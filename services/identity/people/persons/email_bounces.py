"""Bounce handling: marks email addresses that do not exist, as mail servers have reported. The pages ask the owner to
check such an address.

The mark is removed when the address is saved again, because the person has then changed or confirmed it.
"""

from __future__ import annotations

from datetime import datetime

from onehall.contracts.errors import Fault, InvalidInput, NotPermitted
from services.identity.core.identifiers import store as identifier_store
from services.identity.core.text_validation import is_text
from services.identity.core.transaction import Transaction

_MAX_MAILS = 500


def mark_unreachable(tx: Transaction, mails: list[dict[str, str]]) -> None:
    """Mark the email addresses of these accounts, because emails to them bounced. Each entry has the `subject` (the
    account's permanent id) and the time when the email was written (`written_at`).

    An address that was confirmed after that time is not marked, because it may be a new one or may exist now. Unknown
    accounts are left out. Raise `InvalidInput`, or `NotPermitted` unless the caller is a machine client that may read
    contacts.
    """
    actor = tx.actor
    if not actor.has_scope("contacts") or actor.subject != actor.client:
        raise NotPermitted("mark_unreachable")
    if len(mails) > _MAX_MAILS:
        raise InvalidInput([Fault(pointer="/mails", rule="maxItems", value=_MAX_MAILS)])
    marks = [(mail["subject"], _moment(index, mail["written_at"])) for index, mail in enumerate(mails)]
    known = [mark for mark in marks if is_text(mark[0])]
    identifier_store.mark_unreachable(tx.session, known, tx.now)


def _moment(index: int, text: str) -> datetime:
    try:
        at = datetime.fromisoformat(text)
    except ValueError:
        at = None
    if at is None or at.tzinfo is None:
        raise InvalidInput([Fault(pointer=f"/mails/{index}/written_at", rule="format", value="date-time")])
    return at
