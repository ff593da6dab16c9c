"""What a link is, and to which materials it applies. This module uses no database.

A link does not fix the search keys of a register: few forms ask for them, they would change the document codes of a
joint case, and each new register would need a new version of the item. A document that is the applicant's own only in
some situations (`own_in`) stays one document, because existing clients and drafts would not know a second code.
A compound material does become several documents, and keeps its own code for those clients.
"""

from __future__ import annotations

import re
from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from functools import cached_property, lru_cache
from typing import Any, Final, NamedTuple

from chassis.domain.document_name_detection import (
    Parties,
    find_parties,
    is_asked_in,
    is_form,
    material_name,
    names_applicant,
)
from chassis.formats.spreadsheets.cells import word
from chassis.util.chinese_scripts import to_simplified
from onehall.contracts.questions.form import BUSINESS_LICENCE, ID_CARD, Holder
from services.cases.catalogue.additions.model import Additions
from services.cases.catalogue.document_kinds import DocumentType, shipped_types
from services.cases.catalogue.item_result import Effect
from services.cases.catalogue.paper_forms.model import ItemForms

Effects = tuple[tuple[str, Effect], ...]
"""Pairs of a situation's code and its effect, or one pair for the `WHOLE_SERVICE`."""

ALL_ITEMS: Final = ""
WHOLE_SERVICE: Final = ""
_OF_ANOTHER_REPRESENTATIVE: Final = re.compile("变更|更换|换届|任职|设立|成立|开办|筹[设建]|合并|分立|改制|重组|名称")
"""In such a service, 法定代表人 may be a new one, or that of a body which does not exist yet."""
_PHOTO: Final = re.compile("照片|相片|[寸冠彩件]照")


@dataclass(frozen=True, slots=True)
class Link:
    """Any one of the `types` suffices, and all `parts` are needed. Without either, this is the answer "no link"."""

    types: tuple[str, ...] = ()
    holder: Holder = "other"
    own_in: tuple[str, ...] = ()
    """The situations, or the `WHOLE_SERVICE`, in which somebody has said that it is the filer's. Without any, the
    service's wording decides."""
    parts: tuple[Part, ...] = ()

    @property
    def is_representative_id(self) -> bool:
        return self.holder == "representative" and ID_CARD in self.types

    @property
    def may_be_filers(self) -> bool:
        """Whether the holder, or that of a part, may be who files."""
        is_applicants = self.holder == "applicant" and bool(self.types)
        return is_applicants or self.is_representative_id or any(part.link.may_be_filers for part in self.parts)

    @property
    def spares_upload(self) -> bool:
        return self.may_be_filers or (self.holder == "agent" and bool(self.types))

    def has_counterpart(self, part: Part) -> bool:
        """Return whether this is the applicant's document, and the other party's is a part too. Then one cannot stand
        for both."""
        of_others = {code for other in self.parts if other.holder in ("spouse", "other") for code in other.types}
        return part.holder == "applicant" and not of_others.isdisjoint(part.types)


@dataclass(frozen=True, slots=True)
class Part:
    """One of the documents of a compound material. Without `types`, it stays an upload."""

    name: str
    types: tuple[str, ...] = ()
    holder: Holder = "other"

    @property
    def link(self) -> Link:
        return Link(self.types, self.holder)


@dataclass(frozen=True, slots=True)
class ResultLink:
    """What a service does with documents of a type. A payment and a plain decision have no type."""

    effects: Effects
    type: str = ""
    is_unlimited: bool = False
    is_handed_back: bool = False
    is_printed: bool = True
    """Otherwise an approval issues a decision, which states the licence's number and last day."""
    record_type: str = ""
    """Only an enquiry has one."""
    once_per: str = ""
    benefit: str = ""
    """Only a payment has these two."""

    @property
    def pays(self) -> bool:
        return "pays" in dict(self.effects).values()


