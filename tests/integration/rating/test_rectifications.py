"""The rectification of a bad rating, over a real PostgreSQL: each step, who may take it, its time limits, and who is
notified."""

import base64
from dataclasses import replace
from datetime import UTC, date, datetime

import pytest
from sqlalchemy import text

from chassis.domain.calendars import published
from chassis.domain.department_filter import Competence
from chassis.domain.places import Places
from onehall.contracts.actors import SYSTEM, Actor
from onehall.contracts.errors import ActionNotAllowed, InvalidInput, NotFound, NotPermitted, TextChanged
from onehall.contracts.successors import Successors
from services.rating.feedback_tickets import store as tickets
from services.rating.feedback_tickets.queries import count_work
from services.rating.rectifications import commands, queries, review_reassignment
from tests.support.rating.rectifications import DAY, Office, staff

ANONYMOUS = {"number": None, "rater": None, "is_anonymous": True, "hall": "civic-centre"}


@pytest.fixture
def office(rating_database):
    return Office(rating_database)


def test_a_bad_rating_is_verified_answered_and_put_right_and_the_citizen_ends_it(office):
    opened = office.rate(office.opinion())
    due = [office.see(office.officer, opened)["due_on"]]
    for step in ("verify", "answer", "settle"):
        ticket = office.go(opened, step)
        due.append(ticket.due_on.isoformat())
    assert due == ["2026-03-03", "2026-03-09", "2026-03-23", "2026-03-16"]
    assert (ticket.status, ticket.handler) == ("asked", office.officer.subject)
    ended = office.go(opened, "satisfied")
    assert (ended.status, ended.outcome, ended.due_on) == ("closed", "satisfied", None)
    events = office.events("rectification", opened)
    assert [event.type.split(".")[1] for event in events] == ["opened", "verified", "answered", "settled", "closed"]
    assert [event.sequence for event in events] == [1, 2, 3, 4, 5]
    assert [event.actor for event in events] == ["citizen", "officer", "officer", "officer", "citizen"]


def test_a_department_is_notified_whenever_it_becomes_its_turn(office):
    opened = office.rate(office.opinion())
    (notice,) = office.notices(office.rated)
    assert (notice.task, notice.rectification, notice.item) == ("to-verify", opened, "elderly-card")
    office.go(opened, "verify", "appeal", "refuse", "answer", "settle", "dissatisfied", "return")
    office.go(office.rate(office.opinion(4, comment="这里的人态度差")), "confirm")
    tasks = [notice.task for notice in office.notices(office.rated)]
    assert tasks == ["to-verify", "to-continue", "to-continue", "to-confirm"]
    assert [notice.task for notice in office.notices(office.reviewing)] == ["to-review", "to-review"]


def test_the_events_that_lead_to_a_review_name_the_reviewer(office):
    opened = office.rate(office.opinion())
    office.go(opened, "verify", "appeal", "refuse", "answer", "settle", "dissatisfied")
    events = office.events("reviewer", office.reviewing)
    assert [event.type for event in events] == ["rectification.appealed", "rectification.disputed"]


def test_notices_do_not_show_when_an_anonymous_author_has_acted(office):
    rating = office.opinion(**ANONYMOUS)
    opened = office.rate(rating)
    office.rate(office.opinion(**ANONYMOUS))
    office.send_due_notices()
    (notice,) = office.notices(office.rated)
    assert (notice.task, notice.rectification, notice.item) == ("to-verify", "-", "-")

    office.go(opened, "verify", "answer", "settle")
    office.within(Actor("", "kiosk", "kiosk"), lambda tx: commands.answer_again(tx, rating.id, "dissatisfied"))
    office.send_due_notices()
    assert office.notices(office.reviewing) == []
    office.now += DAY
    office.send_due_notices()
    (notice,) = office.notices(office.reviewing)
    assert (notice.task, notice.rectification) == ("to-review", "-")


def test_all_work_of_a_supervisor_includes_what_they_have_to_review(office):
    disputed = office.rate(office.opinion())
    office.go(disputed, "verify", "answer", "settle", "dissatisfied")
    for actor, expected in ((office.reviewer, [disputed]), (staff(office.reviewing), [])):
        listed = office.within(actor, lambda tx: queries.list_rectifications(tx, "all", None, None))
        assert [row["id"] for row in listed["items"]] == expected
        assert office.within(actor, count_work)["rectification"] == len(expected)


