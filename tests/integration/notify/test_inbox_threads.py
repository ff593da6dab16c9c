"""Inbox threads: one for each case or conversation, with unread marks."""

from __future__ import annotations

import uuid
from datetime import UTC, datetime, timedelta
from typing import Any

import pytest

from chassis.db.database import Database
from onehall.contracts import security
from onehall.contracts.envelope import Envelope
from onehall.contracts.events import CaseAccepted, CaseApproved, CaseSubmitted, CorrectionRequested
from services.notify import inbox_threads, store
from services.notify.domain import INBOX
from services.notify.handlers.applicants import notify_applicant
from tests.support.checks.sql_counter import counting

AT = datetime(2026, 12, 1, 8, tzinfo=UTC)
NAMES = {"zh-Hans": "老年人优待证", "zh-Hant": "敬老優待證", "en": "Elderly concession card"}


class Inbox:
    def __init__(self, database: Database) -> None:
        self.database = database
        self.owner = f"wang-{uuid.uuid4()}"
        self.now = AT

    def notify(self, event: str, number: str | None = None, item: str | None = None, **more: Any) -> None:
        self.now += timedelta(hours=1)
        notice = store.Notice(str(uuid.uuid4()), event, self.owner, self.now, number, item, **more)
        with self.database.transaction() as session:
            store.add_notification(session, notice, [INBOX])

    def handle_event(self, event: Any) -> None:
        self.now += timedelta(hours=1)
        with self.database.transaction() as session:
            notify_applicant(session, Envelope(str(uuid.uuid4()), 1, self.now, "web", "citizen", event))

    def warn(self, change: str) -> None:
        self.now += timedelta(hours=1)
        notice = store.Notice(str(uuid.uuid4()), "account.security-changed", self.owner, self.now)
        with self.database.transaction() as session:
            store.add_notice(session, notice, change, "notice-1", [])

    def open(self, cursor: str | None = None, limit: int = 20, seen: dict[str, float] | None = None) -> dict[str, Any]:
        with self.database.transaction() as session:
            page = inbox_threads.open_inbox(session, self.owner, cursor, limit, seen)
        return inbox_threads.present_threads(page, lambda item: NAMES, "https://hall.example")

    @property
    def unread(self) -> int:
        with self.database.transaction() as session:
            return inbox_threads.count_unread(session, self.owner)


@pytest.fixture
def inbox(notify_database: Database) -> Inbox:
    return Inbox(notify_database)


def titles(thread: dict[str, Any]) -> list[str]:
    return [message["title"]["zh-Hans"] for message in thread["messages"]]


def test_messages_are_threaded_by_subject_newest_first(inbox: Inbox) -> None:
    about = ("elderly-card", "civil-affairs", "330100", "benefit", inbox.owner)
    inbox.handle_event(CaseSubmitted("N-1", *about))
    inbox.handle_event(CaseSubmitted("N-2", *about))
    inbox.handle_event(CaseAccepted("N-1", *about))
    inbox.notify("message.received", "k7mq-4xhd-w2pn")
    inbox.handle_event(CorrectionRequested("N-2", *about, until="2027-01-06"))
    inbox.notify("message.answered", "k7mq-4xhd-w2pn")
    answered, corrected, accepted = inbox.open()["items"]
    assert (answered["message"], answered["name"], answered["number"]) == ("k7mq-4xhd-w2pn", None, None)
    assert titles(answered) == ["部门答复了您的留言", "我们已收到您的留言"]
    assert (corrected["message"], corrected["name"], corrected["number"]) == (None, NAMES, "N-2")
    assert titles(corrected) == ["您的申请需要补充材料，请在1月6日前补交", "已收到您的申请"]
    assert "2027年1月6日星期三" in corrected["messages"][0]["body"]["zh-Hans"], "the message says what to do by when"
    assert titles(accepted) == ["您的申请材料齐全，已开始办理", "已收到您的申请"]
    assert not [title for thread in (corrected, accepted) for title in titles(thread) if "N-" in title]


def test_the_news_of_a_seen_case_is_not_new_in_the_inbox(inbox: Inbox) -> None:
    inbox.notify("case.approved", "N-1", "elderly-card")
    inbox.notify("case.approved", "N-2", "elderly-card")
    threads = inbox.open(seen={"N-1": inbox.now.timestamp()})["items"]
    assert [(thread["number"], thread["is_new"]) for thread in threads] == [("N-2", True), ("N-1", False)]


