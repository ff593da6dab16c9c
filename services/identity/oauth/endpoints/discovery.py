"""Returns the description of the OpenID provider that clients read first (discovery document; OpenID Connect Discovery
1.0; RFC 8414). It lists only what is enabled."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from chassis.crypto import dpop
from services.identity.core.accounts.domain import LOCALES
from services.identity.core.assurance import ACR_VALUES
from services.identity.core.clients.domain import (
    AUTH_METHODS,
    CONFIDENTIAL_AUTH_METHODS,
    SCOPES,
    SIGNING_ALGORITHMS,
    SUBJECT_TYPES,
)
from services.identity.oauth.claims import CLAIMS
from services.identity.oauth.clients import client_keys
from services.identity.oauth.domain import PROMPTS
from services.identity.oauth.endpoints import response_modes
from services.identity.oauth.pkce import S256Required
from services.identity.oauth.server import GRANTS

PAGES = {"authorization_endpoint": "/oauth/authorize", "end_session_endpoint": "/oauth/logout"}
"""The endpoints to which clients send a person's browser. The gateway serves them with pages."""


def configuration(base_url: str, paths: Mapping[str, str]) -> dict[str, Any]:
    """Return the description of the provider. `paths` has the paths of the endpoints that clients call, by the names
    that they have in this description."""
    return {
        "issuer": base_url,
        **{name: f"{base_url}{path}" for name, path in (PAGES | dict(paths)).items()},
        "scopes_supported": list(SCOPES),
        "response_types_supported": ["code"],
        "response_modes_supported": list(response_modes.MODES),
        "grant_types_supported": [grant.GRANT_TYPE for grant, _ in GRANTS],
        "subject_types_supported": list(SUBJECT_TYPES),
        "id_token_signing_alg_values_supported": list(SIGNING_ALGORITHMS),
        "userinfo_signing_alg_values_supported": list(SIGNING_ALGORITHMS),
        "dpop_signing_alg_values_supported": list(dpop.ALGORITHMS),
        **_authentication("token_endpoint", AUTH_METHODS),
        **_authentication("revocation_endpoint", AUTH_METHODS),
        **_authentication("introspection_endpoint", CONFIDENTIAL_AUTH_METHODS),
        "code_challenge_methods_supported": list(S256Required.SUPPORTED_CODE_CHALLENGE_METHOD),
        "prompt_values_supported": list(PROMPTS),
        "acr_values_supported": list(ACR_VALUES),
        "claims_supported": [
            *("sub", "iss", "aud", "exp", "iat", "auth_time", "nonce", "acr", "amr", "at_hash", "sid"),
            *(claim for claims in CLAIMS.values() for claim in claims),
        ],
        "authorization_response_iss_parameter_supported": True,
        "claims_parameter_supported": True,
        # clients are notified when a session ends (Back-Channel Logout 1.0, section 2.1)
        "backchannel_logout_supported": True,
        "backchannel_logout_session_supported": True,
        "ui_locales_supported": list(LOCALES),
        "request_parameter_supported": False,
        "request_uri_parameter_supported": False,
        # only clients that have registered this must send their requests directly to the provider
        "require_pushed_authorization_requests": False,
    }


def _authentication(endpoint: str, methods: tuple[str, ...]) -> dict[str, list[str]]:
    """Return the fields of the description that say how clients can authenticate at this endpoint (RFC 8414, section
    2)."""
    return {
        f"{endpoint}_auth_methods_supported": list(methods),
        f"{endpoint}_auth_signing_alg_values_supported": list(client_keys.ALGORITHMS),
    }
