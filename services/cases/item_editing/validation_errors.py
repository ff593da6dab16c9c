"""Reports the errors of sources as data for the editor's pages: at their keys, and in words that need no YAML."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from functools import cache
from pathlib import Path
from typing import Any, Final

from chassis.domain.responses.item_editing import Problem
from chassis.util import yaml_files
from services.cases.catalogue.errors import ItemError
from services.cases.catalogue.in_memory import LANGUAGES
from services.cases.catalogue.item_defaults import defaults
from services.cases.catalogue.links.model import NO_LINKS, Links
from services.cases.catalogue.source import file_validation
from services.cases.catalogue.source.compiler import Description, Source, split_by_region
from services.cases.catalogue.source.file_reader import ItemFile, path_in_source
from services.cases.catalogue.source.translations import in_all_languages
from services.cases.catalogue.validation.automatic_rules import NEVER_APPROVES
from services.cases.catalogue.validation.error_messages import Message, localize, pick
from services.cases.catalogue.validation.payment_warnings import RULE_MISSING
from services.cases.catalogue.validation.schema_errors import Keys, json_path
from services.cases.catalogue.validation.step_warnings import ALWAYS_LATE
from services.cases.catalogue.validation.unprovided_documents import UNPROVIDED

_REFUSED: Final = (UNPROVIDED, ALWAYS_LATE, RULE_MISSING, *NEVER_APPROVES)
"""The review refuses these. For files they stay warnings, because files that a city has published must still load."""
_NAMING: Final = ("field", "name", "document", "part", "need", "other", "path", "pointer")
"""The arguments of messages that have codes in them."""


def problems_of(source: Source) -> list[Problem]:
    """Return the problems that a source has by itself."""
    report = check(source)
    return _problems(report.files[0], report.errors, report.warnings)


def check(source: Source, links: Links = NO_LINKS) -> file_validation.Report:
    report = file_validation.Report([_as_file(source)], links=links)
    file_validation.check_each(report)
    return report


def problems_across(
    sources: Sequence[Source], published: Sequence[Description], links: Links = NO_LINKS
) -> dict[str, list[Problem]]:
    """Return all problems of sources that are to be published together, by their codes. What they would break in
    another item is a problem of each."""
    report = file_validation.Report([_as_file(each) for each in sources], links=links)
    file_validation.check_together(report, published)
    report.errors += [warning for warning in report.warnings if getattr(warning.translations, "key", "") in _REFUSED]
    names = {each["code"]: each["name"] for each in (*published, *report.descriptions)}

    def of(file: ItemFile, errors: list[ItemError]) -> list[ItemError]:
        return [each for each in errors if (report.file_of(each.item) or file) is file]

    return {f.path.stem: _problems(f, of(f, report.errors), of(f, report.warnings), names) for f in report.files}


def as_problems(source: Source, errors: Iterable[ItemError]) -> list[Problem]:
    """Convert the errors with which publishing has refused a well-formed source."""
    file = _as_file(source)
    file.items = split_by_region(source)
    return _problems(file, list(errors), [])


def describe_plainly(error: ItemError) -> dict[str, str]:
    return _reworded(error.translations, {}, ())


def _as_file(source: Source) -> ItemFile:
    content = {key: value for key, value in source.items() if key != "version"}
    return ItemFile(Path(f"{source.get('code')}.yaml"), content, {})


def _problems(
    file: ItemFile, errors: list[ItemError], warnings: list[ItemError], items: Mapping[str, Any] | None = None
) -> list[Problem]:
    # pages take lists line by line, so a comma is meant
    warnings = [each for each in warnings if getattr(each.translations, "key", "") != "wide-comma"]
    if not (errors or warnings):
        return []
    paths = {json_path(keys): keys for keys, _ in _walk(file.content)}
    names = {**(items or {}), **_titles_in([defaults()["applicant"], *file.items.values()])}
    found: dict[tuple[Keys, str], Problem] = {}
    for error in (*errors, *warnings):
        is_ours = error.item in (file.path.stem, *file.items)
        keys = _keys_of(error, file.items.get(error.item, {}), paths) if is_ours else ()
        texts = error.translations
        while isinstance(texts, Message) and texts.key == "proposal":
            # it proposes the spelling of a code, and nobody has typed one
            texts = texts.arguments["error"]
        message = {"en": error.reason} | _reworded(texts, names, keys)
        if not is_ours:
            message = _format("other-item", {"item": names.get(error.item, error.item), "error": message})
        circle = texts.arguments.get("circle", []) if isinstance(texts, Message) else []
        message = {tag: message.get(tag, error.reason) for tag in LANGUAGES}
        problem = Problem(keys=list(keys), message=message, is_warning=error not in errors, circle=circle)
        found.setdefault((keys, message["en"]), problem)
    return list(found.values())


def _walk(value: Any, keys: Keys = ()) -> Iterator[tuple[Keys, Any]]:
    yield keys, value
    for key, each in value.items() if isinstance(value, dict) else enumerate(value if isinstance(value, list) else ()):
        yield from _walk(each, (*keys, key))


def _titles_in(sources: list[Any]) -> dict[str, Any]:
    """Return what editors call each question and document, by its code."""
    titles = {}
    for keys, value in _walk(sources):
        is_entry = keys[-2:-1] in (("documents",), ("rows",)) or (len(keys) == 4 and keys[1] == "asks")
        if isinstance(value, dict) and ("title" in value or (is_entry and "name" in value)):
            titles[str(keys[-1])] = value.get("title", value.get("name"))
        elif is_entry and isinstance(value, str):
            titles[str(keys[-1])] = value
    return titles


def _keys_of(error: ItemError, source: Source, paths: Mapping[str, Keys]) -> Keys:
    path = whole = path_in_source(source, error.json_path)
    while path.startswith("$"):
        for each in (f"$.regions.{source.get('region')}{path[1:]}", path) if path != "$" else (path,):
            if each in paths:
                return *paths[each], *re.findall(r"^\.(\w+)", whole[len(path) :])
        path = path[: max(path.rfind("."), path.rfind("["))]
    return ()


def _reworded(texts: Mapping[str, str], names: Mapping[str, Any], keys: Keys) -> dict[str, str]:
    if not isinstance(texts, Message):
        return dict(texts)
    arguments = {
        key: _with_titles(value, names) if key in _NAMING and isinstance(value, str) else value
        for key, value in texts.arguments.items()
    }
    own = next((each for each in (f"{texts.key}.{keys[-1] if keys else ''}", texts.key) if each in _wording()), None)
    return _format(own, arguments) if own else dict(localize(texts.key, **arguments))


def _with_titles(text: str, names: Mapping[str, Any]) -> dict[str, str]:
    words = re.split(r"([\w-]+)", text.removeprefix("/form/"))
    return {tag: "".join(f"“{pick(names[w], tag)}”" if w in names else w for w in words) for tag in LANGUAGES}


def _format(key: str, arguments: Mapping[str, Any]) -> dict[str, str]:
    chinese, english = _wording()[key]
    sentences = in_all_languages({"zh-Hans": chinese, "en": english})
    return {tag: each.format(**{n: pick(v, tag) for n, v in arguments.items()}) for tag, each in sentences.items()}


@cache
def _wording() -> dict[str, list[str]]:
    return dict(yaml_files.read_shipped(Path(__file__).with_name("problems.yaml")))
