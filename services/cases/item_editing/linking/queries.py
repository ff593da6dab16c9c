"""The rows of the page of links: the city's for operators, and those of their own items for supervisors."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Sequence
from typing import Final, NamedTuple
from weakref import WeakKeyDictionary

from chassis.domain.responses.document_links import LinkDetail, LinkedService, LinkGroup, LinkList, LinkPart, LinkRow
from onehall.contracts.actors import Actor
from onehall.contracts.errors import NotFound, NotPermitted
from onehall.contracts.regions import is_competent
from services.cases.catalogue.in_memory import Catalogue
from services.cases.catalogue.links import store
from services.cases.catalogue.links.model import Links, normalize
from services.cases.catalogue.store import get_revision
from services.cases.core.transaction import Transaction
from services.cases.item_editing import access
from services.cases.item_editing.linking.materials import Material, list_outdated_items, load_materials
from services.cases.item_editing.linking.rows import Row, list_rows
from services.cases.rules.workflow.states import SUPERVISOR

_ROWS_PER_PAGE: Final = 30
_GROUPS_PER_PAGE: Final = 10
_ROWS_PER_GROUP: Final = 100
"""A post has at most 200 fields."""
_SERVICES_IN_LIST: Final = 10


class _Waiting(NamedTuple):
    revision: int
    links: Links
    materials: int


_WAITING: Final[WeakKeyDictionary[Catalogue, _Waiting]] = WeakKeyDictionary()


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


def require_rows(tx: Transaction, ids: Sequence[str]) -> list[Row]:
    """Raise `NotFound` also for a row that somebody has decided in the meantime."""
    rows = {row.id: row for row in list_rows(load_own_materials(tx), store.load(tx.session))}
    for row_id in ids:
        if row_id not in rows:
            raise NotFound("link", row_id[:64])
    return [rows[row_id] for row_id in ids]


def list_links(tx: Transaction, state: str, q: str = "", page: int = 1) -> LinkList:
    materials = load_own_materials(tx)
    links = store.load(tx.session)
    found = [row for row in list_rows(materials, links) if normalize(q) in row.name]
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
        "outdated": len(list_outdated_items(materials, links)),
    }


def get_link(tx: Transaction, row_id: str) -> LinkDetail:
    (row,) = require_rows(tx, [row_id])
    return {"row": _row_view(tx.actor, row, len(row.materials)), "types": _type_names(store.load(tx.session))}


def count_waiting(tx: Transaction) -> int:
    """Return how many materials have a sure proposal, or a link that is not published yet.

    Operators see this whenever they begin, and it takes all sources. So it is counted again only after a change.
    """
    # The revision is read first, so that a publication during the count is counted again next time.
    revision = get_revision(tx.session)
    links = store.load(tx.session)
    known = _WAITING.get(tx.catalogue)
    if known is not None and known.revision == revision and known.links == links:
        return known.materials
    rows = list_rows(load_materials(tx.session), links)
    count = sum(row.state == "sure" or material.is_outdated(links) for row in rows for material in row.materials)
    _WAITING[tx.catalogue] = _Waiting(revision, links, count)
    return count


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
