"""A message that somebody got keeps its text, even if the text for such messages is changed later."""

from __future__ import annotations

import secrets
import uuid
from collections.abc import Iterator, Mapping
from datetime import UTC, datetime
from typing import Any

import pytest

from chassis.db.database import Database
from chassis.migrate import migrate
from cli.local import database as local
from cli.local.platform import Platform
from onehall.contracts.actors import Actor
from services.notify import queries, store, template_versions
from services.notify.domain import INBOX
from services.notify.locales import LOCALES
from tests.released.release_data import restore
from tests.support.checks.sql_counter import counting
from tests.support.notify import custom_texts
from tests.support.repository import ROOT

EVENT = "case.accepted"
OLGA = Actor("olga", "web", roles=("operator",))
RELEASED = ROOT / "tests/released"


class Inbox:
    """The inbox of one person. They can read it in each language."""

    def __init__(self, database: Database, owner: str) -> None:
        self.database = database
        self.owner = owner

    def notify(self, event: str = EVENT) -> None:
        notice = store.Notice(str(uuid.uuid4()), event, self.owner, datetime.now(UTC), "N-1", "elderly-card")
        with self.database.transaction() as session:
            store.add_notification(session, notice, [INBOX])

    def read(self, locale: str = "en") -> list[dict[str, Any]]:
        """Return the messages in the inbox, beginning with the oldest."""
        with self.database.transaction() as session:
            page = queries.list_inbox(session, self.owner, None, 100)
        shown = queries.present_inbox(page, lambda _: {"en": "Elderly card"}, "https://hall.example")["items"]
        return [
            {"event": each["event"], **{part: each[part][locale] for part in ("subject", "body")}} for each in shown
        ][::-1]

    def subjects(self) -> list[str]:
        return [each["subject"] for each in self.read()]


@pytest.fixture
def inbox(notify_database: Database) -> Iterator[Inbox]:
    inbox = Inbox(notify_database, f"wang-{uuid.uuid4()}")
    yield inbox
    with notify_database.transaction() as session:
        custom_texts.publish_text(session, OLGA, EVENT, "", None)
        custom_texts.publish_text(session, OLGA, EVENT, INBOX, None)


def release(monkeypatch: pytest.MonkeyPatch, database: Database, event: str, subject: str) -> None:
    """Let a new release begin, in which the messages about this event have another text."""
    before = template_versions.in_use()
    content = {locale: {"subject": subject, "body": "Please come to the hall."} for locale in LOCALES}
    after: Mapping[str, template_versions.TemplateVersion] = {
        **before,
        event: template_versions.TemplateVersion(template_versions.version_of(content), content),
    }
    monkeypatch.setattr(template_versions, "in_use", lambda: after)
    with database.transaction() as session:
        template_versions.save_shipped(session)


def test_upgrade_does_not_change_existing_messages(inbox: Inbox, monkeypatch: pytest.MonkeyPatch) -> None:
    with inbox.database.transaction() as session:
        template_versions.save_shipped(session)
    inbox.notify()
    (before,) = inbox.read()
    for number in (1, 2):
        release(monkeypatch, inbox.database, EVENT, f"Release {number}")
        inbox.notify()
    assert inbox.subjects() == [before["subject"], "Release 1", "Release 2"]
    assert inbox.read()[0] == before


def test_upgrade_does_not_change_existing_security_notices(inbox: Inbox, monkeypatch: pytest.MonkeyPatch) -> None:
    with inbox.database.transaction() as session:
        template_versions.save_shipped(session)
        notice = store.Notice(str(uuid.uuid4()), "account.security-changed", inbox.owner, datetime.now(UTC))
        store.add_notice(session, notice, "totp-added", "A-1", [])
    before = inbox.read()
    release(monkeypatch, inbox.database, "security totp-added", "Something has changed")
    assert inbox.read() == before


def test_template_edits_affect_only_new_messages(inbox: Inbox) -> None:
    def publish(subject: str, channel: str) -> None:
        content = {locale: {"subject": subject, "body": "{{ number }}"} for locale in LOCALES}
        with inbox.database.transaction() as session:
            version = custom_texts.save_text(session, OLGA, EVENT, channel, content, {})["version"]
            custom_texts.publish_text(session, OLGA, EVENT, channel, version)

    inbox.notify()
    (shipped,) = inbox.subjects()
    publish("For all", "")
    inbox.notify()
    publish("For the inbox", INBOX)
    inbox.notify()
    # a text for mails does not appear in the inbox
    publish("For mails", "mail")
    with inbox.database.transaction() as session:
        custom_texts.publish_text(session, OLGA, EVENT, INBOX, None)
    publish("For all, corrected", "")
    inbox.notify()
    with inbox.database.transaction() as session:
        custom_texts.publish_text(session, OLGA, EVENT, "", None)
        custom_texts.publish_text(session, OLGA, EVENT, "mail", None)
    inbox.notify()
    assert inbox.subjects() == [shipped, "For all", "For the inbox", "For all, corrected", shipped]


def test_an_event_without_wording_leaves_the_others_readable(inbox: Inbox, monkeypatch: pytest.MonkeyPatch) -> None:
    inbox.notify()
    content = {event: wording for event, wording in template_versions.in_use().items() if event != "case.limit-moved"}
    monkeypatch.setattr(template_versions, "in_use", lambda: content)
    inbox.notify("case.limit-moved")
    assert [each["event"] for each in inbox.read()] == [EVENT]


def test_messages_with_current_templates_cost_one_statement(inbox: Inbox) -> None:
    inbox.notify()
    with counting(inbox.database) as statements:
        inbox.read()
    assert len(statements) == 1


@pytest.mark.parametrize(
    ("released", "content"),
    [
        ("0.1", "has been approved, and the case is closed."),
        ("0.2", "what comes next on the page of your application"),
    ],
)
def test_messages_of_released_commits_show_what_they_showed(
    released: str, content: str, servers: Platform, monkeypatch: pytest.MonkeyPatch
) -> None:
    name, password = f"onehall_told_{released.replace('.', '_')}", secrets.token_urlsafe()
    local.provide(servers.ports["database"], servers.secret["database"], {name: password})
    url = f"postgresql://{name}:{password}@127.0.0.1:{servers.ports['database']}/{name}"
    monkeypatch.setenv("ONEHALL_NOTIFY_DATABASE_URL", url)
    restore(url, RELEASED / released / "notify.sql.xz")
    migrate("notify")
    database = Database(url, 1)
    with database.transaction() as session:
        owner = session.exec_driver_sql("SELECT recipient FROM messages WHERE event = 'case.approved'").scalar()
    # the text of this release does not matter
    release(monkeypatch, database, "case.approved", "Today's words")
    inbox = Inbox(database, str(owner))
    approved = [each for each in inbox.read() if each["event"] == "case.approved"]
    assert approved
    for message in approved:
        assert content in message["body"]
        assert message["subject"].startswith("Your application has been approved")
    inbox.notify("case.approved")
    assert inbox.subjects()[-1] == "Today's words"
    database.dispose()
