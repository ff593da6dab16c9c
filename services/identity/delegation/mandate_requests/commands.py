"""Makes, accepts, declines and confirms mandate requests, which are requests to act for another person. There is one
function for each use case, and each needs one transaction."""

from __future__ import annotations

import uuid
from dataclasses import replace
from typing import Final

from chassis.messaging import outbox
from onehall.contracts import access
from onehall.contracts.errors import Fault, InvalidInput, NotFound, NotPermitted
from onehall.contracts.events import MandateAgreed
from onehall.contracts.security import MANDATE_GIVEN
from services.identity.authentication.auth_factors.sign_in_methods import require_not_refused
from services.identity.authentication.counter_presence.domain import CHANNEL, CLERK
from services.identity.authentication.otp.commands import announce
from services.identity.authentication.otp.domain import MANDATE_ASKED
from services.identity.authentication.security_notices.commands import notify_change
from services.identity.core.audit_log.commands import record_action
from services.identity.core.audit_log.domain import DataAccess
from services.identity.core.identifiers import domain as identifiers
from services.identity.core.identifiers import invited
from services.identity.core.rate_limits.domain import MANDATE_REQUEST, REQUESTED_PHONE
from services.identity.core.rate_limits.limiter import enforce_rate_limit
from services.identity.core.rate_limits.store import take
from services.identity.core.transaction import Transaction
from services.identity.delegation.mandate_requests import domain, store
from services.identity.delegation.mandate_requests.domain import AGREED, DECLINED, TAKEN_BACK, MandateRequest
from services.identity.delegation.mandates import store as mandates
from services.identity.delegation.mandates.domain import AUTHORISATION, Mandate, require_known_client, require_own

_PHONE: Final = identifiers.PHONE


def ask(tx: Transaction, phone: object, item: object, locale: str) -> str:
    """Ask the owner of a phone number to let the caller act for them. `item` is the service item for which this is
    needed, or None for everything. Return the id of the request.

    The response does not show whether an account has the number. The number gets a text message, and its owner finds
    the request after signing in or registering. If the caller repeats a request that still waits, there is no second
    request and no second message. Raise `InvalidInput` or `TooManyAttempts`.
    """
    session, now = tx.session, tx.now
    agent = require_known_client(tx.actor)
    number = identifiers.normalize(_PHONE, phone) if isinstance(phone, str) else None
    if number is None:
        raise InvalidInput([Fault(pointer="/phone", rule="format", value=_PHONE)])
    its_item = domain.require_item(item)
    indexes = tx.keys.vault.indexes(_PHONE, number)
    if any(store.holds(session, agent, index) for index in indexes):
        raise InvalidInput([Fault(pointer="/phone", rule="not", value="yourself")])
    # lock the account, so that pressing the button twice makes only one request
    mandates.lock_account(session, agent)
    waiting = store.find_open(session, agent, indexes, its_item, now)
    if waiting is not None:
        return waiting.id
    enforce_rate_limit(tx, [tx.keys.limits.bucket(MANDATE_REQUEST, agent)])
    index = tx.keys.vault.encrypt(agent, _PHONE, number).index
    if len(indexes) > 1:
        # during key rotation, the owner finds the request only under the blind index that their own number has
        index = store.index_of_holder(session, indexes) or index
    request = MandateRequest(str(uuid.uuid4()), agent, index, identifiers.mask(_PHONE, number), its_item, now)
    # if the person has declined such a request before, send no message. They still find the request after signing in
    is_welcome = not store.was_declined(session, agent, indexes)
    store.add(session, request)
    invited.keep(session, tx.keys.vault, agent, (_PHONE, number), now + domain.ANSWER_PERIOD)
    if is_welcome and not take(session, [tx.keys.limits.bucket(REQUESTED_PHONE, number)], now):
        announce(tx, number, locale, MANDATE_ASKED)
    return request.id


