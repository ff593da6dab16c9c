"""Members share a company's draft, but each has their own answers to the questions about the agent.

Reading a colleague's draft therefore takes nothing from them. A draft that does not record whose answers it has is
shared as a whole.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from typing import Any

from chassis.domain import for_whom as for_whom_fields
from chassis.domain.working_days import day_of
from services.cases.catalogue import applicant_facts
from services.cases.core import handler_id_masking
from services.cases.core.transaction import Transaction
from services.cases.documents.prefilling.form_fill import fill
from services.cases.documents.prefilling.queries import list_allowed_facts
from services.cases.filing.drafts.domain import Draft, Entry


def switch_to_actor(tx: Transaction, draft: Draft) -> Draft:
    """Return the draft with the actor's personal answers in place of a colleague's."""
    member = tx.actor.member
    if draft.members is None or member is None or member == draft.members.current:
        return draft
    # the choice says whom the personal answers are about
    for_whom = (for_whom_fields.CHOICE, for_whom_fields.NAME, for_whom_fields.ID_NUMBER)
    personal = {*for_whom, *_list_personal_fields(tx, draft.item, draft.item_version)}
    set_aside = dict(draft.members.set_aside)
    set_aside[draft.members.current] = {key: entry for key, entry in draft.entries.items() if key in personal}
    entries = {key: entry for key, entry in draft.entries.items() if key not in personal}
    entries.update(set_aside.pop(member, {}))
    versions = {
        key: version
        for key, version in draft.left_over_versions.items()
        if key not in _list_personal_fields(tx, draft.item, version)
    }
    return replace(
        draft,
        entries=entries,
        members=replace(draft.members, current=member, set_aside=set_aside),
        left_over={key: draft.left_over[key] for key in versions},
        left_over_versions=versions,
    )


def needs_prefill(tx: Transaction, draft: Draft) -> bool:
    return draft.members is not None and tx.actor.member not in (None, *draft.members.prefilled)


def prefill(tx: Transaction, draft: Draft, account: Mapping[str, Any] | None) -> Draft:
    """Fill in the facts of a member who is new to the draft. The revision stays: nothing changes for colleagues."""
    if draft.members is None or account is None or not needs_prefill(tx, draft):
        return draft
    item = tx.item(draft.item, draft.item_version)
    allowed = applicant_facts.OF_AGENT.intersection(list_allowed_facts(tx.actor) or applicant_facts.OF_AGENT)
    found = fill(item, list(applicant_facts.of_account(account)), draft.form, allowed, today=day_of(tx.now))
    entries = {name: Entry(value, 0, tx.actor.channel, source=source) for name, (value, source) in found.items()}
    members = replace(draft.members, prefilled=(*draft.members.prefilled, draft.members.current)).with_role(account)
    return replace(draft, entries={**entries, **draft.entries}, members=members)


def list_masked_fields(tx: Transaction, draft: Draft) -> handler_id_masking.MaskedFields:
    """Nothing is masked if the personal answers are known to be the reader's own."""
    if draft.members is not None:
        return {}
    return handler_id_masking.masked_fields(tx, tx.item(draft.item, draft.item_version))


def _list_personal_fields(tx: Transaction, item: str, version: int) -> set[str]:
    questions = tx.item(item, version).form.questions.values()
    return {
        question.name for question in questions if question.schema.get(applicant_facts.MARK) in applicant_facts.OF_AGENT
    }
