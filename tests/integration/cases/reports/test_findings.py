"""What went wrong with cases: each number counts the cases that its list shows, whatever happened to them since."""

import json
import random
import uuid
from collections import defaultdict
from dataclasses import replace
from datetime import UTC, date, datetime, timedelta
from urllib.parse import parse_qsl, urlsplit

import pytest
from sqlalchemy import text

from chassis.migrate import migrate
from gateway.i18n import CATALOGUES
from gateway.usecases.monthly_findings import list_findings
from onehall.contracts.actors import Actor
from onehall.contracts.errors import InvalidInput, NotPermitted
from onehall.contracts.successors import HandoverHistory
from services.cases.casework import case_actions
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.core import case_creation
from services.cases.core import store as case_store
from services.cases.documents.attachments import store as files
from services.cases.documents.attachments.domain import Attachment
from services.cases.documents.results.photos import ask_for_photo
from services.cases.filing import application_checks, submission
from services.cases.filing.application_payload import Application
from services.cases.lists import export
from services.cases.lists import queries as lists
from services.cases.reports.findings import aggregation, documents, queries, totals
from tests.harness.variants import long
from tests.support.cases.places import read_places
from tests.support.cases.staff_actions import act_as_staff
from tests.support.cases.transactions import SHIPPED, transaction
from tests.support.checks.recounted_findings import recount
from tests.support.factories.encryption_keys import CIPHERS
from tests.support.repository import ROOT
from tests.support.servers.old_schemas import allow_encrypted_forms, stored_before

PLACES = read_places()
ITEM = "residence-permit"
"""Its cases have to be accepted within a working day, and decided within seven calendar days."""
MONDAY = datetime(2026, 3, 2, 2, tzinfo=UTC)
DAY = timedelta(days=1)
OPERATOR = Actor(subject="olga", client="web", roles=("operator",))


class ExaminedDepartment:
    """A department that no other test uses. Everything happens in one transaction, which is rolled back after the
    test."""

    def __init__(self, session):
        self.session = session
        self.name = f"mending-{uuid.uuid4().hex[:8]}"
        self.supervisor = Actor(subject="sue", client="web", roles=("officer", "supervisor"), department=self.name)
        self.position = session.execute(text("SELECT coalesce(max(position), 0) + 1000000 FROM outbox")).scalar_one()
        session.execute(text("UPDATE findings_counted SET position = :start, older = ''"), {"start": self.position})

    def file(self, at=MONDAY, channel="app", region="511602", seen=()):
        citizen = Actor(subject=str(uuid.uuid4()), client=channel, channel=channel)
        filing = application_checks.prepare_filing(
            SHIPPED, citizen, Application(ITEM, SHIPPED.get(ITEM).description["example"], consents=[], seen=seen)
        )
        offered = ServiceItem(filing.item.description | {"department": self.name, "region": region})
        filed = submission.submit_case(transaction(self.session, now=at), replace(filing, item=offered))
        return filed["number"]

    def act(self, number, action, at, **kwargs):
        case = case_store.load_case(self.session, number)
        actor = replace(self.supervisor, department=case.handled_by)
        tx = transaction(self.session, actor, now=at, places=PLACES)
        return act_as_staff(tx, number, action, versions=[case.sequence], **kwargs)

    def decide(self, number, at, days, decision="approve"):
        """Accept a case at once, and decide it after some days."""
        self.act(number, "accept", at)
        self.act(number, decision, at + days * DAY, note="no" if decision == "refuse" else None)

    def hand_in_damaged_photo(self, number):
        """Hand in a photo that is found damaged when the certificate is printed."""
        about = (str(uuid.uuid4()), "applicant", None, number, "photo", "a.jpg", 1, 1, (), "uploading")
        photo = Attachment(*about, *[None] * 3, "web", MONDAY, MONDAY)
        files.insert(self.session, CIPHERS.files, photo)
        files.save_received(self.session, replace(photo, status="received"), None)
        files.save_checked(self.session, photo.id, {"media_type": "image/jpeg", "sha256": "00" * 32}, MONDAY)
        files.refuse_later(self.session, photo.id, "broken")

    def publish(self):
        """Mark the events of this transaction as published, as the relay does."""
        rows = self.session.execute(
            text("SELECT id FROM outbox WHERE position IS NULL AND created_at = now() ORDER BY id")
        ).scalars()
        for row in list(rows):
            self.position += 1
            values = {"position": self.position, "id": row}
            self.session.execute(text("UPDATE outbox SET position = :position WHERE id = :id"), values)

    def count(self):
        self.publish()
        while aggregation.count_batch(transaction(self.session)):
            pass

    def findings(self, month="2026-03", actor=None, **params):
        tx = transaction(self.session, actor or self.supervisor, now=datetime(2026, 4, 1, 2, tzinfo=UTC))
        return queries.get_findings(tx, month, **params)["findings"]

    def found(self, month="2026-03", **params):
        return {finding["found"]: finding["count"] for finding in self.findings(month, **params)}

    def listed(self, key, actor=None):
        """Return the numbers of the cases in the list of a finding."""
        tx = transaction(self.session, actor or self.supervisor)
        return [case["number"] for case in lists.list_cases(tx, None, 100, {"found": key})["items"]]

    def rows(self):
        """Return the numbers of cases for each finding, also those that are too small to be shown."""
        rows = self.session.execute(
            text(
                "SELECT concat_ws('.', to_char(month, 'YYYY-MM'), kind, item, nullif(what, '')),"
                " array_agg(number ORDER BY number DESC) FROM findings"
                " WHERE department = :d AND kind <> 'filed' GROUP BY 1"
            ),
            {"d": self.name},
        )
        return dict(map(tuple, rows))

    def recounted(self):
        cursor = self.session.connection.cursor()
        return recount(cursor, self.name, [SHIPPED.get(ITEM).description])


