"""Kinds of documents ("papers" in the descriptions of items) that are not the result of an item: their issuers, and
which of them the platform holds itself."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from functools import cache
from pathlib import Path
from typing import Any, Final, Literal

from chassis.util import yaml_files
from services.cases.rules.workflow.renewal import LegalDeadline

_FILE = Path(__file__).parent / "papers.yaml"
_IDENTITY_DOCUMENT = re.compile(
    "(?:身份证|护照|驾驶证|签证|[居停]留(?:许可)?证|出入境(?:通行)?证|旅行证|定居证)件?》?$"
)
_PROPERTY_TITLE: Final = re.compile("(?:权|权属|土地使用)证书?$|不动产登记证明?$|(?:房产|土地)证$")

HeldBy = Literal["person", "company", "either", "child"]
DocumentKinds = Mapping[str, Mapping[str, Any]]


@dataclass(frozen=True, slots=True)
class DocumentType:
    """A kind of document to which materials can be linked."""

    code: str
    name: dict[str, str]
    held_by: HeldBy = "either"
    spellings: tuple[str, ...] = ()
    several: bool = True
    """Whether one holder may have many. That is assumed of a city's own types."""
    renewal_deadline: LegalDeadline | None = None
    is_printed: bool = True
    is_usually_printed: bool = True
    states: tuple[str, ...] = ()
    """The standard questions that its licence states besides who holds it."""
    record: Mapping[str, Any] | None = field(default=None, compare=False)
    """What of a register's record stands for it (`record_rules`). Such a type is no licence."""
    is_holder_confirmed: bool = False
    """Whether a department has said who holds this type of the city's own."""

    @property
    def lacks_holder(self) -> bool:
        return not self.is_holder_confirmed and self.code not in shipped_types()

    @property
    def can_be_printed(self) -> bool:
        return self.is_printed and may_be_printed(self.name["zh-Hans"])

    @property
    def is_printed_by_default(self) -> bool:
        """What a family of this type proposes. A city's own types are recognised by their names."""
        return self.is_usually_printed and _PROPERTY_TITLE.search(self.name["zh-Hans"]) is None


def make_own_type(code: str, name: dict[str, str], held_by: HeldBy | None) -> DocumentType:
    if held_by is None:
        return DocumentType(code, name)
    if held_by == "person":
        return DocumentType(code, name, held_by, is_holder_confirmed=True)
    return DocumentType(code, name, held_by, states=("company_address", "representative"), is_holder_confirmed=True)


@cache
def shipped() -> DocumentKinds:
    """Return the shipped kinds with the keys of an item's `papers`, which may repeat them."""
    return {
        code: {key: kind[key] for key in ("name", "issuer", "given_by", "held") if key in kind}
        for code, kind in yaml_files.read_shipped(_FILE).items()
    }


@cache
def shipped_types() -> Mapping[str, DocumentType]:
    return {
        code: DocumentType(
            code,
            kind.get("short_name", kind["name"]),
            kind["held_by"],
            tuple(kind.get("spellings", ())),
            renewal_deadline=LegalDeadline(**kind["renew_before"]) if "renew_before" in kind else None,
            several=kind.get("several", False),
            is_printed=kind.get("printed", True),
            is_usually_printed=kind.get("usually_printed", True),
            states=tuple(kind.get("states", ())),
            record=kind.get("record"),
        )
        for code, kind in yaml_files.read_shipped(_FILE).items()
        if "held_by" in kind
    }


def may_be_printed(name: str) -> bool:
    """Identity and travel documents are never printed, also if a city adds them as types of its own."""
    return _IDENTITY_DOCUMENT.search(name) is None


def document_kinds_of(descriptions: Iterable[Mapping[str, Any]]) -> dict[str, Mapping[str, Any]]:
    """Return the shipped kinds of documents and those that items define themselves."""
    kinds = dict(shipped())
    for description in descriptions:
        for code, kind in description.get("papers", {}).items():
            kinds.setdefault(code, kind)
    return kinds
