"""Sends a one-time code (OTP) to an account of which the caller knows only the name. To prevent account enumeration,
everything looks the same to the caller if there is no such account."""

from __future__ import annotations

from dataclasses import dataclass

from onehall.contracts.errors import InvalidInput
from services.identity.authentication.otp import store
from services.identity.authentication.otp.commands import issue_code
from services.identity.authentication.otp.domain import ADDRESS_OF, Recipient
from services.identity.core import store as identity_store
from services.identity.core.encryption import new_secret
from services.identity.core.identifiers import store as persons
from services.identity.core.transaction import Transaction


@dataclass(frozen=True, slots=True)
class Allowance:
    """How many one-time codes an account can get in a day for one purpose. There is a limit because strangers can ask
    for these codes, too."""

    purpose: str
    max_per_day: int


def send_to(
    tx: Transaction, subject: str | None, channel: str, locale: str, allowance: Allowance
) -> tuple[str | None, str]:
    """Send a one-time code to an account by email or text message. Return the account that gets the code, and the
    code's id (its challenge). If nobody gets a code, the account is None.

    `subject` is None if the caller named no existing account. Then nothing is sent, but the same rows and events are
    written, so that strangers cannot notice the difference.
    """
    purpose = allowance.purpose
    address = persons.get_confirmed(tx.session, tx.keys.vault, subject or "", ADDRESS_OF[channel])
    is_free = store.may_be_sent(tx.session, subject or "", channel, purpose, allowance.max_per_day, tx.now)
    if subject is not None and address is not None and is_free:
        return subject, issue_code(tx, Recipient(address, channel, subject, locale), purpose)
    # use a new invented address each time. Codes to one address are counted, and `TooManyAttempts` would tell strangers
    # something about the account's address, which they do not know
    nobody = Recipient(f"{purpose}:{new_secret()}", channel, new_secret(), locale, is_nobody=True, named=subject)
    return None, issue_code(tx, nobody, purpose)


def recipient_of(tx: Transaction, subject: str, kind: str) -> Recipient:
    """Return the address to which this account's codes are sent, by email or text message (`kind`). Raise
    `InvalidInput` if it has no such address."""
    address = persons.get_address(tx.session, tx.keys.vault, subject, ADDRESS_OF[kind])
    account = identity_store.get_account(tx.session, subject)
    if address is None or account is None:
        raise InvalidInput([{"pointer": f"/{ADDRESS_OF[kind]}", "rule": "required", "value": None}])
    return Recipient(address.value, kind, subject, account.locale)
