"""Groups materials into the rows that people decide: one for each name, and one more for each exception."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Iterable
from dataclasses import dataclass, replace
from functools import cache

from chassis.domain.responses.document_links import LinkSituation, LinkState
from onehall.contracts.questions.form import BUSINESS_LICENCE, ID_CARD
from services.cases.catalogue.cooperative_yield import sliced
from services.cases.catalogue.links.model import WHOLE_SERVICE, Link, Links, ServiceContext, Target, normalize
from services.cases.catalogue.links.proposals import Proposal, Proposer
from services.cases.catalogue.source.document_compiler import short_hash
from services.cases.item_editing.linking.materials import Material


@dataclass(frozen=True, slots=True)
class _Key:
    name: str
    state: LinkState
    link: Link
    new_type: str = ""
    is_exception: bool = False
    service_name: str = ""


@dataclass(frozen=True, slots=True)
class Row:
    id: str
    name: str
    state: LinkState
    link: Link
    new_type: str
    is_exception: bool
    materials: list[Material]

    @property
    def names(self) -> list[str]:
        """The spellings in the guides, the most frequent first."""
        return [name for name, _ in Counter(material.name for material in self.materials).most_common()]

    @property
    def items(self) -> list[str]:
        return sorted({material.service.item for material in self.materials})

    @property
    def targets(self) -> list[Target]:
        return self.item_targets if self.is_exception else [Target(self.name)]

    @property
    def item_targets(self) -> list[Target]:
        return [Target(self.name, item) for item in self.items]

    @property
    def situations(self) -> list[LinkSituation]:
        """What people can be asked about a row of one service. Whatever it would answer now is ticked."""
        if not self.is_exception or len({material.service_name for material in self.materials}) > 1:
            return []
        found: dict[str, LinkSituation] = {}
        for material in self.materials:
            service = material.service
            own = _list_own_situations(self.name, self.link, service)
            for code, _ in service.parties:
                name = service.situation_names.get(code, "")
                found[code] = LinkSituation(code=code, name=name, is_own=code in own)
        is_plain = list(found) == [WHOLE_SERVICE] and found[WHOLE_SERVICE]["is_own"] and not self.link.own_in
        return [] if is_plain else list(found.values())

    @property
    def spared(self) -> list[Material]:
        """The materials that a verified person or company need not upload with this link."""
        if self.link.holder != "applicant" or {ID_CARD, BUSINESS_LICENCE}.isdisjoint(self.link.types):
            return []
        required = (material for material in self.materials if material.is_required)
        return [material for material in required if ID_CARD in self.link.types or not material.service.is_for_persons]


def list_rows(materials: Iterable[Material], links: Links) -> list[Row]:
    """Return the rows, the most frequent first."""
    proposer = Proposer(links.types.values())

    @cache
    def propose(name: str) -> Proposal | None:
        return proposer.propose(name) or proposer.propose_parts(name)

    groups: dict[_Key, list[Material]] = defaultdict(list)
    for material in sliced(materials):
        key = _classify(material, links, propose(material.name))
        groups[key].append(material)
        if question := _ask_for_situations(material, key):
            groups[question].append(material)
    rows = [
        Row(short_hash(repr(key)), key.name, key.state, key.link, key.new_type, key.is_exception, group)
        for key, group in groups.items()
    ]
    return sorted(rows, key=lambda row: (-len(row.materials), row.name, row.id))


def _list_own_situations(name: str, link: Link, service: ServiceContext) -> list[str]:
    """Of a compound material, return those in which every part that may be the filer's is theirs."""
    if not link.may_be_filers:
        return []
    if not link.parts:
        return service.list_own_situations(name, link)
    situations = [code for code, _ in service.parties]
    for part, limited in service.list_part_links(link):
        if part.link.may_be_filers:
            own = _list_own_situations(part.name, limited, service)
            situations = [code for code in situations if code in own]
    return situations


def _ask_for_situations(material: Material, key: _Key) -> _Key | None:
    """Return a second row for a service in which the city's link leaves some situations to uploads."""
    if key.state != "confirmed" or key.is_exception:
        return None
    if not material.service.list_doubtful_situations(key.name, key.link):
        return None
    return replace(key, state="unsure", is_exception=True, service_name=material.service_name)


def _classify(material: Material, links: Links, proposal: Proposal | None) -> _Key:
    name = normalize(material.name)
    if own := links.confirmed.get(Target(name, material.service.item)):
        # situations belong to one service
        service_name = material.service_name if own.own_in else ""
        return _Key(name, "confirmed", material.service.limit(name, own), is_exception=True, service_name=service_name)
    general = links.confirmed.get(Target(name))
    if general:
        proposal = Proposal(general)
    if proposal is None or (proposal.link.parts and material.service.is_form):
        return _Key(name, "unknown", Link())
    if material.service.needs_own_link(name, proposal.link):
        link = material.service.limit(name, proposal.link)
        return _Key(name, "unsure", link, is_exception=True, service_name=material.service_name)
    if general:
        return _Key(name, "confirmed", general)
    return _Key(name, "sure" if proposal.is_sure else "unsure", proposal.link, proposal.new_type)
