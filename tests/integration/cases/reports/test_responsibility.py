"""What was done counts for whoever did it, what is open for whoever must do it, and all exact counts add up."""

import json
import uuid
from dataclasses import replace
from datetime import timedelta

import pytest
from sqlalchemy import text

from chassis.domain import city_replica
from chassis.messaging import outbox, successor_routing
from chassis.migrate import migrate
from onehall.contracts.actors import SYSTEM, Actor
from onehall.contracts.errors import InvalidInput, NotPermitted
from onehall.contracts.events import CaseOverdue
from onehall.contracts.successors import Successors
from services.cases.casework.progress.rateable_encounters import get_encounters
from services.cases.catalogue import handovers
from services.cases.city.cross_region.city_directory import Places
from services.cases.core import store as case_store
from services.cases.core.locking_and_history import add_history_entry
from services.cases.reports.document_figures import aggregation as documents
from services.cases.reports.document_figures import queries as public_documents
from services.cases.reports.document_figures import store as document_store
from services.cases.reports.findings import aggregation as findings
from services.cases.reports.leaders.queries import get_report
from services.cases.reports.statistics import queries
from tests.support.cases.staff_actions import act_as_staff
from tests.support.cases.statistics import NOW, CountedDepartment
from tests.support.cases.transactions import transaction
from tests.support.servers.old_schemas import allow_encrypted_forms, migrate_again, stored_before

OPERATOR = Actor(subject="olga", client="web", roles=("operator",))
HOUR = timedelta(hours=1)
# no other test has cases in this city
CITY, DISTRICT, OTHER_DISTRICT = "650100", "650102", "650103"
EAST, WEST = "650102001", "650102002"


def leader(region):
    return Actor(subject="lea", client="web", roles=("leader",), leader_region=region)


class City(CountedDepartment):
    """A department whose work is handed over to `heir`."""

    def __init__(self, session):
        super().__init__(session)
        self.heir = f"heir-{uuid.uuid4().hex[:8]}"
        self.successors = Successors()

    def run(self, statement, **values):
        return self.session.execute(text(statement), values)

    def tx(self, actor, at=NOW):
        places = Places(successors=self.successors)
        return transaction(self.session, replace(actor, successors=self.successors), now=at, places=places)

    def hand_over(self, region="", item="", *, is_recorded=True):
        """Without `is_recorded`, later entries name the stored department, and `forget_responsible` removes it."""
        self.successors = Successors([(self.name, region, item, self.heir)])
        handovers.save(self.session, handovers.Handovers(self.successors))
        self.run("UPDATE handover_periods SET since = :at WHERE department = :d", at=NOW - HOUR, d=self.name)
        if is_recorded:
            successor_routing.route_to_successors(self.session, self.successors)

    def forget_responsible(self):
        """Leave the history as release 0.6 writes it."""
        self.run("ALTER TABLE case_history DISABLE TRIGGER case_history_is_append_only")
        self.run("UPDATE case_history SET responsible = NULL WHERE responsible = :d", d=self.name)

    def act(self, number, action, at=NOW, note=None):
        case = case_store.load_case(self.session, number)
        officer = replace(self.officer, department=case.handed_over(self.successors).department)
        act_as_staff(self.tx(officer, at), number, action, note=note, versions=[case.sequence])

    def approve(self, number, at=NOW):
        self.act(number, "accept", at)
        self.act(number, "approve", at)

    def pass_limits(self, number):
        for limit in ("promised", "statutory"):
            case = case_store.load_case(self.session, number)
            add_history_entry(self.tx(SYSTEM), case, CaseOverdue, SYSTEM, due_on="2026-03-13", limit=limit)

    def add_entry(self, number, event, **details):
        self.run(
            "WITH next AS (UPDATE cases SET sequence = sequence + 1 WHERE number = :n RETURNING number, sequence)"
            " INSERT INTO case_history (number, sequence, at, event, channel, actor, actor_subject, details)"
            " SELECT number, sequence, :at, :event, 'web', 'system', 'system', CAST(:details AS jsonb) FROM next",
            n=number,
            at=NOW,
            event=event,
            details=json.dumps(details),
        )

    def statistics(self, department, **filters):
        return queries.get_statistics(self.tx(OPERATOR), department, **filters)

    def report(self, region=CITY):
        return get_report(self.tx(leader(region)), "2026-03")


