"""The reasons why somebody who comes back from an upstream sees a page first, or is not signed in."""

from __future__ import annotations

from datetime import timedelta
from enum import StrEnum

PURPOSE = "upstreams"
"""The purpose for which the settings of upstreams are encrypted."""

ARRIVALS = "upstream-arrivals"
"""The encryption purpose for the data of people who came back from an upstream and must still answer a question."""

UNKNOWN_AGE = timedelta(days=1)
"""If the upstream does not say when a person has proved who they are, we assume that it was this long ago."""

AGE_MARGIN = timedelta(minutes=1)
"""How long a sign-in must stay below a client's `max_age`, so that the browser has time to get back to the client."""

NOT_FOR = ("operator", "auditor")
"""The roles that cannot sign in with an upstream. These people keep their password and their second factor, because
they can repair what an upstream has broken."""

WECHAT = "wechat"
"""The only kind of upstream whose sign-in is silent (`chassis.domain.silent_sign_in`). No member of staff can use it,
and it never proves who somebody is."""


def wechat_source(app_id: str) -> str:
    """Return the `source` of a WeChat login. Each account has its own OpenID for a person."""
    return f"{WECHAT} {app_id}"


def read_wechat_app_id(source: str) -> str:
    return source.removeprefix(wechat_source(""))


class Why(StrEnum):
    """Why a person who came back sees a page first."""

    NEW = "new"
    """They have no account yet, as far as we know."""
    NAMELESS = "nameless"
    """They have no account, and the upstream does not send their name, so they must register."""
    KNOWN = "known"
    """An account has their ID number. Its owner must sign in to it first."""
    COUNTER = "counter"
    """A clerk has opened an account for them. Only a clerk can merge it with another one."""
    ASKED = "asked"
    """This browser did not request this response. A link must not sign people in to a stranger's account."""


class Refusal(StrEnum):
    """Why nobody is signed in."""

    OTHER_NUMBER = "other-number"
    """The upstream names another ID number than before."""
    CLOSED = "closed"
    """An operator has closed or removed the upstream while the person was there."""
    LOCKED = "locked"
    """An operator has disabled the account."""
    NEEDS_PASSWORD = "needs-password"  # noqa: S105
    NOT_FRESH = "not-fresh"
    """The person should prove again who they are, but the upstream has not asked them to, and a code to the phone
    cannot make up for it: the account has a password, or no phone number."""
    TOO_OLD = "too-old"
    """The sign-in at the upstream is older than the client accepts. The browser goes there again for a new one."""
