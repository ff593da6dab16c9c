"""Collects what a blank asks for: fields, signatures, statements of truth, and documents to paste in."""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import dataclass, field
from itertools import pairwise
from typing import Final, Literal

from chassis.domain.paper_forms.layout import Signature
from gateway.pages.online_forms.proposals import words
from gateway.pages.online_forms.proposals.cells import TableReader
from gateway.pages.online_forms.proposals.fields import Field, Line, Place
from gateway.pages.online_forms.proposals.grid import GridCell, Role
from gateway.pages.online_forms.proposals.outline import FORM_NAME, Outline, Position
from gateway.pages.online_forms.proposals.running_text import TextReader
from gateway.pages.online_forms.proposals.signatures import SignatureReader, is_date_label, is_signature_label
from gateway.pages.online_forms.proposals.statements import STATEMENT, find_statement

_FOOTNOTE: Final = re.compile("[(（]?(?:备?注|(?:填[表写])?说明|注意事项)：[^_]|注：$|[(（]?[本此]表一式")
_NO_QUESTION: Final = re.compile("^(?:编号|序号|.{0,2}表号|N[Oo]|.{0,6}(?:承诺|声明|抄录)书?)$")
_FILING_DATE: Final = re.compile("(?:申[请报]|填[表报写])(?:日期|时间)")
_SEAL: Final = re.compile("[(（]加?盖?公?章[)）]")


@dataclass(slots=True)
class Contents:
    outline: Outline
    use: Literal["applicant", "office"]
    """Whose sections the fields are in. The signatures are everybody's."""
    fields: list[Field] = field(default_factory=list)
    signatures: list[Signature] = field(default_factory=list)
    statements: dict[int, str] = field(default_factory=dict)
    """By their first paragraph."""
    pasted_documents: list[str] = field(default_factory=list)


def read_contents(outline: Outline, use: Literal["applicant", "office"]) -> Contents:
    contents = Contents(outline, use)
    for passage in outline.passages:
        if lines := _read_area(contents, passage):
            heading = outline.positions[lines[0].paragraph].section.heading
            contents.fields += TextReader(heading="" if FORM_NAME.search(heading) else heading).read(lines)
    for grid in outline.grids:
        signed = _read_signature_cells(contents, grid) | _read_sealed_names(contents, grid)
        cells = {node: _read_area(contents, node.lines) for node in grid if node not in signed}
        contents.fields += TableReader(grid, {node: lines for node, lines in cells.items() if lines}).read()
    if use == "applicant":
        contents.fields = [found for found in contents.fields if _is_question(found, outline)]
    contents.fields.sort(key=lambda found: found.paragraph)
    contents.signatures.sort(key=lambda signature: signature.span.paragraph)
    return contents


def _is_question(found: Field, outline: Outline) -> bool:
    if found.condition and not _is_question(found.condition.field, outline):
        return False
    # the case has its own date of filing, and its own list of documents
    is_filing_date = _FILING_DATE.fullmatch(words.make_title(found.label)) and found.kind in ("", "date")
    if is_filing_date or _is_checklist(found, outline.positions[found.paragraph]):
        return False
    return (found.label == "收件人" or not words.is_for_office(found.label)) and bool(
        found.choices or not _NO_QUESTION.match(words.make_title(found.label))
    )


def _is_checklist(found: Field, position: Position) -> bool:
    labels = [found.label]
    if position.cell and position.cell.left:
        labels.append(position.cell.left.text)
    if set(found.choices) <= {"有", "无"}:
        labels += position.headings
    return bool(found.choices) and any(words.CHECKLIST.search(words.strip_notes(label)) for label in labels)


def _read_area(contents: Contents, lines: Sequence[Line]) -> list[Line]:
    """Take what is no question out of a cell or a passage, and return the text that may have fields."""
    if not lines:
        return []
    position = contents.outline.positions[lines[0].paragraph]
    if position.section.use == "dropped":
        return []
    if position.cell and position.cell.role is Role.PASTED:
        _add_pasted(contents, Line(lines[0].paragraph, position.cell.text))
        return []
    written = _without_footnotes(lines)
    reader = SignatureReader(is_closing=position.section.use == "office" or _has_office_roles(written))
    rest: list[Line] = []
    for line, following in pairwise([*written, Line(0, "")]):
        text = words.compact(line.text)
        if "贴" in text and words.PASTED.search(text) and len(text) <= words.MAX_LABEL:
            _add_pasted(contents, line)
        elif not (position.section.is_notes and words.NUMBERING.match(text)):
            if STATEMENT.search(text) or re.match("(?:日期：)?_*+年_*+月", words.compact(following.text)):
                reader.is_closing = True
            rest += reader.read(line)
    contents.signatures += reader.signatures
    if position.section.use != contents.use or position.section.is_notes:
        return []
    if statement := find_statement(rest, reader.signatures, is_cell=position.cell is not None):
        contents.statements[statement.paragraph] = statement.text
    if position.cell and _is_for_signing(position.cell, reader.signatures):
        return []
    return rest if written else list(lines[:1] if not lines[0].text.strip() else ())


