"""Searches all databases for the personal answers of all filed forms, and compares with each service's `IN_CLEAR`."""
# ruff: noqa: S608 - the names are our own

from __future__ import annotations

import json
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from typing import Any

from sqlalchemy import text

from chassis.db.database import Database, Session
from chassis.db.personal_data import InClear, NotPersonal
from onehall.contracts.topology import SERVICES
from services.cases.catalogue import applicant_facts as facts
from services.cases.core.encryption import ciphers_of
from services.cases.core.forms import loader
from tests.support.checks.personal_data import ENTRIES, IN_CLEAR

_SEARCHED = (facts.NAME, facts.ID_NUMBER, facts.PHONE, facts.MAIL, facts.BANK_ACCOUNT, *facts.HOME_ADDRESSES)
_USUAL_QUESTIONS = {facts.NAME: "full_name", facts.ID_NUMBER: "id_number", facts.PHONE: "telephone"}
"""The forms of the first release do not mark which fact a question asks for."""
_MIN_BYTES = 6
"""Shorter answers turn up in ids and ciphertexts by chance."""

_FORMS = text(f"""
    SELECT key, stored, content -> 'form' AS schema FROM (
        SELECT number AS key, item, item_version, {loader.of_case()} AS stored FROM cases
        UNION ALL SELECT joint || ' ' || item, item, item_version, {loader.of_part("joint_parts")} FROM joint_parts
        WHERE number IS NULL AND withdrawn_at IS NULL
    ) AS filed LEFT JOIN item_versions ON (code, version) = (item, item_version)
""")


@contextmanager
def connect(environment: Mapping[str, str], service: str) -> Iterator[Session]:
    database = Database(environment[f"ONEHALL_{service.upper()}_DATABASE_URL"], pool_size=1)
    try:
        with database.transaction() as session:
            yield session
    finally:
        database.dispose()


def load_all_forms(environment: Mapping[str, str]) -> dict[str, tuple[Any, dict[str, Any]]]:
    """Map each case and waiting part to its form's schema and its answers."""
    cipher = ciphers_of(environment["ONEHALL_CASES_KEY"], environment.get("ONEHALL_OTHER_CASES_KEY")).forms
    with connect(environment, "cases") as session:
        return {row.key: (row.schema, loader.read(cipher, row.stored)) for row in session.execute(_FORMS)}


def list_undeclared_answers(environment: Mapping[str, str]) -> list[str]:
    searched = {
        (fact, spelling.encode())
        for schema, answers in load_all_forms(environment).values()
        for fact in _SEARCHED
        if (answer := _find_answer(schema, answers, fact)) and len(answer.encode()) >= _MIN_BYTES
        for spelling in (answer, json.dumps(answer)[1:-1])
    }
    assert searched, "no form has a personal answer"
    allowed = {None: (), InClear.NAMES: (facts.NAME,), InClear.FREE_TEXT: _SEARCHED}
    violations = {
        f"{column} has an applicant's {fact} in clear"
        for service in SERVICES
        for column, content in read_columns(environment, service)
        for fact, spelling in searched
        if fact not in allowed[IN_CLEAR.get(column)] and spelling in content
    }
    return sorted(violations)


def _find_answer(schema: Any, answers: Mapping[str, Any], fact: str) -> str | None:
    if facts.MARK in json.dumps(schema):
        return facts.find_answer(schema, answers, fact)
    return answers.get(_USUAL_QUESTIONS.get(fact, ""))


def read_columns(environment: Mapping[str, str], service: str) -> Iterator[tuple[str, bytes]]:
    """Tables without personal data are left out: tests file the examples that the catalogue stores."""
    personal = [entry for entry in ENTRIES if entry.service == service and not isinstance(entry.declared, NotPersonal)]
    with connect(environment, service) as session:
        for table in {entry.table for entry in personal}:
            rows = session.execute(text(f"SELECT * FROM {table}"))
            for column, *values in zip(rows.keys(), *rows, strict=True):
                encoded = (value if isinstance(value, bytes | memoryview) else str(value).encode() for value in values)
                yield f"{service}.{table}.{column}", b"\n".join(encoded)
