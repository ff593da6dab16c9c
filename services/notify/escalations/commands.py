"""Sends messages about escalations to staff. A message is saved first. Then the API is asked who has the role for which
it is meant, and all of them get the message in one transaction."""

from __future__ import annotations

import logging
from collections.abc import Callable, Sequence
from dataclasses import replace
from functools import partial
from typing import Final

from chassis.db.database import Database, Session, at_end
from onehall.contracts.envelope import Envelope
from onehall.contracts.events import (
    CaseEscalated,
    MessageDissatisfied,
    MessageEscalated,
    MessageWaiting,
    RectificationEscalated,
    RectificationWaiting,
    SignerLacking,
    StaffAdded,
    WebhookFailed,
    WorkCopiesRemain,
    WorkInherited,
    WorkNotice,
    WorkPaymentUnconfirmed,
)
from onehall.contracts.events.rectifications import TO_REVIEW, TO_TAKE_OVER
from services.notify import escalation_store as store
from services.notify import metrics
from services.notify import store as messages
from services.notify.city import current_successors
from services.notify.domain import DEFAULT_CHANNELS, MAIL, PLACE_PREFIX
from services.notify.escalation_store import Escalation
from services.notify.escalations import digests
from services.notify.escalations.digests import Mornings
from services.notify.gateway_api_client import ApiUnavailable
from services.notify.handlers.events import read_text, require_event
from services.notify.kinds.definition import Audience
from services.notify.kinds.table import OF_NOBODY, UNSTAFFED, kind_of
from services.notify.kinds.topics import WORK_DIGEST

log = logging.getLogger(__name__)

FURTHER: Final = "-further"
UNATTENDED: Final = "-unattended"
"""Endings in the names of texts about escalations. Texts for operators end in `-further` if the escalation has reached
their level, and in `-unattended` if nobody in the department has the role that should be notified. Texts for staff of
the department have no ending: `case.escalated`."""

TO_DEPARTMENT: Final = "-department"
"""The ending in the names of texts that go to all officers of a department: a case was passed to the department, or no
officer there has it."""

MESSAGES_INHERITED: Final = "work.messages-inherited"
_OF_INHERITED_WORK: Final = (WorkInherited.type, MESSAGES_INHERITED, f"rectification.{TO_TAKE_OVER}")
_ELSE_TO_OFFICERS: Final = (
    WorkPaymentUnconfirmed.type,
    WorkCopiesRemain.type,
    MessageDissatisfied.type,
    SignerLacking.type,
)
"""Officers get these if the office has no supervisor."""

OFFICER: Final = "officer"
SUPERVISOR: Final = "supervisor"
OPERATOR: Final = "operator"
BATCH: Final = 50
RETRY_SECONDS: Final = 15
NOBODY_SECONDS: Final = 3600
LEASE_SECONDS: Final = 60
"""The lease: for how many seconds a replica may send the messages that it has claimed. After that, another replica may
claim them."""

StaffOf = Callable[[str, str | None, str | None], list[str]]
"""A function that returns the accounts of all staff with a certain role, in a department and a region. It may raise
`ApiUnavailable`."""


def save_of_case(session: Session, envelope: Envelope) -> None:
    event = envelope.data
    if not isinstance(event, CaseEscalated):
        raise TypeError(f"{envelope.type} is no escalation")
    department = event.department if event.handler == "-" else event.handler
    escalation = Escalation(envelope.id, event.number, event.item, department, event.role, envelope.time, event.region)
    store.add(session, escalation)


def save_of_message(session: Session, envelope: Envelope) -> None:
    """Save a message to staff: a citizen's message to a department is escalated. It is about no service item."""
    event = envelope.data
    if not isinstance(event, MessageEscalated):
        raise TypeError(f"{envelope.type} is no escalation of a message")
    region = None if event.region == "-" else event.region
    about = (envelope.id, event.message, "", event.department, event.role, envelope.time, region)
    store.add(session, Escalation(*about, told=envelope.type))


def save_of_waiting_message(session: Session, envelope: Envelope) -> None:
    event = envelope.data
    if not isinstance(event, MessageWaiting):
        raise TypeError(f"{envelope.type} is about no waiting message")
    region = None if event.region == "-" else event.region
    message = read_text(event.message) or ""
    about = (envelope.id, message, "", event.department, OFFICER, envelope.time, region)
    store.add(session, Escalation(*about, told=envelope.type if message else MESSAGES_INHERITED))


def notify_of_dissatisfied_writer(session: Session, envelope: Envelope) -> None:
    """Notify the officer whose answer has not helped, and save the same message for the supervisors."""
    event = envelope.data
    if not isinstance(event, MessageDissatisfied):
        raise TypeError(f"{envelope.type} is no opinion on an answer")
    if event.account != "-":
        notice = messages.Notice(envelope.id, envelope.type, event.account, envelope.time, event.message)
        messages.add_notification(session, notice, DEFAULT_CHANNELS)
    region = None if event.region == "-" else event.region
    about = (envelope.id, event.message, "", event.department, SUPERVISOR, envelope.time, region)
    store.add(session, Escalation(*about, told=envelope.type))


