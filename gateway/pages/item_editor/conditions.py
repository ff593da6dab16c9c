"""The "only if" of a question, a section or a document: in words, and as fields."""

from __future__ import annotations

import json
from collections.abc import Iterator, Mapping
from functools import partial
from typing import Any, Final

from chassis.domain.question_kinds import KINDS, OPERATIONS
from gateway.pages.item_editor.fields import Editing, Field, Kind, Path, chinese
from onehall.contracts.questions import conditional_documents
from onehall.contracts.questions.conditions import ANY_OF

Questions = dict[str, dict[str, Any]]

NUMBERS: Final = (*(name for name, kind in KINDS.items() if kind.is_number), *OPERATIONS)


def kind_of(question: Mapping[str, Any]) -> str:
    """Return the kind that editors choose. It also stands for the keys that imply one."""
    if "choices" in question:
        return "several" if question.get("several") else "choice"
    return next((key for key in ("rows", "list", *OPERATIONS) if key in question), str(question.get("kind", "text")))


def questions_at(e: Editing, path: Path) -> Questions:
    written = e.get(path, {}).items()
    return {code: {"title": each} if isinstance(each, str) else each for code, each in written if code != "if"}


def leading_questions(e: Editing) -> Questions:
    """Return what is asked before the first section, and can be tested."""
    found: Questions = {}
    if choices := {each["code"]: each["name"] for each in e.get(("situations",), ())}:
        found[conditional_documents.QUESTION] = {"title": conditional_documents.TITLE, "choices": choices}
    if "birth_date" in (e.get(("applicant",)) or ()):
        found["birth_date"] = {"title": e.t("editor.known-birth-date"), "kind": "date"}
    return found


def all_questions(e: Editing) -> Questions:
    sections = (questions_at(e, ("asks", title)) for title in e.get(("asks",), ()))
    return leading_questions(e) | {code: each for section in sections for code, each in section.items()}


def choices_of(question: Mapping[str, Any]) -> dict[str, Any]:
    choices = question.get("choices", {})
    return {each: each for each in choices} if isinstance(choices, list) else dict(choices)


def dependents(part: Any, codes: set[str], path: Path = ()) -> Iterator[tuple[Path, str]]:
    """Yield path and name of each section, question, document and step that tests or computes with these questions."""
    if path == ("steps",) and isinstance(part, list):
        for index, step in enumerate(part):
            for at, name in dependents(step, codes, (*path, index)):
                yield at, name or chinese(step.get("name"))
    if not isinstance(part, dict) or path[:1] not in ((), ("asks",), ("documents",), ("result",), ("steps",)):
        return
    operands = (
        str(each).partition(".")[0] for key in OPERATIONS if isinstance(part.get(key), list) for each in part[key]
    )
    if codes & {*_list_tested(part.get("if", {})), *operands, str(part.get("for_each"))}:
        yield path, chinese(path[-1] if path[:-1] == ("asks",) else part.get("title") or part.get("name"))
    for key, each in part.items():
        yield from dependents(each, codes, (*path, key))


def _list_tested(tests: Mapping[str, Any]) -> list[str]:
    return [code for key in tests for code in (tests[key] if key.startswith(ANY_OF) else [key])]


def in_words(e: Editing, path: Path, earlier: Questions) -> str:
    tests = _word_tests(e, e.get((*path, "if"), {}), earlier)
    return e.t("editor.only-if", tests=e.t("editor.and").join(tests)) if tests else ""


def _word_tests(e: Editing, written: Mapping[str, Any], earlier: Questions) -> list[str]:
    tests = []
    for code, test in written.items():
        if code.startswith(ANY_OF):
            either = e.t("situation.or").join(_word_tests(e, test, earlier))
            tests.append(f"({either})" if len(written) > 1 else either)
            continue
        if isinstance(test, dict):
            words = " ".join(f"{sign} {test[end]}" for end, sign in (("from", "≥"), ("to", "≤")) if end in test)
        else:
            answers = _tested_answers(e, earlier.get(code) or all_questions(e).get(code, {}), test)
            words = "= " + " / ".join(answers[each] for each in _listed(test))
        tests.append(f"{_title(e, code, earlier)} {words}")
    return tests


