"""Reads messages to departments: a person's own, those of a department, and published ones."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import UTC, datetime, timedelta
from typing import Any, Final

from chassis.db import job_scheduler
from chassis.domain.department_filter import Competence, find_competence
from chassis.domain.region_filter import township_or_area
from chassis.domain.text_placeholders import UNREADABLE
from chassis.domain.working_days import day_of
from chassis.util import readable_codes
from chassis.util.pagination import decode, page, require_limit
from onehall.contracts.actors import Actor, Mandate
from onehall.contracts.errors import Fault, InvalidInput, NotFound, NotPermitted
from onehall.contracts.record_access import can_read_record
from onehall.contracts.regions import is_within
from services.rating import access_log
from services.rating.domain import is_name
from services.rating.feedback_tickets import queries as tickets
from services.rating.feedback_tickets import staff_names
from services.rating.feedback_tickets import store as ticket_store
from services.rating.feedback_tickets.domain import ASKER, DEPARTMENT, MESSAGE, Entry, Ticket, parties_of
from services.rating.feedback_tickets.views import entry_view
from services.rating.messages import domain, later_lists, publication, store
from services.rating.messages.domain import Message
from services.rating.messages.pii_detection import find_identifying
from services.rating.messages.views import BEGINNING, message_view, published_view
from services.rating.pictures.queries import with_pictures
from services.rating.pictures.store import list_pictures
from services.rating.transaction import Transaction

SILENCE: Final = "message-silence"
"""The type of the scheduled event that closes an answered message if its writer does not reply."""

SHOWN: Final = (tickets.ALL, tickets.MINE, *later_lists.NAMES)
COUNTED_DAYS: Final = 365
MAX_SEARCH: Final = 200
MAX_IDS: Final = 500


def get_message_owner(tx: Transaction, message_id: str, companies: Mapping[str, Sequence[str]]) -> str | None:
    """Return the writer of a message if it is the actor or one of their companies. This gives no access.

    `companies` come from the actor's session, each with the items to which the membership is limited, if any.
    """
    ticket = ticket_store.load(tx.session, message_id) if is_name(message_id) else None
    if ticket is None or ticket.kind != MESSAGE or ticket.asker is None:
        return None
    reader = tx.actor
    if ticket.asker in companies:
        items = tuple(companies[ticket.asker])
        reader = Actor(ticket.asker, reader.client, act=reader.subject, mandate=Mandate(items=items) if items else None)
    return ticket.asker if ASKER in parties_of(reader, ticket) else None


def get_message(tx: Transaction, message_id: str) -> dict[str, Any]:
    """Return a message with its history and what the actor may do with it now. Raise `NotFound` or `NotPermitted` if
    they may not read it."""
    require_readable(tx.actor, ticket_store.load(tx.session, message_id) if is_name(message_id) else None)
    return described(tx, message_id)


def list_statuses(tx: Transaction, ids: Sequence[str]) -> dict[str, dict[str, Any]]:
    """Return the status of messages and the departments that handle them. Notices to staff need this. Unknown messages
    are left out.

    Raise `NotPermitted` for everybody but the platform's own API client that sends notices.
    """
    if not tx.actor.has_scope("contacts") or tx.actor.subject != tx.actor.client:
        raise NotPermitted("list_message_standing")
    if len(ids) > MAX_IDS:
        raise InvalidInput([Fault(pointer="/ids", rule="maxItems", value=MAX_IDS)])
    rows = store.list_statuses(tx.session, [each for each in ids if is_name(each)])
    return {
        row.id: {"status": row.status, "handled_by": tx.places.successors.current(row.department, row.region)}
        for row in rows
    }


def described(tx: Transaction, message_id: str) -> dict[str, Any]:
    """Return a message with its history as the actor sees it. The caller must have checked that the actor is a
    party to it."""
    ticket, message = require_ticket(tx, message_id), store.load(tx, message_id)
    domain.require_not_withheld(tx.actor, ticket, message)
    access_log.log_ticket_access(tx, ticket)
    entries = ticket_store.list_entries(tx, ticket.id)
    shown = message_view(tx, ticket, message) | {
        "actions": list_actions(tx.actor, ticket, message, entries),
        "history": [entry_view(entry) for entry in entries],
        "closes_on": _closes_on(tx, ticket),
    }
    shown = with_pictures(tx, shown)
    if ASKER in parties_of(tx.actor, ticket):
        return shown
    identifying = find_identifying(_list_public_texts(entries)) if "publish" in shown["actions"] else []
    return shown | {
        "merged_into": message.merged_into,
        "merged": len(store.list_merged(tx.session, ticket.id)),
        "offices": _other_offices(tx, ticket) if "hand_on" in shown["actions"] else [],
        "identifying": [{"looks_like": kind, "words": words} for kind, words in identifying],
    }


def list_actions(actor: Actor, ticket: Ticket, message: Message, entries: list[Entry]) -> list[str]:
    """Return what the actor may do now. A message is published word for word, so not while a text is unreadable."""
    actions = domain.actions_of(actor, ticket, message)
    publishing = "correct" if message.publication == domain.PUBLISHED else "publish"
    if publishing in actions and UNREADABLE in _list_public_texts(entries):
        actions.remove(publishing)
    return actions


def _other_offices(tx: Transaction, ticket: Ticket) -> list[dict[str, Any]]:
    """List the other regions in which the department of a message works, so that it can be passed on there. `name` is
    None if the tenant's file does not have it."""
    regions = tx.places.regions_of(str(ticket.find_responsible(tx.places.successors)))
    return [
        {"region": code, "name": tx.places.names.get(code)} for code in regions if not is_within(ticket.region, code)
    ]