def test_the_page_of_a_case_marks_only_the_reader_s_news_that_it_has_shown(inbox: Inbox) -> None:
    other = Inbox(inbox.database)
    other.notify("case.submitted", "N-1", "elderly-card")
    inbox.notify("case.submitted", "N-2", "elderly-card")
    inbox.notify("case.submitted", "N-1", "elderly-card")
    before_acceptance = inbox.now
    inbox.notify("case.accepted", "N-1", "elderly-card")
    for seen_at, unread in ((before_acceptance, 2), (inbox.now, 1)):
        with inbox.database.transaction() as session:
            inbox_threads.mark_cases_read(session, inbox.owner, {"N-1": seen_at.timestamp()})
        assert (inbox.unread, other.unread) == (unread, 1)


def test_security_notices_share_a_thread_and_other_notifications_do_not(inbox: Inbox) -> None:
    inbox.warn(security.PASSWORD_CHANGED)
    inbox.notify("draft.expired", item="elderly-card")
    inbox.notify("draft.expired", item="elderly-card")
    for _ in range(2):
        inbox.notify("work.shared", "30")
    inbox.warn(security.NEW_DEVICE)
    shown = inbox.open()["items"]
    assert [len(thread["messages"]) for thread in shown] == [2, 1, 1, 1, 1]
    assert shown[0]["messages"][0]["notice"] == "notice-1"


def test_opening_the_inbox_marks_shown_threads_as_read(inbox: Inbox) -> None:
    for event in ("case.submitted", "case.accepted"):
        inbox.notify(event, "N-1", "elderly-card")
    inbox.notify("case.submitted", "N-2", "elderly-card")
    assert inbox.unread == 2, "two threads are unread, although there are three messages"
    assert [thread["is_new"] for thread in inbox.open()["items"]] == [True, True]
    assert inbox.unread == 0
    inbox.notify("case.approved", "N-1", "elderly-card")
    assert inbox.unread == 1
    assert [thread["is_new"] for thread in inbox.open()["items"]] == [True, False]
    assert [thread["is_new"] for thread in inbox.open()["items"]] == [False, False]


def test_what_is_on_later_pages_stays_unread_until_they_are_opened(inbox: Inbox) -> None:
    """Somebody who comes back after months has more news than one page shows."""
    for number in range(5):
        inbox.notify("case.submitted", f"N-{number}", "elderly-card")
    inbox.warn(security.NEW_DEVICE)
    inbox.notify("case.accepted", "N-0", "elderly-card")
    cursor, left = None, []
    for _ in range(3):
        page = inbox.open(cursor, 2)
        assert [thread["is_new"] for thread in page["items"]] == [True, True]
        assert page["unread"] == inbox.unread
        cursor = page["next"]
        left.append(page["unread"])
    assert (left, cursor) == ([4, 2, 0], None)


def test_mark_all_read_covers_later_pages_of_the_owner_only(inbox: Inbox) -> None:
    for number in range(3):
        inbox.notify("case.submitted", f"N-{number}", "elderly-card")
    assert inbox.open(limit=1)["unread"] == 2
    with inbox.database.transaction() as session:
        inbox_threads.mark_all_read(session, f"another-{inbox.owner}")
        assert inbox_threads.count_unread(session, inbox.owner) == 2
        inbox_threads.mark_all_read(session, inbox.owner)
    assert inbox.unread == 0


def test_thread_pagination_has_no_duplicates(inbox: Inbox) -> None:
    for event in ("case.submitted", "case.accepted"):
        for number in range(5):
            inbox.notify(event, f"N-{number}", "elderly-card")
    numbers, cursor = [], None
    while True:
        page = inbox.open(cursor, 2)
        numbers += [thread["number"] for thread in page["items"]]
        if (cursor := page["next"]) is None:
            break
    assert numbers == ["N-4", "N-3", "N-2", "N-1", "N-0"]


def test_many_threads_take_one_statement(inbox: Inbox) -> None:
    for number in range(10):
        inbox.notify("case.submitted", f"N-{number}", "elderly-card")
    with counting(inbox.database) as statements:
        inbox.open()
    assert len(statements) == 1


def test_thread_is_truncated_to_its_newest_messages(inbox: Inbox) -> None:
    about = ("elderly-card", "civil-affairs", "330100", "benefit", inbox.owner)
    for _ in range(inbox_threads.MAX_OLDER + 5):
        inbox.handle_event(CaseApproved("N-1", *about))
    [thread] = inbox.open()["items"]
    assert len(thread["messages"]) == inbox_threads.MAX_OLDER + 1


def test_an_acceptance_that_is_decided_in_the_same_step_sends_no_message(inbox: Inbox) -> None:
    about = ("N-1", "elderly-card", "civil-affairs", "330100", "benefit", inbox.owner)
    inbox.handle_event(CaseAccepted(*about, decision="approved"))
    assert inbox.open()["items"] == []