def test_a_review_does_not_read_as_taken_by_the_reviewers_colleague(office):
    office.go(office.rate(office.opinion()), "verify", "appeal")
    for actor, is_assigned in ((office.supervisor, True), (office.reviewer, False)):
        (row,) = office.within(actor, lambda tx: queries.list_rectifications(tx, "all", None, None))["items"]
        assert row["is_assigned"] is is_assigned


def test_a_good_rating_opens_nothing(office):
    assert [office.rate(office.opinion(score)) for score in (3, 4, 5)] == [None, None, None]


def test_a_complaint_in_a_better_rating_is_work_once_an_officer_confirms_it(office):
    rating = office.opinion(4, comment="这里的人态度差")
    marked = office.rate(rating)
    assert office.see(office.officer, marked)["actions"] == ["confirm", "dismiss"]
    assert office.events("rectification", marked) == []
    with pytest.raises(NotFound):
        office.see(office.citizen, marked)
    assert office.go(marked, "confirm").status == "open"
    assert [event.sequence for event in office.events("rectification", marked)] == [1]


def test_dismissed_complaint_publishes_no_event(office):
    marked = office.rate(office.opinion(5, comment="Nobody was RUDE, thank you"))
    assert office.go(marked, "dismiss").outcome == "dismissed"
    assert office.events("rectification", marked) == []


def test_complaint_keywords_match_whole_words_only(office):
    assert office.rate(office.opinion(5, comment="Not the crudest office")) is None


def test_a_rating_that_is_raised_before_it_was_verified_ends_it(office):
    before = office.opinion(1)
    opened = office.rate(before)
    raised = office.opinion(4, id=before.id, number=before.number, comment="It was a mistake.")
    assert office.rate(raised, before) == opened
    seen = office.see(office.citizen, opened)
    assert (seen["outcome"], seen["history"][-1]["action"]) == ("raised", "raise")
    lowered = office.rate(before, raised)
    assert lowered != opened
    assert office.see(office.officer, lowered)["status"] == "open"


def test_a_rating_that_is_raised_later_still_gets_its_answer(office):
    before = office.opinion(1)
    opened = office.rate(before)
    office.go(opened, "verify")
    office.rate(office.opinion(5, id=before.id, number=before.number), before)
    seen = office.see(office.officer, opened)
    assert (seen["status"], seen["score"], seen["history"][-1]["action"]) == ("verified", 5, "change")
    assert seen["due_on"] == "2026-03-09"


def test_an_appeal_is_decided_by_another_department_once(office):
    opened = office.rate(office.opinion())
    office.go(opened, "verify", "appeal")
    for actor in (office.officer, office.supervisor):
        with pytest.raises(NotPermitted):
            office.act(actor, opened, "review", decision="uphold")
    office.go(opened, "refuse")
    with pytest.raises(ActionNotAllowed) as refused:
        office.go(opened, "appeal")
    assert refused.value.args == ("appeal", "to_answer", ["answer"])
    assert office.go(opened, "answer").status == "answered"


def test_an_upheld_appeal_ends_it_with_a_reason_for_the_citizen(office):
    opened = office.rate(office.opinion())
    office.go(opened, "verify", "appeal")
    with pytest.raises(InvalidInput):
        office.act(office.reviewer, opened, "review", note=" ", decision="uphold")
    office.act(office.reviewer, opened, "review", "Nobody of this name was served.", "uphold")
    seen = office.see(office.citizen, opened)
    assert (seen["outcome"], seen["history"][-1]["text"]) == ("appeal_upheld", "Nobody of this name was served.")
    assert "appeal" not in {entry["action"] for entry in seen["history"]}


def test_whoever_is_dissatisfied_is_heard_by_another_department(office):
    opened = office.rate(office.opinion())
    office.go(opened, "verify", "answer", "settle", "dissatisfied")
    page = office.within(office.reviewer, lambda tx: queries.list_rectifications(tx, "to-review", None, None))
    assert [(each["id"], each["status"], each["score"]) for each in page["items"]] == [(opened, "disputed", 1)]
    office.go(opened, "return", "settle", "dissatisfied")
    assert office.go(opened, "close").outcome == "closed"


