"""The position of a case in the worklist, as its cursor has it."""

from datetime import date

from hypothesis import given
from hypothesis import strategies as st

from services.cases.lists import worklist_order
from services.cases.lists.queries import is_date_and_number
from services.cases.lists.worklist_order import Place

NUMBER = "202603020000000019"


@given(st.integers(0, 3), st.none() | st.dates(date(1900, 1, 1), date(2900, 12, 31)))
def test_a_position_is_read_as_it_was_written_and_also_by_the_former_release(turn, due_on):
    place = Place(turn, due_on, NUMBER)
    assert worklist_order.read(str(place)) == place
    assert is_date_and_number(str(place))


@given(st.dates())
def test_any_day_is_read_as_a_position(day):
    place = worklist_order.read(f"{day.isoformat()} {NUMBER}")
    assert (place.turn in range(4), place.number) == (True, NUMBER)


def test_positions_of_the_former_release_lead_on():
    assert worklist_order.read(f"2026-03-02 {NUMBER}") == Place(worklist_order.TODAY, date(2026, 3, 2), NUMBER)
    assert worklist_order.read(f" {NUMBER}") == Place(worklist_order.TODAY, None, NUMBER)
    assert worklist_order.read(None) == Place()
