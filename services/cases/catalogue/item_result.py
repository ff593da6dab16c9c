"""The typed model of what a service issues. It is a read-only view of `result` in an item's description."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any, Final, Literal

from onehall.contracts.questions.conditional_documents import QUESTION as SITUATION

Effect = Literal["issues", "replaces", "renews", "ends", "pays", "answers", "acknowledges", "decides"]
"""What an approval does. A successor keeps the last day with `replaces`, and gets a new one with `renews`.
An enquiry ends with an answer (`answers`), and a report with a receipt (`acknowledges`)."""
OncePer = Literal["person", "death", "invoice", "period"]
REPORT_TEXT: Final = "report_text"
"""The question whose answer a receipt quotes."""

GIVES_DOCUMENT: Final = frozenset({"issues", "replaces", "renews"})
ACTS_ON_HELD: Final = frozenset({"replaces", "renews", "ends"})


@dataclass(frozen=True, slots=True)
class ItemResult:
    code: str
    """Its document type, which other items name in their `proofs`."""
    name: dict[str, str]
    form: Literal["certificate", "decision", "record", "payment"]
    is_electronic: bool
    fields: tuple[str, ...]
    """The answers that it states."""
    annex: tuple[str, ...]
    """The columns of rows that it states, each as `group.column`."""
    collection: Literal["at-approval", "announced", "none"]
    effect: Effect | None
    """None if nobody has said what the service does."""
    situation_effects: Mapping[str, Effect]
    """The situations in which it does something else, by their codes."""
    is_handed_back: bool
    """Whether the office takes back the paper that is replaced or ended."""
    is_one_per_holder: bool
    concerns: Literal["applicant", "other"] | None
    """Whom a payment concerns: nobody but the people in the form, or always another person, who must be named.
    None if no editor has settled it, so that the officer names somebody or chooses "nobody"."""
    record_type: str | None = None
    """The type of record with which the department's register answers the enquiry, if one is connected."""
    once_per: OncePer | None = None
    """What a payment is made only once for. None if no editor has declared it."""
    benefit: str | None = None
    """Services that name the same benefit count their payments together."""
    held_by: Literal["person", "company", "either"] | None = None
    """Who holds a type of the city's own. None for a shipped type, and if nobody has said it."""
    is_about_applicant_only: bool = False
    """Whether a supervisor has declared that the imported service has no subject to state."""

    @classmethod
    def of(cls, described: Mapping[str, Any]) -> ItemResult:
        return cls(
            code=described["code"],
            name=described["name"],
            form=described["form"],
            is_electronic=described["electronic"],
            fields=tuple(described.get("fields", ())),
            annex=tuple(described.get("annex", ())),
            collection=described.get("collection", "at-approval"),
            effect=described.get("effect"),
            situation_effects=described.get("situation_effects", {}),
            is_handed_back=described.get("hand_back", False),
            is_one_per_holder=described.get("one_per_holder", False),
            concerns=described.get("concerns"),
            record_type=described.get("record_type"),
            once_per=described.get("once_per"),
            benefit=described.get("benefit"),
            held_by=described.get("held_by"),
            is_about_applicant_only=described.get("is_about_applicant_only", False),
        )

    @property
    def effects(self) -> frozenset[Effect]:
        """All that the service does, in any situation."""
        if self.effect is None:
            return frozenset()
        return frozenset({self.effect, *self.situation_effects.values()})

    @property
    def acts_on_held(self) -> bool:
        return bool(self.effects & ACTS_ON_HELD)

    @property
    def is_issuer(self) -> bool:
        """Whether somebody who has no such document can get one here."""
        return self.effect is None or bool(self.effects & {"issues", "answers", "acknowledges"})

    def effect_for(self, answers: Mapping[str, Any]) -> Effect | None:
        return self.situation_effects.get(str(answers.get(SITUATION)), self.effect)
