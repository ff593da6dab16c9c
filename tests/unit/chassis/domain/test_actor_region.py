"""Where staff are competent. The service finds this by the hall in which they work."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest

from chassis.domain.actor_region import PlacedActorProvider
from contracts.actors import WORK_SCOPE, Actor
from contracts.regions import is_competent, is_within
from services.cases.service import CasesService
from services.rating.service import RatingService

GUANGAN = "511602"
OFFICER = Actor(subject="dan", client="web", roles=("officer",), department="civil-affairs")


def placed(said: dict[str, Any], places_file: Path | None = None, service: str = "any", **settings: Any) -> Actor:
    chosen = SimpleNamespace(places_file=places_file, **{"is_production": False} | settings)
    context = SimpleNamespace(data={"actor": said}, config={"settings": chosen}, service_name=service)
    return PlacedActorProvider().get_dependency(context)


@pytest.mark.parametrize(
    ("hall", "region"), [("civic-centre", GUANGAN), ("nowhere", None), (None, None), ("chengdu-centre", "510104")]
)
def test_the_service_says_the_region_and_no_call_does(hall: str | None, region: str | None) -> None:
    assert placed(OFFICER.to_dict() | {"hall": hall, "region": "000000"}).region == region


def test_an_officer_of_a_hall_that_nobody_has_entered_decides_nothing() -> None:
    both = replace(OFFICER, roles=("clerk", "officer", "supervisor"), hall="nowhere")
    assert placed(both.to_dict()).roles == ("clerk",)
    assert placed(replace(both, hall="civic-centre").to_dict()).roles == both.roles


def test_a_system_of_a_hall_that_nobody_has_entered_sees_no_case() -> None:
    system = Actor("s", "s", department="civil-affairs", scopes=("cases", WORK_SCOPE, "events"), hall="nowhere")
    assert placed(system.to_dict()).scopes == ("events",)
    assert placed(replace(system, hall="civic-centre").to_dict()).is_case_system


def test_whoever_works_at_a_hall_is_nobody_while_the_places_cannot_be_read(tmp_path: Path) -> None:
    assert placed(OFFICER.to_dict() | {"hall": "civic-centre"}, tmp_path / "none.yaml").roles == ()
    assert placed(OFFICER.to_dict(), tmp_path / "none.yaml").roles == ("officer",)


def test_every_service_with_work_of_regions_places_its_actors() -> None:
    assert isinstance(CasesService.actor, PlacedActorProvider)
    assert isinstance(RatingService.actor, PlacedActorProvider)


def test_a_service_that_lacks_the_file_of_places_says_so_once(caplog: pytest.LogCaptureFixture) -> None:
    said = OFFICER.to_dict() | {"hall": "civic-centre"}
    for _ in range(2):
        placed(said, service="lacking", is_production=True)
    placed(said, service="local")
    placed(OFFICER.to_dict(), service="without halls", is_production=True)
    (told,) = [record.getMessage() for record in caplog.records if "ONEHALL_PLACES_FILE" in record.getMessage()]
    assert "lacking" in told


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


def test_who_has_no_region_and_what_has_none_is_of_the_whole_department() -> None:
    assert is_competent(OFFICER, "civil-affairs", GUANGAN)
    assert is_competent(replace(OFFICER, region="510104"), "civil-affairs", "")
    for other in ("market-regulation", None):
        assert not is_competent(OFFICER, other, GUANGAN)
        assert not is_competent(replace(OFFICER, department=None), other, GUANGAN)
