"""Counts the services that are wholly online, and those that are decided at once. This module uses no database."""

from __future__ import annotations

from collections import Counter
from typing import Final, NamedTuple
from weakref import WeakKeyDictionary

from chassis.domain.responses.case_report import ServiceShare, ServiceShares
from services.cases.catalogue.in_memory import Catalogue
from services.cases.reports.statistics.calculations import round_share


class _Traits(NamedTuple):
    """An answer is None if the service's guide does not say."""

    region: str
    is_wholly_online: bool | None
    is_immediate: bool | None


_COUNTED: Final[WeakKeyDictionary[Catalogue, Counter[_Traits]]] = WeakKeyDictionary()
"""The items of a catalogue never change: each publication makes a new catalogue."""


def count_services(catalogue: Catalogue, area: str) -> ServiceShares:
    """`area` is the beginning of region codes."""
    if catalogue not in _COUNTED:
        _COUNTED[catalogue] = _count_traits(catalogue)
    wholly_online: Counter[bool | None] = Counter()
    immediate: Counter[bool | None] = Counter()
    for traits, count in _COUNTED[catalogue].items():
        if traits.region.startswith(area):
            wholly_online[traits.is_wholly_online] += count
            immediate[traits.is_immediate] += count
    return ServiceShares(wholly_online=_find_share(wholly_online), immediate=_find_share(immediate))


def _count_traits(catalogue: Catalogue) -> Counter[_Traits]:
    """A joint item is left out, because its parts count already."""
    counts: Counter[_Traits] = Counter()
    for item in catalogue.all():
        if item.is_withdrawn or item.is_joint:
            continue
        days = item.description.get("promised_days")
        is_wholly_online = None if item.handling is None else item.handling == "online"
        is_immediate = None if days is None else days == 0
        counts[_Traits(item.region, is_wholly_online, is_immediate)] += 1
    return counts


def _find_share(answers: Counter[bool | None]) -> ServiceShare:
    services = answers.total()
    share = None
    if answers[None] < services:
        share = round_share(answers[True], services)
    return ServiceShare(services=services, count=answers[True], unknown=answers[None], share=share)
