"""What an entry of the audit log contains, and how its link in the hash chain is calculated. This module needs no clock
and no database."""

from __future__ import annotations

import hashlib
import json
from dataclasses import dataclass, fields
from datetime import UTC, datetime
from typing import Any

from onehall.contracts.actors import Actor


@dataclass(frozen=True, slots=True)
class DataAccess:
    """The content of an entry in the access log: `viewer` has viewed or changed the data of the person with the account
    `account`.

    `viewer` is the subject (the permanent id) of an account, or the id of a client. `what`, `purpose` and `role` are
    codes from `contracts.access`. `number` is the number of the case, if a case was viewed. `department` is the
    viewer's department, and `hall` the hall at whose counter the viewer was. If data was changed, `detail` describes
    the change in codes.
    """

    account: str
    viewer: str
    client: str
    role: str
    department: str | None
    channel: str
    what: str
    number: str | None
    purpose: str
    hall: str | None = None
    detail: str | None = None

    @classmethod
    def by(cls, actor: Actor, account: str, what: str, *, role: str, purpose: str) -> DataAccess:
        """Return the content of an entry for the access log, which says that the caller has viewed the data of this
        account."""
        return cls(
            account=account,
            viewer=actor.subject,
            client=actor.client,
            role=role,
            department=actor.department,
            channel=actor.channel,
            what=what,
            number=None,
            purpose=purpose,
            hall=actor.counter,
        )


_FIELDS = fields(DataAccess)
_ADDED_LATER = ("hall", "detail")
"""These fields are left out of an entry's hash while they are empty. The stored chain depends on that."""


@dataclass(frozen=True, slots=True)
class Entry:
    """An entry of the access log. `id` stays the same if the event that caused the entry is delivered twice, so the log
    gets only one entry."""

    id: str
    at: datetime
    data_access: DataAccess

    @property
    def canonical(self) -> dict[str, Any]:
        payload = {}
        for field in _FIELDS:
            value = getattr(self.data_access, field.name)
            if value is not None or field.name not in _ADDED_LATER:
                payload[field.name] = value
        return payload | {"id": self.id, "at": self.at.astimezone(UTC).isoformat(timespec="microseconds")}


@dataclass(frozen=True, slots=True)
class Link:
    """A link of the hash chain: the position of an entry in the access log, and a hash of this entry and all entries
    before it. Positions begin with 1. The link with position 0 stands before the first entry."""

    position: int
    hash: bytes

    def followed_by(self, entry: Entry) -> Link:
        """Return the position and the hash of the next entry of the access log.

        The hash is SHA-256 over the hash before it, the new position, and the entry as canonical JSON (RFC 8785 for
        texts and integers). So if an entry is changed, moved, added or removed, all hashes after it change.
        """
        position = self.position + 1
        payload = entry.canonical | {"position": position}
        text = json.dumps(payload, ensure_ascii=False, sort_keys=True, separators=(",", ":"))
        return Link(position, hashlib.sha256(self.hash + text.encode("utf-8", "surrogatepass")).digest())

    def __str__(self) -> str:
        return f"{self.position}:{self.hash.hex()}"

    @classmethod
    def parse(cls, text: str) -> Link:
        """Return the position and hash from a text of the form `position:hash`. Raise `ValueError` if the text has
        another form."""
        position, _, digest = text.partition(":")
        link = cls(int(position), bytes.fromhex(digest))
        if link.position < 0 or len(link.hash) != len(FIRST.hash):
            raise ValueError(text)
        return link


FIRST = Link(0, bytes(32))


@dataclass(frozen=True, slots=True)
class Cut:
    """The record of a removal of old entries from the access log.

    The entries from position `first` to `last.position` were removed. All of them were older than `before`. The hash of
    the next entry is calculated from that in `last`. `digest` is a hash of this record and all such records before it.
    """

    number: int
    first: int
    last: Link
    before: datetime
    cut_at: datetime
    digest: bytes

    @classmethod
    def after(cls, previous: Cut | None, last: Link, before: datetime, cut_at: datetime) -> Cut:
        number, first, digest = (
            (previous.number + 1, previous.last.position + 1, previous.digest) if previous else (1, 1, b"")
        )
        moments = [moment.astimezone(UTC).isoformat(timespec="microseconds") for moment in (before, cut_at)]
        text = json.dumps([number, first, str(last), *moments])
        return cls(number, first, last, before, cut_at, hashlib.sha256(digest + text.encode()).digest())


def retention_cutoff(now: datetime, years: int) -> datetime:
    """Return the retention cutoff of the access log. Older entries are pruned. It is always the beginning of a month,
    so entries are removed month by month."""
    return now.astimezone(UTC).replace(year=now.year - years, day=1, hour=0, minute=0, second=0, microsecond=0)


def administrative_access(
    actor: Actor, account: str, what: str, *, role: str, purpose: str, detail: str | None = None
) -> DataAccess:
    """Return the content of an entry in the access log for what an operator or an auditor has done, on a page or at the
    command line.

    Such an entry names no department and no hall, because operators and auditors work for none.
    """
    return DataAccess(
        account=account,
        viewer=actor.subject,
        client=actor.client,
        role=role,
        department=None,
        channel=actor.channel,
        what=what,
        number=None,
        purpose=purpose,
        detail=detail,
    )
