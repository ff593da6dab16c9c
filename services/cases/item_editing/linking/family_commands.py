"""Saves what the results of services do, for the page and the command line. `commands` publishes them."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace

from chassis.db import change_log
from chassis.db.database import Session
from chassis.domain.responses.document_links import MAX_TYPE_NAME
from chassis.domain.responses.families import EFFECTS, HOLDERS, ONCE_PER, WITHOUT_DOCUMENT
from chassis.util import clock
from onehall.contracts.errors import InvalidInput
from services.cases.catalogue import store as catalogue_store
from services.cases.catalogue.document_kinds import shipped_types
from services.cases.catalogue.links import store
from services.cases.catalogue.links.model import WHOLE_SERVICE, Link, Links, ResultLink, Target, normalize
from services.cases.catalogue.links.proposals import Proposer
from services.cases.catalogue.record_types import load_types
from services.cases.catalogue.validation.item_rules import item_schema
from services.cases.item_editing.linking.commands import Decision, find_or_make_type, is_type_name, save_links
from services.cases.item_editing.linking.family_rows import FamilyRow, Service, name_type
from services.cases.item_editing.linking.materials import load_materials
from services.cases.rules.validation import field_error


@dataclass(frozen=True, slots=True)
class FamilyDecision:
    """Without a `link`, the stored one is taken back. The name in `new_type` wins over the link's type, and
    `is_printed` over the link's own. Without it, the type's proposal counts."""

    services: Sequence[Service]
    link: ResultLink | None
    new_type: str = ""
    is_printed: bool | None = None
    held_by: str = ""
    """Who holds the type, in all its services. It counts only for a type of the city's own, and "" changes nothing."""


def accept_proposed(
    rows: Sequence[FamilyRow], links: Links, type_name: str, is_printed: bool | None = None, held_by: str = ""
) -> list[FamilyDecision]:
    proposed = (row for row in rows if row.state == "proposed" and (row.link.type or row.new_type))
    members = (row for row in proposed if normalize(name_type(row, links)) == normalize(type_name))
    return [FamilyDecision(row.services, row.link, row.new_type, is_printed, held_by) for row in members]


def save_families(session: Session, decisions: Sequence[FamilyDecision], author: str) -> dict[str, ResultLink | None]:
    """Return what has changed, by item. Raise `InvalidInput`."""
    catalogue_store.lock(session)
    links = store.load(session)
    changes: dict[str, ResultLink | None] = {}
    added = []
    holders = {}
    for decision in decisions:
        link = decision.link and _complete(decision.link, decision, links)
        if link and link.type and link.type not in links.types:
            added.append(find_or_make_type(links, decision.new_type))
        if link and _changes_holder(link.type, decision.held_by, links):
            holders[link.type] = decision.held_by
        changes |= {service.code: link for service in decision.services if links.results.get(service.code) != link}
    _require_record_types(session, changes)
    store.add_types(session, added)
    store.save_holders(session, holders)
    for code, held_by in holders.items():
        change_log.record(session, "link", code, f"type held by {held_by}", author)
    store.save_results(session, changes, author, clock.now())
    for code, link in changes.items():
        change_log.record(session, "link", code, _describe(link), author)
    _link_own_materials(session, changes, author)
    return changes


def _changes_holder(code: str, held_by: str, links: Links) -> bool:
    if held_by not in ("", *HOLDERS):
        raise InvalidInput([field_error("/held_by", "enum", list(HOLDERS))])
    if not code or not held_by or code in shipped_types():
        return False
    known = links.own_types.get(code)
    return known is None or known.lacks_holder or known.held_by != held_by


def list_without_holder(decisions: Sequence[FamilyDecision], links: Links) -> list[str]:
    """Return the names of the types of these saved decisions for which nobody has said who holds them."""
    names = {}
    for decision in decisions:
        for service in decision.services:
            link = links.results.get(service.code)
            if link and link.type and links.types[link.type].lacks_holder:
                names[link.type] = links.types[link.type].name["zh-Hans"]
    return list(names.values())


