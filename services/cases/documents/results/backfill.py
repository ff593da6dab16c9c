"""Reads stored results again: to compare them when a field of their item becomes unique, and to hash them with a new
key. `onehall doctor` lists what an officer has to review. No result is changed."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from itertools import islice
from typing import Final

from sqlalchemy import text

from chassis.db.database import Database
from services.cases.catalogue.cache import VERSIONS
from services.cases.catalogue.in_memory import Catalogue
from services.cases.catalogue.result_fields import UNIQUE, granted_in
from services.cases.core.encryption import Ciphers
from services.cases.core.transaction import Transaction, TransactionFactory
from services.cases.documents.results import domain, number_blind_index, store, uniqueness, value_blind_index
from services.cases.documents.results.domain import Content, Result
from services.cases.documents.results.review_reasons import DOUBLED

BATCH_SIZE: Final = 200
_BATCHES_PER_RUN: Final = 10
_MAX_PARTNERS: Final = 20
"""Thousands of results may have one placeholder as their number, which would make millions of pairs."""

# only one replica at a time, because two would not see each other's numbers
_TRY_LOCK: Final = text("SELECT pg_try_advisory_xact_lock(hashtextextended('review of results', 0))")
_HASHED: Final = text(
    "SELECT CAST(id AS text), number_hashes <> '{}', shape <> '' FROM results WHERE id > CAST(:after AS uuid)"
    " ORDER BY results.id LIMIT :most"
)
_RECORD_DOUBLED: Final = text(
    """
    INSERT INTO results_to_review (result, reason, other, found_at)
    SELECT result, :doubled, other, :now
    FROM unnest(CAST(:results AS uuid[]), CAST(:others AS uuid[])) AS pair (result, other)
    ON CONFLICT DO NOTHING
    """
)
_FORGET_CHECKS: Final = text(
    """
    DELETE FROM unique_checks
    WHERE (item, fields) NOT IN (SELECT * FROM unnest(CAST(:items AS text[]), CAST(:fields AS text[])))
    """
)
_BEGIN_CHECKS: Final = text(
    """
    INSERT INTO unique_checks (item, fields, after)
    SELECT *, '' FROM unnest(CAST(:items AS text[]), CAST(:fields AS text[])) ON CONFLICT DO NOTHING
    """
)
_NEXT_CHECK: Final = text("SELECT item, after FROM unique_checks WHERE after IS NOT NULL ORDER BY item LIMIT 1")
_NEXT_OF_ITEM: Final = text(
    """
    SELECT number, (
        SELECT CAST(id AS text) FROM results
        WHERE results.number = cases.number AND results.status = 'valid' AND results.decision = 'approved'
    ) AS result
    FROM cases WHERE item = :item AND number > :after ORDER BY number LIMIT :most
    """
)
_MOVE_CHECK: Final = text("UPDATE unique_checks SET after = :after WHERE item = :item")


def check_unique(transaction: TransactionFactory, catalogue: Catalogue) -> bool:
    """Compare the next stored results of items whose unique fields have changed. Return whether more are left."""
    unique = {
        item.code: " ".join(sorted(names))
        for item in catalogue.all()
        if (names := [name for name, field in granted_in(item.description).items() if field.get(UNIQUE)])
    }
    marks = {"items": list(unique), "fields": list(unique.values())}
    for _ in range(_BATCHES_PER_RUN):
        with transaction() as tx:
            if not tx.session.execute(_TRY_LOCK).scalar():
                return True
            tx.session.execute(_FORGET_CHECKS, marks)
            tx.session.execute(_BEGIN_CHECKS, marks)
            check = tx.session.execute(_NEXT_CHECK).one_or_none()
            if check is None:
                return False
            rows = tx.session.execute(
                _NEXT_OF_ITEM, {"item": check.item, "after": check.after, "most": BATCH_SIZE}
            ).all()
            found = store.load_by_id(tx.session, tx.ciphers.results, [row.result for row in rows if row.result])
            record_duplicates(replace(tx, read_catalogue=lambda: catalogue), list(found.values()))
            after = rows[-1].number if len(rows) == BATCH_SIZE else None
            tx.session.execute(_MOVE_CHECK, {"item": check.item, "after": after})
    return True


def record_duplicates(tx: Transaction, found: Sequence[tuple[Result, Content]]) -> None:
    if pairs := list(_duplicates(tx, found)):
        results, others = map(list, zip(*pairs, strict=True))
        tx.session.execute(_RECORD_DOUBLED, {"results": results, "others": others, "doubled": DOUBLED, "now": tx.now})


def _duplicates(tx: Transaction, found: Sequence[tuple[Result, Content]]) -> Iterator[tuple[str, str]]:
    """Yield the ids of two valid results with one number, the newer one first."""
    valid = [(result, content) for result, content in found if result.status == domain.VALID]
    unique = {
        result.id: uniqueness.unique_in(tx, tx.item(result.item, result.item_version), content.fields)
        for result, content in valid
    }
    by_key: dict[str, list[tuple[Result, Content]]] = {}
    numbers = [value for fields in unique.values() for value in fields.values()]
    for other in uniqueness.list_candidates(tx, [result for result, _ in valid], numbers):
        if other[0].status == domain.VALID:
            for key in {number_blind_index.key_of(value) for value in other[1].fields.values()}:
                by_key.setdefault(key, []).append(other)
    for result, content in valid:
        for name, value in unique[result.id].items():
            # one pair for each, so that no result is left without a partner when another pair has been corrected
            others = by_key.get(number_blind_index.key_of(value), ())
            compared = (uniqueness.find_duplicate(tx, result, content.fields, name, [other]) for other in others)
            for duplicate in islice(filter(None, compared), _MAX_PARTNERS):
                newer, older = sorted((result, duplicate), key=lambda each: (each.issued_at, each.id), reverse=True)
                yield newer.id, older.id


def rehash(database: Database, catalogue: Catalogue, ciphers: Ciphers) -> int:
    """Recompute the hashes of all results with the current key. Return how many results have any."""
    after, count = "00000000-0000-0000-0000-000000000000", 0
    while True:
        with database.transaction() as session:
            rows = session.execute(_HASHED, {"after": after, "most": BATCH_SIZE}).all()
            if not rows:
                return count
            found = store.load_by_id(session, ciphers.results, [result for result, has_any, _ in rows if has_any])
        # a transaction for each, because one that holds several results could deadlock with a decision
        for result, content in found.values():
            with database.transaction() as session:
                item = VERSIONS.get(session, catalogue, result.item, result.item_version)
                if not content.is_lost:
                    hashes = number_blind_index.hashes_of(item, content.fields, ciphers.answers)
                    number_blind_index.save(session, {result.id: hashes})
        for result_id, _, has_value_hashes in rows:
            if has_value_hashes:
                # the holder's next decisions rebuild them
                with database.transaction() as session:
                    value_blind_index.clear(session, result_id)
        after, count = rows[-1][0], count + len(found)
