"""Finds all errors of item files at once, without a database.

A compiler recovers from an error to find the next, and so does this check: it corrects or removes what is malformed
in a copy of the source, and checks what that compiles to.
"""

from __future__ import annotations

import json
import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from copy import copy
from dataclasses import dataclass, field, replace
from functools import cache, reduce
from operator import getitem
from pathlib import Path
from types import MappingProxyType
from typing import Any, Final

from chassis.domain.question_kinds import KINDS
from chassis.domain.responses.item_bundles import MIN_PARTS
from chassis.util import yaml_files
from services.cases.catalogue.document_kinds import document_kinds_of
from services.cases.catalogue.errors import BrokenCatalogue, ItemError
from services.cases.catalogue.in_memory import WITHDRAWN
from services.cases.catalogue.item_defaults import defaults
from services.cases.catalogue.links.model import NO_LINKS, Links
from services.cases.catalogue.source import bundle_updates, compiler, file_reader, joint_proposal
from services.cases.catalogue.source.compiler import Description, Source
from services.cases.catalogue.source.file_reader import ItemFile
from services.cases.catalogue.source.merge_patch import merge_patch
from services.cases.catalogue.source.question_compiler import KEYWORDS
from services.cases.catalogue.source.question_validation import errors_of_questions
from services.cases.catalogue.source.shorthands import expand
from services.cases.catalogue.source.step_compiler import FIRST_OWN, is_plain
from services.cases.catalogue.validation import (
    automatic_rules,
    external_site_rules,
    formula_checks,
    item_rules,
    payment_warnings,
    rules,
    step_warnings,
    unprovided_documents,
)
from services.cases.catalogue.validation.changed_parts import find_changes
from services.cases.catalogue.validation.error_messages import item_error, localize
from services.cases.catalogue.validation.memoized_validator import memoized_validator
from services.cases.catalogue.validation.schema_errors import (
    Keys,
    Violation,
    explain,
    find_ineffective,
    json_path,
    nearest,
)

_STAND_INS: Final = {"code": "unknown", "name": "?", "department": "unknown", "region": "100000"}
STAND_IN_LIMITS: Final = {"promised_days": 0, "statutory_days": 3660}
"""They replace what is missing while a source is checked, and are never published."""
_WORD: Final = re.compile("[A-Za-z0-9_-]+")


@dataclass
class Report:
    """`descriptions` are only for further checks: every source is compiled as if it were open."""

    files: list[ItemFile] = field(default_factory=list)
    descriptions: list[Description] = field(default_factory=list)
    errors: list[ItemError] = field(default_factory=list)
    warnings: list[ItemError] = field(default_factory=list)
    links: Links = NO_LINKS

    def file_of(self, code: str) -> ItemFile | None:
        return next((each for each in self.files if code in each.items or code == each.path.stem), None)

    def describe(self, errors: Iterable[ItemError], language: str) -> list[str]:
        """Return the errors in the order of files and lines. What is wrong in every region is named once."""
        lines: dict[tuple[str, int, str, str], str] = {}
        for error in errors:
            if file := self.file_of(error.item):
                key = str(file.path), *file.locate(error), error.reason.replace(error.item, "")
                lines.setdefault(key, file.describe(error, language))
            else:
                lines[error.item, 0, error.json_path, error.reason] = error.text_in(language)
        return [lines[key] for key in sorted(lines)]


def check_files(
    paths: Iterable[Path],
    published: Sequence[Description],
    bundle_sources: Mapping[str, Source] = MappingProxyType({}),
    links: Links = NO_LINKS,
) -> Report:
    """Check files by themselves, with each other, and with the published items. Published bundles with a source are
    checked as they will be once they have followed their parts (`bundle_updates`)."""
    report = Report(links=links)
    for path in dict.fromkeys(paths):
        try:
            report.files.append(file_reader.read(path))
        except BrokenCatalogue as broken:
            report.errors += broken.errors
    errors = list(complete_joint_items(report.files, published, links))
    if bundle_sources:
        published = _with_updated_bundles(report.files, published, bundle_sources, links)
    check_together(report, published)
    report.errors += errors
    return report


