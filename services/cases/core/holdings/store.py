"""The one query for the cases of holders."""
# ruff: noqa: S608 - the names are our own

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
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
    OR EXISTS (SELECT FROM case_history WHERE number = cases.number AND event = 'case.result-revoked')
)"""
"""A condition in SQL. Giving a case up after a request for a correction counts, because it forestalls a refusal."""

_GRANTED_AT: Final = """coalesce(
    (SELECT max(at) FROM case_history h WHERE h.number = cases.number AND event = 'case.approved'),
    CASE WHEN decision = 'approved' THEN updated_at END
)"""
_DIFFERING: Final = "SELECT fields FROM account_differences d WHERE d.number = {number} AND d.item = {item}"
# `OFFSET 0` makes each key one lookup in an index, however many keys there are and however many cases an item has
_FIND: Final = Prepared(
    "holdings",
    f"""
    WITH found AS (
        SELECT key, number FROM unnest(CAST(:hashes AS text[])) AS key, LATERAL (
            SELECT number FROM case_holders WHERE hashes @> ARRAY[key] OFFSET 0
        ) AS named
        UNION SELECT key, number FROM unnest(CAST(:accounts AS text[])) AS key, LATERAL (
            SELECT number FROM cases WHERE applicant = key OR stated_company = key OFFSET 0
        ) AS own
        UNION SELECT key, number FROM unnest(CAST(:codes AS text[])) AS key, LATERAL (
            SELECT number FROM cases WHERE stated_code = key
            UNION ALL SELECT number FROM cases WHERE applicant = (SELECT account FROM companies WHERE credit_code = key)
            OFFSET 0
        ) AS of_company
    ), unread AS MATERIALIZED (
        SELECT number FROM unnest(CAST(:unread AS text[])) AS key, LATERAL (
            SELECT number FROM case_holders WHERE hashes @> ARRAY[key] OFFSET 0
        ) AS marked
    )
    SELECT is_behind, has_unread_grant, key, number, item, item_version, applicant, status IN {OPEN} AS is_open,
        {WAS_REFUSED} AS was_refused,
        {_GRANTED_AT} AS granted_at,
        EXISTS (
            SELECT FROM results r WHERE r.number = cases.number AND r.decision = 'approved' AND r.status = 'revoked'
                AND end_reason NOT IN ('at-request', 'reopened') OFFSET 0
        ) AS was_revoked,
        (SELECT CAST(list AS text) FROM offers o WHERE o.number = cases.number) AS offer_list,
        ({_DIFFERING.format(number="coalesce(cases.joint, cases.number)", item="cases.item")}) AS differing
    FROM (
        SELECT EXISTS ({IS_BEHIND.format(table="case_holders")}) AS is_behind, EXISTS (
            SELECT FROM unread WHERE (SELECT {_GRANTED_AT} FROM cases WHERE number = unread.number) IS NOT NULL
        ) AS has_unread_grant
    ) AS probe
    LEFT JOIN (
        found JOIN LATERAL (SELECT * FROM cases WHERE number = found.number OFFSET 0) AS cases USING (number)
    ) ON item = ANY (CAST(:items AS text[]))
    """,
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
    WHERE item = :item AND number > :after AND split_part(made_by, '.', 1) <> ALL (CAST(:keys AS text[]))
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


class Found(NamedTuple):
    rows: Sequence[Row[Any]]
    """A row for each case and each `key` that finds it: a hash, an account or a credit code."""
    is_behind: bool
    has_unread_grant: bool
    """A case with one of the `unread` hashes was granted."""


def find(
    session: Session,
    items: Collection[str],
    *,
    hashes: Collection[str],
    accounts: Collection[str],
    credit_codes: Collection[str],
    unread: Collection[str],
    probe: Mapping[str, list[str]],
) -> Found:
    """One statement reads the index and probes it (`form_index.bind_probe`), so both see the same state."""
    values = {"items": list(items), "hashes": list(hashes), "accounts": list(accounts), "codes": list(credit_codes)}
    rows = _FIND.execute(session, {**values, **probe, "unread": list(unread)}).all()
    return Found([row for row in rows if row.number], rows[0].is_behind, rows[0].has_unread_grant)


def load_of_company(session: Session, case: Case) -> Row[Any]:
    """Return the `credit_code` of a company that applies, and the answers `differing` from its handler's account."""
    values = {"account": case.applicant, "number": case.joint or case.number, "item": case.item}
    return session.execute(_OF_COMPANY, values).one()


def has_unnamed_grants(session: Session, items: Collection[str]) -> bool:
    return bool(_HAS_UNNAMED.execute(session, {"items": list(items)}).scalar())


def lock_outdated(session: Session, item: str, keys: Collection[str], after: str) -> list[str]:
    """Return the next few cases whose hashes were made with none of these keys."""
    return list(session.execute(_OUTDATED, {"item": item, "keys": list(keys), "after": after}).scalars())


def list_items_with_cases(session: Session, codes: Collection[str]) -> list[str]:
    return list(session.execute(_WITH_CASES, {"codes": list(codes)}).scalars())
