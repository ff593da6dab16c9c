"""The use cases of drafts. Each function does its work in one transaction."""

from __future__ import annotations

import re
import uuid
from collections.abc import Mapping
from dataclasses import replace
from datetime import datetime
from typing import Any, NamedTuple

from chassis.db import job_scheduler
from chassis.db.database import Session
from chassis.db.job_scheduler import Due
from chassis.domain.filing_options import FilingOptions
from chassis.domain.responses.drafts import DraftView, SavedDraft
from chassis.messaging import outbox
from onehall.contracts import access
from onehall.contracts.actors import SYSTEM, Actor
from onehall.contracts.authorization import may_file
from onehall.contracts.errors import DraftChanged, InvalidInput, NotFound, TooManyDrafts
from onehall.contracts.events import DraftExpired, DraftExpiring, DraftItemWithdrawn
from services.cases.catalogue.applicant_facts import CERTIFICATE, SOURCES, Known
from services.cases.core import access_log, draft_access, handler_id_masking
from services.cases.core.route_check import require_route
from services.cases.core.store import Filing
from services.cases.core.transaction import Transaction
from services.cases.documents.applicant_identity.requirement import require_verified
from services.cases.documents.evidence.draft_cleanup import end_of_drafts
from services.cases.documents.prefilling.queries import identify_subject, known_answers
from services.cases.filing.application_payload import Application
from services.cases.filing.drafts import (
    bank_accounts,
    contributors,
    domain,
    for_whom,
    licence_prefill,
    member_answers,
    prefills,
    silent_sessions,
    store,
)
from services.cases.filing.drafts.carry_over import carry_over
from services.cases.filing.drafts.changes import require_object, require_within_limits, split
from services.cases.filing.drafts.domain import MAX_DRAFTS, REMINDED_BEFORE, Draft, SaveId
from services.cases.filing.drafts.row_files import require_ids_of_edited_rows
from services.cases.filing.drafts.signed_prints import outdate_prints
from services.cases.filing.drafts.views import draft_view, saved_view
from services.cases.rules import validation
from services.cases.rules.workflow import roles

EXPIRY_CHECK = "draft.look-after"
"""The name of the scheduled event that reminds of a draft and later deletes it."""

_SAVE = re.compile(r"([A-Za-z0-9_-]{1,64})(?:\.([0-9]{1,15}))?")


def save_draft(
    tx: Transaction,
    draft_id: str,
    item: str | None,
    changes: object,
    base: int | None,
    *,
    is_strict: bool = False,
    sources: Mapping[str, str] | None = None,
    save: object = None,
    item_version: int | None = None,
    about: tuple[Known, ...] = (),
    asks_for_whom: bool = False,
    account: Mapping[str, Any] | None = None,
) -> SavedDraft:
    """Save changed answers in a draft, in their canonical spelling.

    `base` is the revision of the draft that the sender knew; 0 begins a new draft. Without `base`, the changes apply to
    the current revision. If others have changed the draft since `base`, the changes of both are merged by field. With
    `is_strict`, `DraftChanged` is raised in this case, and nothing is saved.

    The only check is that the fields exist. Other errors are reported when the form is filed. `sources` maps fields
    that no person has typed to the source of their value, one of `applicant_facts.SOURCES`.

    `save` is the id of this save (`domain.SaveId`), if the sender gives it one. `about` and `asks_for_whom` are only
    for a new draft.
    """
    applicant = roles.applicant_of(tx.actor)
    values, filled, save_id = require_object(changes), _require_sources(sources or {}), _require_save(save)
    before = lock_draft(tx, draft_access.require_id(draft_id))
    draft = before or replace(
        _begin(tx, draft_id, item, base, item_version, account), about=about, asks_for_whom=asks_for_whom
    )
    offered = tx.item(draft.item, draft.item_version)
    validator = offered.validator
    if masked := handler_id_masking.masked_fields(tx, offered):
        # a page that is out of date sends the number that was there before
        for stored in (draft.answers, {name: entry.before for name, entry in draft.entries.items()}):
            values = handler_id_masking.unmask(masked, values, stored)
    known = draft.revision if base is None else base
    values = split(values, validator, draft, known, save_id, for_whom.list_fields(tx, offered, draft))
    if is_strict and domain.has_unseen_changes(draft, known, save_id):
        raise DraftChanged(draft.id, draft.revision)
    merge = domain.merge(draft, values, known, channel=applicant.channel, at=tx.now, sources=filled, save=save_id)
    require_ids_of_edited_rows(tx, offered, require_object(changes), draft, merge.draft)
    saved = contributors.record(applicant, draft, merge.draft)
    saved = prefills.record(draft, saved, filled)
    saved = for_whom.follow_choice(tx, offered, draft, saved)
    saved = licence_prefill.follow_choice(tx, offered, draft, saved)
    saved = prefills.drop_unfitting(tx, offered, draft, saved, values.keys() - filled.keys())
    saved = bank_accounts.record_authors(tx.actor, offered, draft, saved, filled)
    merge = replace(merge, draft=silent_sessions.record_authors(tx, draft, saved))
    require_within_limits(merge.draft, draft, validator)
    access_log.log_personal_data_access(tx, draft.applicant, access.DRAFT)
    _persist(tx, merge.draft, before)
    outdate_prints(tx, draft, offered, merge.draft.form)
    return saved_view(merge, tx, known, require_object(changes))


