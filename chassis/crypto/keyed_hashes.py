"""Keyed hashes (a blind index), by which equal values are found without storing them in plaintext."""

from __future__ import annotations

import hmac

from chassis.crypto.encryption import derive


class KeyedHashes:
    """Makes the HMACs for one purpose.

    During a key rotation, values are found by the hashes of both keys. `id` says which key makes new ones, but reveals
    nothing about it.
    """

    def __init__(self, key: str, purpose: str, other_key: str | None = None) -> None:
        known = [each for each in (key, other_key) if each]
        self._keys = {derive(each, f"{purpose}.id")[:4].hex(): derive(each, purpose) for each in known}
        self.ids = tuple(self._keys)
        self.id = self.ids[0]

    def hash(self, text: str) -> str:
        return self.hashes(text)[0]

    def hashes(self, text: str) -> list[str]:
        """Return all hashes under which a value may be saved."""
        return [hmac.digest(key, text.encode(), "sha256")[:16].hex() for key in self._keys.values()]
