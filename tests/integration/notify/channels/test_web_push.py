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
from services.notify.api_client import ApiUnavailable
from services.notify.channels.web_push import Push
from services.notify.channels.web_push_request import public_key_of
from services.notify.deliveries import NEWS
from services.notify.delivery_tracking import Wanted, find
from services.notify.directory_client import Contact
from services.notify.domain import NEWS_CHANNELS
from services.notify.preferences import commands as choices
from services.notify.sender.content_lookup import News
from services.notify.sender.provider_failover import MOST_INTERRUPTED
from tests.support.fakes.mail_delivery import Directory, MailServer, Office
from tests.support.fakes.push_service import Browser, PushService, encoded, new_browser
from tests.support.fakes.webhook_endpoint import Answer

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


class Post(Office):
    """Sends notices to browsers, and mails. There is a push service and a mail server for it."""

    def __init__(self, database: Any, service: PushService, ca_file: Any, mail: MailServer) -> None:
        super().__init__(database)
        self.service, self.mail, self.ca_file = service, mail, ca_file
        self.phones = Phones()
        self.removed: list[str] = []
        self.is_api_away = False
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
        return self.sender(channels, {NEWS: News(self.phones, "https://hall.example")}, fallbacks=["mail"])

    def remove(self, ids: Sequence[str]) -> None:
        if self.is_api_away:
            raise ApiUnavailable("down")
        self.removed += ids

    def give(self, recipient: str, *names: str) -> None:
        self.phones.browsers[recipient] = [self.service.add_browser(name) for name in names]

    def tell(self, recipient: str, event: str = "case.accepted") -> None:
        about = ("N-20260001", "elderly-card")
        notice = store.Notice(str(uuid.uuid4()), event, recipient, datetime.now(UTC), *about)
        with self.database.transaction() as session:
            store.tell(session, notice, NEWS_CHANNELS)

    def send_due(self) -> None:
        self.send(self.replica)

    def pushes(self) -> list[tuple[str, str | None]]:
        with self.database.transaction() as session:
            rows = session.execute(store.deliveries.select().where(store.deliveries.c.channel == "push"))
            return [(row.status, row.last_error) for row in rows]


@pytest.fixture
def post(notify_database, webhook_ca, webhook_ca_file) -> Iterator[Post]:
    mail, service = MailServer(), PushService(webhook_ca, public_key_of(KEY))
    mail.start()
    post = Post(notify_database, service, webhook_ca_file, mail)
    # a sender reports its providers when it first polls for work
    post.send_due()
    yield post
    post.close()
    service.close()
    mail.stop()


def test_all_browsers_of_a_person_show_the_subject_and_open_the_case(post):
    post.give("wang", "phone", "laptop")
    post.tell("wang")
    post.send_due()
    notice = {"title": "Work on your application has begun: Elderly concession card", "link": LINK}
    assert post.service.shown("phone") == post.service.shown("laptop") == [notice]
    assert post.service.refusals == []
    assert post.pushes() == [("sent", None)]
    assert post.mail.recipients() == ["wang"]
    assert not any("N-20260001" in str(request.headers) + request.path for request in post.service.requests)


def test_who_has_no_browser_is_told_otherwise_and_nothing_failed(post):
    post.tell("wang")
    post.send_due()
    assert post.pushes() == []
    assert post.mail.recipients() == ["wang"]
    with post.database.transaction() as session:
        assert find(session, Wanted(failed=True)) == []


def test_it_has_arrived_if_one_took_it_and_gone_browsers_are_removed(post):
    post.give("wang", "phone", "old", "older")
    post.service.answers = {"old": Answer(410), "older": Answer(404)}
    post.tell("wang")
    post.send_due()
    assert post.pushes() == [("sent", None)]
    assert sorted(post.removed) == ["old", "older"]
    post.service.answers |= {"phone": Answer(410)}
    post.is_api_away = True
    post.tell("wang")
    post.send_due()
    assert post.pushes() == [("sent", None)], "there was no browser left for the second message"


def test_a_service_that_wants_time_gets_it_and_one_that_is_broken_is_tried_again(post):
    post.give("wang", "busy")
    post.give("li", "broken")
    post.service.answers = {"busy": Answer(429, {"retry-after": "600"}), "broken": Answer(503)}
    post.tell("wang")
    post.tell("li")
    post.send_due()
    rows = [row for row in _rows(post) if row.channel == "push"]
    waits = {row.last_error: (row.next_attempt_at - datetime.now(UTC)).total_seconds() for row in rows}
    assert waits == pytest.approx({"deferred 429": 600, "deferred 503": 5}, abs=4)


def test_nobody_can_have_a_notice_tried_for_ever(post):
    post.give("wang", "busy")
    post.service.answers = {"busy": Answer(429, {"retry-after": "99999999"})}
    post.tell("wang")
    post.send_due()
    assert post.pushes() == [("failed", "refused 429")]


def test_what_is_refused_does_not_go_by_another_channel(post):
    """A notice in a browser is always an addition to the channels that people have chosen."""
    with post.database.transaction() as session:
        choices.save(session, "wang", {"locale": "en", "channels": ["inbox"]}, "UTC")
    post.give("wang", "small")
    post.service.answers = {"small": Answer(413)}
    post.tell("wang")
    post.send_due()
    assert post.pushes() == [("failed", "refused 413")]
    assert post.mail.recipients() == []


def test_a_wrong_key_rests_the_channel_and_one_strange_browser_does_not(post):
    post.give("wang", "strange")
    post.give("li", "phone")
    post.service.answers = {"strange": Answer(403)}
    post.tell("wang")
    post.tell("li")
    post.send_due()
    assert sorted(post.pushes(), key=str) == [("pending", "interrupted 403"), ("sent", None)]
    post.replica = post.another_replica(OTHER_KEY)
    post.run("DELETE FROM deliveries")
    for number in range(MOST_INTERRUPTED):
        post.give(f"r{number}", f"phone{number}")
        post.tell(f"r{number}")
    post.send_due()
    assert set(post.service.refusals) == {"token"}
    [failures] = _column(post, "SELECT failures FROM providers WHERE name = 'push'")
    assert failures == 1


@pytest.mark.attack("a notice for a browser is sent into our own network")
def test_an_address_in_our_own_network_is_never_reached(post):
    post.give("wang", "inside")
    post.phones.browsers["li"] = [new_browser("http://127.0.0.1/plain")]
    post.replica = post.another_replica(networks="")
    post.tell("wang")
    post.tell("li")
    post.send_due()
    assert sorted(post.pushes()) == [("failed", "refused address-refused"), ("failed", "refused url-refused")]
    assert post.service.requests == []


def test_push_that_was_switched_off_is_no_failure(post):
    post.give("wang", "phone")
    post.tell("wang")
    contents = {NEWS: News(post.phones, "https://hall.example")}
    post.send(post.sender({"mail": [post.mail.provider()], "push": []}, contents))
    assert post.pushes() == []


def _rows(post: Post) -> Any:
    with post.database.transaction() as session:
        return session.execute(store.deliveries.select()).all()


def _column(post: Post, query: str) -> list[Any]:
    with post.database.transaction() as session:
        return list(session.execute(text(query)).scalars())
