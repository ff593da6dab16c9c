"""What the page of families reads and decides: all services for operators, and their own for supervisors."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Collection, Sequence
from dataclasses import dataclass, replace
from typing import Final, cast

from chassis.domain.responses.families import EFFECTS, Family, FamilyChanges, FamilyList, FamilyMember, MemberDetail
from onehall.contracts.errors import SIGNER, ActionNotAllowed, InvalidInput
from onehall.contracts.regions import is_competent
from services.cases.catalogue import store as catalogue_store
from services.cases.catalogue.document_kinds import shipped
from services.cases.catalogue.links import store
from services.cases.catalogue.links.model import Effects, Links, ResultLink, normalize
from services.cases.catalogue.record_types import load_types
from services.cases.core.transaction import Transaction
from services.cases.item_editing.linking.city_memo import CityMemo
from services.cases.item_editing.linking.family_commands import FamilyDecision, list_without_holder, save_families
from services.cases.item_editing.linking.family_rows import (
    FamilyRow,
    Service,
    find_holder,
    find_type,
    is_printed,
    list_family_rows,
    list_outdated_services,
    load_services,
    name_type,
)
from services.cases.item_editing.linking.queries import (
    decides_for_city,
    list_foreign_items,
    pick_rows,
    require_may_link,
)
from services.cases.item_editing.signing_exemptions import can_confirm_families
from services.cases.rules.validation import field_error

_FAMILIES_PER_PAGE: Final = 8
_MAX_MEMBERS: Final = 40


@dataclass(frozen=True, slots=True)
class _Overview:
    rows: list[FamilyRow]
    outdated_services: int


def _survey(services: list[Service], links: Links) -> _Overview:
    return _Overview(list_family_rows(services, links), len(list_outdated_services(services, links)))


_OF_CITY: Final = CityMemo(lambda session, links: _survey(load_services(session), links))


def load_own_services(tx: Transaction) -> list[Service]:
    require_may_link(tx.actor)
    services = load_services(tx.session, list_foreign_items(tx))
    if decides_for_city(tx.actor):
        return services
    return [service for service in services if is_competent(tx.actor, service.department, service.region, service.code)]


def _load_overview(tx: Transaction, links: Links) -> _Overview:
    if decides_for_city(tx.actor):
        return _OF_CITY.get(tx, links)
    return _survey(load_own_services(tx), links)


def list_families(tx: Transaction, state: str, q: str = "", page: int = 1) -> FamilyList:
    require_may_link(tx.actor)
    links = store.load(tx.session)
    overview = _load_overview(tx, links)
    found = []
    for row in overview.rows:
        names = "|".join([*row.first.written_names, name_type(row, links)])
        if normalize(q) in normalize(names):
            found.append(row)
    families = group_rows([row for row in found if row.state == state])
    starts = range(0, len(families), _FAMILIES_PER_PAGE)
    page = max(1, min(page, len(starts)))
    shown = families[(page - 1) * _FAMILIES_PER_PAGE : page * _FAMILIES_PER_PAGE]
    return {
        "families": [_family_view(tx, members, links) for members in shown],
        "counts": dict(Counter(row.state for row in found)),
        "types": {code: known.name for code, known in links.licence_types.items()},
        "record_types": _name_record_types(tx),
        "page": page,
        "pages": len(starts),
        "outdated": overview.outdated_services,
    }


def get_member(tx: Transaction, row_id: str) -> MemberDetail:
    require_may_link(tx.actor)
    links = store.load(tx.session)
    rows = pick_rows(_load_overview(tx, links).rows, [row_id])
    return {
        "family": _family_view(tx, rows, links),
        "types": {code: known.name for code, known in links.licence_types.items()},
        "record_types": _name_record_types(tx),
    }


def confirm_family(tx: Transaction, ids: Sequence[str], changes: FamilyChanges) -> None:
    decisions = []
    for row in _lock_rows(tx, ids):
        link = ResultLink(
            effects=cast(Effects, tuple(changes.get("effects", {}).items())) or row.link.effects,
            type=changes.get("type", row.link.type),
            is_unlimited=changes.get("is_unlimited", row.link.is_unlimited),
            is_handed_back=changes.get("is_handed_back", row.link.is_handed_back),
            record_type=changes.get("record_type", row.link.record_type),
            once_per=changes.get("once_per", {}).get(row.id, row.link.once_per),
            benefit=changes.get("benefit", row.link.benefit),
        )
        if link.pays and not link.once_per:
            raise InvalidInput([field_error("/once_per", "required", True)])
        new_type = changes.get("new_type", row.new_type)
        held_by = changes.get("held_by", "")
        decisions.append(FamilyDecision(row.services, link, new_type, changes.get("is_printed"), held_by))
    before = store.load(tx.session)
    saved = save_families(tx.session, decisions, tx.actor.subject)
    after = store.load(tx.session)
    if not decides_for_city(tx.actor):
        types = {link.type for link in saved.values() if link and link.type}
        types.update(code for code, known in after.own_types.items() if known != before.own_types.get(code))
        require_own_types(tx, types, before)
    if list_without_holder(decisions, after):
        raise InvalidInput([field_error("/held_by", "required", True)])
    confirmed = {code: link for code, link in saved.items() if link}
    if not can_confirm_families(tx, confirmed):
        raise ActionNotAllowed("link", SIGNER)


def take_back_family(tx: Transaction, ids: Sequence[str]) -> None:
    save_families(tx.session, [FamilyDecision(row.services, None) for row in _lock_rows(tx, ids)], tx.actor.subject)


def group_rows(rows: Sequence[FamilyRow]) -> list[list[FamilyRow]]:
    """Return the families, the most complete first, each in the order of a licence's life."""
    groups = defaultdict(list)
    for row in sorted(rows, key=lambda row: (EFFECTS.index(row.link.effects[0][1]), row.first.name, row.id)):
        terms = replace(row.link, effects=(), once_per="", benefit="")
        groups[row.first.department, row.new_type, row.ending, terms].append(row)
    ordered = sorted(groups.values(), key=lambda group: -len({pair[1] for row in group for pair in row.link.effects}))
    return [group[start : start + _MAX_MEMBERS] for group in ordered for start in range(0, len(group), _MAX_MEMBERS)]


