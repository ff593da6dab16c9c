"""Makes the options of WebAuthn's two ceremonies, and verifies their responses, with the library `webauthn`.

Import this module inside the function that uses it. The library takes 6 MB, and many cities have no passkeys.
"""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass
from typing import Any

from webauthn import (
    base64url_to_bytes,
    generate_authentication_options,
    generate_registration_options,
    options_to_json,
    verify_authentication_response,
    verify_registration_response,
)
from webauthn.authentication.verify_authentication_response import VerifiedAuthentication
from webauthn.helpers import bytes_to_base64url
from webauthn.helpers.exceptions import WebAuthnException
from webauthn.helpers.structs import (
    AuthenticatorSelectionCriteria,
    AuthenticatorTransport,
    PublicKeyCredentialDescriptor,
    ResidentKeyRequirement,
    UserVerificationRequirement,
)

from services.identity.authentication.auth_factors.domain import RelyingParty
from services.identity.authentication.auth_factors.passkey_cbor import (
    require_plain_assertion,
    require_plain_attestation,
)
from services.identity.core.accounts.domain import Account

_TRANSPORTS = {transport.value for transport in AuthenticatorTransport}


@dataclass(frozen=True, slots=True)
class Options:
    """The options for the browser as JSON, and the challenge in them."""

    json: str
    challenge: bytes


@dataclass(frozen=True, slots=True)
class Registered:
    """A new passkey whose registration is verified."""

    id: str
    public_key: bytes
    sign_count: int
    is_backed_up: bool
    transports: list[str]


def make_registration_options(party: RelyingParty, account: Account, known: Iterable[Any]) -> Options:
    options = generate_registration_options(
        rp_id=party.id,
        rp_name="OneHall",
        user_id=account.subject.encode(),
        user_name=account.shown,
        user_display_name=account.name,
        authenticator_selection=AuthenticatorSelectionCriteria(
            resident_key=ResidentKeyRequirement.REQUIRED,
            user_verification=UserVerificationRequirement.REQUIRED,
        ),
        exclude_credentials=[_describe(row) for row in known],
    )
    return Options(options_to_json(options), options.challenge)


def verify_registration(party: RelyingParty, challenge: bytes, credential: dict[str, Any]) -> Registered | None:
    """Return None if the credential is not a valid response to this challenge."""
    try:
        require_plain_attestation(credential)
        verified = verify_registration_response(
            credential=credential,
            expected_challenge=challenge,
            expected_rp_id=party.id,
            expected_origin=party.origin,
            require_user_verification=True,
        )
    except WebAuthnException, ValueError, KeyError, TypeError:
        return None
    return Registered(
        id=bytes_to_base64url(verified.credential_id),
        public_key=verified.credential_public_key,
        sign_count=verified.sign_count,
        is_backed_up=verified.credential_backed_up,
        transports=_list_transports(credential),
    )


def make_sign_in_options(party: RelyingParty, known: Iterable[Any]) -> Options:
    options = generate_authentication_options(
        rp_id=party.id,
        allow_credentials=[_describe(row) for row in known],
        user_verification=UserVerificationRequirement.REQUIRED,
    )
    return Options(options_to_json(options), options.challenge)


def verify_sign_in(
    party: RelyingParty, challenge: bytes, credential: dict[str, Any], public_key: bytes
) -> VerifiedAuthentication | None:
    """Return None if the credential is not a valid response to this challenge. The caller must compare the counter."""
    try:
        require_plain_assertion(credential)
        return verify_authentication_response(
            credential=credential,
            expected_challenge=challenge,
            expected_rp_id=party.id,
            expected_origin=party.origin,
            credential_public_key=public_key,
            # the owner must be notified about a copy, and the library's error would not say whose passkey it is
            credential_current_sign_count=0,
            require_user_verification=True,
        )
    except WebAuthnException, ValueError, KeyError, TypeError:
        return None


def is_handle_of(handle: str, subject: str) -> bool:
    try:
        return base64url_to_bytes(handle) == subject.encode()
    except ValueError:
        return False


def _list_transports(credential: dict[str, Any]) -> list[str]:
    response = credential.get("response")
    reported = response.get("transports") if isinstance(response, dict) else None
    return sorted(_TRANSPORTS.intersection(map(str, reported))) if isinstance(reported, list) else []


def _describe(row: Any) -> PublicKeyCredentialDescriptor:
    transports = [AuthenticatorTransport(each) for each in row.transports]
    return PublicKeyCredentialDescriptor(id=base64url_to_bytes(row.id), transports=transports or None)
