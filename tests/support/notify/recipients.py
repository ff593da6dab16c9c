"""A test driver for notifications: everybody has addresses, which can become invalid, and each channel has a fake
provider, which can fail."""

from __future__ import annotations

import uuid
from collections.abc import Collection, Mapping
from datetime import UTC, datetime, timedelta
from typing import Any, NamedTuple

from sqlalchemy import text

from chassis.db import job_scheduler
from chassis.db.database import Database
from chassis.domain.responses.bookings import BookingNotice
from chassis.util import request_context
from onehall.contracts.actors import Actor
from services.notify import agent_notices, delivery_receipts, store
from services.notify.channels.base import Message, NotSent, Receipt, Unreachable
from services.notify.channels.letter import Letter
from services.notify.contact_and_case_client import Contact, Matter
from services.notify.deliveries import NOTIFICATION
from services.notify.domain import LETTER, MAIL, NOTIFICATION_CHANNELS, SMS, WECHAT
from services.notify.kinds.topics import DIGEST
from services.notify.letters import commands as letters
from services.notify.preferences import commands as preferences
from services.notify.preferences import digests
from services.notify.rendering import CaseState
from services.notify.sender.content_lookup import Notifications
from services.notify.sender.digest_rendering import Digests
from tests.support.fakes.mail_delivery import Office

OFFICER = Actor("an-officer", "web", roles=("officer",), department="civil-affairs")
ASKED, REFUSED, REOPENED, HAPPENED = "case.correction-requested", "case.refused", "case.reopened", "case.accepted"
BASE_URL = "https://hall.example"
ZONE = "Asia/Shanghai"


_LET_PASS = text(
    """
    WITH passed AS (SELECT make_interval(hours => :hours) AS time), told AS (
        UPDATE messages SET at = at - passed.time FROM passed WHERE recipient = ANY (CAST(:people AS text[]))
    ), planned AS (
        UPDATE schedule SET due_at = due_at - passed.time, next_at = next_at - passed.time
        FROM passed WHERE name = 'digest'
    )
    UPDATE deliveries SET created_at = created_at - passed.time FROM passed
    """
)


class DeliveredMessage(NamedTuple):
    """A message that has reached somebody. `event` is what it is about, and `id` that of its delivery."""

    channel: str
    address: str
    event: str
    id: str


class FakeProvider:
    """A provider that takes messages to all addresses but the `dead` ones. What goes to those in `lost` it takes, and
    reports later that it did not arrive (`returned`). With an `error`, it takes none."""

    max_concurrent = 10
    per_minute = None
    sends_notifications = True

    def __init__(self, name: str, delivered: list[DeliveredMessage]) -> None:
        self.name = name
        self.delivered = delivered
        self.dead: set[str] = set()
        self.lost: set[str] = set()
        self.returned: list[Receipt] = []
        self.error: NotSent | None = None

    async def send(self, message: Message) -> str | None:
        if self.error is not None:
            raise self.error
        if message.address in self.dead:
            raise Unreachable("550")
        if message.address in self.lost:
            self.returned.append(Receipt(message.id, self.name, "5.1.1"))
        else:
            self.delivered.append(DeliveredMessage(self.name, message.address, message.template, message.id))
        return f"{self.name}-{message.id}"

    async def close(self) -> None:
        pass


class Register:
    """A fake of the API. `people` has everybody's addresses, and `cases` the state of each case."""

    def __init__(self) -> None:
        self.people: dict[str, Contact] = {}
        self.cases: dict[str, CaseState] = {}
        self.mandates: dict[str, list[str]] = {}
        self.reported: dict[str, str] = {}

    def report_reached(self, results: Mapping[str, str], about: str) -> None:
        self.reported |= {number: f"{about} {result}" for number, result in results.items()}

    def contacts(self, subjects: Collection[str]) -> dict[str, Contact]:
        return {subject: self.people[subject] for subject in subjects if subject in self.people}

    def agents(self, matters: Collection[Matter]) -> dict[Matter, list[str]]:
        return {matter: self.mandates.get(matter.account, []) for matter in matters}

    def bookings(self, ids: Collection[str]) -> dict[str, BookingNotice]:
        return {}

    def case_states(self, numbers: Collection[str]) -> dict[str, CaseState]:
        return {number: self.cases[number] for number in numbers if number in self.cases}

    def item_names(self, item: str) -> dict[str, str]:
        return {"zh-Hans": "老年人优待证", "zh-Hant": "敬老優待證", "en": "Elderly concession card"}

    def postal_addresses(
        self, subjects: Collection[str], printer: Mapping[str, str | None]
    ) -> dict[str, dict[str, str]]:
        address = {"addressee": "Wang", "street": "1 Long Road", "region": "Town", "postal_code": "1", "country": "DE"}
        return {subject: address for subject in subjects if self.people[subject].letter}

    def case_addresses(self, numbers: Collection[str], printer: Mapping[str, str | None]) -> dict[str, str]:
        return {number: "广安区思源大道2号" for number in numbers if self.cases[number].has_postal_address}


