"""An escalation is reported to everybody who has the role, once to each. If nobody has it, operators are notified."""

import asyncio
import threading
import uuid
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from datetime import UTC, datetime, timedelta

import pytest
from sqlalchemy import text

from chassis.db import job_scheduler
from chassis.domain.calendars import WEEKDAYS_EVERYWHERE, Published
from chassis.domain.city_replica import COPY
from chassis.domain.places import Places
from onehall.contracts.envelope import Envelope
from onehall.contracts.events import (
    CaseEscalated,
    MessageEscalated,
    ProposalReturned,
    ProposalUrgent,
    ProposalVoid,
    ReviewWanted,
    SignatureWanted,
    SignerLacking,
    StaffAdded,
    WebhookFailed,
    WorkCopiesRemain,
    WorkEscalated,
    WorkEscalating,
    WorkGiven,
    WorkPaymentUnconfirmed,
    WorkRenewalDue,
    WorkSealsRefused,
)
from onehall.contracts.successors import Successors
from services.notify import queries, store
from services.notify.contact_and_case_client import DirectoryUnavailable
from services.notify.deliveries import NOTIFICATION
from services.notify.domain import DEFAULT_CHANNELS
from services.notify.escalations import commands, digests, unstaffed_offices
from services.notify.escalations.digests import Mornings
from services.notify.kinds.topics import WORK_DIGEST
from services.notify.preferences import commands as preferences
from services.notify.rendering import CaseState
from services.notify.sender import store as deliveries
from services.notify.sender.content_lookup import ForStaff, Notifications, NotWanted
from tests.support.fakes.mail_delivery import Directory, MailServer, Office, text_of

AT = datetime(2026, 3, 4, 5, 6, 7, tzinfo=UTC)
ESCALATED = CaseEscalated(
    "N-1", "elderly-card", "civil-affairs", "330100", "benefit", "wang", "2026-03-02", 1, "supervisor", "parks"
)
MORNINGS = Mornings(WEEKDAYS_EVERYWHERE, "Asia/Shanghai")


class Staff:
    """A fake of `identity`, which lists who has a role in a department. It can be set to be down."""

    def __init__(self):
        self.people = {}
        self.is_down = False

    def add(self, role, department=None):
        subject = str(uuid.uuid4())
        self.people.setdefault((role, department), []).append(subject)
        return subject

    def __call__(self, role, department, region):
        if self.is_down:
            raise DirectoryUnavailable("away")
        assert region == (ESCALATED.region if department else None)
        return self.people.get((role, department), [])


@pytest.fixture
def staff():
    return Staff()


@pytest.fixture(autouse=True)
def nothing_waits(notify_database):
    with notify_database.transaction() as session:
        session.execute(text("TRUNCATE escalations, schedule, deliveries"))


@pytest.fixture
def received_by(notify_database):
    """A function that lets the next working morning come. Then it returns the entries in a person's inbox, and how many
    mails they got."""

    def received(subject):
        open_offices(notify_database)
        with notify_database.transaction() as session:
            page = queries.list_inbox(session, subject, None, 20)
            mails = session.execute(
                text("SELECT count(*) FROM deliveries WHERE recipient = :who AND channel = 'mail'"), {"who": subject}
            ).scalar_one()
        shown = queries.present_inbox(page, lambda _: {"en": "Elderly concession card"}, "https://hall.example")
        return [(each["event"], each["subject"]["en"]) for each in shown["items"]], mails

    return received


def open_offices(database, at=None):
    """Send the messages that wait for a working morning, for all mornings up to the time `at`. Without it, these are
    the mornings of the next ten days."""
    job_scheduler.run_due(database, "notify", WORK_DIGEST, digests.send, at or datetime.now(UTC) + timedelta(days=10))


def escalate(database, event=ESCALATED, times=1):
    envelope = Envelope(str(uuid.uuid4()), 3, AT, "-", "system", event)
    for _ in range(times):
        with database.transaction() as session:
            commands.save_of_case(session, envelope)


def escalate_message(database, department, message="k7mq-4xhd-w2pn"):
    event = MessageEscalated(str(uuid.uuid4()), message, department, ESCALATED.region, 1, "supervisor")
    with database.transaction() as session:
        commands.save_of_message(session, Envelope(str(uuid.uuid4()), 1, AT, "-", "system", event))


def notify_due(database, staff, *, is_later=False):
    if is_later:
        with database.transaction() as session:
            session.execute(text("UPDATE escalations SET next_attempt_at = now()"))
    commands.notify_due(database, staff, MORNINGS)


