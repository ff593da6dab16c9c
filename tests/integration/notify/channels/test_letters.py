"""Letters: who gets one, who prints it, and what happens to it then."""

from __future__ import annotations

import re
import uuid
from collections.abc import Collection, Iterator, Mapping
from datetime import UTC, datetime
from typing import Any

import pytest

from chassis.db.database import Database
from chassis.domain.responses.bookings import BookingNotice
from chassis.domain.working_days import LOCAL, WEEKDAYS
from onehall.contracts.actors import Actor
from onehall.contracts.errors import InvalidInput, NotFound, NotPermitted
from services.notify import delivery_tracking, store
from services.notify.channels.letter import Letter
from services.notify.contact_and_case_client import Contact, Matter
from services.notify.deliveries import NOTIFICATION
from services.notify.domain import DEFAULT_CHANNELS
from services.notify.letters import commands as letters
from services.notify.letters import queries
from services.notify.preferences import commands as preferences
from services.notify.rendering import CaseState
from services.notify.sender.content_lookup import Notifications
from tests.support.checks.query_cost import require_same_cost
from tests.support.fakes.mail_delivery import Directory, MailServer, Office

OFFICER = Actor("an-officer", "web", roles=("officer",), department="civil-affairs")
HALLS = {"civic-centre": {"en": "Civic Centre hall"}}
WAITS = CaseState("correction_requested", department="civil-affairs", halls=HALLS)
ASKED, HAPPENED = "case.correction-requested", "case.accepted"
ADDRESS = {"addressee": "Wang", "street": "1 Long Road", "region": "Town", "postal_code": "1", "country": "DE"}
OPERATOR = Actor("o", "web", roles=("operator",))


class Registry(Directory):
    """A fake of `identity`, which has the addresses. Everybody in `addresses` has a postal address, and only `nobody`
    has no email address."""

    def __init__(self) -> None:
        super().__init__()
        self.addresses = {"nobody": ADDRESS, "wang": ADDRESS}
        self.printers: list[Mapping[str, str | None]] = []

    def contacts(self, subjects: Collection[str]) -> dict[str, Contact]:
        known = super().contacts(subjects)
        return {
            subject: Contact(contact.email, "en", "Wang", letter="yes" if subject in self.addresses else "")
            for subject, contact in known.items()
        }

    def agents(self, matters: Collection[Matter]) -> dict[Matter, list[str]]:
        return {}

    def bookings(self, ids: Collection[str]) -> dict[str, BookingNotice]:
        return {}

    def case_states(self, numbers: Collection[str]) -> dict[str, CaseState]:
        return {number: self.cases.get(number, WAITS) for number in numbers}

    def postal_addresses(
        self, subjects: Collection[str], printer: Mapping[str, str | None]
    ) -> dict[str, dict[str, str]]:
        self.printers.append(printer)
        return {subject: self.addresses[subject] for subject in subjects if subject in self.addresses}


class LetterHarness(Office):
    """Sends mails and letters in these tests. Its methods also act for the officers who print the letters."""

    def __init__(self, database: Database, server: MailServer) -> None:
        super().__init__(database)
        self.directory = Registry()
        self.replica = self.sender(
            {"mail": [server.provider()], "letter": [Letter()]},
            {NOTIFICATION: Notifications(self.directory, "https://hall.example")},
            fallbacks=("mail", "letter"),
        )
        self.send(self.replica)

    def notify(self, recipient: str, event: str = ASKED, number: str | None = None) -> str:
        about = number or str(uuid.uuid4()), "elderly-card"
        with self.database.transaction() as session:
            notice = store.Notice(str(uuid.uuid4()), event, recipient, datetime.now(UTC), *about)
            store.add_notification(session, notice, DEFAULT_CHANNELS)
        self.send(self.replica)
        return about[0]

    def letters(self) -> dict[str, Any]:
        with self.database.transaction() as session:
            found = delivery_tracking.find(session, delivery_tracking.Filters())
        return {row.number: (row.status, row.last_error) for row in found if row.channel == "letter"}

    def listed(self, actor: Actor = OFFICER) -> list[str]:
        return [each["number"] for each in letters.list_letters(self.database, actor, self.directory)["items"]]

    def begin(self) -> str | None:
        return letters.begin_batch(self.database, OFFICER, self.directory)

    def print(self, batch: str | None, actor: Actor = OFFICER) -> list[dict[str, Any]]:
        printed = letters.print_batch(self.database, actor, self.directory, str(batch), "https://hall.example")
        return list(printed["items"])


