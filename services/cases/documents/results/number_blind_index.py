"""Finds results by the numbers that they print. Their content is encrypted, so each has keyed hashes of its numbers (a
blind index).

All granted values are hashed, even if they need not be unique. If an editor later declares a value unique, the older
results already have its hash. An approval takes an advisory lock on its numbers. A unique index would not work: a
renewal may keep a number, a revocation frees it, and older data contains duplicates.
"""

from __future__ import annotations

import json
import re
from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from typing import Any, Final

from sqlalchemy import text

from chassis.db.database import Session
from chassis.domain.question_kinds import get_field_kind
from onehall.contracts import typed
from onehall.contracts.id_numbers import id_number
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.catalogue.result_fields import NUMBER, UNIQUE, granted_in, is_amount, is_free_entry, known_in
from services.cases.core.encryption import AnswerHashes
from services.cases.core.external_references.domain import search_key
from services.cases.core.transaction import Transaction
from services.cases.documents.results import store
from services.cases.documents.results.domain import Content, Result

MAX_FOUND: Final = 200

_MIN_DIGITS: Final = 4
_LABEL: Final = re.compile(
    r"^(?:no|第|[\u4e00-\u9fff]{0,8}?(?:编号|編號|号码|號碼|代码|代碼|单号|單號))(?=[0-9a-z])|(?<=[0-9])[号號]$"
)
_DOCUMENT_NUMBER: Final = re.compile("([0-9]{18})([0-9]{1,4})")

_SAVE: Final = text(
    """
    UPDATE results SET number_hashes = new.hashes
    FROM jsonb_to_recordset(CAST(:rows AS jsonb)) AS new (id uuid, hashes text[])
    WHERE results.id = ANY (CAST(:ids AS uuid[])) AND results.id = new.id
    """
)
# materialized, so that the planner uses the index of the hashes instead of reading all results in the order of cases
_FIND: Final = text(
    """
    WITH found AS MATERIALIZED (
        SELECT number FROM results WHERE number_hashes && CAST(:hashes AS text[]) AND number_hashes <> '{}'
        UNION SELECT number FROM results WHERE number = :number AND serial = :serial
        UNION SELECT number FROM results WHERE code_hash = :code_hash
    )
    SELECT number FROM found ORDER BY number DESC LIMIT :most
    """
)
_SAME: Final = text(
    """
    SELECT paper, item, item_version, string_agg(CAST(id AS text), ' ') AS ids FROM (
        SELECT DISTINCT same.* FROM unnest(CAST(:hashes AS text[])) AS asked (hash), LATERAL (
            SELECT id, paper, item, item_version FROM results
            WHERE number_hashes @> ARRAY[asked.hash] AND number_hashes <> '{}' OFFSET 0
        ) AS same
    ) AS found GROUP BY paper, item, item_version
    """
)


def key_of(value: object) -> str:
    """Return the text by which a number is found: its letters and digits."""
    return search_key(str(value))


def hashes_of(item: ServiceItem, stated: Mapping[str, Any], hashes: AnswerHashes) -> list[str]:
    return sorted({hashes.hash(_hashed(key)) for whole in _keys_in(item, stated) for key in _spellings(whole)})


def _spellings(key: str) -> set[str]:
    """Return a number as it is, without its label, and also without leading zeros. Either side may have these."""
    bare = _LABEL.sub("", key)
    return {key, bare, bare.lstrip("0")} - {""}


def _hashed(key: str) -> str:
    # the prefix keeps these apart from the hashes of answers that count only once, which have the same key
    return f"result number\0{key}"


def _keys_in(item: ServiceItem, stated: Mapping[str, Any]) -> Iterator[str]:
    """Yield every granted value that an item could mark as unique, and the answers that are numbers of something."""
    known, granted = known_in(item.description), granted_in(item.description)
    for name, value in stated.items():
        field = known.get(name)
        if field is None or not is_free_entry(field) or get_field_kind(field).is_decimal or is_amount(field):
            continue
        is_searchable = (name in granted or _is_number(value)) and not _is_personal(field, value)
        if is_searchable or field.get(UNIQUE) or NUMBER in field:
            yield key_of(value)


def _is_number(answer: object) -> bool:
    """Return whether an answer is a number such as that of an invoice, as opposed to a postal address or a quantity."""
    key = key_of(answer)
    return isinstance(answer, str) and sum(map(str.isdecimal, key)) >= max(_MIN_DIGITS, len(key) / 2)


def _is_personal(field: Mapping[str, Any], value: object) -> bool:
    """Return whether this is the number of a person. Only `identity` searches for these: it rate-limits and logs
    that."""
    is_marked = "x-known" in field or "x-document" in field or get_field_kind(field).is_personal
    return is_marked or bool(field.get("x-identifies") or id_number(str(value)))


def save(session: Session, hashes: Mapping[str, Sequence[str]]) -> None:
    """Save the hashes of results, by the ids of the results."""
    rows = json.dumps([{"id": result, "hashes": list(each)} for result, each in hashes.items()])
    session.execute(_SAVE, {"rows": rows, "ids": list(hashes)})


def find_cases(tx: Transaction, search: str) -> list[str]:
    """Return the cases whose result prints this number or code, the newest first. The caller must check who may see
    them."""
    key = key_of(search[: typed.LONGEST])
    # a shorter text is more likely a quantity, and one without a digit a word
    keys = {each for each in _spellings(key) if len(each) >= _MIN_DIGITS and any(map(str.isdecimal, each))}
    document = _DOCUMENT_NUMBER.fullmatch(_LABEL.sub("", key))
    values = {
        "hashes": [each for key in keys if not id_number(key) for each in tx.ciphers.answers.hashes(_hashed(key))],
        "number": document[1] if document else None,
        "serial": int(document[2]) if document else None,
        "code_hash": store.hash_code(search),
        "most": MAX_FOUND,
    }
    return list(tx.session.execute(_FIND, values).scalars())


def list_same(
    tx: Transaction, numbers: Collection[object], is_compared: Callable[[str, ServiceItem], bool]
) -> list[tuple[Result, Content]]:
    """List the results that may print one of these numbers, in any field. The oldest comes first.

    Thousands of results may print a short number as a quantity. `is_compared` rules them out by their type and item,
    before they are loaded.
    """
    keys = sorted({key_of(each) for each in numbers})
    hashes = [each for key in keys for each in tx.ciphers.answers.hashes(_hashed(key))]
    ids: list[str] = []
    for group in tx.session.execute(_SAME, {"hashes": hashes}).all() if keys else ():
        if is_compared(group.paper, tx.item(group.item, group.item_version)):
            ids += group.ids.split()
    found = store.load_by_id(tx.session, tx.ciphers.results, ids).values() if ids else ()
    return sorted(found, key=lambda each: (each[0].issued_at, each[0].id))
