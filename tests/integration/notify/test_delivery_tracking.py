"""Delivery tracking, with the service's queries and with `onehall delivery`, in PostgreSQL."""

import json
import uuid
from dataclasses import replace
from datetime import UTC, datetime

import pytest
from sqlalchemy import text, update

from onehall.contracts.actors import Actor
from onehall.contracts.envelope import Envelope
from onehall.contracts.errors import NotPermitted
from onehall.contracts.events import CaseSubmitted, RatingInvited, RectificationAnswered
from services.notify import delivery_receipts, delivery_tracking, store
from services.notify.channels.base import Receipt
from services.notify.domain import MAIL
from services.notify.handlers.applicants import notify_applicant
from services.notify.handlers.citizens import notify_rater
from services.notify.sender import store as deliveries
from services.notify.sender.delivery_attempt_types import Outcome
from tests.support.servers.command_line import call_command, read_json_lines

AT = datetime(2026, 3, 4, 5, 6, 7, tzinfo=UTC)
CLERK, OPERATOR = (Actor(subject=role, client="web", roles=(role,)) for role in ("clerk", "operator"))


class NotifiedCitizen:
    """A citizen who gets messages about a case, in the inbox and by mail."""

    def __init__(self, database):
        self.database = database
        self.number = f"N-{uuid.uuid4().hex}"
        self.wang = Actor(subject=f"wang-{uuid.uuid4()}", client="web")
        event = CaseSubmitted(self.number, "elderly-card", "civil-affairs", "330100", "benefit", self.wang.subject)
        with database.transaction() as session:
            notify_applicant(session, Envelope(str(uuid.uuid4()), 1, AT, "web", "citizen", event))

    def list(self, actor, case=None):
        with self.database.transaction() as session:
            found = delivery_tracking.list_of_case(session, actor, self.number, case)
        return {each["channel"]: each for each in found["items"]}

    def end(self, status, error=None, next_attempt_at=None):
        """Save the result of an attempt to send the mail, as the sender does."""
        with self.database.transaction() as session:
            claims = [each for each in deliveries.claim(session, {MAIL: 10_000}, 60) if each.number == self.number]
            deliveries.settle(session, [(claim, Outcome(status, next_attempt_at, error)) for claim in claims])


@pytest.fixture
def citizen(notify_database):
    return NotifiedCitizen(notify_database)


def test_each_delivery_shows_its_status(citizen):
    seen = citizen.list(citizen.wang, {"number": citizen.number})
    assert (seen["inbox"]["status"], seen["inbox"]["sent_at"]) == ("sent", "2026-03-04T05:06:07Z")
    assert (seen["mail"]["status"], seen["mail"]["attempts"], seen["mail"]["reason"]) == ("waiting", 0, None)
    assert seen["mail"]["next_try"]
    citizen.end("pending", "MailDeferred 451", datetime(2026, 3, 5, tzinfo=UTC))
    mail = citizen.list(OPERATOR)["mail"]
    assert (mail["status"], mail["reason"], mail["next_try"]) == ("waiting", "deferred 451", "2026-03-05T00:00:00Z")
    citizen.end("sent")
    mail = citizen.list(OPERATOR)["mail"]
    assert (mail["status"], mail["reason"], mail["next_try"]) == ("sent", None, None)


def test_it_is_for_who_may_see_the_case(citizen):
    for actor in (citizen.wang, CLERK):
        for case in (None, {}, {"number": "another"}):
            with pytest.raises(NotPermitted):
                citizen.list(actor, case)
    assert set(citizen.list(CLERK, {"number": citizen.number})) == {"inbox", "mail"}
    stranger = Actor(subject="stranger", client="web")
    assert citizen.list(stranger, {"number": citizen.number}) == {}
    for role in ("leader", "auditor", "officer"):
        own_case = {"number": citizen.number, "applicant": stranger.subject}
        assert citizen.list(replace(stranger, roles=(role,)), own_case) == {}, "not what others were sent"


