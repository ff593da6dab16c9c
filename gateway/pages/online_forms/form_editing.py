"""A proposal in the shape of an item's source, so that the item editor's fields can change its questions."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from chassis.domain.paper_forms.layout import Signature, Slot, Span
from chassis.domain.paper_forms.proposal import Doubt, Part, Proposal, ProposedQuestion
from chassis.domain.responses.item_editing import ItemDraft, Source
from chassis.domain.responses.paper_forms import PaperFormView
from chassis.formats.word.blank import BOX
from gateway.i18n import Catalogue
from gateway.pages.item_editor.conditions import questions_at
from gateway.pages.item_editor.fields import Editing
from gateway.pages.online_forms import layout_edits
from gateway.pages.online_forms.places import Places
from gateway.pages.online_forms.proposals.proposer import propose_question
from gateway.pages.online_forms.targets import Target, list_targets


class FormEditing(Editing):
    """The source has a section for each of the applicant's parts, under the part's code."""

    def __init__(self, view: PaperFormView, t: Catalogue, opened: str = "") -> None:
        self.proposal = Proposal.model_validate(view["proposal"])
        super().__init__(_make_draft(view, self.proposal), t, opened)
        self.layout = self.proposal.layout
        self.parts = {part.code: part for part in self.proposal.parts}
        self._targets = list_targets(self)
        self.has_unseen_marks = False
        """Whether this request has proposed questions as known."""

    def name_section(self, key: str) -> str:
        return self.parts[key].title

    def map_uses(self) -> dict[int, str]:
        return {paragraph: part.use for part in self.parts.values() for paragraph in part.paragraphs}

    def list_asked(self) -> list[ProposedQuestion]:
        return [
            ProposedQuestion(code=code, part=part, source=source)
            for part in self.get(("asks",), ())
            for code, source in questions_at(self, ("asks", part)).items()
        ]

    def number_questions(self) -> dict[str, int]:
        codes = (code for part in self.get(("asks",), ()) for code in questions_at(self, ("asks", part)))
        return {code: number for number, code in enumerate(codes, 1)}

    def list_signatures(self) -> list[Signature]:
        """Those in the office's parts count, too: what looks like its part may hold an employer's seal."""
        uses = self.map_uses()
        return [signature for signature in self.layout.signatures if uses.get(signature.span.paragraph) != "dropped"]

    def name_signatures(self) -> dict[Span, str]:
        numbered = enumerate(self.list_signatures(), 1)
        return {signature.span: self.t("online-forms.signature", number=number) for number, signature in numbered}

    def list_doubts(self) -> Iterator[Doubt]:
        uses = self.map_uses()
        asked = self.number_questions()
        for doubt in self.proposal.doubts:
            is_dropped = doubt.paragraph is not None and uses.get(doubt.paragraph) == "dropped"
            if is_dropped == (doubt.reason == "dropped") and (doubt.question is None or doubt.question in asked):
                yield doubt

    def change_part(self, code: str, **changes: object) -> None:
        self.parts[code] = self.parts[code].model_copy(update=changes)

    def add_question(self, span: Span) -> str:
        """Add a question for a place, in the blank's order, and return its code."""
        proposed, slots = self._propose(span)
        code = proposed.code
        section = ("asks", proposed.part)
        earlier = {
            self._targets[target].code
            for slot in self.layout.slots
            if (target := Target.from_slot(slot)) in self._targets
            and (slot.span.paragraph, slot.span.start) < (span.paragraph, span.start)
        }
        following = next((other for other in questions_at(self, section) if other not in earlier), "")
        self.put((*section, code), proposed.source)
        if following:
            self.move((*section, code), (*section, following))
        self.layout = self.layout.model_copy(update={"slots": (*self.layout.slots, *slots)})
        return code

    def _propose(self, span: Span) -> tuple[ProposedQuestion, tuple[Slot, ...]]:
        proposed, slots = propose_question(self.build_proposal(), span.paragraph)
        if any(slot.span.start <= span.start < slot.span.end or slot.span == span for slot in slots):
            return proposed, slots
        # it is meant for another place of the paragraph
        places = Places(self.layout)
        source = {"title": places.find_label(span) or proposed.source["title"]}
        is_box = places.get_text(span) == BOX
        if is_box:
            source["kind"] = "yes-no"
        own = ProposedQuestion(code=self.new_code("q"), part=proposed.part, source=source)
        return own, (Slot(span=span, question=own.code, choice=is_box or None),)

    def build_proposal(self) -> Proposal:
        parts: list[Part] = []
        questions: list[ProposedQuestion] = []
        for part in self.parts.values():
            section = ("asks", part.code)
            if self.get(section) is None:
                # it keeps its questions, so that it can be asked again
                parts.append(part)
                questions += [question for question in self.proposal.questions if question.part == part.code]
                continue
            parts.append(part.model_copy(update={"condition": self.get((*section, "if"))}))
            for code, source in questions_at(self, section).items():
                questions.append(ProposedQuestion(code=code, part=part.code, source=source))
        omitted = tuple(sorted(paragraph for paragraph, use in self.map_uses().items() if use == "dropped"))
        layout = layout_edits.follow_questions(self.layout, self._targets, list_targets(self))
        changes = {
            "layout": layout.model_copy(update={"omitted": omitted}),
            "parts": tuple(parts),
            "questions": tuple(questions),
            "statement": self.get(("statement",), ""),
            "signed_on_paper": self.get(("signed_on_paper",), False),
            "pasted_documents": tuple(self.get(("pasted_documents",), ())),
            "doubts": self._keep_doubts(questions),
        }
        return self.proposal.model_copy(update=changes)

    def _keep_doubts(self, questions: list[ProposedQuestion]) -> tuple[Doubt, ...]:
        """Whoever changes a question or assigns a place has looked at it."""
        changed = {question.code for question in self.proposal.questions if question not in questions}
        assigned = {slot.span.paragraph for slot in set(self.layout.slots) - set(self.proposal.layout.slots)}
        doubts = self.proposal.doubts
        return tuple(doubt for doubt in doubts if doubt.question not in changed and doubt.paragraph not in assigned)


def _make_source(proposal: Proposal) -> Source:
    asks: dict[str, dict[str, Any]] = {}
    for part in proposal.parts:
        if part.use == "applicant":
            asks[part.code] = {"if": part.condition} if part.condition else {}
    for question in proposal.questions:
        if question.part in asks:
            asks[question.part][question.code] = question.source
    return {"asks": asks, **proposal.model_dump(include={"statement", "signed_on_paper", "pasted_documents"})}


def _make_draft(view: PaperFormView, proposal: Proposal) -> ItemDraft:
    published = view["published"]
    return ItemDraft(
        code=view["file"],
        source=_make_source(proposal),
        published=_make_source(Proposal.model_validate(published)) if published else {},
        revision=view["revision"],
        status="unchanged" if view["state"] == "published" else "draft",
        problems=view["problems"],
        can_undo="undo" in view["actions"],
        is_new=published is None,
        online=True,
        has_changed_guide=False,
        saved_at=None,
        saved_by_me=False,
        own_regions=None,
    )
