"""Every `ORDER BY` ends with a key column, so that rows with the same time or count always come in the same order.

This reads the source, and checks a necessary condition: the last column is part of a primary or unique key of some
table, and is no time. Whether all columns together are unique in the result is for the author to judge.
"""

from __future__ import annotations

import ast
import re
from collections.abc import Iterator

import pytest

from tests.support.repository import ROOT, find_files

FOLDERS = ("chassis", "cli", "services")

OTHER_KEYS = {
    # of PostgreSQL's catalogue
    "chassis/relay/retention.py": {"relname"},
    "cli/doctor/database_locks.py": {"relname", "pid"},
    # the only column of the result, or the last of those by which it is grouped
    "chassis/relay/replay_store.py": {"1"},
    "cli/doctor/hardening.py": {"1"},
    "services/notify/bulletins/public_search.py": {"1"},
    "services/cases/documents/results/succession_store.py": {"paper"},
    "services/cases/reports/findings/totals.py": {"responsible"},
    "services/cases/reports/statistics/evidence.py": {"paper"},
    "services/identity/delegation/mandates/store.py": {"principal"},
    "services/rating/encounters/burst_detection.py": {"burst"},
    # a key under another name
    "services/cases/archive/ended_cases.py": {"case_number"},
    "services/cases/casework/consultations/store.py": {"CAST[]"},
    "services/notify/sender/rejected_templates.py": {"2"},
    # a row number
    "services/cases/core/holdings/earlier_approvals.py": {"age"},
    # the index in an array
    "chassis/messaging/inbox.py": {"place"},
    "services/cases/integrations/legacy_import/store.py": {"place"},
    "services/notify/deliveries.py": {"place"},
    # no key: the order only selects an index, and the rows become a set
    "chassis/domain/deadline_recalculation.py": {"coalesce[]"},
}
"""Last columns that make an order unique, although they are in none of our keys."""

# Workers and pruning take a batch of rows and come back for the rest, so nobody sees their order. With another column,
# PostgreSQL would sort all rows of the same time for each batch, instead of reading the first ones from an index
_BATCH = re.compile(r"FOR UPDATE SKIP LOCKED|^\s*DELETE FROM")
_END = re.compile(r"\b(?:LIMIT|OFFSET|FOR (?:NO KEY )?UPDATE|FOR SHARE|RETURNING|ON CONFLICT)\b|$")
_DIRECTION = re.compile(r"\s+(?:ASC|DESC|NULLS FIRST|NULLS LAST)\b|\.(?:asc|desc|nulls_first|nulls_last)\(\)")
_COMPUTED = "{}"


def key_columns() -> set[str]:
    schemas = "".join(file.read_text() for file in ROOT.glob("services/*/migrations/newest.sql"))
    keys = re.findall(r"(?:PRIMARY KEY|UNIQUE|UNIQUE INDEX \w+ ON \w+ USING btree) \((.*?)\)", schemas)
    times = re.findall(r"^ +(\w+) timestamp", schemas, re.MULTILINE)
    return set(re.findall(r"\w+", " ".join(keys))) - set(times)


def last_columns(source: str) -> Iterator[tuple[int, str]]:
    """Yield the line and the last column of each order in SQL texts and in calls of SQLAlchemy. Columns that Python
    computes are left out."""
    nodes = [ast.parse(source)]
    while nodes:
        match node := nodes.pop():
            case ast.Expr(value=ast.Constant()):
                continue
            case ast.Constant(value=str(sql)):
                yield from ((node.lineno, column) for column in _last_in_sql(sql))
            case ast.JoinedStr(values=parts):
                sql = "".join(str(part.value) if isinstance(part, ast.Constant) else _COMPUTED for part in parts)
                yield from ((node.lineno, column) for column in _last_in_sql(sql))
                continue
            case ast.Call(func=ast.Attribute(attr="order_by") | ast.Name(id="aggregate_order_by"), args=[*_, last]):
                if not isinstance(last, ast.Starred):
                    yield node.lineno, _name(ast.unparse(last))
        nodes.extend(ast.iter_child_nodes(node))


def _last_in_sql(sql: str) -> Iterator[str]:
    for found in () if _BATCH.search(sql) else re.finditer(r"(?<!WITHIN GROUP \()ORDER BY ", sql):
        rest, replaced = sql[found.end() :], 1
        while replaced:
            # innermost parentheses first, until only the one that closes the subquery is left
            rest, replaced = re.subn(r"\([^()]*\)", "[]", rest)
        last = _END.split(rest.partition(")")[0])[0].rpartition(",")[2]
        if _COMPUTED not in last:
            yield _name(last)


def _name(column: str) -> str:
    return _DIRECTION.sub("", column).partition(" COLLATE ")[0].strip().rpartition(".")[2].strip("\"'")


@pytest.mark.slow
def test_every_order_ends_with_a_key_column() -> None:
    keys = key_columns()
    found = [
        (str(file.relative_to(ROOT)), line, column)
        for folder in FOLDERS
        for file in find_files(folder, "*.py")
        if "migrations" not in file.parts and re.search("ORDER BY|order_by", source := file.read_text())
        for line, column in last_columns(source)
        if column not in keys
    ]
    assert [f"{file}:{line} {column}" for file, line, column in found if column not in OTHER_KEYS.get(file, ())] == []
    assert {(file, column) for file, _, column in found} == {(f, c) for f, each in OTHER_KEYS.items() for c in each}


@pytest.mark.parametrize(
    ("source", "columns"),
    [
        ('text("SELECT id FROM drafts ORDER BY id, d.updated_at DESC NULLS LAST LIMIT 5")', ["updated_at"]),
        ('text(f"SELECT {a}, (SELECT b ORDER BY max(c, d), at) FROM e" " ORDER BY id")', ["at", "id"]),
        ("found.order_by(row.id, row.added_at.desc()).limit(1)", ["added_at"]),
        ('text("SELECT id FROM schedule ORDER BY next_at LIMIT 1 FOR UPDATE SKIP LOCKED")', []),
    ],
)
def test_the_last_columns_are_found(source: str, columns: list[str]) -> None:
    assert [column for _, column in last_columns(source)] == columns
    assert key_columns() & set(columns) <= {"id"}
