"""Ten thousand mails to a server that refuses, delays and drops connections at random."""

from __future__ import annotations

import random
import uuid
from collections import Counter
from datetime import UTC, datetime

import pytest

from chassis.db.database import Database
from services.notify import store
from services.notify.deliveries import NOTIFICATION
from services.notify.domain import MAIL
from services.notify.sender.content_lookup import Notifications
from services.notify.sender.retry_policy import MAX_UNANSWERED
from tests.support.fakes.mail_delivery import Directory, MailServer, Office

MAILS = 10_000
SEED = 7


class Unreliable(MailServer):
    """Refuses a fifth of all mails, some permanently, and closes one connection in twenty after it has taken the
    mail."""

    def __init__(self) -> None:
        super().__init__()
        self.random = random.Random(SEED)
        self.dropped: Counter[str] = Counter()
        self.taken: Counter[str] = Counter()

    async def handle_RCPT(self, server, session, envelope, address, options):  # noqa: N802
        if self.random.random() < 0.2:
            return self.random.choice(["450 later", "451 greylisted", "550 Ip frequency limited", "550 no such user"])
        envelope.rcpt_tos.append(address)
        return "250 OK"

    async def handle_DATA(self, server, session, envelope):  # noqa: N802
        recipient = envelope.rcpt_tos[0].partition("@")[0]
        self.taken[recipient] += 1
        if self.random.random() < 0.05:
            self.dropped[recipient] += 1
            server.transport.close()
        return "250 OK"


@pytest.mark.long
def test_each_mail_ends_delivered_or_in_the_operators_list(platform):
    database, server = Database(platform.environment["ONEHALL_NOTIFY_DATABASE_URL"], 4), Unreliable()
    platform.stop("sender-notify")
    server.start()
    office = Office(database)
    try:
        people = [f"p{number}" for number in range(MAILS)]
        with database.transaction() as session:
            for person in people:
                notice = store.Notice(
                    str(uuid.uuid4()), "draft.expired", person, datetime.now(UTC), None, "elderly-card"
                )
                store.add_notification(session, notice, [MAIL])
        contents = {NOTIFICATION: Notifications(Directory(), "https://hall.example")}
        senders = [office.sender({"mail": [server.provider(connections=4)]}, contents) for _ in range(2)]
        for _ in range(12):
            office.make_due()
            office.send(*senders)
        rows = office.rows()
        assert Counter(rows[person].status for person in people).keys() == {"sent", "failed"}
        for person in people:
            if rows[person].last_error == "unanswered SMTPServerDisconnected":
                assert server.taken[person] == server.dropped[person] == MAX_UNANSWERED
            elif rows[person].status == "failed":
                assert rows[person].last_error == "refused 550"
            else:
                assert server.taken[person] == server.dropped[person] + 1, "only an unanswered mail is sent again"
    finally:
        office.close()
        server.stop()
        database.dispose()
        platform.start("sender-notify")
