"""The statistics of a department's cases: each event is counted once, and open cases are counted in their present
state."""

import uuid
from dataclasses import replace
from datetime import UTC, datetime, timedelta

import pytest
from sqlalchemy import text

from chassis.domain.working_days import LOCAL
from onehall.contracts.actors import Actor
from onehall.contracts.errors import InvalidInput, NotPermitted
from services.cases.casework import case_actions
from services.cases.core import store as case_store
from services.cases.reports.statistics import store
from services.cases.rules.workflow.states import OPEN
from tests.support.cases.statistics import NOW, CountedDepartment
from tests.support.cases.transactions import transaction

CLERK = Actor(subject="carol", client="hall", channel="hall", roles=("clerk",))
OPERATOR = Actor(subject="olga", client="web", roles=("operator",))


@pytest.fixture
def office(cases_database):
    with cases_database.transaction() as session:
        yield CountedDepartment(session)
        session.rollback()


def test_what_happened_is_counted_by_month_item_and_channel(office):
    for _ in range(3):
        office.file()
    decided = office.file(NOW - timedelta(days=4))
    office.act(decided, "accept")
    office.act(decided, "approve")
    office.publish()
    office.count()
    office.count_open()
    stats = office.figures()
    assert stats["total"]["filed"] == 4
    assert stats["total"]["approved"] == stats["total"]["decided"] == 1
    assert (stats["total"]["median_days"], stats["total"]["within_promised"]) == (4, 1)
    assert len(stats["months"]) == 12
    assert stats["months"][-1]["filed"] == 4
    assert {month: times["median_days"] for month, times in stats["recent_times"].items()} == {stats["until"]: 4}
    assert [(each["channel"], each["filed"]) for each in stats["channels"]] == [("app", 4)]
    assert [(each["item"], each["filed"]) for each in stats["items"]] == [("elderly-card", 4)]
    assert stats["now"]["open"] == stats["now"]["status"]["submitted"] == 3


def test_every_service_of_a_large_department_has_its_row(office):
    office.file()
    office.publish()
    office.count()
    copies = text(
        "INSERT INTO event_counts (department, month, region, item, channel, event, count)"
        " SELECT department, month, region, item || copy, channel, event, count"
        " FROM event_counts, generate_series(1, 200) AS copy WHERE department = :department"
    )
    office.session.execute(copies, {"department": office.name})
    figures = office.figures()
    assert len(figures["items"]) == figures["total"]["filed"] == 201


def test_open_cases_are_counted_again_after_a_while_as_they_stand_then(office):
    decided = office.file()
    office.count_open()
    assert office.figures()["now"]["status"]["submitted"] == 1
    office.act(decided, "accept")
    office.count_open(NOW + store.OPEN_COUNT_TTL / 2)
    assert office.figures()["now"]["status"]["submitted"] == 1
    office.count_open(NOW + store.OPEN_COUNT_TTL)
    assert office.figures()["now"]["status"] == dict.fromkeys(OPEN, 0) | {"accepted": 1}
    office.session.execute(text("UPDATE cases SET handler = 'others' WHERE department = :d"), {"d": office.name})
    store.count_open(office.session, NOW + 2 * store.OPEN_COUNT_TTL)
    assert office.figures()["now"]["open"] == 0
    assert office.figures(OPERATOR, department="others")["now"]["open"] == 1


def test_nothing_is_counted_twice_or_before_it_is_published(office):
    office.file()
    office.count()
    assert office.figures()["total"]["filed"] == 0
    office.publish()
    for _ in range(3):
        office.count()
    assert office.figures()["total"]["filed"] == 1


def test_small_batches_count_the_same(office, monkeypatch):
    monkeypatch.setattr(store, "BATCH_SIZE", 2)
    for _ in range(5):
        office.act(office.file(), "accept")
    office.publish()
    office.count()
    assert office.figures()["total"]["filed"] == 5


def test_reopenings_are_subtracted_in_the_batch_of_their_event(office, monkeypatch):
    monkeypatch.setattr(store, "BATCH_SIZE", 2)
    for _ in range(2):
        number = office.file()
        office.act(number, "not_accept", note="no")
        reopen(office, number)
    office.publish()
    assert office.figures()["is_counting"]
    counted = []
    while store.count_batch(office.session):
        counted.append(office.figures()["total"]["not_accepted"])
    assert counted == [1, 0, 0]
    assert not office.figures()["is_counting"]


