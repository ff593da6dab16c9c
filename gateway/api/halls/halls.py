"""The city's halls, which are public."""

from __future__ import annotations

from datetime import datetime

from pydantic import Field

from chassis.domain.places import contact_of
from chassis.domain.responses import LanguageText
from gateway import city
from gateway.api.authentication import Services
from gateway.api.item_schemas import HallContact
from gateway.api.lazy_model import LazyModel
from gateway.api.router_factory import make_router
from gateway.usecases.halls import HallCalendars, calendars_of, departments_at, find_hall, map_url_of
from onehall.contracts import city as directory

router = make_router("halls", "/halls")


class HallStatus(LazyModel):
    is_open: bool
    closes_at: datetime | None = Field(description="until when it is open; null if it is closed, or always open")
    opens_at: datetime | None = Field(description="when it opens; null if it is open, or does not open within a year")
    is_tentative: bool = Field(description="whether this depends on a year whose holidays have not been announced")


class Hall(HallContact):
    region: str
    region_name: LanguageText | None
    is_closed: bool = Field(description="whether it has closed for good. Such halls are not listed")
    departments: list[str] = Field(description="the codes of the departments that sit there")
    map_url: str | None
    status: HallStatus | None = Field(description="whether it is open now; null if its hours are only known in words")


class HallList(LazyModel):
    items: list[Hall]


@router.get("")
async def list_halls(services: Services) -> HallList:
    """List all halls that have not closed for good."""
    halls = city.current().open_halls
    calendars = await calendars_of(services, halls)
    return HallList(items=[_view(hall, calendars) for hall in halls])


@router.get("/{hall}")
async def get_hall(services: Services, hall: str) -> Hall:
    found = find_hall(hall)
    return _view(found, await calendars_of(services, [found]))


def _view(hall: directory.Hall, calendars: HallCalendars) -> Hall:
    contact, now = contact_of(hall), calendars.status_of(hall)
    return Hall(
        code=hall["code"],
        name=hall["name"],
        address=contact.address,
        phone=contact.phone,
        hours=contact.hours,
        region=hall["region"],
        region_name=city.current().region_name(hall["region"]),
        is_closed=hall.get("closed", False),
        departments=[each["code"] for each in departments_at(hall)],
        map_url=map_url_of(hall),
        status=HallStatus(is_open=now.is_open, closes_at=now.closes, opens_at=now.opens, is_tentative=now.is_tentative)
        if now
        else None,
    )
