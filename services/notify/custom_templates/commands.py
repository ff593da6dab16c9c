"""The use cases for custom message templates ("texts"): operators read, validate, save and publish them."""

from __future__ import annotations

import uuid
from collections.abc import Mapping
from typing import Any, Final

from sqlalchemy import text as statement

from chassis.db.database import Session
from onehall.contracts.actors import Actor
from onehall.contracts.errors import Fault, InvalidInput, NotFound, NotPermitted, TextChanged
from services.notify.channels.sms_segments import split
from services.notify.contact_and_case_client import Contact
from services.notify.custom_templates import store, translations, validation
from services.notify.custom_templates.store import EVERYWHERE, Text
from services.notify.domain import CHANNELS, INBOX, MAIL, SMS
from services.notify.kinds.table import OF_NOBODY, kind_of
from services.notify.locales import LOCALES
from services.notify.preferences.store import list_offered
from services.notify.rendering import CaseState, ItemNames, Topic, events, render_as, shipped

EDITABLE_CHANNELS = (EVERYWHERE, *(name for name, channel in CHANNELS.items() if channel.has_own_texts))
"""The channels for which operators can write texts of their own. `EVERYWHERE` stands for all channels together."""

SHIPPED: Final = 0
"""The version number that stands for the text that came with the release."""

TEST = "test"
"""The kind of a delivery with which an operator tests a text by sending it to themselves."""


_ADD_TEST = statement(
    """
    INSERT INTO deliveries (id, event_id, event, recipient, channel, number, item, text_version)
    VALUES (gen_random_uuid(), CAST(:event_id AS uuid), :event, :recipient, :channel, :number, :item, :version)
    """
)
_ITEM_OF = statement(
    "SELECT item FROM messages WHERE number = :number AND recipient = :subject AND event = 'case.submitted'"
)


def offered() -> list[str]:
    """Return the events whose texts operators may change. An event whose text is never sent, but only shown in a list,
    is left out."""
    return [event for event in events() if event != OF_NOBODY]


def list_texts(session: Session, actor: Actor) -> list[dict[str, Any]]:
    """Return all events whose texts operators may change. For each event, this says which version of the operators'
    text is in use on which channel."""
    _require_operator(actor)
    published = store.list_published(session)
    return [
        {
            "event": event,
            "own": {channel: own.version for channel, own in _in_use(published, event).items()},
        }
        for event in offered()
    ]


def get_text(session: Session, actor: Actor, event: str, channel: str) -> dict[str, Any]:
    """Return what an operator needs to edit the text of a channel: its newest version, the list of its versions, and
    the fields that it may contain.

    `shared` is the version in use for all channels, which a channel without one of its own uses. `overriding` are the
    channels that have one.
    """
    require_editable(actor, event, channel)
    versions = store.list_versions(session, event, channel)
    newest = store.find(session, event, versions[0].version) if versions else None
    published = _in_use(store.list_published(session), event)
    in_use = published.get(channel)
    shared = published.get(EVERYWHERE)
    kind = kind_of(event)
    # operators can still withdraw a text for all channels that was published before this event was sent in a list
    channels = [INBOX, *({EVERYWHERE} & published.keys())] if kind.is_in_work_digest else EDITABLE_CHANNELS
    return {
        "channels": list(channels),
        "texts": newest.texts if newest else _beginning(event, channel, shared),
        "approved": newest.approved if newest else {},
        "fields": list(kind.fields),
        "in_use": in_use.version if in_use else None,
        "shared": _version(shared),
        "overriding": sorted(published.keys() - {EVERYWHERE}),
        "versions": [
            {"version": row.version, "saved_at": row.saved_at.isoformat(), "is_in_use": row.version == _version(in_use)}
            for row in versions
        ],
    }


def _beginning(event: str, channel: str, shared: Text | None) -> Mapping[str, Mapping[str, str]]:
    """Return the texts that a channel without any of its own uses: those for all channels, or else the release's. For a
    text message, the text is only the subject and the link."""
    texts = shared.texts if shared else {locale: shipped(event, locale) for locale in LOCALES}
    if channel != SMS:
        return texts
    return {
        locale: {"subject": source["subject"], "body": source["subject"] + " {{ link }}"}
        for locale, source in texts.items()
    }


def save_text(
    session: Session,
    actor: Actor,
    event: str,
    channel: str,
    texts: object,
    approved: object,
    revision: int,
) -> dict[str, Any]:
    """Save a new version of a text. People get it only after it was published.

    Optimistic locking: `revision` is the newest version that the author has read, or `SHIPPED`. Raise `TextChanged` if
    there is a newer one by now. If that has the same text, nothing happens, because a form may be sent twice.
    """
    require_editable(actor, event, channel)
    _require_own_words(event, channel)
    cleaned = validation.require_texts(event, texts)
    validation.require_readable(event, cleaned)
    approved_templates = _approved(approved)
    store.lock_event(session, event)
    revised = translations.revise(_load_opened(session, event, channel, revision), cleaned)
    written = Text(event, channel, 0, revised.texts, approved_templates)
    languages = {"is_converted": revised.is_converted, "unchanged": revised.unchanged}
    newest = store.find_newest(session, event, channel)
    if (newest.version if newest else SHIPPED) != revision:
        if newest and (newest.texts, newest.approved) == (written.texts, written.approved):
            return {"version": newest.version} | languages
        raise TextChanged("text", event, newest.version if newest else SHIPPED)
    return {"version": store.save(session, written, actor.subject)} | languages


