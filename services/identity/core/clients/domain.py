"""The OAuth `Client`, and the rules that say which grants, scopes, keys and lifetimes a client can have together."""

from __future__ import annotations

import re
from collections.abc import Iterable
from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from typing import Any
from urllib.parse import urlsplit

from onehall.contracts import broker_accounts
from onehall.contracts.actors import (
    ARCHIVE_SCOPE,
    CHANNELS,
    FILE_SCOPE,
    RECORDS_SCOPE,
    REPORT_SCOPE,
    TICKETS_SCOPE,
    WORK_SCOPE,
    has_registered_itself,
)
from onehall.contracts.errors import Fault, InvalidInput
from onehall.contracts.evidence import ANSWER_SCOPE, may_answer_evidence
from onehall.contracts.filters import is_part
from services.identity.core.clients.redirect_uris import (
    is_logout_uri,
    is_loopback,
    is_registrable_uri,
    name_broken_rule,
    without_port,
)

MACHINE_SCOPES = (
    WORK_SCOPE,
    FILE_SCOPE,
    "contacts",
    "codes",
    "events",
    ANSWER_SCOPE,
    "introspect",
    TICKETS_SCOPE,
    ARCHIVE_SCOPE,
)
"""Scopes that give access to the data of everybody. Only machine clients (client credentials grant) can have them,
because no person can give this permission."""

SCOPES = ("openid", "profile", "email", "offline_access", "cases", RECORDS_SCOPE, REPORT_SCOPE, *MACHINE_SCOPES)
AUTHORIZATION_CODE = "authorization_code"
REFRESH_TOKEN = "refresh_token"  # noqa: S105 (the name of a grant)
CLIENT_CREDENTIALS = "client_credentials"
DEVICE_CODE = "urn:ietf:params:oauth:grant-type:device_code"
TOKEN_EXCHANGE = "urn:ietf:params:oauth:grant-type:token-exchange"  # noqa: S105
GRANTS = (AUTHORIZATION_CODE, REFRESH_TOKEN, CLIENT_CREDENTIALS, DEVICE_CODE, TOKEN_EXCHANGE)
PERSONAL_GRANTS = (AUTHORIZATION_CODE, DEVICE_CODE, TOKEN_EXCHANGE)
SECRET_AUTH_METHODS = ("client_secret_basic", "client_secret_post")
KEY_AUTH_METHODS = ("private_key_jwt",)
PUBLIC_AUTH_METHODS = ("none",)
CONFIDENTIAL_AUTH_METHODS = (*SECRET_AUTH_METHODS, *KEY_AUTH_METHODS)
AUTH_METHODS = (*CONFIDENTIAL_AUTH_METHODS, *PUBLIC_AUTH_METHODS)
SIGNING_ALGORITHMS = ("ES256", "RS256")

ID_TOKEN_ALGORITHM = "RS256"  # noqa: S105 (the name of an algorithm)
"""The algorithm that signs the ID tokens of a client that has not chosen one. This is the default of OpenID Connect
Dynamic Client Registration, section 2."""

SUBJECT_TYPES = ("public", "pairwise")
PAIRWISE = "pairwise"
REFRESH_TOKEN_ABSOLUTE = timedelta(days=90)
ACCESS_TOKEN_SECONDS = (60, 3_600)

REFRESH_TOKEN_SECONDS = (3_600, int(REFRESH_TOKEN_ABSOLUTE.total_seconds()))
"""The shortest and the longest lifetime, in seconds, that a client can choose for its tokens."""

SECRET_OVERLAP = timedelta(days=1)
"""How long the previous secret works after a rotation, so that a running program can be given the new one."""
LAST_USED_STEP = timedelta(hours=1)

KIOSK = "kiosk"
CLIENT_ID = re.compile(r"[A-Za-z0-9][A-Za-z0-9._~-]{0,99}")


MAX_ASSIGNEE_LENGTH = 64
"""The maximum length of the id of a client to which cases can be assigned. The API refuses a longer id as an
assignee."""
_ONE_WORD = "one word of letters, digits, - and _, 64 at most"


