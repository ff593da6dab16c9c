"""Where staff are competent. The service finds this by the hall in which they work."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from typing import Any

import pytest

from chassis.domain.places import Places
from chassis.domain.regional_service import RegionalService
from onehall.contracts.actors import WORK_SCOPE, Actor
from onehall.contracts.errors import ServiceUnavailable
from onehall.contracts.regions import is_competent, is_within
from services.cases.service import CasesService
from services.rating.service import RatingService
from tests.support.cases.places import read_places

GUANGAN = "511602"
OFFICER = Actor(subject="dan", client="web", roles=("officer",), department="civil-affairs")


def resolve_actor(actor_data: dict[str, Any], places: Callable[[], Places] = read_places) -> Actor:
    service = type("Regional", (RegionalService,), {"places": property(lambda _: places())})()
    service.caller = Actor.from_dict(actor_data)
    actor: Actor = service.actor
    return actor


@pytest.mark.parametrize(
    ("hall", "region"), [("civic-centre", GUANGAN), ("nowhere", None), (None, None), ("chengdu-centre", "510104")]
)
def test_region_is_derived_from_the_hall_and_not_taken_from_the_request(hall: str | None, region: str | None) -> None:
    assert resolve_actor(OFFICER.to_dict() | {"hall": hall, "region": "000000"}).region == region


def test_officer_of_an_unknown_hall_keeps_only_the_clerk_role() -> None:
    both = replace(OFFICER, roles=("clerk", "officer", "supervisor"), hall="nowhere")
    assert resolve_actor(both.to_dict()).roles == ("clerk",)
    assert resolve_actor(replace(both, hall="civic-centre").to_dict()).roles == both.roles


def test_system_of_an_unknown_hall_loses_its_case_scopes() -> None:
    system = Actor("s", "s", department="civil-affairs", scopes=("cases", WORK_SCOPE, "events"), hall="nowhere")
    assert resolve_actor(system.to_dict()).scopes == ("events",)
    assert resolve_actor(replace(system, hall="civic-centre").to_dict()).is_case_system


def test_only_calls_of_staff_fail_while_the_directory_is_unreadable() -> None:
    def unavailable() -> Places:
        raise ServiceUnavailable("database")

    with pytest.raises(ServiceUnavailable):
        resolve_actor(OFFICER.to_dict() | {"hall": "civic-centre"}, unavailable)
    # the directory says which work their department has taken over, or given away
    with pytest.raises(ServiceUnavailable):
        resolve_actor(OFFICER.to_dict(), unavailable)
    citizen = Actor(subject=OFFICER.subject, client="web")
    assert resolve_actor(citizen.to_dict(), unavailable) == citizen


def test_cases_and_rating_resolve_the_region_of_their_actors() -> None:
    assert CasesService.actor is RatingService.actor is RegionalService.actor


@pytest.mark.parametrize(
    ("region", "area", "is_in"),
    [
        (GUANGAN, GUANGAN, True),
        (GUANGAN, "511600", True),
        (GUANGAN, "510000", True),
        (GUANGAN, "511602101", True),
        ("511603", GUANGAN, False),
        ("510104", "511600", False),
        ("500103", "510000", False),
    ],
)
def test_a_county_lies_in_its_city_and_province(region: str, area: str, is_in: bool) -> None:
    assert is_within(region, area) == is_in
    assert is_competent(replace(OFFICER, region=area), "civil-affairs", region) == is_in


def test_actor_or_object_without_a_region_matches_the_whole_department() -> None:
    assert is_competent(OFFICER, "civil-affairs", GUANGAN)
    assert is_competent(replace(OFFICER, region="510104"), "civil-affairs", "")
    for other in ("market-regulation", None):
        assert not is_competent(OFFICER, other, GUANGAN)
        assert not is_competent(replace(OFFICER, department=None), other, GUANGAN)
