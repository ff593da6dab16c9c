"""Encryption at rest and hashing of secrets. A secret that must be read again is encrypted with a key from the
environment. For all others, only a hash is stored."""

from __future__ import annotations

import hashlib
import hmac
import secrets

from chassis.crypto import encryption
from chassis.crypto.encryption import DecryptionError, InvalidEncryptionKey

__all__ = ("Cipher", "DecryptionError", "InvalidEncryptionKey", "hash_secret", "is_secret", "new_secret")


class Cipher(encryption.DataCipher):
    """Encrypts and decrypts values with a key that is derived from ONEHALL_COOKIE_KEY. During key rotation, it can also
    decrypt what was encrypted with the old key, ONEHALL_OTHER_COOKIE_KEY."""

    def __init__(self, cookie_key: str, purpose: str, other_key: str | None = None) -> None:
        super().__init__(cookie_key, f"onehall.identity.{purpose}", other_key)


def new_secret() -> str:
    """Return a new secret of 256 random bits, as text. Sessions, codes, tokens and clients have such secrets."""
    return secrets.token_urlsafe(32)


def hash_secret(secret: str) -> str:
    """Return the SHA-256 hash under which a secret is stored that the platform has made.

    A fast hash is enough, because nobody can guess 256 random bits. With a slow one, each request for a token would
    take as long as a sign-in. Only passwords, which people choose themselves, need a slow hash (argon2id).
    """
    return hashlib.sha256(secret.encode("utf-8", "surrogatepass")).hexdigest()


def is_secret(secret: str, secret_hash: str) -> bool:
    return hmac.compare_digest(hash_secret(secret), secret_hash)
