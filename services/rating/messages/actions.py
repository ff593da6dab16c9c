"""What staff and writers can do with a message to a department, with one function for each action.

Messages about the same thing can be merged. An action on one then also applies to those that were merged into it, and
all their writers are notified.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import replace
from datetime import datetime, timedelta
from typing import Any, Final, NamedTuple

from chassis.db import scheduled_events
from chassis.db.scheduled_events import Due
from chassis.domain.deadline_recalculation import counted, counted_again, is_outdated, last_day
from chassis.domain.working_days import add_days, day_of, end_of
from contracts.actors import SYSTEM
from contracts.errors import ActionNotAllowed, Fault, InvalidInput
from contracts.events import (
    MessageAnswered,
    MessageClosed,
    MessageHandedOn,
    MessageMerged,
    MessageProlonged,
    MessagePublicationRefused,
    MessagePublished,
    MessageReferred,
)
from contracts.regions import is_within
from services.rating.domain import is_name
from services.rating.messages import domain, store
from services.rating.messages.domain import Message
from services.rating.messages.events import tell
from services.rating.messages.pii_detection import ID_NUMBER, find_identifying
from services.rating.messages.queries import SILENCE, described, require_readable, texts_of
from services.rating.messages.submission import require_tries
from services.rating.pictures import commands as pictures
from services.rating.pictures.commands import require_pictures
from services.rating.tickets import commands as matters
from services.rating.tickets import store as matter_store
from services.rating.tickets.domain import ASKER, DEPARTMENT, MESSAGE, Matter, Step, parties_of, require_text
from services.rating.tickets.staff_departure import keeps, require_at_work
from services.rating.transaction import Transaction

MOST_MERGED: Final = 100
"""How many messages can wait for the same answer. The limit keeps the transaction short that answers all of them."""
SEPARATED: Final = "message-separated"
"""The name of the scheduled event that gives a message its own time limit back, after another one has stopped waiting
for its answer."""


class Acting(NamedTuple):
    """The data of one action on a message. `text` is the note that was written with it, and `details` has everything
    else that was sent."""

    tx: Transaction
    name: str
    step: Step
    matter: Matter
    message: Message
    text: str | None
    details: Mapping[str, Any]

    def take(self, text: str | None = None, **changes: Any) -> Matter:
        return _take(self.tx, self.matter, self.name, self.step, text or self.text, **changes)


def act_on_message(
    tx: Transaction, message_id: object, action: str, note: object = None, details: Mapping[str, Any] | None = None
) -> dict[str, Any]:
    """Do an action on a message, one of `domain.ACTIONS`. Return the message as the actor sees it afterwards."""
    details = details or {}
    if action in ("ask", "close") and is_name(message_id):
        # cancel the event before the message is locked, because the event's handler locks them in this order
        scheduled_events.cancel(tx.session, SILENCE, str(message_id))
    if action == "merge":
        # if two messages are merged into each other at the same time, the two transactions would wait for each other
        # forever
        store.take_turns(tx.session, f"merge {tx.actor.department}")
    matter = matters.lock(tx, MESSAGE, message_id)
    read = details.get("read", details.get("revision"))
    if matters.is_done(tx, matter, parties_of(tx.actor, matter), action, note, read):
        return described(tx, matter.id)
    require_readable(tx.actor, matter)
    message = store.load(tx.session, matter.id)
    step = domain.require_action(tx.actor, matter, message, action)
    matters.require_read(tx, matter, details.get("revision"))
    text = require_text(note, "/note", needed=step.needs_text)
    _DO[action](Acting(tx, action, step, matter, message, text, details))
    # show the message once more, even if the officer has just passed it to another department
    return described(tx, matter.id)


def close_silent(tx: Transaction, due: Due) -> None:
    """Close an answered message whose writer has not replied in time. This is called on the scheduled day."""
    matter = matters.lock(tx, MESSAGE, due.key)
    if is_outdated(tx.calendars, due.data) and count_silence_anew(tx, matter, due) > tx.now:
        return
    if matter.status == domain.ANSWERED:
        step = domain.steps_of(matter.topic)["close"]
        tell(tx, _take(tx, matter, "silence", step, None, outcome=domain.SILENCE), MessageClosed)


def count_silence_anew(tx: Transaction, matter: Matter, due: Due) -> datetime:
    """Calculate again until when the writer of an answered message can reply, because the calendar has changed. Return
    this time.

    The scheduled event must be locked first, and then the message.
    """
    calendar, before = tx.calendars.of(matter.region), day_of(due.due_at) - timedelta(days=1)
    last = last_day(calendar, due.data, before, tx.today, may_move_back=False)
    data = counted_again(tx.calendars, calendar, due.data, last, tx.today)
    scheduled_events.at(tx.session, end_of(last), SILENCE, matter.id, data)
    return end_of(last)


def restore_limit(tx: Transaction, due: Due) -> None:
    """Give a message the earliest limit among its own and those of the messages that still wait for its answer."""
    matter = matters.lock(tx, MESSAGE, due.data["from"])
    message = store.load(tx.session, matter.id)
    if matter.status != domain.OPEN or message.own_due_on is None:
        return
    waiting = store.list_merged_limits(tx.session, matter.id)
    matters.put_off_limit(tx, matter, min([message.own_due_on, *waiting]))
    if not waiting:
        store.save(tx.session, replace(message, own_due_on=None))


def _stop_waiting(acting: Acting) -> None:
    """Separate a message from the one whose answer it waits for.

    The other message gets its own time limit back in a separate transaction. Otherwise there could be a deadlock,
    because answering it locks the two in the opposite order.
    """
    tx, matter, message = acting.tx, acting.matter, acting.message
    store.save(tx.session, replace(message, merged_into=None, own_due_on=None))
    if message.merged_into is not None:
        scheduled_events.at(
            tx.session, tx.now, SEPARATED, f"{matter.id} {matter.sequence}", {"from": message.merged_into}
        )


def _with_own_limit(matter: Matter, message: Message) -> Message:
    """Return an open message with its own time limit saved in it. Its present limit may be earlier than its own,
    because of messages that wait for its answer."""
    if message.own_due_on is not None and matter.due_on is not None and message.own_due_on > matter.due_on:
        return message
    return replace(message, own_due_on=matter.due_on, own_due_stage=matter.due_stage)


def _take(tx: Transaction, matter: Matter, action: str, step: Step, text: str | None, **changes: Any) -> Matter:
    """Save the result of an action on a message. An action that does not change the status also leaves the outcome and
    the time of closing as they are."""
    if step.to == matter.status:
        changes = {"outcome": matter.outcome, "closed_at": matter.closed_at} | changes
    else:
        changes = {"outcome": None} | changes
    role = "citizen" if ASKER in parties_of(tx.actor, matter) else tx.actor.role
    return matters.take(tx, matter, action, step, role=role, text=text, **changes)


def _claim(acting: Acting) -> None:
    require_at_work(acting.tx, acting.name)
    acting.take(handler=acting.tx.actor.subject)


def _answer(acting: Acting) -> None:
    tx = acting.tx
    for matter in (acting.matter, *(matter for matter, _ in _release_merged(acting))):
        answered = _take(tx, matter, "answer", acting.step, acting.text)
        days = tx.settings.message_silence_days
        silent = end_of(tx.working_day(matter.region, days))
        scheduled_events.at(tx.session, silent, SILENCE, matter.id, counted(tx.calendars, tx.today, days))
        tell(tx, answered, MessageAnswered)


def _refer(acting: Acting) -> None:
    """Close a message for which no department of the platform is competent, and tell the writer who is."""
    competent = require_text(acting.details.get("competent"), "/competent", most=domain.MAX_COMPETENT)
    for matter, message in ((acting.matter, acting.message), *_release_merged(acting)):
        store.save(acting.tx.session, replace(message, competent=competent))
        referred = _take(acting.tx, matter, "refer", acting.step, acting.text, outcome=domain.REFERRED)
        tell(acting.tx, referred, MessageReferred)


def _hand_on(acting: Acting) -> None:
    """Pass a message to the competent department. The time limit stays the same, because the writer should not wait
    longer.

    A department can do this once, so that a message does not go round in circles. It still can if a front office has
    chosen the department, because front offices only guess. A front office that gets the message back can choose again.
    """
    department, region = _competent_office(acting)
    is_front_office = _is_front_office(acting, department)
    for matter, message in ((acting.matter, acting.message), *_merged(acting)):
        is_by_department = not message.is_at_front_office
        handed_on = replace(message, is_handed_on=is_by_department, is_at_front_office=is_front_office)
        store.save(acting.tx.session, handed_on)
        place = {"department": department, "region": region, "handler": None}
        step = replace(acting.step, to=matter.status)
        tell(acting.tx, _take(acting.tx, matter, "hand_on", step, acting.text, **place), MessageHandedOn)


def _is_front_office(acting: Acting, department: str) -> bool:
    """Return whether a message now goes to a front office: to the one in the settings, or back to the one that has
    chosen the actor's department. If a message was handed on and can be handed on again, it came from a front
    office."""
    entries = matter_store.list_entries(acting.tx.session, acting.matter.id)
    chosen_by = [entry.department for entry in entries if entry.action == "hand_on"][-1:]
    goes_back = not acting.message.is_at_front_office and chosen_by == [department]
    return goes_back or department == acting.tx.settings.message_department


def _competent_office(acting: Acting) -> tuple[str, str]:
    """Return the department and the region to which a message is passed.

    The officer may have chosen a `region`. Otherwise, the region of the message stays if the new department works
    there. If it does not, it is the region that the catalogue has for the department.
    """
    matter, to, chosen = acting.matter, acting.details.get("to") or {}, acting.details.get("region")
    department = to.get("department")
    if not department or (department == matter.department and chosen in (None, matter.region)):
        raise InvalidInput([Fault(pointer="/department", rule="department", value="other")])
    regions = acting.tx.places.regions_of(department)
    if chosen is not None and chosen not in regions:
        raise InvalidInput([Fault(pointer="/region", rule="enum", value=regions)])
    stays = any(is_within(matter.region, each) for each in regions)
    return department, chosen or (matter.region if stays else to.get("region") or matter.region)


def _prolong(acting: Acting) -> None:
    tx, matter = acting.tx, acting.matter
    store.save(tx.session, replace(acting.message, is_prolonged=True))
    calendar = tx.calendars.of(matter.region)
    due_on = add_days(calendar, matter.due_on or tx.today, tx.settings.message_prolonged_days)
    tell(tx, acting.take(due_on=due_on, due_stage=0), MessageProlonged)
    for merged, message in _merged(acting):
        own = max(message.own_due_on or due_on, due_on)
        store.save(tx.session, replace(message, is_prolonged=True, own_due_on=own, own_due_stage=0))
        step = replace(acting.step, to=merged.status)
        tell(tx, _take(tx, merged, "prolong", step, acting.text), MessageProlonged)


def _merge(acting: Acting) -> None:
    """Merge a message into another one about the same thing. It then waits for the answer to the other one, and so do
    all messages that were merged into it before. The other one must now be answered by the earlier last day of the two.

    Both must belong to the same department, and the officer must be competent for both. So officers at a hall cannot
    merge messages of other regions.
    """
    into = str(acting.details.get("into") or "")
    other = matter_store.load(acting.tx.session, into) if is_name(into) else None
    is_possible = (
        other is not None
        and other.kind == MESSAGE
        and other.department == acting.matter.department
        and DEPARTMENT in parties_of(acting.tx.actor, other)
        and other.id != acting.matter.id
        and other.status == domain.OPEN
    )
    if other is None or not is_possible:
        raise InvalidInput([Fault(pointer="/into", rule="merge", value=None)])
    target = matters.lock(acting.tx, MESSAGE, other.id)
    if target.status != domain.OPEN:
        raise ActionNotAllowed(
            "merge", domain.ANSWERED, domain.actions_of(acting.tx.actor, acting.matter, acting.message)
        )
    merged = _merged(acting)
    if len(merged) + len(store.list_merged(acting.tx.session, other.id)) >= MOST_MERGED:
        raise InvalidInput([Fault(pointer="/into", rule="maxItems", value=MOST_MERGED)])
    for _, message in merged:
        store.save(acting.tx.session, replace(message, merged_into=target.id))
    store.save(acting.tx.session, replace(_with_own_limit(acting.matter, acting.message), merged_into=target.id))
    leading = _with_own_limit(target, store.load(acting.tx.session, target.id))
    # a writer who has been notified of one delay already is not notified of another one
    store.save(acting.tx.session, replace(leading, is_prolonged=leading.is_prolonged or acting.message.is_prolonged))
    matters.share_limit(acting.tx, target, acting.matter)
    tell(acting.tx, acting.take(), MessageMerged)


def _on_its_own(message: Message, step: Step) -> tuple[Step, dict[str, Any]]:
    """Return the step with which a merged message goes on alone, and the time limit that it had before it was
    merged."""
    if message.own_due_on is None:
        return step, {}
    return replace(step, keeps_limit=True), {"due_on": message.own_due_on, "due_stage": message.own_due_stage}


def _ask(acting: Acting) -> None:
    """Add the writer's further question to a message. If the message was answered already, it is opened again, with a
    new time limit that may be extended. If it waited for the answer to another one, it goes on with its own limit."""
    tx, matter, message = acting.tx, acting.matter, acting.message
    require_tries(tx, tx.actor.subject)
    changes: dict[str, Any] = {}
    if matter.status == domain.MERGED:
        step, changes = _on_its_own(message, acting.step)
        acting = acting._replace(step=step)
        _stop_waiting(acting)
    elif matter.status != domain.OPEN:
        store.save(tx.session, replace(message, is_prolonged=False, competent=None, score=None, own_due_on=None))
    if matter.handler and matter.status != domain.OPEN and not keeps(tx, matter):
        changes["handler"] = None
    due_on = changes.get("due_on", matter.due_on)
    if acting.step.keeps_limit and due_on is not None and due_on >= tx.today:
        # the department has at least one whole working day to read what was added
        changes["due_on"] = max(due_on, tx.working_day(matter.region, 1))
    pictures.use(tx, acting.take(**changes), require_pictures(acting.details.get("pictures")))


def _close(acting: Acting) -> None:
    is_solved, score = domain.require_opinion(acting.details.get("solved"), acting.details.get("score"))
    store.save(acting.tx.session, replace(acting.message, score=score))
    acting.take(outcome=domain.SOLVED if is_solved else domain.UNSOLVED)


def _withdraw(acting: Acting) -> None:
    """Close a message that its writer withdraws. Messages that waited for its answer are opened again, because their
    writers still need one."""
    _stop_waiting(acting)
    acting.take(outcome=domain.WITHDRAWN)
    for matter, message in _release_merged(acting):
        step, limit = _on_its_own(message, domain.first_step(matter.topic))
        _take(acting.tx.acting_as(SYSTEM), matter, "separate", step, None, **limit)


def _publish(acting: Acting) -> None:
    """Publish a question and its answer, word for word. If the text may identify somebody, the officer must have
    checked that first."""
    tx, matter = acting.tx, acting.matter
    said = texts_of(matter_store.list_entries(tx.session, matter.id))
    found = find_identifying(text for _, text in said)
    if any(kind == ID_NUMBER for kind, _ in found):
        raise InvalidInput([Fault(pointer="/action", rule="identifying", value=ID_NUMBER)])
    if found and acting.details.get("checked") is not True:
        raise InvalidInput([Fault(pointer="/checked", rule="identifying", value=None)])
    entries = [
        {"is_answer": entry.action == "answer", "on": day_of(entry.at).isoformat(), "text": text}
        for entry, text in said
    ]
    store.publish(tx.session, matter, entries, (day_of(matter.created_at), day_of(said[-1][0].at)), tx.now)
    store.save(tx.session, replace(acting.message, publication=domain.PUBLISHED))
    tell(tx, acting.take(), MessagePublished)


def _refuse_publication(acting: Acting) -> None:
    store.unpublish(acting.tx.session, acting.matter.id)
    store.save(acting.tx.session, replace(acting.message, publication=domain.REFUSED))
    tell(acting.tx, acting.take(), MessagePublicationRefused)


def _keep_private(acting: Acting) -> None:
    store.unpublish(acting.tx.session, acting.matter.id)
    store.save(acting.tx.session, replace(acting.message, publication=domain.PRIVATE))
    acting.take()


def _merged(acting: Acting) -> list[tuple[Matter, Message]]:
    """Lock the messages that were merged into this one and wait for its answer, and return them.

    A writer may ask something else at the same moment, and then no longer waits. So this is checked after the message
    is locked.
    """
    merged = []
    for each in store.list_merged(acting.tx.session, acting.matter.id):
        matter = matters.lock(acting.tx, MESSAGE, each)
        message = store.load(acting.tx.session, each)
        if message.merged_into == acting.matter.id:
            merged.append((matter, message))
    return merged


def _release_merged(acting: Acting) -> list[tuple[Matter, Message]]:
    """Lock the messages that were merged into this one, and separate them from it, so that they no longer wait for its
    answer. Return them."""
    released = [(matter, replace(message, merged_into=None)) for matter, message in _merged(acting)]
    for _, message in released:
        store.save(acting.tx.session, message)
    return released


_DO: Final[Mapping[str, Callable[[Acting], None]]] = {
    "claim": _claim,
    "answer": _answer,
    "refer": _refer,
    "hand_on": _hand_on,
    "prolong": _prolong,
    "merge": _merge,
    "ask": _ask,
    "close": _close,
    "withdraw": _withdraw,
    "publish": _publish,
    "refuse_publication": _refuse_publication,
    "keep_private": _keep_private,
}
