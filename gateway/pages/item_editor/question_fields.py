"""The fields of one question, which depend on its kind."""

from __future__ import annotations

from collections.abc import Iterator
from functools import partial
from typing import Any, Final

from chassis.domain import shared_option_lists
from chassis.domain.question_kinds import OPERATIONS, get_kind
from gateway.pages.item_editor import conditions, paste_parser, safeguards
from gateway.pages.item_editor.changed_texts import QuestionTexts
from gateway.pages.item_editor.conditions import NUMBERS, Questions, choices_of, kind_of
from gateway.pages.item_editor.fields import Editing, Field, Kind, Path, chinese
from gateway.questions.presentations import PRESENTATIONS

KINDS: Final = {
    # sources call it `several`
    **{name: presentation.editor_keys for name, presentation in PRESENTATIONS.items() if name != "choices"},
    **{each: f"{each} unit convert_units min max decimals" for each in OPERATIONS},
}
"""Each kind with the keys that it has fields for."""
KNOWN: Final = (
    *(
        "somebody-else",
        "name",
        "identity-document",
        "id-number",
        "phone",
        "mail",
        "birth-date",
        "sex",
        "age",
        "address",
    ),
    *("registered-address", "postal-address", "postal-code", "here-since", "employer", "bank", "bank-account"),
    *("company-name", "credit-code", "company-address", "representative"),
)
_OF_ANY_KIND: Final = ("title", "reworded", "hint", "optional", "if")
_INPUTS: Final[dict[str, Kind]] = {
    "other": "flag", "unit": "text", "length": "number", "letters": "flag", "not_past": "flag",
    "row": "text", "min": "number", "max": "number", "decimals": "number",
}  # fmt: skip
_RARE: Final = ("row", "min", "max", "decimals")


def fields(e: Editing, path: Path, question: dict[str, Any], earlier: Questions) -> Iterator[Field]:
    t, kind = e.t, kind_of(question)
    yield Field((*path, "title"), t("editor.title"))
    yield kind_field(e, path, question, t("editor.kind"))
    yield Field((*path, "optional"), t("editor.optional"), "flag")
    yield from _fields_of_kind(e, path, question, earlier)
    texts = QuestionTexts(e, path)
    yield from texts.title_fields()
    yield from texts.choice_fields()
    if path[0] != "result":
        yield from conditions.fields(e, path, earlier, t("editor.asked-when"))
    yield from safeguards.fields(e, path, question)
    yield Field((*path, "hint"), t("editor.hint"), is_rare="hint" not in question)
    if path[0] == "asks" and len(path) == 3:
        known = {"": ""} | {each: t(f"editor.known-{each}") for each in KNOWN}
        yield Field((*path, "known"), t("editor.known"), "select", options=known, is_rare=True)
    if kind in NUMBERS and kind not in OPERATIONS:
        yield Field((*path, "example"), t("editor.example"), "number", t("editor.example-hint"), is_rare=True)


def kept(e: Editing, path: Path, question: dict[str, Any]) -> dict[str, Any]:
    edited = [*_OF_ANY_KIND, "kind", "several", "known", "example", "identifies", "public"]
    if path[0] == "result" and not e.rest((*path, "schema"), [safeguards.UNIQUE]):
        edited.append("schema")
    return e.rest(path, (*edited, *KINDS.get(kind_of(question), "").split()))


def kind_field(e: Editing, path: Path, question: dict[str, Any], label: str) -> Field:
    may_have_rows = path[0] == "asks" and len(path) == 3
    kinds = {each: e.t(f"editor.kind-{each}") for each in KINDS if each != "rows" or may_have_rows}
    write = partial(set_kind, e, path)
    return Field(
        (*path, "kind"), label, "select", options=kinds, value=kind_of(question), write=write, name=f"{path[-1]}.kind"
    )