def save_of_rating(session: Session, envelope: Envelope) -> None:
    """Save a message to staff: the department's answer to a bad rating is escalated. It names no case, because the
    rating may be anonymous."""
    event = envelope.data
    if not isinstance(event, RectificationEscalated):
        raise TypeError(f"{envelope.type} is no escalation of a rating")
    item = "" if event.item == "-" else event.item
    if event.place != "-":
        item = PLACE_PREFIX + event.place
    about = (envelope.id, "", item, event.handler, event.role, envelope.time, event.region)
    store.add(session, Escalation(*about, told=envelope.type))


def save_of_waiting_rating(session: Session, envelope: Envelope) -> None:
    """Save a message to staff: it is their turn to work on a bad rating. Only supervisors can review."""
    event = require_event(envelope, RectificationWaiting)
    role = SUPERVISOR if event.task == TO_REVIEW else OFFICER
    rectification = read_text(event.rectification) or ""
    item = read_text(event.item) or ""
    about = (envelope.id, rectification, item, event.department, role, envelope.time, event.region)
    store.add(session, Escalation(*about, told=f"rectification.{event.task}"))


def save_of_webhook(session: Session, envelope: Envelope) -> None:
    """Save a message to staff: their system lacks events. An organisation has no staff here, so operators tell it when
    they get the alert."""
    event = envelope.data
    if not isinstance(event, WebhookFailed):
        raise TypeError(f"{envelope.type} is about no webhook")
    about = (envelope.id, event.subscription, "", event.owner, SUPERVISOR, envelope.time)
    store.add(session, Escalation(*about, told=envelope.type))


def save_of_new_staff(session: Session, envelope: Envelope) -> None:
    event = envelope.data
    if not isinstance(event, StaffAdded):
        raise TypeError(f"{envelope.type} is not about new staff")
    store.add(session, Escalation(envelope.id, "", "", event.department, SUPERVISOR, envelope.time, told=envelope.type))


def save_of_inherited_work(session: Session, envelope: Envelope) -> None:
    event = envelope.data
    if not isinstance(event, WorkInherited):
        raise TypeError(f"{envelope.type} is not about inherited work")
    about = (envelope.id, "", "", event.department, OFFICER, envelope.time, event.region)
    store.add(session, Escalation(*about, told=envelope.type))


def save_for_supervisors(session: Session, envelope: Envelope) -> None:
    event = envelope.data
    if not isinstance(event, WorkNotice):
        raise TypeError(f"{envelope.type} is about no case")
    about = (envelope.id, event.number, event.item, event.department, SUPERVISOR, envelope.time, event.region)
    store.add(session, Escalation(*about, told=envelope.type))


def save_for_operators(session: Session, envelope: Envelope) -> None:
    """Save a message that is about the platform, and about no department."""
    store.add(session, Escalation(envelope.id, "", "", "", OPERATOR, envelope.time, told=envelope.type))


def notify_of_work(session: Session, envelope: Envelope, mornings: Mornings) -> None:
    """Notify staff of a change in their work. If it is for one officer, they get the message at once. If it is for a
    department, the message is saved until the API has said who its officers are."""
    event = envelope.data
    if not isinstance(event, WorkNotice):
        raise TypeError(f"{envelope.type} is about nobody's work")
    if event.account != "-":
        notice = messages.Notice(envelope.id, envelope.type, event.account, envelope.time, event.number, event.item)
        _notify_one(session, notice, DEFAULT_CHANNELS, event.region, mornings)
        return
    about = (envelope.id, event.number, event.item, event.department, OFFICER, envelope.time, event.region)
    store.add(session, Escalation(*about, told=envelope.type + TO_DEPARTMENT))


def warn_of_deemed_renewal(session: Session, envelope: Envelope, mornings: Mornings) -> None:
    """Warn the officer and the supervisors. If nobody has the case, all officers are warned, and supervisors are among
    them."""
    notify_of_work(session, envelope, mornings)
    event = envelope.data
    if isinstance(event, WorkNotice) and event.account != "-":
        about = (envelope.id, event.number, event.item, event.department, SUPERVISOR, envelope.time, event.region)
        store.add(session, Escalation(*about, told=envelope.type + TO_DEPARTMENT))


def notify_due(database: Database, staff_of: StaffOf, mornings: Mornings) -> None:
    """Send all saved messages to staff that are due, in batches. A message that cannot be sent now is retried later,
    and none is discarded."""
    while _notify_batch(database, staff_of, mornings) == BATCH:
        pass


