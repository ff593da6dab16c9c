"""The endpoint at which a device without a keyboard, such as a kiosk, begins a sign-in (device authorization, RFC 8628,
section 3.1). It gets one code to show and a secret one for itself."""

from __future__ import annotations

from urllib.parse import urlencode

from authlib.oauth2 import OAuth2Error
from authlib.oauth2.rfc6749 import InvalidRequestError, UnauthorizedClientError

from services.identity.authentication.device_flow import store
from services.identity.authentication.device_flow.domain import (
    INTERVAL,
    LIFETIME,
    MAX_DEVICE_NAME,
    MAX_WAITING,
    DeviceAuthorization,
    is_device_name,
    new_user_code,
)
from services.identity.core.clients.domain import DEVICE_CODE
from services.identity.core.encryption import hash_secret, new_secret
from services.identity.oauth.http import HttpRequest, HttpResponse, ProviderRequest, http_response
from services.identity.oauth.server import Provider

PATH = "/oauth/device_authorization"
VERIFICATION_PATH = "/device"
_HEADERS = (("Content-Type", "application/json"), ("Cache-Control", "no-store"))
_MAX_CODE_ATTEMPTS = 5


class TooManyWaiting(OAuth2Error):
    error = "temporarily_unavailable"
    description = "Too many devices wait for an answer. Ask again in some minutes."
    status_code = 503


def authorize_device(provider: Provider, request: HttpRequest) -> HttpResponse:
    provider_request = ProviderRequest(request)
    client = provider.authenticate_client(provider_request, None, "device_authorization")
    if not client.check_grant_type(DEVICE_CODE):
        raise UnauthorizedClientError
    scope = client.get_allowed_scope(provider_request.payload.scope)
    device_code = new_secret()
    user_code = _save_pending(provider, device_code, client.get_client_id(), scope, _device_name(provider_request))
    verification = f"{provider.issuer.url}{VERIFICATION_PATH}"
    body = {
        "device_code": device_code,
        "user_code": user_code,
        "verification_uri": verification,
        "verification_uri_complete": f"{verification}?{urlencode({'user_code': user_code})}",
        "expires_in": int(LIFETIME.total_seconds()),
        "interval": int(INTERVAL.total_seconds()),
    }
    return http_response(200, body, _HEADERS)


def _device_name(provider_request: ProviderRequest) -> str | None:
    """Return the name of the device, which the person sees on their phone. No standard has this parameter. It exists
    only on this platform."""
    name = provider_request.form.get("device_name")
    if name is not None and not is_device_name(name):
        raise InvalidRequestError(f"The 'device_name' must be text of at most {MAX_DEVICE_NAME} characters.")
    return name


def _save_pending(provider: Provider, device_code: str, client_id: str, scope: str, device_name: str | None) -> str:
    """Save a device that waits for a sign-in, and return the code that it must show. Raise `TooManyWaiting`."""
    if store.count_waiting(provider.session, client_id, provider.now) >= MAX_WAITING:
        raise TooManyWaiting
    for _ in range(_MAX_CODE_ATTEMPTS):
        user_code = new_user_code()
        device = DeviceAuthorization(
            device_code_hash=hash_secret(device_code),
            user_code_hash=hash_secret(user_code),
            client_id=client_id,
            scope=scope,
            device_name=device_name,
            created_at=provider.now,
            expires_at=provider.now + LIFETIME,
        )
        if store.add(provider.session, device):
            return user_code
    raise TooManyWaiting
