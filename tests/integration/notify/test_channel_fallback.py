"""Channel fallback: whoever has a working channel is notified once of what they must act on, and no stale notification
is sent."""

from __future__ import annotations

import uuid
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from datetime import UTC, datetime, timedelta
from importlib import import_module
from typing import Any

import pytest
from sqlalchemy import text

from chassis.db.database import Database, Session
from services.notify import applicant_reached_reports, delivery_receipts, delivery_tracking, store
from services.notify.channels.base import Receipt, TextRefused, Unavailable
from services.notify.deliveries import FAILED
from services.notify.domain import LETTER, MAIL, NOTIFICATION_CHANNELS, SMS, WECHAT
from services.notify.gateway_api_client import ApiUnavailable
from services.notify.kinds.topics import TOPICS
from services.notify.letters import commands as letters
from services.notify.preferences import commands as preferences
from services.notify.sender import store as deliveries
from services.notify.sender.delivery_attempt_types import Claim, Outcome
from services.notify.sender.worker import Attempt
from tests.support.notify.recipients import ASKED, HAPPENED, OFFICER, REFUSED, REOPENED, Town
from tests.support.servers.processes import SLOW, wait_until

WAITS = "correction_requested"


@pytest.fixture
def town(notify_database: Database) -> Iterator[Town]:
    town = Town(notify_database)
    yield town
    town.run("TRUNCATE deliveries, preferences, news_channels")
    town.close()


def hours_from_now(begins: int, ends: int) -> dict[str, str]:
    now = datetime.now(UTC)
    return {name: f"{now + timedelta(hours=hours):%H:%M}" for name, hours in (("from", begins), ("until", ends))}


# Contracts end


def test_discontinued_channel_falls_back_to_the_defaults(town):
    wang = town.settle_in("wang")
    town.choose(wang, topics={"action": ["inbox", "sms"], "progress": ["sms"], "rating": []})
    town.open(MAIL, LETTER)
    town.notify(wang, ASKED, state=WAITS)
    town.notify(wang, HAPPENED)
    town.notify(wang, "rating.invited", state="closed")
    assert town.received_by(wang) == [(MAIL, ASKED), (MAIL, HAPPENED)]
    town.open(MAIL, SMS)
    town.notify(wang, ASKED, state=WAITS)
    assert town.received_by(wang)[2:] == [(SMS, ASKED)], "the choice counts again when the channel is back"


def test_event_without_a_letter_template_falls_back_to_mail(town):
    wang = town.settle_in("wang")
    town.choose(wang, topics={"action": ["inbox", "letter"]})
    town.notify(wang, "draft.expiring")
    assert town.received_by(wang) == [(MAIL, "draft.expiring")]


def test_preferences_show_and_save_the_effective_channels(town):
    wang = town.settle_in("wang")
    town.choose(wang, topics={topic: ["sms"] for topic in TOPICS})
    assert town.chosen(wang)["channels"] == ["inbox"]
    town.open(MAIL)
    shown = town.chosen(wang)
    assert (shown["topics"]["action"], shown["topics"]["progress"]) == (["inbox", "mail"], ["inbox", "mail"])
    assert shown["channels"] == ["inbox", "mail"]
    town.choose(wang, channels=shown["channels"], topics=shown["topics"], quiet_hours=hours_from_now(2, 3))
    town.notify(wang, ASKED, state=WAITS)
    assert town.received_by(wang) == [(MAIL, ASKED)]


def test_fallback_mail_can_be_unsubscribed(town):
    wang = town.settle_in("wang")
    town.choose(wang, topics={"progress": ["sms"]})
    town.open(MAIL)
    with town.database.transaction() as session:
        token = preferences.store.tokens_of(session, {(wang, "progress")})[wang, "progress"]
        preferences.unsubscribe(session, token)
    town.notify(wang, HAPPENED)
    assert town.received_by(wang) == []


