"""What follows from a case that another site reports: notifications, an invitation, a rating and its rectification.

Events go from the outboxes to the handlers of all three services, so one that would be a dead letter raises here.
"""

import uuid
from dataclasses import replace
from datetime import timedelta

import pytest
from sqlalchemy import text

from chassis.runtime.event_handlers import CATCH_ALL_HANDLER, OnEvent, handle_batch
from chassis.util import clock
from onehall.contracts.actors import REPORT_SCOPE, SYSTEM, Actor
from onehall.contracts.envelope import Envelope
from onehall.contracts.errors import NotFound, NotPermitted
from services.cases.catalogue.source import publishing
from services.cases.service import CasesService
from services.notify.kinds.table import kind_of
from services.notify.service import NotifyService
from services.rating.encounters import anonymization
from services.rating.service import RatingService
from services.rating.statistics import snapshots
from tests.support.cases.driver import OFFICER, LiveDriver
from tests.support.rating.transactions import rating_transaction

SITE = Actor("tax-site", "tax-site", scopes=(REPORT_SCOPE,), department=OFFICER.department)
PLATFORM = Actor("onehall", "onehall", scopes=("contacts",))
REGION = "511602"
SETTINGS = {"figures_smallest_count": 1}
_COUNTED = """
    SELECT sum(served), sum(score_1 + score_2 + score_3 + score_4 + score_5), sum(opened)
    FROM figures WHERE item = :item
"""


class Platform:
    """A new service of another site, and a new person who applies for it there."""

    def __init__(self, cases_database, rating_database, notify_database):
        self.cases = LiveDriver(cases_database)
        self.citizen = self.cases.citizen
        self.databases = {"cases": cases_database, "rating": rating_database, "notify": notify_database}
        self.item = f"tax-{uuid.uuid4().hex[:12]}"
        self.relayed = set()
        external = {"url": "https://tax.example/apply", "name": "电子税务局", "client": SITE.client}
        guide = {"code": self.item, "name": "完税证明", "department": SITE.department, "region": REGION}
        guide |= {"kind": "public-service", "audience": "individual", "external": external}
        self.cases.apply(publishing.plan_import(cases_database, [guide]))

    def report(self, version, *statuses, age=timedelta(0), at=None, **flags):
        """A decision stands for the closing with it."""
        steps = []
        for status in statuses:
            step = {"status": status, "at": ((at or clock.now()) - age).isoformat()}
            if status in ("approved", "refused"):
                step |= {"status": "closed", "decision": status}
            steps.append(step)
        report = {"item": self.item, "sub": "pairwise", "version": version, "url": "https://tax.example/cases/81"}
        report |= {"steps": steps, "notified": False, "rated": False} | flags
        receipt = self.cases.call("report_external_case", self.item, report, self.citizen.subject, actor=SITE)
        self.number = receipt["number"]
        self.relay()

    def rate(self, score, **given):
        shown = self.cases.call("get_encounters", self.number)
        self.rating(self.citizen).rate_encounter(shown, None, {"score": score} | given)
        self.relay()

    def rating(self, actor=SYSTEM):
        service = RatingService()
        service.database = self.databases["rating"]
        service.settings = rating_transaction(None, **SETTINGS).settings
        service.caller = actor
        return service

    def relay(self):
        cases = CasesService()
        cases.database = self.databases["cases"]
        cases.settings = self.cases.replica.settings
        notify = NotifyService()
        notify.database = self.databases["notify"]
        for source, subscribers in (("cases", (self.rating(), notify)), ("rating", (cases, notify))):
            for (body,) in self.query(source, "SELECT body FROM outbox WHERE strpos(body, :item) > 0 ORDER BY id"):
                envelope = Envelope.from_json(body)
                if envelope.id in self.relayed or envelope.type == "item.changed":
                    continue
                self.relayed.add(envelope.id)
                for service in subscribers:
                    with self.cases.replica.as_this_process():
                        handle_batch(service, [(_find_handler(service, envelope.type), envelope)])

    def query(self, service, statement):
        with self.databases[service].transaction() as session:
            values = {"item": self.item, "person": self.citizen.subject, "number": getattr(self, "number", "")}
            return [tuple(row) for row in session.execute(text(statement), values)]

    def list_inbox(self):
        rows = self.query("notify", "SELECT event FROM messages WHERE recipient = :person ORDER BY at")
        return [event for (event,) in rows]

    def list_mails(self):
        statement = "SELECT event FROM deliveries WHERE recipient = :person AND channel = 'mail' ORDER BY created_at"
        return [event for (event,) in self.query("notify", statement)]

    def pass_nights(self):
        with self.databases["rating"].transaction() as session:
            tx = rating_transaction(session, now=clock.now() + timedelta(days=2), **SETTINGS)
            anonymization.detach(tx)
            snapshots.count_served(tx, (clock.now() - timedelta(minutes=5)).isoformat())
            snapshots.make_snapshot(tx)
            row = session.execute(text(_COUNTED), {"item": self.item}).one()
            # other tests' ratings must not pass these nights
            session.rollback()
        return dict(zip(("served", "rated", "rectifications"), row, strict=True))


def _find_handler(service, event):
    for name in dir(type(service)):
        for entrypoint in getattr(getattr(type(service), name), "nameko_entrypoints", ()):
            if isinstance(entrypoint, OnEvent) and event in entrypoint.types:
                return name
    return CATCH_ALL_HANDLER