def test_a_missed_deadline_counts_against_the_decision_and_reopening_starts_over(office):
    number = office.file(NOW - timedelta(days=30))
    office.act(number, "accept", NOW - timedelta(days=29))
    case = case_store.load_case(office.session, number)
    for sequence, limit in ((case.sequence + 1, "promised"), (case.sequence + 2, "statutory")):
        office.session.execute(
            text(
                "INSERT INTO case_history (number, sequence, at, event, channel, actor, actor_subject, details)"
                " VALUES (:n, :s, :at, 'case.overdue', 'web', 'system', 'system',"
                " jsonb_build_object('limit', CAST(:l AS text)))"
            ),
            {"n": number, "s": sequence, "at": NOW, "l": limit},
        )
    office.session.execute(text("UPDATE cases SET sequence = sequence + 2 WHERE number = :n"), {"n": number})
    office.act(number, "refuse", note="no")
    office.publish()
    office.count()
    first = office.figures()["total"]
    assert (first["within_promised"], first["within_statutory"], first["median_days"]) == (0, 0, 30)
    reopening = case_store.load_case(office.session, number)
    case_actions.act_on_case(
        transaction(office.session, office.handler(number), now=NOW),
        number,
        "reopen",
        note="after a review",
        versions=[reopening.sequence],
    )
    office.act(number, "approve", NOW)
    office.publish()
    office.count()
    second = office.figures()["total"]
    assert (second["decided"], second["within_promised"], second["median_days"]) == (1, 1, 0)
    assert (second["refused"], second["approved"], second["reopened"]) == (0, 1, 1)


def reopen(office, number, at=NOW):
    reader = transaction(office.session, office.handler(number), now=at)
    version = case_store.load_case(office.session, number).sequence
    case_actions.act_on_case(reader, number, "reopen", note="after a review", versions=[version])


@pytest.mark.parametrize(
    ("acts", "end"),
    [(["accept", "refuse"], "refused"), (["not_accept"], "not_accepted")],
    ids=["decided", "at the start"],
)
def test_a_reopening_takes_the_end_of_the_case_out_of_its_month(office, acts, end):
    number, other = (office.file() for _ in range(2))
    for case in (number, other):
        for action in acts:
            office.act(case, action, note="no")
    office.publish()
    office.count()
    # a month begins at midnight in China
    next_month = NOW.astimezone(LOCAL).replace(day=1) + timedelta(days=32)

    def counted():
        months = office.figures(until=f"{next_month:%Y-%m}")["months"][-2:]
        return [(month[end], month["reopened"]) for month in months]

    assert counted() == [(2, 0), (0, 0)]
    reopen(office, number)
    office.count()
    assert counted() == [(2, 0), (0, 0)], "the reopening is not published yet"
    office.publish(next_month)
    for _ in range(2):
        office.count()
    assert counted() == [(1, 0), (0, 1)]


def test_a_punctual_decision_is_not_late_because_the_acceptance_was(office):
    number = office.file()
    late = (
        "INSERT INTO case_history (number, sequence, at, event, channel, actor, actor_subject, details)"
        " SELECT number, sequence + 1, :at, 'case.overdue', 'web', 'system', 'system', '{\"limit\": \"promised\"}'"
        " FROM cases WHERE number = :n"
    )
    office.session.execute(text(late), {"n": number, "at": NOW})
    office.session.execute(text("UPDATE cases SET sequence = sequence + 1 WHERE number = :n"), {"n": number})
    office.act(number, "accept")
    office.act(number, "approve")
    office.publish()
    office.count()
    assert office.figures()["total"]["within_promised"] == 1


@pytest.mark.parametrize(
    ("entries", "within_promised"),
    [
        ([("case.provisionally-accepted", None), ("case.overdue", None), ("case.supplied", None)], 1),
        ([("case.overdue", None), ("case.limit-moved", "2026-03-09")], 1),
        ([("case.overdue", None), ("case.limit-moved", None)], 0),
        ([("case.provisionally-accepted", None), ("case.supplied", None), ("case.overdue", None)], 0),
        ([("case.overdue", None), ("case.supplied", None), ("case.limit-moved", "2026-03-09")], 0),
    ],
    ids=[
        "a photo was awaited",
        "the limit moved later",
        "only the applicant's day moved",
        "really late",
        "a later limit moved",
    ],
)
def test_a_deadline_wrongly_reported_as_missed_counts_as_met(office, entries, within_promised):
    number = office.file()
    office.act(number, "accept")
    sequence = case_store.load_case(office.session, number).sequence
    for event, due_on in entries:
        sequence += 1
        values = {"n": number, "s": sequence, "at": NOW, "event": event, "due_on": due_on}
        office.session.execute(
            text(
                "INSERT INTO case_history (number, sequence, at, event, channel, actor, actor_subject, details) VALUES"
                " (:n, :s, :at, :event, 'web', 'system', 'system',"
                " jsonb_strip_nulls(jsonb_build_object('due_on', CAST(:due_on AS text))))"
            ),
            values,
        )
    office.session.execute(text("UPDATE cases SET sequence = :s WHERE number = :n"), {"s": sequence, "n": number})
    office.act(number, "approve")
    office.publish()
    office.count()
    assert office.figures()["total"]["within_promised"] == within_promised


