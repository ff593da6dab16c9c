"""The situation (情形) that people choose on a service's page, and that travels with them into their draft."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from dataclasses import dataclass
from typing import Any, Final
from urllib.parse import urlencode

from starlette.datastructures import ImmutableMultiDict

from gateway.web.page import Page
from onehall.contracts.questions import Form, Question, conditional_documents, decimals

PREFIX: Final = "_if."
"""Begins the name of a chosen answer in a query or a posted form."""


async def chosen_in(page: Page, item: str, sent: ImmutableMultiDict[str, Any]) -> dict[str, Any]:
    """Return the answers with which a draft begins. Without a choice, the item is not read."""
    is_chosen = any(name.startswith(PREFIX) for name in sent)
    return ChosenSituation.of(await page.items.get(item), sent).answers if is_chosen else {}


@dataclass(frozen=True, slots=True)
class ChosenSituation:
    form: Form
    questions: list[Question]
    answers: dict[str, Any]

    @classmethod
    def of(cls, item: Mapping[str, Any], sent: ImmutableMultiDict[str, Any]) -> ChosenSituation:
        """Read the choice. Values that the item does not offer are ignored, because the link may be old."""
        form = conditional_documents.form_of(item) if conditional_documents.has_conditions(item) else Form({})
        named = {name for each in form.documents for name in each.asked_if.names}
        if any(document.own_in for document in form.documents):
            named.add(conditional_documents.QUESTION)
        questions = [
            each for name, each in form.questions.items() if name in named and each.choices and not each.asked_if
        ]
        answers = {
            each.name: values if each.kind == "choices" else values[0]
            for each in questions
            if (values := [value for value in each.choices if str(value) in sent.getlist(PREFIX + each.name)])
        }
        return cls(form, questions, answers)

    def values_of(self, name: str) -> list[Any]:
        answer = self.answers.get(name, [])
        return answer if isinstance(answer, list) else [answer]

    @property
    def fields(self) -> list[tuple[str, str]]:
        return [(PREFIX + name, str(value)) for name in self.answers for value in self.values_of(name)]

    @property
    def query(self) -> str:
        return f"?{urlencode(self.fields)}" if self.answers else ""

    def documents_of(self, item: Mapping[str, Any]) -> list[dict[str, Any]]:
        """Return the documents that the choice leaves. Before any choice, these are the common ones."""
        return self.list_documents(item, self.answers.keys() or {each.name for each in self.questions})

    def list_documents(self, item: Mapping[str, Any], decided: Collection[str]) -> list[dict[str, Any]]:
        """Return the documents that are left once the questions `decided` have their final answers.

        `depends_on` has the open questions that decide about a document, each with its unit. `row` names its rows.
        """
        if not self.form.documents:
            return [document for document in item.get("documents", ()) if not document.get("is_split")]
        listed = []
        for each in self.form.documents:
            if not each.is_split and (left := each.asked_if.decide(self.answers, decided)) is not None:
                group = self.form.questions.get(each.for_each or "")
                known = {**self.form.questions, **(group.columns if group else {})}
                undecided = [known[name] for name in dict.fromkeys(left.names) if name in known]
                depends_on = [(question, decimals.units_of(question.schema)) for question in undecided]
                row = group and group.schema.get("x-row-title", group.title)
                open_groups = {"only_any": [tests.as_keys() for tests in left.any_of]} if each.asked_if.any_of else {}
                listed.append(
                    {
                        **each.in_situation(self.answers.get(conditional_documents.QUESTION)).described,
                        **open_groups,
                        "required": each.is_required,
                        "depends_on": depends_on,
                        "row": row,
                    }
                )
        return listed