def is_staff_client(client_id: str, channel: str) -> bool:
    """Return whether staff can work with this client. Its tokens then contain their roles.

    Nobody works at a kiosk, because anybody can use it, nor with a client that has registered itself, because no
    operator knows whose it is.
    """
    return channel != KIOSK and not has_registered_itself(client_id)


@dataclass(frozen=True, slots=True)
class Client:
    """An application that may get tokens. A client that has neither a secret nor keys is public (RFC 6749, section
    2.1).

    It works for a department, for an organisation outside government, or for neither. If the department's client serves
    only the region of one hall, `hall` is this hall. `jwks` are the public keys that check its signatures (RFC 7523).
    `access_token_seconds` and `refresh_token_seconds` are the lifetimes of its tokens, if they differ from the usual
    ones. `registration_hash` is the hash of the token with which the client may change its own registration (RFC 7592).

    A client may get its own id for each person, a pairwise subject. Clients with the same `sector` get the same one
    (OpenID Connect Core, section 8.1).
    """

    id: str
    name: str
    secret_hash: str | None = None
    auth_methods: tuple[str, ...] = PUBLIC_AUTH_METHODS
    redirect_uris: tuple[str, ...] = ()
    post_logout_uris: tuple[str, ...] = ()
    grants: tuple[str, ...] = (AUTHORIZATION_CODE, REFRESH_TOKEN)
    scopes: tuple[str, ...] = ("openid",)
    first_party: bool = False
    channel: str = "web"
    department: str | None = None
    organisation: str | None = None
    ends_at: datetime | None = None
    is_disabled: bool = False
    jwks: dict[str, Any] | None = None
    require_par: bool = False
    id_token_alg: str = ID_TOKEN_ALGORITHM
    userinfo_alg: str | None = None
    access_token_seconds: int | None = None
    refresh_token_seconds: int | None = None
    requires_dpop: bool = False
    subject_type: str = "public"
    sector: str | None = None
    backchannel_logout_uri: str | None = None
    registration_hash: str | None = None
    hall: str | None = None
    previous_secret_hash: str | None = None
    previous_secret_ends_at: datetime | None = None
    last_used_at: datetime | None = None
    generation: int = 0
    """Rises when the client is disabled, or its secret is replaced at once. The tokens that it got for itself name
    their generation, and end with it."""

    @property
    def is_public(self) -> bool:
        return self.secret_hash is None and "private_key_jwt" not in self.auth_methods

    @property
    def has_registered_itself(self) -> bool:
        return has_registered_itself(self.id)

    @property
    def owner(self) -> str | None:
        """The department or organisation that the client works for. The client may read this owner's subscriptions to
        events."""
        return self.department or self.organisation

    @property
    def own_scopes(self) -> tuple[str, ...]:
        """The scopes that the client can get for itself. Those that a reporting site has beside `cases:report` are
        for people's tokens: in its own, `cases` would open all cases of its department."""
        if REPORT_SCOPE in self.scopes:
            return (REPORT_SCOPE,)
        return self.scopes

    @property
    def may_subscribe(self) -> bool:
        return self.owner is not None and "events" in self.scopes

    @property
    def may_answer_evidence(self) -> bool:
        return self.owner is not None and may_answer_evidence(self.scopes, is_department=self.department is not None)

    def has_ended(self, now: datetime) -> bool:
        return self.ends_at is not None and now >= self.ends_at

    def is_live(self, now: datetime) -> bool:
        """Return whether the client can get tokens now. If not, it is treated as if it did not exist."""
        return not self.is_disabled and not self.has_ended(now)

    def is_rotating(self, now: datetime) -> bool:
        """Return whether the secret before the last rotation still works."""
        return self.previous_secret_ends_at is not None and now < self.previous_secret_ends_at

    def list_secret_hashes(self, now: datetime) -> list[str]:
        previous = self.previous_secret_hash if self.is_rotating(now) else None
        return [secret_hash for secret_hash in (self.secret_hash, previous) if secret_hash is not None]

    def accepts_redirect_uri(self, uri: str) -> bool:
        """Return whether the client has registered this redirect URI.

        The URIs must be the same, character by character (RFC 9700, section 2.1). Only for an app's loopback URI, the
        port may differ.
        """
        if uri in self.redirect_uris:
            return True
        return self.is_public and is_loopback(uri) and without_port(uri) in map(without_port, self.redirect_uris)

    def permits_scopes(self, scopes: frozenset[str]) -> bool:
        return scopes <= frozenset(self.scopes)