def _has_office_roles(lines: Sequence[Line]) -> bool:
    return any(re.search("(?:审[核批]|复核)人：", line.text) for line in lines[-3:]) and len(lines) <= 5


def _is_for_signing(cell: GridCell, signatures: Sequence[Signature]) -> bool:
    """Whoever stamps a cell also fills in its gaps, unless its words are the applicant's."""
    label = cell.left or (cell.above if cell.above and cell.above.role is Role.HEADING else None)
    text = cell.text + (label.text if label else "")
    if re.search("(?<!该)申[请报]|本(?:人|单位|公司|企业|机构)|名称", text) and cell.role is not Role.EMPTY:
        return False
    return any("章" in signature.label or cell.role is Role.EMPTY for signature in signatures)


def _without_footnotes(lines: Sequence[Line]) -> list[Line]:
    kept = []
    is_footnote = False
    for line in lines:
        if text := words.compact(line.text):
            is_footnote = bool(_FOOTNOTE.match(text) or (is_footnote and words.NUMBERING.match(text)))
            if not is_footnote:
                kept.append(line)
    return kept


def _add_pasted(contents: Contents, line: Line) -> None:
    position = contents.outline.positions[line.paragraph]
    name = re.sub(
        "[()（）]|请|在?此处|[该此本]页面?|[粘张]?贴[处栏页]?|处(?=$|[(（])",
        "",
        words.compact(line.text).partition("，")[0],
    )
    subject = words.make_subject(position.headings[-1])
    if words.PARTY.search(subject) and not words.PARTY.search(name) and not FORM_NAME.search(subject):
        name = subject + name
    if name and position.section.is_asked:
        contents.pasted_documents.append(name)


def _read_signature_cells(contents: Contents, grid: Sequence[GridCell]) -> set[GridCell]:
    """Add the signatures that have a cell of their own, and return the cells that they take."""
    taken: set[GridCell] = set()
    for node in grid:
        if not (node.is_label or node.text.startswith("□")) or not is_signature_label(node.text):
            continue
        if contents.outline.positions[node.lines[0].paragraph].section.use == "dropped":
            continue
        if node.cell.row == 0 and node.text.endswith("章）") and len(grid) > 6:
            # at the top of a form, the seal is put on the name
            line = node.lines[-1]
            contents.signatures.append(Signature(span=line.span(len(line.text), len(line.text)), label=node.text))
            taken.add(node)
            continue
        for room in _list_rooms(node):
            taken |= {node, room}
            line = room.lines[0]
            date = None
            label = room.right or node.below
            if room.text.endswith("日"):
                dated = next(line for line in reversed(room.lines) if line.text.strip())
                date = dated.span(len(dated.text) - len(dated.text.lstrip()), len(dated.text))
            elif label and is_date_label(label.text) and label.right and label.right.is_answer:
                taken |= {label, label.right}
                date = label.right.lines[-1].span(0, len(label.right.lines[-1].text))
            contents.signatures.append(Signature(span=line.span(0, 0), label=node.text.rstrip("："), date=date))
    return taken


def _read_sealed_names(contents: Contents, grid: Sequence[GridCell]) -> set[GridCell]:
    """In 设计单位 | （盖章）, the seal is put on the name. Add both, and return their cells."""
    taken = set()
    for node in grid:
        label = node.left
        if not label or len(node.lines) != 1 or not _SEAL.fullmatch(node.text):
            continue
        line = node.lines[0]
        section = contents.outline.positions[line.paragraph].section
        if section.is_asked and label.is_label and label.text.endswith(("单位", "名称", "全称", "企业")):
            end = len(line.text)
            contents.signatures.append(Signature(span=line.span(end, end), label=label.text + node.text))
            if contents.use == "applicant":
                contents.fields.append(Field(label.text, line.paragraph, [Place(line.span(0, 0))]))
            taken.add(node)
    return taken


def _list_rooms(label: GridCell) -> list[GridCell]:
    if label.right and label.right.is_answer:
        return [label.right] if label.right.text.replace("_", "") in ("", "年月日") else []
    if label.below and label.below.text.replace("_", "") == "年月日":
        return [label.below]
    rooms = []
    room = label.below
    while room and room.role is Role.EMPTY:
        rooms.append(room)
        room = room.below
    return rooms
