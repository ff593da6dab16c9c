"""Reads a department's list as offices keep it: below a title, with further columns, totals and signatures."""

from __future__ import annotations

import re
from dataclasses import dataclass, field
from typing import Final

from chassis.util.spreadsheets.cells import ROUNDED, folded, plain_code, word
from chassis.util.spreadsheets.footers import is_footer
from gateway.files.sheets import NumberedSheet
from gateway.i18n import CATALOGUES, Catalogue
from gateway.pages.forms.sheet_rows import read_cell
from onehall.contracts.listed_numbers import normalize_listed
from onehall.contracts.questions import Question, decimals
from onehall.contracts.questions.question import questions_of
from onehall.contracts.responses.offers import MAX_ROWS, ListedItem, SheetRow

MAX_LINES: Final = MAX_ROWS + 3_000
"""A printed list repeats its headings and totals on every page."""

_HEADING_ROWS: Final = 20
# the name of a granted field has no hyphen
_PERSON: Final = "person-name"
_ID: Final = "id-number"
_COMPANY: Final = "company-name"
_CODE: Final = "credit-code"
_PAIRS: Final = {"individual": [(_PERSON, _ID)], "organisation": [(_COMPANY, _CODE)]}
_ROLE: Final = "(?:申请人|(?:补贴|补助|救助)?对象|人员|户主|享受人|受[助益]人|老年?人|残疾人|儿童|学生|职工)?"
_USUAL_HEADINGS: Final = {
    _PERSON: re.compile(f"{_ROLE}姓名|fullname"),
    _ID: re.compile(f"{_ROLE}(?:公民|居民)?(?:身份证件?|身份|证件)(?:号码?)?"),
    _COMPANY: re.compile("(?:企业|单位|公司|市场主体|经营主体)?名称"),
    _CODE: re.compile("(?:企业|单位)?(?:统一)?(?:社会)?(?:统一)?信用代码"),
}
_AMOUNT_IN_YUAN: Final = re.compile(r"(?:补贴|补助|津贴|救助|资助|奖励|奖补|发放)?金额(?:\(元\))?")
_IN_TEN_THOUSANDS: Final = re.compile(r"单位\(?万元")
_LIKE_NUMBER: Final = re.compile("[0-9]{6}[0-9A-Z*]{8}|E\\+", re.IGNORECASE)
_LOST_DIGITS: Final = re.compile("[0-9]{15}000")


class ListRefused(Exception):
    """The file as a whole is of no use. The argument says what to do."""


@dataclass(frozen=True, slots=True)
class ReadList:
    """`errors` are pairs of a line and what is wrong with its number. `cases` checks names and amounts."""

    rows: list[SheetRow] = field(default_factory=list)
    errors: list[tuple[int, str]] = field(default_factory=list)


def title_with_unit(title: str, unit: str) -> str:
    return f"{title} ({unit})" if unit and f"{unit})" not in title.replace("）", ")") else title


