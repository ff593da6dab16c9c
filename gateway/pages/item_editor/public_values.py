"""The ticks by which an editor declares values of a result public. The source has `public` at each question."""

from __future__ import annotations

from collections.abc import Iterator
from functools import partial
from typing import Any

from chassis.domain.question_kinds import get_kind
from gateway.pages.item_editor.conditions import kind_of, questions_at
from gateway.pages.item_editor.fields import Editing, Field, Path, chinese
from gateway.pages.item_editor.item_fields import field


def fields(e: Editing) -> Iterator[Field]:
    titles = {}
    paths = {}
    for path, question in _iter_stated(e):
        kind = kind_of(question)
        is_private = kind == "rows" or get_kind(kind).is_personal
        # what a file has made public stays in sight, so that it can be unticked
        if not question.get("identifies") and (not is_private or _is_public(e, path)):
            code = str(path[-1])
            titles[code] = chinese(question.get("title"))
            paths[code] = path
    if paths:
        ticked = [code for code, path in paths.items() if _is_public(e, path)]
        yield field(e, "result.public", "checks", options=titles, value=ticked, write=partial(_write, e, paths))


def _iter_stated(e: Editing) -> Iterator[tuple[Path, dict[str, Any]]]:
    stated = set(e.get(("result", "fields"), ()))
    for section in e.get(("asks",), ()):
        for code, question in questions_at(e, ("asks", section)).items():
            if question.get("public") or stated & {code, f"{code}_from", f"{code}_to"}:
                yield ("asks", section, code), question
    for code, question in questions_at(e, ("result", "asks")).items():
        # a verification always shows the last day
        if code != "valid_until":
            yield ("result", "asks", code), question


def _is_public(e: Editing, path: Path) -> bool:
    return bool(e.get((*path, "public"), _is_family_number(e, path)))


def _is_family_number(e: Editing, path: Path) -> bool:
    is_in_family = bool(e.get(("result", "effect")) or e.draft.get("family_type"))
    return is_in_family and path == ("result", "asks", "licence_number")


def _write(e: Editing, paths: dict[str, Path], ticked: list[str]) -> None:
    for code, path in paths.items():
        is_ticked = code in ticked
        if is_ticked != _is_public(e, path):
            is_default = is_ticked == _is_family_number(e, path)
            e.put((*path, "public"), None if is_default else is_ticked)
