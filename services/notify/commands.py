"""The use cases of the service `notify`: it sends messages, marks them as read, and saves preferences."""

from __future__ import annotations

import uuid
from datetime import date
from typing import Any, Final

from chassis.db.database import Session
from onehall.contracts import security
from onehall.contracts.actors import SYSTEM, Actor
from onehall.contracts.envelope import Envelope
from onehall.contracts.errors import InvalidInput, NotFound, NotPermitted
from onehall.contracts.events import (
    AccountEvent,
    AccountsJoined,
    ApplicantJoined,
    ApplyNow,
    AppointmentNear,
    CaseAccepted,
    CaseApproved,
    CaseEvent,
    CaseEvidenceAnswered,
    CaseEvidenceOverdue,
    CaseLimitMoved,
    CaseReopened,
    CaseResultRevoked,
    CaseResumed,
    CaseSubmitted,
    CaseSuspended,
    CertificateEnding,
    CodeIssued,
    CompanyStated,
    DraftEvent,
    DraftItemWithdrawn,
    ItemReviewEnded,
    ItemReviewWanted,
    MessageEvent,
    OfferMade,
    RaterEvent,
    RecordReadAtCounter,
    RectificationClosed,
    RectificationEvent,
    ReminderEvent,
    SecurityChanged,
    WorkShared,
)
from onehall.contracts.events.limits import EXTENSION
from services.notify import recipients, store
from services.notify.domain import DEFAULT_CHANNELS, INBOX, NOTIFICATION_CHANNELS
from services.notify.kinds.table import (
    APPOINTMENT_MADE,
    APPOINTMENT_MOVED,
    APPOINTMENT_OFF,
    LIMIT_EXTENDED,
    OF_OUTCOMES,
    REOPENED_RESTORED,
    REOPENED_REVOKED,
    REQUESTS,
    REVOKED_RESTORED,
)
from services.notify.locales import LOCALES
from services.notify.preferences import commands as preference_commands
from services.notify.settings import DEFAULT_ZONE

JOINT_FILINGS: Final = uuid.UUID("0c1f4a52-7f3b-4d0e-9a6e-52c1f0d7b3a8")
"""The UUID namespace for the ids of messages that say that a joint case was filed."""

AGENT: Final = "agent"
"""The role in which somebody acts for another person (`contracts.actors.Actor.role`)."""

_ENDED_BY_REVIEW: Final = ("closed", "appeal_upheld")
"""How the follow-up of a bad rating may end if another department has decided it, with a reason for the citizen. Only
then does the citizen get a message that it was closed."""


def notify_applicant(session: Session, envelope: Envelope) -> None:
    """Send a message about a case to the applicant: to the inbox, to their browsers, and on the other channels that
    they have chosen."""
    event = envelope.data
    if not isinstance(event, CaseEvent):
        raise TypeError(f"{envelope.type} is about no case")
    if isinstance(event, CaseEvidenceAnswered | CaseEvidenceOverdue) and event.joint != "-":
        # several parts of a joint case wait for one document, and the applicant gets one message
        return
    if _precedes_decision(envelope):
        return
    notice, item = envelope.id, event.item
    if isinstance(event, CaseSubmitted) and event.joint != "-":
        recipients.record_bundle_part(session, event, str(uuid.uuid5(JOINT_FILINGS, event.joint)))
    if isinstance(event, CaseSubmitted) and event.joint_item != "-":
        # several parts were filed at once, and the applicant gets one message about all of them: the others have the
        # same id
        notice, item = str(uuid.uuid5(JOINT_FILINGS, event.joint)), event.joint_item
    about = (event.applicant, envelope.time, event.number, item)
    text_key, day = _appointment(event) or (
        _revocation(event) or _name_outcome(event) or _name_extension(event) or envelope.type,
        _answer_by(envelope),
    )
    message = store.Notice(notice, text_key, *about, answer_by=day, is_helped=envelope.actor == AGENT)
    recipients.add_notification(session, message, NOTIFICATION_CHANNELS)


def _precedes_decision(envelope: Envelope) -> bool:
    """The applicant then gets only the message about the decision."""
    if isinstance(envelope.data, CaseSubmitted):
        return envelope.data.decision != "-"
    return isinstance(envelope.data, CaseAccepted) and (envelope.actor == SYSTEM.role or envelope.data.decision != "-")


def _name_outcome(event: CaseEvent) -> str | None:
    if isinstance(event, CaseApproved) and f"case.{event.outcome}" in OF_OUTCOMES:
        return f"case.{event.outcome}"
    return None


def _name_extension(event: CaseEvent) -> str | None:
    if isinstance(event, CaseLimitMoved) and event.moved_by == EXTENSION:
        return LIMIT_EXTENDED
    return None


def _revocation(event: CaseEvent) -> str | None:
    """Return the name of the text that says which certificate is valid now, if the event's own text does not."""
    if isinstance(event, CaseReopened) and event.revoked != "-":
        return REOPENED_REVOKED if event.restored == "-" else REOPENED_RESTORED
    return REVOKED_RESTORED if isinstance(event, CaseResultRevoked) and event.restored != "-" else None


