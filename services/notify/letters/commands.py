"""The use cases for letters: officers print them, post them, and note which ones came back.

The text and the address of a letter are read when it is printed, and never stored. A letter is not printed if it no
longer fits the state of its case, or if its recipient has no address any more. The sender then decides what to do with
it.
"""

from __future__ import annotations

import uuid
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass
from typing import Any, Protocol

from chassis.db.database import Database
from chassis.util.timestamps import time_view
from onehall.contracts.actors import Actor
from onehall.contracts.countries import MAINLAND
from onehall.contracts.errors import Fault, InvalidInput, NotFound
from services.notify import delivery_receipts
from services.notify.channels.base import Receipt
from services.notify.contact_and_case_client import Contact
from services.notify.custom_templates import store as texts
from services.notify.custom_templates.cache import chosen
from services.notify.custom_templates.store import Text
from services.notify.domain import LETTER, Form
from services.notify.kinds.table import kind_of
from services.notify.letters import store
from services.notify.letters.domain import CAME_BACK, MAX_BATCH_SIZE, Office, number_of, office_of, range_of
from services.notify.rendering import CaseState, ItemNames, Topic, known_locale, render_as


class Directory(Protocol):
    """Reads the data that is needed to print letters. Every method may raise `ApiUnavailable`."""

    def contacts(self, subjects: Collection[str]) -> Mapping[str, Contact]: ...

    def case_states(self, numbers: Collection[str]) -> Mapping[str, CaseState]: ...

    def item_names(self, item: str) -> ItemNames: ...

    def postal_addresses(
        self, subjects: Collection[str], printer: Mapping[str, str | None]
    ) -> Mapping[str, Mapping[str, str]]: ...

    def case_addresses(self, numbers: Collection[str], printer: Mapping[str, str | None]) -> Mapping[str, str]: ...


def list_letters(database: Database, actor: Actor, directory: Directory) -> dict[str, Any]:
    """Return the letters that the officer can print now, and the batches that are printed but not posted.

    In the response, `items` are the oldest `MAX_BATCH_SIZE` letters, and `more` is how many others wait. Raise
    `NotPermitted`.
    """
    office = office_of(actor)
    printable, stale = _find_printable(database, office, directory)
    with database.transaction() as session:
        total = store.count_waiting(session, office) if len(printable) >= MAX_BATCH_SIZE else 0
        batches = store.list_batches(session, office)
    return {
        "items": [
            {"letter": number_of(row.id), "event": row.event, "number": row.number, "at": time_view(row.created_at)}
            for row in printable[:MAX_BATCH_SIZE]
        ],
        "more": max(0, total - len(stale) - MAX_BATCH_SIZE),
        "batches": [{"id": row.id, "printed_at": time_view(row.printed_at), "letters": row.letters} for row in batches],
    }


def begin_batch(database: Database, actor: Actor, directory: Directory) -> str | None:
    """Put all letters that can be printed now, at most `MAX_BATCH_SIZE`, into a new batch, and return its id. Return
    None if there are no letters to print."""
    office = office_of(actor)
    printable, stale = _find_printable(database, office, directory)
    batch = str(uuid.uuid4())
    with database.transaction() as session:
        store.requeue(session, [row.id for row in stale])
        is_filled = store.put_into_batch(session, office, [row.id for row in printable[:MAX_BATCH_SIZE]], batch) > 0
    return batch if is_filled else None


@dataclass(frozen=True, slots=True)
class _Letters:
    """The data from which the letters of one batch are written while they are printed."""

    office: Office
    base_url: str
    case_states: Mapping[str, CaseState]
    contacts: Mapping[str, Contact]
    addresses: Mapping[str, Mapping[str, str]]
    case_addresses: Mapping[str, str]
    published: Mapping[tuple[str, str], Text]

    def can_reach(self, row: Any) -> bool:
        return row.recipient in self.contacts and (row.recipient in self.addresses or row.number in self.case_addresses)

    def _address(self, row: Any) -> Mapping[str, str]:
        if row.recipient in self.addresses:
            return self.addresses[row.recipient]
        parts = {"addressee": self.contacts[row.recipient].name, "street": self.case_addresses[row.number]}
        return parts | {"region": "", "postal_code": "", "country": MAINLAND}

    def write(self, row: Any, names: ItemNames) -> dict[str, Any]:
        contact, case_state = self.contacts[row.recipient], self.case_states[row.number]
        locale = known_locale(row.locale, contact.locale)
        topic = Topic(row.event, row.number, row.item, self.office.department, case_state, answer_by=row.answer_by)
        own = chosen(self.published, row.event, LETTER)
        custom_text = own.texts[locale] if own else None
        text = render_as(Form.PAPER, topic, locale, names, self.base_url, contact.name, custom_text)
        return {
            "letter": number_of(row.id),
            "number": row.number,
            "locale": locale,
            "name": contact.name,
            "subject": text.subject,
            "body": text.body,
            "link": topic.link(self.base_url),
            "address": self._address(row),
            "department": self.office.department,
            "department_name": case_state.department_name,
            "hall_name": _hall_name(self.office, case_state),
        }