@pytest.mark.parametrize(("chosen", "ends"), [(["mail", "sms"], True), (["mail", "letter"], False)])
def test_unsubscribed_user_gets_no_fallback_mail(town, chosen, ends):
    wang = town.settle_in("wang")
    town.choose(wang, topics={"progress": chosen})
    town.open(*(channel for channel in (MAIL, SMS, LETTER) if not ends or channel not in chosen[1:]))
    with town.database.transaction() as session:
        token = preferences.store.tokens_of(session, {(wang, "progress")})[wang, "progress"]
        preferences.unsubscribe(session, token)
    town.notify(wang, HAPPENED)
    town.notify(wang, "message.received")
    assert town.received_by(wang) == []


def test_channels_only_client_can_disable_fallback_mail(town):
    wang = town.settle_in("wang")
    town.choose(wang, topics={"progress": ["mail", "sms"]})
    town.open(MAIL)
    town.choose(wang, channels=["inbox"])
    town.notify(wang, HAPPENED)
    assert town.received_by(wang) == []
    town.choose(wang, channels=["inbox", "mail"])
    town.notify(wang, HAPPENED)
    assert town.received_by(wang) == [(MAIL, HAPPENED)]


# Dead addresses


def test_dead_email_address_falls_back_at_once_to_sms(town):
    wang = town.settle_in("wang")
    town.carriers[MAIL].dead.add(f"{wang}@example.org")
    town.choose(wang, quiet_hours=hours_from_now(2, 3), time_zone="UTC")
    town.notify(wang, HAPPENED)
    assert town.received_by(wang) == [(SMS, HAPPENED)]
    # the mail server takes mails for others, so it was the address. Any of the replicas may send them
    for _ in range(50):
        if not town.unreachable:
            town.notify(town.settle_in("li"), HAPPENED)
    assert town.unreachable == [wang]


def test_digest_to_a_dead_address_falls_back_to_the_next_channel(town):
    wang = town.settle_in("wang")
    town.choose(wang, digest="day")
    number = town.notify(wang, HAPPENED)
    town.notify(wang, "case.resumed", number)
    town.notify(wang, HAPPENED)
    town.carriers[MAIL].dead.add(f"{wang}@example.org")
    town.let_digests_come()
    assert sorted(town.received_by(wang)) == [(SMS, HAPPENED), (SMS, "case.resumed")], "only the newest of each case"
    town.let_digests_come()
    assert len(town.received_by(wang)) == 2


def test_bounced_digest_falls_back_to_the_next_channel(town):
    wang = town.settle_in("wang")
    town.choose(wang, digest="day")
    town.notify(wang, HAPPENED)
    town.let_digests_come()
    with town.database.transaction() as session:
        mail = session.execute(text("SELECT CAST(id AS text) FROM deliveries WHERE channel = 'digest-mail'")).scalar()
        delivery_receipts.settle(session, [Receipt(mail, MAIL, "5.1.1")])
    town.deliver()
    assert town.received_by(wang) == [(MAIL, "digest"), (SMS, HAPPENED)]


@pytest.mark.parametrize("reason", ["moved", "unclaimed"])
def test_returned_letter_falls_back_to_the_remaining_channels(town, reason):
    wang = town.settle_in("wang")
    town.choose(wang, topics={"action": ["inbox", "mail", "letter"]})
    town.carriers[MAIL].dead.add(f"{wang}@example.org")
    town.notify(wang, ASKED, state=WAITS)
    [letter] = town.print_letters()
    letters.note_return(town.database, OFFICER, letter["letter"], reason)
    town.deliver()
    assert town.received_by(wang) == [(SMS, ASKED)]


# Several fail at once


def fail(town: Town, session: Session, claim: Claim) -> None:
    town.replicas[0].settle(session, [(claim, Attempt(Outcome(FAILED, error="refused 550")))], datetime.now(UTC))


def bounce(town: Town, session: Session, claim: Claim) -> None:
    delivery_receipts.settle(session, [Receipt(claim.id, claim.channel, "5.1.1")])


