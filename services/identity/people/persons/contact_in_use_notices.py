"""Notifies people that somebody has entered their phone number or email address as their own. Only those who can read
messages there are notified.

The person who has entered it learns nothing, which prevents account enumeration. They may have entered the number of a
relative, or a number that belonged to somebody else before.
"""

from __future__ import annotations

from datetime import timedelta

from sqlalchemy.dialects.postgresql import insert as upsert

from chassis.messaging import outbox
from onehall.contracts.actors import SYSTEM
from onehall.contracts.events import DetailsClaimed
from services.identity.authentication.otp.domain import SMS
from services.identity.authentication.otp.queries import list_taken
from services.identity.core import store as identity_store
from services.identity.core.transaction import Transaction
from services.identity.people.persons.tables import claim_notices

NOTIFY_INTERVAL = timedelta(days=1)
"""For how long a person gets no second message that somebody has entered their number or address. Otherwise somebody
could fill their inbox by entering it again and again."""

MAX_MESSAGES = 5
"""How many messages an address can get in a day instead of codes. It is more than one, because a person who did not see
the first message asks again."""


def answer_claims(tx: Transaction, challenges: list[str]) -> dict[str, dict[str, str | None]]:
    """Return where to send a message instead of a one-time code, because the address already belongs to an account. The
    result has `kind`, `address` and `locale` for each code's id (its challenge).

    This is found out only when the codes are to be sent, not when somebody asks for one. So the page's response time
    does not show whether an account has the address. Raise `NotPermitted`, `InvalidInput`.
    """
    taken = list_taken(tx, challenges)
    # the phone may have a new owner by now. So the owner of the account also gets a message in their inbox and by email
    for holder in sorted({each.holder for each in taken.values() if each.kind == SMS}):
        notify_holder(tx, holder)
    return {
        challenge: {"kind": each.kind, "address": each.address, "locale": each.locale}
        for challenge, each in taken.items()
        if each.earlier < MAX_MESSAGES
    }


def notify_holder(tx: Transaction, subject: str) -> None:
    """Notify the owner of an account that somebody else has entered their number or address. They get a message in
    their inbox and by email, at most once in `NOTIFY_INTERVAL`."""
    session, now = tx.session, tx.now
    row = {"subject": subject, "told_at": now}
    is_long_ago = claim_notices.c.told_at <= now - NOTIFY_INTERVAL
    notified = (
        upsert(claim_notices).values(row).on_conflict_do_update(index_elements=["subject"], set_=row, where=is_long_ago)
    )
    if session.execute(notified.returning(claim_notices.c.subject)).first() is not None:
        sequence = identity_store.next_sequence(session, subject)
        outbox.add(session, DetailsClaimed(subject), sequence=sequence, actor=SYSTEM)
