"""Decides whether two versions of a question ask the same, and what an answer to the older one says in the newer.

People answer words, not codes. So a question is its Chinese title with its unit, and a choice is its Chinese label. No
measure of similarity tells 非本市户籍 from a corrected 本市户籍, so a changed text has a new meaning unless the
question declares it a rewording.
"""

from __future__ import annotations

import unicodedata
from collections.abc import Mapping
from typing import Any, Final

from chassis.domain.question_kinds import get_kind
from onehall.contracts.questions import Form, Question, decimals
from services.cases.catalogue.shipped_rewordings import SHIPPED_REWORDINGS

REWORDED: Final = "x-reworded"
"""Maps each earlier title or label of a question to the one that has replaced it with the same meaning."""


def asks_the_same(old: Question, new: Question) -> bool:
    """Compare titles and units, but neither choices nor columns."""
    are_decimals = get_kind(old.kind).is_decimal and get_kind(new.kind).is_decimal
    if are_decimals and decimals.unit_of(old.schema) != decimals.unit_of(new.schema):
        return False
    return _title_with_unit(new) in _later_wordings(_title_with_unit(old), new, with_notes=True)


def match_choices(old: Question, new: Question) -> dict[Any, Any]:
    """Map the code of each old choice that still exists to its new code."""
    labels = _labels(new)
    codes = {label: code for code, label in labels.items()}
    matched = {}
    for code, label in _labels(old).items():
        wordings = [label] if labels.get(code) == label else _later_wordings(label, new)
        if labels.get(code) in wordings:
            matched[code] = code
        elif others := [codes[wording] for wording in wordings if wording in codes]:
            matched[code] = others[0]
    return matched


def has_new_meaning(old: Question, new: Question) -> bool:
    """Return whether the question, one of its choices or one of its columns was replaced. Only adding or only removing
    choices changes no meaning, and nobody has answered a computed question."""
    if old.schema == new.schema or old.computed or new.computed:
        return False
    if not asks_the_same(old, new):
        return True
    kept = {code for code, new_code in match_choices(old, new).items() if code == new_code}
    if _labels(old).keys() - kept and _labels(new).keys() - kept:
        return True
    return bool(list_changed(old.columns, new.columns))


def list_changed(old: Mapping[str, Question], new: Mapping[str, Question]) -> list[str]:
    """Return the names of the questions that have a new meaning."""
    return [name for name in new if name in old and has_new_meaning(old[name], new[name])]


def leads_to_current_text(earlier: str, question: Question) -> bool:
    """Return whether a text was reworded to the title or to a label that the question has now."""
    title = _title_with_unit(question)
    labels = _labels(question).values()
    later = _later_wordings(_normalize(earlier), question)[1:]
    return any(text == title or title.startswith(f"{text}(") or text in labels for text in later)


def keeps_rows(group: str, before: Form, after: Form) -> bool:
    old = before.questions.get(group)
    new = after.questions.get(group)
    return bool(old and new and old.columns and new.columns and asks_the_same(old, new))


def carry_answer(value: Any, old: Question | None, new: Question | None) -> Any:
    """Return what of an answer still holds, in the spelling of the new question, or None. Limits are not checked here,
    because people are told of them when they file."""
    if old is None or new is None or new.computed or new.columns or old.columns or not asks_the_same(old, new):
        return None
    if get_kind(old.kind).has_own_choices or get_kind(new.kind).has_own_choices:
        return _carry_choices(value, old, new)
    if new.kind == "yes-no" or isinstance(value, bool):
        return value if new.kind == "yes-no" and isinstance(value, bool) else None
    return _carry_typed(value, new)


def _carry_choices(value: Any, old: Question, new: Question) -> Any:
    matched = match_choices(old, new)
    ticks = value if isinstance(value, list) else [value]
    # a draft may hold any JSON
    kept = [matched[tick] for tick in ticks if isinstance(tick, str | int) and tick in matched]
    if get_kind(new.kind).is_array:
        return list(dict.fromkeys(kept)) or None
    return kept[0] if len(ticks) == len(kept) == 1 else None


def _carry_typed(value: Any, new: Question) -> Any:
    number = decimals.number_of(value)
    if number is not None and get_kind(new.kind).is_decimal:
        return decimals.canonical(number, new.schema)
    if number is not None and get_kind(new.kind).is_number:
        return int(number) if number == int(number) else None
    return value if isinstance(value, str) else None


def _title_with_unit(question: Question) -> str:
    """A whole number has its unit in the title, and a decimal beside it."""
    title = _normalize(question.title.get("zh-Hans", ""))
    unit = _normalize(decimals.unit_of(question.schema))
    return f"{title.removesuffix(f'({unit})')}({unit})" if unit else title


def _labels(question: Question) -> dict[Any, str]:
    if not get_kind(question.kind).has_own_choices:
        return {}
    labels = question.schema.get("x-labels", {})
    return {code: _normalize(labels.get(str(code), {}).get("zh-Hans", str(code))) for code in question.choices}


def _later_wordings(text: str, question: Question, *, with_notes: bool = False) -> list[str]:
    """Return a text and all that it was reworded to. The compiler adds notes in brackets to a title, such as the unit,
    which no rewording of the title changes."""
    declared = SHIPPED_REWORDINGS.get(question.name, {}) | question.schema.get(REWORDED, {})
    unused = {_normalize(old): _normalize(new) for old, new in declared.items()}
    wordings = [text]
    for wording in wordings:
        for old in list(unused):
            if wording == old or (with_notes and wording.startswith(f"{old}(")):
                note = wording.removeprefix(old)
                wordings.append(unused.pop(old) + note)
    return wordings


def _normalize(text: str) -> str:
    """Spaces, the width of characters and a closing mark change no meaning."""
    return "".join(unicodedata.normalize("NFKC", text).split()).rstrip(":?。")