@pytest.mark.parametrize("failures", [(fail, fail), (fail, bounce), (bounce, fail)])
def test_a_letter_follows_when_mail_and_text_message_fail_at_the_same_moment(town: Town, failures: Any) -> None:
    wang = town.settle_in("wang")
    town.choose(wang, topics={"action": ["inbox", "mail", "sms"]})
    number = str(uuid.uuid4())
    notice = store.Notice(str(uuid.uuid4()), ASKED, wang, datetime.now(UTC), number, "elderly-card")
    with town.database.transaction() as session:
        store.add_notification(session, notice, NOTIFICATION_CHANNELS)
        claims = {claim.channel: claim for claim in deliveries.claim(session, {MAIL: 9, SMS: 9}, 60)}

    def end(channel: str, failure: Callable[..., None]) -> None:
        with town.database.transaction() as session:
            failure(town, session, claims[channel])

    def is_waiting() -> bool:
        query = text("SELECT count(*) FROM pg_locks WHERE NOT granted AND locktype = 'advisory'")
        with town.database.transaction() as session:
            return bool(session.execute(query).scalar())

    with ThreadPoolExecutor(1) as pool:
        with town.database.transaction() as session:
            failures[0](town, session, claims[MAIL])
            other = pool.submit(end, SMS, failures[1])
            wait_until("the other one has ended or waits", lambda: other.done() or is_waiting())
        other.result(SLOW)
    assert f"{ASKED} letter" in town.deliveries(wang)


def test_a_letter_follows_when_neither_mail_nor_text_messages_work_for_days(town):
    wang = town.settle_in("wang")
    town.choose(wang, topics={"action": ["inbox", "mail", "sms"]})
    for channel in (MAIL, SMS):
        town.carriers[channel].error = Unavailable("account")
    town.notify(wang, ASKED, state=WAITS)
    town.pass_hours(50)
    assert town.waiting_letters() == []
    town.pass_hours(50)
    assert town.waiting_letters() == [ASKED]


@pytest.mark.parametrize(
    ("event", "channels"), [(ASKED, (MAIL, SMS)), (ASKED, (MAIL, SMS, LETTER)), ("draft.expiring", (MAIL, LETTER))]
)
def test_a_mail_outlasts_an_outage_if_no_other_channel_delivers(town, event, channels):
    wang = town.settle_in("wang", phone="", letter="")
    town.open(*channels)
    town.carriers[MAIL].error = Unavailable("account")
    town.notify(wang, event, state=WAITS)
    for _ in range(2):
        town.pass_hours(50)
    town.carriers[MAIL].error = None
    town.pass_hours(1)
    assert town.received_by(wang) == [(MAIL, event)]


def test_migration_resends_what_an_outage_has_lost(town):
    lost, texted = town.settle_in("li", phone=""), town.settle_in("wang")
    town.carriers[MAIL].error = Unavailable("account")
    for person in (lost, texted):
        town.notify(person, ASKED, state=WAITS)
    town.open(MAIL, SMS)
    town.pass_hours(26)
    town.run("UPDATE deliveries SET status = 'failed', last_error = 'away too-long' WHERE channel = 'mail'")
    town.carriers[MAIL].error = None
    town.run(import_module("services.notify.migrations.versions.0030_reached").SEND_AGAIN)
    town.pass_hours(1)
    assert (town.received_by(lost), town.received_by(texted)) == ([(MAIL, ASKED)], [(SMS, ASKED)])


def test_failed_digest_is_retried_only_for_undelivered_notifications(town):
    wang = town.settle_in("wang")
    town.choose(wang, digest="day")
    town.carriers[MAIL].dead.add(f"{wang}@example.org")

    def retry_all():
        with town.database.transaction() as session:
            failed = delivery_tracking.find(session, delivery_tracking.Filters(failed=True, untold=True))
            return delivery_tracking.retry(session, [row.id for row in failed if row.event == "digest"])

    town.notify(wang, "case.resumed", town.notify(wang, HAPPENED))
    town.let_digests_come()
    assert (town.received_by(wang), retry_all()) == ([(SMS, "case.resumed")], 0)

    lost = town.notify(wang, HAPPENED)
    town.notify(wang, HAPPENED)
    town.let_digests_come()
    town.change("UPDATE deliveries SET status = 'failed' WHERE channel = 'sms' AND number = :lost", lost=lost)
    assert retry_all() == 1
    with town.database.transaction() as session:
        [digest] = deliveries.claim(session, {"digest-mail": 9}, 60)
    assert [each.number for each in digest.listed] == [lost]


