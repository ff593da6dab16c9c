"""Receives pictures, adds them to ratings and messages, and removes them when the text is removed.

A picture is uploaded first and used afterwards, by somebody who knows its random id. If it is not used within a day, it
is removed. The gateway has checked it, and has created a new file from its pixels.
"""

from __future__ import annotations

import hashlib
import re
import uuid
from collections.abc import Sequence
from datetime import timedelta
from typing import Any, Final

from chassis.db import rate_limits
from chassis.db.rate_limits import Bucket, Rule
from chassis.util import request_context
from onehall.contracts.actors import SYSTEM_SUBJECT
from onehall.contracts.errors import Fault, InvalidInput, NotFound, NotPermitted, TooManyAttempts
from onehall.contracts.files import MAX_BYTES, PICTURES
from services.rating.feedback_tickets.domain import Ticket
from services.rating.pictures import store
from services.rating.rating_record import Opinion
from services.rating.transaction import Transaction

MAX_PICTURES: Final = 3
"""How many pictures a rating, a message or a further question can have."""

SENDING: Final = Rule("pictures", 30, timedelta(minutes=2))
"""The rate limit for uploads of pictures by one person, or from one IP address if the person is not signed in."""

_PART: Final = re.compile(r"[0-9]{12}-[0-9a-f]{16}")
_SHA256: Final = re.compile(r"[0-9a-f]{64}")


def begin(tx: Transaction) -> dict[str, Any]:
    """Begin the upload of a picture. Return its id and which files are accepted. The gateway calls this before it
    receives the first byte. It then stores the bytes, and calls `complete`."""
    actor = tx.actor
    if not actor.speaks_for_applicant or (actor.subject and actor.subject == actor.client):
        # opinions and questions are personal, so nobody can add pictures for somebody else
        raise NotPermitted("add_picture")
    sender = actor.subject or rate_limits.client_network(request_context.client_ip.get() or "")
    if rate_limits.take(tx.session, [Bucket(SENDING, hashlib.sha256(sender.encode()).hexdigest())], tx.now):
        rate_limits.reached.labels(SENDING.name).inc()
        raise TooManyAttempts(SENDING.seconds)
    picture = str(uuid.uuid4())
    store.add(tx.session, picture, tx.now)
    return {"id": picture, "extension": "", "types": list(PICTURES), "most_bytes": MAX_BYTES}


def complete(tx: Transaction, picture: object, received: dict[str, Any]) -> None:
    """Save where the gateway has stored an uploaded picture. Only the gateway calls this, so an invalid `received` is a
    bug in our code."""
    values = {name: received.get(name) for name in ("part", "length", "sha256")}
    length = values["length"]
    is_right = (
        _PART.fullmatch(str(values["part"]))
        and _SHA256.fullmatch(str(values["sha256"]))
        and isinstance(length, int)
        and 0 < length <= MAX_BYTES
    )
    if not is_right:
        raise InvalidInput([Fault(pointer="/received", rule="type", value="file")])
    if not store.complete(tx.session, require_id(picture), values):
        raise NotFound("picture", str(picture)[:64])


def require_pictures(given: object) -> tuple[str, ...]:
    """Check the pictures that were sent with a rating or message, and return their ids. Raise `InvalidInput` if ids are
    malformed or there are too many."""
    if given is None:
        return ()
    if not isinstance(given, list):
        raise InvalidInput([Fault(pointer="/pictures", rule="type", value="array")])
    if len(given) > MAX_PICTURES:
        raise InvalidInput([Fault(pointer="/pictures", rule="file.count", value=MAX_PICTURES)])
    try:
        return tuple(dict.fromkeys(require_id(each) for each in given))
    except NotFound:
        raise _unknown() from None


def of_change(tx: Transaction, opinion: str, named: object) -> tuple[tuple[str, ...], tuple[str, ...]]:
    """Return the pictures of a rating after a change, and those that it had before. If `named` is None, the pictures do
    not change."""
    known = tuple(store.list_of_opinions(tx.session, [opinion]).get(opinion, ()))
    return known if named is None else require_pictures(named), known


def use(tx: Transaction, ticket: Ticket, pictures: Sequence[str]) -> None:
    """Add uploaded pictures to the latest entry of a message. Raise `InvalidInput` if one of them cannot be used."""
    if pictures and store.use(tx.session, ticket.id, ticket.sequence, pictures) < len(pictures):
        raise _unknown()


def keep(tx: Transaction, opinion: Opinion, before: Opinion | None, work: Ticket | None) -> None:
    """Save the pictures of a rating in the same place as its text: in `work`, the rectification that follows the
    rating, or in the rating itself if there is none.

    `before` is the rating before a change. Pictures that were removed in the change are deleted.
    """
    pictures = opinion.pictures
    if before is not None and set(before.pictures) - set(pictures):
        store.take_back(tx.session, opinion.id, pictures)
    owner_id, entry = (work.id, work.sequence) if work else (opinion.id, 0)
    if pictures and store.use(tx.session, owner_id, entry, pictures, opinion.id) < len(pictures):
        raise _unknown()


def take_unused(tx: Transaction) -> list[str]:
    """Return the ids of pictures that nobody uses, so that the gateway removes their bytes."""
    _require_platform(tx)
    return store.take_unused(tx.session, tx.now)


def forget(tx: Transaction, pictures: Sequence[str]) -> None:
    _require_platform(tx)
    store.forget(tx.session, [require_id(each) for each in pictures])


def require_id(picture: object) -> str:
    """Return the id of a picture in the form in which it is stored. Raise `NotFound` if it is malformed."""
    try:
        return str(uuid.UUID(str(picture)))
    except ValueError:
        raise NotFound("picture", str(picture)[:64]) from None


def _unknown() -> InvalidInput:
    return InvalidInput([Fault(pointer="/pictures", rule="picture", value="unknown")])


def _require_platform(tx: Transaction) -> None:
    if tx.actor.subject != SYSTEM_SUBJECT:
        raise NotPermitted("pictures")
