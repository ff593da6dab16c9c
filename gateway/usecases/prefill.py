"""Prefills the form of an item with what the platform knows about a person, so that nobody is asked for it again.

This takes two RPCs. `identity` says what the account has confirmed. `cases` adds certificates and earlier cases, and
decides what of all this the form may show to whom.
"""

from __future__ import annotations

from typing import Any

from chassis.domain.responses.drafts import DraftFile, KnownAnswers, SavedDraft
from gateway.auth.channels import VISIT_CHANNEL
from gateway.rpc.client import Rpc
from gateway.rpc.methods import cases
from gateway.usecases.filing_context import account_of
from gateway.web.page import Page
from onehall.contracts.actors import Actor


async def known_answers(rpc: Rpc, actor: Actor, item: str) -> KnownAnswers:
    """Return what the platform knows about the person for whom `actor` makes the call, as answers for the form of an
    item."""
    account = await account_of(rpc, actor)
    return await rpc.by(actor).call(cases.get_known_answers, item, account)


async def begin_prefilled(
    rpc: Rpc, actor: Actor, draft: str, item: str, form: dict[str, Any], **options: Any
) -> SavedDraft:
    """Begin a draft with everything that the platform knows about the person, and return the draft. If `form` has
    another answer for a field, that one is used. `options` are further arguments of `cases.begin_draft`."""
    account = await account_of(rpc, actor)
    return await rpc.by(actor).call(cases.begin_draft, draft, item, account, form, **options)


async def begin_draft(page: Page, item: str, key: str, answers: dict[str, Any] | None = None) -> str:
    """Begin a draft for a page, and return its id. The id is the idempotency key `key`, so a button that is pressed
    twice begins only one draft.

    `answers` are answers that the person gave before the form was opened.
    """
    _ = page.signed_in
    draft: str = (await begin_prefilled(page.rpc, page.actor, key, item, answers or {}))["id"]
    return draft


async def get_prefilled_draft(rpc: Rpc, actor: Actor, draft: str) -> DraftFile:
    """Return a draft. If a member opens a colleague's for the first time, their own facts are filled in first."""
    found = await rpc.by(actor).call(cases.get_draft, draft)
    if not found.get("is_new_to_member"):
        return found
    await rpc.by(actor).call(cases.join_draft, draft, await account_of(rpc, actor))
    return await rpc.by(actor).call(cases.get_draft, draft)


def source_of(page: Page, source: str) -> str:
    """Return a text that says where an answer comes from, such as "your account". A clerk reads "their account"."""
    return page.translate.word("answer-source-theirs" if page.channel is VISIT_CHANNEL else "answer-source", source)
