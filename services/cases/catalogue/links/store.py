"""The tables of links and of a city's own document types."""

from __future__ import annotations

import json
from collections.abc import Iterable, Mapping
from dataclasses import asdict
from datetime import datetime
from typing import Final

from sqlalchemy import text

from chassis.db.database import Session
from services.cases.catalogue.additions.model import Additions
from services.cases.catalogue.document_kinds import DocumentType, make_own_type
from services.cases.catalogue.links.model import Link, Links, Part, ResultLink, Target
from services.cases.catalogue.paper_forms.model import CheckedForm

_LOAD: Final = text(
    """
    SELECT (SELECT json_agg(json_build_array(name, item, types, holder, own_in, parts)) FROM document_links) AS links,
        (SELECT json_agg(linked) FROM (
            SELECT item, json_object_agg(situation, effect) AS effects, type, is_unlimited, is_handed_back,
                -- null means that nobody was asked, and the result is printed
                is_printed IS NOT false AS is_printed, record_type, once_per, benefit
            FROM result_links
            GROUP BY item, type, is_unlimited, is_handed_back, result_links.is_printed, record_type, once_per, benefit
        ) AS linked) AS results,
        (SELECT json_agg(json_build_array(code, name, held_by) ORDER BY code) FROM document_types) AS types,
        (SELECT json_agg(json_build_array(item, document, form)) FROM form_links WHERE item = ANY(:items)) AS places,
        (SELECT json_object_agg(id, form) FROM checked_forms WHERE id IN (
            SELECT form FROM form_links WHERE item = ANY(:items)
        )) AS forms,
        (SELECT json_object_agg(item, additions) FROM service_additions WHERE item = ANY(:items)) AS additions
    """
)
_ADD_TYPES: Final = text(
    """
    INSERT INTO document_types (code, name) SELECT key, value FROM jsonb_each(CAST(:names AS jsonb))
    ON CONFLICT DO NOTHING
    """
)
_SAVE_HOLDERS: Final = text(
    "UPDATE document_types SET held_by = value FROM jsonb_each_text(CAST(:holders AS jsonb)) WHERE code = key"
)
_SAVE: Final = text(
    """
    WITH changes AS (
        SELECT * FROM json_to_recordset(CAST(:rows AS json)) AS change(
            name text, item text, types text[], holder text, own_in text[], parts jsonb
        )
    ), taken_back AS (
        DELETE FROM document_links WHERE (name, item) IN (SELECT name, item FROM changes WHERE types IS NULL)
    )
    INSERT INTO document_links (name, item, types, holder, own_in, parts, confirmed_by, confirmed_at)
    SELECT name, item, types, holder, own_in, parts, :author, :at FROM changes WHERE types IS NOT NULL
    ON CONFLICT (name, item) DO UPDATE
    SET types = excluded.types, holder = excluded.holder, own_in = excluded.own_in, parts = excluded.parts,
        confirmed_by = :author, confirmed_at = :at
    """
)
_DELETE_RESULTS: Final = text("DELETE FROM result_links WHERE item = ANY(:items)")
_ADD_RESULTS: Final = text(
    """
    INSERT INTO result_links (
        item, situation, effect, type, is_unlimited, is_handed_back, is_printed, record_type, once_per, benefit,
        confirmed_by, confirmed_at
    )
    SELECT *, :author, :at FROM json_to_recordset(CAST(:rows AS json)) AS link(
        item text, situation text, effect text, type text, is_unlimited boolean, is_handed_back boolean,
        is_printed boolean, record_type text, once_per text, benefit text
    )
    """
)


def load(session: Session, items: Iterable[str] = ()) -> Links:
    """Whoever compiles names the `items`. Only their paper forms and additions are loaded, because these are large."""
    codes = list(items)
    row = session.execute(_LOAD, {"items": codes}).one()
    forms: dict[str, dict[str, CheckedForm]] = {}
    for item, document, form_id in row.places or ():
        forms.setdefault(item, {})[document] = CheckedForm(**row.forms[form_id])
    confirmed = {}
    for name, item, types, holder, own_in, stored_parts in row.links or ():
        parts = tuple(Part(part["name"], tuple(part["types"]), part["holder"]) for part in stored_parts)
        confirmed[Target(name, item)] = Link(tuple(types), holder, tuple(own_in), parts)
    return Links(
        confirmed,
        {code: make_own_type(code, name, held_by) for code, name, held_by in row.types or ()},
        may_announce_collection=True,
        may_limit_to_situations=True,
        forms=forms,
        additions={item: Additions.parse(stored) for item, stored in (row.additions or {}).items()},
        may_add=bool(codes),
        results={
            link["item"]: ResultLink(
                tuple(sorted(link["effects"].items())),
                link["type"],
                link["is_unlimited"],
                link["is_handed_back"],
                link["is_printed"],
                link["record_type"],
                link["once_per"],
                link["benefit"],
            )
            for link in row.results or ()
        },
    )


def add_types(session: Session, types: Iterable[DocumentType]) -> None:
    """A type is never renamed or removed, because published versions of items repeat it in their `papers`."""
    session.execute(_ADD_TYPES, {"names": json.dumps({new.code: new.name for new in types})})


def save_holders(session: Session, holders: Mapping[str, str]) -> None:
    """Say who holds the city's own types, by their codes."""
    if holders:
        session.execute(_SAVE_HOLDERS, {"holders": json.dumps(holders)})


def save(session: Session, changes: Mapping[Target, Link | None], author: str, at: datetime) -> None:
    """`None` takes a link back."""
    rows = []
    for target, link in changes.items():
        row = target._asdict()
        if link:
            row |= asdict(link)
        rows.append(row)
    session.execute(_SAVE, {"rows": json.dumps(rows), "author": author, "at": at})


def save_results(session: Session, changes: Mapping[str, ResultLink | None], author: str, at: datetime) -> None:
    """`None` takes an item's link back."""
    rows = []
    for item, link in changes.items():
        if link:
            rows += [
                asdict(link) | {"item": item, "situation": code, "effect": effect} for code, effect in link.effects
            ]
    session.execute(_DELETE_RESULTS, {"items": list(changes)})
    session.execute(_ADD_RESULTS, {"rows": json.dumps(rows), "author": author, "at": at})
