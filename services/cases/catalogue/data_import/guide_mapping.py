"""Turns what a service guide says into the keys of a source. What cannot be read is a warning, never an error."""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Collection
from decimal import Decimal
from typing import Any, Final

from chassis.formats.spreadsheets.cells import folded, plain_code, word
from onehall.contracts.questions.conditional_documents import QUESTION
from services.cases.catalogue.data_import import material_conditions
from services.cases.catalogue.data_import.code_mapping import SEPARATORS, Words, meaning_of
from services.cases.catalogue.data_import.columns import headings_of, label_of, labels
from services.cases.catalogue.data_import.guide_rows import Guide, numbers_in
from services.cases.catalogue.data_import.handling import read_handling
from services.cases.catalogue.data_import.sheet_reader import NO_MATERIAL, Row
from services.cases.catalogue.data_import.time_limit_parser import read_limits
from services.cases.catalogue.no_situation import NO_SITUATION
from services.cases.catalogue.text_cleanup import fingerprint, is_none, split_materials

# the limits of `item-schema.yaml`
_MAX_TEXT, _MAX_ENTRIES, _MAX_KEYWORD, _MAX_THEMES = 5000, 50, 60, 5
_AMOUNT: Final = re.compile(r"(?:¥|人民币)?((?:[0-9]{1,9}|[1-9][0-9]{0,2}(?:,[0-9]{3}){1,2})(?:\.[0-9]{1,2})?)元?")
_SITUATION_NUMBER: Final = re.compile(r"^情形[0-9一二三四五六七八九十]+[:：、.] ?(?=.)")
_EVERYBODY: Final = {"zh-Hans": "个人和单位", "en": "People and organisations"}
_GUESSED: Final = "guessed"
"""The necessity of a material that is required only because the list does not say."""


