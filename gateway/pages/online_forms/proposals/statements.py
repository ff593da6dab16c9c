"""Finds the statement of truth in a cell or a passage."""

from __future__ import annotations

import re
from collections.abc import Sequence
from itertools import takewhile
from typing import Final

from chassis.domain.paper_forms.layout import Signature
from chassis.formats.word.blank import BOX
from gateway.pages.online_forms.proposals.fields import Line
from gateway.pages.online_forms.proposals.gaps import iter_gaps
from gateway.pages.online_forms.proposals.outline import FORM_NAME
from gateway.pages.online_forms.proposals.words import compact

STATEMENT: Final = re.compile("真实|属实|法律责任|(?:承诺|声明|保证)(?:如下|：|(?:严格)?遵守)")
_CAPTION: Final = re.compile(".{0,6}(?:声明|承诺|保证)书?")
_OWN_CLAUSE: Final = re.compile("(?<=[，。；])(?:我|本(?:人|单位|公司|企业|机构))")


def find_statement(lines: Sequence[Line], signatures: Sequence[Signature], *, is_cell: bool) -> Line | None:
    """A statement begins below its caption, and ends where it is signed."""
    prose = [line for line in map(_cut_gaps, lines) if line.text.strip() and BOX not in line.text]
    first = next((index for index, line in enumerate(prose) if STATEMENT.search(line.text)), None)
    if first is None:
        return None
    signed = (signature.span.paragraph for signature in signatures)
    end = next((paragraph for paragraph in signed if paragraph > prose[first].paragraph), prose[-1].paragraph)
    if is_cell and not FORM_NAME.search(prose[0].text.strip()):
        first = max((index + 1 for index in range(first) if _CAPTION.fullmatch(compact(prose[index].text))), default=0)
    texts = (line.text.strip() for line in prose[first:] if line.paragraph <= end)
    written = "\n".join(takewhile(lambda text: not re.match(r"附[件表]\d", text), texts))
    # typists break the lines of a sentence by hand
    statement = re.sub(r"(?<![。；：;])\n(?![\d(（我])", "", written)
    return Line(prose[first].paragraph, statement) if len(statement) >= 8 else None


def _cut_gaps(line: Line) -> Line:
    """Of a line with gaps, only a promise that follows them makes sense without the answers."""
    gaps = list(iter_gaps(line.text))
    if not gaps:
        return line
    clause = _OWN_CLAUSE.search(line.text, gaps[-1].end())
    return line.cut(clause.start() if clause and STATEMENT.search(line.text, clause.start()) else len(line.text))
