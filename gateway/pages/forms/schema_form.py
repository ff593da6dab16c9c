"""The form of a service item on a page: built from its JSON Schema and layout, parsed when it is posted, and shown
again with its validation errors.

The schema has the texts in three languages, in keywords of our own: `x-title`, `x-hint` and `x-labels`. `layout` is a
list of sections, `{"title", "fields"}`. Only `cases` decides whether a form is valid.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from itertools import groupby, takewhile
from typing import Any

from chassis.domain import for_whom as for_whom_fields
from chassis.domain.question_kinds import REPLACED_BY
from chassis.domain.responses.drafts import DraftConflict, Hindrance
from gateway.i18n import Catalogue
from gateway.pages.forms.field_names import posted_answers
from gateway.pages.forms.fields import Field, Section, build_field, posted_values, value_of
from gateway.pages.forms.formulas import formulas_of
from gateway.pages.forms.plausibility import SEEN_WARNINGS, warnings_in
from gateway.web.masking import mask, mask_name
from gateway.web.problems import describe_error
from onehall.contracts.errors import Fault
from onehall.contracts.questions import Form, flatten
from onehall.contracts.questions.form import FiledApplication

ASKED = "_asked"
"""The name of hidden fields that list which conditional questions the page has shown. No field of an item's form can
have this name."""

TITLES = "x-titles"
"""The keyword of a question or section with other titles, by the choice of "for whom?"."""
NOTES = "x-notes"
"""The keyword of that question itself with a note for some choices."""

MAX_ON_ONE_PAGE = 10
"""The maximum number of questions of a form that are all on one page. A longer form has a page for each group of
questions. What the account usually knows does not count (`x-known`), because nobody has to type it."""


def is_short(item: Mapping[str, Any]) -> bool:
    questions = for_whom_fields.without_fields(item["form"]["properties"]).values()
    return sum(not question.get("x-known") for question in questions) <= MAX_ON_ONE_PAGE


@dataclass(frozen=True, slots=True)
class FilledForm:
    """A form of a service item with its answers, ready for a page. `content` has the answers in the types that the
    services take. `other_faults` are errors that do not belong to a field of the page."""

    sections: tuple[Section, ...]
    content: dict[str, Any]
    translate: Catalogue
    other_faults: tuple[str, ...] = ()
    row_changes: str = ""
    """What a correction has changed in rows so far (`gateway.pages.forms.full_form_parser`)."""
    definition: Form | None = None
    """The item's form that `filled` has read, so that a page need not read it again."""

    @classmethod
    def empty(cls, item: dict[str, Any], translate: Catalogue) -> FilledForm:
        return cls.filled(item, {}, translate).without_gaps()

    @classmethod
    def filled(
        cls,
        item: dict[str, Any],
        content: dict[str, Any],
        translate: Catalogue,
        application: FiledApplication | None = None,
    ) -> FilledForm:
        stored = replace(Form.of(item), application=application)
        titles = {row.key: row.title for group in stored.groups for row in stored.rows(group.name, content)}
        item, flat = flatten(item, content)
        form, fields = Form.of(item) if stored.groups else stored, {}
        formulas = formulas_of(form, flat)
        # a posted form has no computed values, but they can be implausible, too
        computed = {}
        chosen = str(content.get(for_whom_fields.CHOICE))
        for each in form.walk(flat):
            if each.question.computed:
                computed[each.key] = each.value
            needed_if = {name: posted_values([*values]) for name, values in each.question.needed_if.one_of.items()}
            field = build_field(
                item,
                each.key,
                each.value,
                translate,
                is_asked=each.is_asked,
                is_required=each.is_required,
                needed_if=needed_if,
            )
            if (title := titles.get(each.key.rpartition("-")[0])) or each.key in formulas:
                field = replace(field, row_title=translate.pick(title), formula=formulas.get(each.key))
            if each.needs_entry:
                reason = translate("answer.enter-unknown")
                field = replace(
                    field,
                    control="text",
                    formula=None,
                    hint=f"{reason} {field.hint}".strip(),
                )
            if labels := _list_texts(field.schema.get(TITLES), field.label, translate):
                field = replace(field, label=labels.get(chosen, field.label), titles=labels)
            if notes := _list_texts(field.schema.get(NOTES), "", translate):
                field = replace(field, notes=notes)
            fields[each.key] = field
        sections = []
        for part in item["layout"]:
            heading = translate.pick(part.get("title"))
            headings = _list_texts(part.get(TITLES), heading, translate)
            shown = [fields[name] for name in part["fields"] if name in flat or REPLACED_BY not in fields[name].schema]
            sections.append(Section(headings.get(chosen, heading), tuple(shown), headings))
        filled = cls(tuple(sections), content, translate, definition=stored)
        return filled._with_warnings(warnings_in(item, flat | computed, translate))

    @classmethod
    def posted(cls, item: dict[str, Any], posted: Any, translate: Catalogue, *, is_whole: bool = True) -> FilledForm:
        """Return the form with the answers that were posted. `posted` has them as strings, and may have several for a
        name.

        A question can be hidden by the answer to another one. Its own answer is then left out. If only a part of the
        form was posted (`is_whole` is false), nobody can tell which questions are hidden, so all answers stay.
        """
        form = Form.of(item)
        typed = [each for each in form.questions.values() if each.kind != "rows" and not each.computed]
        answers = posted_answers(posted)
        read = {each.name: value_of(each.schema, answers.getlist(each.name)) for each in typed}
        content = {name: value for name, value in read.items() if value is not None}
        shown = form.asked(content) if is_whole else content
        return cls.filled(item, {name: value for name, value in content.items() if name in shown}, translate)

    def page_of(self, numbers: Collection[int]) -> FilledForm:
        """Return a form with only some of the sections. `numbers` begin with 1.

        A question may depend on an answer that is on another page. This page cannot change that answer, so the question
        is either always shown here or left out.
        """
        parts = [part for number, part in enumerate(self.sections, 1) if number in numbers]
        here = {field.name for part in parts for field in part.fields}
        other_pages = {field.name: field for field in self._fields() if field.name not in here}
        sections = [
            replace(part, fields=tuple(on for field in part.fields if (on := _on_page(field, other_pages))))
            for part in parts
        ]
        return replace(self, sections=tuple(part for part in sections if part.fields), other_faults=())

    def newly_asked(self, posted: Any) -> FilledForm | None:
        """Return the form if the posted answers make more questions necessary, which the page did not have yet. These
        are marked as new. Otherwise return `None`. Scripts show such questions at once, so this is for pages without
        them."""
        before = {*posted.getlist(ASKED), *self.content}
        new = {each.name for each in self._fields() if each.depends_on and each.is_asked and not each.formula} - before
        # beside their list, cells have no fields
        new = {name for name in new if "-" not in name} if self.has_rows else new
        if not new:
            return None
        return self._with_each(lambda field: replace(field, is_new=field.name in new))

    def _fields(self) -> Iterator[Field]:
        for section in self.sections:
            yield from section.fields

    @property
    def has_rows(self) -> bool:
        return any(each.control == "rows" for each in self._fields())

    @property
    def new_fields(self) -> list[Field]:
        return [each for each in self._fields() if each.is_new]

    def _with_warnings(self, warnings: Mapping[str, tuple[str, str]]) -> FilledForm:
        if not warnings:
            return self
        none = ("", "")
        return self._with_each(
            lambda field: replace(
                field, doubt=warnings.get(field.name, none)[0], doubt_mark=warnings.get(field.name, none)[1]
            )
        )

    def with_more_warnings(self, warnings: Mapping[str, tuple[str, str]]) -> FilledForm:
        """Return the form with more plausibility warnings, which the answers alone do not show, in the form of
        `warnings_in`."""

        def with_warning(field: Field) -> Field:
            if field.name not in warnings:
                return field
            warning, mark = warnings[field.name]
            return replace(field, doubt=f"{warning} {field.doubt}".strip(), doubt_mark=f"{mark}{field.doubt_mark}")

        return self._with_each(with_warning) if warnings else self

    def with_unseen_warnings(self, posted: Any) -> FilledForm:
        """Return the form with a warning, shown as an error, at each implausible answer that the posted page had not
        warned of yet. Whoever posts the page again confirms these answers."""
        seen = {mark for marks in posted.getlist(SEEN_WARNINGS) for mark in marks.split()}
        return self._with_each(
            lambda field: (
                replace(field, fault=field.doubt)
                if field.doubt and field.is_asked and not field.fault and field.doubt_mark not in seen
                else field
            )
        )

    def with_errors(self, errors: list[Fault], documents: Mapping[str, str] | None = None) -> FilledForm:
        """Return the form with a message for each error, which the page shows at its field. `documents` has the names
        of documents, by their codes, for errors about missing ones."""
        at_fields = {_field_of(field_error, self.content): field_error for field_error in reversed(errors)}
        names = {field.name for section in self.sections for field in section.fields}
        others = tuple(
            self._error_text(field_error, documents or {})
            for field_error in errors
            if _field_of(field_error, self.content) not in names
        )
        form = self._with_each(
            lambda field: replace(field, fault=self._field_error_text(field, at_fields.get(field.name)))
        )
        return replace(form, other_faults=others)

    def _field_error_text(self, field: Field, field_error: Fault | None) -> str:
        if field_error is None:
            return ""
        if field_error["rule"] == "pattern" and (right := field.example or field.hint):
            return self.translate("form.like", example=right)
        rule, value = field_error["rule"], field_error.get("value")
        if rule == "x-list" and field.proposals:
            return self.translate("answer.proposals")
        if rule in ("minimum", "maximum"):
            value = field.shown(value)
        elif rule == "x-not-before":
            value = self.translate.typed_day(str(value))
        if (own := f"rule.{field.control}.{rule}") in self.translate:
            return self.translate(own, value=value)
        return describe_error({**field_error, "value": value}, self.translate)

    def _error_text(self, field_error: Fault, documents: Mapping[str, str]) -> str:
        name = documents.get(field_error["pointer"].removeprefix("/documents/").removeprefix("/declarations/"))
        message = describe_error(field_error, self.translate)
        return self.translate("form.fault", label=name, fault=message) if name else message

    def with_sources(self, sources: Mapping[str, str]) -> FilledForm:
        """Return the form so that it says where known answers came from. `sources` has the source of each answer in
        words, by the name of its field."""
        return self._with_each(lambda field: replace(field, source=sources.get(field.name, "")))

    def with_earlier_answers(self, earlier: Mapping[str, tuple[str, str]]) -> FilledForm:
        """Return the form with the earlier question and answer in the hint of each field that is asked again."""

        def with_hint(field: Field) -> Field:
            # several choices keep the ticks that still hold
            if field.name not in earlier or (field.has_answer and field.kind != "choices"):
                return field
            question, answer = earlier[field.name]
            note = self.translate("draft.asked-again", question=question, answer=answer)
            return replace(field, hint=f"{note} {field.hint}".strip(), earlier=note)

        return self._with_each(with_hint) if earlier else self

    def with_earlier_answers_as_warnings(self) -> FilledForm:
        """The last page folds hints away. A dropped answer that causes no error would be filed as left out, unseen."""

        def with_warning(field: Field) -> Field:
            if not field.earlier or field.fault or field.doubt:
                return field
            return replace(field, hint=field.hint.removeprefix(field.earlier).strip(), doubt=field.earlier)

        return self._with_each(with_warning)

    def with_choices_of(self, other: FilledForm, name: str) -> FilledForm:
        """Return the form with the choices that a question has in another one."""
        found = next((field for field in other._fields() if field.name == name), None)
        if found is None:
            return self
        return self._with_each(
            lambda field: (
                replace(field, choices=found.choices, control=found.control, schema=found.schema)
                if field.name == name
                else field
            )
        )

    def with_fault_at(self, names: Collection[str], message: str) -> FilledForm:
        return self._with_each(lambda field: replace(field, fault=message) if field.name in names else field)

    def with_requested(self, names: Collection[str]) -> FilledForm:
        return self._with_each(lambda field: replace(field, is_requested=True) if field.name in names else field)

    def without_unasked(self) -> FilledForm:
        """Return the form without the answers to questions that are hidden."""
        return self._with_each(lambda field: field if field.is_asked else replace(field, value=""))

    def without_early_days(self, item: Mapping[str, Any], hindrances: Sequence[Hindrance]) -> FilledForm:
        """Return the form without the errors of dates that only make it too early to apply. This is for items that
        people can apply for some months after a date, such as the day of moving in. The page says from when they can
        apply, and offers a reminder."""
        waiting = {each["field"] for each in hindrances if each["reason"] == "too-early"}
        days = {each["field"] for each in item.get("conditions", ()) if "months_ago" in each} & waiting
        return self._with_each(lambda field: replace(field, fault="") if field.name in days else field)

    def without_gaps(self, *, keeps_cells: bool = False) -> FilledForm:
        """Return the form without the errors and warnings that say that an answer is missing."""
        return self._with_each(
            lambda field: (
                field
                if field.has_answer or (keeps_cells and field.row_title)
                else replace(field, fault="", doubt="", doubt_mark="")
            )
        )

    def for_browser(self, autocomplete: Mapping[str, str] | None) -> FilledForm:
        """Return the form so that browsers can fill in what they know about the person. `autocomplete` maps facts
        (`x-known`) to values of the HTML attribute with this name. With `None`, browsers fill in nothing."""
        if autocomplete is None:
            return self._with_each(lambda field: replace(field, autocomplete="off"))
        return self._with_each(lambda field: replace(field, autocomplete=autocomplete.get(field.known, "")))

    def _with_each(self, changed: Callable[[Field], Field]) -> FilledForm:
        sections = tuple(replace(part, fields=tuple(map(changed, part.fields))) for part in self.sections)
        return replace(self, sections=sections)

    def with_conflicts(self, conflicts: list[DraftConflict]) -> FilledForm:
        """Return the form as it was typed. If an answer was also changed on another device, its field shows what is
        saved there."""
        by_field = {
            each["field"]: (each["stands"], self.translate.word("channel", each["channel"])) for each in conflicts
        }
        not_removed = {key.partition("-")[0] for key in by_field if key.count("-") == 1}
        return self._with_each(
            lambda field: (
                replace(field, fault=self.translate("rows.changed"))
                if field.name in not_removed
                else self._in_conflict(field, by_field.get(field.name))
            )
        )

    def _in_conflict(self, field: Field, conflict: tuple[Any, str] | None) -> Field:
        if conflict is None:
            return field
        saved = field.shown(conflict[0]) or self.translate("draft.nothing")
        return replace(field, fault=self.translate("draft.conflict-here", value=saved, channel=conflict[1]))

    @property
    def wrong_fields(self) -> list[Field]:
        return [field for section in self.sections for field in section.fields if field.fault]

    @property
    def has_faults(self) -> bool:
        return bool(self.wrong_fields or self.other_faults)

    @property
    def has_known(self) -> bool:
        """Return whether any answer was filled in from data that the platform already had."""
        return any(each.source for each in self.answered)

    @property
    def answered(self) -> list[Field]:
        return [each for each in self._fields() if each.is_asked and each.has_answer]

    def shown(self, *, masked: bool) -> list[tuple[str, list[tuple[str, str]]]]:
        """Return the answers as text, for reading: for each section and row, pairs of a label and an answer. Questions
        without an answer are left out.

        `masked` hides most characters of ID numbers, phone numbers and email addresses. Staff who decide by them need
        them in full.
        """
        return [
            (row_title or section.title, self._lines(list(fields), masked=masked))
            for section in self.sections
            for row_title, fields in groupby(
                (each for each in section.fields if each.is_asked and each.has_answer), lambda each: each.row_title
            )
        ]

    def _lines(self, fields: list[Field], *, masked: bool) -> list[tuple[str, str]]:
        return [(each.own_label, self.answer(each, masked=masked)) for each in fields]

    def changed_from(self, saved: Mapping[str, Any]) -> list[tuple[str, str]]:
        """Return the answers that differ from `saved` ones as text, in pairs of a label and an answer. A preset choice
        that nobody has changed is left out."""
        changed = [
            each
            for each in self.answered
            if self.content.get(each.name) != saved.get(each.name) and (each.name in saved or each.value != each.preset)
        ]
        return [(each.label, self.answer(each, masked=False)) for each in changed]

    def answer(self, field: Field, *, masked: bool) -> str:
        if masked and field.is_identifier:
            return mask(self.answer(field, masked=False))
        if field.kind == "rows":
            return self.translate("rows.count", number=len(field.value))
        if field.kind == "list":
            return field.entries.label(str(field.value), self.translate.language)
        if display := field.presentation.display:
            return display(self.translate, str(field.value))
        return field.shown(field.value, self.translate("list.comma"))

    def overseen(self, field: Field) -> str:
        """Return an answer as text for a kiosk. Personal data in it is masked, and so are names, since other people may
        see the screen."""
        answer = self.answer(field, masked=True)
        return mask_name(answer) if field.known == "name" else answer

    def answered_before(self, name: str = "") -> Field | None:
        """Return the last question before the question `name` that the person has answered themselves. The button
        "back" of a kiosk leads to it. Without a `name`, search from the end of the form."""
        before = takewhile(lambda field: field.name != name, self._fields())
        own = [
            field
            for field in before
            if field.is_asked and field.has_answer and not field.source and field.control != "computed"
        ]
        return own[-1] if own else None


