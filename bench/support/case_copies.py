"""Multiplies a real case, with its history, its holder's hashes and its result."""
# ruff: noqa: S608 - the names are our own

from __future__ import annotations

import json
import uuid
from typing import Final

from sqlalchemy import text

from chassis.db.database import Session
from services.cases.core.encryption import Ciphers
from services.cases.core.forms import loader as form_loader
from services.cases.core.forms import store as form_store

_PLAN: Final = text(
    """
    CREATE TEMPORARY TABLE copies ON COMMIT DROP AS
    SELECT next_case_number(current_date - age) AS number, age, make_interval(days => age) AS ago
    FROM generate_series(:count, 1, -1) AS n, LATERAL (SELECT 1 + n * :days / :count AS age) AS aged
    """
)
_COLUMNS: Final = text(
    "SELECT attname FROM pg_attribute WHERE attrelid = CAST(:table AS regclass) AND attnum > 0 AND NOT attisdropped"
)
_FORM: Final = text(f"SELECT {form_loader.of_case()} FROM cases WHERE number = :number")
_RESULT: Final = text("SELECT CAST(id AS text) AS id, content FROM results WHERE number = :number")
_CONTENTS: Final = """
    JOIN unnest(CAST(:numbers AS text[]), CAST(:ids AS uuid[]), CAST(:contents AS bytea[])) AS new (number, id, content)
    USING (number)
"""


def copy_case(
    session: Session, ciphers: Ciphers, number: str, count: int, *, days: int, varied: str, is_same_holder: bool
) -> None:
    """Spread `count` copies over the last `days`. Each has its own answer to the question `varied`."""
    session.execute(text("SET LOCAL statement_timeout = 0; SET LOCAL idle_in_transaction_session_timeout = 0"))
    session.execute(_PLAN, {"count": count, "days": days})
    numbers = list(session.execute(text("SELECT number FROM copies")).scalars())
    case = {"submitted_at": "submitted_at - ago", "updated_at": "updated_at - ago", "due_on": "due_on - age"}
    case |= {"idempotency_key": "NULL", "for_whom": "NULL"}
    stranger = {"applicant": "md5(copies.number)", "stated_code": "NULL", "stated_company": "NULL"}
    _copy(session, "cases", number, case if is_same_holder else case | stranger)
    # otherwise foreign keys and triggers keep their plans for a tiny table, and scan all cases for each row
    session.execute(text("ANALYZE cases (number)"))
    _copy(session, "case_history", number, {"at": "at - ago"})
    _copy(session, "case_holders", number, {} if is_same_holder else {"hashes": "ARRAY[md5(copies.number)]"})

    form = form_loader.read(ciphers.forms, session.execute(_FORM, {"number": number}).scalar())
    answers = {copy: {varied: f"{form[varied]}{copy[-7:]}"} for copy in numbers}
    forms = {copy: form_store.Plain(json.dumps(form | answers[copy]), b"") for copy in numbers}
    form_store.save(session, ciphers.forms, forms, is_new=True)
    _copy_result(session, ciphers, number, answers)


def _copy_result(session: Session, ciphers: Ciphers, number: str, answers: dict[str, dict[str, str]]) -> None:
    result = session.execute(_RESULT, {"number": number}).one_or_none()
    if result is None:
        return
    content = json.loads(ciphers.results.decrypt(bytes(result.content), result.id.encode()))
    contents = {}
    for changed in answers.values():
        result_id = str(uuid.uuid4())
        plain = json.dumps(content | {"fields": content["fields"] | changed}, ensure_ascii=False)
        contents[result_id] = ciphers.results.encrypt(plain.encode(), result_id.encode())
    columns = {"id": "new.id", "content": "new.content", "code_hash": "sha256(new.content)", "number_hashes": "'{}'"}
    columns |= {"issued_at": "issued_at - ago", "issued_on": "issued_on - age", "valid_until": "valid_until - age"}
    columns |= {"shape": "''", "value_hashes": "NULL"}
    rows = {"numbers": list(answers), "ids": list(contents), "contents": list(contents.values())}
    _copy(session, "results", number, columns, _CONTENTS, **rows)


def _copy(session: Session, table: str, number: str, changed: dict[str, str], join: str = "", **values: object) -> None:
    """`changed` has an SQL expression for each column that is not copied."""
    columns = {name: f"original.{name}" for name in session.execute(_COLUMNS, {"table": table}).scalars()}
    columns |= changed | {"number": "copies.number"}
    statement = f"""
        INSERT INTO {table} ({", ".join(columns)}) SELECT {", ".join(columns.values())}
        FROM {table} AS original, copies {join} WHERE original.number = :number
    """
    session.execute(text(statement), values | {"number": number})
