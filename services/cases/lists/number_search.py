"""Finds cases by any number or code that people have for them, other than the whole case number."""

from __future__ import annotations

import re
from typing import Final

from sqlalchemy import text

from chassis.domain.department_filter import department_values, in_department
from onehall.contracts import typed
from services.cases.casework.progress.codes import ProgressKeys
from services.cases.core.clerk_reach import IN_REACH, bind_reach
from services.cases.core.external_references import store as references
from services.cases.core.transaction import Transaction
from services.cases.documents.results import number_blind_index

MAX_MATCHES: Final = 200

# people say 尾号 ("number ending in") before the last digits
_ENDING: Final = re.compile("(?:尾号|尾號|尾数|尾數|…|\\.\\.\\.)?([0-9]{4,17})")
# all cases of a day begin alike, so only the end tells them apart. The first part reads the index of the last four
# digits, whatever the planner thinks of the second one
_ENDING_IN: Final = text(
    f"""
    WITH ending AS MATERIALIZED (
        SELECT number, department, handler, region, item, applicant, filed_hall FROM cases
        WHERE right(number, 4) = right(:digits, 4)
    )
    SELECT number FROM ending
    WHERE number LIKE '%' || :digits AND (CAST(:applicant AS text) IS NULL OR applicant = :applicant)
        AND (CAST(:department AS text) IS NULL OR {in_department()} OR {in_department("handler")})
        AND {IN_REACH}
    ORDER BY number DESC LIMIT :most
    """  # noqa: S608
)


def find_ending(tx: Transaction, query: str, applicant: str | None, department: str | None) -> list[str]:
    """Return the newest cases of this applicant or department whose number ends in these digits, four or more."""
    ending = _ENDING.fullmatch(typed.compact(query).replace("-", ""))
    if ending is None:
        return []
    values = {"digits": ending[1], "applicant": applicant, "department": department, "most": MAX_MATCHES}
    reader = department_values(tx.actor) | bind_reach(tx.actor)
    return list(tx.session.execute(_ENDING_IN, reader | values).scalars())


def find_cases(tx: Transaction, keys: ProgressKeys | None, query: str, department: str | None) -> list[str]:
    """Return the cases that staff mean by a progress code, a number or code that a result prints, the number of a
    partner or another system, or the last digits of the case number.

    The caller must check who may see them.
    """
    opened = [each.number for each in (keys.decode_code(query) if keys else ())]
    printed = number_blind_index.find_cases(tx, query)
    known = references.find_cases(tx.session, query)
    return [*opened, *printed, *known, *find_ending(tx, query, None, department)]
