"""The table `offers`. A row's state follows from its case, so no action on a case has to remember the row."""
# ruff: noqa: S608 - the names are our own

from __future__ import annotations

import json
import uuid
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import asdict
from typing import Any, Final

from sqlalchemy import Row, TextClause, text

from chassis.db.database import Database, Session
from chassis.domain.responses.offers import BATCH_SIZE, MatchedRow
from services.cases.catalogue.cooperative_yield import sliced
from services.cases.core.encryption import Ciphers
from services.cases.core.offers.domain import UNPROVED, Entitlement, Offer
from services.cases.core.transaction import Transaction
from services.cases.rules.case_number import filing_day
from services.cases.rules.workflow.states import OPEN

_IS_CANCELLED: Final = "(o.cancelled_by IS NOT NULL OR l.status = 'cancelled')"
_APPROVAL: Final = "SELECT FROM results r WHERE r.number = c.number AND r.decision = 'approved'"
# The function is too slow for each row of a list, so the few cases with a revoked result are picked first.
_IS_REVOKED: Final = """(
    EXISTS (SELECT FROM results r WHERE r.number = c.number AND r.status = 'revoked')
    AND (result_state_of_case(c.number) IN ('revoked', 'cancelled')) IS TRUE
)"""
# What was once approved may have been paid. A refusal of somebody else frees the row for the one who is listed.
_STATE: Final = f"""
    CASE WHEN c.status IN {OPEN} THEN 'with-officer'
        WHEN (c.decision = 'approved') IS TRUE AND NOT {_IS_REVOKED} THEN 'granted'
        WHEN c.number IS NOT NULL AND EXISTS ({_APPROVAL} OFFSET 0) THEN 'revoked'
        WHEN c.decision = 'refused' AND c.applicant = o.account THEN 'refused'
        WHEN {_IS_CANCELLED} THEN 'cancelled'
        ELSE 'open' END
"""
# Anybody can type a number, so a case without proof keeps the row from nobody until it is approved.
_IS_AVAILABLE: Final = f"""
    CASE WHEN c.status IN {OPEN} AND '{UNPROVED}' = ANY (string_to_array(c.referral_reasons, ' '))
        THEN NOT {_IS_CANCELLED} AND NOT EXISTS ({_APPROVAL} OFFSET 0)
        ELSE {_STATE} = 'open' END
"""
_FROM: Final = "offers o JOIN offer_lists l ON l.id = o.list LEFT JOIN cases c ON c.number = o.number"
_IS_RUNNING: Final = "l.status = 'approved' AND l.last_day >= :today"
_SELECT: Final = f"""
    SELECT CAST(o.id AS text), o.line, o.account, o.number, {_STATE}, {_IS_CANCELLED}, {_IS_AVAILABLE}, l.item,
        l.item_version, l.title, l.last_day, CAST(l.id AS text), l.approved_by, l.approved_at, o.ticked_cases,
        o.has_other_name, o.content
    FROM {_FROM}
"""
_OLDEST_FIRST: Final = "ORDER BY l.last_day, l.approved_at, o.id"
RUNNING_LIST: Final = f"SELECT l.id FROM offer_lists l WHERE {_IS_RUNNING} LIMIT 1"

