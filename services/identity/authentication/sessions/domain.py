"""The rules for browser sessions: how long they last, why they end, and what ends with them."""

from __future__ import annotations

import secrets
from dataclasses import dataclass
from datetime import datetime, timedelta
from enum import StrEnum

from services.identity.core.accounts.domain import Account
from services.identity.core.assurance import PASSWORD, level_of

SESSION_ABSOLUTE = timedelta(hours=12)
SESSION_IDLE = timedelta(hours=1)
KIOSK_ABSOLUTE = timedelta(minutes=30)
KIOSK_IDLE = timedelta(minutes=6)
"""How long the gateway's session at a kiosk lasts without use. `KIOSK_ABSOLUTE` is how long it lasts at most. Normally
the kiosk's pages end it sooner. These limits are for a kiosk whose browser has stopped."""

NOTICE_LIFETIME = timedelta(days=1)
"""How long we try to notify a client that a session has ended. After that, the client's own session has ended, too."""

UNDELIVERABLE = "given-up"
"""The result for a logout notice that could not be delivered to its client after all attempts."""

MAX_BROWSER = 60
"""How many characters of a browser's name are saved."""


@dataclass(frozen=True, slots=True)
class BrowserSession:
    """The session of a person who is signed in with a browser. It counts for all clients there (single sign-on).

    `signed_in_for` is a hash of the client's request because of which the person signed in. It is kept until this
    request is answered. `amr` are the methods with which the person has signed in (RFC 8176). `sid` is the id of the
    session, which stays the same when its secret changes.

    `proved_at` is when the person has proved who they are, if this was before the sign-in. This is so if they were
    already signed in at an upstream (an external login).
    """

    account: Account
    signed_in_at: datetime
    signed_in_for: str | None = None
    amr: tuple[str, ...] = (PASSWORD,)
    sid: str | None = None
    proved_at: datetime | None = None

    @property
    def auth_time(self) -> datetime:
        """When the person has last proved who they are (OpenID Connect Core, section 2)."""
        return self.proved_at or self.signed_in_at

    @property
    def level(self) -> int:
        return level_of(self.account.assurance, self.amr)


def is_session_live(signed_in_at: datetime, seen_at: datetime, now: datetime, channel: str = "web") -> bool:
    is_open_to_all = channel == "kiosk"
    absolute, idle = (KIOSK_ABSOLUTE, KIOSK_IDLE) if is_open_to_all else (SESSION_ABSOLUTE, SESSION_IDLE)
    return now < signed_in_at + absolute and now < seen_at + idle


class Reason(StrEnum):
    """Why a session ends."""

    SIGNED_OUT = "signed-out"
    REPLACED = "replaced"
    """Another person has signed in with the same browser."""
    ENDED = "ended"
    """The person has ended the session from another browser."""
    EXPIRED = "expired"
    CREDENTIALS_CHANGED = "credentials-changed"
    NOT_ME = "not-me"
    CLOSED = "account-closed"
    DISABLED = "account-disabled"
    LEFT = "left"
    """A member of staff has lost all roles or moved to another department."""
    UPSTREAM_ENDED = "upstream-ended"
    """The upstream with which a member of staff has signed in no longer knows their sign-in. Perhaps they have left."""

    @property
    def ends_all_access(self) -> bool:
        """Whether clients also lose the access that they have while the person is not signed in (`offline_access`).

        A sign-out does not end that access, because it is meant for this time (OpenID Connect Core, section 11;
        Back-Channel Logout 1.0, section 2.7). But all access ends if somebody else may have used the account (RFC 9700,
        section 4.14.2).
        """
        return self in _ENDS_ALL_ACCESS


_ENDS_ALL_ACCESS = frozenset(
    {
        Reason.CREDENTIALS_CHANGED,
        Reason.NOT_ME,
        Reason.CLOSED,
        Reason.DISABLED,
        Reason.LEFT,
        Reason.UPSTREAM_ENDED,
    }
)


def new_sid() -> str:
    """Return a new random id for a session (`sid`). Clients get to know it. It gives no access, unlike the secret in
    the browser's cookie."""
    return secrets.token_urlsafe(16)