@pytest.fixture
def room(notify_database: Database) -> Iterator[LetterHarness]:
    server = MailServer()
    server.start()
    harness = LetterHarness(notify_database, server)
    yield harness
    harness.run("TRUNCATE deliveries, preferences, news_channels")
    harness.close()
    server.stop()


def choose(harness: LetterHarness, subject: str, **topics: list[str]) -> None:
    with harness.database.transaction() as session:
        preferences.save(session, subject, {"locale": "en", "channels": ["inbox", "mail"], "topics": topics}, "UTC")


def test_action_notice_falls_back_to_a_letter(room):
    number = room.notify("nobody")
    room.notify("nobody", HAPPENED)
    room.notify("wang")
    assert room.letters() == {number: ("pending", "printing")}
    assert room.listed() == [number]


def test_who_has_no_postal_address_either_is_not_reached(room):
    room.directory.addresses = {}
    number = room.notify("nobody")
    assert room.letters() == {number: ("failed", "no-address")}
    assert room.listed() == []


def test_letters_can_be_chosen_only_for_non_urgent_topics(room):
    choose(room, "wang", progress=["letter"])
    room.directory.cases = {"N-1": CaseState("accepted", department="civil-affairs")}
    room.notify("wang", HAPPENED, "N-1")
    assert room.listed() == ["N-1"]
    with pytest.raises(InvalidInput) as refused:
        choose(room, "wang", drafts=["letter"])
    assert refused.value.faults[0]["value"] == ["inbox", "mail"]
    choose(room, "wang", progress=["mail"])
    assert room.letters() == {}, "people can take their choice back before the letter is printed"


def test_a_letter_is_printed_once_unless_somebody_asks_again(room):
    number = room.notify("nobody")
    batch = room.begin()
    assert (room.listed(), room.begin()) == ([], None)
    [letter] = room.print(batch)
    assert letter == room.print(batch)[0], "the same batch can be printed again"
    assert (letter["number"], letter["address"], letter["locale"]) == (number, ADDRESS, "en")
    assert letter["subject"].startswith("Your application needs something more")
    assert letter["link"] == f"https://hall.example/cases/{number}"
    assert letter["hall_name"] == HALLS["civic-centre"]
    assert room.directory.printers[0] == {"subject": "an-officer", "department": "civil-affairs", "hall": None}
    room.make_due()
    room.send(room.replica)
    assert room.letters() == {number: ("printed", "printed")}, "the sender leaves printed letters alone"


def test_posted_letter_is_sent_and_a_returned_one_records_the_reason(room):
    number = room.notify("nobody")
    batch = room.begin()
    [letter] = room.print(batch)
    with pytest.raises(InvalidInput):
        letters.note_return(room.database, OFFICER, letter["letter"], "moved")
    assert letters.post_batch(room.database, OFFICER, str(batch)) == 1
    assert letters.post_batch(room.database, OFFICER, str(batch)) == 0
    assert room.letters() == {number: ("sent", None)}
    assert re.fullmatch("([0-9A-F]{4}-){2}[0-9A-F]{4}", letter["letter"])
    for wrong in ((letter["letter"], "lost"), ("3F2A", "moved"), ("0" * 12, "moved")):
        with pytest.raises(InvalidInput):
            letters.note_return(room.database, OFFICER, *wrong)
    letters.note_return(room.database, OFFICER, letter["letter"].lower().replace("-", " "), "moved")
    assert room.letters() == {number: ("failed", "undelivered moved")}


def test_stale_letter_is_neither_listed_nor_printed(room):
    early, late = room.notify("nobody"), room.notify("nobody")
    room.directory.cases[early] = CaseState("accepted", department="civil-affairs")
    assert room.listed() == [late]
    batch = room.begin()
    room.directory.cases[late] = CaseState("accepted", department="civil-affairs")
    with pytest.raises(NotFound):
        room.print(batch)
    room.send(room.replica)
    assert room.letters() == {early: ("failed", "expired"), late: ("failed", "expired")}


