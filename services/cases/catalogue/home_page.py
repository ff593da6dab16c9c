"""What the home page shows everybody: life events and themes with their service items, and the items filed most
often."""

from __future__ import annotations

import time
from collections import Counter
from collections.abc import Callable, Mapping, Sequence
from datetime import timedelta
from itertools import takewhile
from typing import Any, Final

from sqlalchemy import text

from chassis.db.database import Database, Session
from chassis.domain.working_days import day_of
from chassis.util import clock
from services.cases.catalogue.in_memory import Catalogue, ServiceItem
from services.cases.catalogue.popularity_estimate import need_of
from services.cases.catalogue.themes import LIFE_EVENTS, THEMES

MAX_OF_A_THEME: Final = 5
MAX_POPULAR: Final = 6
MAX_OFFERED: Final = 10

MIN_FILINGS: Final = 10
"""A specialist's service is suggested from this many cases on. One trial does not put it on the home page."""
COUNTED_DAYS: Final = 90
TTL_SECONDS: Final = 600.0
"""Seconds until the filings are counted again."""

# count the monthly statistics, because they have no personal data
_FILED = text(
    "SELECT item, sum(count) AS filed FROM event_counts WHERE event = 'case.submitted' AND month >= :since"
    " GROUP BY item ORDER BY sum(count) DESC, item LIMIT :most"
)
_MAX_COUNTED: Final = 500


def count_filings(session: Session, limit: int | None = None) -> dict[str, int]:
    """Return the numbers of cases in the last months by item, the highest first."""
    since = day_of(clock.now()) - timedelta(days=COUNTED_DAYS)
    return {row.item: int(row.filed) for row in session.execute(_FILED, {"since": since.replace(day=1), "most": limit})}


class Popular:
    """The codes of the items that were filed most often in the last months, with their numbers of cases.

    They are cached for ten minutes.
    """

    def __init__(self, clock: Callable[[], float] = time.monotonic) -> None:
        self._clock = clock
        self._counted_at: float | None = None
        self._counts: dict[str, int] = {}

    def current(self, database: Database) -> Mapping[str, int]:
        if self._counted_at is None or self._clock() - self._counted_at >= TTL_SECONDS:
            # set the time before counting, so that other calls return the old result until then and do not count too
            self._counted_at = self._clock()
            with database.transaction() as session:
                self._counts = count_filings(session, _MAX_COUNTED)
        return self._counts


POPULAR: Final = Popular()


def guide(catalogue: Catalogue, popular: Mapping[str, int]) -> dict[str, Any]:
    """Return `{"life_events", "themes", "popular", "total"}`.

    Each life event and theme is `{"code", "total", "items"}`. `items` has some of its items, the ones filed most often
    first. Life events and themes without an item are left out.
    """
    filed = _filed(catalogue, popular, catalogue.services)
    return {
        "life_events": _parts(catalogue, LIFE_EVENTS, filed),
        "themes": _parts(catalogue, THEMES, filed),
        "popular": [_view(item) for item in _suggested(filed, catalogue.services, MAX_POPULAR)],
        "total": len(catalogue.services),
    }


def offered_at(catalogue: Catalogue, popular: Mapping[str, int], channel: str) -> dict[str, Any]:
    """Return `{"popular", "themes", "total"}` for the items that can be filed at a channel, the ones filed most often
    first.

    `themes` are the life events and themes of all these items, each as `{"code", "total"}`. They and `total` also
    count the services of other sites, to which every channel leads.
    """
    offered = catalogue.services_at(channel)
    suggested = _suggested(_filed(catalogue, popular, offered), offered, MAX_OFFERED)
    findable = [*offered, *(item for item in catalogue.services if item.external)]
    counts = Counter(theme for item in findable for theme in item.themes)
    return {
        "popular": [_view(item) for item in (suggested or offered[:MAX_OFFERED])],
        "themes": [{"code": code, "total": counts[code]} for code in (*LIFE_EVENTS, *THEMES) if code in counts],
        "total": len(findable),
    }


def _filed(catalogue: Catalogue, popular: Mapping[str, int], services: Sequence[ServiceItem]) -> list[ServiceItem]:
    """Return those of the open `services` that have cases, the one with the most in all its districts first."""
    shown, counts = set(services), Counter[ServiceItem]()
    for code, count in popular.items():
        for item in shown.intersection(catalogue.siblings(catalogue.get(code)) if code in catalogue else ()):
            counts[item] += count
    ranked = counts.most_common()
    return [item for item, count in ranked if item.is_online and (count >= MIN_FILINGS or _is_everyday(item))]


def _suggested(filed: Sequence[ServiceItem], services: Sequence[ServiceItem], most: int) -> list[ServiceItem]:
    """Return the services filed most often. A new platform has few of them, so everyday services fill the list."""
    others = (item for item in services[:most] if item.is_online and _is_everyday(item))
    return list(dict.fromkeys((*filed, *others)))[:most]


def _is_everyday(item: ServiceItem) -> bool:
    return not item.is_generated or need_of(item.description) is not None


def _parts(catalogue: Catalogue, codes: Sequence[str], filed: Sequence[ServiceItem]) -> list[dict[str, Any]]:
    return [
        {"code": code, "total": len(items), "items": [_view(item) for item in _first(code, items, filed)]}
        for code in codes
        if (items := catalogue.of_theme(code))
    ]


def _first(code: str, items: Sequence[ServiceItem], filed: Sequence[ServiceItem]) -> list[ServiceItem]:
    """Return some items of a theme: joint items first, then those filed most often, then the others in the given
    order."""
    joint = [item for item in takewhile(lambda item: not item.is_generated, items) if item.is_joint]
    known = [item for item in filed if code in item.themes]
    return list(dict.fromkeys((*joint, *known, *items[:MAX_OF_A_THEME])))[:MAX_OF_A_THEME]


def _view(item: ServiceItem) -> dict[str, Any]:
    return {"code": item.code, "name": item.name, "online": item.is_remote_anywhere, "joint": item.is_joint}