@pytest.fixture
def city(cases_database):
    with cases_database.transaction() as session:
        successor_routing.route_to_successors(session, Successors())
        yield City(session)
        successor_routing.route_to_successors(session, Successors())
        session.rollback()


def hand_over_with_open_cases(city, *handover, is_recorded=True):
    """The department approves one case, and hands over two. Its heir approves one of them."""
    early, inherited, _ = (city.file(NOW - 3 * HOUR, DISTRICT) for _ in range(3))
    city.approve(early, NOW - 2 * HOUR)
    city.publish(NOW - 2 * HOUR)
    city.hand_over(*handover, is_recorded=is_recorded)
    city.approve(inherited)
    if not is_recorded:
        city.forget_responsible()
    city.publish()
    city.count()
    city.count_open()
    return inherited


def summarize(statistics):
    return statistics["total"]["filed"], statistics["total"]["decided"], statistics["now"]["open"]


@pytest.mark.parametrize("is_recorded", [True, False], ids=["recorded", "written by 0.6"])
@pytest.mark.parametrize("handover", [(), (DISTRICT,), ("", "elderly-card")], ids=["merger", "office", "service"])
def test_each_department_has_what_it_did_and_what_it_must_do(city, handover, is_recorded):
    inherited = hand_over_with_open_cases(city, *handover, is_recorded=is_recorded)
    assert summarize(city.statistics(city.name)) == (3, 1, 0)
    assert summarize(city.statistics(city.heir)) == (0, 1, 1)
    rows = {row["department"]: (row["current"]["decided"], row["open"]) for row in city.report()["departments"]}
    assert rows == {city.name: (1, 0), city.heir: (1, 1)}
    encounters = get_encounters(city.tx(city.citizen), inherited)["encounters"]
    assert [entry["responsible"] for entry in encounters] == [city.name, city.heir]

    city.act(inherited, "reopen", note="after a review")
    city.publish()
    city.count()
    assert [city.statistics(code)["total"]["decided"] for code in (city.name, city.heir)] == [1, 0]


def test_an_event_keeps_its_department_and_key_and_names_who_was_responsible(city):
    number = city.file(region=EAST)
    city.hand_over()
    city.act(number, "accept")
    filed, accepted = city.run("SELECT routing_key, body FROM outbox WHERE subject = :n ORDER BY sequence", n=number)
    data = json.loads(accepted.body)["data"]
    assert json.loads(filed.body)["data"]["responsible"] == city.name
    assert (data["department"], data["responsible"], data["township"]) == (city.name, city.heir, EAST)
    assert accepted.routing_key.startswith(f"case.accepted.{city.name}.")
    filing, acceptance = case_store.load_history(transaction(city.session), number)
    assert (filing.details, acceptance.details.keys()) == (None, {"seen"})


@pytest.mark.parametrize(("item", "is_permitted"), [("", True), ("elderly-card", False)], ids=["merger", "service"])
def test_only_the_successor_of_a_whole_department_opens_its_figures(city, item, is_permitted):
    hand_over_with_open_cases(city, "", item)
    tx = city.tx(replace(city.officer, department=city.heir))
    if is_permitted:
        assert queries.get_statistics(tx, city.name)["total"]["filed"] == 3
    else:
        with pytest.raises(NotPermitted):
            queries.get_statistics(tx, city.name)


