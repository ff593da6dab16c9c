"""Reads the words and codes in cells by the code lists, and notes each reading for the dry run."""

from __future__ import annotations

import re
from typing import Final

from chassis.formats.spreadsheets.cells import plain_code, word
from services.cases.catalogue.data_import.columns import ColumnMapping, known_words, label_of, labels
from services.cases.catalogue.data_import.report import Report
from services.cases.catalogue.data_import.sheet_reader import Row, Table

SEPARATORS: Final = re.compile(r"[\s,，、;；^|/]+")
_REMARK: Final = re.compile(r"[(（][^(（)）]*[)）]")
# as in `01-行政许可`, `行政许可类` and `必要材料`
_AFFIXES: Final = re.compile(r"^[0-9]+[-.、]?(?=[^\x00-\x7f])|(?:类|类?事项|材料|。)$")


def meaning_of(code_list: str, text: str) -> str | None:
    known, spelled = known_words(code_list), word(plain_code(text))
    return known.get(spelled) or known.get(_AFFIXES.sub("", spelled))


class Words:
    def __init__(self, mapping: ColumnMapping, report: Report) -> None:
        self.mapping, self.report = mapping, report

    def read(self, row: Row, column: str, text: str | None = None) -> str | None:
        """Return the meaning of a cell, or of this `text` in it. An unknown word gets a warning."""
        text = row[column] if text is None else text
        code_list = "day_unit" if column.endswith("_unit") else column
        meaning = meaning_of(code_list, text) if text else None
        if meaning:
            self.report.note_reading(row.line, column, text, labels(code_list)[meaning])
        elif text:
            self.warn_of_unknown(row, column, text)
        return meaning

    def read_all(self, row: Row, column: str) -> list[str]:
        """Return the different meanings of a cell with several words."""
        parts = SEPARATORS.split(re.sub(r"""[和及或与\[\]"']""", ",", _REMARK.sub("", row[column])))
        # a cell with one word was explained when it was read
        parts = [self.mapping.explain(column, part) for part in parts] if len(parts) > 1 else parts
        return list(dict.fromkeys(filter(None, (self.read(row, column, part) for part in parts))))

    def warn_of_unknown(self, row: Row, column: str, text: str) -> None:
        self.report.warn(
            row.line,
            "{column}: {text!r} is not understood; explain it under `values` in {mapping}",
            mapping=self.report.name_mapping(),
            column=label_of(column),
            text=text[:40],
        )

    def settle_codes(self, table: Table) -> None:
        """Handle codes whose meaning differs between systems. The other codes of the column may tell which it is."""
        kinds, needs = ({plain_code(row[column]) for row in table.rows} for column in ("kind", "necessity"))
        for row in table.rows:
            if plain_code(row["kind"]) == "20":
                if "21" in kinds:
                    self.report.note_reading(row.line, "kind", "20", "其他行政权力")
                    row.cells["kind"] = "其他行政权力"
                elif "10" not in kinds:
                    self.report.warn(
                        row.line,
                        "kind 20 is read as 公共服务; if it is 其他行政权力, as in Guangdong, say so under"
                        " `values` in {mapping}",
                        mapping=self.report.name_mapping(),
                    )
            if "0" in needs and "3" not in needs and plain_code(row["necessity"]).isdigit():
                del row.cells["necessity"]
                self.report.warn(
                    row.line,
                    "necessity 0 is 必要 in some systems and 非必要 in others, so all these materials"
                    " count as required;"
                    " explain the codes under `values` in {mapping}",
                    mapping=self.report.name_mapping(),
                )