def _load_opened(session: Session, event: str, channel: str, revision: int) -> Mapping[str, Mapping[str, str]]:
    """Return the texts that the form of this revision has shown."""
    if opened := store.find(session, event, revision):
        return opened.texts
    return _beginning(event, channel, store.list_published(session).get((event, EVERYWHERE)))


def publish_text(
    session: Session, actor: Actor, event: str, channel: str, version: int | None, instead_of: int
) -> None:
    """Use this version of a text from now on. If `version` is None, use the text that came with the release again.

    `instead_of` is the version that the operator has seen in use, or `SHIPPED`. Raise `TextChanged` if another one is
    in use by now.
    """
    require_editable(actor, event, channel)
    store.lock_event(session, event)
    in_use = _version(store.list_published(session).get((event, channel)))
    if (in_use or SHIPPED) not in (instead_of, version or SHIPPED):
        raise TextChanged("text", event, in_use or SHIPPED)
    if version is None:
        store.withdraw(session, event, channel)
    elif not store.publish(session, event, channel, version):
        raise NotFound("text", str(version))


def send_test(session: Session, actor: Actor, event: str, channel: str, version: int, number: str | None) -> None:
    """Send a version of a text to the operator as a test. The message is about their own case `number`, or about an
    invented one."""
    require_editable(actor, event, channel)
    if store.find(session, event, version) is None:
        raise NotFound("text", str(version))
    item = item_of(session, actor, number)
    row = {
        "event_id": str(uuid.uuid4()),
        "event": event,
        "recipient": actor.subject,
        "channel": f"{TEST}-{_sent_by(channel)}",
        "number": number if item else None,
        "item": item,
        "version": version,
    }
    session.execute(_ADD_TEST, row)


def find_test_obstacle(session: Session, channel: str, contact: Contact | None) -> str | None:
    """Return why an operator with this `contact` cannot get a test message, or None if they can."""
    sent_by = _sent_by(channel)
    if sent_by == SMS and SMS not in list_offered(session):
        return "no-provider"
    if contact is None or not contact.address_of(CHANNELS[sent_by]):
        return f"no-{sent_by}"
    return None


def _sent_by(channel: str) -> str:
    """Return the channel on which an operator gets a test message. A text for all channels, or for the inbox, is tested
    by mail."""
    return channel if channel != EVERYWHERE and CHANNELS[channel].address else MAIL


def item_of(session: Session, actor: Actor, number: str | None) -> str | None:
    """Return the service item of a case, if the operator has filed this case as a citizen. Return None otherwise,
    because operators may not see the cases of others."""
    return session.execute(_ITEM_OF, {"number": number, "subject": actor.subject}).scalar() if number else None


def preview(
    event: str, channel: str, texts: object, case_state: CaseState | None, names: ItemNames, base_url: str, number: str
) -> dict[str, dict[str, Any]]:
    """Return a text in every language as people would get it. For text messages, also return how many of them the text
    takes. This needs no database."""
    cleaned = validation.require_texts(event, texts)
    validation.require_readable(event, cleaned)
    state = case_state or validation.EXAMPLE
    topic = Topic(event, number, "-", state.department or "-", state, ticket=validation.EXAMPLE_TICKET)
    called = names or validation.EXAMPLE_NAMES
    form = CHANNELS[channel or MAIL].form
    shown = {
        locale: render_as(form, topic, locale, called, base_url, "", cleaned[locale], is_whole=True)
        for locale in LOCALES
    }
    return {
        locale: {
            "subject": text.subject,
            "body": text.body,
            "parts": len(split(text.body)[1]) if channel == SMS else None,
        }
        for locale, text in shown.items()
    }


def _approved(approved: object) -> dict[str, dict[str, str]]:
    """Check and return the templates that providers have approved for a text, as locale -> provider -> template.
    Languages without templates are left out. Raise `InvalidInput`."""
    given = approved if isinstance(approved, Mapping) else {}
    cleaned: dict[str, dict[str, str]] = {}
    for locale in LOCALES:
        named = given.get(locale) or {}
        if not isinstance(named, Mapping) or not all(_is_short(part) for pair in named.items() for part in pair):
            raise InvalidInput([Fault(pointer=f"/approved/{locale}", rule="format", value="provider=template")])
        cleaned |= {locale: dict(named)} if named else {}
    return cleaned


def _is_short(part: object) -> bool:
    return isinstance(part, str) and 0 < len(part) <= 64


def _version(text: Text | None) -> int | None:
    return text.version if text else None


def _in_use(published: Mapping[tuple[str, str], Text], event: str) -> dict[str, Text]:
    """Return the operators' texts about an event that are really used, by channel."""
    own = {channel: text for (name, channel), text in published.items() if name == event}
    if not kind_of(event).is_in_work_digest:
        return own
    return {channel: text for channel, text in own.items() if channel in (EVERYWHERE, INBOX)}


def require_editable(actor: Actor, event: str, channel: str) -> None:
    _require_operator(actor)
    if event not in offered():
        raise NotFound("text", str(event)[:64])
    if channel not in EDITABLE_CHANNELS:
        raise InvalidInput([Fault(pointer="/channel", rule="enum", value=[name for name in EDITABLE_CHANNELS if name])])


def _require_own_words(event: str, channel: str) -> None:
    """Raise `InvalidInput` if a text for this event and channel would never be sent. Events that are listed in a daily
    message have a text of their own only in the inbox."""
    if kind_of(event).is_in_work_digest and channel not in (EVERYWHERE, INBOX):
        raise InvalidInput([Fault(pointer="/channel", rule="enum", value=[INBOX])])


def _require_operator(actor: Actor) -> None:
    if not actor.has_role("operator"):
        raise NotPermitted("edit_texts")
