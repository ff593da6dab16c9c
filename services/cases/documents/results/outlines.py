"""Searches thousands of one holder's results. Only those that an outline does not rule out are then loaded in full."""
# ruff: noqa: S608 - the names are our own

from __future__ import annotations

import json
from collections.abc import Collection, Iterator, Mapping, Sequence
from datetime import date, datetime
from typing import Any, Final, NamedTuple

from sqlalchemy import TextClause, text

from services.cases.catalogue.cooperative_yield import sliced
from services.cases.core.forms import loader as form_loader
from services.cases.core.transaction import Transaction
from services.cases.documents.results.store import IS_CURRENT

COLUMNS: Final = f"""
    CAST(id AS text), number, holder, item, item_version, paper, status, valid_until, shape,
    (SELECT {form_loader.of_case()} FROM cases WHERE r.form = 'decision' AND cases.number = r.number), content
"""
"""What `decrypt` reads, from `results r`."""
_IS_LISTED: Final = "number = ANY (string_to_array(:numbers, ' '))"
_GRANTED: Final = text(
    f"""
    WITH RECURSIVE own AS (
        SELECT * FROM results WHERE {_IS_LISTED} AND item = ANY (:items)
    ), successors (id) AS (
        SELECT replaced_by FROM own WHERE replaced_by IS NOT NULL
        UNION SELECT (SELECT replaced_by FROM results WHERE id = successors.id) FROM successors
    )
    SELECT {COLUMNS} FROM (
        SELECT * FROM own
        UNION ALL SELECT * FROM results WHERE id = ANY (ARRAY(SELECT id FROM successors EXCEPT SELECT id FROM own))
    ) AS r
    WHERE {IS_CURRENT} ORDER BY issued_at DESC, r.id
    """
)
_CERTIFICATES: Final = "FROM results r WHERE holder = :holder AND paper = :paper AND form = 'certificate'"
_LISTED: Final = text(f"SELECT {COLUMNS} {_CERTIFICATES} AND {_IS_LISTED}")
_EXPIRING: Final = text(
    f"SELECT CAST(id AS text), number {_CERTIFICATES} AND status = 'valid' AND valid_until BETWEEN :first AND :last"
)
_PREDECESSORS: Final = text(
    f"""
    WITH RECURSIVE ended AS MATERIALIZED (
        SELECT id, replaced_by {_CERTIFICATES} AND status <> 'valid'
    ), line (id) AS (
        SELECT unnest(CAST(:ids AS uuid[])) UNION SELECT ended.id FROM ended JOIN line ON replaced_by = line.id
    )
    SELECT CAST(id AS text) FROM line
    """
)


class Outline(NamedTuple):
    id: str
    number: str
    holder: str
    item: str
    item_version: int
    paper: str
    status: str
    valid_until: date | None
    shape: str
    """See `value_blind_index`."""
    application: form_loader.Stored
    """Only a decision has it."""
    fields: Mapping[str, Any]
    """Empty if the content is lost."""
    schemas: Mapping[str, dict[str, Any]]


def iterate_granted(
    tx: Transaction, numbers: Collection[str], items: list[str], day: date, since: datetime
) -> Iterator[Outline]:
    """Yield what `licences.store.list_granted` would return for those of the cases that have one of the items."""
    return _iterate(tx, _GRANTED, numbers, items=items, day=day, since=since)


def iterate_certificates(tx: Transaction, numbers: Collection[str], holder: str, paper: str) -> Iterator[Outline]:
    return _iterate(tx, _LISTED, numbers, holder=holder, paper=paper)


def load_expiring(tx: Transaction, holder: str, paper: str, first: date, last: date) -> dict[str, str]:
    """Return the case numbers of the certificates that end on these days, by their ids."""
    rows = tx.session.execute(_EXPIRING, {"holder": holder, "paper": paper, "first": first, "last": last})
    return {row.id: row.number for row in rows}


def add_predecessors(tx: Transaction, ids: list[str], holder: str, paper: str) -> list[str]:
    """Return these certificates, and those that they have replaced directly or through others."""
    return list(tx.session.execute(_PREDECESSORS, {"ids": ids, "holder": holder, "paper": paper}).scalars())


def read_form(tx: Transaction, outline: Outline) -> Mapping[str, Any]:
    """Return a decision's application. An unreadable one is empty, so it differs from no other."""
    if outline.application is None:
        return {}
    return form_loader.read_or_none(tx.ciphers.forms, outline.application) or {}


def decrypt(tx: Transaction, rows: Sequence[Sequence[Any]]) -> Iterator[Outline]:
    cipher = tx.ciphers.results
    for *columns, content in sliced(rows):
        stored = json.loads((cipher.decrypt_or_none(bytes(content), columns[0].encode()) or b"{}").decode())
        yield Outline._make((*columns, stored.get("fields", {}), stored.get("schemas", {})))


def _iterate(tx: Transaction, statement: TextClause, numbers: Collection[str], **values: object) -> Iterator[Outline]:
    if numbers:
        yield from decrypt(tx, tx.session.execute(statement, {"numbers": " ".join(numbers), **values}).all())
