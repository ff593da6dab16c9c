"""Works out what checked forms add to one region's source. This module uses no database.

It runs at every compilation, because an import can change the material or the applicant's questions. A form that no
longer fits is left out, so its material is an upload again, and the import goes on.

Paper forms are stored beside the source, because later imports skip an item whose source was changed.
"""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any, Final

from chassis.domain.document_name_detection import is_form, material_name
from chassis.domain.question_kinds import OPERATIONS
from chassis.domain.responses.item_editing import MAX_DOCUMENTS, MAX_QUESTIONS, Source
from onehall.contracts.questions.conditional_documents import QUESTION
from onehall.contracts.questions.conditions import ANY_OF
from services.cases.catalogue.applicant_facts import (
    BIRTH_DATE,
    DOCUMENT,
    ID_NUMBER,
    IDENTIFYING,
    NAME,
    PHONE,
    SOMEBODY_ELSE,
)
from services.cases.catalogue.item_defaults import defaults
from services.cases.catalogue.links.model import normalize
from services.cases.catalogue.paper_forms.layout_store import RenamedLayout
from services.cases.catalogue.paper_forms.model import CheckedForm, ItemForms, Sections
from services.cases.catalogue.source.document_compiler import in_long_form, short_hash
from services.cases.catalogue.source.question_compiler import list_sections
from services.cases.catalogue.source.shorthands import Questions, expand, labels_of
from services.cases.catalogue.source.translations import translated

_MAX_CODE: Final = 40
_REFERENCES: Final = ("unlike", "not_after", *OPERATIONS)
_ASKED_ONCE: Final = (*IDENTIFYING, DOCUMENT, PHONE)
"""These have one answer, and the service decides whether it is optional. So people without a phone can still apply."""
_ENCLOSURE: Final = re.compile("(?:委托|承诺|声明)[书函]|清单|名册")


@dataclass(slots=True)
class MergedForms:
    sections: list[tuple[str, Questions]] = field(default_factory=list)
    documents: dict[str, dict[str, Any]] = field(default_factory=dict)
    """The forms' documents with their new keys, and what is pasted into the forms."""
    layouts: list[RenamedLayout] = field(default_factory=list)
    refusals: dict[str, str] = field(default_factory=dict)
    """The keys of the messages that say why a form was left out, by document."""
    beside_situation: Questions = field(default_factory=dict)
    """The questions that follow the situation on its page."""


def merge_forms(source: Source, forms: ItemForms) -> MergedForms:
    merged = MergedForms()
    for document in sorted(forms):
        form = forms[document]
        if refusal := find_refusal(source, document) or _find_excess(source, merged, form):
            merged.refusals[document] = refusal
        else:
            _add_form(source, merged, document, form)
    return merged


def find_refusal(source: Source, document: str) -> str | None:
    """Return why this document can take no form at all."""
    documents = source.get("documents", {})
    if source.keys() & {"form", "layout", "parts"} or not isinstance(documents, dict):
        return "form-long-form"
    if document not in documents:
        return "form-material-gone"
    written = in_long_form(documents[document])
    if written.get("filled_online"):
        return "form-own-questions"
    if written.get("source", "applicant") != "applicant" or not _is_form(written):
        return "form-material-gone"
    if written.get("keys") or written.get("may_be_declared"):
        return "form-other-way"
    if "for_each" in written:
        return "form-for-each"
    if written.keys() & {"only_if", "only_within", "only_any", "required_then"}:
        return "form-long-form"
    if written.get("optional") or not written.get("required", True):
        return "form-optional"
    if written.get("may_be_absent") and _list_applications(documents, written) != [document]:
        return "form-may-be-absent"
    return None


def _is_form(written: Mapping[str, Any]) -> bool:
    return bool(written.get("is_form", is_form(material_name(written))))


def _list_applications(documents: Mapping[str, Any], beside: Mapping[str, Any]) -> list[str]:
    """Return the application forms of a document's situations. Everybody needs the only one, but several may be
    alternatives, and nobody can skip the questions of an online form."""
    situations = list_situations(beside)
    codes = []
    for code in documents:
        written = in_long_form(documents[code])
        own = list_situations(written)
        is_apart = situations and own and situations.isdisjoint(own)
        if _is_form(written) and not _ENCLOSURE.search(material_name(written)) and not is_apart:
            codes.append(code)
    return codes


def list_situations(written: Mapping[str, Any]) -> set[str]:
    test = written.get("if", {}).get(QUESTION, [])
    return set(map(str, test if isinstance(test, list) else [test]))


def count_questions(asks: Sections) -> int:
    return sum(len(expand(section)) for section in asks.values())


def _find_excess(source: Source, merged: MergedForms, form: CheckedForm) -> str | None:
    questions = count_questions(source.get("asks", {})) + count_questions(form.asks)
    questions += sum(len(section) for _, section in merged.sections)
    documents = len(source["documents"] | merged.documents) + len(form.pasted_documents)
    return "form-too-large" if questions > MAX_QUESTIONS or documents > MAX_DOCUMENTS else None


