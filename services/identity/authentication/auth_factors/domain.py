"""The rules for two-factor authentication (2FA): which factors count as two, how long a sign-in may take, and how many
wrong answers it allows."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import datetime, timedelta

from onehall.contracts.actors import SILENT

# the names of authentication methods in tokens (RFC 8176, section 2)
PASSWORD, ONE_TIME, SMS, MULTI = "pwd", "otp", "sms", "mfa"
KNOWLEDGE = "kba"
BY_MESSAGE = (ONE_TIME, SMS)
"""The methods that a token names (`amr`) if the person signed in with a code from a text message instead of the
password."""
UPSTREAM = "fed"
"""The method that a token names if the person signed in with an external login (an upstream). RFC 8176 has no word for
it; this is the one that other providers use."""
HARDWARE_KEY, SOFTWARE_KEY, USER_PRESENT = "hwk", "swk", "user"

TOTP, PASSKEY, SMS_CODE, MAIL_CODE, RECOVERY = "totp", "passkey", "sms", "mail", "recovery"
KNOWN = "known"
"""The next step after a person signed in with a code instead of the password. It is a question that only the owner of
the phone can answer (see the module `id_number_challenge`)."""
ADDRESSED = (SMS_CODE, MAIL_CODE)
"""Second factors whose codes have only six digits. Somebody could guess them, so wrong answers are counted for the
account (`rate_limits`), and not only for one sign-in."""

KEY_PURPOSE = "factors"
"""The purpose for which the secrets of authenticator apps are encrypted. Each purpose has its own key."""

STEP_LIFETIME = timedelta(minutes=10)
"""How much time a person has for the second factor after they have entered the password."""

STEP_ATTEMPTS = 5

REAUTHENTICATION_WINDOW = timedelta(minutes=15)
"""How long after a sign-in a person can change their password and second factors in the same browser."""

MAX_PASSKEYS = 10
RECOVERY_CODES = 10


@dataclass(frozen=True, slots=True)
class PendingSignIn:
    """A sign-in that still needs the second factor. `secret_hash` is the hash of a secret. Only the browser in which
    the sign-in began has this secret.

    `request` is the hash of the client's authorization request, if a client has asked for the sign-in. `must_enrol`
    means that the account needs a second factor but has none, so the person must add one now. `proved_at` is when the
    person has proved who they are, if this was before the sign-in (`BrowserSession`). `needs_phone` means that an
    upstream could not give the fresh proof that is needed, so a code to the account's phone comes first.
    """

    secret_hash: str
    subject: str
    channel: str
    amr: tuple[str, ...]
    request: str | None
    must_enrol: bool
    begun_at: datetime
    attempts: int
    proved_at: datetime | None = None
    needs_phone: bool = False

    @property
    def needs_knowledge(self) -> bool:
        return SMS in self.amr and KNOWLEDGE not in self.amr and UPSTREAM not in self.amr

    def is_live(self, now: datetime) -> bool:
        return now < self.begun_at + STEP_LIFETIME and self.attempts < STEP_ATTEMPTS


@dataclass(frozen=True, slots=True)
class Factors:
    """The second factors of an account."""

    has_totp: bool = False
    passkeys: int = 0
    codes: tuple[str, ...] = ()
    recovery_codes: int = 0

    @property
    def kinds(self) -> tuple[str, ...]:
        """The kinds of second factors that the account has. Those that protect best against phishing come first.
        Recovery codes alone do not count as a second factor."""
        own = {PASSKEY: self.passkeys > 0, TOTP: self.has_totp} | {kind: kind in self.codes for kind in ADDRESSED}
        has_any = any(own.values())
        return tuple(kind for kind, has in (own | {RECOVERY: has_any and self.recovery_codes > 0}).items() if has)

    @property
    def is_empty(self) -> bool:
        return not self.kinds


def kinds_after(factors: Factors, first: Iterable[str]) -> tuple[str, ...]:
    """Return the kinds of second factors that the person can use after the `first` one. If they began with a code to
    their phone, the same phone cannot be the second factor."""
    return tuple(kind for kind in factors.kinds if not (kind == SMS_CODE and SMS in first))


_REFERENCE = {TOTP: (ONE_TIME,), SMS_CODE: (ONE_TIME, SMS), MAIL_CODE: (ONE_TIME,), RECOVERY: (ONE_TIME,)}


def amr_after(first: Iterable[str], kind: str, *, is_backed_up: bool = False) -> tuple[str, ...]:
    """Return the methods for the token (`amr`) after a sign-in with a second factor of this `kind`, or with a passkey
    alone.

    A passkey is two factors in one (`mfa`), because the person has it and must unlock it. They must also be present
    (`user`). We do not learn whether they unlock it with a PIN, a finger or a face, so `pin`, `fpt` and `face` are
    never in the list. A passkey that can be copied between devices is a software key (`swk`), any other is a hardware
    key (`hwk`).
    """
    if kind == PASSKEY:
        added: tuple[str, ...] = (SOFTWARE_KEY if is_backed_up else HARDWARE_KEY, USER_PRESENT)
    else:
        added = _REFERENCE[kind]
    return tuple(dict.fromkeys((*first, *added, MULTI)))


def has_no_password(amr: Iterable[str]) -> bool:
    """Return whether the person signed in with a code instead of the password, or silently.

    They may have forgotten the password, or they may have found another person's phone.
    """
    return KNOWLEDGE in amr or SILENT in amr


def is_two_factors(amr: Iterable[str]) -> bool:
    return MULTI in amr


def needs_second_factor(roles: tuple[str, ...], environment: str | None) -> bool:
    """Return whether an account with these roles must have a second factor. Staff must have one, except on a local
    platform, where the demo's accounts have none."""
    return bool(roles) and environment != "local"


@dataclass(frozen=True, slots=True)
class RelyingParty:
    """The host and the origin for which passkeys are made (the relying party of WebAuthn, section 4). They work nowhere
    else."""

    id: str
    origin: str