class Target(NamedTuple):
    """What a link is stored for: a normalised name, in one item or in all."""

    name: str
    item: str = ALL_ITEMS


@dataclass(frozen=True, slots=True)
class ServiceContext:
    """What an item says about whose documents it may mean."""

    item: str
    parties: tuple[tuple[str, Parties], ...]
    """Pairs of a situation's code and its parties, or one pair for the `WHOLE_SERVICE`."""
    is_for_persons: bool
    """Otherwise organisations may apply, and a personal certificate may be that of one of their staff."""
    situation_names: Mapping[str, str] = field(default_factory=dict, compare=False)
    may_change_representative: frozenset[str] = frozenset()
    """The situations in which the legal representative may be another than today's."""
    is_form: bool = False
    """Whether the source says that the document to which this is narrowed is a form."""

    @classmethod
    def of(cls, source: Mapping[str, Any]) -> ServiceContext:
        audience = source.get("audience", "individual")
        names = {entry["code"]: material_name(entry) for entry in source.get("situations", ())}
        changing = set()
        for code, situation in (names or {WHOLE_SERVICE: ""}).items():
            if _OF_ANOTHER_REPRESENTATIVE.search(to_simplified(material_name(dict(source)) + situation)):
                changing.add(code)
        return cls(
            item=source["code"],
            parties=tuple(find_parties(source).items()),
            is_for_persons=audience == "individual",
            situation_names=names,
            may_change_representative=frozenset(changing),
        )

    @property
    def has_one_party(self) -> bool:
        """Whether any situation is about nobody but who files."""
        return any(parties is Parties.ONE for _, parties in self.parties)

    def narrow_to(self, written: object) -> ServiceContext:
        """Return the context of one document, which has only the situations that ask for it."""
        asking = tuple((code, parties) for code, parties in self.parties if is_asked_in(written, code))
        is_marked = isinstance(written, Mapping) and bool(written.get("is_form") or written.get("filled_online"))
        return replace(self, parties=asking or self.parties, is_form=is_marked)

    def needs_own_link(self, name: str, link: Link) -> bool:
        """Return whether a name that means the applicant's document elsewhere may mean another's here: a dead person's
        ID card, an employer's licence, an employee's diploma, the other party's deed."""
        if link.parts:
            return any(self.needs_own_link(part.name, part.link) for part in link.parts)
        if not link.types or link.holder != "applicant":
            return False
        if not self._list_sure_situations(name, link):
            return True
        if names_applicant(name):
            return False
        held_by = _list_holders(link)
        if held_by == {"company"}:
            return self.is_for_persons
        return not self.is_for_persons and held_by == {"person"} and ID_CARD not in link.types

    def list_own_situations(self, name: str, link: Link) -> list[str]:
        """Return the situations in which a link to the applicant's document means that of whoever files.

        If the name is sure in none, only the item's own link applies, and somebody has read the service. But only an
        answer that names the situations lets one card suffice where the wording suggests two applicants, or takes the
        representative who files for the one who is meant.
        """
        if link.own_in:
            return [code for code, _ in self.parties if code in link.own_in]
        sure = self._list_sure_situations(name, link)
        if sure or link.is_representative_id:
            return sure
        proves_identity = not {ID_CARD, BUSINESS_LICENCE}.isdisjoint(link.types)
        return [code for code, parties in self.parties if not (proves_identity and parties is Parties.TWO_APPLICANTS)]

    def list_doubtful_situations(self, name: str, link: Link) -> list[str]:
        """Return the situations in which the wording does not say whether the document is the filer's."""
        if link.parts:
            doubtful = (self.list_doubtful_situations(part.name, part.link) for part in link.parts)
            return list(dict.fromkeys(code for codes in doubtful for code in codes))
        if not link.may_be_filers:
            return []
        sure = self._list_sure_situations(name, link)
        return [code for code, _ in self.parties if code not in sure]

    def list_part_links(self, link: Link) -> list[tuple[Part, Link]]:
        """Return each part with its link as it applies here."""
        found = []
        for part in link.parts:
            own = replace(part.link, own_in=link.own_in)
            # Without a sure situation only the item's own link applies, so somebody has read the service.
            is_read = not self._list_sure_situations(part.name, own)
            if is_read and not link.own_in and link.has_counterpart(part):
                own = replace(own, own_in=tuple(code for code, _ in self.parties))
            found.append((part, self.limit(part.name, own)))
        return found

    def limit(self, name: str, link: Link) -> Link:
        """Return the link as it applies here. A material of both parties counts as somebody else's."""
        if link.holder == "applicant" and not self.list_own_situations(name, link):
            return replace(link, holder="other")
        return link

    def _list_sure_situations(self, name: str, link: Link) -> list[str]:
        if link.is_representative_id:
            alone = (code for code, parties in self.parties if parties is not Parties.TWO_APPLICANTS)
            return [code for code in alone if code not in self.may_change_representative]
        sure = {Parties.ONE}
        if names_applicant(name) or _list_holders(link) == {"company"}:
            sure.add(Parties.WITH_OTHERS)
        return [code for code, parties in self.parties if parties in sure]