def _add_form(source: Source, merged: MergedForms, document: str, form: CheckedForm) -> None:
    written = in_long_form(source["documents"][document])
    condition = {"if": written["if"]} if "if" in written else {}
    existing = [*list_sections(source), *merged.sections]
    asked = {name: question for _, section in existing for name, question in section.items()}
    names = _choose_names(document, form, asked)
    titles = {material_name({"name": title}) for title, _ in existing}
    own: list[str] = []
    for title, section in form.asks.items():
        added = {
            names[code]: _rename(question, names)
            for code, question in section.items()
            if names[code] == _own_name(document, code)
        }
        if added:
            fields = expand(condition | added)
            merged.sections.append((f"{title}（{material_name(written)}）" if title in titles else title, fields))
            own += fields
    layout = RenamedLayout(form.layout, names)
    merged.layouts.append(layout)
    statement = translated(form.statement, source)
    keys = {"questions": own, "statement": statement, "signed_on_paper": form.is_signed_on_paper}
    written |= {"filled_online": True, "layout": layout.sha256} | {key: value for key, value in keys.items() if value}
    merged.documents[document] = written
    _add_pasted(source, merged, form, condition)


def _add_pasted(source: Source, merged: MergedForms, form: CheckedForm, condition: Mapping[str, Any]) -> None:
    """They are optional, because whoever uploads the paper form has pasted them in."""
    listed = {normalize(material_name(written)) for written in source["documents"].values()}
    for name in form.pasted_documents:
        if normalize(name) not in listed:
            pasted = {"name": name, "optional": True, "hint": defaults()["texts"]["pasted"], **condition}
            merged.documents[f"pasted-{short_hash(name, str(condition))}"] = pasted


def _choose_names(document: str, form: CheckedForm, existing: Questions) -> dict[str, str]:
    """Return the service's name for each question of the form, and for each field that these expand to."""
    known = {name: question for name, question in existing.items() if _is_known(question)}
    ambiguous = _list_ambiguous_facts(form)
    names: dict[str, str] = {}
    for section in form.asks.values():
        for code, question in section.items():
            name = _own_name(document, code)
            if _is_known(question) and question["known"] not in ambiguous:
                name = next((other for other in known if _is_same_fact(question, known[other])), name)
                known.setdefault(name, question)
            names[code] = name
            names.update(zip(expand({code: question}), expand({name: question}), strict=True))
    return names


def _list_ambiguous_facts(form: CheckedForm) -> set[str]:
    """Return those that it asks under several titles, such as an old and a new address. A person has one identity."""
    questions = (question for section in form.asks.values() for question in section.values() if _is_known(question))
    titles = {(question["known"], str(question["title"])) for question in questions}
    counts = Counter(fact for fact, _ in titles)
    return {fact for fact, count in counts.items() if count > 1} - {NAME, ID_NUMBER, BIRTH_DATE}


def _own_name(document: str, code: str) -> str:
    """The prefix keeps it apart from whatever the service or another form asks, today or later."""
    name = f"f{short_hash(document)[:6]}_{code}"
    return name if len(name) <= _MAX_CODE else f"f{short_hash(document, code)}"


def _is_known(question: Mapping[str, Any]) -> bool:
    """A question with a condition is empty for some applicants, so it and another cannot stand for each other."""
    return question.get("known", SOMEBODY_ELSE) != SOMEBODY_ELSE and not question.get("if")


def _is_same_fact(question: Mapping[str, Any], other: Mapping[str, Any]) -> bool:
    """The boxes of a blank are ticked by the values of its own choices."""
    if question["known"] != other["known"] or question.get("other"):
        return False
    if other.get("optional") and not question.get("optional") and other["known"] not in _ASKED_ONCE:
        return False
    return labels_of(question.get("choices", ())).keys() <= labels_of(other.get("choices", ())).keys()


def _rename(question: Mapping[str, Any], names: Mapping[str, str]) -> dict[str, Any]:
    """Return a question that refers to the others by their new names. The columns of rows keep theirs."""
    renamed = dict(question)
    if "if" in question:
        renamed["if"] = _rename_condition(question["if"], names)
    for key in question.keys() & _REFERENCES:
        renamed[key] = [_rename_operand(operand, names) for operand in question[key]]
    return renamed


def _rename_condition(condition: Mapping[str, Any], names: Mapping[str, str]) -> dict[str, Any]:
    return {
        names.get(name, name): _rename_condition(test, names) if name.startswith(ANY_OF) else test
        for name, test in condition.items()
    }


def _rename_operand(operand: object, names: Mapping[str, str]) -> object:
    name, dot, column = str(operand).partition(".")
    return names[name] + dot + column if name in names else operand
