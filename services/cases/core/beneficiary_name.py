"""The beneficiary's name: whom a case is about, for the lists and messages of its applicant. Parents apply for each of
their children.

It is the first name that the result states, or the one that the item names (`named_by`). Staff's lists and events never
have it. A company's case has the company's name instead of that of the member who filed it, who may have left.
"""

from __future__ import annotations

import json
import re
from collections.abc import Collection, Iterable
from typing import Any, Final, TypedDict

from sqlalchemy import text

from chassis.db.prepared_statements import Prepared
from onehall.contracts.actors import COMPANY_PREFIX, is_company
from services.cases.core import handler_id_masking
from services.cases.core.authorization_sql import Scope, in_scope
from services.cases.core.transaction import Transaction
from services.cases.rules.case_number import is_case_number
from services.cases.rules.company import Company
from services.cases.rules.workflow.case import Case

MAX_NAME_LENGTH: Final = 100
MAX_CASES: Final = 100


def named(case: str = "cases", owner: str = "") -> str:
    """Return the SQL expression for the name that a case has in lists. `case` is the alias of the table. The statement
    needs the parameter `named_by` (`Catalogue.named_by`). `owner` is the table with the applicant, if another."""
    answer = f"coalesce(CAST(:named_by AS jsonb) ->> {case}.item, CAST(:named_by AS jsonb) ->> '*')"
    is_members = f"starts_with({owner or case}.applicant, '{COMPANY_PREFIX}') AND {answer} = 'full_name'"
    current = f"(SELECT name FROM companies WHERE account = {owner or case}.applicant)"  # noqa: S608
    # Companies from release 0.5 have no copy until an upgrade is finished, here and in `named_view`.
    company = f"CASE WHEN {is_members} THEN coalesce({current}, nullif({case}.form ->> 'company_name', '')) END"
    return f"left(coalesce({company}, {case}.form ->> {answer}), {MAX_NAME_LENGTH})"


_LIST: Final = text(
    f"SELECT number, item, {named()} AS named FROM cases WHERE number = ANY (:numbers) AND {in_scope()}"  # noqa: S608
)
# the newest applications for the same service are those that somebody could take for this one
_BESIDE: Final = Prepared(
    "names_beside",
    f"""
    SELECT c.number, {named("c")} AS named, ARRAY(
        SELECT {named("other")} FROM cases AS other
        WHERE other.applicant = c.applicant AND other.item = c.item AND other.number <> c.number
        ORDER BY other.number DESC LIMIT 10
    ) AS others
    FROM cases AS c WHERE c.number = ANY (:numbers)
    """,  # noqa: S608
)


def list_named(tx: Transaction, numbers: Collection[str]) -> dict[str, str]:
    """Map the numbers of the person's own cases to the names that these have in lists. Other numbers are left out. An
    agent learns only of what their mandate covers."""
    valid_numbers = [number for number in list(numbers)[:MAX_CASES] if is_case_number(number)]
    if not valid_numbers or not tx.actor.subject:
        return {}
    values = {"numbers": valid_numbers, "named_by": tx.catalogue.named_by} | Scope.of(tx.actor).values
    rows = tx.session.execute(_LIST, values)
    return {row.number: row.named for row in rows if row.named}


def list_called(tx: Transaction, numbers: Collection[str]) -> dict[str, dict[str, Any]]:
    """Map the numbers of the person's own cases to `{"item_name", "named"}`: the name of the service item, and the name
    of the person whom the case is about. Other numbers are left out."""
    valid_numbers = [number for number in list(numbers)[:MAX_CASES] if is_case_number(number)]
    if not valid_numbers or not tx.actor.subject or tx.actor.is_for_another:
        return {}
    values = {"numbers": valid_numbers, "named_by": tx.catalogue.named_by} | Scope.of(tx.actor).values
    return {
        row.number: {"item_name": tx.catalogue.name_of(row.item), "named": row.named}
        for row in tx.session.execute(_LIST, values)
    }


class NamedForm(TypedDict):
    form: dict[str, Any]
    named: str | None


def named_view(tx: Transaction, case: Case, form: dict[str, Any], company: Company | None) -> NamedForm:
    """Return the form of a case, and whom it is about."""
    item = tx.item(case.item, case.item_version)
    field, form = item.named_by or "", handler_id_masking.mask(handler_id_masking.masked_fields(tx, item), form)
    answer = form.get(field)
    if field == "full_name" and is_company(case.applicant):
        answer = company.name if company else form.get("company_name") or answer
    return {"form": form, "named": answer[:MAX_NAME_LENGTH] if isinstance(answer, str) else None}


def list_masked_names(tx: Transaction, cases: Iterable[Case]) -> dict[str, str]:
    """Map the numbers of cases to partly masked names, for messages that others may read, too."""
    items = {
        case.number: tx.item(case.item, case.item_version) for case in cases if not _is_named_after_company(tx, case)
    }
    named_by = {item.code: item.named_by for item in items.values() if item.named_by}
    if not named_by:
        return {}
    numbers = [number for number, item in items.items() if item.named_by]
    rows: Iterable[Any] = _BESIDE.execute(tx.session, {"numbers": numbers, "named_by": json.dumps(named_by)})
    return {row.number: mask_name(row.named, [each for each in row.others if each]) for row in rows if row.named}


def _is_named_after_company(tx: Transaction, case: Case) -> bool:
    """A company's messages have its whole name already."""
    return is_company(case.applicant) and tx.item(case.item, case.item_version).named_by in (
        "full_name",
        "company_name",
    )


_WORDS: Final = re.compile("[ ·•,，]+")


def mask_name(name: str, others: Collection[str] = ()) -> str:
    """Return a partly masked name, by which the family knows the person: 陈安*.

    It must not be confused with the names in `others`. Many brothers and sisters share a character: beside 陈子乐,
    陈子安 is 陈*安.
    """
    other_variants = [_masked_variants(each) for each in others if each != name]
    own = _masked_variants(name)
    return next(
        (part for index, part in enumerate(own) if all(part != other[index] for other in other_variants)), own[0]
    )


def _masked_variants(name: str) -> tuple[str, str, str]:
    """Return three masked variants of a name, the usual one first."""
    words = [each for each in _WORDS.split(name) if each]
    if len(words) > 1:
        return f"{words[0]} *", f"* {words[-1]}", f"{words[0][0]}* {words[-1]}"
    if len(name) <= len("陈安"):
        # a family shares the first character
        part = name if len(name) == 1 else f"*{name[1:]}"
        return part, part, part
    visible = max(2, len(name) // 2)
    return f"{name[:visible]}*", f"{name[0]}*{name[-1]}", f"*{name[-visible:]}"