def _require_record_types(session: Session, changes: Mapping[str, ResultLink | None]) -> None:
    named = {link.record_type for link in changes.values() if link and link.record_type}
    if not named:
        return
    known = load_types(session)
    if not named.issubset(known):
        raise InvalidInput([field_error("/record_type", "enum", sorted(known))])


def _complete(link: ResultLink, decision: FamilyDecision, links: Links) -> ResultLink:
    effects = dict(link.effects)
    for service in decision.services:
        if not effects or effects.keys() not in ({WHOLE_SERVICE}, service.situations.keys()):
            raise InvalidInput([field_error("/effects", "required", list(service.situations))])
    if any(effect not in EFFECTS for effect in effects.values()):
        raise InvalidInput([field_error("/effects", "enum", list(EFFECTS))])
    if len(set(effects.values())) == 1:
        effects = {WHOLE_SERVICE: link.effects[0][1]}
    link = replace(link, effects=tuple(sorted(effects.items())))
    if set(effects.values()) != {"answers"}:
        link = replace(link, record_type="")
    if link.pays:
        _require_valid_rule(link, decision.services)
    else:
        link = replace(link, once_per="", benefit="")
    if WITHOUT_DOCUMENT.issuperset(effects.values()):
        return ResultLink(link.effects, record_type=link.record_type, once_per=link.once_per, benefit=link.benefit)
    if decision.new_type:
        if not is_type_name(decision.new_type):
            raise InvalidInput([field_error("/new_type", "maxLength", MAX_TYPE_NAME)])
        known = find_or_make_type(links, decision.new_type)
    elif link.type in links.licence_types:
        known = links.types[link.type]
    else:
        raise InvalidInput([field_error("/type", "enum", sorted(links.licence_types))])
    is_printed = decision.is_printed
    # there is nothing to choose about a type that is never printed
    if is_printed is None or not known.can_be_printed:
        is_printed = links.propose_printing(known, decision.services[0].code)
    return replace(link, type=known.code, is_printed=is_printed)


def _require_valid_rule(link: ResultLink, services: Sequence[Service]) -> None:
    if link.once_per not in ("", *ONCE_PER):
        raise InvalidInput([field_error("/once_per", "enum", list(ONCE_PER))])
    if link.once_per == "invoice" and not all(service.counts_invoices for service in services):
        raise InvalidInput([field_error("/once_per", "dependentRequired", "counts_once")])
    if link.benefit and not is_benefit(link.benefit):
        raise InvalidInput([field_error("/benefit", "pattern", item_schema()["$defs"]["code"]["pattern"])])


def is_benefit(word: str) -> bool:
    return re.fullmatch(item_schema()["$defs"]["code"]["pattern"], word) is not None


def _link_own_materials(session: Session, changes: Mapping[str, ResultLink | None], author: str) -> None:
    """Link each material that surely names the licence of its own service, so that a held one need not be uploaded."""
    wanted = {code: Link((link.type,), "applicant") for code, link in changes.items() if link and link.type}
    if not wanted:
        return
    links = store.load(session)
    proposer = Proposer(links.types.values())
    decisions = []
    for material in load_materials(session):
        service = material.service
        link = wanted.get(service.item)
        if link is None or links.find(material.name, service) or not service.has_one_party:
            continue
        if proposer.is_held_licence(material.name, link.types[0]):
            decisions.append(Decision([Target(normalize(material.name), service.item)], link))
    save_links(session, decisions, author)


def _describe(link: ResultLink | None) -> str:
    if link is None:
        return "result taken back"
    described = (
        f"result {', '.join(dict.fromkeys(dict(link.effects).values()))} {link.type or link.record_type}".strip()
    )
    if link.once_per:
        described += f", once per {link.once_per}"
    if link.benefit:
        described += f", benefit {link.benefit}"
    return described if link.is_printed else f"{described}, not printed"