def _with_updated_bundles(
    read: list[ItemFile], published: Sequence[Description], sources: Mapping[str, Source], links: Links
) -> list[Description]:
    before = {item["code"]: item for item in published}
    after = _compile_parts(read, published, links)
    changes = find_changes(before, after)
    updated = {
        code: compiler.compile_item(joint_proposal.complete(source, after, changes), code, online=True)
        for code, source in sources.items()
        if bundle_updates.list_reasons_to_follow(before[code], before[code], after, changes)
    }
    return list((before | updated).values())


def _compile_parts(read: list[ItemFile], published: Sequence[Description], links: Links) -> dict[str, Description]:
    """Return the published items and those of the files, without the ones that have errors."""
    others = Report([replace(file, items={}) for file in read if "parts" not in file.content], links=links)
    check_each(others)
    _tolerate_published_formulas(others, published)
    broken = {error.item for error in others.errors}
    return {item["code"]: item for item in (*published, *others.descriptions) if item["code"] not in broken}


def complete_joint_items(
    read: list[ItemFile], published: Sequence[Description], links: Links = NO_LINKS
) -> Iterator[ItemError]:
    """Add the proposed form to each source that has parts. These are published, or are among the files."""
    joint = [file for file in read if file.is_source and "parts" in file.content and can_compile(file.content)]
    if not joint:
        return
    items = _compile_parts(read, published, links)
    for file in joint:
        written, file.content = file.content, joint_proposal.complete(file.content, items)
        yield from joint_proposal.errors_of_choices(written, file.content)


def can_compile(source: Source) -> bool:
    is_whole = isinstance(source.get("code"), str) and _validator()(_source_schema()["$defs"]["whole"]).is_valid(source)
    return is_whole and all(map(is_well_formed, compiler.split_by_region(source).values()))


def check_each(report: Report) -> bool:
    """Check each of the report's files by itself, and return whether all of them compile."""
    is_complete = not report.errors
    for file in report.files:
        try:
            _check_file(report, file)
        except BrokenCatalogue as broken:
            report.errors += broken.errors
            is_complete = False
    return is_complete


def check_together(report: Report, published: Sequence[Description]) -> None:
    is_complete = check_each(report)
    _tolerate_published_formulas(report, published)
    codes = [code for file in report.files for code in file.items]
    report.errors += [item_error(code, "$.code", "twice", code=code) for code in set(codes) if codes.count(code) > 1]
    others = [each for each in published if each["code"] not in codes]
    if is_complete:
        # the rules of joint items rely on valid forms
        new, old = (
            [d for d in some if not report.errors or "parts" not in d] for some in (report.descriptions, others)
        )
        known = [
            *document_kinds_of([*new, *old]),
            *(each["result"]["code"] for each in [*new, *old] if "result" in each),
        ]
        proof_codes = {proof for each in new for document in each.get("documents", ()) for proof in document["proofs"]}
        report.errors += [_with_proposal(each, proof_codes, known) for each in rules.errors_across_items(new, old)]
        if not report.errors:
            report.warnings += unprovided_documents.list_warnings(new, old)
            for blocker in automatic_rules.list_new_blockers(new, old):
                (report.warnings if automatic_rules.is_warning(blocker) else report.errors).append(blocker)
    _check_copies(report, others, {each["code"]: each for each in published})
    for file in report.files:
        _check_codes_stay(report, file, published)


def _tolerate_published_formulas(report: Report, published: Sequence[Description]) -> None:
    """A folder with an unchanged file can still be published. If the file makes a new version, planning refuses it."""
    broken = {error.item for error in report.errors}
    known = {error for item in published if item["code"] in broken for error in formula_checks.list_errors(item)}
    report.warnings += [error for error in report.errors if error in known]
    report.errors = [error for error in report.errors if error not in known]


def is_well_formed(source: Source) -> bool:
    """Return whether the compiler can trust the shape of a source of one region."""
    return _validator()(_source_schema()).is_valid(source) and not any(errors_of_questions(source))


