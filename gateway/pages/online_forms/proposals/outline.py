"""Divides a blank into sections, and tells the applicant's from the office's, from notes and from samples."""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import dataclass, field
from typing import Final, Literal

from chassis.formats.word.blank import BOX, Blank, Paragraph, Table, iter_paragraphs
from gateway.pages.online_forms.proposals import words
from gateway.pages.online_forms.proposals.fields import Line
from gateway.pages.online_forms.proposals.gaps import iter_gaps
from gateway.pages.online_forms.proposals.grid import GridCell, Role, build_grid
from gateway.pages.online_forms.proposals.signatures import is_signature_label

FORM_NAME: Final = re.compile("(?:(?<!代)表|(?<![证秘])书|(?<![名清])单|函|登记卡)$")
_NOTES: Final = re.compile(
    "填[写表报](?:说明|须知|要求)|须知$|注意事项|^敬告|^说明$|提示$|材料(?:清单|目录|规范)|(?:提[交供]|所附|附送)的?(?:申请)?(?:[材资]料|文件)"
    "|^(?:申[请报]|附件?)[材资]料$"
)
_SAMPLE: Final = re.compile("示范文本|样[表本例张]|范[本例]|示例")
_OFFICE_FORM: Final = re.compile("审[核批查]表|意见表|归档|回执|通知书|决定书|存根|核发.{0,12}表")
_APPLICANTS: Final = re.compile("申[请报]|本人|承诺|声明|银行|账|送达|方式|地址|收件人")


@dataclass(eq=False, slots=True)
class Section:
    heading: str
    use: Literal["applicant", "office", "dropped"] = "applicant"
    is_notes: bool = False
    line: Line | None = None
    parent: Section | None = None

    @property
    def is_asked(self) -> bool:
        return self.use == "applicant" and not self.is_notes


@dataclass(slots=True)
class Position:
    section: Section
    cell: GridCell | None = None

    @property
    def headings(self) -> list[str]:
        """The outermost comes first."""
        sections = [section.heading for section in (self.section.parent, self.section) if section]
        groups = [group.text for group in self.cell.groups] if self.cell else []
        return list(dict.fromkeys([*sections, *groups]))


@dataclass(slots=True)
class Outline:
    title: str
    positions: dict[int, Position] = field(default_factory=dict)
    """By paragraph."""
    passages: list[list[Line]] = field(default_factory=list)
    """The lines between tables and headings."""
    further_forms: dict[int, str] = field(default_factory=dict)
    """Their names, by the paragraph in which they begin."""
    grids: list[list[GridCell]] = field(default_factory=list)


def read_outline(blank: Blank) -> Outline:
    reader = _OutlineReader(_find_title(blank) or Paragraph(id=0, text="申请表"))
    reader.read(blank.blocks)
    return reader.outline


def _find_title(blank: Blank) -> Paragraph | None:
    first = [paragraph for paragraph in iter_paragraphs(blank.blocks) if paragraph.text.strip()][:8]
    first = [paragraph.model_copy(update={"text": Line.from_paragraph(paragraph).text}) for paragraph in first]
    short = [paragraph for paragraph in first if 3 < len(words.make_title(paragraph.text)) <= words.MAX_LABEL]
    short = [paragraph for paragraph in short if not paragraph.text.rstrip().endswith(("_", "："))]
    if not short:
        return None
    best = max(short, key=lambda line: (bool(FORM_NAME.search(words.strip_notes(line.text))), line.size))
    is_title = FORM_NAME.search(words.strip_notes(best.text)) or any(
        isinstance(block, Paragraph) and block.id == best.id for block in blank.blocks
    )
    return best if is_title else None


def _can_be_heading(text: str) -> bool:
    title = words.make_title(text)
    if (
        len(text) > 200
        or not 2 <= len(title) <= 32
        or re.search(r"[□：。，；]|^附[件表录]?\d|[第共].{0,3}页|复印件$|制$|^年月", title)
    ):
        return False
    return "_" not in text and not is_signature_label(words.compact(text)) and not words.PASTED.search(title)