def add_scopes(client: Client, scopes: Iterable[str]) -> Client:
    """Return the client with more scopes. A site that may report cases also gets the grant for its own token."""
    changed = replace(client, scopes=tuple(dict.fromkeys((*client.scopes, *scopes))))
    if REPORT_SCOPE in changed.scopes and CLIENT_CREDENTIALS not in changed.grants:
        return replace(changed, grants=(*changed.grants, CLIENT_CREDENTIALS))
    return changed


def require_valid_client(client: Client) -> None:
    """Raise `InvalidInput` if something about the client is wrong. The error lists everything that is wrong."""
    errors = [] if CLIENT_ID.fullmatch(client.id) else [Fault(pointer="/id", rule="pattern", value=CLIENT_ID.pattern)]
    errors += _unknown("/auth_methods", client.auth_methods, _possible_auth_methods(client))
    errors += _unknown("/grants", client.grants, GRANTS) + _unknown("/scopes", client.scopes, SCOPES)
    errors += _unknown("/channel", (client.channel,), CHANNELS)
    for field, uris in (("redirect_uris", client.redirect_uris), ("post_logout_uris", client.post_logout_uris)):
        errors += [
            Fault(pointer=f"/{field}", rule=name_broken_rule(uri), value=uri)
            for uri in uris
            if not is_registrable_uri(uri)
        ]
    if client.backchannel_logout_uri is not None and not is_logout_uri(client.backchannel_logout_uri):
        errors.append(Fault(pointer="/backchannel_logout_uri", rule="format", value=client.backchannel_logout_uri))
    if AUTHORIZATION_CODE in client.grants and not client.redirect_uris:
        errors.append(Fault(pointer="/redirect_uris", rule="minItems", value=1))
    if set(client.grants) & set(PERSONAL_GRANTS):
        errors += [Fault(pointer="/scopes", rule="not", value=s) for s in client.scopes if s in MACHINE_SCOPES]
    # only a person can consent to this scope, and only for a client that an operator has checked
    signs_people_in = not set(client.grants).isdisjoint(PERSONAL_GRANTS)
    if RECORDS_SCOPE in client.scopes and (client.has_registered_itself or not signs_people_in):
        errors.append(Fault(pointer="/scopes", rule="not", value=RECORDS_SCOPE))
    # a public client must not use the client credentials grant (RFC 6749, section 4.4)
    if CLIENT_CREDENTIALS in client.grants and client.is_public:
        errors.append(Fault(pointer="/grants", rule="not", value=CLIENT_CREDENTIALS))
    # a client with which staff act for citizens must not be public, because it must prove which client it is. It must
    # not use pairwise subjects either, because the delegation token names people by their public one
    if TOKEN_EXCHANGE in client.grants and (client.is_public or client.subject_type == PAIRWISE):
        errors.append(Fault(pointer="/grants", rule="not", value=TOKEN_EXCHANGE))
    errors += _owner_errors(client) + _report_errors(client) + _token_errors(client)
    if errors:
        raise InvalidInput(errors)


def _possible_auth_methods(client: Client) -> tuple[str, ...]:
    """Return the methods with which this client can authenticate. They depend on whether it has a secret, keys, or
    neither."""
    with_secret = SECRET_AUTH_METHODS if client.secret_hash is not None else ()
    with_keys = KEY_AUTH_METHODS if client.jwks is not None else ()
    return with_secret + with_keys or PUBLIC_AUTH_METHODS


def _owner_errors(client: Client) -> list[Fault]:
    """Return what is wrong with the client's department or organisation.

    Its name becomes a part of the names of queues and of the broker's permissions. There, a character such as `*` would
    permit everything.
    """
    owners = {"/department": client.department, "/organisation": client.organisation}
    errors = [
        Fault(pointer=pointer, rule="format", value=_ONE_WORD)
        for pointer, owner in owners.items()
        if owner is not None and not is_part(owner)
    ]
    if all(owners.values()):
        errors.append(Fault(pointer="/organisation", rule="not", value="department"))
    errors += _work_errors(client)
    if FILE_SCOPE in client.scopes and client.organisation is None:
        errors.append(Fault(pointer="/organisation", rule="required", value=None))
    # the broker knows its users only by their names, so a client must not have the name of one of the platform's
    # processes
    if client.owner is not None and client.id in broker_accounts.NAMES:
        errors.append(Fault(pointer="/id", rule="not", value=client.id))
    return errors