def test_without_a_reviewing_department_the_rated_one_puts_it_right_again(office):
    office.settings = {"reviewing_department": office.rated}
    opened = office.rate(office.opinion())
    office.go(opened, "verify")
    assert office.see(office.officer, opened)["actions"] == ["answer"]
    with pytest.raises(InvalidInput):
        office.go(opened, "appeal")
    assert office.go(opened, "answer", "settle", "dissatisfied").status == "answered"


def test_the_second_department_reviews_the_first_one(office):
    office.settings = {"reviewing_department": office.rated, "second_reviewing_department": office.reviewing}
    opened = office.rate(office.opinion())
    assert office.go(opened, "verify", "appeal").reviewer == office.reviewing


@pytest.mark.slow
def test_it_ends_after_ten_working_days_of_silence(office):
    opened = office.rate(office.opinion())
    office.go(opened, "verify", "answer", "settle")
    office.pass_days(opened, 14)
    assert office.see(office.officer, opened)["status"] == "asked"
    office.pass_days(opened, 1)
    assert office.see(office.officer, opened)["outcome"] == "silence"
    assert office.events("rectification", opened)[-1].type == "rectification.closed"


def test_overdue_rectification_escalates_to_supervisors_then_operators(office):
    opened = office.rate(office.opinion())
    office.pass_days(opened, 8)
    events = [event.data for event in office.events("rectification", opened)[1:]]
    assert [(each.type, each.level, each.role, each.handler) for each in events] == [
        ("rectification.escalated", 1, "supervisor", office.rated),
        ("rectification.escalated", 2, "operator", office.rated),
    ]
    assert office.see(office.officer, opened)["due_state"] == "escalated"


def test_overdue_review_escalates_to_the_reviewing_department(office):
    opened = office.rate(office.opinion())
    office.go(opened, "verify", "appeal")
    office.pass_days(opened, 9)
    assert office.events("rectification", opened)[-1].data.handler == office.reviewing


def test_strangers_find_nothing_and_the_citizen_cannot_do_the_departments_work(office):
    opened = office.rate(office.opinion())
    for stranger in (staff(office.reviewing), office.reviewer, Actor("somebody", "web"), staff(office.rated, "clerk")):
        with pytest.raises(NotFound):
            office.act(stranger, opened, "verify")
        with pytest.raises(NotFound):
            office.see(stranger, opened)
    with pytest.raises(NotPermitted):
        office.act(office.citizen, opened, "verify")


@pytest.mark.parametrize("note", [None, "", " \n\u200b", "a" * 1_000_000, "a\0", "\ud800", 5])
def test_a_bad_text_saves_nothing(office, note):
    opened = office.rate(office.opinion())
    before = office.go(opened, "verify")
    with pytest.raises(InvalidInput) as raised:
        office.act(office.officer, opened, "answer", note)
    assert raised.value.faults[0]["pointer"] == "/note"
    seen = office.see(office.officer, opened)
    assert (seen["status"], len(seen["history"])) == ("verified", before.sequence)
    office.pass_days(opened, 9)
    assert office.see(office.officer, opened)["due_state"] == "escalated"


@pytest.mark.parametrize(("action", "decision"), [("nothing", None), (None, None), (["verify"], None), ("review", None),
                                                  ("review", "verify"), ("uphold", None), ({}, None)])  # fmt: skip
def test_an_action_that_does_not_exist_is_refused(office, action, decision):
    opened = office.rate(office.opinion())
    with pytest.raises(InvalidInput):
        office.act(office.officer, opened, action, decision=decision)


def test_an_anonymous_rating_is_in_no_history_and_shows_item_hall_and_month(office):
    rating = office.opinion(**ANONYMOUS)
    opened = office.rate(rating)
    seen = office.see(office.officer, opened)
    assert (seen["item"], seen["hall"], seen["month"]) == ("elderly-card", "civic-centre", "2026-03")
    assert (seen["case"], seen["created_at"], seen["changed_at"], seen["history"][0]["at"]) == (None,) * 4
    with office.database.transaction() as session:
        times = session.execute(text("SELECT at FROM matter_entries WHERE matter = :id"), {"id": opened}).scalars()
        assert set(times) == {datetime(2026, 3, 1, tzinfo=UTC)}
    assert (seen["due_on"], seen["due_state"]) == (None, "running")
    office.go(opened, "verify", "answer", "settle")
    assert office.events("rectification", opened) == []