# Accounts without an address


def test_the_addresses_of_a_case_are_used_only_for_that_case_and_only_without_own_ones(town):
    li, wang = town.settle_in("li", email="", phone="", letter=""), town.settle_in("wang", phone="")
    town.carriers[MAIL].dead.add(f"{wang}@example.org")
    number = town.notify(li, ASKED, state=WAITS, phone="+8613800000123")
    town.notify(li, "rating.invited", number, "closed", phone="+8613800000123")
    town.notify(li, HAPPENED)
    town.notify(wang, HAPPENED, phone="+8613800000456")
    assert [notified[:3] for notified in town.delivered] == [(SMS, "+8613800000123", ASKED)]
    town.notify(li, ASKED, state=WAITS, has_postal_address=True)
    [letter] = town.print_letters()
    assert (letter["address"]["addressee"], letter["address"]["street"]) == ("Li", "广安区思源大道2号")


def ask(town: Town, person: str, event: str = ASKED, number: str = "") -> str:
    return town.notify(person, event, number, WAITS, answer_by=datetime.now(UTC).date() + timedelta(days=10))


def reports(town: Town) -> dict[str, str]:
    found: dict[str, str] = {}
    applicant_reached_reports.report_changes(town.database, found.update)
    return found


def test_reach_of_a_request_is_reported_once_per_change(town):
    notified = ask(town, town.settle_in("wang"))
    nobody = ask(town, town.settle_in("li", email="", phone="", letter=""))
    by_letter = ask(town, town.settle_in("wu", email="", phone=""))

    def fail_to_report(results):
        raise ApiUnavailable("down")

    applicant_reached_reports.report_changes(town.database, fail_to_report)
    assert reports(town) == {notified: "reached", nobody: "unreached", by_letter: "pending"}
    assert reports(town) == {}
    town.pass_hours(25)
    assert reports(town) == {by_letter: "unreached"}, "nobody has printed it"
    [letter] = town.print_letters()
    town.change("UPDATE messages SET read_at = now() WHERE number = :number", number=nobody)
    assert reports(town) == {by_letter: "reached", nobody: "reached"}
    letters.note_return(town.database, OFFICER, letter["letter"], "moved")
    assert reports(town) == {by_letter: "unreached"}


def test_a_reminder_counts_with_its_request_and_a_new_request_counts_alone(town):
    wang = town.settle_in("wang", phone="", letter="")
    number = ask(town, wang)
    town.carriers[MAIL].dead.add(f"{wang}@example.org")
    ask(town, wang, "reminder.answer-due", number)
    assert reports(town) == {number: "reached"}
    ask(town, wang, ASKED, number)
    assert reports(town) == {number: "unreached"}
    town.carriers[MAIL].dead.clear()
    ask(town, wang, "reminder.answer-due", number)
    assert reports(town) == {number: "reached"}


def call_reports(town: Town) -> dict[str, str]:
    town.register.reported.clear()
    while applicant_reached_reports.report_call_tasks(town.database, town.register):
        pass
    return {number: result for number, result in town.register.reported.items() if number in town.register.cases}


def test_a_question_needs_a_call_if_its_recipient_cannot_sign_in(town):
    town.notify(town.settle_in("wang"), "question.asked")
    number = town.notify(town.settle_in("li", email="", phone=""), "question.asked", phone="+8613800000123")
    assert len(town.delivered) == 2
    assert call_reports(town) == {number: "question unreached"}
    assert call_reports(town) == {}
    town.change("UPDATE messages SET read_at = now() WHERE number = :number", number=number)
    assert call_reports(town) == {number: "question reached"}


