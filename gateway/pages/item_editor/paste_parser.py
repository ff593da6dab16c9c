"""Reads lists that were copied from Word or Excel, one entry a line, and guesses what kind each question is."""

from __future__ import annotations

import re
from typing import Any, Final

from chassis.domain.responses.item_editing import new_code
from gateway.pages.item_editor.guessing import choice_code, guess_kind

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
_SITUATION_TITLES: Final = ("办理情形", "辦理情形")
_FILLERS: Final = " \u3000、；;，_"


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
    line, is_single = without_note(without_note(line, "必填")[0], "单选")
    line, is_optional = without_note(line, _OPTIONAL)
    line, is_several = without_note(line, "可?多选")
    title, *rest = _END_OF_TITLE.split(line, maxsplit=1)
    details = "".join(rest)
    entries = entries_in(details)
    question: dict[str, Any] = {"title": title.strip()}
    # a hint can list things, too, so punctuation alone makes no choices
    is_marked = is_single or _has_cells(details) or "其他" in entries or question["title"] in _SITUATION_TITLES
    if entries == ["是", "否"]:
        question["kind"] = "yes-no"
    elif len(entries) == 1 and re.fullmatch(r"年[\s_]*月[\s_]*日?", entries[0]):
        question["kind"] = "date" if "日" in entries[0] else "month"
    elif (len(entries) > 1 and is_marked) or is_several or question["title"] == "性别":
        labels = entries or ([] if is_several else ["男", "女"])
        question["choices"] = {choice_code(label): label for label in labels if label != "其他"}
        question |= {key: True for key, is_set in (("several", is_several), ("other", "其他" in labels)) if is_set}
    elif len(entries) > 1:
        question["hint"] = details.strip(_FILLERS)
    else:
        question |= guess_kind(question["title"]) | ({"hint": entries[0]} if entries else {})
    return question | ({"optional": True} if is_optional else {})


def is_purpose(question: dict[str, Any]) -> bool:
    """Return whether a pasted question asks what is applied for. Only its title says so, because the decision prints
    the answer under that title."""
    if "choices" not in question or question.keys() & {"several", "optional"}:
        return False
    return question["title"] in _SITUATION_TITLES


def _table_in(line: str) -> dict[str, Any]:
    """A note is about the table if it stands at the title or in a cell of its own, and else about its column."""
    note_cell = rf"\t[(（]?(必填|{_OPTIONAL})[)）]?(?=\t|$)"
    title, *rest = _END_OF_TITLE.split(re.sub(note_cell, "", line), maxsplit=1)
    noted = "\t".join([title, *re.findall(note_cell, line)])
    title, is_optional = without_note(without_note(noted, "必填")[0], _OPTIONAL)
    columns = {new_code("q"): question_in(entry) for entry in entries_in("".join(rest))}
    return {"title": title, "rows": columns} | ({"optional": True} if is_optional else {})


def entries_in(text: str) -> list[str]:
    # other commas are those of a sentence
    if re.fullmatch(r"\w{1,4}(?:[，,] ?\w{1,4}){2,}", without_note(text, f"必填|{_OPTIONAL}")[0]):
        return re.split("[，,] ?", text.strip())
    separator = rf"[{_BOXES}\t]" if _has_cells(text) else r"[、/；;](?![^(（)）]{0,100}[)）])"
    return [entry for each in re.split(separator, text) if (entry := each.strip(_FILLERS))]


def _has_cells(text: str) -> bool:
    return bool(re.search(rf"[{_BOXES}\t]", text.strip()))