@pytest.fixture
def office(cases_database):
    with cases_database.transaction() as session:
        yield ExaminedDepartment(session)
        session.rollback()


def test_a_step_that_takes_longer_than_its_days_is_named_with_its_median(office):
    for days in (*[9] * 9, 25, 7, 2):
        office.decide(office.file(), MONDAY, days)
    assert office.findings() == []
    office.count()
    [finding] = office.findings()
    assert finding == {
        "found": "2026-03.slow.residence-permit.decide.staff",
        "kind": "slow",
        "item": ITEM,
        "item_name": SHIPPED.name_of(ITEM),
        "step": "decide",
        "step_name": finding["step_name"],
        "awaited": "staff",
        "whom": None,
        "days": 9,
        "allowed_days": 7,
        "day_unit": "calendar",
        "count": 10,
        "filed": 12,
        "outcomes": {"approved": 10},
        "month_before": None,
        "year_before": None,
        "changed": None,
    }
    assert finding["step_name"]["en"]


def test_an_earlier_month_is_none_without_cases_and_zero_without_findings(office):
    for _ in range(10):
        office.decide(office.file(), MONDAY, 9)
    before = MONDAY - 28 * DAY
    office.decide(office.file(before), before, 1)
    office.count()
    [finding] = office.findings()
    assert (finding["month_before"], finding["year_before"]) == (0, None)


def test_what_hit_fewer_than_ten_cases_is_no_finding(office):
    for _ in range(9):
        office.decide(office.file(), MONDAY, 9)
    office.count()
    assert office.findings() == []


def test_counter_findings_leave_room_for_other_findings(office):
    for _ in range(10):
        office.decide(office.file(), MONDAY, 9)
    office.count()
    month = MONDAY.date().replace(day=1)
    office.session.execute(
        text(
            "INSERT INTO finding_figures (department, month, kind, item, what, region, version, days, has_ended, count)"
            " SELECT :department, :month, 'counter', 'item-' || n, '', '511602', 1, 0, true, 100 + n"
            " FROM generate_series(1, 25) AS n"
        ),
        {"department": office.name, "month": month},
    )
    rows = totals.load_findings(office.session, totals.Scope(office.name, None), month, 0)
    assert [(row.kind, row.count) for row in rows] == [*(("counter", n) for n in range(125, 106, -1)), ("slow", 10)]


def ask(office, number, at, *documents, reason=None, **more):
    missing = [{"document": code} | ({"reason": reason} if reason else {}) for code in documents]
    office.act(number, "request_correction", at, note="please", details={"missing": missing, **more})


