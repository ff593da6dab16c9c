"""Says where a venue is, because many districts and townships have a venue of the same name."""

from __future__ import annotations

from typing import Any, Final, Protocol

from sqlalchemy import Row

from chassis.domain.places import Places

LANGUAGES: Final = ("zh-Hans", "zh-Hant", "en")

LABEL_COLUMNS: Final = """
    places.name, places.region, places.hall, places.township_name, places.address, EXISTS (
        SELECT FROM places AS other WHERE other.department = places.department AND other.id <> places.id
            AND other.removed_at IS NULL AND other.name ->> 'zh-Hans' = places.name ->> 'zh-Hans'
    ) AS has_namesake
"""
"""What `label_venue` reads of the table `places`."""


class Located(Protocol):
    @property
    def region(self) -> str: ...
    @property
    def hall(self) -> str | None: ...
    @property
    def township_name(self) -> str: ...
    @property
    def address(self) -> str: ...


def join_address(township_name: str, address: str) -> str:
    if township_name in address:
        return address
    return f"{township_name} {address}".strip()


def describe_location(places: Places, venue: Located) -> dict[str, str]:
    """Return the venue's district, hall and address in each language."""
    hall = places.halls.get(venue.hall or "")
    location = {}
    for language in LANGUAGES:
        parts = [places.names.get(venue.region, {}).get(language, venue.region)]
        if hall is not None:
            parts.append(hall.name.get(language, hall.code))
        parts.append(join_address(venue.township_name, venue.address))
        location[language] = " · ".join(filter(None, parts))
    return location


def label_venue(places: Places, row: Row[Any]) -> dict[str, str]:
    """Return a venue's name for lists that have no column for its location. A namesake has it in brackets."""
    if not row.has_namesake:
        return dict(row.name)
    location = describe_location(places, row)
    return {language: f"{name} ({location[language]})" for language, name in row.name.items()}
