"""The difference between two descriptions of an item, in words.

Both become outlines, which are compared key by key. A key without a translation is shown as it is, so that the reviewer
also sees what only a file can write.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import dataclass, replace
from typing import Any, Final

from chassis.domain.question_kinds import get_kind
from gateway.i18n import DEFAULT, LANGUAGES, Catalogue
from onehall.contracts.actors import IN_PERSON
from onehall.contracts.questions import Document, Form, Question
from onehall.contracts.questions.conditional_documents import QUESTION as SITUATION
from onehall.contracts.questions.conditions import Condition
from onehall.contracts.questions.question import questions_of

Description = Mapping[str, Any]

_FIRST: Final = ("name", "kind", "required", "fee", "promised_days", "statutory_days", "form", "documents", "steps")
_OF_ITEM: Final = ("code", "version", "example", "layout", "generated", "withdrawn", "service", "department_name")
_OF_QUESTION: Final = ("type", "format", "items", "enum", "uniqueItems", "x-kind", "x-title", "x-labels", "x-required")
_OF_CONDITION: Final = (
    "x-show-if",
    "x-show-within",
    "only_if",
    "only_within",
    "x-show-any",
    "only_any",
    "required_then",
)
"""The keys that an outline leaves out, because they are derived or it words them otherwise."""
_MINOR: Final = ("pattern", "minLength", "maxLength", "readOnly", "section", "x-document", "electronic", "next")
"""These keys are named when they change, but would bury the rest of a new entry."""
_SUMMARY: Final = (
    "name",
    "kind",
    "fee",
    "promised_days",
    "statutory_days",
    "audience",
    "region",
    "automatic",
    "external",
)
"""What a reviewer sees first of a new service."""
_SECTIONS: Final = {"form": "questions", "documents": "documents", "steps": "procedure", "result": "procedure"}
"""The section of a new service's review for a key of the outline. All others are in "service"."""
_FAMILIES: Final = {
    **{key: key for key in ("kind", "audience", "level", "assurance", "department", "region")},
    "channels": "channel",
    "handling": "handling",
    "retention": "retention",
    "collection": "item-collection",
    "concerns": "item-concerns",
    "once_per": "once-per",
    "relations": "item-relation",
    "effect": "result-effect",
    "holder": "document-holder",
    "verified_identity": "verified-identity",
    "themes": "theme",
    "role": "step-role",
    "scope": "scope-of",
    "actions": "action",
    "authority": "department",
    "delegates": "department",
    "regions": "region",
}
"""The keys whose values have translations elsewhere."""


@dataclass(frozen=True, slots=True)
class Change:
    """`before` is empty for something new, and `after` for something that is gone."""

    label: str
    before: str
    after: str
    is_translation: bool = False
    section: str = "service"


class _Entries(dict[str, Any]):
    """Things that have a `name` and an order, by their codes."""


def list_changes(before: Description, after: Description, names: Description, translate: Catalogue) -> list[Change]:
    """`names` has the names of the items and of the kinds of documents that the descriptions refer to."""
    known = dict(names)
    for each in (before, after):
        known |= {entry["code"]: entry["name"] for key in ("steps", "documents") for entry in each.get(key, ())}
        schemas = (each.get("result", {}).get("granted", {}), *(step.get("form", {}) for step in each.get("steps", ())))
        for question in (one for schema in (*schemas, each.get("form", {})) for one in questions_of(schema).values()):
            known[question.name] = question.title
            for name, column in question.columns.items():
                known = {name: column.title, f"{question.name}.{name}": column.title} | known
    words = _Words(translate, known)
    old = words.outline(before)
    new = words.outline(after)
    changes: list[Change] = []
    for key in _in_order(old | new):
        found = words.compare({key: old.get(key)}, {key: new.get(key)}, (), "")
        changes.extend(replace(change, section=_find_section(key)) for change in found)
    return changes


def _find_section(key: str) -> str:
    if key in _SUMMARY:
        return "summary"
    return _SECTIONS.get(key, "service")


