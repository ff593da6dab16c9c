"""Federated login: signs people in who come back from an upstream (an external login), and finds their account here.

The process that calls upstreams has encrypted its response for this service (`upstreams.encrypted_response`). People
whose login is linked with an account are signed in. All others see one page first (`pending_upstream_logins`).
"""

from __future__ import annotations

import logging
from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from typing import Any

from chassis.db import cooldown_keys
from onehall.contracts import security
from onehall.contracts.actors import SILENT
from onehall.contracts.errors import SignInRefused
from services.identity.authentication.auth_factors.domain import MULTI, UPSTREAM
from services.identity.authentication.auth_factors.sign_in_methods import can_confirm_by_phone
from services.identity.authentication.auth_factors.upstream_links import link
from services.identity.authentication.security_notices.commands import notify_change
from services.identity.authentication.upstreams import encrypted_response, store
from services.identity.authentication.upstreams.domain import AGE_MARGIN, NOT_FOR, UNKNOWN_AGE, WECHAT, Refusal, Why
from services.identity.authentication.upstreams.encrypted_response import UpstreamResponse
from services.identity.core import metrics, password_hashing
from services.identity.core import store as identity_store
from services.identity.core.accounts.domain import Account
from services.identity.core.audit_log import sign_ins
from services.identity.core.identifiers import store as persons
from services.identity.core.text_validation import is_name
from services.identity.core.transaction import Transaction
from services.identity.delegation.mandates import store as mandates
from services.identity.login import account_matching, two_factor, upstream_accounts
from services.identity.login.browser_session import Browser
from services.identity.login.pending_upstream_logins import Arrival, document_of, save_arrival, take_arrival
from services.identity.login.upstream_name_sync import sync_name
from services.identity.people.account_recovery import store as recovery_store
from services.identity.people.account_recovery import waiting_period
from services.identity.people.persons import account_merge
from services.identity.people.staff.role_sync import sync_roles_at_sign_in

log = logging.getLogger(__name__)

NOTIFY_INTERVAL = timedelta(days=1)
"""How soon the owner gets another notice that an upstream names another ID number for them."""


@dataclass(frozen=True, slots=True)
class _Found:
    """The result of looking for a person's account: the account (`subject`), or `why` they must see a page first, or
    why nobody is signed in (`refusal`)."""

    subject: str = ""
    why: Why | None = None
    refusal: Refusal | None = None
    is_silent: bool = False


def sign_in(
    tx: Transaction,
    encrypted: str,
    browser: Browser,
    target: str,
    *,
    is_expected: bool,
    needs_fresh: bool,
    max_age: int | None = None,
) -> dict[str, Any]:
    """Sign in the person who came back from an upstream. Return the result of `two_factor.begin`. If they must answer
    a question first, return `arrival`, a secret by which `get_arrival` finds it. If nobody can be signed in, return
    `refused`, which says why.

    `is_expected` says whether this browser has requested this response. `needs_fresh` demands that the person has just
    proved who they are, and `max_age` that they have within so many seconds. Both come from the browser, so they only
    decide what the person is asked: the authorization endpoint checks the client's own demands.

    Raise `SignInRefused` for a response that we have not encrypted, or that was used before.
    """
    response = encrypted_response.decrypt(tx.keys.cipher(encrypted_response.PURPOSE), encrypted, tx.now)
    used = cooldown_keys.key_of("upstream-answer", response.id) if response else b""
    if response is None or not cooldown_keys.claim(tx.session, [used], 2 * encrypted_response.LIFETIME, tx.now):
        raise SignInRefused
    is_too_old = max_age is not None and (tx.now - _proved_at(tx, response) + AGE_MARGIN).total_seconds() > max_age
    needs_proof = (needs_fresh or is_too_old) and not response.is_fresh
    if needs_proof and not needs_fresh and response.person.signed_in_at is not None:
        return {"refused": Refusal.TOO_OLD}
    found = _find(tx, response)
    why = found.why or (None if is_expected or found.refusal else Why.ASKED)
    if why is not None:
        return save_arrival(tx, Arrival(response, why, browser.channel, target, browser.request, needs_proof))
    return _open(tx, response, found, browser, needs_proof=needs_proof)


