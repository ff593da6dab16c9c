"""The questions for a blank, as the platform proposes them and an editor then corrects them."""

from __future__ import annotations

from typing import Any, Literal

from chassis.domain.paper_forms.layout import Layout
from chassis.formats.word.blank import Model


class Part(Model):
    """A section of the blank. Each paragraph is in one part, and only the applicant's parts have their questions
    asked. The office's are printed empty, and dropped ones are not printed."""

    code: str
    title: str
    paragraphs: tuple[int, ...]
    use: Literal["applicant", "office", "dropped"] = "applicant"
    condition: dict[str, Any] | None = None
    """The `if` of its section, such as the situation in which it is filled in."""


class ProposedQuestion(Model):
    code: str
    """Follows from the titles, so that an unchanged question keeps it when a blank is read again."""
    part: str
    source: dict[str, Any]
    """The question as a source has it under `asks`, with `title`."""


class Doubt(Model):
    """Something that the editor should look at."""

    reason: str
    """The page shows the text `form-doubt.<reason>`."""
    question: str | None = None
    paragraph: int | None = None


class Proposal(Model):
    title: str
    layout: Layout
    parts: tuple[Part, ...]
    questions: tuple[ProposedQuestion, ...]
    statement: str = ""
    """The office's statement of truth, if the blank has one."""
    signed_on_paper: bool = False
    """Whether the editor demands a signed print, even if only the applicant signs."""
    pasted_documents: tuple[str, ...] = ()
    """The names of photos and copies that the blank wants pasted in. They become ordinary documents."""
    doubts: tuple[Doubt, ...] = ()
