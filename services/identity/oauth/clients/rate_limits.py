"""Rate limits of the OAuth endpoints: how often somebody can guess a client's secret, and how many wrong requests can
come from one IP address."""

from __future__ import annotations

from dataclasses import dataclass

from authlib.oauth2 import OAuth2Error

from chassis.db.rate_limits import Rule
from services.identity.core.rate_limits import limiter, store
from services.identity.core.rate_limits.domain import CLIENT, PROTOCOL_IP
from services.identity.core.transaction import Transaction
from services.identity.oauth.http import HttpResponse

LIMITED = ("token", "revoke", "par", "device_authorization", "introspect", "register", "registration")
"""Endpoints that need a client's secret or a token. Somebody could try to guess it there, so wrong requests are
limited."""

_POLLING_ERRORS = ('"authorization_pending"', '"slow_down"')
"""Error codes for a device that polls too early whether the person has confirmed the sign-in (RFC 8628, section 3.5).
They do not count as wrong requests, because the device has to poll."""

_MAX_CLIENT_ID = 200


class TooManyRequests(OAuth2Error):
    """The caller has made too many wrong requests and must wait (status 429, RFC 6585, section 4). RFC 6749 has no
    error code for this at the token endpoint, so the code is from its section 4.1.2.1."""

    error = "temporarily_unavailable"
    description = "Too many requests that were refused. Wait, and mend what was refused."
    status_code = 429

    def __init__(self, rule: Rule) -> None:
        super().__init__()
        self._seconds = rule.seconds

    def get_headers(self) -> list[tuple[str, str]]:
        return [*super().get_headers(), ("Retry-After", str(self._seconds))]


@dataclass(frozen=True, slots=True)
class ClientLimits:
    """Counts wrong requests, and refuses more when there were too many. For each client, they are counted separately
    for each IP address. So nobody can lock a client out from another IP address."""

    tx: Transaction

    def require_ip(self) -> None:
        """Raise `TooManyRequests` if too many wrong requests have come from the caller's IP address."""
        self._require(self.tx.keys.limits.of_ip(PROTOCOL_IP))

    def require_client(self, client_id: str) -> None:
        """Raise `TooManyRequests` if there were too many wrong secrets for this client from the caller's IP address.
        Call this before the secret is checked. The client need not exist."""
        self._require(self.tx.keys.limits.of_ip(CLIENT, client_id[:_MAX_CLIENT_ID]))

    def count_wrong_proof(self, client_id: str) -> None:
        store.take(self.tx.session, self.tx.keys.limits.of_ip(CLIENT, client_id[:_MAX_CLIENT_ID]), self.tx.now)

    def count_response(self, response: HttpResponse) -> None:
        if 400 <= response["status"] < 500 and not any(word in response["body"] for word in _POLLING_ERRORS):
            store.take(self.tx.session, self.tx.keys.limits.of_ip(PROTOCOL_IP), self.tx.now)

    def _require(self, buckets: list[store.Bucket]) -> None:
        refused = store.spent(self.tx.session, buckets, self.tx.now)
        if refused:
            limiter.count(refused)
            raise TooManyRequests(next(iter(refused)))
