"""Says in plain text what a review has found, for commands. Pages have their own words, in `tables/review.html`."""

from __future__ import annotations

from collections.abc import Sequence
from decimal import Decimal
from pathlib import Path
from typing import Final

from chassis.formats.spreadsheets.review import (
    Doubt,
    DoubtKind,
    Fault,
    FaultKind,
    Lines,
    Option,
    ReadColumn,
    Reason,
    Review,
    SheetColumn,
    Total,
)
from chassis.util.english_templates import TemplateCatalogue

MESSAGES: Final = TemplateCatalogue(Path(__file__).with_name("zh-Hans.po"))
_MAX_RANGES: Final = 20
_REASONS: Final[dict[Reason, str]] = {
    "title": "a title or a note above the headings",
    "headings": "repeated headings",
    "subheading": "a subheading",
    "example": "the example of the template",
    "empty": "no text in a column that is read",
    "placeholder": "only a placeholder",
    "total": "a total",
    "unchecked-total": "a total that could not be compared",
    "footer": "a total, a signature or a remark",
    "hidden": "hidden or filtered out",
    "struck": "struck through",
    "excluded": "noted as not counting",
    "merged": "shares a merged amount with the row above",
    "zero": "the amount is 0",
}
_FAULTS: Final[dict[FaultKind, str]] = {
    "lost-digits": "{title}, {lines}: the spreadsheet has lost the last digits. Format the column as text, and enter"
    " the numbers again.",
    "no-value": "No readable value, such as #N/A or a picture, in column {title}, {lines}. Enter the value,"
    " or correct the formula.",
    "shifted": "More cells than headings in {lines}. Put texts with a comma in quotation marks, or save the list as"
    " .xlsx.",
}
_QUESTIONS: Final[dict[DoubtKind, str]] = {
    "sheet": "Several sheets have such a table. Which one is meant?",
    "column": "Which column has “{title}”?",
    "hidden": "Hidden or filtered out: {lines}. Do these rows count?",
    "struck": "Struck through: {lines}. Do these rows count?",
    "corrected": "Part of a cell is struck through in {lines}. What counts?",
    "unit": "In which unit are the numbers of “{title}”?",
    "merged": "“{title}” is merged with the row above in {lines}. For whom is the number?",
    "rounded": "“{title}” is shown rounded in {lines}. Which number counts?",
    "month": "“{title}” ends in .1 in {lines}. Spreadsheets also shorten .10 to that. Which month is meant?",
    "zeros": "“{title}” has only zeros after the 15th digit in {lines}. Spreadsheets do that to long numbers. If they"
    " are wrong, format the column as text, and enter them again.",
    "remark": "A remark stands between the rows in {lines}. If the rows below it do not count, delete them.",
    "total": "The total of “{title}” in {lines} is not the sum of the rows that are read. Correct the sheet, or go on"
    " with the rows.",
}
_OPTIONS: Final = {
    "none": "None of these",
    "leave-out": "Leave them out",
    "read": "Read them too",
    "without-struck": "Only the text that is not struck through",
    "with-struck": "The whole text",
    "once": "Once, for the first of the rows",
    "each": "For each of the rows",
    "shown": "The number that is shown",
    "stored": "The exact number",
    "january": "January",
    "october": "October",
    "right": "I have checked them, and they are right",
    "rows": "The rows are right",
    "all": "The rows below count, too",
}
_TAKEN: Final[dict[DoubtKind, str]] = {
    "corrected": "with-struck", "merged": "once", "rounded": "stored", "month": "january", "remark": "all",
}  # fmt: skip
"""What the reader does while a doubt is open."""
_UNITS: Final = {"元": "yuan", "千元": "1,000 yuan", "万元": "10,000 yuan", "亿元": "100 million yuan"}