def test_deadlines_of_an_anonymous_rating_run_without_revealing_its_day(office):
    named, rating = office.rate(office.opinion()), office.opinion(**ANONYMOUS)
    opened = office.rate(rating)
    states = []
    for _ in range(8):
        states.append(office.see(office.officer, opened)["due_state"])
        assert states[-1] == office.see(office.officer, named)["due_state"]
        office.pass_days(opened, 1, beside=named)
    assert list(dict.fromkeys(states)) == ["running", "due_soon", "overdue", "escalated"]
    (first, second) = office.events("handler", office.rated)[:2]
    assert {first.data.due_on, second.data.due_on} == {"-", "2026-03-03"}

    seen = office.see(office.officer, opened)
    assert (seen["due_on"], {entry["at"] for entry in seen["history"]}) == (None, {None})
    listed = office.within(office.officer, lambda tx: queries.list_rectifications(tx, None, None, 1))
    assert [each["id"] for each in listed["items"]] == [opened]
    assert "2026" not in str(base64.urlsafe_b64decode(listed["next"] + "==")).replace(opened, "")
    # an action of the department begins a time limit with a date, but an action of the rater does not
    assert office.go(opened, "verify").last_day is not None
    office.go(opened, "answer", "settle")
    # the rater cannot be asked now, so no time limit runs
    assert office.see(office.officer, opened)["due_on"] is None
    office.within(Actor("", "kiosk", "kiosk"), lambda tx: commands.answer_again(tx, rating.id, "dissatisfied"))
    assert office.see(office.reviewer, opened)["due_on"] is None


def test_who_rated_anonymously_answers_by_the_rating(office):
    rating = office.opinion(**ANONYMOUS)
    opened = office.rate(rating)
    office.go(opened, "verify", "answer", "settle")
    at_the_kiosk = Actor("", "kiosk", "kiosk")
    seen = office.within(at_the_kiosk, lambda tx: queries.get_for_rater(tx, rating.id))
    assert (seen["actions"], seen["history"][-1]["text"]) == (["satisfied", "dissatisfied"], "A text.")
    ended = office.within(at_the_kiosk, lambda tx: commands.answer_again(tx, rating.id, "satisfied"))
    assert (ended.status, ended.asker) == ("closed", None)
    assert office.within(at_the_kiosk, lambda tx: queries.get_for_rater(tx, rating.id))["outcome"] == "satisfied"
    assert office.within(at_the_kiosk, lambda tx: commands.answer_again(tx, rating.id, "satisfied")) == ended
    with pytest.raises(ActionNotAllowed):
        office.within(at_the_kiosk, lambda tx: commands.answer_again(tx, rating.id, "dissatisfied"))


def test_staff_who_rate_are_citizens_in_it(office):
    rating = office.opinion(rater=office.officer.subject)
    opened = office.rate(rating)
    with pytest.raises(NotPermitted):
        office.act(office.officer, opened, "verify")
    office.act(office.supervisor, opened, "verify")
    office.act(office.supervisor, opened, "answer")
    office.act(office.supervisor, opened, "settle")
    office.act(office.officer, opened, "satisfied")
    assert office.see(office.supervisor, opened)["history"][-1]["department"] is None
    with office.database.transaction() as session:
        actors = session.execute(text("SELECT actor FROM matter_entries WHERE matter = :id"), {"id": opened}).scalars()
        assert office.officer.subject not in set(actors)


def test_each_fact_is_counted_once_and_the_citizens_last_word_holds(office):
    opened = office.rate(office.opinion())
    office.go(opened, "verify", "answer", "settle", "dissatisfied")
    once = {"opened": 1, "answered": 1, "settled": 1, "in_time": 1}
    assert office.step_counts() == once | {"dissatisfied": 1}
    office.go(opened, "return")
    assert office.step_counts() == {"opened": 1, "answered": 1, "dissatisfied": 1}
    # the time limit was that of the first attempt
    office.go(opened, "settle", "satisfied")
    assert office.step_counts() == {"opened": 1, "answered": 1, "settled": 1, "satisfied": 1}


