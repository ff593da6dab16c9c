"""Whether the catalogue is the city's own, for the operators' checklist and `onehall doctor`."""

from __future__ import annotations

from collections import Counter

from chassis.db.database import Session
from chassis.domain.responses.launch_readiness import CatalogueReadiness
from onehall.contracts.actors import Actor
from onehall.contracts.errors import NotPermitted
from services.cases.catalogue import store
from services.cases.catalogue.in_memory import Catalogue


def get_readiness(session: Session, actor: Actor, catalogue: Catalogue) -> CatalogueReadiness:
    if not actor.has_role("operator"):
        raise NotPermitted("get_catalogue_readiness")
    of_demo = store.list_still_shipped(session)
    own = Counter(item.department for item in catalogue.all() if item.is_online and item.code not in of_demo)
    return {"online": dict(own), "of_demo": of_demo}
