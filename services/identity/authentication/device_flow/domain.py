"""The rules of the device flow (RFC 8628), for signing in at a kiosk with a phone: the form of the user code, the
polling interval, and the rate limits for wrong codes."""

from __future__ import annotations

import secrets
from dataclasses import dataclass
from datetime import datetime, timedelta
from enum import StrEnum

from onehall.contracts import typed
from services.identity.core.assurance import PASSWORD
from services.identity.core.text_validation import is_text

# the 20 consonants of RFC 8628, section 6.1. Without vowels, no code is a word
ALPHABET = "BCDFGHJKLMNPQRSTVWXZ"
_LENGTH = 8
"""The number of letters in the code that a kiosk shows. There are 20^8 codes (34.5 bits).

Even with all guesses that `MAX_WRONG_OF_ALL` allows, the chance to find the code of one of a thousand kiosks is less
than one in ten thousand. And somebody who finds one only signs themselves in at a stranger's kiosk.
"""
_HALF = _LENGTH // 2

LIFETIME = timedelta(minutes=10)
INTERVAL = timedelta(seconds=5)
MAX_INTERVAL = timedelta(seconds=60)
_POLL_TOLERANCE = timedelta(milliseconds=500)
"""How much too early a kiosk may poll for the result of a sign-in. Requests do not always take the same time to
arrive."""

EXPIRED_RETENTION = timedelta(minutes=10)
"""For how long after its end we respond that a code has expired. Later we respond that there is no such code."""

MAX_WAITING = 5_000
"""How many kiosks of one client may wait for a sign-in at the same time. There is a limit because anybody can start a
sign-in, and each one needs a row in the database."""

MAX_DEVICE_NAME = 60

ATTEMPTS_WINDOW = timedelta(minutes=10)
MAX_WRONG = 10
MAX_WRONG_OF_ALL = 2_000
"""How many wrong codes are allowed within `ATTEMPTS_WINDOW`: `MAX_WRONG` for one account, and `MAX_WRONG_OF_ALL` for
all accounts together."""


class Decision(StrEnum):
    """What was decided about the sign-in at a device. `USED` means that it was confirmed, and that the device has got
    its tokens."""

    APPROVED = "approved"
    DENIED = "denied"
    USED = "used"


@dataclass(frozen=True, slots=True)
class DeviceAuthorization:
    """A device, such as a kiosk, at which somebody wants to sign in, and which waits until they confirm it on their
    phone. `device_name` is the name and the location that the device gives for itself."""

    device_code_hash: str
    user_code_hash: str
    client_id: str
    scope: str
    device_name: str | None
    created_at: datetime
    expires_at: datetime
    interval_seconds: int = int(INTERVAL.total_seconds())
    polled_at: datetime | None = None
    decision: str | None = None
    subject: str | None = None
    signed_in_at: datetime | None = None
    amr: tuple[str, ...] = (PASSWORD,)

    def is_too_soon(self, now: datetime) -> bool:
        interval = timedelta(seconds=self.interval_seconds)
        return self.polled_at is not None and now - self.polled_at < interval - _POLL_TOLERANCE

    @property
    def raised_interval(self) -> int:
        # RFC 8628, section 3.5: a device that polls too often must wait 5 seconds longer from now on
        raised = self.interval_seconds + int(INTERVAL.total_seconds())
        return min(raised, int(MAX_INTERVAL.total_seconds()))


def new_user_code() -> str:
    """Return a new random code that a kiosk shows, such as `BCDF-GHJK`."""
    code = "".join(secrets.choice(ALPHABET) for _ in range(_LENGTH))
    return f"{code[:_HALF]}-{code[_HALF:]}"


def normalize_user_code(text: str) -> str | None:
    """Return the code from a kiosk that a person has typed in, in the form in which the kiosk shows it. Return None if
    the text cannot be a code.

    Small letters and other characters between the letters do not matter (RFC 8628, section 6.1).
    """
    code = typed.code(text).upper()
    if len(code) != _LENGTH or not set(code) <= set(ALPHABET):
        return None
    return f"{code[:_HALF]}-{code[_HALF:]}"


def is_device_name(text: str) -> bool:
    return len(text) <= MAX_DEVICE_NAME and is_text(text)