def require_own_types(tx: Transaction, types: Collection[str], links: Links) -> None:
    """Only operators let a department issue or end what is another's, as in the editor."""
    owners = defaultdict(set)
    for item in tx.catalogue.all():
        if item.code in links.results:
            owners[links.results[item.code].type].add(item.department)
        elif item.result:
            owners[item.result.code].add(item.department)
    for code in types:
        departments = {*owners[code], *shipped().get(code, {}).get("given_by", {}).values()}
        if departments and not any(tx.actor.works_for(department, tx.actor.region or "") for department in departments):
            raise ActionNotAllowed("link", "foreign-type")


def _lock_rows(tx: Transaction, ids: Sequence[str]) -> list[FamilyRow]:
    require_may_link(tx.actor)
    catalogue_store.lock(tx.session)
    return pick_rows(list_family_rows(load_own_services(tx), store.load(tx.session)), ids)


def _name_record_types(tx: Transaction) -> dict[str, dict[str, str]]:
    return {code: dict(record_type.name) for code, record_type in load_types(tx.session).items()}


def _family_view(tx: Transaction, rows: Sequence[FamilyRow], links: Links) -> Family:
    row = rows[0]
    return {
        "department": tx.catalogue.department_name(row.first.department) or {"zh-Hans": row.first.department},
        "type": row.link.type,
        "new_type": row.new_type,
        "ending": row.ending,
        "record_type": row.link.record_type,
        "is_printed": is_printed(row, links),
        "can_be_printed": find_type(links, row.link.type, row.new_type).can_be_printed,
        "held_by": find_holder(row, links),
        "is_unlimited": row.link.is_unlimited,
        "is_handed_back": row.link.is_handed_back,
        "members": list(map(_member_view, rows)),
    }


def _member_view(row: FamilyRow) -> FamilyMember:
    return {
        "id": row.id,
        "name": row.first.name,
        "items": [service.code for service in row.services],
        "situations": row.first.situations,
        "effects": dict(row.link.effects),
        "translations": row.first.translate_names(),
        "once_per": row.once_per,
        "benefit": row.link.benefit,
    }
