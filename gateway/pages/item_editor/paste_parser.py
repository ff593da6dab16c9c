"""Reads lists that were copied from Word or Excel, one entry a line, and guesses what kind each question is."""

from __future__ import annotations

import hashlib
import re
from collections.abc import Collection
from typing import Any, Final

from onehall.contracts.questions.unit_conversion import MONEY_IN_TITLE
from onehall.contracts.responses.item_editing import new_code

_BOXES: Final = "□☐☑○◯"
_NUMBERING: Final = re.compile(
    rf"^(?:[(（][\d一二三四五六七八九十]+[)）]|\d+[.．、)）](?!\d)|\d+(?:[.．、)）]\s|\t)|[①-⑳•·●*{_BOXES}]|-\s)\s*"
)
_HEADING: Final = re.compile(r"[一二三四五六七八九十]+、\s*(.+)|【(.+)】")
_SUBHEADING: Final = re.compile(rf"[(（][一二三四五六七八九十]+[)）]\s*([^:：\s{_BOXES}]+)")
_LABELS_AND_BLANKS: Final = re.compile(r"(?!.*(?:[必选不]填|[单多]选))(?:\w{2,}\t\t)+\w{2,}\t")
"""A row of a printed form, with an empty cell after each label."""
_END_OF_TITLE: Final = re.compile(rf"(?<![(（]单位)[:：]|\t|(?=[{_BOXES}])")
_OPTIONAL: Final = "选填|可不填|非必填"
_ON_HELD_LICENCE: Final = re.compile("变更|延[续期]|续期|注销|[补换][办发证领]")
_COUNTED: Final = (*"人个台间天份户套辆张次岁月", "个月")
_UNIT: Final = re.compile(
    r"[(（](?:单位[:：] ?)?(平方米|㎡|m[²2]?|立方米|米|公里|亩|吨|千克|公斤|千瓦|[%％‰]|年|分"
    rf"|{'|'.join(_COUNTED)})[)）]$"
)
_KINDS: Final = {
    "^(是否|有无|能否)|是否|吗[?？]?$": {"kind": "yes-no"},
    "身份证号|身份号码": {"kind": "id-number"},
    "信用代码": {"kind": "credit-code"},
    "电话|手机": {"kind": "phone"},
    "邮箱|电子邮件": {"kind": "email"},
    "邮编|邮政编码": {"kind": "postal-code"},
    "银行卡号": {"kind": "bank-card"},
    "银行账号|收款账号": {"kind": "bank-account"},
    "开户银?行$": {"list": "banks"},
    "国籍|国家$": {"list": "countries"},
    "民族$": {"kind": "ethnicity"},
    "起止年月$": {"kind": "month-period"},
    "年月$|月份$": {"kind": "month"},
    "起止|期限$|租期$": {"kind": "period"},
    "日期$|时间$|有效期至$": {"kind": "date"},
    "额$|资本$|资金$|收入$|费用$|租金$|预算$": {"kind": "amount"},
    "面积$|长度$|宽度$|重量$": {"kind": "decimal"},
    "数量?$|年龄$": {"kind": "number"},
    "说明$|理由$|原因$|范围$|备注$|内容$|简历$": {"kind": "long-text"},
}
"""The first pattern that a title matches gives its kind."""


def lines_of(text: str) -> list[str]:
    return [line for each in text.splitlines() if (line := _NUMBERING.sub("", each.strip()).rstrip("；;。_ "))]


def form_lines_of(text: str) -> list[str]:
    """Return a line for each heading and each question of a whole form."""
    rows = (row.split("\t") if _LABELS_AND_BLANKS.fullmatch(row) else [row] for row in text.splitlines())
    lines = [line for row in rows for cell in row if (line := cell.strip())]
    headings = {index: found[1] for index, line in enumerate(lines) if (found := _SUBHEADING.fullmatch(line))}
    # （一） also numbers questions, but then the next number follows at once
    below = [lines[index + 1] if index + 1 < len(lines) else "（" for index in headings]
    if not any(map(heading_in, lines)) and not any(re.match(r"[(（](?!\d)", each) for each in below):
        lines = [f"【{headings[index]}】" if index in headings else line for index, line in enumerate(lines)]
    return lines_of("\n".join(lines))


