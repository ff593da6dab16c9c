"""Gives tokens to a device, such as a kiosk, when the person has confirmed the sign-in on their phone (device
authorization grant, RFC 8628, section 3.4). Until then, the device polls."""

from __future__ import annotations

from authlib.oauth2.rfc6749 import (
    AccessDeniedError,
    InvalidGrantError,
    InvalidRequestError,
    UnauthorizedClientError,
)
from authlib.oauth2.rfc8628 import DeviceCodeGrant as BaseGrant
from authlib.oauth2.rfc8628.errors import AuthorizationPendingError, ExpiredTokenError, SlowDownError

from services.identity.authentication.device_flow import store
from services.identity.authentication.device_flow.domain import Decision, DeviceAuthorization
from services.identity.core.encryption import hash_secret, new_secret
from services.identity.oauth import device_sign_in
from services.identity.oauth.base_server import BaseServer
from services.identity.oauth.domain import TokenFamily
from services.identity.oauth.tokens import Grantee


class ApprovedDevice:
    """A device at which a person has confirmed their sign-in, with the methods that the library Authlib calls."""

    def __init__(self, device: DeviceAuthorization) -> None:
        self._device = device

    def get_scope(self) -> str:
        return self._device.scope


class DeviceCodeGrant(BaseGrant):
    server: BaseServer

    def validate_token_request(self) -> None:
        """Check a device's request for tokens. This replaces Authlib's method, which would check the device's code
        before the client, and read the code twice."""
        device_code = self.request.payload.data.get("device_code")
        if not device_code:
            raise InvalidRequestError("Missing 'device_code' in request.")
        client = self.authenticate_token_endpoint_client()
        if not client.check_grant_type(self.GRANT_TYPE):
            raise UnauthorizedClientError
        self.request.client = client
        approved = self._poll(hash_secret(device_code), client.get_client_id())
        self.request.credential = ApprovedDevice(approved)
        self.request.user = self._begin(approved)

    def _poll(self, device_code_hash: str, client_id: str) -> DeviceAuthorization:
        """Return the confirmed sign-in, which works only once. If there is none, raise the error
        that tells the device what to do next (RFC 8628, section 3.5)."""
        session, now = self.server.session, self.server.now
        approved = store.take_approved(session, device_code_hash, client_id, now)
        if approved is not None:
            return approved
        waiting = store.lock(session, device_code_hash, client_id)
        # the code was never issued, belongs to another client, or was already used
        if waiting is None or waiting.decision == Decision.USED:
            raise InvalidGrantError
        if now >= waiting.expires_at:
            raise ExpiredTokenError
        if waiting.decision == Decision.DENIED:
            raise AccessDeniedError
        if waiting.is_too_soon(now):
            store.record_poll(session, device_code_hash, waiting.raised_interval, now)
            raise SlowDownError
        store.record_poll(session, device_code_hash, waiting.interval_seconds, now)
        raise AuthorizationPendingError

    def _begin(self, device: DeviceAuthorization) -> Grantee:
        """Sign the person in at the device. Return the person and the new token family, for which tokens can now be
        issued."""
        client = self.request.client.registration
        if device.subject is None or device.signed_in_at is None:
            raise InvalidGrantError
        family = TokenFamily(
            id=new_secret(),
            client_id=device.client_id,
            subject=device.subject,
            scope=device.scope,
            signed_in_at=device.signed_in_at,
            amr=device.amr,
            created_at=self.server.now,
            dpop_jkt=self.server.dpop_jkt if client.is_public else None,
        )
        grantee = device_sign_in.begin(self.server.tx, client, family)
        if grantee is None:
            raise InvalidGrantError
        return grantee
