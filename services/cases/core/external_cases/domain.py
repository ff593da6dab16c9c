"""An external case and its steps. This module uses no clock and no database."""

from __future__ import annotations

import hashlib
import json
from dataclasses import dataclass
from datetime import datetime

from chassis.domain.external_sites import ExternalSite
from onehall.contracts.authorization import Target


@dataclass(frozen=True, slots=True)
class Step:
    status: str
    at: datetime
    decision: str | None = None


@dataclass(frozen=True, slots=True)
class Content:
    """The encrypted part of a case. A site may put anything into these texts."""

    reference: str
    url: str


@dataclass(frozen=True, slots=True)
class Progress:
    """One version of a case, as its site has reported it. It has at least one step, and the oldest comes first."""

    version: int
    steps: tuple[Step, ...]
    is_notified: bool
    is_rated: bool

    @property
    def last(self) -> Step:
        return self.steps[-1]

    def has_same_status(self, other: Progress) -> bool:
        return self.last.status == other.last.status and self.last.decision == other.last.decision


@dataclass(frozen=True, slots=True)
class ExternalCase:
    """`sub_hash` identifies the subject of the first report, which stays valid for the case after a withdrawn consent
    or a merge. `sequence` is that of the last event. `content` is None if it cannot be decrypted.

    `site` is a copy from the item, which may name another site later. `reviewer` is the department that was last asked
    to review the rectification.
    """

    number: str
    client: str
    applicant: str
    sub_hash: bytes
    item: str
    site: ExternalSite
    department: str
    region: str
    kind: str
    progress: Progress
    content: Content | None
    closed_at: datetime | None = None
    has_rectification: bool = False
    reviewer: str | None = None
    sequence: int = 0

    @property
    def target(self) -> Target:
        return Target(self.applicant, self.item, self.number)


def hash_for_client(client: str, text: str) -> bytes:
    """Return the hash of a reference or a subject. Equal texts of two clients have different hashes."""
    return hashlib.sha256(json.dumps([client, text]).encode()).digest()
