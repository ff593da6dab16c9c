"""Turns the codes of a case's record into the words of its PDF."""

from __future__ import annotations

from dataclasses import dataclass
from functools import cached_property
from typing import Any
from zoneinfo import ZoneInfo

from chassis.domain.case_record import CaseRecord, Entry, Office
from chassis.domain.responses.grounds import Person
from gateway.i18n import Catalogue
from gateway.pages.forms.schema_form import FilledForm
from onehall.contracts.questions import held_licence


def join_lines(*lines: str | None) -> str:
    return "\n".join(line for line in lines if line)


@dataclass(frozen=True)
class Wording:
    record: CaseRecord
    service: dict[str, Any]
    translate: Catalogue
    zone: ZoneInfo

    def moment(self, iso: str) -> str:
        return self.translate.moment(iso, self.zone)

    def pair(self, label: str, value: str) -> str:
        return self.translate("archive.pair", label=label, value=value)

    def office(self, office: Office) -> str:
        return self.translate.pick(office["name"]) or self.translate.word("department", office["code"])

    def person(self, person: Person | None) -> str:
        if person is None:
            return ""
        name = person["name"] or self.translate("archive.account", account=person["account"])
        return f"{name} · {person['system']}" if person["system"] else name

    def actor(self, entry: Entry) -> str:
        if entry["is_automatic"]:
            return self.translate("archive.automatic")
        return f"{self.translate.word('actor', entry['role'])} {self.person(entry['by'])}".strip()

    def step(self, code: str | None) -> str:
        names = {step["code"]: step["name"] for step in self.service.get("steps", ())}
        return self.translate.pick(names.get(code, code))

    def document(self, code: str) -> str:
        return self.translate.pick(self._document_names.get(code, code))

    def question(self, key: str) -> str:
        return self._labels.get(key, key)

    def fill(self, answers: dict[str, Any]) -> FilledForm:
        item = self.service
        if held_licence.is_in(item):
            number = held_licence.find_number(answers)
            item = held_licence.with_choices(item, {number: {"zh-Hans": number}} if number else {})
        return FilledForm.filled(item, answers, self.translate)

    @cached_property
    def final_form(self) -> FilledForm:
        return self.fill(self.record["answers"])

    @cached_property
    def _labels(self) -> dict[str, str]:
        return {field.name: field.label for section in self.final_form.sections for field in section.fields}

    @cached_property
    def _document_names(self) -> dict[str, Any]:
        documents = (*self.service.get("documents", ()), *self.record["documents"])
        return {document["code"]: document["name"] for document in documents}
