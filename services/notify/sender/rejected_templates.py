"""Holds back messages whose template or text a provider rejects, for example because a template is mistyped.

Only messages with this text wait, and all others are sent. Once a minute, one of the waiting messages is sent as a
probe whether the provider accepts the text again. The refused texts are also saved in a table, which operators see, and
by which replicas share what they have found out.
"""

from __future__ import annotations

import logging
import time
from collections import defaultdict
from collections.abc import Callable, Mapping, Sequence
from typing import Any, Final, NamedTuple

from sqlalchemy import text

from chassis.db.database import Session
from services.notify import metrics
from services.notify.channels.base import HasTemplates, Message, NotSent, Provider, TextRefused, Unexplained

log = logging.getLogger(__name__)

BACKOFF_SECONDS: Final = 60.0
PROBE_SECONDS: Final = 15.0
"""How many seconds the other messages with a refused text wait while one of them is sent as a probe. No provider takes
longer to respond."""

MAX_UNEXPLAINED: Final = 5
"""For how many addresses in a row a provider may refuse the same text with a code that we do not know. After that, we
assume that it refuses the text. The retries of one message show nothing about the others."""


class ProviderText(NamedTuple):
    """A text and the provider that takes or refuses it. `text` is the id of a template that the provider has approved,
    or otherwise names a text of ours."""

    provider: str
    text: str

    @classmethod
    def of(cls, provider: Provider, message: Message) -> ProviderText:
        approved = provider.template_of(message) if isinstance(provider, HasTemplates) else None
        own = f"{message.template} {message.locale} {message.version or ''}".strip()
        return cls(provider.name, approved or own)


class RefusedTexts:
    """What this process knows about texts that providers refuse. `now` is a monotonic clock."""

    def __init__(self, now: Callable[[], float] = time.monotonic) -> None:
        self._now = now
        self._blocked_until: dict[ProviderText, float] = {}
        self._reasons: dict[ProviderText, str] = {}
        self._unexplained: defaultdict[ProviderText, set[str]] = defaultdict(set)
        self._changes: dict[ProviderText, tuple[str, str] | None] = {}

    def require_taken(self, key: ProviderText) -> None:
        """Raise `TextRefused` if the provider refuses this text. Once a minute, raise nothing, so that one message is
        sent as a probe."""
        if key not in self._reasons:
            return
        if self._now() < self._blocked_until[key]:
            raise TextRefused(self._reasons[key])
        self._blocked_until[key] = self._now() + PROBE_SECONDS

    def judge(self, key: ProviderText, message: Message, error: NotSent) -> NotSent:
        """Return the error that a provider's refusal stands for. After an unknown code for the fifth address in a row,
        this is `TextRefused`."""
        if isinstance(error, Unexplained):
            addresses = self._unexplained[key]
            if len(addresses) < MAX_UNEXPLAINED:
                addresses.add(message.address)
            if len(addresses) == MAX_UNEXPLAINED:
                error = TextRefused(error.reason)
        if isinstance(error, TextRefused):
            self._refuse(key, message.template, error.reason)
        return error

    def _refuse(self, key: ProviderText, about: str, reason: str) -> None:
        if key not in self._reasons:
            log.warning("%s refuses the text %s (%s): %s; other texts are still sent", *key, about, reason)
        self._reasons[key] = reason
        self._blocked_until[key] = self._now() + BACKOFF_SECONDS
        self._changes[key] = (about, reason)

    def take(self, key: ProviderText) -> None:
        """Remember that the provider has taken a message with this text."""
        self._unexplained.pop(key, None)
        if self._reasons.pop(key, None) is not None:
            self._changes[key] = None

    def save(self, session: Session) -> None:
        """Save what this process has found out about refused texts since the last call. If saving fails, this is lost,
        but the next attempt to send such a text finds it out again."""
        changes, self._changes = self._changes, {}
        if refused := {key: why for key, why in changes.items() if why}:
            _refuse(session, refused)
        if taken := [key for key, why in changes.items() if not why]:
            _forget(session, taken)

    def share(self, session: Session) -> None:
        """Read which texts other replicas have found to be refused, and set the metric that shows all refused texts."""
        found = list_refused(session)
        metrics.texts_refused.clear()
        for row in found:
            metrics.texts_refused.labels(row.provider, row.text, row.about).set(1)
            key = ProviderText(row.provider, row.text)
            if key not in self._reasons:
                self._blocked_until[key] = 0.0
                self._reasons[key] = row.reason


_REFUSE = text(
    """
    INSERT INTO refused_texts (provider, text, about, reason)
    SELECT * FROM unnest(
        CAST(:providers AS text[]), CAST(:texts AS text[]), CAST(:abouts AS text[]), CAST(:reasons AS text[])
    ) ORDER BY 1, 2
    ON CONFLICT (provider, text) DO UPDATE
    SET about = excluded.about, reason = excluded.reason, refused_at = excluded.refused_at
    """
)
_FORGET = text(
    """
    DELETE FROM refused_texts
    WHERE (provider, text) IN (SELECT * FROM unnest(CAST(:providers AS text[]), CAST(:texts AS text[])))
    """
)
# older rows are left out: a template that an operator has replaced is never tried again, so its row would stay for ever
_LIST = text(
    """
    SELECT provider, text, about, reason, refused_at FROM refused_texts
    WHERE refused_at > now() - interval '1 hour' ORDER BY provider, text
    """
)
_WAKE = text(
    """
    UPDATE deliveries SET next_attempt_at = now()
    WHERE status = 'pending' AND last_error LIKE 'text %' AND next_attempt_at > now()
    """
)


def _refuse(session: Session, refused: Mapping[ProviderText, tuple[str, str]]) -> None:
    values = {
        "providers": [key.provider for key in refused],
        "texts": [key.text for key in refused],
        "abouts": [about for about, _ in refused.values()],
        "reasons": [reason for _, reason in refused.values()],
    }
    session.execute(_REFUSE, values)


def _forget(session: Session, taken: Sequence[ProviderText]) -> None:
    """Delete texts from the table that providers take again, and let the messages that wait for them be sent."""
    session.execute(_FORGET, {"providers": [each.provider for each in taken], "texts": [each.text for each in taken]})
    session.execute(_WAKE)


def list_refused(session: Session) -> Sequence[Any]:
    """List the texts that a provider has refused within the last hour."""
    return session.execute(_LIST).all()
