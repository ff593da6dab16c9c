"""Encryption at rest, for secrets that are stored in a database and must be read again. Stored and public names call it
"sealing". The key comes from the environment, and names its algorithm: AES-256, or with `sm4:` in front SM4 (GB/T
32907)."""

from __future__ import annotations

import base64
import logging
import os
from functools import lru_cache
from typing import Final, Protocol

from cryptography.exceptions import InvalidTag
from cryptography.hazmat.primitives.ciphers import Cipher, algorithms, modes
from cryptography.hazmat.primitives.ciphers.aead import AESGCM
from cryptography.hazmat.primitives.hashes import SHA256, SM3
from cryptography.hazmat.primitives.kdf.hkdf import HKDF

log = logging.getLogger(__name__)

_KEY_BYTES = 32
_NONCE_BYTES = 12
_TAG_BYTES = 16
_SM4: Final = "sm4:"
_SM4_KEY_BYTES = 16


class InvalidEncryptionKey(ValueError):
    """Raised when an encryption key is not 32 bytes in base64url, perhaps with the name of its algorithm in front."""


class DecryptionError(Exception):
    """Raised when a value cannot be decrypted. It was encrypted with another key, because the setting has changed, or
    it was damaged."""


def derive(key: str, purpose: str) -> bytes:
    """Derive a key of 32 bytes for one purpose from the key of the settings (HKDF, RFC 5869). The key of the settings
    has 32 bytes in base64url, and perhaps the name of its algorithm in front.

    Raise `InvalidEncryptionKey` for any other key.
    """
    is_sm4, key = key.startswith(_SM4), key.removeprefix(_SM4)
    try:
        raw = base64.urlsafe_b64decode(key + "=" * (-len(key) % 4))
    except ValueError as error:
        raise InvalidEncryptionKey("it is not base64url") from error
    if len(raw) != _KEY_BYTES:
        raise InvalidEncryptionKey(f"it has {len(raw)} bytes instead of {_KEY_BYTES}")
    return HKDF(SM3() if is_sm4 else SHA256(), _KEY_BYTES, salt=None, info=purpose.encode()).derive(raw)


class AEAD(Protocol):
    """An authenticated cipher (AEAD), which also detects any change."""

    def encrypt(self, nonce: bytes, data: bytes, associated_data: bytes | None) -> bytes: ...

    def decrypt(self, nonce: bytes, data: bytes, associated_data: bytes | None) -> bytes: ...


class SM4GCM:
    """SM4 in Galois/Counter Mode, with the interface that `cryptography` gives to AES."""

    def __init__(self, key: bytes) -> None:
        self._algorithm = algorithms.SM4(key)

    def encrypt(self, nonce: bytes, data: bytes, associated_data: bytes | None) -> bytes:
        encryptor = Cipher(self._algorithm, modes.GCM(nonce)).encryptor()
        encryptor.authenticate_additional_data(associated_data or b"")
        return encryptor.update(data) + encryptor.finalize() + encryptor.tag

    def decrypt(self, nonce: bytes, data: bytes, associated_data: bytes | None) -> bytes:
        ciphertext, tag = data[:-_TAG_BYTES], data[-_TAG_BYTES:]
        decryptor = Cipher(self._algorithm, modes.GCM(nonce, tag)).decryptor()
        decryptor.authenticate_additional_data(associated_data or b"")
        return decryptor.update(ciphertext) + decryptor.finalize()


# a process has one or two keys and some purposes, and deriving a key costs more than encrypting or decrypting a value
@lru_cache(maxsize=64)
def cipher_of(key: str, purpose: str) -> AEAD:
    """Return the cipher for one purpose. The key of the settings says which algorithm it is."""
    derived = derive(key, purpose)
    return SM4GCM(derived[:_SM4_KEY_BYTES]) if key.startswith(_SM4) else AESGCM(derived)


class DataCipher:
    """Encrypts and decrypts values for one purpose. Each purpose has a key of its own, so one kind of secret can never
    be decrypted as another. `key` is one of the settings. Raise `InvalidEncryptionKey` if it is no such key.

    If there is an `other_key`, values that were encrypted with it can be decrypted, too.
    """

    def __init__(self, key: str, purpose: str, other_key: str | None = None) -> None:
        self._purpose = purpose
        self._cipher = cipher_of(key, purpose)
        self._other = cipher_of(other_key, purpose) if other_key else None

    def encrypt(self, plaintext: bytes, associated_data: bytes | None = None) -> bytes:
        """Encrypt a value. `associated_data` identifies where it is stored. The value can be decrypted only with the
        same associated data."""
        nonce = os.urandom(_NONCE_BYTES)
        return nonce + self._cipher.encrypt(nonce, plaintext, associated_data)

    def decrypt(self, ciphertext: bytes, associated_data: bytes | None = None) -> bytes:
        """Decrypt a value. Raise `DecryptionError` if it was encrypted with another key or with other associated
        data."""
        try:
            return _decrypt(self._cipher, ciphertext, associated_data)
        except DecryptionError:
            if self._other is None:
                raise
            return _decrypt(self._other, ciphertext, associated_data)

    def decrypt_or_none(self, ciphertext: bytes, associated_data: bytes | None = None) -> bytes | None:
        """Decrypt a value, or return None if that is impossible. So a page can show everything else, and say that this
        part is lost."""
        try:
            return self.decrypt(ciphertext, associated_data)
        except DecryptionError:
            # without a stack trace, which would add nothing
            log.error("a value of %s cannot be decrypted: its key is missing (ONEHALL_OTHER_..._KEY)", self._purpose)  # noqa: TRY400
            return None

    def reencrypt(self, ciphertext: bytes, associated_data: bytes | None = None) -> bytes | None:
        """Re-encrypt a value with the current key. Return None if it has this key already. Raise `DecryptionError` if
        it cannot be decrypted."""
        try:
            _decrypt(self._cipher, ciphertext, associated_data)
        except DecryptionError:
            return self.encrypt(self.decrypt(ciphertext, associated_data), associated_data)
        return None


def _decrypt(cipher: AEAD, ciphertext: bytes, associated_data: bytes | None) -> bytes:
    try:
        return cipher.decrypt(ciphertext[:_NONCE_BYTES], ciphertext[_NONCE_BYTES:], associated_data)
    except (InvalidTag, ValueError) as error:  # ValueError: too short to hold a nonce
        raise DecryptionError from error