def upgrade(city, has_restarted=False):
    """Return how far findings and documents count as counted after the migration."""
    city.run(f"ALTER TABLE counting_position ADD has_restarted_reports boolean DEFAULT {has_restarted}")
    migrate_again(city.session, "cases", "restart_reports")
    return tuple(city.run("SELECT older, d.position FROM findings_counted, document_figures_counted AS d").one())


def test_documents_and_findings_of_release_0_6_are_counted_again(city):
    start = city.position
    inherited = hand_over_with_open_cases(city, is_recorded=False)
    city.run("UPDATE findings_counted SET position = :end, older = ''", end=city.position)
    city.run("DELETE FROM document_figures_counted")
    city.run("INSERT INTO document_figures_counted VALUES (true, :end)", end=city.position)
    assert upgrade(city, has_restarted=True) == ("", city.position)
    assert upgrade(city) == ("99", 0)
    city.run("UPDATE document_figures_counted SET position = :start", start=start)
    documents.count_batch(city.tx(SYSTEM))
    counted = city.run("SELECT DISTINCT department FROM document_outcomes WHERE number = :n", n=inherited)
    assert list(counted.scalars()) == [city.heir]
    needed = [row["current"]["documents_needed"] for row in city.report()["departments"]]
    assert needed[0] == needed[1] > 0
    period = {"since": "2026-03", "until": "2026-03", "region": CITY}
    assert public_documents.get_figures(city.tx(SYSTEM), period, 1, {})["total"]["needed"] == sum(needed)


def test_the_report_says_that_documents_are_being_counted_again(city):
    city.file()
    city.publish()
    city.count()
    city.run("DELETE FROM handover_periods")
    for position, is_counting in ((city.position - 1, False), (0, True)):
        document_store.save_position(city.session, position)
        assert city.report()["is_counting"] is is_counting


def test_the_report_says_that_findings_may_still_name_a_predecessor(city):
    city.run("DELETE FROM handover_periods; DELETE FROM finished_releases")
    hand_over_with_open_cases(city, is_recorded=False)
    city.run("UPDATE findings_counted SET position = :end, older = ''", end=city.position)

    def is_counting():
        document_store.save_position(city.session, city.position)
        return city.report()["is_counting"]

    city.run("INSERT INTO finished_releases VALUES ('2.0.0', :at)", at=NOW)
    assert not is_counting()
    upgrade(city)
    assert is_counting()
    city.run("UPDATE findings_counted SET older = ''")
    assert not is_counting()

    city.run("UPDATE findings_counted SET older = '99'")
    city.run("UPDATE finished_releases SET finished_at = :at", at=NOW - 2 * HOUR)
    assert not is_counting(), "release 0.6 has not seen this handover"


def test_a_finding_counts_for_whoever_was_slow(city):
    city.item = "residence-permit"
    city.run("UPDATE findings_counted SET position = :start, older = ''", start=city.position)
    filed_at = NOW - timedelta(days=12)
    numbers = [city.file(filed_at, DISTRICT) for _ in range(21)]
    for number in numbers:
        city.act(number, "accept", filed_at)
    for number in numbers[10:]:
        city.act(number, "refuse", note="no")
    city.hand_over()
    for number in numbers[:10]:
        city.act(number, "refuse", note="no")
    city.publish()
    findings.count_batch(city.tx(SYSTEM))
    counted = city.run("SELECT kind, department FROM findings WHERE number = :n", n=numbers[0])
    assert dict(map(tuple, counted)) == {"filed": city.name, "slow": city.heir}
    found = [(row["department"], row["region"], row["count"], row["days"]) for row in city.report()["findings"]]
    assert found == [(city.name, DISTRICT, 11, 12), (city.heir, DISTRICT, 10, 12)]
    assert city.report(OTHER_DISTRICT)["findings"] == []


