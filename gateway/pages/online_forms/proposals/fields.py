"""What the rules find in a blank, before it gets its final title and code."""

from __future__ import annotations

import re
from dataclasses import dataclass, field
from typing import Final

from chassis.domain.paper_forms.layout import Span
from chassis.formats.word.blank import BOX, Paragraph
from chassis.util.chinese_scripts import to_simplified
from gateway.pages.online_forms.proposals.words import UNIT

_BRACKETS_TO_TICK: Final = re.compile(rf"[(（\[【]\s{{1,4}}[)）\]】](?!(?:{UNIT}|[月日号])(?!\w))")
_BOX_LOOKALIKE: Final = re.compile(r"(?<![^\s：])[口○◯](?=[^\W年])|(?<=[是否有无男女])[口○◯](?!\w)")


@dataclass(frozen=True, slots=True)
class Place:
    span: Span
    choice: str | None = None
    row: int | None = None


@dataclass(frozen=True, slots=True)
class Condition:
    field: Field
    choice: str


@dataclass(eq=False, slots=True)
class Field:
    label: str
    """As it is printed, with its notes."""
    paragraph: int
    places: list[Place] = field(default_factory=list)
    columns: list[Field] = field(default_factory=list)
    kind: str = ""
    """Is set if the shape of the place shows it, as 年 月 日 does."""
    matter: str = ""
    """The part of a composed label that shows the kind."""
    unit: str = ""
    hint: str = ""
    listed: tuple[str, ...] = ()
    """Choices that have no checkboxes."""
    is_optional: bool = False
    is_roomy: bool = False
    condition: Condition | None = None
    doubt: str = ""
    title: str = ""
    owner: str = ""
    """Whose fact it is, if the blank names somebody who need not be the applicant."""
    known: str = ""

    @property
    def choices(self) -> list[str]:
        return list(dict.fromkeys(self.listed or (place.choice for place in self.places if place.choice)))


@dataclass(frozen=True, slots=True)
class Line:
    """A paragraph, or a piece of one that begins at `offset`."""

    paragraph: int
    text: str
    offset: int = 0

    @classmethod
    def from_paragraph(cls, paragraph: Paragraph) -> Line:
        """Unify the script, and the spellings of a gap, a colon and a checkbox. Positions do not change."""
        text = _simplify(paragraph.text).replace("＿", "_").replace(":", "：")
        if len(_BOX_LOOKALIKE.findall(text)) > 1:
            text = _BOX_LOOKALIKE.sub(BOX, text)
        text = re.sub('□(?=[”"]?[内中里]?[打划画][“√✓勾钩])', "口", text)
        boxed, count = _BRACKETS_TO_TICK.subn(lambda pair: f" {BOX}".ljust(len(pair[0])), text)
        return cls(paragraph.id, boxed if count > 1 else text)

    def span(self, start: int, end: int) -> Span:
        return Span(paragraph=self.paragraph, start=self.offset + start, end=self.offset + end)

    def cut(self, start: int, end: int | None = None) -> Line:
        return Line(self.paragraph, self.text[start:end], self.offset + start)


def _simplify(text: str) -> str:
    # converting text that is simplified already would spoil names such as 乾安
    if b"?" not in re.sub("[^一-龥]", "", text).encode("gb2312", "replace"):
        return text
    simplified = to_simplified(text)
    return simplified if len(simplified) == len(text) else text
