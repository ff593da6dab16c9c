"""The position of a case in the worklist, as its cursor has it."""

from datetime import date

from hypothesis import given
from hypothesis import strategies as st

from services.cases.lists import worklist_order
from services.cases.lists.queries import is_date_and_number
from services.cases.lists.worklist_order import Position

NUMBER = "202603020000000019"


@given(st.integers(0, 3), st.none() | st.dates(date(1900, 1, 1), date(2900, 12, 31)))
def test_cursor_round_trips_and_is_a_day_and_a_number(turn, due_on):
    position = Position(turn, due_on, NUMBER)
    assert worklist_order.read(str(position)) == position
    assert is_date_and_number(str(position))


@given(st.dates())
def test_any_day_is_read_as_a_position(day):
    position = worklist_order.read(f"{day.isoformat()} {NUMBER}")
    assert (position.turn in range(4), position.number) == (True, NUMBER)


def test_cursors_of_release_0_3_are_accepted():
    assert worklist_order.read(f"2026-03-02 {NUMBER}") == Position(worklist_order.TODAY, date(2026, 3, 2), NUMBER)
    assert worklist_order.read(f" {NUMBER}") == Position(worklist_order.TODAY, None, NUMBER)
    assert worklist_order.read(None) == Position()
