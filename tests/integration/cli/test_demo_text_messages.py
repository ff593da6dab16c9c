"""No real provider sends the tour's text messages to a made-up number."""

import uuid

from cli.demo import text_messages
from services.notify.domain import INBOX, MAIL
from services.notify.kinds.topics import ACTION, PROGRESS
from services.notify.preferences import commands as preferences
from services.notify.preferences import store
from services.notify.settings import DEFAULT_ZONE


def test_text_messages_end_although_a_visitor_has_changed_a_topic(notify_database, monkeypatch):
    citizen = str(uuid.uuid4())
    monkeypatch.setattr(text_messages, "database_of", lambda _: notify_database)
    monkeypatch.setattr(text_messages, "find", lambda *_: citizen)
    monkeypatch.setattr(store, "list_offered", lambda _: ["sms"])
    with notify_database.transaction() as session:
        text_messages.enable(session, citizen, "en")
        chosen = {"locale": "en", "channels": [INBOX, MAIL], "topics": {PROGRESS: [INBOX, "sms"]}}
        preferences.save(session, citizen, chosen, DEFAULT_ZONE)

    text_messages.disable()

    with notify_database.transaction() as session:
        topics = preferences.get(session, citizen, DEFAULT_ZONE)["topics"]
    assert (set(topics[ACTION]), topics[PROGRESS]) == ({INBOX, MAIL}, [INBOX])