def test_an_upheld_appeal_counts_as_unfounded_and_a_raised_rating_not_at_all(office):
    appealed = office.rate(office.opinion())
    office.go(appealed, "verify", "appeal", "uphold")
    before = office.opinion()
    office.rate(before)
    office.rate(office.opinion(5, id=before.id, number=before.number), before)
    office.rate(office.opinion(5, comment="complaint"))
    assert office.step_counts() == {"opened": 1, "unfounded": 1}


def test_deadlines_skip_holidays(office):
    # 25 to 27 September 2026 and 1 to 7 October are days off, but Saturday, 10 October, is a working day
    office.now, office.calendars = datetime(2026, 9, 24, 1, 30, tzinfo=UTC), published(None)
    opened = office.rate(office.opinion())
    due = [office.see(office.officer, opened)["due_on"]]
    due += [office.go(opened, step).due_on.isoformat() for step in ("verify", "answer", "settle")]
    assert due == ["2026-09-28", "2026-10-09", "2026-10-22", "2026-10-15"]
    # the citizen can answer until the end of the last day, even if there were many days off in between
    office.pass_days(opened, 21)
    assert office.see(office.officer, opened)["status"] == "asked"
    office.pass_days(opened, 1)
    assert office.see(office.officer, opened)["outcome"] == "silence"


def test_answer_to_a_stale_revision_is_refused(office):
    rectification = office.rate(office.opinion())
    office.act(office.officer, rectification, "verify", None)
    read = office.within(office.officer, lambda tx: queries.get_rectification(tx, rectification))["history"][-1]
    office.act(office.officer, rectification, "appeal", "Nobody was served on that day.")
    office.act(office.reviewer, rectification, "review", "Somebody was, at the second counter.", "refuse")

    def answer(revision):
        act = (rectification, "answer", "We are sorry.", None, revision)
        return office.within(office.officer, lambda tx: commands.act(tx, *act))

    with pytest.raises(TextChanged):
        answer(read["sequence"])
    assert answer(read["sequence"] + 2).status == "answered"


def test_a_successor_gets_the_bad_ratings_of_the_service_that_has_moved(office, rating_database):
    moved = office.rate(office.opinion(item="meals"))
    stayed = office.rate(office.opinion(item="visits"))
    successors = Successors([(office.rated, "", "meals", "successor")])
    old = replace(office.officer, successors=successors)
    for officer, own, other in ((old, stayed, moved), (replace(old, department="successor"), moved, stayed)):
        assert "verify" in office.see(officer, own)["actions"]
        with pytest.raises(NotFound):
            office.see(officer, other)
        with rating_database.transaction() as session:
            listed = tickets.list_open(
                session, tickets.Work("rectification", Competence.of(officer)), (date.min, ""), 9
            )
        assert [ticket.id for ticket in listed] == [own]


def hand_over(office, *handover):
    places = Places(successors=Successors([handover]))
    office.within(SYSTEM, lambda tx: review_reassignment.reassign_reviews(replace(tx, places=places)))


def test_the_second_reviewer_decides_once_the_first_has_taken_over_the_rated_service(office):
    office.settings["second_reviewing_department"] = "second"
    moved = office.rate(office.opinion(item="meals"))
    stayed = office.rate(office.opinion(item="visits"))
    due_on = office.go(moved, "verify", "appeal").due_on
    office.go(stayed, "verify", "appeal")
    hand_over(office, office.rated, "", "meals", office.reviewing)
    seen = office.see(staff("second", "officer", "supervisor"), moved)
    assert (seen["actions"], seen["due_on"]) == (["review"], due_on.isoformat())
    assert office.see(office.reviewer, stayed)["actions"] == ["review"]


def test_a_review_that_nobody_else_can_do_goes_back_to_the_department(office):
    appealed = office.rate(office.opinion())
    disputed = office.rate(office.opinion())
    office.go(appealed, "verify", "appeal")
    office.go(disputed, "verify", "answer", "settle", "dissatisfied")
    for _ in range(2):
        hand_over(office, office.reviewing, "", "", office.rated)
    for ticket, action in ((appealed, "answer"), (disputed, "settle")):
        assert office.see(office.officer, ticket)["actions"] == [action]
        assert sum("returned" in event.type for event in office.events("rectification", ticket)) == 1
