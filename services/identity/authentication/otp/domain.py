"""The rules for one-time codes (OTP): their lifetime, how many guesses they allow, and how many may be sent."""

from __future__ import annotations

import re
import secrets
from dataclasses import dataclass
from datetime import timedelta

from onehall.contracts import typed
from services.identity.core.identifiers.domain import EMAIL, PHONE

LIFETIME = timedelta(minutes=5)
MAX_ATTEMPTS = 5
"""How many guesses a one-time code allows. There are only a million codes. NIST SP 800-63B, section 3.1.3.2 requires
such a limit for secrets with less than 64 bits."""

RESEND_AFTER = timedelta(seconds=35)
"""How long we wait before we repeat an unused code: one to the same address, for the same purpose. Providers of text
messages accept only one message to a number in 30 seconds, counted from when they received the last one.

Any other code is issued at once, because the person has none that they could use instead. If the provider defers it,
the sender retries."""

DAY = timedelta(hours=24)
MAX_A_DAY_TO_ADDRESS = 10
MAX_A_DAY_TO_ACCOUNT = 20

MAIL = "mail"
SMS = "sms"
KINDS = (MAIL, SMS)

ANNOUNCED_FOR = timedelta(hours=1)
"""How long we try to send a message that announces something and has no code."""

MANDATE_ASKED = "mandate-request"
MANDATE_OFFER = "mandate-offer"
ACCOUNT_CLOSED = "account-closed"
ANNOUNCEMENTS = (MANDATE_ASKED, MANDATE_OFFER, ACCOUNT_CLOSED)
"""The purposes of messages without a code. They say that somebody asks the owner of the phone number for a mandate, or
offers them one, or that their account is closed."""

CHANNEL_OF = {EMAIL: MAIL, PHONE: SMS}
"""The kind of message that reaches an email address or a phone number. `ADDRESS_OF` is the reverse."""

ADDRESS_OF = {channel: kind for kind, channel in CHANNEL_OF.items()}

_SIX_DIGITS = re.compile("[0-9]{6}")


@dataclass(frozen=True, slots=True)
class Recipient:
    """The address to which a one-time code is sent, the `kind` of message, the account that has the address
    (`subject`), and the language.

    If no account was found, `kind` is None and nobody gets a code. `address` is then the text that was typed in.
    Everything else, including the response, is as usual, to prevent account enumeration.

    With `is_nobody`, nobody gets a code either, but the event that notifies the sender of a new code is still
    published. Otherwise strangers could notice from the shorter time that nothing is sent.

    `named` is the account for which somebody has asked, if it gets no code this time. A code that it got a moment ago
    then still works in the same browser.

    With `is_claim`, somebody says that the address is theirs, because they register or add it to their account. Whether
    another account has the address is checked only when the code is sent. So the person who asks for the code cannot
    learn it from the response time.
    """

    address: str
    kind: str | None = None
    subject: str | None = None
    locale: str | None = None
    is_claim: bool = False
    is_nobody: bool = False
    named: str | None = None

    @property
    def gets_code(self) -> bool:
        return self.kind is not None and not self.is_nobody

    @property
    def counted_as(self) -> str:
        """The text under which the codes to this address are counted.

        Codes for people who only say that the address is theirs are counted separately. So strangers cannot use up the
        codes of the real owner. For these codes, capital letters in an email address make no difference.
        """
        return f"claim:{self.address.casefold()}" if self.is_claim else self.address


@dataclass(frozen=True, slots=True)
class Proved:
    """The result of a right one-time code: the person can read what is sent to `address`.

    `subject` is the account for which the code was sent, if there is one.
    """

    subject: str | None
    kind: str
    address: str


def parse_code(code: str) -> str | None:
    """Return the six digits of a one-time code that a person has typed in, or None if the text cannot be a code."""
    digits = typed.digits(code)
    return digits if _SIX_DIGITS.fullmatch(digits) else None


def new_code() -> str:
    return f"{secrets.randbelow(1_000_000):06}"
