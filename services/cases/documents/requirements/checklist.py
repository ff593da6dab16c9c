"""What an application needs: a line for each document. This module uses no clock and no database.

A missing file does not block an acceptance, because the document may have arrived on paper or as evidence. Staff see
the list of missing documents, and decide.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, replace
from enum import Enum, StrEnum, auto
from typing import Any, Final

from onehall.contracts.questions import ApplicableDocument, Document, Form, conditional_documents, held_licence
from onehall.contracts.questions.conditions import Condition
from services.cases.documents.attachments.domain import ACCEPTANCE, DEPARTMENT, declarable, is_owed, printed_in
from services.cases.documents.requirements.ways import (
    ASKED,
    HELD_LICENCE,
    SEEN,
    UNSENT,
    WAYS,
    Category,
    Facts,
    Records,
    Visit,
    Way,
)
from services.cases.rules.workflow import step_conditions
from services.cases.rules.workflow.procedure import Procedure


class State(Enum):
    PROVIDED = auto()
    ASKED_OF_SOURCE = auto()
    """The applicant need do nothing, but staff do not have it yet."""
    STATED_ABSENT = auto()
    REQUESTED_AGAIN = auto()
    """Staff wait for it, although it was provided before or is not required."""
    DUE_AT_FILING = auto()
    DUE_BY_ACCEPTANCE = auto()
    MAY_FOLLOW = auto()
    """It is due, but a provisional acceptance can come first."""
    DEPENDS_ON_ANSWERS = auto()
    NOT_DUE = auto()
    """It is optional, or not the applicant's to hand in."""


class Bring(StrEnum):
    """What to do about a document before going to the hall. These are the published statuses of `BookedDocument`."""

    BRING = "bring"
    IF_NEEDED = "if-needed"
    PROVIDED = "provided"
    FETCHED = "fetched"
    SPARED = "spared"


_MISSING: Final = (State.DUE_AT_FILING, State.DUE_BY_ACCEPTANCE)
_DUE: Final = (*_MISSING, State.MAY_FOLLOW)
_ANSWERS_REQUEST: Final = (Category.UPLOADED, Category.SEEN, Category.FETCHED, Category.DECLARED)
_PROVIDES_PARTS: Final = (Category.UPLOADED, Category.SEEN, Category.DECLARED, Category.ABSENT)
_BRING: Final = {
    Category.FETCHED: Bring.FETCHED,
    Category.GENERATED: Bring.FETCHED,
    Category.UPLOADED: Bring.PROVIDED,
    Category.SEEN: Bring.PROVIDED,
    Category.DECLARED: Bring.PROVIDED,
    Category.CONFIRMED: Bring.PROVIDED,
    Category.WAIVED: Bring.SPARED,
    Category.ABSENT: Bring.IF_NEEDED,
}
"""Where several apply, the first counts."""


@dataclass(frozen=True, slots=True)
class Line:
    """One document, or that of one row. `ways` provide it. `recorded` also has those that do not count, such as a
    statement of absence that staff have overruled."""

    document: Document
    ways: tuple[Way, ...]
    recorded: tuple[Way, ...]
    state: State
    bring: Bring
    may_declare: bool

    @property
    def code(self) -> str:
        return self.document.code

    @property
    def is_required(self) -> bool:
        return bool(self.document.described["required"])

    def has(self, *categories: Category) -> bool:
        return any(way.category in categories for way in self.ways)


