"""The rules for proofs that a citizen stands at the counter: who can get one, how long it is valid, and how many
unknown numbers a clerk can read."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import datetime, timedelta

from onehall.contracts.actors import Actor
from onehall.contracts.errors import NotPermitted

TOKEN_TYPE = "urn:onehall:params:oauth:token-type:presence"  # noqa: S105 (the name of a kind)
CLERK = "clerk"
CHANNEL = "hall"

LIFETIME = timedelta(minutes=2)
"""How long a clerk's client can take from reading the citizen's card to using the proof. It normally needs one
second."""

MAX_UNKNOWN = 20
"""How many unknown ID numbers one clerk can read within `device_flow.domain.ATTEMPTS_WINDOW`. This is enough, because a
card reader seldom makes errors."""

ID_NUMBER = "id-number"
CODE = "code"
AUTHORITY = "authority"
"""The person is not there. Somebody else, whose card the clerk has read, has brought their written authority."""


@dataclass(frozen=True, slots=True)
class Presence:
    """A proof that a citizen stands at the counter. Only the clerk who got it can use it, and only once. `way` says how
    it was proved: by the card (`id-number`) or by a code to the phone (`code`)."""

    secret_hash: str
    subject: str
    clerk: str
    way: str
    created_at: datetime
    expires_at: datetime


@dataclass(frozen=True, slots=True)
class Visit:
    """An open visit. With a `membership` or a `guardianship`, its holder is at the counter for `subject`."""

    subject: str
    checks: list[str]
    membership: str | None
    guardianship: str | None

    @property
    def is_in_person(self) -> bool:
        return not (self.membership or self.guardianship or AUTHORITY in self.checks)


def require_clerk(actor: Actor) -> None:
    """Raise `NotPermitted` unless the caller is a clerk who has signed in at a hall and does not act for another
    person."""
    if not actor.has_role(CLERK) or actor.channel != CHANNEL or actor.act is not None:
        raise NotPermitted("prove_presence")


def mask_name(name: str) -> str:
    """Return a masked name, such as `陈*明`, `林*` or `A***e`. The clerk can ask whether this is the right person, but
    people nearby cannot read the name."""
    if len(name) <= 2:
        return name[:1] + "*"
    return name[0] + "*" * min(len(name) - 2, 3) + name[-1]
