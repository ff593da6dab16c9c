"""An event becomes a message in the recipient's inbox and a mail that waits to be sent, in PostgreSQL."""

from __future__ import annotations

import base64
import json
import uuid
from dataclasses import replace
from datetime import UTC, datetime, timedelta, timezone
from typing import Any

import pytest
from sqlalchemy import select, text
from sqlalchemy.exc import DataError

from chassis.db.database import Database
from chassis.messaging import inbox as inbox_of_events
from onehall.contracts.actors import Actor
from onehall.contracts.envelope import Envelope
from onehall.contracts.errors import InvalidInput, NotFound, NotPermitted
from onehall.contracts.events import (
    AccountRegistered,
    CaseAccepted,
    CaseEvent,
    CaseEvidenceAnswered,
    CaseLimitMoved,
    CaseReopened,
    CaseResultRevoked,
    CaseResumed,
    CaseSubmitted,
    CaseSuspended,
    DraftExpiring,
    DraftItemWithdrawn,
    Event,
    RatingInvited,
)
from services.notify import commands, queries, store
from services.notify.handlers.accounts import welcome
from services.notify.handlers.applicants import notify_applicant
from services.notify.handlers.citizens import notify_of_draft
from services.notify.preferences import commands as preference_commands

AT = datetime(2026, 3, 4, 5, 6, 7, tzinfo=UTC)


@pytest.fixture
def wang() -> Actor:
    return Actor(subject=f"wang-{uuid.uuid4()}", client="web", scopes=("cases",))


def envelope(event: Event, at: datetime = AT) -> Envelope:
    return Envelope(str(uuid.uuid4()), 1, at, "web", "citizen", event)


def case_event(actor: Actor, kind: type[CaseEvent] = CaseSubmitted, number: str = "N-1") -> CaseEvent:
    return kind(number, "elderly-card", "civil-affairs", "330100", "benefit", actor.subject)


def notify(database: Database, *envelopes: Envelope) -> None:
    for each in envelopes:
        with database.transaction() as session:
            notify_applicant(session, each)


def inbox(database: Database, actor: Actor, cursor: str | None = None, limit: int = 20) -> dict[str, Any]:
    with database.transaction() as session:
        page = queries.list_inbox(session, actor.subject, cursor, limit)
    return queries.present_inbox(page, lambda item: {"en": "Elderly concession card"}, "https://hall.example")


@pytest.mark.parametrize(
    ("kind", "days", "expected_event", "day"),
    [
        (CaseSuspended, ("hearing",), "case.suspended", None),
        (CaseSuspended, ("hearing", "2026-03-10"), "case.appointment-made", "10 March"),
        (CaseSuspended, ("hearing", "2026-03-12", "2026-03-10"), "case.appointment-moved", "12 March"),
        (CaseSuspended, ("hearing", "-", "2026-03-10"), "case.appointment-off", "10 March"),
        (CaseResumed, (), "case.resumed", None),
        (CaseResumed, ("2026-03-10",), "case.appointment-off", "10 March"),
        (CaseLimitMoved, ("2026-03-23",), "case.limit-moved", None),
        (CaseLimitMoved, ("-", "-", "extension", "2026-04-13"), "case.limit-extended", "the new last day"),
    ],
)
def test_appointment_message_shows_the_date(
    notify_database: Database,
    wang: Actor,
    kind: type[CaseEvent],
    days: tuple[str, ...],
    expected_event: str,
    day: str | None,
) -> None:
    event = kind("N-1", "elderly-card", "civil-affairs", "330100", "benefit", wang.subject, *days)
    notify(notify_database, envelope(event))
    [message] = inbox(notify_database, wang)["items"]
    assert message["event"] == expected_event
    assert day is None or day in message["body"]["en"]


