"""Saves which of our mails have arrived and which bounced, and finds the accounts whose email address does not work."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import datetime
from typing import Any

from sqlalchemy import text

from chassis.db.database import Session
from services.notify import delivery_receipts
from services.notify.bounces.dsn_parser import Complaint, Report
from services.notify.channels.base import Receipt
from services.notify.channels.bounce_address import is_of_address
from services.notify.deliveries import OF_ACCOUNTS, DeliveryType
from services.notify.delivery_receipts import UNDELIVERED

PROVIDER = "mail"

# a report could also contain the id of a text message
_MAILS = text(
    """
    SELECT CAST(id AS text) AS id, channel, recipient, created_at, last_error FROM deliveries
    WHERE id = ANY (CAST(:ids AS uuid[])) AND (channel = 'mail' OR channel LIKE '%-mail')
    """
)


def settle(session: Session, reports: Sequence[Report]) -> Sequence[Any]:
    """Save for each reported mail whether it has arrived. A notification that did not arrive is sent on the next
    channel, as in `delivery_receipts.settle`. A repeated report changes nothing."""
    known = {row.id for row in session.execute(_MAILS, {"ids": [report.delivery for report in reports]})}
    # the first report of a mail counts
    first = {report.delivery: report for report in reversed(reports) if report.delivery in known}
    reported = [Receipt(report.delivery, PROVIDER, report.failure) for report in first.values()]
    return delivery_receipts.settle(session, reported)


def list_recipients(session: Session, complaints: Sequence[Complaint]) -> Sequence[str]:
    """List the accounts that complained about our mails. Complaints about one-time codes and security notices are left
    out, because these may go to somebody else's address."""
    rows = session.execute(_MAILS, {"ids": [complaint.delivery for complaint in complaints]})
    return sorted({row.recipient for row in rows if DeliveryType.of(row.channel).kind in OF_ACCOUNTS})


def list_unreachable(session: Session, reports: Sequence[Report]) -> Mapping[str, datetime]:
    """Return the accounts whose email address does not work, each with the time of the newest mail that bounced.

    A repeated report gives the same result. So if `identity` could not be notified because the API was down, the same
    accounts are found again.
    """
    rows = session.execute(_MAILS, {"ids": [report.delivery for report in reports]}).all()
    shown = [row for row in rows if DeliveryType.of(row.channel).kind in OF_ACCOUNTS and _is_of_address(row.last_error)]
    return {row.recipient: row.created_at for row in sorted(shown, key=lambda row: row.created_at)}


def _is_of_address(error: str | None) -> bool:
    word, _, status = (error or "").partition(" ")
    return word == UNDELIVERED and is_of_address(status)