def test_a_request_for_evidence_counts_for_whoever_answered_or_must_answer(city):
    asked_at = NOW - 5 * HOUR
    for answered_at in (NOW - 4 * HOUR, NOW, None):
        city.run(
            "INSERT INTO evidence (id, number, document, paper, source_kind, source, applicant, item, status, sequence,"
            " asks, asked_at, due_at, answered_at, was_late) VALUES (gen_random_uuid(), :number, 'card', 'card',"
            " 'department', :source, 'alice', 'elderly-card', :status, 1, 1, :at, :at, :answered, false)",
            number=city.file(region=EAST),
            source=city.name,
            status="used" if answered_at else "asked",
            at=asked_at,
            answered=answered_at,
        )
    city.hand_over(DISTRICT)
    evidence = [city.statistics(code)["evidence"] for code in (city.name, city.heir)]
    assert [(row["in_time"], row["waiting"]) for row in evidence] == [(1, 0), (1, 1)]


def test_a_case_that_passes_both_limits_is_one_late_case(city):
    for _ in range(2):
        city.pass_limits(city.file(region=DISTRICT))
    city.publish()
    city.count()
    total = city.statistics(city.name)["total"]
    assert (total["overdue"], total["late_cases"]) == (4, 2)
    assert city.report()["total"]["current"]["late"] == 2


def test_a_case_that_was_wrongly_called_overdue_is_not_late(city):
    """Releases up to 0.3 did so while the applicant was awaited, and began the limit too early."""
    number = city.file()

    def count_late():
        city.publish()
        city.count()
        return city.statistics(city.name)["total"]["late_cases"]

    city.add_entry(number, "case.provisionally-accepted")
    city.pass_limits(number)
    assert count_late() == 0
    city.add_entry(number, "case.supplied")
    city.pass_limits(number)
    city.add_entry(number, "case.limit-moved", due_on="2026-03-20")
    assert count_late() == 0
    city.pass_limits(number)
    assert count_late() == 1


def test_the_report_on_all_regions_has_districts_even_if_only_one_has_cases(city):
    city.run("DELETE FROM event_counts; DELETE FROM decision_counts; DELETE FROM document_figures")
    city.run("DELETE FROM open_figures")
    city.file(region=EAST)
    city.publish()
    city.count()
    assert [row["region"] for row in get_report(city.tx(OPERATOR), "2026-03")["regions"]] == [DISTRICT]


def test_townships_add_up_to_their_district_and_districts_to_the_city(city):
    city.file(NOW - timedelta(days=30), EAST)
    city.publish(NOW - timedelta(days=30))
    for region in (CITY, DISTRICT, EAST, f"{EAST}000", f"{EAST}204", WEST, OTHER_DISTRICT):
        city.file(region=region)
    city.citizen = replace(city.citizen, client="kiosk", channel="kiosk")
    city.approve(city.file(region=WEST))
    city.publish()
    city.count()
    city.count_open()

    expected = {
        CITY: [(CITY, True, 1), (DISTRICT, False, 6), (OTHER_DISTRICT, False, 1)],
        DISTRICT: [(DISTRICT, True, 1), (EAST, False, 3), (WEST, False, 2)],
        EAST: [(EAST, True, 3)],
    }
    for region, rows in expected.items():
        statistics = city.statistics(None, region=region, since="2026-03")
        assert [(row["region"], row["is_own"], row["filed"]) for row in statistics["subregions"]] == rows
        assert [row["filed"] for row in statistics["departments"]] == [statistics["total"]["filed"]]
        report = get_report(city.tx(leader(CITY)), "2026-03", region)
        assert [(row["region"], row["is_own"], row["current"]["filed"]) for row in report["regions"]] == rows
        assert report["total"]["current"]["filed"] == statistics["total"]["filed"] == sum(row[2] for row in rows)
        assert report["total"]["open"] == statistics["now"]["open"] == sum(row["open"] for row in report["regions"])
    report = city.report(DISTRICT)
    assert len({row["name"]["zh-Hans"] for row in report["regions"]}) == 3
    current, previous = report["total"]["current"], report["total"]["previous"]
    assert (current["filed_online"], current["online_share"], current["on_time"]) == (5, 0.8333, 1)
    assert (previous["filed"], previous["on_time_share"], previous["median_days"]) == (1, None, None)


