"""The desk says who has a case and until when, and a transfer goes only to an office that the officer has chosen."""

import re

import pytest

from tests.support.gateway.fakes import CASE, FILE, OFFICE
from tests.support.gateway.sessions import signed_in

OTHER = OFFICE | {"department": "market-regulation", "name": {"en": "Market Regulation of Qianfeng"}}
DESK = FILE | {"actions": ["transfer"], "other_offices": [OTHER], "assigned": "nobody"}


def test_a_transfer_preselects_no_office_and_its_confirmation_names_the_chosen_one() -> None:
    moved = CASE | {"offices": {"competent": OTHER, "helping": None}}
    work = {"items": [], "next": None, "counts": {}, "colleagues": []}
    file = DESK | {"case": CASE | {"papers": "received"}}
    answers = {"cases.get_case_file": file, "cases.act_on_case": moved, "cases.list_work": work}
    answers["rating.get_work_counts"] = {"message": 0, "rectification": 0}
    _, gateway = signed_in(answers, roles=["officer"])
    page = gateway.get("/cases/OH-1?lang=en").text
    options = page.partition('name="transfer.choice"')[2].partition("</select>")[0]
    assert re.findall('value="([^"]*)"', options) == ["", "market-regulation 511602"]
    assert "Send them to the new office" in page

    posted = {"action": "transfer", "transfer.choice": "market-regulation 511602", "note": "theirs", "_version": "1"}
    done = gateway.post("/cases/OH-1/actions", data=posted, follow_redirects=True)
    assert "Market Regulation of Qianfeng" in done.text.partition('class="oh-done"')[2].partition("</p>")[0]


@pytest.mark.parametrize(("extended_to", "is_overdue"), [("2099-04-13", False), ("2020-04-13", True)])
def test_after_a_late_extension_the_desk_shows_the_new_day_until_that_passes(
    extended_to: str, is_overdue: bool
) -> None:
    due = {
        "state": "overdue",
        "on": "2020-03-09",
        "statutory_on": extended_to,
        "days_left": None,
        "is_tentative": False,
    }
    case = CASE | {"status": "accepted", "due": due | {"is_extended": True, "extended_to": extended_to}}
    _, gateway = signed_in({"cases.get_case_file": DESK | {"case": case}}, roles=["officer"])
    title = gateway.get("/cases/OH-1?lang=en").text.partition("oh-desk__title")[2].partition("oh-desk__facts")[0]
    assert ("overdue" in title.lower(), "13 April 2099" in title) == (is_overdue, not is_overdue)