def _list_texts(by_choice: Mapping[str, Any] | None, usual: str, translate: Catalogue) -> dict[str, str]:
    if not by_choice:
        return {}
    return {"": usual} | {choice: translate.pick(text) for choice, text in by_choice.items()}


def _on_page(field: Field, other_pages: Mapping[str, Field]) -> Field | None:
    """Return the field for a page that has only a part of the form. Conditions that depend on answers of other pages
    are removed. Return `None` if such an answer hides the field."""
    elsewhere = [other_pages[name] for name in field.depends_on if name in other_pages]
    left = field.shown_if.decide({other.name: other.value for other in elsewhere if other.is_asked}, other_pages)
    if left is None:
        return None
    # `is_required` follows from the answers on other pages. As long as one is missing, the page says what decides it
    is_decided = any(name in other_pages and other_pages[name].has_answer for name in field.needed_if)
    return replace(
        field,
        show_if={name: values for name, values in field.show_if.items() if name not in other_pages},
        show_within={name: bounds for name, bounds in field.show_within.items() if name not in other_pages},
        show_any=left.any_of,
        needed_if={} if is_decided else field.needed_if,
    )


def _field_of(field_error: Fault, answers: Mapping[str, Any]) -> str:
    """Return the name of the form's field to which an error belongs. Its pointer is, for example, `/form/full_name`."""
    if added := for_whom_fields.FIELDS_BY_POINTER.get(field_error["pointer"]):
        return added
    name, *rest = field_error["pointer"].removeprefix("/form").removeprefix("/").split("/")
    if len(rest) > 1 and int(rest[0]) < len(answers.get(name, ())):
        return f"{name}-{answers[name][int(rest[0])]['id']}-{rest[1]}"
    return name.replace("~1", "/").replace("~0", "~")
