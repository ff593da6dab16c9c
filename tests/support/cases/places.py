"""The halls, offices and referrals of a places file as the services use them, by default those of the shipped one."""

from pathlib import Path

from chassis.domain import places_file, service_referrals
from services.cases.city.cross_region.city_directory import Places


def read_places(file: Path = places_file.SHIPPED_FILE) -> Places:
    return Places.of(places_file.read(file))


def read_referrals(file: Path = places_file.SHIPPED_FILE) -> tuple[service_referrals.ServiceReferral, ...]:
    return service_referrals.of(places_file.read(file)["referrals"])