def list_new_data(before: Description, after: Description) -> list[tuple[Mapping[str, str], bool]]:
    """Return the name of each question and document that is new or newly required, and whether it identifies a
    person. Any answer may be personal, so none is left out."""
    old = {key: is_required for key, _, is_required in _asked(before)}
    marked = {
        f"{question.name}.{asked.name}"
        for question in Form.of(after).questions.values()
        for asked in question.columns.values() or [question]
        if asked.schema.get("x-identifies")
    }
    return [
        (name, get_kind(key[1]).is_personal or key[0] in marked)
        for key, name, is_required in _asked(after)
        if key not in old or is_required > old[key]
    ]


def list_dropped_checks(before: Description, after: Description) -> list[Mapping[str, str]]:
    """Return the names of the ID numbers and identity documents that are no longer demanded as they were."""

    def checks(item: Description) -> dict[str, Mapping[str, str]]:
        form = Form.of(item)
        numbers = (each for each in form.questions.values() if each.kind == "id-number" and each.is_required)
        found = {f"{each.name} {each.schema.get('x-known')} {each.asked_if}": each.title for each in numbers}
        return found | {
            f"{each.code} {each.asked_if} {each.described.get('may_be_declared', False)}": each.described["name"]
            for each in form.documents
            if each.is_required and "resident-identity-card" in each.described["proofs"]
        }

    kept = checks(after)
    return [name for key, name in checks(before).items() if key not in kept]


def _asked(item: Description) -> Iterator[tuple[tuple[str, str], Mapping[str, str], bool]]:
    form = Form.of(item)
    for question in form.questions.values():
        for each in question.columns.values() or [question]:
            if not each.computed:
                is_required = each.is_required or bool(each.requirements)
                # the same answer in another notation is no new data
                kind = {"number": "decimal", "amount": "decimal", "choices": "choice"}.get(each.kind, each.kind)
                yield (f"{question.name}.{each.name}", kind), each.title, is_required
    for document in form.documents:
        yield (document.code, "document"), document.described["name"], document.is_required