def test_the_report_is_for_leaders_within_their_region_and_for_operators(city):
    assert get_report(city.tx(OPERATOR), "2026-02")["month"] == "2026-02"
    assert city.report(f"{DISTRICT}000")["region"] == DISTRICT
    supervisor = replace(city.officer, roles=("officer", "supervisor"))
    for actor in (supervisor, city.citizen, leader(None), replace(leader(CITY), act="agent"), SYSTEM):
        with pytest.raises(NotPermitted):
            get_report(city.tx(actor), "2026-02")
    for region in (CITY, OTHER_DISTRICT, "650000"):
        with pytest.raises(NotPermitted):
            get_report(city.tx(leader(DISTRICT)), "2026-02", region)
    for arguments in (("2026-13",), (None,), ("2026-02", "6501"), ("2026-02", 5)):
        with pytest.raises(InvalidInput):
            get_report(city.tx(leader(CITY)), *arguments)


def test_handovers_are_dated_when_they_begin_and_end(city):
    city.hand_over()
    handovers.save(city.session, handovers.Handovers(city.successors))
    handovers.save(city.session, handovers.Handovers())
    history = handovers.load_history(city.session)
    [period] = (period for period in history.periods if period.handover.department == city.name)
    found = [history.responsible(city.name, DISTRICT, "x", at) for at in (NOW - 2 * HOUR, NOW, period.until)]
    assert found == [city.name, city.heir, city.name]


@pytest.fixture
def old_database(servers, monkeypatch, tmp_path):
    yield from stored_before("0133", servers, monkeypatch, tmp_path, "cases")


@pytest.mark.slow
def test_the_upgrade_dates_handovers_and_keeps_the_months_whose_events_are_gone(old_database):
    february, april = (NOW + timedelta(days=days) for days in (-30, 30))
    with old_database.transaction() as session:
        session.execute(
            text("ALTER TABLE case_history ADD responsible text; CREATE TABLE counting_position (position int)")
        )
        allow_encrypted_forms(session)
        city = City(session)
        city.run("ALTER TABLE cases ADD for_whom bytea, ADD begun_from text, ADD is_by_representative boolean")
        city.run("ALTER TABLE cases ADD held_until date")
        city.run("CREATE TABLE proof_seals (id uuid, sha256 text)")
        city.run("CREATE TABLE result_entries (number text, content bytea)")
        city.run("CREATE TABLE case_notices (id uuid, number text, sequence integer, content bytea, code_hash bytea)")
        city.run("CREATE TABLE erasures (number text, status text)")
        city.run("ALTER TABLE results ADD shape text NOT NULL DEFAULT '', ADD region text")
        city.run("ALTER TABLE evidence ADD objection bytea")
        reopened, inherited = (city.file(february) for _ in range(2))
        city.act(reopened, "accept_and_refuse", february, "no")
        case = case_store.load_case(session, inherited)
        add_history_entry(city.tx(SYSTEM, february), case, CaseOverdue, SYSTEM, due_on="2026-02-13", limit="promised")
        city.publish(february)
        city.run("DELETE FROM outbox")
        city.run("UPDATE history SET dropped = :position", position=city.position)
        city.file()
        city.publish()
        city.act(inherited, "accept_and_refuse", april, "no")
        city.publish(april)
        city.run("UPDATE figures_counted SET position = :position", position=city.position)
        for month, event, count in (
            ("02", "submitted", 2),
            ("02", "refused", 1),
            ("03", "submitted", 1),
            ("04", "refused", 1),
        ):
            city.run(
                "INSERT INTO event_figures VALUES (:d, :month, '511602', 'elderly-card', 'app', :event, :count)",
                d=city.name,
                month=f"2026-{month}-01",
                event=f"case.{event}",
                count=count,
            )
        handover = [city.name, "", "", city.heir]
        city.run("INSERT INTO successors VALUES (:d, '', '', :heir)", d=city.name, heir=city.heir)
        for edition, at, content in ((1001, NOW, {}), (1002, april - HOUR, {"handovers": [handover]})):
            padded = json.dumps(content | {"site": "x" * city_replica.PART_CHARACTERS})
            for event in city_replica.events_of(padded, edition):
                outbox.add(session, event, sequence=event.part, actor=SYSTEM)
            city.run("UPDATE outbox SET created_at = :at WHERE subject = :subject", at=at, subject=f"city-{edition}")
        city.run("ALTER TABLE case_history DROP responsible; DROP TABLE counting_position")
        city.run("ALTER TABLE cases DROP for_whom, DROP begun_from; DROP TABLE result_entries, case_notices, erasures")
        city.run("DROP TABLE proof_seals; ALTER TABLE cases DROP is_by_representative, DROP held_until")
        city.run("ALTER TABLE results DROP region; ALTER TABLE evidence DROP objection")
    migrate("cases")
    with old_database.transaction() as session:
        city.session = session
        city.count()

        def months(department):
            rows = city.statistics(department, since="2026-02", until="2026-04")["months"]
            return [(row["filed"], row["approved"] + row["refused"], row["late_cases"]) for row in rows]

        assert months(city.name) == [(2, 1, 1), (1, 0, 0), (0, 0, 0)]
        assert months(city.heir) == [(0, 0, 0), (0, 0, 0), (0, 1, 0)]
        city.act(reopened, "reopen", april, "after a review")
        city.publish(april)
        city.count()
        assert months(city.name)[0] == (2, 0, 1)
        assert city.statistics(city.name)["total"]["decided"] == 0, "its days were never counted"