@dataclass(frozen=True, slots=True)
class Checklist:
    """`item` is the description with the documents of `lines`. Provided does not mean proven: see `Way.is_proof`."""

    item: dict[str, Any]
    facts: Facts
    lines: tuple[Line, ...]
    requested: tuple[str, ...]
    """The documents of staff's last request that were not provided since. Staff had seen what was there before."""
    replaced: tuple[Line, ...]
    """The documents that the form has dropped, because the applicant has chosen the licence that they hold."""
    visit: Visit

    def list_in(self, *states: State) -> list[str]:
        return [line.code for line in self.lines if line.state in states]

    def list_due_at_filing(self, *, is_whole: bool) -> list[str]:
        """A filing that `is_whole` also brings what is due by the acceptance."""
        return self.missing if is_whole else self.list_in(State.DUE_AT_FILING)

    @property
    def named_lines(self) -> list[Line]:
        """The lines that people read. A compound material is named by its parts."""
        return [line for line in self.lines if not line.document.is_split]

    @property
    def missing(self) -> list[str]:
        """What the applicant must hand in before the acceptance."""
        return self.list_in(*_MISSING)

    @property
    def due(self) -> list[str]:
        """What the applicant must hand in, now or later."""
        return self.missing + self.list_in(State.MAY_FOLLOW)

    @property
    def confirmable(self) -> list[str]:
        """The forms for which the reader's confirmation replaces the upload."""
        allowed = set(self.facts.fillable).difference(self.facts.demanded) if self.facts.may_confirm else set()
        return [line.code for line in self.lines if line.code in allowed and line.document.is_confirmable]

    @property
    def unseen(self) -> list[str]:
        """What is due, and nobody has looked at. A certificate's photo that was seen is due, but need not be shown
        again for the acceptance."""
        seen = {line.code for line in self.lines if SEEN in line.recorded}
        return [code for code in self.due if code not in seen]

    @property
    def unobtained(self) -> list[Line]:
        """The required documents that staff do not have, although the applicant does not owe them: their source has
        not answered, or was never asked."""
        lines = []
        for line in self.lines:
            is_unasked = line.state is State.NOT_DUE and line.document.source == DEPARTMENT
            if line.is_required and (is_unasked or line.state is State.ASKED_OF_SOURCE):
                lines.append(line)
        return lines

    @property
    def lacking(self) -> list[str]:
        """What staff do not have of the documents that the applicant owes."""
        asked = [line for line in self.lines if line.state is State.ASKED_OF_SOURCE]
        return self.due + [line.code for line in asked if is_owed(line.document.described)]


def build(item: dict[str, Any], answers: Mapping[str, Any] | None, facts: Facts) -> Checklist:
    """Return the checklist for an item's description. Without `answers`, the situation is unknown."""
    if answers is not None:
        item = _resolve(item, answers, facts)
    elif any("own_in" in described for described in item.get("documents", ())):
        item = item | {"documents": [Document.of(entry).in_situation(None).described for entry in item["documents"]]}
    visit = facts.visit or _find_visit(item, answers)
    builder = _Builder(item, facts, visit)
    lines = tuple(builder.build_line(document) for document in list_documents(item))
    replaced = tuple(builder.build_line(document, HELD_LICENCE) for document in _list_replaced(item, answers))
    return Checklist(item, facts, lines, builder.requested, replaced, visit)


def can_all_wait(item: dict[str, Any]) -> bool:
    """Return whether no document is `DUE_AT_FILING`, whatever the answers and the facts are."""
    return all(map(_can_wait, conditional_documents.unresolved(item).get("documents", ())))


def _can_wait(described: Mapping[str, Any]) -> bool:
    return bool(described.get("needed") == ACCEPTANCE)


def list_documents(item: Mapping[str, Any]) -> list[Document]:
    """Return the documents of a description. The photo that its certificate shows `is_printed`."""
    photo = printed_in(item)
    return [
        Document.of(described | {"is_printed": True} if described["code"] == photo else described)
        for described in item.get("documents", ())
    ]


def _find_visit(item: Mapping[str, Any], answers: Mapping[str, Any] | None) -> Visit:
    visits = [step for step in item.get("steps", ()) if step.get("in_person")]
    if not visits or answers is None:
        return Visit.NONE
    if any(map(Condition.of_entry, visits)):
        skipped = step_conditions.resolve(Procedure.of(item), Form.of(item), answers).skipped
        if all(step["code"] in skipped for step in visits):
            return Visit.NONE
    return Visit.DUE


def _resolve(item: dict[str, Any], answers: Mapping[str, Any], facts: Facts) -> dict[str, Any]:
    if not conditional_documents.has_conditions(item):
        return item
    resolved = conditional_documents.resolve(item, answers, facts.kept)
    # A correction that is not sent yet may have files for rows that it will add.
    known = {described["code"] for described in resolved["documents"]}
    unsent = {file.document for file in facts.files if file.answers is not None} - known
    resolved["documents"] += [
        ApplicableDocument(document, None).described | {"code": code, "required": False, "may_be_declared": False}
        for code in sorted(unsent)
        for document in map(Document.of, item["documents"])
        if code.startswith(f"{document.code}--")
    ]
    return resolved


def _list_replaced(item: dict[str, Any], answers: Mapping[str, Any] | None) -> list[Document]:
    if answers is None or not held_licence.is_in(item):
        return []
    form = Form.of(conditional_documents.unresolved(item))
    asked = {document.code for document in form.documents_for(answers)}
    on_paper = replace(form, licence_type=None).documents_for(answers)
    return [Document.of(document.described) for document in on_paper if document.code not in asked]