def _appointment(event: CaseEvent) -> tuple[str, date] | None:
    """Return what has happened to the applicant's appointment, and its day. Return None if the event is about none."""
    if not isinstance(event, CaseSuspended | CaseResumed):
        return None
    appointment = event.appointment if isinstance(event, CaseSuspended) else "-"
    if appointment != "-":
        text_key = APPOINTMENT_MADE if event.called_off == "-" else APPOINTMENT_MOVED
        return text_key, date.fromisoformat(appointment)
    return None if event.called_off == "-" else (APPOINTMENT_OFF, date.fromisoformat(event.called_off))


def _answer_by(envelope: Envelope) -> date | None:
    """Return the last day for an answer, if the event asks the applicant for one, or the day of their appointment.
    Return None for other events, and for older events that do not contain this day."""
    until = getattr(envelope.data, "until", "-") if envelope.type in (*REQUESTS, AppointmentNear.type) else "-"
    return date.fromisoformat(until) if until != "-" else None


def notify_rater(session: Session, envelope: Envelope) -> None:
    """Send a message to a person who has given a rating: the department has answered, or wants to know whether the
    problem is solved."""
    event = envelope.data
    if isinstance(event, RaterEvent):
        recipients.add_notification(
            session, store.Notice(envelope.id, envelope.type, event.account, envelope.time), DEFAULT_CHANNELS
        )
        return
    if not isinstance(event, RectificationEvent):
        raise TypeError(f"{envelope.type} is about no rating")
    if isinstance(event, RectificationClosed) and event.outcome not in _ENDED_BY_REVIEW:
        # the citizen has ended it themselves, or has not answered in time
        return
    notice = store.Notice(envelope.id, envelope.type, event.applicant, envelope.time, event.number, event.item)
    recipients.add_notification(session, notice, NOTIFICATION_CHANNELS)


def notify_of_draft(session: Session, envelope: Envelope) -> None:
    """Notify the owner of a draft by inbox and mail that it expires soon, was deleted, or can no longer be filed."""
    event = envelope.data
    if not isinstance(event, DraftEvent):
        raise TypeError(f"{envelope.type} is about no draft")
    successor = event.successor if isinstance(event, DraftItemWithdrawn) and event.successor != "-" else None
    notice = store.Notice(envelope.id, envelope.type, event.applicant, envelope.time, successor, event.item)
    recipients.add_notification(session, notice, DEFAULT_CHANNELS)


def notify_of_item(session: Session, envelope: Envelope) -> None:
    """Notify somebody that they can apply for a service now, or that it is offered to them."""
    event = envelope.data
    if not isinstance(event, ApplyNow | OfferMade):
        raise TypeError(f"{envelope.type} is about no service")
    notice = store.Notice(envelope.id, envelope.type, event.applicant, envelope.time, None, event.item)
    recipients.add_notification(session, notice, NOTIFICATION_CHANNELS)


def notify_stated_company(session: Session, envelope: Envelope) -> None:
    event = envelope.data
    if not isinstance(event, CompanyStated):
        raise TypeError(f"{envelope.type} is about no company")
    notice = store.Notice(envelope.id, envelope.type, event.company, envelope.time, None, event.item)
    recipients.add_notification(session, notice, DEFAULT_CHANNELS)


def notify_of_record(session: Session, envelope: Envelope) -> None:
    event = envelope.data
    if not isinstance(event, RecordReadAtCounter):
        raise TypeError(f"{envelope.type} is about no record")
    notice = store.Notice(envelope.id, envelope.type, event.account, envelope.time)
    recipients.add_notification(session, notice, NOTIFICATION_CHANNELS)


def remind(session: Session, envelope: Envelope) -> None:
    """Remind an applicant of something that they still have to do, by inbox, mail and a notice in their browsers."""
    event = envelope.data
    if not isinstance(event, ReminderEvent):
        raise TypeError(f"{envelope.type} is no reminder")
    about = (event.applicant, envelope.time, event.number, event.item)
    day = _answer_by(envelope)
    if isinstance(event, CertificateEnding) and event.renew_by != "-":
        day = date.fromisoformat(event.renew_by)
    recipients.add_notification(
        session, store.Notice(envelope.id, envelope.type, *about, answer_by=day), NOTIFICATION_CHANNELS
    )


def notify_of_shared(session: Session, envelope: Envelope) -> None:
    """Notify an officer that several cases were assigned to them at once. They get one message for all of these
    cases."""
    event = envelope.data
    if not isinstance(event, WorkShared):
        raise TypeError(f"{envelope.type} gives nobody several cases")
    notice = store.Notice(envelope.id, envelope.type, event.account, envelope.time, str(event.count))
    store.add_notification(session, notice, DEFAULT_CHANNELS)


def notify_reviewer(session: Session, envelope: Envelope) -> None:
    event = envelope.data
    if not isinstance(event, ItemReviewWanted):
        raise TypeError(f"{envelope.type} asks for no review")
    notice = store.Notice(envelope.id, envelope.type, event.account, envelope.time, _find_blank(event), event.item)
    store.add_notification(session, notice, DEFAULT_CHANNELS)


