"""Handles the answer "this was not me" to a security notice. It undoes what somebody else may have changed, ends all
sessions, and disables the password.

Opening the link in the notice changes nothing, because virus scanners open every link in an email. The owner must also
press a button.

The owner also gets a notice when a recovery begins. Disputing that notice stops the recovery, but does not lock the
password. Otherwise a thief who has stolen the mailbox could lock the owner out, by starting a recovery and then
disputing it.

A clerk can be deceived, so the owner can also dispute a recovery by a clerk, but only once.
"""

from __future__ import annotations

from collections.abc import Collection
from datetime import datetime
from typing import Any

from chassis.db.database import Session
from onehall.contracts import security
from onehall.contracts.errors import NotFound
from services.identity.authentication.auth_factors import store as factor_store
from services.identity.authentication.auth_factors.reauthentication import require_fresh_owner
from services.identity.authentication.otp.domain import CHANNEL_OF
from services.identity.authentication.push_endpoints import store as endpoint_store
from services.identity.authentication.security_notices import commands, disputes, store
from services.identity.authentication.security_notices.lookup_by_code import require_notice
from services.identity.authentication.sessions import commands as sessions
from services.identity.authentication.sessions.domain import Reason
from services.identity.authentication.upstreams import store as upstream_store
from services.identity.core import password_hashing
from services.identity.core import store as identity_store
from services.identity.core.transaction import Call, Transaction
from services.identity.delegation.companies import members
from services.identity.delegation.mandate_requests import store as request_store
from services.identity.delegation.mandates import store as mandate_store
from services.identity.people.account_recovery import store as recovery_store
from services.identity.people.account_recovery import waiting_period
from services.identity.people.account_recovery.domain import BY_STAFF
from services.identity.people.account_recovery.way_back import predict_way_back

_STOPS_ONLY = (security.RECOVERY_BEGUN, security.RECOVERY_READY, *security.OBJECTIONS)
"""Notices that somebody has begun to recover the account, or has objected to this. Nobody has set a new password yet.
So the answer "this was not me" only stops recoveries."""


def get_notice(call: Call, code: str) -> dict[str, Any]:
    """Return what a security notice is about, and what the answer "this was not me" would do. `code` is the code in the
    notice. Raise `NotFound`.

    The result has the `change`, when it happened (`at`), and:

    - `stops_only`: the answer only stops recoveries, and locks nothing.
    - `needs_card`: after the answer, only a clerk who has seen the identity card can recover the account.
    - `is_by_card`: a clerk has already seen the card of the person who recovers the account, and the answer cannot stop
      this.
    - `restores_address`: the answer gives the account a previous address back.
    - `way_back` and `wait_seconds`: how the person can set a new password once the account is locked, and how long they
      wait for it (see the module `way_back`).
    """
    notice = _require_refusable(require_notice(call, code))
    with call.transaction() as tx:
        return _shown(tx, notice)


def get_own_notice(tx: Transaction, secret: str, notice: str) -> dict[str, Any]:
    """Return what a security notice is about, for a person who is signed in and opens it in their inbox. The result has
    the form of `get_notice`. Raise the errors of `require_fresh_owner`."""
    return _shown(tx, _require_own(tx, secret, notice))


def refuse(call: Call, code: str) -> dict[str, Any]:
    """Undo the change that a security notice is about, because the owner has answered "this was not me". This works
    once. Return what the notice was about, like `get_notice`, and raise the same errors."""
    notice = _require_refusable(require_notice(call, code))
    with call.transaction() as tx:
        return _refuse(tx, notice)


def refuse_own(tx: Transaction, secret: str, notice: str) -> dict[str, Any]:
    return _refuse(tx, _require_own(tx, secret, notice))


def _require_refusable(notice: Any | None) -> Any:
    if notice is None or notice.change == security.RECOVERY_LINK:
        raise NotFound("notice")
    return notice


def _require_own(tx: Transaction, secret: str, notice: str) -> Any:
    subject = require_fresh_owner(tx, secret).account.subject
    found = _require_refusable(store.get_own(tx.session, subject, notice, tx.now))
    if found.change in security.WITHOUT_CODE:
        raise NotFound("notice")
    return found


def _shown(tx: Transaction, notice: Any) -> dict[str, Any]:
    needs_card, stops_only = notice.change in security.OBJECTIONS, _stops_only(tx, notice)
    spared = _spared(tx, notice.subject) if stops_only and not needs_card else ()
    changes_address = not stops_only and not needs_card and store.has_changed_address(tx.session, notice, tx.now)
    way_back = predict_way_back(tx, notice.subject, restores_address=changes_address)
    return {
        "change": notice.change,
        "at": notice.told_at.isoformat(),
        "stops_only": stops_only,
        "needs_card": needs_card,
        "is_by_card": any(each.way in spared for each in recovery_store.list_of(tx.session, notice.subject)),
        "restores_address": changes_address,
        "way_back": str(way_back.route),
        "wait_seconds": int(way_back.wait.total_seconds()),
    }


