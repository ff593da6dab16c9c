"""An entry does not record its officer's department, so the history names no office where several share the work."""

from types import SimpleNamespace

import pytest

from services.cases.casework.history_offices import add_offices


def name_offices(events, step_department=None):
    procedure = SimpleNamespace(steps={"review": SimpleNamespace(department=step_department)})
    history = [
        SimpleNamespace(sequence=sequence, event=f"case.{event}", actor="officer", responsible="welfare")
        for sequence, event in enumerate(events)
    ]
    shown = [{"sequence": entry.sequence} for entry in history]
    add_offices(shown, history, procedure)
    return [entry.get("office") for entry in shown]


@pytest.mark.parametrize("later", ["step-finished", "handed-back", "limit-moved"])
def test_after_a_delegation_either_department_may_have_acted(later):
    assert name_offices(["accepted", "delegated", later]) == ["welfare", "welfare", None]


def test_the_step_of_another_department_is_not_put_down_to_the_responsible_one():
    assert name_offices(["step-finished"], step_department="housing") == [None]


def test_a_rating_may_be_answered_by_an_earlier_office():
    assert name_offices(["approved", "rectification-answered"]) == ["welfare", None]