@pytest.mark.parametrize(
    ("kind", "facts", "is_void", "is_restored"),
    [
        (CaseReopened, (), False, False),
        (CaseReopened, ("card",), True, False),
        (CaseReopened, ("card", "N-0"), True, True),
        (CaseResultRevoked, ("card", "error"), True, False),
        (CaseResultRevoked, ("card", "error", "N-0"), True, True),
    ],
)
def test_the_holder_reads_which_certificate_is_valid_now(
    notify_database: Database,
    wang: Actor,
    kind: type[CaseEvent],
    facts: tuple[str, ...],
    is_void: bool,
    is_restored: bool,
) -> None:
    event = kind("N-1", "elderly-card", "civil-affairs", "330100", "benefit", wang.subject, *facts)
    notify(notify_database, envelope(event))
    [message] = inbox(notify_database, wang)["items"]
    body = message["body"]["en"]
    assert ("no longer valid" in body, "is valid again" in body) == (is_void, is_restored)
    assert ("do not need to do anything" in body) != is_void


def deliveries(database: Database, actor: Actor) -> list[Any]:
    with database.transaction() as session:
        return list(session.execute(select(store.deliveries).where(store.deliveries.c.recipient == actor.subject)))


def prefer(database: Database, actor: Actor, **preferences: Any) -> dict[str, Any]:
    with database.transaction() as session:
        return commands.set_preferences(session, actor, preferences)


def read(database: Database, actor: Actor, message_id: str) -> None:
    with database.transaction() as session:
        commands.mark_read(session, actor, message_id)


def test_event_creates_an_inbox_message_and_a_mail(notify_database: Database, wang: Actor) -> None:
    event = envelope(case_event(wang))
    notify(notify_database, event)
    [message] = inbox(notify_database, wang)["items"]
    assert message["at"] == "2026-03-04T05:06:07Z"
    assert (message["event"], message["number"], message["item"]) == ("case.submitted", "N-1", "elderly-card")
    assert message["subject"]["en"] == "We have received your application: Elderly concession card"
    assert message["subject"]["zh-Hans"] == "已收到您的申请：Elderly concession card", "no other name is known"
    assert set(message["body"]) == {"zh-Hans", "zh-Hant", "en"}
    assert message["read"] is False
    [delivery] = deliveries(notify_database, wang)
    assert (delivery.event_id, delivery.channel, delivery.status) == (event.id, "mail", "pending")


def test_inbox_names_the_agent_who_acted_for_its_owner(notify_database: Database, wang: Actor) -> None:
    notify(
        notify_database, envelope(case_event(wang)), replace(envelope(case_event(wang, number="N-2")), actor="agent")
    )
    lookups: list[Any] = []

    def helpers_of(numbers: Any) -> dict[str, dict[str, str]]:
        lookups.append(numbers)
        return {"N-2": {"case.submitted": "Chen"}}

    with notify_database.transaction() as session:
        page = queries.list_inbox(session, wang.subject, None, 20)
    shown = queries.present_inbox(page, lambda _: {}, "https://hall.example", helpers_of)["items"]
    named = {each["number"]: "Chen submitted this application for you." in each["body"]["en"] for each in shown}
    assert named == {"N-1": False, "N-2": True}
    assert lookups == [{"N-2"}], "nobody is asked about what people have done themselves"


def test_duplicate_event_is_deduplicated(notify_database: Database, wang: Actor) -> None:
    event = envelope(case_event(wang))
    notify(notify_database, event, event)
    assert len(inbox(notify_database, wang)["items"]) == 1
    assert len(deliveries(notify_database, wang)) == 1


def test_parts_that_were_filed_together_are_one_message_about_all_of_them(
    notify_database: Database, wang: Actor
) -> None:
    first, second = (replace(case_event(wang, number=number), joint="J-1", joint_item="birth") for number in ("1", "2"))
    later = replace(case_event(wang, number="3"), joint="J-1")
    notify(notify_database, envelope(first), envelope(second), envelope(later))
    notified = [(message["number"], message["item"]) for message in inbox(notify_database, wang)["items"]]
    assert sorted(notified) == [("3", "elderly-card"), ("J-1", "birth")], "a later part is news of its own"
    assert len(deliveries(notify_database, wang)) == 2


