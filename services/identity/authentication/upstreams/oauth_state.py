"""Makes the signed OAuth `state` of a sign-in at an upstream, and its nonce and PKCE verifier.

The state has only letters and digits, because some upstreams take no others. It says which upstream it is for and since
when, and nobody can forge one. The two secrets are derived from it, so nothing has to be stored while the person is
there.
"""

from __future__ import annotations

import hmac
import secrets
from datetime import UTC, datetime, timedelta

from chassis.crypto.encryption import derive

LIFETIME = timedelta(hours=1)
"""How long a person may take at the upstream. Some register there first."""

_RANDOM, _TIME, _PROOF = 24, 8, 32
_CONSENT = "2"


class States:
    def __init__(self, cookie_key: str, other_key: str | None = None) -> None:
        self._keys = [derive(key, "onehall.identity.upstream-states") for key in (cookie_key, other_key) if key]

    def new(self, upstream: str, now: datetime, *, is_second: bool = False, is_for_consent: bool = False) -> str:
        """Return a new state. `is_second` marks the second attempt of a browser that came back without its cookie, and
        `is_for_consent` a visit that only asks the person for offline access."""
        mark = _CONSENT if is_for_consent else f"{is_second:d}"
        payload = f"{secrets.token_hex(_RANDOM // 2)[1:]}{mark}{int(now.timestamp()):0{_TIME}x}"
        return payload + _sign(self._keys[0], upstream, payload)

    def begun_at(self, upstream: str, state: str, now: datetime) -> datetime | None:
        """Return when the sign-in with this state has begun. Return None if it is not a state for this upstream, or too
        old."""
        payload, signature = state[: _RANDOM + _TIME], state[_RANDOM + _TIME :]
        if self._key_of(upstream, payload, signature) is None:
            return None
        begun = datetime.fromtimestamp(int(payload[_RANDOM:], 16), UTC)
        return begun if begun - LIFETIME < now < begun + LIFETIME else None

    def is_second(self, state: str) -> bool:
        return state[_RANDOM - 1 : _RANDOM] == "1"

    def is_for_consent(self, state: str) -> bool:
        return state[_RANDOM - 1 : _RANDOM] == _CONSENT

    def secrets_of(self, upstream: str, state: str) -> tuple[str, str]:
        """Return the `nonce` and the `verifier` of the sign-in with this state."""
        key = self._key_of(upstream, state[: _RANDOM + _TIME], state[_RANDOM + _TIME :]) or self._keys[0]
        nonce, verifier = (hmac.digest(key, f"{what}\0{state}".encode(), "sha256").hex() for what in ("n", "v"))
        return nonce, verifier

    def _key_of(self, upstream: str, payload: str, signature: str) -> bytes | None:
        if not payload.isascii() or not signature.isascii():
            return None
        return next((key for key in self._keys if hmac.compare_digest(_sign(key, upstream, payload), signature)), None)


def _sign(key: bytes, upstream: str, payload: str) -> str:
    return hmac.digest(key, f"{upstream}\0{payload}".encode(), "sha256").hex()[:_PROOF]
