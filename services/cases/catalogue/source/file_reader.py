"""Reads the item files that editors write, sources or descriptions, and finds the line that an error is about."""

from __future__ import annotations

import re
from collections.abc import Iterator
from dataclasses import dataclass, field
from itertools import islice
from pathlib import Path
from typing import Any, Final

import yaml
from yaml.constructor import ConstructorError

from chassis.domain.question_kinds import OPERATIONS
from chassis.util import yaml_files
from services.cases.catalogue import yaml_loader
from services.cases.catalogue.errors import BrokenCatalogue, ItemError
from services.cases.catalogue.source.compiler import ONLY_IN_SOURCES, Source
from services.cases.catalogue.source.question_compiler import KEYWORDS
from services.cases.catalogue.source.shorthands import expand
from services.cases.catalogue.source.step_compiler import FIRST_OWN, is_plain
from services.cases.catalogue.validation.error_messages import item_error
from services.cases.catalogue.validation.item_rules import item_schema

_MAX_VALUES: Final = 200_000
"""YAML's aliases can make a small file stand for billions of values."""
_TAG: Final = "tag:yaml.org,2002:"
_JSON_TAGS: Final = {_TAG + name for name in ("map", "seq", "str", "int", "float", "bool", "null")}
_UNSTORABLE: Final = re.compile("[\0\ud800-\udfff]")


@dataclass
class ItemFile:
    """`lines` has the line of each value by its JSONPath. The check fills `items` with the source of each region."""

    path: Path
    content: dict[str, Any]
    lines: dict[str, int]
    items: dict[str, Source] = field(default_factory=dict)

    @property
    def is_source(self) -> bool:
        return _is_source(self.content)

    def locate(self, error: ItemError) -> tuple[int, str]:
        """Return the line and the JSONPath in this file for an error in the source or in what it compiles to."""
        source = self.items.get(error.item, {})
        path = path_in_source(source, error.json_path)
        while path.startswith("$."):
            for each in (f"$.regions.{source.get('region')}{path[1:]}", path):
                if each in self.lines:
                    return self.lines[each], each
            path = path[: max(path.rfind("."), path.rfind("["))]
        return self.lines.get("$.code", 1), ""

    def describe(self, error: ItemError, language: str) -> str:
        line, path = self.locate(error)
        if not self.is_source:
            return f"{error.text_in(language)} ({self.path}:{line})"
        reason = error.translations.get(language, error.reason)
        return ": ".join(part for part in (f"{self.path}:{line}", path.removeprefix("$."), reason) if part)


def read(path: Path, uploaded: bytes | None = None) -> ItemFile:
    """Raise `BrokenCatalogue` if the file is not a YAML mapping."""
    if (path.stat().st_size if uploaded is None else len(uploaded)) > yaml_loader.MAX_BYTES:
        raise BrokenCatalogue([item_error(str(path), "", "file-size", limit=f"{yaml_loader.MAX_BYTES:,}")])
    try:
        content, lines = yaml_files.read(path, _LineLoader, uploaded) or (None, {})
    except ValueError as error:
        line, _, problem = str(error).removeprefix(str(path)).partition(": ")
        where = f"{path}{line.replace(', line ', ':')}"
        raise BrokenCatalogue([item_error(where, "", "no-yaml", problem=problem)]) from error
    if not isinstance(content, dict):
        raise BrokenCatalogue([item_error(f"{path}:1", "", "type-object")])
    return ItemFile(path, content, lines)


def _is_source(content: dict[str, Any]) -> bool:
    """A description has everything that its schema requires, and nothing short at its top."""
    is_complete = all(key in content for key in item_schema()["required"]) and isinstance(content["name"], dict)
    return not is_complete or any(key in content for key in ONLY_IN_SOURCES)


class _LineLoader(yaml_loader.Loader):
    def construct_document(self, node: yaml.Node) -> tuple[Any, dict[str, int]]:
        values = list(islice(_walk(node, "$"), _MAX_VALUES + 1))
        if len(values) > _MAX_VALUES:
            raise ConstructorError(problem=f"more than {_MAX_VALUES:,} values")
        construct: Any = super().construct_document
        content = construct(node)
        if isinstance(content, dict) and _is_source(content):
            for _, key, value in values:
                _require_json(value)
                if key is not value:
                    # keys such as 511602, 01 and yes are meant as they are written
                    key.tag = f"{_TAG}str"
                    _require_json(key)
            content = construct(node)
        return content, {path: key.start_mark.line + 1 for path, key, _ in values}