class Town(Office):
    """Notifies people about their cases by email, text message, letter and WeChat. `delivered` is what has reached
    them, except for letters, which `print_letters` returns."""

    def __init__(self, database: Database) -> None:
        super().__init__(database)
        self.run("DELETE FROM schedule WHERE name = 'digest'")
        self.register = Register()
        self.delivered: list[DeliveredMessage] = []
        self.unreachable: list[str] = []
        self.last_event = ""
        self.request: str | None = None
        """The correlation id of the next events."""
        self.carriers = {name: FakeProvider(name, self.delivered) for name in (MAIL, SMS, WECHAT)}
        self.open(MAIL, SMS, LETTER, WECHAT)

    def open(self, *channels: str) -> None:
        """Start two senders that have a provider for these channels, as after a change of their settings. The senders
        before have ended."""
        providers: dict[str, list[Any]] = {name: [each] for name, each in self.carriers.items() if name in channels}
        providers = {MAIL: [], SMS: [], WECHAT: [], LETTER: [Letter()] if LETTER in channels else []} | providers
        fallbacks = [name for name in (MAIL, SMS, LETTER) if name in channels]
        self.replicas = [
            self.sender(
                providers,
                {NOTIFICATION: Notifications(self.register, BASE_URL), DIGEST: Digests(self.register, BASE_URL)},
                fallbacks=fallbacks,
                mark_unreachable=self.unreachable.extend,
            )
            for _ in range(2)
        ]
        self.deliver()

    def settle_in(self, name: str, *, letter: str = "yes", **addresses: str) -> str:
        """Add a person, who has an email address and a phone unless `addresses` says otherwise."""
        person = f"{name}-{uuid.uuid4()}"
        known: dict[str, Any] = {"email": f"{person}@example.org", "phone": f"+86 {person}"} | addresses
        self.register.people[person] = Contact(locale="en", name=name.title(), letter=letter, **known)
        return person

    def choose(self, person: str, **chosen: Any) -> dict[str, Any]:
        with self.database.transaction() as session:
            return preferences.save(session, person, {"locale": "en", "channels": ["inbox", "mail"]} | chosen, ZONE)

    def chosen(self, person: str) -> dict[str, Any]:
        with self.database.transaction() as session:
            return preferences.get(session, person, ZONE)

    def notify(
        self, person: str, event: str, number: str = "", state: str = "accepted", decision: str = "", **more: Any
    ) -> str:
        """Let something happen to a case, whose state is `state` from now on. Notify the applicant, and return the
        number of the case. `more` are other fields of its `CaseState`."""
        number = number or str(uuid.uuid4())
        self.register.cases[number] = CaseState(state, decision=decision or None, department="civil-affairs", **more)
        self.last_event = str(uuid.uuid4())
        notice = store.Notice(
            self.last_event, event, person, datetime.now(UTC), number, "elderly-card", answer_by=more.get("answer_by")
        )
        request_context.correlation_id.set(self.request)
        with self.database.transaction() as session:
            store.add_notification(session, notice, NOTIFICATION_CHANNELS)
        while agent_notices.copy_to_agents(self.database, self.register):
            pass
        self.deliver()
        return number

    def deliver(self) -> None:
        """Send what is due, and save what the providers report."""
        self.send(*self.replicas)
        while returned := [receipt for carrier in self.carriers.values() for receipt in carrier.returned]:
            for carrier in self.carriers.values():
                carrier.returned.clear()
            with self.database.transaction() as session:
                delivery_receipts.settle(session, returned)
            self.send(*self.replicas)

    def pass_hours(self, hours: int) -> None:
        """Let time pass, and send what becomes due in it."""
        with self.database.transaction() as session:
            session.execute(_LET_PASS, {"hours": hours, "people": list(self.register.people)})
        self.pass_minutes(60 * hours)
        self.send_digests(datetime.now(UTC))

    def received_by(self, person: str) -> list[tuple[str, str]]:
        """Return what has reached this person other than by letter: pairs of a channel and an event."""
        known = self.register.people[person]
        return [(each.channel, each.event) for each in self.delivered if each.address in (known.email, known.phone)]

    def let_digests_come(self) -> None:
        self.send_digests(datetime.now(UTC) + timedelta(days=8))

    def send_digests(self, now: datetime) -> None:
        job_scheduler.run_due(self.database, "notify", DIGEST, lambda session, due: digests.send(session, due.key), now)
        self.deliver()

    def print_letters(self) -> list[dict[str, Any]]:
        """Print and post all letters that wait, as officers do each morning. Return them."""
        batch = letters.begin_batch(self.database, OFFICER, self.register)
        if batch is None:
            return []
        printed = letters.print_batch(self.database, OFFICER, self.register, batch, BASE_URL)["items"]
        letters.post_batch(self.database, OFFICER, batch)
        return list(printed)

    def waiting_letters(self) -> list[str]:
        """Return the events of the letters that an officer can print now."""
        found = letters.list_letters(self.database, OFFICER, self.register)["items"]
        return [each["event"] for each in found]

    def change(self, statement: str, **values: Any) -> None:
        with self.database.transaction() as session:
            session.execute(text(statement), values)

    def deliveries(self, person: str) -> dict[str, tuple[str, str | None]]:
        """Return the status and the last error of each delivery to a person, by event and channel."""
        query = text("SELECT event, channel, status, last_error FROM deliveries WHERE recipient = :person")
        with self.database.transaction() as session:
            rows = session.execute(query, {"person": person}).all()
        return {f"{row.event} {row.channel}": (row.status, row.last_error) for row in rows}
