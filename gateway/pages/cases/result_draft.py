"""The draft of a result on the officer's page: the document's rows in words, and the inputs between them."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from decimal import Decimal
from typing import Any, Final

from starlette.datastructures import FormData

from chassis.domain.responses.case_file import CaseFile
from chassis.domain.responses.result_drafts import LICENCE_PARTICULARS, MAX_LINE, ResultDraft
from chassis.domain.responses.results import StatedField
from gateway.i18n import Catalogue
from gateway.pages.cases import (
    approval_fields,
    approval_warnings,
    licence_warnings,
    result_edits,
    saved_entries,
    withholding,
)
from gateway.pages.cases.result_edits import PREFIX, VALUE_PREFIX
from gateway.pages.cases.result_subject import ShownSubject, describe_subject
from gateway.pages.forms.fields import Field, Section, as_posted, build_field, value_of
from gateway.pages.forms.schema_form import FilledForm
from gateway.printing.certificates.template_context import describe_annex, describe_validity
from gateway.questions.answer_text import answer_in_words, in_words
from gateway.web.outcome_words import WORDING_FIELD, find_wording
from gateway.web.page import text_in
from gateway.web.problems import describe_error
from gateway.web.warning_texts import describe_warning
from onehall.contracts.errors import Fault

_POINTER: Final = "/result/"
_ENTRY_OF_ROW: Final = {
    ":concerned": "concerned",
    ":granted_line": "granted_line",
    ":amount": "payment",
    ":months": "payment",
}


@dataclass(frozen=True, slots=True)
class Row:
    name: str
    title: str
    words: str
    difference: str = ""
    """What the predecessor states instead."""
    field: Field | None = None


@dataclass(frozen=True, slots=True)
class ShownDraft:
    sent: ResultDraft
    rows: list[Row]
    granted: FilledForm
    annex: list[dict[str, Any]]
    validity: str
    notes: list[str]
    unstated: list[tuple[str, str]]
    typed: Mapping[str, str]
    """The values of the entries' inputs, by their names."""
    errors: Mapping[str, str]
    """By the id of the input."""
    open_entries: dict[str, object]
    folded_entries: list[str]
    hidden_fields: list[tuple[str, str]]
    may_request_account: bool
    withholding: withholding.Question | None
    subject: ShownSubject | None
    balance: str = ""
    max_line: int = MAX_LINE


def describe_draft(file: CaseFile, posted: FormData, translate: Catalogue, faults: Sequence[Fault]) -> ShownDraft:
    draft = file["result_draft"]
    prefilled = _list_prefilled(file)
    checksum = saved_entries.mark_saved(file, posted)
    if result_edits.DIGEST not in posted:
        posted = FormData([*saved_entries.restore(file, prefilled).multi_items(), *posted.multi_items()])
    inputs = _fill_inputs(draft, prefilled, posted)
    of_result = [fault for fault in faults if fault["pointer"].startswith((_POINTER, withholding.POINTER))]
    errors = {_find_input(fault, prefilled): describe_error(fault, translate) for fault in of_result}
    subject = describe_subject(draft, inputs, faults, translate)
    if subject and subject.error and subject.input.startswith(PREFIX):
        errors.setdefault(subject.input, subject.error)
    before = {field["name"]: answer_in_words(field, translate) for field in draft["before"]}
    of_granted = [fault for fault in faults if fault not in of_result and fault["rule"] != "confirm"]
    granted = approval_fields.form_of(file, inputs if posted else posted, translate, of_granted)
    typed = {name: str(value) for name, value in inputs.items() if name.startswith(PREFIX)}
    asked = {name: asking for name, asking in draft["asks"].items() if asking != "no"}
    if asked.get("concerned") == "folded" and _needs_person_or_nobody(faults, typed):
        asked["concerned"] = "required"
    in_use = {name.split(".")[1] for name, text in (typed | errors).items() if text and "." in name}
    earlier = file.get("earlier_cases")
    if earlier and any("details" in other and other["details"]["finding"] == "granted" for other in earlier["items"]):
        # a second payment is warned of only if it is entered as an amount
        in_use.add("payment")
    if "asks_withholding" in file:
        in_use.add("granted_line")
    folded = [name for name, asking in asked.items() if asking == "folded" and name not in in_use]
    kinds = approval_fields.list_marks({"properties": {row["name"]: row["question"] for row in draft["editable"]}})
    return ShownDraft(
        withholding=withholding.OF_DRAFT.ask(file, posted, translate, errors.get("withholding", "")),
        sent=draft,
        subject=subject,
        balance=f"{Decimal(draft['balance']['amount']):,.2f}" if "balance" in draft else "",
        rows=_list_rows(draft, before, _build_value_fields(draft, inputs, errors, translate), translate),
        granted=_require_subject(_add_differences(draft, granted, before, translate), subject),
        annex=describe_annex(draft, translate),
        validity=_describe_validity(draft, granted, translate),
        notes=_describe_notes(file, translate),
        unstated=in_words(draft["unstated"], translate),
        typed=typed,
        errors=errors,
        open_entries={name: asking for name, asking in asked.items() if name not in folded},
        folded_entries=folded,
        may_request_account=file.get("may_request_account", False) and "request_correction" in file["actions"],
        hidden_fields=[
            (result_edits.DIGEST, draft["digest"]),
            approval_warnings.mark_shown(file),
            (saved_entries.CHECKSUM, checksum),
            (WORDING_FIELD, find_wording(file) or ""),
            (result_edits.VALUE_KINDS, " ".join(kinds)),
            (result_edits.PREFILLED, " ".join(result_edits.mark_prefilled(*pair) for pair in prefilled.items())),
        ],
    )


