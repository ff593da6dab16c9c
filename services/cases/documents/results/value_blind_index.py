"""A blind index of the texts in the results of an account that has many. It only rules results out, so a result with
missing or outdated hashes is still decrypted and compared.

Results have the same `shape` if their holder, item version and filled fields are the same. One sample of each shape
tells a search which texts it compares. The shape salts the hashes, so equal texts of two accounts do not show.
"""
# ruff: noqa: S608 - the names are our own

from __future__ import annotations

import json
from collections.abc import Callable, Collection, Iterable, Mapping
from typing import Any, Final

from sqlalchemy import text

from chassis.db.database import Session
from chassis.db.prepared_statements import Prepared
from chassis.util.chinese_scripts import to_simplified
from services.cases.core.transaction import Transaction
from services.cases.documents.results import outlines
from services.cases.documents.results.outlines import Outline
from services.cases.rules.evidence_comparison import list_text_keys

MIN_RESULTS: Final = 100
"""An account with fewer results is not indexed, because decrypting them all is fast enough."""
BATCH_SIZE: Final = 500

_VERSION: Final = 2
"""Raise it when `list_text_keys` changes."""

# two ranges of the index, so that an account whose results are all indexed costs no scan
_LOCK_OUTDATED: Final = Prepared(
    "outdated_value_hashes",
    f"""
    SELECT {outlines.COLUMNS} FROM results r WHERE id = ANY (ARRAY(
        (SELECT id FROM results WHERE holder = :holder AND shape < :prefix ORDER BY shape, id LIMIT {BATCH_SIZE})
        UNION ALL
        (SELECT id FROM results WHERE holder = :holder AND shape > :prefix || '~' ORDER BY shape, id LIMIT {BATCH_SIZE})
    )) FOR NO KEY UPDATE SKIP LOCKED
    """,
)
_SAVE: Final = text(
    """
    UPDATE results SET shape = new.shape, value_hashes = new.hashes
    FROM jsonb_to_recordset(CAST(:rows AS jsonb)) AS new (id uuid, shape text, hashes text[])
    WHERE results.id = ANY (CAST(:ids AS uuid[])) AND results.id = new.id
    """
)
_CLEAR: Final = text("UPDATE results SET shape = '', value_hashes = NULL WHERE id = CAST(:id AS uuid) AND shape <> ''")
# a loose index scan, with one lookup for each shape
_SHAPES: Final = """
    WITH RECURSIVE shapes (holder, shape, id) AS (
        SELECT account, first.* FROM unnest(CAST(:accounts AS text[])) AS account, LATERAL (
            SELECT shape, id FROM results WHERE holder = account ORDER BY shape, id LIMIT 1
        ) AS first
        UNION ALL SELECT shapes.holder, next.* FROM shapes, LATERAL (
            SELECT shape, id FROM results WHERE holder = shapes.holder AND shape > shapes.shape
            ORDER BY shape, id LIMIT 1
        ) AS next
    )
"""
_SAMPLES: Final = Prepared(
    "result_samples",
    f"{_SHAPES} SELECT {outlines.COLUMNS} FROM results r WHERE id = ANY (ARRAY(SELECT id FROM shapes))",
)
# It lists the shapes again, because another decision may have indexed results since the samples were read.
_FIND: Final = Prepared(
    "results_by_values",
    f"""
    {_SHAPES} SELECT number FROM shapes, LATERAL (
        SELECT number FROM results WHERE holder = shapes.holder AND shape = shapes.shape OFFSET 0
    ) AS unfiltered WHERE shape <> ALL (CAST(:filtered AS text[]))
    UNION ALL SELECT number FROM unnest(CAST(:hashes AS text[])) AS hashes, LATERAL (
        SELECT number FROM results WHERE value_hashes @> string_to_array(hashes, ' ') OFFSET 0
    ) AS matching
    """,
)


def update(tx: Transaction, holder: str) -> int:
    """Index the next batch of an account's results that have no current hashes. Return its size."""
    outdated = _LOCK_OUTDATED.execute(tx.session, {"holder": holder, "prefix": _make_prefix(tx, holder)})
    rows = []
    for outline in outlines.decrypt(tx, outdated.all()):
        form = outlines.read_form(tx, outline)
        shape = _make_shape(tx, outline, form)
        texts = [value for value in (*outline.fields.values(), *form.values()) if isinstance(value, str)]
        keys = {key for value in texts for key in list_text_keys(value, to_simplified)}
        rows.append({"id": outline.id, "shape": shape, "hashes": _hash(tx, shape, keys)})
    if rows:
        tx.session.execute(_SAVE, {"rows": json.dumps(rows), "ids": [row["id"] for row in rows]})
    return len(rows)


def clear(session: Session, result_id: str) -> None:
    session.execute(_CLEAR, {"id": result_id})


def list_samples(tx: Transaction, accounts: Collection[str]) -> list[Outline]:
    """Return one of the accounts' results for each shape."""
    return list(outlines.decrypt(tx, _SAMPLES.execute(tx.session, {"accounts": list(accounts)}).all()))


def find_cases(
    tx: Transaction,
    samples: Collection[Outline],
    is_in_scope: Callable[[Outline], bool],
    list_texts: Callable[[Outline], list[str]],
) -> set[str]:
    """Return at least those cases of the samples' accounts whose result is in scope and has all the texts.

    Both functions get a sample, and must return what holds for every result of its shape.
    """
    filtered, hashes = [], []
    for sample in samples:
        if sample.shape != _make_shape(tx, sample, outlines.read_form(tx, sample)):
            continue
        if not is_in_scope(sample):
            filtered.append(sample.shape)
        elif keys := _list_required_keys(list_texts(sample)):
            filtered.append(sample.shape)
            hashes.append(" ".join(_hash(tx, sample.shape, keys)))
    values = {"accounts": list({sample.holder for sample in samples}), "filtered": filtered, "hashes": hashes}
    return set(_FIND.execute(tx.session, values).scalars())


def _list_required_keys(texts: Iterable[str]) -> set[str]:
    """A text with several keys rules nothing out, because a match needs only one of them."""
    required: set[str] = set()
    for value in texts:
        keys = list_text_keys(value, to_simplified)
        if len(keys) == 1:
            required |= keys
    return required


def _make_prefix(tx: Transaction, holder: str) -> str:
    """It changes with the key, and when the account is merged into another."""
    return tx.ciphers.answers.hash(f"result values\0{_VERSION}\0{holder}")[:8]


def _make_shape(tx: Transaction, outline: Outline, form: Mapping[str, Any]) -> str:
    filled = [{name: isinstance(value, str) for name, value in values.items()} for values in (outline.fields, form)]
    shape = [outline.holder, outline.item, outline.item_version, outline.paper, outline.schemas, filled]
    return _make_prefix(tx, outline.holder) + tx.ciphers.answers.hash(json.dumps(shape, sort_keys=True))


def _hash(tx: Transaction, shape: str, keys: Iterable[str]) -> list[str]:
    return sorted(tx.ciphers.answers.hash(f"{shape}\0{key}") for key in keys)
