"""Writes the services and what their results do as a sheet, and reads what people have decided in it."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from pathlib import Path
from typing import Final

from chassis.domain.responses.families import WITHOUT_DOCUMENT
from chassis.formats.spreadsheets import cells, csv_writer
from chassis.formats.spreadsheets.table_reader import BrokenTable
from cli.commands.catalogue.link_sheet import WrongRow, describe_unread, read_answered_rows, split_cell
from cli.common.i18n import translate
from services.cases.catalogue.item_result import Effect
from services.cases.catalogue.links.model import WHOLE_SERVICE, Effects, Links, ResultLink
from services.cases.item_editing.linking.commands import find_or_make_type, is_type_name
from services.cases.item_editing.linking.family_commands import FamilyDecision, is_benefit
from services.cases.item_editing.linking.family_rows import FamilyRow, Service, find_holder, is_printed, name_type

_READ: Final = ("证照类型", "作用", "长期有效", "交回原证", "确认", "情形", "事项编码")
_PRINTED: Final = "生成电子证照"
"""This column and the next are optional, because sheets of releases up to 0.8 may lack them."""
_RECORD_TYPE: Final = "记录类型"
_ONCE_PER: Final = "不得重复给付"
"""Sheets of releases up to 0.9 lack this column and the next. An empty cell keeps what is confirmed."""
_BENEFIT: Final = "合并核查代码"
_RULES: Final = {"每人": "person", "每位逝者": "death", "每张票据": "invoice", "同一期间": "period"}
_RULE_LABELS: Final = {rule: label for label, rule in _RULES.items()}
_HOLDER: Final = "持证人"
"""It is optional, and an empty cell keeps what is confirmed."""
_HOLDERS: Final = {"个人": "person", "单位": "company", "均可": "either"}
_HOLDER_LABELS: Final[dict[str | None, str]] = {holder: label for label, holder in _HOLDERS.items()}
_ANSWERS: Final = {"是": True, "否": False, "": None}
_STATES: Final = {"proposed": "待确认", "confirmed": "已确认", "unknown": "未识别"}
_EFFECTS: Final[dict[str, Effect]] = {
    "核发": "issues",
    "变更": "replaces",
    "延续": "renews",
    "注销": "ends",
    "给付": "pays",
    "查询出证": "answers",
    "备案报告": "acknowledges",
    "决定": "decides",
}
_LABELS: Final = {effect: label for label, effect in _EFFECTS.items()}


def write_sheet(rows: Iterable[FamilyRow], links: Links) -> bytes:
    return csv_writer.write_file(_make_table(rows, links))


def _make_table(rows: Iterable[FamilyRow], links: Links) -> list[list[str]]:
    table = [["事项名称", *_READ, "状态", "部门", _PRINTED, _RECORD_TYPE, _ONCE_PER, _BENEFIT, _HOLDER]]
    for row in sorted(rows, key=lambda row: (list(_STATES).index(row.state), name_type(row, links), row.first.name)):
        service = row.first
        effects = dict(row.link.effects)
        codes = [WHOLE_SERVICE] if WHOLE_SERVICE in effects else list(service.situations)
        labels = "|".join(_LABELS[effects.get(code, "decides")] for code in codes)
        terms = ["是" if is_set else "" for is_set in (row.link.is_unlimited, row.link.is_handed_back)]
        # the bar at the end keeps Excel from rounding a code that has only digits
        items = "".join(f"{sibling.code}|" for sibling in row.services)
        notes = [_name_situations(service), items, _STATES[row.state], service.department, _say_printed(row, links)]
        payment = [_RULE_LABELS.get(row.once_per, ""), row.link.benefit]
        options = [row.link.record_type, *payment, _HOLDER_LABELS.get(find_holder(row, links), "")]
        table.append([service.name, name_type(row, links), labels, *terms, "", *notes, *options])
    return table


def _say_printed(row: FamilyRow, links: Links) -> str:
    if not name_type(row, links):
        return ""
    return "是" if is_printed(row, links) else "否"


class FamilySheetReader:
    def __init__(
        self, rows: Sequence[FamilyRow], links: Links, new_types: Iterable[str], record_types: Iterable[str]
    ) -> None:
        """A type that is neither known, proposed nor among `new_types` counts as misspelt."""
        self._links = links
        self._record_types = sorted(record_types)
        self._new_types = set(filter(is_type_name, [*new_types, *(row.new_type for row in rows)]))
        self._services = {service.code: service for row in rows for service in row.services}
        self._lines: dict[str, int] = {}
        self._holders: dict[str, str] = {}
        self._printed = _make_table(rows, links)
        self.errors: list[tuple[int, str]] = []
        self.warnings: list[tuple[int, str]] = []

    def read(self, file: Path, *, skips_marked: bool) -> list[FamilyDecision]:
        decisions = []
        optional = [_PRINTED, _RECORD_TYPE, _ONCE_PER, _BENEFIT, _HOLDER]
        try:
            for line, row in read_answered_rows(file, _READ, optional, self._printed, skips_marked=skips_marked):
                try:
                    decisions += [self._decide(line, row, code) for code in split_cell(row["事项编码"]) or [""]]
                except WrongRow as wrong:
                    self.errors.append((line, str(wrong)))
        except BrokenTable as broken:
            self.errors.append((broken.args[0] or 1, broken.args[1]))
        return decisions

    def _decide(self, line: int, row: Mapping[str, str], code: str) -> FamilyDecision:
        service = self._services.get(code)
        if service is None or self._lines.setdefault(code, line) != line:
            raise WrongRow(translate("事项编码 must name services of the printed sheet, each in one row only"))
        if cells.word(row["确认"]) == "撤销":
            return FamilyDecision([service], None)
        if row["确认"] != "是" or not {row["长期有效"], row["交回原证"]} <= {"是", "否", ""}:
            raise WrongRow(translate("确认 must be 是, 撤销 or empty; 长期有效 and 交回原证 must be 是, 否 or empty"))
        if row[_PRINTED] not in _ANSWERS:
            raise WrongRow(translate("生成电子证照 must be 是, 否 or empty"))
        effects = _read_effects(row, service)
        name = row["证照类型"]
        is_known = name in self._new_types or find_or_make_type(self._links, name).code in self._links.types
        if not is_known and not WITHOUT_DOCUMENT.issuperset(dict(effects).values()):
            raise WrongRow(translate("there is no type {name}; correct it, or use --add-type").format(name=repr(name)))
        link = ResultLink(
            effects,
            is_unlimited=row["长期有效"] == "是",
            is_handed_back=row["交回原证"] == "是",
            record_type=self._read_record_type(row, effects),
        )
        self._warn_of_unread(line, row, link)
        if link.pays:
            link = self._add_payment_rule(line, row, service, link)
        return FamilyDecision([service], link, name, _ANSWERS[row[_PRINTED]], self._read_holder(row))

    def _read_holder(self, row: Mapping[str, str]) -> str:
        label = cells.word(row[_HOLDER])
        if not label:
            return ""
        code = find_or_make_type(self._links, row["证照类型"]).code
        if label not in _HOLDERS or self._holders.setdefault(code, label) != label:
            raise WrongRow(translate("持证人 must be 个人, 单位, 均可 or empty, and the same in all rows of a type"))
        return _HOLDERS[label]

    def _warn_of_unread(self, line: int, row: Mapping[str, str], link: ResultLink) -> None:
        unused: list[str] = []
        if WITHOUT_DOCUMENT.issuperset(dict(link.effects).values()):
            unused += ["证照类型", "长期有效", "交回原证", _PRINTED, _HOLDER]
        if not link.pays:
            unused += [_ONCE_PER, _BENEFIT]
        filled = [heading for heading in unused if row[heading] not in ("", "否")]
        warning = (line, describe_unread(filled))
        if filled and warning not in self.warnings:
            self.warnings.append(warning)

    def _add_payment_rule(self, line: int, row: Mapping[str, str], service: Service, link: ResultLink) -> ResultLink:
        confirmed = self._links.results.get(service.code, link)
        label = cells.word(row[_ONCE_PER])
        if label and label not in _RULES:
            raise WrongRow(translate("不得重复给付 must be empty or one of {rules}").format(rules=", ".join(_RULES)))
        once_per = _RULES.get(label, confirmed.once_per)
        if once_per == "invoice" and not service.counts_invoices:
            raise WrongRow(translate("每张票据 needs a question for the invoice number that counts only once"))
        if row[_BENEFIT] and not is_benefit(row[_BENEFIT]):
            raise WrongRow(translate("合并核查代码 must have 3 to 64 small letters, digits and hyphens"))
        warning = (line, translate("this service pays; say in 不得重复给付 what it pays only once"))
        if not (once_per or service.published.get("once_per")) and warning not in self.warnings:
            self.warnings.append(warning)
        return replace(link, once_per=once_per, benefit=row[_BENEFIT] or confirmed.benefit)

    def _read_record_type(self, row: Mapping[str, str], effects: Effects) -> str:
        code = row[_RECORD_TYPE]
        is_enquiry = set(dict(effects).values()) == {"answers"}
        if code and not (is_enquiry and code in self._record_types):
            message = translate("记录类型 must be empty, or with 查询出证 one of {types}")
            raise WrongRow(message.format(types=", ".join(self._record_types)))
        return code


def _read_effects(row: Mapping[str, str], service: Service) -> Effects:
    labels = split_cell(cells.word(row["作用"]))
    if not labels or not set(labels) <= _EFFECTS.keys():
        raise WrongRow(translate("作用 must be one of {effects}").format(effects=", ".join(_EFFECTS)))
    if len(labels) == 1:
        return ((WHOLE_SERVICE, _EFFECTS[labels[0]]),)
    situations = _name_situations(service)
    if len(labels) != len(service.situations) or cells.word(row["情形"]) != cells.word(situations):
        raise WrongRow(
            translate("作用 needs one word, or one for each of today's 情形: {names}").format(names=situations)
        )
    return tuple((code, _EFFECTS[label]) for code, label in zip(service.situations, labels, strict=True))


def _name_situations(service: Service) -> str:
    return "|".join(service.situations.values())