def can_be_split(name: str) -> bool:
    """A form's blank and a certificate's photo belong to the material's own code, which pages would no longer offer."""
    return not is_form(name) and _PHOTO.search(name) is None


def _list_holders(link: Link) -> set[str]:
    shipped = shipped_types()
    return {shipped[code].held_by if code in shipped else "either" for code in link.types}


@dataclass(frozen=True)
class Links:
    """All that a city has confirmed, and the document types that it has added."""

    confirmed: Mapping[Target, Link] = field(default_factory=dict)
    own_types: Mapping[str, DocumentType] = field(default_factory=dict)
    may_announce_collection: bool = False
    """Only what a city publishes gets this default. Without its links, a source compiles to what it says."""
    results: Mapping[str, ResultLink] = field(default_factory=dict)
    may_limit_to_situations: bool = False
    """Only what a city publishes gets `own_in`. Otherwise the documents that need it get no link."""
    forms: Mapping[str, ItemForms] = field(default_factory=dict)
    """The published paper forms of the items that are being compiled."""
    additions: Mapping[str, Additions] = field(default_factory=dict)
    """What departments have added to these items."""
    may_add: bool = False
    """Only what a city publishes gets additions, and the situation "none of these"."""

    @cached_property
    def types(self) -> Mapping[str, DocumentType]:
        return {**shipped_types(), **self.own_types}

    @cached_property
    def licence_types(self) -> Mapping[str, DocumentType]:
        """The types that a service can issue."""
        return {code: known for code, known in self.types.items() if not known.record}

    @cached_property
    def relatives(self) -> Mapping[str, ResultLink]:
        """One confirmed link of each type, whose terms are proposed for the rest of its family."""
        return {link.type: link for link in self.results.values()}

    def propose_printing(self, known: DocumentType, item: str = "") -> bool:
        """Return whether to print a type if nobody says so: as is confirmed for this item, or for the family."""
        link = self.results.get(item)
        if link is None or link.type != known.code:
            link = self.relatives.get(known.code)
        return link.is_printed if link else known.is_printed_by_default

    def find(self, name: str, service: ServiceContext) -> Link | None:
        key = normalize(name)
        if own := self.confirmed.get(Target(key, service.item)):
            return service.limit(key, own)
        general = self.confirmed.get(Target(key))
        if general is None or service.needs_own_link(key, general):
            return None
        return general


NO_LINKS: Final = Links()


@lru_cache(maxsize=20_000)
def normalize(name: str) -> str:
    """Return a name whatever its script, width, blanks and quotation marks. Links are stored under it."""
    return re.sub('[《》<>“”"「」]', "", word(name))
