"""The rows of the page of links: the city's for operators, and those of their own items for supervisors."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from typing import Final

from chassis.domain.responses.document_links import LinkDetail, LinkedService, LinkGroup, LinkList, LinkPart, LinkRow
from onehall.contracts.actors import Actor
from onehall.contracts.errors import NotFound, NotPermitted
from onehall.contracts.regions import is_competent
from services.cases.catalogue.cooperative_yield import sliced
from services.cases.catalogue.links import store
from services.cases.catalogue.links.model import Links, normalize
from services.cases.core.transaction import Transaction
from services.cases.item_editing import access
from services.cases.item_editing.linking.city_memo import CityMemo
from services.cases.item_editing.linking.family_rows import FamilyRow
from services.cases.item_editing.linking.materials import Material, load_materials
from services.cases.item_editing.linking.rows import Row, list_rows
from services.cases.rules.workflow.states import SUPERVISOR

_ROWS_PER_PAGE: Final = 30
_GROUPS_PER_PAGE: Final = 10
_ROWS_PER_GROUP: Final = 100
"""A post has at most 200 fields."""
_SERVICES_IN_LIST: Final = 10


@dataclass(frozen=True, slots=True)
class _Overview:
    rows: list[Row]
    outdated_items: int
    waiting_materials: int


def _survey(materials: list[Material], links: Links) -> _Overview:
    rows = list_rows(materials, links)
    outdated = set()
    waiting = 0
    for row in sliced(rows):
        for material in row.materials:
            is_outdated = material.is_outdated(links)
            if is_outdated:
                outdated.add(material.service.item)
            if is_outdated or row.state == "sure":
                waiting += 1
    return _Overview(rows, len(outdated), waiting)


_OF_CITY: Final = CityMemo(lambda session, links: _survey(load_materials(session), links))


def decides_for_city(actor: Actor) -> bool:
    return actor.has_role("operator") and not actor.is_for_another


def require_may_link(actor: Actor) -> None:
    if not decides_for_city(actor) and not (access.is_officer(actor) and actor.has_role(SUPERVISOR)):
        raise NotPermitted("link_documents")


def list_foreign_items(tx: Transaction) -> list[str]:
    """Return the items of other departments, whose sources need not be read. The catalogue in memory may lack the
    newest items, so callers still check whose each source is."""
    if decides_for_city(tx.actor):
        return []
    items = tx.catalogue.all()
    return [item.code for item in items if not is_competent(tx.actor, item.department, item.region, item.code)]


def load_own_materials(tx: Transaction) -> list[Material]:
    require_may_link(tx.actor)
    materials = load_materials(tx.session, list_foreign_items(tx))
    if decides_for_city(tx.actor):
        return materials
    return [
        material
        for material in materials
        if is_competent(tx.actor, material.department, material.region, material.service.item)
    ]


def _load_overview(tx: Transaction, links: Links) -> _Overview:
    if decides_for_city(tx.actor):
        return _OF_CITY.get(tx, links)
    return _survey(load_own_materials(tx), links)


def require_rows(tx: Transaction, ids: Sequence[str]) -> list[Row]:
    return pick_rows(list_rows(load_own_materials(tx), store.load(tx.session)), ids)


def pick_rows[Found: (Row, FamilyRow)](rows: Iterable[Found], ids: Sequence[str]) -> list[Found]:
    """Raise `NotFound` also for a row that somebody has decided in the meantime."""
    by_id = {row.id: row for row in rows}
    for row_id in ids:
        if row_id not in by_id:
            raise NotFound("link", row_id[:64])
    return [by_id[row_id] for row_id in ids]


def list_links(tx: Transaction, state: str, q: str = "", page: int = 1) -> LinkList:
    require_may_link(tx.actor)
    links = store.load(tx.session)
    overview = _load_overview(tx, links)
    found = [row for row in overview.rows if normalize(q) in row.name]
    rows = [row for row in found if row.state == state]
    pages = _paginate_by_type(rows) if state == "sure" else _paginate(rows)
    page = max(1, min(page, len(pages)))
    shown = pages[page - 1] if pages else {}
    return {
        "groups": [_group_view(tx.actor, code, group) for code, group in shown.items()],
        "counts": dict(Counter(row.state for row in found)),
        "types": _type_names(links),
        "page": page,
        "pages": len(pages),
        "outdated": overview.outdated_items,
    }


def get_link(tx: Transaction, row_id: str) -> LinkDetail:
    require_may_link(tx.actor)
    links = store.load(tx.session)
    (row,) = pick_rows(_load_overview(tx, links).rows, [row_id])
    return {"row": _row_view(tx.actor, row, len(row.materials)), "types": _type_names(links)}


def count_waiting(tx: Transaction) -> int:
    """Return how many materials have a sure proposal, or a link that is not published yet."""
    return _OF_CITY.get(tx, store.load(tx.session)).waiting_materials


def _paginate(rows: list[Row]) -> list[dict[str, list[Row]]]:
    return [{"": rows[start : start + _ROWS_PER_PAGE]} for start in range(0, len(rows), _ROWS_PER_PAGE)]


def _paginate_by_type(rows: list[Row]) -> list[dict[str, list[Row]]]:
    by_type = defaultdict(list)
    for row in rows:
        by_type[next(iter(row.link.types), "")].append(row)
    groups = sorted(by_type.items(), key=lambda group: -sum(len(row.materials) for row in group[1]))
    return [dict(groups[start : start + _GROUPS_PER_PAGE]) for start in range(0, len(groups), _GROUPS_PER_PAGE)]


def _group_view(actor: Actor, code: str, rows: list[Row]) -> LinkGroup:
    shown = rows[:_ROWS_PER_GROUP]
    spared = [material for row in shown for material in row.spared]
    return {
        "type": code,
        "rows": [_row_view(actor, row, _SERVICES_IN_LIST) for row in shown],
        "spared": len(spared),
        "spared_in": len({material.service.item for material in spared}),
    }


def _row_view(actor: Actor, row: Row, max_services: int) -> LinkRow:
    codes = {material.service_name: material.service.item for material in row.materials}
    return {
        "id": row.id,
        "state": row.state,
        "names": row.names,
        "types": list(row.link.types),
        "new_type": row.new_type,
        "holder": row.link.holder,
        "parts": [LinkPart(name=part.name, types=list(part.types), holder=part.holder) for part in row.link.parts],
        "situations": row.situations,
        "materials": len(row.materials),
        "services": [LinkedService(code=code, name=name) for name, code in codes.items()][:max_services],
        "service_count": len(codes),
        "is_exception": row.is_exception,
        "can_take_back": row.state == "confirmed" and (row.is_exception or decides_for_city(actor)),
    }


def _type_names(links: Links) -> dict[str, dict[str, str]]:
    return {code: known.name for code, known in links.types.items()}
