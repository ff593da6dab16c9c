"""What one approval issues. It begins as the item's `result`, and is never stored.

A cancellation, for example, issues a decision without a number or a last day, although its service issues licences.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping
from dataclasses import dataclass, replace
from typing import Any

from services.cases.catalogue import result_fields
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.catalogue.result_fields import Fields
from services.cases.documents.results.domain import DECISION
from services.cases.rules import validation


@dataclass(frozen=True, slots=True)
class ResultPlan:
    item: ServiceItem
    """The published version under which the case was filed. Read from it only what the plan does not have."""
    document_type: str
    form: str
    """`certificate`, `decision`, `record` or `payment`."""
    is_electronic: bool
    """If not, the platform issues a decision, and the office any paper."""
    valid_months: int | None
    validity: Mapping[str, str]
    """The fields that the item names as the first day (`from`) and the last day (`until`)."""
    annex: tuple[str, ...]
    granted: Fields
    """The fields that the office fills in, in their order."""
    required: tuple[str, ...]
    """The granted fields that need a value."""

    @classmethod
    def of(cls, item: ServiceItem) -> ResultPlan:
        declared = item.description.get("result", {})
        return cls(
            item=item,
            document_type=declared.get("code", DECISION),
            form=declared.get("form", DECISION),
            is_electronic=declared.get("electronic", False),
            valid_months=declared.get("valid_months"),
            validity=declared.get("validity", {}),
            annex=tuple(declared.get("annex", ())),
            granted=result_fields.granted_in(item.description),
            required=tuple(declared.get("granted", {}).get("required", ())),
        )

    def as_plain_decision(self) -> ResultPlan:
        """Return the plan of an approval that gives no document, not even on paper."""
        return replace(
            self, document_type=DECISION, form=DECISION, is_electronic=False, valid_months=None, validity={}, annex=()
        )

    def with_granted(self, fields: Fields) -> ResultPlan:
        return replace(self, granted=self.granted | fields)

    def with_required(self, names: Collection[str]) -> ResultPlan:
        return replace(self, required=(*self.required, *names))

    def with_optional(self, names: Collection[str]) -> ResultPlan:
        return replace(self, required=tuple(name for name in self.required if name not in names))

    @property
    def known_fields(self) -> Fields:
        """The form's questions and the granted fields."""
        questions: Fields = self.item.description.get("form", {}).get("properties", {})
        return questions | self.granted

    @property
    def granted_days(self) -> dict[str, str]:
        """The granted fields that are the first day (`from`) and the last day (`until`)."""
        return result_fields.select_days(self.granted)

    @property
    def day_fields(self) -> Mapping[str, str]:
        """The fields with the first and the last day, whoever fills them in."""
        return self.validity or self.granted_days

    def make_validator(self, *, is_for_system: bool) -> validation.FormValidator:
        """Return the validator of what is granted. A department's own system may have given the number and the last day
        already, even if the item leaves them to the platform."""
        schema = result_fields.make_granted_schema(self.granted, self.required)
        if is_for_system and self.item.result:
            schema["properties"] = {result_fields.VALID_UNTIL: {"type": "string", "format": "date"}} | self.granted
        return validation.validator(schema)

    def list_unanswered(self, answers: Mapping[str, Any]) -> list[str]:
        """Return the questions that this result needs, and that have no answer."""
        unanswered = self.item.list_unanswered(answers)
        if not unanswered:
            return []
        printed = [*self.annex, *self.validity.values()]
        needed = result_fields.trace_inputs(self.item.description, printed, self.granted)
        return [name for name in unanswered if name in needed]
