"""Lists the published services whose sources leave open what their results do, with their links or proposals."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import cached_property
from typing import Any, Final

from sqlalchemy import text

from chassis.db.database import Session
from chassis.domain.document_name_detection import material_name
from chassis.domain.responses.families import WITHOUT_APPROVAL, FamilyState
from services.cases.catalogue.cooperative_yield import sliced
from services.cases.catalogue.document_kinds import DocumentType
from services.cases.catalogue.family_proposals import FamilyProposer
from services.cases.catalogue.form_library import list_benefits, propose_form
from services.cases.catalogue.links.model import WHOLE_SERVICE, Links, ResultLink
from services.cases.catalogue.no_situation import NO_SITUATION_CODE
from services.cases.catalogue.result_fields import VALID_UNTIL, granted_in
from services.cases.catalogue.source.compiler import Source, split_by_region
from services.cases.catalogue.source.document_compiler import short_hash
from services.cases.catalogue.source.result_links import takes_family, with_family
from services.cases.catalogue.source.translations import in_all_languages
from services.cases.catalogue.validation.item_rules import counts_invoices

_SOURCES: Final = text(
    """
    SELECT v.code, to_json(written) AS source,
        jsonb_path_query_first(content, '$.result ? (exists(@.effect))') AS result,
        CASE WHEN content ? 'counts_once' THEN content END AS counting
    FROM published_items JOIN item_versions v USING (code, version), json_to_record(source) AS written(
        code json, name json, main_item json, department json, region json, regions json, situations json,
        result json, parts json, form json, applicant json, generated json
    )
    WHERE v.code <> ALL (CAST(:skipped AS text[])) AND source IS NOT NULL AND NOT content ? 'withdrawn'
    ORDER BY v.code
    """
)
_COMPILED_KEYS: Final = ("effect", "hand_back", "record_type", "held_by")
_ONLY_DECIDES: Final = ResultLink(((WHOLE_SERVICE, "decides"),))


@dataclass(frozen=True, slots=True)
class Service:
    code: str
    name: str
    department: str
    region: str
    situations: dict[str, str]
    source: Source
    published: Mapping[str, Any]
    """The published result, if it has an effect."""
    counts_invoices: bool = False

    @property
    def written_names(self) -> list[str]:
        """The name in each language that the source gives."""
        name = self.source["name"]
        return [name] if isinstance(name, str) else list(name.values())

    def translate_names(self) -> dict[str, dict[str, str]]:
        parts = (self.source, *self.source.get("situations", ()))
        return {material_name(part): in_all_languages(part["name"]) for part in parts}

    def is_outdated(self, links: Links) -> bool:
        if self.code not in links.results or not self.published:
            return self.code in links.results or bool(self.published)
        wanted = with_family(self.source, links)["result"]
        if any(wanted.get(key) != self.published.get(key) for key in _COMPILED_KEYS):
            return True
        if self._has_outdated_rule(links.results[self.code], wanted):
            return True
        exceptions = dict(self.published.get("situation_effects", {}))
        if NO_SITUATION_CODE not in self.situations:
            # Its effect is one of the service's additions.
            exceptions.pop(NO_SITUATION_CODE, None)
        if wanted.get("situation_effects", {}) != exceptions:
            return True
        if wanted.get("code", self.published["code"]) != self.published["code"]:
            return True
        if wanted.get("electronic", self.published["electronic"]) != self.published["electronic"]:
            return True
        if "asks" not in wanted:
            return False
        return (VALID_UNTIL in wanted["asks"]) != (VALID_UNTIL in granted_in({"result": self.published}))

    def _has_outdated_rule(self, link: ResultLink, written: Mapping[str, Any]) -> bool:
        """A published rule that neither the source nor the link names is that of a ready-made form."""
        once_per = written.get("once_per", link.once_per)
        is_applicable = self.counts_invoices if once_per == "invoice" else bool(once_per)
        if is_applicable and once_per != self.published.get("once_per"):
            return True
        benefit = written.get("benefit", link.benefit)
        published = self.published.get("benefit", "")
        return benefit != published and bool(benefit or published not in list_benefits())


@dataclass(frozen=True)
class FamilyRow:
    """The services of one name and department, in all regions."""

    state: FamilyState
    link: ResultLink
    new_type: str
    services: list[Service]

    @property
    def first(self) -> Service:
        return self.services[0]

    @property
    def ending(self) -> str:
        """`answers` or `acknowledges` if the whole service does that. Otherwise it is empty."""
        effect = dict(self.link.effects).get(WHOLE_SERVICE, "")
        return effect if effect in WITHOUT_APPROVAL else ""

    @property
    def once_per(self) -> str:
        """The confirmed or published rule. An unconfirmed payment has that of the form which its name proposes."""
        if not self.link.pays:
            return ""
        if self.state == "confirmed":
            return self.link.once_per or str(self.first.published.get("once_per", ""))
        entry = propose_form(self.first.name)
        proposed = entry.form.result.get("once_per", "") if entry else ""
        return "" if proposed == "invoice" and not self.first.counts_invoices else str(proposed)

    @cached_property
    def id(self) -> str:
        first = self.first
        return short_hash(self.state, repr(self.link), self.new_type, first.department, first.name, *first.situations)


def load_services(session: Session, skipped: Sequence[str] = ()) -> list[Service]:
    services = []
    for row in sliced(session.execute(_SOURCES, {"skipped": list(skipped)}).all()):
        source = split_by_region({key: value for key, value in row.source.items() if value is not None}).get(row.code)
        if source and takes_family(source):
            service = read_service(source, row.result or {})
            if row.counting:
                service = replace(service, counts_invoices=counts_invoices(row.counting))
            services.append(service)
    return services


def read_service(source: Source, published: Mapping[str, Any]) -> Service:
    return Service(
        code=source["code"],
        name=material_name(source),
        department=source["department"],
        region=str(source["region"]),
        situations={situation["code"]: material_name(situation) for situation in source.get("situations", ())},
        source=source,
        published=published,
    )


def list_outdated_services(services: Iterable[Service], links: Links) -> list[str]:
    return [service.code for service in services if service.is_outdated(links)]


def list_family_rows(services: Sequence[Service], links: Links) -> list[FamilyRow]:
    proposer = FamilyProposer(links.licence_types.values())
    proposals = {}
    effects_of_type: dict[str, set[str]] = defaultdict(set)
    for service in sliced(services):
        main_item = material_name({"name": service.source.get("main_item", "")})
        result = material_name(service.source.get("result", ""))
        if proposed := proposer.propose(service.name, main_item, result, service.situations):
            proposals[service.code] = proposed
            effects_of_type[proposed.new_type].update(dict(proposed.effects).values())
    rows: dict[str, FamilyRow] = {}
    for service in sliced(services):
        proposal = proposals.get(service.code)
        if link := links.results.get(service.code):
            row = FamilyRow("confirmed", link, "", [service])
        elif proposal and (not proposal.is_implied or effects_of_type[proposal.new_type] != {"issues"}):
            link = replace(
                links.relatives.get(proposal.type, _ONLY_DECIDES),
                effects=proposal.effects,
                type=proposal.type,
                record_type=proposal.record_type,
            )
            if proposal.type or proposal.new_type:
                link = replace(link, is_printed=links.propose_printing(find_type(links, link.type, proposal.new_type)))
            row = FamilyRow("proposed", link, proposal.new_type, [service])
        else:
            row = FamilyRow("unknown", _ONLY_DECIDES, "", [service])
        rows.setdefault(row.id, replace(row, services=[])).services.append(service)
    return list(rows.values())


def find_type(links: Links, code: str, new_type: str) -> DocumentType:
    """A type that is only proposed has no code yet."""
    return links.types.get(code) or DocumentType("new", {"zh-Hans": new_type})


def is_printed(row: FamilyRow, links: Links) -> bool:
    return row.link.is_printed and find_type(links, row.link.type, row.new_type).can_be_printed


def find_holder(row: FamilyRow, links: Links) -> str | None:
    """Return who holds the row's type of the city's own, or "" if nobody has said it. Other rows have None."""
    if not (row.link.type or row.new_type):
        return None
    known = find_type(links, row.link.type, row.new_type)
    if known.is_holder_confirmed:
        return known.held_by
    if known.lacks_holder:
        return ""
    return None


def name_type(row: FamilyRow, links: Links) -> str:
    return links.types[row.link.type].name["zh-Hans"] if row.link.type else row.new_type