def waiting(database):
    with database.transaction() as session:
        return session.execute(text("SELECT count(*) FROM escalations")).scalar_one()


def test_each_supervisor_is_notified_once_across_replicas(notify_database, staff, received_by):
    here = [staff.add("supervisor", "parks") for _ in range(2)]
    elsewhere = [staff.add("supervisor", "civil-affairs"), staff.add("operator")]
    for _ in range(5):
        escalate(notify_database, times=2)
    start = threading.Barrier(3)

    def turn(_):
        start.wait()
        notify_due(notify_database, staff)

    with ThreadPoolExecutor(3) as pool:
        list(pool.map(turn, range(3)))
    message = ("case.escalated", "Overdue case, please follow up: Elderly concession card (N-1)")
    for subject in here:
        messages, mails = received_by(subject)
        assert (Counter(messages), mails) == ({message: 5}, 1)
    assert [received_by(subject) for subject in elsewhere] == [([], 0), ([], 0)]
    assert waiting(notify_database) == 0


def test_redelivered_escalation_is_deduplicated(notify_database, staff, received_by):
    subject = staff.add("supervisor", "parks")
    escalate(notify_database)
    with notify_database.transaction() as session:
        [again] = [dict(row) for row in session.execute(text("SELECT * FROM escalations")).mappings()]
    notify_due(notify_database, staff)
    with notify_database.transaction() as session:
        store.add_notification(
            session, store.Notice(str(again["event_id"]), "case.escalated", subject, AT), DEFAULT_CHANNELS
        )
    messages, mails = received_by(subject)
    assert (len(messages), mails) == (1, 1)


def test_operators_are_notified_of_a_department_without_a_supervisor(notify_database, staff, received_by):
    operator = staff.add("operator")
    escalate(notify_database)
    notify_due(notify_database, staff)
    [(event, subject)], mails = received_by(operator)
    assert (event, mails) == ("case.escalated-unattended", 1)
    assert "no supervisor in parks" in subject


def test_operator_level_escalation_goes_to_operators(notify_database, staff, received_by):
    operator = staff.add("operator")
    staff.add("supervisor", "parks")
    escalate(notify_database, replace(ESCALATED, level=2, role="operator"))
    # an event of an older version, which does not name the department that works on the case
    escalate(notify_database, replace(ESCALATED, level=2, role="operator", handler="-"))
    notify_due(notify_database, staff)
    messages, mails = received_by(operator)
    assert ([event for event, _ in messages], mails) == (["case.escalated-further"] * 2, 1)


def test_escalation_is_retried_while_identity_is_down_or_nobody_has_the_role(notify_database, staff, received_by):
    escalate(notify_database)
    staff.is_down = True
    notify_due(notify_database, staff)
    staff.is_down = False
    notify_due(notify_database, staff)
    assert waiting(notify_database) == 1, "the notice waits a little before the next attempt"
    notify_due(notify_database, staff, is_later=True)
    assert waiting(notify_database) == 1, "there is nobody to tell"
    subject = staff.add("supervisor", "parks")
    notify_due(notify_database, staff, is_later=True)
    assert len(received_by(subject)[0]) == 1


def give(database, account="-"):
    event = WorkGiven(str(uuid.uuid4()), "N-1", "elderly-card", "parks", ESCALATED.region, account)
    with database.transaction() as session:
        commands.notify_of_work(session, Envelope(str(uuid.uuid4()), 1, AT, "web", "officer", event), MORNINGS)


def test_assigned_officer_is_notified_by_their_preferred_channels(notify_database, staff, received_by):
    officer, other = staff.add("officer", "parks"), staff.add("officer", "parks")
    with notify_database.transaction() as session:
        preferences.save(session, officer, {"locale": "en", "channels": ["inbox"]}, "Asia/Shanghai")
    give(notify_database, officer)
    assert received_by(officer) == ([("work.given", "A case was assigned to you: Elderly concession card (N-1)")], 0)
    assert received_by(other) == ([], 0)


def test_officers_are_notified_of_a_case_passed_to_their_department(notify_database, staff, received_by):
    officers = [staff.add("officer", "parks") for _ in range(2)]
    elsewhere = [staff.add("officer", "civil-affairs"), staff.add("supervisor", "parks"), staff.add("operator")]
    give(notify_database)
    notify_due(notify_database, staff)
    expected = [("work.given-department", "A case was passed to your department: Elderly concession card (N-1)")]
    assert [received_by(each) for each in officers] == [(expected, 1)] * 2
    assert [received_by(each) for each in elsewhere] == [([], 0)] * 3
    assert waiting(notify_database) == 0