class ReviewText:
    """The sentences in one language: `en`, `zh-Hans` or `zh-Hant`."""

    def __init__(self, language: str) -> None:
        self._language = language

    def _say(self, template: str, **values: object) -> str:
        return MESSAGES.translate(template, self._language).format(**values)

    def lines(self, lines: Sequence[int]) -> str:
        """Return a text such as `rows 3, 7–9`. Of very many, it names the first ones and their number."""
        ranges: list[list[int]] = []
        for line in sorted(set(lines)):
            if ranges and ranges[-1][1] == line - 1:
                ranges[-1][1] = line
            else:
                ranges.append([line, line])
        named = [f"{first}–{last}" if last > first else str(first) for first, last in ranges[:_MAX_RANGES]]
        numbers = self._join(named)
        if len(ranges) > _MAX_RANGES:
            return self._say("rows {numbers} and others, {count:,} in all", numbers=numbers, count=len(lines))
        return self._say("row {numbers}" if len(lines) == 1 else "rows {numbers}", numbers=numbers)

    def _join(self, texts: Sequence[str]) -> str:
        return (", " if self._language == "en" else "、").join(texts)

    def unit(self, unit: str) -> str:
        return self._say(_UNITS[unit]) if unit in _UNITS else unit

    def source(self, column: SheetColumn) -> str:
        return self._say("column {letter} “{heading}”" if column["heading"] else "column {letter}", **column)

    def column(self, column: ReadColumn) -> str:
        text = self._say("{source} is read as “{title}”", source=self.source(column), title=column["title"])
        if column["unit"]:
            text += self._say(", in {unit}", unit=self.unit(column["unit"]))
        return text + self._say(", although it is hidden") if column["is_hidden"] else text

    def ignored(self, review: Review) -> str:
        return self._say("Not read: {columns}", columns=self._join(list(map(self.source, review["ignored"]))))

    def other_sheets(self, review: Review) -> str:
        return self._say("Other sheets, which are not read: {names}", names=self._join(review["other_sheets"]))

    def missing(self, review: Review) -> str:
        return self._say("These columns are missing: {titles}", titles=self._join(review["missing"]))

    def reason(self, reason: Reason) -> str:
        return self._say(_REASONS[reason])

    def left_out(self, group: Lines) -> str:
        return self._say("Left out, {lines}: {reason}", **self._describe(group))

    def marked(self, group: Lines) -> str:
        return self._say("Read although {reason}: {lines}", **self._describe(group))

    def _describe(self, group: Lines) -> dict[str, str]:
        return {"lines": self.lines(group["lines"]), "reason": self.reason(group["reason"])}

    def total(self, total: Total) -> str:
        template = "The total of “{title}” in row {line} is {stated}, but the rows that are read add up to {summed}."
        if total["agrees"]:
            template = "The total of “{title}” in row {line} agrees with the rows: {stated}."
        stated = f"{Decimal(total['stated']):,f} {self.unit(total['unit'])}".strip()
        summed = f"{Decimal(total['summed']):,f} {self.unit(total['unit'])}".strip()
        return self._say(template, title=total["title"], line=total["line"], stated=stated, summed=summed)

    def fault(self, fault: Fault) -> str:
        return self._say(_FAULTS[fault["kind"]], title=fault["title"], lines=self.lines(fault["lines"]))

    def question(self, doubt: Doubt) -> str:
        return self._say(_QUESTIONS[doubt["kind"]], title=doubt["title"], lines=self.lines(doubt["lines"]))

    def option(self, doubt: Doubt, option: Option) -> str:
        if doubt["kind"] == "sheet":
            return option["text"]
        if doubt["kind"] == "unit":
            return self.unit(option["text"])
        if doubt["kind"] == "total":
            return self._say(_OPTIONS["rows"])
        if option["value"] in _OPTIONS:
            return self._say(_OPTIONS[option["value"]])
        return self.source(SheetColumn(letter=option["value"], heading=option["text"]))

    def unknown_marks(self) -> str:
        return self._say(
            "This file does not tell us which rows are hidden or struck through, or how its numbers are shown. All rows"
            " are read. To have that checked, save it as .xlsx."
        )

    def warnings(self, review: Review) -> list[str]:
        """Return what a command has read although the owner may not see it, or may mean something else."""
        texts = [self.marked(group) for group in review["marked"]]
        texts += [self.column(column) for column in review["columns"] if column["is_hidden"]]
        texts += [self.total(total) for total in review["totals"] if not total["agrees"]]
        for doubt in review["doubts"]:
            if doubt["chosen"] is None and doubt["kind"] != "total":
                options = " / ".join(self.option(doubt, option) for option in doubt["options"] if option["text"])
                parts = (self.question(doubt), options, self._describe_taken(review, doubt))
                texts.append(" ".join(filter(None, parts)))
        return texts if review["knows_marks"] else [*texts, self.unknown_marks()]

    def _describe_taken(self, review: Review, doubt: Doubt) -> str:
        column = next((column for column in review["columns"] if column["title"] == doubt["title"]), None)
        if doubt["kind"] in _TAKEN:
            taken = self._say(_OPTIONS[_TAKEN[doubt["kind"]]])
        elif doubt["kind"] == "sheet":
            taken = review["sheet"]
        elif doubt["kind"] == "column":
            taken = self.source(column) if column else self._say(_OPTIONS["none"])
        elif doubt["kind"] == "unit" and column:
            taken = self.unit(column["unit"])
        else:
            return ""
        return self._say("Taken: {answer}", answer=taken)


def describe_review(review: Review, language: str) -> list[str]:
    """Return the whole review as lines of plain text, for a command."""
    text = ReviewText(language)
    lines = [text.column(column) for column in review["columns"] if not column["is_hidden"]]
    if review["ignored"]:
        lines.append(text.ignored(review))
    if review["other_sheets"]:
        lines.append(text.other_sheets(review))
    if review["missing"]:
        lines.append(text.missing(review))
    lines += map(text.left_out, review["left_out"])
    lines += [text.total(total) for total in review["totals"] if total["agrees"]]
    lines += map(text.fault, review["faults"])
    return lines + text.warnings(review)
