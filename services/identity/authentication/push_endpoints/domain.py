"""The rules for push endpoints, the browsers and chats in which a person gets notifications: which kinds there are, how
many an account can have, and what a valid address is."""

from __future__ import annotations

import base64
import re
from collections.abc import Mapping
from typing import Any

from cryptography.hazmat.primitives.asymmetric import ec

from onehall.contracts.errors import Fault, InvalidInput

PURPOSE = "endpoints"
PUSH = "push"
WECHAT = "wechat"
CHANNELS = (PUSH, WECHAT)

MAX_ENDPOINTS = 20
"""How many browsers, and how many chats, an account can have for notifications. If there are more, the oldest are
removed, because people no longer use some of their old browsers."""

_AUTH_BYTES = 16
_OPENID = re.compile(r"[A-Za-z0-9_-]{10,64}")
_BASE64URL = re.compile(r"[A-Za-z0-9_-]{1,200}=*")


def wechat_address(payload: object) -> dict[str, Any]:
    """Check the address of a WeChat chat and return it. It is the OpenID that WeChat gives to a follower of the
    platform's official account. Raise `InvalidInput`."""
    openid = payload.get("endpoint") if isinstance(payload, Mapping) else None
    if not isinstance(openid, str) or not _OPENID.fullmatch(openid):
        raise InvalidInput([Fault(pointer="/endpoint", rule="format", value="openid")])
    return {"endpoint": openid}


def push_address(payload: object) -> dict[str, Any]:
    """Check a Web Push address, and return the fields that are needed. It is the browser's push subscription (Push API,
    `PushSubscriptionJSON`).

    Raise `InvalidInput` if a field is missing or wrong. The URL in it is not checked here.
    """
    subscription = payload if isinstance(payload, Mapping) else {}
    url, keys = subscription.get("endpoint"), subscription.get("keys")
    if not isinstance(url, str):
        raise InvalidInput([Fault(pointer="/endpoint", rule="type", value="string")])
    named = keys if isinstance(keys, Mapping) else {}
    for name, is_key in (("p256dh", _is_public_key), ("auth", _is_secret)):
        if not is_key(_bytes(named.get(name))):
            raise InvalidInput([Fault(pointer=f"/keys/{name}", rule="format", value=name)])
    return {"endpoint": url, "keys": {"p256dh": named["p256dh"], "auth": named["auth"]}}


def _bytes(text: object) -> bytes:
    if not isinstance(text, str) or not _BASE64URL.fullmatch(text):
        return b""
    stripped = text.rstrip("=")
    try:
        return base64.urlsafe_b64decode(stripped + "=" * (-len(stripped) % 4))
    except ValueError:
        return b""


def _is_public_key(key: bytes) -> bool:
    """Return whether the bytes are a public key as RFC 8291, section 3.1 requires it: an uncompressed point on the
    curve P-256."""
    try:
        ec.EllipticCurvePublicKey.from_encoded_point(ec.SECP256R1(), key)
    except ValueError:
        return False
    return key[0] == 4


def _is_secret(key: bytes) -> bool:
    """Return whether the secret of a browser's push subscription has the length that RFC 8291, section 3.2 requires."""
    return len(key) == _AUTH_BYTES
