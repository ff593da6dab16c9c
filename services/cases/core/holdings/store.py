"""The queries for the cases of holders."""
# ruff: noqa: S608 - the names are our own

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from datetime import datetime
from typing import Any, Final, NamedTuple

from sqlalchemy import Row, text

from chassis.db.database import Session
from chassis.db.prepared_statements import Prepared
from services.cases.core.form_index import IS_BEHIND
from services.cases.rules.workflow.case import Case
from services.cases.rules.workflow.states import OPEN

WAS_REFUSED: Final = """(
    cases.decision IS NOT DISTINCT FROM 'refused' OR cases.status = 'not_accepted' OR cases.reopened_at IS NOT NULL
    OR cases.status IN ('withdrawn', 'lapsed') AND cases.asked_at IS NOT NULL
    OR EXISTS (SELECT FROM case_history WHERE number = cases.number AND event = 'case.result-revoked' OFFSET 0)
)"""
"""A condition in SQL. Giving a case up after a request for a correction counts, because it forestalls a refusal.

Without `OFFSET 0`, PostgreSQL may read the history of all cases into a hash table."""

_GRANTED_AT: Final = """coalesce(
    (SELECT max(at) FROM case_history h WHERE h.number = cases.number AND event = 'case.approved'),
    CASE WHEN decision = 'approved' THEN updated_at END
)"""
_DIFFERING: Final = "SELECT fields FROM account_differences d WHERE d.number = {number} AND d.item = {item}"
_IS_REVOKED: Final = "r.decision = 'approved' AND r.status = 'revoked' AND end_reason NOT IN ('at-request', 'reopened')"
# `OFFSET 0` makes each key one lookup in an index, however many keys there are and however many cases an item has
_BY_OTHER_KEYS: Final = {
    "hashes": "SELECT number FROM case_holders WHERE hashes @> ARRAY[key] OFFSET 0",
    "accounts": "SELECT number FROM cases WHERE stated_company = key OFFSET 0",
    "codes": """
        SELECT number FROM cases WHERE stated_code = key
        UNION SELECT number FROM cases WHERE applicant = (
            SELECT account FROM companies WHERE credit_code = key AND account <> ALL (CAST(:common AS text[]))
        ) OFFSET 0
    """,
}
"""The cases that a key finds whoever their applicant is, by the parameter that has such keys."""
# case numbers are digits, which every collation sorts alike, and this one fastest
_NUMBERS_BY_KEY: Final = """
    SELECT key, ARRAY(SELECT number FROM cases WHERE applicant = key ORDER BY number DESC) AS numbers
    FROM unnest(CAST(:accounts AS text[])) AS key
""" + "".join(
    f"""
    UNION ALL SELECT key, ARRAY(SELECT number FROM ({lookup}) AS found ORDER BY number COLLATE "C" DESC)
    FROM unnest(CAST(:{keys} AS text[])) AS key
    """
    for keys, lookup in _BY_OTHER_KEYS.items()
)
# in the select list, `unnest` stops at the limit
_LISTED: Final = "SELECT listed FROM (SELECT unnest(numbers) AS listed WHERE is_long) AS long"
_NEWEST: Final = _LISTED + " WHERE {condition} LIMIT CAST(:most AS integer) + 1"
_IS_IN_SCOPE: Final = "(SELECT item = ANY (CAST(:items AS text[])) FROM cases WHERE number = listed)"
_IS_UNDECIDED: Final = f"status IN {OPEN} AND reopened_at IS NULL"
# one scan of the account's cases rules most of them out, which is cheaper than a lookup of each
_LOOK_UP: Final = """
    CASE WHEN listed NOT IN (
        SELECT number FROM cases WHERE applicant = ANY (CAST(:accounts AS text[])) AND ({unless})
    ) THEN (SELECT {condition} FROM cases WHERE number = listed) END
"""
_IS_GRANT: Final = _LOOK_UP.format(
    condition=f"item = ANY (CAST(:items AS text[])) AND {_GRANTED_AT} IS NOT NULL", unless=_IS_UNDECIDED
)
_WANTS_OTHERS: Final = "CAST(:since AS timestamptz) IS NOT NULL"
_OTHER_GRANT: Final = f"item <> ALL (CAST(:items AS text[])) AND {_GRANTED_AT} >= CAST(:since AS timestamptz)"
_IS_OTHER_GRANT: Final = f"{_WANTS_OTHERS} AND " + _LOOK_UP.format(
    condition=_OTHER_GRANT, unless=f"item = ANY (CAST(:items AS text[])) OR {_IS_UNDECIDED}"
)
_REVOKED: Final = f"SELECT number FROM results r WHERE item = ANY (CAST(:items AS text[])) AND {_IS_REVOKED}"
_FIND: Final = Prepared(
    "holdings",
    f"""
    WITH keyed AS MATERIALIZED ({_NUMBERS_BY_KEY}), found AS (
        SELECT number, array_agg(DISTINCT key) AS found_by FROM keyed, LATERAL (
            SELECT (cardinality(numbers) > CAST(:most AS integer)) IS TRUE AND key <> ALL (CAST(:unlimited AS text[]))
        ) AS size (is_long), LATERAL (
            SELECT unnest(numbers) WHERE NOT is_long
            UNION ALL ({_NEWEST.format(condition=_IS_IN_SCOPE)})
            UNION ALL ({_NEWEST.format(condition=_IS_GRANT)})
            UNION ALL ({_NEWEST.format(condition=_IS_OTHER_GRANT)})
            UNION ALL {_LISTED} WHERE EXISTS ({_REVOKED}) AND (listed IN ({_REVOKED})) IS TRUE
        ) AS chosen (number)
        GROUP BY number
    ), unread AS MATERIALIZED (
        SELECT number FROM unnest(CAST(:unread AS text[])) AS key, LATERAL (
            SELECT number FROM case_holders WHERE hashes @> ARRAY[key] OFFSET 0
        ) AS marked
    )
    SELECT is_behind, has_unread_grant, found_by, number, item, item_version, applicant, status IN {OPEN} AS is_open,
        {WAS_REFUSED} AS was_refused,
        {_GRANTED_AT} AS granted_at,
        EXISTS (SELECT FROM results r WHERE r.number = cases.number AND {_IS_REVOKED} OFFSET 0) AS was_revoked,
        (SELECT CAST(list AS text) FROM offers o WHERE o.number = cases.number) AS offer_list,
        ({_DIFFERING.format(number="coalesce(cases.joint, cases.number)", item="cases.item")}) AS differing
    FROM (
        SELECT EXISTS ({IS_BEHIND.format(table="case_holders")}) AS is_behind, EXISTS (
            SELECT FROM unread WHERE (SELECT {_GRANTED_AT} FROM cases WHERE number = unread.number) IS NOT NULL
        ) AS has_unread_grant
    ) AS probe
    LEFT JOIN (
        found JOIN LATERAL (SELECT * FROM cases WHERE number = found.number OFFSET 0) AS cases USING (number)
    ) ON item = ANY (CAST(:items AS text[])) OR {_WANTS_OTHERS} AND {_OTHER_GRANT}
    """,
)
_NUMBERS: Final = text(f"SELECT numbers FROM ({_NUMBERS_BY_KEY}) AS keyed")
_OF_OTHER_ACCOUNTS: Final = Prepared(
    "holdings_of_other_accounts",
    " UNION ALL ".join(
        f"SELECT number FROM unnest(CAST(:{keys} AS text[])) AS key, LATERAL ({lookup}) AS found"
        for keys, lookup in _BY_OTHER_KEYS.items()
    )
    + " EXCEPT SELECT number FROM cases WHERE applicant = ANY (CAST(:accounts AS text[]))",
)
_OF_COMPANY: Final = text(
    "SELECT (SELECT credit_code FROM companies WHERE account = :account) AS credit_code,"
    f" ({_DIFFERING.format(number=':number', item=':item')}) AS differing"
)
_WITH_CASES: Final = text(
    "SELECT code FROM unnest(CAST(:codes AS text[])) AS code"
    " WHERE EXISTS (SELECT FROM cases WHERE item = code OFFSET 0)"
)
_OUTDATED: Final = text(
    """
    SELECT number FROM cases JOIN case_holders USING (number)
    WHERE item = :item AND number > :after AND made_by <> ALL (CAST(:accepted AS text[]))
    ORDER BY number LIMIT 100 FOR SHARE OF cases
    """
)
# the first grant is from before the question, if any is; API clients may still omit the answer
_HAS_UNNAMED: Final = Prepared(
    "unnamed_grants",
    """
    SELECT EXISTS (
        SELECT FROM unnest(CAST(:items AS text[])) AS code, LATERAL (
            (SELECT for_whom FROM cases WHERE item = code AND decision = 'approved' ORDER BY number LIMIT 1)
            UNION ALL
            (SELECT for_whom FROM cases WHERE item = code AND decision = 'approved' ORDER BY number DESC LIMIT 50)
        ) AS probed WHERE for_whom IS NULL
    )
    """,
)