def agree(tx: Transaction, request_id: object) -> str | None:
    """Agree to a request, as the owner of the phone number. Return the id of the new permission to act (the mandate),
    which is valid at once.

    If the request is about everything, return None, because a clerk must first see documents. Raise `NotFound` if the
    request is unknown or somebody else was asked.
    """
    principal = require_known_client(tx.actor)
    mandates.lock_account(tx.session, principal)
    require_not_refused(tx, principal)
    request = _require_asked(tx, request_id, principal)
    mandate = _mandate(tx, request, principal) if request.item is not None else None
    if mandate is not None:
        mandates.add(tx.session, mandate)
        notify_change(tx, principal, MANDATE_GIVEN)
    its_id = mandate.id if mandate else None
    store.answer(tx.session, request.id, answer=AGREED, answered_at=tx.now, principal=principal, mandate=its_id)
    _notify_agent(tx, request)
    return its_id


def end(tx: Transaction, request_id: object) -> None:
    """End a request to act for another person. The owner of the phone number declines it with this, and the person who
    made it withdraws it. Raise `NotFound`."""
    subject = require_own(tx.actor)
    request = store.load(tx.session, request_id)
    is_over = request is None or not (request.is_open(tx.now) or request.needs_counter(tx.now))
    if request is None or is_over or not _concerns(tx, request, subject):
        raise NotFound("mandate_request")
    answer = TAKEN_BACK if request.agent == subject else DECLINED
    store.answer(tx.session, request.id, answer=answer, answered_at=tx.now, principal=None)


def confirm(tx: Transaction, request_id: object) -> str:
    """Confirm a request to act for another person in everything, as a clerk who has seen the documents. One of the two
    people must be at the counter. Return the id of the new permission to act (the mandate).

    If the person at the counter is the one who was asked, they agree there. If it is the one who made the request, the
    other person must have agreed before. Raise `NotFound`, or `NotPermitted` unless the clerk is serving one of the two
    now.
    """
    actor = tx.actor
    if actor.act is None or actor.channel != CHANNEL or actor.role != CLERK or actor.is_absent:
        raise NotPermitted("confirm_mandate_request")
    request = store.load(tx.session, request_id)
    if request is None or request.item is not None or not _concerns(tx, request, actor.subject):
        raise NotFound("mandate_request")
    is_agreed = request.needs_counter(tx.now)
    if not (is_agreed or (request.is_open(tx.now) and request.agent != actor.subject)):
        raise NotFound("mandate_request")
    principal = request.principal or actor.subject
    if actor.act in (principal, request.agent):
        # clerks must not confirm requests that they have made or that were made to them
        raise NotPermitted("confirm_mandate_request")
    mandate = replace(_mandate(tx, request, principal), confirmed_by=actor.act)
    mandates.add(tx.session, mandate)
    notify_change(tx, principal, MANDATE_GIVEN)
    store.answer(tx.session, request.id, answer=AGREED, answered_at=tx.now, principal=principal, mandate=mandate.id)
    if request.agent != actor.subject:
        _notify_agent(tx, request)
    data_access = DataAccess.by(actor, principal, access.MANDATE, role=CLERK, purpose=access.COUNTER)
    record_action(tx, replace(data_access, viewer=actor.act))
    return mandate.id


def _notify_agent(tx: Transaction, request: MandateRequest) -> None:
    outbox.add_alone(tx.session, [MandateAgreed(notice=str(uuid.uuid4()), account=request.agent)], tx.actor)


def _require_asked(tx: Transaction, request_id: object, subject: str) -> MandateRequest:
    """Return a request that this person was asked and has not answered yet. Its row stays locked until the transaction
    ends. Raise `NotFound`."""
    request = store.load(tx.session, request_id)
    is_theirs = request is not None and request.agent != subject and _concerns(tx, request, subject)
    if request is None or not is_theirs or not request.is_open(tx.now):
        raise NotFound("mandate_request")
    return request


def _concerns(tx: Transaction, request: MandateRequest, subject: str) -> bool:
    """Return whether the person has made the request, has agreed to it, or owns the phone number to which it was
    made."""
    if subject in (request.agent, request.principal):
        return True
    return request.principal is None and store.holds(tx.session, subject, request.phone_index)


def _mandate(tx: Transaction, request: MandateRequest, principal: str) -> Mandate:
    now = tx.now
    return Mandate(
        id=str(uuid.uuid4()),
        kind=AUTHORISATION,
        principal=principal,
        agent=request.agent,
        named=None,
        item=request.item,
        number=None,
        created_at=now,
        ends_at=now + domain.mandate_lifetime(request.item),
        accepted_at=now,
        client=tx.actor.client,
    )
