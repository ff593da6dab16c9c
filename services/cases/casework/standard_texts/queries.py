"""Queries about standard texts: those of a department, and those that fit a case."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Any

from chassis.domain.responses.casework import OfferedText, StandardText, StandardTextList
from chassis.util.timestamps import time_view
from onehall.contracts import typed
from onehall.contracts.errors import NotFound
from services.cases.casework.standard_texts import domain, language_choice, store
from services.cases.core import draft_access
from services.cases.core.transaction import Transaction


def list_texts(tx: Transaction, q: str | None = None, used_for: str | None = None) -> StandardTextList:
    """List the texts of the officer's department: first those for single service items, then those that fit all.

    `used_for` limits the list to texts for this purpose, and `q` to texts that contain each of its words.
    """
    rows = store.list_of_department(tx.session, domain.require_reader(tx.actor))
    # the copy of a service has its texts before it is published
    rows = [row for row in rows if row.item is None or row.item in tx.catalogue]
    words = typed.text(q or "").casefold().split()
    fitting = [view(tx, row) for row in rows if used_for in (None, row.used_for) or row.used_for is None]
    found = [each for each in fitting if all(word in _searchable_text(each) for word in words)]
    found.sort(key=lambda each: (each["item"] is None, each["item"], language_choice.title_for(each["texts"], None)))
    return {"items": found, "next": None, "may_write": domain.may_write(tx.actor)}


def get_text(tx: Transaction, text_id: str) -> StandardText:
    department, known = domain.require_reader(tx.actor), draft_access.parse_id(text_id)
    row = store.find(tx.session, department, known) if known else None
    if row is None:
        raise NotFound("standard-text", text_id)
    return view(tx, row)


def list_for_answer(tx: Transaction, reader: str | None, writer: str | None) -> list[OfferedText]:
    """Return the texts with which an officer can answer a message. Each text is in the language of the message's
    `writer`, followed by the officer's own (`reader`) if that is another one."""
    if not tx.actor.has_role("officer"):
        return []
    rows = store.list_fitting(tx.session, domain.require_reader(tx.actor), None, [domain.ANSWER])
    return localize(rows, reader, writer)


def localize(rows: Iterable[Mapping[str, Any]], reader: str | None, addressee: str | None) -> list[OfferedText]:
    """Return each text in the addressee's language, followed by the reader's. Those of one service item come first."""
    found = [(row["item"] is None, language_choice.title_for(row["texts"], reader), row) for row in rows]
    return [
        {
            "id": row["id"],
            "used_for": row["used_for"],
            "title": title,
            "text": language_choice.text_for(row["texts"], reader, addressee),
        }
        for _, title, row in sorted(found, key=lambda each: each[:2])
    ]


def _searchable_text(text: StandardText) -> str:
    translations = [*text["texts"].values(), text["item_name"] or {}]
    return "\n".join(part for parts in translations for part in parts.values()).casefold()


def view(tx: Transaction, row: Any) -> StandardText:
    return {
        "id": row.id,
        "item": row.item,
        "item_name": tx.catalogue.name_of(row.item) if row.item else None,
        "used_for": row.used_for,
        "texts": row.texts,
        "revision": row.revision,
        "changed_at": time_view(row.changed_at),
        "changed_by": row.changed_by_name,
    }