def print_batch(database: Database, actor: Actor, directory: Directory, batch: str, base_url: str) -> dict[str, Any]:
    """Return the letters of a batch for printing, with their texts and addresses.

    Letters that cannot be printed any more are removed from the batch. Raise `NotFound` if no letter is left, and
    `NotPermitted`.
    """
    office = office_of(actor)
    with database.transaction() as session:
        rows = store.list_printed(session, office, batch)
        published = texts.list_published(session)
    if not rows:
        raise NotFound("batch", "")
    recipients = {row.recipient for row in rows}
    printer = {"subject": actor.subject, "department": office.department, "hall": office.hall}
    case_states, contacts = _case_states(rows, directory), directory.contacts(recipients)
    addresses = directory.postal_addresses(recipients, printer)
    printable, _ = _sort(rows, case_states)
    without = {subject for subject, contact in contacts.items() if not contact.has_address} - addresses.keys()
    numbers = {
        row.number for row in printable if row.recipient in without and case_states[row.number].has_postal_address
    }
    of_cases = directory.case_addresses(numbers, printer) if numbers else {}
    letters = _Letters(office, base_url, case_states, contacts, addresses, of_cases, published)
    reached = [row for row in printable if letters.can_reach(row)]
    if lost := [row.id for row in rows if row not in reached]:
        with database.transaction() as session:
            store.requeue(session, lost)
    if not reached:
        raise NotFound("batch", "")
    return {"items": [letters.write(row, directory.item_names(row.item)) for row in reached]}


def post_batch(database: Database, actor: Actor, batch: str) -> int:
    """Save that the letters of a batch were posted, and return how many there are. A second call changes nothing."""
    office = office_of(actor)
    with database.transaction() as session:
        return store.post(session, office, batch)


def note_return(database: Database, actor: Actor, number: str, reason: str) -> None:
    """Save that the post has returned the letter with this number. Its notification is then sent on another channel, if
    there is one.

    Raise `InvalidInput` and `NotPermitted`.
    """
    office = office_of(actor)
    if reason not in CAME_BACK:
        raise InvalidInput([Fault(pointer="/reason", rule="enum", value=list(CAME_BACK))])
    ids = range_of(number)
    with database.transaction() as session:
        delivery = store.find_posted(session, office, *ids) if ids else None
        if delivery is None:
            raise InvalidInput([Fault(pointer="/letter", rule="postedLetter", value=None)])
        changed = delivery_receipts.settle(session, [Receipt(delivery, LETTER, reason)])
    delivery_receipts.report(changed)


def _find_printable(database: Database, office: Office, directory: Directory) -> tuple[list[Any], list[Any]]:
    """Return the oldest letters that can be printed, and the letters before them that cannot.

    The first list has at least `MAX_BATCH_SIZE` letters, unless there are fewer. So letters whose case has moved on
    never hide those that came after them.
    """
    printable: list[Any] = []
    stale: list[Any] = []
    last = None
    while len(printable) < MAX_BATCH_SIZE:
        with database.transaction() as session:
            waiting = store.list_waiting(session, office, MAX_BATCH_SIZE, last)
        fitting, others = _sort(waiting, _case_states(waiting, directory))
        printable += fitting
        stale += others
        if len(waiting) < MAX_BATCH_SIZE:
            break
        last = waiting[-1]
    return printable, stale


def _case_states(rows: Sequence[Any], directory: Directory) -> Mapping[str, CaseState]:
    numbers = {row.number for row in rows}
    return directory.case_states(numbers) if numbers else {}


def _sort(rows: Sequence[Any], case_states: Mapping[str, CaseState]) -> tuple[list[Any], list[Any]]:
    """Divide letters into two lists: those whose text still fits the state of their case, and all others."""
    printable = [row for row in rows if not row.is_over and _is_true(row.event, case_states.get(row.number))]
    return printable, [row for row in rows if row not in printable]


def _is_true(event: str, case_state: CaseState | None) -> bool:
    return case_state is not None and kind_of(event).is_still_true(case_state.status, case_state.decision)


def _hall_name(office: Office, case_state: CaseState) -> ItemNames | None:
    """Return the name of the hall where the officer works. If they work at no hall, return the name of the first hall
    in the region of the case."""
    return case_state.halls.get(office.hall or "") or next(iter(case_state.halls.values()), None)
