"""Proposes the questions for a whole blank, or for one place that the editor has pressed."""

from __future__ import annotations

import re
from collections import Counter, defaultdict
from collections.abc import Iterator, Sequence
from typing import Final

from chassis.domain.paper_forms.layout import Layout, Slot
from chassis.domain.paper_forms.proposal import Doubt, Part, Proposal, ProposedQuestion
from chassis.domain.responses.item_editing import MAX_QUESTIONS
from chassis.formats.word.blank import Blank, iter_paragraphs
from gateway.pages.online_forms.proposals.contents import Contents, read_contents
from gateway.pages.online_forms.proposals.fields import Field, Line, Place
from gateway.pages.online_forms.proposals.grid import GridCell
from gateway.pages.online_forms.proposals.known_facts import mark_known_facts
from gateway.pages.online_forms.proposals.outline import FORM_NAME, Outline, Section, read_outline
from gateway.pages.online_forms.proposals.repeats import merge_cover, merge_repeats
from gateway.pages.online_forms.proposals.running_text import TextReader
from gateway.pages.online_forms.proposals.signer_facts import find_signer_facts
from gateway.pages.online_forms.proposals.situations import add_situations
from gateway.pages.online_forms.proposals.sources import is_exclusion_unclear, iter_slots, make_code, write_source
from gateway.pages.online_forms.proposals.titles import make_distinct, name_fields
from gateway.pages.online_forms.proposals.units import apply_table_units
from gateway.pages.online_forms.proposals.words import MAX_LABEL, compact, make_title

# a source takes 30 sections of 100 questions, and the service may have some of its own
_MAX_ASKED_PARTS: Final = 20
_MAX_IN_PART: Final = 80
_MAX_STATEMENT: Final = 5000
_COPIED_BY_HAND: Final = re.compile("(?:亲[笔自]|手[工写]?|[请须])抄|(?:抄录|[抄手]写)(?:[以如][上下]|[上下][列述]|：)")


def propose(blank: Blank) -> Proposal:
    outline = read_outline(blank)
    contents = read_contents(outline, "applicant")
    fields = add_situations(list(merge_repeats(merge_cover(contents.fields, outline), outline)), outline)
    name_fields(fields, outline)
    mark_known_facts(fields, outline, contents.signatures)
    apply_table_units(fields, outline)
    parts = _make_parts(outline, fields)
    codes = {paragraph: part.code for part in parts for paragraph in part.paragraphs}
    proposed = [*fields, *_list_office_fields(outline, fields)]
    proposal = Proposal(
        title=outline.title,
        layout=Layout(
            blank=blank,
            slots=tuple(slot for field in proposed for slot in iter_slots(field)),
            signatures=tuple(contents.signatures),
            omitted=tuple(paragraph for part in parts if part.use == "dropped" for paragraph in part.paragraphs),
        ),
        parts=tuple(parts),
        questions=tuple(_make_question(field, codes[field.paragraph]) for field in proposed),
        statement=contents.statements[min(contents.statements)][:_MAX_STATEMENT] if contents.statements else "",
        pasted_documents=tuple(dict.fromkeys(contents.pasted_documents)),
        signed_on_paper=_asks_for_handwriting(blank, parts),
        doubts=(*_iter_form_doubts(blank, contents, parts), *_iter_question_doubts(fields)),
    )
    return _mark_only_signer(proposal)


def _mark_only_signer(proposal: Proposal) -> Proposal:
    """The only signer is most likely the applicant. The marks go if the editor, who must say who signs, disagrees."""
    parts = {part.code: part for part in proposal.parts if part.use == "applicant"}
    paragraphs = {paragraph for part in parts.values() for paragraph in part.paragraphs}
    labels = {signature.label for signature in proposal.layout.signatures if signature.span.paragraph in paragraphs}
    if len(labels) != 1:
        return proposal
    person = find_signer_facts(labels.pop(), [question for question in proposal.questions if question.part in parts])
    if person is None:
        return proposal
    marks = person.propose(proposal.layout.signatures)
    questions = list(proposal.questions)
    for index, question in enumerate(questions):
        if known := marks.get(question.code):
            questions[index] = question.model_copy(update={"source": question.source | {"known": known}})
    return proposal.model_copy(update={"questions": tuple(questions)})