@dataclass(frozen=True, slots=True)
class _Words:
    translate: Catalogue
    names: Description

    def outline(self, item: Description) -> dict[str, Any]:
        if not item:
            return {"result": {}}
        form = Form.of(item)
        outline: dict[str, Any] = {
            "assurance": 1,
            "agents": True,
            "verified_identity": "city",
            "rules": _other_rules(item.get("form", {})),
        }
        outline |= _without(item, *_OF_ITEM)
        if "automatic" in item:
            # an empty mapping switches it on, too, and would show as no change
            outline["automatic"] = {"assurance": IN_PERSON} | item["automatic"]
        outline["form"] = self._questions(form.questions, form)
        for section in item.get("layout", ()):
            for name in section["fields"]:
                outline["form"][name]["section"] = section["title"]
        outline["documents"] = _Entries({each.code: self._document(each, form) for each in form.documents})
        if "form" not in item:
            _name_situations(outline["documents"], item)
        outline["steps"] = _Entries({each["code"]: self._step(each, form) for each in item.get("steps", ())})
        outline["result"] = self._with_form(item.get("result", {}), "granted") | {"code": _certificate_of(item)}
        outline["result"]["shape"] = outline["result"].pop("form", None)
        effects = outline["result"].get("situation_effects", {})
        exceptions = (entry for entry in item.get("situations", ()) if entry["code"] in effects)
        outline["result"]["situation_effects"] = _Entries(
            {entry["code"]: {"name": entry["name"], "effect": effects[entry["code"]]} for entry in exceptions}
        )
        papers = item.get("papers", {})
        outline["papers"] = _Entries({code: each for code, each in papers.items() if len(each) > 1})
        # a part's own codes mean nothing here: the review has a table of its questions and documents
        parts = [
            _without(each, "documents") | {"fields": [joint for _, joint in sorted(each["fields"].items())]}
            for each in item.get("parts", ())
        ]
        outline["parts"] = _Entries({each["item"]: {"name": each["item"]} | _without(each, "item") for each in parts})
        answers = [{"name": each["question"], "answer": each["answer"]} for each in item.get("questions", ())]
        outline["questions"] = _Entries({each["name"].get(DEFAULT): each for each in answers})
        if fee := item.get("fee"):
            plain = (f"{float(fee['amount']):.12g}元",) if float(fee["amount"]) else ("不收费", "免费")
            is_stated = fee["text"].get(DEFAULT) in plain
            amount = "" if is_stated else f" (¥{fee['amount']})"
            outline |= {"fee": {tag: text + amount for tag, text in fee["text"].items()}, "per": fee.get("per")}
        return outline

    def _step(self, step: Description, form: Form) -> dict[str, Any]:
        record = Form(questions_of(step.get("form", {})))
        return self._with_form(_without(step, *_OF_CONDITION), "form") | {
            "if": self._condition(Condition.of_entry(step), form),
            "not_passed": self._condition(Condition.of_entry(step.get("not_passed", {})), record),
        }

    def _with_form(self, part: Description, key: str) -> dict[str, Any]:
        questions = questions_of(part.get(key, {}))
        return _without(part, "code", key) | {"granted": self._questions(questions, Form(questions))}

    def _questions(self, questions: Mapping[str, Question], form: Form) -> _Entries:
        entries = _Entries()
        for name, each in questions.items():
            entries[name] = _without(
                each.schema, *_OF_QUESTION, *_OF_CONDITION, "x-reworded", "maxLength" if each.choices else ""
            ) | {
                "name": each.title,
                "default": _label(each, each.schema.get("default")),
                # "month" is the word for a monthly fee
                "kind": self.translate.word("item-value", "year-month" if each.kind == "month" else each.kind),
                "required": each.is_required or bool(each.asked_if and each.requirements),
                "if": self._condition(each.asked_if, form),
                "needed-if": self._condition(each.needed_if, form),
                "choices": _Entries(
                    {str(value): {"name": _label(each, value)} for value in each.choices if each.kind != "yes-no"}
                ),
                "columns": self._questions(each.columns, Form({**form.questions, **each.columns})),
            }
        return entries

    def _document(self, document: Document, form: Form) -> dict[str, Any]:
        if group := form.questions.get(document.for_each or ""):
            form = Form({**form.questions, **group.columns})
        own: dict[str, Any] = {"required": document.is_required, "if": self._condition(document.asked_if, form)}
        # the compiler derives these kinds from the document's name
        proofs = [each for each in document.described["proofs"] if not each.startswith("paper-")]
        if document.is_filled_online:
            titles = [form.questions[name].title for name in document.questions if name in form.questions]
            own |= {"statement": document.statement, "form_questions": titles}
            own["form_layout"] = (document.layout or "")[:8]
        return _without(document.described, "code", "questions", "layout", *_OF_CONDITION) | own | {"proofs": proofs}

    def _condition(self, condition: Condition, form: Form) -> dict[str, Any]:
        chosen = condition.one_of.items()
        groups = {"any-of": [self._condition(group, form) for group in condition.any_of]} if condition.any_of else {}
        return {
            **condition.within,
            **groups,
            **{key: [_label(form.question(key), each) for each in of] for key, of in chosen},
        }

    def compare(self, old: Any, new: Any, labels: tuple[str, ...], key: str) -> Iterator[Change]:
        label = " › ".join(labels)
        if isinstance(old, _Entries) or isinstance(new, _Entries):
            yield from self._compare_entries(old or {}, new or {}, labels)
        elif _is_text(old) and _is_text(new):
            yield from self._compare_texts(old, new, label)
        elif isinstance(old, dict) and isinstance(new, dict):
            for inner in _in_order(old | new):
                yield from self.compare(old.get(inner), new.get(inner), (*labels, self._key(inner)), inner)
        elif key == "conditions" and isinstance(old, list) and isinstance(new, list) and len(old) == len(new):
            for pair in zip(old, new, strict=True):
                yield from self.compare(*pair, labels, "")
        elif old != new and (self.text(old, key) or self.text(new, key)):
            yield Change(label, self.text(old, key), self.text(new, key))

    def _compare_texts(self, old: Description, new: Description, label: str) -> Iterator[Change]:
        for tag, language in LANGUAGES.items():
            texts = [self.text(each.get(tag), "") for each in (old, new)]
            if texts[0] != texts[1] and tag == DEFAULT:
                yield Change(label, texts[0], texts[1])
            elif texts[0] != texts[1] and new.get(tag) != new.get(DEFAULT):
                yield Change(f"{label} ({language})", texts[0], texts[1], is_translation=True)

    def _compare_entries(self, old: Description, new: Description, labels: tuple[str, ...]) -> Iterator[Change]:
        for code, entry in {**old, **new}.items():
            name = self.text(entry["name"], "")
            if code in old and code in new:
                yield from self.compare(old[code], entry, (*labels, name), "")
            else:
                yield Change(" › ".join(labels), name if code in old else "", "" if code in old else self._entry(entry))
        orders = [[new[code]["name"] for code in each if code in old and code in new] for each in (old, new)]
        yield from self.compare(orders[0], orders[1], (*labels, self._key("order")), "")

    def _entry(self, entry: Description) -> str:
        name, details = self.text(entry["name"], ""), self.text(_without(entry, "name", *_MINOR), "")
        return self.translate("review.entry", name=name, details=details) if details else name

    def _key(self, key: str) -> str:
        if key in self.names and f"item-key.{key}" not in self.translate:
            return self.translate.pick(self.names[key])
        return self.translate.word("item-key", key)

    def text(self, value: Any, key: str) -> str:
        comma, semicolon, colon = (", ", "; ", ": ") if self.translate.language == "en" else ("、", "；", "：")
        match value:
            case None:
                return ""
            case _Entries():
                return comma.join(map(self._entry, value.values()))
            case list():
                return comma.join(self.text(each, key) for each in value)
            case dict() if _is_text(value):
                return self.text(value.get(DEFAULT), "")
            case dict():
                texts = ((self._key(inner), self.text(value[inner], inner)) for inner in _in_order(value))
                return semicolon.join(f"{label}{colon}{text}" for label, text in texts if text)
            case _ if value in self.names and key not in _FAMILIES:
                return self.translate.pick(self.names[value])
            case _ if key == "x-known" and f"editor.known-{value}" in self.translate:
                return self.translate(f"editor.known-{value}")
        return self.translate.word(_FAMILIES.get(key, "item-value"), value)