def begin_draft(
    tx: Transaction,
    draft_id: str,
    item: str,
    account: Mapping[str, Any] | None,
    form: object = None,
    *,
    is_ahead: bool = False,
    save: object = None,
    item_version: int | None = None,
    stated: Mapping[str, Any] | None = None,
    asks_for_whom: bool = False,
) -> SavedDraft:
    """Begin a draft that is filled in with what the platform knows. Answers in `form` replace known ones.

    `account` is the response of `identity.get_known_facts`. If the draft exists, what a person has typed there stays.
    With `is_ahead`, fields are filled in even if the form will only show them after other answers. `item_version` is
    the earlier version whose questions were answered, for example without a network. `stated` are answers from a
    certificate, which replace known ones, too.
    """
    roles.require_registered(account)
    if tx.actor.counter:
        # a counter has no start page, which tells everybody else before they type
        require_verified(tx, item, account)
    given = require_object(form or {})
    stated = stated or {}
    found = known_answers(tx, item, account, {**stated, **given}, is_ahead=is_ahead)
    found |= {name: (value, CERTIFICATE) for name, value in stated.items() if name not in given}
    if item_version is not None:
        published = tx.catalogue.get_online(item).form.questions
        answered = tx.item(item, item_version).form.questions
        found = {name: known for name, known in found.items() if answered.get(name) == published.get(name)}
    answers = {name: value for name, (value, _) in found.items()}
    sources = {name: source for name, (_, source) in found.items()}
    about = identify_subject(tx.actor, account, tx.catalogue.get_online(item), stated)
    return save_draft(
        tx,
        draft_id,
        item,
        answers | given,
        0,
        sources=sources,
        save=save,
        item_version=item_version,
        about=about,
        asks_for_whom=asks_for_whom,
        account=account,
    )


def _begin(
    tx: Transaction,
    draft_id: str,
    item: str | None,
    base: int | None,
    item_version: int | None,
    account: Mapping[str, Any] | None,
) -> Draft:
    applicant = roles.applicant_of(tx.actor)
    if item is None:
        raise NotFound("draft", draft_id)
    roles.require_mandate_for(tx.actor, item)
    offered = tx.catalogue.get_online(item)
    require_route(tx.catalogue, applicant, offered)
    roles.require_audience(applicant, offered.description["audience"])
    if item_version is not None:
        offered = tx.item(offered.code, item_version)
        if not offered.is_online:
            raise NotFound("item", item)
    known = draft_access.require_id(draft_id)
    draft_count = store.lock_and_count(tx.session, known, applicant.subject)
    if base != 0 or store.is_filed(tx.session, known, applicant.subject):
        # the draft was deleted or filed elsewhere, and a late request must not bring it back
        raise NotFound("draft", known)
    max_drafts = MAX_DRAFTS * draft_access.quota_factor_of(applicant.subject)
    if draft_count >= max_drafts:
        raise TooManyDrafts(max_drafts)
    draft = domain.begun(known, applicant.subject, offered.code, offered.version, channel=applicant.channel, at=tx.now)
    draft = replace(draft, begun_by=contributors.identify(applicant))
    return (
        replace(draft, members=domain.Members.only(applicant.member).with_role(account)) if applicant.member else draft
    )


def _persist(tx: Transaction, draft: Draft, before: Draft | None) -> None:
    if before is not None:
        if draft is not before:
            store.update(tx.session, tx.ciphers.drafts, draft)
        return
    if not store.insert(tx.session, tx.ciphers.drafts, draft):
        # the id is another person's draft, or a second browser tab has just begun the same draft
        raise NotFound("draft", draft.id)
    _schedule_expiry_check(tx.session, draft.id, draft.applicant, draft.expires_at - REMINDED_BEFORE)