def notify_of_review(session: Session, envelope: Envelope) -> None:
    event = envelope.data
    if not isinstance(event, ItemReviewEnded):
        raise TypeError(f"{envelope.type} ends no review")
    notice = store.Notice(
        envelope.id, f"work.item-{event.outcome}", event.account, envelope.time, _find_blank(event), event.item
    )
    store.add_notification(session, notice, DEFAULT_CHANNELS)


def _find_blank(event: ItemReviewWanted | ItemReviewEnded) -> str | None:
    return None if event.blank == "-" else event.blank


def notify_writer(session: Session, envelope: Envelope) -> None:
    """Notify a person who has written to a department of what has happened with this message. The channels are the same
    as for notifications about a case."""
    event = envelope.data
    if not isinstance(event, MessageEvent):
        raise TypeError(f"{envelope.type} is about no message")
    notice = store.Notice(envelope.id, envelope.type, event.account, envelope.time, event.message)
    recipients.add_notification(session, notice, NOTIFICATION_CHANNELS)


def welcome(session: Session, envelope: Envelope) -> None:
    """Put a first message into the inbox of a new account.

    No mail is sent, because its address is not confirmed yet.
    """
    store.add_notification(session, _about_account(envelope), [INBOX])


def notify_account(session: Session, envelope: Envelope) -> None:
    """Notify the owner of an account by inbox and mail that somebody else has claimed to have their personal details,
    that their report about this was answered, or that a guardianship has changed."""
    store.add_notification(session, _about_account(envelope), DEFAULT_CHANNELS)


def forget_recipient(session: Session, envelope: Envelope) -> None:
    """Delete all messages and pending deliveries of a closed account, because nobody can read them any more."""
    store.forget(session, _about_account(envelope).recipient)


def join_recipient(session: Session, envelope: Envelope) -> None:
    """Move the messages of a previous account to the account that the same person has now."""
    event = envelope.data
    if isinstance(event, AccountsJoined):
        store.move(session, event.former, event.account)
    elif isinstance(event, ApplicantJoined):
        store.move(session, event.former, event.applicant)
    else:
        raise TypeError(f"{envelope.type} joins nobody")


def _about_account(envelope: Envelope) -> store.Notice:
    event = envelope.data
    if not isinstance(event, AccountEvent):
        raise TypeError(f"{envelope.type} is about no account")
    return store.Notice(envelope.id, envelope.type, event.account, envelope.time)


def notify_owner(session: Session, envelope: Envelope) -> None:
    """Send a security notice to the owner of an account, by inbox, mail and text message. Preferences do not count
    here, because an attacker may have changed them.

    The address and the code are read from the API when the notice is sent. If the owner has recovered the account in
    another language, their messages are in this language from now on.
    """
    event = envelope.data
    if not isinstance(event, SecurityChanged):
        raise TypeError(f"{envelope.type} is about no change of security")
    if event.language in LOCALES:
        store.set_language(session, event.account, event.language)
    sends = [_send(route, event.alert) for route in event.ways.split() if route in security.WAYS]
    store.add_notice(session, _about_account(envelope), event.change, event.alert, sends)


def _send(route: str, alert: str) -> tuple[str, str]:
    kind, _, which = route.partition("-")
    channel = {security.MAIL: store.NOTICE_MAIL, security.SMS: store.NOTICE_SMS}[kind]
    return channel, f"{alert} {which}".strip()


def send_code(session: Session, envelope: Envelope) -> None:
    """Send a one-time code by mail or text message. The code and its address are read from the API when it is sent."""
    event = envelope.data
    if not isinstance(event, CodeIssued):
        raise TypeError(f"{envelope.type} is about no code")
    channel = {"mail": store.CODE_MAIL, "sms": store.CODE_SMS}[event.address_kind]
    store.add_code(session, envelope.id, envelope.type, event.challenge, channel)


def mark_read(session: Session, actor: Actor, message_id: str) -> None:
    try:
        known = store.mark_read(session, require_subject(actor, "read_inbox"), str(uuid.UUID(message_id)))
    except (ValueError, AttributeError, TypeError):
        known = False
    if not known:
        raise NotFound("message", message_id)


def set_preferences(
    session: Session, actor: Actor, preferences: dict[str, Any], time_zone: str = DEFAULT_ZONE
) -> dict[str, Any]:
    """Save a person's preferences for messages and return all of them. Fields that are missing in `preferences` do not
    change."""
    return preference_commands.save(session, require_subject(actor, "set_preferences"), preferences, time_zone)


def choose_language(session: Session, actor: Actor, locale: str) -> None:
    """Save the language that a person has chosen on a page. Their other preferences do not change."""
    subject = require_subject(actor, "set_preferences")
    if locale not in LOCALES:
        raise InvalidInput([{"pointer": "/locale", "rule": "enum", "value": list(LOCALES)}])
    store.set_language(session, subject, locale)


def require_subject(actor: Actor, action: str) -> str:
    # messages are for the person only, not for somebody who acts for them
    if not actor.subject or actor.act is not None:
        raise NotPermitted(action)
    return actor.subject