def test_group_chat_gets_new_cases_at_once_and_overdue_ones_daily(notify_database, staff):
    staff.add("supervisor", "parks")
    for _ in range(2):
        escalate(notify_database)
    give(notify_database)
    notify_due(notify_database, staff)
    open_offices(notify_database)
    contents = ForStaff({"parks": "chat"}, Directory(), "https://hall.example")
    with notify_database.transaction() as session:
        claims = deliveries.claim(session, {"staff-robots": 9}, 60)
    received = {claim.event: asyncio.run(contents.find(claim)).text.body for claim in claims}
    assert received == {
        "work.digest": "超期督办：今天有 2 项需要您处理\nhttps://hall.example/work",
        "work.given-department": "有一件办件转到您的部门：老年人优待证（N-1）\nhttps://hall.example/cases/N-1",
    }


@pytest.mark.parametrize(
    ("number", "case_status"),
    [
        ("N-1", CaseState("closed")),
        ("N-1", CaseState("accepted", handled_by="roads")),
        ("k7mq-4xhd-w2pn", CaseState("answered", handled_by="parks")),
    ],
)
def test_group_chat_gets_no_digest_if_nothing_is_left_to_do(notify_database, staff, number, case_status):
    staff.add("supervisor", "parks")
    if number == "N-1":
        escalate(notify_database)
    else:
        escalate_message(notify_database, "parks", number)
    notify_due(notify_database, staff)
    open_offices(notify_database)
    directory = Directory()
    directory.cases = {number: case_status}
    contents = ForStaff({"parks": "chat"}, directory, "https://hall.example")
    with notify_database.transaction() as session:
        [claim] = deliveries.claim(session, {"staff-robots": 9}, 60)
    with pytest.raises(NotWanted):
        asyncio.run(contents.find(claim))


def test_a_department_without_officers_finds_the_case_in_its_worklist(notify_database, staff, received_by):
    operator = staff.add("operator")
    give(notify_database)
    notify_due(notify_database, staff)
    assert (received_by(operator), waiting(notify_database)) == (([], 0), 0)


def test_one_run_drains_more_than_a_batch(notify_database, staff, received_by):
    staff.add("supervisor", "parks")
    for _ in range(commands.BATCH + 1):
        escalate(notify_database)
    notify_due(notify_database, staff)
    assert waiting(notify_database) == 0


def test_overdue_citizen_message_escalates_to_the_supervisor_or_else_operators(notify_database, staff, received_by):
    supervisor, operator = staff.add("supervisor", "parks"), staff.add("operator")
    for department in ("parks", "roads"):
        escalate_message(notify_database, department)
    notify_due(notify_database, staff)
    assert [event for event, _ in received_by(supervisor)[0]] == ["message.escalated"]
    [(event, subject)], _ = received_by(operator)
    assert event == "message.escalated-unattended"
    assert "roads" in subject


def late(database, event, account="-", number="N-1"):
    payload = event(str(uuid.uuid4()), number, "elderly-card", "parks", ESCALATED.region, account)
    with database.transaction() as session:
        commands.notify_of_work(session, Envelope(str(uuid.uuid4()), 1, AT, "-", "system", payload), MORNINGS)


def test_officer_and_supervisor_are_warned_of_a_renewal_at_once(notify_database, staff, received_by):
    officer, colleague = staff.add("officer", "parks"), staff.add("officer", "parks")
    supervisor = staff.add("supervisor", "parks")
    event = WorkRenewalDue(str(uuid.uuid4()), "N-1", "elderly-card", "parks", ESCALATED.region, officer)
    with notify_database.transaction() as session:
        commands.warn_of_deemed_renewal(session, Envelope(str(uuid.uuid4()), 1, AT, "-", "system", event), MORNINGS)
    notify_due(notify_database, staff)
    received = [received_by(person) for person in (officer, supervisor, colleague)]
    assert [([event for event, _ in messages], mails) for messages, mails in received] == [
        (["work.renewal-due"], 1),
        (["work.renewal-due-department"], 1),
        ([], 0),
    ]


