"""The encryption keys (JWE) for answers that sources of evidence send over the message bus.

Sources encrypt their answers for `cases` alone, so queues and dead letters show no personal data.
"""

from __future__ import annotations

import json
from typing import TYPE_CHECKING, Any

from cryptography.hazmat.primitives.asymmetric import ec

from chassis.crypto.encryption import DecryptionError, derive

if TYPE_CHECKING:
    from joserfc.jwk import ECKey

PURPOSE = "onehall.cases.evidence-answer"

_ALGORITHMS = ("ECDH-ES", "A256GCM")
"""The allowed algorithms for encrypting an answer.

Compression (`zip`) is not allowed, because a small message could then unpack to a very large one.
"""
_ORDER = 0xFFFFFFFF00000000FFFFFFFFFFFFFFFFBCE6FAADA7179E84F3B9CAC2FC632551
"""The order of the curve P-256 (FIPS 186-5). A private key is a number from 1 to the order minus 1."""


class AnswerKeys:
    """Derives a key pair for each request for evidence from the key of `cases`, so no key is stored.

    Only readers of a request get its public key. An answer that was encrypted for one request cannot be decrypted for
    another.
    """

    def __init__(self, key: str, other_key: str | None = None) -> None:
        self._keys = (key, *([other_key] if other_key else []))

    def public_key(self, evidence_id: str) -> dict[str, Any]:
        """Return the public key as a JWK (RFC 7517)."""
        parameters = {"use": "enc", "alg": _ALGORITHMS[0]}
        return dict(_pair(self._keys[0], evidence_id).as_dict(private=False)) | parameters

    def open(self, evidence_id: str, encrypted: str) -> dict[str, Any]:
        """Decrypt an answer. Raise `DecryptionError` if that fails or if the content is not a JSON object."""
        from joserfc.errors import JoseError

        for key in self._keys:
            try:
                payload = json.loads(_decrypt(encrypted, _pair(key, evidence_id)))
            except JoseError, ValueError, TypeError, KeyError, RecursionError:
                # the error is not logged, because its text may contain the answer
                continue
            if isinstance(payload, dict):
                return payload
        raise DecryptionError


def _pair(key: str, evidence_id: str) -> ECKey:
    # imported where it is used, because many cities ask for no evidence over the bus
    from joserfc.jwk import ECKey

    number = int.from_bytes(derive(key, f"{PURPOSE}/{evidence_id}"))
    return ECKey.import_key(ec.derive_private_key(number % (_ORDER - 1) + 1, ec.SECP256R1()))


def _decrypt(encrypted: str, key: ECKey) -> bytes:
    from joserfc import jwe

    return jwe.decrypt_compact(encrypted, key, algorithms=_ALGORITHMS).plaintext or b""
