"""A process reads its keys once a second. It must not continue with keys from a transaction that was rolled back."""

from __future__ import annotations

from datetime import UTC, datetime

import pytest

from services.identity.oauth import signing_keys
from services.identity.oauth.signing_keys import CACHE_TTL_SECONDS, KeyRing, SigningKeys

NOW = datetime(2026, 11, 24, tzinfo=UTC)


class Stored:
    """A fake of the database with the signing keys. `found` is `None` before there are keys."""

    def __init__(self) -> None:
        self.found: SigningKeys | None = SigningKeys({}, ({"kid": "one"},))
        self.reads = 0

    def find(self, *_: object) -> SigningKeys | None:
        self.reads += 1
        return self.found


@pytest.fixture
def stored(monkeypatch: pytest.MonkeyPatch) -> Stored:
    stored = Stored()
    monkeypatch.setattr(signing_keys, "_find_keys", stored.find)
    return stored


class Clock:
    now = 100.0

    def __call__(self) -> float:
        return self.now


def test_keys_are_cached_for_a_second(stored: Stored) -> None:
    clock = Clock()
    ring = KeyRing(clock)
    first = [ring.load(None, None, NOW) for _ in range(3)]  # type: ignore[arg-type]
    assert stored.reads == 1
    stored.found = SigningKeys({}, ({"kid": "two"},))
    clock.now += CACHE_TTL_SECONDS
    assert ring.load(None, None, NOW) is stored.found  # type: ignore[arg-type]
    assert first == [first[0]] * 3
    assert first[0] is not stored.found


def test_newly_created_keys_are_not_cached(stored: Stored, monkeypatch: pytest.MonkeyPatch) -> None:
    ring, made = KeyRing(Clock()), SigningKeys({}, ({"kid": "made"},))
    stored.found = None
    monkeypatch.setattr(signing_keys, "load_keys", lambda *_: made)
    assert ring.load(None, None, NOW) is made  # type: ignore[arg-type]
    # the transaction with the new keys was rolled back, and another process has made other ones
    stored.found = SigningKeys({}, ({"kid": "theirs"},))
    assert ring.load(None, None, NOW) is stored.found  # type: ignore[arg-type]