def join_draft(tx: Transaction, draft_id: str, account: Mapping[str, Any] | None) -> None:
    """Fill in the facts of a member who opens a colleague's draft for the first time."""
    before = require_draft(tx, draft_id)
    _persist(tx, member_answers.prefill(tx, before, account), before)


def renew_draft(tx: Transaction, draft_id: str) -> DraftView:
    """Move the draft to the published version of its form. Answers that fit are kept; the others are listed.

    The result shows the answers, so the access is logged, as in `get_draft`.
    """
    draft = require_draft(tx, draft_id)
    offered = tx.catalogue.get_online(draft.item)
    access_log.log_personal_data_access(tx, draft.applicant, access.DRAFT)
    if offered.version != draft.item_version:
        before = tx.item(draft.item, draft.item_version).form
        renewed = carry_over(draft, offered.version, offered.form, before, channel=tx.actor.channel, at=tx.now)
        outdate_prints(tx, draft, offered, renewed.form)
        draft = silent_sessions.require_open(tx, renewed)
        store.update(tx.session, tx.ciphers.drafts, draft)
    return draft_view(draft, tx)


def delete_draft(tx: Transaction, draft_id: str) -> None:
    draft = require_draft(tx, draft_id)
    _delete(tx.session, draft.id, draft.applicant)


def lock_draft(tx: Transaction, draft_id: str) -> Draft | None:
    """Return the draft and lock it for this transaction. Return None if it was filed, was deleted or never existed."""
    draft = store.lock(tx.session, tx.ciphers.drafts, draft_id, roles.applicant_of(tx.actor).subject)
    if draft is None:
        return None
    _require_mine(tx.actor, draft)
    return silent_sessions.require_open(tx, prefills.drop_rejected(tx, member_answers.switch_to_actor(tx, draft)))


def require_draft(tx: Transaction, draft_id: str) -> Draft:
    """Lock the draft for this transaction and return it. Raise `NotFound` if there is none."""
    # raise the error for actors who cannot have drafts first, so that it does not depend on the id
    roles.applicant_of(tx.actor)
    draft = lock_draft(tx, draft_access.require_id(draft_id))
    if draft is None:
        raise NotFound("draft", draft_id)
    return draft


def lock_application(tx: Transaction, draft_id: str, options: FilingOptions) -> Application | None:
    """Lock a draft to file it, and return it as an application with the answers that the form still asks for.

    Return None if the draft was filed, was deleted or never existed. Raise `DraftChanged` if it is newer than the
    revision that the applicant has checked.
    """
    draft = lock_draft(tx, draft_id)
    if draft is None:
        return None
    revision = options.get("revision")
    if revision is not None and revision != draft.revision:
        raise DraftChanged(draft.id, draft.revision)
    if revision is None and options.get("confirmations"):
        # somebody else may have changed the draft since it was read
        raise InvalidInput([validation.field_error("/revision", "required", True)])
    draft = member_answers.prefill(tx, draft, tx.account)
    item = tx.item(draft.item, draft.item_version)
    sent = Application.of(draft.item, validation.only_asked(draft.form, item.validator), draft.id, options)
    return replace(
        sent,
        draft=draft.id,
        contributors=contributors.describe(tx.actor, draft),
        item_version=draft.item_version,
        documents=None,
        consents=sent.consents or None,
        for_whom=sent.for_whom or for_whom.to_request(tx, item, draft),
    )


class Reserved(NamedTuple):
    """The id of the draft that a filing may come from, and what the history says about those who have worked on it."""

    draft: str | None
    contributors: Mapping[str, Any]


def reserve_for_filing(tx: Transaction, filing: Filing, revision: int | None) -> Reserved:
    """Take the idempotency key of a form as the id of a draft, if it can be one.

    A page may save its answers in a draft, and then file them as a form with the draft's id as the key. Until the end
    of the transaction, a late save cannot create this draft. Raise `DraftChanged` if it is newer than `revision`.
    """
    if filing.draft:
        return Reserved(filing.draft, filing.contributors)
    draft_id = draft_access.parse_id(filing.idempotency_key)
    if draft_id is None:
        return Reserved(None, {})
    draft_access.block_creation(tx.session, draft_id)
    if revision is None:
        return Reserved(draft_id, {})
    draft = store.lock(tx.session, tx.ciphers.drafts, draft_id, filing.applicant)
    if draft is not None and draft.revision != revision:
        raise DraftChanged(draft_id, draft.revision)
    return Reserved(draft_id, contributors.describe(tx.actor, draft))


