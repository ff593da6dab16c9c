"""docs/develop/tables.md names the owner of every table of `cases` and `identity`, and only the owner writes it.

This reads the source: SQL texts, and SQLAlchemy's statements, whose table is followed through the variables and
functions of its module. It does not see triggers.
"""

from __future__ import annotations

import ast
import re
from collections.abc import Iterator
from importlib import import_module
from itertools import pairwise

import pytest
from sqlalchemy import Table

from tests.support.repository import ROOT, find_files

PAGE = ROOT / "docs/develop/tables.md"
SERVICES = ("cases", "identity")
UNKNOWN = "any"
"""Stands for a table that is chosen at run time, or by another module."""

_SQL_WRITE = re.compile(
    r"\b(?:INSERT INTO|MERGE INTO|DELETE FROM|TRUNCATE|(?<!FOR )(?<!KEY )(?<!DO )UPDATE)\s+([a-z_]+|\Z)"
)
_BUILDERS = ("insert", "upsert", "update", "delete")
_MAY_WRITE = re.compile(r"INSERT|MERGE|DELETE|TRUNCATE|UPDATE|\b(?:insert|upsert|update|delete)\b")


def schema_tables(service: str) -> set[str]:
    schema = (ROOT / "services" / service / "migrations/newest.sql").read_text()
    return set(re.findall(r"^CREATE (?:UNLOGGED )?TABLE (\w+)", schema, re.MULTILINE))


def read_table(heading: str) -> list[tuple[str, str]]:
    """Read the page's table with this first heading. Pair each name in its second column with that in the first."""
    rows = PAGE.read_text().partition(f"| {heading} |")[2].partition("\n\n")[0]
    return [
        (table, writer)
        for writer, tables in re.findall(r"^\| `(.+?)` \|(.*?)\|", rows, re.MULTILINE)
        for table in re.findall(r"\w+", tables)
    ]


class Writes:
    """Finds the tables that a module writes."""

    def __init__(self, source: str, tables: set[str]) -> None:
        self.module = ast.parse(source)
        self.tables = tables

    def __iter__(self) -> Iterator[str]:
        for scope in self.module.body:
            for node in ast.walk(scope):
                match node:
                    case ast.Constant(value=str(sql)):
                        yield from (name for name in _SQL_WRITE.findall(sql) if name in self.tables)
                    case ast.Call() | ast.JoinedStr():
                        for target in _targets(node):
                            yield from self._resolve(target, scope, set()) or {UNKNOWN}

    def _resolve(self, expression: ast.AST, scope: ast.AST, seen: set[ast.AST]) -> set[str]:
        if expression in seen:
            return set()
        seen.add(expression)
        match expression:
            case ast.Attribute(attr=name) | ast.Name(id=name) if name in self.tables:
                return {name}
            case ast.Call(func=ast.Name(id="Table" | "table"), args=[ast.Constant(value=str(name)), *_]):
                return {name}
            case ast.ImportFrom(module=str(module), names=[alias]):
                imported = getattr(import_module(module), alias.name, None)
                return {imported.name} if isinstance(imported, Table) else set()
            case ast.Name(id=name):
                origins = list(self._origins(name, scope)) or list(self._origins(name, self.module))
            case _:
                origins = [(child, scope) for child in ast.iter_child_nodes(expression)]
        return {table for value, its_scope in origins for table in self._resolve(value, its_scope, seen)}

    def _origins(self, name: str, scope: ast.AST) -> Iterator[tuple[ast.AST, ast.AST]]:
        """Yield the expressions from which a variable gets its value, each with its scope."""
        for node in self.module.body if scope is self.module else ast.walk(scope):
            match node:
                case ast.Assign(targets=[ast.Tuple(elts=targets)], value=ast.Tuple(elts=values)):
                    pairs = zip(targets, values, strict=False)
                    yield from ((value, scope) for target, value in pairs if _binds(target, name))
                case (
                    ast.Assign(targets=[target], value=value)
                    | ast.AnnAssign(target=target, value=ast.expr() as value)
                    | ast.For(target=target, iter=value)
                    | ast.comprehension(target=target, iter=value)
                ) if _binds(target, name):
                    yield value, scope
                case ast.ImportFrom(module=module, names=aliases):
                    named = [alias for alias in aliases if (alias.asname or alias.name) == name]
                    yield from ((ast.ImportFrom(module, [alias], 0), scope) for alias in named)
                case ast.FunctionDef() if node is scope:
                    yield from self._arguments(node, name)

    def _arguments(self, function: ast.FunctionDef, parameter: str) -> Iterator[tuple[ast.AST, ast.AST]]:
        parameters = [argument.arg for argument in function.args.args]
        if parameter not in parameters:
            return
        index = parameters.index(parameter)
        for scope in self.module.body:
            for call in ast.walk(scope):
                if isinstance(call, ast.Call) and _binds(call.func, function.name) and index < len(call.args):
                    yield call.args[index], scope