def test_evidence_shared_by_parts_of_a_joint_case_is_not_notified_per_part(
    notify_database: Database, wang: Actor
) -> None:
    about = ("elderly-card", "civil-affairs", "330100", "benefit", wang.subject, "photo", "provided")
    notify(notify_database, envelope(CaseEvidenceAnswered("N-1", *about)))
    notify(notify_database, envelope(CaseEvidenceAnswered("N-2", *about, joint="N-9")))
    assert [message["number"] for message in inbox(notify_database, wang)["items"]] == ["N-1"]


def test_rollback_leaves_no_message(notify_database: Database, wang: Actor) -> None:
    def handle_and_fail() -> None:
        with notify_database.transaction() as session:
            notify_applicant(session, envelope(case_event(wang)))
            session.exec_driver_sql("SELECT 1 / 0")

    with pytest.raises(DataError):
        handle_and_fail()
    assert inbox(notify_database, wang)["items"] == []
    assert deliveries(notify_database, wang) == []


def test_a_new_account_is_welcomed_in_the_inbox_only(notify_database: Database, wang: Actor) -> None:
    with notify_database.transaction() as session:
        welcome(session, envelope(AccountRegistered(wang.subject)))
    [message] = inbox(notify_database, wang)["items"]
    assert message["subject"]["en"] == "Welcome to the service hall"
    assert message["number"] is None
    assert deliveries(notify_database, wang) == []


@pytest.mark.parametrize("channel", ["inbox", "mail"])
def test_only_preferred_channels_are_used(notify_database: Database, wang: Actor, channel: str) -> None:
    prefer(notify_database, wang, locale="en", channels=[channel])
    notify(notify_database, envelope(case_event(wang)))
    notified = {"inbox": len(inbox(notify_database, wang)["items"]), "mail": len(deliveries(notify_database, wang))}
    assert notified == {"inbox": 0, "mail": 0} | {channel: 1}


def test_inbox_is_paginated_newest_first(notify_database: Database, wang: Actor) -> None:
    events = [envelope(case_event(wang, number=f"N-{hour}"), AT + timedelta(hours=hour)) for hour in range(5)]
    # two at the same moment must not fall between two pages
    events.append(envelope(case_event(wang, RatingInvited, "N-same"), events[2].time))
    notify(notify_database, *events)
    pages, cursor = [], None
    while True:
        page = inbox(notify_database, wang, cursor, limit=2)
        pages.append([message["number"] for message in page["items"]])
        cursor = page["next"]
        if cursor is None:
            break
    assert [len(page) for page in pages] == [2, 2, 2]
    numbers = [number for page in pages for number in page]
    assert set(numbers) == {"N-0", "N-1", "N-2", "N-3", "N-4", "N-same"}
    assert [number for number in numbers if number != "N-same"] == ["N-4", "N-3", "N-2", "N-1", "N-0"]


def cursor_of(at: str) -> str:
    return base64.urlsafe_b64encode(json.dumps([at, str(uuid.UUID(int=1))]).encode()).decode()


def test_a_cursor_may_have_any_time_zone(notify_database: Database, wang: Actor) -> None:
    notify(notify_database, envelope(case_event(wang)))
    # PostgreSQL accepts no time zone with such an offset
    odd = timezone(timedelta(hours=23, minutes=59, seconds=59))
    for at, shown in ((AT + timedelta(seconds=1), 1), (AT, 0)):
        assert len(inbox(notify_database, wang, cursor_of(at.astimezone(odd).isoformat()))["items"]) == shown


FOREIGN = (
    *("", "x", "bnVsbA==", "WzEsMl0=", "\xe9", base64.urlsafe_b64encode(b"[" * 100_000).decode()),
    *map(cursor_of, ("2026-03-04T05:06:07", "0001-01-01T00:00:00+23:59", "9999-12-31T23:59:59-23:59", "x")),
)


@pytest.mark.parametrize("cursor", FOREIGN)
def test_malformed_cursor_is_rejected(notify_database: Database, wang: Actor, cursor: str) -> None:
    with pytest.raises(InvalidInput):
        inbox(notify_database, wang, cursor)


