"""Prepares back-channel logout notices, which notify clients that a session has ended, and saves the results.

Notices are leased and signed in one transaction. They are sent outside of any transaction, and the results are saved in
another one.
"""

from __future__ import annotations

import logging
from collections import Counter
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import TYPE_CHECKING
from urllib.parse import urlencode

from chassis.db.database import Session
from chassis.observability import counters
from chassis.webhooks import ssrf_guard
from chassis.webhooks.retry_policy import Result
from chassis.webhooks.ssrf_guard import Endpoint
from services.identity.authentication.sessions import logout_queue
from services.identity.authentication.sessions.domain import UNDELIVERABLE
from services.identity.authentication.sessions.logout_queue import Notice
from services.identity.core import metrics
from services.identity.core import store as identity_store
from services.identity.notices import retry_policy, store
from services.identity.notices.store import Snapshot

if TYPE_CHECKING:
    from services.identity.oauth.tokens import Issuer

log = logging.getLogger(__name__)

MAX_PER_CLIENT = 4
"""How many logout notices can be in flight to one client at the same time."""

LEASE = timedelta(minutes=2)
"""How long a logout notice is leased to the process that sends it. This is longer than sending can take. If the process
dies, another one sends the notice after this time."""

_USER_AGENT = "OneHall-Logout/1"

for _label in retry_policy.FINAL:
    metrics.logout_notices.labels(_label)
counters.show_as(counters.DELIVERED, metrics.logout_notices, outcome=retry_policy.DELIVERED)


@dataclass(frozen=True, slots=True)
class LogoutMessage:
    """One request to a client, which notifies it that a session has ended (Back-Channel Logout 1.0, section 2.5)."""

    notice: Notice
    uri: str
    token: str

    @property
    def owner(self) -> str:
        return self.notice.client_id

    @property
    def body(self) -> str:
        return urlencode({"logout_token": self.token})

    def endpoint(self) -> Endpoint:
        return ssrf_guard.parse(self.uri, plain_at_loopback=True)

    def headers(self, at: datetime) -> list[tuple[str, str]]:
        return [("content-type", "application/x-www-form-urlencoded"), ("user-agent", _USER_AGENT)]


type LoadIssuer = Callable[[Session], Issuer]
Attempt = tuple[LogoutMessage, Result]


def take_due(
    session: Session, load_issuer: LoadIssuer, busy: Mapping[str, int], limit: int, now: datetime
) -> list[LogoutMessage]:
    """Lease the logout notices that must be sent now, and return the requests to send. The token is signed again for
    each attempt, because it is valid for only two minutes."""
    notices = logout_queue.claim(session, now, now + LEASE, busy, MAX_PER_CLIENT, limit)
    if not notices:
        return []
    # imported here, because the OAuth library is not needed until a notice is due
    from services.identity.oauth.logout_token import logout_token

    issuer = load_issuer(session)
    names = {notice.client_id for notice in notices}
    clients = {name: client for name in names if (client := identity_store.get_client(session, name)) is not None}
    messages = []
    for notice in notices:
        client = clients[notice.client_id]
        # each attempt has its own id (`jti`). A client may refuse an id that it has seen (Back-Channel Logout 1.0,
        # section 2.6), even if it failed to sign the person out the first time
        jti = f"{notice.id}.{notice.attempts}"
        token = logout_token(issuer, client, notice.subject, notice.sid, jti, now)
        messages.append(LogoutMessage(notice, client.backchannel_logout_uri or "", token))
    return messages


def settle(session: Session, attempts: Sequence[Attempt], now: datetime) -> list[str]:
    """Save the results of sent logout notices, and return the outcome of each. The caller counts them in the metrics
    after the transaction."""
    labels = [retry_policy.outcome(result, message.notice.attempts) for message, result in attempts]
    finished, later = [], {}
    for (message, result), label in zip(attempts, labels, strict=True):
        if label in retry_policy.FINAL:
            finished.append(message.notice.id)
        else:
            later[message.notice.id] = now + retry_policy.backoff(result, message.notice.attempts)
    if finished:
        logout_queue.remove(session, finished)
    if later:
        logout_queue.postpone(session, later)
    return labels


def count(attempts: Sequence[Attempt], labels: Sequence[str]) -> None:
    for label, times in Counter(labels).items():
        metrics.logout_notices.labels(label).inc(times)
    for (message, result), label in zip(attempts, labels, strict=True):
        if label in (retry_policy.REFUSED, UNDELIVERABLE):
            reason = result.error or result.status_code
            log.error(
                "the client %s could not be told that a session has ended, and there are no more attempts (%s): %s",
                message.owner,
                label,
                reason,
            )


def measure(session: Session, now: datetime) -> Snapshot:
    """Set the metrics of pending logout notices. Return the snapshot that was read."""
    seen = store.load_snapshot(session)
    metrics.logout_notices_waiting.set(seen.waiting)
    metrics.logout_notice_oldest_seconds.set((now - seen.oldest).total_seconds() if seen.oldest else 0)
    return seen
