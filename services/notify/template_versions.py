"""Versions message templates, so that the inbox shows a message as people got it, even if a later release or an
operator changes the template.

Each template is stored once, and a message in the inbox names its version. The version is a content hash. Each process
stores the templates that come with its release, so nothing else has to be done when one of them changes.
"""

from __future__ import annotations

import hashlib
import json
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from functools import cache
from typing import Any, Final

from sqlalchemy import text

from chassis.db.database import Session
from onehall.contracts import security
from services.notify.account_rendering import render_security
from services.notify.locales import LOCALES
from services.notify.rendering import events, shipped

LocalizedText = Mapping[str, Mapping[str, str]]
"""The subject and the body of a message in each language."""

BEFORE: Final = "before"
"""The version of messages that do not name the version of their text."""

_OTHER: Final = "other"
"""The name of the general text about a security change. It is used for changes without a text of their own."""


@dataclass(frozen=True, slots=True)
class TemplateVersion:
    version: str
    said: LocalizedText
    """The template's texts."""


_SAVE = text(
    """
    INSERT INTO wordings (about, version, texts)
    SELECT about, version, CAST(said AS jsonb)
    FROM unnest(CAST(:about AS text[]), CAST(:versions AS text[]), CAST(:said AS text[]))
        AS shipped (about, version, said)
    ORDER BY about, version ON CONFLICT DO NOTHING
    """
)
_FIND = text(
    """
    SELECT requested.about, requested.version, requested.own, COALESCE(written.texts, kept.texts) AS said
    FROM unnest(CAST(:about AS text[]), CAST(:versions AS text[]), CAST(:own AS int[]))
        AS requested (about, version, own)
    LEFT JOIN message_texts AS written ON written.event = requested.about AND written.version = requested.own
    LEFT JOIN wordings AS kept ON kept.about = requested.about AND kept.version = requested.version
    """
)


def template_key(event: str, change: str | None = None) -> str:
    """Return the key under which the text of a message is stored. This is the type of the event, or the kind of change
    for security notices, because all of these have the same event type."""
    if change is None:
        return event
    return f"security {change if change in security.CHANGES else _OTHER}"


@cache
def in_use() -> Mapping[str, TemplateVersion]:
    """Return the texts that come with this release, each with its version."""
    localized: dict[str, LocalizedText] = {
        event: {locale: shipped(event, locale) for locale in LOCALES} for event in events()
    }
    for change in (*security.CHANGES, _OTHER):
        texts = {locale: render_security(locale, change) for locale in LOCALES}
        localized[template_key("", change)] = {
            locale: {"subject": each.subject, "body": each.body} for locale, each in texts.items()
        }
    return {subject: TemplateVersion(version_of(texts), texts) for subject, texts in localized.items()}


def version_in_use(event: str, change: str | None = None) -> str | None:
    """Return the version of the text that comes with this release, or None if there is no text about the event."""
    template = in_use().get(template_key(event, change))
    return template.version if template else None


def save_shipped(session: Session) -> None:
    """Store the texts that come with this release, so that the inbox can still show them after they have changed."""
    known = in_use()
    values = {
        "about": list(known),
        "versions": [template.version for template in known.values()],
        "said": [_serialize(template.said) for template in known.values()],
    }
    session.execute(_SAVE, values)


def find(session: Session, messages: Sequence[Any]) -> list[LocalizedText | None]:
    """Return the text of each message as its recipient got it, or None if there is none. The database is read only for
    texts that did not come with this release."""
    keys = [(template_key(row.event, row.change), row.wording or BEFORE, row.text_version) for row in messages]
    shipped_now = {(subject, template.version, None): template.said for subject, template in in_use().items()}
    found: dict[tuple[str, str, int | None], LocalizedText] = {}
    if older := dict.fromkeys(each for each in keys if each not in shipped_now):
        subjects, versions, own = zip(*older, strict=True)
        values = {"about": list(subjects), "versions": list(versions), "own": list(own)}
        found = {(row.about, row.version, row.own): row.said for row in session.execute(_FIND, values) if row.said}
    # a template is missing only if the process of its release could never store it
    today = {subject: template.said for subject, template in in_use().items()}
    return [shipped_now.get(each) or found.get(each) or today.get(each[0]) for each in keys]


def version_of(localized: LocalizedText) -> str:
    return hashlib.sha256(_serialize(localized).encode()).hexdigest()[:12]


def _serialize(localized: LocalizedText) -> str:
    return json.dumps(localized, ensure_ascii=False, sort_keys=True)