def fields(e: Editing, path: Path, earlier: Questions, label: str) -> Iterator[Field]:
    """Yield the fields of each test, and a list from which one more is chosen together with its first answer."""
    at = (*path, "if")
    tests = e.get(at, {})
    yield from _fields_of_tests(e, at, earlier)
    options = {"": "" if tests else e.t("editor.always")} | _list_new_tests(e, earlier, _list_tested(tests))
    yield Field(
        at, e.t("editor.if-also") if tests else label, "select", options=options, value="", write=partial(_add, e, at)
    )
    if tests and len(options) > 1:
        write = partial(_add_alternative, e, at)
        yield Field((*at, ANY_OF), e.t("editor.if-or"), "select", options=options, value="", write=write)


def _fields_of_tests(e: Editing, at: Path, earlier: Questions) -> Iterator[Field]:
    for index, (code, test) in enumerate(e.get(at, {}).items()):
        if code.startswith(ANY_OF):
            yield from _fields_of_tests(e, (*at, code), earlier)
            continue
        word = "or" if index and at[-1] != "if" else "if"
        title, own = _title(e, code, earlier), (*at, code)
        write = partial(_set_test, e, at, (code,))
        if not isinstance(test, dict):
            answers = _tested_answers(e, earlier.get(code) or all_questions(e).get(code, {}), test)
            yield Field(
                own,
                e.t(f"editor.{word}-one-of", title=title),
                "checks",
                options=answers,
                value=_listed(test),
                write=write,
            )
            continue
        tick = {"on": e.t("editor.if-applies")}
        yield Field(own, e.t(f"editor.{word}-within", title=title), "checks", options=tick, value=tick, write=write)
        kind: Kind = "number" if kind_of(earlier.get(code, {})) in NUMBERS else "date"
        if code in earlier:
            for end in ("from", "to"):
                yield Field((*own, end), e.t(f"editor.if-{end}"), kind, write=partial(_set_test, e, at, (code, end)))


def _set_test(e: Editing, at: Path, own: Path, value: Any) -> None:
    """The same post may have added an "or", which has moved the test."""
    if e.get((*at, own[0])) is None and e.get((*at, ANY_OF, own[0])) is not None:
        at = (*at, ANY_OF)
    e.put((*at, *own), None if value in ("", []) else value)


def _list_new_tests(e: Editing, earlier: Questions, tested: list[str]) -> dict[str, str]:
    options: dict[str, str] = {}
    for code in (each for each in earlier if each not in tested):
        title = _title(e, code, earlier)
        options |= {
            json.dumps({code: value}, ensure_ascii=False): f"{title} = {text}"
            for value, text in list_answers(e, earlier[code]).items()
        }
        if kind_of(earlier[code]) in (*NUMBERS, "date"):
            options[json.dumps({code: {}})] = f"{title} ≥ ≤ …"
    return options


def _add_alternative(e: Editing, path: Path, test: str) -> None:
    """The first "or" belongs to the last test, and further ones join these two."""
    tests = dict(e.get(path, {}))
    group = tests.pop(ANY_OF, None) or dict([tests.popitem()])
    e.put(path, tests | {ANY_OF: group | json.loads(test)})


def _add(e: Editing, path: Path, test: str) -> None:
    e.put(path, e.get(path, {}) | json.loads(test))


def list_answers(e: Editing, question: Mapping[str, Any]) -> dict[Any, str]:
    if kind_of(question) == "yes-no":
        return {True: e.t("editor.yes"), False: e.t("editor.no")}
    other = {"other" if isinstance(question.get("choices"), dict) else "其他": "其他"} if question.get("other") else {}
    return {code: chinese(label) for code, label in choices_of(question).items()} | other


def _tested_answers(e: Editing, question: Mapping[str, Any], test: Any) -> dict[Any, str]:
    answers = list_answers(e, question)
    unknown = (each for each in _listed(test) if each not in answers)
    return answers | {each: e.t("editor.removed-choice") if "choices" in question else str(each) for each in unknown}


def _title(e: Editing, code: str, earlier: Questions) -> str:
    return chinese((earlier.get(code) or all_questions(e).get(code, {})).get("title")) or code


def _listed(test: Any) -> list[Any]:
    return test if isinstance(test, list) else [test]