class _Builder:
    def __init__(self, item: Mapping[str, Any], facts: Facts, visit: Visit) -> None:
        self._facts = facts
        self._records: dict[Way, Records | None] = {way: way.list_records(facts) for way in WAYS}
        self._extend_to_parts(item)
        self._declarable = declarable(item)
        self._is_provisional = bool(item.get("provisional_acceptance", {}).get("open"))
        self._visit = visit
        self.requested = self._list_requested(item)

    def build_line(self, document: Document, *known: Way) -> Line:
        recorded = known + tuple(
            way
            for way, records in self._records.items()
            if (records is None or document.code in records) and way.rule(document, self._facts)
        )
        ways = tuple(way for way in recorded if not way.is_void(document, self._facts))
        state = self._find_state(document, ways)
        is_open = document.code not in self._facts.demanded and all(way.category is Category.ABSENT for way in recorded)
        may_declare = is_open and document.code in self._declarable
        return Line(document, ways, recorded, state, self._find_bring(document, ways, state), may_declare)

    def _extend_to_parts(self, item: Mapping[str, Any]) -> None:
        """What is recorded under a compound material counts for each part, in the same way and from the same time."""
        parts = [entry for entry in item.get("documents", ()) if "part_of" in entry]
        if not parts:
            return
        for way, records in self._records.items():
            if not records or way.category not in _PROVIDES_PARTS:
                continue
            extended = dict(records)
            for part in parts:
                code, whole = part["code"], part["part_of"]
                if whole in records and not self._is_overruled(way, whole, code):
                    extended[code] = max(records[whole], records.get(code, records[whole]))
            self._records[way] = extended

    def _is_overruled(self, way: Way, whole: str, part: str) -> bool:
        """Staff who request a document no longer accept the applicant's word for it."""
        if way.category is Category.ABSENT:
            return whole in self._facts.demanded
        return way.category is Category.DECLARED and part in self._facts.demanded

    def _list_requested(self, item: Mapping[str, Any]) -> tuple[str, ...]:
        request = self._facts.request
        if request is None:
            return ()
        # The document of a row that was removed has no line.
        documents = {document.code: document for document in list_documents(item)}
        answered = set()
        for way, records in self._records.items():
            is_hidden = way in (UNSENT, ASKED) and not self._facts.is_for_applicant
            if not records or way.category not in _ANSWERS_REQUEST or is_hidden:
                continue
            for code, at in records.items():
                if at >= request.at and (code not in documents or way.counts(documents[code], self._facts)):
                    answered.add(code)
        return tuple(code for code in request.documents if code not in answered)

    def _find_state(self, document: Document, ways: tuple[Way, ...]) -> State:
        if not ways and document.asked_if:
            return State.DEPENDS_ON_ANSWERS
        if not ways and is_owed(document.described):
            return self._find_due_state(document)
        if ways == (ASKED,):
            return State.ASKED_OF_SOURCE
        if self._facts.is_answer_awaited and document.code in self.requested:
            return State.REQUESTED_AGAIN
        if not ways:
            return State.NOT_DUE
        return State.STATED_ABSENT if all(way.category is Category.ABSENT for way in ways) else State.PROVIDED

    def _find_due_state(self, document: Document) -> State:
        if self._is_provisional and document.described.get("may_follow"):
            return State.MAY_FOLLOW
        return State.DUE_BY_ACCEPTANCE if _can_wait(document.described) else State.DUE_AT_FILING

    def _find_bring(self, document: Document, ways: tuple[Way, ...], state: State) -> Bring:
        if state is State.REQUESTED_AGAIN:
            return Bring.BRING
        categories = {way.category for way in ways}
        if not categories - {Category.ABSENT} and document.code in self._facts.obtainable:
            return Bring.SPARED
        if not ways and document.is_confirmable and not self._facts.is_filed:
            # It is confirmed with the filing, or the clerk prints it.
            return Bring.SPARED
        bring = next((bring for category, bring in _BRING.items() if category in categories), None)
        is_on_paper = not categories.isdisjoint((Category.UPLOADED, Category.SEEN))
        if self._visit is not Visit.NONE and is_on_paper and bring is Bring.PROVIDED:
            # A picture does not replace the original at the counter.
            return Bring.BRING if self._visit is Visit.DUE else Bring.IF_NEEDED
        if bring is not None:
            return bring
        # Without a consent nobody fetches it, and the visit ends with the decision.
        is_unfetched = document.source == DEPARTMENT and bool(document.keys) and document.described["required"]
        is_needed_at_visit = self._visit is Visit.DUE and is_unfetched and state is State.NOT_DUE
        return Bring.BRING if state in _DUE or is_needed_at_visit else Bring.IF_NEEDED
