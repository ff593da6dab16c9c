"""An API client that sends `all-warnings` hears of what an officer would see on the page: that the form names somebody
else, and that the certificate has no photo. Nobody else is asked anything new."""

from dataclasses import replace

import pytest
from starlette.datastructures import FormData

from gateway.pages.cases.approval_warnings import read_confirmed
from onehall.contracts.errors import InvalidInput
from services.cases.casework.one_step_decision import decide_at_once
from services.cases.core.grounds.domain import Grounds
from tests.support.cases.driver import OFFICER, Driver
from tests.support.checks.sql_counter import counting
from tests.support.factories.id_numbers import new_id_number

NAME = "欧阳德明"
ALL = "all-warnings"
OWN_APP = replace(OFFICER, client="office-app")
# a token of the pages' client can call the API, too
CALLERS = pytest.mark.parametrize("officer", [OFFICER, OWN_APP], ids=["web", "other-client"])


class Office(Driver):
    note = None
    versions = "*"

    def apply(self, *, has_photo=True, for_whom=None, **answers):
        """File for a verified account, in its own name unless the answers say otherwise."""
        own = {"full_name": NAME, "id_number": new_id_number()}
        account = {
            "name": NAME,
            "is_name_confirmed": True,
            "documents": [["id_number", own["id_number"]]],
            "verification": {"method": "counter", "at": "2026-01-05T02:00:00+00:00"},
        }
        form = self.example(**own | answers)
        number = self.call(
            "submit_application", self.item, form, None, options={"for_whom": for_whom}, account=account
        )["number"]
        if has_photo:
            self.upload({"number": number}, "photo", name="me.jpg", media_type="image/jpeg")
        return number

    def approve(self, number, officer=OWN_APP, **details):
        """Return the warnings that have stopped the approval."""
        try:
            assert self.act(number, "accept_and_approve", officer, details=details)["decision"] == "approved"
        except InvalidInput as error:
            if any(fault["rule"] != "confirm" for fault in error.faults):
                raise
            return [fault["value"] for fault in error.faults]
        return []


@pytest.fixture
def office(cases_database):
    return Office(cases_database)


def stranger():
    return {"full_name": "司马秀兰", "id_number": new_id_number()}


@CALLERS
def test_a_strangers_card_without_a_photo_takes_two_confirmations(office, officer):
    number = office.apply(has_photo=False, **stranger())
    assert office.approve(number, officer, confirmed=[ALL]) == ["other-person", "photo-missing"]
    assert office.approve(number, officer, confirmed=[ALL, "other-person"]) == ["photo-missing"]
    assert office.approve(number, officer, confirmed=[ALL, "other-person", "photo-missing"]) == []
    assert office.read_case(number)["result"]["grounds"]["warnings"] == ["other-person", "photo-missing"]


def test_a_card_in_the_accounts_name_has_no_warning_once_its_photo_has_come(office):
    number = office.apply(has_photo=False)
    assert office.approve(number, confirmed=[ALL]) == ["photo-missing"]
    office.call("begin_attachment", {"number": number}, "photo", "half.jpg", 1000)
    assert office.approve(number, confirmed=[ALL]) == ["photo-missing"], "an unfinished upload cannot be printed"
    assert office.approve(Office(office.database).apply(), confirmed=[ALL]) == []


def test_a_photo_that_is_still_being_checked_cannot_be_confirmed_as_missing(office):
    number = office.apply(has_photo=False)
    file = office.call("begin_attachment", {"number": number}, "photo", "me.jpg", 1000)["id"]
    office.call("receive_part", file, 0, f"{0:012}-{0:016}", 1000, True, None)
    with pytest.raises(InvalidInput, match="photoUnchecked"):
        office.approve(number, confirmed=[ALL, "photo-missing"])


def test_the_id_number_decides_because_people_change_their_names(office):
    assert office.approve(office.apply(id_number=new_id_number()), confirmed=[ALL]) == ["other-person"]
    assert office.approve(office.apply(full_name="欧阳明"), confirmed=[ALL]) == []


def test_a_form_that_is_said_to_be_for_a_relative_names_somebody_else(office):
    office.item = "elderly-card"
    number = office.apply(for_whom={"relation": "adult"}, **stranger())
    assert office.approve(number, confirmed=[ALL]) == ["other-person"]


def test_a_result_that_shows_no_photo_needs_none(office):
    office.item = "birth-registration"
    assert "photo-missing" not in office.approve(office.file(), confirmed=[ALL])


def test_a_confirmation_does_not_lift_the_demand_for_a_whole_result(office):
    details = {"granted": {}, "confirmed": [ALL, "photo-missing"]}
    with pytest.raises(InvalidInput, match="printed"):
        office.act(office.apply(has_photo=False), "accept_and_approve", OWN_APP, details=details)


@CALLERS
@pytest.mark.parametrize("details", [{}, {"confirmed": []}], ids=["no-warnings", "released-warnings"])
def test_pages_and_other_clients_are_asked_nothing_new(office, officer, details):
    assert office.approve(office.apply(has_photo=False, **stranger()), officer, **details) == []


def test_a_page_cannot_be_made_to_ask_for_them(office):
    details = read_confirmed(FormData([("_confirmed", ALL)]))
    assert office.approve(office.apply(has_photo=False, **stranger()), OFFICER, **details) == []


def test_an_automatic_approval_sends_the_same_word_and_is_asked_nothing_new(office):
    number = office.apply(has_photo=False, **stranger())
    with office.transaction(OWN_APP, automatic_grounds=Grounds()) as tx:
        case = decide_at_once(tx, number, "accept_and_approve", details={"confirmed": [ALL]}, versions="*")
    assert case["decision"] == "approved"


@CALLERS
def test_only_whoever_asks_for_all_warnings_pays_a_statement_for_them(cases_database, officer):
    def list_statements(*confirmed):
        office = Office(cases_database)
        number = office.apply()
        with counting(cases_database) as statements:
            assert office.approve(number, officer, confirmed=list(confirmed)) == []
        return statements

    # the first approval also fills caches
    list_statements()
    assert len(list_statements(ALL)) == len(list_statements()) + 1