def require_ticket(tx: Transaction, message_id: str) -> Ticket:
    ticket = ticket_store.load(tx.session, message_id)
    if ticket is None:
        raise NotFound("message", None)
    return ticket


def require_readable(actor: Actor, ticket: Ticket | None) -> Ticket:
    """Return `ticket` if it is a message that the actor may read.

    Officers of other departments and regions get `NotPermitted`, because the message may have been theirs before it was
    passed on. For everybody else, raise `NotFound`, as if there were no such message.
    """
    if ticket is None or ticket.kind != MESSAGE:
        raise NotFound("message", None)
    if not parties_of(actor, ticket):
        raise NotPermitted("read_message") if actor.has_role("officer") else NotFound("message", None)
    return ticket


def _list_public_texts(entries: list[Entry]) -> tuple[str, ...]:
    return tuple(public.text for public in publication.list_texts(entries))


def texts_to_publish(tx: Transaction, message_id: str, correction: str | None = None) -> tuple[str, ...]:
    """Return the texts that become public if the actor publishes a message now, or sends this `correction`. Return
    nothing if they may not."""
    ticket = ticket_store.load(tx.session, message_id) if is_name(message_id) else None
    if ticket is None or ticket.kind != MESSAGE or not parties_of(tx.actor, ticket):
        return ()
    message = store.load(tx, ticket.id)
    actions = domain.actions_of(tx.actor, ticket, message)
    if correction is None and "publish" in actions:
        return _list_public_texts(ticket_store.list_entries(tx, ticket.id))
    if correction and "correct" in actions and message.publication == domain.PUBLISHED:
        return (correction,)
    return ()


def get_message_number(tx: Transaction, typed: str) -> str | None:
    """Return the number of the message that an officer has typed or pasted, if it is one that they work on. This shows
    no text, so the access log gets no entry."""
    number = readable_codes.formatted(readable_codes.read(typed))
    ticket = ticket_store.load(tx.session, number) if is_name(number) else None
    if ticket is None or ticket.kind != MESSAGE or DEPARTMENT not in parties_of(tx.actor, ticket):
        return None
    return ticket.id


def list_own_messages(tx: Transaction, cursor: str | None, limit: int | None) -> dict[str, Any]:
    """List the messages that the caller has written, the newest first."""
    writer = domain.require_writer(tx.actor)
    size, after = require_limit(limit), _moment(decode(cursor, _is_moment))
    found = ticket_store.list_of_asker(tx.session, MESSAGE, writer, after, size + 1)
    return _page(tx, page(found, size, key=lambda ticket: f"{ticket.created_at.isoformat()} {ticket.id}", view=_same))


def list_answers(tx: Transaction, ids: Sequence[str]) -> dict[str, dict[str, str]]:
    """Return the department's last answer to each of these messages, for the inbox. Messages that the caller has not
    written, or may not read in this session, are left out."""
    writer = domain.require_writer(tx.actor)
    if len(ids) > MAX_IDS:
        raise InvalidInput([Fault(pointer="/ids", rule="maxItems", value=MAX_IDS)])
    valid_ids = [each for each in ids if is_name(each)]
    return store.list_answers(tx, writer, valid_ids, with_restricted=can_read_record(tx.actor))


def list_written(tx: Transaction, cursor: str | None, limit: int | None) -> dict[str, Any]:
    """List the caller's own messages with all their texts. This is a part of the export of all their personal data."""
    listed = list_own_messages(tx, cursor, limit)
    ids = [each["id"] for each in listed["items"] if not each["is_withheld"]]
    pictures = list_pictures(tx.session, ids)
    histories = {
        ticket: [entry_view(entry) | {"pictures": pictures.get((ticket, entry.sequence), [])} for entry in entries]
        for ticket, entries in ticket_store.load_histories(tx, ids).items()
    }
    return listed | {"items": [each | {"history": histories.get(each["id"], [])} for each in listed["items"]]}