def test_outcomes_are_read_only_for_the_findings_that_are_shown(office):
    for _ in range(10):
        office.file(channel="hall")
    office.count()
    office.session.execute(
        text(
            "INSERT INTO finding_figures (department, month, kind, item, what, region, version, days, has_ended, count)"
            " VALUES (:department, '2026-03-01', :kind, 'larger', '', '511602', 1, 0, true, 50)"
        ),
        [{"department": office.name, "kind": kind} for kind in ("counter", "slow")],
    )

    def list_outcomes(max_shown):
        scope = totals.Scope(office.name, None)
        rows = totals.load_findings(office.session, scope, date(2026, 3, 1), 500, max_shown=max_shown)
        return [row.outcomes for row in rows if row.item != "larger"]

    assert list_outcomes(1) == [None]
    assert list_outcomes(2) == list_outcomes(None) == [{"open": 10}]


def test_outcomes_are_those_of_today_and_of_the_newest_cases(office, monkeypatch):
    numbers = [office.file(channel="hall") for _ in range(10)]
    office.count()
    office.decide(numbers[0], MONDAY, 1, "refuse")
    office.decide(numbers[-1], MONDAY, 1)
    assert office.findings()[0]["outcomes"] == {"open": 8, "refused": 1, "approved": 1}
    monkeypatch.setattr(totals, "MAX_OUTCOMES", 2)
    assert office.findings()[0]["outcomes"] == {"open": 1, "approved": 1}


def test_the_list_of_a_finding_has_step_days_and_officer(office):
    office.decide(office.file(), MONDAY, 9)
    ask(office, office.file(), MONDAY, "photo")
    office.count()

    def details(key, subject, name):
        tx = transaction(office.session, replace(office.supervisor, subject=subject), now=MONDAY + 20 * DAY)
        [row] = lists.list_cases(tx, None, 20, {"found": f"2026-03.{key}"}, name)["items"]
        return row["finding"]

    steps = {step["code"]: step["name"] for step in SHIPPED.get(ITEM).description["steps"]}
    slow = details(f"slow.{ITEM}.decide.staff", "sue", "苏敏")
    assert slow == {
        "step_name": steps["decide"],
        "days": 9,
        "day_unit": "calendar",
        "officer": "me",
        "officer_name": None,
    }
    missing = details(f"document.{ITEM}.photo.missing", "tom", "童强")
    assert (missing["days"], missing["officer"], missing["officer_name"]) == (20, "colleague", "苏敏")


def a_bit_of_everything(office):
    """File cases with which different things go wrong, in every order. Return their numbers."""
    slow, in_correction, counter, reopened, late = (
        [office.file(channel=channel) for _ in range(10)] for channel in CHANNELS
    )
    for number in slow:
        office.decide(number, MONDAY, 9)
    for number in in_correction:
        ask(office, number, MONDAY, "photo")
    for number in counter:
        office.decide(number, MONDAY, 1)
    for number in reopened:
        office.decide(number, MONDAY, 2, "refuse")
        office.act(number, "reopen", MONDAY + 3 * DAY, note="after a review")
        office.act(number, "approve", MONDAY + 20 * DAY)
    for number in late:
        office.act(number, "accept", MONDAY + 4 * DAY)
        office.act(number, "suspend", MONDAY + 5 * DAY, note="a visit", details={"reason": "inspection"})
        office.act(number, "resume", MONDAY + 25 * DAY)
        office.act(number, "approve", MONDAY + 26 * DAY)
    return [*slow, *in_correction, *counter, *reopened, *late]


CHANNELS = ("app", "app", "hall", "web", "kiosk")


def test_each_number_is_its_list_and_is_recounted_from_the_history(office):
    a_bit_of_everything(office)
    office.count()
    assert office.found() == {
        "2026-03.slow.residence-permit.decide.staff": 20,
        "2026-03.counter.residence-permit": 10,
        "2026-03.document.residence-permit.photo.missing": 10,
        "2026-03.slow.residence-permit.accept.staff": 10,
    }
    assert office.rows() == office.recounted()
    for key, count in office.found().items():
        numbers = office.listed(key)
        assert (len(numbers), numbers) == (count, office.recounted()[key])
        rows = export.list_rows(transaction(office.session, office.supervisor), {"found": key}, None)["items"]
        assert [row["number"] for row in rows] == numbers


def test_a_crash_in_the_middle_of_a_batch_counts_nothing_twice(office, monkeypatch):
    monkeypatch.setattr(aggregation, "EVENT_BATCH_SIZE", 7)
    a_bit_of_everything(office)
    office.publish()
    for _ in range(5):
        assert aggregation.count_batch(transaction(office.session))
        office.session.execute(text("SAVEPOINT begun"))
        with monkeypatch.context() as dying:
            dying.setattr(aggregation.store, "save_position", lambda *_: 1 / 0)
            with pytest.raises(ZeroDivisionError):
                aggregation.count_batch(transaction(office.session))
        office.session.execute(text("ROLLBACK TO begun"))
    office.count()
    assert office.rows() == office.recounted()
    assert office.found() == {found: len(numbers) for found, numbers in office.recounted().items()}


