"""Checks proofs that a client has the key to which its tokens are bound (DPoP, demonstrating proof of possession, RFC
9449), at the provider's own endpoints.

A request with the wrong key revokes nothing, or a thief without the key could end the owner's session. A proof may be
used only once at all gateways together, so they ask `identity` whether it is new. A server nonce would cost every
client a second request.
"""

from __future__ import annotations

from datetime import UTC, datetime
from typing import Any

from authlib.oauth2 import OAuth2Error

from chassis.crypto import dpop
from services.identity.core.clients.domain import Client
from services.identity.oauth import store
from services.identity.oauth.http import ProviderRequest

HEADER = "Dpop"
"""The name of the header with the proof. It is `DPoP`, but `HttpRequest` writes all names of headers like this."""


class InvalidDPoPProof(OAuth2Error):
    """The proof that the client has its key is missing or wrong (RFC 9449, section 5)."""

    error = "invalid_dpop_proof"


class ProofNeeded(InvalidDPoPProof):
    """The proof that the client has its key is missing or wrong in a request with an access token (RFC 9449, section
    7.1). The response has the status 401."""

    status_code = 401

    def get_headers(self) -> list[tuple[str, str]]:
        challenge = f'DPoP error="invalid_dpop_proof", algs="{" ".join(dpop.ALGORITHMS)}"'
        return [*super().get_headers(), ("WWW-Authenticate", challenge)]


def prove_key(server: Any, request: ProviderRequest, client: Client) -> str | None:
    """Check the proof that the client has sent to the token endpoint, and return the thumbprint of its key. The new
    tokens are bound to this key. Return None if the client has sent no proof."""
    text = request.headers.get(HEADER)
    if text is None:
        # a client that has registered this must always send a proof (RFC 9449, section 5.2)
        if client.requires_dpop:
            raise InvalidDPoPProof("This client needs a proof in the header DPoP.")
        return None
    return _use_proof(server, request, text).jkt


def offered_key(server: Any, request: ProviderRequest) -> str | None:
    """Return the thumbprint of the key to which the authorization code will be bound, or None. A client that sends its
    request directly to the provider can name the key or prove that it has it (RFC 9449, section 10.1)."""
    text = request.headers.get(HEADER)
    jkt = None if text is None else _use_proof(server, request, text).jkt
    named = request.payload.data.get("dpop_jkt")
    # if the client has named a key and proved one, they must be the same (RFC 9449, section 10.1)
    if jkt is not None and named not in (None, jkt):
        raise InvalidDPoPProof("The proof was made with another key than dpop_jkt names.")
    return jkt or named


def require_proof(server: Any, request: ProviderRequest, scheme: str, access_token: str, jkt: str | None) -> None:
    """Check that an access token is used in the right way (RFC 9449, section 7.1). If it is bound to a key, the header
    must begin with `DPoP`, and there must be a proof that the client has the key. If not, the header must begin with
    `Bearer`. Raise `ProofNeeded`."""
    if (scheme == "dpop") != (jkt is not None):
        raise ProofNeeded("Use the scheme DPoP for a token that is bound to a key, and Bearer for any other.")
    if jkt is None:
        return
    try:
        proved = _use_proof(server, request, request.headers.get(HEADER, ""), access_token).jkt
    except InvalidDPoPProof as error:
        raise ProofNeeded(error.description) from error
    if proved != jkt:
        raise ProofNeeded("The proof was made with another key than the token is bound to.")


def _use_proof(server: Any, request: ProviderRequest, text: str, access_token: str | None = None) -> dpop.Proof:
    """Check the proof that a client has its key, and save that it was used, to prevent replay. Raise
    `InvalidDPoPProof`."""
    try:
        proof = dpop.read_proof(text, request.method, request.uri, server.now.timestamp(), access_token)
    except dpop.ProofRefused as error:
        raise InvalidDPoPProof(str(error)) from error
    if not store.use_proof(server.session, proof.id, datetime.fromtimestamp(proof.expires_at, UTC)):
        raise InvalidDPoPProof("The proof was used before.")
    return proof
