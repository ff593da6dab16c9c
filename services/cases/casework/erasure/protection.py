"""Decides which answers of a form, and which fields of a revoked result, two officers may erase.

Only texts are erased, so that the placeholder has the type that API clients expect. What the check for earlier payments
reads must stay in the form, too, because a key rotation rebuilds its hashes from there.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import Any, Final, NamedTuple

from onehall.contracts import identity_documents
from onehall.contracts.events import CaseApproved
from onehall.contracts.questions import held_licence
from onehall.contracts.questions.question import kind_of
from services.cases.catalogue import applicant_facts as facts
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.catalogue.result_fields import NUMBER, is_amount, known_in
from services.cases.core import store as cases
from services.cases.core.duplicate_claims.domain import counted_in
from services.cases.core.holdings.questions import is_account
from services.cases.core.holdings.scope import find_scope, is_payment
from services.cases.core.transaction import Transaction
from services.cases.documents.results.domain import Content, Result
from services.cases.documents.results.payments import may_have_paid
from services.cases.rules.workflow.case import Case

_TEXT_KINDS: Final = ("text", "long-text", "code", "phone", "email", "id-number")
_KEPT_FACTS: Final = (*facts.OF_PAYMENT, facts.COMPANY_NAME, facts.CREDIT_CODE)

Schema = Mapping[str, Any]


class Value(NamedTuple):
    """A text in a form or a result. A cell has the `name` of its table, and its `column` and `row`."""

    name: str
    text: str
    column: str | None = None
    row: int | None = None

    @property
    def path(self) -> str:
        """The spelling that `counts_once` has for a question or a column."""
        return f"{self.name}.{self.column}" if self.column else self.name

    @property
    def key(self) -> str:
        return f"{self.path}.{self.row}" if self.column else self.path

    def find_schema(self, schemas: Mapping[str, Schema]) -> Schema | None:
        schema = schemas.get(self.name)
        if schema and self.column:
            schema = schema.get("items", {}).get("properties", {}).get(self.column)
        return schema


def list_values(answers: Mapping[str, Any]) -> Iterator[Value]:
    for name, answer in answers.items():
        if isinstance(answer, str) and answer:
            yield Value(name, answer)
        elif isinstance(answer, list):
            yield from _list_cells(name, answer)


def _list_cells(table: str, rows: Sequence[object]) -> Iterator[Value]:
    for index, row in enumerate(rows):
        if not isinstance(row, dict):
            continue
        for column, cell in row.items():
            if isinstance(cell, str) and cell and column != "id":
                yield Value(table, cell, column, index)


@dataclass(frozen=True, slots=True)
class Protection:
    versions: Sequence[ServiceItem]
    """The filed version of the item and today's, because a question may have been marked later."""
    is_paid: bool
    """The case was approved at some time, and later checks count that as a payment."""
    names_payee: bool
    """It is known to have paid, so the names of other people may say for whom."""
    has_holder: bool
    """Later cases find it by its applicant's number, or its approval is still in force."""

    def keeps_answer(self, value: Value) -> bool:
        return self._keeps(value, {}, keeps_holder=self.has_holder)

    def keeps_field(self, value: Value, own_schemas: Mapping[str, Schema]) -> bool:
        """A revoked licence is found by its case's form, so it need not go on naming anybody."""
        return self._keeps(value, own_schemas, keeps_holder=self.is_paid)

    def identifies(self, value: Value) -> bool:
        """Return whether the checks of an approval look for this person."""
        schemas = self._list_schemas(value, {})
        return self._is_holder(value, schemas) or any(map(_is_id_number, schemas))

    def _keeps(self, value: Value, own_schemas: Mapping[str, Schema], *, keeps_holder: bool) -> bool:
        schemas = self._list_schemas(value, own_schemas)
        if not schemas or kind_of(schemas[0]) not in _TEXT_KINDS:
            return True
        if value.name == held_licence.QUESTION or self._is_counted(value) or any(map(_is_always_kept, schemas)):
            return True
        if keeps_holder and self._is_holder(value, schemas):
            return True
        if self.names_payee and any(map(_is_other_name, schemas)):
            return True
        is_number_in_row = value.column is not None and identity_documents.recognized(value.text) is not None
        return self.is_paid and (is_number_in_row or any(map(_is_id_number, schemas)))

    def _list_schemas(self, value: Value, own_schemas: Mapping[str, Schema]) -> list[Schema]:
        sources = [own_schemas, *(known_in(item.description) for item in self.versions)]
        return list(filter(None, map(value.find_schema, sources)))

    def _is_counted(self, value: Value) -> bool:
        for item in self.versions:
            if any(value.path in rule["answers"] for rule in item.description.get("counts_once", ())):
                return True
            # a rule may also read a question that it does not name, such as one that a table has replaced
            if any(value.name in counted.answers for counted in counted_in(item.description, {value.name: value.text})):
                return True
        return False

    def _is_holder(self, value: Value, schemas: Sequence[Schema]) -> bool:
        if any(item.named_by == value.path for item in self.versions):
            return True
        return any(schema.get(facts.MARK) in (facts.NAME, facts.ID_NUMBER) for schema in schemas)


def load_protection(tx: Transaction, case: Case, issued: Sequence[tuple[Result, Content]]) -> Protection:
    versions = list_versions(tx, case)
    approvals = [(result, content) for result, content in issued if result.decision == "approved"]
    if not approvals and not _was_approved(tx, case):
        return Protection(versions, is_paid=False, names_payee=False, has_holder=False)
    names_payee = is_payment(tx.catalogue, versions[0]) or any(_states_payment(content) for _, content in approvals)
    is_paid = names_payee or may_have_paid(tx, versions[0])
    is_last_void = bool(approvals) and approvals[-1][0].is_void
    is_in_force = case.decision == "approved" and not is_last_void
    has_holder = is_paid or is_in_force or find_scope(tx.catalogue, case.item).is_indexed
    return Protection(versions, is_paid, names_payee, has_holder)


def _was_approved(tx: Transaction, case: Case) -> bool:
    """An approved case may have no result, as when it was imported."""
    if case.decision == "approved":
        return True
    return any(entry.event == CaseApproved.type for entry in cases.load_history(tx, case.number))


def list_versions(tx: Transaction, case: Case) -> list[ServiceItem]:
    versions = [tx.item(case.item, case.item_version)]
    if case.item in tx.catalogue:
        versions.append(tx.catalogue.get(case.item))
    return versions


def _states_payment(content: Content) -> bool:
    particulars = content.particulars
    return particulars is not None and bool(particulars.payment or particulars.account)


def _is_always_kept(schema: Schema) -> bool:
    if NUMBER in schema or "x-computed" in schema or schema.get(facts.MARK) in _KEPT_FACTS:
        return True
    return is_account(schema) or ("x-title" in schema and is_amount(schema))


def _is_id_number(schema: Schema) -> bool:
    return schema.get("format") in facts.NUMBER_FORMATS


def _is_other_name(schema: Schema) -> bool:
    return schema.get(facts.MARK) == facts.SOMEBODY_ELSE and kind_of(schema) == "text"
