"""Completes the source of a joint item with what its parts ask.

The proposal is stored in the source, under `proposed`. So the source compiles without the catalogue, and what was
reviewed is what is published. A part's `fields` say which joint question answers what, and survive a new proposal.
"""

from __future__ import annotations

import hashlib
import re
from collections.abc import Collection, Iterator, Mapping
from dataclasses import dataclass, field
from typing import Any, Final

from onehall.contracts.questions import Condition, Form, Question
from onehall.contracts.questions.conditional_documents import INDEPENDENT
from services.cases.catalogue.errors import ItemError
from services.cases.catalogue.joint_form import documents, matching, merging
from services.cases.catalogue.joint_form.renaming import (
    COMPARISONS,
    PARTNERS,
    names_in,
    renamed_field,
    renamed_rule,
)
from services.cases.catalogue.question_meaning import has_new_meaning
from services.cases.catalogue.result_fields import list_decisive
from services.cases.catalogue.source.compiler import Description, Source, compile_item, split_by_region
from services.cases.catalogue.source.translations import in_all_languages, with_note
from services.cases.catalogue.validation.error_messages import item_error
from services.cases.rules import online_forms

Items = Mapping[str, Description]
Changed = Collection[tuple[str, str]]
"""The questions that have a new meaning, each as the code of its part and its name there."""

_CHOICE: Final = {"zh-Hans": "您还要办哪些", "en": "What else you apply for"}
_CHOICE_NAME: Final = re.compile("with_[0-9a-f]{6}")
_AS_WELL: Final = {"zh-Hans": "同时办理：{}", "zh-Hant": "同時辦理：{}", "en": "Apply for this as well: {}"}


def complete(source: Source, items: Items, changed: Changed = (), withheld: Collection[str] = ()) -> Source:
    """Return a well-formed source with the proposal for each of its regions. `items` has the parts by their codes.

    The bundle does not gain the parts' questions with the `withheld` names, but keeps those that it has.
    """
    completed = {key: value for key, value in source.items() if key != "proposed"}
    for code, own in split_by_region(source).items():
        if "parts" not in own:
            continue
        region = str(own["region"])
        written = compile_item(completed, code, online=True) if "asks" in own or "form" in own else {}
        before = source.get("proposed", {}).get(region, {})
        parts, proposed = _Proposal(written, own["parts"], items, before, changed, withheld).make()
        if "audience" not in own and (audience := _derive_audience(parts, items)) != "individual":
            proposed["audience"] = audience
        if "parts" in (overrides := source.get("regions", {}).get(region) or {}):
            completed["regions"] = completed["regions"] | {region: overrides | {"parts": parts}}
        else:
            completed["parts"] = parts
        if proposed:
            completed["proposed"] = completed.get("proposed", {}) | {region: proposed}
    return completed


def _derive_audience(parts: list[dict[str, Any]], items: Items) -> str:
    """A company may file a bundle if it may file each of its parts."""
    audiences = {items.get(part["item"], {}).get("audience", "individual") for part in parts}
    if not audiences or "individual" in audiences:
        return "individual"
    return "any" if "any" in audiences else "organisation"


def errors_of_choices(source: Source, completed: Source) -> Iterator[ItemError]:
    """Yield an error for each entry of `fields` that the proposal could not follow. In the editor such an entry is left
    from an earlier version of the part, but in a new file it is a mistake."""
    for code, own in () if "proposed" in source else split_by_region(source).items():
        for index, part in enumerate(own.get("parts", ())):
            followed = split_by_region(completed)[code]["parts"][index].get("fields", {})
            for name, joint in part.get("fields", {}).items():
                path = f"$.parts[{index}].fields.{name}"
                if name not in followed:
                    yield item_error(code, path, "part-field-unknown", part=part["item"], field=name)
                elif followed[name] != joint:
                    yield item_error(
                        code, path, "part-field-looser", part=part["item"], field=joint, other=name, rule="kind"
                    )


def own_name(item: str, name: str) -> str:
    """Return a name in the joint form that belongs to this question of this part alone."""
    return f"{name[:33]}_{hashlib.sha256(f'{item} {name}'.encode()).hexdigest()[:6]}"