def _binds(target: ast.AST, name: str) -> bool:
    return any(isinstance(node, ast.Name) and node.id == name for node in ast.walk(target))


def _targets(node: ast.AST) -> Iterator[ast.AST]:
    """Yield the expressions that stand for a written table in a call or an f-string."""
    match node:
        case ast.Call(func=ast.Name(id=builder), args=[table]) if builder in _BUILDERS:
            yield table
        case ast.Call(func=ast.Attribute(value=table, attr=builder), args=[], keywords=[]) if builder in _BUILDERS:
            yield table
        case ast.JoinedStr(values=parts):
            for before, part in pairwise(parts):
                if isinstance(before, ast.Constant) and "" in _SQL_WRITE.findall(str(before.value)):
                    yield part


@pytest.mark.parametrize("service", SERVICES)
def test_every_table_has_one_owner(service: str) -> None:
    owners = read_table(f"owner in `{service}`")
    assert {table for table, _ in owners} == schema_tables(service), f"list each table in {PAGE}"
    assert len(owners) == len(dict(owners)), "a table is listed twice"
    packages = {path.parent.name for path in (ROOT / "services" / service).glob("*/__init__.py")}
    assert {owner for _, owner in owners} <= packages | {"chassis"}


@pytest.mark.slow
@pytest.mark.parametrize("service", SERVICES)
def test_only_the_owner_writes_a_table(service: str) -> None:
    owners = dict(read_table(f"owner in `{service}`"))
    tables = schema_tables(service)
    foreign = set()
    for file in find_files(f"services/{service}", "*.py"):
        path = file.relative_to(ROOT / "services" / service)
        package = path.parts[0]
        source = file.read_text()
        if package != "migrations" and _MAY_WRITE.search(source):
            foreign |= {(table, str(path)) for table in Writes(source, tables) if owners.get(table) != package}
    assert foreign == set(read_table(f"exception in `{service}`")), "call a function of the table's owner"


@pytest.mark.parametrize(
    ("source", "written"),
    [
        ('text("WITH gone AS (DELETE FROM drafts RETURNING id) UPDATE cases SET a = 1")', {"drafts", "cases"}),
        ('text(f"INSERT INTO cases SELECT {a} FROM drafts ON CONFLICT DO UPDATE SET a = 1")', {"cases"}),
        ('text(f"SELECT FROM cases FOR UPDATE {wait}"); select(tables.drafts); values.update(cases)', set()),
        ("update(tables.cases).where(exists(drafts))", {"cases"}),
        ("tables.cases.delete()", {"cases"}),
        ('_ROWS: Final = Table("cases", metadata)\ndef add(): insert(_ROWS)', {"cases"}),
        ("def end():\n  case, draft = tables.cases, tables.drafts\n  delete(draft)", {"drafts"}),
        ("def end():\n  for table in (cases, drafts): delete(table)", {"cases", "drafts"}),
        ('def _add(table): text(f"INSERT INTO {table.name}")\ndef add(): _add(tables.drafts)', {"drafts"}),
        ("from services.cases.core.store import cases as rows\ndelete(rows)", {"cases"}),
        ("def end(table): delete(table)", {UNKNOWN}),
    ],
)
def test_writes_are_found(source: str, written: set[str]) -> None:
    assert set(Writes(source, {"cases", "drafts"})) == written
