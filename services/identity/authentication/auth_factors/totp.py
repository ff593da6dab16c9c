"""The codes of authenticator apps (TOTP, RFC 6238). They have six digits, change every 30 seconds and use SHA-1, which
all apps support."""

from __future__ import annotations

import hmac
from datetime import datetime

import pyotp

from onehall.contracts import typed

ISSUER = "OneHall"
STEP_SECONDS = 30
WINDOW = 1
"""How many time steps of 30 seconds a code may be too old or too new. RFC 6238, section 5.2 allows one step because
messages need time. We also allow one for phones whose clock is ahead."""


def new_secret() -> str:
    """Return a new secret for an authenticator app, in base32. It has 160 bits. RFC 4226, section 4 requires at least
    128."""
    return pyotp.random_base32()


def matching_step(secret: str, code: str, now: datetime, last_step: int | None) -> int | None:
    """Return the time step in which an authenticator app shows this code. Return None if the code is wrong, or if it is
    not newer than the last code that was used (`last_step`).

    So no code is accepted twice, as RFC 6238, section 5.2 requires.
    """
    generator = pyotp.TOTP(secret)
    current = int(now.timestamp()) // STEP_SECONDS
    given = typed.digits(code)
    matched = None
    for step in range(current - WINDOW, current + WINDOW + 1):
        is_same = hmac.compare_digest(generator.generate_otp(step).encode(), given.encode("utf-8", "replace"))
        if is_same and (last_step is None or step > last_step):
            matched = step
    return matched


def provisioning_uri(secret: str, username: str) -> str:
    return pyotp.TOTP(secret).provisioning_uri(name=username, issuer_name=ISSUER)


def qr_code(uri: str) -> str:
    """Return the QR code for this URI, with which a phone sets up the authenticator app. It is a data URI, which a page
    can show as an image. It has its own light background, since phones in dark mode darken the page behind it."""
    import segno  # only the set-up of an app needs it

    return str(segno.make(uri, error="m").svg_data_uri(scale=4, border=4, light="#fff", encode_minimal=True))
