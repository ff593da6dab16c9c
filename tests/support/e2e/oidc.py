"""Builds OpenID Connect authorization requests for a test client."""

from __future__ import annotations

import httpx2
from authlib.common.security import generate_token
from authlib.oauth2.rfc7636 import create_s256_code_challenge

from cli.demo.oidc_client import Client

RP_TEST = Client(
    "rp-test",
    "http://127.0.0.1:9555/callback",
    "onehall-demo-secret",
    "openid profile email offline_access cases",
)


def authorization_url(base, client, **more):
    verifier = generate_token(48)
    parameters = {
        "client_id": client.client_id,
        "response_type": "code",
        "redirect_uri": client.redirect_uri,
        "scope": "openid",
        "code_challenge": create_s256_code_challenge(verifier),
        "code_challenge_method": "S256",
    }
    return str(httpx2.URL(f"{base}/oauth/authorize", params=parameters | more))