def _other_rules(schema: Description) -> list[Any]:
    """Return the rules of a form that do more than require a question, which is worded at that question."""
    own = _without(schema, "$schema", "type", "properties", "required", "additionalProperties", "allOf", "x-order")
    plain = {"if", "then"}
    return [
        each
        for each in (own, *schema.get("allOf", ()))
        if each and not (isinstance(each, dict) and each.keys() == plain and _only_requires(each["then"]))
    ]


def _only_requires(schema: Any) -> bool:
    return isinstance(schema, dict) and schema.keys() == {"required"}


def _certificate_of(item: Description) -> str | None:
    return item["result"]["code"] if item.get("result", {}).get("electronic") else None


def _name_situations(documents: _Entries, guide: Description) -> None:
    """A guide that is not open has no form, and so no question that labels them."""
    names = {situation["code"]: situation["name"] for situation in guide.get("situations", ())}
    for document in documents.values():
        if codes := document["if"].pop(SITUATION, None):
            document["if"]["situations"] = [names.get(code, code) for code in codes]


def _label(question: Question | None, value: Any) -> Any:
    return question.schema.get("x-labels", {}).get(str(value), value) if question else value


def _is_text(value: Any) -> bool:
    return isinstance(value, dict) and DEFAULT in value


def _in_order(part: Description) -> list[str]:
    return [*(key for key in _FIRST if key in part), *sorted(part.keys() - _FIRST)]


def _without(part: Description, *keys: str) -> dict[str, Any]:
    return {key: value for key, value in part.items() if key not in keys}
