"""An officer returns a case to an earlier step: pages and API, over a real PostgreSQL."""

from datetime import timedelta

import pytest
from sqlalchemy import text

from onehall.contracts.actors import Actor
from onehall.contracts.errors import ANOTHER_OFFICER, ActionNotAllowed, CorrectionAlreadyRequested, NotPermitted
from onehall.contracts.filters import EventFilter, matches
from tests.support.cases.served_case import FAILED, ServedCase

pytestmark = pytest.mark.no_retry


@pytest.fixture
def office(cases_database):
    return ServedCase(cases_database)


def read(office):
    return office.call("get_case_file", office.number, actor=office.eve)


def test_a_return_repeats_the_step_with_the_same_deadline_and_no_new_round(office):
    office.go_to("notice").act("request_correction", missing=[{"field": "telephone"}])
    before = office.act("correct", office.citizen)
    office.now += timedelta(days=2)
    after = office.act("return_to_step", office.eve, to="inspect")
    assert (after["step"], after["due"]) == ("inspect", before["due"])
    assert [record["form"] for record in read(office)["steps"]["records"]] == [FAILED, None]
    assert office.refused("finish_step").keys() == {"stepRecord", "stepFiles"}
    with pytest.raises(CorrectionAlreadyRequested):
        office.act("request_correction", missing=[{"field": "full_name"}])
    assert read(office)["history"][-1]["details"] == {"step": "notice", "next_step": "inspect"}


def list_published(office, after, event_filter):
    """Return the sequence and type of the case's events after this version that pass the filter."""
    query = text("SELECT sequence, routing_key FROM outbox WHERE subject = :number AND sequence > :after ORDER BY 1")
    with office.database.transaction() as session:
        rows = session.execute(query, {"number": office.number, "after": after}).all()
    passing = [row for row in rows if matches(event_filter.patterns, row.routing_key)]
    return [(row.sequence, row.routing_key.rsplit(".", 4)[0]) for row in passing]


def test_only_a_subscription_that_names_the_return_gets_it(office):
    version = read(office.go_to("notice"))["case"]["sequence"]
    office.act("return_to_step", to="inspect")
    office.act("claim")
    assert list_published(office, version, EventFilter()) == [(version + 2, "case.assigned")]
    assert list_published(office, version, EventFilter(types=("step.returned",))) == [(version + 1, "step.returned")]


def test_every_subscriber_learns_that_a_return_takes_the_case_to_another_department(cases_database):
    office = ServedCase(
        cases_database, steps=["初审", {"name": "会审", "code": "joint", "department": "education"}, "审批"]
    )
    other = Actor("olga", "web", roles=("officer",), department="education")
    office.act("accept")
    first_step = read(office)["case"]["step"]
    office.act("finish_step")
    version = office.act("finish_step", other)["sequence"]
    office.act("return_to_step", to="joint")
    office.act("return_to_step", other, to=first_step)
    published = list_published(office, version, EventFilter())
    assert published == [(version + 2, "case.delegated"), (version + 4, "case.handed-back")]
    assert 'id="returned"' in office.page(office.dan).text
    assert "正在重做" in office.page(office.citizen).text


def test_the_page_demands_a_reason_and_shows_it_to_colleagues_and_the_applicant(office):
    assert 'value="return_to_step"' in office.go_to("notice").page(office.eve).text
    form = {"action": "return_to_step", "return_to_step.choice": "inspect"}
    form["_version"] = str(read(office)["case"]["sequence"])
    assert office.page(office.eve, "/actions", data=form).status_code == 422
    for _ in range(2):
        sent = office.page(office.eve, "/actions", data=form | {"note": "地址变了"}, follow_redirects=False)
        assert sent.status_code == 303
    for reader, words in ((office.dan, 'id="returned"'), (office.citizen, "正在重做")):
        shown = office.page(reader).text
        assert words in shown
        assert "地址变了" in shown
        assert "完成环节：公示" not in shown
        assert "已完成：公示" not in shown


def test_only_officers_return_a_case_and_only_backwards(office):
    office.go_to("notice")
    for step in ("accept", "notice", "pay", "nowhere"):
        assert office.refused("return_to_step", to=step) == {"enum": ["inspect"]}
    for actor in (office.citizen, Actor("carol", "web", roles=("clerk",))):
        with pytest.raises(NotPermitted):
            office.act("return_to_step", actor, to="inspect")
    office.act("return_to_step", to="inspect")
    with pytest.raises(ActionNotAllowed):
        office.act("return_to_step", to="inspect")


def test_the_applicant_does_not_pay_again(office):
    paid = office.go_to("pay").act("finish_step", on_paper=True)
    for _ in range(2):
        office.act("return_to_step", office.eve, to="notice")
        assert office.refused("finish_step").keys() == {"stepEndsFrom"}
        office.now += timedelta(days=8)
        again = office.act("finish_step")
        assert (again["step"], again["due"]["statutory_on"]) == (paid["step"], paid["due"]["statutory_on"])
    with pytest.raises(NotPermitted, match=ANOTHER_OFFICER):
        office.act("approve")


@pytest.mark.parametrize("returner", ["dan", "eve"])
def test_a_return_lets_nobody_check_their_own_work(cases_database, returner):
    steps = ["初审", {"name": "复核", "code": "check", "another_officer": True}, "审批"]
    office = ServedCase(cases_database, steps=steps)
    office.act("accept", office.eve)
    office.act("finish_step")
    office.act("finish_step", office.eve)
    office.act("return_to_step", getattr(office, returner), to="check")
    with pytest.raises(NotPermitted, match=ANOTHER_OFFICER):
        office.act("finish_step")
    office.act("finish_step", office.eve)
