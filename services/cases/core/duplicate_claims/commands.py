"""Saves keyed hashes of the answers that count only once, with each filing and correction, and backfills them for older
cases."""

from __future__ import annotations

import json
from collections.abc import Collection, Mapping, Sequence
from datetime import timedelta
from functools import lru_cache
from typing import Any, Final

from chassis.db.database import Database
from chassis.util import clock
from services.cases.catalogue.district_selection import with_withdrawn
from services.cases.catalogue.in_memory import Catalogue, ServiceItem
from services.cases.core.duplicate_claims import domain, store
from services.cases.core.encryption import AnswerHashes
from services.cases.core.transaction import Transaction
from services.cases.rules.case_number import filing_day
from services.cases.rules.workflow.case import Case
from services.cases.rules.workflow.states import OPEN

_BATCH_SIZE: Final = 500
_AFTER_ALL: Final = "9" * 19
"""A text that comes after the number of every case, however the database sorts: in most languages signs come before
digits."""


def index_filed(tx: Transaction, case: Case, form: str) -> None:
    """Save the answers of a new case that count only once. This costs nothing if the item names none. `form` is
    JSON."""
    if tx.catalogue.counts_once(case.item):
        _save_hashes(tx, case, json.loads(form))


def index_corrected(tx: Transaction, case: Case, form: dict[str, Any]) -> None:
    """Let the answers of a corrected form count instead of the previous ones."""
    if tx.catalogue.counts_once(case.item):
        _save_hashes(tx, case, form)


def backfill_hashes(
    database: Database,
    catalogue: Catalogue,
    hashes: AnswerHashes,
    keys: Collection[str] | None = None,
    read: dict[str, str] | None = None,
) -> int:
    """Read the answers of cases that have no hashes yet, or not by today's rules. Return how many cases these were.

    Releases up to 0.3 have stored such cases, and there are more after an item was published that names other answers.
    Each transaction reads a few cases, the newest ones first, so that nobody waits for it. `keys` are the ids of the
    keys whose hashes are accepted; the default is all known keys.

    `read` records how far this process has read before. With it, only newer cases and corrected ones are checked, since
    checking a million cases takes seconds.
    """
    read, count = {} if read is None else read, 0
    for item in catalogue.all():
        if item.counts_once:
            good = [_made_by(item, key) for key in keys or hashes.ids]
            rules = " ".join((item.code, *good))
            # a transaction that was open at midnight may still file a case with yesterday's number
            yesterday = f"{filing_day(clock.now()) - timedelta(days=1):%Y%m%d}"
            done, is_all = _backfill_item(database, item, hashes, good, read.get(rules, ""))
            count += done
            if is_all:
                read[rules] = yesterday
    return count


def is_backfill_behind(tx: Transaction, code: str) -> bool:
    """Return whether a case that could have the same answers as one of this item has no hashes yet."""
    shared = _list_shared(tx.catalogue.get(code))
    items = {item for item in with_withdrawn(tx.catalogue, code) if item.counts_once}
    if shared:
        items.update(item for item in tx.catalogue.all() if item.counts_once and shared & _list_shared(item))
    keys = tx.ciphers.answers.ids
    return any(
        store.is_behind(tx.session, item.code, item.department, [_made_by(item, key) for key in keys]) for item in items
    )


def _list_shared(item: ServiceItem) -> set[str]:
    return {rule["shared_as"] for rule in item.description["counts_once"] if "shared_as" in rule}


def _backfill_item(
    database: Database, item: ServiceItem, hashes: AnswerHashes, good: Sequence[str], since: str
) -> tuple[int, bool]:
    """Return how many cases were read, and whether these were all."""
    done, skipped, before = 0, 0, _AFTER_ALL
    while True:
        with database.transaction() as session:
            store.lock_backfill(session)
            batch = store.list_next(session, item.code, good, since=since, before=before, limit=_BATCH_SIZE)
            if not batch:
                return done, not skipped
            before = batch[-1][0]
            unread = [(number, status) for number, status, is_read in batch if not is_read]
            if not unread:
                continue
            # an open case may be corrected at this moment; if somebody is changing it, the next run reads it
            held = store.hold(session, [number for number, status in unread if status in OPEN])
            ready = [number for number, status in unread if status not in OPEN or number in held]
            found = store.load_forms(session, ready)
            read = {number: _hashes_in(item, form, hashes) for number, form in found.items()}
            store.save_all(session, _made_by(item, hashes.id), read)
        done, skipped = done + len(read), skipped + len(unread) - len(read)


def _save_hashes(tx: Transaction, case: Case, form: Mapping[str, Any]) -> None:
    # the published version says which answers count only once, even if the case was filed with an older one
    item, hashes = tx.catalogue.get(case.item), tx.ciphers.answers
    store.save(tx.session, case.number, _made_by(item, hashes.id), _hashes_in(item, form, hashes))


@lru_cache(maxsize=100)
def _made_by(item: ServiceItem, key: str) -> str:
    return f"{key}.{domain.rule_of(item.description)}"


def _hashes_in(item: ServiceItem, form: Mapping[str, Any], hashes: AnswerHashes) -> list[str]:
    return [hashes.hash(each.text) for each in domain.counted_in(item.description, form)]