def test_who_acts_for_a_citizen_sees_nothing_that_was_sent_about_ratings(citizen):
    about = (citizen.number, "elderly-card", "civil-affairs", "330100")
    invited = RatingInvited(*about, "benefit", citizen.wang.subject)
    answered = RectificationAnswered("r", *about, citizen.wang.subject)
    with citizen.database.transaction() as session:
        for handler, event in ((notify_applicant, invited), (notify_rater, answered)):
            handler(session, Envelope(str(uuid.uuid4()), 1, AT, "web", "system", event))
        seen = {
            actor.act: {
                each["event"]
                for each in delivery_tracking.list_of_case(session, actor, citizen.number, {"number": citizen.number})[
                    "items"
                ]
            }
            for actor in (citizen.wang, replace(citizen.wang, act="agent"))
        }
    assert seen == {None: {"case.submitted", "rating.invited", "rectification.answered"}, "agent": {"case.submitted"}}


@pytest.fixture
def onehall(notify_database, identity_database):
    """A function that runs `onehall delivery` with these arguments, and returns its exit code and its output."""
    environment = {
        "ONEHALL_ENVIRONMENT": "local",
        "ONEHALL_BASE_URL": "http://127.0.0.1",
        "ONEHALL_NOTIFY_DATABASE_URL": notify_database.url,
        "ONEHALL_IDENTITY_DATABASE_URL": identity_database.url,
    }

    def run(*arguments):
        code, output, errors = call_command(environment, "delivery", *arguments)
        return code, output or errors

    return run


def test_failed_delivery_is_listed_and_retried(citizen, onehall):
    citizen.end("failed", "refused 550")
    for which in (("--case", citizen.number), ("--account", citizen.wang.subject)):
        code, listed = onehall("list", "--failed", *which)
        (message,) = read_json_lines(listed)
        facts = [message[key] for key in ("channel", "event", "number", "status", "attempts", "reason")]
        assert (code, facts) == (0, ["mail", "case.submitted", citizen.number, "failed", 1, "refused 550"])
    id_ = message["id"]
    shown = json.loads(onehall("show", id_)[1])
    assert (shown["recipient"], shown["last_error"]) == (citizen.wang.subject, "refused 550")
    assert onehall("retry", id_) == (0, "1 of 1 messages are sent again\n")
    assert citizen.list(OPERATOR)["mail"]["status"] == "waiting"
    assert onehall("retry", id_) == (0, "0 of 1 messages are sent again\n")


def test_delivery_counts_as_failed_until_it_is_sent(citizen):
    """The alert `DeliveriesGivenUp` ends when nothing is left to do."""

    def failed_deliveries():
        with citizen.database.transaction() as session:
            return delivery_tracking.count_failed(session)

    before = failed_deliveries()
    with citizen.database.transaction() as session:
        session.execute(
            text("UPDATE deliveries SET next_attempt_at = now() - interval '2 hours' WHERE number = :number"),
            {"number": citizen.number},
        )
    citizen.end("failed", "refused 550")
    assert failed_deliveries() == before + 1, "it was given up now, however long it had waited"
    with citizen.database.transaction() as session:
        (mail,) = delivery_tracking.find(session, delivery_tracking.Filters(citizen.number, failed=True))
        delivery_tracking.retry(session, [mail.id])
    citizen.end("sent")
    assert failed_deliveries() == before


def test_retry_all_skips_messages_delivered_on_another_channel(citizen, onehall):
    citizen.end("failed", "refused 550")
    with citizen.database.transaction() as session:
        (failed,) = delivery_tracking.find(session, delivery_tracking.Filters(citizen.number, failed=True))
        session.execute(
            text(
                "INSERT INTO deliveries (id, event_id, event, recipient, number, channel, status, sent_at)"
                " SELECT gen_random_uuid(), event_id, event, recipient, number, 'sms', 'sent', now()"
                " FROM deliveries WHERE id = CAST(:id AS uuid)"
            ),
            {"id": failed.id},
        )
        assert failed.id not in {each["id"] for each in delivery_tracking.list_failed(session, OPERATOR)["items"]}
    onehall("retry", "--all")
    assert citizen.list(OPERATOR)["mail"]["status"] == "failed"
    assert failed.id in onehall("list", "--failed")[1], "an operator still sees the fault"
    assert onehall("retry", failed.id) == (0, "1 of 1 messages are sent again\n")