def test_older_cases_are_counted_once_the_newest_first(office, monkeypatch):
    monkeypatch.setattr(aggregation, "CASE_BATCH_SIZE", 20)
    numbers = a_bit_of_everything(office)
    office.publish()
    values = {"position": office.position, "older": str(int(max(numbers)) + 1)}
    office.session.execute(text("UPDATE findings_counted SET position = :position, older = :older"), values)
    for _ in range(len(numbers) // 20 + 1):
        assert aggregation.count_batch(transaction(office.session))
    assert office.rows() == office.recounted()
    assert sum(office.found().values()) == 50


def test_a_case_that_is_transferred_takes_its_findings_along(office):
    numbers = [office.file(channel="hall") for _ in range(10)]
    office.count()
    assert office.found() == {"2026-03.counter.residence-permit": 10}
    office.act(numbers[0], "transfer", MONDAY, note="not ours", details={"to": "market-regulation"})
    office.count()
    assert office.found() == {}
    assert office.rows() == office.recounted()
    assert len(office.listed("2026-03.counter.residence-permit")) == 9


@pytest.mark.parametrize(
    ("reason", "documents", "why"),
    [(None, ["photo"], "missing"), ("unreadable", ["photo"], "not-accepted"), (None, ["identity-card"], "missing")],
)
def test_a_document_was_missing_or_not_accepted(office, reason, documents, why):
    for _ in range(10):
        ask(office, office.file(), MONDAY, *documents, reason=reason)
    office.count()
    [finding] = office.findings()
    assert (finding["document"], finding["why"], finding["count"]) == (documents[0], why, 10)
    assert finding["document_name"]["en"]
    assert office.rows() == office.recounted()


@pytest.mark.parametrize(("reason", "why"), [(None, "only-seen"), ("expired", "not-accepted")])
def test_a_paper_that_nobody_scanned_is_neither_missing_nor_refused_unless_staff_say_why(office, reason, why):
    for _ in range(10):
        ask(office, office.file(channel="hall", seen=["photo"]), MONDAY, "photo", reason=reason)
    office.count()
    key = f"2026-03.document.residence-permit.photo.{why}"
    assert office.found() == {key: 10, "2026-03.counter.residence-permit": 10}
    assert office.rows() == office.recounted()
    assert len(office.listed(key)) == 10


@pytest.fixture
def old_database(servers, monkeypatch, tmp_path):
    yield from stored_before("0078", servers, monkeypatch, tmp_path, "cases")


def add_later_columns(session, table):
    """Give an old table today's columns. Yield the statements that remove them again."""
    schema = (ROOT / "services/cases/migrations/newest.sql").read_text()
    lines = schema.partition(f"CREATE TABLE {table} (\n")[2].partition("\n)")[0].splitlines()
    existing = session.execute(text(f"TABLE {table} LIMIT 0")).keys()
    for line in lines:
        name = line.split()[0]
        if name not in (*existing, "CONSTRAINT"):
            session.execute(text(f"ALTER TABLE {table} ADD {line.rstrip(',')}"))
            yield f"ALTER TABLE {table} DROP {name}"


def test_documents_counted_as_not_accepted_are_recounted_after_an_upgrade(old_database, monkeypatch):
    with old_database.transaction() as session:
        # today's code files the case, and writes columns that came later
        allow_encrypted_forms(session)
        tables = ("cases", "case_history", "case_staff", "evidence")
        undo = [drop for table in tables for drop in add_later_columns(session, table)]
        office = ExaminedDepartment(session)
        with monkeypatch.context() as previous_release:
            previous_release.setattr(case_creation, "index_holder", lambda *_: None)
            previous_release.setattr(case_actions, "issue_notice", lambda *_: None)
            ask(office, office.file(channel="hall", seen=["photo"]), MONDAY, "photo")
            previous_release.setattr(aggregation.handovers, "load_history", lambda _: HandoverHistory())
            previous_release.setattr(documents, "ONLY_SEEN", documents.NOT_ACCEPTED)
            # the case has no files, and today's query for them needs a later schema
            previous_release.setattr(aggregation.store, "load_files", lambda _, __: defaultdict(list))
            office.count()
        assert "2026-03.document.residence-permit.photo.not-accepted" in office.rows()
        session.execute(text("; ".join(undo)))
    migrate("cases")
    with old_database.transaction() as session:
        office.session = session
        office.count()
        assert office.rows() == office.recounted()
        sums = text("SELECT what, sum(count)::integer FROM finding_figures WHERE kind = 'document' GROUP BY what")
        assert dict(map(tuple, session.execute(sums))) == {"photo.only-seen": 1, "photo.not-accepted": 0}


@pytest.mark.parametrize(("was_damaged", "why"), [(False, "only-seen"), (True, "not-accepted")])
def test_who_is_asked_for_the_photo_was_sent_back_for_a_document(office, was_damaged, why):
    for _ in range(10):
        number = office.file()
        office.act(number, "accept", MONDAY)
        if was_damaged:
            office.hand_in_damaged_photo(number)
        ask_for_photo(transaction(office.session, office.supervisor, now=MONDAY + DAY), number)
    office.count()
    [finding] = office.findings()
    assert (finding["document"], finding["why"], finding["count"]) == ("photo", why, 10)
    assert office.rows() == office.recounted()


def test_a_new_version_of_the_item_is_compared_with_the_one_before(office):
    """Before the change, nine of ten cases waited too long, and after it three."""
    version = 900
    changed = json.dumps(SHIPPED.get(ITEM).description | {"version": version})
    office.session.execute(
        text(
            "INSERT INTO item_versions (code, version, origin, content, digest, published_at)"
            " VALUES (:item, :version, 'file', CAST(:content AS jsonb), '', :at)"
        ),
        {"item": ITEM, "version": version, "content": changed, "at": MONDAY},
    )
    counts = (("filed", "", version - 1, 10), ("filed", "", version, 10))
    counts += (("slow", "decide.staff", version - 1, 9), ("slow", "decide.staff", version, 3))
    office.session.execute(
        text(
            "INSERT INTO finding_figures (department, month, kind, item, what, region, version, days, has_ended, count)"
            " VALUES (:department, '2026-03-01', :kind, :item, :what, '511602', :version, 9, true, :count)"
        ),
        [
            {"department": office.name, "item": ITEM, "kind": kind, "what": what, "version": which, "count": count}
            for kind, what, which, count in counts
        ],
    )
    [finding] = office.findings()
    assert finding["count"] == 12
    assert finding["changed"] == {"on": "2026-03-02", "before": 0.9, "after": 0.3}


def test_only_supervisors_and_operators_read_findings_within_their_scope(office):
    for region in ("511602", "511603"):
        for _ in range(10):
            office.file(channel="hall", region=region)
    office.count()
    key = "2026-03.counter.residence-permit"
    at_hall = replace(office.supervisor, region="511603")
    assert (office.found()[key], office.found(actor=at_hall)[key]) == (20, 10)
    assert (len(office.listed(key)), len(office.listed(key, at_hall))) == (20, 10)
    assert office.found(actor=OPERATOR, department=office.name)[key] == 20
    assert office.found(actor=OPERATOR)[key] >= 20
    officer = replace(office.supervisor, roles=("officer",))
    assert len(office.listed(key, officer)) == 20
    citizen, clerk = Actor(subject="a", client="web"), Actor(subject="c", client="hall", roles=("clerk",))
    for actor in (
        officer,
        citizen,
        clerk,
        replace(office.supervisor, act="b"),
        replace(office.supervisor, department=None),
    ):
        with pytest.raises(NotPermitted):
            office.findings(actor=actor)
    for actor in (citizen, clerk):
        with pytest.raises(NotPermitted):
            office.listed(key, actor)
    with pytest.raises(NotPermitted):
        office.findings(department="market-regulation")


def still_waiting(office, head, **slow):
    """Return the cases in the list to which the page of a head leads from a slow step."""
    finding = {"kind": "slow", "found": "x", "item": ITEM, "count": 10, "month_before": 0, "year_before": 0} | slow
    finding |= {"days": 9, "allowed_days": 7, "day_unit": "working"}
    report = {"department": head.department, "region": head.region, "findings": [finding], "searches": []}
    [shown] = list_findings(report, None, CATALOGUES["en"], may_read=True)
    filters = dict(parse_qsl(urlsplit(shown.change.address).query))
    listed = lists.list_cases(transaction(office.session, head), None, 100, filters)
    return {case["number"] for case in listed["items"]}


@pytest.mark.parametrize("roles", [("officer", "supervisor"), ("clerk", "officer", "supervisor")])
def test_the_cases_that_still_wait_are_those_of_the_department_whose_cases_were_counted(office, roles):
    other = ExaminedDepartment(office.session)
    here, passed_on, at_hall = office.file(), office.file(), office.file(region="511603")
    _, passed_here = other.file(), other.file()
    for number, taker in ((passed_on, other.name), (passed_here, office.name)):
        values = {"taker": taker, "number": number}
        office.session.execute(text("UPDATE cases SET handler = :taker WHERE number = :number"), values)
    head = replace(office.supervisor, roles=roles)
    assert still_waiting(office, head, awaited="department", whom=other.name) == {passed_on}
    assert still_waiting(office, head, awaited="register", whom="hospital") == {here, at_hall}
    of_hall = replace(head, region="511603")
    assert still_waiting(office, of_hall, awaited="register", whom="hospital") == {at_hall}


@pytest.mark.parametrize("key", ["x", "2026-13.slow.a.b", "2026-03.filed.residence-permit", "2026-03.slow.a'b.c", 5])
def test_an_invalid_finding_key_is_refused(office, key):
    with pytest.raises(InvalidInput) as refused:
        office.listed(key)
    assert refused.value.faults[0]["pointer"] == "/found"


ACCEPTS = (("case.accepted", None), ("case.provisionally-accepted", {"missing": [{"document": "photo"}]}))
STEPS = (("case.step-finished", {"step": "accept", "next_step": "decide"}),)
ANY_TIME = (
    ("case.supplied", {"seen": ["photo"]}),
    ("case.correction-requested", {"missing": [{"document": "photo"}, {"document": "ground-proof"}]}),
    ("case.correction-requested", {"missing": [{"document": "photo"}], "reasons": {"photo": "expired"}}),
    ("case.correction-requested", {"missing": [{"field": "name"}]}),
    ("case.correction-requested", None),
    ("case.corrected", {"seen": ["ground-proof"]}),
    ("case.suspended", {"reason": "hearing"}),
    ("case.resumed", None),
    ("case.delegated", {"giver": "a", "taker": "police"}),
    ("case.evidence-requested", {"document": "photo", "giver": "hospital"}),
    ("case.evidence-answered", {"document": "photo", "outcome": "provided"}),
    ("case.evidence-used", {"document": "photo"}),
    ("case.photo-requested", {"document": "photo"}),
    ("case.assigned", None),
    ("case.transferred", {"giver": "x", "taker": "y"}),
)
DECISIONS, EARLY_ENDS = ("case.approved", "case.refused"), ("case.not-accepted", "case.lapsed")


def random_histories(office, chance, count):
    """File cases to which anything may have happened in any order."""
    entries = []
    for number in [office.file(channel=chance.choice(("hall", "web"))) for _ in range(count)]:
        at, event, is_accepted = MONDAY, "case.submitted", False
        for sequence in range(2, chance.randrange(3, 14)):
            at += chance.choice((0, 0, 1, 2, 5, 12)) * DAY
            if event in (*DECISIONS, *EARLY_ENDS):
                is_accepted = event in DECISIONS
                event, details = "case.reopened", None
            elif chance.random() < 0.2:
                event, details = chance.choice(DECISIONS if is_accepted else EARLY_ENDS), None
            else:
                event, details = chance.choice((*(STEPS if is_accepted else ACCEPTS * 3), *ANY_TIME))
                is_accepted = is_accepted or (event, details) in ACCEPTS
            entries.append({"n": number, "s": sequence, "at": at, "event": event, "details": json.dumps(details)})
    office.session.execute(
        text(
            "INSERT INTO case_history (number, sequence, at, event, channel, actor, actor_subject, details)"
            " VALUES (:n, :s, :at, :event, 'web', 'system', 'system', nullif(CAST(:details AS jsonb), 'null'))"
        ),
        entries,
    )


@pytest.mark.parametrize("seed", [0, long(1), long(2)])
def test_random_histories_are_counted_as_the_reference_implementation_counts_them(office, seed):
    random_histories(office, random.Random(seed), 60)
    office.count()
    assert office.rows() == office.recounted()
    assert len(office.rows()) > 10