def _notify_batch(database: Database, staff_of: StaffOf, mornings: Mornings) -> int:
    """Send one batch of saved messages to staff. Return how many were due."""
    with database.transaction() as session:
        due = store.claim(session, BATCH, LEASE_SECONDS)
    waiting = {each.event_id for each in due}
    try:
        for each in map(_readdress, due):
            subject, people = _recipients(each, staff_of)
            if people or _can_go_to_nobody(subject):
                _notify(database, each, subject, people, mornings)
            else:
                _postpone(database, {each.event_id}, NOBODY_SECONDS)
                metrics.escalations_untold.inc()
                log.error(
                    "there is nobody to tell about overdue work (%s): nobody has the role %s, and there is no operator",
                    each.number or each.told,
                    each.role,
                )
            waiting.discard(each.event_id)
    except ApiUnavailable as error:
        log.warning("escalations wait, because the API does not answer: %s", error)
        _postpone(database, waiting, RETRY_SECONDS)
    return len(due)


def _can_go_to_nobody(subject: str) -> bool:
    if kind_of(subject).audience is Audience.DEPARTMENT:
        # a department without officers still has the case in its worklist
        return True
    return subject in (
        UNSTAFFED,
        WebhookFailed.type,
        StaffAdded.type,
        WorkPaymentUnconfirmed.type,
        MessageDissatisfied.type,
    )


def _readdress(escalation: Escalation) -> Escalation:
    """Return the message for the department that has the work today."""
    if escalation.told in _OF_INHERITED_WORK:
        # the event may be newer than this service's copy of the handovers
        return escalation
    # a department can still be asked for its opinion on a service that has moved away from it
    item = None if kind_of(escalation.told).is_about_opinion else escalation.item
    return replace(escalation, department=current_successors().current(escalation.department, escalation.region, item))


def _recipients(escalation: Escalation, staff_of: StaffOf) -> tuple[str, list[str]]:
    """Return which text is sent about an escalation, and to whom: to the staff of the department with the right role,
    or to operators if there is nobody."""
    if kind_of(escalation.told).audience is Audience.DEPARTMENT:
        return escalation.told, staff_of(escalation.role, escalation.department, escalation.region)
    if kind_of(escalation.told).audience is Audience.OPERATORS:
        return escalation.told, staff_of(OPERATOR, None, None)
    if escalation.role == OPERATOR:
        return escalation.told + FURTHER, staff_of(OPERATOR, None, None)
    if escalation.told == UNSTAFFED:
        # supervisors are officers, so those who are left work in other regions
        return UNSTAFFED, staff_of(escalation.role, escalation.department, None)
    people = staff_of(escalation.role, escalation.department, escalation.region)
    # operators add staff themselves, so they cannot check new staff in the place of supervisors
    if people or escalation.told == StaffAdded.type:
        return escalation.told, people
    if escalation.told == WebhookFailed.type:
        return WebhookFailed.type, staff_of(OFFICER, escalation.department, None)
    if escalation.told in _ELSE_TO_OFFICERS:
        return escalation.told, staff_of(OFFICER, escalation.department, escalation.region)
    log.warning(
        "the department %s has nobody with the role %s, so operators are told that its work is overdue",
        escalation.department,
        escalation.role,
    )
    return escalation.told + UNATTENDED, staff_of(OPERATOR, None, None)


def _notify(database: Database, escalation: Escalation, subject: str, people: list[str], mornings: Mornings) -> None:
    with database.transaction() as session:
        if not store.remove(session, escalation.event_id):
            return
        about = (
            escalation.at,
            escalation.number or None,
            _choose_item(escalation, subject),
            escalation.department or None,
        )
        if subject == escalation.told and escalation.department:
            chat = messages.Notice(escalation.event_id, subject, escalation.department, *about)
            messages.add_department_notification(session, chat)
            _plan(session, chat, escalation.region, mornings, is_department=True)
        channels = [MAIL] if subject == OF_NOBODY else DEFAULT_CHANNELS
        for person in people:
            if person in escalation.excluded:
                continue
            notice = messages.Notice(escalation.event_id, subject, person, *about)
            _notify_one(session, notice, channels, escalation.region, mornings)


def _choose_item(escalation: Escalation, subject: str) -> str | None:
    """Operators may not read ratings, and a place's name would tell them that one of its few residents has just
    complained."""
    if escalation.item.startswith(PLACE_PREFIX) and kind_of(subject).audience is Audience.OPERATORS:
        return None
    return escalation.item or None


def _notify_one(
    session: Session, notice: messages.Notice, channels: Sequence[str], region: str | None, mornings: Mornings
) -> None:
    if messages.try_add_notification(session, notice, channels):
        _plan(session, notice, region, mornings, is_department=False)


def _plan(
    session: Session, notice: messages.Notice, region: str | None, mornings: Mornings, *, is_department: bool
) -> None:
    if kind_of(notice.event).is_in_work_digest:
        planned = partial(
            digests.plan, recipient=notice.recipient, region=region, mornings=mornings, is_department=is_department
        )
        # at the end and in order, because two transactions that notify the same people could otherwise wait for each
        # other
        at_end(session, f"{WORK_DIGEST} {notice.recipient}", planned)


def _postpone(database: Database, ids: set[str], seconds: int) -> None:
    with database.transaction() as session:
        store.postpone(session, ids, seconds)