def _needs_person_or_nobody(faults: Sequence[Fault], typed: Mapping[str, str]) -> bool:
    """An answer needs that once the officer has said that it is no request for government information."""
    return f"{PREFIX}concerns_nobody" in typed or any(fault["rule"] == "personOrNobody" for fault in faults)


def _list_prefilled(file: CaseFile) -> dict[str, Any]:
    """Return what each input has before the officer types, by its name."""
    draft = file["result_draft"]
    proposed = draft["proposed"]
    entries: dict[str, Any] = {"granted_line": proposed["granted_line"], "valid_until": proposed["valid_until"]}
    for group, values in (("payment", proposed["payment"]), ("concerned", proposed["concerned"])):
        entries |= {f"{group}.{name}": dict(values or {}).get(name) for name in result_edits.GROUPS[group]}
    prefilled = {
        PREFIX + name: value for name, value in entries.items() if draft["asks"].get(name.split(".")[0]) != "no"
    }
    prefilled |= {VALUE_PREFIX + row["name"]: row["value"] for row in draft["editable"]}
    return prefilled | approval_fields.list_prefilled(file)


def _fill_inputs(draft: ResultDraft, prefilled: Mapping[str, Any], posted: FormData) -> FormData:
    """Keep what the officer has typed. All else follows the draft, which may have changed since."""
    is_same_draft = text_in(posted, result_edits.DIGEST) == draft["digest"]
    inputs = {name: as_posted(value) for name, value in prefilled.items()}
    inputs |= {name: posted.getlist(name) for name in result_edits.list_edited(posted)}
    untouched = result_edits.list_marked(posted).keys() - result_edits.list_edited(posted)
    inputs |= {name: posted.getlist(name) for name in posted if name not in untouched}
    if text_in(posted, result_edits.STANDARD_TEXT):
        inputs[f"{PREFIX}granted_line"] = result_edits.read_line(posted)
    if not is_same_draft:
        inputs.pop(f"{PREFIX}checked", None)
    return FormData(
        [(name, text) for name, value in inputs.items() for text in (value if isinstance(value, list) else [value])]
    )


def _find_input(fault: Fault, prefilled: Mapping[str, Any]) -> str:
    if fault["pointer"] == withholding.POINTER:
        return "withholding"
    name = PREFIX + fault["pointer"].removeprefix(_POINTER).replace("/", ".")
    return name if name in prefilled or name == f"{PREFIX}checked" else "result-draft"


def _build_value_fields(
    draft: ResultDraft, inputs: FormData, errors: Mapping[str, str], translate: Catalogue
) -> dict[str, Field]:
    fields = {}
    for row in draft["editable"]:
        name = VALUE_PREFIX + row["name"]
        item = {"form": {"properties": {name: row["question"]}}}
        value = value_of(row["question"], inputs.getlist(name))
        field = build_field(item, name, value, translate, is_asked=True, is_required=row["is_required"])
        fields[row["name"]] = replace(field, fault=errors.get(name, ""))
    return fields


