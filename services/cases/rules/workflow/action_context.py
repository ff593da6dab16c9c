"""The context of an action: its input, and everything else that its result depends on."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import date, datetime
from typing import Any, Final

from chassis.domain.working_days import Calendar
from onehall.contracts.actors import Actor
from services.cases.rules.workflow.case import Case
from services.cases.rules.workflow.deadlines import Rules
from services.cases.rules.workflow.procedure import Procedure, Step


@dataclass(frozen=True, slots=True)
class Missing:
    """One thing that the applicant has to provide: a document of the item, a field of the form, or something else.

    `reason` says what is wrong with the document that is there (`contracts.correction_reasons`).
    """

    text: str | None = None
    document: str | None = None
    field: str | None = None
    reason: str | None = None

    def to_dict(self) -> dict[str, str]:
        """Return what was asked for, without the reason. The history stores the reasons separately."""
        named = {"document": self.document, "field": self.field, "text": self.text}
        return {name: value for name, value in named.items() if value}


@dataclass(frozen=True, slots=True)
class Paper:
    """A document that is passed on: as `original`, `copy` or `electronic`, and how many copies."""

    document: str
    form: str
    copies: int = 1

    def to_dict(self) -> dict[str, str | int]:
        return {"document": self.document, "form": self.form, "copies": self.copies}


@dataclass(frozen=True, slots=True)
class Appointment:
    """A site visit, a hearing or the like: on which day, perhaps at which time, where, and who comes for the office."""

    on: date
    venue: str
    time: str | None = None
    who: str | None = None

    def to_dict(self) -> dict[str, str]:
        values = {"on": self.on.isoformat(), "time": self.time, "place": self.venue, "who": self.who}
        return {name: value for name, value in values.items() if value}


@dataclass(frozen=True, slots=True)
class Details:
    """The details of an action besides its note.

    `to` is a department, a step or a colleague's account, depending on the action. `tracking` is the tracking number of
    a letter or parcel. `seen` are documents whose originals staff have seen. At an acceptance, no other document may
    be missing. `newer` says what happens to a certificate of a later application (`certificate_replacement_rules`).
    `granted` is what the result says besides the applicant's answers (`results.granted_fields`).
    `appointment` is the one for which a case is suspended. `on_paper` says that staff have seen what a step asks the
    applicant to upload.
    """

    missing: tuple[Missing, ...] = ()
    until: date | None = None
    reason: str | None = None
    to: str | None = None
    way: str | None = None
    region: str | None = None
    papers: tuple[Paper, ...] = ()
    tracking: str | None = None
    seen: tuple[str, ...] | None = None
    newer: str | None = None
    granted: Mapping[str, Any] | None = None
    result: Mapping[str, Any] | None = None
    """The digest of the draft that the officer has seen, and their edits (`results.edits`)."""
    appointment: Appointment | None = None
    on_paper: bool = False
    confirmed: tuple[str, ...] | None = None
    """The warnings that the officer has confirmed. Any other stops an approval."""
    confirmed_reason: str | None = None
    confirmations: tuple[str, ...] | None = None
    """The forms whose statements the applicant has ticked with a correction."""
    withholding: str | None = None
    """What the decision on a request for government information withholds. It is empty if a page has asked in vain."""
    days: int | None = None
    rule: str | None = None
    """The working days of an extension, and the law that allows them."""
    is_dry_run: bool = False
    """An approval only raises its questions and errors. If it has none, it raises the error `dryRun`."""
    for_whom: object = None
    """The answer to "for whom?" that a correction brings, unchecked."""


NO_DETAILS: Final = Details()


@dataclass(frozen=True, slots=True)
class ActionContext:
    """Everything that the result of an action depends on."""

    case: Case
    actor: Actor
    at: datetime
    note: str | None
    details: Details
    procedure: Procedure
    calendar: Calendar
    rules: Rules
    history: Sequence[Any] = ()
    """The entries of the case, if `Action.needs_history`."""
    deemed_on: date | None = None
    """For a late acceptance, the day from which the case counts as accepted (`deemed_acceptance`)."""

    @property
    def step(self) -> Step:
        return self.procedure.step(self.case.step, self.case.status)
