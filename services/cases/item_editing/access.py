"""Who may read and change which source."""

from __future__ import annotations

from chassis.domain.responses.item_editing import Source
from onehall.contracts.actors import Actor
from onehall.contracts.errors import NotPermitted
from onehall.contracts.regions import is_competent
from services.cases.catalogue.source.compiler import split_by_region
from services.cases.item_editing.store import as_json
from services.cases.rules.workflow.states import OFFICER, SUPERVISOR


def is_officer(actor: Actor) -> bool:
    return actor.has_role(OFFICER) and bool(actor.department) and not actor.is_for_another


def is_editor(actor: Actor) -> bool:
    return is_officer(actor) and (actor.has_role("editor") or actor.has_role(SUPERVISOR))


def require_editor(actor: Actor) -> None:
    if not is_editor(actor):
        raise NotPermitted("edit_items")


def own_regions(actor: Actor, source: Source) -> list[str]:
    return [str(each["region"]) for code, each in split_by_region(source).items() if _is_own(actor, code, each)]


def can_read(actor: Actor, source: Source) -> bool:
    return bool(own_regions(actor, source))


def require_may_change(actor: Actor, before: Source | None, after: Source | None) -> None:
    """Every item that differs must be the actor's, before and after. So a district's editor can change the district's
    overrides, but nothing that other districts share."""
    old, new = (split_by_region(each) if each else {} for each in (before, after))
    for code, item in (*old.items(), *new.items()):
        if not _is_own(actor, code, item) and as_json(old.get(code)) != as_json(new.get(code)):
            raise NotPermitted("edit_items")


def list_changed_regions(before: Source | None, after: Source) -> list[str]:
    """Return the regions in which a reviewer must be competent. If nothing differs, these are all."""
    old = split_by_region(before) if before else {}
    new = split_by_region(after)
    changed = [item for code, item in (old | new).items() if as_json(old.get(code)) != as_json(new.get(code))]
    return [str(item["region"]) for item in changed or new.values()]


def _is_own(actor: Actor, code: str, item: Source) -> bool:
    return is_competent(actor, item["department"], str(item["region"]), code)