def _check_file(report: Report, file: ItemFile) -> None:
    """Raise `BrokenCatalogue` if an item is too broken to be compared with others."""
    code = file.path.stem
    if file.content.get("code") != code:
        report.errors.append(item_error(code, "$.code", "file-name", code=code))
    if file.is_source:
        whole, violations = _recover(file.content | {"code": code}, _source_schema()["$defs"]["whole"])
        report.errors += _as_errors(code, [*violations, *_errors_of_regions(whole)])
        for own_code, own in compiler.split_by_region(whole).items():
            _check_source(report, file, own_code, own)
        return
    description = file.items[code] = file.content | {"code": code}
    report.errors += _errors_of_description(description)
    report.errors += external_site_rules.list_open_errors(description)
    report.warnings += _as_errors(code, find_ineffective(description, item_rules.item_schema()["$defs"]))
    _add_description(report, description)


def _check_source(report: Report, file: ItemFile, code: str, written: Source) -> None:
    source, violations = _recover(written, _source_schema())
    if misplaced := list(errors_of_questions(source)):
        for each in reversed(misplaced):
            with suppress(LookupError):
                _remove(source, each)
        source = _recover(source, _source_schema())[0]
    file.items[code] = source
    found = [*map(_with_document_advice, violations), *misplaced]
    report.errors += _as_errors(code, (_with_compiled_index(each, source) for each in found))
    if "parts" in source and (errors := list(_errors_of_parts(code, source["parts"]))):
        # a malformed source gets no proposal, so there these are only a consequence
        raise BrokenCatalogue([] if found else errors)
    report.warnings += _as_errors(code, _unsplit_lists(source))
    if compiler.begins_open(source):
        missing = (key for key in compiler.missing_to_open(source) if key not in written)
        report.errors += [item_error(code, f"$.{key}", "missing-limit", name=key) for key in missing]
    complete = ({} if "parts" in source else STAND_IN_LIMITS) | source
    if code != file.path.stem:
        # the default result is named after the file, not after the sibling
        complete |= {"code": file.path.stem, "regions": {str(source["region"]): {"code": source["code"]}}}
    description = compiler.compile_item(complete, source["code"], online=True, links=report.links)
    report.errors += _as_errors(code, find_ineffective(description, item_rules.item_schema()["$defs"]))
    # an error that names what was removed is only a consequence
    removed = {key for each in violations if not each.meant for key in each.keys[1:]}
    names = [*description["form"]["properties"], *(each["code"] for each in description.get("documents", ()))]
    questions = (each for section in source.get("asks", {}).values() for each in expand(section).values())
    names += [column for each in questions for column in expand(each.get("rows", {}))]
    words = set(re.findall(r'(?<=[".])[a-z][\w-]+(?=[".])', json.dumps(source)))
    for error in _errors_of_description(description):
        if removed.isdisjoint(_WORD.findall(error.translations.get("zh-Hans", error.reason))):
            report.errors.append(_in_words_of_source(_with_proposal(replace(error, item=code), words, names), source))
    if "parts" not in source and "promised_days" in source and all(error.item != code for error in report.errors):
        report.warnings += step_warnings.list_warnings(description | {"code": code})
    _add_description(report, description | {"code": code})


def _add_description(report: Report, description: Description) -> None:
    report.descriptions.append(description)
    # the checks of formulas rely on valid forms
    if all(error.item != description["code"] for error in report.errors):
        report.errors += formula_checks.list_errors(description)
        report.warnings += formula_checks.list_warnings(description)
        report.errors += automatic_rules.list_errors(description)
        report.warnings += automatic_rules.list_warnings(description)
        report.warnings += payment_warnings.list_warnings(description)


def _errors_of_parts(code: str, parts: list[dict[str, Any]]) -> Iterator[ItemError]:
    """The proposal has given `fields` to each part that exists."""
    if len(parts) < MIN_PARTS:
        yield item_error(code, "$.parts", "too-few", limit=MIN_PARTS)
    for index, part in enumerate(parts):
        if "fields" not in part:
            yield item_error(code, f"$.parts[{index}].item", "part-unknown", part=part["item"])


def _with_compiled_index(violation: Violation, source: Source) -> Violation:
    """Count steps as the description does, because `ItemFile.locate` converts all their indexes back."""
    match violation.keys:
        case ("steps", int(index), *rest) if is_plain(source.get("steps", ())):
            return replace(violation, keys=("steps", index + FIRST_OWN, *rest))
    return violation


