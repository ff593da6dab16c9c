"""Field-level encryption of identifiers, such as ID numbers. Each is stored with an HMAC (a blind index), by which it
can be found without decrypting it.

Both keys, for encryption and for the index, are derived from ONEHALL_COOKIE_KEY. Each row says with which key it was
made. So during key rotation, there can be rows of the old and of the new key (`onehall key reseal`).
"""

from __future__ import annotations

import hashlib
import hmac
from dataclasses import dataclass
from functools import lru_cache

from chassis.crypto.encryption import DataCipher, DecryptionError, derive
from services.identity.core.identifiers.domain import index_key

_PURPOSE = "onehall.identity.identifiers"


@dataclass(frozen=True, slots=True)
class EncryptedIdentifier:
    """The ciphertext of an identifier (`sealed`), and its blind index (`index`). The hash needs a key, so somebody who
    reads the table can neither try out all phone numbers nor compare it with other tables."""

    sealed: bytes
    index: bytes
    key_id: str


class _Keys:
    """The keys that are derived from one value of ONEHALL_COOKIE_KEY. `id` says which value it was, but reveals nothing
    about it."""

    def __init__(self, root: str) -> None:
        self.cipher = DataCipher(root, _PURPOSE)
        self.id = derive(root, f"{_PURPOSE}.id")[:8].hex()
        self._index = derive(root, f"{_PURPOSE}.index")

    def index(self, kind: str, value: str) -> bytes:
        return hmac.digest(self._index, f"{kind}\0{index_key(kind, value)}".encode(), hashlib.sha256)


# cache the derived keys, because deriving them takes longer than encrypting a value. A process has one set, or two
# during key rotation
_keys_of = lru_cache(maxsize=8)(_Keys)


class Vault:
    """Encrypts and decrypts identifiers, such as ID numbers, with `cookie_key`. During key rotation, it can also
    decrypt and find values that were stored with `other_key`."""

    def __init__(self, cookie_key: str, other_key: str | None = None) -> None:
        self._keys = _keys_of(cookie_key)
        self._all = {self._keys.id: self._keys}
        if other_key:
            other = _keys_of(other_key)
            self._all.setdefault(other.id, other)

    @property
    def key_id(self) -> str:
        return self._keys.id

    def encrypt(self, subject: str, kind: str, value: str) -> EncryptedIdentifier:
        ciphertext = self._keys.cipher.encrypt(value.encode(), _associated_data(subject, kind))
        return EncryptedIdentifier(ciphertext, self._keys.index(kind, value), self._keys.id)

    def decrypt(self, subject: str, kind: str, ciphertext: bytes, key_id: str) -> str:
        """Decrypt an identifier. Raise `DecryptionError` if this is not possible, for example because it was encrypted
        for another person's row."""
        keys = self._all.get(key_id)
        if keys is None:
            raise DecryptionError
        return keys.cipher.decrypt(bytes(ciphertext), _associated_data(subject, kind)).decode()

    def indexes(self, kind: str, value: str) -> list[bytes]:
        """Return the blind indexes under which this identifier may be stored. There is one, or two during key
        rotation."""
        return [keys.index(kind, value) for keys in self._all.values()]


def _associated_data(subject: str, kind: str) -> bytes:
    """Return the associated data (AAD) with which an identifier is encrypted. It names the row, so that the value
    cannot be decrypted if somebody copies it to another person's row."""
    return f"{subject}\0{kind}".encode()