def test_reading_is_marked_and_only_the_recipient_can(notify_database: Database, wang: Actor) -> None:
    notify(notify_database, envelope(case_event(wang)), envelope(case_event(wang, CaseAccepted)))
    first, second = (message["id"] for message in inbox(notify_database, wang)["items"])
    with pytest.raises(NotFound):
        read(notify_database, Actor("li", "web"), first)
    read(notify_database, wang, first)
    read(notify_database, wang, first)
    assert {message["id"]: message["read"] for message in inbox(notify_database, wang)["items"]} == {
        first: True,
        second: False,
    }


@pytest.mark.parametrize("message_id", ["", "x", str(uuid.UUID(int=1))])
def test_an_unknown_message_is_not_found(notify_database: Database, wang: Actor, message_id: str) -> None:
    with pytest.raises(NotFound):
        read(notify_database, wang, message_id)


def test_preferences_are_stored(notify_database: Database, wang: Actor) -> None:
    def stored() -> tuple[str | None, list[str]]:
        with notify_database.transaction() as session:
            chosen = preference_commands.get(session, wang.subject, "Asia/Shanghai")
        return chosen["locale"], chosen["channels"]

    assert stored() == (None, ["inbox", "mail"])
    prefer(notify_database, wang, locale="zh-Hant", channels=["mail", "inbox", "mail"])
    assert stored() == ("zh-Hant", ["inbox", "mail"])
    prefer(notify_database, wang, locale="en", channels=["mail"])
    assert stored() == ("en", ["mail"])


@pytest.mark.parametrize(
    ("preferences", "pointers"),
    [
        ({"locale": "tlh", "channels": ["mail"]}, ["/locale"]),
        ({"channels": ["mail"]}, ["/locale"]),
        ({"locale": "en", "channels": []}, ["/channels"]),
        ({"locale": "en"}, ["/channels"]),
        ({"locale": None, "channels": ["pigeon", "mail", "fax"]}, ["/locale", "/channels/0", "/channels/2"]),
    ],
)
def test_every_wrong_preference_is_named(
    notify_database: Database, wang: Actor, preferences: dict[str, Any], pointers: list[str]
) -> None:
    with pytest.raises(InvalidInput) as raised:
        prefer(notify_database, wang, **preferences)
    assert [fault["pointer"] for fault in raised.value.faults] == pointers


def test_anonymous_actor_has_no_inbox() -> None:
    with pytest.raises(NotPermitted):
        commands.require_subject(Actor("", ""), "read_inbox")


def test_draft_notice_is_deduplicated_and_leaves_no_cursor(notify_database: Database, wang: Actor) -> None:
    notice = envelope(DraftExpiring(str(uuid.uuid4()), "d-1", "elderly-card", wang.subject))
    for _ in range(2):
        with notify_database.transaction() as session:
            inbox_of_events.receive(session, notice, notify_of_draft)
    assert len(inbox(notify_database, wang)["items"]) == len(deliveries(notify_database, wang)) == 1
    cursor = text("SELECT count(*) FROM inbox_cursor WHERE subject = :subject")
    with notify_database.transaction() as session:
        assert session.execute(cursor, {"subject": notice.subject}).scalar_one() == 0


def test_the_notice_of_a_withdrawal_names_the_successor(notify_database: Database, wang: Actor) -> None:
    with notify_database.transaction() as session:
        for successor in ("-", "new"):
            notice = envelope(DraftItemWithdrawn(str(uuid.uuid4()), "d-1", "old", wang.subject, successor))
            inbox_of_events.receive(session, notice, notify_of_draft)
        page = queries.list_inbox(session, wang.subject, None, 20)
    shown = {
        each["page"]: each for each in queries.present_inbox(page, lambda item: {"en": f"{item} card"}, "")["items"]
    }
    assert 'no longer offer "old card"' in shown["/items/new"]["body"]["en"]
    assert 'apply for the new service "new card" instead' in shown["/items/new"]["body"]["en"]
    assert "ask at a service hall" in shown["/items/old"]["body"]["en"]
    assert shown["/items/new"]["number"] is None