def _stops_only(tx: Transaction, notice: Any) -> bool:
    """Return whether the answer to this notice only stops recoveries. If somebody has set a new password since, it is
    too late for this, and the answer must lock the account."""
    return notice.change in _STOPS_ONLY and not store.is_recovered_since(tx.session, notice, tx.now)


def _spared(tx: Transaction, subject: str) -> Collection[str]:
    """Return the kinds of recoveries (`way`) that the answer "this was not me" cannot stop. Usually there are none.

    But if somebody has already locked the account or stopped a recovery, the person who then goes to a counter must get
    in. Otherwise a thief who reads the messages could keep them out forever.
    """
    return BY_STAFF if disputes.get_dispute(tx.session, subject, tx.now).is_open else ()


def _refuse(tx: Transaction, notice: Any) -> dict[str, Any]:
    """Undo the change that a security notice is about. Rows are locked in the order that the module `waiting_period`
    explains. So two such answers for the same account are handled one after the other."""
    session, subject, now = tx.session, notice.subject, tx.now
    # decide only after this, because somebody may be setting a new password at this moment
    factor_store.lock_all_pending(session, subject)
    waiting_period.lock(session, subject)
    shown, spared = _shown(tx, notice), _spared(tx, subject)
    is_disputed = not shown["stops_only"] and (shown["needs_card"] or shown["restores_address"])
    retain_until = now + (disputes.MAX_DURATION if is_disputed else commands.LIFETIME)
    if not store.use(session, notice.id, now, retain_until):
        raise NotFound("notice")
    if shown["stops_only"]:
        if waiting_period.cancel(session, subject, spared=spared):
            commands.notify_change(tx, subject, security.RECOVERY_CANCELLED)
        return shown
    waiting_period.cancel(session, subject, spared=spared)
    # lock the account before reading what else has changed in it. Whoever changes something now either waits, and finds
    # that the session has ended, or is done, and this answer undoes it
    identity_store.lock_account(session, subject)
    factor_store.remove_all_pending(session, subject)
    others = store.use_with(session, subject, notice.told_at, now, retain_until)
    # begin with the newest change, so that the account ends with what it had before the first one
    lost = [_undo(session, each) for each in (*others, notice)]
    displaced = [row for row in lost if row is not None and not store.has_address(session, row)]
    commands.notify_change(tx, subject, security.REFUSED, displaced=displaced)
    _end_given(tx, subject, now - commands.LIFETIME)
    # whoever has the external login could get in again without the password
    upstream_store.remove_links(session, subject)
    # no password fits this hash. The owner sets a new one by recovering the account
    identity_store.set_password(session, subject, password_hashing.DUMMY_HASH)
    sessions.end_sessions(tx, subject, reason=Reason.NOT_ME)
    return shown


def _end_given(tx: Transaction, subject: str, since: datetime) -> None:
    """End what the account has given others since this time: permissions to act for its owner, and chats that get the
    owner's messages. Like a second factor, the owner can quickly give them again."""
    mandate_store.end_given_since(tx.session, subject, since, Reason.NOT_ME, tx.now)
    members.remove_invited_since(tx, subject, since)
    request_store.refuse_agreed_since(tx.session, subject, since, tx.now)
    endpoint_store.remove_chats_since(tx.session, subject, since)


def _undo(session: Session, notice: Any) -> Any | None:
    """Remove what one change has added to the account, if it is still there. What the change has removed cannot come
    back, because no copy was kept. Only a previous address is restored. In that case, return the row of the address
    that it replaces.

    This is called for later changes, too, because the same person may have made them. It is also called for second
    factors that were added earlier, as long as their notices are valid. Otherwise somebody who has used the account
    could come back with their own passkey. At worst, the owner loses a factor that they can quickly add again.
    """
    factor, _, what = notice.change.rpartition("-")
    if factor in security.FACTORS and what == "added":
        factor_store.remove_added(session, notice.subject, factor, notice.told_at)
    if what == "added" or notice.change == security.RECOVERY_RENEWED:
        factor_store.replace_recovery_codes(session, notice.subject, [])
    lost = store.restore_address(session, notice)
    if lost is not None and store.get_identifier(session, notice.subject, lost.kind) is None:
        factor_store.remove_code_factor(session, notice.subject, CHANNEL_OF[lost.kind])
    return lost
