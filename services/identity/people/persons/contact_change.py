"""Changes the phone number or email address of an account. The person enters a code that was sent to the new address.
The old address gets a notice, with which the owner can undo the change."""

from __future__ import annotations

from onehall.contracts import security
from onehall.contracts.errors import Fault, InvalidInput
from services.identity.authentication.auth_factors.reauthentication import require_fresh_owner, require_fresh_session
from services.identity.authentication.auth_factors.sign_in_methods import may_add_first_address
from services.identity.authentication.otp.commands import begin_with_code, check_code
from services.identity.authentication.otp.domain import ADDRESS_OF, CHANNEL_OF, Proved, Recipient
from services.identity.authentication.security_notices import store as notice_store
from services.identity.authentication.security_notices.commands import notify_change
from services.identity.authentication.sessions.domain import BrowserSession
from services.identity.core import store as identity_store
from services.identity.core.identifiers import store
from services.identity.core.identifiers.domain import EMAIL, PHONE, Particulars, require_normalized
from services.identity.core.transaction import Call, Transaction
from services.identity.people.account_recovery import waiting_period

PURPOSE = "change-address"
_CHANGES = {EMAIL: security.MAIL_CHANGED, PHONE: security.PHONE_CHANGED}


def begin(tx: Transaction, secret: str, kind: str, said: str) -> str:
    """Begin to change the phone number or email address of an account. This sends a code to the new address, and
    returns the code's id (its challenge).

    If the new address belongs to another person, it gets a message that says so instead of a code (see the module
    `contact_in_use_notices`). `kind` is `email` or `phone`, and `said` is the address as it was entered. Raise
    `SessionEnded`, `SignInTooOld`, `InvalidInput`, `TooManyAttempts`.
    """
    account = _require_owner(tx, secret).account
    if kind not in CHANNEL_OF:
        raise InvalidInput([Fault(pointer="/kind", rule="enum", value=list(CHANNEL_OF))])
    value = require_normalized(kind, said)
    recipient = Recipient(value, CHANNEL_OF[kind], account.subject, account.locale, is_claim=True)
    return begin_with_code(tx, recipient, PURPOSE, requested_in=secret)


def _require_owner(tx: Transaction, secret: str) -> BrowserSession:
    """Return the session of the owner, if they may change an address now.

    Somebody who signs in with an upstream may have neither a password nor an address yet. If they lose that login, they
    lose the account, too. Not every upstream says when the person has proved who they are. So to add the first address,
    it is enough that they have just signed in here.
    """
    is_first = may_add_first_address(tx, tx.actor.subject)
    return (require_fresh_session if is_first else require_fresh_owner)(tx, secret)


def finish(call: Call, secret: str, challenge: str, code: str) -> None:
    """Save the new phone number or email address if the code is right. Raise `InvalidInput` for a wrong code, or if
    another person has confirmed the address in the meantime."""
    with call.transaction() as tx:
        subject, proved = tx.actor.subject, check_code(tx, challenge, PURPOSE, code)
        is_theirs = proved is not None and proved.subject == subject
        is_free = proved is not None and is_theirs and _is_free(tx, subject, proved)
        if is_free:
            # a recovery by the old address would otherwise send its link to the new one
            waiting_period.cancel_by_owner(tx, subject)
        # the account comes last, as in a sign-in. The owner may have ended the session a moment ago
        identity_store.lock_account(tx.session, subject)
        _require_owner(tx, secret)
        if proved is not None and is_free:
            _change(tx, subject, proved)
    # raise the errors after the transaction, because a wrong guess must be saved
    if not is_theirs:
        raise InvalidInput([Fault(pointer="/code", rule="code", value=None)])
    if not is_free:
        raise InvalidInput([Fault(pointer="/code", rule="unique", value=None)])


def _is_free(tx: Transaction, subject: str, proved: Proved) -> bool:
    return store.is_free(tx.session, tx.keys.vault, subject, ADDRESS_OF[proved.kind], proved.address)


def _change(tx: Transaction, subject: str, proved: Proved) -> None:
    session, vault, kind = tx.session, tx.keys.vault, ADDRESS_OF[proved.kind]
    previous = notice_store.get_identifier(session, subject, kind)
    store.save(session, vault, subject, Particulars(**{kind: proved.address}), confirmed_at=tx.now)
    notify_change(tx, subject, _CHANGES[kind], previous=previous)