@dataclass
class _Part:
    entry: dict[str, Any]
    item: Description
    questions: Mapping[str, Question]
    names: dict[str, str] = field(default_factory=dict)
    """The joint question that answers each of the part's questions."""

    def rename(self, name: str) -> str:
        return self.names.get(name, name)

    def asked_if(self, name: str) -> Condition:
        """The whole chain of conditions, because another part may show a question that this one hides."""
        own, found = self.questions[name].asked_if, Condition(self.entry.get("only_if", {}))
        for other in (*own.one_of, *own.within):
            found = merging.both(found, self.asked_if(other))
        absent = self.questions.keys() - self.names.keys()
        left = own.decide(self.entry.get("fixed", {}), absent)
        if left is None:
            left = own.without(absent)
        return merging.both(found, left.rename(self.rename))

    def is_open(self, name: str) -> bool:
        """Whether the fixed answers leave this question to be asked."""
        fixed, own = self.entry.get("fixed", {}), self.questions[name].asked_if
        closed = [other for other in own.names if not self.is_open(other)]
        return name not in fixed and own.decide(fixed, closed) is not None

    def use_of(self, name: str) -> merging.Use:
        question, absent = self.questions[name], self.questions.keys() - self.names.keys()
        schema = {k: v for k, v in question.schema.items() if k not in COMPARISONS or absent.isdisjoint(v)}
        return merging.Use(renamed_field(schema, self.rename), self.asked_if(name), is_required(question))


def is_required(question: Question) -> bool:
    """Return whether it needs an answer whenever it is shown."""
    return question.is_required or any(e.condition == question.asked_if for e in question.requirements if not e.is_else)


