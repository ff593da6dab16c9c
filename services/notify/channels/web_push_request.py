"""Builds the web push request that sends a notice to one browser. The notice is encrypted for this browser alone (RFC
8291), and the request is signed with our key (VAPID, RFC 8292)."""

from __future__ import annotations

import base64
import hmac
import json
from collections.abc import Mapping
from dataclasses import dataclass
from datetime import datetime
from typing import Any

import jwt
from cryptography.hazmat.primitives.asymmetric import ec
from cryptography.hazmat.primitives.serialization import Encoding, NoEncryption, PrivateFormat, PublicFormat
from webpush import WebPush, WebPushSubscription
from webpush.vapid import VAPID

from chassis.util import clock
from chassis.webhooks import ssrf_guard
from chassis.webhooks.ssrf_guard import Endpoint
from services.notify.domain import PUSH_TTL_SECONDS
from services.notify.rendering import Text

MAX_BYTES = 3_993
"""How many bytes a notice can have at most. This is what is left of the record of 4,096 bytes after its header, its
padding and its tag (RFC 8291, section 4)."""

_TOKEN_SECONDS = 12 * 3600
"""How long the token in a request is valid. RFC 8292, section 2 allows at most 24 hours. This is shorter, because the
clock of the push service may differ from ours."""

_TOPIC_BYTES = 24
"""How many bytes a notice's topic has. Encoded in base64url, these are 32 characters, the most that are allowed (RFC
8030, section 5.4)."""

_HTTPS_PORT = 443
_KEY_BYTES = 32


class Signer:
    """Encrypts and signs notices. `private_key` is a private key on the curve P-256, as a number in base64url, which is
    the form that browsers' libraries use. `contact` is a URI (`mailto:` or `https:`) by which a push service can reach
    us."""

    def __init__(self, private_key: str, contact: str) -> None:
        key = read_key(private_key)
        private = key.private_bytes(Encoding.PEM, PrivateFormat.PKCS8, NoEncryption())
        public = key.public_key().public_bytes(Encoding.PEM, PublicFormat.SubjectPublicKeyInfo)
        self._secret = private
        self._contact = contact
        self._push = WebPush(private, public, subscriber=contact, ttl=PUSH_TTL_SECONDS, expiration=_TOKEN_SECONDS)
        self._push.vapid = _Vapid(private, public)

    def request(self, subscription: Mapping[str, Any], text: Text, expires_in: int | None = None) -> Request:
        """Return the request that sends a notice to one browser. Raise `ssrf_guard.UrlRefused` for a URL to which no
        request may go, or another `ValueError` for keys that no browser has."""
        url = str(subscription["endpoint"])
        endpoint = ssrf_guard.parse(url)
        body, headers = self.encrypt(subscription, content_of(text))
        own = {"content-type": "application/octet-stream", "urgency": "normal", "topic": self.topic(url, text.body)}
        if expires_in is not None:
            own |= {"ttl": str(expires_in), "urgency": "high"}
        return Request(endpoint, body, tuple((headers | own).items()))

    def encrypt(self, subscription: Mapping[str, Any], content: bytes) -> tuple[bytes, dict[str, str]]:
        """Encrypt a notice for one browser. Return the body of the request, and the headers that belong to it."""
        message = self._push.get(content, WebPushSubscription.model_validate(subscription))
        return message.encrypted, dict(message.headers)

    def topic(self, url: str, link: str) -> str:
        """Return the topic of a notice. If a push service gets a newer notice with the same topic, it drops the older
        one that was not delivered yet. Notices about the same page have the same topic.

        The push service sees the topic. So it is a keyed hash, which shows neither the case nor that two browsers get
        notices about the same one.
        """
        digest = hmac.digest(self._secret, f"{url}\n{link}".encode(), "sha256")
        return base64.urlsafe_b64encode(digest[:_TOPIC_BYTES]).decode()


@dataclass(frozen=True, slots=True)
class Request:
    """A request to a push service, in the form that `chassis.webhooks.sender.Sender` can send."""

    target: Endpoint
    body: bytes
    named: tuple[tuple[str, str], ...]

    @property
    def owner(self) -> str:
        """The host of the push service. The sender limits how many host names it looks up at once for each owner, so a
        host that responds slowly delays only its own requests."""
        return self.target.host

    def endpoint(self) -> Endpoint:
        return self.target

    def headers(self, at: datetime) -> list[tuple[str, str]]:
        return list(self.named)


def content_of(text: Text) -> bytes:
    """Return the content of a notice: its subject and its link, as JSON. `gateway/static/push-worker.js` reads it. A
    subject that is too long is shortened."""
    subject = text.subject
    while len(content := json.dumps({"title": subject, "link": text.body}, ensure_ascii=False).encode()) > MAX_BYTES:
        subject = subject[: len(subject) * 3 // 4]
    return content


def new_key() -> str:
    number = ec.generate_private_key(ec.SECP256R1()).private_numbers().private_value
    return base64.urlsafe_b64encode(number.to_bytes(_KEY_BYTES, "big")).rstrip(b"=").decode()


def read_key(private_key: str) -> ec.EllipticCurvePrivateKey:
    """Read a private key from its text in base64url. Raise `ValueError` if it is no such key, also for an empty
    text."""
    number = base64.urlsafe_b64decode(private_key + "=" * (-len(private_key) % 4))
    return ec.derive_private_key(int.from_bytes(number, "big"), ec.SECP256R1())


def public_key_of(private_key: str) -> str:
    """Return the public key in the form in which browsers want it (`applicationServerKey`)."""
    point = read_key(private_key).public_key().public_bytes(Encoding.X962, PublicFormat.UncompressedPoint)
    return base64.urlsafe_b64encode(point).rstrip(b"=").decode()


class _Vapid(VAPID):  # type: ignore[misc, unused-ignore]
    """Makes the token that identifies us to a push service. The library's own method cannot be used, because it leaves
    out the port of the URL and takes only mail addresses as a contact."""

    def get_authorization_header(self, endpoint: Any, subscriber: str, expiration: int) -> str:
        port = "" if endpoint.port == _HTTPS_PORT else f":{endpoint.port}"
        claims = {
            "aud": f"{endpoint.scheme}://{endpoint.host}{port}",
            "exp": int(clock.timestamp()) + expiration,
            "sub": subscriber,
        }
        token = jwt.encode(claims, jwt.Key.load(self.private_key, "ES256"), algorithm="ES256")
        return f"vapid t={token}, k={self.get_application_server_key(self.public_key)}"
