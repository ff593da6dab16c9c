"""Web Push, from an event to a person's browsers, with a fake push service that follows the RFCs."""

from __future__ import annotations

import json
import uuid
from collections.abc import Iterator, Sequence
from datetime import UTC, datetime
from types import SimpleNamespace
from typing import Any, cast

import pytest
from pydantic import SecretStr
from sqlalchemy import text

from chassis.webhooks.ssrf_guard import parse_networks
from services.notify import store
from services.notify.channels.web_push import Push
from services.notify.channels.web_push_request import public_key_of
from services.notify.contact_and_case_client import Contact
from services.notify.deliveries import NOTIFICATION
from services.notify.delivery_tracking import Filters, find
from services.notify.domain import NOTIFICATION_CHANNELS
from services.notify.gateway_api_client import ApiUnavailable
from services.notify.preferences import commands as preferences
from services.notify.sender.content_lookup import Notifications
from services.notify.sender.provider_failover import MAX_INTERRUPTED
from services.notify.sender.retry_policy import MAX_UNANSWERED
from services.notify.ticket_notices import notify_of_ticket
from tests.support.factories.tickets import ticket_changed
from tests.support.fakes.mail_delivery import Directory, MailServer, Office
from tests.support.fakes.push_service import Browser, PushService, encoded, new_browser
from tests.support.fakes.webhook_endpoint import StubResponse

KEY = encoded((7).to_bytes(32, "big"))
OTHER_KEY = encoded((8).to_bytes(32, "big"))
LINK = "https://hall.example/cases/N-20260001"


class Phones(Directory):
    """A fake of `identity`, which knows the browsers of each person. `browsers` has them by the person's name."""

    def __init__(self) -> None:
        super().__init__()
        self.browsers: dict[str, list[Browser]] = {}

    def contacts(self, subjects: Any) -> dict[str, Contact]:
        def push_of(subject: str) -> str:
            own = self.browsers.get(subject, [])
            return json.dumps([{"id": each.url.rpartition("/")[2], **each.subscription} for each in own]) if own else ""

        return {
            subject: Contact(contact.email, "en", contact.name, "", push_of(subject))
            for subject, contact in super().contacts(subjects).items()
        }


class PushHarness(Office):
    """Sends notices to browsers, and mails. There is a push service and a mail server for it."""

    def __init__(self, database: Any, service: PushService, ca_file: Any, mail: MailServer) -> None:
        super().__init__(database)
        self.service, self.mail, self.ca_file = service, mail, ca_file
        self.phones = Phones()
        self.removed: list[str] = []
        self.is_api_down = False
        self.replica = self.another_replica()

    def another_replica(self, key: str = KEY, networks: str = "127.0.0.0/8") -> Any:
        settings = SimpleNamespace(
            push_private_key=SecretStr(key),
            push_contact="mailto:operators@hall.example",
            push_networks=parse_networks(networks),
            webhook_ca_file=self.ca_file,
            webhook_timeout_seconds=10,
        )
        channels = {"mail": [self.mail.provider()], "push": [Push(cast(Any, settings), self.remove)]}
        return self.sender(
            channels, {NOTIFICATION: Notifications(self.phones, "https://hall.example")}, fallbacks=["mail"]
        )

    def remove(self, ids: Sequence[str]) -> None:
        if self.is_api_down:
            raise ApiUnavailable("down")
        self.removed += ids

    def give(self, recipient: str, *names: str) -> None:
        self.phones.browsers[recipient] = [self.service.add_browser(name) for name in names]

    def notify(self, recipient: str, event: str = "case.accepted") -> None:
        about = ("N-20260001", "elderly-card")
        notice = store.Notice(str(uuid.uuid4()), event, recipient, datetime.now(UTC), *about)
        with self.database.transaction() as session:
            store.add_notification(session, notice, NOTIFICATION_CHANNELS)

    def send_due(self) -> None:
        self.send(self.replica)

    def pushes(self) -> list[tuple[str, str | None]]:
        with self.database.transaction() as session:
            rows = session.execute(store.deliveries.select().where(store.deliveries.c.channel == "push"))
            return [(row.status, row.last_error) for row in rows]


@pytest.fixture
def post(notify_database, webhook_ca, webhook_ca_file) -> Iterator[PushHarness]:
    mail, service = MailServer(), PushService(webhook_ca, public_key_of(KEY))
    mail.start()
    harness = PushHarness(notify_database, service, webhook_ca_file, mail)
    # a sender reports its providers when it first polls for work
    harness.send_due()
    yield harness
    harness.close()
    service.close()
    mail.stop()


def test_all_browsers_of_a_person_show_the_subject_and_open_the_case(post):
    post.give("wang", "phone", "laptop")
    post.notify("wang")
    post.send_due()
    notice = {"title": "Work on your application has begun: Elderly concession card", "link": LINK}
    assert post.service.shown("phone") == post.service.shown("laptop") == [notice]
    assert post.service.refusals == []
    assert post.pushes() == [("sent", None)]
    assert post.mail.recipients() == ["wang"]
    assert not any("N-20260001" in str(request.headers) + request.path for request in post.service.requests)


