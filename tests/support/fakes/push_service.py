"""A Web Push service on this machine, and browsers that decrypt the notices which it has accepted for them.

It responds as the RFCs specify: 201 for a notice that it keeps (8030, section 5), 400 without `TTL`, 401 and 403 for a
token that is missing or wrong (8292, section 4.2), and 413 for more than 4,096 bytes. A test can set another response
for a browser. The decryption follows RFC 8291 and RFC 8188, and shares no code with the library that encrypts.
"""

from __future__ import annotations

import base64
import json
import re
import secrets
import time
from typing import Any
from urllib.parse import urlsplit

import trustme
from cryptography.hazmat.primitives.asymmetric import ec
from cryptography.hazmat.primitives.ciphers.aead import AESGCM
from cryptography.hazmat.primitives.hashes import SHA256
from cryptography.hazmat.primitives.kdf.hkdf import HKDF
from cryptography.hazmat.primitives.serialization import Encoding, PublicFormat
from joserfc import jwt
from joserfc.errors import JoseError
from joserfc.jwk import ECKey

from services.notify.channels.web_push_request import new_key, public_key_of
from tests.support.fakes.webhook_endpoint import Endpoint, Received, StubResponse

PRIVATE_KEY = new_key()
SETTINGS = {
    "ONEHALL_PUSH_PRIVATE_KEY": PRIVATE_KEY,
    "ONEHALL_PUSH_PUBLIC_KEY": public_key_of(PRIVATE_KEY),
    "ONEHALL_PUSH_CONTACT": "mailto:operators@hall.example",
}
"""The settings for a platform that sends its notices to this push service."""

_DAY = 24 * 3600
_MAX_BYTES = 4_096
_AUTHORIZATION = re.compile(r"vapid t=(?P<token>[^,]+), ?k=(?P<key>[\w-]+)")
_TOPIC = re.compile(r"[\w-]{1,32}", re.ASCII)


def encoded(raw: bytes) -> str:
    return base64.urlsafe_b64encode(raw).rstrip(b"=").decode()


def decoded(text: str) -> bytes:
    return base64.urlsafe_b64decode(text + "=" * (-len(text) % 4))


class Browser:
    """A browser that gets notices. `url` is its own endpoint at the push service."""

    def __init__(self, url: str, key: ec.EllipticCurvePrivateKey, auth: bytes) -> None:
        self.url = url
        self._key = key
        self._auth = auth

    @property
    def _public(self) -> bytes:
        return self._key.public_key().public_bytes(Encoding.X962, PublicFormat.UncompressedPoint)

    @property
    def subscription(self) -> dict[str, Any]:
        """The JSON that `PushSubscription.toJSON()` returns in this browser."""
        keys = {"p256dh": encoded(self._public), "auth": encoded(self._auth)}
        return {"endpoint": self.url, "expirationTime": None, "keys": keys}

    def decrypt(self, body: bytes) -> bytes:
        salt, size, length = body[:16], int.from_bytes(body[16:20], "big"), body[20]
        sender, record = body[21 : 21 + length], body[21 + length :]
        assert len(record) <= size, "one record only (RFC 8291, section 4)"
        shared = self._key.exchange(ec.ECDH(), ec.EllipticCurvePublicKey.from_encoded_point(ec.SECP256R1(), sender))
        secret = _derive(shared, self._auth, b"WebPush: info\0" + self._public + sender, 32)
        key = _derive(secret, salt, b"Content-Encoding: aes128gcm\0", 16)
        padded = AESGCM(key).decrypt(_derive(secret, salt, b"Content-Encoding: nonce\0", 12), record, None)
        content, end, padding = padded.rpartition(b"\2")
        assert end, "the last record ends with 2 (RFC 8188, section 2)"
        assert not padding.strip(b"\0")
        return content


def _derive(secret: bytes, salt: bytes, info: bytes, length: int) -> bytes:
    return HKDF(SHA256(), length, salt=salt, info=info).derive(secret)


def new_browser(url: str) -> Browser:
    return Browser(url, ec.generate_private_key(ec.SECP256R1()), secrets.token_bytes(16))


class PushService:
    """The push service. `answers` has its responses for the notices to some browsers, by their names. It accepts the
    notices for all others."""

    def __init__(self, ca: trustme.CA, public_key: str) -> None:
        self.answers: dict[str, StubResponse] = {}
        self.refusals: list[str] = []
        self._endpoint = Endpoint(ca)
        self._endpoint.answer = self._answer
        self._origin = f"https://127.0.0.1:{self._endpoint.port}"
        self._public_key = public_key
        self._browsers: dict[str, Browser] = {}

    def add_browser(self, name: str) -> Browser:
        browser = self._browsers[name] = new_browser(f"{self._origin}/push/{name}")
        return browser

    @property
    def requests(self) -> list[Received]:
        return list(self._endpoint.received)

    def shown(self, name: str) -> list[dict[str, str]]:
        """Return the notices that this browser has received, decrypted."""
        own = [request for request in self.requests if request.path == f"/push/{name}"]
        return [json.loads(self._browsers[name].decrypt(request.body)) for request in own]

    def close(self) -> None:
        self._endpoint.close()

    def _answer(self, request: Received) -> StubResponse:
        error = self._fault(request)
        if error is not None:
            status, reason = error
            self.refusals.append(reason)
            return StubResponse(status)
        return self.answers.get(urlsplit(request.path).path.rpartition("/")[2], StubResponse(201, {"location": "/m/1"}))

    def _fault(self, request: Received) -> tuple[int, str] | None:
        headers = request.headers
        if not headers.get("ttl", "").isdigit():
            return 400, "TTL"
        if headers.get("urgency") not in ("very-low", "low", "normal", "high"):
            return 400, "Urgency"
        if not _TOPIC.fullmatch(headers.get("topic", "")):
            return 400, "Topic"
        if headers.get("content-encoding") != "aes128gcm":
            return 400, "Content-Encoding"
        if len(request.body) > _MAX_BYTES:
            return 413, "length"
        vapid = _AUTHORIZATION.fullmatch(headers.get("authorization", ""))
        if vapid is None:
            return 401, "Authorization"
        return None if self._is_signed(vapid["token"], vapid["key"]) else (403, "token")

    def _is_signed(self, token: str, key: str) -> bool:
        point = decoded(key)
        jwk = {"kty": "EC", "crv": "P-256", "x": encoded(point[1:33]), "y": encoded(point[33:])}
        try:
            claims = jwt.decode(token, ECKey.import_key(jwk), algorithms=["ES256"]).claims
        except JoseError, ValueError:
            return False
        is_in_time = time.time() < claims["exp"] <= time.time() + _DAY
        is_reachable = claims["sub"].startswith(("mailto:", "https:"))
        return key == self._public_key and claims["aud"] == self._origin and is_in_time and is_reachable
