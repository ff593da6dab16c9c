"""A step's form, files, least duration and other officer hold on every way: pages and API, over a real PostgreSQL."""

from dataclasses import replace
from datetime import UTC, datetime, timedelta

import pytest
from sqlalchemy import text

from onehall.contracts.actors import WORK_SCOPE, Actor
from onehall.contracts.errors import ANOTHER_OFFICER, ActionNotAllowed, InvalidInput, NotPermitted
from services.cases import personal_data_export
from services.cases.core.handling import assignable_officers
from services.cases.integrations.case_system_officials import commands as officials
from services.cases.lists import bulk_assignment, next_case
from services.cases.lists.my_cases import at_counter
from tests.support.cases.served_case import FAILED, ServedCase
from tests.support.factories.sample_files import PDF

pytestmark = pytest.mark.no_retry

FOUR_EYES = ["初审", {"name": "审批", "another_officer": True}]


@pytest.fixture
def office(cases_database):
    return ServedCase(cases_database)


def test_a_step_ends_only_with_its_form_and_files(office):
    office.go_to("inspect")
    assert office.refused("finish_step").keys() == {"stepRecord", "stepFiles"}
    assert [each["pointer"] for each in office.record(office.dan, {"passed": False}).json()["errors"]] == [
        "/form/defects"
    ]
    office.record(office.dan).raise_for_status()
    wrong = office.upload(office.dan, "inspect").json()["id"]
    office.api(office.eve, "DELETE", f"/documents/{wrong}").raise_for_status()
    assert office.refused("finish_step").keys() == {"stepFiles"}
    assert office.refused("finish_step", on_paper=True).keys() == {"onPaper"}
    office.upload(office.dan, "inspect")
    assert office.act("finish_step")["step"] == "notice"


def test_only_who_may_do_the_step_records_it(office):
    office.go_to("inspect")
    clerk, stranger = Actor("carol", "web", roles=("clerk",)), Actor("nobody", "web")
    for actor, status in ((clerk, 403), (office.citizen, 403), (stranger, 404)):
        assert (office.record(actor).status_code, office.upload(actor, "inspect").status_code) == (status, status)
    office.act("claim")
    assert office.record(office.eve).status_code == 403
    assert office.upload(office.citizen, "pay").status_code == 409


def test_a_finished_record_is_final_internal_and_encrypted(office):
    office.go_to("notice")
    photo = f"/documents/{office.photo}"
    late = office.record(office.dan), office.upload(office.dan, "inspect"), office.api(office.dan, "DELETE", photo)
    assert {each.status_code for each in late} == {409}
    assert [each["form"] for each in office.api(office.eve, "GET", "steps").json()["items"]] == [FAILED]
    assert office.api(office.eve, "GET", photo).content == PDF
    assert office.api(office.citizen, "GET", photo).status_code == 404
    assert office.api(office.citizen, "GET", "steps").json()["items"] == []
    assert office.photo not in str(office.call("get_case_file", office.number))
    with office.database.transaction() as session:
        stored = [session.execute(text(f"TABLE {each}")).all() for each in ("outbox", "case_history", "step_records")]
    assert "defects" not in str([bytes(v) if isinstance(v, memoryview) else v for t in stored for r in t for v in r])


def test_the_data_export_has_the_applicants_steps_and_not_those_of_staff(office):
    office.go_to("pay")
    receipt = office.upload(office.citizen, "pay").json()["id"]
    # An officer who applies to their own department is only an applicant there.
    for actor in (office.citizen, replace(office.dan, subject=office.citizen.subject)):
        [case] = office.do(personal_data_export.list_own_cases, None, None, actor=actor)["items"]
        assert [(step["step"], step["files"][0]["id"]) for step in case["steps"]] == [("pay", receipt)]
        assert receipt in [file["id"] for file in case["downloads"]["uploads"]]
        assert office.photo not in str(case)
        assert FAILED["defects"] not in str(case)


def test_a_period_runs_in_whole_days_whatever_else_happens(office):
    office.go_to("notice")
    office.now += timedelta(days=2)
    office.act("request_correction")
    office.act("correct", office.citizen)
    office.now = datetime(2026, 3, 9, 15, 59, tzinfo=UTC)
    assert office.refused("finish_step") == {"stepEndsFrom": "2026-03-10"}
    assert office.do(next_case.get_next_work, "", actor=office.dan) is None
    for reader in (office.dan, office.citizen):
        shown = office.page(reader).text
        assert ("3月10日" in shown, 'value="finish_step"' in shown) == (True, False)
    office.now += timedelta(minutes=1)
    assert office.do(next_case.get_next_work, "", actor=office.dan) == office.number
    assert office.act("finish_step")["step"] == "pay"


def test_refusing_and_reopening_shortens_no_period(office):
    office.go_to("notice").act("refuse")
    office.now += timedelta(days=7)
    assert office.act("reopen")["step_ends_from"] == "2026-03-17"


@pytest.mark.parametrize(
    "rule", [{"min_days": 1}, {"another_officer": True}, {"files": "照片"}, {"asks": {"a": "意见"}}]
)
def test_an_approval_skips_no_rule_of_the_deciding_step(cases_database, rule):
    office = ServedCase(cases_database, steps=[{"name": "审批", **rule}])
    with pytest.raises(ActionNotAllowed):
        office.act("accept_and_approve")
    office.act("accept")
    for action in ("approve", "accept_and_approve"):
        with pytest.raises((InvalidInput, NotPermitted)):
            office.act(action)
    assert 'approve"' not in office.page(office.dan).text