def _fields_of_kind(e: Editing, path: Path, question: dict[str, Any], earlier: Questions) -> Iterator[Field]:
    t, kind = e.t, kind_of(question)
    for key in KINDS.get(kind, "").split():
        at, write = (*path, key), partial(_set_rule, e, path, key)
        if key in _INPUTS:
            of = ""
            if key in ("min", "max") and kind not in NUMBERS:
                of = "-entries" if get_kind(kind).is_array else "-text"
            yield Field(at, t(f"editor.label-{key}{of}"), _INPUTS[key], is_rare=key in _RARE, write=write)
        elif key == "choices":
            labels = list(choices_of(question).values())
            yield Field(at, t("editor.choices"), "lines", value=labels, write=partial(_set_choices, e, path))
        elif key == "list":
            lists = {code: t.word("editor.label-list", code) for code in shared_option_lists.codes()}
            yield Field(at, t("editor.list"), "select", options=lists, write=write)
        elif key == "not_after":
            days = {code: chinese(each.get("title")) for code, each in earlier.items() if kind_of(each) == "date"}
            yield Field(at, t("editor.not-after"), "checks", options={"today": t("editor.today")} | days, is_rare=True)
        elif key == "convert_units":
            yield Field(at, t("editor.convert-units"), "flag", t("editor.convert-units-hint"))
        elif key in OPERATIONS:
            yield from _operands(e, at, earlier)


def set_kind(e: Editing, path: Path, kind: str) -> None:
    implied: dict[str, dict[str, Any]] = {
        "text": {},
        "choice": {"choices": {}},
        "several": {"choices": {}, "several": True},
        "rows": {"rows": {}},
        "list": {"list": "regions"},
        **{each: {each: [], "convert_units": True} for each in OPERATIONS},
    }
    # a limit means something else for each kind
    keys = {*_OF_ANY_KIND, "public", "shown_by", *KINDS[kind].split()} - {"min", "max", "convert_units"}
    if kind != "rows":
        keys.add("identifies")
    question = conditions.questions_at(e, path[:-1])[str(path[-1])]
    if kind in ("product", "quotient") and question.get("kind") == "amount":
        keys.add("kind")
    stays = {key: value for key, value in question.items() if key in keys}
    safeguards.replace_questions(e, path, stays | implied.get(kind, {"kind": kind}) | stays)


def _set_rule(e: Editing, path: Path, key: str, value: Any) -> None:
    e.put((*path, key), None if value is False or value == "" else value)
    # the compiler makes an example that fits, except for a pattern
    if not e.get((*path, "schema", "pattern")):
        e.put((*path, "example"), None)


def _set_choices(e: Editing, path: Path, lines: list[str]) -> None:
    question = e.get(path)
    previous = choices_of(question)
    known = set(map(chinese, previous.values()))
    labels = [label for line in lines for label in ([line] if line in known else paste_parser.lines_of(line))]
    if len(labels) == 1 and labels[0] not in known:
        # written on one line, as in a pasted form
        labels = paste_parser.entries_in(labels[0])
    QuestionTexts(e, path).set_labels(labels)


def _operands(e: Editing, path: Path, earlier: Questions) -> Iterator[Field]:
    numbers: dict[Any, str] = {"": ""}
    for code, question in earlier.items():
        title = chinese(question.get("title"))
        numbers |= {code: title} if kind_of(question) in NUMBERS else {}
        if kind_of(question) == "rows":
            numbers[code] = e.t("editor.count-of", rows=title)
        for name, column in question.get("rows", {}).items():
            if isinstance(column, dict) and kind_of(column) in NUMBERS:
                numbers[f"{code}.{name}"] = e.t("editor.total-of", rows=title, column=chinese(column.get("title")))
    operands = list(e.get(path))
    has_room = len(operands) < 2 or path[-1] in ("sum", "product")
    # an empty list of questions, and an empty box for a number
    operands += ["", None] if has_room else []

    def write(index: int, value: Any) -> None:
        operands[index] = value
        e.put(path, [each for each in operands if each not in ("", None)])

    for index, each in enumerate(operands):
        is_question = isinstance(each, str)
        label = e.t("editor.operand", number=index + 1) if is_question else e.t("editor.constant")
        # a number's box keeps its name while it is typed in, although the first digit moves it
        name = f"operand{index}" if is_question else f"constant{sum(not isinstance(o, str) for o in operands[:index])}"
        yield Field(
            path,
            label,
            "select" if is_question else "number",
            options=numbers,
            value=each,
            write=partial(write, index),
            name=name,
        )
    if path[-1] in ("product", "quotient"):
        kinds = {each: e.t(f"editor.kind-{each}") for each in ("decimal", "amount")}
        yield Field((*path[:-1], "kind"), e.t("editor.result-is"), "select", options=kinds, default="decimal")
