"""Disputes about the ownership of an account. An honest owner and a thief can both answer "this was not me", for
example when one of them has the old phone and the other one the new phone.

Nobody can tell them apart by their messages. So both keep getting notices, a recovery of the account takes long, and
both can stop it. In the end, the identity card decides. A dispute is not stored: it is derived from the notices that
were sent and answered.
"""

from __future__ import annotations

from dataclasses import dataclass
from datetime import datetime, timedelta

from sqlalchemy import bindparam, select, text, update

from chassis.db.database import Session
from onehall.contracts import security
from services.identity.authentication.security_notices.store import ADDED, MOVED
from services.identity.authentication.security_notices.tables import security_notice_addresses as addresses
from services.identity.authentication.security_notices.tables import security_notices as notices

MAX_DURATION = timedelta(days=366)
"""How long a dispute about an address counts, and how long an address that the account has lost still gets notices. It
ends earlier if the account is recovered (`settle`)."""

_GET = text(
    """
    SELECT
        coalesce(bool_or(used_at IS NOT NULL AND change IN :added), false) AS has_refused_factor,
        coalesce(bool_or((used_at IS NOT NULL AND change IN :moved) OR (change = :refused AND EXISTS (
            SELECT FROM security_notice_addresses AS lost WHERE lost.notice = security_notices.id AND lost.is_displaced
        ))), false) AS has_moved_address,
        coalesce(bool_or(change IN :objections), false) AS is_open,
        coalesce(bool_or(used_at IS NOT NULL AND change IN :objections), false) AS needs_card
    FROM security_notices WHERE subject = :subject AND expires_at > :now
    """
).bindparams(*(bindparam(name, expanding=True) for name in ("added", "moved", "objections")))


@dataclass(frozen=True, slots=True)
class Dispute:
    """The state of a dispute about an account, from the recent answers to its security notices.

    `has_refused_factor` means that an answer "this was not me" has removed a second factor, and `has_moved_address`
    that it has put back or removed an address. `is_open` means that somebody has locked the account or stopped its
    recovery. `needs_card` means that somebody else has objected to this, so that only a clerk who has seen the identity
    card can help.
    """

    has_refused_factor: bool
    has_moved_address: bool
    is_open: bool
    needs_card: bool


def get_dispute(session: Session, subject: str, now: datetime) -> Dispute:
    params = {"added": ADDED, "moved": [*MOVED], "objections": security.OBJECTIONS, "refused": security.REFUSED}
    return Dispute(**session.execute(_GET, params | {"subject": subject, "now": now}).one()._mapping)


def list_disputed(session: Session, subject: str, now: datetime) -> list[str]:
    """Return the kinds of addresses that the account has lost in a dispute. Its present ones may be a thief's."""
    refused = (notices.c.subject == subject, notices.c.change == security.REFUSED, notices.c.expires_at > now)
    lost = select(addresses.c.kind).join(notices, notices.c.id == addresses.c.notice)
    return list(session.execute(lost.where(*refused, addresses.c.is_displaced).distinct()).scalars())


def settle(session: Session, subject: str, until: datetime, *, by_card: bool) -> None:
    """End the dispute about an account at the time `until`, because the account has been recovered.

    If a clerk has seen the card, all notices that were sent before end as well. Otherwise the loser could lock the
    account again with the code in an old message.
    """
    this = (notices.c.subject == subject, notices.c.expires_at > until)
    meant = this if by_card else (*this, (notices.c.change == security.REFUSED) | notices.c.used_at.is_not(None))
    session.execute(update(notices).where(*meant).values(expires_at=until))