@pytest.mark.slow
def test_the_upgrade_carries_over_only_cases_that_were_late_and_charges_whoever_had_them(old_database):
    april = NOW + timedelta(days=30)
    with old_database.transaction() as session:
        session.execute(
            text("ALTER TABLE case_history ADD responsible text; CREATE TABLE counting_position (position int)")
        )
        allow_encrypted_forms(session)
        city = City(session)
        city.run("ALTER TABLE cases ADD is_by_representative boolean")
        city.run("ALTER TABLE cases ADD held_until date")
        awaited, moved, transferred = (city.file(region=DISTRICT) for _ in range(3))
        city.add_entry(awaited, "case.provisionally-accepted")
        for number in (awaited, moved, transferred):
            city.pass_limits(number)
        city.add_entry(moved, "case.limit-moved", due_on="2026-03-20")
        city.add_entry(transferred, "case.transferred", giver=city.name, giver_region=DISTRICT)
        city.add_entry(transferred, "case.transferred", giver="between", giver_region=OTHER_DISTRICT)
        transfer = "UPDATE cases SET department = :heir, region = :region WHERE number = :number"
        city.run(transfer, heir=city.heir, region=OTHER_DISTRICT, number=transferred)
        city.publish()
        city.run("UPDATE history SET dropped = 1")
        city.run("UPDATE figures_counted SET position = :position", position=city.position)
        city.run("ALTER TABLE case_history DROP responsible; DROP TABLE counting_position")
        city.run("ALTER TABLE cases DROP is_by_representative, DROP held_until")
    migrate("cases")
    with old_database.transaction() as session:
        city.session = session
        city.pass_limits(moved)
        city.publish(april)
        city.count()
        for department, region, late in ((city.name, DISTRICT, [1, 1]), (city.heir, None, [0, 0])):
            months = city.statistics(department, region=region, since="2026-03", until="2026-04")["months"]
            assert [month["late_cases"] for month in months] == late