def test_stale_letters_do_not_hide_later_ones(room, monkeypatch):
    monkeypatch.setattr(letters, "MAX_BATCH_SIZE", 2)
    numbers = [room.notify("nobody") for _ in range(8)]
    for number in numbers[:5]:
        room.directory.cases[number] = CaseState("accepted", department="civil-affairs")
    listed = letters.list_letters(room.database, OFFICER, room.directory)
    assert ([each["number"] for each in listed["items"]], listed["more"]) == (numbers[5:7], 1)
    assert [each["number"] for each in room.print(room.begin())] == numbers[5:7]
    assert room.listed() == numbers[7:]


def test_newer_letter_supersedes_an_obsolete_one_of_its_case(room):
    choose(room, "wang", progress=["letter"], action=["letter"])
    room.notify("wang", HAPPENED, "N-1")
    room.notify("wang", HAPPENED, "N-2")
    room.notify("wang", ASKED, "N-1")
    room.notify("wang", "reminder.answer-due", "N-1")
    listed = letters.list_letters(room.database, OFFICER, room.directory)["items"]
    assert [(each["number"], each["event"]) for each in listed] == [
        ("N-2", HAPPENED),
        ("N-1", ASKED),
        ("N-1", "reminder.answer-due"),
    ]


@pytest.mark.parametrize(
    "actor",
    [
        Actor("a-citizen", "web"),
        Actor("a-clerk", "hall", "hall", roles=("clerk",), department="civil-affairs"),
        OPERATOR,
        Actor("an-officer", "web", roles=("officer",)),
        Actor("a-citizen", "web", roles=("officer",), department="civil-affairs", act="another"),
    ],
)
def test_letters_are_for_officers_only(room, actor):
    room.notify("nobody")
    batch = room.begin()
    with pytest.raises(NotPermitted):
        room.listed(actor)
    with pytest.raises(NotPermitted):
        room.print(batch, actor)
    with pytest.raises(NotPermitted):
        letters.post_batch(room.database, actor, str(batch))
    with pytest.raises(NotPermitted):
        letters.note_return(room.database, actor, "0" * 12, "moved")


def test_officers_see_those_of_their_department_and_of_their_hall_s_region(room):
    number = room.notify("nobody")
    here, there = (
        Actor("o", "web", roles=("officer",), department="civil-affairs", hall=hall)
        for hall in ("civic-centre", "far-away")
    )
    elsewhere = Actor("o", "web", roles=("officer",), department="parks")
    assert [room.listed(actor) for actor in (here, there, elsewhere)] == [[number], [], []]
    batch = room.begin()
    for actor in (there, elsewhere):
        with pytest.raises(NotFound):
            room.print(batch, actor)
        assert letters.post_batch(room.database, actor, str(batch)) == 0


def test_a_letter_that_nobody_posts_shows_up_for_operators(room):
    room.notify("nobody")
    room.notify("nobody")
    room.begin()
    room.notify("nobody")
    monday, thursday = datetime(2026, 3, 9, 2, tzinfo=UTC), datetime(2026, 3, 5, tzinfo=LOCAL)
    assert queries.late_since(monday, 2, WEEKDAYS) == thursday
    with room.database.transaction() as session:
        assert queries.list_late(session, queries.late_since(datetime.now(UTC), 1, WEEKDAYS)) == []
        [late] = queries.list_late(session, datetime.now(UTC))
    assert (late["department"], late["letters"]) == ("civil-affairs", 3)


def test_delivery_status_follows_printing_and_posting(room):
    number = room.notify("nobody")

    def seen() -> dict[str, Any]:
        with room.database.transaction() as session:
            items = delivery_tracking.list_of_case(session, OPERATOR, number, None)["items"]
        return next(each for each in items if each["channel"] == "letter")

    assert (seen()["status"], seen()["reason"], seen()["next_try"]) == ("waiting", "printing", None)
    batch = room.begin()
    assert (seen()["status"], seen()["reason"]) == ("waiting", "printed")
    letters.post_batch(room.database, OFFICER, str(batch))
    assert (seen()["status"], seen()["reason"]) == ("sent", None)


def test_many_letters_are_listed_with_as_many_queries_as_one(room):
    require_same_cost(room.database, lambda: room.notify("nobody"), room.listed)
