"""A mail bounces: from the report in the mailbox to the page that notifies its recipient."""

from __future__ import annotations

import httpx2
import pytest
from sqlalchemy import text

from chassis.db.database import Database
from cli.demo.stories import PASSWORD
from tests.support.checks.sent_mails import mails
from tests.support.factories.bounces import ADDRESS, report
from tests.support.servers import dovecot
from tests.support.servers.processes import running, wait_until

pytestmark = pytest.mark.slow

PERSON = "citizen2"
MASKED = "c***@example.org"


@pytest.fixture
def identity(platform):
    database = Database(platform.environment["ONEHALL_IDENTITY_DATABASE_URL"])
    yield database
    with database.transaction() as session:
        session.execute(text("UPDATE identifiers SET unreachable_at = NULL"))
    database.dispose()


def deliveries_about(state, number):
    """Return the ids of the mails about a case."""
    return [mail.id.strip("<>").partition("@")[0] for mail in mails(state) if number in mail.text]


def test_a_bounce_is_shown_to_the_recipient_once_after_signing_in(platform, people, identity):
    number = people.file(PERSON).json()["number"]
    [delivery] = wait_until("the mail is there", lambda: deliveries_about(platform.state, number))
    with dovecot.serving() as mailbox:
        mailbox.receive(report(delivery))
        settings = {
            "ONEHALL_BOUNCE_ADDRESS": ADDRESS,
            "ONEHALL_IMAP_HOST": "127.0.0.1",
            "ONEHALL_IMAP_PORT": str(mailbox.port),
            "ONEHALL_IMAP_USER": dovecot.USER,
            "ONEHALL_IMAP_PASSWORD": dovecot.PASSWORD,
            "SSL_CERT_FILE": str(mailbox.certificates),
            "ONEHALL_HTTP_PORT": "0",
        }
        with running(["services.notify.sender"], platform.environment, **settings):
            wait_until("the report is handled", lambda: mailbox.count_unseen() == 0)

    base = platform.environment["ONEHALL_BASE_URL"]
    with httpx2.Client(base_url=base, follow_redirects=True) as browser:
        page = browser.get("/login/start")
        first = browser.post(page.url, data={"username": PERSON, "password": PASSWORD})
        assert first.status_code == 200
        assert MASKED in first.text
        assert 'href="/account/security/address/mail"' in first.text
        assert MASKED not in browser.get("/cases").text