def test_a_decision_needs_a_call_while_nothing_has_delivered_it(town):
    refused = {"event": REFUSED, "state": "closed", "decision": "refused"}
    town.notify(town.settle_in("wang"), **refused)
    nobody = town.notify(town.settle_in("li", email="", phone="", letter=""), **refused)
    by_letter = town.notify(town.settle_in("wu", email="", phone=""), **refused)
    assert call_reports(town) == {nobody: "decision unreached"}
    town.pass_hours(72)
    assert call_reports(town) == {}
    town.pass_hours(49)
    assert call_reports(town) == {by_letter: "decision unreached"}
    [letter] = town.print_letters()
    assert call_reports(town) == {by_letter: "decision reached"}
    letters.note_return(town.database, OFFICER, letter["letter"], "moved")
    assert call_reports(town) == {by_letter: "decision unreached"}


def test_a_step_of_the_applicant_needs_a_call_if_nothing_delivers_its_notice(town):
    number = town.notify(town.settle_in("li", email="", phone="", letter=""), "reminder.step-due")
    assert call_reports(town) == {number: "step unreached"}
    assert call_reports(town) == {}


def test_a_reminder_that_arrives_ends_the_call_about_a_step(town):
    li = town.settle_in("li", email="", phone="", letter="")
    number = town.notify(li, "reminder.step-due")
    assert call_reports(town) == {number: "step unreached"}
    town.notify(li, "reminder.step-due", number, phone="+8613800000123")
    assert call_reports(town) == {number: "step reached"}


def test_the_reminder_of_a_step_does_not_hide_an_unreached_question(town):
    li = town.settle_in("li", email="", phone="", letter="")
    number = town.notify(li, "question.asked")
    town.notify(li, "reminder.step-due", number)
    reports = []
    town.register.report_reached = lambda results, about: reports.append((about, results.get(number)))
    call_reports(town)
    assert set(reports) >= {("question", "unreached"), ("step", "unreached")}


# Stale notifications


def test_reopening_replaces_the_unprinted_refusal_letter(town):
    li = town.settle_in("li", email="", phone="")
    number = town.notify(li, REFUSED, state="closed", decision="refused")
    assert town.waiting_letters() == [REFUSED]
    town.notify(li, REOPENED, number)
    assert town.waiting_letters() == [REOPENED]
    town.notify(li, REFUSED, number, "closed", "refused")
    assert len(town.print_letters()) == 1, "neither the first refusal nor its end is news any more"


def test_reopening_is_notified_despite_muted_progress_updates(town):
    wang = town.settle_in("wang")
    town.choose(wang, topics={"progress": ["inbox"]}, digest="week")
    number = town.notify(wang, REFUSED, state="closed", decision="refused")
    town.notify(wang, REOPENED, number)
    assert town.received_by(wang) == [(MAIL, REFUSED), (MAIL, REOPENED)]


@pytest.mark.parametrize(
    ("event", "state", "decision", "then"),
    [
        ("case.approved", "closed", "approved", ("accepted", "")),
        ("case.approved", "closed", "approved", ("closed", "refused")),
        (REFUSED, "closed", "refused", ("closed", "approved")),
        ("case.not-accepted", "not_accepted", "", ("submitted", "")),
        ("case.lapsed", "lapsed", "", ("submitted", "")),
        (REOPENED, "accepted", "", ("closed", "refused")),
        ("case.photo-requested", "accepted", "", ("closed", "refused")),
        ("case.evidence-answered", "accepted", "", ("withdrawn", "")),
        ("reminder.result-waiting", "closed", "approved", ("accepted", "")),
        ("reminder.certificate-ending", "closed", "approved", ("accepted", "")),
    ],
)
def test_stale_notification_is_dropped(town, event, state, decision, then):
    li = town.settle_in("li", email="", phone="")
    number = town.notify(li, event, state=state, decision=decision)
    assert town.waiting_letters() == [event]
    town.register.cases[number] = type(town.register.cases[number])(then[0], decision=then[1] or None)
    assert town.waiting_letters() == []


def test_request_repeated_during_an_outage_is_sent_once(town):
    wang = town.settle_in("wang")
    town.open(SMS)
    town.run("UPDATE providers SET rests_until = now() + interval '1 hour'")
    number = town.notify(wang, ASKED, state=WAITS)
    town.notify(wang, ASKED, number, WAITS)
    town.end_rests()
    town.deliver()
    assert town.received_by(wang) == [(SMS, ASKED)]