class GuideContents:
    def __init__(self, guide: Guide, words: Words, by_material: Collection[str]) -> None:
        """`by_material` names the tables that have a row for each material."""
        self._by_material = by_material
        self._head, self._words, self._report = guide.head, words, words.report
        self._rows = sorted(guide.rows, key=lambda row: (not row["order"], numbers_in(row["order"])))
        self._situations = self._read_situations()

    def read(self) -> dict[str, Any]:
        head = self._head
        audiences = self._words.read_all(head, "audience")
        limits, note = read_limits(head, self._words)
        fee, fee_text = self._fee()
        guide: dict[str, Any] = {
            column: self._cell(column) for column in ("conditions", "place", "hours", "phone", "complaints")
        }
        guide |= {"fee": self._text("fee", fee_text), "time_limits": self._text("promised_note", note)}
        guide["no_documents"] = self._quote_no_documents()
        if len(audiences) > 1 or audiences == ["any"]:
            guide["audience"] = _EVERYBODY
        keywords = dict.fromkeys(each[:_MAX_KEYWORD] for each in SEPARATORS.split(head["keywords"]) if each)
        # without a theme, an item gets that of its department, which says more than "others"
        themes = [each for each in self._words.read_all(head, "themes") if each != "others"]
        contents = _filled(
            audience=audiences[0] if len(audiences) == 1 else "any",
            keywords=self._first("keywords", list(keywords)),
            themes=self._first("themes", themes, _MAX_THEMES),
            legal_basis=self._cell("legal_basis"),
            guide=_filled(**guide),
            situations=[{"code": code, "name": name} for code, name in dict(self._situations.values()).items()],
            documents=self._documents(),
            result=_filled(name=self._cell("result")),
            questions=self._questions(),
        )
        return limits | ({} if fee is None else {"fee": fee}) | contents | read_handling(head, self._words)

    def _quote_no_documents(self) -> str:
        """Return the words with which the guide says that nobody needs a material, whatever their situation."""
        saying = [row for row in self._rows if row[NO_MATERIAL] and not row["needed_if"]]
        situations = {"", *(row["situation"] for row in saying)}
        if not saying or any(row["material"] or row["situation"] not in situations for row in self._rows):
            return ""
        return saying[0][NO_MATERIAL]

    def _cell(self, column: str) -> str:
        """Return a text without the heading that some portals repeat in it."""
        text = re.sub(f"^{headings_of(column)[0]}[:：] ?", "", self._head[column])
        return "" if is_none(text) else self._text(column, text)

    def _text(self, column: str, text: str) -> str:
        if len(text) > _MAX_TEXT:
            self._report.warn(
                self._head.line,
                "{column} is cut off after {count:,} characters",
                column=label_of(column),
                count=_MAX_TEXT,
            )
            text = text[: _MAX_TEXT - 1] + "…"
        return text

    def _first[Entry](self, column: str, entries: list[Entry], count: int = _MAX_ENTRIES) -> list[Entry]:
        if len(entries) > count:
            self._report.warn(
                self._head.line,
                "{column}: only the first {count} of a service are read",
                column=label_of(column),
                count=count,
            )
        return entries[:count]

    def _fee(self) -> tuple[int | str | None, str]:
        """Return the amount if it is certain, or else what the guide says about the fee."""
        head = self._head
        fees = list(dict.fromkeys((row["fee_name"], row["fee"]) for row in self._rows if row["fee_name"] or row["fee"]))
        is_text = len(head["is_fee"]) > 2 and not meaning_of("is_fee", head["is_fee"])
        charge = None if is_text else self._words.read(head, "is_fee")
        fees += [("", head["is_fee"])] if is_text else []
        if not fees:
            return 0 if charge == "free" else None, "收费，金额请咨询办理部门。" if charge == "charged" else ""
        written = fees[0][1]
        found = _AMOUNT.fullmatch("0" if meaning_of("is_fee", written) == "free" else word(plain_code(written)))
        if found and len(fees) == 1:
            amount = Decimal(found[1].replace(",", ""))
            if charge != ("free" if amount else "charged"):
                self._report.note_reading(head.line, "fee", written, f"¥{amount:.2f}")
                return f"{amount:.2f}" if amount else 0, ""
            self._report.warn(head.line, "is_fee and fee contradict each other, so the fee is unknown")
            return None, ""
        return None, "\n".join("：".join(filter(None, fee)) for fee in fees)

    def _questions(self) -> dict[str, Any]:
        questions = {}
        for row in self._rows:
            pairs = [(row["question"], row["answer"])]
            if not row["answer"]:
                parts = re.split(r"(?:问题?|Q)\d*[:：]", row["question"])
                pairs = [
                    (each[0], "".join(each[1:]))
                    for part in parts
                    if (each := re.split(r"(?:[解回]?答案?|A)\d*[:：]", part))
                ]
            for question, answer in pairs:
                if question.strip() and answer.strip():
                    questions[folded(question)[:_MAX_TEXT]] = self._text("answer", answer.strip())
                elif question.strip() or answer:
                    self._report.warn(row.line, "a question or an answer stands alone, and is not read")
        return dict(self._first("question", list(questions.items())))

    def _read_situations(self) -> dict[str, tuple[str, str]]:
        """Map each situation as it is written to its code and name. A code depends on the name alone, so that
        renumbering changes no draft. A service with one situation has nothing to choose."""
        written = dict.fromkeys(row["situation"] for row in self._rows if row["situation"])
        names = {each: _SITUATION_NUMBER.sub("", folded(each)).rstrip("。；") or each for each in written}
        if len(set(map(word, names.values()))) < len(set(map(word, written))):
            # only their numbers tell some of them apart
            names = {each: folded(each) for each in written}
        if any(row["material"] and not row["situation"] for row in self._rows):
            # a list with general materials may name only the special situations
            names[""] = NO_SITUATION
        names |= dict.fromkeys(names.keys() & {"无情形"}, NO_SITUATION)
        found = {each: (f"s-{fingerprint(name)}", self._text("situation", name)) for each, name in names.items()}
        return found if len(dict(found.values())) > 1 and any(row["material"] for row in self._rows) else {}

    def _situations_of(self, rows: list[Row]) -> dict[str, str]:
        """Return the situations to which these rows apply. A row that names none applies to all."""
        written = {row["situation"] for row in rows}
        return dict(each for name, each in self._situations.items() if written & {name, ""})

    def _documents(self) -> dict[str, Any]:
        """Return the materials by codes that depend on their names alone, so that an inserted row moves no file of a
        draft to another document."""
        names: dict[str, str] = {}
        rows: dict[str, list[Row]] = defaultdict(list)
        for row in self._rows:
            parts = split_materials(row["material"], is_only_cell=row.line.table not in self._by_material)
            if len(parts) > 1:
                self._report.note_reading(row.line, "material", row["material"], " | ".join(parts))
            for name in parts:
                code = f"m-{fingerprint(re.sub('[《》]', '', name))}"
                names.setdefault(code, name)
                rows[code].append(row)
        documents = {code: self._document(name, rows[code]) for code, name in names.items()}
        if len(documents) <= _MAX_ENTRIES:
            return documents
        self._report.warn(
            self._head.line, "more than {count} materials: the last ones share one upload", count=_MAX_ENTRIES
        )
        rest = sorted(documents, key=lambda code: bool(documents[code].keys() & {"optional", "if"}))[_MAX_ENTRIES - 1 :]
        is_optional = all(documents[code].keys() & {"optional", "if"} for code in rest)
        hint = self._text("material", "；".join(names[code] for code in rest))
        is_guessed = all(documents[code].keys() & {"optional", "if", "may_be_absent"} for code in rest)
        others = _filled(name="其余材料", optional=is_optional, may_be_absent=is_guessed and not is_optional, hint=hint)
        return {code: each for code, each in documents.items() if code not in rest} | {"further-materials": others}

    def _document(self, name: str, rows: list[Row]) -> dict[str, Any]:
        needs = [self._necessity(row, name) for row in rows]
        needed = [row for row, need in zip(rows, needs, strict=True) if need != "optional"]
        listed_in, needed_in = self._situations_of(rows), self._situations_of(needed)
        # a document has one necessity, so one that is optional in any of its situations is optional in all
        is_required = bool(needed) and needed_in.keys() == listed_in.keys()
        conditions = [] if is_required else [*needed_in.values(), *(row["needed_if"] for row in rows)]
        named = "；".join(dict.fromkeys(folded(each).rstrip("。；") for each in conditions if each))
        hints = [f"适用情形：{named}。"] if named else []
        for row in rows:
            # the codes of this column mean something else in each system, so only words are read
            if re.search("原件|复印件", word(row["original"])):
                hints.append(row["original"])
            elif row["original"]:
                self._report.note_reading(row.line, "original", row["original"], self._report.text("ignored"))
            hints.append(row["material_hint"])
        return _filled(
            name=self._text("material", name),
            **{"if": {QUESTION: list(listed_in)} if len(listed_in) < len(dict(self._situations.values())) else None},
            optional=not is_required,
            may_follow=is_required and {"required", _GUESSED}.isdisjoint(needs),
            may_be_absent=is_required and _GUESSED in needs,
            hint=self._text("material_hint", "\n".join(dict.fromkeys(filter(None, hints)))),
        )

    def _necessity(self, row: Row, name: str) -> str:
        need = self._words.read(row, "necessity") or self._words.read(row, "is_required")
        is_guessed = not need
        if not need:
            # an officer can ask for a missing material, but nobody can file without a required one that they lack
            service = f"{self._head.name} {row['situation']}"
            is_conditional = row["needed_if"] or material_conditions.is_conditional(name, service)
            need = "optional" if is_conditional else "required"
            self._report.note_reading(row.line, "necessity", name if is_conditional else "", labels("necessity")[need])
        if self._words.read(row, "may_follow") == "yes" and need == "required":
            return "may-follow"
        return _GUESSED if is_guessed and need == "required" else need


def _filled(**values: object) -> dict[str, Any]:
    return {key: value for key, value in values.items() if value}
