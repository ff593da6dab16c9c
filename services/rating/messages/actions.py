"""What staff and writers can do with a message to a department, with one function for each action.

Messages about the same thing can be merged. An action on one then also applies to those that were merged into it, and
all their writers are notified.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import replace
from datetime import datetime, timedelta
from typing import Any, Final, NamedTuple

from chassis.db import job_scheduler
from chassis.db.job_scheduler import Due
from chassis.domain.deadline_recalculation import deadline_data, is_outdated, last_day, recalculated_data
from chassis.domain.working_days import add_days, day_of, end_of
from onehall.contracts.actors import SYSTEM
from onehall.contracts.errors import ActionNotAllowed, Fault, InvalidInput
from onehall.contracts.events import (
    MessageAnswered,
    MessageClosed,
    MessageCorrected,
    MessageHandedOn,
    MessageMerged,
    MessageProlonged,
    MessagePublicationRefused,
    MessagePublished,
    MessageReferred,
)
from onehall.contracts.region_code import RegionCode, are_different_townships
from onehall.contracts.regions import is_within
from onehall.contracts.successors import office_region
from services.rating.domain import is_name
from services.rating.feedback_tickets import commands as tickets
from services.rating.feedback_tickets import store as ticket_store
from services.rating.feedback_tickets.domain import (
    ASKER,
    DEPARTMENT,
    MESSAGE,
    Entry,
    Step,
    Ticket,
    parties_of,
    require_text,
)
from services.rating.feedback_tickets.staff_departure import keeps, require_at_work
from services.rating.messages import domain, publication, store
from services.rating.messages.domain import Message
from services.rating.messages.events import emit, emit_dissatisfied, emit_waiting
from services.rating.messages.queries import SILENCE, described, list_actions, require_readable
from services.rating.messages.submission import enforce_rate_limit
from services.rating.pictures import commands as pictures
from services.rating.pictures.commands import require_pictures
from services.rating.townships import COUNTY, find_township
from services.rating.transaction import Transaction

MAX_MERGED: Final = 100
"""How many messages can wait for the same answer. The limit keeps the transaction short that answers all of them."""
SEPARATED: Final = "message-separated"
"""The name of the scheduled event that gives a message its own time limit back, after another one has stopped waiting
for its answer."""


class ActionContext(NamedTuple):
    """The data of one action on a message. `text` is the note that was written with it, and `details` has everything
    else that was sent."""

    tx: Transaction
    name: str
    step: Step
    ticket: Ticket
    message: Message
    text: str | None
    details: Mapping[str, Any]

    def take(self, text: str | None = None, **changes: Any) -> Ticket:
        return _take(self.tx, self.ticket, self.name, self.step, text or self.text, **changes)


def act_on_message(
    tx: Transaction, message_id: object, action: str, note: object = None, details: Mapping[str, Any] | None = None
) -> dict[str, Any]:
    """Do an action on a message, one of `domain.ACTIONS`. Return the message as the actor sees it afterwards."""
    details = details or {}
    if action in ("ask", "close") and is_name(message_id):
        # cancel the event before the message is locked, because the event's handler locks them in this order
        job_scheduler.cancel(tx.session, SILENCE, str(message_id))
    if action == "merge":
        # if two messages are merged into each other at the same time, the two transactions would wait for each other
        # forever
        store.lock_key(tx.session, f"merge {tx.actor.department}")
    ticket = tickets.lock(tx, MESSAGE, message_id)
    read = details.get("read", details.get("revision"))
    if tickets.is_duplicate(tx, ticket, parties_of(tx.actor, ticket), action, note, read):
        return described(tx, ticket.id)
    require_readable(tx.actor, ticket)
    message = store.load(tx, ticket.id)
    domain.require_not_withheld(tx.actor, ticket, message)
    step = domain.require_action(tx.actor, ticket, message, action)
    tickets.require_read(tx, ticket, details.get("revision"))
    text = require_text(note, "/note", needed=step.needs_text)
    _DO[action](ActionContext(tx, action, step, ticket, message, text, details))
    # show the message once more, even if the officer has just passed it to another department
    return described(tx, ticket.id)


def close_silent(tx: Transaction, due: Due) -> None:
    """Close an answered message whose writer has not replied in time. This is called on the scheduled day."""
    ticket = tickets.lock(tx, MESSAGE, due.key)
    if is_outdated(tx.calendars, due.data) and recalculate_reply_deadline(tx, ticket, due) > tx.now:
        return
    if ticket.status == domain.ANSWERED:
        step = domain.steps_of(ticket.topic)["close"]
        emit(tx, _take(tx, ticket, "silence", step, None, outcome=domain.SILENCE), MessageClosed)


def recalculate_reply_deadline(tx: Transaction, ticket: Ticket, due: Due) -> datetime:
    """Calculate again until when the writer of an answered message can reply, because the calendar has changed. Return
    this time.

    The scheduled event must be locked first, and then the message.
    """
    calendar, before = tx.calendars.of(ticket.region), day_of(due.due_at) - timedelta(days=1)
    last = last_day(calendar, due.data, before, tx.today, may_move_back=False)
    data = recalculated_data(tx.calendars, calendar, due.data, last, tx.today)
    job_scheduler.at(tx.session, end_of(last), SILENCE, ticket.id, data)
    return end_of(last)


def restore_limit(tx: Transaction, due: Due) -> None:
    """Give a message the earliest limit among its own and those of the messages that still wait for its answer."""
    ticket = tickets.lock(tx, MESSAGE, due.data["from"])
    message = store.load(tx, ticket.id)
    if ticket.status != domain.OPEN or message.own_due_on is None:
        return
    waiting = store.list_merged_limits(tx.session, ticket.id)
    tickets.extend_limit(tx, ticket, min([message.own_due_on, *waiting]))
    if not waiting:
        store.save(tx.session, replace(message, own_due_on=None))


def _stop_waiting(ctx: ActionContext) -> None:
    """Separate a message from the one whose answer it waits for.

    The other message gets its own time limit back in a separate transaction. Otherwise there could be a deadlock,
    because answering it locks the two in the opposite order.
    """
    tx, ticket, message = ctx.tx, ctx.ticket, ctx.message
    store.save(tx.session, replace(message, merged_into=None, own_due_on=None))
    if message.merged_into is not None:
        job_scheduler.at(tx.session, tx.now, SEPARATED, f"{ticket.id} {ticket.sequence}", {"from": message.merged_into})


def _with_own_limit(ticket: Ticket, message: Message) -> Message:
    """Return an open message with its own time limit saved in it. Its present limit may be earlier than its own,
    because of messages that wait for its answer."""
    if message.own_due_on is not None and ticket.due_on is not None and message.own_due_on > ticket.due_on:
        return message
    return replace(message, own_due_on=ticket.due_on, own_due_stage=ticket.due_stage)


def _take(tx: Transaction, ticket: Ticket, action: str, step: Step, text: str | None, **changes: Any) -> Ticket:
    """Save the result of an action on a message. An action that does not change the status also leaves the outcome and
    the time of closing as they are."""
    if step.to == ticket.status:
        changes = {"outcome": ticket.outcome, "closed_at": ticket.closed_at} | changes
    else:
        changes = {"outcome": None} | changes
    role = "citizen" if ASKER in parties_of(tx.actor, ticket) else tx.actor.role
    return tickets.take(tx, ticket, action, step, role=role, text=text, **changes)


def _claim(ctx: ActionContext) -> None:
    require_at_work(ctx.tx, ctx.name)
    ctx.take(handler=ctx.tx.actor.subject)


def _answer(ctx: ActionContext) -> None:
    tx = ctx.tx
    for ticket, message in ((ctx.ticket, ctx.message), *_release_merged(ctx)):
        publication.remove_outdated_copy(tx, message)
        answered = _take(tx, ticket, "answer", ctx.step, ctx.text)
        days = tx.settings.message_silence_days
        silent = end_of(tx.working_day(ticket.region, days))
        job_scheduler.at(tx.session, silent, SILENCE, ticket.id, deadline_data(tx.calendars, tx.today, days))
        emit(tx, answered, MessageAnswered)


def _correct(ctx: ActionContext) -> None:
    """Replace the last answer. The history keeps both texts, but the public reads only the new one."""
    _require_possible(ctx)
    corrected = ctx.take()
    if ctx.message.publication == domain.PUBLISHED:
        publication.require_checked([ctx.text or ""], is_checked=ctx.details.get("checked") is True)
        history = ticket_store.list_entries(ctx.tx, corrected.id)
        publication.save_copy(ctx.tx, corrected, publication.list_texts(history))
    emit(ctx.tx, corrected, MessageCorrected)


def _require_possible(ctx: ActionContext) -> list[Entry]:
    """Raise `ActionNotAllowed` if the texts of the message rule the action out. Return its history."""
    history = ticket_store.list_entries(ctx.tx, ctx.ticket.id)
    possible = list_actions(ctx.tx.actor, ctx.ticket, ctx.message, history)
    if ctx.name not in possible:
        raise ActionNotAllowed(ctx.name, ctx.ticket.status, possible)
    return history


def _refer(ctx: ActionContext) -> None:
    """Close a message for which no department of the platform is competent, and tell the writer who is."""
    competent = require_text(ctx.details.get("competent"), "/competent", max_length=domain.MAX_COMPETENT)
    for ticket, message in ((ctx.ticket, ctx.message), *_release_merged(ctx)):
        store.save_competent(ctx.tx, message.id, competent)
        referred = _take(ctx.tx, ticket, "refer", ctx.step, ctx.text, outcome=domain.REFERRED)
        emit(ctx.tx, referred, MessageReferred)


def _hand_on(ctx: ActionContext) -> None:
    """Pass a message to the competent department. The time limit stays the same, because the writer should not wait
    longer.

    A department can do this once, so that a message does not go round in circles. It still can if a front office has
    chosen the department, because front offices only guess. A front office that gets the message back can choose again.
    """
    department, region = _competent_office(ctx)
    is_front_office = _is_front_office(ctx, department)
    for ticket, message in ((ctx.ticket, ctx.message), *_merged(ctx)):
        is_by_department = not message.is_at_front_office
        handed_on = replace(message, is_handed_on=is_by_department, is_at_front_office=is_front_office)
        store.save(ctx.tx.session, handed_on)
        assignment = {"department": department, "handler": None}
        # within its county a township's message stays its own, or the neighbours could read it
        township = find_township(ticket.region, ticket.township)
        stays = township and office_region(region) == office_region(ticket.region)
        if stays and (neighbour := _find_neighbour(ctx, department, region, township)):
            # lists show work whose region is a county to all its townships
            assignment |= {"region": office_region(region) if neighbour == COUNTY else neighbour, "township": neighbour}
        elif region != ticket.region and not stays:
            assignment |= {"region": region, "township": COUNTY}
        step = replace(ctx.step, to=ticket.status)
        passed = _take(ctx.tx, ticket, "hand_on", step, ctx.text, **assignment)
        emit(ctx.tx, passed, MessageHandedOn)
        if passed.status == domain.OPEN:
            emit_waiting(ctx.tx, passed)


def _find_neighbour(ctx: ActionContext, department: str, region: str, township: str | None) -> str | None:
    """If a department sits only in other townships, nobody of it could open a message that stays with `township`.
    Then return its township, or the chosen one if it has several."""
    halls = [hall for hall in ctx.tx.places.halls.values() if hall.hosts(department) and is_within(region, hall.region)]
    service_regions = ctx.details["to"].get("service_regions", ())
    served = {RegionCode(code).township for code in service_regions if is_within(region, code)}
    if served and all(are_different_townships(other, township) for other in served):
        # a hall that lists no departments does not have those that serve only other townships
        halls = [hall for hall in halls if hall.departments or hall.township in served]
    seats = {hall.township for hall in halls}
    if not seats or not all(are_different_townships(seat, township) for seat in seats):
        return None
    if len(seats) == 1:
        return seats.pop()
    return _require_township(ctx, sorted(filter(None, seats)), office_region(region))


def _require_township(ctx: ActionContext, townships: list[str], county: str) -> str:
    """Return the township that the officer has chosen, or `COUNTY` for all. The error lists the choices."""
    chosen: str = ctx.details.get("township") or ""
    choices = [*townships, county]
    if chosen not in choices:
        raise InvalidInput([Fault(pointer="/township", rule="township", value=choices)])
    return COUNTY if chosen == county else chosen


def _is_front_office(ctx: ActionContext, department: str) -> bool:
    """Return whether a message now goes to a front office: to the one in the settings, or back to the one that has
    chosen the actor's department. If a message was handed on and can be handed on again, it came from a front
    office."""
    entries = ticket_store.list_entries(ctx.tx, ctx.ticket.id)
    chosen_by = [entry.department for entry in entries if entry.action == "hand_on"][-1:]
    goes_back = not ctx.message.is_at_front_office and chosen_by == [department]
    return goes_back or department == ctx.tx.settings.message_department


def _competent_office(ctx: ActionContext) -> tuple[str, str]:
    """Return the department and the region to which a message is passed.

    The officer may have chosen a `region`. Otherwise, the region of the message stays if the new department works
    there. If it does not, it is the region that the catalogue has for the department.
    """
    ticket, to, chosen = ctx.ticket, ctx.details.get("to") or {}, ctx.details.get("region")
    department = to.get("department")
    own = ticket.find_responsible(ctx.tx.places.successors)
    if not department or (department == own and chosen in (None, ticket.region)):
        raise InvalidInput([Fault(pointer="/department", rule="department", value="other")])
    regions = ctx.tx.places.regions_of(department)
    if chosen is not None and chosen not in regions:
        raise InvalidInput([Fault(pointer="/region", rule="enum", value=regions)])
    stays = any(is_within(ticket.region, each) for each in regions)
    return department, chosen or (ticket.region if stays else to.get("region") or ticket.region)


def _prolong(ctx: ActionContext) -> None:
    tx, ticket = ctx.tx, ctx.ticket
    store.save(tx.session, replace(ctx.message, is_prolonged=True))
    calendar = tx.calendars.of(ticket.region)
    due_on = add_days(calendar, ticket.due_on or tx.today, tx.settings.message_prolonged_days)
    emit(tx, ctx.take(due_on=due_on, due_stage=0), MessageProlonged)
    for merged, message in _merged(ctx):
        own = max(message.own_due_on or due_on, due_on)
        store.save(tx.session, replace(message, is_prolonged=True, own_due_on=own, own_due_stage=0))
        step = replace(ctx.step, to=merged.status)
        emit(tx, _take(tx, merged, "prolong", step, ctx.text), MessageProlonged)


def _merge(ctx: ActionContext) -> None:
    """Merge a message into another one about the same thing. It then waits for the answer to the other one, and so do
    all messages that were merged into it before. The other one must now be answered by the earlier last day of the two.

    Both must belong to the same department, and the officer must be competent for both. So officers at a hall cannot
    merge messages of other regions.
    """
    into = str(ctx.details.get("into") or "")
    other = ticket_store.load(ctx.tx.session, into) if is_name(into) else None
    is_possible = (
        other is not None
        and other.kind == MESSAGE
        and ctx.tx.actor.works_for(str(other.department), other.region)
        and DEPARTMENT in parties_of(ctx.tx.actor, other)
        and other.id != ctx.ticket.id
        and other.status == domain.OPEN
        and not store.load(ctx.tx, other.id).is_objection
    )
    if other is None or not is_possible:
        raise InvalidInput([Fault(pointer="/into", rule="merge", value=None)])
    target = tickets.lock(ctx.tx, MESSAGE, other.id)
    if target.status != domain.OPEN:
        raise ActionNotAllowed("merge", domain.ANSWERED, domain.actions_of(ctx.tx.actor, ctx.ticket, ctx.message))
    merged = _merged(ctx)
    if len(merged) + len(store.list_merged(ctx.tx.session, other.id)) >= MAX_MERGED:
        raise InvalidInput([Fault(pointer="/into", rule="maxItems", value=MAX_MERGED)])
    for _, message in merged:
        store.save(ctx.tx.session, replace(message, merged_into=target.id))
    store.save(ctx.tx.session, replace(_with_own_limit(ctx.ticket, ctx.message), merged_into=target.id))
    leading = _with_own_limit(target, store.load(ctx.tx, target.id))
    # a writer who has been notified of one delay already is not notified of another one
    store.save(ctx.tx.session, replace(leading, is_prolonged=leading.is_prolonged or ctx.message.is_prolonged))
    tickets.share_limit(ctx.tx, target, ctx.ticket)
    emit(ctx.tx, ctx.take(), MessageMerged)


def _on_its_own(message: Message, step: Step) -> tuple[Step, dict[str, Any]]:
    """Return the step with which a merged message goes on alone, and the time limit that it had before it was
    merged."""
    if message.own_due_on is None:
        return step, {}
    return replace(step, keeps_limit=True), {"due_on": message.own_due_on, "due_stage": message.own_due_stage}


def _ask(ctx: ActionContext) -> None:
    """Add the writer's further question to a message. If the message was answered already, it is opened again, with a
    new time limit that may be extended. If it waited for the answer to another one, it goes on with its own limit."""
    tx, ticket, message = ctx.tx, ctx.ticket, ctx.message
    enforce_rate_limit(tx, tx.actor.subject)
    changes: dict[str, Any] = {}
    if ticket.status == domain.MERGED:
        step, changes = _on_its_own(message, ctx.step)
        ctx = ctx._replace(step=step)
        _stop_waiting(ctx)
    elif ticket.status != domain.OPEN:
        store.save(tx.session, replace(message, is_prolonged=False, score=None, own_due_on=None))
        if message.competent is not None:
            store.save_competent(tx, message.id, None)
    if ticket.handler and ticket.status != domain.OPEN and not keeps(tx, ticket):
        changes["handler"] = None
    due_on = changes.get("due_on", ticket.due_on)
    if ctx.step.keeps_limit and due_on is not None and due_on >= tx.today:
        # the department has at least one whole working day to read what was added
        changes["due_on"] = max(due_on, tx.working_day(ticket.region, 1))
    asked = ctx.take(**changes)
    pictures.use(tx, asked, require_pictures(ctx.details.get("pictures")))
    if ticket.status != domain.OPEN:
        emit_waiting(tx, asked)


def _close(ctx: ActionContext) -> None:
    is_solved, score = domain.require_opinion(ctx.details.get("solved"), ctx.details.get("score"))
    store.save(ctx.tx.session, replace(ctx.message, score=score))
    closed = ctx.take(outcome=domain.SOLVED if is_solved else domain.UNSOLVED)
    if not is_solved or score <= domain.MAX_BAD_SCORE:
        emit_dissatisfied(ctx.tx, closed)


def _withdraw(ctx: ActionContext) -> None:
    """Close a message that its writer withdraws. Messages that waited for its answer are opened again, because their
    writers still need one."""
    _stop_waiting(ctx)
    ctx.take(outcome=domain.WITHDRAWN)
    for ticket, message in _release_merged(ctx):
        step, limit = _on_its_own(message, domain.first_step(ticket.topic))
        emit_waiting(ctx.tx, _take(ctx.tx.acting_as(SYSTEM), ticket, "separate", step, None, **limit))


def _publish(ctx: ActionContext) -> None:
    """Publish a question and its answer, word for word. If the text may identify somebody, the officer must have
    checked that first."""
    tx, ticket = ctx.tx, ctx.ticket
    texts = publication.list_texts(_require_possible(ctx))
    publication.require_checked([public.text for public in texts], is_checked=ctx.details.get("checked") is True)
    publication.save_copy(tx, ticket, texts)
    store.save(tx.session, replace(ctx.message, publication=domain.PUBLISHED))
    emit(tx, ctx.take(), MessagePublished)


def _refuse_publication(ctx: ActionContext) -> None:
    store.unpublish(ctx.tx.session, ctx.ticket.id)
    store.save(ctx.tx.session, replace(ctx.message, publication=domain.REFUSED))
    emit(ctx.tx, ctx.take(), MessagePublicationRefused)


def _keep_private(ctx: ActionContext) -> None:
    store.unpublish(ctx.tx.session, ctx.ticket.id)
    store.save(ctx.tx.session, replace(ctx.message, publication=domain.PRIVATE))
    ctx.take()


def _merged(ctx: ActionContext) -> list[tuple[Ticket, Message]]:
    """Lock the messages that were merged into this one and wait for its answer, and return them.

    A writer may ask something else at the same moment, and then no longer waits. So this is checked after the message
    is locked.
    """
    merged = []
    for each in store.list_merged(ctx.tx.session, ctx.ticket.id):
        ticket = tickets.lock(ctx.tx, MESSAGE, each)
        message = store.load(ctx.tx, each)
        if message.merged_into == ctx.ticket.id:
            merged.append((ticket, message))
    return merged


def _release_merged(ctx: ActionContext) -> list[tuple[Ticket, Message]]:
    """Lock the messages that were merged into this one, and separate them from it, so that they no longer wait for its
    answer. Return them."""
    released = [(ticket, replace(message, merged_into=None)) for ticket, message in _merged(ctx)]
    for _, message in released:
        store.save(ctx.tx.session, message)
    return released


_DO: Final[Mapping[str, Callable[[ActionContext], None]]] = {
    "claim": _claim,
    "answer": _answer,
    "correct": _correct,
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
