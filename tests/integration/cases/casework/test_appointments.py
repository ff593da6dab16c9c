"""A case is suspended for a site visit or a hearing. The applicant is notified, and the clock waits for an officer:
over a real PostgreSQL."""

from datetime import timedelta

import pytest

from chassis.domain.confirmed_warnings import list_unconfirmed
from onehall.contracts.errors import ActionNotAllowed, CaseChanged, InvalidInput, NotFound, NotPermitted
from tests.support.cases.appointments import VISIT, Visited
from tests.support.cases.driver import CLERK, NOW

LATER = VISIT | {"on": "2026-03-12"}


@pytest.fixture
def office(cases_database):
    return Visited(cases_database)


def test_an_appointment_stops_the_clock_and_everybody_concerned_reads_when_and_where(office):
    before = office.case()["case"]["due"]
    office.arrange(note="Please have the plan ready.")
    file = office.case()
    assert (file["case"]["status"], file["case"]["appointment_on"]) == ("suspended", VISIT["on"])
    assert before["on"]
    assert file["case"]["due"]["on"] is None
    entry = file["history"][-1]
    assert (entry["details"]["appointment"], entry["note"]) == (VISIT, "Please have the plan ready.")
    assert office.appointment() == VISIT


def test_the_event_has_the_day_and_nothing_that_somebody_has_written(office):
    office.arrange()
    data = office.event_data()[-1]
    assert (data.reason, data.appointment, data.called_off) == ("inspection", "2026-03-10", "-")
    assert "Renmin" not in str(data.to_data())


def test_a_moved_appointment_emits_a_new_event_and_the_clock_stays_stopped(office):
    office.arrange()
    left = office.case()["case"]["due"]["days_left"]
    office.arrange(LATER)
    file = office.case()
    assert (file["case"]["appointment_on"], file["case"]["due"]["days_left"]) == (LATER["on"], left)
    data = office.event_data()[-1]
    assert (data.appointment, data.called_off) == ("2026-03-12", "2026-03-10")
    assert office.planned().date().isoformat() == "2026-03-11"


def test_after_it_is_called_off_the_clock_waits_for_an_officer(office):
    office.arrange()
    office.call_off(note="Ms Li is ill.")
    file = office.case()
    assert (file["case"]["status"], file["case"]["appointment_on"]) == ("suspended", None)
    assert office.appointment() == {"on": VISIT["on"]}
    assert (office.event_data()[-1].appointment, office.event_data()[-1].called_off) == ("-", VISIT["on"])
    office.arrange(LATER)
    office.act("resume", at=NOW + timedelta(days=10))
    assert office.case()["case"]["due"]["on"]


def test_resuming_before_the_day_cancels_the_appointment(office):
    office.arrange()
    office.act("resume", at=NOW + timedelta(days=1))
    assert office.event_data()[-1].called_off == VISIT["on"]
    assert office.case()["case"]["appointment_on"] is None


def test_resuming_on_the_day_cancels_nothing(office):
    office.arrange()
    office.act("resume", at=NOW + timedelta(days=8))
    assert office.event_data()[-1].called_off == "-"


def test_the_applicant_is_reminded_the_day_before_and_only_of_what_is_still_true(office):
    office.arrange()
    assert office.planned().date().isoformat() == "2026-03-09"
    assert office.remind(days=7) == [VISIT["on"]]
    office.arrange(LATER)
    assert office.remind(days=7) == [VISIT["on"]]
    office.call_off()
    assert office.remind(days=9) == [VISIT["on"]]


def test_somebody_at_the_office_learns_that_a_withdrawn_case_needs_no_visit(office):
    office.act("claim")
    office.arrange()
    office.act("withdraw", office.citizen)
    [notice] = office.event_data("work.appointment-off%")
    assert notice.account == office.approver.subject
    assert office.case()["case"]["appointment_on"] is None


def test_arranging_and_cancelling_are_idempotent(office):
    version = office.case()["case"]["sequence"]
    office.arrange(versions=[version])
    office.arrange(versions=[version])
    first = office.case()["case"]["sequence"]
    assert first == version + 1
    office.call_off(versions=[first])
    office.call_off(versions=[first])
    assert office.case()["case"]["sequence"] == first + 1