def heading_in(line: str) -> str:
    return found[1] or found[2] if (found := _HEADING.fullmatch(line)) else ""


def without_note(text: str, words: str) -> tuple[str, bool]:
    """Remove a note that stands in brackets or in a cell of its own, and return whether there was one."""
    rest = re.sub(rf"[(（](?:{words})[)）]|\t(?:{words})(?=\t|$)", "", text)
    return rest.strip(), rest != text


def question_in(line: str) -> dict[str, Any]:
    line, is_table = without_note(line, "表格|可?多行")
    if is_table:
        return _table_in(line)
    line, is_optional = without_note(without_note(line, "必填|单选")[0], _OPTIONAL)
    line, is_several = without_note(line, "可?多选")
    title, *rest = _END_OF_TITLE.split(line, maxsplit=1)
    entries = entries_in("".join(rest))
    question: dict[str, Any] = {"title": title.strip()}
    if entries == ["是", "否"]:
        question["kind"] = "yes-no"
    elif len(entries) == 1 and re.fullmatch(r"年[\s_]*月[\s_]*日?", entries[0]):
        question["kind"] = "date" if "日" in entries[0] else "month"
    elif len(entries) > 1 or is_several or question["title"] == "性别":
        labels = entries or ([] if is_several else ["男", "女"])
        question["choices"] = {choice_code(label): label for label in labels if label != "其他"}
        question |= {key: True for key, is_set in (("several", is_several), ("other", "其他" in labels)) if is_set}
    else:
        question |= _guess(question["title"]) | ({"hint": entries[0]} if entries else {})
    return question | ({"optional": True} if is_optional else {})


def is_purpose(question: dict[str, Any]) -> bool:
    """Return whether a pasted question asks what is applied for, such as a new licence or its cancellation."""
    if "choices" not in question or question.keys() & {"several", "optional"}:
        return False
    return question["title"] in ("办理情形", "辦理情形") or any(
        map(_ON_HELD_LICENCE.search, question["choices"].values())
    )


def _table_in(line: str) -> dict[str, Any]:
    """A note is about the table if it stands at the title or in a cell of its own, and else about its column."""
    note_cell = rf"\t[(（]?(必填|{_OPTIONAL})[)）]?(?=\t|$)"
    title, *rest = _END_OF_TITLE.split(re.sub(note_cell, "", line), maxsplit=1)
    noted = "\t".join([title, *re.findall(note_cell, line)])
    title, is_optional = without_note(without_note(noted, "必填")[0], _OPTIONAL)
    columns = {new_code("q"): question_in(entry) for entry in entries_in("".join(rest))}
    return {"title": title, "rows": columns} | ({"optional": True} if is_optional else {})


def choice_code(label: str, taken: Collection[str] = ()) -> str:
    """The code follows from the label, so that a line which is cut and pasted between two saves gets it back."""
    code = "c" + hashlib.sha256(label.encode()).hexdigest()[:12]
    return new_code("c") if code in taken else code


def entries_in(text: str) -> list[str]:
    # other commas are those of a sentence
    if re.fullmatch(r"\w{1,4}(?:[，,] ?\w{1,4}){2,}", without_note(text, f"必填|{_OPTIONAL}")[0]):
        return re.split("[，,] ?", text.strip())
    has_cells = re.search(rf"[{_BOXES}\t]", text.strip())
    separator = rf"[{_BOXES}\t]" if has_cells else r"[、/；;](?![^(（)）]{0,100}[)）])"
    return [entry for each in re.split(separator, text) if (entry := each.strip(" \u3000、；;，_"))]


def _guess(title: str) -> dict[str, Any]:
    if (money := MONEY_IN_TITLE.search(title)) and money.end() == len(title):
        return {"title": title[: money.start()], "kind": "amount"} | ({} if money[1] == "元" else {"unit": money[1]})
    if found := _UNIT.search(title):
        kind = "number" if found[1] in _COUNTED else "decimal"
        return {"title": title[: found.start()], "kind": kind, "unit": found[1]}
    return next((dict(keys) for pattern, keys in _KINDS.items() if re.search(pattern, title)), {})