def _list_rows(
    draft: ResultDraft, before: Mapping[str, str], editable: Mapping[str, Field], translate: Catalogue
) -> list[Row]:
    """A row that has an input of its own further down is left out."""
    rows = [Row(":person", translate("result.holder"), draft["person"])] if draft["person"] else []
    for stated in draft["fields"]:
        name = stated["name"]
        if name in draft["granted_rows"].values() or draft["asks"].get(_ENTRY_OF_ROW.get(name, ""), "no") != "no":
            continue
        ((title, words),) = in_words([stated], translate)
        difference = _describe_difference(stated, before, translate)
        field = replace(editable[name], source=difference) if name in editable else None
        rows.append(Row(name, title, words, difference, field))
    stated_names = {stated["name"] for stated in draft["fields"]}
    for name, emptied in editable.items():
        if name not in stated_names:
            source = translate("result-draft.before", value=before[name]) if name in before else ""
            rows.append(Row(name, emptied.label, "", field=replace(emptied, source=source)))
    for old in draft["before"]:
        if old["name"] not in stated_names and old["name"] not in editable:
            removed = translate("result-draft.removed", value=before[old["name"]])
            rows.append(Row(old["name"], translate.pick(old["title"]), "", removed))
    numbered = translate("result-draft.numbered")
    return rows + [Row(":number", translate.pick(title), numbered) for title in draft["numbered"]]


def _describe_difference(stated: StatedField, before: Mapping[str, str], translate: Catalogue) -> str:
    name = stated["name"]
    if (
        not before
        or name.startswith(":")
        or name == "result_name"
        or before.get(name) == answer_in_words(stated, translate)
    ):
        return ""
    return translate("result-draft.before", value=before[name]) if name in before else translate("result-draft.added")


def _add_differences(
    draft: ResultDraft, granted: FilledForm, before: Mapping[str, str], translate: Catalogue
) -> FilledForm:
    rows = draft["granted_rows"].items()
    old = {approval_fields.PREFIX + name: before[row] for name, row in rows if row in before}
    fields = []
    for field in granted.sections[0].fields:
        source = translate("result-draft.before", value=old[field.name]) if field.name in old else ""
        is_needed = draft["describes_change"] and field.name == approval_fields.PREFIX + LICENCE_PARTICULARS
        fields.append(replace(field, source=source, is_required=field.is_required or is_needed))
    return replace(granted, sections=(Section("", tuple(fields)),))


def _require_subject(granted: FilledForm, subject: ShownSubject | None) -> FilledForm:
    fields = []
    for field in granted.sections[0].fields:
        if subject and field.name == subject.input:
            fields.append(replace(field, is_required=True, fault=field.fault or subject.error))
        else:
            fields.append(field)
    return replace(granted, sections=(Section("", tuple(fields)),))


def _describe_validity(draft: ResultDraft, granted: FilledForm, translate: Catalogue) -> str:
    """A last day that the officer must enter has its own row, and "no expiry" would be wrong beside it."""
    if draft["proposed"]["valid_until"] and draft["asks"]["valid_until"] != "no":
        default = describe_validity({**draft, "valid_until": draft["default_until"]}, translate)
        label = translate("result-entry.valid_until")
        return translate("result-draft.unless-entered", validity=default, field=label) if default else ""
    line = describe_validity(draft, translate) or ""
    name = f"{approval_fields.PREFIX}{draft['granted_until']}"
    field = next((field for field in granted.sections[0].fields if field.name == name), None)
    if field is None or not line:
        return line
    if field.is_required or field.has_answer:
        return ""
    return translate("result-draft.unless-entered", validity=line, field=field.label)


def _describe_notes(file: CaseFile, translate: Catalogue) -> list[str]:
    notes = file["result_draft"]["notes"]
    if not notes:
        return []
    of_licence = licence_warnings.describe_with_titles(notes, licence_warnings.list_titles(file), translate)
    sentences = (of_licence.get(note) or describe_warning(note, translate) for note in notes)
    return list(dict.fromkeys(sentences))