def test_the_officer_of_the_previous_step_cannot_get_or_decide_the_case(cases_database):
    office = ServedCase(cases_database, steps=FOUR_EYES).go_to("inspect")
    dan, eve = office.dan, office.eve
    office.act("finish_step")
    office.act("refuse", eve)
    office.act("reopen", eve)
    for action in ("claim", "approve", "refuse"):
        with pytest.raises(NotPermitted, match=ANOTHER_OFFICER):
            office.act(action, replace(dan, roles=("officer", "supervisor")))
    assert "须由另一位" in office.page(dan).text
    assert office.refused("assign", eve, to=dan.subject).keys() == {"anotherOfficer"}
    assert [office.do(next_case.get_next_work, "", actor=each) for each in (dan, eve)] == [None, office.number]
    shared = office.do(bulk_assignment.assign_cases, [dan.subject, eve.subject], actor=eve)
    assert shared["given"] == {dan.subject: 0, eve.subject: 1}
    assert office.act("approve", eve)["decision"] == "approved"


def test_nobody_approves_before_the_visit(cases_database):
    office = ServedCase(cases_database, steps=FOUR_EYES[1:], handling="visit")
    with pytest.raises((NotPermitted, ActionNotAllowed)):
        office.act("accept_and_approve")
    assert office.act("accept")["awaits_applicant"]
    with pytest.raises(NotPermitted, match=ANOTHER_OFFICER):
        office.act("approve")
    assert office.refused("approve", office.eve, confirmed=[]).keys() == {"visitRecorded"}
    assert office.refused("approve", office.eve).keys() == {"visitRecorded"}


def test_a_departments_system_follows_the_same_rules(office):
    system = Actor("system", "system", department=office.department, scopes=("cases", WORK_SCOPE))

    def act_as_official(action, staff_number="7", name="王", **details):
        official = {"id": staff_number, "name": name}
        return office.do(
            officials.act_for_official, office.number, action, official, actor=system, details=details, versions="*"
        )

    office.go_to("inspect").do(assignable_officers.remember, actor=system)
    assert office.upload(system, "inspect").status_code == 403
    office.act("assign", to="system")
    with pytest.raises(InvalidInput, match="stepRecord"):
        act_as_official("finish_step")
    office.record(system, official={"id": "7", "name": "王"}).raise_for_status()
    office.upload(system, "inspect", official_id="7", official_name="王").raise_for_status()
    act_as_official("finish_step")
    office.now += timedelta(days=8)
    act_as_official("finish_step")
    act_as_official("finish_step", "8", on_paper=True)
    with pytest.raises(NotPermitted, match=ANOTHER_OFFICER):
        act_as_official("approve", name="王某")
    assert act_as_official("approve", "8")["decision"] == "approved"


def test_staff_fill_in_the_form_on_a_page_and_overwrite_nobody_unawares(office):
    office.go_to("inspect")
    assert "/steps/inspect" in office.page(office.dan).text
    typed = {"passed": "false", "_revision": "0"}
    longer = office.page(office.dan, "/steps/inspect", data=typed, files={"_files": ("yard.pdf", PDF)})
    assert (longer.status_code, "yard.pdf" in longer.text) == (200, True)
    office.record(office.eve)
    conflict = office.page(office.dan, "/steps/inspect", data=typed | {"defects": "太吵"})
    assert (conflict.status_code, FAILED["defects"] in conflict.text, "太吵" in conflict.text) == (422, True, True)
    for _ in range(2):
        saved = office.page(office.dan, "/steps/inspect", data=typed | {"defects": "太吵", "_revision": "1"})
        assert saved.status_code == 303
    office.act("finish_step")
    page = office.page(office.eve).text
    assert 'value="steps" form="acts" checked' in page
    assert "太吵" in page.partition('id="sheet-steps"')[2].partition("oh-pane__head")[0]
    late = office.page(office.eve, "/steps/inspect", data=typed | {"defects": "太脏"})
    assert (late.status_code, "太脏" in late.text) == (409, True)


def test_the_applicant_uploads_the_receipt_and_a_better_one_when_asked(office):
    office.go_to("pay")
    assert "/steps/pay" in office.page(office.citizen).text
    read = {"_version": office.read_case()["case"]["sequence"]}
    assert office.page(office.citizen, "/steps/pay", data=read).status_code == 422
    assert office.page(office.citizen, "/steps/pay", files={"_files": ("paid.pdf", b"no PDF")}).status_code == 422
    assert office.page(office.citizen, "/steps/pay", data=read, files={"_files": ("paid.pdf", PDF)}).status_code == 303
    assert office.upload(office.citizen, "pay").status_code == 409
    office.act("request_correction", office.eve)
    assert "/steps/pay" in office.page(office.citizen, "/correct").text
    office.page(office.citizen, "/steps/pay", files={"_files": ("better.pdf", PDF)})
    office.act("correct", office.citizen)
    shown = office.page(office.eve).text
    assert ("paid.pdf" in shown, "better.pdf" in shown) == (True, True)


def test_only_staff_take_the_receipt_on_paper(office):
    office.go_to("pay")
    visit = replace(office.citizen, act="carol", channel="hall")
    assert office.refused("finish_step", office.citizen, on_paper=True).keys() == {"onPaper"}
    assert office.refused("finish_step", visit).keys() == {"stepFiles"}
    assert office.do(at_counter.get_counter, actor=visit)[0]["step_with_files"] == "pay"
    office.act("finish_step", visit, on_paper=True)
    assert "已核对纸质凭证" in office.page(office.eve).text
