"""Staff read working days as working days."""

import pytest

from tests.support.gateway.fakes import CASE
from tests.support.gateway.staff_case import WAITING, staff, with_worklist


@pytest.mark.parametrize(
    ("state", "days", "text"), [("running", 5, ">5 个工作日<"), ("overdue", -2, "超期 2 个工作日")]
)
def test_the_worklist_counts_working_days(state: str, days: int, text: str) -> None:
    row = CASE | {"due": CASE["due"] | {"state": state}, "working_days_left": days, "lacking": 0}
    assert text in with_worklist([row])[1].get("/work").text


@pytest.mark.parametrize(("unit", "text"), [("working", "还剩 17 个工作日，"), ("calendar", "还剩 17 天，")])
def test_a_paused_limit_has_the_unit_of_its_item(unit: str, text: str) -> None:
    case = WAITING["case"] | {"status": "suspended", "due": CASE["due"] | {"state": "stopped", "days_left": 17}}
    _, gateway = staff(file={"case": case, "item": WAITING["item"] | {"day_unit": unit}})
    assert text in gateway.get("/cases/OH-1").text
