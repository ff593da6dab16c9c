"""Who may add to which services. Editors preview. Supervisors and operators confirm, because no review follows."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass

from onehall.contracts.actors import Actor
from onehall.contracts.errors import NotFound
from onehall.contracts.regions import is_competent
from services.cases.catalogue import store
from services.cases.catalogue.additions.model import NO_ADDITIONS, Additions
from services.cases.catalogue.cooperative_yield import sliced
from services.cases.catalogue.links import store as link_store
from services.cases.catalogue.links.model import Links, normalize
from services.cases.catalogue.service_item import ServiceItem
from services.cases.catalogue.source.additions_compiler import list_lapsed, takes_additions
from services.cases.catalogue.source.compiler import Source, split_by_region
from services.cases.catalogue.source.paper_form_compiler import find_refusal
from services.cases.core.transaction import Transaction
from services.cases.item_editing import access
from services.cases.item_editing.linking.queries import decides_for_city, require_may_link
from services.cases.rules.workflow.states import SUPERVISOR


@dataclass(frozen=True, slots=True)
class Guide:
    """A published item with its region's source."""

    item: ServiceItem
    source: Source
    links: Links

    @property
    def code(self) -> str:
        return self.item.code

    @property
    def name(self) -> str:
        return self.item.name["zh-Hans"]

    @property
    def additions(self) -> Additions:
        return self.links.additions.get(self.code, NO_ADDITIONS)

    @property
    def takes_additions(self) -> bool:
        is_imported = "generated" in self.source or self.code in self.links.additions
        return is_imported and takes_additions(self.source)

    def list_replaceable(self) -> list[str]:
        """Return the forms for which the online application can stand."""
        if not takes_additions(self.source):
            return []
        taken = set(self.additions.list_adjusted()).difference(self.list_lapsed())
        taken.update(self.links.forms.get(self.code, {}))
        documents = self.source.get("documents", ())
        return [code for code in documents if code not in taken and not find_refusal(self.source, code)]

    def list_lapsed(self) -> list[str]:
        return list_lapsed(self.source, self.additions, self.links.forms.get(self.code, {}))


def may_confirm(actor: Actor) -> bool:
    return decides_for_city(actor) or actor.has_role(SUPERVISOR)


def lock_to_confirm(tx: Transaction) -> None:
    require_may_link(tx.actor)
    store.lock(tx.session)


def list_own_items(tx: Transaction) -> list[ServiceItem]:
    items = [item for item in tx.catalogue.all() if not item.is_withdrawn]
    if decides_for_city(tx.actor):
        return items
    access.require_editor(tx.actor)
    return [item for item in items if is_competent(tx.actor, item.department, item.region, item.code)]


def identify_service(item: ServiceItem) -> tuple[str, str, str]:
    """Return what the districts' items of one service have in common."""
    main_item = item.description.get("main_item", {}).get("zh-Hans", "")
    return item.department, normalize(main_item), normalize(item.name["zh-Hans"])


def load_guides(tx: Transaction, items: Iterable[ServiceItem]) -> list[Guide]:
    by_code = {item.code: item for item in items}
    sources = store.load_sources(tx.session, by_code)
    links = link_store.load(tx.session, by_code)
    return [Guide(by_code[code], split_by_region(sources[code])[code], links) for code in sliced(sorted(sources))]


def require_guides(tx: Transaction, code: str) -> list[Guide]:
    """Return an item, followed by the same service in the actor's other districts."""
    own = {item.code: item for item in list_own_items(tx)}
    if code not in own:
        raise NotFound("item", code[:64])
    service = identify_service(own[code])
    siblings = load_guides(tx, [item for item in own.values() if identify_service(item) == service])
    first = next((guide for guide in siblings if guide.code == code and guide.takes_additions), None)
    if first is None:
        raise NotFound("item", code)
    others = [guide for guide in siblings if guide is not first and guide.takes_additions]
    # A district that has written its own questions decides for itself.
    return [first, *(guide for guide in others if guide.source.get("asks") == first.source.get("asks"))]