class _OutlineReader:
    def __init__(self, heading: Paragraph) -> None:
        title = words.make_title(heading.text)
        self._title_paragraph = heading.id
        self.outline = Outline(title, passages=[[]])
        self._section = Section(title)
        self._headings = {title}
        self._tables: set[tuple[str, str]] = set()
        self._is_office_below = False

    def read(self, blocks: Sequence[Paragraph | Table]) -> None:
        for block in blocks:
            if isinstance(block, Table):
                self._begin_table(block)
                self.outline.passages.append([])
                continue
            line = Line.from_paragraph(block)
            is_heading = self._is_heading(block, line)
            if is_heading:
                self._begin_section(line.text, line)
                self.outline.passages.append([])
            if not is_heading or line.text.partition("：")[2].strip():
                self.outline.passages[-1].append(line)
            self.outline.positions[block.id] = Position(self._section)

    def _is_heading(self, paragraph: Paragraph, line: Line) -> bool:
        text = words.compact(line.text)
        if self._tables and re.match("(?:经办|受理)(?:机构|单位|部门)[：(（]", text):
            return True
        if len(text) < 30 and "以下" in text and words.OFFICE_FILLS.search(text):
            return True
        if (
            words.is_opinion(text.partition("：")[0])
            and len(text.partition("：")[0]) < 16
            and not self._section.is_notes
        ):
            return True
        if not _can_be_heading(text) or paragraph.id < self._title_paragraph:
            return False
        if re.search("(?:人员|信息|基本情况|明细)：$", text) or _NOTES.search(text) or _SAMPLE.search(text):
            return True
        if any(iter_gaps(line.text)):
            return False
        if words.ANNEX.match(text) and FORM_NAME.search(text) and self._tables:
            return True
        if re.match("[一二三四五六七八九十]{1,2}、", text):
            return not self._section.is_notes
        is_prominent = paragraph.is_bold or paragraph.size >= 15 or paragraph.align == "center"
        return is_prominent and not words.NUMBERING.match(text) and (BOX not in text or paragraph.is_bold)

    def _begin_section(self, text: str, line: Line) -> None:
        text = words.compact(text).partition("：")[0]
        title = words.make_title(text)
        is_form = bool(FORM_NAME.search(words.strip_notes(text)))
        is_later = bool(self._tables)
        if self._section.use == "dropped" and (title in self._headings or not is_form):
            return
        if title == self.outline.title and not is_later and self._section.is_asked:
            return
        if is_form or "以下" in text:
            is_office_form = is_later and title != self.outline.title and _OFFICE_FORM.search(title)
            self._is_office_below = bool(is_office_form or words.OFFICE_FILLS.search(text))
        if is_later and re.search("(?:申[请报]|备案)[表书]$", title) and title != self.outline.title:
            self.outline.further_forms[line.paragraph] = title
        self._headings.add(title)
        self._section = Section(text, is_notes=bool(_NOTES.search(text)), line=line)
        if is_later and _SAMPLE.search(text):
            self._section.use = "dropped"
        elif self._is_office_below or (words.is_for_office(text) and BOX not in text and title != self.outline.title):
            self._section.use = "office"

    def _begin_table(self, table: Table) -> None:
        if self._section.is_notes and not re.search("[材资]料|文件", self._section.heading):
            self._section = Section(self.outline.title)
        heading = words.strip_notes(self._section.heading)
        text = words.compact("".join(paragraph.text for paragraph in iter_paragraphs([table])))
        if re.search("第.联", heading):
            heading = words.strip_notes(self.outline.title)
        if (heading, text) in self._tables and heading == words.strip_notes(self.outline.title):
            if self._is_fresh():
                self._section.use = "dropped"
            else:
                self._section = Section(heading, "dropped")
        self._read_table(table)
        self._tables.add((heading, text))

    def _is_fresh(self) -> bool:
        """Return whether the current section began after the last table."""
        last = max((line.paragraph for node in self.outline.grids[-1] for line in node.lines), default=0)
        return self._section.line is not None and self._section.line.paragraph > last

    def _read_table(self, table: Table) -> None:
        grid = build_grid(table)
        self.outline.grids.append(grid)
        sections: dict[GridCell, Section] = {}
        opinion: Section | None = None
        for node in grid:
            if _is_heading_row(node):
                self._begin_section(node.text, next(line for line in node.lines if line.text.strip()))
                opinion = None
                if not (node.below and node.below.role is Role.EMPTY) or not node.is_label:
                    node.role = Role.HEADING
            elif words.make_title(node.text) == self.outline.title:
                node.role = Role.HEADING
            section = sections[node] = self._find_section(node, sections, opinion)
            if section.use == "office" and words.is_opinion(section.heading) and not node.left and node.cell.row > 1:
                opinion = section
            for block in node.cell.blocks:
                if isinstance(block, Paragraph):
                    self.outline.positions[block.id] = Position(section, node)
                else:
                    outer, self._section = self._section, section
                    self._read_table(block)
                    self._section = outer
        # the grid leaves out an empty margin
        for paragraph in iter_paragraphs([table]):
            self.outline.positions.setdefault(paragraph.id, Position(self._section))

    def _find_section(self, node: GridCell, sections: dict[GridCell, Section], opinion: Section | None) -> Section:
        if self._section.use != "applicant":
            return self._section
        label = node.text.partition("：")[0]
        beside = sections.get(node.left) if node.left else None
        if beside and beside.use == "office" and not node.is_group and not (node.is_label and _APPLICANTS.match(label)):
            return beside
        if _is_office_cell(node):
            return Section(label[:30], "office")
        if (header := _find_header(node)) and sections[header].use == "office":
            return sections[header]
        if node.groups:
            return sections.get(node.groups[0], self._section)
        caption = label if node.is_label else _get_first_line(node).partition("：")[0]
        if len(caption) < 16 and _NOTES.search(caption):
            return Section(caption, is_notes=True)
        if node.is_group and node.cell.row_span > 1:
            return Section(label, is_notes=self._section.is_notes and label.isdigit(), parent=self._section)
        if beside and beside.use != "office":
            return beside
        # opinions close a form, so that a 备注 below them is the office's
        return opinion if opinion and not _APPLICANTS.search(node.text) else self._section


