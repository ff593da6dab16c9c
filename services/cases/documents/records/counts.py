"""Counts of enquiries and proofs. Besides the access log, they are all that remains of an enquiry."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import asdict, dataclass
from datetime import date, datetime
from typing import Final

from prometheus_client import Counter
from sqlalchemy import text

from chassis.db.database import Session
from chassis.domain.responses.records import ClerkEnquiries

OUTCOMES: Final = (
    *("provided", "not-found", "needs-citizen", "too-many-rows"),
    *("invalid", "wrong-holder", "unavailable", "paused", "busy", "late"),
)

enquiry_outcomes = Counter(
    "onehall_record_enquiries", "Enquiries about a person's own record, by outcome", ["registry", "outcome"]
)


@dataclass(slots=True)
class Counts:
    """An enquiry is counted once, when it ends. `milliseconds` is the sum for all `requests` that were sent."""

    enquiries: int = 0
    provided: int = 0
    failed: int = 0
    proofs: int = 0
    requests: int = 0
    milliseconds: int = 0


_ADD = text(
    """
    INSERT INTO record_counts AS known (hour, registry, enquiries, provided, failed, proofs, requests, milliseconds)
    VALUES (:hour, :registry, :enquiries, :provided, :failed, :proofs, :requests, :milliseconds)
    ON CONFLICT (hour, registry) DO UPDATE SET
        enquiries = known.enquiries + :enquiries, provided = known.provided + :provided,
        failed = known.failed + :failed, proofs = known.proofs + :proofs, requests = known.requests + :requests,
        milliseconds = known.milliseconds + :milliseconds
    """
)
_SUMS = text(
    """
    SELECT registry, sum(enquiries), sum(provided), sum(failed), sum(proofs), sum(requests), sum(milliseconds)
    FROM record_counts WHERE hour >= :since GROUP BY registry
    """
)
_OF_CLERKS = text(
    """
    SELECT clerk, hall, sum(enquiries) AS enquiries, max(enquiries) AS busiest_day FROM clerk_enquiries
    WHERE day >= :since AND day < :until GROUP BY clerk, hall ORDER BY sum(enquiries) DESC, hall, clerk
    """
)


def start_of_hour(at: datetime) -> datetime:
    return at.replace(minute=0, second=0, microsecond=0)


def add(session: Session, by_register: Mapping[str, Counts], now: datetime) -> None:
    """Call this late in a transaction, because all enquiries of a register lock the same row."""
    for register in sorted(by_register):
        session.execute(_ADD, {"hour": start_of_hour(now), "registry": register, **asdict(by_register[register])})


def load_sums(session: Session, since: datetime) -> dict[str, Counts]:
    return {register: Counts(*map(int, sums)) for register, *sums in session.execute(_SUMS, {"since": since})}


def list_clerks(session: Session, since: date, until: date) -> list[ClerkEnquiries]:
    return [
        ClerkEnquiries(clerk=row.clerk, hall=row.hall, enquiries=row.enquiries, busiest_day=row.busiest_day)
        for row in session.execute(_OF_CLERKS, {"since": since, "until": until})
    ]


def export_zeros(register: str) -> None:
    """Prometheus misses the first increase of a series that did not exist before."""
    for outcome in OUTCOMES:
        enquiry_outcomes.labels(register, outcome)
