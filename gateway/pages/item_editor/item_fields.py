"""What the pages "service" and "procedure" share: fields that are labelled by their keys, the fee, and the answers."""

from __future__ import annotations

from functools import partial
from typing import Any, Final

from chassis.domain.question_kinds import get_kind
from gateway.pages.item_editor import conditions
from gateway.pages.item_editor.fields import Editing, Field, Kind, Path, chinese
from onehall.contracts.questions.company import company_answers

STANDARD_ANSWERS: Final = ("full_name", "id_document", "id_number")


def field(e: Editing, key: str, kind: Kind = "text", at: Path = (), **parts: Any) -> Field:
    """Return the field for a dotted `key` below `at`. Its label and its hint are named after the key."""
    hint = e.t(f"item-hint.{key}") if f"item-hint.{key}" in e.t.keys else ""
    return Field((*at, *key.split(".")), **{"label": e.t(f"item-field.{key}"), "kind": kind, "hint": hint, **parts})


def options(e: Editing, prefix: str, codes: str) -> dict[str, str]:
    return {code: e.t(f"{prefix}{code}") for code in codes.split()}


def fee_fields(e: Editing, at: Path = ()) -> list[Field]:
    """A fee is a plain number, unless it has words of its own or a period."""
    path = (*at, "fee")
    before = found if isinstance(found := e.get(path), dict) else {"amount": found}
    fee = dict(before)

    def write(key: str, value: Any) -> None:
        fee[key] = value
        if key == "amount" and before.get("amount") is not None and fee.get("text") == before.get("text"):
            # citizens read these words, which would still name the previous amount
            fee["text"] = ""
        amount, own = fee.get("amount"), {name: fee[name] for name in ("text", "per") if fee.get(name)}
        if own and amount is not None:
            own = {"amount": str(amount), "text": {"zh-Hans": f"{amount}元", "en": f"{amount} yuan"}} | own
        e.put(path, own if own and (key != "amount" or amount or fee.get("text")) else amount)

    def bound(key: str) -> dict[str, Any]:
        return {"at": at, "value": fee.get(key), "write": partial(write, key)}

    periods = {"": "–"} | options(e, "item-option.per-", "once month year piece")
    return [
        field(e, "fee", "number", **bound("amount")),
        field(e, "fee.text", is_rare=not fee.get("text"), **bound("text")),
        field(e, "fee.per", "select", options=periods, is_rare=True, **bound("per")),
    ]


def sections_of_answers(e: Editing) -> dict[str, str]:
    """Return the section of each answer, because several sections may ask for a "name". A period is two answers."""
    return {
        code + end: title
        for title in e.get(("asks",), ())
        for code, question in conditions.questions_at(e, ("asks", title)).items()
        for end in (("_from", "_to") if get_kind(conditions.kind_of(question)).ends else ("",))
    }


def holder_answers(e: Editing) -> list[str]:
    """Return the answers that the compiler lets a result state if the source names none."""
    if e.get(("applicant",)) is False:
        return []
    company = company_answers(e.source)
    return list(company) if company.get("company_name") else [*company, *STANDARD_ANSWERS]


def answers(e: Editing, kind: str = "") -> dict[str, str]:
    """Return the titles of the form's answers outside of rows, or of those of one kind."""
    found = {}
    if (facts := e.get(("applicant",), ())) is not False:
        for code in (*STANDARD_ANSWERS, "telephone", *facts, *company_answers(e.source)):
            found[code] = e.t.word("item-answer", code), "date" if code == "birth_date" else "text"
    for code, question in conditions.all_questions(e).items():
        title, own = chinese(question.get("title")), conditions.kind_of(question)
        if ends := get_kind(own).ends:
            for end in ("from", "to"):
                found[f"{code}_{end}"] = e.t(f"item-answer.{end}", title=title), ends
        elif own != "rows":
            found[code] = title, own
    return {code: title for code, (title, own) in found.items() if kind in ("", own)}


def columns(e: Editing) -> dict[str, str]:
    """Return the titles of all columns of rows, by `group.column`."""
    found: dict[str, str] = {}
    for section in e.get(("asks",), ()):
        for code, group in conditions.questions_at(e, ("asks", section)).items():
            for name, column in conditions.questions_at(e, ("asks", section, code, "rows")).items():
                title = f"{chinese(group.get('title'))} › {chinese(column.get('title'))}"
                if get_kind(conditions.kind_of(column)).ends:
                    found |= {f"{code}.{name}_{end}": e.t(f"item-answer.{end}", title=title) for end in ("from", "to")}
                else:
                    found[f"{code}.{name}"] = title
    return found