class Keys(NamedTuple):
    hashes: list[str]
    accounts: list[str]
    codes: list[str]
    common: list[str]
    """The accounts that every holder has. Their credit codes need not find the same cases again."""


class Found(NamedTuple):
    rows: Sequence[Row[Any]]
    """A row for each case, with the keys that it is `found_by`."""
    is_behind: bool
    has_unread_grant: bool
    """A case with one of the `unread` hashes was granted."""


def find(
    session: Session,
    items: Collection[str],
    keys: Keys,
    *,
    limit: int | None,
    unlimited: Collection[str],
    unread: Collection[str],
    probe: Mapping[str, list[str]],
    others_since: datetime | None,
) -> Found:
    """One statement reads the index and probes it (`form_index.bind_probe`), so both see the same state.

    A key with more cases than the `limit` finds one more than that of its newest cases and of its newest grants, and
    all its revocations. With `others_since`, the grants of all other items since then are found, too.
    """
    values = keys._asdict() | {"items": list(items), "most": limit, "unlimited": list(unlimited)}
    rows = _FIND.execute(session, {**values, **probe, "unread": list(unread), "since": others_since}).all()
    return Found([row for row in rows if row.number], rows[0].is_behind, rows[0].has_unread_grant)


def list_numbers(session: Session, keys: Keys, *, without_accounts: bool) -> set[str]:
    """`without_accounts` leaves out the cases whose applicant is one of the accounts."""
    if without_accounts:
        return set(_OF_OTHER_ACCOUNTS.execute(session, keys._asdict()).scalars())
    return set[str]().union(*session.execute(_NUMBERS, keys._asdict()).scalars())


def load_of_company(session: Session, case: Case) -> Row[Any]:
    """Return the `credit_code` of a company that applies, and the answers `differing` from its handler's account."""
    values = {"account": case.applicant, "number": case.joint or case.number, "item": case.item}
    return session.execute(_OF_COMPANY, values).one()


def has_unnamed_grants(session: Session, items: Collection[str]) -> bool:
    return bool(_HAS_UNNAMED.execute(session, {"items": list(items)}).scalar())


def lock_outdated(session: Session, item: str, accepted: Collection[str], after: str) -> list[str]:
    """Return the next few cases whose hashes have none of these values of `made_by`."""
    return list(session.execute(_OUTDATED, {"item": item, "accepted": list(accepted), "after": after}).scalars())


def list_items_with_cases(session: Session, codes: Collection[str]) -> list[str]:
    return list(session.execute(_WITH_CASES, {"codes": list(codes)}).scalars())