def _find_header(node: GridCell) -> GridCell | None:
    """Return the cell above, if that rather than a label to the left says who writes here."""
    above = node.above
    if above is None or above.below is not node or not node.is_answer:
        return None
    return above if above.is_column_header or not (node.left and node.left.is_label) else None


def _get_first_line(node: GridCell) -> str:
    return next((words.compact(line.text) for line in node.lines if line.text.strip()), "")


def _is_office_cell(node: GridCell) -> bool:
    labels = [node.text] if node.is_label else [node.text.partition("：")[0], _get_first_line(node)]
    if node.text == "收件人":
        # this is also the addressee of a posted result
        nearby = (node.right and node.right.right, node.below, node.above)
        return not any(cell and re.search("地址|电话|邮", cell.text) for cell in nearby)
    if node.text == "经办人" and node.right and node.right.is_label:
        return words.is_for_office(node.right.text)
    if re.match("经(?:审[核查]|核[实查]|调查|研究)|情况属实", node.text):
        return True
    return any(len(label) <= 40 and BOX not in label and words.is_for_office(label) for label in labels)


def _is_heading_row(node: GridCell) -> bool:
    if node.left or node.right or node.has_room_inside or not _can_be_heading(node.text):
        return False
    return node.is_label or (node.text.startswith(BOX) and not (node.below and node.below.text.startswith(BOX)))
