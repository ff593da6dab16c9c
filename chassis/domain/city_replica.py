"""A service's copy of the city's directory and site settings, which `cases` announces (`CityAnnounced`).

The copy is in the service's own database, so it is there after a restart while `cases` is down. Each process polls it
into its memory, so no call needs a statement for it.
"""

from __future__ import annotations

import json
import logging
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import asdict, dataclass
from datetime import datetime
from typing import Any, Final

from sqlalchemy import Row, text

from chassis.db.database import Database, Session
from chassis.domain.places import Places
from onehall.contracts.city import City, Site
from onehall.contracts.errors import ServiceUnavailable
from onehall.contracts.events import CityAnnounced
from onehall.contracts.successors import Handover, HandoverHistory, HandoverPeriod, Successors

log = logging.getLogger(__name__)

POLL_SECONDS: Final = 3.0
PART_CHARACTERS: Final = 15_000
"""A character takes at most four bytes, and an event has 64 KiB."""

_FIELDS: Final = {
    "regions": ("code", "name"),
    "departments": ("code", "name", "closed"),
    "offices": ("code", "department", "region", "only_issues", "closed"),
    "halls": ("code", "region", "name", "closed"),
}
"""What the other services need of each entry. Other changes, such as an opening hour, cause no event."""

_NEWEST: Final = (
    "SELECT edition FROM city_copy GROUP BY edition HAVING count(*) = max(parts) ORDER BY edition DESC LIMIT 1"
)
_INSERT: Final = text(
    "INSERT INTO city_copy (edition, part, parts, content) VALUES (:edition, :part, :parts, :content)"
    " ON CONFLICT DO NOTHING"
)
# SKIP LOCKED, because two replicas would otherwise deadlock. What is left is deleted with the next announcement
_DELETE_OLDER: Final = text(
    "DELETE FROM city_copy WHERE (edition, part) IN"  # noqa: S608
    f" (SELECT edition, part FROM city_copy WHERE edition < ({_NEWEST}) FOR UPDATE SKIP LOCKED)"
)
_LOAD: Final = text(
    f"SELECT edition, content FROM city_copy WHERE edition = ({_NEWEST}) AND edition > :known ORDER BY part"  # noqa: S608
)


def content_of(city: City, history: HandoverHistory | None = None) -> str:
    """Return the document that announces a city."""
    entries: Mapping[str, Any] = city["directory"]
    directory = {kind: _with_only(entries[kind], names) for kind, names in _FIELDS.items()}
    directory["referrals"] = []
    site = {name: value for name, value in city["site"].items() if name != "privacy_notice"}
    content: dict[str, Any] = {"directory": directory, "site": site}
    if "handovers" in city:
        content["handovers"] = city["handovers"]
    if history is not None:
        content["handover_periods"] = history.periods
    return json.dumps(content, ensure_ascii=False, separators=(",", ":"), sort_keys=True, default=datetime.isoformat)


def _read_history(content: Mapping[str, Any]) -> HandoverHistory | None:
    if "handover_periods" not in content:
        return None
    return HandoverHistory(
        HandoverPeriod(Handover(*handover), datetime.fromisoformat(since), until and datetime.fromisoformat(until))
        for handover, since, until in content["handover_periods"]
    )


def _with_only(entries: Iterable[Mapping[str, Any]], names: Collection[str]) -> list[dict[str, Any]]:
    return [{name: each[name] for name in names if name in each} for each in entries]


def events_of(content: str, edition: int) -> list[CityAnnounced]:
    parts = [content[start : start + PART_CHARACTERS] for start in range(0, len(content), PART_CHARACTERS)]
    return [CityAnnounced(edition, number, len(parts), part) for number, part in enumerate(parts, 1)]


def save(session: Session, event: CityAnnounced) -> None:
    """Save a part of an announcement. An edition counts once all its parts are there, unless a later one is."""
    session.execute(_INSERT, asdict(event))
    session.execute(_DELETE_OLDER)


@dataclass
class CityCopy:
    """The copy in the memory of a process. `places` is None until `cases` has announced the city. `handover_history` is
    None, too, if the announcement has none."""

    is_loaded: bool = False
    edition: int = 0
    places: Places | None = None
    site: Site | None = None
    handover_history: HandoverHistory | None = None

    def reload(self, database: Database) -> None:
        """Read the copy if it has changed. While the database is down, the last one stays in use."""
        try:
            with database.transaction() as session:
                rows = session.execute(_LOAD, {"known": self.edition}).all()
        except ServiceUnavailable:
            log.debug("the database cannot be used, so the last copy of the directory stays in use")
            return
        self.update(rows)

    def update(self, rows: Sequence[Row[Any]]) -> None:
        # another greenlet may have read a later edition in the meantime
        if rows and rows[0].edition > self.edition:
            content = json.loads("".join(row.content for row in rows))
            self.places = Places.of(content["directory"], Successors(content.get("handovers", ())))
            self.handover_history = _read_history(content)
            self.edition = rows[0].edition
            self.site = content["site"]
        self.is_loaded = True


def load(session: Session) -> CityCopy:
    """Return the copy as this transaction sees it. `COPY` may be some seconds older."""
    copy = CityCopy()
    copy.update(session.execute(_LOAD, {"known": copy.edition}).all())
    return copy


COPY: Final = CityCopy()