def propose_question(proposal: Proposal, paragraph: int) -> tuple[ProposedQuestion, tuple[Slot, ...]]:
    """Return a new question for the first free place in a paragraph. Raise `KeyError` if the blank lacks it."""
    layout = proposal.layout
    line = Line.from_paragraph({block.id: block for block in iter_paragraphs(layout.blank.blocks)}[paragraph])
    outline = read_outline(layout.blank)
    label = _find_nearest_label(outline.positions[paragraph].cell)
    spans = [slot.span for slot in layout.slots]
    spans += [span for signature in layout.signatures for span in (signature.span, signature.date) if span]
    taken = {index for span in spans if span.paragraph == paragraph for index in range(span.start, span.end + 1)}
    for field in TextReader(label).read([line]):
        if all(taken.isdisjoint(range(place.span.start, place.span.end + 1)) for place in field.places):
            break
    else:
        end = len(line.text)
        field = Field(label or line.text[:MAX_LABEL], paragraph, [Place(line.span(end, end))])
    field.condition = None
    name_fields([field], outline)
    codes = {question.code for question in proposal.questions}
    field.title = next(
        title for title in make_distinct([field.title] * (len(codes) + 1)) if make_code(title) not in codes
    )
    part = next(part for part in proposal.parts if paragraph in part.paragraphs)
    return _make_question(field, part.code), tuple(iter_slots(field))


def _asks_for_handwriting(blank: Blank, parts: Sequence[Part]) -> bool:
    """A tick cannot stand for words that the applicant must copy out."""
    printed = {paragraph for part in parts if part.use != "dropped" for paragraph in part.paragraphs}
    lines = (Line.from_paragraph(paragraph) for paragraph in iter_paragraphs(blank.blocks) if paragraph.id in printed)
    return any(_COPIED_BY_HAND.search(compact(line.text)) for line in lines)


def _list_office_fields(outline: Outline, asked: Sequence[Field]) -> list[Field]:
    """Return what is asked only if the editor gives one of the office's parts to the applicant."""
    found = read_contents(outline, "office").fields
    fields = [field for field in found if outline.positions[field.paragraph].section.use == "office"]
    if len(asked) + len(fields) > MAX_QUESTIONS:
        return []
    name_fields(fields, outline)
    titles = make_distinct(field.title for field in (*asked, *fields))
    for field, title in zip(fields, titles[len(asked) :], strict=True):
        field.title = title
    return fields


def _find_nearest_label(cell: GridCell | None) -> str:
    left = above = cell
    while left and not left.is_label:
        left = left.left
    while above and not above.is_label:
        above = above.above
    label = left or above
    return label.text if label else ""


def _make_question(field: Field, part: str) -> ProposedQuestion:
    return ProposedQuestion(code=make_code(field.title), part=part, source=write_source(field))


def _make_parts(outline: Outline, fields: Sequence[Field]) -> list[Part]:
    counts = Counter(field.paragraph for field in fields)
    paragraphs: dict[Section, list[int]] = defaultdict(list)
    sizes: Counter[Section] = Counter()
    continued: dict[Section, Section] = {}
    for paragraph, position in sorted(outline.positions.items()):
        section = continued.get(position.section, position.section)
        if count := counts[paragraph]:
            if section not in sizes and len(sizes) >= _MAX_ASKED_PARTS:
                section = next(reversed(sizes))
            if sizes[section] + count > _MAX_IN_PART:
                section = continued[position.section] = Section(section.heading)
            sizes[section] += count
        paragraphs[section].append(paragraph)
    # parts are asked in the order of their first questions
    paragraphs = dict(sorted(paragraphs.items(), key=lambda part: next(filter(counts.get, part[1]), part[1][0])))
    titles = make_distinct(make_title(section.heading) or outline.title for section in paragraphs)
    return [
        Part(code=make_code(f"part {title}"), title=title, paragraphs=tuple(paragraphs[section]), use=section.use)
        for section, title in zip(paragraphs, titles, strict=True)
    ]


def _iter_form_doubts(blank: Blank, contents: Contents, parts: Sequence[Part]) -> Iterator[Doubt]:
    if blank.has_unread_text:
        yield Doubt(reason="unread-text")
    if not contents.fields:
        yield Doubt(reason="no-questions")
    statements = set(contents.statements.values())
    if len(statements) > 1 or any(len(statement) > _MAX_STATEMENT for statement in statements):
        yield Doubt(reason="statement", paragraph=max(contents.statements))
    for part in parts:
        if part.use == "dropped":
            yield Doubt(reason="dropped", paragraph=part.paragraphs[0])
        elif part.use == "applicant" and FORM_NAME.search(part.title) and part.title != contents.outline.title:
            yield Doubt(reason="further-form", paragraph=part.paragraphs[0])


def _iter_question_doubts(fields: Sequence[Field]) -> Iterator[Doubt]:
    if sum(1 + len(field.columns) for field in fields) > MAX_QUESTIONS:
        yield Doubt(reason="too-many-questions")
    for field in fields:
        if field.doubt or is_exclusion_unclear(field):
            yield Doubt(
                reason=field.doubt or "one-or-several", question=make_code(field.title), paragraph=field.paragraph
            )