@pytest.fixture
def hall(cases_database, rating_database, notify_database):
    return Platform(cases_database, rating_database, notify_database)


def test_reports_in_any_order_cause_one_notification_and_one_invitation(hall):
    now = clock.now()
    statuses = ("submitted", "accepted", "approved")
    for version in (3, 1, 2, 3):
        hall.report(version, *statuses[:version], at=now)
    assert hall.list_inbox() == hall.list_mails() == ["external-case.approved", "rating.invited"]
    assert hall.query("rating", "SELECT name FROM schedule WHERE key = :number") == []


@pytest.mark.parametrize(
    ("status", "kind"),
    [
        ("accepted", "changed"),
        ("suspended", "changed"),
        ("correction_requested", "needs-applicant"),
        ("provisionally_accepted", "needs-applicant"),
        ("not_accepted", "refused"),
        ("withdrawn", "ended"),
        ("lapsed", "ended"),
    ],
)
def test_each_change_has_one_notification_that_is_true_when_it_is_sent(hall, status, kind):
    hall.report(1, "submitted")
    hall.report(2, "submitted", status)
    assert hall.list_inbox() == ["external-case.submitted", f"external-case.{kind}"]
    standing = hall.cases.call("list_standing", [hall.number], actor=PLATFORM)[hall.number]
    assert kind_of(f"external-case.{kind}").is_still_true(standing["status"], standing["decision"])
    assert standing["office"]["zh-Hans"] == "电子税务局"


def test_a_second_closing_invites_nobody_again(hall):
    hall.report(1, "refused")
    hall.report(2, "refused", "accepted")
    hall.report(3, "refused", "accepted", "approved")
    assert hall.list_inbox().count("rating.invited") == 1


def test_a_site_that_has_notified_and_asked_leaves_only_the_inbox_and_cannot_stop_a_rating(hall):
    hall.report(1, "approved", notified=True, rated=True)
    assert (hall.list_inbox(), hall.list_mails()) == (["external-case.approved"], [])
    hall.rate(5)
    assert hall.rating(hall.citizen).get_rating(hall.number)["score"] == 5


def test_an_old_case_arrives_quietly_and_does_not_pass_for_a_recent_encounter(hall):
    hall.report(1, "approved", age=timedelta(days=8))
    assert hall.list_inbox() == []
    [(at,)] = hall.query("rating", "SELECT at FROM encounters WHERE number = :number")
    assert at < clock.now() - timedelta(days=7)


def test_an_open_case_cannot_be_rated_and_a_closed_one_only_by_its_applicant(hall):
    hall.report(1, "submitted")
    with pytest.raises(NotFound):
        hall.rate(5)
    hall.report(2, "submitted", "approved")
    for other in (OFFICER, SITE, replace(hall.citizen, subject=str(uuid.uuid4()))):
        with pytest.raises(NotFound):
            hall.cases.call("get_encounters", hall.number, actor=other)


def test_a_bad_rating_starts_the_usual_rectification_which_opens_the_case_to_its_officers(hall):
    hall.report(1, "approved")
    hall.rate(1, comment="等了太久")
    rectification = hall.rating(hall.citizen).get_rating(hall.number)["rectification"]
    assert hall.cases.call("get_external_case", hall.number, actor=OFFICER)["number"] == hall.number
    for action in ("verify", "answer"):
        hall.rating(OFFICER).act_on_rectification(rectification, action, "已核实，正在整改")
    hall.relay()
    assert hall.list_inbox()[-1] == "rectification.answered"


@pytest.mark.parametrize("is_anonymous", [False, True])
def test_a_rating_is_in_no_share_but_its_rectification_counts(hall, is_anonymous):
    hall.report(1, "approved")
    hall.rate(1, is_anonymous=is_anonymous)
    assert hall.pass_nights() == {"served": 0, "rated": 0, "rectifications": 1}


def test_a_removal_deletes_the_notifications_but_not_the_rectification(hall):
    hall.report(1, "approved")
    hall.rate(1)
    hall.cases.call("delete_external_case", hall.item, actor=SITE)
    hall.relay()
    assert (hall.list_inbox(), hall.list_mails()) == ([], [])
    assert hall.cases.call("list_standing", [hall.number], actor=PLATFORM)[hall.number]["status"] == "removed"
    rectification = hall.rating(hall.citizen).get_rating(hall.number)["rectification"]
    for action in ("verify", "answer"):
        hall.rating(OFFICER).act_on_rectification(rectification, action, "已核实，正在整改")
    hall.relay()
    assert hall.list_inbox() == ["rectification.answered"]


def test_a_reply_to_the_invitation_rates_only_the_repliers_own_case(hall):
    hall.report(1, "approved")
    with pytest.raises(NotPermitted):
        hall.cases.call("get_invited_encounters", hall.number, hall.citizen.subject, actor=SITE)
    with pytest.raises(NotFound):
        hall.cases.call("get_invited_encounters", hall.number, str(uuid.uuid4()), actor=PLATFORM)
    shown = hall.cases.call("get_invited_encounters", hall.number, hall.citizen.subject, actor=PLATFORM)
    hall.rating(Actor("", "")).rate_encounter(shown, None, {"score": 4})
    assert hall.rating(hall.citizen).get_rating(hall.number)["score"] == 4