def hold_draft(session: Session, key: str | None, applicant: str) -> str | None:
    """Lock the draft whose id is the idempotency key `key`, and return its id. Return None if there is no such draft.

    Most filings have no draft and need no lock. The lock order is: first the draft, then the case, then the files. A
    transaction that has already locked the draft's row must not call this, because this function locks the draft's id
    before the row.
    """
    known = draft_access.parse_id(key)
    return known if known is not None and draft_access.hold(session, known, applicant) else None


def file_draft(session: Session, draft: str | None, applicant: str, item: str) -> None:
    """Delete the draft after it was filed, if there is one.

    A retry still finds the case, because the draft's id is the idempotency key of the filing. A draft of another item
    stays even if the key is the same, because the sender may have a mandate for this item only.
    """
    if draft is not None:
        _delete(session, draft, applicant, item)


def check_expiry(tx: Transaction, due: Due) -> None:
    """Remind the owner of a draft that expires soon, or delete an expired one and notify them."""
    draft = store.lock(tx.session, tx.ciphers.drafts, due.data["draft"], due.data["applicant"])
    if draft is None:
        return
    if tx.now >= draft.expires_at:
        _delete(tx.session, draft.id, draft.applicant)
        _notify(tx, draft, DraftExpired)
    elif tx.now >= draft.expires_at - REMINDED_BEFORE:
        _notify(tx, draft, DraftExpiring)
        _schedule_expiry_check(tx.session, draft.id, draft.applicant, draft.expires_at)
    else:
        _schedule_expiry_check(tx.session, draft.id, draft.applicant, draft.expires_at - REMINDED_BEFORE)


def notify_of_withdrawal(session: Session, item: str, successor: str | None, now: datetime) -> int:
    """Notify each person who has drafts of a withdrawn item once, and return how many they are."""
    owners = [each for each in store.list_owners(session, item, now) if not roles.is_filer(each[0])]
    for applicant, draft in owners:
        notice = DraftItemWithdrawn(str(uuid.uuid4()), draft, item, applicant, successor or "-")
        outbox.add(session, notice, sequence=1, actor=SYSTEM)
    return len(owners)


def schedule_expiry_after_merge(session: Session, draft_id: str, applicant: str, expires_at: datetime) -> None:
    """Schedule the reminder and the deletion of a draft that has moved to another account of the same person."""
    _schedule_expiry_check(session, draft_id, applicant, expires_at - REMINDED_BEFORE)


def _delete(session: Session, draft_id: str, applicant: str, item: str | None = None) -> None:
    """Delete the draft and the evidence that registries gave for it."""
    end_of_drafts(session, applicant, draft_id, item)
    store.delete(session, draft_id, applicant, item)


def _notify(tx: Transaction, draft: Draft, event: type[DraftExpired] | type[DraftExpiring]) -> None:
    """Notify the person about their draft. A partner is no person, and has no inbox. Both messages invite to apply, so
    there are none about a closed item."""
    if roles.is_filer(draft.applicant) or tx.catalogue.is_closed(draft.item):
        return
    notice = event(notice=str(uuid.uuid4()), draft=draft.id, item=draft.item, applicant=draft.applicant)
    outbox.add(tx.session, notice, sequence=1, actor=SYSTEM)


def _schedule_expiry_check(session: Session, draft_id: str, applicant: str, at: datetime) -> None:
    # the time is part of the key, because the row of the running event is deleted after its handler and the new row
    # must stay
    key = f"{draft_id} {at.isoformat()}"
    job_scheduler.at(session, at, EXPIRY_CHECK, key, {"draft": draft_id, "applicant": applicant})


def _require_mine(actor: Actor, draft: Draft) -> None:
    if not may_file(actor, draft.item):
        raise NotFound("draft", draft.id)


def _require_save(save: object) -> SaveId | None:
    """Return the id of a save. It names the open form, and after a dot it may have a number that rises with each save
    of this form. Raise `InvalidInput` for any other text."""
    if save is None:
        return None
    found = _SAVE.fullmatch(save) if isinstance(save, str) else None
    if found is None:
        raise InvalidInput([validation.field_error("/save", "pattern", _SAVE.pattern)])
    return SaveId(found[1], int(found[2]) if found[2] else None)


def _require_sources(sources: Mapping[str, str]) -> Mapping[str, str]:
    if not set(SOURCES).issuperset(sources.values()):
        raise InvalidInput([validation.field_error("/sources", "enum", list(SOURCES))])
    return sources