class _Proposal:
    def __init__(
        self,
        written: Description,
        entries: list[dict[str, Any]],
        items: Items,
        before: Mapping[str, Any],
        changed: Changed,
        withheld: Collection[str],
    ) -> None:
        self._withheld = set(withheld)
        self._changed = changed
        self._before = before
        # begun forms have answers under these names
        self._reserved = set(before.get("properties", ()))
        self._written, self._own = written, Form.of(written).questions
        self._entries = [dict(each) for each in entries]
        self._parts = [
            _Part(each, item, Form.of(item).questions)
            for each in self._entries
            if "form" in (item := items.get(each["item"], {})) and "parts" not in item
        ]
        self._users: dict[str, list[tuple[_Part, str]]] = {}
        self._fields: dict[str, Any] = {}
        self._required: list[str] = []
        self._rules: list[dict[str, Any]] = []
        self._layout: list[dict[str, Any]] = []
        self._example: dict[str, Any] = {}

    def make(self) -> tuple[list[dict[str, Any]], dict[str, Any]]:
        self._add_choice_of_parts()
        for part in self._parts:
            self._match(part)
            part.entry["fields"] = {name: part.names[name] for name in part.questions if name in part.names}
        for part in self._parts:
            for name, joint in part.entry["fields"].items():
                if self._users[joint][0] == (part, name):
                    self._add_question(joint)
            self._rules += [each for each in self._rules_of(part) if each not in self._rules]
        codes = documents.joint_codes(
            ((part.entry, part.item) for part in self._parts), self._before.get("documents", {})
        )
        proposed = {
            "properties": {name: each for name, each in self._fields.items() if each},
            "required": self._required,
            "allOf": self._rules,
            "layout": self._layout,
            "example": self._example,
            "persons": {} if self._own else self._persons(),
            "documents": codes if any(codes.values()) or not self._own else {},
        }
        return self._entries, {key: value for key, value in proposed.items() if value}

    def _add_choice_of_parts(self) -> None:
        """Ask about each optional part. One that waits for an optional part is filed only together with it."""
        gates: dict[str, dict[str, Any]] = {}
        for part in self._in_order_of_needs():
            gate = {
                name: test for name, test in part.entry.pop("only_if", {}).items() if not _CHOICE_NAME.fullmatch(name)
            }
            for need in part.entry.get("needs", ()):
                gate = gates.get(need, {}) | gate
            if part.entry.get("optional"):
                name = own_name(part.item["code"], "with")
                title = {tag: text.format(part.item["name"][tag]) for tag, text in _AS_WELL.items()}
                self._fields[name] = {"x-title": title, "type": "boolean"} | ({"x-show-if": gate} if gate else {})
                self._example[name] = True
                self._require(name, Condition(gate))
                self._place(name, in_all_languages(_CHOICE))
                gate = gate | {name: [True]}
            if gate:
                gates[part.item["code"]] = part.entry["only_if"] = gate

    def _in_order_of_needs(self) -> Iterator[_Part]:
        """The check across items reports parts that wait for each other."""
        left = list(self._parts)
        while left:
            codes = {each.entry["item"] for each in left}
            yield left.pop(
                next((at for at, each in enumerate(left) if codes.isdisjoint(each.entry.get("needs", ()))), 0)
            )

    def _match(self, part: _Part) -> None:
        included = self._included_names(part)
        partners = {part.questions[name].schema.get(key) for name in included for key in PARTNERS}
        # formulas can be compared only when their operands have their joint names
        for name in sorted(included, key=lambda each: (each in partners, bool(part.questions[each].computed))):
            if name in part.names:
                continue
            joint = self._joint_name(part, name)
            shared = self._schema_of(joint)
            self._assign(part, name, joint)
            for key in PARTNERS:
                if (partner := part.questions[name].schema.get(key)) in included and partner not in part.names:
                    self._assign(part, partner, shared.get(key) or self._free_name(part, partner))

    def _included_names(self, part: _Part) -> list[str]:
        """A form that somebody wrote may leave out optional questions, so it only gains what is required."""
        names = [name for name in part.questions if part.is_open(name)]
        included = set(part.entry.get("fields", ()))
        # in a bundle, the office's form stays an upload
        form = Form.of(part.item)
        uploaded = online_forms.list_questions(form) - online_forms.list_added(form) - list_decisive(part.item)
        new = set(names) - included - uploaded - self._withheld
        if not self._own.keys().isdisjoint(part.entry.get("fields", {}).values()):
            new = {name for name in new if is_required(part.questions[name])}
        while new:
            included |= new
            new = {
                other for name in new for other in names_in(part.questions[name].schema) if other in names
            } - included
        return [name for name in names if name in included]

    def _joint_name(self, part: _Part, name: str) -> str:
        schema = renamed_field(part.questions[name].schema, part.rename)
        if (chosen := part.entry.get("fields", {}).get(name)) is not None:
            fits = (
                chosen in self._own or chosen not in self._users or matching.can_share(self._schema_of(chosen), schema)
            )
            return str(chosen) if fits and not self._has_diverged(part, name, chosen) else self._free_name(part, name)
        facts = matching.facts_of(part.item, name)
        for joint, item, other in self._candidates(part):
            known = self._schema_of(joint) or item["form"]["properties"][other]
            if facts & matching.facts_of(item, other) and matching.can_share(known, schema):
                return joint
        return self._free_name(part, name)

    def _has_diverged(self, part: _Part, name: str, joint: str) -> bool:
        """Return whether a shared question no longer serves this part, because one of the parts has changed its own."""
        question = part.questions[name]
        is_changed = (part.item["code"], name) in self._changed
        if joint in self._own:
            users = [
                (entry["item"], own)
                for entry in self._entries
                for own, to in entry.get("fields", {}).items()
                if to == joint
            ]
            is_needed_as_it_is = any(user not in self._changed for user in users)
            return is_changed and is_needed_as_it_is and has_new_meaning(self._own[joint], question)
        if joint not in self._users:
            return False
        first, first_name = self._users[joint][0]
        if (first.item["code"], first_name) in self._changed and not is_changed:
            return True
        return is_changed and has_new_meaning(first.questions[first_name], question)

    def _candidates(self, part: _Part) -> Iterator[tuple[str, Description, str]]:
        """Yield the joint questions that answer nothing of this part yet, each with a question that it stands for."""
        taken = {*part.names.values(), *part.entry.get("fields", {}).values()}
        yield from ((name, self._written, name) for name in self._own if name not in taken)
        for other in self._parts:
            for name, joint in other.entry.get("fields", {}).items():
                if joint not in taken and name in other.questions and (joint in self._users or joint in self._reserved):
                    yield joint, other.item, name

    def _free_name(self, part: _Part, name: str) -> str:
        chosen = part.entry.get("fields", {}).get(name)
        taken = {*self._own, *self._users, *(self._reserved - {chosen})}
        free: str = chosen or name
        while free in taken:
            free = own_name(part.item["code"], free)
        return free

    def _assign(self, part: _Part, name: str, joint: str) -> None:
        part.names[name] = joint
        self._users.setdefault(joint, []).append((part, name))

    def _schema_of(self, joint: str) -> Mapping[str, Any]:
        if joint in self._own:
            return self._own[joint].schema
        users = self._users.get(joint, ())
        return next((renamed_field(part.questions[name].schema, part.rename) for part, name in users), {})

    def _add_question(self, joint: str) -> None:
        users = self._users[joint]
        uses = [part.use_of(name) for part, name in users]
        if own := self._own.get(joint):
            self._fields[joint] = merging.stricter_limits(own.schema, uses)
        else:
            part, name = users[0]
            merged = merging.merged_field(uses)
            earlier = (self._schema_of(each) for each in (*self._own, *self._fields) if each not in part.names.values())
            title = merged["x-title"]["zh-Hans"]
            is_repeated = any(each.get("x-title", {}).get("zh-Hans") == title for each in earlier)
            if is_repeated or merged.get(INDEPENDENT):
                merged["x-title"] = with_note(merged["x-title"], part.item["name"])
            self._fields[joint] = merged
            self._place(joint, next(each["title"] for each in part.item["layout"] if name in each["fields"]))
        needed = [] if own and is_required(own) else [each.asked_if for each in uses if each.is_required]
        for condition in needed if all(needed) else [Condition()]:
            self._require(joint, condition)
        if (needed or not own) and joint not in self._written.get("example", {}):
            self._example |= merging.example_of(joint, self._fields[joint], [(p.item, name) for p, name in users])

    def _require(self, name: str, condition: Condition) -> None:
        rule = {"if": merging.as_schema(condition, self._fields), "then": {"required": [name]}}
        if not condition:
            self._required.append(name)
        elif not (condition.within or condition.any_of):
            self._rules += [] if rule in self._rules else [rule]
        elif condition == Condition.of_field(self._fields[name]):
            # JSON Schema cannot compare amounts. If others ask it, too, the part's own form demands it at the filing
            self._fields[name]["x-required"] = True

    def _place(self, name: str, title: dict[str, str]) -> None:
        """Add a question to the section of this title, unless it would come before a question that it reads."""
        read = names_in(self._fields[name])
        for section in reversed(self._layout):
            if section["title"]["zh-Hans"] == title["zh-Hans"]:
                section["fields"].append(name)
                return
            if not read.isdisjoint(section["fields"]):
                break
        self._layout.append({"title": title, "fields": [name]})

    def _rules_of(self, part: _Part) -> Iterator[dict[str, Any]]:
        """Yield the part's rules across questions, so that people learn of an error before they submit."""
        form, gate = part.item["form"], Condition(part.entry.get("only_if", {}))
        for rule in ({key: form[key] for key in ("if", "then", "else") if key in form}, *form.get("allOf", ())):
            names = names_in(rule, renamed_rule)
            if not names <= part.names.keys() or all(part.names[each] in self._own for each in names):
                continue
            only_requires = rule.keys() == {"if", "then"} and rule["then"].keys() == {"required"}
            if not (only_requires and all(is_required(part.questions[each]) for each in rule["then"]["required"])):
                renamed = renamed_rule(rule, part.rename)
                yield {"if": merging.as_schema(gate, self._fields), "then": renamed} if gate else renamed

    def _persons(self) -> dict[str, Any]:
        persons: dict[str, Any] = {}
        for part in self._parts:
            for role, facts in part.item.get("persons", {}).items():
                traits = {key: facts[key] for key in ("is", "older_than") if key in facts}
                asked = {
                    key: part.names[name] for key, name in facts.items() if key not in traits and name in part.names
                }
                # one person may have a different role in each part
                if asked and all(asked.items().isdisjoint(each.items()) for each in persons.values()):
                    persons.setdefault(role, asked | traits)
        return {
            role: {key: value for key, value in facts.items() if key != "older_than" or value in persons}
            for role, facts in persons.items()
        }
