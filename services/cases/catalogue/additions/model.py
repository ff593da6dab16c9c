"""A ready-made form, and all that a department has added to one service. This module uses no database."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from dataclasses import dataclass, field
from typing import Any, Final

from chassis.domain.question_kinds import REPLACED_BY

ADDED_PHOTO: Final = "added-photo"
"""The code of the photo in a service whose guide lists none."""


@dataclass(frozen=True, slots=True)
class ReadyForm:
    """A service stores its own copy, so that a later release changes nothing by itself."""

    code: str
    name: dict[str, str]
    section: dict[str, str]
    asks: dict[str, dict[str, Any]]
    result: dict[str, Any]
    """As in a source: `name`, `name_is_title`, `fields`, `labels`, `asks`, `concerns`, `once_per` and `benefit`."""
    record: dict[str, Any] = field(default_factory=dict)
    """The register's record that it uses, as in a document's `record`."""

    def select_questions(self, omitted: Collection[str]) -> dict[str, dict[str, Any]]:
        """A question is left out together with the one on which it depends."""
        selected: dict[str, dict[str, Any]] = {}
        for name, question in self.asks.items():
            deciding = question.get("schema", {}).get(REPLACED_BY, name)
            if deciding not in omitted and question.get("if", {}).keys() <= selected.keys():
                selected[name] = question
        return selected

    @property
    def questions(self) -> dict[str, dict[str, Any]]:
        """What pages ask, and a department can untick."""
        return {name: asked for name, asked in self.asks.items() if REPLACED_BY not in asked.get("schema", ())}

    @property
    def rows(self) -> dict[str, dict[str, Any]]:
        """What the officer enters."""
        rows: dict[str, dict[str, Any]] = self.result.get("asks", {})
        return rows


@dataclass(frozen=True, slots=True)
class Additions:
    form: ReadyForm | None = None
    omitted: list[str] = field(default_factory=list)
    """The questions and rows of the form that the department has unticked."""
    replaced: list[str] = field(default_factory=list)
    """The materials for which the online application stands."""
    signed: list[str] = field(default_factory=list)
    """Those of them whose print must be signed and uploaded."""
    photo: str = ""
    """The code of a material, or `ADDED_PHOTO`."""
    by_post: bool = False
    relations: list[str] = field(default_factory=list)
    other_effect: str = ""
    """What an approval does under "none of these", if the listed situations differ in that."""
    subject_hint: str = ""
    """The department's own hint for the question about the subject."""
    is_about_applicant_only: bool = False
    """Then neither the applicant nor the officer states a subject."""
    optional: list[str] = field(default_factory=list)
    """The materials that only the guide demands."""
    alternatives: list[list[str]] = field(default_factory=list)
    """The groups of materials of which one is enough."""

    def list_adjusted(self) -> list[str]:
        """Return the materials that are optional or in a group."""
        adjusted = list(self.optional)
        for group in self.alternatives:
            adjusted += group
        return adjusted

    @classmethod
    def parse(cls, stored: Mapping[str, Any]) -> Additions:
        values = dict(stored)
        if values["form"]:
            values["form"] = ReadyForm(**values["form"])
        return cls(**values)


NO_ADDITIONS: Final = Additions()
