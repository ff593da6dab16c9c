"""Finds leftover access (`leftovers` in RPC results): addresses, second factors, permissions to act and other things
that stay in an account after its recovery, although somebody else may have added them.

With these things, a thief could still act for the owner, read their messages, or get into the account again. But most
people have only forgotten their password, and need them: a daughter who files for her father, or their own passkey. So
the owner says what is not theirs when they set the new password. Sessions, consents and the access of clients always
end (`sessions.commands`), because they can quickly be given again.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping
from datetime import datetime
from typing import Any

from onehall.contracts import security
from services.identity.authentication.auth_factors import store as factor_store
from services.identity.authentication.auth_factors.domain import PASSKEY, RECOVERY, TOTP
from services.identity.authentication.otp.domain import ADDRESS_OF, CHANNEL_OF
from services.identity.authentication.push_endpoints import store as endpoint_store
from services.identity.authentication.push_endpoints.domain import WECHAT
from services.identity.authentication.security_notices import store as notice_store
from services.identity.authentication.security_notices.commands import notify_change
from services.identity.authentication.security_notices.disputes import list_disputed
from services.identity.authentication.sessions.domain import Reason
from services.identity.authentication.upstreams import store as upstream_store
from services.identity.core.identifiers import store as persons
from services.identity.core.identifiers.domain import EMAIL, PHONE, mask
from services.identity.core.transaction import Transaction
from services.identity.delegation.mandate_requests import store as request_store
from services.identity.delegation.mandate_requests.domain import AGREED, DECLINED
from services.identity.delegation.mandates import store as mandate_store
from services.identity.delegation.mandates.domain import AUTHORISATION
from services.identity.delegation.mandates.queries import name_agent
from services.identity.delegation.postal_addresses import store as postal_store
from services.identity.delegation.postal_addresses.domain import PURPOSE as POSTAL_ADDRESSES

MANDATE, REQUEST, CHAT, LETTERS, UPSTREAM = "mandate", "request", "chat", "letters", "upstream"
_CHANGES = {EMAIL: security.MAIL_CHANGED, PHONE: security.PHONE_CHANGED}


def list_leftovers(
    tx: Transaction, subject: str, proofs: Collection[str], *, keeps_factors: bool
) -> list[dict[str, Any]]:
    """Return what outlasts a recovery, such as addresses and second factors. Each has an `id`, its `kind`, a `name`,
    and a time `at` or None.

    Addresses and second factors that the person has used for this recovery (`proofs`) are left out. `is_doubtful` marks
    addresses about which there is a dispute: they are removed unless the person says that they are theirs.
    """
    return [
        *_list_addresses(tx, subject, proofs),
        *(_list_factors(tx, subject, proofs) if keeps_factors else ()),
        *_list_agents(tx, subject),
        *_list_channels_and_logins(tx, subject),
    ]


def _leftover(
    kind: str, name: str | dict[str, str] = "", at: datetime | None = None, which: str = "", **more: bool
) -> dict[str, Any]:
    return {"id": f"{kind} {which}".strip(), "kind": kind, "name": name, "at": at.isoformat() if at else None} | more


def _list_addresses(tx: Transaction, subject: str, proofs: Collection[str]) -> list[dict[str, Any]]:
    used = {ADDRESS_OF.get(proof) for proof in proofs}
    known = dict(persons.decrypt_particulars(tx.session, tx.keys.vault, subject).items())
    others = [kind for kind in (PHONE, EMAIL) if kind in known and kind not in used]
    disputed = list_disputed(tx.session, subject, tx.now) if others else ()
    return [_leftover(kind, mask(kind, known[kind]), is_doubtful=kind in disputed) for kind in others]


def _list_factors(tx: Transaction, subject: str, proofs: Collection[str]) -> list[dict[str, Any]]:
    session = tx.session
    found = [_leftover(PASSKEY, row.name, row.added_at, row.id) for row in factor_store.list_passkeys(session, subject)]
    app = factor_store.get_totp(session, subject)
    if app is not None and TOTP not in proofs:
        found.append(_leftover(TOTP, at=app.added_at))
    if factor_store.get_factors(session, subject).recovery_codes and RECOVERY not in proofs:
        found.append(_leftover(RECOVERY))
    return found


def _list_agents(tx: Transaction, subject: str) -> list[dict[str, Any]]:
    """Return who may act for the account's owner, and who will as soon as a clerk has seen their documents. Guardians
    are left out, because a clerk has confirmed them."""
    given = [
        _leftover(MANDATE, name_agent(each) or "", each.mandate.ends_at, each.mandate.id)
        for each in mandate_store.list_of(tx.session, subject)
        if each.mandate.principal == subject
        and each.mandate.kind == AUTHORISATION
        and each.mandate.ended_at is None
        and each.mandate.ends_at > tx.now
    ]
    agreed = [
        _leftover(REQUEST, each.agent, each.request.answered_at, each.request.id)
        for each in request_store.list_of(tx.session, subject)
        if each.request.principal == subject and each.request.answer == AGREED and each.request.mandate is None
    ]
    return given + agreed


def _list_channels_and_logins(tx: Transaction, subject: str) -> list[dict[str, Any]]:
    """Return where else the messages and letters for the account's owner go, and with which external logins the account
    can be opened."""
    chats = [row for row in endpoint_store.list_of(tx.session, [subject]) if row.channel == WECHAT]
    logins = upstream_store.list_links(tx.session, subject)
    letters = postal_store.load(tx.session, tx.keys.cipher(POSTAL_ADDRESSES), [subject]).get(subject)
    found = [_leftover(CHAT, row.browser or "", row.added_at, row.id) for row in chats]
    found += [_leftover(UPSTREAM, row.label, row.linked_at, row.name) for row in logins]
    if letters is not None:
        found.append(_leftover(LETTERS, " ".join((letters["addressee"], *letters["street"].split()))))
    return found


def end_leftovers(
    tx: Transaction, subject: str, leftovers: list[dict[str, Any]], ended: Collection[str], *, by_card: bool
) -> None:
    """End those of `leftovers` whose ids the person has named. The caller has locked the account.

    An address that is removed gets a notice, because it may have been the owner's. But not if a clerk has seen the
    card: the notice would let a thief lock the account again.
    """
    for each in leftovers:
        kind, _, which = each["id"].partition(" ")
        if each["id"] not in ended:
            continue
        if kind in _CHANGES:
            _remove_address(tx, subject, kind, notifies=not by_card)
        else:
            _ENDS[kind](tx, subject, which)
    if factor_store.get_factors(tx.session, subject).is_empty:
        factor_store.replace_recovery_codes(tx.session, subject, [])


def _remove_address(tx: Transaction, subject: str, kind: str, *, notifies: bool) -> None:
    previous = notice_store.get_identifier(tx.session, subject, kind)
    persons.remove_identifier(tx.session, subject, kind)
    factor_store.remove_code_factor(tx.session, subject, CHANNEL_OF[kind])
    if notifies:
        notify_change(tx, subject, _CHANGES[kind], previous=previous)


def _decline(tx: Transaction, _: str, request: str) -> None:
    request_store.answer(tx.session, request, answer=DECLINED, answered_at=tx.now, principal=None)


_ENDS: Mapping[str, Callable[[Transaction, str, str], object]] = {
    PASSKEY: lambda tx, subject, passkey: factor_store.remove_passkey(tx.session, subject, passkey),
    TOTP: lambda tx, subject, _: factor_store.remove_totp(tx.session, subject),
    RECOVERY: lambda tx, subject, _: factor_store.replace_recovery_codes(tx.session, subject, []),
    MANDATE: lambda tx, _, mandate: mandate_store.end(tx.session, mandate, Reason.NOT_ME, tx.now),
    REQUEST: _decline,
    CHAT: lambda tx, _, chat: endpoint_store.remove(tx.session, [chat]),
    UPSTREAM: lambda tx, subject, upstream: upstream_store.remove_links(tx.session, subject, upstream),
    LETTERS: lambda tx, subject, _: postal_store.remove(tx.session, subject),
}
"""For each kind of thing, the function that ends it. Addresses are not here, because their owners are notified."""
