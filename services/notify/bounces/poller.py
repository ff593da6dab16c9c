"""Polls the bounce mailbox once a minute while the sender runs. It has a thread of its own, and the process may end at
any moment without waiting for it: a mail is marked as seen only when everything about it is saved, and handling a mail
twice changes nothing."""

from __future__ import annotations

import logging
import threading
import time
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import closing, contextmanager
from datetime import datetime
from email.utils import parseaddr

import psycopg2

from chassis.db.database import Database
from chassis.db.postgres import connect
from onehall.contracts.errors import ServiceUnavailable
from services.notify import delivery_receipts, metrics
from services.notify.bounces import store
from services.notify.bounces.dsn_parser import Complaint, Report, parse_report
from services.notify.bounces.mailbox import TURN_SECONDS, BounceSettings, Mailbox, MailboxUnavailable, open_mailbox
from services.notify.gateway_api_client import ApiUnavailable
from services.notify.preferences import commands as preferences

log = logging.getLogger(__name__)

PAUSE_SECONDS = 60.0
_BATCH_SIZE = 20

# only one replica reads the mailbox. The number only has to differ from the other advisory locks in notify's database
_LOCK = 7_251_010

MarkUnreachable = Callable[[Mapping[str, datetime]], None]
"""A function that reports to the service `identity` which accounts have an email address that does not work. It gets
the ids of the accounts, each with the time of the mail that bounced."""


class BounceReader:
    """Polls the bounce mailbox, in a thread of its own. If `mark_unreachable` raises `ApiUnavailable`, the same mails
    are read again later."""

    def __init__(self, settings: BounceSettings, database: Database, mark_unreachable: MarkUnreachable) -> None:
        self._settings = settings
        self._domain = parseaddr(settings.mail_from)[1].rpartition("@")[2]
        self._database = database
        self._mark_unreachable = mark_unreachable

    def start(self) -> None:
        """Start the thread. It reads the mailbox until the process ends."""
        threading.Thread(target=self._run, name="bounces", daemon=True).start()

    def _run(self) -> None:
        while True:
            is_done = True
            try:
                is_done = self.poll()
            except (MailboxUnavailable, ServiceUnavailable, ApiUnavailable, psycopg2.Error) as error:
                log.warning(
                    "emails that came back cannot be read now; trying again: %s %s",
                    type(error).__name__,
                    _error_text(error),
                )
            except Exception:
                log.exception("emails that came back cannot be read now; trying again")
            if is_done:
                time.sleep(PAUSE_SECONDS)

    def poll(self) -> bool:
        """Handle the mails that are not marked as seen yet. Return False if there was no time for all of them."""
        until = time.monotonic() + TURN_SECONDS / 2
        with self._advisory_lock() as is_mine:
            if not is_mine:
                return True
            with open_mailbox(self._settings) as mailbox:
                uids = mailbox.list_unseen()
                for start in range(0, len(uids), _BATCH_SIZE):
                    if time.monotonic() > until:
                        return False
                    self._handle(mailbox, uids[start : start + _BATCH_SIZE])
        return True

    def _handle(self, mailbox: Mailbox, uids: Sequence[str]) -> None:
        read = [self._read(uid, mailbox.read(uid)) for uid in uids]
        reports = [each for each in read if isinstance(each, Report)]
        complaints = [each for each in read if isinstance(each, Complaint)]
        if reports:
            with self._database.transaction() as session:
                changed = store.settle(session, reports)
                unreachable = store.list_unreachable(session, reports)
            delivery_receipts.report(changed)
            if unreachable:
                self._mark_unreachable(unreachable)
        if complaints:
            self._stop_optional_mails(complaints)
        metrics.bounces.labels("report").inc(len(reports))
        metrics.bounces.labels("complaint").inc(len(complaints))
        metrics.bounces.labels("ignored").inc(read.count(None))
        mailbox.mark_seen(uids)

    def _stop_optional_mails(self, complaints: Sequence[Complaint]) -> None:
        """Switch off optional mails for people who have marked one of our mails as spam. Mails that they need still
        come."""
        with self._database.transaction() as session:
            recipients = store.list_recipients(session, complaints)
        for recipient in recipients:
            # one transaction for each person, because preferences must be locked before anything else
            with self._database.transaction() as session:
                preferences.send_needed_mails_only(session, recipient)

    def _read(self, uid: str, mail: bytes) -> Report | Complaint | None:
        try:
            return parse_report(mail, self._settings.bounce_address, self._domain)
        except Exception as error:
            # anybody can write there, and Python's parser has errors of its own for strange mails
            log.warning(
                "email %s in the mailbox for emails that came back cannot be read and is ignored: %s",
                uid,
                type(error).__name__,
            )
            return None

    @contextmanager
    def _advisory_lock(self) -> Iterator[bool]:
        """Take the advisory lock for reading the mailbox. Yield False if another replica has it. The lock belongs to a
        database connection, so it also ends if this process dies."""
        with closing(connect(self._database.url, "onehall-bounces")) as connection, connection.cursor() as cursor:
            connection.autocommit = True
            cursor.execute("SELECT pg_try_advisory_lock(%s)", (_LOCK,))
            [(is_mine,)] = cursor.fetchall()
            yield bool(is_mine)


def _error_text(error: Exception) -> str:
    """Return the text of an error for the log. It is empty for an error of the database, because that could contain the
    database's URL."""
    return "" if isinstance(error, psycopg2.Error) else str(error)