@pytest.mark.parametrize("has_supervisor", [True, False])
def test_officers_hear_of_an_unconfirmed_payment_only_if_they_have_no_supervisor(
    notify_database, staff, received_by, has_supervisor
):
    officer = staff.add("officer", "parks")
    recipient = staff.add("supervisor", "parks") if has_supervisor else officer
    event = WorkPaymentUnconfirmed(str(uuid.uuid4()), "N-1", "elderly-card", "parks", ESCALATED.region, None)
    with notify_database.transaction() as session:
        commands.save_for_supervisors(session, Envelope(str(uuid.uuid4()), 1, AT, "-", "system", event))
    notify_due(notify_database, staff)
    messages, mails = received_by(recipient)
    assert ([event for event, _ in messages], mails) == (["work.payment-unconfirmed"], 1)
    assert (received_by(officer) == ([], 0)) == has_supervisor


def test_an_officer_reads_of_each_late_case_in_the_inbox_and_gets_one_mail(notify_database, staff, received_by):
    officer = staff.add("officer", "parks")
    late(notify_database, WorkEscalated, officer, "N-1")
    late(notify_database, WorkEscalating, officer, "N-2")
    messages, mails = received_by(officer)
    assert ({event for event, _ in messages}, mails) == ({"work.escalated", "work.escalating"}, 1)


def test_unassigned_late_cases_cause_one_mail_and_no_inbox_entry(notify_database, staff, received_by):
    officers = [staff.add("officer", "parks") for _ in range(2)]
    for number in ("N-1", "N-2", "N-3"):
        late(notify_database, WorkEscalating, number=number)
    notify_due(notify_database, staff)
    assert [received_by(each) for each in officers] == [([], 1)] * 2


@pytest.mark.parametrize(
    ("chosen", "channels"),
    [
        ({}, ["mail"]),
        # the next level follows after two days, so a weekly digest would be too late
        ({"digest": "week", "quiet_hours": {"from": "20:00", "until": "09:00"}}, ["mail"]),
        ({"topics": {"action": ["inbox", "sms"]}}, ["sms"]),
        ({"topics": {"action": ["mail", "sms"]}}, ["mail", "sms"]),
        ({"channels": ["inbox"]}, []),
    ],
)
def test_work_digest_uses_the_chosen_channels(notify_database, staff, received_by, chosen, channels):
    supervisor = staff.add("supervisor", "parks")
    with notify_database.transaction() as session:
        preferences.store.offer(session, ("mail", "sms"))
        preferences.save(session, supervisor, {"locale": "en", "channels": ["inbox", "mail"]} | chosen, "Asia/Shanghai")
    for _ in range(2):
        escalate(notify_database)
    notify_due(notify_database, staff)
    assert len(received_by(supervisor)[0]) == 2
    with notify_database.transaction() as session:
        query = text("SELECT channel FROM deliveries WHERE recipient = :who AND event = 'work.digest' ORDER BY channel")
        assert list(session.execute(query, {"who": supervisor}).scalars()) == channels


def test_disabling_mail_drops_the_pending_work_digest(notify_database, staff, received_by):
    supervisor = staff.add("supervisor", "parks")
    escalate(notify_database)
    notify_due(notify_database, staff)
    with notify_database.transaction() as session:
        preferences.save(session, supervisor, {"locale": "en", "channels": ["inbox"]}, "Asia/Shanghai")
    assert received_by(supervisor)[1] == 0
    with notify_database.transaction() as session:
        left = session.execute(text("SELECT count(*) FROM deliveries WHERE recipient = :who"), {"who": supervisor})
        assert left.scalar_one() == 0


@pytest.mark.parametrize(
    ("moment", "region", "morning"),
    [
        # escalated in the nights before a Friday, a Saturday, and the first day of the Spring Festival
        ("2026-03-05T16:00Z", "511602", "2026-03-06T00:00Z"),
        ("2026-03-06T16:00Z", "511602", "2026-03-09T00:00Z"),
        ("2026-02-14T16:00Z", "511602", "2026-02-24T00:00Z"),
        # this Saturday is a working day on the mainland, but not in Hong Kong
        ("2026-02-27T16:00Z", None, "2026-02-28T00:00Z"),
        ("2026-02-27T16:00Z", "810000", "2026-03-02T00:00Z"),
    ],
)
def test_work_digest_is_due_on_the_next_working_morning(moment, region, morning):
    mornings = Mornings(Published(), "Asia/Shanghai")
    assert mornings.after(datetime.fromisoformat(moment), region) == datetime.fromisoformat(morning)


