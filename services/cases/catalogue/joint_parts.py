"""The parts of a joint item: the items that one form files, their order, and the answers that each part gets."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any

from onehall.contracts.questions import Condition, Form


@dataclass(frozen=True, slots=True)
class Part:
    """One item of a joint item. `needs` are parts that must be approved before this one begins.

    `fields` maps each field of the part's form to the field of the joint form that answers it. `fixed` are answers that
    are always the same in this joint item. `documents` has the codes that the part's documents have in the joint item,
    where they differ.
    """

    item: str
    needs: tuple[str, ...]
    only_if: Mapping[str, list[Any]]
    fields: Mapping[str, str]
    fixed: Mapping[str, Any]
    documents: Mapping[str, str]

    @classmethod
    def of(cls, described: Mapping[str, Any]) -> Part:
        return cls(
            item=described["item"],
            needs=tuple(described.get("needs", ())),
            only_if=described.get("only_if", {}),
            fields=described["fields"],
            fixed=described.get("fixed", {}),
            documents=described.get("documents", {}),
        )

    def joint_name(self, name: str) -> str:
        return self.fields.get(name, name)

    def is_asked(self, form: Mapping[str, Any]) -> bool:
        """Return whether the part is filed with these answers of the joint form."""
        return Condition(self.only_if).is_met(form)

    def form_of(self, form: Mapping[str, Any], schema: Mapping[str, Any]) -> dict[str, Any]:
        """Return the part's form, made from the joint form. Answers are left out if `schema` does not ask for them."""
        answers = {name: form[joint] for name, joint in self.fields.items() if joint in form} | dict(self.fixed)
        return Form.of({"form": schema}).asked(answers)


def joint_code(documents: Mapping[str, str], code: str) -> str:
    """Return the code of a part's document in the joint case, also that of a row's. `code_in_part` of the database is
    the inverse."""
    stem, dashes, row = code.partition("--")
    return documents.get(stem, stem) + dashes + row


def parts_of(description: Mapping[str, Any]) -> list[Part]:
    """Return the parts; an ordinary item has none."""
    return [Part.of(each) for each in description.get("parts", ())]


def asked_of(parts: list[Part], form: Mapping[str, Any]) -> list[Part]:
    """Return the parts that are filed with these answers.

    If a part needs another part that is not filed, it does not wait for that one.
    """
    return [each for each in parts if each.is_asked(form)]
