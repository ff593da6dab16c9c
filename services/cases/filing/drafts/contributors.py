"""Remembers who has begun a draft and who has typed into it, so that the history of its case can name them."""

from __future__ import annotations

from dataclasses import asdict, replace
from typing import Any

from onehall.contracts.actors import Actor
from services.cases.filing.drafts.domain import Contributor, Draft


def identify(actor: Actor) -> Contributor:
    return Contributor(actor.channel, actor.role)


def record(actor: Actor, before: Draft, after: Draft) -> Draft:
    """Return the draft with the actor among its typists, if their save has changed an answer that was not prefilled."""
    typist = identify(actor)
    has_typed = any(entry.revision > before.revision and entry.source is None for entry in after.entries.values())
    if not has_typed or typist in after.typed_by:
        return after
    return replace(after, typed_by=(*after.typed_by, typist))


def describe(filer: Actor, draft: Draft | None) -> dict[str, Any]:
    """Return details for the first entry of the history. There are none if whoever files has done everything there."""
    if draft is None or draft.begun_by is None:
        return {}
    own = (identify(filer), Contributor(filer.channel, None))
    if all(contributor in own for contributor in (draft.begun_by, *draft.typed_by)):
        return {}
    return {"begun_by": asdict(draft.begun_by), "typed_by": [asdict(typist) for typist in draft.typed_by]}