@pytest.mark.parametrize(
    "asked",
    [
        {"since": "2026"},
        {"since": "2026-13"},
        {"until": "x"},
        {"since": "2026-02", "until": "2026-01"},
        {"since": "1900-01"},
        {"until": "0000-01"},
        {"department": 5},
    ],
)
def test_an_invalid_period_or_department_is_refused(office, asked):
    with pytest.raises(InvalidInput):
        office.figures(**asked)


def test_statistics_are_the_departments_own_and_operators_see_all(office):
    office.file()
    office.publish()
    office.count()
    api_client = Actor(subject="p", client="p", department=office.name, scopes=("cases",))
    assert office.figures(api_client)["total"]["filed"] == 1
    assert office.figures(OPERATOR, department=office.name)["total"]["filed"] == 1
    assert office.figures(OPERATOR)["total"]["filed"] >= 1
    assert office.figures(OPERATOR)["department"] is None
    others = [CLERK, office.citizen, replace(office.officer, act="b"), replace(api_client, scopes=())]
    for actor in others:
        with pytest.raises(NotPermitted):
            office.figures(actor)
    with pytest.raises(NotPermitted):
        office.figures(department="market-regulation")


def test_an_officer_of_a_regions_hall_sees_its_statistics_only(office):
    for region in ("511602", "511602", "511603", "510104"):
        office.file(region=region)
    ask(office, "household", NOW, region="511603")
    office.publish()
    office.count()
    office.count_open()

    def filed(actor, region=None):
        stats = office.figures(actor, region=region)
        evidence = stats["evidence"]["asked"]
        return (
            stats["total"]["filed"],
            stats["now"]["open"],
            evidence,
            [each["region"] for each in stats["regions"]],
        )

    assert filed(office.officer) == (5, 5, 1, ["510104", "511602", "511603"])
    assert filed(office.officer, "511600") == (4, 4, 1, ["511602", "511603"])
    city, county = replace(office.officer, region="511600"), replace(office.officer, region="511602")
    assert filed(city) == filed(office.officer, "511600")
    assert filed(city, "511602") == filed(county) == (2, 2, 0, ["511602"])
    for elsewhere in ("511600", "510104"):
        with pytest.raises(NotPermitted):
            office.figures(county, region=elsewhere)


def ask(office, document, asked_at, *, answered=None, region="511602", **columns):
    """Add a request for evidence to a source. If it was answered, `answered` says after how many hours."""
    status = "used" if answered is not None else "asked"
    number = office.file(region=region)
    values = {"id": str(uuid.uuid4()), "number": number, "paper": document, "source": office.name, "at": asked_at}
    values |= {"status": status, "late": False, "origin": None, **columns}
    values["answered"] = None if answered is None else asked_at + timedelta(hours=answered)
    office.session.execute(
        text(
            "INSERT INTO evidence (id, number, document, paper, source_kind, source, applicant, item, status, sequence,"
            " asks, asked_at, due_at, answered_at, origin, was_late) VALUES (CAST(:id AS uuid), :number, :paper,"
            " :paper, 'department', :source, 'alice', 'elderly-card', :status, 1, 1, :at, :at, :answered, :origin,"
            " :late)"
        ),
        values,
    )


def test_a_source_sees_statistics_of_its_evidence_responses(office):
    day = datetime(2026, 3, 10, 2, tzinfo=UTC)
    for hours in (1, 2, 30):
        ask(office, "household", day, answered=hours)
    ask(office, "household", day, answered=100, late=True)
    ask(office, "marriage", day, status="overdue", late=True)
    ask(office, "marriage", day)
    ask(office, "marriage", day, status="wanted")
    # not counted: nobody was asked here, and the next ones belong to other months, because a day ends at midnight in
    # China
    ask(office, "marriage", day, answered=1, origin="certificate")
    ask(office, "marriage", datetime(2026, 2, 28, 15, 59, tzinfo=UTC), answered=1)
    ask(office, "marriage", datetime(2026, 3, 31, 16, 0, tzinfo=UTC), answered=1)
    found = office.figures(since="2026-03", until="2026-03")["evidence"]
    documents = {row.pop("paper"): row for row in found.pop("papers")}
    assert found == {
        "asked": 7, "in_time": 3, "late": 2, "unanswered": 1, "waiting": 1, "median_seconds": 2 * 3600
    }  # fmt: skip
    assert (documents["household"]["late"], documents["household"]["unanswered"]) == (1, 0)
    assert (documents["marriage"]["asked"], documents["marriage"]["median_seconds"]) == (3, None)
    assert documents["marriage"]["source"] == office.name
    nothing = office.figures(item="residence-permit")["evidence"]
    assert (nothing["asked"], nothing["papers"], nothing["median_seconds"]) == (0, [], None)
    assert office.figures(OPERATOR, since="2026-03", until="2026-03")["evidence"]["asked"] >= 7
