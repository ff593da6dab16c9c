"""An entry does not record its officer's department, so the history names no office where several share the work."""

from types import SimpleNamespace

import pytest

from services.cases.catalogue.yaml_loader import shipped
from services.cases.city.cross_region.offices import list_entry_offices
from tests.support.cases.places import read_places

CATALOGUE = shipped()
PLACES = read_places()


def name_offices(events, step_department=None):
    procedure = SimpleNamespace(steps={"review": SimpleNamespace(department=step_department)})
    item = SimpleNamespace(procedure=procedure, department="civil-affairs", region="511602", description={})
    history = [
        SimpleNamespace(sequence=sequence, event=f"case.{event}", actor="officer", responsible="welfare", details=None)
        for sequence, event in enumerate(events)
    ]
    found = list_entry_offices(PLACES, CATALOGUE, item, SimpleNamespace(region="511602"), history)
    return [found[entry.sequence].office["department"] if entry.sequence in found else None for entry in history]


@pytest.mark.parametrize("later", ["step-finished", "handed-back", "limit-moved"])
def test_after_a_delegation_either_department_may_have_acted(later):
    assert name_offices(["accepted", "delegated", later]) == ["welfare", "welfare", None]


def test_the_step_of_another_department_is_not_put_down_to_the_responsible_one():
    assert name_offices(["step-finished"], step_department="housing") == [None]


def test_a_rating_may_be_answered_by_an_earlier_office():
    assert name_offices(["approved", "rectification-answered"]) == ["welfare", None]
