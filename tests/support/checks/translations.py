"""Compares a page of the documentation with its translation, section by section. What can be compared without
understanding either language has to be the same."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterator
from dataclasses import dataclass, field
from pathlib import PurePosixPath

from markdown_it import MarkdownIt
from markdown_it.token import Token

COMMENT = re.compile(r"(^|\s)(#|--)\s.*$")
DIAGRAM_LABEL = re.compile(r'"[^"]*"')
ROWS = ("tr_open", "list_item_open")
WORDS = (
    "zero one two three four five six seven eight nine ten eleven twelve thirteen fourteen fifteen sixteen seventeen"
    " eighteen nineteen twenty"
)
MONTHS = "january february march april may june july august september october november december"
NUMBERS = {word: str(number) for number, word in enumerate(WORDS.split())} | {
    **{month: str(number) for number, month in enumerate(MONTHS.split(), 1)},
    "first": "1",
    "once": "1",
    "second": "2",
    "twice": "2",
    "both": "2",
    "half": "30",
    "quarter": "15",
    "thirty": "30",
    "forty": "40",
    "fifty": "50",
    "sixty": "60",
    "hundred": "100",
    "thousand": "1000",
}
"""Numbers that English writes as words. A translation may have them in digits: 15 minutes for a quarter of an hour."""

LARGE = re.compile(r"(\d+) ?(million|万)")


@dataclass
class Section:
    """A heading with what is below it, up to the next heading. `parts` has what a translation keeps, by its kind."""

    level: str
    heading: str
    parts: dict[str, Counter[str]] = field(default_factory=dict)
    text: str = ""

    def add(self, kind: str, *found: str) -> None:
        self.parts.setdefault(kind, Counter()).update(found)


def sections(page: str) -> list[Section]:
    found = [Section("", "")]
    tokens = MarkdownIt("commonmark").enable("table").parse(page)
    for before, token in zip([None, *tokens], tokens, strict=False):
        if before and before.type == "heading_open":
            found.append(Section(before.tag, token.content))
        elif token.type in ("fence", "code_block"):
            # each page asks the API for its own language
            code = token.content.replace("Accept-Language: zh-Hans", "Accept-Language: en")
            if token.info == "mermaid":
                # a diagram's labels are translated, but its nodes and arrows must stay
                code = DIAGRAM_LABEL.sub("", code)
            lines = (COMMENT.sub("", line).strip() for line in code.splitlines())
            found[-1].add("line of code", *filter(None, lines))
        elif token.type in ROWS:
            found[-1].add("row or entry", token.tag)
        for child in token.children or ():
            _read(child, found[-1])
    return found


def _read(token: Token, section: Section) -> None:
    if token.type == "code_inline":
        section.add("name in code", token.content)
    elif token.type in ("link_open", "image"):
        url = str(token.attrs.get("href") or token.attrs["src"]).partition("#")[0]
        # the translation of a page has the same name, and other headings
        section.add("link", PurePosixPath(url).name.replace(".zh-Hans", ""))
    elif token.type == "text":
        section.add("number", *re.findall(r"\d+", LARGE.sub(_written_out, token.content)))
        section.text += token.content.lower() + " "


def _written_out(large: re.Match[str]) -> str:
    """Return a large number in digits: 3 million are 300 万."""
    return str(int(large[1]) * {"million": 1_000_000, "万": 10_000}[large[2]])


def differences(original: str, translation: str) -> Iterator[str]:
    """Yield a sentence for everything that only one of the two pages has."""
    ours, theirs = sections(original), sections(translation)
    if [section.level for section in ours] != [section.level for section in theirs]:
        yield f"other headings: {[each.heading for each in ours]} and {[each.heading for each in theirs]}"
        return
    for one, other in zip(ours, theirs, strict=True):
        for kind in sorted(one.parts.keys() | other.parts.keys()):
            here, there = one.parts.get(kind, Counter()), other.parts.get(kind, Counter())
            lost, new = here - there, there - here
            if kind == "number":
                new -= Counter(NUMBERS[word] for word in re.findall(r"[a-z]+", one.text) if word in NUMBERS)
            if lost or new:
                yield f"{other.heading}: {kind} in one page only: {[*lost.elements()]} and {[*new.elements()]}"