def _proved_at(tx: Transaction, response: UpstreamResponse) -> datetime:
    return min(response.person.signed_in_at or tx.now - UNKNOWN_AGE, tx.now)


def accept_arrival(
    tx: Transaction, secret: str, browser: Browser, locale: str, *, wants_new: bool = False
) -> dict[str, Any]:
    """Sign the person in, because they have pressed "continue" on the page that they saw first. If they have no
    account, make one. Return the same as `sign_in`, the page `next`, the name of the `upstream`, and whether a new
    account needs a phone number (`needs_phone`).

    If an account has their phone number, email address or ID number, they get a new one only with `wants_new`. Raise
    `SessionEnded` if they took too long, or have pressed twice.
    """
    arrival = take_arrival(tx, secret)
    response, found = arrival.answer, _find(tx, arrival.answer)
    if found.why in (Why.KNOWN, Why.NAMELESS) or found.why not in (None, arrival.why):
        # the person has registered in another way in the meantime, or has removed the link, and must know what follows
        # now
        return save_arrival(tx, replace(arrival, why=found.why)) | {"next": arrival.next}
    is_new = found.why is not None
    if is_new and not wants_new and account_matching.find_match(tx, response.person, document_of(response.person)):
        return save_arrival(tx, arrival) | {"next": arrival.next}
    if found.why is not None:
        found = _Found(upstream_accounts.register(tx, response, found.why, locale))
    here = replace(browser, channel=arrival.channel, request=arrival.request)
    needs_phone = is_new and not upstream_accounts.has_address(tx, found.subject)
    opened = _open(tx, response, found, here, needs_proof=arrival.needs_proof)
    return opened | {"next": arrival.next, "needs_phone": needs_phone, "upstream": response.upstream}


def _find(tx: Transaction, response: UpstreamResponse) -> _Found:
    """Find the account of the person who came back from the upstream. Until this transaction ends, nobody can give them
    another one."""
    person, session, vault = response.person, tx.session, tx.keys.vault
    kind = store.lock_person(session, response.upstream, person.subject)
    if kind is None:
        return _Found(refusal=Refusal.CLOSED)
    document = document_of(person)
    linked = _find_linked(tx, response)
    if linked is not None:
        is_same = document is None or account_matching.has_same_number(tx, linked, document)
        return _Found(linked, refusal=None if is_same else Refusal.OTHER_NUMBER, is_silent=kind == WECHAT)
    if kind == WECHAT:
        # only its owner connects an account with WeChat
        return _Found(why=Why.NAMELESS)
    # this also keeps others from confirming the same document at this moment
    if document is None or persons.is_free(session, vault, "", *document):
        return _Found(why=Why.NEW if is_name(person.name) else Why.NAMELESS)
    return _find_holder(tx, str(persons.find(session, vault, *document)), has_shown_face=person.has_shown_face)


def _find_linked(tx: Transaction, response: UpstreamResponse) -> str | None:
    """Return the account that is linked with the person. It stays locked until the transaction ends.

    The lock is needed because the owner may say at this moment that the login is not theirs. That ends all sessions,
    and no new one may begin afterwards.
    """
    this = (tx.session, response.upstream, response.person.subject)
    locked, linked = None, store.find_account(*this)
    # the link may also move concurrently, because a clerk merges two accounts
    while linked is not None and linked != locked:
        waiting_period.lock(tx.session, linked)
        identity_store.lock_account(tx.session, linked)
        locked, linked = linked, store.find_account(*this)
    return linked


def _find_holder(tx: Transaction, holder: str, *, has_shown_face: bool) -> _Found:
    """Decide what happens if the account `holder` has confirmed the person's document, but is not linked with their
    login."""
    session = tx.session
    waiting_period.lock(session, holder)
    identity_store.lock_account(session, holder)
    account = identity_store.get_account(session, holder)
    if account is None:
        return _Found(holder, refusal=Refusal.LOCKED)
    if account.roles or recovery_store.get_account_with_password(session, holder) is not None:
        return _Found(why=Why.KNOWN)
    # a clerk has opened this account, and nobody can sign in to it yet
    may_open = has_shown_face and not mandates.has_guardian(session, holder, tx.now)
    return _Found(holder) if may_open else _Found(why=Why.COUNTER)


