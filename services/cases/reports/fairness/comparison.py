"""Compares the outcomes of groups of people for the same item, with a significance test. Small counts are suppressed,
so nobody learns how a few people fared (`chassis.domain.small_count_suppression`)."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Mapping
from math import sqrt
from typing import Any, Final

from chassis.domain.small_count_suppression import AT_MOST, Share, Suppression
from onehall.contracts.identity_documents import KINDS
from services.cases.catalogue.in_memory import Catalogue
from services.cases.reports.fairness.domain import AGES, DAYS, SHARES, Sums, sum_of

SUPPRESSION: Final = Suppression(5)
MAX_ITEMS: Final = 20

_ORDER: Final = (*AGES, *KINDS)
_MIN_SAMPLE_SIZE: Final = 20
"""With fewer cases, a difference says nothing."""
_MIN_DIFFERENCE: Final = 0.1
"""By how much a share has to be larger than that of the others."""
_Z_SCORE: Final = 1.96
"""How many standard deviations larger it has to be, so that the difference is statistically significant."""
_MIN_SLOWDOWN_FACTOR: Final = 1.5
_MIN_EXTRA_DAYS: Final = 2


def compare(rows: Iterable[tuple[str, str, str, Sums]], catalogue: Catalogue) -> list[dict[str, Any]]:
    """Return the items with which a group of people fares worse than the others, those with most cases first. `rows`
    are those of `store.load`."""
    items: dict[str, dict[str, dict[str, Sums]]] = defaultdict(lambda: defaultdict(dict))
    for item, trait, value, sums in rows:
        items[item][trait][value] = sums
    found = []
    for item, traits in items.items():
        groups = [view for trait, values in sorted(traits.items()) for view in _groups_of(trait, values)]
        count = sum(group["decided"] for group in groups if group["worse"])
        if count:
            found.append((-count, item, groups))
    return [
        {"item": item, "item_name": catalogue.name_of(item), "groups": groups}
        for _, item, groups in sorted(found, key=lambda each: each[:2])[:MAX_ITEMS]
    ]


def _groups_of(trait: str, values: Mapping[str, Sums]) -> list[dict[str, Any]]:
    everybody = sum_of(list(values.values()))
    shown = [(value, sums) for value, sums in values.items() if SUPPRESSION.shown(sums.decided)]
    if len(shown) < 2:
        return []
    return [
        {
            "trait": trait,
            "value": value,
            "decided": SUPPRESSION.shown(sums.decided),
            **{name: _share_view(_share(sums, name)) for name in SHARES},
            DAYS: _days(sums),
            "worse": _worse(sums, everybody - sums),
        }
        for value, sums in sorted(shown, key=lambda each: _ORDER.index(each[0]) if each[0] in _ORDER else len(_ORDER))
    ]


def _worse(sums: Sums, others: Sums) -> list[str]:
    """Return the names of the measures in which a group does worse than all others. Only values that are shown are
    used, not suppressed ones."""
    if min(SUPPRESSION.shown(each.decided) or 0 for each in (sums, others)) < _MIN_SAMPLE_SIZE:
        return []
    worse = []
    for name in SHARES:
        own, theirs = _share(sums, name), _share(others, name)
        if own and theirs and own.bound != AT_MOST:
            margin = _Z_SCORE * _deviation(own.middle, theirs.middle, sums, others)
            if own.middle - theirs.middle >= max(_MIN_DIFFERENCE, margin):
                worse.append(name)
    own_days, their_days = _days(sums) or 0, _days(others) or 0
    if own_days >= max(_MIN_SLOWDOWN_FACTOR * their_days, their_days + _MIN_EXTRA_DAYS):
        worse.append(DAYS)
    return worse


def _deviation(share: float, other: float, sums: Sums, others: Sums) -> float:
    """Return the standard deviation of the difference of two shares."""
    return sqrt(
        sum(part * (1 - part) / (SUPPRESSION.shown(of.decided) or 1) for part, of in ((share, sums), (other, others)))
    )


def _share(sums: Sums, name: str) -> Share | None:
    part: int = getattr(sums, name)
    return SUPPRESSION.share(part, sums.decided - part)


def _share_view(share: Share | None) -> dict[str, Any] | None:
    return None if share is None else {"share": share.value, "bound": share.bound, "upper": share.upper}


def _days(sums: Sums) -> int | None:
    return round(sums.days / sums.decided) if SUPPRESSION.shown(sums.decided) else None