_BY_KEYS: Final = text(f"{_SELECT} WHERE o.key_hash = ANY (:hashes) AND {_IS_RUNNING} {_OLDEST_FIRST}")
_LOCK_KEYS: Final = text(
    "SELECT FROM offers o JOIN offer_lists l ON l.id = o.list"
    " WHERE o.key_hash = ANY (:hashes) AND l.item = :item ORDER BY o.id FOR UPDATE OF o"
)
_LOCK_LINE: Final = text("SELECT FROM offers WHERE list = :list AND line = :line FOR UPDATE")
_BY_ACCOUNT: Final = text(f"{_SELECT} WHERE o.account = :account AND l.approved_at IS NOT NULL {_OLDEST_FIRST}")
_BY_CASE: Final = text(f"{_SELECT} WHERE o.number = :number")
_LOCK_BY_CASE: Final = text(f"{_SELECT} WHERE o.number = :number FOR UPDATE OF o")
_PAGE: Final = text(f"{_SELECT} WHERE o.list = :list AND o.line >= :line ORDER BY o.line, o.id LIMIT :limit")
_BY_LINES: Final = text(f"{_SELECT} WHERE o.list = :list AND o.line = ANY (:lines) ORDER BY o.line, o.id")
_COUNTS: Final = text(
    f"SELECT {_STATE} AS state, count(*) AS rows, count(o.account) AS accounts FROM {_FROM}"
    " WHERE o.list = :list GROUP BY 1"
)
_IS_OTHER_LIST: Final = (
    "l.id <> :list AND l.item = ANY (:items) AND l.status IN ('in-review', 'approved') AND l.last_day >= :today"
)
_OVERLAPS: Final = text(
    f"""
    SELECT l.id, l.title, array_agg(own.line) AS lines FROM {_FROM} JOIN offers own ON own.key_hash = o.key_hash
    WHERE own.list = :list AND own.cancelled_by IS NULL AND {_IS_OTHER_LIST} AND {_STATE} IN ('open', 'with-officer')
    GROUP BY l.id ORDER BY l.uploaded_at DESC, l.id
    """
)
_HAS_OTHER_KEY: Final = text(
    "SELECT FROM offers o JOIN offer_lists l ON l.id = o.list WHERE l.item = ANY (:items) AND o.key_id <> :key LIMIT 1"
)
_LINES: Final = text(
    "SELECT line FROM offers WHERE list = :list AND cancelled_by IS NULL"
    " AND (key_hash = ANY (CAST(:hashes AS text[])) OR account = ANY (CAST(:accounts AS text[])))"
)
_COUNT: Final = text("SELECT count(*) FROM offers WHERE list = :list")
_INSERT: Final = text(
    """
    INSERT INTO offers (id, list, line, key_hash, key_id, content, account, has_other_name)
    SELECT new.id, :list, new.line, new.key_hash, :key, decode(new.content, 'hex'),
        coalesce(new.account, (SELECT account FROM companies WHERE credit_code = new.credit_code LIMIT 1)),
        new.has_other_name IS TRUE
    FROM jsonb_to_recordset(CAST(:rows AS jsonb)) AS new (
        id uuid, line integer, key_hash text, content text, account text, credit_code text, has_other_name boolean
    )
    ON CONFLICT (list, line) DO NOTHING RETURNING line
    """
)
# a row that is being confirmed needs no task
_BIND: Final = text(
    "UPDATE offers SET account = :account"
    " WHERE id IN (SELECT id FROM offers WHERE id = ANY (CAST(:ids AS uuid[])) FOR UPDATE SKIP LOCKED)"
)
_CLAIM: Final = text("UPDATE offers SET number = :number, account = coalesce(:account, account) WHERE id = :id")
_RELEASE: Final = text(f"UPDATE offers c SET number = NULL WHERE number = :number AND NOT EXISTS ({_APPROVAL})")
_TICK: Final = text(
    "UPDATE offers SET ticked_cases = ticked.cases"
    " FROM jsonb_to_recordset(CAST(:rows AS jsonb)) AS ticked (line integer, cases text[])"
    " WHERE offers.list = :list AND offers.line = ticked.line"
)
_CANCEL: Final = text("UPDATE offers SET cancelled_by = :officer WHERE id = :id")
_MOVE: Final = text("UPDATE offers SET account = :account WHERE account = :previous")
_DELETE_UNUSED: Final = text(
    "DELETE FROM offers WHERE id IN"
    f" (SELECT o.id FROM {_FROM} WHERE o.list = :list AND {_STATE} IN ('open', 'cancelled'))"
)
_TO_REHASH: Final = text(
    "SELECT CAST(id AS text) AS offer, content FROM offers WHERE key_id <> :key AND id > :after"
    " ORDER BY id LIMIT :limit"
)
_REHASH: Final = text("UPDATE offers SET key_hash = :hash, key_id = :key WHERE id = :id")


def select_waiting(accounts: str) -> str:
    """Return the query for the to-dos of `accounts`, which is an SQL expression. It needs `:today`."""
    return f"""
        SELECT o.account, l.item, min(l.last_day) AS last_day FROM {_FROM}
        WHERE o.account = {accounts} AND {_IS_RUNNING} AND {_IS_AVAILABLE} GROUP BY o.account, l.item
    """


def find_running(tx: Transaction, keys: Iterable[str]) -> list[Offer]:
    """Return the rows of approved lists whose last day has not passed, in the order in which they are used."""
    return _read(tx, _BY_KEYS, hashes=_hash_all(tx, keys), today=filing_day(tx.now))


def lock_running(tx: Transaction, item: str, keys: Collection[str]) -> list[Offer]:
    """The rows are read by a second statement, which sees the case of whoever held the lock before."""
    tx.session.execute(_LOCK_KEYS, {"hashes": _hash_all(tx, keys), "item": item})
    return [offer for offer in find_running(tx, keys) if offer.item == item]


def lock_line(tx: Transaction, list_id: str, line: int) -> Offer | None:
    if not tx.session.execute(_LOCK_LINE, {"list": list_id, "line": line}).rowcount:
        return None
    return load_page(tx, list_id, line, 1)[0]


def list_for_account(tx: Transaction, account: str) -> list[Offer]:
    return _read(tx, _BY_ACCOUNT, account=account)


def load_for_case(tx: Transaction, number: str) -> Offer | None:
    return next(iter(_read(tx, _BY_CASE, number=number)), None)


def lock_for_case(tx: Transaction, number: str) -> Offer | None:
    return next(iter(_read(tx, _LOCK_BY_CASE, number=number)), None)


def load_page(tx: Transaction, list_id: str, first_line: int, limit: int) -> list[Offer]:
    return _read(tx, _PAGE, list=list_id, line=first_line, limit=limit)


