"""The reminder of a licence names the legal deadline on every channel, and says when it has passed."""

import uuid
from datetime import date

import pytest

from chassis.util import clock
from onehall.contracts.envelope import Envelope
from onehall.contracts.events import CertificateEnding
from services.notify import queries
from services.notify.domain import MAIL, SMS
from services.notify.handlers.citizens import remind
from services.notify.rendering import CaseState
from tests.support.notify.recipients import BASE_URL, Town


@pytest.fixture
def town(notify_database):
    town = Town(notify_database)
    yield town
    town.run("TRUNCATE deliveries, preferences, news_channels")
    town.close()


@pytest.mark.parametrize(
    ("renew_by", "words"),
    [("2099-01-30", "Renew by 30 January"), ("2020-01-30", "Renewal was due by 30 January"), ("-", None)],
)
def test_the_reminder_names_the_deadline(notify_database, town, renew_by, words):
    texts = []

    async def send(message):
        texts.append(f"{message.text.subject} {message.text.body}")

    town.carriers[MAIL].send = town.carriers[SMS].send = send
    people = [town.settle_in("wang"), town.settle_in("li", email=""), town.settle_in("zhao", email="", phone="")]
    for person in people:
        number = str(uuid.uuid4())
        town.register.cases[number] = CaseState(
            "closed", decision="approved", department="civil-affairs", valid_until=date(2099, 3, 1)
        )
        event = CertificateEnding(str(uuid.uuid4()), number, "elderly-card", person, "2099-03-01", renew_by)
        with notify_database.transaction() as session:
            remind(session, Envelope(str(uuid.uuid4()), 1, clock.now(), "-", "system", event))
    town.deliver()
    with notify_database.transaction() as session:
        inbox = queries.list_inbox(session, people[0], None, 20)
    texts += map(str, [*town.print_letters(), *queries.present_inbox(inbox, lambda _: {}, BASE_URL)["items"]])
    assert len(texts) == 4, "a mail, a text message, a letter and the inbox"
    assert all(words in text if words else "30 January" not in text for text in texts), texts
