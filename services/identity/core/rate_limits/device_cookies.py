"""Device cookies, against account lockout: a cookie remembers which accounts have signed in with a browser.

The cookie gives no access. If strangers have exhausted the rate limit of an account, its owner can still try a password
in such a browser.
"""

from __future__ import annotations

import base64
import json
import secrets
from dataclasses import dataclass
from datetime import datetime, timedelta

from services.identity.core.encryption import Cipher, DecryptionError

LIFETIME = timedelta(days=400)
"""How long the browser keeps the cookie. Browsers allow no longer time (RFC 6265bis, section 5.5)."""

KNOWN_DEVICES = "known-devices"
"""The purpose for which the cookies of known browsers are encrypted. Each purpose has its own key."""

_MAX_ACCOUNTS = 5
_SEPARATOR = "~"
_MAX_LENGTH = 2_000


@dataclass(frozen=True, slots=True)
class Device:
    """One account that has signed in with this browser, as the browser's cookie says. `since` is when the person last
    signed in here."""

    id: str
    username: str
    since: datetime


def find_device(cipher: Cipher, cookie: str | None, username: str, now: datetime) -> Device | None:
    """Return what the browser's cookie says about this user name, or None if this person has not signed in with the
    browser."""
    return next((device for device in _devices(cipher, cookie, now) if device.username == username), None)


def remember(cipher: Cipher, cookie: str | None, username: str, now: datetime) -> str:
    """Return the browser's new cookie after a sign-in. It names this account first, with a new id, and then the other
    accounts that have signed in with the browser."""
    others = [device for device in _devices(cipher, cookie, now) if device.username != username]
    device = Device(secrets.token_urlsafe(12), username, now)
    return _SEPARATOR.join(_encrypt(cipher, each) for each in [device, *others[: _MAX_ACCOUNTS - 1]])


def _devices(cipher: Cipher, cookie: str | None, now: datetime) -> list[Device]:
    if not cookie or len(cookie) > _MAX_LENGTH:
        return []
    found = [_decrypt(cipher, part) for part in cookie.split(_SEPARATOR)[:_MAX_ACCOUNTS]]
    return [device for device in found if device is not None and now < device.since + LIFETIME]


def _encrypt(cipher: Cipher, device: Device) -> str:
    content = json.dumps([device.id, device.username, device.since.isoformat()]).encode()
    return base64.urlsafe_b64encode(cipher.encrypt(content)).decode().rstrip("=")


def _decrypt(cipher: Cipher, part: str) -> Device | None:
    try:
        content = cipher.decrypt(base64.urlsafe_b64decode(part + "=" * (-len(part) % 4)))
    except ValueError, DecryptionError:
        return None
    device_id, username, since = json.loads(content)
    return Device(device_id, username, datetime.fromisoformat(since))
