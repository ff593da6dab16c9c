"""Finds real values for the parameters of routes in the databases of a demo."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Mapping
from contextlib import closing
from typing import Final

import psycopg2

from cli.demo.stories import ITEM
from cli.local.platform import Platform

_ACCOUNT: Final = "SELECT subject, department FROM accounts WHERE username = %(username)s"
_OWN: Final = "(applicant = %(account)s OR department = %(department)s)"
_QUERIES: Final = {
    "cases": f"""
        (SELECT 'number', number FROM cases WHERE {_OWN} AND decision = 'approved' AND channel <> 'kiosk'
            AND EXISTS (SELECT FROM outbox WHERE subject = number) ORDER BY number DESC LIMIT 1)
        UNION ALL (SELECT 'number', number FROM cases WHERE {_OWN} AND status = 'submitted' ORDER BY 2 DESC LIMIT 1)
        UNION ALL (SELECT 'number', number FROM cases WHERE {_OWN} AND status = 'accepted' ORDER BY 2 DESC LIMIT 1)
        UNION ALL (SELECT 'number', number FROM cases WHERE {_OWN} AND status = 'correction_requested' LIMIT 1)
        UNION ALL (SELECT 'number', number FROM joint_cases WHERE applicant = %(account)s LIMIT 1)
        UNION ALL (SELECT 'number', number FROM external_cases WHERE applicant = %(account)s LIMIT 1)
        UNION ALL (SELECT 'file', id::text FROM attachments WHERE applicant = %(account)s AND status = 'clean'
            ORDER BY created_at DESC LIMIT 1)
        UNION ALL (SELECT 'draft', id::text FROM drafts WHERE applicant = %(account)s ORDER BY created_at LIMIT 2)
    """,  # noqa: S608 - the names are our own
    "rating": """
        (SELECT 'rectification', id FROM matters WHERE kind = 'rectification' AND department = 'civil-affairs'
            AND id NOT LIKE 'seed-%%' LIMIT 1)
        UNION ALL (SELECT 'message', id FROM matters WHERE kind = 'message' AND department = 'civil-affairs'
            AND id NOT LIKE 'seed-%%' LIMIT 1)
        UNION ALL (SELECT 'place', id FROM places LIMIT 1)
    """,
    "identity": "SELECT 'subject', subject FROM accounts WHERE username = 'officer'",
}
_CONSTANTS: Final = {
    "code": [ITEM],
    "client_id": ["dept-civil-affairs"],
    "document": ["photo"],
    "hall": ["civic-centre"],
    "language": ["en"],
    "name": ["cases"],
    "record_type": ["medical-insurance"],
    "sequence": ["1"],
}


def find_samples(platform: Platform, username: str) -> dict[str, list[str]]:
    """Return values by the names of parameters. Of cases there are several, because their status decides which pages
    they have."""
    samples = defaultdict(list, _CONSTANTS)
    # An API client has no account.
    owner: dict[str, object] = {"account": None, "department": None}
    for account, department in _select(platform, "identity", _ACCOUNT, {"username": username}):
        owner = {"account": account, "department": department}
    for service, query in _QUERIES.items():
        for name, value in _select(platform, service, query, owner):
            samples[name].append(value)
    return samples


def _select(platform: Platform, service: str, query: str, values: Mapping[str, object]) -> list[tuple[str, str]]:
    url = platform.environment[f"ONEHALL_{service.upper()}_DATABASE_URL"]
    with closing(psycopg2.connect(url)) as connection, connection.cursor() as cursor:
        cursor.execute("SET statement_timeout = 0")
        cursor.execute(query, values)
        return list(cursor.fetchall())
