"""The daily digest for staff, which lists everything that was escalated since the last one. It goes to a person or to
the group chat of a department.

In the inbox, each escalation is shown at once. For the other channels it is saved in a row (`listed-work`, or
`listed-staff-robots`), which waits until the next morning of a working day.
"""

from __future__ import annotations

import uuid
from dataclasses import dataclass
from datetime import datetime
from zoneinfo import ZoneInfo

from sqlalchemy import text

from chassis.db import job_scheduler
from chassis.db.database import Session
from chassis.db.job_scheduler import Due
from chassis.domain.calendars import MAINLAND, Calendars
from chassis.util import clock
from services.notify import store
from services.notify.domain import MAIL
from services.notify.kinds.topics import WORK_DIGEST
from services.notify.preferences.domain import DAY, next_digest
from services.notify.preferences.store import LISTED_CHAT, LISTED_WORK

_LISTED = "listed"

_WAITING = text(
    """
    SELECT min(created_at) FROM deliveries
    WHERE recipient = :recipient AND channel = :listed AND status = 'pending' AND listed_in IS NULL
    """
)
_PLAN = text(
    "UPDATE deliveries SET next_attempt_at = :due, last_error = 'digest'"
    " WHERE recipient = :recipient AND channel = :listed AND status = 'pending' AND listed_in IS NULL"
)
_LIST = text(
    "UPDATE deliveries SET listed_in = CAST(:digest AS uuid)"
    " WHERE recipient = :recipient AND channel = :listed AND status = 'pending' AND listed_in IS NULL"
)
_DROP = text("DELETE FROM deliveries WHERE listed_in = CAST(:digest AS uuid)")


@dataclass(frozen=True, slots=True)
class Mornings:
    """Says when the offices of a region open next: on working days by the region's calendar, and in the time zone of
    the offices.

    The time zone that an officer has chosen makes no difference, because the message lists the work of that day.
    """

    calendars: Calendars
    zone: str

    def after(self, moment: datetime, region: str | None) -> datetime:
        return next_digest(DAY, moment, ZoneInfo(self.zone), self.calendars.of(region or MAINLAND))


def plan(session: Session, recipient: str, region: str | None, mornings: Mornings, *, is_department: bool) -> None:
    """Schedule the daily message for a person, or for the group chat of a department, if there is anything to list.

    The time depends on the oldest row, so that newer ones do not delay the message.
    """
    which = {"recipient": recipient, "listed": LISTED_CHAT if is_department else LISTED_WORK}
    since = session.execute(_WAITING, which).scalar_one()
    if since is None:
        return
    due = mornings.after(since, region)
    job_scheduler.at(session, due, WORK_DIGEST, recipient, {_LISTED: which["listed"]})
    session.execute(_PLAN, which | {"due": due})


def send(session: Session, due: Due) -> None:
    """Send the daily message that lists all waiting escalations. People who have switched off all channels since it was
    scheduled get none."""
    digest, now = str(uuid.uuid4()), clock.now()
    if not session.execute(_LIST, {"digest": digest, "recipient": due.key, "listed": due.data[_LISTED]}).rowcount:
        return
    notice = store.Notice(digest, WORK_DIGEST, due.key, now)
    if due.data[_LISTED] == LISTED_CHAT:
        store.add_department_notification(session, notice)
    elif not store.try_add_notification(session, notice, [MAIL]):
        session.execute(_DROP, {"digest": digest})
