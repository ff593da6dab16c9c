"""The use cases of standard texts: adding, changing and removing them, with optimistic locking."""

from __future__ import annotations

import uuid
from collections.abc import Mapping
from typing import Any

from chassis.domain.responses.casework import StandardText
from onehall.contracts.errors import InvalidInput, NotFound, TextChanged, VersionNeeded
from services.cases.casework.standard_texts import domain, store
from services.cases.casework.standard_texts.content import Content, read
from services.cases.casework.standard_texts.queries import get_text
from services.cases.core import draft_access
from services.cases.core.transaction import Transaction
from services.cases.rules import validation
from services.cases.rules.workflow.permissions import ANY_VERSION, Versions


def add_text(tx: Transaction, text_id: str, fields: Mapping[str, Any]) -> StandardText:
    """Add a text. The caller creates its id, so that a form that is sent twice adds only one text."""
    department = domain.require_writer(tx.actor)
    content = read(fields, tx.catalogue, department)
    known = _require_id(text_id)
    has_room = store.has_room(tx.session, department)
    stored = store.lock(tx.session, department, known)
    if stored is not None and _content_of(stored) != content:
        raise TextChanged("standard-text", known, stored.revision)
    if stored is None and not has_room:
        raise InvalidInput([validation.field_error("/texts", "standardTexts", store.MAX_TEXTS)])
    if stored is None and not store.add(tx.session, known, department, content, tx.actor.subject, tx.now):
        # another department has this id
        raise NotFound("standard-text", known)
    return get_text(tx, known)


def change_text(tx: Transaction, text_id: str, versions: Versions, fields: Mapping[str, Any]) -> StandardText:
    """Change a text. `versions` are the revisions that the caller has read, as in `If-Match` (RFC 9110, 13.1.1).

    Raise `TextChanged` if somebody else has changed it since, unless the saved text equals the new one already.
    """
    department = domain.require_writer(tx.actor)
    stored = _lock(tx, department, text_id)
    content = read(fields, tx.catalogue, department)
    if _content_of(stored) != content:
        _require_version(stored, versions, "change")
        store.change(tx.session, stored.id, content, tx.actor.subject, tx.now)
    return get_text(tx, stored.id)


def remove_text(tx: Transaction, text_id: str, versions: Versions) -> None:
    """Remove a text. Cases whose history contains it do not change."""
    stored = _lock(tx, domain.require_writer(tx.actor), text_id)
    _require_version(stored, versions, "remove")
    store.remove(tx.session, stored.id)


def copy_texts(tx: Transaction, original: str, copy: str) -> None:
    """Give the copy of a service the original's texts. They are listed once the copy is published."""
    department = str(tx.actor.department)
    rows = store.list_of_item(tx.session, department, original)
    if rows and not store.has_room(tx.session, department, len(rows)):
        raise InvalidInput([validation.field_error("/name", "standardTexts", store.MAX_TEXTS)])
    for row in rows:
        content = Content(row.texts, copy, row.used_for)
        store.add(tx.session, str(uuid.uuid4()), department, content, tx.actor.subject, tx.now)


def discard_texts(tx: Transaction, item: str) -> None:
    """Remove the texts of a copy that was never published."""
    store.remove_of_item(tx.session, item)


def _content_of(stored: Any) -> Content:
    return Content(stored.texts, stored.item, stored.used_for)


def _lock(tx: Transaction, department: str, text_id: str) -> Any:
    stored = store.lock(tx.session, department, _require_id(text_id))
    if stored is None:
        raise NotFound("standard-text", text_id)
    return stored


def _require_id(text_id: str) -> str:
    known = draft_access.parse_id(text_id)
    if known is None:
        raise NotFound("standard-text", text_id)
    return known


def _require_version(stored: Any, versions: Versions, action: str) -> None:
    if versions is None:
        raise VersionNeeded(action)
    if versions != ANY_VERSION and stored.revision not in versions:
        raise TextChanged("standard-text", stored.id, stored.revision)