def test_work_digest_ignores_the_officers_time_zone(notify_database, staff):
    officer = staff.add("officer", "parks")
    with notify_database.transaction() as session:
        preferences.save(session, officer, {"locale": "en", "channels": ["mail"]}, "America/New_York")
    late(notify_database, WorkEscalating, officer)
    with notify_database.transaction() as session:
        query = text("SELECT due_at FROM schedule WHERE name = :name AND key = :who")
        due = session.execute(query, {"name": WORK_DIGEST, "who": officer}).scalar_one()
    assert due.astimezone(UTC).hour == 0, "this is eight in the morning in China"


@pytest.fixture
def office(notify_database):
    server, office = MailServer(), Office(notify_database)
    server.start()
    yield server, office
    office.close()
    server.stop()


def test_work_digest_lists_delay_and_assignee_of_each_open_case(notify_database, staff, office):
    server, sending = office
    supervisor = staff.add("supervisor", "parks")
    for number in ("N-1", "N-2", "N-3"):
        escalate(notify_database, replace(ESCALATED, number=number))
    notify_due(notify_database, staff)
    directory = Directory()
    directory.roles = ("officer", "supervisor")
    directory.cases = {
        "N-1": CaseState("accepted", late_days=2, officer="Li Na", handled_by="parks"),
        "N-2": CaseState("submitted", late_days=5, officer=None, handled_by="parks"),
        "N-3": CaseState("closed"),
    }
    sender = sending.sender(
        {"mail": [server.provider()]}, {NOTIFICATION: Notifications(directory, "https://hall.example")}
    )
    sending.send(sender)
    assert server.received == [], "nothing is sent before the offices open"
    open_offices(notify_database)
    sending.send(sender)
    [mail] = server.received
    assert "2" in mail["Subject"]
    body = text_of(mail)
    latest, other = body.index("N-2: https://hall.example/cases/N-2"), body.index("N-1: https://hall.example/cases/N-1")
    assert latest < other
    assert "無人辦理" in body[:latest]
    assert "Li Na" in body[latest:other]
    assert "N-3" not in body, "the case was decided before the morning"
    assert "List-Unsubscribe" not in mail
    with notify_database.transaction() as session:
        query = text("SELECT DISTINCT status FROM deliveries WHERE recipient = :who")
        assert list(session.execute(query, {"who": supervisor}).scalars()) == ["sent"]


def test_work_digest_omits_reassigned_cases_and_lost_roles(notify_database, staff):
    """Case N-1 is unchanged, N-2 is now assigned to a colleague, and N-3 went to another department."""
    officer, supervisor = staff.add("officer", "parks"), staff.add("supervisor", "parks")
    directory = Directory()
    directory.cases = {
        "N-1": CaseState("accepted", assignee=officer, handled_by="parks"),
        "N-2": CaseState("accepted", assignee="erin", handled_by="parks"),
        "N-3": CaseState("accepted", assignee="eve", handled_by="roads", officer="Eve"),
    }
    for number in directory.cases:
        late(notify_database, WorkEscalated, officer, number)
        late(notify_database, WorkEscalating, number=number)
        escalate(notify_database, replace(ESCALATED, number=number))
    notify_due(notify_database, staff)
    open_offices(notify_database)
    news = Notifications(directory, "https://hall.example")
    with notify_database.transaction() as session:
        claims = {claim.recipient: claim for claim in deliveries.claim(session, {"mail": 9}, 60)}

    def listed(subject):
        body = asyncio.run(news.find(claims[subject])).text.body
        return [number for number in directory.cases if number in body]

    directory.roles = ("officer", "supervisor")
    assert (listed(officer), listed(supervisor)) == (["N-1"], ["N-1", "N-2"])
    directory.roles = ()
    for subject in (officer, supervisor):
        with pytest.raises(NotWanted):
            listed(subject)


def test_the_successor_is_notified_of_an_inherited_case(notify_database, staff, received_by, monkeypatch):
    monkeypatch.setattr(COPY, "places", Places(successors=Successors([("parks", "", "", "forestry")])))
    supervisor = staff.add("supervisor", "forestry")
    escalate(notify_database)
    notify_due(notify_database, staff)
    assert [event for event, _ in received_by(supervisor)[0]] == ["case.escalated"]


def test_an_office_without_officers_is_reported_once_each_time(notify_database, received_by):
    people = {"supervisor": str(uuid.uuid4()), "operator": str(uuid.uuid4())}
    lost = [{"department": "parks", "region": "330100", "items": ["elderly-card"], "cases": 2}]
    counts = []
    for minutes, offices in enumerate((lost, [], lost, lost, lost, [], lost, lost)):
        with notify_database.transaction() as session:
            unstaffed_offices.report(session, offices, AT + timedelta(minutes=minutes))
        notify_due(notify_database, lambda role, *_: [people[role]])
        counts.append(len(received_by(people["operator"])[0]))
    assert counts == [0, 0, 0, 1, 1, 1, 1, 2]
    assert received_by(people["supervisor"]) == (
        [("work.unstaffed", "No officer works on Elderly concession card")] * 2,
        2,
    )