def load_lines(tx: Transaction, list_id: str, lines: Sequence[int]) -> list[Offer]:
    return _read(tx, _BY_LINES, list=list_id, lines=list(lines))


def count_rows(session: Session, list_id: str) -> int:
    return int(session.execute(_COUNT, {"list": list_id}).scalar_one())


def count_by_state(session: Session, list_id: str) -> Sequence[Row[Any]]:
    return session.execute(_COUNTS, {"list": list_id}).all()


def list_overlaps(tx: Transaction, list_id: str, items: Collection[str]) -> Sequence[Row[Any]] | None:
    """Return the other lists of these items that can still grant somebody on this one, with this one's `lines`. None
    means that hashes differ by key."""
    values = {"list": list_id, "items": list(items), "key": tx.ciphers.answers.id, "today": filing_day(tx.now)}
    if tx.session.execute(_HAS_OTHER_KEY, values).rowcount:
        return None
    return tx.session.execute(_OVERLAPS, values).all()


def find_lines(tx: Transaction, list_id: str, keys: Iterable[str], accounts: Sequence[str] = ()) -> set[int]:
    values = {"list": list_id, "hashes": _hash_all(tx, keys), "accounts": list(accounts)}
    return set(tx.session.execute(_LINES, values).scalars())


def insert(
    tx: Transaction, list_id: str, entitlements: Mapping[int, Entitlement], matched: Mapping[int, MatchedRow]
) -> list[int]:
    """Both mappings are by line. Return the lines that were new."""
    rows = []
    for line, entitlement in sliced(entitlements.items()):
        offer_id = str(uuid.uuid4())
        plaintext = json.dumps(asdict(entitlement), ensure_ascii=False).encode()
        row: dict[str, Any] = {"id": offer_id, "line": line, "key_hash": tx.ciphers.answers.hash(entitlement.key)}
        row["content"] = tx.ciphers.offers.encrypt(plaintext, offer_id.encode()).hex()
        if entitlement.is_company:
            row["credit_code"] = entitlement.number
        else:
            row["account"] = matched[line].get("account")
            row["has_other_name"] = matched[line].get("has_other_name")
        rows.append(row)
    values = {"list": list_id, "key": tx.ciphers.answers.id, "rows": json.dumps(rows)}
    return list(tx.session.execute(_INSERT, values).scalars())


def bind(session: Session, ids: Sequence[str], account: str | None) -> None:
    if ids:
        session.execute(_BIND, {"ids": list(ids), "account": account})


def claim(session: Session, offer_id: str, number: str, account: str | None) -> None:
    session.execute(_CLAIM, {"id": offer_id, "number": number, "account": account})


def release(session: Session, number: str) -> None:
    """Free the row of a case, unless it was approved before and may have been paid."""
    session.execute(_RELEASE, {"number": number})


def save_ticked(session: Session, list_id: str, cases_by_line: Mapping[int, Sequence[str]]) -> None:
    rows = [{"line": line, "cases": cases} for line, cases in cases_by_line.items()]
    session.execute(_TICK, {"list": list_id, "rows": json.dumps(rows)})


def cancel(session: Session, offer_id: str, officer: str) -> None:
    session.execute(_CANCEL, {"id": offer_id, "officer": officer})


def move(session: Session, previous: str, account: str | None) -> None:
    session.execute(_MOVE, {"previous": previous, "account": account})


def delete_unused(session: Session, list_id: str) -> None:
    session.execute(_DELETE_UNUSED, {"list": list_id})


def rehash(database: Database, ciphers: Ciphers) -> int:
    """Hash the rows with the current key, and return how many needed it."""
    key = ciphers.answers.id
    after = str(uuid.UUID(int=0))
    count = 0
    while True:
        with database.transaction() as session:
            rows = session.execute(_TO_REHASH, {"key": key, "after": after, "limit": BATCH_SIZE}).all()
            for row in rows:
                entitlement = _decrypt(ciphers, row.offer, row.content)
                if entitlement.number:
                    hashed = ciphers.answers.hash(entitlement.key)
                    count += session.execute(_REHASH, {"id": row.offer, "hash": hashed, "key": key}).rowcount
        if not rows:
            return count
        after = rows[-1].offer


def _hash_all(tx: Transaction, keys: Iterable[str]) -> list[str]:
    return [hashed for key in keys for hashed in tx.ciphers.answers.hashes(key)]


def _read(tx: Transaction, statement: TextClause, **values: Any) -> list[Offer]:
    offers = []
    for *columns, content in sliced(tx.session.execute(statement, values)):
        columns.append(_decrypt(tx.ciphers, columns[0], content))
        offers.append(Offer(*columns))
    return offers


def _decrypt(ciphers: Ciphers, offer_id: str, content: bytes) -> Entitlement:
    plaintext = ciphers.offers.decrypt_or_none(bytes(content), offer_id.encode())
    return Entitlement(**json.loads(plaintext or "{}"))