def _open(
    tx: Transaction, response: UpstreamResponse, found: _Found, browser: Browser, *, needs_proof: bool
) -> dict[str, Any]:
    if found.refusal is Refusal.OTHER_NUMBER:
        _report_other_number(tx, response, found.subject)
    if found.refusal is not None:
        return _refuse(tx, found.subject, found.refusal, browser)
    account = identity_store.get_account(tx.session, found.subject)
    if account is None:
        return _refuse(tx, found.subject, Refusal.LOCKED, browser)
    if not set(account.roles).isdisjoint(NOT_FOR):
        return _refuse(tx, found.subject, Refusal.NEEDS_PASSWORD, browser)
    if found.is_silent:
        return _open_silently(tx, response, account, browser, needs_proof=needs_proof)
    if needs_proof and not can_confirm_by_phone(tx, account.subject):
        return _refuse(tx, found.subject, Refusal.NOT_FRESH, browser)
    if not upstream_accounts.record_use(tx, response):
        # a clerk has opened the account. From now on it can be recovered like any other, and no clerk merges it with
        # the account of somebody else
        identity_store.set_password(tx.session, account.subject, password_hashing.DUMMY_HASH)
        link(tx, account.subject, response.upstream, response.person.subject)
        upstream_accounts.record_use(tx, response)
    account = sync_name(tx, account, response.person)
    upstream_accounts.update_assurance(tx, response, account)
    document = document_of(response.person)
    if document is not None and response.person.has_shown_face:
        account_merge.merge_unclaimed(tx, document, account.subject)
    return _begin(tx, response, account, browser, needs_phone=needs_proof)


def _open_silently(
    tx: Transaction, response: UpstreamResponse, account: Account, browser: Browser, *, needs_proof: bool
) -> dict[str, Any]:
    if account.roles:
        return _refuse(tx, account.subject, Refusal.NEEDS_PASSWORD, browser)
    if needs_proof:
        # a code would go to the same phone
        return _refuse(tx, account.subject, Refusal.NOT_FRESH, browser)
    upstream_accounts.record_use(tx, response)
    here = replace(browser, request=None)
    return two_factor.begin(tx, account.subject, here, (UPSTREAM, SILENT), _proved_at(tx, response))


def _refuse(tx: Transaction, subject: str, refusal: Refusal, browser: Browser) -> dict[str, Any]:
    sign_ins.record_failure(tx, subject, sign_ins.UPSTREAM, browser.channel)
    return {"refused": refusal}


def _report_other_number(tx: Transaction, response: UpstreamResponse, subject: str) -> None:
    log.error("%s names another ID number for a person than before, so nobody was signed in", response.upstream)
    metrics.upstream_sign_ins.labels(response.upstream, Refusal.OTHER_NUMBER).inc()
    # people try again. A notice each time would use up the text messages of the day, which codes need
    notice_key = cooldown_keys.key_of("upstream-refused", subject)
    if cooldown_keys.claim(tx.session, [notice_key], NOTIFY_INTERVAL, tx.now):
        notify_change(tx, subject, security.UPSTREAM_REFUSED)


def _begin(
    tx: Transaction, response: UpstreamResponse, account: Account, browser: Browser, *, needs_phone: bool
) -> dict[str, Any]:
    person = response.person
    # the sign-in counts for a client's request only if the person has proved just now who they are, or is about to
    here = browser if response.is_fresh or needs_phone else replace(browser, request=None)
    # the roles come first, because they decide whether a second factor is needed
    is_vouched_for = sync_roles_at_sign_in(tx, response.upstream, person, account.subject)
    amr = (UPSTREAM, MULTI) if person.has_two_factors or is_vouched_for else (UPSTREAM,)
    return two_factor.begin(tx, account.subject, here, amr, _proved_at(tx, response), needs_phone=needs_phone)
