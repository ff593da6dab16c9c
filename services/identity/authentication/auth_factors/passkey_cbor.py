"""Refuses the CBOR of a passkey before `webauthn` reads it, if it has tags.

`webauthn` encodes what it has decoded again, before it checks any signature. With shared references (tag 29), a few
hundred bytes then expand to gigabytes. No authenticator sends tags, because CTAP2's canonical encoding forbids them.
"""

from __future__ import annotations

from collections import defaultdict
from typing import Any, NoReturn

import cbor2
from webauthn import base64url_to_bytes

# the layout of the authenticator data (WebAuthn, sections 6.1 and 6.5.1)
_FLAGS_AT = 32
_HAS_CREDENTIAL = 0x40
_HAS_EXTENSIONS = 0x80
_HEADER_BYTES = 37
_AAGUID_BYTES = 16
_ID_LENGTH_BYTES = 2
_MISCOUNTED_KEY = bytes.fromhex("a301634f4b500327206745643235353139")
"""Some authenticators begin an Ed25519 key as a map of three members, although it has four. `webauthn` repairs this."""


def require_plain_attestation(credential: dict[str, Any]) -> None:
    """Check a registration's attestation, and the authenticator data in it. Raise `ValueError`, `KeyError` or
    `TypeError`."""
    attestation = _decode(base64url_to_bytes(credential["response"]["attestationObject"]))
    _require_plain_data(attestation["authData"])


def require_plain_assertion(credential: dict[str, Any]) -> None:
    """Check the authenticator data of a sign-in. Raise `ValueError`, `KeyError` or `TypeError`."""
    _require_plain_data(base64url_to_bytes(credential["response"]["authenticatorData"]))


def _require_plain_data(data: object) -> None:
    if not isinstance(data, bytes) or len(data) < _HEADER_BYTES:
        raise ValueError("this is no authenticator data")
    flags = data[_FLAGS_AT]
    rest = data[_HEADER_BYTES:]
    if flags & _HAS_CREDENTIAL:
        rest = _skip_credential(rest)
    if flags & _HAS_EXTENSIONS:
        _decode(rest)


def _skip_credential(data: bytes) -> bytes:
    """Check the credential's public key, and return what follows it."""
    id_at = _AAGUID_BYTES + _ID_LENGTH_BYTES
    id_length = int.from_bytes(data[_AAGUID_BYTES:id_at], "big")
    rest = data[id_at + id_length :]
    if rest.startswith(_MISCOUNTED_KEY):
        rest = b"\xa4" + rest[1:]
    # `webauthn` continues after the length of the key as it encodes it, which may differ from the length that was sent
    key_length = len(cbor2.dumps(_decode(rest)))
    return rest[key_length:]


def _decode(data: bytes) -> Any:
    every_tag: dict[int, Any] = defaultdict(lambda: _refuse_tag)
    try:
        return cbor2.loads(data, value_sharing=False, semantic_decoders=every_tag, allow_duplicate_keys=False)
    except cbor2.CBORDecodeError as error:
        raise ValueError("this is not plain CBOR") from error


def _refuse_tag(*_: object) -> NoReturn:
    raise cbor2.CBORDecodeError("a passkey has no tags")
