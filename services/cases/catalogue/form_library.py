"""The shipped ready-made forms (docs/develop/recipes/integrations.md), and which one a service's name proposes."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from functools import cache
from pathlib import Path
from typing import Final

from chassis.util import yaml_files
from services.cases.catalogue.additions.model import ReadyForm
from services.cases.catalogue.item_defaults import defaults
from services.cases.catalogue.item_result import Effect
from services.cases.catalogue.links.model import normalize

_DECORATION: Final = re.compile(r"^中华人民共和国|\((?:[省市区县](?:直|本?级)|跨省通办|全省通办)\)$")


@dataclass(frozen=True, slots=True)
class LibraryEntry:
    """A form, and the choices that its page begins with."""

    form: ReadyForm
    source: str
    names: Sequence[str] = ()
    specific_names: Sequence[str] = ()
    """These names already answer the question `implied`."""
    implied: str = ""
    effect: Effect = "decides"
    document_type: str = ""
    is_card: bool = False
    """A card needs a photo."""
    relations: Sequence[str] = ()
    other_benefits: Mapping[str, str] = field(default_factory=dict)
    """The benefits that people get in addition to the form's own, by the names of their services."""

    def list_implied(self, service_name: str) -> list[str]:
        if _make_key(service_name) in map(_make_key, self.specific_names):
            return [self.implied]
        return []


@cache
def load_library() -> Mapping[str, LibraryEntry]:
    paths = sorted(Path(__file__).with_name("additions").glob("forms/*.yaml"))
    return {path.stem: _read_entry(path) for path in paths}


def propose_form(service_name: str) -> LibraryEntry | None:
    """Only a whole name counts: 工伤异地就医申请 resembles 异地就医备案, but belongs to another insurance."""
    return _index_names().get(_make_key(service_name))


def find_benefit(form_code: str, service_name: str) -> str:
    """Return the benefit that a service with this form pays, if any. The copy that is stored with a service may name
    none."""
    entry = load_library().get(form_code)
    if entry is None:
        return ""
    for name, benefit in entry.other_benefits.items():
        if _make_key(name) == _make_key(service_name):
            return benefit
    return str(entry.form.result.get("benefit", ""))


def list_paying_forms() -> list[str]:
    return [code for code, entry in load_library().items() if entry.effect == "pays"]


@cache
def list_benefits() -> frozenset[str]:
    benefits: set[str] = set()
    for entry in load_library().values():
        benefits.update(entry.other_benefits.values())
        if "benefit" in entry.form.result:
            benefits.add(entry.form.result["benefit"])
    return frozenset(benefits)


def _read_entry(path: Path) -> LibraryEntry:
    written = dict(yaml_files.read_shipped(path))
    standard = defaults()["more_of_applicant"]
    asks = {name: standard.get(name, {}) | question for name, question in written.pop("asks").items()}
    form = ReadyForm(
        path.stem, written.pop("name"), written.pop("section"), asks, written.pop("result"), written.pop("record", {})
    )
    return LibraryEntry(form, **written)


@cache
def _index_names() -> dict[str, LibraryEntry]:
    index = {}
    for entry in load_library().values():
        for name in (*entry.names, *entry.specific_names):
            index[_make_key(name)] = entry
    return index


def _make_key(name: str) -> str:
    return _DECORATION.sub("", normalize(name))
