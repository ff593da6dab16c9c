"""The SQL columns from which a `Case` is made.

Two of its fields are read from its result, by functions of the database, and only for an approved case. A copy in
`cases` could deadlock: an approval would have to lock the case whose licence it replaces, while a revocation of that
case waits for the holder's licences.

The revision of the rules for signatures is read with the case, so that an office without a rule needs no statement to
find that out, and no process decides by an outdated rule.
"""

from __future__ import annotations

from dataclasses import fields
from typing import Final

from services.cases.rules.workflow.case import Case

FIELDS: Final = tuple(field.name for field in fields(Case))
_FUNCTIONS: Final = {"result_state": "result_state_of_case", "valid_until": "last_day_of_case"}
_SIGNING_REVISION: Final = "signing_revision"
STORED: Final = tuple(name for name in FIELDS if name not in (*_FUNCTIONS, _SIGNING_REVISION))
"""The fields that are columns of `cases`."""


def select_field(name: str, table: str = "cases") -> str:
    if name in STORED:
        return f"{table}.{name}"
    if name == _SIGNING_REVISION:
        return f"signing_revision_of({table}.department)"
    return f"CASE WHEN {table}.decision = 'approved' THEN {_FUNCTIONS[name]}({table}.number) END"


def select_case(table: str = "cases", prefix: str = "") -> str:
    """Return the columns in the order of the fields, each named after its field."""
    return ", ".join(f"{select_field(name, table)} AS {prefix}{name}" for name in FIELDS)


def select_listed_case() -> str:
    """Return `select_case` for a statement with many rows. They all get the newest revision of the rules, which is read
    once. Asking for each row whether a rule can apply would take a third of the statement's time."""
    newest = "(SELECT revision FROM signing_rules ORDER BY serial DESC LIMIT 1)"
    columns = {name: select_field(name) for name in FIELDS} | {_SIGNING_REVISION: newest}
    return ", ".join(f"{column} AS {name}" for name, column in columns.items())
