"""A one-time code (OTP), from its transaction through all processes to the phone and the mailbox."""

from __future__ import annotations

import uuid
from datetime import UTC, datetime

import pytest
from sqlalchemy import select

from chassis.db.database import Database
from onehall.contracts.actors import Actor
from services.identity.authentication.otp.commands import check_code, issue_code
from services.identity.authentication.otp.domain import Recipient
from services.identity.core.key_derivation import Keys
from services.identity.core.transaction import Call, Configuration
from services.notify.store import deliveries
from tests.support.e2e.sent_messages import sent_subjects, sent_texts
from tests.support.servers.processes import wait_until

pytestmark = pytest.mark.slow


@pytest.fixture
def identity(platform):
    database = Database(platform.environment["ONEHALL_IDENTITY_DATABASE_URL"])
    yield database
    database.dispose()


@pytest.fixture
def notify(platform):
    database = Database(platform.environment["ONEHALL_NOTIFY_DATABASE_URL"])
    yield database
    database.dispose()


@pytest.mark.parametrize("kind", ["sms", "mail"])
def test_a_code_reaches_the_person_and_is_accepted_only_once(platform, identity, notify, kind):
    keys = Keys(platform.environment["ONEHALL_COOKIE_KEY"])
    here = Configuration("local", platform.environment["ONEHALL_BASE_URL"])
    call = Call(Actor("", ""), datetime.now(UTC), here, lambda: keys, identity, None)
    address = f"+861{uuid.uuid4().int % 10**9 + 3 * 10**9}" if kind == "sms" else f"{uuid.uuid4().hex}@example.org"
    with call.transaction() as tx:
        challenge = issue_code(tx, Recipient(address, kind, locale="en"), "test")

    received = sent_texts if kind == "sms" else sent_subjects
    texts = wait_until(f"the {kind} is there", lambda: received(platform.state, address))

    assert len(texts) == 1
    code = next(word for word in texts[0].replace(",", " ").split() if word.isdigit() and len(word) == 6)
    with call.transaction() as tx:
        assert check_code(tx, challenge, "test", code).address == address
    with call.transaction() as tx:
        assert check_code(tx, challenge, "test", code) is None
    if kind == "sms":
        wait_until("the provider has reported it", lambda: _status(notify, challenge) == "delivered")


def _status(notify, challenge):
    with notify.transaction() as session:
        return session.scalar(select(deliveries.c.status).where(deliveries.c.recipient == challenge))