@pytest.mark.parametrize("command", ["list", "show"])
def test_cli_lookup_of_a_recipient_is_written_to_the_access_log(citizen, onehall, identity_database, command):
    def access_log_entries():
        with identity_database.transaction() as session:
            found = text("SELECT what, role, channel, purpose FROM access_log WHERE account = :account")
            return [tuple(row) for row in session.execute(found, {"account": citizen.wang.subject})]

    assert onehall("list", "--case", citizen.number)[0] == 0
    assert access_log_entries() == [], "a list by case does not say to whom the messages went"
    with citizen.database.transaction() as session:
        sent = str(next(row.id for row in delivery_tracking.find(session, delivery_tracking.Filters(citizen.number))))
    assert onehall(*(["list", "--account", citizen.wang.subject] if command == "list" else ["show", sent]))[0] == 0
    assert access_log_entries() == [("deliveries", "operator", "command-line", "administration")]


def test_mistyped_account_is_not_written_to_the_access_log(onehall, identity_database):
    mistyped = f"+86139{uuid.uuid4().int % 10**8:08}"
    assert onehall("list", "--account", mistyped)[0] == 2
    with identity_database.transaction() as session:
        found = session.execute(text("SELECT count(*) FROM access_log WHERE account = :said"), {"said": mistyped})
        assert found.scalar_one() == 0


@pytest.mark.parametrize(
    ("arguments", "expected"),
    [
        (["list"], "say which"),
        (["retry"], "--all"),
        (["retry", str(uuid.uuid4()), "--all"], "--all"),
        (["show", "7"], "not a valid UUID"),
        (["show", str(uuid.uuid4())], "onehall delivery list"),
    ],
)
def test_invalid_arguments_get_a_usage_hint(onehall, arguments, expected):
    code, notified = onehall(*arguments)
    assert code == 2
    assert expected in notified


def test_only_operators_list_and_retry_failed_deliveries(citizen):
    citizen.end("failed", "refused 550")

    def failed_deliveries(actor=OPERATOR):
        with citizen.database.transaction() as session:
            return [
                each["id"]
                for each in delivery_tracking.list_failed(session, actor)["items"]
                if each["number"] == citizen.number
            ]

    (lost,) = failed_deliveries()
    for actor in (CLERK, citizen.wang):
        with pytest.raises(NotPermitted):
            failed_deliveries(actor)
    with citizen.database.transaction() as session:
        assert delivery_tracking.retry_failed(session, OPERATOR, [lost, "nonsense"]) == 1
    assert failed_deliveries() == []


def test_deliveries_are_pruned_after_the_retention_period(citizen):
    citizen.end("sent")
    with citizen.database.transaction() as session:
        session.execute(
            text("UPDATE deliveries SET created_at = now() - interval '40 days' WHERE number = :number"),
            {"number": citizen.number},
        )
    delivery_tracking.prune(citizen.database, 41)
    assert set(citizen.list(OPERATOR)) == {"inbox", "mail"}
    delivery_tracking.prune(citizen.database, 39)
    assert set(citizen.list(OPERATOR)) == {"inbox"}


def test_delivered_status_is_distinct_from_sent(citizen, onehall):
    citizen.end("sent")

    def status():
        listed = read_json_lines(onehall("list", "--case", citizen.number)[1])
        by_channel = {message["channel"]: message["status"] for message in listed}
        return by_channel["mail"], citizen.list(OPERATOR)["mail"]["status"]

    assert status() == ("sent", "sent")
    with citizen.database.transaction() as session:
        named = update(store.deliveries).where(store.deliveries.c.number == citizen.number).values(provider="mail")
        session.execute(named)
        delivery_receipts.settle(session, [Receipt(citizen.list(OPERATOR)["mail"]["id"], "mail")])
    assert status() == ("delivered", "delivered")


def test_pending_push_deliveries_are_hidden(citizen):
    with citizen.database.transaction() as session:
        notice = store.Notice(
            str(uuid.uuid4()), "case.accepted", citizen.wang.subject, AT, citizen.number, "elderly-card"
        )
        session.execute(text("INSERT INTO providers (name) VALUES ('push') ON CONFLICT DO NOTHING"))
        store.add_notification(session, notice, ["push"])
        session.execute(text("DELETE FROM providers WHERE name = 'push'"))
    for error in (None, "quiet"):
        with citizen.database.transaction() as session:
            session.execute(
                text("UPDATE deliveries SET last_error = :error WHERE channel = 'push' AND number = :number"),
                {"error": error, "number": citizen.number},
            )
        assert set(citizen.list(citizen.wang, {"number": citizen.number})) == {"inbox", "mail"}
