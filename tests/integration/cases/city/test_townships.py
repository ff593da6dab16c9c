"""A township's cases go to its own officers and to the county's, whichever spelling its code has."""

import uuid
from contextlib import nullcontext
from dataclasses import replace

import pytest
from sqlalchemy import text

from chassis.domain.actor_region import with_region
from onehall.contracts.actors import WORK_SCOPE, Actor
from onehall.contracts.city import empty_directory
from onehall.contracts.errors import InvalidInput, NotFound, NotPermitted
from services.cases.casework import case_file
from services.cases.catalogue.district_selection import short_names
from services.cases.catalogue.in_memory import Catalogue, ServiceItem
from services.cases.catalogue.yaml_loader import shipped
from services.cases.city.cross_region.city_directory import Places
from services.cases.city.cross_region.contacts import contacts_of
from services.cases.core.handling import assignable_officers, staffing
from services.cases.filing import application_checks, submission
from services.cases.filing.application_payload import Application
from services.cases.integrations.case_systems.commands import choose_system
from services.cases.lists import worklist
from services.cases.lists.queries import list_cases
from tests.support.cases.transactions import transaction

HALLS = {"east": "330502001", "west": "330502002000", "county": "330502"}
PLACES = Places.of(
    empty_directory()
    | {
        "regions": [{"code": region, "name": {"zh-Hans": hall}} for hall, region in HALLS.items()],
        "halls": [{"code": hall, "region": region, "name": {"zh-Hans": hall}} for hall, region in HALLS.items()],
    }
)


class County:
    def __init__(self, session, region):
        self.session = session
        self.department = f"d-{uuid.uuid4().hex[:8]}"
        item = shipped().get("birth-registration").description | {"region": region, "department": self.department}
        self.catalogue = Catalogue([ServiceItem(item)])
        citizen = Actor(subject=str(uuid.uuid4()), client="hall", channel="hall", act="clerk", acr=3)
        filing = application_checks.prepare_filing(self.catalogue, citizen, Application(item["code"], item["example"]))
        self.number = submission.submit_case(transaction(session, catalogue=self.catalogue), filing)["number"]

    def at(self, hall):
        officer = Actor(subject=hall, client="web", roles=("officer",), department=self.department, hall=hall)
        tx = transaction(self.session, with_region(officer, PLACES), catalogue=self.catalogue, places=PLACES)
        assignable_officers.remember(tx)
        return tx

    def can_open(self, hall):
        try:
            case_file.get_case(self.at(hall), self.number)
        except NotFound, NotPermitted:
            return False
        return True

    def assert_officers(self, halls):
        assert set(filter(self.can_open, HALLS)) == halls
        assert {hall for hall in HALLS if worklist.list_work(self.at(hall), None, None, None, None)["items"]} == halls
        assert set(assignable_officers.list_takers(self.at("county"), [self.number], HALLS)[self.number]) == halls


@pytest.mark.parametrize(
    ("region", "halls"),
    [
        ("330502001000", ["east", "county"]),
        ("330502002", ["west", "county"]),
        ("330502001201", ["east", "county"]),
        ("330502003", ["county"]),
        ("330502", ["county", "east", "west"]),
        ("330502000000", ["county", "east", "west"]),
    ],
)
def test_case_worklist_assignment_and_guide_agree(cases_database, region, halls):
    with cases_database.transaction() as session:
        County(session, region).assert_officers(set(halls))
    assert [hall.code for hall in PLACES.halls_for(region)] == halls


@pytest.mark.parametrize(("hall", "has_case"), [("east", True), ("county", True), ("west", False)])
def test_an_api_client_has_the_cases_of_the_officers_of_its_hall(cases_database, hall, has_case):
    with cases_database.transaction() as session:
        county = County(session, "330502001")
        name = f"system-{uuid.uuid4()}"
        system = Actor(name, name, department=county.department, scopes=(WORK_SCOPE,), hall=hall)
        tx = transaction(session, with_region(system, PLACES), catalogue=county.catalogue, places=PLACES)
        assert bool(list_cases(tx, None, 10)["items"]) == has_case
        with nullcontext() if has_case else pytest.raises((NotFound, NotPermitted)):
            case_file.get_case(tx, county.number)
        takers = assignable_officers.list_takers(county.at("county"), [county.number], [name])
        assert (name in takers.get(county.number, ())) == has_case

        supervisor = county.at("county")
        supervisor = supervisor.acting_as(replace(supervisor.actor, roles=("officer", "supervisor")))
        with nullcontext() if has_case else pytest.raises(InvalidInput, match="systemRegion"):
            choose_system(supervisor, ["birth-registration"], name)
        session.execute(text("DELETE FROM system_choices"))


def test_a_countys_service_sends_people_to_a_township_only_if_the_county_has_no_hall():
    def named(places, region):
        return [hall["code"] for hall in contacts_of(places, "civil-affairs", region)["halls"]]

    assert named(PLACES, "330502") == ["county"]
    assert named(PLACES, "330502001") == ["east", "county"]
    assert named(Places({"east": PLACES.halls["east"]}), "330502") == ["east"]


def test_a_case_of_the_previous_release_stays_with_the_whole_county(cases_database):
    with cases_database.transaction() as session:
        county = County(session, "330502001000")
        session.execute(text("UPDATE cases SET is_for_township = DEFAULT WHERE number = :n"), {"n": county.number})
        county.assert_officers(set(HALLS))


def test_an_officer_of_the_neighbour_does_not_count_as_staff(cases_database):
    with cases_database.transaction() as session:
        county = County(session, "330502")
        county.at("west")
        assert staffing.has_officer(session, PLACES, county.department, "330502002")
        assert not staffing.has_officer(session, PLACES, county.department, "330502001000")


def test_the_chooser_tells_townships_apart():
    names = short_names(["330502", "330502001000", "330502002", "330502003000"], PLACES.name_of)
    assert [name["zh-Hans"] for name in names.values()] == ["county", "east", "west", "county 330502003"]