def list_work(
    tx: Transaction, shown: str | None, cursor: str | None, limit: int | None, name: str | None = None
) -> dict[str, Any]:
    """List the messages for which the officer is competent, without their texts. `shown` is one of `SHOWN`.

    In the response, `closed` says how many messages were closed with each outcome in the last `COUNTED_DAYS` days. The
    argument `name` is the officer's own name, which is saved for their colleagues.
    """
    listed = _list_for_officer(tx, shown, cursor, limit)
    staff_names.save_name(tx, name)
    names = staff_names.names_of(tx, listed["items"])
    known = store.load_all(tx, [ticket.id for ticket in listed["items"]])
    items = [
        message_view(tx, ticket, known[ticket.id]) | {"assigned_name": names.get(ticket.handler or "")}
        for ticket in listed["items"]
    ]
    return listed | {"items": items}


def list_department_messages(
    tx: Transaction, shown: str | None, cursor: str | None, limit: int | None
) -> dict[str, Any]:
    """List the messages for which the officer is competent, with the beginnings of their texts. Each of them gets
    an entry in the access log, because the officer can read these texts. `list_work` returns the same list without
    texts."""
    listed = _list_for_officer(tx, shown, cursor, limit)
    names = staff_names.names_of(tx, listed["items"])
    items = [
        view | {"assigned_name": names.get(ticket.handler or "")}
        for view, ticket in zip(_page(tx, listed)["items"], listed["items"], strict=True)
    ]
    return listed | {"items": items}


def _list_for_officer(tx: Transaction, shown: str | None, cursor: str | None, limit: int | None) -> dict[str, Any]:
    if shown is not None and shown not in SHOWN:
        raise InvalidInput([Fault(pointer="/show", rule="enum", value=list(SHOWN))])
    if shown in later_lists.NAMES:
        size, after = require_limit(limit), _moment(decode(cursor, _is_moment))
        found = later_lists.list_tickets(tx, shown, after, size + 1)
        listed = page(found, size, key=later_lists.format_position, view=_same)
    else:
        listed = tickets.list_work(tx, MESSAGE, shown, cursor, limit, view=_same)
    since = tx.now - timedelta(days=COUNTED_DAYS)
    closed = store.count_outcomes(tx.session, Competence.of(tx.actor), township_or_area(tx.actor), since)
    return listed | {"closed": {outcome: closed.get(outcome, 0) for outcome in domain.OUTCOMES}}


def list_published(
    tx: Transaction,
    q: str | None,
    kind: str | None,
    department: str | None,
    cursor: str | None,
    limit: int | None,
) -> dict[str, Any]:
    """List the messages that were published, the newest first. With `q`, list only those that match it.
    A `department` also finds the answers of those whose work it has taken over."""
    if q is not None and len(q) > MAX_SEARCH:
        raise InvalidInput([Fault(pointer="/q", rule="maxLength", value=MAX_SEARCH)])
    size, after = require_limit(limit), _moment(decode(cursor, _is_moment))
    competence = find_competence(tx.places.successors, (department or "",))
    found = store.list_published(tx.session, q, kind or None, competence, after, size + 1)
    return page(found, size, key=lambda row: f"{row.published_at.isoformat()} {row.id}", view=published_view)


def get_published(tx: Transaction, message_id: str) -> dict[str, Any]:
    row = store.load_published(tx.session, message_id) if is_name(message_id) else None
    if row is None:
        raise NotFound("message", None)
    return published_view(row)


def _page(tx: Transaction, listed: dict[str, Any]) -> dict[str, Any]:
    """Return a page of messages with more data: for each message, the fields that only messages have, and the beginning
    of its text. This takes one query."""
    tickets_listed: list[Ticket] = listed["items"]
    known = store.load_with_beginnings(tx, [ticket.id for ticket in tickets_listed], BEGINNING)
    access_log.log_messages_access(tx, tickets_listed)
    items = []
    for ticket in tickets_listed:
        message, beginning = known[ticket.id]
        view = message_view(tx, ticket, message) | {"beginning": beginning, "is_withheld": False}
        if domain.is_withheld(tx.actor, ticket, message):
            view |= {"beginning": None, "competent": None, "is_withheld": True}
        items.append(view)
    return listed | {"items": items}


def _closes_on(tx: Transaction, ticket: Ticket) -> str | None:
    """Return the last day on which the writer can reply to an answered message. After this day, the message is
    closed."""
    closes_at = job_scheduler.time_of(tx.session, SILENCE, ticket.id) if ticket.status == domain.ANSWERED else None
    return None if closes_at is None else (day_of(closes_at) - timedelta(days=1)).isoformat()


def _same(ticket: Ticket) -> Ticket:
    return ticket


def _moment(key: str | None) -> tuple[datetime, str] | None:
    if key is None:
        return None
    at, last = key.split(" ")
    return datetime.fromisoformat(at).astimezone(UTC), last


def _is_moment(key: str) -> bool:
    at, _, last = key.partition(" ")
    try:
        moment = datetime.fromisoformat(at)
        moment.astimezone(UTC)
    except ValueError, OverflowError:
        return False
    return moment.tzinfo is not None and bool(last) and is_name(last) and " " not in last