def _work_errors(client: Client) -> list[Fault]:
    """Return what is wrong with the client as a system that works on cases. Only a department's client can do so."""
    errors = []
    is_queue_machine = set(client.scopes) == {TICKETS_SCOPE}
    if TICKETS_SCOPE in client.scopes and client.hall is None:
        errors.append(Fault(pointer="/hall", rule="required", value=None))
    reads_cases = WORK_SCOPE in client.scopes or ARCHIVE_SCOPE in client.scopes
    if client.department is None and not is_queue_machine and (reads_cases or client.hall is not None):
        errors.append(Fault(pointer="/department", rule="required", value=None))
    if WORK_SCOPE in client.scopes and len(client.id) > MAX_ASSIGNEE_LENGTH:
        errors.append(Fault(pointer="/id", rule="maxLength", value=MAX_ASSIGNEE_LENGTH))
    if client.hall is not None and not is_part(client.hall):
        errors.append(Fault(pointer="/hall", rule="format", value=_ONE_WORD))
    return errors


def _report_errors(client: Client) -> list[Fault]:
    """Return what is wrong with the client as a site that reports its cases."""
    if REPORT_SCOPE not in client.scopes:
        return []
    errors = []
    # Each report needs a saved consent. None is saved for a first-party client, or in the device flow.
    if client.first_party or client.has_registered_itself or DEVICE_CODE in client.grants:
        errors.append(Fault(pointer="/scopes", rule="not", value=REPORT_SCOPE))
    grants = [AUTHORIZATION_CODE, CLIENT_CREDENTIALS]
    if not set(grants) <= set(client.grants):
        errors.append(Fault(pointer="/grants", rule="reportGrants", value=grants))
    if client.department is None:
        errors.append(Fault(pointer="/department", rule="required", value=None))
    # The service items that name the client limit what it reports. A hall would only seem to.
    if client.hall is not None:
        errors.append(Fault(pointer="/hall", rule="not", value=client.hall))
    return errors


def _token_errors(client: Client) -> list[Fault]:
    errors = _unknown("/id_token_alg", (client.id_token_alg,), SIGNING_ALGORITHMS)
    errors += _unknown("/userinfo_alg", (client.userinfo_alg or "ES256",), SIGNING_ALGORITHMS)
    errors += _unknown("/subject_type", (client.subject_type,), SUBJECT_TYPES)
    for name, seconds, (minimum, maximum) in (
        ("access_token_seconds", client.access_token_seconds, ACCESS_TOKEN_SECONDS),
        ("refresh_token_seconds", client.refresh_token_seconds, REFRESH_TOKEN_SECONDS),
    ):
        if seconds is not None and not minimum <= seconds <= maximum:
            violation = ("minimum", minimum) if seconds < minimum else ("maximum", maximum)
            errors.append(Fault(pointer=f"/{name}", rule=violation[0], value=violation[1]))
    return errors + _sector_errors(client)


def _sector_errors(client: Client) -> list[Fault]:
    if client.subject_type != PAIRWISE:
        return []
    # the platform's own clients show the same cases, so they must all know a person by the same subject
    errors = [Fault(pointer="/subject_type", rule="not", value=PAIRWISE)] if client.first_party else []
    # a client with redirect URIs at several hosts must name its sector (OpenID Connect Core, section 8.1)
    if client.sector is None and len({urlsplit(uri).hostname for uri in client.redirect_uris}) > 1:
        errors.append(Fault(pointer="/sector", rule="required", value=None))
    return errors


def _unknown(pointer: str, values: tuple[str, ...], known: tuple[str, ...]) -> list[Fault]:
    return [Fault(pointer=pointer, rule="enum", value=value) for value in values if value not in known]
