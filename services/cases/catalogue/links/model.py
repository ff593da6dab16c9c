"""What a link is, and to which materials it applies. This module uses no database."""

from __future__ import annotations

import re
from collections.abc import Mapping
from dataclasses import dataclass, field
from functools import cached_property, lru_cache
from typing import Any, Final, NamedTuple

from chassis.domain.document_name_detection import is_about_others, names_applicant
from chassis.util.spreadsheets.cells import word
from onehall.contracts.questions.form import ID_CARD, Holder
from services.cases.catalogue.document_kinds import DocumentType, shipped_types
from services.cases.catalogue.item_result import Effect

Effects = tuple[tuple[str, Effect], ...]
"""Pairs of a situation's code and its effect, or one pair for the `WHOLE_SERVICE`."""

ALL_ITEMS: Final = ""
WHOLE_SERVICE: Final = ""
_OF_ORGANISATIONS: Final = re.compile("营业执照|法人证书|法定代表人")


@dataclass(frozen=True, slots=True)
class Link:
    """Any one of the `types` suffices. Without any, this is the answer "no link"."""

    types: tuple[str, ...] = ()
    holder: Holder = "other"


@dataclass(frozen=True, slots=True)
class ResultLink:
    """What a service does with documents of a type. A payment and a plain decision have no type."""

    effects: Effects
    type: str = ""
    is_unlimited: bool = False
    is_handed_back: bool = False


class Target(NamedTuple):
    """What a link is stored for: a normalised name, in one item or in all."""

    name: str
    item: str = ALL_ITEMS


@dataclass(frozen=True, slots=True)
class ServiceContext:
    """What an item says about whose documents it may mean."""

    item: str
    is_about_others: bool
    is_for_persons: bool
    is_for_organisations: bool

    @classmethod
    def of(cls, source: Mapping[str, Any]) -> ServiceContext:
        audience = source.get("audience", "individual")
        mentions_company = audience == "any" and _OF_ORGANISATIONS.search(str(source.get("documents"))) is not None
        return cls(
            item=source["code"],
            is_about_others=is_about_others(source),
            is_for_persons=audience == "individual",
            is_for_organisations=audience == "organisation" or mentions_company,
        )

    def needs_own_link(self, name: str, link: Link) -> bool:
        """Return whether a name that means the applicant's document elsewhere may mean another's here: a dead person's
        ID card, an employer's licence, an employee's diploma."""
        if not link.types or link.holder != "applicant" or names_applicant(name):
            return False
        shipped = shipped_types()
        held_by = {shipped[code].held_by if code in shipped else "either" for code in link.types}
        if held_by == {"company"}:
            return self.is_for_persons
        if self.is_about_others:
            return True
        return self.is_for_organisations and held_by == {"person"} and ID_CARD not in link.types


@dataclass(frozen=True)
class Links:
    """All that a city has confirmed, and the document types that it has added."""

    confirmed: Mapping[Target, Link] = field(default_factory=dict)
    own_types: Mapping[str, DocumentType] = field(default_factory=dict)
    may_announce_collection: bool = False
    """Only what a city publishes gets this default. Without its links, a source compiles to what it says."""
    results: Mapping[str, ResultLink] = field(default_factory=dict)

    @cached_property
    def types(self) -> Mapping[str, DocumentType]:
        return {**shipped_types(), **self.own_types}

    def find(self, name: str, service: ServiceContext) -> Link | None:
        key = normalize(name)
        if own := self.confirmed.get(Target(key, service.item)):
            return own
        general = self.confirmed.get(Target(key))
        if general is None or service.needs_own_link(key, general):
            return None
        return general


NO_LINKS: Final = Links()


@lru_cache(maxsize=20_000)
def normalize(name: str) -> str:
    """Return a name whatever its script, width, blanks and quotation marks. Links are stored under it."""
    return re.sub('[《》<>“”"「」]', "", word(name))