def test_moving_an_appointment_with_a_stale_version_is_a_conflict(office):
    office.arrange()
    read = office.case()["case"]["sequence"]
    office.arrange(LATER, versions=[read])
    with pytest.raises(CaseChanged):
        office.arrange(VISIT | {"on": "2026-03-11"}, versions=[read])


@pytest.mark.parametrize(
    ("reason", "appointment", "pointer"),
    [
        ("inspection", None, "/appointment"),
        ("inspection", {"place": "x"}, "/appointment/on"),
        ("inspection", {"on": "2026-03-10"}, "/appointment/place"),
        ("inspection", VISIT | {"on": "2026-02-30"}, "/appointment/on"),
        ("inspection", VISIT | {"on": "2026-03-01"}, "/appointment/on"),
        ("inspection", VISIT | {"on": "2028-03-01"}, "/appointment/on"),
        ("inspection", VISIT | {"time": "25:00"}, "/appointment/time"),
        ("inspection", VISIT | {"room": "3"}, "/appointment"),
        ("other-case", VISIT, "/reason"),
        (None, VISIT, "/reason"),
    ],
)
@pytest.mark.parametrize("is_suspended", [False, True])
def test_a_wrong_appointment_names_the_field_and_changes_nothing(office, reason, appointment, pointer, is_suspended):
    if is_suspended:
        office.act("suspend", note="A notice.", details={"reason": "notice"})
    before = office.case()["case"]
    with pytest.raises(InvalidInput) as refused:
        office.arrange(appointment, reason)
    assert refused.value.faults[0]["pointer"] == pointer
    assert office.case()["case"] == before


def test_nobody_makes_an_appointment_who_does_not_work_on_the_case(office):
    office.arrange()
    stranger = office.appoint(department="market-regulation")
    for actor, error in ((office.citizen, NotPermitted), (CLERK, NotPermitted), (stranger, NotPermitted)):
        with pytest.raises((error, NotFound)):
            office.arrange(LATER, actor=actor)
    office.act("claim")
    with pytest.raises(NotPermitted):
        office.arrange(LATER, actor=office.colleague)
    office.call_off()
    office.act("resume")
    with pytest.raises(ActionNotAllowed):
        office.call_off()


def test_a_new_note_is_a_change_and_stays_when_the_appointment_is_moved(office):
    def last():
        entry = office.case()["history"][-1]
        return entry["sequence"], entry["note"]

    office.arrange(note="Bring the plan.")
    first, _ = last()
    office.arrange(note="Bring both plans.")
    office.arrange(note="Bring both plans.")
    assert last() == (first + 1, "Bring both plans.")
    office.arrange(LATER)
    assert last() == (first + 2, "Bring both plans.")
    office.arrange(LATER, note="")
    assert last() == (first + 3, None)
    office.arrange(LATER, note="Bring the plan.")
    office.call_off(note="Bring the plan.")
    assert last() == (first + 5, None)


def test_an_hour_that_has_passed_is_refused(office):
    # it is ten o'clock in China
    today = VISIT | {"on": "2026-03-02"}
    with pytest.raises(InvalidInput) as refused:
        office.act("suspend", details={"reason": "hearing", "appointment": today | {"time": "09:59"}})
    assert refused.value.faults[0]["pointer"] == "/appointment/time"
    office.arrange(today | {"time": "10:00"})
    with pytest.raises(InvalidInput):
        office.arrange(today | {"time": "03:00"})


def test_a_day_off_and_an_overlapping_appointment_get_a_warning_first(office):
    def warnings(appointment, note=None):
        try:
            office.arrange(appointment, note=note)
        except InvalidInput as error:
            return list_unconfirmed(error)
        return []

    assert warnings(VISIT) == []
    office.number = office.file()
    office.act("accept", CLERK)
    sunday = VISIT | {"on": "2026-03-08"}
    assert warnings(sunday) == ["day-off"]
    for time in ("12:31", "14:30", "14:45", "16:29"):
        assert warnings(VISIT | {"time": time}) == ["same-time"]
    assert warnings({"on": VISIT["on"], "place": "Hall 2"}) == ["same-day"]
    assert office.case()["case"]["status"] == "accepted"
    assert warnings(VISIT | {"time": "12:30"}) == []
    assert warnings(sunday) == ["day-off"]
    office.arrange(sunday, confirmed=["day-off"])
    assert warnings(sunday, "Bring the plan.") == []
