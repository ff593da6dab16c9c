"""Drafts as plain JSON, with times in UTC."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

from chassis.domain import for_whom as for_whom_fields
from chassis.domain.question_kinds import as_meant
from chassis.domain.responses.drafts import DraftConflict, DraftSummary, DraftView, NewerVersion, SavedDraft
from chassis.util.timestamps import time_view
from services.cases.core import handler_id_masking
from services.cases.core.beneficiary_name import MAX_NAME_LENGTH
from services.cases.core.transaction import Transaction
from services.cases.filing.drafts import domain, member_answers, store
from services.cases.filing.drafts.carry_over import carry_over
from services.cases.filing.drafts.domain import Draft, Merge
from services.cases.filing.drafts.left_over import mask_left_over
from services.cases.rules import validation


def listed_view(draft: Any, tx: Transaction) -> DraftSummary:
    """Return what lists show of a draft. `draft` may be the row without the answers.

    `is_outdated` says that the draft must be renewed before it can be filed. `filed_as` is a case that the applicant
    has filed for the same item since. `is_withdrawn` says that its item is closed or withdrawn, so it cannot be filed.
    """
    return {
        "id": draft.id,
        "item": draft.item,
        "item_name": tx.catalogue.name_of(draft.item),
        "item_version": draft.item_version,
        "revision": draft.revision,
        "channel": draft.channel,
        "created_at": time_view(draft.created_at),
        "updated_at": time_view(draft.updated_at),
        "expires_at": time_view(draft.expires_at),
        "filed_as": draft.filed_as,
        "is_outdated": draft.item in tx.catalogue and tx.open_item(draft.item, draft.item_version) is None,
        "is_withdrawn": tx.catalogue.is_closed(draft.item),
    }


def named_in(tx: Transaction, draft_id: str, item: str, content: bytes) -> str | None:
    """Return whom a draft is about, if that was answered already. `content` is encrypted."""
    field = tx.catalogue.get(item).named_by if item in tx.catalogue else None
    is_members = tx.actor.is_company and field == "full_name"
    company = store.answer_in(tx.ciphers.drafts, draft_id, content, "company_name") if is_members else None
    answer = company or (store.answer_in(tx.ciphers.drafts, draft_id, content, field) if field else None)
    return answer[:MAX_NAME_LENGTH] if isinstance(answer, str) and answer else None


def draft_view(draft: Draft, tx: Transaction) -> DraftView:
    """Return the whole draft, and what a newer version of its item would change.

    `newer` is None or `{"version", "fits", "left_over"}`: the names of the answers that would be kept and of those that
    would not. It is also None if only the wording of the item has changed. The draft's own `left_over` has answers
    that an earlier renewal left. `is_lost` says that the answers can no longer be read. `sources` maps fields that were
    filled in automatically, and not changed since, to the source of their value.
    """
    masked = member_answers.list_masked_fields(tx, draft)
    return {
        **listed_view(draft, tx),
        "form": handler_id_masking.mask(masked, _with_computed(draft, tx)),
        "sources": draft.sources,
        "left_over": mask_left_over(tx, draft),
        "is_lost": draft.is_lost,
        "newer": _newer(draft, tx),
    }


def saved_view(merge: Merge, tx: Transaction, base: int, sent: dict[str, Any]) -> SavedDraft:
    """Return the result of a save. `conflicts` were not saved. `changed` are the values that others have saved since
    `base`."""
    draft = merge.draft
    item = tx.item(draft.item, draft.item_version)
    masked = member_answers.list_masked_fields(tx, draft)
    typed = {name: as_meant(item.form.questions[name].schema, sent.get(name)) for name in masked}

    def shown(answers: dict[str, Any]) -> dict[str, Any]:
        # a page would replace a number that is being typed by its mask
        return handler_id_masking.mask(
            {name: masked[name] for name in masked if answers.get(name) != typed[name]}, answers
        )

    conflicts: list[DraftConflict] = [
        {
            "field": each.field,
            "stands": shown({each.field: each.stands})[each.field],
            "refused": shown({each.field: each.refused})[each.field],
            "channel": each.channel,
        }
        for each in merge.conflicts
    ]
    conflicting = {each.field for each in merge.conflicts}
    changed = {
        name: entry.value
        for name, entry in draft.entries.items()
        if base < entry.revision and name not in conflicting and not domain.is_order(name)
    }
    if not tx.actor.is_page:
        changed = for_whom_fields.without_fields(changed)
    return {
        **listed_view(draft, tx),
        "form": shown(_with_computed(draft, tx)),
        "sources": draft.sources,
        "conflicts": conflicts,
        "changed": shown(changed),
    }


def _with_computed(draft: Draft, tx: Transaction) -> dict[str, Any]:
    return validation.add_computed(draft.form, tx.item(draft.item, draft.item_version).validator)


def _newer(draft: Draft, tx: Transaction) -> NewerVersion | None:
    published = tx.catalogue.get(draft.item) if draft.item in tx.catalogue else None
    if published is None or not published.is_online or tx.open_item(draft.item, draft.item_version):
        return None
    before = tx.item(draft.item, draft.item_version).form
    carried = carry_over(
        replace(draft, left_over={}),
        published.version,
        published.form,
        before,
        channel=draft.channel,
        at=draft.updated_at,
    )
    return {
        "version": published.version,
        "fits": [name for name in draft.answers if name not in carried.left_over],
        "left_over": list(carried.left_over),
    }