def _with_document_advice(violation: Violation) -> Violation:
    """Explain a list of documents' bare names, whose indentation is not the problem."""
    match violation.keys:
        case ("documents", int()) if violation.message == localize("type-object"):
            return replace(violation, message=localize("document-code"))
    return violation


def _unsplit_lists(part: dict[str, Any], keys: Keys = ()) -> Iterator[Violation]:
    """Find lists such as [甲，乙]. A Chinese keyboard types a comma at which YAML does not split."""
    for key, value in part.items():
        match value:
            case dict() if key not in ("lifted", "proposed"):
                yield from _unsplit_lists(value, (*keys, key))
            case [str(text)] if re.search("[，、]", text):
                yield Violation((*keys, key), localize("wide-comma", text=text))
            case list() if key == "steps":
                for index, step in enumerate(value, FIRST_OWN if is_plain(value) else 0):
                    yield from _unsplit_lists(step, (*keys, key, index)) if isinstance(step, dict) else ()


def _errors_of_description(description: Description) -> list[ItemError]:
    errors = item_rules.errors_of(description)
    if errors and not item_rules.structure_validator().is_valid(description):
        raise BrokenCatalogue(errors)
    return errors


def _recover(written: Source, schema: dict[str, Any]) -> tuple[Source, list[Violation]]:
    """Return a copy of a source that is valid under the schema, and what was wrong."""
    source, validator = json.loads(json.dumps(written)), _validator()(schema)
    found = remaining = [each for error in validator.iter_errors(source) for each in explain(error)]
    while remaining:
        # from the end, so that the indexes in lists stay right
        for each in sorted({each.keys: each for each in remaining}.values(), key=lambda v: v.keys, reverse=True):
            with suppress(LookupError):
                _remove(source, each)
        source = {key: _STAND_INS[key] for key in schema.get("required", ())} | source
        remaining = [each for error in validator.iter_errors(source) for each in explain(error)]
    return source, found


def _remove(source: Source, violation: Violation) -> None:
    *outer, key = violation.keys
    root: Any = source
    parent = reduce(getitem, outer, root)
    if outer and isinstance(parent, dict) and key not in parent:
        _remove(source, replace(violation, keys=tuple(outer)))
    elif violation.meant:
        parent.setdefault(violation.meant, parent.pop(key))
    else:
        del parent[key]


def _errors_of_regions(source: Source) -> Iterator[Violation]:
    first, regions = str(source.get("region")), source.get("regions", {})
    codes = [source["code"]] if "region" in source and first not in regions else []
    for region, overrides in regions.items():
        code = (overrides or {}).get("code", source["code"] if region == first else f"{source['code']}-{region}")
        if code in codes:
            yield Violation(("regions", region), localize("twice", code=code))
        elif "parts" in source and codes and "parts" not in (overrides or {}):
            yield Violation(("regions", region), localize("missing", name="parts"))
        codes.append(code)


def _check_copies(report: Report, others: list[Description], before: dict[str, Description]) -> None:
    """Find what a copied file has kept of its original. Descriptions could always share a result, so they still can."""
    offered = [each for each in (*others, *report.descriptions) if WITHDRAWN not in each]
    for item in report.descriptions:
        code, file, kind = item["code"], report.file_of(item["code"]), _certificate_of(item)
        is_new_kind = kind and kind != _certificate_of(before.get(code, {}))
        for other in (each for each in offered if each["code"] != code):
            official = other.get("official_code")
            # an imported item under the official code itself is hidden by the item that describes it
            if official and official == item.get("official_code") and official != other["code"]:
                report.warnings.append(item_error(code, "$.official_code", "official-twice", other=other["code"]))
            is_same_service = other.get("service", other["code"]) == item.get("service", code)
            is_sibling = other["region"] != item["region"] and (is_same_service or other["name"] == item["name"])
            if not (file and is_new_kind and kind == _certificate_of(other)):
                continue
            if is_sibling and other["result"].get("fields") == item["result"].get("fields"):
                continue
            if "effect" in item["result"] and "effect" in other["result"]:
                continue
            if not any(_is_shared(report, each["code"]) for each in (item, other)):
                found, key = (report.errors, "result-taken") if file.is_source else (report.warnings, "result-shared")
                found.append(item_error(code, "$.result.code", key, kind=kind, other=other["code"]))


