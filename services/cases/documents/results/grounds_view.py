"""The grounds of a decision with the names of its documents, values and steps."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Final

from chassis.domain import case_record
from chassis.domain.responses import grounds as responses
from chassis.domain.responses.case_file import ResultSummary
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.core.grounds.domain import Grounds, Source
from services.cases.core.grounds.warnings import PRINTED
from services.cases.core.handling.assignable_officers import names_of
from services.cases.core.transaction import Transaction
from services.cases.documents.results.domain import Content, Result
from services.cases.documents.results.value_grounds import PERIOD, name_table
from services.cases.documents.results.views import fields_with_holder, stated_fields

_PERIOD: Final = {"zh-Hans": "有效期限", "zh-Hant": "有效期限", "en": "Period of validity"}


def describe_grounds(
    result: Result, content: Content, item: ServiceItem, people: Mapping[str, responses.Person]
) -> responses.Grounds | None:
    """Return what the applicant may read, or None if nothing was recorded or can be decrypted. Members of staff
    (`list_staff`) are named only if they are among the `people`."""
    grounds = content.grounds
    if grounds is None or grounds.is_lost:
        return None
    documents = {document["code"]: document["name"] for document in item.description.get("documents", ())}
    steps = {step["code"]: step["name"] for step in item.description.get("steps", ())}
    described: responses.Grounds = {
        "is_automatic": content.is_automatic,
        "checks": [{"check": check.value, "outcome": outcome.value} for check, outcome in grounds.checks.items()],
        "documents": [
            {"code": code, "name": _name_document(documents, code), "proof": proof.value}
            for code, proof in grounds.documents.items()
        ],
        "values": [*_describe_holder(result, content, item), *_describe_values(grounds, content, item, documents)],
        "list_row": _describe_list_row(grounds, people),
        "warnings": None if grounds.warnings is None else [kind for kind in grounds.warnings if kind in PRINTED],
        "steps_not_passed": [steps[code] for code in grounds.steps_not_passed],
        "reason": grounds.printed_reason,
    }
    if grounds.signatures:
        described["signatures"] = [
            {"role": signature.role.value, "by": people.get(signature.account), "at": signature.at}
            for signature in grounds.signatures
        ]
    return described


def add_for_staff(tx: Transaction, summary: ResultSummary, result: Result, content: Content, item: ServiceItem) -> None:
    staff = list_staff(content)
    names = names_of(tx, staff)
    people = {account: responses.Person(account=account, name=names.get(account), system=None) for account in staff}
    summary["grounds"] = describe_grounds(result, content, item, people)
    summary["internal_warnings"] = list_internal_warnings(content)
    if content.unconfirmed:
        summary["unconfirmed"] = content.unconfirmed


def list_internal_warnings(content: Content) -> list[str]:
    confirmed = content.grounds.warnings if content.grounds else None
    return [kind for kind in confirmed or () if kind not in PRINTED]


def list_staff(content: Content) -> list[str]:
    """Return the accounts that the grounds name."""
    grounds = content.grounds
    if grounds is None:
        return []
    accounts = [signature.account for signature in grounds.signatures]
    if grounds.list_row and grounds.list_row.approved_by:
        accounts.append(grounds.list_row.approved_by)
    return accounts


def _name_document(names: Mapping[str, case_record.Texts], code: str) -> case_record.Texts:
    """The code of a row's document ends with the row's id."""
    return names.get(code) or names.get(code.rpartition("--")[0], {"zh-Hans": code})


def _describe_holder(result: Result, content: Content, item: ServiceItem) -> list[responses.ValueGround]:
    """A company's name and code come from its account if the form does not ask for them."""
    if not content.is_automatic or result.company is None:
        return []
    added = [field for field in fields_with_holder(result, content, item) if field["name"] not in content.fields]
    return [{"title": field["title"], "source": Source.ACCOUNT.value, "document": None} for field in added]


def _describe_values(
    grounds: Grounds, content: Content, item: ServiceItem, documents: Mapping[str, case_record.Texts]
) -> list[responses.ValueGround]:
    titles = {PERIOD: _PERIOD} | {field["name"]: field["title"] for field in stated_fields(content, item)}
    titles |= {name_table(table["name"]): table["schema"]["x-title"] for table in content.annex}
    values: list[responses.ValueGround] = []
    for name, ground in grounds.values.items():
        if name in titles and (content.is_automatic or ground.source is Source.STATEMENT):
            document = _name_document(documents, ground.document) if ground.document else None
            values.append({"title": titles[name], "source": ground.source.value, "document": document})
    return values


def _describe_list_row(grounds: Grounds, people: Mapping[str, responses.Person]) -> responses.ListRow | None:
    row = grounds.list_row
    if row is None:
        return None
    return {
        "title": row.title,
        "line": row.line,
        "approved_by": people.get(row.approved_by or ""),
        "approved_at": row.approved_at,
    }