def test_bounced_approval_is_not_resent_after_revocation(town):
    wang = town.settle_in("wang")
    number = town.notify(wang, "case.approved", state="closed", decision="approved")
    town.notify(wang, "case.result-revoked", number, "closed", "approved")
    with town.database.transaction() as session:
        mails = text("SELECT CAST(id AS text) FROM deliveries WHERE event = 'case.approved'")
        delivery_receipts.settle(session, [Receipt(session.execute(mails).scalar(), MAIL, "5.1.1")])
    town.deliver()
    assert town.received_by(wang) == [(MAIL, "case.approved"), (MAIL, "case.result-revoked")]


def test_old_chat_notifications_expire_during_an_outage(town):
    wang = town.settle_in("wang", wechat="wang-wechat")
    town.carriers[WECHAT].error = TextRefused("47003")
    town.notify(wang, HAPPENED)
    town.pass_hours(23)
    assert town.deliveries(wang)[f"{HAPPENED} wechat"] == ("pending", "text 47003")
    town.carriers[WECHAT].error = None
    town.open(MAIL, SMS, LETTER, WECHAT)
    town.pass_hours(30 * 24)
    town.notify(wang, "case.resumed")
    assert [notified.event for notified in town.delivered if notified.channel == WECHAT] == ["case.resumed"]
    assert town.deliveries(wang)[f"{HAPPENED} wechat"] == ("failed", "expired")


# What was stored before an upgrade


def test_migration_sends_only_notifications_that_are_still_relevant(town):
    """The previous release has not notified these people, and a digest has failed."""
    unnotified, done, inbox_only, notified, digest = (town.settle_in(name) for name in ("li", "wu", "he", "xu", "yu"))
    town.choose(unnotified, topics={"action": ["inbox", "sms"]})
    town.choose(done, topics={"action": ["inbox", "sms"]})
    town.choose(inbox_only, topics={"action": ["inbox"]})
    town.choose(digest, digest="day")
    for days, person in ((3, unnotified), (-3, done), (3, inbox_only), (3, notified)):
        for number in ("N-1", "N-1", "N-2"):
            town.notify(person, ASKED, number, WAITS)
        town.change(
            "UPDATE messages SET answer_by = current_date + :days WHERE recipient = :person", days=days, person=person
        )
    for _ in range(2):
        town.notify(digest, HAPPENED)
    town.carriers[MAIL].dead.add(f"{digest}@example.org")
    town.let_digests_come()
    town.change("DELETE FROM deliveries WHERE recipient = ANY (:people) OR channel = 'sms'", people=[unnotified, done])
    town.change(
        "UPDATE deliveries SET created_at = now() - interval '8 days' WHERE id = ("
        "SELECT id FROM deliveries WHERE recipient = :person AND channel = 'listed-mail' LIMIT 1)",
        person=digest,
    )
    town.delivered.clear()
    town.open(MAIL, SMS)
    migration = import_module("services.notify.migrations.versions.0027_untold")
    for statement in migration.STATEMENTS:
        town.run(statement)
    town.let_digests_come()
    assert town.received_by(unnotified) == [(MAIL, ASKED), (MAIL, ASKED)], "the last request of each case"
    assert [town.received_by(person) for person in (done, inbox_only, notified)] == [[], [], []]
    assert town.received_by(digest) == [(SMS, HAPPENED)]


def test_pending_digest_moves_with_the_account(town):
    merged, wang = town.settle_in("former"), town.settle_in("wang")
    town.choose(merged, digest="week")
    town.notify(merged, HAPPENED)
    with town.database.transaction() as session:
        store.move(session, merged, wang)
    town.let_digests_come()
    assert town.received_by(wang) == [(MAIL, "digest")]


def test_pending_notification_uses_the_current_channel_preference(town):
    wang = town.settle_in("wang")
    town.choose(wang, digest="day")
    town.notify(wang, HAPPENED)
    town.choose(wang, digest="day", topics={"progress": ["sms"]})
    town.deliver()
    assert town.received_by(wang) == [(SMS, HAPPENED)]
    town.let_digests_come()
    assert len(town.received_by(wang)) == 1
