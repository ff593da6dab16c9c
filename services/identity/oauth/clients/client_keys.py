"""Validates and reads the public keys (JWKS) that a client has registered, with which its signatures are verified (RFC
7517; RFC 7591, section 2).

The client must send the keys themselves, not their URL (`jwks_uri`). If the platform fetched a URL that a stranger has
chosen, the stranger could reach its network (SSRF). Also, the client could not authenticate while that URL is down.
"""

from __future__ import annotations

import warnings
from typing import Any

from joserfc.errors import JoseError
from joserfc.jwk import ECKey, KeySet, RSAKey

from services.identity.core.text_validation import is_text

ALGORITHMS = ("ES256", "RS256")
MAX_KEYS, MAX_KID = 10, 200
RSA_BITS = range(2048, 8193)

_KINDS = ("EC", "RSA")
_PRIVATE = ("d", "k", "priv")
_FOR_ENCRYPTION = ("RSA-OAEP", "RSA1_5", "ECDH-ES")
"""How the names of algorithms for encryption begin. A key for encryption may say only by its algorithm what it is for,
and not by `use` (RFC 7518, section 4.1)."""

_KNOWN = ("kty", "crv", "x", "y", "n", "e", "kid", "use", "alg")


class ClientKeysInvalid(ValueError):
    """The client's keys cannot be used. The argument says what is wrong, for the person who registers the client."""


class NoSigningKeys(ClientKeysInvalid):
    """The client's set of keys is valid, but none of the keys is for signatures."""


def usable_keys(jwks: Any) -> dict[str, Any]:
    """Return the keys with which the client's signatures can be checked, with only the fields that are needed. Raise
    `ClientKeysInvalid`.

    Keys for other purposes or algorithms are ignored (RFC 7517, section 5). But if any key is private, the whole set is
    refused.
    """
    keys = jwks.get("keys") if isinstance(jwks, dict) else None
    if not isinstance(keys, list) or not keys or not all(isinstance(key, dict) for key in keys):
        raise ClientKeysInvalid("a key set must be an object whose member keys is a list of objects")
    if any(name in key for key in keys for name in _PRIVATE):
        raise ClientKeysInvalid("one of the keys is a private key: keep it secret, and send only the public key")
    signing = [key for key in keys if _is_for_signatures(key)]
    if not signing:
        raise NoSigningKeys("with a key for signatures")
    keys = [key for key in signing if _is_of_our_algorithms(key)]
    if not 1 <= len(keys) <= MAX_KEYS:
        raise ClientKeysInvalid(f"there must be 1 to {MAX_KEYS} keys for signatures with {' or '.join(ALGORITHMS)}")
    for key in keys:
        _require_readable(key)
    kids = [key.get("kid") for key in keys]
    if len(keys) > 1 and (None in kids or len(set(kids)) < len(kids)):
        raise ClientKeysInvalid("if there are several keys, each needs a kid of its own")
    return {"keys": [{name: key[name] for name in _KNOWN if name in key} for key in keys]}


def read_keys(jwks: dict[str, Any]) -> KeySet | ECKey | RSAKey:
    """Return the client's keys as an object that can check signatures. If there is only one key and it has no id
    (`kid`), it is used for every signature, whatever id the signature names."""
    keys = [_read(key) for key in jwks["keys"]]
    return keys[0] if len(keys) == 1 and keys[0].kid is None else KeySet(list(keys))


def _is_for_signatures(key: dict[str, Any]) -> bool:
    is_for_encryption = str(key.get("alg")).startswith(_FOR_ENCRYPTION)
    return key.get("kty") in _KINDS and key.get("use", "sig") == "sig" and not is_for_encryption


def _is_of_our_algorithms(key: dict[str, Any]) -> bool:
    return key.get("alg", ALGORITHMS[0]) in ALGORITHMS and (key["kty"] == "RSA" or key.get("crv") == "P-256")


def _require_readable(key: dict[str, Any]) -> None:
    if not _is_kid(key.get("kid", "-")):
        raise ClientKeysInvalid(f"the kid of a key must be text of {MAX_KID} characters at most")
    try:
        read = _read(key)
    except JoseError, ValueError, TypeError, KeyError:
        raise ClientKeysInvalid("a key cannot be read: it must be an EC key on P-256, or an RSA key") from None
    if isinstance(read, RSAKey) and read.raw_value.key_size not in RSA_BITS:
        raise ClientKeysInvalid(f"an RSA key must have {RSA_BITS.start} to {RSA_BITS.stop - 1} bits")


def _is_kid(kid: Any) -> bool:
    return isinstance(kid, str) and is_text(kid) and len(kid) <= MAX_KID


def _read(key: dict[str, Any]) -> ECKey | RSAKey:
    if key.get("kty") == "EC" and key.get("crv") == "P-256":
        return ECKey.import_key(key)
    with warnings.catch_warnings():
        # ignore joserfc's warning about short keys, because they are refused anyway
        warnings.simplefilter("ignore")
        return RSAKey.import_key(key)