@pytest.mark.parametrize("roles", [("supervisor", "officer"), ("officer",)])
def test_a_failed_webhook_is_reported_to_supervisors_or_else_to_officers(notify_database, received_by, roles):
    people = {role: [str(uuid.uuid4())] for role in roles}
    event = WebhookFailed(str(uuid.uuid4()), "parks", "permits")
    with notify_database.transaction() as session:
        commands.save_of_webhook(session, Envelope(str(uuid.uuid4()), 1, AT, "-", "system", event))
    notify_due(notify_database, lambda role, *_: people.get(role, []))
    first, *others = (received_by(people[role][0]) for role in roles)
    assert first == ([("work.webhook-failed", "Your department's system lacks events: permits")], 1)
    assert all(received == ([], 0) for received in others)


@pytest.mark.parametrize("roles", [("supervisor", "officer"), ("officer",)])
def test_a_lacking_signer_is_reported_to_supervisors_or_else_to_officers(notify_database, received_by, roles):
    people = {role: [str(uuid.uuid4())] for role in roles}
    event = SignerLacking(str(uuid.uuid4()), "511602-1", "residence-permit", "parks", "511602")
    with notify_database.transaction() as session:
        commands.save_for_supervisors(session, Envelope(str(uuid.uuid4()), 1, AT, "-", "system", event))
    notify_due(notify_database, lambda role, *_: people.get(role, []))
    first, *others = (received_by(people[role][0])[0] for role in roles)
    assert [kind for kind, _ in first] == ["work.signer-lacking"]
    assert not any(others)


@pytest.mark.parametrize("event", [ReviewWanted, SignatureWanted, ProposalUrgent, ProposalReturned, ProposalVoid])
def test_a_notice_about_a_proposal_is_mailed_without_waiting_for_the_digest(notify_database, received_by, event):
    account = str(uuid.uuid4())
    late(notify_database, event, account)
    messages, mails = received_by(account)
    assert ([kind for kind, _ in messages], mails) == ([event.type], 1)


@pytest.mark.parametrize("roles", [("supervisor", "officer"), ("officer",)])
def test_remaining_copies_are_reported_to_supervisors_or_else_to_officers(notify_database, received_by, roles):
    people = {role: [str(uuid.uuid4())] for role in roles}
    event = WorkCopiesRemain(str(uuid.uuid4()), "511602-1", "residence-permit", "parks", "511602")
    with notify_database.transaction() as session:
        commands.save_for_supervisors(session, Envelope(str(uuid.uuid4()), 1, AT, "-", "system", event))
    notify_due(notify_database, lambda role, *_: people.get(role, []))
    first, *others = (received_by(people[role][0])[0] for role in roles)
    ((kind, subject),) = first
    assert kind == "work.copies-remain"
    assert event.number in subject
    assert not any(others)


@pytest.mark.parametrize("roles", [("supervisor", "officer", "operator"), ("officer", "operator")])
def test_new_staff_are_reported_to_supervisors_only(notify_database, received_by, roles):
    people = {role: [str(uuid.uuid4())] for role in roles}
    event = StaffAdded(str(uuid.uuid4()), "parks")
    with notify_database.transaction() as session:
        commands.save_of_new_staff(session, Envelope(str(uuid.uuid4()), 1, AT, "-", "system", event))
    notify_due(notify_database, lambda role, *_: people.get(role, []))
    told = ([("work.staff-added", "Staff accounts of your department have changed")], 1)
    for role in roles:
        assert received_by(people[role][0]) == (told if role == "supervisor" else ([], 0))


def test_operators_are_notified_that_seals_are_refused(notify_database, received_by):
    people = {role: [str(uuid.uuid4())] for role in ("officer", "operator")}
    event = WorkSealsRefused(str(uuid.uuid4()))
    with notify_database.transaction() as session:
        commands.save_for_operators(session, Envelope(str(uuid.uuid4()), 1, AT, "-", "system", event))
    notify_due(notify_database, lambda role, *_: people[role])
    assert received_by(people["operator"][0]) == ([("work.seals-refused", "The seal service refuses documents")], 1)
    assert received_by(people["officer"][0]) == ([], 0)
