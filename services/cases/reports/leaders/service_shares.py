"""Counts the services that are wholly online, and those that are decided at once. This module uses no database."""

from __future__ import annotations

from collections.abc import Sequence

from chassis.domain.responses.case_report import ServiceShare, ServiceShares
from services.cases.catalogue.in_memory import Catalogue
from services.cases.reports.statistics.calculations import round_share


def count_services(catalogue: Catalogue, area: str) -> ServiceShares:
    """`area` is the beginning of region codes. A joint item is left out, because its parts count already."""
    wholly_online: list[bool | None] = []
    immediate: list[bool | None] = []
    for item in catalogue.all():
        if item.is_withdrawn or item.is_joint or not item.region.startswith(area):
            continue
        days = item.description.get("promised_days")
        wholly_online.append(None if item.handling is None else item.handling == "online")
        immediate.append(None if days is None else days == 0)
    return ServiceShares(wholly_online=_count(wholly_online), immediate=_count(immediate))


def _count(answers: Sequence[bool | None]) -> ServiceShare:
    """An answer is None if the service's guide does not say."""
    count = answers.count(True)
    unknown = answers.count(None)
    share = None
    if unknown < len(answers):
        share = round_share(count, len(answers))
    return ServiceShare(services=len(answers), count=count, unknown=unknown, share=share)
