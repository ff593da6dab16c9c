"""Where answers and confirmations are printed into a blank. An item's version names its layout by hash."""

from __future__ import annotations

from itertools import pairwise
from typing import Literal, Self

from pydantic import model_validator

from chassis.formats.word.blank import Blank, Model, iter_paragraphs

Signer = Literal["applicant", "other", "office"]


class Span(Model):
    """The characters `text[start:end]` of a paragraph, which the print replaces. An empty span inserts."""

    paragraph: int
    start: int = 0
    end: int = 0


class Slot(Model):
    """A position of an answer. A question can have several, or none: then its answer is printed in the annex."""

    span: Span
    question: str
    """Its code in the source. A period is printed whole, or its ends are named `CODE_from` and `CODE_to`."""
    choice: str | bool | None = None
    """Makes the span a checkbox, which is ticked if the answer is or includes this choice."""
    row: int | None = None
    """For a question with rows: which one, from 0."""
    column: str | None = None
    """For a question with rows: the code of the row's question."""


class Signature(Model):
    """A position where somebody signs or stamps."""

    span: Span
    label: str
    date: Span | None = None
    signer: Signer | None = None
    """Only an editor sets it. A layout is not published while one is missing."""
    conditional_part: tuple[int, ...] = ()
    """The paragraphs of its part, if that has a condition. Without an answer in them, nobody has confirmed the part."""


class Layout(Model):
    blank: Blank
    slots: tuple[Slot, ...] = ()
    signatures: tuple[Signature, ...] = ()
    omitted: tuple[int, ...] = ()
    """The paragraphs of dropped parts, such as a filled-in sample. They are not printed."""

    @model_validator(mode="after")
    def _check_spans(self) -> Self:
        lengths = {paragraph.id: len(paragraph.text) for paragraph in iter_paragraphs(self.blank.blocks)}
        spans = [slot.span for slot in self.slots]
        for signature in self.signatures:
            spans += filter(None, [signature.span, signature.date])
        spans.sort(key=lambda span: (span.paragraph, span.start, span.end))
        for span in spans:
            if not 0 <= span.start <= span.end <= lengths.get(span.paragraph, -1):
                raise ValueError(f"a span is not inside paragraph {span.paragraph}")
        for first, second in pairwise(spans):
            if first.paragraph == second.paragraph and second.start < first.end:
                raise ValueError(f"two spans overlap in paragraph {first.paragraph}")
        return self
