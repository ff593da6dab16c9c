"""The beneficiary's name: whom a case is about, for the lists and messages of its applicant. Parents apply for each of
their children.

`Subject` says who that is. Staff's lists and events never have the name.
"""

from __future__ import annotations

import re
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import replace
from typing import Any, Final, NotRequired, TypedDict

from sqlalchemy import text

from chassis.db.prepared_statements import Prepared
from chassis.domain.responses.my_cases import CaseName
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.core import handler_id_masking, protected_answers
from services.cases.core.authorization_sql import Scope, in_scope
from services.cases.core.for_whom import store as for_whom_store
from services.cases.core.forms import loader as form_loader
from services.cases.core.holdings.subject import Subject, find_subject
from services.cases.core.store import FiledCase
from services.cases.core.transaction import Transaction
from services.cases.rules.case_number import is_case_number
from services.cases.rules.workflow.case import Case

MAX_NAME_LENGTH: Final = 100
MAX_CASES: Final = 100


def name_source(case: str = "cases", form: str = "") -> str:
    """Return the SQL expression from which `read_name` takes a case's name. `case` is the alias of the table. `form` is
    the expression for the form, if it is not that of a case."""
    company = f"(SELECT name FROM companies WHERE account = {case}.applicant)"  # noqa: S608
    columns = ", ".join(f"{case}.{column}" for column in ("number", "item", "item_version", "applicant"))
    stored = f"{form or form_loader.of_case(case)}, encode({case}.for_whom, 'hex')"
    return f"json_build_array({columns}, {company}, {stored})"


def read_name(tx: Transaction, source: Sequence[Any], item: ServiceItem | None = None) -> str | None:
    """Return the name that a case has in lists. `item` is the version to read it by, if not the published one."""
    number, code, version, applicant, company, stored_form, stored_for_whom = source
    form = form_loader.read_or_none(tx.ciphers.forms, stored_form)
    if form is None:
        return None
    for_whom = for_whom_store.decrypt(tx.ciphers.for_whom, number, bytes.fromhex(stored_for_whom or ""))
    subject = Subject(item or _find_item(tx, code, version), form, for_whom)
    return _find_name(_mask_answers(tx, subject), applicant, company)


def _find_item(tx: Transaction, code: str, version: int) -> ServiceItem:
    """An earlier version may cost a statement, so lists load it only if the service has no form any more."""
    if code in tx.catalogue and "form" in tx.catalogue.get(code).description:
        return tx.catalogue.get(code)
    return tx.item(code, version)


def _find_name(subject: Subject, applicant: str, company: str | None) -> str | None:
    name = subject.find_name(applicant, company)
    return name[:MAX_NAME_LENGTH] if name else None


def _mask_answers(tx: Transaction, subject: Subject) -> Subject:
    masked = handler_id_masking.masked_fields(tx, subject.item)
    if not masked and not protected_answers.list_withheld(tx, subject.item, subject.answers):
        return subject
    readable = protected_answers.withhold(tx, subject.item, subject.answers)
    return replace(subject, answers=handler_id_masking.mask(masked, readable))


_LIST: Final = text(
    f"SELECT number, item, {name_source()} AS named FROM cases WHERE number = ANY (:numbers) AND {in_scope()}"  # noqa: S608
)
_MAX_BESIDE: Final = 10
# the newest applications for the same service are those that somebody could take for this one. Cases of one applicant
# and service share them, so each form is read once
_BESIDE: Final = Prepared(
    "names_beside",
    f"""
    SELECT alike.numbers, (SELECT name FROM companies WHERE account = alike.applicant) AS company, (
        SELECT jsonb_object_agg(c.number, {name_source("c")}) FROM cases AS c
        WHERE c.number = ANY (alike.numbers || alike.newest)
    ) AS sources, alike.newest
    FROM (
        SELECT own.applicant, array_agg(own.number) AS numbers, ARRAY(
            SELECT other.number FROM cases AS other WHERE other.applicant = own.applicant AND other.item = own.item
            ORDER BY other.number DESC LIMIT {_MAX_BESIDE + 1}
        ) AS newest
        FROM cases AS own WHERE own.number = ANY (:numbers) GROUP BY own.applicant, own.item, own.item_version
        OFFSET 0
    ) AS alike
    """,  # noqa: S608
)


def list_named(tx: Transaction, numbers: Collection[str]) -> dict[str, str]:
    """Map the numbers of the person's own cases to the names that these have in lists. Other numbers are left out. An
    agent learns only of what their mandate covers."""
    valid_numbers = [number for number in list(numbers)[:MAX_CASES] if is_case_number(number)]
    if not valid_numbers or not tx.actor.subject:
        return {}
    values = {"numbers": valid_numbers} | Scope.of(tx.actor).values
    rows = tx.session.execute(_LIST, values)
    return {row.number: name for row in rows if (name := read_name(tx, row.named))}


def list_called(tx: Transaction, numbers: Collection[str]) -> dict[str, CaseName]:
    """Map the numbers of the person's own cases to their names. Other numbers are left out."""
    valid_numbers = [number for number in list(numbers)[:MAX_CASES] if is_case_number(number)]
    if not valid_numbers or not tx.actor.subject or tx.actor.is_for_another:
        return {}
    values = {"numbers": valid_numbers} | Scope.of(tx.actor).values
    return {
        row.number: {"item_name": tx.catalogue.name_of(row.item), "named": read_name(tx, row.named)}
        for row in tx.session.execute(_LIST, values)
    }


class NamedForm(TypedDict):
    form: dict[str, Any]
    named: str | None
    withheld: NotRequired[list[str]]


def named_view(tx: Transaction, found: FiledCase) -> NamedForm:
    """Return the form of a case, and whom it is about."""
    subject = find_subject(tx, found)
    company = found.company.name if found.company else None
    masked = _mask_answers(tx, subject)
    view: NamedForm = {"form": dict(masked.answers), "named": _find_name(masked, found.case.applicant, company)}
    if withheld := protected_answers.list_withheld(tx, subject.item, subject.answers):
        view["withheld"] = withheld
    return view


def list_masked_names(tx: Transaction, cases: Iterable[Case]) -> dict[str, str]:
    """Map the numbers of cases to partly masked names, for messages that others may read, too."""
    items = tx.find_items(list(cases))
    if not items:
        return {}
    masked = {}
    for row in _BESIDE.execute(tx.session, {"numbers": list(items)}).all():
        item = items[row.numbers[0]]
        names = {number: read_name(tx, source, item) for number, source in row.sources.items()}
        for number in row.numbers:
            name = names[number]
            # a company's messages have its whole name already
            if name and name != row.company:
                masked[number] = mask_name(name, _list_other_names(number, row.newest, names))
    return masked


def _list_other_names(number: str, newest: list[str], names: Mapping[str, str | None]) -> set[str]:
    """Return the names in the applicant's newest other cases, from which the masked name must differ."""
    others = [other for other in newest if other != number]
    found = set()
    for other in others[:_MAX_BESIDE]:
        if name := names[other]:
            found.add(name)
    return found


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
