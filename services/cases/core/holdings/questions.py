"""Which questions of a form ask for the ID numbers and credit codes of holders, and for their bank accounts."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from typing import Any

from chassis.domain.question_kinds import KINDS
from services.cases.catalogue.applicant_facts import BANK_ACCOUNT, CREDIT_CODE, ID_NUMBER, MARK, NUMBER_FORMATS
from services.cases.catalogue.document_kinds import shipped_types
from services.cases.catalogue.in_memory import ServiceItem


def list_own_questions(item: ServiceItem) -> list[str]:
    """Return the questions for the applicant's ID number."""
    return [name for name, schema in _list_schemas(item).items() if schema.get(MARK) == ID_NUMBER]


def list_company_questions(item: ServiceItem) -> list[str]:
    return [name for name, schema in _list_schemas(item).items() if schema.get(MARK) == CREDIT_CODE]


def list_other_questions(item: ServiceItem) -> list[str]:
    """Return the questions for other people's ID numbers, such as a child's or a dead person's. Rows do not count."""
    return [
        name
        for name, schema in _list_schemas(item).items()
        if schema.get(MARK) != ID_NUMBER and schema.get("format") in NUMBER_FORMATS
    ]


def list_required_others(item: ServiceItem) -> set[str]:
    """Return the questions for other people's ID numbers that are required, always or on some condition, and are not
    only on optional forms."""
    optional = {name for form in item.online_forms if not form.is_required for name in form.questions}
    optional -= {name for form in item.online_forms if form.is_required for name in form.questions}
    questions = {name: item.form.questions[name] for name in list_other_questions(item) if name not in optional}
    return {name for name, question in questions.items() if question.is_required or question.requirements}


def _list_schemas(item: ServiceItem) -> Mapping[str, Mapping[str, Any]]:
    schemas: Mapping[str, Mapping[str, Any]] = item.description.get("form", {}).get("properties", {})
    return schemas


def names_employee(item: ServiceItem, differing: Collection[str]) -> bool:
    """Return whether the ID number in a company's form is that of a holder, and not just its handler's. `differing`
    are the answers that differ from the handler's account."""
    known = shipped_types().get(item.result.code) if item.result else None
    if (known and known.held_by == "person") or (item.result and item.result.held_by == "person"):
        return True
    return not set(list_own_questions(item)).isdisjoint(differing)


def list_account_questions(item: ServiceItem) -> list[str]:
    return [name for name, question in item.form.questions.items() if is_account(question.schema)]


def is_account(schema: Mapping[str, Any]) -> bool:
    """Of a source's kind `bank-account`, only the pattern is left in the compiled item."""
    if schema.get(MARK) == BANK_ACCOUNT or schema.get("format") == "bank-card":
        return True
    return bool(schema.get("pattern") == KINDS["bank-account"].schema["pattern"])
