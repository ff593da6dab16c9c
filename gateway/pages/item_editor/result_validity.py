"""The validity of a result as one choice, so that a source cannot get two last days."""

from __future__ import annotations

from collections.abc import Iterator
from functools import partial
from typing import Any, Final

from chassis.domain.question_kinds import KINDS
from gateway.pages.item_editor.conditions import kind_of, questions_at
from gateway.pages.item_editor.fields import Editing, Field, Refused, chinese
from gateway.pages.item_editor.item_fields import answers, field, options
from onehall.contracts.validity_titles import find_bound

GRANTED: Final = ("result", "asks")
_MONTHS: Final = ("result", "valid_months")
_ANSWERS: Final = ("result", "validity")
_TITLES: Final = {
    "from": {"zh-Hans": "有效期自", "en": "Valid from"},
    "until": {"zh-Hans": "有效期至", "en": "Valid until"},
}


def fields(e: Editing) -> Iterator[Field]:
    choice = _read_choice(e)
    choices = options(e, "item-option.validity-", "unlimited months answers officer")
    if e.draft.get("family_type") and not e.get(("result", "effect")):
        # unless the source says something, the family decides whether the officer enters a day
        choices["unlimited"] = e.t("families.as-confirmed")
    yield field(e, "result.validity", "select", options=choices, value=choice, write=partial(_choose, e))
    if e.get(_MONTHS) is not None:
        yield field(e, "result.valid_months", "number", write=partial(_set_months, e))
    if choice == "answers":
        days = _list_days(e)
        yield field(e, "result.validity.from", "select", options={"": e.t("item-option.day-of-approval")} | days)
        yield field(e, "result.validity.until", "select", options=days)
    if choice == "officer":
        has_first = "from" in _find_granted(e).values()
        yield field(e, "result.asks.valid_from", "flag", value=has_first, write=partial(_set_granted, e, "from"))


def adopt_pasted(e: Editing, question: dict[str, Any]) -> str | None:
    """Return the code of a pasted question that is the first or the last day. The officer then enters the validity."""
    bound = find_bound("", question["title"])
    if bound is None or kind_of(question) not in ("text", "date", "period"):
        return None
    _choose(e, "officer")
    _set_granted(e, bound, is_asked=False)
    if kind_of(question) == "period":
        _set_granted(e, "from", is_asked=True)
        question["title"] = _TITLES[bound]
    question["kind"] = "date"
    return f"valid_{bound}"


def _read_choice(e: Editing) -> str:
    if e.get(_ANSWERS) is not None:
        return "answers"
    if "until" in _find_granted(e).values():
        return "officer"
    return "unlimited" if e.get(_MONTHS) is None else "months"


def _choose(e: Editing, choice: str) -> None:
    e.put(_ANSWERS, _propose_answers(e) if choice == "answers" else None)
    e.put(_MONTHS, e.get(_MONTHS, 12) if choice == "months" else None)
    _set_granted(e, "until", is_asked=choice == "officer")
    if choice != "officer":
        _set_granted(e, "from", is_asked=False)


def _set_months(e: Editing, months: int | None) -> None:
    if months is None and _read_choice(e) == "months":
        raise Refused(e.t("editor.no-number"))
    e.put(_MONTHS, months)


def _list_days(e: Editing) -> dict[str, str]:
    dated = sorted(name for name, kind in KINDS.items() if kind.is_dated)
    return {code: title for kind in dated for code, title in answers(e, kind).items() if code != "birth_date"}


def _propose_answers(e: Editing) -> dict[str, str]:
    days = _list_days(e)
    if not days:
        raise Refused(e.t("editor.validity-needs-date"))
    for code in days:
        if (end := f"{code.removesuffix('_from')}_to") in days:
            return {"from": code, "until": end}
    return {"until": list(days)[-1]}


def _find_granted(e: Editing) -> dict[str, str | None]:
    """Return which bound each date is that the officer enters."""
    return {
        code: find_bound(code, chinese(question.get("title")))
        for code, question in questions_at(e, GRANTED).items()
        if kind_of(question) in ("date", "period")
    }


def _set_granted(e: Editing, bound: str, is_asked: bool) -> None:
    codes = [code for code, found in _find_granted(e).items() if found == bound]
    if not is_asked:
        for code in codes:
            e.put((*GRANTED, code), None)
    elif not codes:
        e.put((*GRANTED, f"valid_{bound}"), {"title": dict(_TITLES[bound]), "kind": "date"})
        if bound == "from":
            e.move((*GRANTED, "valid_from"), (*GRANTED, "valid_until"))