def test_user_without_a_subscription_gets_mail_and_no_failure(post):
    post.notify("wang")
    post.send_due()
    assert post.pushes() == []
    assert post.mail.recipients() == ["wang"]
    with post.database.transaction() as session:
        assert find(session, Filters(failed=True)) == []


def test_one_accepting_browser_suffices_and_expired_subscriptions_are_removed(post):
    post.give("wang", "phone", "old", "older")
    post.service.answers = {"old": StubResponse(410), "older": StubResponse(404)}
    post.notify("wang")
    post.send_due()
    assert post.pushes() == [("sent", None)]
    assert sorted(post.removed) == ["old", "older"]
    post.service.answers |= {"phone": StubResponse(410)}
    post.is_api_down = True
    post.notify("wang")
    post.send_due()
    assert post.pushes() == [("sent", None)], "there was no browser left for the second message"


def test_retry_after_is_honoured_and_503_is_retried(post):
    post.give("wang", "busy")
    post.give("li", "broken")
    post.service.answers = {"busy": StubResponse(429, {"retry-after": "600"}), "broken": StubResponse(503)}
    post.notify("wang")
    post.notify("li")
    post.send_due()
    rows = [row for row in _rows(post) if row.channel == "push"]
    waits = {row.last_error: (row.next_attempt_at - datetime.now(UTC)).total_seconds() for row in rows}
    assert waits == pytest.approx({"deferred 429": 600, "deferred 503": 5}, abs=4)


@pytest.mark.parametrize("status", [500, 504])
def test_a_notice_that_may_have_been_shown_is_not_repeated_without_end(post, status):
    post.give("wang", "slow")
    post.service.answers = {"slow": StubResponse(status)}
    post.notify("wang")
    for _ in range(MAX_UNANSWERED + 2):
        post.send_due()
        post.make_due()
    assert len(post.service.requests) == MAX_UNANSWERED
    assert post.pushes()[0][0] == "failed"


def test_excessive_retry_after_fails_the_delivery(post):
    post.give("wang", "busy")
    post.service.answers = {"busy": StubResponse(429, {"retry-after": "99999999"})}
    post.notify("wang")
    post.send_due()
    assert post.pushes() == [("failed", "refused 429")]


def test_refused_push_has_no_fallback(post):
    """A notice in a browser is always an addition to the channels that people have chosen."""
    with post.database.transaction() as session:
        preferences.save(session, "wang", {"locale": "en", "channels": ["inbox"]}, "UTC")
    post.give("wang", "small")
    post.service.answers = {"small": StubResponse(413)}
    post.notify("wang")
    post.send_due()
    assert post.pushes() == [("failed", "refused 413")]
    assert post.mail.recipients() == []


def test_wrong_vapid_key_backs_off_the_channel_but_one_403_does_not(post):
    post.give("wang", "strange")
    post.give("li", "phone")
    post.service.answers = {"strange": StubResponse(403)}
    post.notify("wang")
    post.notify("li")
    post.send_due()
    assert sorted(post.pushes(), key=str) == [("pending", "interrupted 403"), ("sent", None)]
    post.replica = post.another_replica(OTHER_KEY)
    post.run("DELETE FROM deliveries")
    for number in range(MAX_INTERRUPTED):
        post.give(f"r{number}", f"phone{number}")
        post.notify(f"r{number}")
    post.send_due()
    assert set(post.service.refusals) == {"token"}
    [failures] = _column(post, "SELECT failures FROM providers WHERE name = 'push'")
    assert failures == 1


@pytest.mark.attack("SSRF by a back-channel logout or a push notification")
def test_ssrf_to_private_networks_is_blocked(post):
    post.give("wang", "inside")
    post.phones.browsers["li"] = [new_browser("http://127.0.0.1/plain")]
    post.replica = post.another_replica(networks="")
    post.notify("wang")
    post.notify("li")
    post.send_due()
    assert sorted(post.pushes()) == [("failed", "refused address-refused"), ("failed", "refused url-refused")]
    assert post.service.requests == []


def test_push_that_was_switched_off_is_no_failure(post):
    post.give("wang", "phone")
    post.notify("wang")
    contents = {NOTIFICATION: Notifications(post.phones, "https://hall.example")}
    post.send(post.sender({"mail": [post.mail.provider()], "push": []}, contents))
    assert post.pushes() == []


def _rows(harness: PushHarness) -> Any:
    with harness.database.transaction() as session:
        return session.execute(store.deliveries.select()).all()


def _column(harness: PushHarness, query: str) -> list[Any]:
    with harness.database.transaction() as session:
        return list(session.execute(text(query)).scalars())


def test_a_push_service_keeps_a_call_only_for_the_rest_of_its_five_minutes(post):
    post.give("wang", "phone")
    with post.database.transaction() as session:
        notify_of_ticket(session, ticket_changed("called", minutes_ago=1))
    post.send_due()
    (request,) = post.service.requests
    assert 0 < int(request.headers["ttl"]) <= 240
    assert request.headers["urgency"] == "high"