def _require_json(node: yaml.Node) -> None:
    text = node.value if isinstance(node, yaml.ScalarNode) else ""
    is_no_number = node.tag == f"{_TAG}float" and text[-1:].isalpha()
    if node.tag not in _JSON_TAGS or is_no_number or _UNSTORABLE.search(text):
        raise ConstructorError(problem="this value cannot be stored", problem_mark=node.start_mark)


def _walk(node: yaml.Node, path: str) -> Iterator[tuple[str, yaml.Node, yaml.Node]]:
    """Yield the JSONPath, the key and the node of each value. An entry of a list is its own key."""
    for index, entry in enumerate(node.value) if isinstance(node, yaml.CollectionNode) else ():
        key, value = entry if isinstance(node, yaml.MappingNode) else (entry, entry)
        inner = f"{path}.{key.value}" if key is not value and isinstance(key, yaml.ScalarNode) else f"{path}[{index}]"
        yield inner, key, value
        yield from _walk(value, inner)


def path_in_source(source: Source, path: str) -> str:
    """Convert a JSONPath in a description to one in the source of its region."""
    path = re.sub(r"\['([^']*)'\]", r".\1", path)
    if found := re.fullmatch(r"\$\.(documents|questions)\[(\d+)\](.*)", path):
        part, index, rest = found.groups()
        rest = re.sub("only_if|only_within|only_any", "if", rest)
        # the documents that a paper form adds are not in the source
        is_written = isinstance(source.get(part), dict) and int(index) < len(source[part])
        return f"$.{part}.{list(source[part])[int(index)]}{rest}" if is_written else path
    if (found := re.fullmatch(r"\$\.steps\[(\d+)\](.*)", path)) and is_plain(source.get("steps", ())):
        steps = source.get("steps", [])
        index = int(found[1]) - FIRST_OWN
        if source.get("handling") == "visit" and index == len(steps):
            # the compiler has put the visit before the last step
            index -= 1
        return _path_in_steps(steps, index, found[2])
    if path.startswith("$.result.granted.properties.") and "asks" in source.get("result", ()):
        return f"$.result.asks{_path_in_questions(source['result']['asks'], path)}"
    if "form" in source or not path.startswith("$.form"):
        return path
    for title, questions in source.get("asks", {}).items():
        if inner := _path_in_questions(questions, path):
            return f"$.asks.{title}{inner}"
    return "$.rules" if "rules" in source and not path.startswith("$.form.properties") else "$.asks"


def _path_in_steps(steps: list[Any], index: int, rest: str) -> str:
    step = steps[index] if 0 <= index < len(steps) else None
    rest = re.sub(r"\.only_\w+$", ".if", rest)
    if rest.startswith(".form") and isinstance(step, dict) and "asks" in step:
        rest = f".asks{_path_in_questions(step['asks'], rest)}"
    return f"$.steps[{index}]{rest}"


def _path_in_questions(questions: dict[str, Any], path: str) -> str:
    """Return where the field that a path leads into is written among these questions, or nothing."""
    field_name, _, rest = path.partition(".properties.")[2].partition(".")
    name = next((name for name, each in questions.items() if field_name in expand({name: each})), None)
    if name is None:
        return ""
    question, keyword = questions[name] if isinstance(questions[name], dict) else {}, rest.partition(".")[0]
    if keyword == "items" and "rows" in question:
        return f".{name}.rows{_path_in_questions(question['rows'], rest)}"
    if keyword in ("x-show-if", "x-show-within", "x-show-any"):
        return ".if" if "if" in questions and "if" not in question else f".{name}.if"
    keywords = KEYWORDS | dict.fromkeys(OPERATIONS, "x-computed")
    return f".{name}." + next((key for key in question if keywords.get(key) == keyword), rest and f"schema.{rest}")