class ListReader:
    def __init__(self, item: ListedItem, translate: Catalogue) -> None:
        self._translate = translate
        self._pairs = _PAIRS.get(item["audience"], [(_COMPANY, _CODE), (_PERSON, _ID)])
        questions = questions_of(item["granted"])
        self._questions = {name: question for name, question in questions.items() if not question.computed}
        self._in_yuan = [name for name, question in self._questions.items() if _unit(question, "zh-Hans") == "元"]
        self._known = {word(title): name for name in self._questions for title in questions[name].title.values()}
        for catalogue in CATALOGUES.values():
            self._known |= {word(heading): column for column, heading in self._name_columns(catalogue).items()}

    @property
    def headings(self) -> dict[str, str]:
        return self._name_columns(self._translate)

    def read(self, sheets: list[NumberedSheet]) -> ReadList:
        """Raise `ListRefused`."""
        tables = [table for sheet in sheets if len(table := self._find_table(sheet)) > 1]
        if any(len(sheet) >= MAX_LINES for sheet in sheets):
            raise self._refuse("list-offer.too-many", number=MAX_ROWS)
        if len(tables) > 1:
            raise self._refuse("list-offer.several-sheets")
        found = self._read_table(tables[0]) if tables else ReadList()
        if not found.rows:
            raise self._refuse("list-offer.no-rows")
        if len(found.rows) > MAX_ROWS:
            raise self._refuse("list-offer.too-many", number=MAX_ROWS)
        return found

    def _name_columns(self, translate: Catalogue) -> dict[str, str]:
        headings = {column: translate.word("offer-column", column) for pair in self._pairs for column in pair}
        for name, question in self._questions.items():
            headings[name] = title_with_unit(translate.pick(question.title), _unit(question, translate.language))
        return headings

    def _match(self, heading: str) -> str | None:
        spelled = word(heading)
        if spelled in self._known:
            return self._known[spelled]
        if len(self._in_yuan) == 1 and _AMOUNT_IN_YUAN.fullmatch(spelled):
            return self._in_yuan[0]
        own = (column for pair in self._pairs for column in pair)
        return next((column for column in own if _USUAL_HEADINGS[column].fullmatch(spelled)), None)

    def _find_table(self, sheet: NumberedSheet) -> NumberedSheet:
        """Return the sheet from its headings on. Of headings that span two rows, the lower one names the columns."""
        matched = [set(map(self._match, cells)) for _, cells in sheet[:_HEADING_ROWS]]
        starts = [index for index, columns in enumerate(matched) if columns & {_ID, _CODE}]
        if not starts:
            return []
        start = starts[0] + 1 if starts[0] + 1 in starts else starts[0]
        above = word("".join(cell for _, cells in sheet[:start] for cell in cells))
        if self._in_yuan and _IN_TEN_THOUSANDS.search(above):
            raise self._refuse("list-offer.other-unit")
        return sheet[start:]

    def _find_columns(self, headings: list[str]) -> dict[str, int]:
        columns: dict[str, int] = {}
        for index, heading in enumerate(headings):
            column = self._match(heading)
            if column in columns:
                raise self._refuse("list-offer.column-twice", heading=self.headings[column])
            if column:
                columns[column] = index
        for column in (*(name for name, number in self._pairs if number in columns), *self._questions):
            if column not in columns:
                raise self._refuse("list-offer.column-missing", heading=self.headings[column])
        return columns

    def _read_table(self, table: NumberedSheet) -> ReadList:
        headings = table[0][1]
        columns = self._find_columns(headings)
        found = ReadList()
        first_lines: dict[tuple[bool, str], int] = {}
        for line, cells in table[1:]:
            values = {column: folded(cells[index]) for column, index in columns.items() if index < len(cells)}
            if cells == headings or not any(values.values()):
                continue
            row = self._read_row(line, values)
            number = normalize_listed(row["number"], is_company=row["is_company"])
            if number is None and not _LIKE_NUMBER.search(row["number"]) and is_footer(cells):
                continue
            found.rows.append(row)
            if any(cell.strip()[:1].isdigit() for cell in cells[len(headings) :]):
                # an unquoted 1,200 in a CSV file would grant 1
                found.errors.append((line, self._translate("list-offer.too-wide")))
            if number is None:
                found.errors.append((line, self._explain_number(row["number"])))
                continue
            row["number"] = number
            first = first_lines.setdefault((row["is_company"], number), line)
            if first != line:
                found.errors.append((line, self._translate("list-offer.repeated", line=first)))
        return found

    def _read_row(self, line: int, values: dict[str, str]) -> SheetRow:
        """A row that names a company is the company's, even if it also names its representative."""
        is_company = bool(values.get(_CODE) or (_CODE in values and values.get(_COMPANY)))
        name, number = (_COMPANY, _CODE) if is_company else (_PERSON, _ID)
        typed = values.get(number, "")
        return {
            "line": line,
            "name": values.get(name, ""),
            # a passport's number has a space after its country
            "number": typed if typed[:1].isalpha() else plain_code(typed),
            "is_company": is_company,
            "granted": {key: read_cell(question, values.get(key, "")) for key, question in self._questions.items()},
        }

    def _explain_number(self, number: str) -> str:
        if not number:
            return self._translate("list-offer.number-missing")
        if ROUNDED.search(number) or _LOST_DIGITS.fullmatch(number):
            return self._translate("list-offer.number-rounded")
        return self._translate("list-offer.number-wrong")

    def _refuse(self, key: str, **values: object) -> ListRefused:
        return ListRefused(self._translate(key, **values))


def _unit(question: Question, language: str) -> str:
    return CATALOGUES[language].pick(decimals.units_of(question.schema))