def _check_codes_stay(report: Report, file: ItemFile, published: Iterable[Description]) -> None:
    """A published code stays with its region, because cases, mandates and subscriptions name it."""
    stem, regions = file.path.stem, {code: str(each["region"]) for code, each in file.items.items()}
    for item in published if file.is_source else ():
        code, region = item["code"], item["region"]
        is_sibling = "generated" not in item and item.get("service") == stem
        is_ours = code == stem or (is_sibling and ("regions" in file.content or code == f"{stem}-{region}"))
        is_dropped = is_ours and WITHDRAWN not in item and all(code not in each.items for each in report.files)
        is_moved = "regions" in file.content and regions.get(code, region) != region
        if is_moved or (is_dropped and region in regions.values()):
            report.errors.append(item_error(stem, "$.regions", "region-moved", code=code, region=region))
        elif is_dropped:
            report.warnings.append(item_error(stem, "$.regions", "region-dropped", code=code))


def _is_shared(report: Report, code: str) -> bool:
    return any(file.items[code]["result"].get("shared") for file in report.files if code in file.items)


def _certificate_of(item: Description) -> str | None:
    result = item.get("result", {})
    return result["code"] if result.get("electronic") else None


def _with_proposal(error: ItemError, written: set[str], known: Sequence[str]) -> ItemError:
    """Add the nearest known name to an error that quotes an unknown one from the file."""
    # a word that the Chinese text lacks belongs to the English sentence, as "number" does
    words = _WORD.findall(error.translations.get("zh-Hans", error.reason))
    quoted = (word for word in words if word in written and word not in known)
    near = next(filter(None, (nearest(word, known) for word in quoted)), None)
    if near is None or near in _WORD.findall(error.reason):
        return error
    message = error.translations if "en" in error.translations else {"en": error.reason, **error.translations}
    return item_error(error.item, error.json_path, "proposal", error=message, proposal=localize("meant", near=near))


def _in_words_of_source(error: ItemError, source: Source) -> ItemError:
    if "form" in source:
        return error
    answer = re.search(r"/form/(\w+)(?:/\d+/(\w+))?", error.reason)
    if error.json_path == "$.example" and answer and answer[1] not in source.get("example", {}):
        path = ".items.properties.".join(filter(None, answer.groups()))
        return item_error(error.item, f"$.form.properties.{path}", "no-example", name=answer[2] or answer[1])
    translations = copy(error.translations)
    if isinstance(translations, dict):
        translations.update({tag: text.replace("x-known", "known") for tag, text in translations.items()})
    return replace(error, translations=translations)


def _as_errors(code: str, violations: Iterable[Violation]) -> list[ItemError]:
    return [ItemError(code, json_path(each.keys), each.message["en"], each.message) for each in violations]


@cache
def _validator() -> Any:
    base = type(item_rules.structure_validator())
    # for JSON Schema 3.0 is an integer, but not for the compiler
    types = base.TYPE_CHECKER.redefine("integer", lambda _, value: type(value) is int)
    return memoized_validator(base, type_checker=types)


@cache
def _source_schema() -> dict[str, Any]:
    item = item_rules.item_schema()
    keywords = item["$defs"]["field"]["properties"]
    question = {key: keywords[keyword] for key, keyword in KEYWORDS.items()}
    # null removes the lower limit that a decimal has by default
    keywords = keywords | {"x-minimum": item["$defs"]["decimal"] | {"type": ["string", "null"]}}
    kinds = [name for name, kind in KINDS.items() if not kind.is_implied]
    question |= {"kind": {"enum": kinds}, "schema": {"properties": keywords}}
    derived = {
        "properties": {
            "applicant": {"items": {"enum": list(defaults()["more_of_applicant"])}},
            "usual_steps": {"additionalProperties": item["properties"]["steps"]["items"]},
            "documents": {"additionalProperties": item["properties"]["documents"]["items"]},
        },
        "$defs": {"question": {"properties": question}, "keywords": {"type": "object", "properties": keywords}},
    }
    return merge_patch(
        merge_patch(item, derived), yaml_files.read_shipped(Path(__file__).with_name("source-schema.yaml"))
    )
